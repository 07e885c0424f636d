internal import Glibc

/// Encodes an image's colours in about thirty characters (https://blurha.sh). The web page shows
/// them as a placeholder until the thumbnail has loaded.
enum BlurHash {
    /// The number of cosine components along the image's longer and shorter side.
    private static let waveCounts = (longer: 4, shorter: 3)

    /// Returns nil if `picture` isn't in netpbm's PPM format.
    static func text(of picture: [UInt8]) -> String? {
        guard let picture = LinearRGBImage(picture) else { return nil }
        let isWide = picture.width >= picture.height
        let columnCount = isWide ? waveCounts.longer : waveCounts.shorter
        let rowCount = isWide ? waveCounts.shorter : waveCounts.longer
        let waves = (0..<rowCount).flatMap { row in
            (0..<columnCount).map { column in picture.amplitudes(column, row) }
        }
        let largest = waves.dropFirst().reduce(0) { max($0, abs($1).max()) }
        let scale = min(max(Int(largest * 166 - 0.5), 0), 82)
        var text = ""
        append(columnCount - 1 + (rowCount - 1) * 9, 1, to: &text)
        append(scale, 1, to: &text)
        append(waves[0].reduced { sRGB($0) }.reduce(0) { $0 << 8 | $1 }, 4, to: &text)
        for wave in waves.dropFirst() {
            let steps = wave.reduced { amplitude in
                let part = amplitude / (Double(scale + 1) / 166)
                let root = part < 0 ? -(-part).squareRoot() : part.squareRoot()
                return min(max(Int((root * 9 + 9.5).rounded(.down)), 0), 18)
            }
            append(steps.reduce(0) { $0 * 19 + $1 }, 2, to: &text)
        }
        return text
    }

    private static let digits = Array(
        "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz#$%*+,-.:;=?@[]^_{|}~")

    private static func append(_ value: Int, _ digitCount: Int, to text: inout String) {
        var (rest, word) = (value, [] as [Character])
        for _ in 0..<digitCount {
            word.append(digits[rest % digits.count])
            rest /= digits.count
        }
        text += word.reversed()
    }

    fileprivate static func linear(_ byte: UInt8) -> Double {
        let value = Double(byte) / 255
        return value <= 0.04045 ? value / 12.92 : pow((value + 0.055) / 1.055, 2.4)
    }

    private static func sRGB(_ linear: Double) -> Int {
        let value = min(max(linear, 0), 1)
        let curved = value <= 0.0031308 ? value * 12.92 : 1.055 * pow(value, 1 / 2.4) - 0.055
        return Int(curved * 255 + 0.5)
    }
}

extension SIMD3<Double> {
    fileprivate func reduced(_ body: (Double) -> Int) -> [Int] { [body(x), body(y), body(z)] }
}

private func abs(_ vector: SIMD3<Double>) -> SIMD3<Double> {
    vector.replacing(with: -vector, where: vector .< 0)
}

/// A small image with linear-light values instead of sRGB bytes.
private struct LinearRGBImage {
    let width: Int
    let height: Int
    private let pixels: [SIMD3<Double>]

    /// Parses PPM: `P6`, width, height and the maximum value, each followed by white space, and
    /// then three bytes per pixel.
    init?(_ bytes: [UInt8]) {
        var place = 0
        func word() -> String {
            let rest = bytes.dropFirst(place).prefix(16).prefix { !" \n\t\r".utf8.contains($0) }
            place += rest.count + 1
            return String(decoding: rest, as: UTF8.self)
        }
        guard word() == "P6", let width = Int(word()), let height = Int(word()), word() == "255",
            1...256 ~= width, 1...256 ~= height, bytes.count - place == 3 * width * height
        else { return nil }
        self.width = width
        self.height = height
        pixels = stride(from: place, to: bytes.count, by: 3).map { start in
            SIMD3(
                BlurHash.linear(bytes[start]), BlurHash.linear(bytes[start + 1]),
                BlurHash.linear(bytes[start + 2]))
        }
    }

    /// Returns the amplitudes of the cosine component with `column` horizontal and `row` vertical
    /// half-periods.
    func amplitudes(_ column: Int, _ row: Int) -> SIMD3<Double> {
        var sum = SIMD3<Double>()
        for y in 0..<height {
            let vertical = cos(.pi * Double(row * y) / Double(height))
            for x in 0..<width {
                let wave = vertical * cos(.pi * Double(column * x) / Double(width))
                sum += pixels[y * width + x] * wave
            }
        }
        return sum * ((column == 0 && row == 0 ? 1 : 2) / Double(width * height))
    }
}
