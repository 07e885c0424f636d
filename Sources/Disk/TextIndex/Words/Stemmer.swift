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

    /// Recent words and their stems, by a hash of the word. Most words of a text are common ones,
    /// and stemming them all would take a third of the time of indexing.
    private var cache: [(word: [UInt8], stem: [UInt8])]

    /// An unknown language leaves words as they are.
    init(language: String, cachedCount: Int = 1) {
        cache = Array(repeating: ([], []), count: cachedCount)
        unsafe native = unsafe sb_stemmer_new(language, nil)
        keepsFirstByte = ["none", "english", "french", "german", "spanish"].contains(language)
    }

    deinit { unsafe sb_stemmer_delete(native) }

    /// Replaces the scanner's current word with its stem.
    func stem(_ scanner: inout WordScanner) {
        guard scanner.kind == .word else { return }
        let stem = stem(of: scanner.word)
        scanner.word.removeAll(keepingCapacity: true)
        scanner.word += stem
    }

    private func stem(of word: [UInt8]) -> [UInt8] {
        var hash: UInt32 = 0x811c_9dc5
        for byte in word { hash = (hash ^ UInt32(byte)) &* 0x100_0193 }
        let slot = Int(hash % UInt32(cache.count))
        if cache[slot].word == word { return cache[slot].stem }
        // This is a copy, so that the scanner can reuse its buffer.
        let word = word.map { $0 }
        var stem = word
        if let native = unsafe native,
            let start = unsafe sb_stemmer_stem(native, word, Int32(word.count))
        {
            let length = Int(unsafe sb_stemmer_length(native))
            if length > 0 { stem = unsafe Array(UnsafeBufferPointer(start: start, count: length)) }
        }
        cache[slot] = (word, stem)
        return stem
    }

    /// The stems of all words of a text, each followed by a space.
    func stems(of text: [UInt8]) -> (bytes: [UInt8], count: Int) {
        var (bytes, count) = ([UInt8](), 0)
        bytes.reserveCapacity(text.count + 1)
        var scanner = WordScanner(text)
        while scanner.advance() {
            bytes += scanner.kind == .word ? stem(of: scanner.word) : scanner.word
            bytes.append(UInt8(ascii: " "))
            count += 1
        }
        return (bytes, count)
    }
}
