internal import Schema
internal import World

extension MediaFacts {
    /// Parses the output of `SandboxedTool.imageHeader` or `videoHeader`: lines of a name, a colon or
    /// an equals sign, and a value. It stays bytes, because the file chooses most of it.
    init?(header: [UInt8]) {
        let lines = header.split(separator: 0x0A)
        func numbers(_ name: String) -> [Int] {
            let line = lines.first { $0.starts(with: name.utf8) }?.dropFirst(name.utf8.count) ?? []
            return line.prefix(40).split { $0 &- 0x30 >= 10 }.compactMap {
                Int(String(decoding: $0.prefix(9), as: UTF8.self))
            }
        }
        guard let width = (numbers("width:") + numbers("width=")).first, width > 0,
            let height = (numbers("height:") + numbers("height=")).first, height > 0
        else { return nil }
        // Exif's orientations from 5 on include a quarter turn.
        let isTurned =
            numbers("orientation:").first ?? 1 >= 5 || (numbers("rotation=").first ?? 0) % 180 == 90
        let dates = [
            "exif-ifd2-DateTimeOriginal:", "exif-ifd2-DateTimeDigitized:", "TAG:creation_time=",
        ]
        self.init(
            width: UInt32(isTurned ? height : width), height: UInt32(isTurned ? width : height),
            taken: dates.lazy.compactMap { Self.time(numbers($0)) }.first)
    }

    /// Cameras without a clock write zeros, or the first day of 1970.
    private static func time(_ parts: [Int]) -> UInt64? {
        let ranges = [1971...2200, 1...12, 1...31, 0...23, 0...59, 0...60]
        guard parts.count >= 6, zip(ranges, parts).allSatisfy({ $0.contains($1) }) else {
            return nil
        }
        let day = CalendarDate(year: parts[0], month: parts[1], day: parts[2]).daysSince1970
        return UInt64(((day * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5]) * 1_000_000_000
    }
}
