internal import Assembly
internal import DriveModel
internal import Files
internal import Identity
internal import Schema
internal import World

// What guests do with a link.
extension SharingTeam {
    /// Enters a right or wrong password, and looks at the link's landing page.
    func openLink(_ chosen: KnownLink? = nil) async throws {
        guard let link = chosen ?? pickIfAny(links) else { return }
        let before = fingerprint
        if let hash = row(of: link)?.password, chosen != nil || chance(0.7) {
            let password = chance(0.75) ? link.password ?? "" : pick(["one", "two", ""])
            let result = try await retry { [self] running in
                try await running.services.authenticator
                    .openLink(link.code, password: password, for: Caller(guestFrom: newAddress()))
            }
            guard fingerprint == before else { return }
            let refusal = refusal(of: link) ?? (password == link.password ? nil : "wrong_password")
            try compare(
                "entering the password of a link", lines { try result.map { _ in [] }.get() },
                refusal.map { [Self.refused($0)] } ?? [])
            if let key = try? result.get() { link.key = (key, hash) }
        }
        try await check("the landing page of a link", as: anyUser()) {
            try landingPage(of: link)
        } _: {
            let page = try await $0.sharing.describeLink(link.code, key: link.key?.text, for: $1)
            let target = page.target.map { joined([$0.id, $0.name, $0.isFolder, $0.sharedByName]) }
            return [joined([page.needsPassword, page.access.text, page.expires?.stored, target])]
        }
    }

    private func landingPage(of link: KnownLink) throws -> [String] {
        let guest = Visitor(account: 0, link: link)
        let refusal = refusal(of: guest)
        guard let row = row(of: link), refusal == nil || refusal == "link_password" else {
            return [Self.refused(refusal ?? "")]
        }
        var target: String?
        if refusal == nil {
            let isUploadOnly = row.isUploadOnly == true
            let backer =
                row.isFirm == true ? DriveID(rawValue: link.drive).owner.rawValue : row.grantedBy
            let view = try view(
                of: link.drive, for: isUploadOnly ? Visitor(account: backer) : guest)
            let item = try view.item(row.item)
            if isUploadOnly, ![.editor, .owner].contains(view.model.effectiveRole(at: row.item)) {
                return [Self.refused("no_link")]
            }
            target = joined([
                view.id(row.item), item.name, item.kind == .folder,
                directory.displayName(of: row.grantedBy),
            ])
        }
        let access = row.isUploadOnly == true ? "upload" : "\(row.role)"
        return [joined([row.password != nil, access, row.expires, target])]
    }

    /// Downloads a file through a link. Each download counts, and none exceeds the link's limit.
    func download() async throws {
        guard let link = pickIfAny(links), let model = shards.model(of: link.drive) else { return }
        let (old, all) = (row(of: link), model.items.filter { $1.kind == .file }.keys.sorted())
        let below = all.filter { model.way(up: $0).contains(old?.item ?? 0) }
        guard let number = maybe(0.9, below) ?? pickIfAny(all) else { return }
        let (id, guest) = (ItemID(link.drive, number), Visitor(account: 0, link: link))
        let expected =
            refusal(of: guest).map { [Self.refused($0)] }
            ?? lines {
                ["\(try view(of: link.drive, for: guest).item(number).versions.last?.data ?? [])"]
            }
        let result = try await send(as: guest) { files, caller in
            let content = try await files.content(of: id, for: caller)
            return ["\(try await files.download(content, for: caller).inlineBytes ?? [])"]
        }
        guard shards.model(of: link.drive)?.requests.count == model.requests.count else { return }
        let told = lines(result.get)
        let isCounted = row(of: link)?.downloadCount ?? 0 > old?.downloadCount ?? 0
        // An attempt whose answer was lost may have taken the last download.
        if isCounted, refusal(of: link) != nil, told == [Self.refused("link_exhausted")] { return }
        try compare("downloading \(id) through a link", told, expected)
        if case .success = result, !isCounted {
            throw Flaw(text: "the download of \(id) through a link wasn't counted")
        }
    }
}
