import Crypto
import Encryption
import VirtualWorld
import World

/// A machine whose process can die before any call to its disk.
final class Host {
    private let machine: Machine
    private let salts: VirtualRandom
    private var callCountLeft = Int.max

    init(seed: UInt64 = 0) {
        machine = Machine(name: "a", simulator: Simulator(seed: seed))
        salts = VirtualRandom(SeededGenerator(seed: seed))
        machine.boot { _ in }
        disk.injectedError = { [weak self] _ in
            guard let self else { return nil }
            // The disk orders writes and syncs by their times.
            machine.simulator.run(for: .nanoseconds(1))
            callCountLeft -= 1
            return callCountLeft < 0 ? .other(code: 0) : nil
        }
    }

    var disk: VirtualDisk { machine.disk }

    /// The first of `keys` is the current one.
    func files(
        _ keys: [DataKey] = [key(0)], mayBePlain: Bool = false, keepsSpareHeaders: Bool = false
    ) -> EncryptedFileSystem {
        let keys = DataKeys(current: keys[0], older: Array(keys.dropFirst()))
        return EncryptedFileSystem(
            disk, keys: keys, random: salts,
            spareHeaders: keepsSpareHeaders ? .maintained { _, _ in } : .ignored
        ) { _ in mayBePlain }
    }

    /// Runs `body` for at most `callCount` calls to the disk. Returns whether it has finished.
    func run(callCount: Int, _ body: () throws -> Void) throws -> Bool {
        callCountLeft = callCount
        defer { callCountLeft = .max }
        do { try body() } catch let error where callCountLeft >= 0 { throw error } catch {
            return false
        }
        return true
    }

    func restart(cuttingPower: Bool = true) {
        machine.simulator.run(for: .nanoseconds(1))
        if cuttingPower { machine.crash() } else { machine.kill() }
        machine.boot { _ in }
    }
}

/// Calls `play` with more and more calls before the crash, until it returns true. Each crash is
/// played with several seeds, which choose what the disk keeps.
func atEveryStep(seedCount: Int = 8, _ play: (Host, _ callCount: Int) throws -> Bool) rethrows {
    for callCount in 0... {
        let finished = try (0..<seedCount).map {
            try play(Host(seed: UInt64(callCount * seedCount + $0)), callCount)
        }
        if !finished.contains(false) { return }
    }
}

func key(_ number: UInt8) -> DataKey {
    let bytes = (0..<32).map { $0 + number }
    return DataKey(SecretBytes(copying: RawSpan(_elements: bytes.span)))
}

/// Readable bytes without zeros. Texts with different numbers differ.
func text(_ byteCount: Int, _ number: Int = 0) -> [UInt8] {
    var bytes = Array("secret \(number) ".utf8)
    while bytes.count < byteCount { bytes += bytes }
    return Array(bytes.prefix(byteCount))
}

func zeros(_ byteCount: Int) -> [UInt8] { [UInt8](repeating: 0, count: byteCount) }

func buffer(_ bytes: [UInt8]) -> AlignedBuffer {
    let buffer = AlignedBuffer(capacity: (bytes.count / 4096 + 1) * 4096)
    _ = buffer.append(RawSpan(_elements: bytes.span))
    return buffer
}

func errorKind(of body: () throws -> Void) -> FileError.Kind? {
    do { try body() } catch { return (error as? FileError)?.kind }
    return nil
}

extension File {
    func read(_ byteCount: Int, at offset: Int) throws -> [UInt8] {
        let buffer = AlignedBuffer(capacity: (byteCount / 4096 + 1) * 4096)
        try buffer.withCapacityLimit(byteCount) { try read(into: buffer, at: offset) }
        return unsafe [UInt8](buffer.storage)
    }
}

extension FileSystem {
    /// Creates a file durably.
    func put(_ bytes: [UInt8], in path: String) throws {
        let file = try open(path, OpenMode(.mustBeNew))
        try file.write([buffer(bytes)], at: 0)
        try file.syncData()
        try syncFolder(path.lastIndex(of: "/").map { String(path[..<$0]) } ?? ".")
    }

    func content(of path: String) throws -> [UInt8] {
        let file = try open(path, OpenMode(.mustExist, isReadOnly: true))
        return try file.read(file.byteCount() + 1, at: 0)
    }
}
