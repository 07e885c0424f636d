/// A cache of recently used values, in two generations. When the new generation is full, the old
/// one is dropped. A hit in the old generation moves the value to the new one.
@usableFromInline package struct BoundedCache<Key: Hashable, Value> {
    @usableFromInline var new: [Key: Value] = [:]
    @usableFromInline var old: [Key: Value] = [:]
    /// The weight of all that was put into the new generation.
    @usableFromInline var weight = 0
    @usableFromInline let weigh: (@Sendable (Value) -> Int)?
    /// The limit of each generation: its number of values, or their weight.
    @usableFromInline package var sizeMax: Int

    @inlinable package init(sizeMax: Int, weighing weigh: (@Sendable (Value) -> Int)? = nil) {
        self.sizeMax = sizeMax
        self.weigh = weigh
    }

    @inlinable package mutating func value(_ key: Key) -> Value? {
        if let value = new[key] { return value }
        guard !old.isEmpty, let value = old.removeValue(forKey: key) else { return nil }
        put(value, key)
        return value
    }

    @inlinable package mutating func put(_ value: Value, _ key: Key) {
        if (weigh == nil ? new.count : weight) >= sizeMax {
            // The new generation reuses the old one's memory, unless the limit fell.
            swap(&old, &new)
            new.removeAll(keepingCapacity: new.count <= sizeMax)
            weight = 0
        }
        let replaced = new.updateValue(value, forKey: key)
        if let weigh { weight += weigh(value) - (replaced.map(weigh) ?? 0) }
    }

    /// Changes the value of a cached key, but not its weight.
    @inlinable package mutating func change(_ key: Key, _ body: (inout Value) -> Void) {
        // The lookup moves the value to the new generation.
        guard var value = value(key) else { return }
        new[key] = nil  // drop this reference, so the value is changed in place
        body(&value)
        new[key] = value
    }

    /// Replaces the value of a cached key. Returns false if the key isn't cached.
    @inlinable package mutating func replace(_ value: Value, _ key: Key) -> Bool {
        guard self.value(key) != nil else { return false }
        new[key] = value
        return true
    }

    @inlinable package mutating func remove(_ key: Key) {
        new.removeValue(forKey: key)
        if !old.isEmpty { old.removeValue(forKey: key) }
    }

    @inlinable package mutating func removeAll() {
        new.removeAll()
        old.removeAll()
        weight = 0
    }

    @inlinable package subscript(key: Key) -> Value? {
        mutating get { value(key) }
        set { if let newValue { put(newValue, key) } else { remove(key) } }
    }
}

extension BoundedCache: Sendable where Key: Sendable, Value: Sendable {}
