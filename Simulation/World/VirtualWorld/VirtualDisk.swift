package import World

/// A disk with a file system on it, which loses data, tears writes, fails, fills up and stalls as
/// configured.
///
/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
package final class VirtualDisk: FileSystem, @unchecked Sendable {
    package var settings: DiskSettings
    /// The number of disk faults of each kind. A run's report adds them up.
    package private(set) var faults: [String: Int] = [:]
    /// Cuts the power of the machine that this disk is in.
    var crash: () -> Void = {}
    /// Called before each call, which fails with the returned error. After `inputOutput`, a write
    /// or sync has taken effect in part, as with direct I/O. After other errors, nothing has changed.
    package var injectedError: ((Call) -> FileError.Kind?)?
    /// An offset at which no file can be read.
    package var badSector: Int?

    package enum Call: CaseIterable, Sendable {
        case open, list, remove, syncFolder, read, write, punch, resize, sync
    }

    private let name: String
    private let simulator: Simulator
    private var random: SeededGenerator
    private var tree = FolderTree()
    private var tricks: [(trick: WriteFault, folder: String)] = []
    /// An action to run during a sync, and how many syncs precede that one.
    private var interruption: (syncCount: Int, action: () -> Void)?

    init(name: String, simulator: Simulator, settings: DiskSettings, random: SeededGenerator) {
        self.name = name
        self.simulator = simulator
        self.settings = settings
        self.random = random
    }

    // MARK: Faults

    func losePower() {
        let time = simulator.now
        // Sometimes a power cut loses all unsynced writes, or none. Both extremes are more common
        // in practice, and expose more bugs, than an even mix would suggest.
        let mood = random.next() % 4
        let choose = { [self] (count: Int) -> Int in
            switch mood {
            case 0: 0
            case 1: count - 1
            default: Int.random(in: 0..<count, using: &random)
            }
        }
        for content in tree.contents { content.losePower(at: time, keeps: choose) }
        tree.losePower(at: time, keeps: choose)
        rot()
    }

    /// Handles the end of the process while the kernel keeps running. The next process sees this
    /// one's writes, synced or not.
    func loseProcess() {
        let time = simulator.now
        for content in tree.contents {
            content.loseProcess(at: time) { Bool.random(using: &random) }
        }
        tree.loseProcess(at: time)
        if tree.files.contains(where: { $0.content.isDirty }) { count("killed before a sync") }
    }

    /// Frees the memory of all files, including those that are still open.
    func discard() {
        for (_, content) in tree.files { content.discard() }
    }

    package func wipe() {
        simulator.note("disk of \(name) is wiped")
        count("wiped")
        tree = FolderTree()
    }

    /// Flips a random bit, with probability `rotProbability`.
    private func rot() {
        guard random.chance(settings.rotProbability) else { return }
        let files = tree.files.filter { !$0.content.bytes.isEmpty }
        guard let (path, content) = files.randomElement(using: &random) else { return }
        let bit = Int.random(in: 0..<(content.bytes.count * 8), using: &random)
        content.flipBit(bit)
        count("rot")
        simulator.note("disk of \(name): bit \(bit) of \(path) flips")
    }

    /// Flips a bit in a file of this folder, preferably in a used part, where it can be noticed.
    package func rot(in folder: String) {
        let files = tree.files.filter {
            (folder == "." || $0.path.hasPrefix(folder + "/")) && !$0.content.bytes.isEmpty
        }
        guard let (path, content) = files.randomElement(using: &random) else { return }
        var bit = 0
        for _ in 0..<64 {
            bit = Int.random(in: 0..<(content.bytes.count * 8), using: &random)
            let sector = bit / 8 / FileContent.sectorSize * FileContent.sectorSize
            let end = min(sector + FileContent.sectorSize, content.bytes.count)
            if content.bytes[sector..<end].contains(where: { $0 != 0 }) { break }
        }
        content.flipBit(bit)
        count("rot")
        simulator.note("disk of \(name): bit \(bit) of \(path) flips")
    }

    /// A way in which a write fails while the disk reports success.
    package enum WriteFault: String, Sendable {
        case loses
        /// The write lands elsewhere in the same file.
        case misdirects
    }

    /// Makes the next write to a file in this folder go wrong.
    package func play(_ trick: WriteFault, in folder: String) {
        tricks.append((trick, folder + "/"))
    }

    /// Returns the offset at which the write lands, or nil if it is lost.
    private func place(_ byteCount: Int, of content: FileContent, path: String, at offset: Int)
        -> Int?
    {
        guard let armed = tricks.firstIndex(where: { path.hasPrefix($0.folder) }) else {
            return offset
        }
        let (trick, _) = tricks.remove(at: armed)
        count("\(trick) a write")
        simulator.note("disk of \(name) \(trick) a write to \(path) at \(offset)")
        let alignment = AlignedBuffer.alignment
        let placeCount = (content.bytes.count - byteCount) / alignment
        guard trick == .misdirects, placeCount > 0 else { return nil }
        return Int.random(in: 0..<placeCount, using: &random) * alignment
    }

    /// A copy of the whole disk, to be restored later.
    package struct Image {
        fileprivate let tree: FolderTree
    }

    package var image: Image { Image(tree: tree.copy(at: simulator.time)) }

    /// The disk is replaced by an older copy of itself. Its machine has to be down.
    package func restore(_ image: Image) {
        simulator.note("disk of \(name) is replaced by an older copy of it")
        count("rolled back")
        tree = image.tree.copy(at: simulator.time)
    }

    /// The bytes of a file. Tests use this and `flipBit` to damage a chosen byte.
    package func content(of path: String) -> [UInt8]? {
        guard case .file(let content) = tree.nodes[path] else { return nil }
        return content.bytes
    }

    package func flipBit(_ bit: Int, of path: String) {
        guard case .file(let content) = tree.nodes[path] else { return }
        content.flipBit(bit)
    }

    /// Replaces a file durably, or removes it if `bytes` is nil. The machine has to be without power.
    package func setContent(of path: String, to bytes: [UInt8]?) {
        let time = simulator.now
        if let bytes {
            tree.add(.file(FileContent(bytes, time: time)), at: path, time: time)
        } else {
            tree.remove(path, time: time)
        }
        tree.sync(FolderTree.folder(of: path), from: time, to: time)
        tree.settle(at: time)
    }

    /// The paths of all files, sorted. Unlike `list`, this takes no time and never fails.
    package var paths: [String] { tree.files.map(\.path) }

    package var byteCountUsed: Int {
        tree.nodes.values.reduce(0) { sum, node in
            guard case .file(let content) = node else { return sum }
            return sum + content.byteCountUsed
        }
    }

    // MARK: FileSystem

    package func open(_ path: String, _ mode: OpenMode) throws(FileError) -> any File {
        try failIfInjected(.open, path)
        pass(settings.callDuration)
        switch (tree.nodes[path], mode.existence) {
        case (.folder, _):
            throw error(.isFolder, "open", path)
        case (.file, .mustBeNew):
            throw error(.exists, "open", path)
        case (nil, .mustExist):
            throw error(.notFound, "open", path)
        case (.file(let content), _):
            return VirtualFile(content: content, path: path, mode: mode, disk: self)
        case (nil, _):
            try requireFolder(FolderTree.folder(of: path), for: "open", path)
            let content = FileContent()
            tree.add(.file(content), at: path, time: simulator.time)
            return VirtualFile(content: content, path: path, mode: mode, disk: self)
        }
    }

    package func makeFolder(_ path: String) throws(FileError) {
        pass(settings.callDuration)
        guard tree.nodes[path] == nil else { throw error(.exists, "make folder", path) }
        try requireFolder(FolderTree.folder(of: path), for: "make folder", path)
        tree.add(.folder, at: path, time: simulator.time)
    }

    package func list(_ folder: String) throws(FileError) -> [String] {
        try failIfInjected(.list, folder)
        pass(settings.callDuration)
        try requireFolder(folder, for: "list", folder)
        return tree.names(in: folder)
    }

    package func rename(_ source: String, to target: String) throws(FileError) {
        pass(settings.callDuration)
        guard tree.nodes[source] != nil else { throw error(.notFound, "rename", source) }
        if case .folder = tree.nodes[target] { throw error(.isFolder, "rename", target) }
        try requireFolder(FolderTree.folder(of: target), for: "rename", target)
        tree.rename(source, to: target, time: simulator.time)
    }

    package func remove(_ path: String) throws(FileError) {
        try failIfInjected(.remove, path)
        pass(settings.callDuration)
        guard let node = tree.nodes[path] else { throw error(.notFound, "remove", path) }
        if case .folder = node, !tree.names(in: path).isEmpty {
            throw error(.folderNotEmpty, "remove", path)
        }
        tree.remove(path, time: simulator.time)
    }

    package func syncFolder(_ path: String) throws(FileError) {
        try failIfInjected(.syncFolder, path)
        try requireFolder(path, for: "sync", path)
        tree.settle(at: simulator.now)
        let beganAt = simulator.time
        passSync()
        tree.sync(path, from: beganAt, to: simulator.time + settings.lieDuration)
    }

    package func byteCountFree() throws(FileError) -> Int {
        max(0, settings.byteCountMax - byteCountUsed)
    }

    // MARK: Files

    fileprivate func read(
        _ content: FileContent, path: String, into buffer: AlignedBuffer, at offset: Int
    )
        throws(FileError)
    {
        try failIfInjected(.read, path)
        pass(settings.callDuration)
        guard !happens(settings.readErrorProbability, "read error") else {
            throw error(.inputOutput, "read", path)
        }
        let end = min(content.bytes.count, offset + buffer.byteCountFree)
        guard offset < end else { return }
        if let badSector, offset..<end ~= badSector { throw error(.inputOutput, "read", path) }
        let taken = unsafe buffer.append(content.bytes[offset..<end].span.bytes)
        pass(bytes: taken)
    }

    fileprivate func write(
        _ bytes: [UInt8], to content: FileContent, path: String, at offset: Int
    ) throws(FileError) {
        mayCrash()
        pass(settings.callDuration)
        guard !happens(settings.writeErrorProbability, "write error") else {
            throw error(.inputOutput, "write", path)
        }
        try requireRoom(for: offset + bytes.count, in: content, "write", path)
        if let kind = injectedError?(.write) {
            if kind == .inputOutput {
                let sectorCount = Int.random(
                    in: 0...bytes.count / FileContent.sectorSize, using: &random)
                let part = Array(bytes.prefix(sectorCount * FileContent.sectorSize))
                content.write(part, at: offset, time: simulator.time)
            }
            throw error(kind, "write", path)
        }
        if let place = place(bytes.count, of: content, path: path, at: offset) {
            content.write(bytes, at: place, time: simulator.time)
        }
        pass(bytes: bytes.count)
    }

    fileprivate func punchHole(
        _ range: Range<Int>, in content: FileContent, path: String
    ) throws(FileError) {
        try failIfInjected(.punch, path)
        mayCrash()
        pass(settings.callDuration)
        guard !happens(settings.writeErrorProbability, "write error") else {
            throw error(.inputOutput, "punch a hole into", path)
        }
        content.punchHole(range, time: simulator.time)
    }

    fileprivate func setByteCount(
        _ byteCount: Int, of content: FileContent, path: String, operation: String
    ) throws(FileError) {
        try failIfInjected(.resize, path)
        pass(settings.callDuration)
        try requireRoom(for: byteCount, in: content, operation, path)
        content.setByteCount(byteCount, time: simulator.time)
    }

    fileprivate func sync(_ content: FileContent, path: String) throws(FileError) {
        let injected = injectedError?(.sync)
        mayCrash()
        content.settle(at: simulator.now)
        let beganAt = simulator.time
        passSync()
        if let injected {
            if injected == .inputOutput {
                let keepsAll = random.chance(0.5)
                content.failSync(at: beganAt) {
                    keepsAll ? $0 - 1 : Int.random(in: 0..<$0, using: &random)
                }
                content.dropUnwritten()
            }
            throw error(injected, "sync", path)
        }
        guard !happens(settings.syncErrorProbability, "sync error") else {
            content.failSync(at: beganAt) { Int.random(in: 0..<$0, using: &random) }
            throw error(.inputOutput, "sync", path)
        }
        content.sync(from: beganAt, to: simulator.time + settings.lieDuration)
    }

    // MARK: Time and random faults

    private func pass(_ range: ClosedRange<Duration>) {
        simulator.runningLane?.pass(random.duration(in: range))
    }

    private func pass(bytes byteCount: Int) {
        simulator.runningLane?.pass(
            .nanoseconds(byteCount * 1_000_000_000 / settings.bytesPerSecond))
    }

    private func passSync() {
        meetInterruption()
        let isStalling = simulator.time < settings.stallsUntil
        guard isStalling || happens(settings.stallProbability, "stall") else {
            return pass(settings.syncDuration)
        }
        simulator.runningLane?.stall(random.duration(in: settings.stallDuration))
    }

    private func mayCrash() {
        if happens(settings.crashProbability, "crash") { scheduleSoon { [crash] in crash() } }
    }

    /// Runs `action` during a sync, after `syncCount` other syncs. Nil cancels it.
    package func interrupt(afterSyncs syncCount: Int = 0, _ action: (() -> Void)?) {
        interruption = action.map { (syncCount, $0) }
    }

    private func meetInterruption() {
        guard let (syncCount, action) = interruption else { return }
        interruption = syncCount > 0 ? (syncCount - 1, action) : nil
        if syncCount == 0 { scheduleSoon(action) }
    }

    /// Schedules `action` during the next operation or right after it.
    private func scheduleSoon(_ action: @escaping () -> Void) {
        let delay = random.duration(in: .zero...settings.syncDuration.upperBound)
        simulator.schedule(after: delay, action)
    }

    private func happens(_ probability: Double, _ fault: String) -> Bool {
        guard probability > 0, random.chance(probability) else { return false }
        count(fault)
        simulator.note("disk of \(name): \(fault)")
        return true
    }

    private func count(_ fault: String) {
        faults[fault, default: 0] += 1
    }

    // MARK: Errors

    private func failIfInjected(_ call: Call, _ path: String) throws(FileError) {
        if let kind = injectedError?(call) { throw error(kind, "\(call)", path) }
    }

    private func requireFolder(_ folder: String, for operation: String, _ path: String)
        throws(FileError)
    {
        switch tree.nodes[folder] {
        case .folder: return
        case .file: throw error(.notFolder, operation, path)
        case nil: throw error(.notFound, operation, path)
        }
    }

    private func requireRoom(
        for byteCount: Int, in content: FileContent, _ operation: String, _ path: String
    ) throws(FileError) {
        let growth = byteCount - content.bytes.count
        if growth > 0, byteCountUsed + growth > settings.byteCountMax {
            count("full disk")
            throw error(.full, operation, path)
        }
    }

    private func error(_ kind: FileError.Kind, _ operation: String, _ path: String) -> FileError {
        FileError(kind: kind, operation: operation, path: path, reason: "simulated: \(kind)")
    }
}

