internal import Control
internal import JSON
internal import Outbound
internal import Platform
package import Schema
internal import XML

/// An office editor that speaks WOPI, as the cluster's settings name it.
package struct OfficeServer: Equatable, Sendable {
    /// A reason why the editor can't be used, and what to do about it.
    package struct Problem: Error, CustomStringConvertible {
        package let description: String
    }

    private static let timeout = Duration.seconds(5)

    package let url: String
    /// Where the editor reaches the cluster.
    package let callback: String

    init(url: WebOrigin, callback: WebOrigin) {
        (self.url, self.callback) = (url.description, callback.description)
    }

    /// Returns nil if no editor is set.
    package init?(_ settings: SettingsAnswer) {
        guard let url = WebOrigin(settings[.officeURL]),
            let callback = WebOrigin(settings[.officeCallbackURL])
                ?? WebOrigin(settings[.clusterURL])
        else { return nil }
        self.init(url: url, callback: callback)
    }

    /// Asks the editor which files it opens, and at which addresses.
    func discover() async throws(Problem) -> Discovery {
        let address = url + "/hosting/discovery"
        let response: HTTPPost.Response
        do { response = try await httpGet(address, headers: [], timeout: Self.timeout) } catch {
            throw Problem(
                description: "\(url) doesn't answer (\(error)); check that the editor runs, and "
                    + "that the nodes can reach it")
        }
        guard response.status == 200, let discovery = Discovery(response.body, at: url) else {
            throw Problem(
                description:
                    "\(address) answers with status \(response.status), but not with a list "
                    + "of formats; check the address, and that the editor has WOPI turned on")
        }
        return discovery
    }

    /// Tests both directions. `isComplete` is false if the editor can't be asked to call back.
    package func test() async throws(Problem) -> (summary: String, isComplete: Bool) {
        let count = try await discover().editable.count
        let body = JSONValue(
            .object([JSONMember("callbackUrl", JSONValue(.string(callback + "/health/live")))]))
        // Only Collabora has this address, since version 24.04.
        let response = try? await HTTPPost(
            url + "/hosting/wopiAccessCheck", headers: ["Content-Type: application/json"],
            body: Array(body.text.utf8), timeout: Self.timeout * 3
        ).send()
        let limits = JSONLimits(byteCountMax: 4_096, depthMax: 2)
        let answer = response.flatMap { try? JSONValue(parsing: $0.body, limits: limits) }
        guard let status = answer?["status"]?.string else {
            return (
                "\(url) edits \(count) formats; open a document to see whether it reaches \(callback)",
                false
            )
        }
        guard status.lowercased().hasSuffix("ok") else {
            throw Problem(
                description:
                    "the editor can't reach \(callback) (\(status.filter(\.isLetter).prefix(40))); "
                    + "allow that host in the editor, or give another one with `cairn admin office "
                    + "set --callback-url`")
        }
        return ("\(url) edits \(count) formats, and reaches \(callback)", true)
    }
}

/// The addresses at which an editor opens files.
package struct Discovery: Sendable {
    /// The addresses by action, and then by extension.
    private var actions: [String: [String: String]] = [:]

    /// Only the paths are taken from the document. So tokens go to the editor's address and nowhere
    /// else, even if the editor doesn't know under which name a proxy serves it.
    package init?(_ bytes: [UInt8], at origin: String) {
        let limits = XMLLimits(depthMax: 8, nodeCountMax: 50_000)
        guard let root = try? XMLElement(parsing: bytes, limits: limits),
            root.name.local == "wopi-discovery"
        else { return nil }
        for action in root.children.flatMap(\.children).flatMap(\.children) {
            guard let name = action.attribute(XMLName("name")),
                let suffix = action.attribute(XMLName("ext"))?.lowercased(), !suffix.isEmpty,
                let source = action.attribute(XMLName("urlsrc")),
                case let parts = source.split(separator: "/", maxSplits: 2), parts.count == 3
            else { continue }
            // Optional parameters have the form `<name=PLACEHOLDER&>`.
            let path = parts[2].prefix { $0 != "<" }
            let separator =
                path.last == "?" || path.last == "&" ? "" : path.contains("?") ? "&" : "?"
            actions[name, default: [:]][suffix] = "\(origin)/\(path)\(separator)"
        }
        if editable.isEmpty, viewable.isEmpty { return nil }
    }

    package var editable: [String] { (actions["edit"] ?? [:]).keys.sorted() }

    package var viewable: [String] {
        (actions["view"] ?? [:]).keys.filter { actions["edit"]?[$0] == nil }.sorted()
    }

    /// The address that opens a file. It ends where another parameter can follow.
    package func address(for name: String, mayEdit: Bool, isEmpty: Bool) -> String? {
        let suffix = name.split(separator: ".").dropFirst().last?.lowercased() ?? ""
        let order = mayEdit ? (isEmpty ? ["editnew"] : []) + ["edit", "view"] : ["view", "edit"]
        return order.compactMap { actions[$0]?[suffix] }.first
    }
}
