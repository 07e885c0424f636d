package import Crypto
package import JSON
package import World

/// Stores the files of a bag, such as in a local folder or a zip archive.
package protocol BagWriter: AnyObject {
    func addFolder(_ path: String) async throws
    func beginFile(_ path: String) async throws
    func write(_ bytes: [UInt8]) async throws
    func endFile() async throws
    /// Copies a version's content, and returns its SHA-256. Throws `Bag.Unavailable` if only this
    /// version can't be read.
    func copy(_ version: Bag.Version) async throws -> Digest
}

/// Writes an export in the BagIt format (RFC 8493).
///
/// 1. The manifest has the checksums of the bytes that were written.
/// 2. Whatever can't be exported is listed in `data/problems.json`.
/// 3. `bagit.txt` comes last, so an interrupted export is no valid bag.
package final class Bag {
    package struct Version: Sendable {
        package let file: String
        package let number: Int
        package let size: Int
        package let checksum: Digest?
        package let modified: WallTime
        /// The version's place in the bag.
        package let path: String

        package init(
            file: String, number: Int, size: Int, checksum: Digest?, modified: WallTime,
            path: String
        ) {
            (self.file, self.number, self.size) = (file, number, size)
            (self.checksum, self.modified, self.path) = (checksum, modified, path)
        }
    }

    package struct Unavailable: Error {
        package let reason: String

        package init(_ reason: String) { self.reason = reason }
    }

    package typealias Append = (JSONValue) async throws -> Void

    package var paths = BagPaths()
    /// The number of versions that were copied, and their bytes.
    package private(set) var copied = (count: 0, byteCount: 0)
    package internal(set) var problems: [(path: String, reason: String)] = []
    private let writer: any BagWriter
    private var files: [(path: String, checksum: Digest, byteCount: Int)] = []

    package init(_ writer: any BagWriter) { self.writer = writer }

    package func addFolder(_ path: String) async throws { try await writer.addFolder(path) }

    package func add(_ version: Version) async throws {
        do {
            let checksum = try await writer.copy(version)
            files.append((version.path, checksum, version.size))
            copied = (copied.count + 1, copied.byteCount + version.size)
            // An uploader can state a false checksum, which must not keep a file out of an export.
            if version.checksum ?? checksum != checksum {
                problems.append(
                    (version.path, "exported, but its uploader stated another checksum"))
            }
        } catch let error as Unavailable { problems.append((version.path, error.reason)) }
    }

    /// Writes a JSON array, with one element per line. `body` must add no other file meanwhile.
    package func addList(_ path: String, _ body: (Append) async throws -> Void) async throws {
        try await addText(path) { write in
            var isEmpty = true
            try await body { element in
                try await write((isEmpty ? "[\n" : ",\n") + element.text)
                isEmpty = false
            }
            try await write(isEmpty ? "[]\n" : "\n]\n")
        }
    }

    package func addText(_ path: String, _ text: String) async throws {
        try await addText(path) { try await $0(text) }
    }

    /// Writes the manifests. `description` must be one line.
    package func finish(description: String, at time: WallTime) async throws {
        try await addList("data/problems.json") { append in
            for (path, reason) in problems {
                try await append(
                    JSONValue(.object([])).adding(["bag_path": path, "reason": reason]))
            }
        }
        let oxum = "\(files.reduce(0) { $0 + $1.byteCount }).\(files.count)"
        try await addManifest("manifest-sha256.txt")
        try await addText(
            "bag-info.txt",
            "Bag-Software-Agent: Cairn\nBagging-Date: \(time.text.prefix(10))\n"
                + "External-Description: \(description)\nPayload-Oxum: \(oxum)\n")
        let declaration = "BagIt-Version: 1.0\nTag-File-Character-Encoding: UTF-8\n"
        let bytes = Array(declaration.utf8)
        files.append(("bagit.txt", unsafe SHA256.digest(of: bytes.span.bytes), bytes.count))
        try await addManifest("tagmanifest-sha256.txt")
        try await addText("bagit.txt", declaration)
    }

    /// Lists the files that were added since the last manifest.
    private func addManifest(_ path: String) async throws {
        let listed = exchange(&files, with: [])
        try await addText(path) { write in
            for file in listed { try await write("\(file.checksum.hex)  \(file.path)\n") }
        }
    }

    private func addText(
        _ path: String, _ body: (@escaping (String) async throws -> Void) async throws -> Void
    ) async throws {
        var hasher = SHA256()
        var (buffer, byteCount) = ([UInt8](), 0)
        try await writer.beginFile(path)
        try await body { [writer] text in
            let bytes = Array(text.utf8)
            unsafe hasher.update(bytes.span.bytes)
            buffer += bytes
            byteCount += bytes.count
            if buffer.count >= 64 << 10 { try await writer.write(exchange(&buffer, with: [])) }
        }
        if !buffer.isEmpty { try await writer.write(buffer) }
        try await writer.endFile()
        files.append((path, hasher.finish(), byteCount))
    }
}

extension JSONValue {
    /// Returns this object with further members in front.
    package func adding(_ members: KeyValuePairs<String, String>) -> JSONValue {
        guard case .object(let own) = content else { return self }
        return JSONValue(.object(members.map { JSONMember($0, JSONValue(.string($1))) } + own))
    }
}
