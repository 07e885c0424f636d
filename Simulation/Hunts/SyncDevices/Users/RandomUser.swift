internal import Reconcile
internal import Sync
internal import VirtualWorld

/// A user who works at random, on so few names that the devices' changes collide.
final class RandomUser {
    private let device: Device
    private let plan: HuntPlan
    private var random: SeededGenerator
    /// The remaining steps of a save that takes several.
    private var steps: [() -> Void] = []
    private var files: [User.OpenFile] = []
    private var lineCount = 0
    /// The folder in which the user works, with a final slash. Nil while the user is away.
    var home: String?

    private var user: User { device.user }

    init(at device: Device, plan: HuntPlan) {
        self.device = device
        self.plan = plan
        random = device.world.simulator.draws(for: "user of \(device.name)")
    }

    func act() {
        guard home != nil, device.disk.isMounted else { return }
        if !steps.isEmpty { return steps.removeFirst()() }
        switch plan.actions.randomElement(using: &random)! {
        case .create: user.write(newPath(), bytes: newContent())
        case .edit: edit()
        case .saveByRename: save(keepingBackup: false)
        case .saveWithBackup: save(keepingBackup: true)
        case .append: append()
        case .slowSave: saveSlowly()
        case .delete: if let item = pick() { user.delete(item.path) }
        case .move: if let item = pick() { user.move(item.path, to: newPath()) }
        case .swap: if let one = pick(), let other = pick() { user.swap(one.path, other.path) }
        case .makeFolder: user.makeFolder(newPath())
        case .makeLink: user.makeLink(newPath(), to: "../\(newLine())")
        case .setMode: setMode()
        case .touch: if let file = pick(.file) { user.touch(file.path, offset: .seconds(-100)) }
        case .copyFromOtherDevice: copyFromOtherDevice()
        case .litter: if let folder = pick(.folder) { user.write(folder.path + "/.DS_Store", "") }
        }
    }

    /// Edits the file that a call of the engine is about to displace. Returns whether there is one.
    func editFile(displacedBy call: String) -> Bool {
        guard let home, call.hasPrefix("exchange") || call.hasPrefix("rename") else { return false }
        let files = device.disk.inode(at: home)?.descendants.filter(isEditable) ?? []
        let found = files.first {
            $0.kind == .file
                && (call.hasSuffix(" and \($0.path)")
                    || call.hasPrefix("rename \($0.path) to .cairn/"))
        }
        guard let found else { return false }
        user.write(found.path, bytes: edited(found.bytes))
        return true
    }

    /// Completes the current save, and closes all files.
    func finish() {
        while !steps.isEmpty { steps.removeFirst()() }
        for file in files { file.close() }
        files = []
    }

    private func edit() {
        guard let file = pick(.file) else { return }
        // The engine trusts the time of a large file that it has just placed or moved.
        let mayKeepTime = file.bytes.count < device.settings.trustedByteCountMin
        let stealth: User.Stealth =
            plan.has(.silentWrites) && random.chance(0.3)
            ? .sendsNoEvent : random.chance(0.2) && mayKeepTime ? .keepsModificationTime : .none
        user.write(file.path, bytes: edited(file.bytes), stealth)
    }

    private func save(keepingBackup: Bool) {
        guard let file = pick(.file) else { return }
        let (path, bytes, user) = (file.path, edited(file.bytes), user)
        if keepingBackup {
            user.move(path, to: path + "~")
            steps = [{ user.write(path, bytes: bytes) }, { user.delete(path + "~") }]
        } else {
            user.write(path + ".tmp", bytes: bytes)
            steps = [{ user.move(path + ".tmp", to: path) }]
        }
        if random.chance(0.5) { while !steps.isEmpty { steps.removeFirst()() } }
    }

    /// The new content has only new lines, since the old ones are gone as soon as the save begins.
    private func saveSlowly() {
        guard let inode = pick(.file), inode.writerCount == 0, let file = user.open(inode.path)
        else { return }
        file.beginSave(newContent())
        steps =
            Array(repeating: {}, count: Int.random(in: 0...2, using: &random)) + [{ file.close() }]
    }

