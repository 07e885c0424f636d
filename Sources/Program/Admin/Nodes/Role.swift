package import Schema

/// A role of a node, as it is written on the command line.
package enum Role: String, CaseIterable, Sendable {
    case metadata, storage, gateway
}

extension NodeRoles {
    var list: [Role] {
        zip(Role.allCases, [metadata, storage, gateway]).filter(\.1).map(\.0)
    }

    /// The roles, formatted for display.
    var text: String {
        list.count == Role.allCases.count ? "all" : list.map(\.rawValue).joined(separator: ",")
    }

    package init(_ roles: [Role]) {
        self.init(
            metadata: roles.contains(.metadata), storage: roles.contains(.storage),
            gateway: roles.contains(.gateway))
    }
}
