internal import Drive
internal import Schema

/// Whether a file can be found by its content, and why not.
package struct TextStatus: Sendable, Equatable {
    package enum State: Sendable {
        case searchable, pending, unsupported, empty, encrypted, damaged, tooLarge, tooSlow
    }

    package let state: State
    /// A sentence for the user. Nil if all of the file's text can be searched.
    package let reason: String?

    private init(_ state: State, _ reason: String?) {
        self.state = state
        self.reason = reason
    }

    /// Returns nil for a folder.
    package init?(of item: Item) {
        guard let file = item.file else { return nil }
        if let text = file.text {
            self.init(text)
        } else if file.byteCount > 0 {
            self.init(TextSource(name: item.name, mediaType: file.mediaType), file.byteCount)
        } else {
            self.init(.empty, "The file is empty.")
        }
    }

    private init(_ source: TextSource?, _ byteCount: UInt64) {
        let waiting = "The text hasn't been extracted yet. A server needs "
        switch source {
        case nil: self.init(.unsupported, "Files of this type are found only by their names.")
        case .plain, .html:
            let isCut = byteCount > Limits.textByteCountMax
            self.init(.searchable, isCut ? "Only the first megabyte is searched." : nil)
        case .pdf: self.init(.pending, waiting + "poppler-utils for that.")
        case .officeXML: self.init(.pending, waiting + "bubblewrap or Landlock for that.")
        case .legacyOffice: self.init(.pending, waiting + "LibreOffice for that.")
        case .image: self.init(.pending, waiting + "tesseract-ocr for that.")
        }
    }

    private init(_ text: VersionText) {
        let (summary, hasText) = (text.summary, text.manifest != nil)
        if summary.awaitsRecognition == true {
            self.init(
                hasText ? .searchable : .pending,
                "Scanned pages haven't been read yet. A server needs tesseract-ocr for that.")
        } else if hasText {
            let isPartial = summary.isCut == true || summary.problem != nil
            self.init(.searchable, isPartial ? "Only a part of the file is searched." : nil)
        } else {
            switch summary.problem {
            case nil: self.init(.empty, "No text was found in the file.")
            case .encrypted: self.init(.encrypted, "The file is protected by a password.")
            case .damaged: self.init(.damaged, "The file is damaged, or its format is unknown.")
            case .tooLarge: self.init(.tooLarge, "The file is too large to read its text.")
            case .tooSlow: self.init(.tooSlow, "Reading the file's text took too long.")
            }
        }
    }
}
