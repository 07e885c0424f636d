internal import Crypto
internal import KeyValue
internal import Schema

/// The part of a page's fingerprint that is the same for all actors.
struct PageSummary {
    /// The summary is valid until the drive's next change, or the removal of an expired grant.
    let changeNext: UInt64
    let grantCount: UInt64?
    /// The SHA-256 of the page's names and entries.
    let digest: [UInt8]
    /// The indexes of the children with rights or stars of their own.
    let personal: [Int]
    /// Nil if an owner has made the summary, for whom nothing is hidden. It then serves only owners.
    let mayHaveHiddenItems: Bool?
}

// Lets gateways cache the first page of a folder, as an ETag lets a browser.
//
// 1. Each query checks the actor's rights on the folder, and on each child with rights of its own.
//    So a revocation or an expiry takes effect at once.
// 2. Equal fingerprints mean equal items. A fingerprint depends only on the rows and on what the
//    actor sees, so all replicas agree on it, and actors with the same view share a page.
extension Transaction {
    func conditionalList(_ query: ListQuery) throws(Failure) -> ListAnswer {
        guard let known = query.knownFingerprints, let brief = try listWithoutItems(query),
            let fingerprint = brief.fingerprint?.array
        else { return try list(query) }
        let starts = stride(from: 0, to: known.count, by: fingerprint.count)
        if starts.contains(where: { known[$0...].starts(with: fingerprint) }) { return brief }
        var answer = try list(query)
        answer.fingerprint = brief.fingerprint
        return answer
    }

    /// Returns nil unless the page is one that `ListingCache` keeps.
    private func listWithoutItems(_ query: ListQuery) throws(Failure) -> ListAnswer? {
        let walk = try visible(query.folder)
        let shape = try folderShape(query.folder, entry(of: walk))
        guard walk.isInTree, query.order == .name || shape.isOrdered, query.cursor == nil,
            query.skippedCount == nil, query.wantsChanges != true
        else { return nil }
        let countMax = min(max(1, Int(query.countMax)), limits.pageCountMax)
        let page = try cachedPage(query, countMax: countMax)
        let summary = try summary(of: page, in: query.folder)
        var (view, visibleCount) = (summary.digest, shape.childCount)
        for index in summary.personal {
            let entry = page.children[index].entry
            let isHidden = try !isVisible(entry.item, in: walk)
            if isHidden { visibleCount -= min(visibleCount, 1) }
            if try isStarred(entry) || isHidden {
                view.append(fixed: UInt64(2 * index + (isHidden ? 1 : 0)))
            }
        }
        view.append(fixed: actor.scan?.byteCountMax ?? .max)
        var answer = ListAnswer(childCount: shape.childCount)
        answer.fingerprint = FixedBytes(bytes: unsafe SHA256.digest(of: view.span.bytes).bytes)
        if page.hasMore, let (name, entry) = page.children.last {
            answer.cursor = query.order.place(name, entry)
        }
        if isOwner || page.children.count == shape.childCount {
            answer.visibleCount = visibleCount
        } else if summary.mayHaveHiddenItems == false,
            try actor.link == nil ? true : !hasRestriction(below: walk)
        {
            answer.visibleCount = visibleCount
        }
        return answer
    }

    private func summary(of page: FolderListingPage, in folder: UInt64) throws(Failure)
        -> PageSummary
    {
        if let known = page.summary, known.changeNext == drive.changeNext,
            known.grantCount == drive.grantCount, isOwner || known.mayHaveHiddenItems != nil
        {
            return known
        }
        var (bytes, personal) = ([UInt8](), [Int]())
        for (index, (name, entry)) in page.children.enumerated() {
            for part in [name.bytes, try encode(entry)] {
                bytes.append(fixed: UInt64(part.count))
                bytes += part
            }
            let mayBeHidden = try isOwner ? false : item(entry.item)?.inheritsAllRights != true
            if mayBeHidden || entry.hasStars == true { personal.append(index) }
        }
        let summary = PageSummary(
            changeNext: drive.changeNext, grantCount: drive.grantCount,
            digest: unsafe SHA256.digest(of: bytes.span.bytes).array, personal: personal,
            mayHaveHiddenItems: isOwner ? nil : try mayHaveHiddenItems())
        // Another query may have cached another page of the folder meanwhile.
        if var listing = ancestors?.listing(of: folder, in: keys.id),
            listing.page.children.elementsEqual(page.children, by: { $0.entry == $1.entry })
        {
            listing.page.summary = summary
            ancestors?.put(listing, of: folder, in: keys.id)
        }
        return summary
    }
}
