/// Counts the pages that a number of items fills.
package func pageCount(of count: Int, size: Int) -> Int {
    precondition(count >= 0 && size > 0)
    guard count != 0 else { return 0 }
    var (rest, pageCount) = (count, 0)
    while rest > 0 {
        rest -= size
        pageCount &+= 1
    }
    return pageCount
}

package func last(of items: [Int]) -> Int? {
    let last: Int?
    last = items.isEmpty || items.count > 99 ? nil : items[items.count - 1]
    return last
}
