internal import Drive
internal import DriveModel
internal import Files
internal import Identity
internal import Schema

/// A change that was accepted, and the answer that each retry must get.
struct AcceptedChange {
    let text: String
    let drive: UInt64
    let visitor: SharingTeam.Visitor
    let key: RequestKey
    let answer: [String]
    let request: SharingTeam.Request<[String]>
}

/// What a change should do.
struct Intention {
    let text: String
    let drive: UInt64
    let visitor: SharingTeam.Visitor
    /// The codes of the errors that the gateway has a reason to refuse the change with.
    var refusals: [String] = []
    /// The code of an error that the change may get because of its timing.
    var possibleRefusal: String?
    /// The actor of the command, if that isn't the visitor.
    var actor: Schema.Actor?
    /// Returns the operations. It takes random values, such as a link's token, from the new state.
    var operations: (_ after: Model) -> [DriveOperation] = { _ in [] }
    /// Returns the answer, from the new state and the results of the operations.
    var answer: (DriveView, [DriveResult]) throws -> [String] = { _, _ in [] }

    init(_ text: String, in drive: DriveID, by visitor: SharingTeam.Visitor) {
        (self.text, self.drive, self.visitor) = (text, drive.rawValue, visitor)
    }

    init(
        _ text: String, in drive: DriveID, by visitor: SharingTeam.Visitor,
        _ actions: [DriveOperationAction]
    ) {
        self.init(text, in: drive, by: visitor)
        operations = { _ in actions.map { DriveOperation(action: $0) } }
    }
}

// Compares answers with the models. An answer is written as lines of text.
extension SharingTeam {
    func actor(of visitor: Visitor) -> Schema.Actor {
        var actor = directory.actor(of: visitor.account)
        actor.device = visitor.device
        if let link = visitor.link, let row = row(of: link) {
            let creator = directory.actor(of: row.grantedBy)
            actor.link = ActorLink(
                token: link.token, password: row.password, groups: creator.groups,
                domain: creator.domain)
        }
        return actor
    }

    func row(of link: KnownLink) -> LinkRow? { shards.model(of: link.drive)?.links[link.token] }

    /// Throws if the drive doesn't exist.
    func view(of drive: UInt64, for visitor: Visitor, at time: UInt64? = nil) throws -> DriveView {
        guard var model = shards.model(of: drive) else { throw DriveError(code: .noDrive) }
        (model.actor, model.time) = (actor(of: visitor), time ?? max(now, model.time))
        return DriveView(drive: drive, model: model, directory: directory)
    }

    /// The code of the error with which a link is refused before its password is checked.
    func refusal(of link: KnownLink) -> String? {
        guard let row = row(of: link), !row.isDisabled, row.isEnded != true,
            row.expires ?? .max > now,
            shards.model(of: link.drive)?.way(up: row.item).last == 1
        else { return "no_link" }
        let isUsedUp = row.downloadCount >= row.downloadCountMax ?? .max
        return isUsedUp && row.isUploadOnly != true ? "link_exhausted" : nil
    }

    /// The code of the error with which the visitor's credentials are refused.
    func refusal(of visitor: Visitor) -> String? {
        if let link = visitor.link {
            if let refusal = refusal(of: link) { return refusal }
            let row = row(of: link)
            if let hash = row?.password, link.key?.hash != hash { return "link_password" }
            if row?.grantedBy == directory.disabled { return "no_link" }
        }
        return visitor.account == directory.disabled ? "unauthorized" : nil
    }

    /// Runs `body`, and turns an error into the line that a refused request has.
    func lines(_ body: () throws -> [String]) -> [String] {
        do { return try body() } catch { return [Self.refused(ServiceError(error)?.code ?? "")] }
    }

    static func refused(_ code: String) -> String { "refused: \(code)" }

    func compare(_ text: String, _ told: [String], _ expected: [String]) throws {
        cluster.count("answer of the file service checked")
        guard told != expected else { return }
        let place = zip(told, expected).prefix { $0 == $1 }.count
        throw Flaw(
            text:
                "\(text): line \(place) of \(told.count) is `\(told.dropFirst(place).first ?? "")`"
                + ", and not `\(expected.dropFirst(place).first ?? "")` of \(expected.count)")
    }

