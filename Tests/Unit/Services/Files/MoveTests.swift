import Files
import Identity
import Testing

/// Bob moves a folder out of Anna's drive, and has the token of the unfinished move.
@Suite struct MoveTests {
    private let node: VirtualFiles
    private let anna: Caller
    private let bob: Caller
    private let source: ItemID
    private let token: String

    init() throws {
        let node = try VirtualFiles()
        _ = try node.addUser("root")
        let (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
        let source = try node.run { files in
            let team = try await files.createFolder("team", in: .root(of: anna.drive), for: anna).id
            _ = try await files.sharing.share(team, with: ["bob"], as: .editor, for: anna)
            return try await files.createFolder("tree", in: team, for: anna).id
        }
        // One request copies about 1,000 items.
        for number in 1_000..<2_200 {
            let file = UploadRequest(.name("\(number)", in: source))
            try node.run {
                try await $0.uploads.upload(file, from: InMemoryByteSource([1]), for: anna)
            }
        }
        let transfer = try node.run {
            try await $0.moveToAnotherDrive(
                source, ItemUpdate(parent: .root(of: bob.drive)), for: bob)
        }
        (self.node, self.anna, self.bob, self.source) = (node, anna, bob, source)
        token = try #require(transfer.token)
    }

    @Test func `another file of the same name and size doesn't count as the copy`() throws {
        try node.run { [bob] in
            let copy = try await $0.item(.root(of: bob.drive), path: ["tree"], for: bob).id
            let file = UploadRequest(.name("2199", in: copy))
            return try await $0.uploads.upload(file, from: InMemoryByteSource([2]), for: bob)
        }
        let refusal = node.refusal { [bob, token] files in
            var next: String? = token
            while let token = next {
                next = try await files.continueTransfer(token, for: bob).token
            }
        }
        #expect(refusal == "transfer_incomplete")
        let original = try node.run { [anna, source] in try await $0.item(source, for: anna) }
        #expect(original.trashed == nil)
    }

    @Test func `a token ends when the cluster is restored`() throws {
        let restored = try #require(node.restored)
        let refusal = node.refusal { [bob, token] _ in
            try await restored.continueTransfer(token, for: bob)
        }
        #expect(refusal == "token_invalid")
    }
}

extension Transfer {
    fileprivate var token: String? {
        if case .running(let token) = status { token } else { nil }
    }
}
