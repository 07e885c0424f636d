internal import APIModel
internal import Files
internal import Identity

// The handler for the audit log of the cluster and all drives.
extension RESTService {
    static let auditRoutes = [Route(listAuditLog)]

    private func listAuditLog(_ input: API.ListAuditLog, _ call: APICall) async throws
        -> API.ResultPage<API.AuditLogEntry>
    {
        let page = try await files.auditLog(
            user: input.user, owner: input.drive, item: input.item.map(call.item),
            since: input.since, until: input.until, PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { event in
            API.AuditLogEntry {
                ($0.id, $0.time, $0.action) = (event.id, event.time, event.action)
                ($0.user, $0.userName, $0.address) = (
                    "\(event.user)", event.userName, event.address
                )
                ($0.drive, $0.subject) = (event.driveName, event.subject)
                ($0.name, $0.details) = (event.name, event.details)
            }
        }
    }
}
