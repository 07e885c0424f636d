package import APIModel
internal import Administration
internal import Coding
internal import HTTP
package import Identity
internal import Mail
internal import Office

// Handlers for administrators. `Administration` runs most of their operations.
extension RESTService {
    static let administrationRoutes =
        [
            Route(getClusterStatus), Route(getJobStatus), Route(relayAdminRequest),
            Route(createBackupKey), Route(scheduleBackups), Route(stopBackups),
        ]
        + (Administration.operations + Mailer.operations + Office.operations).map { route($0) }

    private static func route<Operation: AdminOperation>(_: Operation.Type) -> Route {
        Route { service in
            { (input: Operation, call) in
                try await service.administration.perform(
                    input, for: call.caller, at: call.origin.url)
            }
        }
    }

    private func getClusterStatus(_: API.GetClusterStatus, _: APICall) async throws
        -> API.FreeFormObject
    {
        API.FreeFormObject(try await node.clusterStatus())
    }

    private func getJobStatus(_: API.GetJobStatus, _: APICall) async throws -> API.FreeFormObject {
        API.FreeFormObject(await node.backgroundStatus())
    }

    private func createBackupKey(_: API.CreateBackupKey, _: APICall) async throws -> API.BackupKey {
        let key = try node.backups.drawKey()
        return API.BackupKey { $0.key = key }
    }

    private func scheduleBackups(_ input: API.ScheduleBackups, _ call: APICall) async throws {
        try await node.backups.schedule(input, for: call.caller)
    }

    private func stopBackups(_: API.StopBackups, _ call: APICall) async throws {
        try await node.backups.schedule(nil, for: call.caller)
    }

    private func relayAdminRequest(_ input: API.RelayAdminRequest, _ call: APICall) async throws
        -> API.RelayedAnswer
    {
        try call.caller.requireAdministrator()
        var output = API.RelayedAnswer { $0.authority = Base64.encode(node.authority) }
        guard let request = input.request else { return output }
        // A check of a large shard takes minutes.
        call.releaseRequestSlot()
        output.answer = Base64.encode(
            try await node.relay(
                Base64.decode(request) ?? [], input.node, call.caller, call.origin.url))
        return output
    }
}

/// Sets up the backups that the cluster makes by itself.
package protocol BackupSetup: Sendable {
    func drawKey() throws -> String
    /// Nil stops the backups.
    func schedule(_ archive: API.ScheduleBackups?, for caller: Caller) async throws
}

extension AccountID {
    /// A path parameter that isn't a number becomes 0, which no account has.
    init(parameter: String) { self.init(rawValue: UInt64(parameter) ?? 0) }
}
