internal import Cluster
internal import Drive
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld
internal import World

// The checks after the rest.
//
// 1. Each acknowledged job has taken effect once, and no other job more often.
// 2. A schedule has taken effect at most once in each period, and still runs.
// 3. Each image has the thumbnail of its current version. Each gateway finds exactly the documents,
//    each with the text of its current version.
// 4. Only poisoned jobs are dead, no other job is left, and the rows are consistent.
// 5. Without jobs, the workers send no requests to the shards.
extension JobSimulation {
    struct Flaw: Error, CustomStringConvertible {
        let description: String
    }

    func check() {
        perform("the effects") { [self] gateway in
            for place in drives.indices { try await checkEffects(in: place, gateway) }
        }
        perform("the dead jobs") { [self] gateway in
            for drive in drives { try await dropRemainingJobs(in: drive, gateway) }
        }
        simulator.run(for: .seconds(8))
        cluster.requests = []
        simulator.run(for: .seconds(20))
        if cluster.flaw == nil, let requests = cluster.requests, !requests.isEmpty {
            cluster.flaw = "idle workers have sent \(requests.prefix(5))"
        }
        checkRows()
    }

    func checkRows() {
        perform("the rows") { gateway in
            for shard in JobCluster.shards {
                let problems = try await gateway.groups.query(
                    group: shard, CheckedMachine.checkQuery, until: gateway.deadline)
                guard problems.isEmpty else {
                    throw Flaw(description: String(decoding: problems, as: UTF8.self))
                }
            }
        }
    }

    func queues(of drive: UInt64, _ gateway: JobCluster.Gateway) async throws -> [JobQueue] {
        let answer = try await gateway.groups.query(
            drive: drive, by: Self.owner(of: drive), .driveStat(DriveStatQuery()),
            until: gateway.deadline)
        guard case .driveStat(let found) = answer else { throw Flaw(description: "\(answer)") }
        return found.drive.jobQueues
    }

    private func checkEffects(in place: Int, _ gateway: JobCluster.Gateway) async throws {
        let list = ListQuery(
            folder: WellKnownItem.root, order: .name, isDescending: false, countMax: 1_000)
        let answer = try await gateway.groups.query(
            drive: drives[place], by: Self.owner(of: drives[place]), .list(list),
            until: gateway.deadline)
        guard case .list(let page) = answer else { throw Flaw(description: "\(answer)") }
        var times: [UInt64: [UInt64]] = [:]
        var documents: [String] = []
        for item in page.items {
            if item.entry.kind == .folder, let subject = UInt64(item.name.split(separator: " ")[1])
            {
                times[subject, default: []].append(item.entry.created)
            } else if item.entry.type == "application/pdf" {
                let text = SimulatedHandler.text(ofSize: item.entry.byteCount ?? 0)
                documents.append("\(item.name): \(text)")
            } else if item.entry.blurHash != "\(item.entry.byteCount ?? 0)" {
                throw Flaw(
                    description: "\(item.name) has the thumbnail \(item.entry.blurHash ?? "-")")
            }
        }
        let periods = (times.removeValue(forKey: 0) ?? []).map {
            ($0 - origins[place]) / Self.period
        }
        let current = (await gateway.groups.timeAgreed() - origins[place]) / Self.period
        guard Set(periods).count == periods.count, (periods.max() ?? 0) + 1 >= current else {
            throw Flaw(
                description: "in period \(current), a schedule has run in \(periods.sorted())")
        }
        for subject in Set(acknowledged[place]).union(times.keys).sorted()
        where times[subject]?.count != 1 {
            throw Flaw(
                description: "job \(subject) took effect \(times[subject]?.count ?? 0) times")
        }
        cluster.counts["jobs checked", default: 0] += times.count
        cluster.counts["scheduled runs", default: 0] += periods.count
        try await checkSearch(in: DriveID(rawValue: drives[place]), finds: documents)
    }

    private func checkSearch(in drive: DriveID, finds documents: [String]) async throws {
        let owner = Caller(account: drive.owner, name: "", drive: drive, quota: 1 << 30)
        var filter = SearchFilter()
        filter.text = "document"
        for gateway in cluster.gateways.compactMap(\.self) {
            let found = try await gateway.files.searchNamesAndContent(
                filter, PageRequest(), for: owner)
            let hits = found.results.map { "\($0.item.name): \($0.passage?.text ?? "")" }
            guard hits.sorted() == documents.sorted(), found.pendingCount == 0 else {
                throw Flaw(
                    description: "a search finds \(hits.sorted()) with \(found.pendingCount) "
                        + "pending, instead of \(documents.sorted())")
            }
            cluster.counts["texts found", default: 0] += hits.count
        }
    }

    private func dropRemainingJobs(in drive: UInt64, _ gateway: JobCluster.Gateway) async throws {
        let before = try await queues(of: drive, gateway)
        cluster.counts["dead jobs", default: 0] += before.reduce(0) { $0 + Int($1.deadCount) }
        try await gateway.send(.drop(DropJobs()), .maintenance, to: drive)
        try await gateway.send(.drop(DropJobs(subject: 0)), .maintenance, to: drive)
        let left = try await queues(of: drive, gateway).filter { $0.due != nil }
        guard left.isEmpty else { throw Flaw(description: "these queues have work: \(left)") }
    }
}
