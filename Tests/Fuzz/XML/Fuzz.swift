import FuzzDriver
import XML

/// Checks that a parsed tree survives writing, and that any text is written as well-formed XML.
@main enum XMLFuzz {
    static func main() {
        fuzz { input in
            let bytes = unsafe input.withUnsafeBytes { unsafe Array($0) }
            if let tree = try? XMLElement(parsing: bytes) {
                do throws(XMLError) {
                    let again = try XMLElement(parsing: tree.bytes)
                    precondition(again == tree)
                } catch {
                    // The written form repeats namespace declarations, so it may exceed a limit.
                    guard case .tooLarge = error else { preconditionFailure("\(error)") }
                }
            }
            var writer = XMLWriter()
            writer.element("a", String(decoding: bytes, as: UTF8.self))
            let limits = XMLLimits(byteCountMax: .max)
            precondition((try? XMLElement(parsing: writer.bytes, limits: limits)) != nil)
        }
    }
}
