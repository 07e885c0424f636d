internal import Backup
internal import Cluster
internal import CommandLine
internal import Control
internal import JSON
internal import Office
internal import Schema

/// The advice of `status` by subject, and the mistakes of a new installation.
struct Checkup {
    enum Subject: String, CaseIterable {
        case address, certificate, proxy, clock, previews, office, mail, backups, disk, cluster
    }

    struct Finding {
        enum State: String {
            case ok
            /// Something is off or untested, perhaps on purpose.
            case note
            case problem
        }

        let subject: Subject
        let state: State
        let text: String

        init(_ subject: Subject, _ state: State, _ text: String) {
            (self.subject, self.state, self.text) = (subject, state, text)
        }
    }

    private var findings: [Finding] = []

    init(_ look: ClusterStatus) async throws {
        let settings = try await look.source.settings()
        let cluster = try await look.source.cluster().cluster.description
        findings = await PublicAddressCheck(settings, cluster: cluster).run()
        add(.certificate, look.nodeAdvice { $0 == "certificate" })
        add(.clock, look.nodeAdvice { $0 == "clock" }, else: "no node reports a wrong clock")
        checkPreviews(look)
        await checkOffice(settings)
        checkMail(look, settings)
        if look.backups?.state == .off {
            add(
                .backups, ["none are scheduled; see `cairn admin backup schedule set --help`"],
                as: .note)
        } else {
            let summary = look.backups?.summary.dropFirst("Backups: ".count)
            add(.backups, look.backupAdvice, else: summary.map { String($0) })
        }
        add(
            .disk, look.nodeAdvice { $0 == "disk" } + look.forecastAdvice,
            else: "there is enough space")
        let shown = Set(findings.map(\.text))
        add(
            .cluster, look.advice.filter { !shown.contains($0) },
            as: look.isHealthy ? .note : .problem,
            else: look.isHealthy ? "healthy" : nil)
    }

    private mutating func add(
        _ subject: Subject, _ texts: [String], as state: Finding.State = .problem,
        else fine: String? = nil
    ) {
        findings += texts.map { Finding(subject, state, $0) }
        if let fine, !findings.contains(where: { $0.subject == subject }) {
            findings.append(Finding(subject, .ok, fine))
        }
    }

    /// `status` names a missing program only once a file waits for it.
    private mutating func checkPreviews(_ look: ClusterStatus) {
        let jobs = look.jobs.filter { [.thumbnail, .text, .ocr].contains($0.kind) }
        for job in jobs {
            add(.previews, job.advice)
            guard job.advice.isEmpty else { continue }
            add(.previews, job.obstacles.map { "\(job.kind) jobs are limited; \($0)" }, as: .note)
        }
        add(.previews, [], else: jobs.isEmpty ? nil : "the sandbox and the renderers work")
    }

    private mutating func checkOffice(_ settings: SettingsAnswer) async {
        guard let server = OfficeServer(settings) else {
            let text = "office files have only a preview; see `cairn admin office set`"
            return add(.office, [text], as: .note)
        }
        do {
            let (summary, isComplete) = try await server.test()
            add(.office, [summary], as: isComplete ? .ok : .note)
        } catch { add(.office, [error.description]) }
    }

    private mutating func checkMail(_ look: ClusterStatus, _ settings: SettingsAnswer) {
        guard settings.sendsMail else {
            let text =
                "none is sent, so users get no invitations or notices; see `cairn admin mail set`"
            return add(.mail, [text], as: .note)
        }
        add(.mail, look.jobs.filter { $0.kind == .mail }.flatMap(\.advice))
        let server = settings[.mailServer]
        add(
            .mail, ["it goes to \(server); try that with `cairn admin mail test ADDRESS`"],
            as: .note)
    }

    /// Each subject has a finding, so that a skipped check doesn't look like a passed one.
    private var sorted: [Finding] {
        Subject.allCases.flatMap { (subject: Subject) -> [Finding] in
            let found = findings.filter { $0.subject == subject }
            return found.isEmpty ? [Finding(subject, .note, "not checked")] : found
        }
    }

    var hasProblem: Bool { findings.contains { $0.state == .problem } }

    var text: String {
        var table = Table(["check", "result", "details"])
        for finding in sorted {
            let state = finding.state.rawValue
            table.add([
                finding.subject.rawValue, finding.state == .problem ? state.uppercased() : state,
                finding.text,
            ])
        }
        return table.text
    }

    var json: JSONValue.Content {
        array(
            sorted.map {
                object([
                    ("check", .string($0.subject.rawValue)), ("result", .string($0.state.rawValue)),
                    ("details", .string($0.text)),
                ])
            })
    }
}
