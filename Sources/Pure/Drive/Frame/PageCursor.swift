internal import KeyValue
internal import Schema

/// The end of a page, as it is given to the caller. A cursor names either a row that the caller has
/// seen, or an item by its number. So it never reveals a name that the caller may not see.
///
///     0 | the rest of the key of the last row, whose item was shown
///     1 | number | revision | place            of the last item, which was not
///
/// The position identifies the item's last returned row, if the item has several rows.
///
/// The first form is always valid. The second finds its position through the item's own rows. It is
/// refused as invalid once the item has changed, because the position may have changed too.
enum PageCursor {
    case shown(ArraySlice<UInt8>)
    case hidden(UInt64, revision: UInt64, place: UInt8 = 0)

    init(_ bytes: [UInt8]) throws(Failure) {
        switch bytes.first {
        case 0: self = .shown(bytes[1...])
        case 1:
            var reader = KeyReader(bytes[1...])
            guard let number = reader.ordered(), let revision = reader.ordered(),
                let place = reader.byte(), reader.isAtEnd
            else { throw refusal(.cursorInvalid) }
            self = .hidden(number, revision: revision, place: place)
        default: throw refusal(.cursorInvalid)
        }
    }

    var bytes: [UInt8] {
        switch self {
        case .shown(let rest): return [0] + rest
        case .hidden(let number, let revision, let place):
            var bytes: [UInt8] = [1]
            bytes.append(ordered: number)
            bytes.append(ordered: revision)
            return bytes + [place]
        }
    }
}
