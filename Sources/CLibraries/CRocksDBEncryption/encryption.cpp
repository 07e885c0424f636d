// RocksDB's own `EncryptedEnv` isn't used. In version 7.8 it appends a second header to an ingested
// file, aborts on a file that is shorter than its header, and decrypts a tail of zeros to garbage.
#include "encryption.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <rocksdb/env.h>
#include <rocksdb/file_system.h>
#include <rocksdb/options.h>

#include <algorithm>
#include <atomic>
#include <cstring>

using namespace rocksdb;

namespace {

constexpr uint64_t header_size = cairn_rocksdb_header_size;

uint64_t content_size(uint64_t stored) { return stored > header_size ? stored - header_size : 0; }

/// AES-256-CTR under one file's key. The counter is the number of the block in the content.
class Cipher {
public:
    uint8_t key[cairn_rocksdb_key_size] = {};

    ~Cipher() {
        OPENSSL_cleanse(key, sizeof key);
        EVP_CIPHER_CTX_free(spare.load());
    }

    /// Encrypts or decrypts the bytes at `offset`. Several threads may call this at once.
    IOStatus apply(uint64_t offset, const char *input, size_t size, char *output) const {
        EVP_CIPHER_CTX *context = spare.exchange(nullptr);
        if (!context) context = make_context();
        uint8_t counter[16] = {}, skipped[16] = {};
        for (int i = 0; i < 8; i++) counter[15 - i] = uint8_t(offset / 16 >> 8 * i);
        int count;
        bool ok = context && EVP_EncryptInit_ex2(context, nullptr, nullptr, counter, nullptr) &&
                  EVP_EncryptUpdate(context, skipped, &count, skipped, offset % 16);
        for (size_t done = 0; ok && done < size; done += count) {
            ok = EVP_EncryptUpdate(
                context, reinterpret_cast<uint8_t *>(output + done), &count,
                reinterpret_cast<const uint8_t *>(input + done),
                std::min<size_t>(size - done, 1 << 30));
        }
        EVP_CIPHER_CTX_free(ok ? spare.exchange(context) : context);
        return ok ? IOStatus::OK() : IOStatus::IOError("OpenSSL can't run AES-256-CTR");
    }

private:
    /// Creating a context costs about as much as decrypting a block of a table.
    mutable std::atomic<EVP_CIPHER_CTX *> spare{nullptr};

    EVP_CIPHER_CTX *make_context() const {
        static const EVP_CIPHER *const aes = EVP_CIPHER_fetch(nullptr, "AES-256-CTR", nullptr);
        EVP_CIPHER_CTX *context = EVP_CIPHER_CTX_new();
        if (context && EVP_EncryptInit_ex2(context, aes, key, nullptr, nullptr)) return context;
        EVP_CIPHER_CTX_free(context);
        return nullptr;
    }
};

/// The inherited `MultiRead` and `ReadAsync` call `Read`.
class RandomReader : public FSRandomAccessFile {
public:
    std::unique_ptr<FSRandomAccessFile> stored;

    IOStatus read_header(const std::string &path, const cairn_rocksdb_keys &keys) {
        // One more byte shows whether the file has content.
        char header[header_size + 1];
        Slice read;
        IOStatus status = stored->Read(0, sizeof header, IOOptions(), &read, header, nullptr);
        is_empty = read.size() < sizeof header;
        if (!status.ok() || is_empty) return status;
        switch (keys.read_header(keys.context, reinterpret_cast<uint8_t *>(header), cipher.key)) {
        case cairn_rocksdb_header_valid: return status;
        case cairn_rocksdb_header_damaged:
            return IOStatus::Corruption(path, "the header of the encrypted file is damaged");
        case cairn_rocksdb_header_foreign: break;
        }
        return IOStatus::InvalidArgument(path, "the file is encrypted with another node's key");
    }

    IOStatus Read(uint64_t offset, size_t size, const IOOptions &options, Slice *result,
                  char *scratch, IODebugContext *debug) const override {
        *result = Slice(scratch, 0);
        if (is_empty) return IOStatus::OK();
        IOStatus status = stored->Read(header_size + offset, size, options, result, scratch, debug);
        if (!status.ok()) return status;
        return cipher.apply(offset, scratch, result->size(), scratch);
    }

    IOStatus Prefetch(uint64_t offset, size_t size, const IOOptions &options,
                      IODebugContext *debug) override {
        return stored->Prefetch(header_size + offset, size, options, debug);
    }

    void Hint(AccessPattern pattern) override { stored->Hint(pattern); }

private:
    Cipher cipher;
    bool is_empty = true;
};

/// Reads manifests and logs. After a power cut they may end with zeros that were never written,
/// which RocksDB skips. So these must still be zeros after decryption.
class SequentialReader : public FSSequentialFile {
public:
    RandomReader file;

