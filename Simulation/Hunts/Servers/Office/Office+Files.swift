internal import Assembly
internal import Crypto
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

// What users do with their files.
extension Office {
    func work() async {
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .zero...pause))
            guard let drive = pick(drives.filter { $0.isUsable && !$0.isBusy }) else { continue }
            await occupy(drive) { await act(in: drive) }
        }
    }

    private func act(in drive: KnownDrive) async {
        let live = pick(drive.files.indices.filter { drive.files[$0].state == .live })
        switch (pick(0..<15) ?? 0, live) {
        case (0...1, let index?): await overwrite(index, in: drive)
        case (2, let index?): await trash(index, in: drive)
        case (3, _): await chance(0.15) ? emptyTrash(of: drive) : restore(in: drive)
        case (4, let index?): await delete(index, in: drive)
        case (5, let index?): await move(index, in: drive)
        case (14, let index?): await keepVersion(index, in: drive)
        case (6, _): await copy(to: drive)
        case (13, _): await chance(0.5) ? moveFolder(in: drive) : uploadSlowly(to: drive)
        case (7...9, _) where features.contains(.sharing): await changeAccess(to: drive)
        case (12, _) where features.contains(.sharing): try? await hideFile(in: drive)
        case (10...11, _) where features.contains(.rewinds): await markOrRewind(drive)
        default: await create(in: drive)
        }
    }

    /// Contents recur, so that uploads meet chunks that are being deleted.
    func drawContent() -> Content {
        let seed = chance(0.4) ? cluster.random.next() % 6 : cluster.random.next()
        return Content(
            seed: seed, byteCount: [20, 900, 3_500, 9_000][Int(seed / 2 % 4)] + Int(seed % 97))
    }

    func newName() -> String {
        fileCount += 1
        return "f\(fileCount)"
            + (features.contains(.jobs) ? fileCount % 3 == 0 ? ".png" : ".pdf" : "")
    }

    /// The keeper, or sometimes an editor.
    private func writer(in folder: KnownFolder?, of drive: KnownDrive) -> Person {
        let editors = people.filter { drive.mayAdmit($0, to: folder, writing: true) }
        return chance(0.3) ? pick(editors) ?? drive.keeper : drive.keeper
    }

    func add(
        _ name: String, _ id: ItemID, _ version: UInt64, _ content: Content, to folder: KnownFolder,
        of drive: KnownDrive
    ) {
        drive.files.append(
            KnownFile(
                name: name, id: id, folder: folder, version: version, contents: [version: content],
                changed: now))
        if drive.isHeld {
            drive.held.append(.init(file: id, number: version, content: content))
        }
    }

    @discardableResult
    func create(in drive: KnownDrive) async -> SavedFile? {
        let (name, content, folder) = (newName(), drawContent(), pick(drive.folders) ?? drive.root)
        let saved = await change(drive, "uploads \(name)", as: writer(in: folder, of: drive)) {
            try await $0.files.save(content, as: .name(name, in: folder.id), for: $1)
        }
        if let saved { add(name, saved.id, saved.version, content, to: folder, of: drive) }
        return saved
    }

    /// Declares the chunks, and takes seconds to send them and to finish.
    private func uploadSlowly(to drive: KnownDrive) async {
        let (name, content, folder) = (newName(), drawContent(), drive.folders[0])
        let (bytes, keeper) = (content.bytes, drive.keeper)
        let hash = unsafe SHA256.digest(of: bytes.span.bytes)
        var request = UploadRequest(.name(name, in: folder.id))
        request.byteCount = bytes.count
        note("\(keeper.name) slowly uploads \(name) in the drive \(drive.name)")
        do throws(Refusal) {
            let upload = try await send(as: keeper, writes: true) { [request] in
                try await $0.files.uploads.beginUpload(
                    of: request, chunks: DeclaredChunks([hash], byteCounts: [bytes.count]), for: $1)
            }
            await cluster.sleep(cluster.random.duration(in: .zero ... .seconds(3)))
            try await send(as: keeper, writes: true) {
                try await $0.files.uploads.receive(
                    chunk: hash, of: upload.id, from: InMemoryByteSource(bytes), for: $1)
            }
            await cluster.sleep(cluster.random.duration(in: .zero ... .seconds(3)))
            let outcome = try await send(as: keeper, writes: true) {
                try await $0.files.uploads.completeUpload(upload.id, for: $1)
            }
            guard case .saved(let saved) = outcome else { return }
            add(name, saved.id, saved.version, content, to: folder, of: drive)
            cluster.count("slow uploads")
        } catch {
            note("\(keeper.name) is refused: \(error.error)")
        }
    }

    private func moveFolder(in drive: KnownDrive) async {
        let (folder, target) = (drive.folders[2], drive.folders[chance(0.5) ? 0 : 1])
        grantCount += 1
        folder.parents = Array(drive.folders[...1])
        let moved = await change(drive, "moves the folder c") {
            try await $0.files.update(folder.id, ItemUpdate(parent: target.id), for: $1)
        }
        if moved != nil { folder.parents = [target] }
        await tryFolders(of: drive)
    }

    /// Changes a file, whose state is unknown until the answer comes.
    private func change<Value: Sendable>(
        _ index: Int, in drive: KnownDrive, _ verb: String, as person: Person? = nil,
        _ body: @escaping @Sendable (Files, ItemID, Caller) async throws -> Value
    ) async -> Value? {
        let file = drive.files[index]
        var isKnown = true
        drive.files[index].state = .unknown
        let value = await change(drive, "\(verb) \(file.name)", as: person) { [id = file.id] in
            try await body($0.files, id, $1)
        } orElse: {
            isKnown = false
        }
        drive.files[index].changed = now
        if isKnown { drive.files[index].state = file.state }
        return value
    }

    func overwrite(_ index: Int, in drive: KnownDrive) async {
        let (content, person) = (drawContent(), writer(in: drive.files[index].folder, of: drive))
        guard
            let saved = await change(
                index, in: drive, "overwrites", as: person,
                {
                    try await $0.save(content, as: .file($1), for: $2)
                })
        else { return }
        drive.files[index].version = saved.version
        drive.files[index].contents[saved.version] = content
        if drive.isHeld {
            drive.held.append(.init(file: saved.id, number: saved.version, content: content))
        }
    }

    private func keepVersion(_ index: Int, in drive: KnownDrive) async {
        let version = drive.files[index].version
        let isKept: Void? = await change(index, in: drive, "keeps") {
            try await $0.keepVersion(version, of: $1, forever: true, for: $2)
        }
        guard isKept != nil else { return }
        drive.files[index].kept.insert(version)
        await overwrite(index, in: drive)
    }

    /// Brings back what only the trash or the retention has kept, and reads it. Then leaves deleted
    /// files for a backup to keep.
    func recoverDeletedFiles() async {
        for drive in drives where drive.isUsable {
            for _ in 0..<2 { await restore(in: drive) }
            if features.contains(.rewinds) { await markOrRewind(drive) }
            for file in drive.files { await read(file, in: drive, as: drive.keeper) }
            guard let index = pick(drive.files.indices.filter { drive.files[$0].state == .live })
            else { continue }
            await chance(0.5) ? trash(index, in: drive) : delete(index, in: drive)
        }
    }

    private func trash(_ index: Int, in drive: KnownDrive) async {
        let began = now
        guard await change(index, in: drive, "trashes", { try await $0.trash($1, for: $2) }) != nil
        else { return }
        drive.files[index].state = .trashed(at: began)
    }

    private func restore(in drive: KnownDrive) async {
        let trashed = drive.files.indices.filter {
            guard case .trashed(let time) = drive.files[$0].state else { return false }
            return now - time < trashTime - .seconds(3) && !cluster.hasWrongClocks
        }
        guard let index = pick(trashed), case let file = drive.files[index],
            case .trashed(let time) = file.state
        else { return }
        (drive.files[index].state, drive.files[index].changed) = (.unknown, now)
        note("\(drive.keeper.name) restores \(file.name) in the drive \(drive.name)")
        do {
            _ = try await send(as: drive.keeper, writes: true) { [id = file.id] in
                try await $0.files.restore(id, for: $1)
            }
            (drive.files[index].state, drive.files[index].changed) = (.live, now)
            cluster.count("restores")
        } catch {
            guard error.error.kind == .notFound, drive.isUsable,
                now - time < trashTime - .seconds(1)
            else { return }
            cluster.fail(.data, "\(file.name) has left the trash early: \(error.error)")
        }
    }

    private func emptyTrash(of drive: KnownDrive) async {
        for index in drive.files.indices where drive.files[index].state != .live {
            drive.files[index].state = .unknown
        }
        await change(drive, "empties the trash") {
            try await $0.files.emptyTrash(
                for: drive.isTeam ? $0.files.manager(ofTeam: drive.name, $1) : $1)
        }
    }

    private func delete(_ index: Int, in drive: KnownDrive) async {
        guard await change(index, in: drive, "deletes", { try await $0.delete($1, for: $2) }) != nil
        else { return }
        drive.files[index].state = .unknown
    }

    private func move(_ index: Int, in drive: KnownDrive) async {
        guard let target = pick(drive.folders) else { return }
        grantCount += 1
        drive.files[index].folder = nil
        let moved = await change(index, in: drive, "moves") {
            try await $0.update($1, ItemUpdate(parent: target.id), for: $2)
        }
        if moved != nil { drive.files[index].folder = target }
    }

    /// Copies a file from any drive of the keeper. The copy shares its chunks.
    private func copy(to drive: KnownDrive) async {
        let sources = drives.filter {
            $0 === drive || $0.keeper === drive.keeper && $0.isUsable && !$0.isBusy
        }
        guard let source = pick(sources),
            let file = pick(source.files.filter { $0.state == .live }),
            let content = file.content, let folder = pick(drive.folders)
        else { return }
        // A copy keeps the media type.
        let name = String(newName().prefix { $0 != "." } + file.name.drop { $0 != "." })
        source.isBusy = true
        defer { source.isBusy = source === drive }
        let copy = await change(drive, "copies \(file.name) to \(name)") {
            [id = file.id] services, caller in
            var transfer = try await services.files.copy(id, to: folder.id, name: name, for: caller)
            while true {
                switch transfer.status {
                case .complete(let item): return item
                case .running(let token):
                    transfer = try await services.files.continueTransfer(token, for: caller)
                }
            }
        }
        if let copy, let version = copy.file?.version {
            add(name, copy.id, version, content, to: folder, of: drive)
        }
    }
}
