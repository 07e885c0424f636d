// Made from client.proto by `make schema`. Change that file instead of this one.

internal import CProtobufC
internal import CSchema

package enum ColdObjectState: UInt32, CaseIterable, Sendable {
    case present = 1
    case absent = 2
    /// The cold store didn't answer.
    case unavailable = 3
}

package enum HealthSeverity: UInt32, CaseIterable, Sendable {
    case info = 1
    case warning = 2
    case high = 3
    case critical = 4
}

package enum GroupRole: UInt32, CaseIterable, Sendable {
    case follower = 1
    case candidate = 2
    case leader = 3
}

/// The first frame of a connection. It must stay readable by all future versions.
package struct ClientHello: Message {
    package var versionMin: UInt32
    package var versionMax: UInt32
    /// The caller's credentials. Absent if the caller is a node of the cluster or wants to join it.
    /// Such a caller may make only a few kinds of requests.
    package var secret: AccountSecret?
    /// The client's software version, for logs and display. At most 64 bytes.
    package var software: String
    /// If true, the cluster may have no quorum, so the node checks the secret against its local data,
    /// which may be stale. The connection can then only inspect the node and recover its groups.
    package var isRecovering: Bool?

    package init(
        versionMin: UInt32, versionMax: UInt32, secret: AccountSecret? = nil, software: String,
        isRecovering: Bool? = nil
    ) {
        self.versionMin = versionMin
        self.versionMax = versionMax
        self.secret = secret
        self.software = software
        self.isRecovering = isRecovering
    }

    package static let layout = unsafe Layout(cairn__client_hello__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientHello.self)
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
        secret = unsafe try c.pointee.secret != nil ? AccountSecret(Native(c.pointee.secret)) : nil
        software = unsafe try readText(c.pointee.software, max: 64, "ClientHello.software")
        isRecovering = unsafe c.pointee.has_is_recovering != 0 ? c.pointee.is_recovering != 0 : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_hello__init, for: "ClientHello")
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        if let secret {
            unsafe c.pointee.secret = try secret.fill(arena).bound(to: Cairn__AccountSecret.self)
        }
        unsafe c.pointee.software = try arena.text(software, max: 64, "ClientHello.software")
        if let isRecovering {
            unsafe c.pointee.has_is_recovering = 1
            unsafe c.pointee.is_recovering = isRecovering ? 1 : 0
        }
        return unsafe Native(c)
    }
}

/// A random secret that the cluster generated, and that only the account's owner knows.
package struct AccountSecret: Message {
    package var account: UInt64
    /// Exactly 32 bytes.
    package var secret: FixedBytes<32>

    package init(account: UInt64, secret: FixedBytes<32>) {
        self.account = account
        self.secret = secret
    }

    package static let layout = unsafe Layout(cairn__account_secret__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__AccountSecret.self)
        account = unsafe c.pointee.account
        secret = unsafe try readFixedBytes(c.pointee.secret, "AccountSecret.secret")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__account_secret__init, for: "AccountSecret")
        unsafe c.pointee.account = account
        unsafe c.pointee.secret = try arena.bytes(secret, "AccountSecret.secret")
        return unsafe Native(c)
    }
}

package enum ClientHelloReplyAnswer: Equatable, Sendable {
    case accepted(ClientAccepted)
    case refused(Failure)
}

/// The answer to ClientHello. The node closes the connection after a refusal.
package struct ClientHelloReply: Message {
    package var answer: ClientHelloReplyAnswer

    package init(answer: ClientHelloReplyAnswer) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__client_hello_reply__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientHelloReply.self)
        switch unsafe c.pointee.answer_case.rawValue {
        case 1:
            answer = unsafe try .accepted(ClientAccepted(Native(c.pointee.accepted)))
        case 2:
            answer = unsafe try .refused(Failure(Native(c.pointee.refused)))
        default: throw .missing(field: "ClientHelloReply.answer")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_hello_reply__init, for: "ClientHelloReply")
        switch answer {
        case .accepted(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 1)
            unsafe c.pointee.accepted = try value.fill(arena).bound(to: Cairn__ClientAccepted.self)
        case .refused(let value):
            unsafe c.pointee.answer_case = .init(rawValue: 2)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__Failure.self)
        }
        return unsafe Native(c)
    }
}

package struct ClientAccepted: Message {
    package var version: UInt32
    /// Exactly 16 bytes.
    package var cluster: FixedBytes<16>
    package var node: UInt64

    package init(version: UInt32, cluster: FixedBytes<16>, node: UInt64) {
        self.version = version
        self.cluster = cluster
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__client_accepted__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientAccepted.self)
        version = unsafe c.pointee.version
        cluster = unsafe try readFixedBytes(c.pointee.cluster, "ClientAccepted.cluster")
        node = unsafe c.pointee.node
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_accepted__init, for: "ClientAccepted")
        unsafe c.pointee.version = version
        unsafe c.pointee.cluster = try arena.bytes(cluster, "ClientAccepted.cluster")
        unsafe c.pointee.node = node
        return unsafe Native(c)
    }
}

package struct ClientRequests: Message {
    /// At most 4096 items.
    package var requests: [ClientRequest]

    package init(requests: [ClientRequest] = []) {
        self.requests = requests
    }

    package static let layout = unsafe Layout(cairn__client_requests__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRequests.self)
        requests = unsafe try readList(
            c.pointee.requests, count: c.pointee.n_requests, max: 4096, "ClientRequests.requests"
        ) { item throws(SchemaError) in unsafe try ClientRequest(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_requests__init, for: "ClientRequests")
        unsafe (c.pointee.requests, c.pointee.n_requests) = try arena.list(
            requests, max: 4096, "ClientRequests.requests"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClientRequest.self)
        }
        return unsafe Native(c)
    }
}

package enum ClientRequestBody: Equatable, Sendable {
    case open(ClientOpen)
    case command(ClientCommand)
    case read(ClientRead)
    case status(ClientStatus)
    case transfer(ClientTransferLeadership)
    case join(ClientJoin)
    case renew(ClientRenew)
    case standing(ClientNodeStateQuery)
    case report(ClientReport)
    case mark(ClientMark)
    case export(ClientExport)
    case page(ExportPage)
    case log(ClientExportLog)
    case recoveryReports(ClientRecoveryReports)
    case recover(ClientRecover)
    case locate(ClientLocate)
    case readChunks(ClientReadChunks)
    case verifyChunks(ClientScrubChunks)
    case tierRound(ClientTierRound)
    case skipEntry(ClientSkipEntry)
    case searchIndexes(ClientSearchIndexes)
    case mail(ClientMail)
    case testBackups(ClientTestBackups)
    case checkProvider(ClientCheckProvider)
}

