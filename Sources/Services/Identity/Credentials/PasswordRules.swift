/// Rejects the passwords that a guesser tries first.
///
/// A password is weak if few characters remain after removing common words, the user's name, runs
/// such as `abcd` or `qwer`, and repetitions. There are no rules about kinds of characters.
enum PasswordRules {
    private static let byteCountMax = 1_000
    /// The minimum number of parts in a password. A common word, or a run such as `abcd`, counts as
    /// one part.
    private static let partCountMin = 6
    private static let runs = [
        "abcdefghijklmnopqrstuvwxyz", "01234567890", "!@#$%^&*()", "qwertyuiop", "qwertzuiop",
        "azertyuiop", "asdfghjkl", "zxcvbnm", "1q2w3e4r5t6y7u8i9o0p", "1qaz2wsx3edc4rfv",
        "qazwsxedcrfv", "a1b2c3d4e5f6",
    ].flatMap { [Array($0), Array($0.reversed())] }
    private static let words = """
        password passwort cairn admin administrator welcome letmein changeme iloveyou login secret \
        default master monkey dragon shadow sunshine princess football baseball basketball \
        superman batman starwars pokemon computer internet trustno1 whatever freedom hello summer \
        winter spring autumn chocolate liverpool
        """.split(separator: " ").map { Array($0.map(plain)) }

    static func check(_ password: String, lengthMin: Int, name: String) throws {
        guard password.utf8.count <= byteCountMax else {
            throw ServiceError(
                .invalid, "password_too_long",
                "a password has at most \(byteCountMax) bytes; choose a shorter one")
        }
        guard password.count >= lengthMin else {
            throw ServiceError(
                .invalid, "password_too_short",
                "a password needs at least \(lengthMin) characters; choose a longer one")
        }
        let words = words + [name.lowercased().map(plain)]
        guard hasEnoughParts(Array(password.lowercased().prefix(128)), words: words) else {
            throw ServiceError(
                .invalid, "password_too_common",
                "this password is easy to guess; choose a few unrelated words, without your name")
        }
    }

    private static func hasEnoughParts(_ text: [Character], words: [[Character]]) -> Bool {
        var start = 0
        for _ in 1..<partCountMin where start < text.count {
            let rest = text[start...]
            let word = words.filter { rest.lazy.map(plain).starts(with: $0) }.map(\.count).max()
            // A repetition may overlap its source, as in `abababab`.
            let run =
                (runs.flatMap { run in run.indices.map { run[$0...] } }
                + (0..<start).map { text[$0...] })
                .map { source in zip(source, rest).prefix(while: ==).count }.max()
            let year =
                rest.starts(with: "19") || rest.starts(with: "20")
                ? rest.prefix(4).prefix(while: \.isNumber).count : 0
            let length = max(word ?? 0, run ?? 0, year)
            start += length >= 3 ? length : 1
        }
        return start < text.count
    }

    /// Undoes the usual disguises, such as `p@ssw0rd`.
    private static func plain(_ character: Character) -> Character {
        switch character {
        case "@", "4": "a"
        case "3": "e"
        case "1", "!": "i"
        case "0": "o"
        case "$", "5": "s"
        default: character
        }
    }
}
