internal import Files
internal import HTTP
internal import Identity
internal import XML

// Buckets, and the settings that clients ask for although every bucket has the same ones.
extension S3Service {
    func listBuckets(_ call: S3Call) async throws -> Response {
        let prefix = call.parameter("prefix") ?? ""
        let after = call.parameter("continuation-token") ?? ""
        let all = try await files.bucketsWithTeams(for: call.caller).filter {
            !reservedBuckets.contains($0.name) && $0.name.utf8.starts(with: prefix.utf8)
                && after.utf8.lexicographicallyPrecedes($0.name.utf8)
        }
        let buckets = all.sorted { $0.name.utf8.lexicographicallyPrecedes($1.name.utf8) }
            .prefix(max(1, try call.number("max-buckets") ?? .max))
        return .xml("ListAllMyBucketsResult") { xml in
            xml.element("Owner") { $0.account(call.caller) }
            xml.open("Buckets")
            for bucket in buckets {
                xml.element("Bucket") {
                    $0.element("Name", bucket.name)
                    $0.element("CreationDate", bucket.created.s3Text)
                }
            }
            xml.close("Buckets")
            if let last = buckets.last, buckets.count < all.count {
                xml.element("ContinuationToken", last.name)
            }
        }
    }

    func headBucket(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        return Response()
    }

    func createBucket(_ call: S3Call) async throws -> Response {
        // The body can name a region, which makes no difference here.
        _ = try await readXML(call, byteCountMax: Self.settingsByteCountMax)
        do { try await files.createBucket(call.bucket, for: call.caller) } catch {
            guard let refusal = ServiceError(error), refusal.code.hasPrefix("name_") else {
                throw error
            }
            guard refusal.code == "name_taken" else {
                throw S3Error(.invalidBucketName, refusal.description)
            }
            // As in us-east-1, creating one's own bucket again succeeds. So a retry does too.
            guard try await bucketExists(call) else {
                throw S3Error(
                    .nameConflict, "a top-level file or a team drive has that name; choose another")
            }
        }
        return Response()
    }

    private func bucketExists(_ call: S3Call) async throws -> Bool {
        do { try await files.requireBucket(call.bucket, for: call.caller) } catch {
            guard ServiceError(error)?.kind == .notFound else { throw error }
            return false
        }
        return true
    }

    func deleteBucket(_ call: S3Call) async throws -> Response {
        try await files.deleteBucket(call.bucket, for: call.caller)
        return Response(status: 204)
    }

    // MARK: Settings

    private static let settingsByteCountMax = 64 << 10

    /// An empty constraint stands for the region us-east-1.
    func getBucketLocation(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        return .xml("LocationConstraint") { _ in }
    }

    func getBucketVersioning(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        return .xml("VersioningConfiguration") { $0.element("Status", "Enabled") }
    }

    /// Accepts only what every bucket has already.
    func putBucketVersioning(_ call: S3Call) async throws -> Response {
        let settings = try await readXML(call, byteCountMax: Self.settingsByteCountMax)
        try await files.requireBucket(call.bucket, for: call.caller)
        guard settings?.child(local: "Status")?.trimmedText == "Enabled",
            settings?.child(local: "MfaDelete")?.trimmedText != "Enabled"
        else { throw S3Error.notImplemented("changing how versions are kept") }
        return Response()
    }

    func getBucketConfiguration(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        let code = call.head.query.compactMap { S3Error.missingConfigurations[$0.name] }.first
        throw S3Error(code ?? .notImplemented, "the bucket has no such configuration")
    }

    func getACL(_ call: S3Call) async throws -> Response {
        _ = try await files.objectMetadata(
            call.objectKey, version: call.version(), for: call.caller)
        return .xml("AccessControlPolicy") { xml in
            xml.element("Owner") { $0.account(call.caller) }
            xml.markup("<AccessControlList><Grant>")
            xml.markup(#"<Grantee xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" "#)
            xml.markup(#"xsi:type="CanonicalUser">"#)
            xml.account(call.caller)
            xml.markup("</Grantee><Permission>FULL_CONTROL</Permission>")
            xml.markup("</Grant></AccessControlList>")
        }
    }

    /// Accepts only the list that everything has already: clients set it again after a copy.
    func putACL(_ call: S3Call) async throws -> Response {
        let policy = try await readXML(call, byteCountMax: Self.settingsByteCountMax)
        _ = try await files.objectMetadata(call.objectKey, for: call.caller)
        let grantees = (policy?.child(local: "AccessControlList")?.children ?? []).map {
            $0.child(local: "Grantee")?.child(local: "ID")?.trimmedText
        }
        guard grantees.allSatisfy({ $0 == call.caller.name }) else {
            throw S3Error.notImplemented("granting access over S3; use a share or a presigned URL")
        }
        return Response()
    }
}

extension XMLWriter {
    /// Writes the content of an `Owner` or a `Grantee`.
    mutating func account(_ caller: Caller) {
        element("ID", caller.name)
        element("DisplayName", caller.name)
    }
}
