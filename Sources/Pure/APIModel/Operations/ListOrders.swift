// The sort order of each list operation. Listings of folders and the trash aren't here, because the
// shard sorts and pages them itself.

extension API.Search: ListOperation {
    package static let order = API.ListOrder.items
}

extension API.ListStarred: ListOperation {
    package static let order = API.ListOrder.items
}

extension API.ListSharedTrash: ListOperation {
    package static let order = API.ListOrder.items
}

extension API.ListTeams: ListOperation {
    package static let order = API.ListOrder.fixed(.name, .asc, text: "by name")
}

extension API.ListAllTeams: ListOperation {
    package static let order = API.ListOrder.fixed(.name, .asc, text: "by name")
}

extension API.ListTeamTrash: ListOperation {
    package static let order = API.ListOrder.items
}

extension API.ListTeamAuditTrail: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListSharedWithMe: ListOperation {
    package static let order = API.ListOrder.sortable([.name, .time, .type])
}

extension API.ListRecent: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListVersions: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListSharedByMe: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListAuditTrail: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListLinkLog: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListActivity: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListItemActivity: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListNotifications: ListOperation {
    package static let order = API.ListOrder.newestFirst
}

extension API.ListComments: ListOperation {
    package static let order = API.ListOrder.fixed(.time, .asc, text: "by time, oldest first")
}

extension API.ListUploads: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListRewindItems: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListDevices: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListTokens: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListAccounts: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListGroups: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListDomains: ListOperation {
    package static let order = API.ListOrder.byID
}

extension API.ListAllLinks: ListOperation {
    package static let order = API.ListOrder.fixed(nil, .asc, text: "by account")
}

extension API.Search: PartialList {}
extension API.ListStarred: PartialList {}
extension API.ListRecent: PartialList {}
extension API.ListSharedTrash: PartialList {}
extension API.ListTeams: PartialList {}
extension API.ListAllTeams: PartialList {}
