internal import CExpat

extension XMLElement {
    /// Parses a document in UTF-8, UTF-16 or Latin-1, and returns its root. A document type
    /// declaration is refused, so no entity can be defined, expanded or fetched.
    package init(parsing bytes: [UInt8], limits: XMLLimits = XMLLimits()) throws(XMLError) {
        let byteCountMax = min(limits.byteCountMax, Int(Int32.max))
        guard bytes.count <= byteCountMax else {
            throw .tooLarge(limit: byteCountMax, unit: "bytes")
        }
        self = try ExpatParser(limits).parse(bytes)
    }
}

/// Runs libexpat over one document, and passes its events to a `TreeBuilder`.
///
/// The builder resolves the namespaces. libexpat would copy a namespace's URI for each attribute
/// before any callback could refuse it, so a small document could take gigabytes.
@safe private final class ExpatParser {
    private let handle: XML_Parser
    private var builder: TreeBuilder
    private var failure: XMLError?

    init(_ limits: XMLLimits) {
        builder = TreeBuilder(limits)
        unsafe handle = XML_ParserCreate(nil)
    }

    deinit { unsafe XML_ParserFree(handle) }

    func parse(_ bytes: [UInt8]) throws(XMLError) -> XMLElement {
        installCallbacks()
        let status = unsafe bytes.withUnsafeBytes { bytes in
            let start = unsafe bytes.baseAddress?.assumingMemoryBound(to: CChar.self)
            return unsafe XML_Parse(handle, start, Int32(bytes.count), 1)
        }
        if let failure { throw failure }
        guard status == XML_STATUS_OK, let root = builder.root else {
            let reason = unsafe XML_ErrorString(XML_GetErrorCode(handle))
            throw unsafe .malformed(
                reason.map { unsafe String(cString: $0) } ?? "no element found",
                line: Int(clamping: XML_GetCurrentLineNumber(handle)))
        }
        return root
    }

    /// The callbacks run only within `parse`, so their context needs no reference of its own.
    private func installCallbacks() {
        unsafe XML_SetUserData(handle, Unmanaged.passUnretained(self).toOpaque())
        unsafe XML_SetStartElementHandler(handle) { context, name, list in
            guard let name = unsafe name, var list = unsafe list else { return }
            var attributes: [(name: String, value: String)] = []
            // One attribute over the limit is enough for the builder to refuse the element.
            while attributes.count <= XMLLimits.attributeCountMax, let key = unsafe list[0],
                let value = unsafe list[1]
            {
                unsafe attributes.append((String(cString: key), String(cString: value)))
                unsafe list += 2
            }
            let tag = unsafe String(cString: name)
            unsafe ExpatParser.of(context).run { builder throws(XMLError) in
                try builder.open(tag, attributes)
            }
        }
        unsafe XML_SetEndElementHandler(handle) { context, _ in
            unsafe ExpatParser.of(context).run { builder throws(XMLError) in try builder.close() }
        }
        unsafe XML_SetCharacterDataHandler(handle) { context, start, count in
            let bytes = unsafe UnsafeRawBufferPointer(start: start, count: Int(count))
            unsafe ExpatParser.of(context).run { unsafe $0.text.append(contentsOf: bytes) }
        }
        unsafe XML_SetStartDoctypeDeclHandler(handle) { context, _, _, _, _ in
            unsafe ExpatParser.of(context).run { _ throws(XMLError) in throw .documentType }
        }
    }

    private static func of(_ context: UnsafeMutableRawPointer?) -> ExpatParser {
        unsafe Unmanaged<ExpatParser>.fromOpaque(context!).takeUnretainedValue()
    }

    /// libexpat may deliver a few more events after it was stopped. They are ignored.
    private func run(_ step: (inout TreeBuilder) throws(XMLError) -> Void) {
        guard failure == nil else { return }
        do {
            try step(&builder)
        } catch {
            failure = error
            unsafe XML_StopParser(handle, 0)
        }
    }
}
