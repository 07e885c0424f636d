package import Schema

/// How the text of a file is obtained.
package enum TextSource: Sendable, Hashable {
    /// The file's bytes are decoded directly.
    case plain, html
    /// A job extracts the text.
    case pdf, image, officeXML, legacyOffice

    /// Returns nil for files that have no text. The extension decides if the media type says
    /// nothing, as for source code or for a file that was saved under a temporary name.
    package init?(name: String, mediaType: String?) {
        var type = mediaType ?? ""
        if let end = type.utf8.firstIndex(of: 0x3B) {
            type = String(decoding: type.utf8[..<end], as: UTF8.self)
        }
        guard type != "inode/symlink" else { return nil }
        let dot = name.utf8.lastIndex(of: 0x2E)
        let suffix = dot.map { Self.lowercased(name.utf8[$0...].dropFirst()) }
        let byName = suffix.flatMap { Self.extensions[$0] }
        let byType =
            type == "application/octet-stream"
            ? nil : Self.types[type] ?? Self.source(ofType: Self.lowercased(type.utf8))
        // Windows calls CSV files Excel sheets, and some clients call every file plain text.
        if let byName, byName.isDecodedDirectly || byType == nil || byType == .plain {
            self = byType == .html ? .html : byName
        } else if let byType {
            self = byType
        } else if suffix == nil, type.isEmpty || type == "application/octet-stream" {
            self = .plain
        } else {
            return nil
        }
    }

    package var isDecodedDirectly: Bool { self == .plain || self == .html }

    /// Folds only ASCII, so that replicas agree whatever their version of Unicode.
    private static func lowercased(_ bytes: some Sequence<UInt8>) -> String {
        String(decoding: bytes.map { 0x41...0x5A ~= $0 ? $0 | 0x20 : $0 }, as: UTF8.self)
    }

    private static func source(ofType type: String) -> TextSource? {
        if let source = types[type] { return source }
        if type.utf8.starts(with: "text/".utf8) { return .plain }
        return officePrefixes.contains { type.utf8.starts(with: $0.utf8) } ? .officeXML : nil
    }

    private static let officePrefixes = [
        "application/vnd.openxmlformats-officedocument.", "application/vnd.oasis.opendocument.",
    ]

    private static let types = table([
        (
            .plain,
            "application/json application/xml application/yaml application/toml application/sql "
                + "application/javascript application/x-sh application/x-tex message/rfc822"
        ),
        (.html, "text/html application/xhtml+xml"), (.pdf, "application/pdf"),
        (.image, "image/jpeg image/png image/tiff image/webp image/heic image/avif"),
        (
            .legacyOffice,
            "application/msword application/vnd.ms-excel application/vnd.ms-powerpoint "
                + "application/rtf text/rtf"
        ),
    ])

    private static let extensions = table([
        (
            .plain,
            "adoc bash bat bib c cc cfg clj conf cpp cs css csv dart diff el eml erl ex go gradle "
                + "h hpp hs ics ini java jl js json jsx kt log lua m markdown md mjs ml org patch "
                + "php pl properties proto ps1 py r rb rs rst scala scss sh sql srt swift tex text "
                + "tf toml ts tsv tsx txt vcf vtt vue xml yaml yml zig"
        ),
        (.html, "htm html xhtml"), (.pdf, "pdf"), (.image, "avif heic jpeg jpg png tif tiff webp"),
        (.officeXML, "docm docx odg odp ods odt pptm pptx xlsm xlsx"),
        (.legacyOffice, "doc ppt rtf xls"),
    ])

    private static func table(_ rows: [(TextSource, String)]) -> [String: TextSource] {
        var table: [String: TextSource] = [:]
        for (source, keys) in rows {
            for key in keys.split(separator: " ") { table[String(key)] = source }
        }
        return table
    }
}

extension EntryRow {
    /// Whether the file's current version awaits the extraction of its text.
    package func wantsText(name: String) -> Bool {
        guard text == nil, byteCount != nil else { return false }
        switch TextSource(name: name, mediaType: type) {
        case .pdf, .officeXML, .legacyOffice: return true
        case .plain, .html, .image, nil: return false
        }
    }

    /// Whether the file's current version awaits character recognition.
    package func wantsOCR(name: String) -> Bool {
        if let text { return text.summary.awaitsRecognition == true }
        return byteCount != nil && TextSource(name: name, mediaType: type) == .image
    }
}
