internal import Assembly
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

// The checks of the first two promises. Anybody tries to reach any file, at any time.
extension Office {
    func snoop() async {
        while !isStopping {
            await cluster.sleep(cluster.random.duration(in: .zero...pause / 3))
            endExpiredGrants()
            guard let drive = pick(drives), let file = pick(drive.files),
                let person = chance(0.3) ? drive.keeper : pick(people + people + [admin])
            else { continue }
            switch pick(0..<9) ?? 0 {
            case 0: await readThroughLink(file, in: drive)
            case 1: await tryRevokedToken(of: person)
            case 2: await tryToWrite(to: file.id, in: file.folder, of: drive, as: person)
            case 3 where features.contains(.holds): await audit(drive, pick(drive.held))
            case 4: await tryToList(pick(drive.folders) ?? drive.root, in: drive, as: person)
            case 6: await tryToManage(file, in: drive, as: person)
            case 5: await tryToFind(file, in: drive, as: person)
            default: await read(file, in: drive, as: person)
            }
        }
    }

    /// Checks all that is known. A restored backup has only what was done `before` its time.
    func checkEverything(before time: Instant? = nil) async {
        for drive in drives
        where time.map({ drive.accountChanged < $0 && keepersDrive(of: drive).accountChanged < $0 })
            ?? true
        {
            for file in drive.files where time.map({ file.changed < $0 }) ?? true {
                for person in time == nil ? people : [drive.keeper] {
                    await read(file, in: drive, as: person)
                }
                if time == nil { await readThroughLink(file, in: drive) }
            }
            if time == nil { await tryFolders(of: drive) }
            for version in drive.held where time == nil { await audit(drive, version) }
        }
        for person in people where time == nil { await tryRevokedToken(of: person) }
    }

    /// Everybody who has ever had a right in the drive tries what the current rights don't allow.
    func tryFolders(of drive: KnownDrive) async {
        for folder in drive.folders {
            let recipients = Set(drive.folders.flatMap(\.lineage).flatMap(\.grants.keys))
            for person in people
            where isAtRest || !recipients.isDisjoint(with: [person.name, KnownFolder.group]) {
                await tryToList(folder, in: drive, as: person)
                await tryToWrite(to: folder.id, in: folder, of: drive, as: person)
            }
        }
    }

    private func endExpiredGrants() {
        for folder in drives.flatMap({ $0.folders + [$0.root] }) where !cluster.hasWrongClocks {
            for (key, grant) in folder.grants where grant.expires.map({ $0 < now }) == true {
                folder.grants[key]?.exists = .no
            }
        }
    }

    /// Sends one of several requests, all of which must be refused unless a right is granted meanwhile.
    func trespass(
        _ text: String, as person: Person, writes: Bool,
        _ requests: [String: @Sendable (Files, Caller) async throws -> Void]
    ) async {
        let grants = grantCount
        guard let verb = pick(requests.keys.sorted()), let request = requests[verb],
            (try? await send(as: person, writes: writes) { try await request($0.files, $1) })
                != nil,
            grants == grantCount
        else { return }
        cluster.fail(.access, "\(person.name) \(verb) \(text) without a right")
    }

    private func tryToList(_ folder: KnownFolder, in drive: KnownDrive, as person: Person) async {
        guard !drive.mayAdmit(person, to: folder, atRest: isAtRest), case let id = folder.id else {
            return
        }
        await trespass(
            "\(id)", as: person, writes: false,
            [
                "lists": { _ = try await $0.list(id, for: $1) },
                "syncs": { _ = try await $0.subtree(of: id, for: $1) },
                "downloads": { _ = try await $0.tree(of: [id], for: $1) },
                "reads the comments of": { _ = try await $0.comments(on: id, for: $1) },
            ])
    }

    /// No editor may do these things.
    private func tryToManage(_ file: KnownFile, in drive: KnownDrive, as person: Person) async {
        await occupy(drive) {
            guard person !== drive.keeper, !drive.managers.contains(person.name) else { return }
            let (id, root, team) = (file.id, drive.root.id, drive.name)
            await trespass(
                "\(file.name) in \(team)", as: person, writes: true,
                [
                    "deletes": { try await $0.delete(id, for: $1) },
                    "deletes the first version of": {
                        try await $0.deleteVersion(1, of: id, for: $1)
                    },
                    "rewinds": {
                        _ = try await $0.rewind(
                            root, to: $0.clock.wallTime(), isPreview: true, for: $1)
                    },
                    "adds a member above": {
                        _ = try await $0.sharing.share(
                            root, with: [KnownFolder.group], as: .viewer, for: $1)
                    },
                    "empties the trash of": {
                        try await $0.emptyTrash(for: $0.manager(ofTeam: team, $1))
                    },
                    "lifts the policy of": {
                        try await $0.sharing.changePolicy(
                            ofTeam: team, [.isMembersOnly(nil)], for: $1)
                    },
                ])
        }
    }

    func search(_ text: String, as person: Person) async throws(Refusal) -> [RankedResults.Result] {
        try await send(as: person) { services, caller in
            var (filter, page) = (SearchFilter(), PageRequest(limit: 20))
            var hits: [RankedResults.Result] = []
            filter.text = text
            repeat {
                let found = try await services.files.search.searchNamesAndContent(
                    filter, page, for: caller)
                hits += found.results
                page.cursor = found.cursor
            } while page.cursor != nil
            return hits
        }
    }

