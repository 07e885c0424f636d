internal import RandomDraws
package import Schema

// Multipart uploads, hashes, headers and copies of content, which are mixed into any theme.
extension Workload {
    private static let uploadNames = ["", "a", "a/b", "a\u{1}", "ab", "b", "é"]
    private static let partNumbers: [UInt64] = [0, 1, 2, 300, .max]

    /// Often replaces a transaction's operations with a step of a multipart upload, or with a save
    /// of content that has attributes.
    package mutating func usingParts(_ drawn: DriveTransaction, _ model: Model) -> DriveTransaction
    {
        guard draws.chance(45), drawn.commit == nil else { return drawn }
        var transaction = drawn
        made = 0
        if draws.chance(85) { transaction.actor = Actor(user: model.owner) }
        transaction.checked = draws.chance(97) ? model.time : nil
        transaction.operations = partActions(model).map { DriveOperation(action: $0) }
        return transaction
    }

    package mutating func partsQuestion(_ model: Model) -> DriveQueryQuestion {
        guard draws.chance(60) else {
            return .multiparts(
                MultipartsQuery(
                    prefix: Array(draws.pick(["", "", "a", "a/", "\0"]).utf8),
                    afterName: draws.chance(50) ? Array(draws.pick(Self.uploadNames).utf8) : nil,
                    afterUpload: draws.chance(50) ? multipart(model) : nil,
                    countMax: draws.pick([0, 1, .max])))
        }
        return .parts(
            PartsQuery(
                upload: draws.chance(70) ? multipart(model) : nil,
                name: draws.pick(Self.uploadNames), first: draws.pick(Self.partNumbers),
                countMax: draws.pick([0, 1, .max, .max]), page: draws.pick([nil, 0, 0, 1, .max])))
    }

    private mutating func partActions(_ model: Model) -> [DriveOperationAction] {
        let number = multipart(model)
        let upload = model.uploads[number]
        func step(_ step: MultipartChangeStep) -> DriveOperationAction {
            .multipart(MultipartChange(step: step))
        }
        switch upload?.multipart == nil && draws.chance(70) ? 0 : draws.below(20) {
        case 0:
            let begin = BeginMultipart(
                name: draws.pick(Self.uploadNames), isUnique: draws.chance(50),
                byteCount: draws.chance(20) ? uploadSize() : nil, headers: headers())
            return [step(.begin(begin))]
        case 1..<11:
            let put = PutPart(
                upload: number, number: draws.pick(Self.partNumbers),
                name: draws.pick([nil, "01"]),
                tag: FixedBytes(array: draws.bytes(16)), content: partContent(model))
            return [step(.put(put))]
        case 11:
            return [step(.remove(RemovePart(upload: number, number: draws.pick(Self.partNumbers))))]
        case 12:
            let size = draws.pick([nil, upload?.reserved, .max])
            return [.beginUpload(BeginUpload(byteCount: size, item: .item(1), multipart: number))]
        case 13..<15:
            let finish = FinishMultipart(
                upload: number, revision: draws.chance(85) ? upload?.multipart?.revision ?? 0 : 0,
                byteCountSaved: draws.pick([0, 150, .max]))
            return [step(.finish(finish))] + (draws.chance(70) ? [writeWithAttributes(model)] : [])
        default: return [writeWithAttributes(model)]
        }
    }

    private mutating func multipart(_ model: Model) -> UInt64 {
        let numbers = model.uploads.filter { $0.value.multipart != nil }.keys.sorted()
        return numbers.isEmpty || draws.chance(5) ? upload(model) : draws.pick(numbers)
    }

    private mutating func partContent(_ model: Model) -> Content {
        let uploads = model.uploads.filter { !$0.value.pages.isEmpty }.keys.sorted()
        guard !uploads.isEmpty, draws.chance(50) else { return content(model) }
        return Content(source: .upload(UploadReference(number: draws.pick(uploads))))
    }

    private mutating func writeWithAttributes(_ model: Model) -> DriveOperationAction {
        var content = content(model)
        let files = model.items.filter { !$0.value.versions.isEmpty }.keys.sorted()
        let source = files.isEmpty || draws.chance(10) ? item(model) : draws.pick(files)
        if draws.chance(50) {
            let version = draws.chance(80) ? model.items[source]?.versionLast ?? 0 : 1
            content.source = .version(VersionReference(item: source, version: version))
        }
        if draws.chance(60) {
            content.hashes = VersionHashes(
                md5: FixedBytes(array: draws.bytes(16)), partCount: draws.pick([nil, 2]))
        }
        content.headers = headers()
        if draws.chance(40) { return .write(WriteFile(item: .item(source), content: content)) }
        return .write(WriteFile(item: folder(model), name: name(), content: content))
    }

    private mutating func headers() -> [VersionHeader] {
        let value = String(repeating: "v", count: draws.pick([0, 10, 100, 100, 5_000]))
        return Array(repeating: VersionHeader(name: "h", value: value), count: draws.below(3))
    }
}
