internal import KeyValue
internal import VirtualWorld
internal import World

/// Fails calls to the volumes and the chunk index of one disk.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class DiskFaultInjector: @unchecked Sendable {
    enum Target: Equatable {
        case file(VirtualDisk.Call)
        case indexRead, indexWrite, indexFlush

        static let all =
            VirtualDisk.Call.allCases.map(Target.file) + [.indexRead, .indexWrite, .indexFlush]
    }

    /// The kinds of calls that fail with `errorProbability`.
    var targets: [Target] = []
    var errorProbability = 0.0
    /// How often the process ends just before a call. All later calls then fail without effect, until
    /// `isDead` is cleared. This is for callers that run outside of virtual time.
    var deathProbability = 0.0
    var isDead = false
    /// Called before each call.
    var whenCalled: (Target) -> Void = { _ in }
    /// Called with each batch that the index has accepted.
    var whenIndexed: (WriteBatch) -> Void = { _ in }
    private(set) var errorCount = 0
    private let name: String
    private let simulator: Simulator
    private var random: SeededGenerator

    init(for machine: Machine) {
        name = machine.name
        simulator = machine.simulator
        random = simulator.draws(for: "disk errors of \(machine.name)")
        machine.disk.injectedError = { [weak self] in self?.error(of: .file($0)) }
    }

    /// Draws a few kinds of calls, or all of them.
    func drawTargets() -> [Target] {
        let share = random.pick(0.15, 0.4, 1.0)
        return Target.all.filter { _ in random.chance(share) }
    }

    /// Opens the index on `device` with faults.
    func index(on device: InMemoryDisk) -> any Store { FaultyIndex(MemoryStore(on: device), self) }

    fileprivate func error(of target: Target) -> FileError.Kind? {
        whenCalled(target)
        if !isDead, deathProbability > 0, random.chance(deathProbability) {
            simulator.note("the process ends before \(target)")
            isDead = true
        }
        guard !isDead else { return .other(code: 0) }
        guard errorProbability > 0, targets.contains(target), random.chance(errorProbability)
        else { return nil }
        errorCount += 1
        let other: FileError.Kind =
            switch target {
            case .file(.open), .file(.list), .file(.syncFolder): .tooManyOpenFiles
            case .file(.read), .file(.remove), .indexRead: .other(code: 12)
            default: .full
            }
        let kind = random.chance(0.3) ? other : .inputOutput
        let call = if case .file(let call) = target { "\(call)" } else { "\(target)" }
        simulator.note("disk of \(name): \(call) fails: \(kind)")
        return kind
    }
}

private final class FaultyIndex: Store {
    private let store: MemoryStore
    private let injector: DiskFaultInjector

    init(_ store: MemoryStore, _ injector: DiskFaultInjector) {
        self.store = store
        self.injector = injector
    }

    private func failIfInjected(_ target: DiskFaultInjector.Target) throws(StoreError) {
        guard let kind = injector.error(of: target) else { return }
        throw StoreError(kind == .full ? .full : .failed, "simulated: \(kind)")
    }

    var nonblocking: any StoreReader & Sendable { store.nonblocking }

    func write(_ batch: WriteBatch) throws(StoreError) {
        try failIfInjected(.indexWrite)
        try store.write(batch)
        injector.whenIndexed(batch)
    }

    func flush() throws(StoreError) {
        try failIfInjected(.indexFlush)
        try store.flush()
    }

    func read<Result>(_ key: RawSpan, _ body: (RawSpan) -> Result) throws(StoreError) -> Result? {
        try failIfInjected(.indexRead)
        return try store.read(key, body)
    }

    func scan(
        _ range: KeyRange, descending: Bool, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        try failIfInjected(.indexRead)
        try store.scan(range, descending: descending, body)
    }

    func snapshot() -> any StoreSnapshot { store.snapshot() }

    func load(_ fill: (inout any StoreLoader) throws(StoreError) -> Void) throws(StoreError) {
        try store.load(fill)
    }

    func approximateByteCount(of range: KeyRange) throws(StoreError) -> Int {
        try store.approximateByteCount(of: range)
    }
}
