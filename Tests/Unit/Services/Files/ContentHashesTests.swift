import Crypto
import Files
import Identity
import Testing

/// The hashes and headers of versions, and the lookup of multipart uploads.
@Suite struct ContentHashesTests {
    private static let hello = Array("hello".utf8)
    private static let hashes = ContentHashes(
        md5: MD5.Digest(hex: "5d41402abc4b2a76b9719d911017c592"),
        sha1: SHA1.Digest(hex: "aaf4c61ddcc5e8a2dabede0f3b482cd9aea9434d"))

    private let node: VirtualFiles
    private let anna: Caller
    private let bob: Caller
    private var file: UploadRequest

    init() throws {
        node = try VirtualFiles()
        _ = try node.addUser("root")
        (anna, bob) = (try node.addUser("anna"), try node.addUser("bob"))
        file = UploadRequest(.name("f", in: .root(of: anna.drive)))
    }

    @discardableResult
    private func save(_ bytes: [UInt8]) throws -> SavedFile {
        try node.run { [file, anna] in
            try await $0.uploads.upload(file, from: InMemoryByteSource(bytes), for: anna)
        }
    }

    private func refusalOfSave(_ bytes: [UInt8]) -> String? {
        do { try save(bytes) } catch { return ServiceError(error)?.code }
        return nil
    }

    @Test mutating func `hashes are computed only on request`() throws {
        #expect(try save(Self.hello).item?.file?.hashes == ContentHashes())
        (file.computesMD5, file.computesSHA1) = (true, true)
        #expect(try save(Self.hello).item?.file?.hashes == Self.hashes)
    }

    @Test mutating func `bytes that differ from a declared hash aren't saved`() throws {
        file.declaredHashes = ContentHashes(md5: Self.hashes.md5)
        #expect(refusalOfSave([1]) == "checksum_mismatch")
        file.declaredHashes = ContentHashes(sha1: Self.hashes.sha1)
        #expect(refusalOfSave([1]) == "checksum_mismatch")
        #expect(try save(Self.hello).version == 1)
    }

    @Test mutating func `headers that are too large or would split a response are refused`() {
        file.headers = [ContentHeader(name: "x-amz-meta-a", value: "1\r\nset-cookie: a=b")]
        #expect(refusalOfSave([]) == "bad_header")
        file.headers = Array(repeating: ContentHeader(name: "a", value: "b"), count: 65)
        #expect(refusalOfSave([]) == "headers_too_large")
    }

    @Test mutating func `a copy in another drive keeps the hashes and headers`() throws {
        file.declaredHashes = Self.hashes
        file.headers = [ContentHeader(name: "cache-control", value: "no-cache")]
        let id = try save(Self.hello).id
        let copy = try node.run { [anna, bob] files in
            _ = try await files.sharing.share(id, with: ["bob"], as: .viewer, for: anna)
            let content = try await files.content(of: id, for: bob)
            var target = UploadRequest(.name("copy", in: .root(of: bob.drive)))
            target.headers = content.headers
            let saved = try await files.uploads.save(copyOf: content, as: target, for: bob)
            return try await files.content(of: saved.id, for: bob)
        }
        #expect(copy.hashes == Self.hashes && copy.headers == file.headers)
    }

    @Test func `an upload belongs to one account, one protocol and one key`() throws {
        let id = try node.run { [anna] in
            try await $0.uploads.beginMultipartUpload(named: "b/k", in: .objects, for: anna)
        }
        let tag = try #require(Self.hashes.md5)
        func refusal(_ selection: PartSelection, _ caller: Caller) -> String? {
            node.refusal { [file] in
                try await $0.uploads.completeMultipartUpload(id, selection, as: file, for: caller)
            }
        }
        func listing(_ numbers: UInt64..., name: String = "b/k") -> PartSelection {
            .listed(numbers.map { ($0, tag) }, name: name, byteCountMin: 0)
        }
        #expect(refusal(listing(1), bob) == "no_upload")
        #expect(refusal(.all, anna) == "no_upload")
        #expect(refusal(listing(1, name: "b/other"), anna) == "no_upload")
        #expect(refusal(listing(1), anna) == "invalid_part")
        #expect(refusal(listing(), anna) == "invalid_part")
        #expect(refusal(listing(2, 2), anna) == "invalid_part_order")
    }
}
