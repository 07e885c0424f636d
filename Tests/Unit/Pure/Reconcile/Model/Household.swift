import RandomDraws
import Reconcile
import World

struct Violation: Error, CustomStringConvertible {
    let description: String
}

/// A server, its devices, and a ledger of what their users did to each content.
struct Household {
    var server = ModelTree()
    var devices: [Device]
    var random = SeededRandom(seed: 1)
    private var written: Set<Int> = []
    /// The contents that a user deleted or overwrote.
    private var erased: Set<Int> = []
    /// The contents that a user moved, alone or with a folder.
    private var moved: Set<Int> = []

    /// All devices start with what `script` creates.
    init(_ script: String, deviceCount: Int = 2) throws {
        devices = ["A", "B", "C"].prefix(deviceCount).map(Device.init)
        try edit(0, script)
        try converge()
    }

    // MARK: Users

    /// Runs commands that are separated by semicolons. See `perform`.
    mutating func edit(_ device: Int, _ script: String) throws {
        for command in script.split(separator: ";") where !perform(device, String(command)) {
            throw Violation(description: "cannot \(command)")
        }
    }

    /// Runs `mkdir PATH`, `write PATH N`, `link PATH N`, `touch PATH N`, `chmod PATH`, `rm PATH` or
    /// `mv PATH PATH`. Returns false if that is impossible.
    @discardableResult
    mutating func perform(_ device: Int, _ command: String) -> Bool {
        let words = command.split(separator: " ").map { $0.replacing("_", with: " ") }.map(
            String.init)
        var disk = devices[device].disk
        defer { devices[device].disk = disk }
        let number = Int(words[words.count - 1]) ?? 0
        guard let id = disk.id(at: words[1]), var item = disk.items[id] else {
            let kinds: [String: SyncItem.Kind] = [
                "mkdir": .folder, "write": .file, "link": .symlink,
            ]
            guard let kind = kinds[words[0]], let place = place(words[1], in: disk),
                disk.put(SyncItem(kind, place.name, in: place.parent, content: number)) != nil
            else { return false }
            if kind != .folder { written.insert(number) }
            return true
        }
        let contents = ([id] + disk.descendants(of: id)).compactMap {
            disk.items[$0]?.content.byteCount
        }
        switch (words[0], item.kind) {
        case ("rm", _):
            erased.formUnion(contents)
            disk.remove(id)
            return true
        case ("mv", _):
            guard let place = place(words[2], in: disk), place != item.place else { return false }
            item.place = place
            guard disk.put(item, as: id) != nil else { return false }
            moved.formUnion(contents)
            return true
        case ("write", .file):
            erased.formUnion(contents)
            written.insert(number)
            item.content.byteCount = number
            item.modified.nanosecondsSince1970 = Int64(number)
        case ("touch", .file): item.modified.nanosecondsSince1970 = Int64(number)
        case ("chmod", .file), ("chmod", .folder): item.mode ^= 0o111
        default: return false
        }
        return disk.put(item, as: id) != nil
    }

    private func place(_ path: String, in disk: ModelTree) -> SyncItem.Place? {
        let names = path.split(separator: "/")
        return disk.id(at: names.dropLast().joined(separator: "/")).map {
            SyncItem.Place(parent: $0, name: String(names[names.count - 1]))
        }
    }

    // MARK: Syncing

    /// Syncs one device while nothing else changes, so no operation may be refused. Operations run
    /// in random order, some fail, and some are still running during the next plan.
    mutating func sync(_ index: Int) throws {
        var device = devices[index]
        defer { devices[index] = device }
        while !device.running.isEmpty { _ = device.run(at: 0, on: &server) }
        device.scan()
        for _ in 0..<1000 {
            device.readFeed(of: server)
            device.plan(limit: random.pick([1, 3, 256, 256]))
            if device.running.isEmpty { return }
            repeat {
                let next = random.below(device.running.count)
                let operation = device.running[next]
                if random.chance(10) {
                    device.abandon(at: next)
                } else if !device.run(at: next, on: &server) {
                    throw Violation(description: "refused: \(operation.action) \(operation.target)")
                }
            } while !device.running.isEmpty && random.chance(80)
            if random.chance(10) { device.restart() }
        }
        throw Violation(description: "device \(device.name) never finishes")
    }

    /// Runs two rounds, and checks that all devices are equal and have nothing left to do.
    mutating func converge() throws {
        for index in Array(devices.indices) + devices.indices { try sync(index) }
        for var device in devices {
            device.readFeed(of: server)
            device.plan()
            guard device.disk.byPath == server.byPath, device.trees.differing.isEmpty else {
                throw Violation(
                    description: "\(device.name) has \(device.disk.listing), the server has "
                        + "\(server.listing); blocked: \(device.blocked)")
            }
        }
        guard !server.listing.contains("(moving") else {
            throw Violation(description: "a temporary name is left: \(server.listing)")
        }
    }

    // MARK: The ledger

    private var contents: [Int] {
        server.items.values.filter { $0.kind != .folder }.map(\.content.byteCount)
    }

    func checkNothingIsLost() throws {
        let lost = written.subtracting(erased).subtracting(contents)
        guard lost.isEmpty else {
            throw Violation(description: "\(lost.sorted()) lost from \(server.listing)")
        }
    }

    /// This holds if each device syncs alone. An old content returns only if somebody moved it.
    func checkNothingReturned() throws {
        guard erased.subtracting(moved).isDisjoint(with: contents),
            Set(contents).count == contents.count
        else { throw Violation(description: "a content returned or doubled: \(server.listing)") }
    }
}