    /// The written bytes may end with zeros too, so the start of the tail is uncertain. Its first
    /// four bytes are decrypted: if they were never written, they land in the checksum field of an
    /// empty record, which RocksDB ignores. It also ignores a tail shorter than a record's header.
    IOStatus find_zero_tail(uint64_t stored_size) {
        constexpr uint64_t checksum_size = 4, record_header_size = 7;
        const uint64_t size = content_size(stored_size);
        uint64_t end = size;
        char block[4096];
        for (bool is_zero = true; is_zero && end > 0;) {
            const uint64_t start = end - std::min<uint64_t>(end, sizeof block);
            Slice read;
            IOStatus status = file.stored->Read(
                header_size + start, end - start, IOOptions(), &read, block, nullptr);
            if (!status.ok()) return status;
            end = start + read.size();
            while (end > start && block[end - start - 1] == 0) end--;
            is_zero = end == start;
        }
        if (size - end >= record_header_size) zero_tail = end + checksum_size;
        return IOStatus::OK();
    }

    IOStatus Read(size_t size, const IOOptions &options, Slice *result, char *scratch,
                  IODebugContext *debug) override {
        IOStatus status = file.Read(position, size, options, result, scratch, debug);
        if (!status.ok()) return status;
        const uint64_t kept = std::min<uint64_t>(
            result->size(), zero_tail - std::min(zero_tail, position));
        std::memset(scratch + kept, 0, result->size() - kept);
        position += result->size();
        return status;
    }

    IOStatus Skip(uint64_t size) override {
        position += size;
        return IOStatus::OK();
    }

private:
    uint64_t position = 0;
    uint64_t zero_tail = UINT64_MAX;
};

/// Only appends, because two contents at one offset would share their key stream. The header is
/// written with the first content, since most logs stay empty.
class Writer : public FSWritableFile {
public:
    Writer(std::unique_ptr<FSWritableFile> stored, cairn_rocksdb_keys keys, bool syncs_header)
        : stored(std::move(stored)), keys(keys), syncs_header(syncs_header) {}

    using FSWritableFile::Append;
    IOStatus Append(const Slice &data, const IOOptions &options, IODebugContext *debug) override {
        // After a failure, the length of the stored file is unknown.
        if (!failure.ok() || data.empty()) return failure;
        if (size == 0) failure = write_header(options, debug);
        buffer.resize(std::max(buffer.size(), std::min<size_t>(data.size(), 256 << 10)));
        for (size_t done = 0; failure.ok() && done < data.size();) {
            const size_t count = std::min(data.size() - done, buffer.size());
            failure = cipher.apply(size, data.data() + done, count, buffer.data());
            if (failure.ok()) failure = stored->Append(Slice(buffer.data(), count), options, debug);
            done += count;
            size += count;
        }
        return failure;
    }

    IOStatus Truncate(uint64_t, const IOOptions &, IODebugContext *) override {
        return IOStatus::NotSupported("an encrypted file can't be truncated");
    }

    IOStatus Close(const IOOptions &options, IODebugContext *debug) override {
        return stored->Close(options, debug);
    }

    IOStatus Flush(const IOOptions &options, IODebugContext *debug) override {
        return stored->Flush(options, debug);
    }

    IOStatus Sync(const IOOptions &options, IODebugContext *debug) override {
        return stored->Sync(options, debug);
    }

    IOStatus Fsync(const IOOptions &options, IODebugContext *debug) override {
        return stored->Fsync(options, debug);
    }

    IOStatus RangeSync(uint64_t offset, uint64_t count, const IOOptions &options,
                       IODebugContext *debug) override {
        return stored->RangeSync(header_size + offset, count, options, debug);
    }

    bool IsSyncThreadSafe() const override { return stored->IsSyncThreadSafe(); }
    uint64_t GetFileSize(const IOOptions &, IODebugContext *) override { return size; }

    // The stored file preallocates, because it frees the unused rest when it is closed.
    void SetPreallocationBlockSize(size_t block_size) override {
        stored->SetPreallocationBlockSize(block_size);
    }

    void PrepareWrite(size_t offset, size_t count, const IOOptions &options,
                      IODebugContext *debug) override {
        stored->PrepareWrite(header_size + offset, count, options, debug);
    }

private:
    const std::unique_ptr<FSWritableFile> stored;
    const cairn_rocksdb_keys keys;
    const bool syncs_header;
    Cipher cipher;
    std::string buffer;
    uint64_t size = 0;
    IOStatus failure;

    IOStatus write_header(const IOOptions &options, IODebugContext *debug) {
        char header[header_size];
        keys.make_header(keys.context, reinterpret_cast<uint8_t *>(header), cipher.key);
        IOStatus status = stored->Append(Slice(header, sizeof header), options, debug);
        return status.ok() && syncs_header ? stored->Sync(options, debug) : status;
    }
};

/// Drops the lines of the file LOG, which may quote keys.
class SilentLogger : public Logger {
public:
    using Logger::Logv;
    void Logv(const char *, va_list) override {}
};

/// Overrides every operation that sees a file's bytes or size. The others only handle names.
class EncryptingFileSystem : public FileSystemWrapper {
public:
    explicit EncryptingFileSystem(cairn_rocksdb_keys keys)
        : FileSystemWrapper(FileSystem::Default()), keys(keys) {}

