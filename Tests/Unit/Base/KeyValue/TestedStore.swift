import KeyValue
import RocksDB
import TestSupport

/// The store implementations that every test of the protocol runs against.
enum TestedStore: CaseIterable, Sendable {
    case memory
    case rocks

    static let all = allCases

    func withStore(_ body: (any Store) throws -> Void) throws {
        switch self {
        case .memory:
            try body(MemoryStore(on: InMemoryDisk()))
        case .rocks:
            try withFolder { folder in try body(RocksStore(in: folder + "/store")) }
        }
    }
}