package struct ClientRequest: Message {
    /// A request ID that the client chooses. The answer repeats it.
    package var ticket: UInt64
    package var body: ClientRequestBody

    package init(ticket: UInt64, body: ClientRequestBody) {
        self.ticket = ticket
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__client_request__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRequest.self)
        ticket = unsafe c.pointee.ticket
        switch unsafe c.pointee.body_case.rawValue {
        case 2:
            body = unsafe try .open(ClientOpen(Native(c.pointee.open)))
        case 3:
            body = unsafe try .command(ClientCommand(Native(c.pointee.command)))
        case 4:
            body = unsafe try .read(ClientRead(Native(c.pointee.read)))
        case 5:
            body = unsafe try .status(ClientStatus(Native(c.pointee.status)))
        case 6:
            body = unsafe try .transfer(ClientTransferLeadership(Native(c.pointee.transfer)))
        case 7:
            body = unsafe try .join(ClientJoin(Native(c.pointee.join)))
        case 8:
            body = unsafe try .renew(ClientRenew(Native(c.pointee.renew)))
        case 9:
            body = unsafe try .standing(ClientNodeStateQuery(Native(c.pointee.standing)))
        case 20:
            body = unsafe try .report(ClientReport(Native(c.pointee.report)))
        case 26:
            body = unsafe try .mark(ClientMark(Native(c.pointee.mark)))
        case 21:
            body = unsafe try .export(ClientExport(Native(c.pointee.export)))
        case 22:
            body = unsafe try .page(ExportPage(Native(c.pointee.page)))
        case 23:
            body = unsafe try .log(ClientExportLog(Native(c.pointee.log)))
        case 24:
            body = unsafe try .recoveryReports(
                ClientRecoveryReports(Native(c.pointee.recovery_reports)))
        case 25:
            body = unsafe try .recover(ClientRecover(Native(c.pointee.recover)))
        case 27:
            body = unsafe try .locate(ClientLocate(Native(c.pointee.locate)))
        case 28:
            body = unsafe try .readChunks(ClientReadChunks(Native(c.pointee.read_chunks)))
        case 29:
            body = unsafe try .verifyChunks(ClientScrubChunks(Native(c.pointee.verify_chunks)))
        case 740:
            body = unsafe try .tierRound(ClientTierRound(Native(c.pointee.tier_round)))
        case 40:
            body = unsafe try .skipEntry(ClientSkipEntry(Native(c.pointee.skip_entry)))
        case 430:
            body = unsafe try .searchIndexes(ClientSearchIndexes(Native(c.pointee.search_indexes)))
        case 65:
            body = unsafe try .mail(ClientMail(Native(c.pointee.mail)))
        case 110:
            body = unsafe try .testBackups(ClientTestBackups(Native(c.pointee.test_backups)))
        case 600:
            body = unsafe try .checkProvider(ClientCheckProvider(Native(c.pointee.check_provider)))
        default: throw .missing(field: "ClientRequest.body")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_request__init, for: "ClientRequest")
        unsafe c.pointee.ticket = ticket
        switch body {
        case .open(let value):
            unsafe c.pointee.body_case = .init(rawValue: 2)
            unsafe c.pointee.open = try value.fill(arena).bound(to: Cairn__ClientOpen.self)
        case .command(let value):
            unsafe c.pointee.body_case = .init(rawValue: 3)
            unsafe c.pointee.command = try value.fill(arena).bound(to: Cairn__ClientCommand.self)
        case .read(let value):
            unsafe c.pointee.body_case = .init(rawValue: 4)
            unsafe c.pointee.read = try value.fill(arena).bound(to: Cairn__ClientRead.self)
        case .status(let value):
            unsafe c.pointee.body_case = .init(rawValue: 5)
            unsafe c.pointee.status = try value.fill(arena).bound(to: Cairn__ClientStatus.self)
        case .transfer(let value):
            unsafe c.pointee.body_case = .init(rawValue: 6)
            unsafe c.pointee.transfer = try value.fill(arena).bound(
                to: Cairn__ClientTransferLeadership.self)
        case .join(let value):
            unsafe c.pointee.body_case = .init(rawValue: 7)
            unsafe c.pointee.join = try value.fill(arena).bound(to: Cairn__ClientJoin.self)
        case .renew(let value):
            unsafe c.pointee.body_case = .init(rawValue: 8)
            unsafe c.pointee.renew = try value.fill(arena).bound(to: Cairn__ClientRenew.self)
        case .standing(let value):
            unsafe c.pointee.body_case = .init(rawValue: 9)
            unsafe c.pointee.standing = try value.fill(arena).bound(
                to: Cairn__ClientNodeStateQuery.self)
        case .report(let value):
            unsafe c.pointee.body_case = .init(rawValue: 20)
            unsafe c.pointee.report = try value.fill(arena).bound(to: Cairn__ClientReport.self)
        case .mark(let value):
            unsafe c.pointee.body_case = .init(rawValue: 26)
            unsafe c.pointee.mark = try value.fill(arena).bound(to: Cairn__ClientMark.self)
        case .export(let value):
            unsafe c.pointee.body_case = .init(rawValue: 21)
            unsafe c.pointee.export = try value.fill(arena).bound(to: Cairn__ClientExport.self)
        case .page(let value):
            unsafe c.pointee.body_case = .init(rawValue: 22)
            unsafe c.pointee.page = try value.fill(arena).bound(to: Cairn__ExportPage.self)
        case .log(let value):
            unsafe c.pointee.body_case = .init(rawValue: 23)
            unsafe c.pointee.log = try value.fill(arena).bound(to: Cairn__ClientExportLog.self)
        case .recoveryReports(let value):
            unsafe c.pointee.body_case = .init(rawValue: 24)
            unsafe c.pointee.recovery_reports = try value.fill(arena).bound(
                to: Cairn__ClientRecoveryReports.self)
        case .recover(let value):
            unsafe c.pointee.body_case = .init(rawValue: 25)
            unsafe c.pointee.recover = try value.fill(arena).bound(to: Cairn__ClientRecover.self)
        case .locate(let value):
            unsafe c.pointee.body_case = .init(rawValue: 27)
            unsafe c.pointee.locate = try value.fill(arena).bound(to: Cairn__ClientLocate.self)
        case .readChunks(let value):
            unsafe c.pointee.body_case = .init(rawValue: 28)
            unsafe c.pointee.read_chunks = try value.fill(arena).bound(
                to: Cairn__ClientReadChunks.self)
        case .verifyChunks(let value):
            unsafe c.pointee.body_case = .init(rawValue: 29)
            unsafe c.pointee.verify_chunks = try value.fill(arena).bound(
                to: Cairn__ClientScrubChunks.self)
        case .tierRound(let value):
            unsafe c.pointee.body_case = .init(rawValue: 740)
            unsafe c.pointee.tier_round = try value.fill(arena).bound(
                to: Cairn__ClientTierRound.self)
        case .skipEntry(let value):
            unsafe c.pointee.body_case = .init(rawValue: 40)
            unsafe c.pointee.skip_entry = try value.fill(arena).bound(
                to: Cairn__ClientSkipEntry.self)
        case .searchIndexes(let value):
            unsafe c.pointee.body_case = .init(rawValue: 430)
            unsafe c.pointee.search_indexes = try value.fill(arena).bound(
                to: Cairn__ClientSearchIndexes.self)
        case .mail(let value):
            unsafe c.pointee.body_case = .init(rawValue: 65)
            unsafe c.pointee.mail = try value.fill(arena).bound(to: Cairn__ClientMail.self)
        case .testBackups(let value):
            unsafe c.pointee.body_case = .init(rawValue: 110)
            unsafe c.pointee.test_backups = try value.fill(arena).bound(
                to: Cairn__ClientTestBackups.self)
        case .checkProvider(let value):
            unsafe c.pointee.body_case = .init(rawValue: 600)
            unsafe c.pointee.check_provider = try value.fill(arena).bound(
                to: Cairn__ClientCheckProvider.self)
        }
        return unsafe Native(c)
    }
}

package enum ClientMailStep: Equatable, Sendable {
    case seal(SealMailCredentials)
    case test(SendTestMail)
    case loginLink(SendLoginLink)
}

/// Asks a node for something that takes the cluster's key or its mail server. Answered with a
/// ClientDone that holds a text.
package struct ClientMail: Message {
    package var step: ClientMailStep

    package init(step: ClientMailStep) {
        self.step = step
    }

    package static let layout = unsafe Layout(cairn__client_mail__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientMail.self)
        switch unsafe c.pointee.step_case.rawValue {
        case 1:
            step = unsafe try .seal(SealMailCredentials(Native(c.pointee.seal)))
        case 2:
            step = unsafe try .test(SendTestMail(Native(c.pointee.test)))
        case 3:
            step = unsafe try .loginLink(SendLoginLink(Native(c.pointee.login_link)))
        default: throw .missing(field: "ClientMail.step")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_mail__init, for: "ClientMail")
        switch step {
        case .seal(let value):
            unsafe c.pointee.step_case = .init(rawValue: 1)
            unsafe c.pointee.seal = try value.fill(arena).bound(to: Cairn__SealMailCredentials.self)
        case .test(let value):
            unsafe c.pointee.step_case = .init(rawValue: 2)
            unsafe c.pointee.test = try value.fill(arena).bound(to: Cairn__SendTestMail.self)
        case .loginLink(let value):
            unsafe c.pointee.step_case = .init(rawValue: 3)
            unsafe c.pointee.login_link = try value.fill(arena).bound(to: Cairn__SendLoginLink.self)
        }
        return unsafe Native(c)
    }
}

/// The answer is the value for the setting `mail.credentials`, which works only with this server.
package struct SealMailCredentials: Message {
    /// At most 255 bytes.
    package var server: String
    /// The user name, a colon and the password. At most 400 bytes.
    package var credentials: String

    package init(server: String, credentials: String) {
        self.server = server
        self.credentials = credentials
    }

    package static let layout = unsafe Layout(cairn__seal_mail_credentials__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SealMailCredentials.self)
        server = unsafe try readText(c.pointee.server, max: 255, "SealMailCredentials.server")
        credentials = unsafe try readText(
            c.pointee.credentials, max: 400, "SealMailCredentials.credentials")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__seal_mail_credentials__init, for: "SealMailCredentials")
        unsafe c.pointee.server = try arena.text(server, max: 255, "SealMailCredentials.server")
        unsafe c.pointee.credentials = try arena.text(
            credentials, max: 400, "SealMailCredentials.credentials")
        return unsafe Native(c)
    }
}

/// The answer is the mail server's last reply.
package struct SendTestMail: Message {
    /// At most 254 bytes.
    package var address: String

    package init(address: String) {
        self.address = address
    }

    package static let layout = unsafe Layout(cairn__send_test_mail__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SendTestMail.self)
        address = unsafe try readText(c.pointee.address, max: 254, "SendTestMail.address")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__send_test_mail__init, for: "SendTestMail")
        unsafe c.pointee.address = try arena.text(address, max: 254, "SendTestMail.address")
        return unsafe Native(c)
    }
}

/// The answer is the address to which the link will be sent, or empty if no mail will be sent.
package struct SendLoginLink: Message {
    package var account: UInt64
    /// The account's temporary password. At most 255 bytes.
    package var password: String

    package init(account: UInt64, password: String) {
        self.account = account
        self.password = password
    }

    package static let layout = unsafe Layout(cairn__send_login_link__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SendLoginLink.self)
        account = unsafe c.pointee.account
        password = unsafe try readText(c.pointee.password, max: 255, "SendLoginLink.password")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__send_login_link__init, for: "SendLoginLink")
        unsafe c.pointee.account = account
        unsafe c.pointee.password = try arena.text(password, max: 255, "SendLoginLink.password")
        return unsafe Native(c)
    }
}

/// Advances a group's time to at least `after`, so that no later entry has an earlier time. This
/// gives a backup its point in time in the group's log. Answered with a ClientMarked.
package struct ClientMark: Message {
    package var group: UInt64
    /// The time to which the group's clock is advanced, in nanoseconds since 1970; 0 doesn't advance
    /// the time. Refused if it is far ahead of the cluster's date.
    package var after: UInt64

    package init(group: UInt64, after: UInt64) {
        self.group = group
        self.after = after
    }

    package static let layout = unsafe Layout(cairn__client_mark__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientMark.self)
        group = unsafe c.pointee.group
        after = unsafe c.pointee.after
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_mark__init, for: "ClientMark")
        unsafe c.pointee.group = group
        unsafe c.pointee.after = after
        return unsafe Native(c)
    }
}

