internal import HTTP

/// The attributes that a client has asked for, with `attributes` or `excludedAttributes`.
struct Projection {
    private static let pathCountMax = 100

    private let paths: [AttributePath]
    private let isExclusion: Bool

    init(_ parameters: Value, of type: ResourceType) throws {
        func names(_ key: String) -> [Substring] {
            (parameters[key]?.items ?? []).flatMap { $0.text?.split(separator: ",") ?? [] }
        }
        isExclusion = names("attributes").isEmpty
        let names = names(isExclusion ? "excludedAttributes" : "attributes")
        guard names.count <= Self.pathCountMax else {
            throw HTTPError(.tooMany, "name at most \(Self.pathCountMax) attributes")
        }
        paths = try names.map { try FilterParser.path(String($0), of: type) }
    }

    func includes(_ name: String) -> Bool {
        let named = paths.filter { $0.name == name.lowercased() }
        return isExclusion ? named.allSatisfy { $0.subName != nil } : !named.isEmpty
    }

    func applied(to resource: Value) -> Value {
        var result = resource
        for (name, value) in resource.members where name != "id" && name != "schemas" {
            let parts = Set(paths.filter { $0.name == name.lowercased() }.map(\.subName))
            if !includes(name) {
                result[name] = nil
            } else if !parts.isEmpty, !parts.contains(nil) {
                result[name] = narrowed(value, by: parts)
            }
        }
        return result
    }

    private func narrowed(_ value: Value, by parts: Set<String?>) -> Value {
        switch value {
        case .list(let items): .list(items.map { narrowed($0, by: parts) })
        case .object(let members):
            .object(members.filter { parts.contains($0.key.lowercased()) != isExclusion })
        default: value
        }
    }
}
