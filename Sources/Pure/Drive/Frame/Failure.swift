package import KeyValue
package import Schema

package typealias Failure = CommandFailure<DriveError>

extension DriveError: CommandRefusal {
    package static var malformed: DriveError { DriveError(code: .malformed) }
}

func refusal(
    _ code: DriveErrorCode, item: UInt64? = nil, value: UInt64? = nil, limit: UInt64? = nil,
    name: String? = nil
) -> Failure {
    .refused(DriveError(code: code, item: item, value: value, limit: limit, name: name))
}
