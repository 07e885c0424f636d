internal import CRocksDBEncryption
internal import Crypto
internal import Encryption
internal import Glibc
internal import KeyValue

/// RocksDB's access to files, with encryption. It must outlive the database or writer that uses it.
///
/// `@unchecked Sendable` because nothing changes after `init`.
@safe final class EncryptingEnvironment: @unchecked Sendable {
    private let keys: DataKeys
    private var handle: OpaquePointer?

    init(_ keys: DataKeys) {
        precondition(AppendOnlyFile.headerByteCount == cairn_rocksdb_header_size)
        self.keys = keys
        var callbacks = unsafe cairn_rocksdb_keys()
        unsafe callbacks.context = Unmanaged.passUnretained(self).toOpaque()
        unsafe callbacks.make_header = { context, header, key in
            let file = AppendOnlyFile.create(under: unsafe EncryptingEnvironment.keys(at: context))
            unsafe header?.update(from: file.header, count: file.header.count)
            unsafe EncryptingEnvironment.copy(file.key, to: key)
        }
        unsafe callbacks.read_header = { context, header, key in
            let keys = unsafe EncryptingEnvironment.keys(at: context)
            let block = unsafe UnsafeRawBufferPointer(
                start: header, count: AppendOnlyFile.headerByteCount)
            switch unsafe AppendOnlyFile.key(of: block.bytes, under: keys) {
            case .found(let found):
                unsafe EncryptingEnvironment.copy(found, to: key)
                return cairn_rocksdb_header_valid
            case .damaged: return cairn_rocksdb_header_damaged
            case .foreign: return cairn_rocksdb_header_foreign
            }
        }
        unsafe handle = cairn_rocksdb_env_create(callbacks)
    }

    deinit { unsafe cairn_rocksdb_env_destroy(handle) }

    func apply(to options: OpaquePointer) { unsafe cairn_rocksdb_options_set_env(options, handle) }

    /// Throws if a database is opened with a key although it is plain, or the reverse. RocksDB would
    /// report that as damage, and the node would discard its replicas.
    static func checkDatabase(at path: String, isEncrypted: Bool) throws(StoreError) {
        let file = unsafe open(path + "/CURRENT", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return }
        defer { close(file) }
        var start = [UInt8](repeating: 0, count: 8)
        guard unsafe read(file, &start, start.count) == start.count else { return }
        if isEncrypted, start.elementsEqual("MANIFEST".utf8) {
            throw StoreError(.failed, "cannot open the database \(path): it isn't encrypted yet")
        }
        if !isEncrypted, start.elementsEqual("CAIRNENC".utf8) {
            throw StoreError(
                .failed, "cannot open the database \(path): it is encrypted; give the node's key")
        }
    }

    private static func keys(at context: UnsafeMutableRawPointer?) -> DataKeys {
        guard let context = unsafe context else { preconditionFailure("RocksDB lost its keys") }
        return unsafe Unmanaged<EncryptingEnvironment>.fromOpaque(context).takeUnretainedValue()
            .keys
    }

    private static func copy(_ key: SecretBytes, to target: UnsafeMutablePointer<UInt8>?) {
        let target = unsafe UnsafeMutableRawBufferPointer(
            start: target, count: cairn_rocksdb_key_size)
        key.withBytes { key in unsafe key.withUnsafeBytes { unsafe target.copyMemory(from: $0) } }
    }
}
