internal import Coding
internal import Files
internal import HTTP
internal import World
internal import XML

extension S3Service {
    /// Serves both versions of the listing, which differ in how a client asks for the next page.
    func listObjects(_ call: S3Call) async throws -> Response {
        let listing = try Listing(call)
        let page = try await files.objects(in: call.bucket, listing.filter, for: call.caller)
        return .xml("ListBucketResult") { listing.write(page, to: &$0) }
    }

    func listObjectVersions(_ call: S3Call) async throws -> Response {
        let listing = try Listing(call)
        let marker = call.parameter("version-id-marker").flatMap { $0.isEmpty ? nil : $0 }
        let page = try await files.objectVersions(
            in: call.bucket, listing.filter, after: S3Call.version(marker), for: call.caller)
        return .xml("ListVersionsResult") { listing.write(page, to: &$0) }
    }
}

/// The parameters of a listing, most of which its response repeats.
private struct Listing {
    private static let keyCountMax = 1_000

    private let call: S3Call
    private let isVersion2: Bool
    private let listsVersions: Bool
    private let encodesKeys: Bool
    private(set) var filter = ObjectFilter()

    init(_ call: S3Call) throws {
        self.call = call
        listsVersions = call.parameter("versions") != nil
        isVersion2 = call.parameter("list-type") == "2" && !listsVersions
        let encoding = call.parameter("encoding-type")
        guard encoding == nil || encoding == "url" else {
            throw S3Error(.invalidArgument, "encoding-type must be url")
        }
        encodesKeys = encoding != nil
        filter.prefix = call.parameter("prefix") ?? ""
        filter.delimiter = call.parameter("delimiter") ?? ""
        filter.countMax = min(try call.number("max-keys") ?? .max, Self.keyCountMax)
        filter.after = call.parameter(
            isVersion2 ? "start-after" : listsVersions ? "key-marker" : "marker")
        guard isVersion2, let token = call.parameter("continuation-token"), !token.isEmpty else {
            return
        }
        guard let key = Base64URL.decode(token).flatMap({ String(validating: $0, as: UTF8.self) })
        else {
            throw S3Error(
                .invalidArgument, "the continuation token is invalid; list from the start")
        }
        filter.after = key
    }

    func write(_ page: ObjectPage, to xml: inout XMLWriter) {
        xml.element("Name", call.bucket)
        write("Prefix", key: filter.prefix, to: &xml)
        if !filter.delimiter.isEmpty { write("Delimiter", key: filter.delimiter, to: &xml) }
        xml.element("MaxKeys", filter.countMax)
        if encodesKeys { xml.element("EncodingType", "url") }
        xml.element("IsTruncated", page.next != nil)
        writePosition(of: page, to: &xml)
        let showsOwner = !isVersion2 || call.parameter("fetch-owner") == "true"
        let tag: StaticString = listsVersions ? "Version" : "Contents"
        for object in page.objects {
            xml.open(tag)
            write("Key", key: object.key, to: &xml)
            if listsVersions {
                xml.element("VersionId", object.versionID)
                xml.element("IsLatest", object.isCurrent)
            }
            xml.element("LastModified", object.saved.s3Text)
            xml.open("ETag")
            object.tag.shortText.withBytes { xml.markup(ascii: $0) }
            xml.close("ETag")
            xml.element("Size", Int(clamping: object.byteCount))
            if showsOwner { xml.element("Owner") { $0.account(call.caller) } }
            xml.markup("<StorageClass>STANDARD</StorageClass>")
            xml.close(tag)
        }
        for prefix in page.commonPrefixes {
            xml.element("CommonPrefixes") { write("Prefix", key: prefix, to: &$0) }
        }
    }

    private func writePosition(of page: ObjectPage, to xml: inout XMLWriter) {
        guard !listsVersions else {
            write("KeyMarker", key: filter.after ?? "", to: &xml)
            xml.element("VersionIdMarker", call.parameter("version-id-marker") ?? "")
            guard let next = page.next else { return }
            write("NextKeyMarker", key: next, to: &xml)
            if let last = page.objects.last, last.key.utf8.elementsEqual(next.utf8) {
                xml.element("NextVersionIdMarker", last.versionID)
            }
            return
        }
        guard isVersion2 else {
            write("Marker", key: filter.after ?? "", to: &xml)
            if let next = page.next { write("NextMarker", key: next, to: &xml) }
            return
        }
        xml.element("KeyCount", page.count)
        if let key = call.parameter("start-after") { write("StartAfter", key: key, to: &xml) }
        if let token = call.parameter("continuation-token") {
            xml.element("ContinuationToken", token)
        }
        if let next = page.next {
            xml.element("NextContinuationToken", Base64URL.encode(Array(next.utf8)))
        }
    }

    private func write(_ name: StaticString, key: String, to xml: inout XMLWriter) {
        xml.open(name)
        if encodesKeys { xml.percentEncoded(key, keepingSlashes: true) } else { xml.text(key) }
        xml.close(name)
    }
}
