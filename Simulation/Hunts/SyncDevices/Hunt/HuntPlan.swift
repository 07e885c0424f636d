internal import Sync
internal import VirtualWorld

/// What a seed draws: how the users share the folder, what they do, and which faults are on.
package struct HuntPlan: CustomStringConvertible {
    package enum Sharing: CaseIterable, Sendable {
        /// Everybody works everywhere.
        case together
        /// One user works in each phase.
        case inTurns
        /// Each user works in a folder of their own.
        case apart
    }

    package enum Action: CaseIterable, Sendable {
        case create, edit, saveByRename, saveWithBackup, append, delete, move, swap
        case makeFolder, makeLink, setMode, touch, copyFromOtherDevice, litter, slowSave
    }

    package enum Fault: CaseIterable, Sendable {
        case racingUsers, kills, powerCuts
        case noBirthTimes, noExchange, coarseTimes, wrongClocks, unicodeNames
        case silentWrites, overflows, fewWatches
        case diskErrors, unreadableItems, fullDisk, unmounts
        case lostState, restoredDevices
        case pauses, exclusions, ignoreRules, massDeletions, rejoinCommands, leavingFolders, git
        case offline, lostMessages, slowNetwork, smallPages, smallBatches, smallChunks
        case fullQuota, lostRights, truncatedFeed, droppedVersions, rewinds
        case trustedFiles
        /// The devices belong to several people, whose rights change. With `shares`, they also sync
        /// a team drive.
        case people, shares

        /// After these faults, deleted items may return and conflicted copies may appear.
        static let rejoins: [Fault] = [
            .lostState, .restoredDevices, .rewinds, .rejoinCommands, .exclusions, .ignoreRules,
            .leavingFolders,
        ]
        /// With these faults, the engine undoes changes that its user may not make.
        static let refusals: [Fault] = [.lostRights, .people, .shares]
    }

    package var sharing: Sharing
    package var actions: [Action]
    package var faults: [Fault]
    /// For each device, whether it watches instead of running once.
    package var watches: [Bool]
    package var phaseCount: Int
    package var stepCount: Int
    /// The longest pause between two steps.
    package var pauseMax = Duration.seconds(3)
    /// How long watching devices get to catch up without being asked. With nil, they are restarted.
    package var quietTime: Duration? = .seconds(100)
    /// The number of files that a user creates at once, to outrun the feed of a real server.
    package var burstCount = 0

    package init(seed: UInt64) {
        var random = SeededGenerator(seed: seed, for: "sync plan")
        sharing = [.together, .together, .inTurns, .apart].randomElement(using: &random)!
        actions = [.create, .edit] + Action.allCases.filter { _ in random.chance(0.6) }
        let rate = [0, 0.1, 0.1, 0.25, 0.5].randomElement(using: &random)!
        faults = Fault.allCases.filter {
            random.chance(
                [.racingUsers, .kills, .powerCuts, .smallChunks, .people, .shares].contains($0)
                    ? 0.4 : rate)
        }
        if sharing != .together {
            faults.removeAll { (Fault.rejoins + Fault.refusals + [.unicodeNames]).contains($0) }
        }
        // A clock that jumps makes an open file look as if it had rested.
        if faults.contains(.wrongClocks) { actions.removeAll { $0 == .slowSave } }
        // A rejoin could bring the rules back, and a rewind could strand a folder outside.
        if [.lostState, .restoredDevices, .rewinds, .rejoinCommands].contains(
            where: faults.contains)
        {
            faults.removeAll { $0 == .ignoreRules || $0 == .leavingFolders }
        }
        if faults.contains(.massDeletions) { quietTime = nil }
        let watchRate = [0, 0, 0.5, 1].randomElement(using: &random)!
        watches = (0..<3).map { _ in random.chance(watchRate) }
        phaseCount = Int.random(in: 1...3, using: &random)
        stepCount = [8, 15, 30, 60].randomElement(using: &random)!
    }

    /// Prepares for a server that loses its recent past by itself.
    package mutating func allowRewinds() {
        sharing = .together
        faults = faults.filter { $0 != .ignoreRules && $0 != .leavingFolders } + [.rewinds]
    }

    func has(_ fault: Fault) -> Bool { faults.contains(fault) }

    var mayRejoin: Bool { Fault.rejoins.contains(where: has) }

    /// Whether items may stay on a device until its user confirms them.
    var mayHold: Bool { mayRejoin || Fault.refusals.contains(where: has) }

    var names: [String] {
        ["a", "b", "c.txt"] + (has(.git) ? [".git", "objects"] : [])
            + (has(.unicodeNames) ? ["\u{e9}", "e\u{301}"] : [])
    }

    package var description: String {
        "\(sharing), watching \(watches), faults: \(faults.map { "\($0)" }.joined(separator: " "))"
    }

    /// Draws the traits that a device keeps for the whole run.
    func configure(_ device: Device) {
        func draw(_ fault: Fault) -> Bool { has(fault) && device.random.chance(0.7) }
        device.disk.traits.hasBirthTimes = !draw(.noBirthTimes)
        device.disk.traits.canExchange = !draw(.noExchange)
        device.disk.survivalRate = [0, 0.5].randomElement(using: &device.random)!
        device.splitsReads = has(.racingUsers)
        if draw(.coarseTimes) { device.disk.traits.timestampStep = .seconds(1) }
        if draw(.overflows) { device.disk.traits.eventCountMax = 3 }
        if draw(.fewWatches) { device.disk.traits.watchCountMax = 2 }
        if draw(.smallBatches) { device.settings.batchCountMax = 2 }
        if draw(.trustedFiles) { device.settings.trustedByteCountMin = 30 }
        if draw(.slowNetwork) { device.network.latency = .milliseconds(1) ... .milliseconds(700) }
        if has(.silentWrites) { device.settings.fullScanInterval = .seconds(50) }
        if has(.massDeletions) {
            device.settings.massDeletionCountMin = Int.random(in: 2...6, using: &device.random)
        }
        if has(.smallChunks) { device.useSmallChunks() }
        func draw(_ milliseconds: Int...) -> Duration {
            .milliseconds(milliseconds.randomElement(using: &device.random)!)
        }
        device.settings.uploadDelay = draw(1, 100, 100, 700)
        device.settings.deletionDelay = draw(0, 1000, 1000, 4000)
        device.settings.openFileDelay =
            actions.contains(.slowSave) ? .seconds(3600) : draw(0, 500, 60_000)
        device.settings.promptUploadCount = Int.random(in: 0...8, using: &device.random)
    }
}
