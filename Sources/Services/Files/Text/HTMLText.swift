/// Removes the markup of HTML in one pass, whatever the input.
package struct HTMLText {
    /// These elements may begin or end within a word.
    private static let inlineElements: Set<String> = [
        "a", "abbr", "b", "code", "em", "font", "i", "mark", "s", "small", "span", "strong", "sub",
        "sup", "u", "wbr",
    ]

    /// The names of the characters U+00C0 to U+00FF, in order.
    private static let letterNames = """
        Agrave Aacute Acirc Atilde Auml Aring AElig Ccedil Egrave Eacute Ecirc Euml Igrave Iacute \
        Icirc Iuml ETH Ntilde Ograve Oacute Ocirc Otilde Ouml times Oslash Ugrave Uacute Ucirc \
        Uuml Yacute THORN szlig agrave aacute acirc atilde auml aring aelig ccedil egrave eacute \
        ecirc euml igrave iacute icirc iuml eth ntilde ograve oacute ocirc otilde ouml divide \
        oslash ugrave uacute ucirc uuml yacute thorn yuml
        """

    private static let entities: [String: UInt32] = [
        "amp": 0x26, "lt": 0x3C, "gt": 0x3E, "quot": 0x22, "apos": 0x27, "copy": 0xA9, "shy": 0xAD,
        "euro": 0x20AC, "ndash": 0x2013, "mdash": 0x2014, "lsquo": 0x2018, "rsquo": 0x2019,
        "ldquo": 0x201C, "rdquo": 0x201D, "oelig": 0x153,
    ].merging(zip(letterNames.split(separator: " ").map { String($0) }, 0xC0...)) { $1 }

    private var rest: ArraySlice<UInt8>
    private var text: [UInt8] = []

    /// The input and the result are UTF-8.
    package static func text(of html: [UInt8]) -> [UInt8] {
        var reader = HTMLText(rest: html[...])
        while let byte = reader.rest.popFirst() {
            switch byte {
            case UInt8(ascii: "<"): reader.skipMarkup()
            case UInt8(ascii: "&"): reader.appendEntity()
            case ...0x20: reader.separate()
            default: reader.text.append(byte)
            }
        }
        return reader.text
    }

    private init(rest: ArraySlice<UInt8>) { self.rest = rest }

    private mutating func separate() {
        if let last = text.last, last != 0x20 { text.append(0x20) }
    }

    private mutating func skipMarkup() {
        if rest.starts(with: "!--".utf8) { return skip(past: "-->") }
        guard let first = rest.first, Self.isLetter(first) || "/!?".utf8.contains(first) else {
            return text.append(UInt8(ascii: "<"))
        }
        let isEnd = first == UInt8(ascii: "/")
        let letters = rest.dropFirst(isEnd ? 1 : 0).prefix(10).prefix(while: Self.isLetter)
        let name = String(decoding: letters.map { $0 | 0x20 }, as: UTF8.self)
        skipTag()
        if !isEnd, name == "script" || name == "style" {
            skip(past: "</" + name)
            skipTag()
        }
        if !Self.inlineElements.contains(name) { separate() }
    }

    /// Skips to the end of a tag. A quoted value may contain the closing bracket.
    private mutating func skipTag() {
        var previous: UInt8 = 0
        while let byte = rest.popFirst(), byte != UInt8(ascii: ">") {
            if previous == UInt8(ascii: "="), byte == 0x22 || byte == 0x27 {
                rest = rest.drop { $0 != byte }.dropFirst()
            }
            previous = byte
        }
    }

    /// Skips to after a text in lower case, which may occur in any case.
    private mutating func skip(past end: String) {
        let end = Array(end.utf8)
        while !rest.isEmpty, !rest.starts(with: end, by: { $0 | 0x20 == $1 }) { rest.removeFirst() }
        rest = rest.dropFirst(end.count)
    }

    private mutating func appendEntity() {
        let bytes = rest.prefix(10).prefix { Self.isLetter($0) || 0x30...0x39 ~= $0 || $0 == 0x23 }
        guard !bytes.isEmpty, rest.dropFirst(bytes.count).first == UInt8(ascii: ";") else {
            return text.append(UInt8(ascii: "&"))
        }
        rest = rest.dropFirst(bytes.count + 1)
        let name = String(decoding: bytes, as: UTF8.self)
        let value =
            if name.lowercased().hasPrefix("#x") {
                UInt32(name.dropFirst(2), radix: 16)
            } else {
                name.hasPrefix("#") ? UInt32(name.dropFirst()) : Self.entities[name]
            }
        guard let value, value > 0x20, let scalar = Unicode.Scalar(value) else { return separate() }
        // A soft hyphen is invisible.
        if value != 0xAD { text += String(scalar).utf8 }
    }

    private static func isLetter(_ byte: UInt8) -> Bool { 0x61...0x7A ~= byte | 0x20 }
}
