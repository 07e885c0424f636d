internal import Assembly
internal import Files
internal import VirtualWorld
internal import World

// A user notes the files of a drive, and rewinds it to that moment later.
extension Office {
    func markOrRewind(_ drive: KnownDrive) async {
        guard !cluster.hasWrongClocks else { return }
        if let mark = drive.mark, now - mark.time < rewindTime - .seconds(8) {
            guard now - mark.time > .seconds(3) else { return }
            drive.mark = nil
            return await rewind(drive, to: mark)
        }
        // The time of a new file is a moment by the shard's own clock.
        let began = now
        guard let date = await create(in: drive)?.item?.file?.saved else { return }
        drive.mark = KnownDrive.Mark(
            date: date, time: began, files: drive.files.filter { $0.state == .live },
            parents: drive.folders[2].parents)
        await cluster.sleep(.milliseconds(200))
    }

    private func rewind(_ drive: KnownDrive, to mark: KnownDrive.Mark) async {
        let (root, keeper, began) = (drive.root.id, drive.keeper, now)
        let keeperChanged = keepersDrive(of: drive).accountChanged
        var isPromised: Bool { now - mark.time < rewindTime - .seconds(2) && !cluster.hasEvicted }
        note("\(keeper.name) rewinds the drive \(drive.name)")
        do throws(Refusal) {
            let preview = try await send(as: keeper, writes: true) { [date = mark.date] in
                try await $0.files.rewind(root, to: date, isPreview: true, for: $1)
            }
            try await wait(for: preview, of: root, in: drive, while: [.planning])
            // Work that is saved after the preview must stay as it is.
            let live = drive.files.indices.filter { drive.files[$0].state == .live }
            var late = chance(0.5) ? pick(live) : nil
            if let index = late, case let version = drive.files[index].version {
                await overwrite(index, in: drive)
                let file = drive.files[index]
                if file.state == .live, file.version == version { late = nil }
            }
            grantCount += 1
            drive.folders[2].parents = Array(drive.folders[...1])
            for index in drive.files.indices {
                if index != late { drive.files[index].state = .unknown }
                (drive.files[index].folder, drive.files[index].changed) = (nil, now)
            }
            let running = try await send(as: keeper, writes: true) {
                try await $0.files.confirmRewind(preview.id, of: root, for: $1)
            }
            try await wait(for: running, of: root, in: drive, while: [.planning, .ready, .running])
            for index in drive.files.indices { drive.files[index].changed = now }
            guard isPromised else { return }
            drive.folders[2].parents = mark.parents
            for index in drive.files.indices where index != late {
                if let old = mark.files.first(where: { $0.name == drive.files[index].name }) {
                    try await adopt(old, at: index, in: drive)
                } else if live.contains(index) {
                    drive.files[index].state = .trashed(at: began)
                }
            }
            cluster.count("rewinds")
        } catch {
            note("\(keeper.name) is refused: \(error.error)")
            guard drive.isUsable, keeperChanged == keepersDrive(of: drive).accountChanged,
                isPromised
            else { return }
            cluster.fail(
                .data, "the rewind of \(drive.name) doesn't bring its files back: \(error.error)")
        }
    }

    func wait(
        for started: FolderRewind, of folder: ItemID, in drive: KnownDrive,
        while states: [FolderRewind.State]
    ) async throws(Refusal) {
        var rewind = started
        while states.contains(rewind.state) {
            await cluster.sleep(.milliseconds(200))
            rewind = try await send(as: drive.keeper) {
                try await $0.files.rewindStatus(started.id, of: folder, for: $1)
            }
        }
    }

    /// Finds a file that a rewind has brought back. Later reads check its content.
    private func adopt(_ old: KnownFile, at index: Int, in drive: KnownDrive) async throws(Refusal)
    {
        guard let folder = old.folder, let content = old.content else { return }
        let item = try await send(as: drive.keeper) { [name = old.name] in
            try await $0.files.item(folder.id, path: [name], for: $1)
        }
        let version = item.file?.version ?? 0
        drive.files[index] = KnownFile(
            name: old.name, id: item.id, folder: folder, version: version,
            contents: [version: content],
            changed: now)
    }
}
