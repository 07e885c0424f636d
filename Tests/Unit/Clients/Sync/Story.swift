import Reconcile
import Sync
import SyncDevices
import Testing
import VirtualWorld
import World

/// Two devices and a model server, for tests that play one sequence of events.
///
/// A tree maps paths to texts. A folder's path ends in a slash, and is listed only if the folder is
/// empty. A symbolic link's text is `-> target`.
final class Story {
    typealias Tree = [String: String]

    let world: SyncWorld
    var a: Device { world.devices[0] }
    var b: Device { world.devices[1] }
    var server: ModelServer { world.model! }
    /// Says which variant of a story has failed.
    var variant = ""
    private(set) var hasFailed = false

    /// Begins with the tree synced to both devices.
    init(_ tree: Tree = [:], seed: UInt64 = 1, configure: (Device) -> Void = { _ in }) {
        world = SyncWorld(Simulator(seed: seed), names: ["A", "B"])
        world.logsCalls = environment("SYNC_CALLS") != nil
        world.devices.forEach(configure)
        for (path, text) in tree.sorted(by: { $0.key < $1.key }) {
            if path.hasSuffix("/") {
                a.user.makeFolder(String(path.dropLast()))
            } else {
                a.user.write(path, text)
            }
        }
        wait(3)
        sync(a, b)
        wait(3)
        world.note("the story begins")
    }

    deinit {
        world.end()
        world.simulator.end()
    }

    func wait(_ seconds: Double) { world.simulator.run(for: .seconds(seconds)) }

    /// Runs a job to its end. The result is nil if the process was killed.
    @discardableResult
    func run(_ device: Device, _ job: Device.Job = .once, after commands: SyncCommand...)
        -> SyncStatus?
    {
        device.start(job, after: commands)
        wait(for: device) { !device.isRunning }
        return device.status
    }

    func sync(_ devices: Device...) {
        for device in devices { run(device) }
    }

    func watch(_ devices: Device...) {
        for device in devices { device.start(.watch) }
        wait(3)
    }

    @discardableResult
    func settle(_ device: Device, after commands: SyncCommand...) -> SyncStatus? {
        device.settle(after: commands)
        wait(for: device) { device.status != nil || !device.isRunning }
        return device.status
    }

    /// Acts once, just before the device's next call that begins with one of the prefixes.
    func before(_ prefixes: String..., on device: Device, _ action: @escaping () -> Void) {
        device.beforeCall = { [unowned device] call in
            guard prefixes.contains(where: call.hasPrefix) else { return }
            device.beforeCall = nil
            action()
        }
    }

    /// Runs two rounds, A first, and checks the invariants and that a third round changes nothing.
    func converge(to expected: Tree? = nil, at location: SourceLocation = #_sourceLocation) {
        for device in world.devices { device.kill() }
        sync(a, b, a, b)
        world.checkConverged()
        let changeCount = a.changeCount + b.changeCount
        sync(a, b)
        if let expected { expect(a, has: expected, at: location) }
        check(a.changeCount + b.changeCount == changeCount, "a further run changed items", location)
        check(a.status?.isUpToDate == true && b.status?.isUpToDate == true, "not synced", location)
    }

    func expect(_ device: Device, has tree: Tree, at location: SourceLocation = #_sourceLocation) {
        expect(device.snapshot.tree, tree, at: location)
    }

    func expect<Value: Equatable>(
        _ actual: Value, _ expected: Value, at location: SourceLocation = #_sourceLocation
    ) {
        check(actual == expected, "found \(actual) instead of \(expected)", location)
    }

    /// Records the story's first failure, with its history.
    func check(
        _ condition: Bool, _ text: @autoclosure () -> String,
        _ location: SourceLocation = #_sourceLocation
    ) {
        guard !condition || world.flaw != nil, !hasFailed else { return }
        hasFailed = true
        let history = world.history.drop { !$0.hasSuffix("the story begins") }
        let shown = (history.isEmpty ? world.history[...] : history).suffix(
            world.logsCalls ? 999 : 60)
        Issue.record(
            "\(variant) \(world.flaw ?? text())\n\(shown.joined(separator: "\n"))",
            sourceLocation: location)
    }

    private func wait(for device: Device, until isDone: () -> Bool) {
        var pause = 0.01
        while !isDone(), pause < 600 {
            wait(pause)
            pause *= 1.3
        }
        guard !isDone() else { return }
        world.fail(2, "the engine of \(device.name) hangs")
        device.kill()
    }
}

/// The name of a conflicted copy that was made on the first day of a simulation.
func copy(_ name: String, of device: String, _ suffix: String = "") -> String {
    "\(name) (conflicted copy, \(device), 2026-01-01)\(suffix)"
}

extension FolderSnapshot {
    var tree: Story.Tree {
        var tree = Story.Tree()
        for (path, entry) in self {
            let text = String(decoding: entry.bytes, as: UTF8.self)
            switch entry.kind {
            case .file: tree[path] = text
            case .symlink: tree[path] = "-> \(text)"
            case .folder:
                if !keys.contains(where: { $0.hasPrefix(path + "/") }) { tree[path + "/"] = "" }
            }
        }
        return tree
    }
}
