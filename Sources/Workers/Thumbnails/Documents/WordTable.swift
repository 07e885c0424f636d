/// The words of one page, from the tab-separated table that both `pdftotext` and Tesseract write.
/// The program may have been compromised, so any bytes are accepted. They are never compared as a
/// `String`, which takes quadratic time for a run of combining marks.
struct WordTable {
    struct Word {
        let text: String
        let (left, top, width, height): (Double, Double, Double, Double)
        /// How sure the recognition is, from 0 to 100.
        let confidence: Double
    }

    private static let wordCountMax = 20_000
    /// The rest of a longer field is ignored. A line of a script without spaces is one word.
    private static let fieldByteCountMax = 1_024

    private(set) var (width, height) = (0.0, 0.0)
    private(set) var lines: [[Word]] = []

    init(_ bytes: [UInt8]) {
        var (line, wordCount) = ([] as [Word], 0)
        for row in bytes.lazy.split(separator: 0x0A) where wordCount < Self.wordCountMax {
            let fields = Array(row).split(
                separator: 0x09, maxSplits: 11, omittingEmptySubsequences: false
            ).map { $0.prefix(Self.fieldByteCountMax) }
            // `pdftotext` reports the size that a page has before its rotation.
            if fields.count == 1, fields[0].ends(with: " 90") || fields[0].ends(with: " 270") {
                (width, height) = (height, width)
            }
            guard fields.count == 12 else { continue }
            let numbers = fields[6...10].compactMap { Double(String(decoding: $0, as: UTF8.self)) }
                .filter { abs($0) < 1e9 }
            guard numbers.count == 5 else { continue }
            if fields[0].elementsEqual("1".utf8) { (width, height) = (numbers[2], numbers[3]) }
            guard fields[0].elementsEqual("5".utf8) else {
                if !line.isEmpty { lines.append(line) }
                line = []
                continue
            }
            let text = String(decoding: fields[11], as: UTF8.self)
            guard !text.unicodeScalars.allSatisfy(\.properties.isWhitespace) else { continue }
            wordCount += 1
            line.append(
                Word(
                    text: text, left: numbers[0], top: numbers[1], width: numbers[2],
                    height: numbers[3], confidence: numbers[4]))
        }
        if !line.isEmpty { lines.append(line) }
    }

    /// The lines that are probably text. In a photo, Tesseract also finds letters in leaves and
    /// bricks, but with little confidence.
    var text: String {
        lines.filter { $0.reduce(0) { $0 + $1.confidence } >= 50 * Double($0.count) }
            .map { $0.map(\.text).joined(separator: " ") + "\n" }.joined()
    }
}

extension ArraySlice<UInt8> {
    func ends(with end: String) -> Bool { suffix(end.utf8.count).elementsEqual(end.utf8) }
}

/// The text of a page, and where its words are.
package struct PageLayout: Sendable {
    /// A word's box is in ten-thousandths of the page's width and height.
    package struct Word: Sendable {
        package let text: String
        package let (x, y, width, height): (Int, Int, Int, Int)
    }

    package internal(set) var text: String
    /// The page's size in points.
    package let (width, height): (Int, Int)
    package let words: [Word]

    init(_ table: WordTable) {
        func share(_ length: Double, of whole: Double) -> Int {
            Int((min(max(length / max(whole, 1), 0), 1) * 10_000).rounded())
        }
        text = table.text
        (width, height) = (Int(max(table.width, 1).rounded()), Int(max(table.height, 1).rounded()))
        words = table.lines.joined().map {
            Word(
                text: $0.text, x: share($0.left, of: table.width),
                y: share($0.top, of: table.height), width: share($0.width, of: table.width),
                height: share($0.height, of: table.height))
        }
    }
}
