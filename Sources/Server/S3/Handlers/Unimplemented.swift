internal import HTTP

extension S3Service {
    func listBuckets(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("listBuckets")
    }
    func headBucket(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("headBucket")
    }
    func createBucket(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("createBucket")
    }
    func deleteBucket(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("deleteBucket")
    }
    func getBucketLocation(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("getBucketLocation")
    }
    func listObjects(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("listObjects")
    }
    func deleteObjects(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("deleteObjects")
    }
    func getObject(_: S3Call) async throws -> Response { throw S3Error.notImplemented("getObject") }
    func putObject(_: S3Call) async throws -> Response { throw S3Error.notImplemented("putObject") }
    func copyObject(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("copyObject")
    }
    func deleteObject(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("deleteObject")
    }
    func getACL(_: S3Call) async throws -> Response { throw S3Error.notImplemented("getACL") }
    func putACL(_: S3Call) async throws -> Response { throw S3Error.notImplemented("putACL") }
    func getBucketVersioning(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("getBucketVersioning")
    }
    func getBucketPolicy(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("getBucketPolicy")
    }
    func getBucketCORS(_: S3Call) async throws -> Response {
        throw S3Error.notImplemented("getBucketCORS")
    }
}
