package import Identity
internal import Schema

// A presigned URL is a public link without a password. The server first sees it when a guest uses
// it, so each request must pass the checks for the creation of a link, for as long as it runs.
extension Files {
    /// Refuses a presigned request unless its signer could create a link that lasts for `lifetime`.
    /// `shown` is the object or the bucket that the request reveals. It is nil if the request only
    /// changes an object, for which the drive requires an editor anyway.
    package func requireMayPresign(
        in bucket: String, showing shown: ObjectKey?, for lifetime: Duration, _ signer: Caller
    ) async throws {
        guard signer.isInTeamDrive else {
            return try Policy(signer.actor.policy ?? DrivePolicy()).checkPresigned(for: lifetime)
        }
        let root = ItemID.root(of: signer.drive)
        let object = try await objectMetadata(
            shown ?? ObjectKey(bucket: bucket, key: ""), for: signer)
        try await checkLinkPolicies(on: root, for: lifetime, signer)
        guard shown != nil else { return }
        let role = try await item(object.content?.id ?? root, for: signer).details?.role ?? .denied
        guard role >= (object.content == nil ? .owner : .editor) else {
            throw ServiceError(
                .forbidden, "forbidden",
                "a presigned URL is a public link, which needs an editor for a team's file, and a "
                    + "manager for its bucket; ask one of them to sign it")
        }
    }

    /// Refuses a URL that needs no credentials, if the policies of the item's drive forbid such a link.
    package func checkLinkPolicies(on id: ItemID, for lifetime: Duration, _ signer: Caller)
        async throws
    {
        let policy = try await sharing.policies(of: id, for: signer).effective
        if policy.isMembersOnly == true { throw ServiceError(presignedAgainst: .membersOnly) }
        try policy.checkPresigned(for: lifetime)
    }
}

extension Policy {
    fileprivate func checkPresigned(for lifetime: Duration) throws {
        if allowsLinks == false { throw ServiceError(presignedAgainst: .noLinks) }
        if linksNeedPassword == true { throw ServiceError(presignedAgainst: .linkPassword) }
        if let linkAgeMax, lifetime > linkAgeMax {
            throw ServiceError(
                presignedAgainst: .linkAge,
                advice: "sign one for at most \(linkAgeMax.components.seconds) seconds")
        }
    }
}

extension ServiceError {
    fileprivate init(presignedAgainst kind: PolicyKind, advice: String = "use a share instead") {
        self.init(
            .forbidden, "policy",
            "a URL without a login is a public link, which the policy \(kind.settingName) forbids; \(advice)"
        )
    }
}
