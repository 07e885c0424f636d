import Foundation
import Sync
import SyncDisk
import TestSupport
import Testing

@Suite struct SQLiteStateStoreTests {
    private func rows(_ store: SQLiteStateStore) throws(StateError) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        try store.forEach(in: .items) { key, value in
            rows.append(unsafe key.withUnsafeBytes { unsafe Array($0) })
            rows.append(unsafe value.withUnsafeBytes { unsafe Array($0) })
        }
        return rows
    }

    private func manyWrites(_ count: Int) -> [StateWrite] {
        (0..<count).map {
            StateWrite(.items, key: Array("\($0)".utf8), value: Array(repeating: 7, count: 200))
        }
    }

    @Test func `rows survive a restart, and are visited in the order of their keys`() throws {
        let scratch = try ScratchFolder()
        let store = SQLiteStateStore(path: scratch("state"))
        let keys: [[UInt8]] = [[200], [1, 0], [], [1], [9]]
        try store.commit(keys.map { StateWrite(.items, key: $0, value: $0) }, isDurable: false)
        try store.commit(
            [StateWrite(.items, key: [9], value: nil), StateWrite(.intents, key: [1], value: [5])],
            isDurable: true)
        let again = SQLiteStateStore(path: scratch("state"))
        #expect(try rows(again) == [[], [], [1], [1], [1, 0], [1, 0], [200], [200]])
        #expect(try again.value(for: [1], in: .intents) == [5])
        #expect(try again.value(for: [9], in: .items) == nil)
    }

    @Test(arguments: [0, 40_960])
    func `damage is reported as such, and a reset repairs it`(offset: UInt64) throws {
        let scratch = try ScratchFolder()
        try SQLiteStateStore(path: scratch("state")).commit(manyWrites(1000), isDurable: true)
        let file = try #require(FileHandle(forWritingAtPath: scratch("state")))
        try file.seek(toOffset: offset)
        try file.write(contentsOf: Data(repeating: 0x55, count: 8192))
        let store = SQLiteStateStore(path: scratch("state"))
        #expect(#expect(throws: StateError.self) { try rows(store) }?.isDamaged == true)
        try store.reset()
        #expect(try rows(store).isEmpty)
    }

    @Test(.enabled(if: SmallDisk.isAvailable, "mounting needs root"))
    func `a full disk fails a commit as a whole, and isn't damage`() throws {
        let scratch = try ScratchFolder()
        let disk = try #require(SmallDisk(at: scratch("disk"), byteCount: 256 << 10))
        defer { withExtendedLifetime(disk) {} }
        let store = SQLiteStateStore(path: scratch("disk/state"))
        let error = #expect(throws: StateError.self) {
            try store.commit(manyWrites(5000), isDurable: true)
        }
        #expect(error?.isDamaged == false)
        try store.commit([StateWrite(.items, key: [1], value: [2])], isDurable: true)
        #expect(try rows(store) == [[1], [2]])
    }
}