    private func append() {
        if files.isEmpty || random.chance(0.2) {
            if let file = pick(.file).flatMap({ user.open($0.path) }) { files.append(file) }
            if random.chance(0.5) { return }
        }
        guard let index = files.indices.randomElement(using: &random) else { return }
        files[index].append(newLine() + "\n")
        if random.chance(0.4) { files.remove(at: index).close() }
    }

    private func setMode() {
        guard let item = pick() else { return }
        let modes: [UInt16] =
            item.kind == .folder ? [0o755, 0o700, 0o555] : [0o644, 0o755, 0o600, 0o444]
        user.setMode(item.path, modes.randomElement(using: &random)!)
    }

    private func copyFromOtherDevice() {
        let other = device.world.devices.randomElement(using: &random)!
        let files = other.disk.top.descendants.filter {
            $0.kind == .file && $0.isVisible && $0.path.hasPrefix(home!) && $0.writerCount == 0
                && $0.path != ".cairnignore"
                // A copy under the temporary name of this device's move would be a real conflict.
                && (plan.sharing == .together || !$0.path.contains("(moving "))
        }
        guard let file = files.randomElement(using: &random) else { return }
        user.write(file.path, bytes: file.bytes)
    }

    private func pick(_ kind: SyncItem.Kind? = nil) -> Inode? {
        device.disk.inode(at: home!)?.descendants
            .filter { isEditable($0) && (kind == nil || $0.kind == kind) }
            .randomElement(using: &random)
    }

    private func isEditable(_ item: Inode) -> Bool {
        item.isVisible && item.path != ".cairnignore" && !device.world.isDisposable(item.path)
    }

    private func newPath() -> String {
        var folder = home!
        if plan.has(.shares), random.chance(0.5) { folder = SyncWorld.teamPath + "/" }
        if random.chance(0.5), let parent = pick(.folder) { folder = parent.path + "/" }
        if random.chance(0.15) { folder += plan.names.randomElement(using: &random)! + "/" }
        return folder + plan.names.randomElement(using: &random)!
    }

    /// All new lines have one length, so an edit may keep the size of its file.
    private func newLine() -> String {
        lineCount += 1
        return device.name + String(1000 + lineCount).dropFirst()
    }

    /// Filler lines begin with a dot. They keep the edited lines of a text apart, so that it merges.
    private func newContent() -> [UInt8] {
        guard !random.chance(0.05) else { return [] }
        let name = newLine()
        guard random.chance(0.35) else {
            return Array(
                "\(name)\n.\(name)a\n\(newLine())\n.\(name)b\n\(newLine())\n.\(name)c\n".utf8)
        }
        let filler = (0..<Int.random(in: 0...12, using: &random)).map { _ in
            ".\(String(random.next(), radix: 16))\(String(random.next(), radix: 16))\n"
        }
        return Array("\0\(name)\n\(filler.joined())\(newLine())\n".utf8)
    }

    /// A binary file changes at both ends, so a read that straddles the edit gives unknown content.
    private func edited(_ bytes: [UInt8]) -> [UInt8] {
        var lines = Ledger.lines(of: bytes).map { String(decoding: $0, as: UTF8.self) }
        let editable = lines.indices.filter { !lines[$0].hasPrefix(".") }
        guard let index = editable.randomElement(using: &random), !random.chance(0.1) else {
            return newContent()
        }
        if bytes.first == 0 {
            lines[0] = "\0" + newLine()
            lines[lines.count - 1] = newLine()
        }
        if random.chance(0.3) {
            lines.insert(newLine(), at: Int.random(in: 1...lines.count, using: &random))
        } else if bytes.first != 0 {
            lines[index] = newLine()
        }
        // Repeated lines make the differences between two texts ambiguous.
        for _ in 0..<2 where bytes.first != 0 && random.chance(0.25) {
            guard let line = lines.filter({ $0.hasPrefix(".") }).randomElement(using: &random)
            else { break }
            lines.insert(line, at: Int.random(in: 1...lines.count, using: &random))
        }
        return Array((lines.joined(separator: "\n") + "\n").utf8)
    }
}
