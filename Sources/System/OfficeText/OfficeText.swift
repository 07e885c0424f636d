internal import CArchive

/// The text of a file in an Office Open XML or OpenDocument format, which is a zip archive of XML.
///
/// Files are untrusted, so a server reads them only through `OfficeTextCommand`, in a sandbox.
package struct OfficeText {
    package enum Failure: Error { case damaged, encrypted, tooLarge }

    package struct Limits: Sendable {
        package var textByteCountMax = 2 << 20
        /// The limit on the XML that is decompressed, which stops a zip bomb.
        package var xmlByteCountMax = 256 << 20
        package var entryCountMax = 100_000

        package init() {}
    }

    /// The text in UTF-8. In a presentation, a form feed ends each slide.
    package private(set) var bytes: [UInt8] = []
    /// Whether a limit ended the reading early.
    package private(set) var isCut = false

    package init(contentsOf path: String, limits: Limits = Limits()) throws {
        let archive = try ZipReader(path)
        var parts: [(part: DocumentPart, text: [UInt8])] = []
        var (left, isMalformed) = (limits, false)
        while !isCut, let name = try archive.nextName() {
            if name == "encrypted-package" { throw Failure.encrypted }
            left.entryCountMax -= 1
            isCut = left.entryCountMax < 0
            guard !isCut, let part = DocumentPart(name) else { continue }
            let parser = PartParser(part.dialect)
            do { try read(archive, with: parser, &left) } catch Failure.damaged {
                // The manifest, which says whether the file is encrypted, may come later.
                isMalformed = true
            }
            if parser.isEncrypted { throw Failure.encrypted }
            left.textByteCountMax -= parser.text.count
            if part.dialect != .manifest { parts.append((part, parser.text)) }
        }
        bytes = parts.sorted { $0.part.order < $1.part.order }.flatMap(\.text)
        if isCut, bytes.isEmpty { throw Failure.tooLarge }
        if parts.isEmpty || isMalformed && bytes.isEmpty { throw Failure.damaged }
        isCut = isCut || isMalformed
    }

    private mutating func read(_ archive: ZipReader, with parser: PartParser, _ left: inout Limits)
        throws
    {
        while !isCut {
            let block = try archive.nextBlock()
            try parser.parse(block)
            guard !block.isEmpty else { return }
            left.xmlByteCountMax -= block.count
            isCut = left.xmlByteCountMax < 0 || parser.text.count > left.textByteCountMax
        }
    }
}

/// An entry of the archive that matters for the text.
struct DocumentPart {
    enum Dialect { case officeOpenXML, openDocument, manifest }

    /// The beginnings of the entries' names, in the order in which their texts are joined.
    private static let prefixes = [
        "word/document", "word/footnotes", "word/endnotes", "word/header", "word/footer",
        "word/comments", "xl/sharedStrings", "xl/worksheets/sheet", "ppt/slides/slide",
    ]

    let dialect: Dialect
    let order: (rank: Int, number: Int)

    init?(_ name: String) {
        if name == "content.xml" || name == "META-INF/manifest.xml" {
            (dialect, order) = (name == "content.xml" ? .openDocument : .manifest, (0, 0))
            return
        }
        guard name.hasSuffix(".xml"), let rank = Self.prefixes.firstIndex(where: name.hasPrefix)
        else { return nil }
        let digits = name.dropFirst(Self.prefixes[rank].count).dropLast(4)
        guard let number = digits.isEmpty ? 0 : Int(digits) else { return nil }
        (dialect, order) = (.officeOpenXML, (rank, number))
    }
}

/// Reads the entries of a zip archive in turn, with libarchive.
@safe private final class ZipReader {
    private static let blockByteCount = 64 << 10
    private let handle: OpaquePointer

    init(_ path: String) throws {
        unsafe handle = archive_read_new()
        unsafe archive_read_support_format_zip_seekable(handle)
        guard unsafe archive_read_open_filename(handle, path, Self.blockByteCount) == ARCHIVE_OK
        else { throw OfficeText.Failure.damaged }
    }

    deinit { unsafe archive_read_free(handle) }

    /// Advances to the next entry. Returns nil after the last one.
    func nextName() throws -> String? {
        var entry: OpaquePointer?
        let status = unsafe archive_read_next_header(handle, &entry)
        guard status != ARCHIVE_EOF else { return nil }
        guard status >= ARCHIVE_WARN else { throw OfficeText.Failure.damaged }
        guard unsafe archive_entry_is_encrypted(entry) == 0 else {
            throw OfficeText.Failure.encrypted
        }
        return unsafe archive_entry_pathname(entry).map { unsafe String(cString: $0) } ?? ""
    }

    /// Returns the entry's next bytes, and none at its end.
    func nextBlock() throws -> [UInt8] {
        var status = 0
        let block = unsafe [UInt8](unsafeUninitializedCapacity: Self.blockByteCount) {
            buffer, count in
            status = unsafe archive_read_data(handle, buffer.baseAddress, Self.blockByteCount)
            count = max(0, status)
        }
        guard status >= 0 else { throw OfficeText.Failure.damaged }
        return block
    }
}
