import APIModel
import Crypto
import Testing
import World

@Suite struct ExportTests {
    private final class MemoryBag: BagWriter {
        var order: [String] = []
        var texts: [String: String] = [:]

        func addFolder(_ path: String) {}
        func beginFile(_ path: String) { order.append(path) }
        func write(_ bytes: [UInt8]) {
            texts[order.last ?? "", default: ""] += String(decoding: bytes, as: UTF8.self)
        }
        func endFile() {}

        func copy(_ version: Bag.Version) throws -> Digest {
            guard version.file != "blocked" else { throw Bag.Unavailable("a virus") }
            texts[version.path] = "version \(version.number)"
            return try #require(Digest(hex: String(repeating: "1", count: 64)))
        }
    }

    @Test func `no name leaves its folder, breaks the manifest, or takes another's path`() {
        var paths = BagPaths()
        let names = ["..", "a/b", "a\nb", "A%b", "(2) a_b", "end ", "$HOME", ".Cairn-partial-1"]
        #expect(
            names.map { paths.place($0, in: "d") }
                == [
                    "d/_..", "d/a_b", "d/(2) a_b", "d/(3) A_b", "d/(2) (2) a_b", "d/end_",
                    "d/_HOME", "d/_.Cairn-partial-1",
                ])
        var path = "data"
        for _ in 0..<100 {
            path = paths.place(String(repeating: "ü", count: 127), in: path)
            #expect(path.utf8.count < 1_000)
        }
    }

    @Test func `an export places every version, and lists what it couldn't copy`() async throws {
        func record(
            _ id: String, in parent: String? = nil, _ version: Int?,
            _ state: API.HeldRecord.State = .live
        ) -> API.HeldRecord {
            API.HeldRecord {
                ($0.item, $0.name, $0.parent, $0.version, $0.state) = (
                    id, id, parent, version, state
                )
                $0.kind = version == nil ? .folder : .file
                $0.checksum = id == "forged" ? Digest(hex: String(repeating: "2", count: 64)) : nil
            }
        }
        let files = [
            record("a", in: "x", 2), record("b", in: "x", 1, .deleted), record("blocked", 1),
            record("forged", 1),
        ]
        let records: [API.RecordType: [API.HeldRecord]] = [
            .items: files + [
                record("x", in: "y", nil), record("y", in: "x", nil), record("gone", 1),
            ],
            .versions: [record("a", 1)] + files,
        ]
        let output = MemoryBag()
        let bag = Bag(output)
        try await DriveExport.takeout(of: API.User(), to: bag, at: .zero) { type, paging in
            let (all, index) = (records[type] ?? [], Int(paging.cursor ?? "") ?? 0)
            return API.ResultPage {
                $0.items = Array(all.dropFirst(index).prefix(1))
                $0.cursor = index < all.count ? "\(index + 1)" : nil
            }
        }
        #expect(output.texts["data/files/y/x/a"] == "version 2")
        for path in ["versions/a v1 a", "deleted/y/x/b", "files/forged"] {
            #expect(output.texts["data/" + path] == "version 1")
            #expect(output.texts["manifest-sha256.txt"]?.contains("1111  data/\(path)\n") == true)
        }
        #expect(
            bag.problems.map(\.path) == ["gone", "blocked", "forged"].map { "data/files/" + $0 })
        #expect(output.order.last == "bagit.txt")
    }
}
