internal import Crypto
internal import Reconcile

/// The file that ties a folder to its state.
///
/// It has two lines of equal length, each with a checksum. Passes overwrite them in turn, so a torn
/// write leaves the previous pass, and advancing needs no free space.
struct Marker: Equatable {
    static let lineByteCount = 3 * 17

    var pairing: UInt64
    var pass: UInt64

    var next: Marker { Marker(pairing: pairing, pass: pass &+ 1) }
    var offset: Int { Int(pass % 2) * Self.lineByteCount }

    var line: [UInt8] {
        let text = Array("\(pairing.paddedHex) \(pass.paddedHex) ".utf8)
        return text + SyncItem.Content(of: text).digest.hex.utf8.prefix(16) + [UInt8(ascii: "\n")]
    }

    /// The latest intact line of a marker file.
    static func parse(_ bytes: [UInt8]) -> Marker? {
        [0, lineByteCount].compactMap { offset -> Marker? in
            let line = Array(bytes.dropFirst(offset).prefix(lineByteCount))
            let numbers = line.split(separator: UInt8(ascii: " ")).prefix(2).compactMap {
                UInt64(String(decoding: $0, as: UTF8.self), radix: 16)
            }
            guard numbers.count == 2 else { return nil }
            let marker = Marker(pairing: numbers[0], pass: numbers[1])
            return marker.line == line ? marker : nil
        }.max { $0.pass < $1.pass }
    }
}

extension FolderPath {
    static let privateName = ".cairn"
    package static let privateFolder = top.appending(privateName)
    static let marker = privateFolder.appending("marker")
}

extension UInt64 {
    var paddedHex: String {
        let digits = String(self, radix: 16)
        return String(repeating: "0", count: 16 - digits.utf8.count) + digits
    }
}