    // MARK: Reads

    /// Checks the answer to one request (invariant 4).
    func check(
        _ text: String, as visitor: Visitor, expecting expected: () throws -> [String],
        _ request: @escaping Request<[String]>
    ) async throws {
        let before = fingerprint
        let result = try await send(as: visitor, request)
        guard fingerprint == before else { return }
        try compare(
            "\(text) for \(visitor)", lines(result.get),
            refusal(of: visitor).map { [Self.refused($0)] } ?? lines(expected))
    }

    /// One page of a list, with a line for each element.
    struct TextPage {
        let lines: [String]
        let cursor: String?
        let total: Int?
    }

    /// Checks all pages of a list (invariant 3). `isSorted` says whether the order is promised, and
    /// `isLimited` whether the limit counts the elements.
    func checkPages(
        _ text: String, as visitor: Visitor, isSorted: Bool = true, isLimited: Bool = true,
        expecting expected: () throws -> [String],
        _ fetch: @escaping (Files, PageRequest, Caller) async throws -> TextPage
    ) async throws {
        let (before, text) = (fingerprint, "\(text) for \(visitor)")
        var (told, totals, cursor) = ([String](), [Int](), String?.none)
        let largest = pick([1, 2, 4, shards.limits.pageCountMax])
        for count in 1... {
            let request = PageRequest(limit: draw((largest + 1) / 2...largest), cursor: cursor)
            if cursor != nil, count == 2, chance(0.3) {
                try await checkRefused(request, of: visitor, text, fetch)
            }
            let result = try await send(as: visitor) { try await fetch($0, request, $1) }
            guard case .success(let page) = result else {
                told = lines { try result.get().lines }
                break
            }
            guard count < 200, !isLimited || page.lines.count <= request.limit else {
                throw Flaw(text: "\(text): page \(count) has \(page.lines.count) lines")
            }
            told += page.lines
            if let total = page.total { totals.append(total) }
            cursor = page.cursor
            if cursor == nil { break }
        }
        guard fingerprint == before else { return }
        let expected = refusal(of: visitor).map { [Self.refused($0)] } ?? lines(expected)
        try compare(text, isSorted ? told : told.sorted(), isSorted ? expected : expected.sorted())
        if let total = totals.first(where: { $0 != told.count }) {
            throw Flaw(text: "\(text): the total of \(told.count) elements is given as \(total)")
        }
    }

    private func checkRefused(
        _ request: PageRequest, of visitor: Visitor, _ text: String,
        _ fetch: @escaping (Files, PageRequest, Caller) async throws -> TextPage
    ) async throws {
        var other = Visitor(account: pick(directory.activeUsers.filter { $0 != visitor.account }))
        // A guest's cursor is bound to its link.
        let guests = links.filter { $0 !== visitor.link }.map { Visitor(account: 0, link: $0) }
        if visitor.account == 0 { other = guests.first { refusal(of: $0) == nil } ?? other }
        let result = try await send(as: other) { try await fetch($0, request, $1) }
        if case .failure(let error) = result,
            ["cursor_invalid", "forbidden", refusal(of: other)].contains(error.code)
        {
            return
        }
        throw Flaw(text: "\(text): \(other) uses the cursor, and gets \(result)")
    }

    // MARK: Changes