/// Opens a snapshot of a group's state on this node, to be read page by page. The snapshot is
/// released when it hasn't been read for a while.
package struct ClientExport: Message {
    package var group: UInt64

    package init(group: UInt64) {
        self.group = group
    }

    package static let layout = unsafe Layout(cairn__client_export__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientExport.self)
        group = unsafe c.pointee.group
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_export__init, for: "ClientExport")
        unsafe c.pointee.group = group
        return unsafe Native(c)
    }
}

/// Requests entries of a group's log that this node has applied, in log order.
package struct ClientExportLog: Message {
    package var group: UInt64
    package var first: UInt64
    package var through: UInt64

    package init(group: UInt64, first: UInt64, through: UInt64) {
        self.group = group
        self.first = first
        self.through = through
    }

    package static let layout = unsafe Layout(cairn__client_export_log__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientExportLog.self)
        group = unsafe c.pointee.group
        first = unsafe c.pointee.first
        through = unsafe c.pointee.through
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_export_log__init, for: "ClientExportLog")
        unsafe c.pointee.group = group
        unsafe c.pointee.first = first
        unsafe c.pointee.through = through
        return unsafe Native(c)
    }
}

/// Requests a report on each of this node's replicas, to recover a group that has lost its quorum.
package struct ClientRecoveryReports: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__client_recovery_reports__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__client_recovery_reports__init, for: "ClientRecoveryReports")
        return unsafe Native(c)
    }
}

/// Makes the node's replica the leader of its group, in a new epoch with only these voters. Writes
/// that only the other members had acknowledged are lost.
package struct ClientRecover: Message {
    package var group: UInt64
    package var epoch: UInt32
    /// At most 64 items.
    package var voters: [RecoveryVoter]

    package init(group: UInt64, epoch: UInt32, voters: [RecoveryVoter] = []) {
        self.group = group
        self.epoch = epoch
        self.voters = voters
    }

    package static let layout = unsafe Layout(cairn__client_recover__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRecover.self)
        group = unsafe c.pointee.group
        epoch = unsafe c.pointee.epoch
        voters = unsafe try readList(
            c.pointee.voters, count: c.pointee.n_voters, max: 64, "ClientRecover.voters"
        ) { item throws(SchemaError) in unsafe try RecoveryVoter(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_recover__init, for: "ClientRecover")
        unsafe c.pointee.group = group
        unsafe c.pointee.epoch = epoch
        unsafe (c.pointee.voters, c.pointee.n_voters) = try arena.list(
            voters, max: 64, "ClientRecover.voters"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__RecoveryVoter.self)
        }
        return unsafe Native(c)
    }
}

package struct RecoveryVoter: Message {
    package var node: UInt64
    package var incarnation: UInt64

    package init(node: UInt64, incarnation: UInt64) {
        self.node = node
        self.incarnation = incarnation
    }

    package static let layout = unsafe Layout(cairn__recovery_voter__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecoveryVoter.self)
        node = unsafe c.pointee.node
        incarnation = unsafe c.pointee.incarnation
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__recovery_voter__init, for: "RecoveryVoter")
        unsafe c.pointee.node = node
        unsafe c.pointee.incarnation = incarnation
        return unsafe Native(c)
    }
}

/// Proposes that all replicas skip a log entry that crashes them. The node must lead the group and
/// be halted at that entry. The answer comes at once; the group's status shows the result.
package struct ClientSkipEntry: Message {
    package var group: UInt64
    package var index: UInt64

    package init(group: UInt64, index: UInt64) {
        self.group = group
        self.index = index
    }

    package static let layout = unsafe Layout(cairn__client_skip_entry__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientSkipEntry.self)
        group = unsafe c.pointee.group
        index = unsafe c.pointee.index
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_skip_entry__init, for: "ClientSkipEntry")
        unsafe c.pointee.group = group
        unsafe c.pointee.index = index
        return unsafe Native(c)
    }
}

/// Asks where a chunk is stored, and whether a file refers to it.
package struct ClientLocate: Message {
    /// Exactly 32 bytes.
    package var chunk: FixedBytes<32>

    package init(chunk: FixedBytes<32>) {
        self.chunk = chunk
    }

    package static let layout = unsafe Layout(cairn__client_locate__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientLocate.self)
        chunk = unsafe try readFixedBytes(c.pointee.chunk, "ClientLocate.chunk")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_locate__init, for: "ClientLocate")
        unsafe c.pointee.chunk = try arena.bytes(chunk, "ClientLocate.chunk")
        return unsafe Native(c)
    }
}

package struct LocatedChunk: Message {
    /// At most 1000 items.
    package var copies: [ChunkReplica]
    /// Whether a file or an upload refers to the chunk. Absent if not every shard has answered.
    package var isReferenced: Bool?
    /// Whether a saved file refers to the chunk. Unlike in `is_referenced`, uploads in progress don't
    /// count.
    package var isInFile: Bool?
    /// The holders of the chunk's fragments, for each code that has ever been on. At most 1000 items.
    package var fragments: [LocatedFragment]
    /// Absent if there is no cold store.
    package var coldObject: ColdObjectState?

    package init(
        copies: [ChunkReplica] = [], isReferenced: Bool? = nil, isInFile: Bool? = nil,
        fragments: [LocatedFragment] = [], coldObject: ColdObjectState? = nil
    ) {
        self.copies = copies
        self.isReferenced = isReferenced
        self.isInFile = isInFile
        self.fragments = fragments
        self.coldObject = coldObject
    }

    package static let layout = unsafe Layout(cairn__located_chunk__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LocatedChunk.self)
        copies = unsafe try readList(
            c.pointee.copies, count: c.pointee.n_copies, max: 1000, "LocatedChunk.copies"
        ) { item throws(SchemaError) in unsafe try ChunkReplica(Native(item)) }
        isReferenced = unsafe c.pointee.has_is_referenced != 0 ? c.pointee.is_referenced != 0 : nil
        isInFile = unsafe c.pointee.has_is_in_file != 0 ? c.pointee.is_in_file != 0 : nil
        fragments = unsafe try readList(
            c.pointee.fragments, count: c.pointee.n_fragments, max: 1000, "LocatedChunk.fragments"
        ) { item throws(SchemaError) in unsafe try LocatedFragment(Native(item)) }
        coldObject =
            unsafe try c.pointee.has_cold_object != 0
            ? readValue(c.pointee.cold_object.rawValue, "LocatedChunk.cold_object") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__located_chunk__init, for: "LocatedChunk")
        unsafe (c.pointee.copies, c.pointee.n_copies) = try arena.list(
            copies, max: 1000, "LocatedChunk.copies"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ChunkReplica.self)
        }
        if let isReferenced {
            unsafe c.pointee.has_is_referenced = 1
            unsafe c.pointee.is_referenced = isReferenced ? 1 : 0
        }
        if let isInFile {
            unsafe c.pointee.has_is_in_file = 1
            unsafe c.pointee.is_in_file = isInFile ? 1 : 0
        }
        unsafe (c.pointee.fragments, c.pointee.n_fragments) = try arena.list(
            fragments, max: 1000, "LocatedChunk.fragments"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__LocatedFragment.self)
        }
        if let coldObject {
            unsafe c.pointee.has_cold_object = 1
            unsafe c.pointee.cold_object = Cairn__ColdObjectState(rawValue: coldObject.rawValue)
        }
        return unsafe Native(c)
    }
}

package struct LocatedFragment: Message {
    /// The fragment's code and index (`PieceKind.number`).
    package var kind: UInt32
    package var holder: ChunkReplica

    package init(kind: UInt32, holder: ChunkReplica) {
        self.kind = kind
        self.holder = holder
    }

    package static let layout = unsafe Layout(cairn__located_fragment__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__LocatedFragment.self)
        kind = unsafe c.pointee.kind
        holder = unsafe try ChunkReplica(Native(c.pointee.holder))
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__located_fragment__init, for: "LocatedFragment")
        unsafe c.pointee.kind = kind
        unsafe c.pointee.holder = try holder.fill(arena).bound(to: Cairn__ChunkReplica.self)
        return unsafe Native(c)
    }
}

package struct ChunkReplica: Message {
    package var node: UInt64
    /// Whether the current placement assigns the chunk to this node.
    package var isOwner: Bool
    /// The state of the node's replica. Absent if the node didn't answer.
    package var state: ChunkState?

    package init(node: UInt64, isOwner: Bool, state: ChunkState? = nil) {
        self.node = node
        self.isOwner = isOwner
        self.state = state
    }

    package static let layout = unsafe Layout(cairn__chunk_replica__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkReplica.self)
        node = unsafe c.pointee.node
        isOwner = unsafe c.pointee.is_owner != 0
        state = unsafe try c.pointee.state != nil ? ChunkState(Native(c.pointee.state)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_replica__init, for: "ChunkReplica")
        unsafe c.pointee.node = node
        unsafe c.pointee.is_owner = isOwner ? 1 : 0
        if let state {
            unsafe c.pointee.state = try state.fill(arena).bound(to: Cairn__ChunkState.self)
        }
        return unsafe Native(c)
    }
}

