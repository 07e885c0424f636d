internal import CommandLine
internal import Control
internal import JSON
internal import Placement
internal import Schema
internal import Storage

/// A cold store's row, and what the nodes of its region report about it.
struct ColdStatus {
    let row: ColdStoreRow
    let region: ClusterStatus.RegionStorage
    private let nodes: [ClusterStatus.Node]

    /// Returns nil if the region has no cold store. It waits a little for nodes that are counting.
    static func take(_ cluster: ClusterConnection, _ number: UInt32?) async throws -> ColdStatus? {
        let deadline = ContinuousClock.now + .seconds(10)
        while true {
            let all = try await ClusterStatus.take(cluster)
            guard let region = all.layout.regionStorage.first(where: { $0.number == number }) else {
                throw AdminCommands.Refused(
                    description: "the control group doesn't answer; see `cairn admin status`")
            }
            guard let row = region.placement.coldStore else { return nil }
            let nodes = all.nodes.filter { $0.node.row.region == number && !$0.isDrained }
            let status = ColdStatus(row: row, region: region, nodes: nodes)
            if status.isCounted || !status.failures.isEmpty || !status.silent.isEmpty
                || ContinuousClock.now > deadline
            {
                return status
            }
            try await Task.sleep(for: .milliseconds(300))
        }
    }

    private var reports: [(node: UInt64, storage: StorageReport, cold: ColdReport)] {
        nodes.compactMap { node in
            guard let storage = node.report?.storage, let cold = storage.cold,
                cold.number == row.number
            else { return nil }
            return (node.number, storage, cold)
        }
    }

    private var members: [UInt64] { region.placement.current?.members.map(\.node) ?? [] }
    private var silent: [UInt64] {
        nodes.filter { $0.report == nil }.map(\.number).filter(members.contains)
    }
    var isCounted: Bool {
        members.allSatisfy(reports.filter { $0.cold.storedByteCount != nil }.map(\.node).contains)
    }
    private var objectCount: UInt64 { reports.reduce(0) { $0 + ($1.storage.coldCount ?? 0) } }
    private var garbageCount: UInt64 { reports.reduce(0) { $0 + ($1.cold.garbageCount ?? 0) } }
    var byteCount: UInt64 { reports.reduce(0) { $0 + ($1.storage.coldByteCount ?? 0) } }
    var storedByteCount: UInt64 { reports.reduce(0) { $0 + ($1.cold.storedByteCount ?? 0) } }
    var lostCount: UInt64 { verified(\.lostCount) }

    private func verified(_ count: (ColdVerdict) -> UInt64) -> UInt64 {
        row.verification?.verdicts.map(count).reduce(0, +) ?? 0
    }

    // MARK: Problems

    var failures: [String] { sentences(\.failure) }
    private var isUnreachable: Bool {
        !reports.isEmpty
            && reports.allSatisfy { $0.cold.failure != nil && $0.cold.milliseconds == nil }
    }
    private var slowness: [String] { sentences(\.slowness) }

    /// What keeps a verification or a removal from finishing.
    var obstacles: [String] { silent.map { "node \($0) is unreachable" } + sentences(\.obstacle) }

    var problems: [String] {
        let loss = row.loss.map {
            "\(Terminal.escaped($0)), so no chunks move to the store; `cairn admin storage lost-file list` lists the "
                + "affected files. Restore or delete them, and run `cairn admin cold verify`"
        }
        return failures + slowness + [loss].compactMap(\.self)
            + obstacles.filter { !failures.contains($0) }
    }

    /// Nodes that report the same share a sentence.
    private func sentences(_ text: (ColdReport) -> String?) -> [String] {
        Dictionary(grouping: reports) { text($0.cold) }.compactMap { text, group in
            let names = group.map { "\($0.node)" }.joined(separator: ", ")
            return text.map {
                "\(group.count == 1 ? "node" : "nodes") \(names): \(Terminal.escaped($0))"
            }
        }.sorted()
    }

    // MARK: Removal

