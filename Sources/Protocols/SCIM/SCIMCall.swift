internal import HTTP
internal import Identity

/// One authenticated request.
struct SCIMCall {
    /// A page of groups ends early once it has this many members.
    private static let listedMemberCountMax = 20_000

    let provisioner: Provisioner
    /// The URL of the service.
    let base: String
    let query: Value
    let body: [UInt8]

    func respond(to method: String, at names: [String]) async throws -> Response {
        guard names.count <= 2 else { throw HTTPError.noResource }
        if let document = Discovery(base: base).document(at: names) {
            guard method == "GET" else { throw HTTPError.wrongMethod(allowed: "GET") }
            return Response(scim: document)
        }
        if method == "POST", names == [".search"] {
            return try await search(ResourceType.all, Value(parsing: body))
        }
        guard let type = ResourceType.all.first(where: { $0.endpoint == names.first }) else {
            throw HTTPError.noResource
        }
        switch (method, names.dropFirst().first) {
        case ("GET", nil): return try await search([type], query)
        case ("POST", nil): return try await create(type)
        case (_, nil): throw HTTPError.wrongMethod(allowed: "GET, POST")
        case ("POST", ".search"): return try await search([type], Value(parsing: body))
        case (_, let id?): return try await respond(to: method, type, type.number(ofID: id))
        }
    }

    private func respond(to method: String, _ type: ResourceType, _ id: UInt64) async throws
        -> Response
    {
        let projection = try Projection(query, of: type)
        switch method {
        case "GET": break
        case "PUT":
            let resource = try Value(parsing: body)
            try await provisioner.update(type.kind, id) { try type.assign(resource, to: &$0) }
        case "PATCH":
            let patch = try Patch(Value(parsing: body), of: type)
            try await provisioner.update(type.kind, id) {
                try type.assign(
                    patch.applied(to: type.resource($0, at: base)), to: &$0, isPatched: true)
            }
            // Providers add members one by one, and don't want the whole list each time.
            if type.kind == .group, query["attributes"] == nil { return Response(status: 204) }
        case "DELETE":
            try await provisioner.remove(type.kind, id)
            return Response(status: 204)
        default: throw HTTPError.wrongMethod(allowed: "GET, PUT, PATCH, DELETE")
        }
        let entry = try await provisioner.entry(type.kind, id)
        let resource = try await resource(entry, type, withMembers: projection.includes("members"))
        return Response(scim: projection.applied(to: resource))
    }

    private func create(_ type: ResourceType) async throws -> Response {
        let projection = try Projection(query, of: type)
        var entry = DirectoryEntry(type.kind)
        try type.assign(Value(parsing: body), to: &entry)
        entry = try await provisioner.entry(type.kind, provisioner.create(entry))
        let resource = try await resource(entry, type, withMembers: true)
        var response = Response(scim: projection.applied(to: resource), status: 201)
        response.headers.append(HeaderField("Location", resource["meta"]?["location"]?.text ?? ""))
        return response
    }

    private func resource(_ entry: DirectoryEntry, _ type: ResourceType, withMembers: Bool)
        async throws -> Value
    {
        try type.resource(withMembers ? await provisioner.withMembers(entry) : entry, at: base)
    }

    // MARK: Lists

    private func search(_ types: [ResourceType], _ parameters: Value) async throws -> Response {
        let start = max(1, try Self.integer("startIndex", in: parameters) ?? 1)
        let count = min(
            max(0, try Self.integer("count", in: parameters) ?? .max), Provisioner.pageCountMax)
        var (resources, total, memberCount) = ([] as [Value], 0, 0)
        for type in types {
            let projection = try Projection(parameters, of: type)
            let page = try await entries(
                type, matching: parameters["filter"]?.text, skipping: max(0, start - 1 - total),
                limit: count - resources.count)
            total += page.total
            for entry in page.entries where memberCount < Self.listedMemberCountMax {
                let resource = try await resource(
                    entry, type, withMembers: projection.includes("members"))
                memberCount += resource["members"]?.items.count ?? 0
                resources.append(projection.applied(to: resource))
            }
        }
        return Response(scim: .page(resources, total: total, start: start))
    }

    private func entries(
        _ type: ResourceType, matching text: String?, skipping skipCount: Int, limit: Int
    )
        async throws -> (entries: [DirectoryEntry], total: Int)
    {
        guard let text else {
            return try await provisioner.list(type.kind, .all, skipping: skipCount, limit: limit)
        }
        let filter = try FilterParser.filter(text, of: type)
        guard
            let entry = try await provisioner.list(type.kind, Self.selection(filter, type)).entries
                .first,
            try await filter.matches(resource(entry, type, withMembers: filter.terms.count > 1))
        else { return ([], 0) }
        return (skipCount == 0 && limit > 0 ? [entry] : [], 1)
    }

    /// A filter must compare a unique attribute, so at most one entry matches.
    private static func selection(_ filter: Filter, _ type: ResourceType) throws
        -> Provisioner.Selection
    {
        for case (let path, let value?) in filter.terms {
            switch path.name {
            case "id": return .id(type.number(ofID: value))
            case "externalid": return .externalID(value)
            case type.uniqueName.lowercased(): return .name(value)
            default: continue
            }
        }
        throw HTTPError(.invalidFilter, "filter by \(type.uniqueName), externalId or id")
    }

    private static func integer(_ name: String, in parameters: Value) throws -> Int? {
        guard let value = parameters[name] else { return nil }
        guard let number = Int(value.text ?? "") else {
            throw HTTPError(.invalidValue, "\(name) must be an integer")
        }
        return number
    }
}