/// Requests the contents of chunks, for a backup. The answer has as many chunks as fit.
package struct ClientReadChunks: Message {
    /// The chunk IDs, 32 bytes each. At most 8192 bytes.
    package var chunks: [UInt8]
    /// The offset at which to start in the first chunk.
    package var offset: UInt32

    package init(chunks: [UInt8], offset: UInt32) {
        self.chunks = chunks
        self.offset = offset
    }

    package static let layout = unsafe Layout(cairn__client_read_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientReadChunks.self)
        chunks = unsafe try readBytes(c.pointee.chunks, max: 8192, "ClientReadChunks.chunks")
        offset = unsafe c.pointee.offset
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_read_chunks__init, for: "ClientReadChunks")
        unsafe c.pointee.chunks = try arena.bytes(chunks, max: 8192, "ClientReadChunks.chunks")
        unsafe c.pointee.offset = offset
        return unsafe Native(c)
    }
}

/// Makes the node scrub all of its chunks, as fast as its disk allows. Answered at once.
package struct ClientScrubChunks: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__client_scrub_chunks__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_scrub_chunks__init, for: "ClientScrubChunks")
        return unsafe Native(c)
    }
}

/// Makes the node move chunks to their tiers now. Answered at once. From format version 7 on.
package struct ClientTierRound: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__client_tier_round__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_tier_round__init, for: "ClientTierRound")
        return unsafe Native(c)
    }
}

/// Requests a report on the node's search indexes. From format version 5 on.
package struct ClientSearchIndexes: Message {
    /// Discards the indexes first, so that they are built again.
    package var rebuilds: Bool
    /// Discards only the index of this drive.
    package var drive: UInt64?

    package init(rebuilds: Bool, drive: UInt64? = nil) {
        self.rebuilds = rebuilds
        self.drive = drive
    }

    package static let layout = unsafe Layout(cairn__client_search_indexes__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientSearchIndexes.self)
        rebuilds = unsafe c.pointee.rebuilds != 0
        drive = unsafe c.pointee.has_drive != 0 ? c.pointee.drive : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__client_search_indexes__init, for: "ClientSearchIndexes")
        unsafe c.pointee.rebuilds = rebuilds ? 1 : 0
        if let drive {
            unsafe c.pointee.has_drive = 1
            unsafe c.pointee.drive = drive
        }
        return unsafe Native(c)
    }
}

package struct SearchIndexReport: Message {
    /// The number of drives that have an index on the node, and the totals of these indexes.
    package var driveCount: UInt64
    package var textCount: UInt64
    package var byteCount: UInt64
    /// The number of indexes that are being built or repaired.
    package var buildingCount: UInt64
    /// The number of drives with changes that aren't indexed yet, and the longest wait among them.
    package var behindCount: UInt64
    package var lagMilliseconds: UInt64
    /// Why some index makes no progress. At most 1 KiB.
    package var problem: String?

    package init(
        driveCount: UInt64, textCount: UInt64, byteCount: UInt64, buildingCount: UInt64,
        behindCount: UInt64, lagMilliseconds: UInt64, problem: String? = nil
    ) {
        self.driveCount = driveCount
        self.textCount = textCount
        self.byteCount = byteCount
        self.buildingCount = buildingCount
        self.behindCount = behindCount
        self.lagMilliseconds = lagMilliseconds
        self.problem = problem
    }

    package static let layout = unsafe Layout(cairn__search_index_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__SearchIndexReport.self)
        driveCount = unsafe c.pointee.drive_count
        textCount = unsafe c.pointee.text_count
        byteCount = unsafe c.pointee.byte_count
        buildingCount = unsafe c.pointee.building_count
        behindCount = unsafe c.pointee.behind_count
        lagMilliseconds = unsafe c.pointee.lag_milliseconds
        problem =
            unsafe try c.pointee.problem != nil
            ? readText(c.pointee.problem, max: 1024, "SearchIndexReport.problem") : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__search_index_report__init, for: "SearchIndexReport")
        unsafe c.pointee.drive_count = driveCount
        unsafe c.pointee.text_count = textCount
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.building_count = buildingCount
        unsafe c.pointee.behind_count = behindCount
        unsafe c.pointee.lag_milliseconds = lagMilliseconds
        if let problem {
            unsafe c.pointee.problem = try arena.text(
                problem, max: 1024, "SearchIndexReport.problem")
        }
        return unsafe Native(c)
    }
}

package struct ChunkContents: Message {
    /// The contents of as many of the requested chunks as fit, in order. The last chunk may be
    /// incomplete. At most 256 items.
    package var chunks: [ChunkContent]

    package init(chunks: [ChunkContent] = []) {
        self.chunks = chunks
    }

    package static let layout = unsafe Layout(cairn__chunk_contents__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkContents.self)
        chunks = unsafe try readList(
            c.pointee.chunks, count: c.pointee.n_chunks, max: 256, "ChunkContents.chunks"
        ) { item throws(SchemaError) in unsafe try ChunkContent(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_contents__init, for: "ChunkContents")
        unsafe (c.pointee.chunks, c.pointee.n_chunks) = try arena.list(
            chunks, max: 256, "ChunkContents.chunks"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ChunkContent.self)
        }
        return unsafe Native(c)
    }
}

package struct ChunkContent: Message {
    /// The size of the whole chunk. 0 if no node has it; all bits are set if too few nodes answer to
    /// be sure of that.
    package var byteCount: UInt32
    /// The chunk's bytes. Empty if no replica can be read now. At most 4 MiB.
    package var data: [UInt8]

    package init(byteCount: UInt32, data: [UInt8]) {
        self.byteCount = byteCount
        self.data = data
    }

    package static let layout = unsafe Layout(cairn__chunk_content__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ChunkContent.self)
        byteCount = unsafe c.pointee.byte_count
        data = unsafe try readBytes(c.pointee.data, max: 4194304, "ChunkContent.data")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__chunk_content__init, for: "ChunkContent")
        unsafe c.pointee.byte_count = byteCount
        unsafe c.pointee.data = try arena.bytes(data, max: 4194304, "ChunkContent.data")
        return unsafe Native(c)
    }
}

/// Opens a session with a group. Within a session, a command is executed once, however often it is
/// sent.
package struct ClientOpen: Message {
    package var group: UInt64

    package init(group: UInt64) {
        self.group = group
    }

    package static let layout = unsafe Layout(cairn__client_open__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientOpen.self)
        group = unsafe c.pointee.group
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_open__init, for: "ClientOpen")
        unsafe c.pointee.group = group
        return unsafe Native(c)
    }
}

package struct ClientCommand: Message {
    package var group: UInt64
    package var session: UInt64
    /// The command's number within its session, starting at 1.
    package var number: UInt64
    /// The operation, encoded for the group's state machine. At most 4 MiB.
    package var operation: [UInt8]
    /// Set if the caller traces the command through the cluster.
    package var trace: RequestTrace?

    package init(
        group: UInt64, session: UInt64, number: UInt64, operation: [UInt8],
        trace: RequestTrace? = nil
    ) {
        self.group = group
        self.session = session
        self.number = number
        self.operation = operation
        self.trace = trace
    }

    package static let layout = unsafe Layout(cairn__client_command__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientCommand.self)
        group = unsafe c.pointee.group
        session = unsafe c.pointee.session
        number = unsafe c.pointee.number
        operation = unsafe try readBytes(
            c.pointee.operation, max: 4194304, "ClientCommand.operation")
        trace = unsafe try c.pointee.trace != nil ? RequestTrace(Native(c.pointee.trace)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_command__init, for: "ClientCommand")
        unsafe c.pointee.group = group
        unsafe c.pointee.session = session
        unsafe c.pointee.number = number
        unsafe c.pointee.operation = try arena.bytes(
            operation, max: 4194304, "ClientCommand.operation")
        if let trace {
            unsafe c.pointee.trace = try trace.fill(arena).bound(to: Cairn__RequestTrace.self)
        }
        return unsafe Native(c)
    }
}

/// The trace of a client's request, with the fields of W3C's Trace Context.
package struct RequestTrace: Message {
    /// The trace ID: 16 bytes, as two big-endian numbers.
    package var high: UInt64
    package var low: UInt64
    /// The ID of the span from which the request comes.
    package var span: UInt64

    package init(high: UInt64, low: UInt64, span: UInt64) {
        self.high = high
        self.low = low
        self.span = span
    }

    package static let layout = unsafe Layout(cairn__request_trace__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RequestTrace.self)
        high = unsafe c.pointee.high
        low = unsafe c.pointee.low
        span = unsafe c.pointee.span
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__request_trace__init, for: "RequestTrace")
        unsafe c.pointee.high = high
        unsafe c.pointee.low = low
        unsafe c.pointee.span = span
        return unsafe Native(c)
    }
}

/// A linearizable read.
package struct ClientRead: Message {
    package var group: UInt64
    /// The query, encoded for the group's state machine. At most 1 MiB.
    package var query: [UInt8]
    /// If set, the read waits until the answer differs from the one that the caller has.
    package var wait: ClientWait?

    package init(group: UInt64, query: [UInt8], wait: ClientWait? = nil) {
        self.group = group
        self.query = query
        self.wait = wait
    }

    package static let layout = unsafe Layout(cairn__client_read__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRead.self)
        group = unsafe c.pointee.group
        query = unsafe try readBytes(c.pointee.query, max: 1048576, "ClientRead.query")
        wait = unsafe try c.pointee.wait != nil ? ClientWait(Native(c.pointee.wait)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_read__init, for: "ClientRead")
        unsafe c.pointee.group = group
        unsafe c.pointee.query = try arena.bytes(query, max: 1048576, "ClientRead.query")
        if let wait {
            unsafe c.pointee.wait = try wait.fill(arena).bound(to: Cairn__ClientWait.self)
        }
        return unsafe Native(c)
    }
}

