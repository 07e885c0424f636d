package import Crypto

/// An object in the cold store, as a listing shows it.
struct ColdObject: Sendable {
    let name: String
    let id: Digest
    /// The length of the chunk, and of the sealed object.
    let byteCount: Int
    var storedByteCount = 0
    var marks: [ColdMark] = []
}

/// An empty object that marks another one for deletion.
struct ColdMark: Sendable {
    let name: String
    let object: String
    let id: Digest
    /// The latest of the shards' clocks after the marked object was listed.
    let time: UInt64
}

/// The names in the cold store. They reveal nothing about the chunks, and can't be forged.
///
///     object   HMAC(partition)/AES-SIV(hash)-AES-SIV(length, random bytes)
///     mark     the object's name.AES-SIV(time)
///
/// All parts are hexadecimal, because some stores ignore the case of letters.
package struct ColdNames: Sendable {
    static let randomByteCount = 12
    private static let digits = Array("0123456789abcdef".utf8)

    private let folderKey: SecretBytes
    private let cipher: AESSIV

    package init(key: [UInt8]) {
        let key = SecretBytes(copying: RawSpan(_elements: key.span))
        do {
            folderKey = HKDF.deriveKey(from: key, info: Array("cairn cold folders".utf8))
            cipher = try AESSIV(
                key: HKDF.deriveKey(
                    from: key, info: Array("cairn cold names".utf8), byteCount: AESSIV.keyByteCount)
            )
        } catch { preconditionFailure("the keys have valid lengths: \(error)") }
    }

    /// Returns nil unless the name is that of a chunk's object.
    package func chunk(of name: String) -> Digest? { object(named: name)?.id }

    func folder(of partition: Int) -> String {
        var hmac = HMAC(key: folderKey)
        let number = Self.bytes(UInt64(partition))
        return hmac.code(of: RawSpan(_elements: number.span)).hex.prefix(16) + "/"
    }

    /// The beginning of the names of all the chunk's objects.
    func prefix(of id: Digest) -> String { appending(id.array, to: folder(of: id.partition)) + "-" }

    func newObject(_ id: Digest, byteCount: Int, random: [UInt8]) -> ColdObject {
        let name = appending(Self.bytes(UInt64(byteCount)).suffix(4) + random, to: prefix(of: id))
        return ColdObject(name: name, id: id, byteCount: byteCount)
    }

    func markName(for object: ColdObject, time: UInt64) -> String {
        appending(Self.bytes(time), to: object.name + ".")
    }

    func object(named name: String) -> ColdObject? {
        guard let (start, suffix) = split(name, at: "-"), let (_, hash) = split(start, at: "/"),
            hash.count == Digest.byteCount
        else { return nil }
        return ColdObject(
            name: name, id: Digest(array: hash), byteCount: Int(Self.number(suffix.prefix(4))))
    }

    func mark(named name: String) -> ColdMark? {
        guard let (start, time) = split(name, at: "."), let id = chunk(of: start) else {
            return nil
        }
        return ColdMark(name: name, object: start, id: id, time: Self.number(time[...]))
    }

    /// Each encrypted part authenticates all that precedes it.
    private func appending(_ part: [UInt8], to start: String) -> String {
        let digits = cipher.seal(part, associatedData: [Array(start.utf8)]).flatMap {
            [Self.digits[Int($0 >> 4)], Self.digits[Int($0 & 15)]]
        }
        return start + String(decoding: digits, as: UTF8.self)
    }

    private func split(_ name: String, at separator: Unicode.Scalar) -> (
        start: String, part: [UInt8]
    )? {
        let text = Array(name.utf8)
        guard let place = text.lastIndex(of: UInt8(ascii: separator)) else { return nil }
        let digits = text[(place + 1)...].compactMap { Self.digits.firstIndex(of: $0) }
        let sealed = stride(from: 1, to: digits.count, by: 2).map {
            UInt8(digits[$0 - 1] << 4 | digits[$0])
        }
        guard place + 1 + 2 * sealed.count == text.count,
            let part = try? cipher.open(sealed, associatedData: [Array(text[...place])])
        else { return nil }
        return (String(decoding: text[..<place], as: UTF8.self), part)
    }

    private static func bytes(_ number: UInt64) -> [UInt8] {
        (0..<8).reversed().map { UInt8(truncatingIfNeeded: number >> (8 * $0)) }
    }

    private static func number(_ bytes: ArraySlice<UInt8>) -> UInt64 {
        bytes.reduce(0) { $0 << 8 | UInt64($1) }
    }
}
