internal import KeyValue
internal import Schema

// The embeddings of texts, for search by meaning.
//
// 1. A file has vectors only for its current text, and they are removed with that text. Earlier
//    versions are never searched, and no quota would cover their vectors.
// 2. Vectors name their model. The queue of `embed` jobs names the model that is wanted.
// 3. Indexers learn of new vectors from the log of text arrivals.
extension Transaction {
    func setVectors(_ set: SetVectors) throws(Failure) -> DriveResult {
        guard isOwner else { throw refusal(.noDrive) }
        let walk = try visible(set.item)
        var entry = try entry(of: walk)
        let origin = set.vectors.origin
        if origin.stamp == entry.textStamp(name: walk.item.name), origin != entry.vectors {
            let limit = UInt64(Limits.textByteCountMax(forFileOf: entry.byteCount ?? 0))
            let byteCount = UInt64(set.vectors.values.count)
            guard byteCount <= limit else {
                throw refusal(.fileTooLarge, value: byteCount, limit: limit)
            }
            try put(set.vectors, at: keys.vectors(walk.number), isNew: entry.vectors == nil)
            entry.vectors = origin
            try logArrival(of: &entry)
            try putEntry(entry, walk.item)
        }
        // The text or the model may have changed while the job ran.
        try restartJobIfNeeded(.embed, of: entry)
        return result(walk.number, walk.item.name, entry)
    }

    func vectors(_ query: VectorsQuery) throws(Failure) -> VectorsAnswer {
        let walk = try visible(query.item)
        let entry = try entry(of: walk)
        guard entry.kind == .file else { throw refusal(.notAFile, item: walk.number) }
        var answer = VectorsAnswer(stamp: entry.textStamp(name: walk.item.name))
        let isAllowed = try isOwner ? true : isReadable(entry)
        if isAllowed, entry.embeddingModel(name: walk.item.name) != nil {
            answer.vectors = try row(at: keys.vectors(walk.number))
        }
        return answer
    }
}

extension EntryRow {
    /// The model that has embedded the file's current text. A new name can change that text.
    func embeddingModel(name: String) -> UInt64? {
        guard let vectors, vectors.stamp == textStamp(name: name) else { return nil }
        return vectors.model
    }

    func wantsVectors(of model: UInt64?, name: String) -> Bool {
        model != nil && textStamp(name: name) != nil && embeddingModel(name: name) != model
    }
}
