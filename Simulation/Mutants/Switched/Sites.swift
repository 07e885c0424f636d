import Glibc
import SwiftOperators
import SwiftParser
import SwiftSyntax

// `sites FILE...` prints a line for each mechanical mutant of the files, which `mutants.py` reads.
//
// 1. A mutant is a few edits, in which `SWITCH` stands for its switch. With the switch off, the
//    edited code does what the original does.
// 2. The edited code reads the switch only when its value can matter. A run that never reads it is
//    therefore the same with the mutant as without.
// 3. Edits add no lines. An outer mutant comes before the mutants inside it, so edits can nest.

/// Replaces a range of a file's bytes.
struct Edit {
    let range: Range<AbsolutePosition>
    let text: String

    init(before node: some SyntaxProtocol, _ text: String) {
        range = node.trimmedRange.lowerBound..<node.trimmedRange.lowerBound
        self.text = text
    }

    init(after node: some SyntaxProtocol, _ text: String) {
        range = node.trimmedRange.upperBound..<node.trimmedRange.upperBound
        self.text = text
    }

    init(replacing node: some SyntaxProtocol, _ text: String) {
        range = node.trimmedRange
        self.text = text
    }
}

final class SiteFinder: SyntaxVisitor {
    /// Calls that only check the code or make it faster. No run can miss them.
    private static let ignoredCalls: Set = [
        "assert", "assertionFailure", "fatalError", "precondition", "preconditionFailure",
        "reserveCapacity",
    ]
    private static let movedBounds = ["<": "<=", "<=": "<", ">": ">=", ">=": ">"]

    private let path: String
    private let locations: SourceLocationConverter

    init(_ path: String, _ tree: SourceFileSyntax) {
        self.path = path
        locations = SourceLocationConverter(fileName: path, tree: tree)
        super.init(viewMode: .sourceAccurate)
    }

    // MARK: Code that is left out

    override func visit(_ node: StringLiteralExprSyntax) -> SyntaxVisitorContinueKind {
        .skipChildren
    }

    override func visit(_ node: FunctionCallExprSyntax) -> SyntaxVisitorContinueKind {
        isIgnoredCall(node) ? .skipChildren : .visitChildren
    }

    override func visit(_ node: PatternBindingSyntax) -> SyntaxVisitorContinueKind {
        let isText = ["description", "debugDescription"].contains(node.pattern.trimmedDescription)
        return isText && node.accessorBlock != nil ? .skipChildren : .visitChildren
    }

    private func isIgnoredCall(_ node: some SyntaxProtocol) -> Bool {
        let callee = Syntax(node).as(FunctionCallExprSyntax.self)?.calledExpression
        return Self.ignoredCalls.contains(callee?.lastToken(viewMode: .sourceAccurate)?.text ?? "")
    }

    /// Whether the block does nothing but stop the program.
    private func isAssertion(_ block: CodeBlockSyntax) -> Bool {
        block.statements.count == 1 && block.statements.allSatisfy { isIgnoredCall($0.item) }
    }

    // MARK: Conditions

    override func visit(_ node: GuardStmtSyntax) -> SyntaxVisitorContinueKind {
        if isAssertion(node.body) { return .skipChildren }
        for clause in tests(in: node.conditions) { drop(clause, from: "guard") }
        return .visitChildren
    }

    override func visit(_ node: IfExprSyntax) -> SyntaxVisitorContinueKind {
        if isAssertion(node.body) { return .skipChildren }
        if node.elseBody == nil {
            add(node.conditions, "never enters", "if", [Edit(after: node.conditions, ", !SWITCH")])
        }
        for clause in tests(in: node.conditions) {
            if node.conditions.count > 1 { drop(clause, from: "if") } else { negate(clause) }
        }
        return .visitChildren
    }

    override func visit(_ node: WhileStmtSyntax) -> SyntaxVisitorContinueKind {
        for clause in tests(in: node.conditions) where !clause.is(BooleanLiteralExprSyntax.self) {
            negate(clause)
        }
        return .visitChildren
    }

    override func visit(_ node: WhereClauseSyntax) -> SyntaxVisitorContinueKind {
        drop(node.condition, from: "where")
        return .visitChildren
    }

    override func visit(_ node: TernaryExprSyntax) -> SyntaxVisitorContinueKind {
        negate(node.condition)
        return .visitChildren
    }

    /// The clauses that bind no variable.
    private func tests(in conditions: ConditionElementListSyntax) -> [ExprSyntax] {
        conditions.compactMap { $0.condition.as(ExprSyntax.self) }
    }

    private func negate(_ test: ExprSyntax) {
        add(test, "negates", "", [Edit(before: test, "(("), Edit(after: test, ") != SWITCH)")])
    }

    private func drop(_ test: ExprSyntax, from keyword: String) {
        let edits = [Edit(before: test, "(("), Edit(after: test, ") || SWITCH)")]
        add(test, "drops the clause", keyword, edits)
    }

    // MARK: Operators