/// `@unchecked Sendable` because the simulation runs on one thread (see `Simulator`).
private final class VirtualFile: File, @unchecked Sendable {
    private let content: FileContent
    private let path: String
    private let mode: OpenMode
    private let disk: VirtualDisk

    init(content: FileContent, path: String, mode: OpenMode, disk: VirtualDisk) {
        self.content = content
        self.path = path
        self.mode = mode
        self.disk = disk
    }

    func preallocate(byteCount: Int) throws(FileError) {
        guard byteCount > content.bytes.count else { return }
        try disk.setByteCount(byteCount, of: content, path: path, operation: "preallocate")
    }

    func punchHole(_ range: Range<Int>) throws(FileError) {
        try disk.punchHole(range, in: content, path: path)
    }

    func write(_ buffers: [AlignedBuffer], at offset: Int) throws(FileError) {
        precondition(!mode.isReadOnly, "\(path) was opened for reading")
        var bytes: [UInt8] = []
        for buffer in buffers {
            requireAlignment(buffer.byteCount)
            buffer.withBytes { span in
                unsafe span.withUnsafeBytes { unsafe bytes.append(contentsOf: $0) }
            }
        }
        requireAlignment(offset)
        try disk.write(bytes, to: content, path: path, at: offset)
    }

    func read(into buffer: AlignedBuffer, at offset: Int) throws(FileError) {
        requireAlignment(offset)
        try disk.read(content, path: path, into: buffer, at: offset)
    }

    func syncData() throws(FileError) {
        try disk.sync(content, path: path)
    }

    func byteCount() throws(FileError) -> Int {
        content.bytes.count
    }

    func truncate(byteCount: Int) throws(FileError) {
        try disk.setByteCount(byteCount, of: content, path: path, operation: "truncate")
    }

    private func requireAlignment(_ number: Int) {
        precondition(
            !mode.isDirect || number % AlignedBuffer.alignment == 0,
            "direct I/O requires whole pages")
    }
}
