internal import Accounts
internal import Coding
internal import Crypto
internal import KeyValue
internal import Schema
package import World

/// An app's request for an API token, as the consent screen shows it.
package struct LoginFlow: Sendable {
    package static let lifetime = Duration.seconds(20 * 60)

    /// The name that the app has given itself. Nothing proves it.
    package let appName: String
    /// The IP address from which the app has asked.
    package let address: String
    package let expires: WallTime
    /// The hash of the token row that records the user's approval.
    fileprivate let approval: FixedBytes<32>
}

// The login flow gives an app an API token without showing it the account's password. The app keeps
// a poll token, and opens a code in the browser, where the user logs in and approves.
//
// 1. Beginning a flow stores nothing, so anonymous callers can't fill the control group. The code
//    holds the flow in encrypted form, and every gateway can read it.
// 2. An approval is a token row that expires with the flow. Its hash is a keyed code of the poll
//    token, so no bearer token matches it, and the code in the browser can't redeem it.
// 3. The first poll after the approval exchanges that row for a new token, in one command. So the
//    token is handed out once, and revoking the account's tokens also ends its approvals.
extension Authenticator {
    private static let codeContext = Array("login flow".utf8)
    private static let appNameByteCountMax = 200

    /// Returns the secret with which the app polls, and the code for the consent screen.
    package func beginLoginFlow(appName: String, for guest: Caller) async throws -> (
        pollToken: String, code: String
    ) {
        let pollToken = Base64URL.encode(random.bytes(count: 32))
        let address = Array(guest.address.utf8.prefix(64))
        var plaintext = [UInt8](fixed: now + UInt64(LoginFlow.lifetime.nanoseconds))
        plaintext += [UInt8](try await approval(of: pollToken))
        plaintext.append(ordered: UInt64(address.count))
        plaintext += address + Self.tokenName(for: appName)
        let sealed = try await sealer().seal(plaintext, context: Self.codeContext)
        return (pollToken, Base64URL.encode(sealed))
    }

    /// Returns the flow that a code stands for, unless it has expired.
    package func loginFlow(code: String) async throws -> LoginFlow {
        let sealed = Base64URL.decode(code) ?? []
        let plaintext = try await sealer().open(sealed, context: Self.codeContext) ?? []
        var reader = KeyReader(plaintext[...])
        guard let expires = reader.fixed(), isCurrent(until: expires, lifetime: LoginFlow.lifetime),
            let approval = reader.bytes(32),
            let count = reader.ordered(), let address = reader.bytes(Int(clamping: count))
        else { throw Self.loginFlowExpired }
        return LoginFlow(
            appName: String(decoding: reader.remainder(), as: UTF8.self),
            address: String(decoding: address, as: UTF8.self), expires: WallTime(stored: expires),
            approval: FixedBytes(array: Array(approval)))
    }

    /// Lets the app fetch a token for the caller's account. It has the rules of `createToken`.
    package func approveLoginFlow(
        code: String, for caller: Caller
    ) async throws {
        let session = try caller.session()
        do {
            _ = try await command(from: .user(caller), request: caller.request) {
                let flow = try await loginFlow(code: code)
                return .createAccountToken(
                    CreateAccountToken(
                        account: caller.account.rawValue, kind: .program, hash: flow.approval,
                        name: flow.appName, expires: flow.expires.stored, isReadOnly: false,
                        session: session.number))
            }
        } catch let error as ControlError {
            switch error.code {
            case .noAccountToken: throw Self.unauthorized
            case .tokenTime: throw Self.loginFlowExpired
            case .tokenTaken:
                throw ServiceError(
                    .conflict, "login_flow_approved",
                    "this request was already approved; return to the app")
            default: throw error
            }
        }
    }

    /// Returns the app's token once. Returns nil before the approval, and after that one time.
    package func redeemLoginFlow(pollToken: String, for guest: Caller) async throws -> (
        userName: String, token: String
    )? {
        let question = AccountQuery(token: try await approval(of: pollToken))
        guard let found = try await account(question), let approval = found.token else {
            return nil
        }
        let token = try BearerToken.draw(from: random.bytes)
        let create = CreateAccountToken(
            account: found.account.account, kind: .program, hash: token.hash,
            name: approval.row.name, isReadOnly: false, replaces: approval.token)
        do {
            _ = try await command(.createAccountToken(create), from: .login(from: guest.address))
        } catch let error as ControlError
            where [.noAccountToken, .accountNotActive].contains(error.code)
        {
            return nil
        }

        return (found.account.row.name, token.text)
    }

    private func approval(of pollToken: String) async throws -> FixedBytes<32> {
        let code = try await sealer().code(of: [Self.codeContext, Array(pollToken.utf8)])
        return FixedBytes(bytes: code.bytes)
    }

    /// Shortens an app's name, and removes the characters that a token's name can't have.
    private static func tokenName(for appName: String) -> [UInt8] {
        var name: [UInt8] = []
        for scalar in appName.unicodeScalars where name.count < appNameByteCountMax {
            guard scalar.value >= 0x20, !(0x7f...0x9f).contains(scalar.value) else { continue }
            name += scalar.utf8
        }
        return name.isEmpty ? Array("Unnamed app".utf8) : name
    }

    private static let loginFlowExpired = ServiceError(
        .invalid, "login_flow_expired",
        "this request is invalid or has expired; start the login again in the app")
}
