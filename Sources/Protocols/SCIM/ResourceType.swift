internal import HTTP
internal import Identity
internal import World

/// Users or groups: their attributes, and how these map to a `DirectoryEntry`.
struct ResourceType: Sendable {
    let name: String
    let kind: DirectoryEntry.Kind
    /// The first attribute is the unique name.
    let attributes: [Attribute]

    static let all = [user, group]

    private static let user = ResourceType(
        name: "User", kind: .user,
        attributes: [
            Attribute(name: "userName", isRequired: true, isUnique: true),
            Attribute(name: "active", kind: .boolean),
            Attribute(name: "displayName"),
            Attribute(
                name: "name", kind: .complex,
                subAttributes: ["formatted", "givenName", "familyName"].map { Attribute(name: $0) }),
            Attribute(
                name: "emails", kind: .complex, isMultiValued: true,
                subAttributes: [
                    Attribute(name: "value"), Attribute(name: "type"),
                    Attribute(name: "primary", kind: .boolean),
                ]),
        ])

    private static let group = ResourceType(
        name: "Group", kind: .group,
        attributes: [
            Attribute(name: "displayName", isRequired: true, isUnique: true),
            Attribute(
                name: "members", kind: .complex, isMultiValued: true,
                subAttributes: [
                    Attribute(name: "value"), Attribute(name: "$ref", kind: .reference),
                ]),
        ])

    private static let storedNames = ["displayName", "name", "emails"]
    /// Removing `active` doesn't change the account's status. The status is stored under this name,
    /// and `active` stays absent while it holds.
    private static let unstatedStatus = "unstatedStatus"

    var endpoint: String { name + "s" }
    var schema: String { Namespace.core + name }
    var uniqueName: String { attributes[0].name }

    /// Users and groups are numbered separately. A nested group mustn't be taken for a user.
    private var idPrefix: String { kind == .group ? "group-" : "" }

    /// A malformed id becomes 0, which no entry has.
    func number(ofID id: String) -> UInt64 {
        id.hasPrefix(idPrefix) ? UInt64(id.dropFirst(idPrefix.count)) ?? 0 : 0
    }

    /// The whole resource as one attribute, with everything that a client can set.
    var root: Attribute {
        Attribute(
            name: name, kind: .complex, subAttributes: attributes + [Attribute(name: "externalId")])
    }

    /// The entry as a resource. `base` is the URL of the service.
    func resource(_ entry: DirectoryEntry, at base: String) throws -> Value {
        var resource = try details(of: entry)
        let id = "\(idPrefix)\(entry.id ?? 0)"
        resource["schemas"] = [.string(schema)]
        resource["id"] = .string(id)
        resource["externalId"] = entry.externalID.map { .string($0) }
        resource[uniqueName] = .string(entry.name)
        resource["meta"] = ["resourceType": .string(name), "location": "\(base)/\(endpoint)/\(id)"]
        resource["meta"]?["created"] = entry.created.map { .string($0.text) }
        switch kind {
        case .user:
            let status = Value.boolean(entry.isActive)
            resource["active"] = resource[Self.unstatedStatus] == status ? nil : status
            resource[Self.unstatedStatus] = nil
        case .group:
            resource["members"] = .list(
                entry.members.sorted().map { ["value": "\($0)", "$ref": "\(base)/Users/\($0)"] })
        }
        return resource
    }

    private func details(of entry: DirectoryEntry) throws -> Value {
        if let stored = entry.attributes { return try Value(parsing: stored) }
        var details: Value = [:]
        details["displayName"] = entry.displayName.map { .string($0) }
        details["emails"] = entry.email.map {
            [["value": .string($0), "type": "work", "primary": true]]
        }
        return details
    }

    /// Gives an entry the attributes of a client's resource.
    func assign(_ value: Value, to entry: inout DirectoryEntry, isPatched: Bool = false) throws {
        let resource = try root.normalized(value)
        guard let name = resource[uniqueName]?.text?.nonEmpty else {
            throw HTTPError(.invalidValue, "\(uniqueName) is required")
        }
        entry.name = name
        entry.externalID = resource["externalId"]?.text?.nonEmpty
        entry.members = Set(try (resource["members"]?.items ?? []).map(Self.id(ofMember:)))
        guard kind == .user else { return }
        if let active = resource["active"] { entry.isActive = active == true }
        var details = Value.object(resource.members.filter { Self.storedNames.contains($0.key) })
        // An address that an administrator has reassigned mustn't make a deactivation fail.
        let former = try self.details(of: entry)
        if Self.storedNames.contains(where: { details[$0] != former[$0] }) {
            let emails = resource["emails"]?.items ?? []
            entry.email =
                (emails.first { $0["primary"] == true } ?? emails.first)?["value"]?.text?.nonEmpty
            entry.displayName = Self.displayName(of: resource)
        }
        if isPatched, resource["active"] == nil {
            details[Self.unstatedStatus] = .boolean(entry.isActive)
        }
        entry.attributes = details.bytes
    }

    private static func displayName(of user: Value) -> String? {
        let parts = ["givenName", "familyName"].compactMap { user["name"]?[$0]?.text?.nonEmpty }
        return [
            user["displayName"]?.text, user["name"]?["formatted"]?.text,
            parts.joined(separator: " "),
        ]
        .compactMap { $0?.nonEmpty }.first
    }

    private static func id(ofMember member: Value) throws -> UInt64 {
        guard let id = UInt64(member["value"]?.text ?? "") else {
            throw HTTPError(
                .invalidValue, "a member's value must be the id of a user; groups can't be nested")
        }
        return id
    }
}

extension String {
    fileprivate var nonEmpty: String? { isEmpty ? nil : self }
}
