internal import Identity

/// The documents that describe the service (RFC 7644, section 4).
struct Discovery {
    let base: String

    func document(at names: [String]) -> Value? {
        let all: [Value]
        switch names.first {
        case "ServiceProviderConfig" where names.count == 1: return configuration
        case "ResourceTypes": all = ResourceType.all.map(definition)
        case "Schemas": all = ResourceType.all.map(schema)
        default: return nil
        }
        return names.count == 1
            ? .page(all, total: all.count) : all.first { $0["id"]?.text == names[1] }
    }

    private var configuration: Value {
        header("ServiceProviderConfig", at: "ServiceProviderConfig").merging([
            "patch": ["supported": true],
            "filter": ["supported": true, "maxResults": .integer(Provisioner.pageCountMax)],
            "bulk": [
                "supported": false, "maxOperations": .integer(0), "maxPayloadSize": .integer(0),
            ],
            "changePassword": ["supported": false], "sort": ["supported": false],
            "etag": ["supported": false],
            "authenticationSchemes": [
                [
                    "type": "oauthbearertoken", "name": "Bearer token",
                    "description": "The token from `cairn admin sso scim-token create`.",
                ]
            ],
        ])
    }

    private func definition(of type: ResourceType) -> Value {
        header("ResourceType", at: "ResourceTypes/\(type.name)").merging([
            "id": .string(type.name), "name": .string(type.name), "endpoint": "/\(type.endpoint)",
            "schema": .string(type.schema),
        ])
    }

    private func schema(of type: ResourceType) -> Value {
        header("Schema", at: "Schemas/\(type.schema)").merging([
            "id": .string(type.schema), "name": .string(type.name),
            "attributes": .list(type.attributes.map(\.definition)),
        ])
    }

    private func header(_ kind: String, at path: String) -> Value {
        [
            "schemas": [.string(Namespace.core + kind)],
            "meta": ["resourceType": .string(kind), "location": "\(base)/\(path)"],
        ]
    }
}
