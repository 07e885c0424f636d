internal import Reconcile
internal import Sync
internal import VirtualWorld

extension SyncWorld {
    /// Checks the state after two rounds of runs without faults or changes.
    package func checkConverged() {
        if simulator.escapeCount > 0 { fail(9, "the engine used a real clock or thread") }
        for device in devices where !device.isRunning && device.status?.isUpToDate != true {
            device.fail(2, "the last run ended as \(device.status?.summary ?? "killed")")
        }
        let reference = synced(serverSnapshot ?? devices[0].snapshot)
        for device in devices {
            device.checkOwnItems()
            device.checkOwedLines()
            if let difference = synced(device.snapshot).difference(from: reference) {
                device.fail(2, "it differs from the others: \(difference)")
            }
            if !device.isRunning, device.engineFiles.count > 1 {
                device.fail(2, "the engine has left \(device.engineFiles)")
            }
        }
    }

    package func checkIsWhole(uploaded bytes: [UInt8]) {
        guard !ledger.isWhole(bytes) else { return }
        fail(4, "the server got \(summary(of: bytes)), which no file ever held")
    }

    /// Stops owing the lines that neither a device nor the server has any more.
    package func writeOffDestroyedLines(
        without lost: Device? = nil, rewoundFrom former: FolderSnapshot = [:]
    ) {
        let places =
            devices.filter { $0 !== lost }.map { device in
                device.disk.snapshot(includingEngineFolder: true).filter { path, entry in
                    // A running engine may be removing an excluded file that the server just had.
                    let isLeaving =
                        device.isRunning && former[path]?.bytes == entry.bytes
                        && device.lastExcluded.map { path.hasPrefix($0 + "/") } == true
                    // Half of a swap may have reached the server, and will then replace this copy.
                    let isSwapped = ledger.swappedAway[path, default: []].contains {
                        $0.device == lost?.name && $0.bytes == entry.bytes
                    }
                    // A download that isn't in its place yet is no copy that a user has.
                    return !isLeaving && !isSwapped && !path.hasPrefix(".cairn/part-")
                }
            } + [serverSnapshot ?? [:]]
        ledger.writeOff(allBut: Set(places.flatMap(Ledger.lines)))
    }

    /// Stops owing the files that a user has moved to where they had been before, on a device that
    /// loses its merge base. Nothing tells them from outdated copies, and they remain as versions.
    func writeOffOldVersions(on device: Device) {
        for (path, entry) in device.snapshot where moveTargets.contains(path) {
            let inTeam = String(path.trimmingPrefix(Self.teamPath + "/"))
            if (inTeam == path ? model : team)?.oldVersions(at: inTeam).contains(entry.bytes)
                == true
            {
                ledger.record(nil, replacing: entry.bytes)
            }
        }
    }

    /// Whether the engine may delete a file with its folder, because the name is always ignored.
    func isDisposable(_ path: String) -> Bool {
        let name = path.parentAndName.name
        return name == ".DS_Store" || name.hasPrefix(".~lock.")
    }

    /// Checks a device that has settled while its rights are limited. It must have all that its user
    /// may see, and its status must name whatever else it has.
    func checkReceivesOnly(_ device: Device) {
        let visible = model!.acting(as: device) {
            (team ?? model!).acting(as: device) { serverSnapshot! }
        }
        let named = device.status?.problems.map { $0.path + "/" } ?? []
        let local = device.snapshot.filter { path, _ in
            visible[path] != nil || !named.contains(where: (path + "/").hasPrefix)
        }
        guard let difference = synced(local).difference(from: synced(visible)) else { return }
        device.fail(10, "it differs from what its user may see: \(difference)")
    }

    private func synced(_ items: FolderSnapshot) -> FolderSnapshot {
        items.filter { !isExempt($0.key) && !isDisposable($0.key) }
    }
}

extension Device {
    func fail(_ invariant: Int, _ text: String) { world.fail(invariant, "on \(name), \(text)") }

    func checkIsWhole(_ inode: Inode) {
        guard inode.kind == .file || inode.kind == .symlink, inode.isVisible,
            // The engine has only put back a file that its user is saving.
            inode.writerCount == 0,
            !world.ledger.isWhole(inode.bytes)
        else { return }
        fail(4, "\(inode.path) shows \(summary(of: inode.bytes)), which nobody wrote")
    }

    func checkOwedLines() {
        var present = Ledger.lines(in: snapshot)
        for device in world.devices {
            let exempt = device.snapshot.filter {
                world.isExempt($0.key) || world.isDisposable($0.key)
            }
            present.formUnion(Ledger.lines(in: exempt))
        }
        let missing = world.ledger.owed.subtracting(present)
            .sorted { $0.lexicographicallyPrecedes($1) }
        guard !missing.isEmpty else { return }
        fail(1, "no file has \(summary(of: Array(missing.joined(separator: [10]))))")
    }

    /// Declares that only this device's user works in a folder from now on. The engine then has no
    /// reason to change anything there: no conflicted copy, no returned item, no deletion.
    package func own(_ folder: String?) {
        owned = folder.map { ($0, [:]) }
        rememberOwnItems()
    }

    func rememberOwnItems() {
        guard let folder = owned?.folder else { return }
        owned = (folder, snapshot.filter { $0.key.hasPrefix(folder) })
    }

    func checkOwnItems() {
        guard let (folder, items) = owned, disk.isMounted,
            let difference = snapshot.filter({ $0.key.hasPrefix(folder) }).difference(from: items)
        else { return }
        fail(3, "the engine changed what only this user works on: \(difference)")
    }
}

extension FolderSnapshot {
    /// Describes the first paths that differ, if any does.
    package func difference(from expected: FolderSnapshot) -> String? {
        guard self != expected else { return nil }
        return Set(keys).union(expected.keys).sorted().filter { self[$0] != expected[$0] }.prefix(3)
            .map {
                "\($0) is \(self[$0]?.description ?? "missing") instead of "
                    + (expected[$0]?.description ?? "missing")
            }.joined(separator: "; ")
    }
}
