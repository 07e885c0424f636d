internal import CStemmer

/// Reduces the forms of a word to one stem, with Snowball's algorithm for a language.
@safe final class Stemmer {
    static let languages: [String] = {
        var names = ["none"]
        var entry = unsafe sb_stemmer_list()
        while let name = unsafe entry?.pointee {
            names.append(unsafe String(cString: name))
            unsafe entry = unsafe entry?.successor()
        }
        return names
    }()

    private let native: OpaquePointer?
    /// Whether a stem is known to begin like its word. Some languages remove prefixes.
    let keepsFirstByte: Bool

    /// An unknown language leaves words as they are.
    init(language: String) {
        unsafe native = unsafe sb_stemmer_new(language, nil)
        keepsFirstByte = ["none", "english", "french", "german", "spanish"].contains(language)
    }

    deinit { unsafe sb_stemmer_delete(native) }

    /// Replaces the scanner's current word with its stem.
    func stem(_ scanner: inout WordScanner) {
        guard scanner.kind == .word, let native = unsafe native,
            let stem = unsafe sb_stemmer_stem(native, scanner.word, Int32(scanner.word.count))
        else { return }
        let length = Int(unsafe sb_stemmer_length(native))
        guard length > 0 else { return }
        scanner.word.removeAll(keepingCapacity: true)
        unsafe scanner.word.append(contentsOf: UnsafeBufferPointer(start: stem, count: length))
    }

    /// The stems of all words of a text, each followed by a space.
    func stems(of text: [UInt8]) -> (bytes: [UInt8], count: Int) {
        var (bytes, count) = ([UInt8](), 0)
        bytes.reserveCapacity(text.count + 1)
        var scanner = WordScanner(text)
        while scanner.advance() {
            stem(&scanner)
            bytes += scanner.word
            bytes.append(UInt8(ascii: " "))
            count += 1
        }
        return (bytes, count)
    }
}
