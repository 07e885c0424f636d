/// The words that are too common to search for: articles, pronouns, prepositions and auxiliaries.
/// They are indexed like all others, so that phrases can contain them.
enum StopWords {
    static func contains(_ foldedWord: [UInt8], language: String) -> Bool {
        byLanguage[language]?.contains(foldedWord) ?? false
    }

    private static let byLanguage: [String: Set<[UInt8]>] = [
        "english": """
        a about also am an and any are as at be been being but by can could did do does for from \
        had has have he her him his how i if in into is it its me my no not of on or our s she \
        should so some such t than that the their them then there these they this those to was we \
        were what when where which who whom why will with would you your
        """,
        "french": """
        a au aux avec ce ces d dans de des du elle en est et il ils je l la le les ne nous on ou \
        par pas pour qu que qui se sont sur un une vous
        """,
        "german": """
        als am an auch auf aus bei das dass dem den der des die ein eine einem einen einer eines \
        er es fur hat ich im in ist mit nach nicht oder sich sie sind und vom von was wie wir zu \
        zum zur
        """,
        "spanish": """
        a al como con de del el en es la las lo los no o para por que se su sus un una y
        """,
    ].mapValues { Set($0.utf8.split(separator: UInt8(ascii: " ")).map { [UInt8]($0) }) }
}
