internal import Chunks
internal import World

extension ColdBucket {
    /// Checks that the store does all that the cold tier relies on, and deletes the test's objects.
    /// The bucket must have a separate key, so that nodes ignore the test's objects.
    package func test() async throws(StorageError) {
        let bytes = random(4_096)
        let chunk = ChunkBuffer(in: AlignedBuffer(capacity: ChunkBuffer.capacity(for: bytes.count)))
        _ = chunk.append(RawSpan(_elements: bytes.span))
        chunk.computeHash()
        var failure: StorageError?
        do throws(StorageError) { try await test(with: chunk) } catch { failure = error }
        do throws(StorageError) {
            try await delete(objects(of: chunk.id).map(\.name))
            guard try await objects(of: chunk.id).isEmpty else {
                throw Self.unavailable("it lists an object that was deleted")
            }
        } catch { throw failure ?? error }
        if let failure { throw failure }
    }

    private func test(with chunk: ChunkBuffer) async throws(StorageError) {
        var written: [String] = []
        // Each write is followed by a listing, which finds a store that lags.
        for _ in 0..<3 {
            let object = try await put(chunk)
            guard let sealed = try await get(object, until: clock.now() + Self.answerTime),
                open(sealed, object) != nil
            else { throw Self.readBackFailed }
            written.append(object.name)
        }
        var cursor = Cursor(prefix: names.prefix(of: chunk.id), after: written.min())
        guard try await nextPage(&cursor).objects.map(\.name) == Array(written.sorted().dropFirst())
        else {
            throw Self.unavailable("it can't continue a listing after a name")
        }
    }
}
