internal import Replication
internal import Schema
internal import Synchronization

/// Connects the requests of `cairn admin` to a service that starts after the node, such as mail.
package final class GatewayAccess<Request: Sendable>: Sendable {
    package typealias Service = @Sendable (Request) async throws -> [UInt8]

    private let service = Mutex<Service?>(nil)

    package func setService(_ service: @escaping Service) { self.service.withLock { $0 = service } }

    func answer(_ request: Request) async -> ClientAnswerBody {
        guard let service = service.withLock({ $0 }) else {
            return .refused(.notDone(.notNow, "the node is starting", retryAfter: .seconds(1)))
        }
        do { return .done(ClientDone(answer: try await service(request))) } catch {
            // A client mustn't repeat the request, or a mail server's refusal would be retried.
            return .refused(.notDone(.refused, String("\(error)".prefix(250))))
        }
    }
}
