internal import JSON

/// Writes one stored property of a `Root` as a member of a JSON object.
///
/// It finds the property by its offset, because applying a key path at run time costs several times
/// as much as writing the value. The offset comes from the key path, so the types always match.
@safe struct MemberWriter<Root>: Sendable {
    private let body: @Sendable (_ root: UnsafeRawPointer, inout JSONWriter) -> Void

    /// Writes the member in any case.
    static func always<Value: JSONWritable>(_ name: String, _ property: KeyPath<Root, Value>)
        -> Self
    {
        let (name, offset) = (JSONWriter.Name(name), offset(of: property))
        return unsafe Self { root, writer in
            writer.beginMember(name)
            unsafe (root + offset).assumingMemoryBound(to: Value.self).pointee.write(to: &writer)
        }
    }

    /// Leaves the member out if the property is nil.
    static func unlessNil<Value: JSONWritable>(_ name: String, _ property: KeyPath<Root, Value?>)
        -> Self
    {
        let (name, offset) = (JSONWriter.Name(name), offset(of: property))
        return unsafe Self { root, writer in
            guard let value = unsafe (root + offset).assumingMemoryBound(to: Value?.self).pointee
            else { return }
            writer.beginMember(name)
            value.write(to: &writer)
        }
    }

    /// Writes the same member for a struct that has the `Root` as a property.
    func embedded<Outer>(at property: KeyPath<Outer, Root>) -> MemberWriter<Outer> {
        let offset = MemberWriter<Outer>.offset(of: property)
        return unsafe MemberWriter<Outer> { root, writer in unsafe body(root + offset, &writer) }
    }

    private static func offset(of property: PartialKeyPath<Root>) -> Int {
        guard let offset = MemoryLayout<Root>.offset(of: property) else {
            preconditionFailure("a field must be a stored property of a struct")
        }
        return offset
    }
}

extension MemberWriter where Root: FieldTable {
    /// Writes the JSON object of the properties that are sent in the HTTP body.
    static func writeObject(_ root: Root, to writer: inout JSONWriter) {
        let table = Root.fields
        let fields = table.span
        writer.beginObject()
        unsafe withUnsafePointer(to: root) { root in
            for index in fields.indices where fields[index].description.location == .body {
                unsafe fields[index].member.body(root, &writer)
            }
        }
        writer.endObject()
    }
}
