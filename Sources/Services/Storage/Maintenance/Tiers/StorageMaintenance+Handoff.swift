internal import Chunks

// Handing off strays: pieces that the placement doesn't assign to this node. The chunk may have
// been converted since, so a handoff is a conversion to its present form that removes only the
// stray. If no form is whole and nothing refers to the chunk, the node collects its stray.
extension StorageMaintenance {
    func handOffPieces(_ view: PlacementView) async {
        guard mayConvert(view) else { return }
        let partitions = await partitionsWithStrays(view)
        guard !partitions.isEmpty else { return }
        let (own, summary) = (client.own, await summarize(view))
        func isStray(_ holder: PieceHolder, _ partition: Int) -> Bool {
            holder.node == own && !view.assigns(holder, in: partition)
        }
        await survey(partitions, summary, view, withStrays: true) { survey in
            let strays = survey.chunks.filter { chunk in
                chunk.pieces.keys.contains { isStray($0, chunk.id.partition) }
            }
            let doubtful = strays.filter { storedForm(of: $0, view) == nil }
            let references = await references(to: doubtful.map(\.id))
            let unreferenced = doubtful.filter { references[$0.id] == false }.map { chunk in
                chunk.filter { isStray($0, chunk.id.partition) }
            }
            await collect(unreferenced, view)
            let byForm = Dictionary(grouping: strays) { chunk in
                storedForm(of: chunk, view)
                    ?? (references[chunk.id] == true ? fullestForm(of: chunk, view) : nil)
            }
            for form in byForm.keys.compactMap(\.self).sorted() {
                for batch in conversionBatches(byForm[form] ?? []) where isUnchanged(view) {
                    let ready = batch.filter { chunk in
                        !view.holders(of: form, in: chunk.id.partition).contains {
                            chunk.silent.contains($0)
                                || !chunk.isStored(at: $0) && hasRefused($0, since: summary.time)
                        }
                    }
                    guard !ready.isEmpty else { continue }
                    _ = await convert(ready, to: form, view, removing: isStray)
                    // Confirmations read from the holders' disks.
                    for chunk in ready {
                        await pace(chunk.byteCount / form.neededCount, isThrottled: client.isBusy)
                    }
                }
            }
        }
    }

    /// The partitions in which this node has pieces that the current tables don't assign to it.
    private func partitionsWithStrays(_ view: PlacementView) async -> [Int] {
        var found: Set<Int> = []
        for kind in node.kinds {
            let holder = PieceHolder(kind: kind, node: client.own)
            for (partition, digest) in await node.digests(of: kind).partitions.enumerated()
            where digest.count > 0 && !view.assigns(holder, in: partition) {
                found.insert(partition)
            }
        }
        return found.sorted()
    }

    /// A form that is whole, and has no deletion marks.
    private func storedForm(of chunk: ChunkPieces, _ view: PlacementView) -> ChunkForm? {
        chunk.forms.last {
            view.allHolders(of: $0, in: chunk.id.partition)?.allSatisfy(chunk.isStored) == true
        }
    }

    /// The form that lacks the smallest share of its pieces. A cold chunk returns to the disks until
    /// the next round, because an object that exists already confirms nothing.
    private func fullestForm(of chunk: ChunkPieces, _ view: PlacementView) -> ChunkForm {
        let shares = chunk.forms.compactMap { (form) -> (share: Double, form: ChunkForm)? in
            view.allHolders(of: form, in: chunk.id.partition).map {
                (Double(chunk.holders(of: form).count) / Double($0.count), form)
            }
        }
        return shares.max { $0 < $1 }?.form ?? .replicas
    }
}
