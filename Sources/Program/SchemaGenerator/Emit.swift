/// Writes the Swift layer of one `.proto` file.
///
/// Conversions and comparisons are never inlined. Otherwise each message gets a copy of those of
/// all messages in it, which takes long to compile.
struct SwiftEmitter {
    private(set) var text = ""
    private var depth = 0

    init(_ file: SchemaFile, shapes: [MessageModel], pairs: [QueryPairs]) {
        line("// Generated from \(file.name). Change that file instead of this one.")
        line("")
        line("internal import CProtobufC")
        line("internal import CSchema")
        for type in file.enums { emit(type) }
        for shape in shapes {
            emit(shape)
            if let query = pairs.first(where: { $0.query == shape.message.name }) { emit(query) }
        }
    }

    private mutating func emit(_ query: QueryPairs) {
        let name = query.query.replacing("Query", with: "Question")
        let signature = "func answer(in any: \(query.query)AnswerAnswer) -> "
        line("")
        line("/// A question of a `\(query.query)`, with the type of its answer.")
        line("package protocol \(name): Sendable {")
        line("associatedtype Answer: Sendable")
        line("var question: \(query.query)Question { get }")
        line("static \(signature)Answer?")
        line("}")
        for (question, answer) in query.pairs {
            line("extension \(question.itemType): \(name) {")
            line("package var question: \(query.query)Question { .\(question.name)(self) }")
            line("package static \(signature)\(answer.itemType)? {")
            line("if case .\(answer.name)(let answer) = any { answer } else { nil }")
            line("}")
            line("}")
        }
    }

    private mutating func line(_ line: String) {
        if line == "}" { depth -= 1 }
        text += String(repeating: "    ", count: depth) + line + "\n"
        if line.hasSuffix(" {") { depth += 1 }
    }

    private mutating func comment(_ comment: String) {
        for line in comment.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
            self.line("///" + line)
        }
    }

    private mutating func emit(_ type: EnumType) {
        line("")
        comment(type.comment)
        line("package enum \(type.name): UInt32, CaseIterable, Sendable {")
        let prefix = snakeCase(type.name).uppercased() + "_"
        for value in type.values {
            comment(value.comment)
            let name =
                value.name.hasPrefix(prefix) ? value.name.dropFirst(prefix.count) : value.name[...]
            line("case \(camelCase(String(name))) = \(value.number)")
        }
        line("}")
    }

    private mutating func emit(_ shape: MessageModel) {
        for choice in shape.choices {
            line("")
            line("package enum \(choice.typeName): Equatable, Sendable {")
            for property in choice.cases {
                comment(property.field.comment)
                line("case \(property.name)(\(property.itemType))")
            }
            emitEquality(choice)
            line("}")
        }
        line("")
        comment(shape.message.comment)
        line("package struct \(shape.message.name): Message {")
        for property in shape.properties {
            comment(property.field.comment)
            line("package var \(property.name): \(property.type)")
        }
        for choice in shape.choices { line("package var \(choice.name): \(choice.typeName)") }
        let parameters =
            shape.properties.map {
                "\($0.name): \($0.type)\($0.emptyValue.map { " = " + $0 } ?? "")"
            }
            + shape.choices.map { "\($0.name): \($0.typeName)" }
        line("")
        line("package init(\(parameters.joined(separator: ", "))) {")
        for name in shape.properties.map(\.name) + shape.choices.map(\.name) {
            line("self.\(name) = \(name)")
        }
        line("}")
        line("")
        line("package static let layout = unsafe Layout(\(shape.initialiser))")
        emitRead(shape)
        emitFill(shape)
        emitEquality(shape)
        line("}")
    }

    private mutating func emitEquality(_ shape: MessageModel) {
        line("")
        line("@inline(never) package static func == (left: Self, right: Self) -> Bool {")
        for property in shape.properties {
            line("guard \(property.comparison) else { return false }")
        }
        for choice in shape.choices {
            line("guard left.\(choice.name) == right.\(choice.name) else { return false }")
        }
        line("return true")
        line("}")
    }

    private mutating func emitEquality(_ choice: OneofModel) {
        line("")
        line("@inline(never) package static func == (left: Self, right: Self) -> Bool {")
        line("switch left {")
        for name in choice.cases.map(\.name) {
            line("case .\(name)(let one):")
            line("if case .\(name)(let other) = right { one == other } else { false }")
        }
        line("}")
        line("}")
    }

    private mutating func emitRead(_ shape: MessageModel) {
        line("")
        line("@inline(never) package init(_ native: Native) throws(SchemaError) {")
        if !shape.message.fields.isEmpty {
            line("let c = unsafe native.bound(to: Cairn__\(shape.message.name).self)")
        }
        for property in shape.properties {
            line("\(property.name) = unsafe \(property.readExpression)")
        }
        for choice in shape.choices {
            line("switch unsafe c.pointee.\(choice.cName)_case.rawValue {")
            for property in choice.cases {
                line("case \(property.field.number):")
                line(
                    "\(choice.name) = unsafe try .\(property.name)(\(property.read(property.member)))"
                )
            }
            line("default: throw .missing(field: \"\(choice.path)\")")
            line("}")
        }
        line("}")
    }

    private mutating func emitFill(_ shape: MessageModel) {
        line("")
        line("@inline(never) package func fill(_ arena: Arena) throws(SchemaError) -> Native {")
        line(
            "let c = unsafe try arena.make(\(shape.initialiser), for: \"\(shape.message.name)\")")
        for property in shape.properties { emitFill(property) }
        for choice in shape.choices {
            line("switch \(choice.name) {")
            for property in choice.cases {
                line("case .\(property.name)(let value):")
                line(
                    "unsafe c.pointee.\(choice.cName)_case = .init(rawValue: \(property.field.number))"
                )
                line("unsafe \(property.member) = \(property.write("value"))")
            }
            line("}")
        }
        line("return unsafe Native(c)")
        line("}")
    }

    private mutating func emitFill(_ property: Property) {
        let name = property.name
        if let countMax = property.countMax {
            line(
                "unsafe (\(property.member), c.pointee.n_\(property.cName)) = try arena.list("
                    + "\(name), max: \(countMax), \"\(property.path)\") { item throws(SchemaError) in "
                    + "unsafe \(property.write("item")) }")
        } else if property.isOptional {
            line("if let \(name) {")
            if property.hasFlag { line("unsafe c.pointee.has_\(property.cName) = 1") }
            line("unsafe \(property.member) = \(property.write(name))")
            line("}")
        } else {
            line("unsafe \(property.member) = \(property.write(name))")
        }
    }
}

