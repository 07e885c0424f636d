internal import Journal
internal import Platform
internal import World

/// Writes to a journal, and prints the number of each batch for which `write` has returned.
enum JournalWriter {
    static func run(_ words: [String]) throws {
        let files = try OSFileSystem(root: words[0])
        let (journal, recovery) = try JournalScript.open(files)
        var number = JournalScript.lastNumber(in: recovery)
        let batch = Batch()
        while true {
            number += 1
            try JournalScript.fill(batch, number)
            try journal.write(batch)
            if number % 16 == 0 { try journal.seal() }
            say("\(number)")
        }
    }
}
