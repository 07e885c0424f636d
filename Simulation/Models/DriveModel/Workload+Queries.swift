internal import Drive
internal import RandomDraws
package import Schema

// Random queries that the model can judge once their pages are joined.
extension Workload {
    package mutating func query(_ model: Model, on drive: UInt64) -> DriveQuery {
        made = 0
        var actor = draws.chance(45) ? Actor(user: model.owner) : draws.pick(Self.others)
        let question =
            switch draws.below(10) {
            case 0..<2: draws.pick(Model.questions(about: item(model)))
            case 2: draws.pick(model.generalQuestions)
            case 3..<6: contentQuestion(model, by: &actor)
            case 6..<8: treeQuestion(model)
            default: feedQuestion(model)
            }
        return DriveQuery(drive: drive, actor: actor, time: model.time, question: question)
    }

    private mutating func countMax() -> UInt32 { draws.pick([1, 2, 3, 1_000]) }

    private mutating func contentQuestion(
        _ model: Model, by actor: inout Actor
    ) -> DriveQueryQuestion {
        let files = model.items.filter { !$0.value.versions.isEmpty }.keys.sorted()
        let file = files.isEmpty ? item(model) : draws.pick(files)
        let committed = model.items[file]?.versions.last?.committedUpload.first
        let number = (draws.chance(30) ? committed : nil) ?? upload(model)
        let ids = Self.chunkIDs + [ownChunk ?? Self.chunkIDs[0]]
        let kind = draws.below(10)
        if kind >= 6, draws.chance(80) { actor = model.uploads[number]?.actor ?? actor }
        switch kind {
        case 0..<4:
            let versions = model.items[file]?.versions.map(\.number) ?? []
            let offset = UInt64(200 * draws.below(8) + draws.pick([0, 0, 199]))
            return .manifest(
                ManifestQuery(
                    item: file, version: draws.pick([nil, 1] + versions),
                    page: UInt32(draws.below(3)), offset: draws.chance(50) ? offset : nil))
        case 4: return .versions(VersionsQuery(item: file, countMax: countMax()))
        case 5:
            return .mayUpload(
                BeginUpload(
                    byteCount: uploadSize(), item: .item(item(model)),
                    draft: draws.chance(50) ? draft(model) : nil, declaresChunks: true))
        case 6:
            return .uploads(UploadsQuery(countMax: countMax(), label: draws.pick([nil, "photo"])))
        case 7:
            let chunk = FixedBytes<32>(array: draws.pick(ids))
            return .upload(
                UploadQuery(
                    upload: number, page: UInt32(draws.below(3)),
                    chunk: draws.chance(70) ? chunk : nil))
        default:
            return .knownChunks(
                KnownChunksQuery(
                    chunks: ids.flatMap(\.self) + (draws.chance(3) ? [0] : []),
                    upload: draws.chance(60) ? number : nil, includesFiles: draws.chance(50)))
        }
    }

    private mutating func treeQuestion(_ model: Model) -> DriveQueryQuestion {
        let number = item(model)
        switch draws.below(10) {
        case 0..<3:
            return .list(
                ListQuery(
                    folder: draws.chance(10) ? 2 : folder(model).number ?? 1,
                    order: draws.pick(ListOrder.allCases), isDescending: draws.chance(50),
                    countMax: countMax(), skippedCount: draws.pick([nil, 1, 3])))
        case 3..<5: return .stat(StatQuery(item: number, wantsCollaborators: true))
        case 5..<8:
            // An earlier path may lead to another item by now, whatever the drive has cached.
            if let path = model.path(of: number) { paths = paths.suffix(7) + [path] }
            return .stat(StatQuery(path: draws.pick(paths + ["a//b/"])))
        case 8 where draws.chance(40): return .trashed(TrashedQuery(countMax: countMax()))
        case 8 where draws.chance(40):
            return .stat(StatQuery(item: number, path: draws.pick(["a", "b/a"])))
        case 8: return .stars(StarsQuery(countMax: countMax()))
        default:
            return .search(
                SearchQuery(
                    text: draws.pick(["a", "x", "a 1", "copy conf"]), countMax: countMax(),
                    order: draws.pick([nil, .size, .name]), isDescending: draws.chance(50)))
        }
    }

    private mutating func feedQuestion(_ model: Model) -> DriveQueryQuestion {
        let count = model.changes.count
        let after = UInt64(max(0, count + 1 - draws.below(Int(model.limits.changeCountMax) + 15)))
        let time = model.time(ofChange: after) ?? model.time
        switch draws.below(10) {
        case 0..<5:
            return .changes(
                ChangesQuery(
                    after: after, countMax: countMax(),
                    timeSeen: draws.pick([nil, time, time, time + 1]), wantsPaths: draws.chance(50))
            )
        case 5:
            var query = ChangesQuery.end
            query.since = draws.pick([nil, time, time + 1])
            return .changes(query)
        case 6: return .activity(ActivityQuery(countMax: countMax(), wantsSavedFiles: true))
        case 7: return .devices(DevicesQuery(device: UInt64(draws.below(3))))
        default:
            let known = model.requests.isEmpty ? nil : draws.pick(model.requests)
            return .request(
                RequestQuery(
                    request: known?.request.id ?? FixedBytes { _ in 0 },
                    digest: draws.chance(80) ? known?.digest : nil))
        }
    }
}
