internal import Assembly
internal import Files
internal import Identity
internal import World

// How users give and take away rights.
extension Office {
    func changeAccess(to drive: KnownDrive) async {
        if drive.isTeam, chance(0.3), case let isOn = drive.isMembersOnly != .yes {
            (grantCount, drive.isMembersOnly) = (grantCount + 1, .maybe)
            let isDone: Void? = await change(drive, "sets members-only to \(isOn)") {
                try await $0.files.sharing.changePolicy(
                    ofTeam: drive.name, [.isMembersOnly(isOn)], for: $1)
            }
            if isDone != nil { drive.isMembersOnly = isOn ? .yes : .no }
        }
        // Several changes in a row build the longer chains of rights.
        for _ in 0..<3 {
            guard
                let folder = pick(drive.folders + (drive.isTeam ? [drive.root, drive.root] : [])),
                let recipient = pick(
                    people.filter { $0 !== drive.keeper }.map(\.name) + [KnownFolder.group])
            else { return }
            let given = folder.grants.filter { $0.value.exists != .no && $0.value.share != nil }
                .keys
            let editors = people.filter { person in
                person !== drive.keeper && person.name != recipient && person.isActive == .yes
                    && drive.mayPassOn(person, folder, isInGroup: person.isInGroup == .yes)
            }
            if folder !== drive.root, folder.grants[recipient]?.exists ?? .no == .no,
                let editor = pick(editors), chance(0.7)
            {
                await share(folder, of: drive, with: recipient, by: editor)
            } else if chance(0.5), let recipient = pick(given.sorted()) {
                await revoke(recipient, on: folder, of: drive)
            } else if chance(0.2), allowsLinks == .yes, folder !== drive.root {
                await link(folder, of: drive)
            } else {
                await share(folder, of: drive, with: recipient, by: drive.keeper)
            }
        }
        await tryFolders(of: drive)
    }

    /// Hides a file or its folder from an editor of the folder above. The file stays hidden whatever
    /// its owner does with it, and the editor can't pass it on.
    func hideFile(in drive: KnownDrive) async throws {
        // A team's manager can't be denied anything.
        guard
            let person = pick(
                people.filter { $0 !== drive.keeper && !drive.managers.contains($0.name) })
        else { return }
        let (name, content) = (newName(), drawContent())
        @discardableResult
        func perform<Value: Sendable>(
            _ body: @escaping @Sendable (Files, Caller) async throws -> Value
        ) async throws -> Value {
            try await send(as: drive.keeper, writes: true) { try await body($0.files, $1) }
        }
        note("\(drive.keeper.name) hides \(name) from \(person.name)")
        let top = try await perform {
            try await $0.createFolder("above \(name)", in: drive.root.id, for: $1).id
        }
        let folder = try await perform { try await $0.createFolder("hidden", in: top, for: $1).id }
        let file = try await perform {
            try await $0.save(content, as: .name(name, in: folder), for: $1)
        }
        let (hidden, denied) = (
            chance(0.5) ? file.id : folder, chance(0.5) ? person.name : "group:only-\(person.name)"
        )
        try await perform { try await $0.sharing.share(top, with: [denied], as: .editor, for: $1) }
        try await perform {
            try await $0.sharing.share(hidden, with: [denied], as: .denied, for: $1)
        }
        await trespass(
            "the folder above the hidden \(name)", as: person, writes: true,
            [
                "shares": {
                    _ = try await $0.sharing.share(
                        top, with: [Replicas.administrator], as: .viewer, for: $1)
                }
            ])
        var ids = [file.id]
        switch pick(0..<4) {
        case 0:
            try await perform { [id = chance(0.5) ? file.id : folder] in
                try await $0.trash(id, for: $1)
            }
        case 1:
            // A sync client makes a conflicted copy.
            let state = ConditionalChange.State(
                kind: .file, parent: folder, name: "copy", mode: 0o644,
                modified: cluster.world.clock.wallTime())
            let copy = ConditionalChange(
                .create(state, source: .version(of: file.id, file.version), restoring: nil),
                isJoined: false)
            ids += try await perform {
                try await $0.commit(
                    [copy], in: top, cursor: $0.subtree(of: top, for: $1).cursor, for: $1
                ).compactMap { try $0.get()?.id }
            }
        case 2:
            guard let date = file.item?.file?.saved else { break }
            await cluster.sleep(.milliseconds(200))
            try await perform { try await $0.delete(hidden, for: $1) }
            await cluster.sleep(.seconds(1))
            let rewind = try await perform { try await $0.rewind(top, to: date, for: $1) }
            try await wait(for: rewind, of: top, in: drive, while: [.planning, .running])
            ids.append(
                try await perform { try await $0.item(top, path: ["hidden", name], for: $1).id })
        default: break
        }
        for id in ids {
            await trespass(
                "the hidden \(name)", as: person, writes: false,
                ["reads": { _ = try await $0.bytes(of: id, for: $1) }])
        }
        try await perform { try await $0.delete(top, for: $1) }
        cluster.count("denials")
    }