    /// Sends a change, and checks its effect and its answer (invariant 2). Returns whether the
    /// change was accepted and judged.
    @discardableResult
    func change(_ intention: Intention, _ request: @escaping Request<[String]>) async throws -> Bool
    {
        let (visitor, drive, key) = (intention.visitor, intention.drive, RequestKey(newAddress()))
        let (text, before) = ("\(intention.text) by \(visitor)", shards.model(of: drive))
        var actor = intention.actor ?? actor(of: visitor)
        actor.address = actor.address ?? key.address
        var refusals = intention.refusals + (visitor.isReadOnly ? ["read_only_token"] : [])
        if let refusal = refusal(of: visitor) { refusals = [refusal] }
        let sentAt = now
        let told = lines(try await send(as: visitor, key: key, request).get)
        guard let after = shards.model(of: drive) else {
            try compareRefusal(text, told, refusals + ["no_drive"])
            return false
        }
        guard var expected = before, isUndisturbed(expected, after, key) else { return false }
        let stored = after.requests.last { $0.request.id == key.id }
        let transaction = DriveTransaction(
            drive: drive, actor: actor, operations: intention.operations(after))
        let time = stored?.time ?? max(sentAt, expected.time)
        let answer = expected.apply(
            transaction, time: time, answered: stored?.answer ?? DriveAnswer())
        if let refused = answer.refused { refusals.append(refused.serviceError.code) }
        if let code = intention.possibleRefusal, told == [Self.refused(code)] {
            refusals.append(code)
        }
        guard refusals.isEmpty else {
            try compareRefusal(text, told, refusals)
            try compare(text + ", which was refused", after, before ?? after)
            return false
        }
        var view = try view(of: drive, for: visitor, at: time)
        if answer.changeLast != UInt64(expected.changes.count), var interim = before {
            // The answer is made before the shares end that the change has left without a backing.
            _ = interim.run(transaction, time: time, answered: stored?.answer ?? DriveAnswer())
            view = DriveView(drive: drive, model: interim, directory: directory)
        }
        try compare(text, told, lines { try intention.answer(view, answer.results) })
        try compare(text, after, expected)
        guard stored != nil else {
            throw Flaw(text: "\(text): the drive has no answer for retries")
        }
        accepted =
            accepted.suffix(11) + [
                AcceptedChange(
                    text: text, drive: drive, visitor: visitor, key: key, answer: told,
                    request: request)
            ]
        if chance(0.1) { try await repeatChange(accepted.last) }
        return true
    }

    /// Sends an accepted change again, or another request under its key. Neither has any effect.
    func repeatChange(_ change: AcceptedChange? = nil) async throws {
        guard let change = change ?? pickIfAny(accepted), refusal(of: change.visitor) == nil,
            let before = shards.model(of: change.drive)
        else { return }
        let isOther = chance(0.15)
        change.key.content = isOther ? [1] : []
        let told = lines(try await send(as: change.visitor, key: change.key, change.request).get)
        guard let after = shards.model(of: change.drive), isUndisturbed(before, after, change.key)
        else { return }
        let text = "the retry of \(change.text)"
        try compare(text, told, isOther ? [Self.refused("idempotency_key_reused")] : change.answer)
        try compare(text, after, before)
    }

    /// Whether no attempt of an earlier request was applied between two states (invariant 4).
    private func isUndisturbed(_ before: Model, _ after: Model, _ key: RequestKey) -> Bool {
        let isAlone = after.requests.dropFirst(before.requests.count)
            .allSatisfy { $0.request.id == key.id }
        // The late request may have changed a password.
        if !isAlone { (links, followers) = ([], []) }
        return isAlone
            && !after.audits.dropFirst(before.audits.count).contains { $0.kind == .linkUsed }
    }

    private func compareRefusal(_ text: String, _ told: [String], _ codes: [String]) throws {
        let lines = codes.map { [Self.refused($0)] }
        try compare(text, told, lines.contains(told) ? told : lines[0])
    }

    /// Compares two states, apart from what deliveries, sweeps and records of syncs change.
    private func compare(_ text: String, _ found: Model, _ expected: Model) throws {
        func require<Value: Equatable>(_ name: String, _ part: (Model) -> Value) throws {
            guard part(found) != part(expected) else { return }
            throw Flaw(text: "\(text) leaves \(name) as \(part(found)), and not \(part(expected))")
        }
        try require("the number of changes") { $0.changes.count }
        try require("the last changes") { $0.changes.suffix(4) }
        for number in Set(found.items.keys).union(expected.items.keys).sorted() {
            try require("item \(number)") { $0.items[number] }
        }
        try require("the links") { model in model.links.filter { model.items[$1.item] != nil } }
        try require("the devices") { $0.devices.mapValues { [$0.name, $0.kind, $0.system] } }
        try require("the audit trail") { $0.audits.suffix(4) }
    }
}

extension ResultPage {
    func text(_ line: (Element) -> String) -> SharingTeam.TextPage {
        SharingTeam.TextPage(lines: elements.map(line), cursor: cursor, total: total)
    }
}
