extension ChaosScenario {
    /// Stalls the leader's disk for a while. Each node's disk is an image file with a file system
    /// that can be frozen.
    func stallDisk() async throws -> Bool {
        trial.prepare = { node in
            let image = node.folder + "/disk"
            try await trial.command(["truncate", "-s", "1G", image])
            try await trial.command(["mkfs.ext4", "-q", image])
            try await trial.command(["mount", "-o", "loop", image, node.data])
            try await trial.command(["rmdir", node.data + "/lost+found"])
        }
        return try await trial.run(startingWith: 3) {
            guard let leader = await trial.leader() else {
                throw ChaosFailure("there is no leader")
            }
            // Thaw from a process that outlives this one. Not even the kernel can kill a process
            // that is writing to a frozen disk.
            let freeze = "fsfreeze -f \(leader.data) && sleep 12; fsfreeze -u \(leader.data)"
            async let isFrozen: Void = trial.command(["sh", "-c", "(\(freeze)) & wait"])
            trial.note("the disk of the leader, node \(leader.number), has stalled")
            trial.count("stalled disk of the leader")
            let isHandedOver = try await eventually {
                let successor = await trial.leader()
                return successor != nil && successor !== leader
            }
            try await isFrozen
            trial.note("the disk has resumed")
            guard isHandedOver else {
                throw ChaosFailure("node \(leader.number) still leads with a stalled disk")
            }
            try await trial.waitUntilReady(leader)
            try await Task.sleep(for: .seconds(3))
        }
    }
}
