package import Schema

/// Collects the pages of a drive's file usage, in bounded memory and with little work per page.
///
/// 1. Files are duplicates if they have the same size and checksum. A file without a checksum is
///    compared by its digest. Empty files aren't compared.
/// 2. If there are too many files to compare, the smallest are given up, because they free the least.
/// 3. A file that is listed twice, because it has moved, is never its own duplicate.
package struct UsageTally {
    package struct Copy: Equatable {
        package let item: UInt64
        package let version: UInt64
        package let byteCountCharged: UInt64
    }

    private struct ContentKey: Hashable {
        let hash: FixedBytes<32>
        let byteCount: UInt64
    }

    /// The files of similar size. Only those with a duplicate need an array.
    private struct SizeClass {
        var firsts: [ContentKey: Copy] = [:]
        var others: [ContentKey: [Copy]] = [:]
        var count = 0
    }

    /// The files that free the most, and the files that have old versions, in descending order.
    package private(set) var largest: [FileUsage] = []
    package private(set) var versioned: [FileUsage] = []
    package private(set) var oldVersions = (count: 0 as UInt64, byteCount: 0 as UInt64)
    package private(set) var trash = (count: 0 as UInt64, byteCount: 0 as UInt64)
    /// Whether a file had too many versions to add them all up.
    package private(set) var lacksVersions = false
    /// Smaller files aren't compared.
    package private(set) var comparedByteCountMin: UInt64 = 1

    private let listedCountMax: Int
    private let comparedCountMax: Int
    /// By the lowest size of each class.
    private var classes: [UInt64: SizeClass] = [:]
    private var comparedCount = 0

    package init(listedCountMax: Int, comparedCountMax: Int) {
        self.listedCountMax = listedCountMax
        self.comparedCountMax = comparedCountMax
    }

    /// Files that are charged less can't be listed any more, except for their old versions.
    package var byteCountMin: UInt64 {
        let last = largest.count < listedCountMax ? nil : largest.last
        return min(comparedByteCountMin, last?.byteCountCharged ?? 1)
    }

    package mutating func add(_ page: FileUsageAnswer) {
        trash.count += page.trashedCount
        trash.byteCount.addClamping(page.trashedByteCount)
        lacksVersions = lacksVersions || page.isCut
        for file in page.files {
            if file.oldByteCount > 0 {
                oldVersions.count += file.oldVersionCount
                oldVersions.byteCount.addClamping(file.oldByteCount)
            }
            compare(file)
        }
        largest = best(of: largest, and: page.files, by: \.byteCountCharged)
        versioned = best(of: versioned, and: page.files, by: \.oldByteCount)
    }

    /// The sets of files with the same content, each with its oldest file first. The sets that free
    /// the most come first.
    package func duplicates() -> [[Copy]] {
        var sets: [(copies: [Copy], byteCount: UInt64)] = []
        for sizeClass in classes.values {
            for (key, others) in sizeClass.others {
                var seen: Set<UInt64> = []
                let copies = (others + [sizeClass.firsts[key]].compactMap(\.self))
                    .filter { seen.insert($0.item).inserted }.sorted { $0.item < $1.item }
                if copies.count > 1 { sets.append((copies, Self.byteCountFreed(by: copies))) }
            }
        }
        sets.sort { ($1.byteCount, $0.copies[0].item) < ($0.byteCount, $1.copies[0].item) }
        return sets.map(\.copies)
    }

    /// What deleting all copies but the first frees.
    package static func byteCountFreed(by copies: [Copy]) -> UInt64 {
        copies.dropFirst().reduce(into: 0) { $0.addClamping($1.byteCountCharged) }
    }

    private func best(
        of known: [FileUsage], and files: [FileUsage], by byteCount: (FileUsage) -> UInt64
    ) -> [FileUsage] {
        let floor = known.count < listedCountMax ? 0 : known.last.map(byteCount) ?? 0
        let sorted = (known + files.filter { byteCount($0) > floor }).sorted {
            (byteCount($1), $0.item) < (byteCount($0), $1.item)
        }
        var seen: Set<UInt64> = []
        return Array(sorted.filter { seen.insert($0.item).inserted }.prefix(listedCountMax))
    }

    private mutating func compare(_ file: FileUsage) {
        guard file.byteCount >= comparedByteCountMin, let hash = file.checksum ?? file.digest else {
            return
        }
        let key = ContentKey(hash: hash, byteCount: file.byteCount)
        let copy = Copy(
            item: file.item, version: file.version, byteCountCharged: file.byteCountCharged)
        func insert(into sizeClass: inout SizeClass) {
            sizeClass.count += 1
            guard sizeClass.firsts[key] != nil else { return sizeClass.firsts[key] = copy }
            sizeClass.others[key, default: []].append(copy)
        }
        insert(into: &classes[Self.sizeClass(of: file.byteCount).lowerBound, default: SizeClass()])
        comparedCount += 1
        guard comparedCount > comparedCountMax, let smallest = classes.keys.min() else { return }
        comparedCount -= classes.removeValue(forKey: smallest)?.count ?? 0
        comparedByteCountMin = Self.sizeClass(of: smallest).upperBound
    }

    /// The sizes that have the same six highest bits. They differ by 3 % at most.
    private static func sizeClass(of byteCount: UInt64) -> Range<UInt64> {
        let shift = max(0, UInt64.bitWidth - byteCount.leadingZeroBitCount - 6)
        let lowest = (byteCount >> shift) << shift
        return lowest..<lowest + 1 << shift
    }
}

extension UInt64 {
    /// A sum over pages may count a file that moves several times, so the quota doesn't bound it.
    mutating func addClamping(_ other: UInt64) { self += Swift.min(other, .max - self) }
}
