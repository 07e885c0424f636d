import Files
import Identity
import Testing

@Suite struct ObjectTests {
    private let node: VirtualFiles
    private let anna: Caller

    init() throws {
        let node = try VirtualFiles()
        _ = try node.addUser("root")
        let anna = try node.addUser("anna")
        try node.run { try await $0.createBucket("b", for: anna) }
        (self.node, self.anna) = (node, anna)
    }

    @discardableResult
    private func put(_ key: String, computesMD5: Bool = false) throws -> String? {
        try node.run { [anna] in
            var file = UploadRequest(.object(ObjectKey(bucket: "b", key: key), in: anna.drive))
            file.computesMD5 = computesMD5
            let source = InMemoryByteSource(Array("hello".utf8))
            return try await $0.uploads.upload(file, from: source, for: anna).item?.file?.objectTag
        }
    }

    private func list(_ prefix: String = "", after: String? = nil) throws -> [String] {
        try node.run { [anna] in
            var filter = ObjectFilter()
            (filter.prefix, filter.after) = (prefix, after)
            return try await $0.objects(in: "b", filter, for: anna).objects.map(\.key)
        }
    }

    @Test func `an ETag is the MD5, or has the form that clients don't compare`() throws {
        #expect(try put("hashed", computesMD5: true) == "\"5d41402abc4b2a76b9719d911017c592\"")
        let (first, second) = (try put("plain"), try #require(try put("plain")))
        #expect(first != second && second.hasSuffix("-1\"") && second.count == 36)
        let tags = try node.run { [anna] in
            try await $0.objects(in: "b", ObjectFilter(), for: anna).objects.map(\.tag.description)
        }
        #expect(tags == ["\"5d41402abc4b2a76b9719d911017c592\"", second])
    }

    @Test func `a marker may lie before, inside or after the prefix`() throws {
        for key in ["a", "m/a", "m/b", "m/bc", "z"] { try put(key) }
        #expect(try list("m/", after: "a") == ["m/a", "m/b", "m/bc"])
        #expect(try list("m/", after: "m/a") == ["m/b", "m/bc"])
        #expect(try list("m/b", after: "m/") == ["m/b", "m/bc"])
        #expect(try list("m/", after: "m0") == [])
        #expect(try list("m") == ["m/a", "m/b", "m/bc"])
        #expect(try list(after: "m/b" + String(repeating: "a", count: 50_000)) == ["m/bc", "z"])
        for prefix in ["m//", "/", "a/", "../", String(repeating: "x", count: 50_000)] {
            #expect(try list(prefix) == [])
        }
    }

    @Test func `a combining mark doesn't hide the slash before it`() throws {
        try put("x/\u{301}y")
        #expect(try list("x/").map { Array($0.utf8) } == [Array("x/\u{301}y".utf8)])
    }

    @Test func `many objects are deleted in several commands`() throws {
        for key in ["0", "kept", "x/449"] { try put(key) }
        let keys = (0..<449).map { "\($0)" } + [String(repeating: "x", count: 50_000), "x/449"]
        let refusals = try node.run { [anna] in try await $0.deleteObjects(keys, in: "b", for: anna)
        }
        #expect(refusals.count == keys.count && refusals.allSatisfy { $0 == nil })
        #expect(try list() == ["kept"])
        for bucket in ["missing", "b/x", ""] {
            let code = node.refusal { [anna] in
                try await $0.deleteObjects(["k"], in: bucket, for: anna)
            }
            #expect(code == "no_bucket")
        }
    }
}
