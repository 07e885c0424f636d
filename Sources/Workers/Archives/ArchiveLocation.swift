/// Where an archive of backups is stored. The description never contains credentials.
package enum ArchiveLocation: Sendable, CustomStringConvertible {
    case folder(String)
    case s3(S3Bucket)

    package static let regionDefault = "us-east-1"
    package static let timeoutDefault = Duration.seconds(30)

    /// `text` is a folder's path, or `s3://BUCKET/PREFIX`. A folder ignores the other arguments.
    package init(
        _ text: String, endpoint: String? = nil, region: String = regionDefault,
        credentials: S3Credentials? = nil, timeout: Duration = timeoutDefault
    ) throws(ArchiveError) {
        guard Self.isS3(text) else {
            self = .folder(text)
            return
        }
        guard let endpoint else {
            throw .invalid("\(text) needs --endpoint, such as https://s3.eu-west-1.amazonaws.com")
        }
        guard let credentials else {
            throw .invalid("\(text) needs --credentials, a file with \(S3Credentials.format)")
        }
        self = .s3(
            try S3Bucket(
                text, endpoint: endpoint, region: region, credentials: credentials, timeout: timeout
            ))
    }

    package static func isS3(_ text: String) -> Bool { text.hasPrefix(S3Bucket.scheme) }

    package var description: String {
        switch self {
        case .folder(let path): path
        case .s3(let bucket): S3Bucket.scheme + bucket.name + "/" + bucket.prefix.dropLast()
        }
    }
}

/// A folder in a bucket, and the way to reach it.
package struct S3Bucket: Sendable {
    static let scheme = "s3://"

    let name: String
    /// Empty, or ends with a slash.
    let prefix: String
    let endpoint: String
    let region: String
    let credentials: S3Credentials
    /// How long a request may stall. The waits between attempts and the lock's lease follow from it.
    let timeout: Duration

    fileprivate init(
        _ url: String, endpoint: String, region: String, credentials: S3Credentials,
        timeout: Duration
    ) throws(ArchiveError) {
        // These characters need no encoding, on which stores and releases of libcurl disagree.
        let parts = url.dropFirst(Self.scheme.count).split(separator: "/")
        guard let name = parts.first, url.utf8.count <= 512,
            parts.allSatisfy({ $0.isAlphanumeric(or: "._-") && $0 != "." && $0 != ".." })
        else {
            throw .invalid(
                "write the location as s3://BUCKET/PREFIX, with letters, digits, dots, hyphens and "
                    + "underscores")
        }
        let address = endpoint.split(separator: "/")
        guard address.count == 2, address[0] == "https:" || address[0] == "http:",
            address[1].isAlphanumeric(or: "._-:[]")
        else { throw .invalid("write the endpoint as https://HOST or https://HOST:PORT") }
        guard region.isAlphanumeric(or: "_-") else {
            throw .invalid("write the region like \(ArchiveLocation.regionDefault)")
        }
        self.name = String(name)
        prefix = parts.dropFirst().map { $0 + "/" }.joined()
        self.endpoint = "\(address[0])//\(address[1])"
        self.region = region
        self.credentials = credentials
        self.timeout = timeout
    }
}

package struct S3Credentials: Sendable, CustomStringConvertible {
    static let format = "the lines aws_access_key_id=ID and aws_secret_access_key=SECRET"

    package let accessKey: String
    package let secret: String

    package init(accessKey: String, secret: String) {
        self.accessKey = accessKey
        self.secret = secret
    }

    /// Reads the text of AWS's credentials file with one profile, or of a file of variables.
    package init(parsing text: String) throws(ArchiveError) {
        func value(of name: String) throws(ArchiveError) -> String {
            let values = text.split(whereSeparator: \.isNewline).compactMap { line -> String? in
                let halves = line.split(separator: "=", maxSplits: 1)
                guard halves.count == 2, !line.hasPrefix("#"),
                    halves[0].split(whereSeparator: \.isWhitespace).last?.lowercased() == name
                else { return nil }
                return String(halves[1]).filter { !$0.isWhitespace && $0 != "\"" && $0 != "'" }
            }
            guard values.count == 1, !values[0].isEmpty else {
                throw .invalid("the file of credentials must have \(Self.format), once each")
            }
            return values[0]
        }
        accessKey = try value(of: "aws_access_key_id")
        secret = try value(of: "aws_secret_access_key")
    }

    package var description: String { "access key \(accessKey)" }
}

extension StringProtocol {
    func isAlphanumeric(or others: String) -> Bool {
        !isEmpty && allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber) || others.contains($0) }
    }
}