package struct ClientWait: Message {
    /// The key of the row to watch: its next write may change the query's answer. At most 4 KiB.
    package var key: [UInt8]
    /// The query's previous answer. The read waits until the answer differs from it. At most 1 MiB.
    package var known: [UInt8]
    /// The timeout of the long poll, which is capped at a minute. When it expires, the caller gets the
    /// unchanged answer.
    package var milliseconds: UInt32

    package init(key: [UInt8], known: [UInt8], milliseconds: UInt32) {
        self.key = key
        self.known = known
        self.milliseconds = milliseconds
    }

    package static let layout = unsafe Layout(cairn__client_wait__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientWait.self)
        key = unsafe try readBytes(c.pointee.key, max: 4096, "ClientWait.key")
        known = unsafe try readBytes(c.pointee.known, max: 1048576, "ClientWait.known")
        milliseconds = unsafe c.pointee.milliseconds
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_wait__init, for: "ClientWait")
        unsafe c.pointee.key = try arena.bytes(key, max: 4096, "ClientWait.key")
        unsafe c.pointee.known = try arena.bytes(known, max: 1048576, "ClientWait.known")
        unsafe c.pointee.milliseconds = milliseconds
        return unsafe Native(c)
    }
}

/// Requests the status of the node and its groups.
package struct ClientStatus: Message {

    package init() {
    }

    package static let layout = unsafe Layout(cairn__client_status__init)

    package init(_ native: Native) throws(SchemaError) {
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_status__init, for: "ClientStatus")
        return unsafe Native(c)
    }
}

/// Requests the node's status together with its health problems.
package struct ClientReport: Message {
    package var withMetrics: Bool

    package init(withMetrics: Bool) {
        self.withMetrics = withMetrics
    }

    package static let layout = unsafe Layout(cairn__client_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientReport.self)
        withMetrics = unsafe c.pointee.with_metrics != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_report__init, for: "ClientReport")
        unsafe c.pointee.with_metrics = withMetrics ? 1 : 0
        return unsafe Native(c)
    }
}

/// Transfers a group's leadership. Must be sent to the group's leader.
package struct ClientTransferLeadership: Message {
    package var group: UInt64
    /// The new leader. If absent, the best successor is chosen.
    package var to: UInt64?

    package init(group: UInt64, to: UInt64? = nil) {
        self.group = group
        self.to = to
    }

    package static let layout = unsafe Layout(cairn__client_transfer_leadership__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientTransferLeadership.self)
        group = unsafe c.pointee.group
        to = unsafe c.pointee.has_to != 0 ? c.pointee.to : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__client_transfer_leadership__init, for: "ClientTransferLeadership")
        unsafe c.pointee.group = group
        if let to {
            unsafe c.pointee.has_to = 1
            unsafe c.pointee.to = to
        }
        return unsafe Native(c)
    }
}

/// Sent by a node that joins with a token. A retry with the same key and token gets the same node
/// number.
package struct ClientJoin: Message {
    /// Exactly 32 bytes.
    package var secret: FixedBytes<32>
    /// A certificate request in DER, signed with the node's key. At most 8 KiB.
    package var request: [UInt8]
    /// At most 253 bytes.
    package var name: String
    package var roles: NodeRoles
    /// The node's address for other nodes, then its address for clients. At most 8 items.
    package var addresses: [NodeAddress]
    package var incarnation: UInt64
    package var versionMin: UInt32
    package var versionMax: UInt32

    package init(
        secret: FixedBytes<32>, request: [UInt8], name: String, roles: NodeRoles,
        addresses: [NodeAddress] = [], incarnation: UInt64, versionMin: UInt32, versionMax: UInt32
    ) {
        self.secret = secret
        self.request = request
        self.name = name
        self.roles = roles
        self.addresses = addresses
        self.incarnation = incarnation
        self.versionMin = versionMin
        self.versionMax = versionMax
    }

    package static let layout = unsafe Layout(cairn__client_join__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientJoin.self)
        secret = unsafe try readFixedBytes(c.pointee.secret, "ClientJoin.secret")
        request = unsafe try readBytes(c.pointee.request, max: 8192, "ClientJoin.request")
        name = unsafe try readText(c.pointee.name, max: 253, "ClientJoin.name")
        roles = unsafe try NodeRoles(Native(c.pointee.roles))
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "ClientJoin.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
        incarnation = unsafe c.pointee.incarnation
        versionMin = unsafe c.pointee.version_min
        versionMax = unsafe c.pointee.version_max
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_join__init, for: "ClientJoin")
        unsafe c.pointee.secret = try arena.bytes(secret, "ClientJoin.secret")
        unsafe c.pointee.request = try arena.bytes(request, max: 8192, "ClientJoin.request")
        unsafe c.pointee.name = try arena.text(name, max: 253, "ClientJoin.name")
        unsafe c.pointee.roles = try roles.fill(arena).bound(to: Cairn__NodeRoles.self)
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "ClientJoin.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.version_min = versionMin
        unsafe c.pointee.version_max = versionMax
        return unsafe Native(c)
    }
}

/// Sent by a node whose certificate has expired or is about to. The request is signed with the key
/// that the cluster has registered for the node. An eavesdropper can replay it, but gains nothing.
package struct ClientRenew: Message {
    package var node: UInt64
    /// A certificate request in DER. At most 8 KiB.
    package var request: [UInt8]

    package init(node: UInt64, request: [UInt8]) {
        self.node = node
        self.request = request
    }

    package static let layout = unsafe Layout(cairn__client_renew__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRenew.self)
        node = unsafe c.pointee.node
        request = unsafe try readBytes(c.pointee.request, max: 8192, "ClientRenew.request")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_renew__init, for: "ClientRenew")
        unsafe c.pointee.node = node
        unsafe c.pointee.request = try arena.bytes(request, max: 8192, "ClientRenew.request")
        return unsafe Native(c)
    }
}

/// Asks whether a node still belongs to the cluster. Sent by a node whose peers no longer connect to
/// it.
package struct ClientNodeStateQuery: Message {
    package var node: UInt64

    package init(node: UInt64) {
        self.node = node
    }

    package static let layout = unsafe Layout(cairn__client_node_state_query__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientNodeStateQuery.self)
        node = unsafe c.pointee.node
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__client_node_state_query__init, for: "ClientNodeStateQuery")
        unsafe c.pointee.node = node
        return unsafe Native(c)
    }
}

package struct ClientAnswers: Message {
    /// At most 4096 items.
    package var answers: [ClientAnswer]

    package init(answers: [ClientAnswer] = []) {
        self.answers = answers
    }

    package static let layout = unsafe Layout(cairn__client_answers__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientAnswers.self)
        answers = unsafe try readList(
            c.pointee.answers, count: c.pointee.n_answers, max: 4096, "ClientAnswers.answers"
        ) { item throws(SchemaError) in unsafe try ClientAnswer(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_answers__init, for: "ClientAnswers")
        unsafe (c.pointee.answers, c.pointee.n_answers) = try arena.list(
            answers, max: 4096, "ClientAnswers.answers"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__ClientAnswer.self)
        }
        return unsafe Native(c)
    }
}

package enum ClientAnswerBody: Equatable, Sendable {
    case opened(ClientOpened)
    case done(ClientDone)
    case refused(Failure)
    case status(NodeStatus)
    case joined(JoinAccepted)
    case renewed(ClientRenewed)
    case stood(ClientNodeState)
    case report(NodeReport)
    case exported(ExportedState)
    case page(ExportedPage)
    case log(ExportedLog)
    case recoveryReports(RecoveryReports)
    case located(LocatedChunk)
    case contents(ChunkContents)
    case searchIndexes(SearchIndexReport)
}

