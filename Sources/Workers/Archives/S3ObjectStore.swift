internal import Platform
package import Schema
package import Storage
internal import Synchronization
package import World

/// The cold store's folder in a bucket. Each request blocks a thread of its own.
package final class S3ObjectStore: ObjectStore {
    private struct RequestFailed: Error, CustomStringConvertible {
        let description: String
    }

    private struct Deadline: S3Client.Fence {
        let time: Instant
        let error: FileError

        func check() throws(FileError) { if SystemClock.shared.now() >= time { throw error } }
        func noteUnanswered() {}
    }

    private let client: S3Client
    private let storageClass: String?
    /// The number of running requests of each operation, so that transfers don't hold up listings.
    private let running = Mutex<[String: Int]>([:])

    private static let requestCountMax = 16
    private static let stallTime = Duration.seconds(10)
    private static let classesWithRestore = ["GLACIER", "DEEP_ARCHIVE"]

    package init(_ location: ColdLocation, folder: String, _ credentials: ColdCredentials)
        throws(ArchiveError)
    {
        guard ArchiveLocation.isS3(location.url), location.url.split(separator: "/").count > 1,
            case .s3(let bucket) = try ArchiveLocation(
                location.url + "/" + folder, endpoint: location.endpoint, region: location.region,
                credentials: S3Credentials(
                    accessKey: credentials.accessKey, secret: credentials.secret),
                timeout: Self.stallTime)
        else { throw .invalid("write the cold store as s3://BUCKET/PREFIX") }
        if let name = location.storageClass,
            !name.isAlphanumeric(or: "_") || Self.classesWithRestore.contains(name.uppercased())
        {
            throw .invalid(
                "use a storage class that needs no restore, such as STANDARD_IA or GLACIER_IR")
        }
        client = S3Client(bucket)
        storageClass = location.storageClass
    }

    package func put(_ name: String, _ bytes: [UInt8], until deadline: Instant) async throws {
        // The cheap classes charge for a minimum size.
        let headers = bytes.isEmpty ? nil : storageClass.map { ["x-amz-storage-class: \($0)"] }
        try await request("write", until: deadline) {
            try $0.put(name, bytes, headers: headers ?? [], fence: $1)
        }
    }

    package func get(_ name: String, until deadline: Instant) async throws -> [UInt8]? {
        try await request("read", until: deadline) { client, fence -> [UInt8]? in
            do throws(FileError) {
                return try client.get(name, upTo: S3Client.objectByteCountMax, fence: fence)
            } catch {
                guard error.kind == .notFound else { throw error }
                return nil
            }
        }
    }

    package func delete(_ name: String, until deadline: Instant) async throws {
        try await request("delete", until: deadline) { try $0.delete(name, fence: $1) }
    }

    package func list(prefix: String, after: String?, until deadline: Instant) async throws
        -> ObjectPage
    {
        try await request("list", until: deadline) {
            try $0.page(prefix: prefix, after: after, fence: $1)
        }
    }

    private func request<Value: Sendable>(
        _ operation: String, until deadline: Instant,
        _ body: @escaping @Sendable (S3Client, Deadline) throws -> Value
    ) async throws -> Value {
        let late = client.failure(operation, "", "no answer from \(client.bucket.endpoint) in time")
        let fence = Deadline(time: deadline, error: late)
        do {
            while !admit(operation) {
                try fence.check()
                try await Task.sleep(for: .milliseconds(10))
            }
            defer { running.withLock { $0[operation, default: 0] -= 1 } }
            return try await withCheckedThrowingContinuation { continuation in
                let thread = BlockingThread { [client] in
                    continuation.resume(with: Result { try body(client, fence) })
                }
                guard let thread else {
                    return continuation.resume(
                        throwing: RequestFailed(description: "no thread could be started"))
                }
                thread.detach()
            }
        } catch let error as FileError {
            // An object's name is long, and tells an operator nothing.
            throw RequestFailed(description: "cannot \(operation): \(error.reason)")
        }
    }

    private func admit(_ operation: String) -> Bool {
        running.withLock { counts in
            guard counts[operation, default: 0] < Self.requestCountMax else { return false }
            counts[operation, default: 0] += 1
            return true
        }
    }
}
