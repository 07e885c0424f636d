internal import Coding
internal import Control
package import Files
package import Identity
internal import Platform
internal import Schema
internal import Synchronization
package import World

/// Opens files in the office editor, and recognizes the editor when it asks for them.
///
/// An access token is a signature of `URLSigner`, for one file and one editor. So it gives no right of
/// its own, and ends with its user's login, with its link, or when the editor is replaced or turned off.
package final class Office: Sendable {
    private typealias Lookup = (
        server: OfficeServer, begun: Instant, task: Task<Discovery?, Never>
    )

    /// For this long, all requests share one answer of the editor, or its silence.
    private static let discoveryTime = Duration.seconds(10)
    private static let unavailable = ServiceError(
        .conflict, "office_unavailable",
        "the office editor isn't available; try again later, or download the file")

    private let files: Files
    private let lookup = Mutex<Lookup?>(nil)

    package init(_ files: Files) { self.files = files }

    private func server() async throws -> OfficeServer? {
        OfficeServer(try await files.authenticator.settings())
    }

    /// Nil while the editor is off or down.
    package func discovery() async throws -> Discovery? {
        guard let server = try await server() else { return nil }
        return await discovery(of: server)
    }

    private func discovery(of server: OfficeServer) async -> Discovery? {
        let now = files.clock.now()
        let task = lookup.withLock { last in
            if let last, last.server == server, now - last.begun < Self.discoveryTime {
                return last.task
            }
            // The request's timeout ends the task. `doctor` reports why it has failed.
            let task = Task { try? await server.discover() }
            last = (server, now, task)
            return task
        }
        return await task.value
    }

    /// `credentials` are those from which `admit` has made the caller.
    package func open(_ id: ItemID, for caller: Caller, presenting credentials: Credentials)
        async throws -> (url: String, token: String, expires: WallTime)
    {
        let item = try await files.item(id, for: caller)
        // The editor's download could use the link up, and then its edits couldn't be saved.
        guard caller.link?.hasDownloadLimit != true else {
            throw ServiceError(
                .forbidden, "forbidden", "a link with a download limit can't open the editor")
        }
        guard let server = try await server(), let discovery = await discovery(of: server) else {
            throw Self.unavailable
        }
        guard let file = item.file,
            let address = discovery.address(
                for: item.name, mayEdit: item.isEditable(by: caller), isEmpty: file.byteCount == 0)
        else {
            throw ServiceError(.invalid, "not_editable", "the office editor can't open this format")
        }
        let expires =
            files.authenticator.date.nanosecondsSince1970 + URLSigner.longLifetime.nanoseconds
        let token = try await files.authenticator.signer(
            for: caller, presenting: credentials, lifetime: URLSigner.longLifetime
        ).signature(method: "WOPI", target: target(id))
        return (
            address + "WOPISrc=" + percentEncoded("\(server.callback)/wopi/files/\(id)"), token,
            WallTime(nanosecondsSince1970: expires)
        )
    }

    /// The credentials that an access token stands for. They still have to pass `admit`.
    package func credentials(token: String, for id: ItemID, from address: String) async throws
        -> Credentials
    {
        try await files.authenticator.credentials(
            signature: token, method: "WOPI", target: target(id), from: address,
            lifetime: URLSigner.longLifetime)
    }

    /// What a token signs. It has the time at which the editor was set, so that setting the same
    /// editor again later revives no token.
    private func target(_ id: ItemID) async throws -> String {
        let row = try await files.authenticator.settings().settings
            .first { $0.name == Setting.officeURL.name }?.row
        return "\(row?.value.text ?? "") \(row?.set ?? 0) \(id)"
    }
}

extension Item {
    package func isEditable(by caller: Caller) -> Bool {
        details?.role ?? .viewer >= .editor && !caller.isReadOnly && trashed == nil
    }
}