package struct ClientAnswer: Message {
    package var ticket: UInt64
    /// In the answer to a forwarded request: the group's leader, which is the best peer to ask next.
    package var leader: UInt64?
    package var body: ClientAnswerBody

    package init(ticket: UInt64, leader: UInt64? = nil, body: ClientAnswerBody) {
        self.ticket = ticket
        self.leader = leader
        self.body = body
    }

    package static let layout = unsafe Layout(cairn__client_answer__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientAnswer.self)
        ticket = unsafe c.pointee.ticket
        leader = unsafe c.pointee.has_leader != 0 ? c.pointee.leader : nil
        switch unsafe c.pointee.body_case.rawValue {
        case 2:
            body = unsafe try .opened(ClientOpened(Native(c.pointee.opened)))
        case 3:
            body = unsafe try .done(ClientDone(Native(c.pointee.done)))
        case 4:
            body = unsafe try .refused(Failure(Native(c.pointee.refused)))
        case 5:
            body = unsafe try .status(NodeStatus(Native(c.pointee.status)))
        case 6:
            body = unsafe try .joined(JoinAccepted(Native(c.pointee.joined)))
        case 7:
            body = unsafe try .renewed(ClientRenewed(Native(c.pointee.renewed)))
        case 8:
            body = unsafe try .stood(ClientNodeState(Native(c.pointee.stood)))
        case 20:
            body = unsafe try .report(NodeReport(Native(c.pointee.report)))
        case 21:
            body = unsafe try .exported(ExportedState(Native(c.pointee.exported)))
        case 22:
            body = unsafe try .page(ExportedPage(Native(c.pointee.page)))
        case 23:
            body = unsafe try .log(ExportedLog(Native(c.pointee.log)))
        case 24:
            body = unsafe try .recoveryReports(RecoveryReports(Native(c.pointee.recovery_reports)))
        case 25:
            body = unsafe try .located(LocatedChunk(Native(c.pointee.located)))
        case 26:
            body = unsafe try .contents(ChunkContents(Native(c.pointee.contents)))
        case 430:
            body = unsafe try .searchIndexes(SearchIndexReport(Native(c.pointee.search_indexes)))
        default: throw .missing(field: "ClientAnswer.body")
        }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_answer__init, for: "ClientAnswer")
        unsafe c.pointee.ticket = ticket
        if let leader {
            unsafe c.pointee.has_leader = 1
            unsafe c.pointee.leader = leader
        }
        switch body {
        case .opened(let value):
            unsafe c.pointee.body_case = .init(rawValue: 2)
            unsafe c.pointee.opened = try value.fill(arena).bound(to: Cairn__ClientOpened.self)
        case .done(let value):
            unsafe c.pointee.body_case = .init(rawValue: 3)
            unsafe c.pointee.done = try value.fill(arena).bound(to: Cairn__ClientDone.self)
        case .refused(let value):
            unsafe c.pointee.body_case = .init(rawValue: 4)
            unsafe c.pointee.refused = try value.fill(arena).bound(to: Cairn__Failure.self)
        case .status(let value):
            unsafe c.pointee.body_case = .init(rawValue: 5)
            unsafe c.pointee.status = try value.fill(arena).bound(to: Cairn__NodeStatus.self)
        case .joined(let value):
            unsafe c.pointee.body_case = .init(rawValue: 6)
            unsafe c.pointee.joined = try value.fill(arena).bound(to: Cairn__JoinAccepted.self)
        case .renewed(let value):
            unsafe c.pointee.body_case = .init(rawValue: 7)
            unsafe c.pointee.renewed = try value.fill(arena).bound(to: Cairn__ClientRenewed.self)
        case .stood(let value):
            unsafe c.pointee.body_case = .init(rawValue: 8)
            unsafe c.pointee.stood = try value.fill(arena).bound(to: Cairn__ClientNodeState.self)
        case .report(let value):
            unsafe c.pointee.body_case = .init(rawValue: 20)
            unsafe c.pointee.report = try value.fill(arena).bound(to: Cairn__NodeReport.self)
        case .exported(let value):
            unsafe c.pointee.body_case = .init(rawValue: 21)
            unsafe c.pointee.exported = try value.fill(arena).bound(to: Cairn__ExportedState.self)
        case .page(let value):
            unsafe c.pointee.body_case = .init(rawValue: 22)
            unsafe c.pointee.page = try value.fill(arena).bound(to: Cairn__ExportedPage.self)
        case .log(let value):
            unsafe c.pointee.body_case = .init(rawValue: 23)
            unsafe c.pointee.log = try value.fill(arena).bound(to: Cairn__ExportedLog.self)
        case .recoveryReports(let value):
            unsafe c.pointee.body_case = .init(rawValue: 24)
            unsafe c.pointee.recovery_reports = try value.fill(arena).bound(
                to: Cairn__RecoveryReports.self)
        case .located(let value):
            unsafe c.pointee.body_case = .init(rawValue: 25)
            unsafe c.pointee.located = try value.fill(arena).bound(to: Cairn__LocatedChunk.self)
        case .contents(let value):
            unsafe c.pointee.body_case = .init(rawValue: 26)
            unsafe c.pointee.contents = try value.fill(arena).bound(to: Cairn__ChunkContents.self)
        case .searchIndexes(let value):
            unsafe c.pointee.body_case = .init(rawValue: 430)
            unsafe c.pointee.search_indexes = try value.fill(arena).bound(
                to: Cairn__SearchIndexReport.self)
        }
        return unsafe Native(c)
    }
}

/// The result of a ClientMark.
package struct ClientMarked: Message {
    /// The index of the log entry that the ClientMark request added.
    package var index: UInt64
    /// The group's time after the ClientMark request was applied.
    package var time: UInt64

    package init(index: UInt64, time: UInt64) {
        self.index = index
        self.time = time
    }

    package static let layout = unsafe Layout(cairn__client_marked__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientMarked.self)
        index = unsafe c.pointee.index
        time = unsafe c.pointee.time
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_marked__init, for: "ClientMarked")
        unsafe c.pointee.index = index
        unsafe c.pointee.time = time
        return unsafe Native(c)
    }
}

package struct RecoveryReports: Message {
    package var node: UInt64
    /// At most 16384 items.
    package var groups: [GroupRecoveryReport]
    /// The cluster's nodes, according to this node's replica of the control group, which may be stale.
    /// At most 1000 items.
    package var nodes: [RecoveryNode]

    package init(node: UInt64, groups: [GroupRecoveryReport] = [], nodes: [RecoveryNode] = []) {
        self.node = node
        self.groups = groups
        self.nodes = nodes
    }

    package static let layout = unsafe Layout(cairn__recovery_reports__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecoveryReports.self)
        node = unsafe c.pointee.node
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 16384, "RecoveryReports.groups"
        ) { item throws(SchemaError) in unsafe try GroupRecoveryReport(Native(item)) }
        nodes = unsafe try readList(
            c.pointee.nodes, count: c.pointee.n_nodes, max: 1000, "RecoveryReports.nodes"
        ) { item throws(SchemaError) in unsafe try RecoveryNode(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__recovery_reports__init, for: "RecoveryReports")
        unsafe c.pointee.node = node
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 16384, "RecoveryReports.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__GroupRecoveryReport.self)
        }
        unsafe (c.pointee.nodes, c.pointee.n_nodes) = try arena.list(
            nodes, max: 1000, "RecoveryReports.nodes"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__RecoveryNode.self)
        }
        return unsafe Native(c)
    }
}

package struct RecoveryNode: Message {
    package var node: UInt64
    /// At most 253 bytes.
    package var name: String
    /// The node's address for clients.
    package var address: NodeAddress?

    package init(node: UInt64, name: String, address: NodeAddress? = nil) {
        self.node = node
        self.name = name
        self.address = address
    }

    package static let layout = unsafe Layout(cairn__recovery_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__RecoveryNode.self)
        node = unsafe c.pointee.node
        name = unsafe try readText(c.pointee.name, max: 253, "RecoveryNode.name")
        address = unsafe try c.pointee.address != nil ? NodeAddress(Native(c.pointee.address)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__recovery_node__init, for: "RecoveryNode")
        unsafe c.pointee.node = node
        unsafe c.pointee.name = try arena.text(name, max: 253, "RecoveryNode.name")
        if let address {
            unsafe c.pointee.address = try address.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        return unsafe Native(c)
    }
}

package struct GroupRecoveryReport: Message {
    package var group: UInt64
    package var incarnation: UInt64
    package var term: UInt64
    package var lastIndex: UInt64
    package var lastTerm: UInt64
    package var commit: UInt64
    package var membership: GroupMembership
    /// Whether this replica leads. The leader of an idle group may be isolated for seconds before it
    /// notices.
    package var isLeading: Bool
    /// Another member that this replica has seen as leader within an election timeout.
    package var leader: UInt64?
    /// Whether the replica abstains from elections, because its log may have lost entries.
    package var abstains: Bool?
    /// The replica had entries through this index, but may no longer be able to read them.
    package var damagedThrough: UInt64?

    package init(
        group: UInt64, incarnation: UInt64, term: UInt64, lastIndex: UInt64, lastTerm: UInt64,
        commit: UInt64, membership: GroupMembership, isLeading: Bool, leader: UInt64? = nil,
        abstains: Bool? = nil, damagedThrough: UInt64? = nil
    ) {
        self.group = group
        self.incarnation = incarnation
        self.term = term
        self.lastIndex = lastIndex
        self.lastTerm = lastTerm
        self.commit = commit
        self.membership = membership
        self.isLeading = isLeading
        self.leader = leader
        self.abstains = abstains
        self.damagedThrough = damagedThrough
    }

    package static let layout = unsafe Layout(cairn__group_recovery_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupRecoveryReport.self)
        group = unsafe c.pointee.group
        incarnation = unsafe c.pointee.incarnation
        term = unsafe c.pointee.term
        lastIndex = unsafe c.pointee.last_index
        lastTerm = unsafe c.pointee.last_term
        commit = unsafe c.pointee.commit
        membership = unsafe try GroupMembership(Native(c.pointee.membership))
        isLeading = unsafe c.pointee.is_leading != 0
        leader = unsafe c.pointee.has_leader != 0 ? c.pointee.leader : nil
        abstains = unsafe c.pointee.has_abstains != 0 ? c.pointee.abstains != 0 : nil
        damagedThrough = unsafe c.pointee.has_damaged_through != 0 ? c.pointee.damaged_through : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(
            cairn__group_recovery_report__init, for: "GroupRecoveryReport")
        unsafe c.pointee.group = group
        unsafe c.pointee.incarnation = incarnation
        unsafe c.pointee.term = term
        unsafe c.pointee.last_index = lastIndex
        unsafe c.pointee.last_term = lastTerm
        unsafe c.pointee.commit = commit
        unsafe c.pointee.membership = try membership.fill(arena).bound(
            to: Cairn__GroupMembership.self)
        unsafe c.pointee.is_leading = isLeading ? 1 : 0
        if let leader {
            unsafe c.pointee.has_leader = 1
            unsafe c.pointee.leader = leader
        }
        if let abstains {
            unsafe c.pointee.has_abstains = 1
            unsafe c.pointee.abstains = abstains ? 1 : 0
        }
        if let damagedThrough {
            unsafe c.pointee.has_damaged_through = 1
            unsafe c.pointee.damaged_through = damagedThrough
        }
        return unsafe Native(c)
    }
}