extension MessageModel {
    fileprivate var initialiser: String { "cairn__\(snakeCase(message.name))__init" }
}

extension OneofModel {
    fileprivate var cName: String { snakeCase(name) }
}

extension Property {
    fileprivate var name: String { camelCase(field.name) }
    fileprivate var cName: String { field.name.lowercased() }
    fileprivate var member: String { "c.pointee.\(cName)" }

    fileprivate var itemType: String {
        switch kind {
        case .number(let swift): swift
        case .boolean: "Bool"
        case .text: "String"
        case .bytes: "[UInt8]"
        case .fixedBytes(let count): "FixedBytes<\(count)>"
        case .enumeration(let name), .message(let name): name
        }
    }

    fileprivate var type: String {
        if countMax != nil { return "[\(itemType)]" }
        return isOptional ? itemType + "?" : itemType
    }

    fileprivate var emptyValue: String? {
        if countMax != nil { return "[]" }
        return isOptional ? "nil" : nil
    }

    /// Whether protoc-c generates a `has_` flag for the field. Absent strings and messages are null
    /// pointers instead.
    fileprivate var hasFlag: Bool {
        switch kind {
        case .text, .message: false
        default: true
        }
    }

    private var canFail: Bool {
        switch kind {
        case .number, .boolean: false
        default: true
        }
    }

    fileprivate var comparison: String {
        let isTrivial = !canFail && countMax == nil
        return isTrivial ? "left.\(name) == right.\(name)" : "isEqual(left.\(name), right.\(name))"
    }

    fileprivate var readExpression: String {
        if let countMax {
            return "try readList(\(member), count: c.pointee.n_\(cName), max: \(countMax), "
                + "\"\(path)\") { item throws(SchemaError) in unsafe try \(read("item")) }"
        }
        let attempt = canFail ? "try " : ""
        guard isOptional else { return attempt + read(member) }
        let isThere = hasFlag ? "c.pointee.has_\(cName) != 0" : "\(member) != nil"
        return "\(attempt)\(isThere) ? \(read(member)) : nil"
    }

    fileprivate func read(_ value: String) -> String {
        switch kind {
        case .number: value
        case .boolean: "\(value) != 0"
        case .text(let max): "readText(\(value), max: \(max), \"\(path)\")"
        case .bytes(let max): "readBytes(\(value), max: \(max), \"\(path)\")"
        case .fixedBytes: "readFixedBytes(\(value), \"\(path)\")"
        case .enumeration: "readValue(\(value).rawValue, \"\(path)\")"
        case .message(let name): "\(name)(Native(\(value)))"
        }
    }

    fileprivate func write(_ value: String) -> String {
        switch kind {
        case .number: value
        case .boolean: "\(value) ? 1 : 0"
        case .text(let max): "try arena.text(\(value), max: \(max), \"\(path)\")"
        case .bytes(let max): "try arena.bytes(\(value), max: \(max), \"\(path)\")"
        case .fixedBytes: "try arena.bytes(\(value), \"\(path)\")"
        case .enumeration(let name): "Cairn__\(name)(rawValue: \(value).rawValue)"
        case .message(let name): "try \(value).fill(arena).bound(to: Cairn__\(name).self)"
        }
    }
}
