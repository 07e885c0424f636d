internal import Glibc
internal import OfficeText
internal import Platform
internal import Schema
internal import World

// The extraction of text from the fetched file.
extension Workspace {
    private static let recognizedPageCountMax = 50
    /// No further page is begun after this time.
    private static let recognitionTime = Duration.seconds(1_200)

    func text(ofPDF pdf: String) throws -> ExtractedText {
        let status = try run(.pdfText, on: pdf, to: "text")
        try checkSpace()
        let output = try bytes(of: "text")
        guard status == 0 || output.contains(where: { $0 > 0x20 }) else {
            // This tells a missing password from damage.
            _ = try pageCount(of: pdf)
            throw UnreadableDocument(.damaged)
        }
        return ExtractedText(output, isCut: status != 0)
    }

    func textOfOfficeXML() throws -> ExtractedText {
        let status = try run(.officeText, on: Self.source, to: "text")
        switch OfficeTextCommand.Status(rawValue: status) {
        case nil where status == 0, .cut:
            return ExtractedText(try bytes(of: "text"), isCut: status != 0)
        case .encrypted: throw UnreadableDocument(.encrypted)
        case .tooLarge: throw UnreadableDocument(.tooLarge)
        case .unwritable: throw SandboxFailure(description: "the text can't be written")
        case nil where status < 128:
            throw SandboxFailure(description: "cairn ended with code \(status) in the sandbox")
        case .damaged, nil: throw UnreadableDocument(.damaged)
        }
    }

    func recognizeImage() throws -> ExtractedText {
        ExtractedText(Array(try recognize(.scanOfImage).utf8))
    }

    /// Adds the text of a PDF's scanned pages to the text of its other pages.
    func recognizeScannedPages() throws -> ExtractedText {
        let embedded = try text(ofPDF: Self.source)
        let end = SystemClock.shared.now() + Self.recognitionTime
        var (pages, countLeft) = (
            ExtractedText.pages(of: embedded.text), Self.recognizedPageCountMax
        )
        var (isCut, problem) = (embedded.summary.isCut == true, nil as TextProblem?)
        for index in pages.indices where ExtractedText.isScanned(pages[index]) {
            guard countLeft > 0, SystemClock.shared.now() < end else {
                isCut = true
                break
            }
            countLeft -= 1
            do {
                // The picture also shows the page's few embedded letters.
                let text = try recognize(.scan(ofPage: index + 1))
                if text.utf8.count > pages[index].utf8.count { pages[index] = text[...] }
            } catch let error as UnreadableDocument {
                problem = error.problem
                if problem == .tooSlow { countLeft = 0 }
            }
        }
        var result = ExtractedText(pages.flatMap { Array($0.utf8) + [0x0C] }, isCut: isCut)
        result.summary.problem = problem
        return result
    }

    private func recognize(_ scanner: SandboxedTool) throws -> String {
        try convert(Self.source, to: "scan", with: scanner)
        try checkSpace()
        try convert("scan", to: "words", with: .recognition)
        // Join the words that a hyphen splits at the end of a line, as `pdftotext` does.
        var text: [UInt8] = []
        for byte in WordTable(try bytes(of: "words")).text.utf8 {
            if byte == 0x0A, text.last == UInt8(ascii: "-") {
                text.removeLast()
            } else {
                text.append(byte == 0x0C ? 0x20 : byte)
            }
        }
        return String(decoding: text, as: UTF8.self)
    }
}