package struct ClientOpened: Message {
    package var session: UInt64

    package init(session: UInt64) {
        self.session = session
    }

    package static let layout = unsafe Layout(cairn__client_opened__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientOpened.self)
        session = unsafe c.pointee.session
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_opened__init, for: "ClientOpened")
        unsafe c.pointee.session = session
        return unsafe Native(c)
    }
}

package struct ClientDone: Message {
    /// The state machine's answer. At most 4 MiB.
    package var answer: [UInt8]

    package init(answer: [UInt8]) {
        self.answer = answer
    }

    package static let layout = unsafe Layout(cairn__client_done__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientDone.self)
        answer = unsafe try readBytes(c.pointee.answer, max: 4194304, "ClientDone.answer")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_done__init, for: "ClientDone")
        unsafe c.pointee.answer = try arena.bytes(answer, max: 4194304, "ClientDone.answer")
        return unsafe Native(c)
    }
}

package struct JoinAccepted: Message {
    package var node: UInt64
    /// The node's certificate, in PEM. At most 16 KiB.
    package var certificate: String
    /// The CA certificate, in PEM. At most 16 KiB.
    package var authority: String
    /// The CA's private key, in PEM. Only nodes with the metadata role get it, because they sign
    /// certificates. At most 16 KiB.
    package var authorityKey: String?
    /// At most 1000 items.
    package var nodes: [KnownNode]

    package init(
        node: UInt64, certificate: String, authority: String, authorityKey: String? = nil,
        nodes: [KnownNode] = []
    ) {
        self.node = node
        self.certificate = certificate
        self.authority = authority
        self.authorityKey = authorityKey
        self.nodes = nodes
    }

    package static let layout = unsafe Layout(cairn__join_accepted__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__JoinAccepted.self)
        node = unsafe c.pointee.node
        certificate = unsafe try readText(
            c.pointee.certificate, max: 16384, "JoinAccepted.certificate")
        authority = unsafe try readText(c.pointee.authority, max: 16384, "JoinAccepted.authority")
        authorityKey =
            unsafe try c.pointee.authority_key != nil
            ? readText(c.pointee.authority_key, max: 16384, "JoinAccepted.authority_key") : nil
        nodes = unsafe try readList(
            c.pointee.nodes, count: c.pointee.n_nodes, max: 1000, "JoinAccepted.nodes"
        ) { item throws(SchemaError) in unsafe try KnownNode(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__join_accepted__init, for: "JoinAccepted")
        unsafe c.pointee.node = node
        unsafe c.pointee.certificate = try arena.text(
            certificate, max: 16384, "JoinAccepted.certificate")
        unsafe c.pointee.authority = try arena.text(authority, max: 16384, "JoinAccepted.authority")
        if let authorityKey {
            unsafe c.pointee.authority_key = try arena.text(
                authorityKey, max: 16384, "JoinAccepted.authority_key")
        }
        unsafe (c.pointee.nodes, c.pointee.n_nodes) = try arena.list(
            nodes, max: 1000, "JoinAccepted.nodes"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__KnownNode.self)
        }
        return unsafe Native(c)
    }
}

package struct ClientRenewed: Message {
    /// The new certificate, in PEM. At most 16 KiB.
    package var certificate: String

    package init(certificate: String) {
        self.certificate = certificate
    }

    package static let layout = unsafe Layout(cairn__client_renewed__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientRenewed.self)
        certificate = unsafe try readText(
            c.pointee.certificate, max: 16384, "ClientRenewed.certificate")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_renewed__init, for: "ClientRenewed")
        unsafe c.pointee.certificate = try arena.text(
            certificate, max: 16384, "ClientRenewed.certificate")
        return unsafe Native(c)
    }
}

package struct ClientNodeState: Message {
    package var state: NodeState

    package init(state: NodeState) {
        self.state = state
    }

    package static let layout = unsafe Layout(cairn__client_node_state__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ClientNodeState.self)
        state = unsafe try readValue(c.pointee.state.rawValue, "ClientNodeState.state")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__client_node_state__init, for: "ClientNodeState")
        unsafe c.pointee.state = Cairn__NodeState(rawValue: state.rawValue)
        return unsafe Native(c)
    }
}

package struct KnownNode: Message {
    package var node: UInt64
    /// At most 8 items.
    package var addresses: [NodeAddress]

    package init(node: UInt64, addresses: [NodeAddress] = []) {
        self.node = node
        self.addresses = addresses
    }

    package static let layout = unsafe Layout(cairn__known_node__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__KnownNode.self)
        node = unsafe c.pointee.node
        addresses = unsafe try readList(
            c.pointee.addresses, count: c.pointee.n_addresses, max: 8, "KnownNode.addresses"
        ) { item throws(SchemaError) in unsafe try NodeAddress(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__known_node__init, for: "KnownNode")
        unsafe c.pointee.node = node
        unsafe (c.pointee.addresses, c.pointee.n_addresses) = try arena.list(
            addresses, max: 8, "KnownNode.addresses"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeAddress.self)
        }
        return unsafe Native(c)
    }
}

package struct NodeStatus: Message {
    package var node: UInt64
    /// At most 64 bytes.
    package var software: String
    package var isReady: Bool
    package var disk: DiskState
    /// At most 16384 items.
    package var groups: [NodeGroupStatus]

    package init(
        node: UInt64, software: String, isReady: Bool, disk: DiskState,
        groups: [NodeGroupStatus] = []
    ) {
        self.node = node
        self.software = software
        self.isReady = isReady
        self.disk = disk
        self.groups = groups
    }

    package static let layout = unsafe Layout(cairn__node_status__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeStatus.self)
        node = unsafe c.pointee.node
        software = unsafe try readText(c.pointee.software, max: 64, "NodeStatus.software")
        isReady = unsafe c.pointee.is_ready != 0
        disk = unsafe try readValue(c.pointee.disk.rawValue, "NodeStatus.disk")
        groups = unsafe try readList(
            c.pointee.groups, count: c.pointee.n_groups, max: 16384, "NodeStatus.groups"
        ) { item throws(SchemaError) in unsafe try NodeGroupStatus(Native(item)) }
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_status__init, for: "NodeStatus")
        unsafe c.pointee.node = node
        unsafe c.pointee.software = try arena.text(software, max: 64, "NodeStatus.software")
        unsafe c.pointee.is_ready = isReady ? 1 : 0
        unsafe c.pointee.disk = Cairn__DiskState(rawValue: disk.rawValue)
        unsafe (c.pointee.groups, c.pointee.n_groups) = try arena.list(
            groups, max: 16384, "NodeStatus.groups"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__NodeGroupStatus.self)
        }
        return unsafe Native(c)
    }
}

package struct HealthProblem: Message {
    /// At most 64 bytes.
    package var part: String
    package var severity: HealthSeverity
    /// A sentence that says what to do. At most 4 KiB.
    package var message: String

    package init(part: String, severity: HealthSeverity, message: String) {
        self.part = part
        self.severity = severity
        self.message = message
    }

    package static let layout = unsafe Layout(cairn__health_problem__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__HealthProblem.self)
        part = unsafe try readText(c.pointee.part, max: 64, "HealthProblem.part")
        severity = unsafe try readValue(c.pointee.severity.rawValue, "HealthProblem.severity")
        message = unsafe try readText(c.pointee.message, max: 4096, "HealthProblem.message")
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__health_problem__init, for: "HealthProblem")
        unsafe c.pointee.part = try arena.text(part, max: 64, "HealthProblem.part")
        unsafe c.pointee.severity = Cairn__HealthSeverity(rawValue: severity.rawValue)
        unsafe c.pointee.message = try arena.text(message, max: 4096, "HealthProblem.message")
        return unsafe Native(c)
    }
}

