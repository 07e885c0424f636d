@testable import Files
import Identity
import Schema
import Testing
import TextMerge

@Suite struct SavingEditsTests {
    /// The node has no storage, so an attempt to store the chunk would end with another error.
    @Test func `a lock refuses a save before its chunk is stored`() throws {
        let node = try VirtualFiles()
        let anna = try node.addUser("root")
        let id = try node.run { files in
            let file = UploadRequest(.name("a.txt", in: .root(of: anna.drive)))
            let id = try await files.uploads.upload(file, from: InMemoryByteSource([]), for: anna)
                .id
            let start = try await files.editableText(of: id, for: anna).revision
            var request = EditRequest(base: start, client: 1)
            request.edit = (1, TextEdit(from: [], to: Array(repeating: "x", count: 20_000)))
            try await files.submit(request, to: id, for: anna)
            let lock = LockItem(
                item: ItemReference(number: id.number), token: FixedBytes { _ in 1 },
                isShared: false, isDeep: false, duration: 600_000_000_000)
            _ = try await files.change(.lock(lock), in: id.drive, anna)
            return id
        }
        #expect(node.refusal { try await $0.saveEdits(of: id, for: anna) } == "locked")
    }
}
