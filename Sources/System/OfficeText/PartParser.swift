internal import CExpat
internal import Glibc

/// Collects the text of one XML document of an office file, as its bytes arrive. It builds no tree,
/// and refuses a document type declaration, so no entity is expanded.
@safe final class PartParser {
    private(set) var text: [UInt8] = []
    /// Whether an OpenDocument manifest has named an encrypted entry.
    private(set) var isEncrypted = false

    private let handle: XML_Parser
    private let dialect: DocumentPart.Dialect
    /// How many open elements make their characters text, and how many hide their content.
    private var (textDepth, hiddenDepth) = (0, 0)
    /// Whether the current cell's value is only an index into the shared strings.
    private var isSharedString = false
    /// A hidden slide has no page in a preview, so its text joins the next page.
    private var isHiddenSlide = false

    init(_ dialect: DocumentPart.Dialect) {
        self.dialect = dialect
        unsafe handle = XML_ParserCreate(nil)
        unsafe XML_SetUserData(handle, Unmanaged.passUnretained(self).toOpaque())
        unsafe XML_SetStartElementHandler(handle) { context, name, list in
            unsafe PartParser.of(context).open(PartParser.localName(name)) { wanted in
                guard var list = unsafe list else { return nil }
                while let key = unsafe list[0], let value = unsafe list[1] {
                    if unsafe String(cString: key) == wanted {
                        return unsafe String(cString: value)
                    }
                    unsafe list += 2
                }
                return nil
            }
        }
        unsafe XML_SetEndElementHandler(handle) { context, name in
            unsafe PartParser.of(context).close(PartParser.localName(name))
        }
        unsafe XML_SetCharacterDataHandler(handle) { context, start, count in
            let parser = unsafe PartParser.of(context)
            guard parser.textDepth > 0, parser.hiddenDepth == 0 else { return }
            unsafe parser.text += UnsafeRawBufferPointer(start: start, count: Int(count))
        }
        unsafe XML_SetStartDoctypeDeclHandler(handle) { context, _, _, _, _ in
            unsafe XML_StopParser(PartParser.of(context).handle, 0)
        }
    }

    deinit { unsafe XML_ParserFree(handle) }

    /// Parses the next bytes. An empty block ends the document.
    func parse(_ block: [UInt8]) throws {
        let status = unsafe block.withUnsafeBytes { bytes in
            let start = unsafe bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
            return unsafe XML_Parse(handle, start, Int32(bytes.count), bytes.count == 0 ? 1 : 0)
        }
        guard status == XML_STATUS_OK else { throw OfficeText.Failure.damaged }
    }

    private static func of(_ context: UnsafeMutableRawPointer?) -> PartParser {
        unsafe Unmanaged<PartParser>.fromOpaque(context!).takeUnretainedValue()
    }

    private static func localName(_ name: UnsafePointer<CChar>?) -> String {
        guard let name = unsafe name else { return "" }
        return unsafe String(
            cString: strchr(name, 0x3A).map { unsafe UnsafePointer($0 + 1) } ?? name)
    }

    private func open(_ name: String, attribute: (String) -> String?) {
        switch (dialect, name) {
        case (.manifest, "encryption-data"): isEncrypted = true
        case (.officeOpenXML, "c"): isSharedString = attribute("t") == "s"
        case (.officeOpenXML, "sld"): isHiddenSlide = attribute("show") == "0"
        case (.officeOpenXML, "tab"), (.openDocument, "tab"), (.openDocument, "s"): separate(" ")
        case (.officeOpenXML, "br"), (.officeOpenXML, "cr"), (.openDocument, "line-break"),
            (.openDocument, "p"), (.openDocument, "note"), (.openDocument, "annotation"):
            separate("\n")
        case (.officeOpenXML, "noBreakHyphen"): separate("-")
        default: break
        }
        changeDepth(by: 1, name)
    }

    private func close(_ name: String) {
        changeDepth(by: -1, name)
        switch (dialect, name) {
        case (_, "p"), (.openDocument, "h"), (.officeOpenXML, "si"), (.officeOpenXML, "c"):
            separate("\n")
        case (.officeOpenXML, "sld") where !isHiddenSlide, (.openDocument, "page"):
            text.append(0x0C)
        default: break
        }
    }

    private func changeDepth(by step: Int, _ name: String) {
        switch (dialect, name) {
        case (.officeOpenXML, "t"), (.openDocument, "p"), (.openDocument, "h"): textDepth += step
        // These repeat other text, spell its sound, or hold deleted text or image data.
        case (.officeOpenXML, "Fallback"), (.officeOpenXML, "rPh"),
            (.openDocument, "tracked-changes"), (.openDocument, "binary-data"):
            hiddenDepth += step
        case (.officeOpenXML, "v") where !isSharedString: textDepth += step
        default: break
        }
    }

    private func separate(_ separator: Unicode.Scalar) {
        if let last = text.last, last > 0x20 { text.append(UInt8(ascii: separator)) }
    }
}
