internal import HTTP

/// The operations of a PATCH request (RFC 7644, section 3.5.2).
struct Patch {
    /// Each operation passes over its attribute's values, on the event loop. This bounds their sum.
    private static let visitedValueCountMax = 1_000_000

    private var operations: [PatchOperation] = []

    init(_ body: Value, of type: ResourceType) throws {
        guard case .list(let items)? = body["Operations"] else {
            throw HTTPError(.invalidSyntax, "a PATCH request needs a list of Operations")
        }
        let root = type.root
        for item in items {
            // Entra ID capitalises the verbs.
            guard let verb = PatchOperation.Verb(rawValue: item["op"]?.text?.lowercased() ?? "")
            else {
                throw HTTPError(.invalidSyntax, "op must be add, replace or remove")
            }
            for (text, value) in try Self.targets(of: item, verb) {
                let path = try FilterParser.path(text, of: type)
                guard let attribute = root.subAttribute(path.name) else { continue }
                let part = path.subName.flatMap(attribute.subAttribute)
                guard part != nil || path.subName == nil else { continue }
                operations.append(
                    PatchOperation(
                        verb: verb, attribute: attribute, filter: path.filter, part: part,
                        value: value))
            }
        }
    }

    /// An operation without a path has an object of paths and values.
    private static func targets(of item: Value, _ verb: PatchOperation.Verb) throws -> [(
        String, Value?
    )] {
        if verb == .add, item["value"] == nil {
            throw HTTPError(.invalidValue, "add needs a value")
        }
        if let path = item["path"]?.text { return [(path, item["value"])] }
        guard verb != .remove, case .object(let members)? = item["value"] else {
            throw HTTPError(.noTarget, "this operation needs a path")
        }
        return members.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
    }

    func applied(to resource: Value) throws -> Value {
        var (resource, visitedCount) = (resource, 0)
        for operation in operations {
            let name = operation.attribute.name
            visitedCount += resource[name]?.items.count ?? 0
            guard visitedCount <= Self.visitedValueCountMax else {
                throw HTTPError(.tooMany, "the request has too many operations; split it")
            }
            resource[name] = try operation.applied(to: resource[name])
            if operation.attribute.isRequired, resource[name] == nil {
                throw HTTPError(.mutability, "\(name) is required, and can't be removed")
            }
        }
        return resource
    }
}

private struct PatchOperation {
    enum Verb: String { case add, replace, remove }

    let verb: Verb
    let attribute: Attribute
    let filter: Filter?
    /// The sub-attribute that the path names.
    let part: Attribute?
    let value: Value?

    func applied(to old: Value?) throws -> Value? {
        guard attribute.isMultiValued else { return try changed(old) }
        let before = old?.items ?? []
        var items =
            try filter == nil && part == nil ? changed(list: before) : changed(matchesIn: before)
        // Only one value is primary, and the new one wins.
        let former = before.first { $0.members["primary"] == true }
        if let new = items.lastIndex(where: { $0.members["primary"] == true && $0 != former }) {
            for index in items.indices where index != new && items[index]["primary"] == true {
                items[index]["primary"] = false
            }
        }
        return items.isEmpty ? nil : .list(items)
    }

    private func changed(list: [Value]) throws -> [Value] {
        guard let named = try value.map(attribute.normalized)?.items else { return [] }
        if verb == .replace { return named }
        // Entra ID names the members to remove in the value, instead of in a filter.
        let values = Set(named.map { $0["value"] })
        return list.filter { !values.contains($0["value"]) } + (verb == .add ? named : [])
    }

    private func changed(matchesIn list: [Value]) throws -> [Value] {
        let filter = filter ?? Filter()
        if verb == .remove || value == nil || list.contains(where: filter.matches) {
            return try list.compactMap { filter.matches($0) ? try changed($0) : $0 }
        }
        // Entra ID sets `emails[type eq "work"].value` even if there is no such address yet.
        var item: Value = [:]
        for term in filter.terms { item[term.path.name] = term.value.map { .string($0) } }
        return try list + [changed(attribute.normalizedItem(item))].compactMap(\.self)
    }

    private func changed(_ old: Value?) throws -> Value? {
        let value = verb == .remove ? nil : value
        if let part {
            var item = old ?? [:]
            item[part.name] = try value.map(part.normalized)
            return item.members.isEmpty ? nil : item
        }
        guard let new = try value.map(attribute.normalizedItem) else { return nil }
        return attribute.kind == .complex ? (old ?? [:]).merging(new) : new
    }
}
