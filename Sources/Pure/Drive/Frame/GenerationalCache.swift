/// A bounded cache of recently used values, in two generations. When the new generation is full,
/// the old one is dropped. A hit in the old generation moves the value to the new one.
package struct GenerationalCache<Key: Hashable, Value> {
    private var new: [Key: Value] = [:]
    private var old: [Key: Value] = [:]
    /// The size limit of each generation.
    var countMax: Int

    package init(countMax: Int) {
        self.countMax = countMax
    }

    package mutating func value(_ key: Key) -> Value? {
        if let value = new[key] { return value }
        guard let value = old.removeValue(forKey: key) else { return nil }
        put(value, key)
        return value
    }

    package mutating func put(_ value: Value, _ key: Key) {
        if new.count >= countMax {
            // The new generation reuses the old one's memory, unless the limit fell.
            swap(&old, &new)
            new.removeAll(keepingCapacity: new.count <= countMax)
        }
        new[key] = value
    }

    mutating func change(_ key: Key, _ body: (inout Value) -> Void) {
        // The lookup moves the value to the new generation.
        guard var value = value(key) else { return }
        new[key] = nil  // drop this reference, so the value is changed in place
        body(&value)
        new[key] = value
    }

    /// Replaces the value of a cached key. Returns false if the key isn't cached.
    mutating func replace(_ value: Value, _ key: Key) -> Bool {
        guard self.value(key) != nil else { return false }
        new[key] = value
        return true
    }

    mutating func remove(_ key: Key) {
        new.removeValue(forKey: key)
        if !old.isEmpty { old.removeValue(forKey: key) }
    }

    mutating func removeAll() {
        new.removeAll()
        old.removeAll()
    }
}
