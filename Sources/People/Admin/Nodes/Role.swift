package import Schema

/// What a node does for its cluster, as it is written on the command line.
package enum Role: String, CaseIterable, Sendable {
    case metadata, storage, gateway
}

extension NodeRoles {
    var list: [Role] {
        zip(Role.allCases, [metadata, storage, gateway]).filter(\.1).map(\.0)
    }

    /// The roles as displayed to people.
    var text: String {
        list.count == Role.allCases.count ? "all" : list.map(\.rawValue).joined(separator: ",")
    }

    package init(_ roles: [Role]) {
        self.init(
            metadata: roles.contains(.metadata), storage: roles.contains(.storage),
            gateway: roles.contains(.gateway))
    }
}
