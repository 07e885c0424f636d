/// The REST API as types, shared by the server and its clients.
///
/// An operation is a struct whose properties are its parameters. Its table of fields says where each
/// property travels: in the path, the query, a header or the JSON body. That one table gives
///
/// - the server's reader, which rejects unknown fields and wrong types by name,
/// - the client's writer (`EncodedRequest`), and
/// - the operation's part of the OpenAPI document.
///
/// Response objects have the same kind of table. Types are nested in this namespace, because
/// the layers below have their own types for items, shares and comments.
package enum API {
    package static let prefix = "/api/v1/"
}
