internal import Replication
package import Schema
internal import Synchronization

/// Connects the requests of `cairn admin` to the node's mailer, which starts after the node.
package final class MailAccess: Sendable {
    package typealias Service = @Sendable (ClientMail) async throws -> String

    private let service = Mutex<Service?>(nil)

    package func setService(_ service: @escaping Service) { self.service.withLock { $0 = service } }

    func answer(_ request: ClientMail) async -> ClientAnswerBody {
        guard let service = service.withLock({ $0 }) else {
            return .refused(.notDone(.notNow, "the node is starting", retryAfter: .seconds(1)))
        }
        do { return .done(ClientDone(answer: Array(try await service(request).utf8))) } catch {
            // A client mustn't repeat the request, or a mail server's refusal would be retried.
            return .refused(.notDone(.refused, String("\(error)".prefix(250))))
        }
    }
}
