internal import APIModel
internal import Glibc

// Supervised requests.
//
// 1. A request goes to one gateway after the other. A gateway that can't be reached, or is silent,
//    is tried only once.
// 2. No attempt begins later than `retryTime` after the first failure. So without a network, a
//    request fails within that time and two silences.
extension APIClient {
    private static let retryTime = Duration.milliseconds(1_500)
    private static let gatewayCheckInterval = Duration.seconds(3_600)

    func send(
        _ request: HTTPConnection.Request, to path: String, _ supervision: Supervision
    ) throws -> HTTPConnection.Response {
        var request = request
        var dead: Set<String> = []
        var end: ContinuousClock.Instant?
        for attempt in 1... {
            let gateway = gateways[0]
            request.url = "\(gateway)/api/v1/\(path)"
            request.supervision = supervision
            if gateways.count > 1, let silence = supervision.failoverSilenceMax {
                request.supervision?.silenceMax = silence
            }
            let result = Result { () throws(HTTPConnection.Failure) in
                try connection.send(request)
            }
            switch result {
            case .success(let response)
            where ![429, 502, 503, 504].contains(response.status) || Self.isSameEverywhere(response):
                if response.status < 300 { checkGateways(hasFailedOver: !dead.isEmpty) }
                return try Self.checked(response)
            case .success: break
            case .failure(let error) where error.kind == .interrupted: throw error
            case .failure(let error): if error.kind != .broken { dead.insert(gateway) }
            }
            if attempt == 1 { useKnownGateways() }
            nextGateway()
            end = end ?? .now + Self.retryTime
            guard let end, .now < end, !gateways.allSatisfy(dead.contains) else {
                return try Self.checked(result.get())
            }
            while dead.contains(gateways[0]) { nextGateway() }
            if attempt > gateways.count { usleep(200_000) }
        }
        preconditionFailure("the end of the retry time ends the loop")
    }

    /// Adds the gateways that other connections have learned of.
    private func useKnownGateways() {
        useGateways(gateways + folder.gateways(knownTo: login.gateway).list)
    }

    /// Asks for the cluster's gateways, unless that was done recently.
    private func checkGateways(hasFailedOver: Bool) {
        let isDue = gatewaysChecked.map { $0 + Self.gatewayCheckInterval < .now } ?? true
        guard isDue || hasFailedOver, !isLearning else { return }
        gatewaysChecked = .now
        let before = supervision
        supervision = Supervision(silenceMax: .seconds(1))
        refreshGateways()
        supervision = before
    }
}
