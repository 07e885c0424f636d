// The subjects that have nothing to do with logging in have types of their own.
extension Authenticator {
    package var notifier: Notifier { Notifier(authenticator: self) }
    package var delegators: Delegators { Delegators(authenticator: self) }
    package var push: PushSubscriptions { PushSubscriptions(authenticator: self) }
}

/// Tells users and administrators about alerts, changed credentials and login links.
package struct Notifier: Sendable { let authenticator: Authenticator }

/// Tells drives what has become of the accounts that have shared their items.
package struct Delegators: Sendable { let authenticator: Authenticator }

/// The browsers that get web push.
package struct PushSubscriptions: Sendable { let authenticator: Authenticator }
