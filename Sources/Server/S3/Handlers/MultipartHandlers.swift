internal import HTTP

extension S3Service {
    func getObjectTagging(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("getObjectTagging")
    }
    func createMultipartUpload(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("createMultipartUpload")
    }
    func uploadPart(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("uploadPart")
    }
    func uploadPartCopy(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("uploadPartCopy")
    }
    func completeMultipartUpload(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("completeMultipartUpload")
    }
    func abortMultipartUpload(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("abortMultipartUpload")
    }
    func listParts(_: S3Call) async throws -> Response { throw S3Error.notImplemented("listParts") }
    func listMultipartUploads(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("listMultipartUploads")
    }
}