package struct NodeReport: Message {
    package var status: NodeStatus
    /// At most 256 items.
    package var problems: [HealthProblem]
    /// The node's metrics, in Prometheus's text format. At most 3 MiB.
    package var metrics: [UInt8]?
    /// The node's storage statistics. Absent until the node's disk is open.
    package var storage: StorageReport?
    /// The recent requests of this node's gateway, for each shard that got any. At most 4096 items.
    package var loads: [ShardLoad]
    /// The kinds of jobs that this node knows. Empty unless it is a gateway. At most 32 items.
    package var jobs: [JobWorkerReport]
    /// Absent unless the node encrypts its data folder.
    package var encryption: EncryptionReport?

    package init(
        status: NodeStatus, problems: [HealthProblem] = [], metrics: [UInt8]? = nil,
        storage: StorageReport? = nil, loads: [ShardLoad] = [], jobs: [JobWorkerReport] = [],
        encryption: EncryptionReport? = nil
    ) {
        self.status = status
        self.problems = problems
        self.metrics = metrics
        self.storage = storage
        self.loads = loads
        self.jobs = jobs
        self.encryption = encryption
    }

    package static let layout = unsafe Layout(cairn__node_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeReport.self)
        status = unsafe try NodeStatus(Native(c.pointee.status))
        problems = unsafe try readList(
            c.pointee.problems, count: c.pointee.n_problems, max: 256, "NodeReport.problems"
        ) { item throws(SchemaError) in unsafe try HealthProblem(Native(item)) }
        metrics =
            unsafe try c.pointee.has_metrics != 0
            ? readBytes(c.pointee.metrics, max: 3145728, "NodeReport.metrics") : nil
        storage =
            unsafe try c.pointee.storage != nil ? StorageReport(Native(c.pointee.storage)) : nil
        loads = unsafe try readList(
            c.pointee.loads, count: c.pointee.n_loads, max: 4096, "NodeReport.loads"
        ) { item throws(SchemaError) in unsafe try ShardLoad(Native(item)) }
        jobs = unsafe try readList(
            c.pointee.jobs, count: c.pointee.n_jobs, max: 32, "NodeReport.jobs"
        ) { item throws(SchemaError) in unsafe try JobWorkerReport(Native(item)) }
        encryption =
            unsafe try c.pointee.encryption != nil
            ? EncryptionReport(Native(c.pointee.encryption)) : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_report__init, for: "NodeReport")
        unsafe c.pointee.status = try status.fill(arena).bound(to: Cairn__NodeStatus.self)
        unsafe (c.pointee.problems, c.pointee.n_problems) = try arena.list(
            problems, max: 256, "NodeReport.problems"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__HealthProblem.self)
        }
        if let metrics {
            unsafe c.pointee.has_metrics = 1
            unsafe c.pointee.metrics = try arena.bytes(metrics, max: 3145728, "NodeReport.metrics")
        }
        if let storage {
            unsafe c.pointee.storage = try storage.fill(arena).bound(to: Cairn__StorageReport.self)
        }
        unsafe (c.pointee.loads, c.pointee.n_loads) = try arena.list(
            loads, max: 4096, "NodeReport.loads"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__ShardLoad.self)
        }
        unsafe (c.pointee.jobs, c.pointee.n_jobs) = try arena.list(jobs, max: 32, "NodeReport.jobs")
        { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__JobWorkerReport.self)
        }
        if let encryption {
            unsafe c.pointee.encryption = try encryption.fill(arena).bound(
                to: Cairn__EncryptionReport.self)
        }
        return unsafe Native(c)
    }
}

/// The state of a node's encryption at rest.
package struct EncryptionReport: Message {
    /// Whether some files are still plain, or use a former data key.
    package var isConverting: Bool
    /// The size of the chunks that the conversion must still rewrite.
    package var byteCountLeft: UInt64
    /// Whether the file with the unlock key is on the same device as the data.
    package var isKeyBesideData: Bool

    package init(isConverting: Bool, byteCountLeft: UInt64, isKeyBesideData: Bool) {
        self.isConverting = isConverting
        self.byteCountLeft = byteCountLeft
        self.isKeyBesideData = isKeyBesideData
    }

    package static let layout = unsafe Layout(cairn__encryption_report__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__EncryptionReport.self)
        isConverting = unsafe c.pointee.is_converting != 0
        byteCountLeft = unsafe c.pointee.byte_count_left
        isKeyBesideData = unsafe c.pointee.is_key_beside_data != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__encryption_report__init, for: "EncryptionReport")
        unsafe c.pointee.is_converting = isConverting ? 1 : 0
        unsafe c.pointee.byte_count_left = byteCountLeft
        unsafe c.pointee.is_key_beside_data = isKeyBesideData ? 1 : 0
        return unsafe Native(c)
    }
}

/// The requests that one gateway has sent to a shard, per second.
package struct ShardLoad: Message {
    package var shard: UInt64
    package var rate: UInt32
    /// The shard's busiest drive, and a lower bound for its part of `rate`.
    package var drive: UInt64
    package var driveRate: UInt32

    package init(shard: UInt64, rate: UInt32, drive: UInt64, driveRate: UInt32) {
        self.shard = shard
        self.rate = rate
        self.drive = drive
        self.driveRate = driveRate
    }

    package static let layout = unsafe Layout(cairn__shard_load__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__ShardLoad.self)
        shard = unsafe c.pointee.shard
        rate = unsafe c.pointee.rate
        drive = unsafe c.pointee.drive
        driveRate = unsafe c.pointee.drive_rate
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__shard_load__init, for: "ShardLoad")
        unsafe c.pointee.shard = shard
        unsafe c.pointee.rate = rate
        unsafe c.pointee.drive = drive
        unsafe c.pointee.drive_rate = driveRate
        return unsafe Native(c)
    }
}

package struct NodeGroupStatus: Message {
    package var group: UInt64
    package var role: GroupRole
    package var term: UInt64
    package var leader: UInt64?
    package var commit: UInt64
    package var applied: UInt64
    package var last: UInt64
    /// Whether no membership change is in progress.
    package var isSettled: Bool
    /// At most 64 items.
    package var voters: [NodeName]
    /// At most 64 items.
    package var learners: [NodeName]
    /// The leader's view of the other members. At most 64 items.
    package var members: [GroupMemberStatus]
    /// The index of the log entry at which the replica has halted, because applying it has crashed the
    /// node repeatedly.
    package var haltedAt: UInt64?

    package init(
        group: UInt64, role: GroupRole, term: UInt64, leader: UInt64? = nil, commit: UInt64,
        applied: UInt64, last: UInt64, isSettled: Bool, voters: [NodeName] = [],
        learners: [NodeName] = [], members: [GroupMemberStatus] = [], haltedAt: UInt64? = nil
    ) {
        self.group = group
        self.role = role
        self.term = term
        self.leader = leader
        self.commit = commit
        self.applied = applied
        self.last = last
        self.isSettled = isSettled
        self.voters = voters
        self.learners = learners
        self.members = members
        self.haltedAt = haltedAt
    }

    package static let layout = unsafe Layout(cairn__node_group_status__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__NodeGroupStatus.self)
        group = unsafe c.pointee.group
        role = unsafe try readValue(c.pointee.role.rawValue, "NodeGroupStatus.role")
        term = unsafe c.pointee.term
        leader = unsafe c.pointee.has_leader != 0 ? c.pointee.leader : nil
        commit = unsafe c.pointee.commit
        applied = unsafe c.pointee.applied
        last = unsafe c.pointee.last
        isSettled = unsafe c.pointee.is_settled != 0
        voters = unsafe try readList(
            c.pointee.voters, count: c.pointee.n_voters, max: 64, "NodeGroupStatus.voters"
        ) { item throws(SchemaError) in unsafe try NodeName(Native(item)) }
        learners = unsafe try readList(
            c.pointee.learners, count: c.pointee.n_learners, max: 64, "NodeGroupStatus.learners"
        ) { item throws(SchemaError) in unsafe try NodeName(Native(item)) }
        members = unsafe try readList(
            c.pointee.members, count: c.pointee.n_members, max: 64, "NodeGroupStatus.members"
        ) { item throws(SchemaError) in unsafe try GroupMemberStatus(Native(item)) }
        haltedAt = unsafe c.pointee.has_halted_at != 0 ? c.pointee.halted_at : nil
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__node_group_status__init, for: "NodeGroupStatus")
        unsafe c.pointee.group = group
        unsafe c.pointee.role = Cairn__GroupRole(rawValue: role.rawValue)
        unsafe c.pointee.term = term
        if let leader {
            unsafe c.pointee.has_leader = 1
            unsafe c.pointee.leader = leader
        }
        unsafe c.pointee.commit = commit
        unsafe c.pointee.applied = applied
        unsafe c.pointee.last = last
        unsafe c.pointee.is_settled = isSettled ? 1 : 0
        unsafe (c.pointee.voters, c.pointee.n_voters) = try arena.list(
            voters, max: 64, "NodeGroupStatus.voters"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__NodeName.self)
        }
        unsafe (c.pointee.learners, c.pointee.n_learners) = try arena.list(
            learners, max: 64, "NodeGroupStatus.learners"
        ) { item throws(SchemaError) in unsafe try item.fill(arena).bound(to: Cairn__NodeName.self)
        }
        unsafe (c.pointee.members, c.pointee.n_members) = try arena.list(
            members, max: 64, "NodeGroupStatus.members"
        ) { item throws(SchemaError) in
            unsafe try item.fill(arena).bound(to: Cairn__GroupMemberStatus.self)
        }
        if let haltedAt {
            unsafe c.pointee.has_halted_at = 1
            unsafe c.pointee.halted_at = haltedAt
        }
        return unsafe Native(c)
    }
}

package struct GroupMemberStatus: Message {
    package var node: UInt64
    /// The last index that is durable on the member.
    package var match: UInt64
    package var isHeard: Bool

    package init(node: UInt64, match: UInt64, isHeard: Bool) {
        self.node = node
        self.match = match
        self.isHeard = isHeard
    }

    package static let layout = unsafe Layout(cairn__group_member_status__init)

    package init(_ native: Native) throws(SchemaError) {
        let c = unsafe native.bound(to: Cairn__GroupMemberStatus.self)
        node = unsafe c.pointee.node
        match = unsafe c.pointee.match
        isHeard = unsafe c.pointee.is_heard != 0
    }

    package func fill(_ arena: Arena) throws(SchemaError) -> Native {
        let c = unsafe try arena.make(cairn__group_member_status__init, for: "GroupMemberStatus")
        unsafe c.pointee.node = node
        unsafe c.pointee.match = match
        unsafe c.pointee.is_heard = isHeard ? 1 : 0
        return unsafe Native(c)
    }
}
