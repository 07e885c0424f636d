import Encryption
import Testing
import VirtualWorld
import World

@Suite struct KeyringTests {
    private let keys: [UnlockKey]
    private let keyring: Keyring

    init() throws {
        keys = try (0..<5).map { _ in try UnlockKey.random() }
        keyring = try Keyring(unlockKey: keys[0])
    }

    @Test func `one to four unlock keys open the same data key`() throws {
        var keyring = keyring
        #expect(throws: KeyError.lastUnlockKey) { try keyring.remove(unlockKey: keys[0].id) }
        for key in keys[..<4] { try keyring.add(key, unlockingWith: keys[0]) }
        #expect(throws: KeyError.tooManyUnlockKeys) {
            try keyring.add(keys[4], unlockingWith: keys[0])
        }
        try keyring.remove(unlockKey: keys[0].id)
        keyring = try Keyring(decoding: keyring.encoded)
        #expect(keyring.generation == 5)
        for key in keys[1..<4] {
            #expect(try keyring.unlock(with: key).current.id == self.keyring.currentKeyID)
        }
        #expect(throws: KeyError.wrongKey(keys[0].id, expected: keys[1..<4].map(\.id))) {
            try keyring.unlock(with: keys[0])
        }
    }

    @Test func `renewing needs all unlock keys, and keeps the older data keys`() throws {
        var keyring = keyring
        try keyring.add(keys[1], unlockingWith: keys[0])
        #expect(throws: KeyError.missingUnlockKeys([keys[1].id])) {
            try keyring.renew(with: [keys[0]])
        }
        var ids = [keyring.currentKeyID]
        for _ in 0..<16 {
            try keyring.renew(with: [keys[1], keys[0]])
            ids.insert(keyring.currentKeyID, at: 0)
        }
        #expect(throws: KeyError.tooManyDataKeys) { try keyring.renew(with: [keys[1], keys[0]]) }
        let host = Host()
        try keyring.write(to: "keyring", in: host.disk)
        #expect(
            try Keyring.read("keyring", in: host.disk)?.unlock(with: keys[1]).all.map(\.id) == ids)
        #expect(Set(ids).count == 17)
        keyring.removeOlderKeys()
        #expect(try keyring.unlock(with: keys[0]).all.map(\.id) == [ids[0]])
    }

    @Test func `any changed or missing byte is damage, and not a wrong key`() {
        for index in keyring.encoded.indices {
            var bytes = keyring.encoded
            bytes[index] ^= 4
            #expect(throws: KeyError.damagedKeyring) { try Keyring(decoding: bytes) }
            #expect(throws: KeyError.damagedKeyring) {
                try Keyring(decoding: Array(keyring.encoded.prefix(index)))
            }
        }
    }

    @Test func `a keyring file survives damage to one of its copies`() throws {
        let host = Host()
        #expect(try Keyring.read("keyring", in: host.disk) == nil)
        try keyring.write(to: "keyring", in: host.disk)
        host.disk.flipBit(8 * 3, of: "keyring")
        host.disk.flipBit(8 * 50, of: "keyring")
        #expect(try Keyring.read("keyring", in: host.disk) == keyring)
        host.disk.flipBit(8 * 4_150, of: "keyring")
        #expect(throws: KeyError.damagedKeyring) { try Keyring.read("keyring", in: host.disk) }
    }

    @Test func `a power cut at any step leaves the old keyring or the new one`() throws {
        var renewed = keyring
        try renewed.renew(with: [keys[0]])
        try atEveryStep(seedCount: 20) { host, callCount in
            try keyring.write(to: "keyring", in: host.disk)
            let isFinished = try host.run(callCount: callCount) {
                try renewed.write(to: "keyring", in: host.disk)
            }
            host.restart()
            let found = try Keyring.read("keyring", in: host.disk)
            #expect(found == renewed || found == keyring && !isFinished)
            try renewed.write(to: "keyring", in: host.disk)
            #expect(host.disk.paths == ["keyring"])
            return isFinished
        }
    }

    @Test func `a key file may be reformatted, and any typo is noticed`() throws {
        let text = keys[0].text
        let copied = "# node 1\r\n\(text.prefix(40).uppercased())\r\n  \(text.dropFirst(40))"
        #expect(try UnlockKey(text: copied).id == keys[0].id)
        for other in ["", "my password"] {
            #expect(throws: KeyError.notAnUnlockKey) { try UnlockKey(text: other) }
        }
        for index in 12..<text.count - 1 {
            var typed = Array(text)
            typed[index] = typed[index] == "0" ? "1" : "0"
            for wrong in [String(typed), String(text.prefix(index))] {
                #expect(throws: KeyError.mistypedUnlockKey) { try UnlockKey(text: wrong) }
            }
        }
    }
}