    private func tryToFind(_ file: KnownFile, in drive: KnownDrive, as person: Person) async {
        guard !drive.mayAdmit(person, to: file.folder) else { return }
        let grants = grantCount
        let hits = try? await search(chance(0.5) ? file.name : "document", as: person)
        guard hits?.contains(where: { $0.item.id == file.id }) == true, grants == grantCount else {
            return
        }
        cluster.fail(.access, "\(person.name) finds \(file.name) without a right")
    }

    func keepersDrive(of drive: KnownDrive) -> KnownDrive {
        drives.first { $0.keeper === drive.keeper } ?? drive
    }

    func read(_ file: KnownFile, in drive: KnownDrive, as person: Person) async {
        let (grants, changes) = (grantCount, drives.map(\.changeCount))
        let isForbidden = !drive.mayAdmit(person, to: file.folder, atRest: isAtRest)
        let isOwed =
            person === drive.keeper && drive.isUsable && !drive.isBusy && file.state == .live
        var isStillOwed: Bool {
            isOwed
                && zip(drives, changes).allSatisfy { other, count in
                    other.changeCount == count
                        || other !== drive && other !== keepersDrive(of: drive)
                }
        }
        let place = "\(file.name) in \(drive.name)"
        let lasting = file.contents.keys.filter { doVersionsLast || file.kept.contains($0) }
        let old = chance(0.3) ? pick(lasting.sorted()) : nil
        do {
            let (version, bytes) = try await send(as: person) { [id = file.id] in
                try await $0.files.bytes(of: id, version: old, for: $1)
            }
            if isForbidden, grants == grantCount {
                cluster.fail(.access, "\(person.name) reads \(place) without a right")
            } else if let content = file.contents[version], content.bytes != bytes {
                cluster.fail(.data, "version \(version) of \(place) has other bytes")
            } else if isStillOwed, version != old ?? file.version {
                cluster.fail(.data, "\(place) is at version \(version), not \(file.version)")
            }
            cluster.count("reads")
        } catch {
            if isStillOwed {
                cluster.fail(.data, "\(person.name) can't read \(place): \(error.error)")
            }
            if isForbidden { cluster.count("reads without a right") }
        }
    }

    private func tryToWrite(
        to id: ItemID, in folder: KnownFolder?, of drive: KnownDrive, as person: Person
    ) async {
        guard !drive.mayAdmit(person, to: folder, writing: true) else { return }
        // A description changes nothing that the ledger knows.
        await trespass(
            "\(id) in \(drive.name)", as: person, writes: true,
            [
                "changes": {
                    _ = try await $0.update(id, ItemUpdate(description: "mine"), for: $1)
                },
                "publishes": {
                    _ = try await $0.sharing.createLink(
                        to: id, ShareSettings(access: .role(.viewer)), for: $1)
                },
            ])
    }

    private func readThroughLink(_ file: KnownFile, in drive: KnownDrive) async {
        guard let folder = pick(drive.folders),
            let code = pick(folder.grants.values.compactMap(\.code).sorted())
        else { return }
        let grants = grantCount
        let isForbidden =
            folder.grants[code]?.exists == .no || allowsLinks == .no || drive.isOpen == .no
            || drive.keeper.isActive == .no || drive.isMembersOnly == .yes
            || file.folder?.lineage.contains { $0 === folder } == false
        let read = try? await send { [id = file.id] running in
            try await running.services.files.bytes(
                of: id, for: running.admit(link: code, writes: false))
        }
        guard read != nil, isForbidden, grants == grantCount else { return }
        cluster.fail(.access, "a link that doesn't cover \(file.name) in \(drive.name) reads it")
    }

    func tryRevokedToken(of person: Person) async {
        guard let token = pick(person.revokedTokens) else { return }
        await tryRevoked(token, "a revoked token of \(person.name)")
    }

    func tryRevoked(_ token: String, _ text: String) async {
        guard (try? await send(with: token) { try await $0.files.usage(for: $1) }) != nil else {
            return
        }
        cluster.fail(.access, "\(text) works")
    }

    /// An auditor can read what a hold keeps, and nothing without a hold.
    private func audit(_ drive: KnownDrive, _ version: KnownDrive.Version?) async {
        let matter = drive.holds.filter { $0.value == .yes }.keys.min() ?? "first"
        let (wasHeld, changed) = (drive.holds[matter], drive.accountChanged)
        do {
            let bytes = try await send(as: admin) { services, caller in
                let auditor = try await services.authenticator.auditor(
                    of: drive.id.owner, in: matter, caller)
                guard let version else { return [UInt8]() }
                return try await services.files.bytes(
                    of: version.file, version: version.number, for: auditor
                ).bytes
            }
            if wasHeld == .no, changed == drive.accountChanged {
                cluster.fail(.access, "an auditor opens \(drive.name) without a hold")
            } else if let version, version.content.bytes != bytes {
                cluster.fail(
                    .data, "version \(version.number) of the held \(version.file) has other bytes")
            }
            if version != nil { cluster.count("reads of held versions") }
        } catch {
            guard wasHeld == .yes, changed == drive.accountChanged, let version else { return }
            cluster.fail(
                .data,
                "version \(version.number) of \(version.file) in \(drive.name) is held, but: \(error.error)"
            )
        }
    }
}