    /// Throws if a node would be over nine tenths full with its share of the cold data.
    func requireSpace() throws {
        // A store that is permanently gone can't be counted, and must be removable all the same.
        guard let placement = region.placement.latest, isCounted || isUnreachable else {
            throw AdminCommands.Refused(
                description:
                    "not all nodes have counted their cold data yet; see `cairn admin cold status`")
        }
        let loads =
            placement.code.flatMap { placement.fragmentTables?[$0]?.loads } ?? placement
            .replicaTable?.loads ?? []
        let loadOfAllData = Double(PlacementTable.partitionCount * (placement.code?.dataCount ?? 1))
        for (member, load) in zip(placement.members, loads) {
            guard let report = reports.first(where: { $0.node == member.node })?.storage else {
                continue
            }
            let needed = UInt64(Double(byteCount) * Double(load) / loadOfAllData)
            let spare =
                report.byteCountFree
                - min(report.byteCountFree, (report.byteCount + report.byteCountFree) / 10)
            guard needed <= spare || isUnreachable else {
                throw AdminCommands.Refused(
                    description:
                        "the data wouldn't fit: node \(member.node) would get \(shortByteCount(needed)), and can "
                        + "spare \(shortByteCount(spare)); add disks or nodes first")
            }
        }
    }

    /// What forgetting the store would lose. Some objects' chunks may also be on the disks.
    var dataAtRisk: String {
        let counters = reports.filter { $0.storage.coldByteCount != nil }.map(\.node)
        return members.allSatisfy(counters.contains)
            ? "up to \(shortByteCount(byteCount)) in \(objectCount) objects, as last counted"
            : "an unknown amount of data, because not all nodes have counted their objects"
    }

    /// Throws unless the removal has brought back all that it can.
    func requireStuckRemoval() throws {
        guard row.isRemoving else {
            throw AdminCommands.Refused(
                description:
                    "first run `cairn admin cold remove` without --accept-loss, to save what can be read"
            )
        }
        guard
            isUnreachable
                || isCounted && !obstacles.isEmpty && objectCount <= lostCount + garbageCount
        else {
            throw AdminCommands.Refused(
                description:
                    "the store may still have readable data; wait for the removal, or run `cairn admin cold verify`"
            )
        }
    }

    // MARK: Output

    private var state: String {
        if !failures.isEmpty { return "unavailable" }
        if row.isRemoving { return "removing" }
        if row.loss != nil { return "damaged" }
        return !slowness.isEmpty ? "slow" : isCounted ? "healthy" : "counting"
    }

    private var verificationText: String {
        guard let verification = row.verification else { return "none yet" }
        guard let time = verification.finished else {
            return "running; \(verification.verdicts.count) of \(members.count) nodes are done"
        }
        return
            "\(date(time)); \(verified(\.readCount)) of \(verified(\.objectCount)) objects read, "
            + "\(verified(\.repairedCount)) repaired, \(lostCount) lost"
    }

    var text: String {
        let place = row.location
        let lines = [
            "Cold store\(region.suffix): \(place.url) at \(place.endpoint)"
                + (place.storageClass.map { ", class \($0)" } ?? ""),
            "Folder: \(row.folder)",
            "State: \(state)"
                + (row.isRemoving ? "; keep the bucket until the removal has finished" : ""),
            "Data: \(isCounted ? "" : "at least ")\(shortByteCount(byteCount)) in \(objectCount) objects, "
                + "\(shortByteCount(storedByteCount)) after compression; \(garbageCount) await deletion",
            "Last verification: \(verificationText)",
        ]
        return (lines.map { Terminal.escaped($0) } + problems.map { "Problem: \($0)" }).joined(
            separator: "\n")
    }

    var json: JSONValue {
        let verification = row.verification.map { verification in
            object([
                ("finished", verification.finished.map { .string(date($0)) } ?? .null),
                ("objects", number(verified(\.objectCount))),
                ("read", number(verified(\.readCount))),
                ("repaired", number(verified(\.repairedCount))), ("lost", number(lostCount)),
            ])
        }
        return object([
            ("state", .string(state)), ("location", .string(row.location.url)),
            ("endpoint", .string(row.location.endpoint)), ("folder", .string(row.folder)),
            ("class", row.location.storageClass.map { .string($0) } ?? .null),
            ("removing", .boolean(row.isRemoving)), ("counted", .boolean(isCounted)),
            ("objects", number(objectCount)), ("garbage_objects", number(garbageCount)),
            ("bytes", number(byteCount)), ("bytes_stored", number(storedByteCount)),
            ("verification", verification?.content ?? .null),
            ("problems", array(problems.map { JSONValue(.string($0)) })),
        ])
    }
}