    private func revoke(_ recipient: String, on folder: KnownFolder, of drive: KnownDrive) async {
        guard let share = folder.grants[recipient]?.share.take() else { return }
        folder.grants[recipient]?.exists = .maybe
        note("\(drive.keeper.name) revokes \(share)")
        let isDisabled = folder.grants[recipient]?.code != nil && chance(0.5)
        let revoked: Void? = try? await send(as: drive.keeper, writes: true) {
            guard !isDisabled else {
                _ = try await $0.files.sharing.updateShare(
                    share, ShareSettings(isDisabled: true), for: $1)
                return
            }
            try await $0.files.sharing.revokeShare(share, for: $1)
        }
        guard revoked != nil else { return }
        if folder === drive.root { drive.managers.remove(recipient) }
        folder.grants[recipient]?.exists = .no
        cluster.count("revocations")
        let isInTeam = drive.root.grants[KnownFolder.group]?.exists ?? .no != .no
        for other in drive.folders where folder === drive.root && !isInTeam {
            if other.grants[recipient]?.endsWithMembership == true {
                other.grants[recipient]?.exists = .no
            }
        }
    }

    private func link(_ folder: KnownFolder, of drive: KnownDrive) async {
        let password = chance(0.3) ? "nobody is told this" : nil
        let link = try? await send(as: drive.keeper, writes: true) {
            try await $0.files.sharing.createLink(
                to: folder.id, ShareSettings(access: .role(.viewer), password: password), for: $1)
        }
        guard let link else { return }
        // No guest knows the password. So the link must stay closed, also after the update below.
        folder.grants[link.code] = .init(
            exists: password == nil ? .yes : .no, share: link.share.id, code: link.code)
        _ = try? await send(as: drive.keeper, writes: true) {
            try await $0.files.sharing.updateShare(
                link.share.id, ShareSettings(downloadLimit: 1_000), for: $1)
        }
        cluster.count("links")
    }

    private func share(
        _ folder: KnownFolder, of drive: KnownDrive, with recipient: String, by giver: Person
    ) async {
        let isToUser = recipient != KnownFolder.group
        let role: Role =
            folder === drive.root && isToUser && chance(0.3)
            ? .owner : chance(0.6) ? .editor : .viewer
        if role == .owner { drive.managers.insert(recipient) }
        let couldWrite = folder.grants[recipient].map { $0.mayWrite && $0.exists != .no } ?? false
        let isBrief = role != .owner && chance(0.15)
        let date = cluster.world.clock.wallTime().nanosecondsSince1970
        let end = isBrief ? WallTime(nanosecondsSince1970: date + 4_000_000_000) : nil
        var grant = KnownFolder.Grant(exists: .yes, mayWrite: role != .viewer)
        grant.expires = isBrief ? now + .seconds(5) : nil
        grant.giver = giver === drive.keeper ? nil : giver
        let membership = drive.root.grants[recipient]
        grant.endsWithMembership =
            isToUser && membership?.exists == .yes && membership?.expires == nil
        grantCount += 1
        folder.grants[recipient] = .init(mayWrite: couldWrite || grant.mayWrite)
        note(
            "\(giver.name) shares \(folder.id) with \(recipient) as \(role)\(isBrief ? ", briefly" : "")"
        )
        do {
            let shares = try await send(as: giver, writes: true) {
                try await $0.files.sharing.share(
                    folder.id, with: [recipient], as: role, until: .some(end), for: $1)
            }
            grant.share = shares.first?.id
            folder.grants[recipient] = grant
            cluster.count(grant.giver == nil ? "shares" : "shares by editors")
            guard folder === drive.root else { return }
            if role != .owner {
                drive.managers.remove(recipient)
            } else if chance(0.5) {
                await share(folder, of: drive, with: recipient, by: giver)
            }
        } catch {
            note("\(giver.name) is refused: \(error.error)")
            if grant.giver != nil, !error.mayHaveHappened { folder.grants[recipient] = nil }
        }
    }
}
