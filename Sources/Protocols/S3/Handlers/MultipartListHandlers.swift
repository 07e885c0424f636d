internal import Files
internal import HTTP
internal import Identity
internal import XML

// Handlers that list multipart uploads and their parts.
extension S3Service {
    private static let listCountMax = 1_000

    func listParts(_ call: S3Call) async throws -> Response {
        let limit = min(try call.number("max-parts") ?? .max, Self.listCountMax)
        let marker = try call.number("part-number-marker") ?? 0
        let upload = try await upload(of: call)
        let page = try await files.uploads.parts(
            of: upload, after: UInt64(marker), limit: max(limit, 1), for: call.caller)
        let parts = page.parts.prefix(limit)
        return .xml("ListPartsResult") { xml in
            xml.element("Bucket", call.bucket)
            xml.element("Key", call.key)
            xml.element("UploadId", upload.id.description)
            xml.writeUploader(call.caller)
            xml.element("PartNumberMarker", marker)
            xml.element("NextPartNumberMarker", parts.last.map { Int($0.number) } ?? marker)
            xml.element("MaxParts", limit)
            xml.element("IsTruncated", page.hasMore && limit > 0)
            for part in parts {
                xml.element("Part") {
                    $0.element("PartNumber", Int(part.number))
                    $0.element("LastModified", part.created.s3Text)
                    $0.element("ETag", part.entityTag)
                    $0.element("Size", Int(part.byteCount))
                    if let stored = part.verifiedChecksum?.split(separator: ":"), stored.count == 2
                    {
                        $0.write(checksum: stored[0], String(stored[1]))
                    }
                }
            }
        }
    }

    func listMultipartUploads(_ call: S3Call) async throws -> Response {
        let listing = try UploadListing(call, limitMax: Self.listCountMax)
        _ = try await headBucket(call)
        let page = try await files.uploads.multipartUploads(
            in: .objects, prefix: call.bucket + "/" + listing.prefix, after: listing.start,
            limit: max(listing.limit, 1), for: call.caller)
        return listing.response(
            page.uploads.prefix(listing.limit), isTruncated: page.hasMore && listing.limit > 0)
    }
}

/// The parameters of a request for a bucket's uploads.
private struct UploadListing {
    let prefix: String
    let limit: Int
    private let call: S3Call
    private let delimiter: String
    private let keyMarker: String
    private let idMarker: String

    init(_ call: S3Call, limitMax: Int) throws {
        self.call = call
        limit = min(try call.number("max-uploads") ?? .max, limitMax)
        prefix = call.parameter("prefix") ?? ""
        delimiter = call.parameter("delimiter") ?? ""
        try ObjectFilter.check(delimiter: delimiter)
        keyMarker = call.parameter("key-marker") ?? ""
        idMarker = call.parameter("upload-id-marker") ?? ""
    }

    var start: (name: String, id: UploadID?)? {
        keyMarker.isEmpty ? nil : (call.bucket + "/" + keyMarker, UploadID(idMarker))
    }

    /// The markers name the page's last upload, even if a common prefix stands for it. That prefix
    /// is then left out of the next page.
    func response(_ uploads: ArraySlice<MultipartUpload>, isTruncated: Bool) -> Response {
        .xml("ListMultipartUploadsResult") { xml in
            xml.element("Bucket", call.bucket)
            write("Prefix", prefix, to: &xml)
            if !delimiter.isEmpty { write("Delimiter", delimiter, to: &xml) }
            if isEncoded { xml.element("EncodingType", "url") }
            write("KeyMarker", keyMarker, to: &xml)
            xml.element("UploadIdMarker", idMarker)
            if let last = uploads.last {
                write("NextKeyMarker", key(of: last), to: &xml)
                xml.element("NextUploadIdMarker", last.id.description)
            }
            xml.element("MaxUploads", limit)
            xml.element("IsTruncated", isTruncated)
            for upload in uploads where commonPrefix(of: key(of: upload)) == nil {
                xml.element("Upload") {
                    write("Key", key(of: upload), to: &$0)
                    $0.element("UploadId", upload.id.description)
                    $0.writeUploader(call.caller)
                    $0.element("Initiated", upload.created.s3Text)
                }
            }
            var previous = commonPrefix(of: keyMarker)
            for common in uploads.compactMap({ commonPrefix(of: key(of: $0)) })
            where common != previous {
                previous = common
                xml.element("CommonPrefixes") {
                    write("Prefix", String(decoding: common, as: UTF8.self), to: &$0)
                }
            }
        }
    }

    private var isEncoded: Bool { call.parameter("encoding-type") == "url" }

    private func write(_ name: StaticString, _ text: String, to xml: inout XMLWriter) {
        guard isEncoded else { return xml.element(name, text) }
        xml.element(name) { $0.percentEncoded(text, keepingSlashes: true) }
    }

    private func key(of upload: MultipartUpload) -> String {
        String(decoding: upload.name.utf8.dropFirst(call.bucket.utf8.count + 1), as: UTF8.self)
    }

    /// The key up to the end of the first delimiter after the prefix, if there is one.
    private func commonPrefix(of key: String) -> [UInt8]? {
        guard !delimiter.isEmpty, key.utf8.starts(with: prefix.utf8) else { return nil }
        let bytes = Array(key.utf8)
        return (prefix.utf8.count..<bytes.count).first { bytes[$0...].starts(with: delimiter.utf8) }
            .map { Array(bytes[..<($0 + delimiter.utf8.count)]) }
    }
}

extension XMLWriter {
    /// Only its owner can upload into a bucket.
    fileprivate mutating func writeUploader(_ caller: Caller) {
        for name: StaticString in ["Initiator", "Owner"] {
            element(name) { $0.account(caller) }
        }
        element("StorageClass", "STANDARD")
    }
}
