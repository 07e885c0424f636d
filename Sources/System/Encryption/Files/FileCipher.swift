internal import COpenSSL
internal import Crypto
internal import World

/// Encrypts and decrypts the pages of one file. It has one user at a time.
@safe final class FileCipher {
    static let pageByteCount = AlignedBuffer.alignment
    /// The unit that a disk writes atomically.
    static let sectorByteCount = 512

    let header: FileHeader
    private let dataKey: DataKey
    private lazy var key = header.fileKey(from: dataKey)
    /// The contexts are created on first use, because many files are only read or only written.
    private var encrypting: OpaquePointer?
    private var decrypting: OpaquePointer?

    init(_ header: FileHeader, _ dataKey: DataKey) {
        self.header = header
        self.dataKey = dataKey
    }

    deinit {
        unsafe EVP_CIPHER_CTX_free(encrypting)
        unsafe EVP_CIPHER_CTX_free(decrypting)
    }

    /// Appends the ciphertext of content that starts at `offset`, which is the start of a page.
    /// With XTS, the content must be whole sectors.
    func encrypt(_ content: RawSpan, at offset: Int, into target: AlignedBuffer) {
        if unsafe encrypting == nil { unsafe encrypting = makeContext(isEncrypting: true) }
        let count = content.byteCount
        precondition(count <= target.byteCountFree)
        target.fill { spare in
            unsafe spare.withUnsafeMutableBytes { output in
                unsafe content.withUnsafeBytes { input in
                    for start in stride(from: 0, to: count, by: Self.pageByteCount) {
                        unsafe transform(
                            input.baseAddress! + start, into: output.baseAddress! + start,
                            count: min(Self.pageByteCount, count - start), at: offset + start,
                            with: encrypting)
                    }
                }
            }
            return count
        }
    }

    /// Decrypts a buffer in place, from the byte `first` on. That byte starts the page at `offset`.
    func decrypt(_ buffer: AlignedBuffer, from first: Int, at offset: Int) {
        if unsafe decrypting == nil { unsafe decrypting = makeContext(isEncrypting: false) }
        var count = buffer.byteCount - first
        if header.mode == .xts { count = count.rounded(downTo: Self.sectorByteCount) }
        buffer.withMutableBytes { bytes in
            unsafe bytes.withUnsafeMutableBytes { bytes in
                for start in stride(from: 0, to: count, by: Self.pageByteCount) {
                    unsafe decryptPage(
                        bytes.baseAddress! + first + start,
                        count: min(Self.pageByteCount, count - start), at: offset + start)
                }
            }
        }
    }

    /// A stored sector of zeros was never written, or lies in a hole. It stays zeros.
    private func decryptPage(_ page: UnsafeMutableRawPointer, count: Int, at offset: Int) {
        let size = Self.sectorByteCount
        var holes = 0
        var sector = 0
        while (sector + 1) * size <= count {
            if unsafe isZero(page + sector * size, count: size) { holes |= 1 << sector }
            sector += 1
        }
        guard holes.nonzeroBitCount * size < count else { return }
        unsafe transform(page, into: page, count: count, at: offset, with: decrypting)
        while holes != 0 {
            unsafe memset(page + holes.trailingZeroBitCount * size, 0, size)
            holes &= holes - 1
        }
    }

    private func transform(
        _ input: UnsafeRawPointer, into output: UnsafeMutableRawPointer, count: Int, at offset: Int,
        with context: OpaquePointer?
    ) {
        let vector: (UInt64, UInt64) =
            header.mode == .xts
            ? (UInt64(offset / Self.pageByteCount).littleEndian, 0)
            : (0, UInt64(offset / 16).bigEndian)
        let isReady = unsafe withUnsafeBytes(of: vector) {
            unsafe EVP_CipherInit_ex2(context, nil, nil, $0.baseAddress, -1, nil)
        }
        var written: Int32 = 0
        let isDone = unsafe EVP_CipherUpdate(context, output, &written, input, Int32(count))
        precondition(isReady == 1 && isDone == 1 && written == count, "AES cannot process a page")
    }

    private func makeContext(isEncrypting: Bool) -> OpaquePointer? {
        let context = unsafe EVP_CIPHER_CTX_new()
        let isReady = key.withBytes { key in
            unsafe key.withUnsafeBytes { key in
                unsafe EVP_CipherInit_ex2(
                    context, header.mode == .xts ? Self.xts : Self.ctr, key.baseAddress, nil,
                    isEncrypting ? 1 : 0, nil)
            }
        }
        precondition(isReady == 1, "this OpenSSL has no AES-256-XTS or AES-256-CTR")
        return unsafe context
    }

    /// The algorithms are fetched from OpenSSL only once, because a fetch by name is slow.
    private nonisolated(unsafe) static let xts = unsafe EVP_CIPHER_fetch(nil, "AES-256-XTS", nil)
    private nonisolated(unsafe) static let ctr = unsafe EVP_CIPHER_fetch(nil, "AES-256-CTR", nil)
}

/// Whether at least eight bytes are all zero. For ciphertext, the first word decides.
func isZero(_ bytes: UnsafeRawPointer, count: Int) -> Bool {
    unsafe bytes.loadUnaligned(as: UInt64.self) == 0 && memcmp(bytes, bytes + 8, count - 8) == 0
}
