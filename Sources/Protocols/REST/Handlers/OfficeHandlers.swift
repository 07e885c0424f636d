internal import APIModel
internal import Identity
internal import Office
internal import World

// Handlers that lead to the office editor. The editor itself speaks WOPI.
extension RESTService {
    static let officeRoutes = [Route(getOfficeFormats), Route(openOffice)]

    private func getOfficeFormats(_: API.GetOfficeFormats, _: APICall) async throws
        -> API.OfficeFormats
    {
        let discovery = try await office.discovery()
        return API.OfficeFormats {
            ($0.editable, $0.viewable) = (discovery?.editable ?? [], discovery?.viewable ?? [])
        }
    }

    private func openOffice(_ input: API.OpenOffice, _ call: APICall) async throws
        -> API.OfficeSession
    {
        let session = try await office.open(
            call.item(input.id), for: call.caller,
            presenting: Credentials(of: call.request, from: call.origin))
        return API.OfficeSession {
            ($0.url, $0.token) = (session.url, session.token)
            $0.expires = Int(session.expires.nanosecondsSince1970 / 1_000_000)
        }
    }
}
