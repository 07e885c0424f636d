internal import Schema

/// The text that programs have found in a file.
struct ExtractedText: Sendable {
    /// A page with fewer letters is probably a scan, perhaps with a stamp or a page number.
    private static let scannedPageByteCountMax = 20

    var text = ""
    var summary = TextSummary()

    init(problem: TextProblem? = nil) { summary.problem = problem }

    /// Takes a program's output, in which a form feed ends each page.
    init(_ output: [UInt8], isCut: Bool = false) {
        var scalars = String.UnicodeScalarView()
        var pageCount: UInt32 = 0
        for scalar in String(decoding: output, as: UTF8.self).unicodeScalars {
            switch scalar.value {
            case 0x0C:
                pageCount += 1
                scalars.append(scalar)
            case ..<0x0A, 0x0B..<0x20: scalars.append(" ")
            // A soft hyphen is invisible, and a ligature stands for its letters.
            case 0xAD: break
            case 0xFB00...0xFB04:
                scalars +=
                    ["ff", "fi", "fl", "ffi", "ffl"][Int(scalar.value - 0xFB00)]
                    .unicodeScalars
            default: scalars.append(scalar)
            }
        }
        text = String(scalars)
        summary.pageCount = pageCount == 0 ? nil : pageCount
        summary.isCut = isCut ? true : nil
    }

    /// The pages that are complete.
    static func pages(of text: String) -> [Substring] {
        text.utf8.split(separator: 0x0C, omittingEmptySubsequences: false).dropLast()
            .map { Substring($0) }
    }

    static func isScanned(_ page: Substring) -> Bool {
        page.utf8.count { $0 > 0x20 } <= scannedPageByteCountMax
    }
}
