package import World

/// Message connections over any stream network, real or simulated.
package final class FramedNetwork: MessageNetwork {
    typealias Accept = @Sendable (any MessageConnection) -> (any ConnectionHandler)?
    typealias Refused = @Sendable (Endpoint, NetworkError) -> Void

    private let streams: any StreamNetwork

    package init(over streams: any StreamNetwork) {
        self.streams = streams
    }

    package func connect(
        to endpoint: Endpoint, expecting expected: PeerName?, settings: ConnectionSettings,
        on lane: any Lane, handler: any ConnectionHandler
    ) -> any MessageConnection {
        let link = FramedConnection(
            remote: endpoint, settings: settings, lane: lane, origin: .asked(handler))
        link.use(
            streams.connect(
                to: endpoint, expecting: expected, settings: settings.streamWithCapacity, on: lane,
                handler: link))
        return link
    }

    package func listen(
        at endpoint: Endpoint, settings: ConnectionSettings, on lane: any Lane,
        accept: @escaping @Sendable (any MessageConnection) -> (any ConnectionHandler)?,
        refused: @escaping @Sendable (Endpoint, NetworkError) -> Void
    ) throws(NetworkError) -> any Listener {
        try streams.listen(
            at: endpoint, settings: settings.streamWithCapacity, on: lane,
            accept: { stream in
                let link = FramedConnection(
                    remote: stream.remote, settings: settings, lane: lane,
                    origin: .accepted(accept: accept, refused: refused))
                link.use(stream)
                link.streamOpened(stream)
                return link
            }, refused: refused)
    }
}

extension ConnectionSettings {
    /// Stream settings whose empty send buffer can hold any message of an allowed size.
    fileprivate var streamWithCapacity: StreamSettings {
        var stream = stream
        stream.byteCountUnsentMax = max(
            stream.byteCountUnsentMax,
            FrameDecoder.preface.count + FrameDecoder.byteCountHeader + byteCountMessageMax)
        return stream
    }
}
