internal import Names
internal import Schema

extension Names {
    /// The name as it is stored. An invalid name refuses the command.
    static func checked(_ name: String) throws(Failure) -> String {
        do {
            return try validated(name)
        } catch {
            switch error {
            case .tooNew: throw refusal(.nameTooNew, name: name)
            case .empty: throw refusal(.nameEmpty)
            case .tooLong(let count):
                throw refusal(.nameTooLong, value: UInt64(count), limit: UInt64(byteCountMax))
            case .slash: throw refusal(.nameSlash, name: name)
            case .reserved: throw refusal(.nameReserved, name: name)
            }
        }
    }
}