    const char *Name() const override { return "CairnEncryptingFileSystem"; }

    IOStatus NewRandomAccessFile(const std::string &path, const FileOptions &options,
                                 std::unique_ptr<FSRandomAccessFile> *result,
                                 IODebugContext *debug) override {
        auto reader = std::make_unique<RandomReader>();
        IOStatus status = open(path, options, *reader, debug);
        if (status.ok()) *result = std::move(reader);
        return status;
    }

    IOStatus NewSequentialFile(const std::string &path, const FileOptions &options,
                               std::unique_ptr<FSSequentialFile> *result,
                               IODebugContext *debug) override {
        auto reader = std::make_unique<SequentialReader>();
        uint64_t size = 0;
        IOStatus status = open(path, options, reader->file, debug);
        if (status.ok()) status = target()->GetFileSize(path, options.io_options, &size, debug);
        if (status.ok()) status = reader->find_zero_tail(size);
        if (status.ok()) *result = std::move(reader);
        return status;
    }

    IOStatus NewWritableFile(const std::string &path, const FileOptions &options,
                             std::unique_ptr<FSWritableFile> *result,
                             IODebugContext *debug) override {
        std::unique_ptr<FSWritableFile> stored;
        IOStatus status = target()->NewWritableFile(path, buffered(options), &stored, debug);
        // Tables and blob files are never read before they are complete and synced.
        const bool syncs_header = !Slice(path).ends_with(".sst") && !Slice(path).ends_with(".blob");
        if (status.ok()) *result = std::make_unique<Writer>(std::move(stored), keys, syncs_header);
        return status;
    }

    /// A recycled log is renamed and emptied, and so gets a new key.
    IOStatus ReuseWritableFile(const std::string &path, const std::string &old_path,
                               const FileOptions &options, std::unique_ptr<FSWritableFile> *result,
                               IODebugContext *debug) override {
        return FileSystem::ReuseWritableFile(path, old_path, options, result, debug);
    }

    // RocksDB does without the next four. An ingested table is synced by its writer, and its
    // sequence number is in the manifest.
    IOStatus ReopenWritableFile(const std::string &path, const FileOptions &,
                                std::unique_ptr<FSWritableFile> *, IODebugContext *) override {
        return unsupported(path);
    }

    IOStatus NewRandomRWFile(const std::string &path, const FileOptions &,
                             std::unique_ptr<FSRandomRWFile> *, IODebugContext *) override {
        return unsupported(path);
    }

    IOStatus NewMemoryMappedFileBuffer(const std::string &path,
                                       std::unique_ptr<MemoryMappedFileBuffer> *) override {
        return unsupported(path);
    }

    IOStatus Truncate(const std::string &path, size_t, const IOOptions &,
                      IODebugContext *) override {
        return unsupported(path);
    }

    IOStatus GetFileSize(const std::string &path, const IOOptions &options, uint64_t *size,
                         IODebugContext *debug) override {
        IOStatus status = target()->GetFileSize(path, options, size, debug);
        if (status.ok()) *size = content_size(*size);
        return status;
    }

    IOStatus GetChildrenFileAttributes(const std::string &folder, const IOOptions &options,
                                       std::vector<FileAttributes> *result,
                                       IODebugContext *debug) override {
        return FileSystem::GetChildrenFileAttributes(folder, options, result, debug);
    }

    IOStatus NewLogger(const std::string &, const IOOptions &, std::shared_ptr<Logger> *result,
                       IODebugContext *) override {
        *result = std::make_shared<SilentLogger>();
        return IOStatus::OK();
    }

private:
    const cairn_rocksdb_keys keys;

    static IOStatus unsupported(const std::string &path) {
        return IOStatus::NotSupported(path, "an encrypted file can't be changed in place");
    }

    /// Decryption needs the bytes in the caller's buffer, and at any offset.
    static FileOptions buffered(FileOptions options) {
        options.use_mmap_reads = options.use_mmap_writes = false;
        options.use_direct_reads = options.use_direct_writes = false;
        return options;
    }

    IOStatus open(const std::string &path, const FileOptions &options, RandomReader &reader,
                  IODebugContext *debug) {
        IOStatus status =
            target()->NewRandomAccessFile(path, buffered(options), &reader.stored, debug);
        return status.ok() ? reader.read_header(path, keys) : status;
    }
};

}  // namespace

struct cairn_rocksdb_env {
    std::unique_ptr<Env> env;
};

cairn_rocksdb_env *cairn_rocksdb_env_create(cairn_rocksdb_keys keys) {
    return new cairn_rocksdb_env{NewCompositeEnv(std::make_shared<EncryptingFileSystem>(keys))};
}

void cairn_rocksdb_env_destroy(cairn_rocksdb_env *env) { delete env; }

// The C API's type is a struct whose only member is an `Options`.
void cairn_rocksdb_options_set_env(rocksdb_options_t *options, cairn_rocksdb_env *env) {
    reinterpret_cast<Options *>(options)->env = env->env.get();
}
