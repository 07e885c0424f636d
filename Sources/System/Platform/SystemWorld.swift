package import World

/// The system's random number generator: `getrandom`, through the standard library.
package final class SystemRandom: RandomSource {
    package init() {}

    package func next() -> UInt64 {
        var generator = SystemRandomNumberGenerator()
        return generator.next()
    }
}

extension World {
    /// The production world: files below the existing `folder`, and connections that use `tls` if
    /// it is given.
    package static func system(folder: String, tls: TLS?) throws(FileError) -> World {
        World(
            clock: SystemClock.shared, files: try OSFileSystem(root: folder),
            messages: FramedNetwork(over: TCPNetwork(tls: tls)), random: SystemRandom(),
            makeLane: { (name, mayBlock) throws(NetworkError) in
                try EventLoop(name: name, mayBlock: mayBlock)
            })
    }
}