    override func visit(_ node: InfixOperatorExprSyntax) -> SyntaxVisitorContinueKind {
        func call(_ function: String, _ separator: String) -> [Edit] {
            [
                Edit(before: node, "MutantSwitch.\(function)(SWITCH, "),
                Edit(replacing: node.operator, separator), Edit(after: node, ")"),
            ]
        }
        let symbol = node.operator.trimmedDescription
        if let moved = Self.movedBounds[symbol] {
            add(node, "has \(moved) for \(symbol) in", "", call("compare", ", \(symbol),"))
        } else if symbol == "&&" {
            add(node, "has || for the last && in", "", call("and", ","))
        } else if symbol == "||" {
            add(node, "has && for the last || in", "", call("or", ","))
        } else if ["+", "-"].contains(symbol), node.rightOperand.trimmedDescription == "1" {
            let edit = Edit(replacing: node.rightOperand, "(SWITCH ? 0 : 1)")
            add(node, "drops the \(symbol) 1 of", "", [edit])
        }
        return .visitChildren
    }

    // MARK: Statements

    override func visit(_ node: CodeBlockItemSyntax) -> SyntaxVisitorContinueKind {
        guard let expression = node.item.as(ExprSyntax.self), !expression.is(IfExprSyntax.self),
            !expression.is(SwitchExprSyntax.self), !isIgnoredCall(expression), !isValue(node),
            !initializes(expression)
        else { return .visitChildren }
        let edits = [Edit(before: expression, "if !SWITCH { "), Edit(after: expression, " }")]
        add(expression, "drops", "", edits)
        return .visitChildren
    }

    private func isAssignment(_ node: some SyntaxProtocol) -> Bool {
        let symbol = Syntax(node).as(InfixOperatorExprSyntax.self)?.operator
        return ["=", "+=", "-=", "&+=", "&-=", "|=", "^="].contains(symbol?.trimmedDescription)
    }

    /// Whether the statement probably gives a property its first value.
    private func initializes(_ expression: ExprSyntax) -> Bool {
        let tokens = expression.tokens(viewMode: .sourceAccurate).map(\.text)
        return declaration(around: expression).is(InitializerDeclSyntax.self)
            && (tokens.contains("=") || tokens.contains("init"))
    }

    /// Whether the statement may be the implicit result of a function, a closure or a branch.
    private func isValue(_ item: CodeBlockItemSyntax) -> Bool {
        guard let list = item.parent?.as(CodeBlockItemListSyntax.self), list.count == 1,
            !isAssignment(item.item)
        else { return false }
        var owner = list.parent
        let branches: [SyntaxKind] = [
            .codeBlock, .ifExpr, .switchCase, .switchCaseList, .switchExpr, .expressionStmt,
        ]
        while let kind = owner?.kind, branches.contains(kind) { owner = owner?.parent }
        if let outer = owner?.as(CodeBlockItemSyntax.self) { return isValue(outer) }
        if let function = owner?.as(FunctionDeclSyntax.self) {
            return function.signature.returnClause != nil
        }
        let statements: [SyntaxKind] = [
            .catchClause, .deferStmt, .deinitializerDecl, .doStmt, .forStmt, .repeatStmt,
            .whileStmt,
        ]
        return !statements.contains(owner?.kind ?? .missing)
    }

    // MARK: Printing

    /// The member or top-level declaration that contains the node.
    private func declaration(around node: some SyntaxProtocol) -> Syntax {
        var inner = Syntax(node)
        while let outer = inner.parent, !outer.is(MemberBlockItemSyntax.self),
            outer.parent?.is(SourceFileSyntax.self) != true
        {
            inner = outer
        }
        return inner
    }

    private func lines(of node: some SyntaxProtocol) -> String {
        let range = node.trimmedRange
        return "\(locations.location(for: range.lowerBound).line)"
            + " \(locations.location(for: range.upperBound).line)"
    }

    private func add(
        _ node: some SyntaxProtocol, _ change: String, _ keyword: String, _ edits: [Edit]
    ) {
        let code = "\(keyword) \(node.trimmedDescription)".split(whereSeparator: \.isWhitespace)
        let fields = [
            path, lines(of: node), lines(of: declaration(around: node)),
            "\(change) `\(code.joined(separator: " "))`",
        ]
        let texts = edits.map {
            "\($0.range.lowerBound.utf8Offset) \($0.range.upperBound.utf8Offset) \($0.text)"
        }
        print((fields + texts).joined(separator: "\t"))
    }
}

func contents(of path: String) -> String {
    guard freopen(path, "r", stdin) != nil else { fatalError("cannot read \(path)") }
    var text = ""
    while let line = readLine(strippingNewline: false) { text += line }
    return text
}

for path in CommandLine.arguments.dropFirst() {
    let tree = Parser.parse(source: contents(of: path))
    // The parser leaves operators in flat sequences. Folding applies their precedence.
    SiteFinder(path, tree).walk(OperatorTable.standardOperators.foldAll(tree) { _ in })
}
