/// The new values of changed rows, looked up by the key's index in insertion order.
package protocol ChangedRowValues {
    /// Calls `body` with the changed value. Returns nil if the row was removed.
    func withValue<Result>(_ number: Int, _ body: (RawSpan) -> Result) -> Result?
}

extension [[UInt8]?]: ChangedRowValues {
    package func withValue<Result>(_ number: Int, _ body: (RawSpan) -> Result) -> Result? {
        self[number].map { unsafe body($0.span.bytes) }
    }
}

/// The keys of changes on top of a store. They are numbered in insertion order, and sorted only for
/// range scans.
package struct SortedKeys: Sendable {
    private var keys = KeyTable()
    /// The keys' insertion indexes, sorted by key. Keys that were added since the last `sort` are
    /// missing.
    private var sorted: [Int] = []

    package init() {}

    package var count: Int { keys.count }
    /// The number of keys that were added since the last `sort`.
    package var unsortedCount: Int { keys.count - sorted.count }
    package var byteCount: Int { keys.byteCount }

    package mutating func add(_ key: RawSpan) -> Int { keys.add(key) }

    package func number(of key: RawSpan) -> Int? { keys.number(of: key) }

    package func key(_ number: Int) -> [UInt8] { keys.key(number) }

    package func withKey<Result>(_ number: Int, _ body: (RawSpan) -> Result) -> Result {
        keys.withKey(number, body)
    }

    /// Removes all keys, but keeps the allocated memory.
    package mutating func removeAll() {
        keys.removeAll()
        sorted.removeAll(keepingCapacity: true)
    }

    /// The insertion indexes of all keys, sorted by key. Call `sort` first.
    package var order: [Int] {
        precondition(sorted.count == keys.count, "the keys must be sorted first")
        return sorted
    }

    /// Sorts the keys that were added since the last call, and merges them in from the end. Each
    /// new key costs one binary search, so most old keys are never compared.
    package mutating func sort() {
        let added = keys.sorted(sorted.count..<keys.count)
        guard !added.isEmpty else { return }
        var end = sorted.count
        sorted.append(contentsOf: added)
        for place in added.indices.reversed() {
            let number = added[place]
            var (low, high) = (0, end)
            while low < high {
                let middle = (low + high) / 2
                if keys.precedes(sorted[middle], number) { low = middle + 1 } else { high = middle }
            }
            // Shift the later keys up, to make space for this key and the remaining new ones.
            unsafe sorted.withUnsafeMutableBufferPointer { all in
                guard let first = unsafe all.baseAddress?.advanced(by: low) else { return }
                unsafe first.advanced(by: place + 1).update(from: first, count: end - low)
            }
            sorted[low + place] = number
            end = low
        }
    }

    // MARK: Reading

    /// Scans the store `base` as if the changes were applied to it. Call `sort` first.
    package func scan(
        _ range: KeyRange, descending: Bool, of values: some ChangedRowValues,
        over base: any StoreReader, _ body: (_ key: RawSpan, _ value: RawSpan) -> Bool
    ) throws(StoreError) {
        precondition(sorted.count == keys.count, "the keys must be sorted first")
        let first = place(of: range.lower)
        let end = range.upper.map { place(of: $0) } ?? sorted.count
        guard first < end else { return try base.scan(range, descending: descending, body) }
        var shownCount = 0
        var next: Int? {
            guard shownCount < end - first else { return nil }
            return sorted[descending ? end - 1 - shownCount : first + shownCount]
        }
        /// Passes a change to `body`, unless it is a removal. Returns whether to continue.
        func show(_ number: Int) -> Bool {
            shownCount += 1
            return keys.withKey(number) { key in values.withValue(number) { body(key, $0) } ?? true
            }
        }
        var shouldContinue = true
        try base.scan(range, descending: descending) { key, value in
            while let number = next {
                let difference = keys.compare(number, to: key)
                if descending ? difference < 0 : difference > 0 { break }
                shouldContinue = show(number)
                // A change of the same key replaces the pair from `base`.
                if !shouldContinue || difference == 0 { return shouldContinue }
            }
            shouldContinue = body(key, value)
            return shouldContinue
        }
        while shouldContinue, let number = next { shouldContinue = show(number) }
    }

    /// Returns the first index in sorted order whose key is not less than `key`.
    private func place(of key: [UInt8]) -> Int {
        var (low, high) = (0, sorted.count)
        while low < high {
            let middle = (low + high) / 2
            if unsafe keys.compare(sorted[middle], to: key.span.bytes) < 0 {
                low = middle + 1
            } else {
                high = middle
            }
        }
        return low
    }
}
