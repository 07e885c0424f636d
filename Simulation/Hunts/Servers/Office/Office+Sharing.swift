internal import Assembly
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

// How users give and take away rights.
extension Office {
    func changeAccess(to drive: KnownDrive) async {
        if drive.isTeam, chance(0.3), case let isOn = drive.isMembersOnly != .yes {
            (grantCount, drive.isMembersOnly) = (grantCount + 1, .maybe)
            let isDone: Void? = await change(drive, "sets members-only to \(isOn)") {
                try await $0.files.changePolicy(ofTeam: drive.name, [.isMembersOnly(isOn)], for: $1)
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

    /// Hides a new folder from a user, whatever other rights that user has. Its file stays hidden
    /// in the trash too.
    func hideFile(in drive: KnownDrive) async {
        // A team's manager can't be denied anything.
        guard
            let person = pick(
                people.filter { $0 !== drive.keeper && !drive.managers.contains($0.name) })
        else { return }
        let (name, content, parent) = (newName(), drawContent(), pick(drive.folders) ?? drive.root)
        func perform<Value: Sendable>(_ body: @escaping Request<Value>) async throws -> Value {
            try await send(as: drive.keeper, writes: true, body)
        }
        note("\(drive.keeper.name) hides \(name) from \(person.name)")
        do {
            let folder = try await perform {
                try await $0.files.createFolder("hidden \(name)", in: parent.id, for: $1).id
            }
            _ = try await perform {
                try await $0.files.share(folder, with: [person.name], as: .denied, for: $1)
            }
            let file = try await perform {
                try await $0.files.save(content, as: .name(name, in: folder), for: $1).id
            }
            for isTrashed in [false, true] {
                let item = chance(0.5) ? file : folder
                if isTrashed { _ = try await perform { try await $0.files.trash(item, for: $1) } }
                let read = try? await send(as: person) {
                    try await $0.files.bytes(of: file, for: $1)
                }
                if read != nil { cluster.fail(.access, "\(person.name) reads the hidden \(name)") }
            }
            _ = try await perform { try await $0.files.delete(folder, for: $1) }
            cluster.count("denials")
        } catch {
            note("\(drive.keeper.name) is refused: \(error)")
        }
    }

    private func revoke(_ recipient: String, on folder: KnownFolder, of drive: KnownDrive) async {
        guard let share = folder.grants[recipient]?.share.take() else { return }
        folder.grants[recipient]?.exists = .maybe
        note("\(drive.keeper.name) revokes \(share)")
        let isDisabled = folder.grants[recipient]?.code != nil && chance(0.5)
        let revoked: Void? = try? await send(as: drive.keeper, writes: true) {
            guard !isDisabled else {
                _ = try await $0.files.updateShare(share, ShareSettings(isDisabled: true), for: $1)
                return
            }
            try await $0.files.revokeShare(share, for: $1)
        }
        guard revoked != nil else { return }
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
            try await $0.files.createLink(
                to: folder.id, ShareSettings(access: .role(.viewer), password: password), for: $1)
        }
        guard let link else { return }
        // No guest knows the password. So the link must stay closed, also after the update below.
        folder.grants[link.code] = .init(
            exists: password == nil ? .yes : .no, share: link.share.id, code: link.code)
        _ = try? await send(as: drive.keeper, writes: true) {
            try await $0.files.updateShare(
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
                try await $0.files.share(
                    folder.id, with: [recipient], as: role, until: .some(end), for: $1)
            }
            grant.share = shares.first?.id
            folder.grants[recipient] = grant
            cluster.count(grant.giver == nil ? "shares" : "shares by editors")
        } catch {
            note("\(giver.name) is refused: \(error.error)")
            if grant.giver != nil, !error.mayHaveHappened { folder.grants[recipient] = nil }
        }
    }
}
