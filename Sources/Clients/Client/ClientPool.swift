internal import Platform

/// A pool of connections for concurrent transfers, each on its own thread.
package actor ClientPool {
    package nonisolated let progress = HTTPConnection.ByteCounters()
    package nonisolated let connectionCount: Int
    nonisolated let isUploadOnly: Bool
    nonisolated let isLoggedIn: Bool
    nonisolated let nodes: DirectNodes
    private var free: [Worker] = []
    private var waiting: [CheckedContinuation<Worker, Never>] = []

    /// Without `refreshesGateways`, creating the pool doesn't use the network.
    package init(_ login: Login, connectionCount: Int, refreshesGateways: Bool = true) throws {
        self.connectionCount = connectionCount
        isUploadOnly = login.link?.isUploadOnly == true
        isLoggedIn = login.link == nil
        nodes = DirectNodes(login)
        for number in 0..<connectionCount {
            let client = try APIClient(login, progress: progress)
            if number == 0, refreshesGateways { client.refreshGateways() }
            let loop = try EventLoop(name: "transfer-\(number)", mayBlock: true)
            free.append(Worker(client, on: loop))
        }
    }

    package func run<Result: Sendable>(
        _ work: @escaping @Sendable (APIClient) throws -> Result
    ) async rethrows -> Result {
        let worker = await take()
        defer { give(worker) }
        return try await worker.run(work)
    }

    private func take() async -> Worker {
        await withCheckedContinuation { continuation in
            guard let worker = free.popLast() else { return waiting.append(continuation) }
            continuation.resume(returning: worker)
        }
    }

    private func give(_ worker: Worker) {
        if waiting.isEmpty {
            free.append(worker)
        } else {
            waiting.removeFirst().resume(returning: worker)
        }
    }

    private actor Worker {
        private let client: APIClient
        private let loop: EventLoop

        nonisolated var unownedExecutor: UnownedSerialExecutor {
            unsafe loop.asUnownedSerialExecutor()
        }

        init(_ client: APIClient, on loop: EventLoop) {
            self.client = client
            self.loop = loop
        }

        func run<Result: Sendable>(
            _ work: @Sendable (APIClient) throws -> Result
        ) rethrows -> Result { try work(client) }
    }
}
