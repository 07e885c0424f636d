internal import Control
internal import Schema

extension Model {
    private func usable(_ number: UInt64, from name: String?) throws(Refusal) -> Account {
        let account = try livingAccount(number, nil)
        if account.row.status != .active { throw Refusal(.accountNotActive) }
        let network = account.networks.first { $0.name == name }
        if network?.lockedUntil ?? 0 > time { throw Refusal(.accountLocked) }
        if network?.isKnown != true, account.lockedUntil ?? 0 > time {
            throw Refusal(.accountLocked)
        }
        return account
    }

    mutating func record(_ attempt: RecordLogin) throws(Refusal) -> ControlAnswer {
        var account = try usable(attempt.account, from: attempt.network)
        var answer = ControlAnswer(number: attempt.account)
        if attempt.isIncomplete == true { return answer }
        let lockTime = number("account.lockout-duration")
        var countMax = number("account.login-failures")
        var isLocked = false
        var isShared = true
        if let name = attempt.network {
            let network = count(attempt.hasSucceeded, from: name, in: &account.networks)
            isLocked = network.lockedUntil != nil
            isShared = !network.isKnown
            countMax *= limits.sharedFailureFactor
        }
        if isShared {
            account.lockedUntil = nil
            if attempt.hasSucceeded || account.failed + lockTime <= time { account.failures = [] }
            if !attempt.hasSucceeded { account.failures.append(time) }
            if attempt.network == nil || account.failures.count == 1 { account.failed = time }
            if account.failures.count >= countMax {
                account.failures = []
                account.lockedUntil = time + lockTime
                isLocked = true
            }
        }
        if isLocked {
            answer = record(.accountLocked, attempt.account, account.row.name, time + lockTime)
            answer.lockedUntil = time + lockTime
        }
        accounts[attempt.account] = account
        return answer
    }

    private func count(
        _ hasSucceeded: Bool, from name: String, in networks: inout [LoginNetwork]
    ) -> LoginNetwork {
        let lockTime = number("account.lockout-duration")
        let old = networks.first { $0.name == name }
        var new = LoginNetwork(
            name: name, isKnown: hasSucceeded || old?.isKnown == true, failureCount: 0, failed: 0)
        if !hasSucceeded {
            let count = 1 + (old.map { $0.failed + lockTime > time ? $0.failureCount : 0 } ?? 0)
            new.failed = time
            if count < number("account.login-failures") {
                new.failureCount = count
            } else {
                new.lockedUntil = time + lockTime
            }
        }
        networks = networks.filter { $0.name != name } + [new]
        let forgotten = networks.filter { $0.isKnown == new.isKnown }
            .dropLast(limits.loginNetworkCountMax)
        networks.removeAll { forgotten.contains($0) }
        return new
    }

    mutating func use(_ use: UseSecondFactor) throws(Refusal) -> ControlAnswer {
        let account = try usable(use.account, from: use.network)
        if account.factor == nil { throw Refusal(.noSecondFactor) }
        if let step = account.step, use.step <= step { throw Refusal(.codeUsed) }
        accounts[use.account]?.step = use.step
        return ControlAnswer(number: use.account)
    }

    mutating func use(_ use: UseRecoveryCode) throws(Refusal) -> ControlAnswer {
        let account = try usable(use.account, from: use.network)
        guard let factor = account.factor else { throw Refusal(.noSecondFactor) }
        var codes = stride(from: 0, to: factor.recoveryCodes.count, by: 32).map {
            Array(factor.recoveryCodes[$0..<($0 + 32)])
        }
        let code = (0..<32).map { use.code[$0] }
        guard let place = codes.firstIndex(of: code) else { throw Refusal(.codeUnknown) }
        codes.remove(at: place)
        accounts[use.account]?.factor?.recoveryCodes = codes.flatMap { $0 }
        var answer = record(
            .recoveryCodeUsed, use.account, account.row.name, UInt64(codes.count))
        answer.count = UInt32(codes.count)
        return answer
    }
}
