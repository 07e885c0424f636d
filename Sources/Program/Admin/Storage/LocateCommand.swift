internal import CommandLine
internal import Crypto
internal import JSON
internal import NativeClient
internal import Placement
internal import Schema

/// `cairn admin chunk locate`: shows a chunk's replicas, fragments and cold object.
struct LocateCommand: ConnectedCommands {
    private static let chunk = Key(
        required: "hash", .string, help: "The chunk's SHA-256, as 64 hex digits.")

    static let command = AdminCLICommand(
        "locate", summary: "Show where a chunk is stored, and whether files refer to it.",
        examples: ["cairn admin chunk locate SHA256"],
        arguments: [chunk],
        sections: [HelpSection("Options", [RegionFlag.key]), ClusterConnectionFlags.section],
        action: perform { try await $0.run() })

    let admin: AdminCommands

    func run() async throws {
        guard let id = Digest(hex: admin.settings[Self.chunk]) else {
            throw UsageError(description: "a chunk's hash must be 64 hex digits")
        }
        let found = try await admin.cluster.locate(
            FixedBytes(bytes: id.bytes), in: RegionFlag.region(admin.settings, admin.cluster))
        admin.say(found.text, found.json)
    }
}

extension ClusterConnection {
    func locate(_ chunk: FixedBytes<32>, in region: UInt32?) async throws -> LocatedChunk {
        try await slowClient(in: region).closing { try await $0.locate(chunk) }
    }
}

extension ClusterClient {
    func locate(_ chunk: FixedBytes<32>) async throws -> LocatedChunk {
        guard case .located(let found) = try await ask(.locate(ClientLocate(chunk: chunk))) else {
            throw AdminCommands.Refused(description: "the node doesn't know where chunks are")
        }
        return found
    }
}

extension LocatedChunk {
    private var coldState: String? {
        switch coldObject {
        case .present?: "present"
        case .absent?: "none"
        case .unavailable?: "unavailable"
        case nil: nil
        }
    }

    /// The fragments of the codes that this release knows.
    private var knownFragments: [(kind: PieceKind, holder: ChunkReplica)] {
        fragments.compactMap { found in PieceKind(number: found.kind).map { ($0, found.holder) } }
    }

    fileprivate var text: String {
        var table = Table(["node", "owner", "replica"])
        for copy in copies {
            table.add(["\(copy.node)", copy.isOwner ? "yes" : "", copy.text])
        }
        var parts = [table.text]
        parts += ErasureCode.allCases.compactMap(text(of:))
        if let coldState { parts.append("Object in the cold store: \(coldState)") }
        let reason =
            switch isReferenced {
            case true?: "Files refer to it."
            case false?: "No file refers to it: the next garbage collection deletes it."
            case nil: "Some shards are unreachable, so it is unknown whether files refer to it."
            }
        return (parts + [reason]).joined(separator: "\n\n")
    }

    private func text(of code: ErasureCode) -> String? {
        let own = knownFragments.filter { code.kinds.contains($0.kind) }
        guard own.contains(where: { $0.holder.state != ChunkState() }) else {
            return own.isEmpty ? nil : "Fragments of \(code): none"
        }
        var table = Table(["node", "piece", "state"])
        for (kind, holder) in own { table.add(["\(holder.node)", "\(kind)", holder.text]) }
        let count = Set(own.filter(\.holder.isPresent).map(\.kind)).count
        return table.text + "\n" + (count >= code.dataCount ? "It is stored as fragments. " : "")
            + "Found \(count) of \(code.fragmentCount) fragments; \(code.dataCount) are enough."
    }

    fileprivate var json: JSONValue {
        let replicas = copies.map {
            $0.json(adding: [
                ("is_owner", .boolean($0.isOwner)), ("has_replica", .boolean($0.isPresent)),
            ])
        }
        let pieces = knownFragments.compactMap { kind, holder -> JSONValue? in
            guard case .fragment(let code, let index) = kind else { return nil }
            return holder.json(adding: [
                ("code", .string("\(code)")), ("index", number(index)),
                ("has_fragment", .boolean(holder.isPresent)),
            ])
        }
        return object([
            ("replicas", array(replicas)), ("fragments", array(pieces)),
            ("cold_object", coldState.map { .string($0) } ?? .null),
            ("is_referenced", isReferenced.map { .boolean($0) } ?? .null),
        ])
    }
}

extension ChunkReplica {
    fileprivate var text: String {
        guard let state else { return "unreachable" }
        if let end = state.condemnedUntil, state.byteCount != nil {
            return "present, pending deletion unless it is uploaded again by \(date(end))"
        }
        if state.byteCount != nil { return "present" }
        return state.deleted.map { "deleted \(date($0)), still retained" } ?? "none"
    }

    fileprivate var isPresent: Bool { state?.byteCount != nil }

    fileprivate func json(adding members: [(String, JSONValue.Content)]) -> JSONValue {
        let common: [(String, JSONValue.Content)] = [
            ("node", number(node)), ("reachable", .boolean(state != nil)),
            ("condemned_until", state?.condemnedUntil.map { .string(date($0)) } ?? .null),
            ("deleted_at", state?.deleted.map { .string(date($0)) } ?? .null),
        ]
        return object(common + members)
    }
}
