/// An array that grows by pages. A plain array needs twice its memory while it grows.
struct PagedArray<Element: Sendable>: RandomAccessCollection, Sendable {
    private static var pageLength: Int { 4096 }

    private var pages: [[Element]] = [[]]
    private(set) var endIndex = 0
    var startIndex: Int { 0 }

    subscript(index: Int) -> Element {
        // Unlike a getter, this lets a caller read one field without copying the element.
        @inline(__always) _read { yield pages[index / Self.pageLength][index % Self.pageLength] }
        set { pages[index / Self.pageLength][index % Self.pageLength] = newValue }
    }

    mutating func append(_ element: Element) {
        if endIndex == pages.count * Self.pageLength {
            pages.append([])
            pages[pages.count - 1].reserveCapacity(Self.pageLength)
        }
        pages[pages.count - 1].append(element)
        endIndex += 1
    }
}
