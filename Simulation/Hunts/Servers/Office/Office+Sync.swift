internal import Accounts
internal import Assembly
internal import Files
internal import Identity
internal import Sync
internal import SyncDevices
internal import VirtualWorld
internal import World

// A further user syncs a folder with three devices. `SyncHunt` supplies their faults and checkers.
extension Office: SyncTransport {
    func makeSyncHunt() async throws -> SyncHunt {
        let person = try await createAccount("dan")
        syncedDrive = KnownDrive(person.name, person.id.drive, keeper: person)
        let folder = try await send(as: person, writes: true) {
            try await $0.files.createFolder("synced", in: .root(of: $1.drive), for: $1).id
        }
        var ids: [String: UInt64] = [:]
        for name in ["A", "B", "C"] {
            ids[name] = try await send(as: person, writes: true) {
                try await $0.files.registerDevice(name, kind: "desktop", system: nil, for: $1)
            }
        }
        let pageSize = pick([2, 5, 100]) ?? 0
        let world = SyncWorld(cluster.simulator) { [unowned self] device in
            ClusterConnection(
                from: device, id: ids[device.name] ?? 0, to: folder, pageSize: pageSize,
                through: self)
        }
        for device in world.devices {
            device.settings.device.id = "\(ids[device.name] ?? 0)"
            device.settings.longPollTime = .seconds(5)
        }
        var plan = HuntPlan(seed: cluster.simulator.seed)
        (plan.phaseCount, plan.stepCount, plan.quietTime) = (1, 40, nil)
        plan.faults.removeAll { [.slowNetwork, .people, .shares].contains($0) }
        let hunt = SyncHunt(plan, in: world)
        hunt.isServerHealthy = { [unowned self] in isAtRest }
        return hunt
    }

    func checkSync(_ hunt: SyncHunt) async {
        while !hunt.isFinished { await cluster.sleep(.milliseconds(200)) }
        if let flaw = hunt.world.flaw { cluster.fail(.data, "sync: \(flaw)") }
        cluster.count("synced folders")
    }

    func serve<Answer: Sendable>(
        key: String?, _ request: @escaping @Sendable (Files, Caller) async throws -> Answer,
        answer: @escaping (Result<Answer, any Error>) -> Void
    ) {
        // The whole simulation runs on one thread.
        nonisolated(unsafe) let answer = answer
        let (server, token) = (pickServer(), syncedDrive?.keeper.token ?? "")
        Task.detached(executorPreference: cluster.lane) {
            do {
                guard let server else { throw SimulatedServer.Down() }
                let value = try await server.call { running in
                    var caller = try await running.admit(token, writes: true)
                    caller.request = key.map {
                        running.services.authenticator.idempotencyKey($0, content: [], for: caller)
                    }
                    return try await request(running.services.files, caller)
                }
                unsafe answer(.success(value))
            } catch {
                unsafe answer(.failure(error))
            }
        }
    }

    func note(_ event: ClusterConnection.Event) {}
}
