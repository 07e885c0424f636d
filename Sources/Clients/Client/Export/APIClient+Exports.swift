package import APIModel
internal import JSON
internal import Platform
internal import World

// Exports of drives into local folders.
extension APIClient {
    /// The server returns at most this much of a version's text, less an incomplete character.
    private static let textByteCountMax = (1 << 20) - 4

    /// Exports the user's own drive, and returns the finished bag.
    package func takeout(to path: String) async throws -> Bag {
        let user = try call(API.GetMe())
        let folder = try BagFolder(path, for: "takeout \(user.id) \(user.name)", self) {
            version, range in
            API.DownloadFile {
                ($0.id, $0.version, $0.range) = (version.file, version.number, range)
            }
        }
        let bag = Bag(folder)
        try await DriveExport.takeout(of: user, to: bag, at: SystemClock.shared.wallTime()) {
            type, paging in
            try self.call(API.ListOwnRecords { ($0.type, $0.paging) = (type, paging) })
        }
        try folder.close()
        return bag
    }

    /// Exports the drives of a case. Also returns the number of versions that the query couldn't
    /// search.
    package func export(
        _ holds: [API.Hold], of caseName: String, matching query: String?, to path: String
    )
        async throws -> (bag: Bag, unsearchedCount: Int)
    {
        let time = SystemClock.shared.wallTime()
        let folder = try BagFolder(path, for: "hold \(caseName) \(query ?? "")", self) {
            version, range in
            API.DownloadHeldVersion {
                ($0.caseName, $0.id, $0.version, $0.range) = (
                    caseName, version.file, version.number, range
                )
            }
        }
        let bag = Bag(folder)
        let summary = JSONValue(.object([JSONMember("holds", holds.json)])).adding([
            "case": caseName, "query": query ?? "", "exported_by": try call(API.GetMe()).name,
            "exported_at": time.text,
        ])
        try await bag.addText("data/case.json", summary.text + "\n")
        var unsearchedCount = 0
        for hold in holds {
            let base = bag.paths.place(hold.name.replacing(":", with: " "), in: "data/drives")
            let export = DriveExport(to: bag, in: base) { type, paging in
                try self.call(
                    API.ListHeldRecords {
                        ($0.caseName, $0.account, $0.type, $0.paging) = (
                            caseName, hold.account, type, paging
                        )
                    })
            }
            var selected: Set<String>?
            if let query {
                let (matches, unsearched) = try await search(export, of: caseName, for: query)
                try await bag.addList("\(base)/unsearched.json") { append in
                    for version in unsearched { try await append(version) }
                }
                (selected, unsearchedCount) = (matches, unsearchedCount + unsearched.count)
            }
            try await export.run(selecting: selected)
        }
        try await bag.finish(
            description: "The legal hold \(caseName), exported \(time.text)", at: time)
        try folder.close()
        return (bag, unsearchedCount)
    }

    /// Finds the items that have all words in their name and description, together with one comment
    /// or version. The search index can't do that, because it lacks deleted files and old versions.
    private func search(_ drive: DriveExport, of caseName: String, for query: String) async throws
        -> (matches: Set<String>, unsearched: [JSONValue])
    {
        let words = query.lowercased().split(whereSeparator: \.isWhitespace)
        var items: [String: (name: String, description: String)] = [:]
        var matches: Set<String> = []
        var unsearched: [(id: String, version: JSONValue)] = []
        func match(_ id: String?, _ text: String?) {
            guard let id, let item = items[id] else { return }
            let text = "\(item.name) \(item.description) \(text ?? "")".lowercased()
            if words.allSatisfy({ text.contains($0) }) { matches.insert(id) }
        }
        try await drive.forEach(.items) { item in
            items[item.item ?? ""] = (item.name ?? "", item.text ?? "")
            match(item.item, nil)
        }
        try await drive.forEach(.comments) { match($0.item, $0.text) }
        try await drive.forEach(.versions) { version in
            guard let id = version.item, !matches.contains(id), version.size != 0 else { return }
            let (text, problem) = try searchableText(of: version, in: caseName)
            match(id, text)
            guard let problem else { return }
            unsearched.append(
                (id, version.json.adding(["name": items[id]?.name ?? "", "reason": problem])))
        }
        return (matches, unsearched.filter { !matches.contains($0.id) }.map(\.version))
    }

    private func searchableText(of version: API.HeldRecord, in caseName: String) throws -> (
        String, problem: String?
    ) {
        let request = API.DownloadHeldVersion {
            ($0.caseName, $0.isText) = (caseName, true)
            ($0.id, $0.version) = (version.item ?? "", version.version ?? 0)
        }
        let bytes: [UInt8]
        do { bytes = try send(request).body } catch let error as Refused where error.concernsOneFile
        {
            return ("", error.description)
        }
        guard !bytes.isEmpty else { return ("", "no text was found in it") }
        let isCut =
            max(bytes.count, version.hasText == true ? 0 : version.size ?? 0)
            > Self.textByteCountMax
        return (
            String(decoding: bytes, as: UTF8.self),
            isCut || version.isTextPartial == true ? "only a part of it was searched" : nil
        )
    }
}

extension APIClient.Refused {
    /// Whether an export can list the file as a problem, and continue.
    var concernsOneFile: Bool {
        [
            "no_item", "no_version", "infected", "scan_pending", "storage_unavailable",
            "cold_store_unavailable",
        ].contains(code)
    }
}
