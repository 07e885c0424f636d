internal import Schema
internal import Synchronization

/// Connects the requests of `cairn admin` to a service that starts after the node, such as
/// `Administration`.
final class GatewayAccess<Request: Sendable>: Sendable {
    typealias Service = @Sendable (Request) async throws -> [UInt8]

    private let service = Mutex<Service?>(nil)

    func setService(_ service: @escaping Service) { self.service.withLock { $0 = service } }

    func answer(_ request: Request) async -> ClientAnswerBody {
        guard let service = service.withLock({ $0 }) else {
            return .refused(.notDone(.notNow, "the node is starting", retryAfter: .seconds(1)))
        }
        do { return .done(ClientDone(answer: try await service(request))) } catch let failure
            as Failure
        {
            return .refused(failure)
        } catch {
            let text = "\(error)".unicodeScalars.filter { $0 != "\0" }
            // A client mustn't repeat the request, or an outside service's refusal would be retried.
            return .refused(.notDone(.refused, String(text.prefix(250))))
        }
    }
}
