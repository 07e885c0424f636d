internal import Glibc
package import World

/// Parses a `multipart/form-data` body (RFC 7578) as it arrives. Parts may have any size.
///
/// `@unchecked Sendable`: used by the request's handler only.
package final class FormReader: @unchecked Sendable {
    package struct Part: Sendable {
        package let name: String
        package let fileName: String?
        package let type: String?
    }

    private let request: Request
    private let received = AlignedBuffer(capacity: 64 << 10)
    /// Bytes of the body that were received but not parsed yet.
    private var window: [UInt8] = [13, 10]
    private var start = 0
    private let delimiter: [UInt8]

    private static let headerByteCountMax = 16 << 10

    package init(_ request: Request) throws(HTTPError) {
        let type = request.header("Content-Type") ?? ""
        guard type.lowercased().hasPrefix("multipart/form-data"),
            let boundary = Self.parameter("boundary", of: type),
            (1...70).contains(boundary.utf8.count)
        else {
            throw .badRequest("bad_form", "the body has to be multipart/form-data with a boundary")
        }
        self.request = request
        delimiter = Array("\r\n--\(boundary)".utf8)
    }

    /// Skips the rest of the current part. Returns nil at the end of the form.
    nonisolated(nonsending) package func next() async throws -> Part? {
        let end = try await findDelimiter()
        start = end + delimiter.count
        try await receive(atLeast: 2)
        let isLast = window[start] == UInt8(ascii: "-") && window[start + 1] == UInt8(ascii: "-")
        guard !isLast else { return nil }
        return try await readHeader()
    }

    nonisolated(nonsending) private func readHeader() async throws -> Part {
        var end: Int?
        while true {
            end = find([13, 10, 13, 10], from: start)
            guard end == nil else { break }
            guard window.count - start < Self.headerByteCountMax else {
                throw HTTPError.badRequest(
                    "bad_form", "a part of the form has a header of over 16 KiB")
            }
            try await receive(atLeast: window.count - start + 1)
        }
        let text = String(decoding: window[start..<(end ?? start)], as: UTF8.self)
        try HTTPError.checkMarks(in: text, of: "a header of the form")
        start = (end ?? start) + 4
        var fields: [String: String] = [:]
        for line in text.split(whereSeparator: \.isNewline) {
            guard let colon = line.firstIndex(of: ":") else { continue }
            fields[line[..<colon].lowercased()] = String(
                line[line.index(after: colon)...].drop { $0 == " " })
        }
        let disposition = fields["content-disposition"] ?? ""
        guard let name = Self.parameter("name", of: disposition) else {
            throw HTTPError.badRequest("bad_form", "a part of the form has no name")
        }
        for field in ["content-encoding", "content-transfer-encoding"] {
            guard let coding = fields[field]?.lowercased(),
                !["identity", "binary", "8bit", "7bit"].contains(coding)
            else { continue }
            throw HTTPError.badRequest(
                "bad_form", "the part `\(name)` is encoded as \(coding); send its plain bytes")
        }
        return Part(
            name: name, fileName: Self.parameter("filename", of: disposition),
            type: fields["content-type"])
    }

    /// Fills `buffer` with the part's content. The buffer is filled completely unless the part
    /// ends.
    nonisolated(nonsending) package func read(into buffer: AlignedBuffer) async throws {
        while buffer.byteCountFree > 0 {
            let end = find(delimiter, from: start)
            // Hold back the last bytes, which may be the beginning of the multipart boundary.
            let safe = end ?? window.count - delimiter.count + 1
            if safe > start {
                start += unsafe buffer.append(window.span.extracting(start..<safe).bytes)
            }
            if buffer.byteCountFree == 0 || end == start { return }
            if end == nil { try await receive(atLeast: delimiter.count) }
        }
    }

    /// Reads the whole content of the current part.
    nonisolated(nonsending) package func readAll(byteCountMax: Int) async throws -> [UInt8] {
        let page = AlignedBuffer.alignment
        let buffer = AlignedBuffer(capacity: (byteCountMax / page + 1) * page)
        try await read(into: buffer)
        guard buffer.byteCount <= byteCountMax else {
            throw HTTPError.badRequest(
                "bad_form", "a field of the form is longer than \(byteCountMax) bytes")
        }
        return buffer.withBytes { bytes in unsafe bytes.withUnsafeBytes { unsafe [UInt8]($0) } }
    }

    // MARK: Input buffer

    nonisolated(nonsending) private func findDelimiter() async throws -> Int {
        while true {
            if let end = find(delimiter, from: start) { return end }
            start = max(start, window.count - delimiter.count + 1)
            try await receive(atLeast: delimiter.count)
        }
    }

    private func find(_ bytes: [UInt8], from start: Int) -> Int? {
        var place = start
        while place + bytes.count <= window.count {
            let found: Int? = unsafe window.withUnsafeBytes { window in
                guard let base = window.baseAddress else { return nil }
                let rest = window.count - place
                return unsafe memchr(base + place, Int32(bytes[0]), rest).map {
                    unsafe UnsafeRawPointer($0) - base
                }
            }
            guard let found, found + bytes.count <= window.count else { return nil }
            if window[found..<(found + bytes.count)].elementsEqual(bytes) { return found }
            place = found + 1
        }
        return nil
    }

    /// Receives more of the body, until `byteCount` bytes are available.
    nonisolated(nonsending) private func receive(atLeast byteCount: Int) async throws {
        window.removeFirst(start)
        start = 0
        while window.count < byteCount {
            received.removeAll()
            try await request.read(into: received)
            guard received.byteCount > 0 else {
                throw HTTPError.badRequest("bad_form", "the form ends in the middle of a part")
            }
            received.withBytes { bytes in
                unsafe bytes.withUnsafeBytes { unsafe window.append(contentsOf: $0) }
            }
        }
    }

    /// Extracts a parameter from a value such as `form-data; name="file"; filename="a.txt"`.
    private static func parameter(_ name: String, of text: String) -> String? {
        var isQuoted = false
        let parts = text.split { character in
            if character == "\"" { isQuoted.toggle() }
            return character == ";" && !isQuoted
        }
        for part in parts.dropFirst() {
            let pair = part.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            guard pair.count == 2,
                pair[0].drop(while: { $0 == " " }).lowercased() == name
            else { continue }
            var value = pair[1]
            if value.hasPrefix("\""), value.hasSuffix("\""), value.count > 1 {
                value = value.dropFirst().dropLast()
            }
            return String(value).replacing("%22", with: "\"")
        }
        return nil
    }
}
