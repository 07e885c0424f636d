package import Identity
internal import Schema

// S3 shows a whole team drive as the bucket `team--NAME`. A folder with that name in the caller's own
// drive takes precedence, so joining a team never redirects a backup.
extension Files {
    private static let teamBucketPrefix = "team--"

    /// Returns the caller that works in the bucket's drive.
    package func caller(inBucket bucket: String, _ caller: Caller) async throws -> Caller {
        guard bucket.utf8.starts(with: Self.teamBucketPrefix.utf8) else { return caller }
        do {
            try await requireBucket(bucket, for: caller)
            return caller
        } catch let error as DriveError where error.code == .noBucket {}
        let name = String(bucket.dropFirst(Self.teamBucketPrefix.count))
        do {
            // The drive checks the caller's rights. An outsider finds no bucket, and can't create it.
            let team = try await authenticator.team(named: name)
            return caller.working(in: team.drive)
        } catch let error as ServiceError where error == Team.notFound { return caller }
    }

    /// Lists the caller's own buckets, and then those of their teams. A presigned URL shows no
    /// team, whose policies may forbid links.
    package func bucketsWithTeams(for caller: Caller) async throws -> [Bucket] {
        let own = try await buckets(for: caller)
        guard !caller.isPresigned else { return own }
        let names = Set(own.map(\.name))
        let teams = try await teamDrives(for: caller).map {
            Bucket(name: Self.teamBucketPrefix + $0.team.name, created: $0.team.created)
        }
        return own + teams.filter { !names.contains($0.name) }
    }
}
