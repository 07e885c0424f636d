internal import Assembly
internal import Cluster
internal import Control
internal import Files
internal import Identity
internal import Schema
internal import VirtualWorld

// Background jobs, whose handlers are `SimulatedHandler`s.
extension Office {
    /// Makes one attempt, because a second one may queue a job again after it has run.
    private func command(_ step: JobCommandStep, _ kind: JobKind, in drive: DriveID) async -> Bool {
        let command = JobCommand(drive: drive.rawValue, kind: kind, step: step)
        let isDone = try? await pickServer()?.call {
            try await $0.node.replicas.client.command(
                drive: drive.rawValue, .job(command), until: $0.deadline
            ).refused == nil
        }
        return isDone == true
    }

    private func queue(count: Int, payload: [UInt8]? = nil, in drive: DriveID) async -> [UInt64] {
        var subjects: [UInt64] = []
        for _ in 0..<count {
            let put = PutJob(subject: cluster.random.next() >> 1, payload: payload, delay: 0)
            if await command(.put(put), .maintenance, in: drive) { subjects.append(put.subject) }
        }
        return subjects
    }

    private func enableJobsOfFiles(_ isOn: Bool) async throws {
        let name = Setting.thumbnailsInAdvance.name
        try await cluster.command(
            .putSetting(PutSetting(name: name, value: SettingValue(flag: isOn))))
    }

    func queueJobs() async throws {
        _ = try await send(as: admin) { try await $0.files.usage(for: $1) }
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .zero ... .seconds(2)))
            if chance(0.2) { try? await enableJobsOfFiles(chance(0.6)) }
            jobs += await queue(count: 1, in: admin.id.drive)
        }
    }

    /// The operator retries the jobs that the faults have killed. Then all must have taken effect.
    func checkJobs() async throws {
        try await enableJobsOfFiles(true)
        await wait {
            for drive in drives.map(\.id) + [admin.id.drive] {
                for kind in SimulatedHandler.kinds {
                    _ = await command(.retry(RetryJobs()), kind, in: drive)
                }
            }
            for drive in drives where drive.isUsable {
                if let flaw = try await unprocessedFile(in: drive) { return flaw }
            }
            return try await unfinishedJob()
        }
        // The quick jobs must be done before a second round of another drive's slow ones has ended.
        guard chance(0.2), drives[0].isUsable else { return }
        _ = await queue(count: 40, payload: SimulatedHandler.slow, in: drives[0].id)
        jobs += await queue(count: 40, in: admin.id.drive)
        await wait(within: .seconds(55)) { try await unfinishedJob() }
    }

    private func unfinishedJob() async throws -> String? {
        let items = try await send(as: admin) {
            try await $0.files.list(.root(of: $1.drive), PageRequest(limit: 1_000), for: $1)
                .elements
        }
        let done = items.compactMap { $0.name.split(separator: " ").dropFirst().first }
        if Set(done).count < done.count { cluster.fail(.data, "a job has taken effect twice") }
        return jobs.first { !done.contains("\($0)") }.map { "job \($0) has had no effect" }
    }

    /// Each image has the thumbnail of its current version, and each document is found with its text.
    private func unprocessedFile(in drive: KnownDrive) async throws -> String? {
        let hits = try await search("document", as: drive.keeper)
        for file in drive.files where file.state == .live {
            guard let size = file.content?.byteCount else { continue }
            if file.name.hasSuffix(".pdf") {
                let text = hits.first { $0.item.id == file.id }?.passage?.text
                guard text == SimulatedHandler.text(ofSize: size) else {
                    return "a search finds \(file.name) in \(drive.name) with \(text ?? "no text")"
                }
                cluster.count("documents found")
            } else {
                let item = try await send(as: drive.keeper) { [id = file.id] in
                    try await $0.files.item(id, for: $1)
                }
                if item.file?.blurHash != "\(size)" { return "\(file.name) lacks its thumbnail" }
            }
        }
        return nil
    }
}
