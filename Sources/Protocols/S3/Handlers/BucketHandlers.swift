internal import Files
internal import HTTP
internal import Identity
internal import XML

// Buckets, and the settings that clients ask for although every bucket has the same ones.
extension S3Service {
    func listBuckets(_ call: S3Call) async throws -> Response {
        let prefix = call.parameter("prefix") ?? ""
        let buckets = try await files.bucketsWithTeams(for: call.caller).filter {
            !reservedBuckets.contains($0.name)
        }
        return .xml("ListAllMyBucketsResult") { xml in
            xml.element("Owner") { $0.account(call.caller) }
            xml.open("Buckets")
            for bucket in buckets where bucket.name.utf8.starts(with: prefix.utf8) {
                xml.element("Bucket") {
                    $0.element("Name", bucket.name)
                    $0.element("CreationDate", bucket.created.s3Text)
                }
            }
            xml.close("Buckets")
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
            throw try await bucketExists(call)
                ? S3Error(.bucketAlreadyOwnedByYou, "you already have a bucket with that name")
                : S3Error(
                    .nameConflict, "a top-level file or a team drive has that name; choose another")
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

    /// Files have versions, but S3's clients don't see them.
    func getBucketVersioning(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        return .xml("VersioningConfiguration") { _ in }
    }

    func getBucketPolicy(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        throw S3Error(.noSuchBucketPolicy, "the bucket has no policy")
    }

    func getBucketCORS(_ call: S3Call) async throws -> Response {
        try await files.requireBucket(call.bucket, for: call.caller)
        throw S3Error(.noSuchCORSConfiguration, "the bucket has no CORS configuration")
    }

    func getACL(_ call: S3Call) async throws -> Response {
        _ = try await files.objectMetadata(call.objectKey, for: call.caller)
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
