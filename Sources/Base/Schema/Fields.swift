internal import CProtobufC

// The building blocks of the generated code: a reader and a writer for each field type. Both reject
// values that break the rules documented at `Message`. Thousands of fields call them, so inlining
// them would add minutes to the build.

/// protobuf-c's descriptor of one message type. It is constant, hence `@unchecked Sendable`.
@safe package struct Layout: @unchecked Sendable {
    let descriptor: UnsafePointer<ProtobufCMessageDescriptor>

    /// Reads the descriptor from an empty message, because Swift can't take the address of a C
    /// constant.
    @inline(never) @_semantics("optimize.sil.specialize.generic.never")
    init<Struct>(_ initialise: (UnsafeMutablePointer<Struct>?) -> Void) {
        let empty = UnsafeMutablePointer<Struct>.allocate(capacity: 1)
        defer { unsafe empty.deallocate() }
        unsafe initialise(empty)
        unsafe descriptor = UnsafeRawPointer(empty).load(as: ProtobufCMessage.self).descriptor
    }
}

@inline(never) @_semantics("optimize.sil.specialize.generic.never")
func isEqual<Value: Equatable>(_ left: Value, _ right: Value) -> Bool {
    left == right
}

// MARK: - Reading

@inline(never) func readText(
    _ text: UnsafePointer<CChar>?, max: Int, _ field: String
) throws(SchemaError) -> String {
    guard let text = unsafe text else { preconditionFailure("a present string has no address") }
    // Leave out the NUL that protobuf-c appends to a string; the allocation's size includes it.
    let bytes = unsafe UnsafeRawBufferPointer(start: text, count: Arena.byteCount(of: text) - 1)
    guard bytes.count <= max else {
        throw .tooLong(field: field, byteCount: bytes.count, max: max)
    }
    let units = unsafe bytes.assumingMemoryBound(to: UInt8.self).span
    guard unsafe !bytes.contains(0), let text = try? UTF8Span(validating: units) else {
        throw .notText(field: field)
    }
    return String(copying: text)
}

@inline(never) func readBytes(
    _ bytes: ProtobufCBinaryData, max: Int, _ field: String
) throws(SchemaError) -> [UInt8] {
    let bytes = unsafe UnsafeBufferPointer(start: bytes.data, count: bytes.len)
    guard bytes.count <= max else {
        throw .tooLong(field: field, byteCount: bytes.count, max: max)
    }
    return unsafe Array(bytes)
}

@inline(never) func readFixedBytes<let byteCount: Int>(
    _ bytes: ProtobufCBinaryData, _ field: String
) throws(SchemaError) -> FixedBytes<byteCount> {
    let bytes = unsafe UnsafeRawBufferPointer(start: bytes.data, count: bytes.len)
    guard let fixed = unsafe FixedBytes<byteCount>(bytes.bytes) else {
        throw .wrongLength(field: field, byteCount: bytes.count, expected: byteCount)
    }
    return fixed
}

func readValue<Value: RawRepresentable<UInt32>>(
    _ value: UInt32, _ field: String
) throws(SchemaError) -> Value {
    guard let known = Value(rawValue: value) else {
        throw .unknownValue(field: field, value: value)
    }
    return known
}

func readList<Native, Item>(
    _ items: UnsafeMutablePointer<Native>?, count: Int, max: Int, _ field: String,
    _ read: (Native) throws(SchemaError) -> Item
) throws(SchemaError) -> [Item] {
    try checkCount(count, max: max, field)
    guard count > 0, let items = unsafe items else { return [] }
    return try Array(capacity: count) { list throws(SchemaError) in
        for index in 0..<count { list.append(unsafe try read(items[index])) }
    }
}

private func checkCount(_ count: Int, max: Int, _ field: String) throws(SchemaError) {
    guard count <= max else { throw .tooMany(field: field, count: count, max: max) }
}

// MARK: - Writing

extension Arena {
    /// Allocates and initializes an empty message.
    func make<Struct>(
        _ initialise: (UnsafeMutablePointer<Struct>?) -> Void, for message: String
    ) throws(SchemaError) -> UnsafeMutablePointer<Struct> {
        let made = unsafe try take(1, of: Struct.self, for: message)
        unsafe initialise(made)
        return unsafe made
    }

    @inline(never) func text(
        _ text: String, max: Int, _ field: String
    ) throws(SchemaError) -> UnsafeMutablePointer<CChar> {
        let byteCount = text.utf8.count
        guard byteCount <= max else { throw .tooLong(field: field, byteCount: byteCount, max: max) }
        let copy = unsafe try take(byteCount + 1, of: UInt8.self, for: field)
        var text = text
        let hasNUL = text.withUTF8 { bytes in
            guard let first = bytes.baseAddress else { return false }
            unsafe copy.initialize(from: first, count: byteCount)
            return unsafe bytes.contains(0)
        }
        guard !hasNUL else { throw .notText(field: field) }
        unsafe copy[byteCount] = 0
        return unsafe UnsafeMutableRawPointer(copy).assumingMemoryBound(to: CChar.self)
    }

    @inline(never) func bytes(
        _ bytes: [UInt8], max: Int, _ field: String
    ) throws(SchemaError) -> ProtobufCBinaryData {
        guard bytes.count <= max else {
            throw .tooLong(field: field, byteCount: bytes.count, max: max)
        }
        let copy = unsafe try take(bytes.count, of: UInt8.self, for: field)
        unsafe bytes.withUnsafeBufferPointer { bytes in
            if let first = bytes.baseAddress {
                unsafe copy.initialize(from: first, count: bytes.count)
            }
        }
        return unsafe ProtobufCBinaryData(len: bytes.count, data: copy)
    }

    @inline(never) func bytes<let byteCount: Int>(
        _ bytes: FixedBytes<byteCount>, _ field: String
    ) throws(SchemaError) -> ProtobufCBinaryData {
        let copy = unsafe try take(byteCount, of: UInt8.self, for: field)
        unsafe UnsafeMutableRawPointer(copy).storeBytes(
            of: bytes.bytes, as: [byteCount of UInt8].self)
        return unsafe ProtobufCBinaryData(len: byteCount, data: copy)
    }

    func list<Item, Native>(
        _ items: [Item], max: Int, _ field: String,
        _ write: (Item) throws(SchemaError) -> Native
    ) throws(SchemaError) -> (UnsafeMutablePointer<Native>?, count: Int) {
        try checkCount(items.count, max: max, field)
        guard !items.isEmpty else { return (nil, 0) }
        let list = unsafe try take(items.count, of: Native.self, for: field)
        for index in items.indices { unsafe list[index] = try write(items[index]) }
        return unsafe (list, items.count)
    }

    private func take<Element>(
        _ count: Int, of type: Element.Type, for part: String
    ) throws(SchemaError) -> UnsafeMutablePointer<Element> {
        unsafe try take(count * MemoryLayout<Element>.stride, for: part)
            .bindMemory(to: type, capacity: count)
    }

    @inline(never) private func take(
        _ byteCount: Int, for part: String
    ) throws(SchemaError) -> UnsafeMutableRawPointer {
        guard let piece = unsafe take(byteCount) else {
            throw .tooComplex(message: part, byteCountMax: byteCountMax)
        }
        return unsafe piece
    }
}
