internal import Names
package import Schema

/// Every limit of a drive, with the error for exceeding it. Limits of single fields are in the
/// schema, and their error is `malformed`.
///
/// All replicas must use the same limits, so changing one is like changing a stored format. Only
/// tests and the simulator set other values, in order to reach them.
package struct Limits: Sendable {
    // MARK: Names

    /// The maximum length of a normalised name in UTF-8 bytes, as in clients' file systems.
    /// Exceeding the limit fails with `nameTooLong`.
    package static let nameByteCountMax = Names.byteCountMax
    /// The maximum length in bytes of a name before it is normalised, as the command schema allows.
    static let rawNameByteCountMax = 1 << 10

    // MARK: The tree

    /// The maximum depth of an item below the root, counting the item itself. Exceeding the limit
    /// fails with `tooDeep`.
    package var depthMax: UInt32 = 100
    /// The maximum number of children of one folder. Exceeding the limit fails with `folderFull`.
    package var childCountMax: UInt32 = 4_000_000
    /// The maximum number of files and folders in one drive. Exceeding the limit fails with
    /// `driveFull`.
    package var itemCountMax: UInt64 = 1_000_000_000
    /// The maximum number of items that one operation copies, including items hidden from the
    /// caller. Exceeding the limit fails with `copyTooLarge`.
    package var copiedCountMax = 1_000
    /// A folder with up to this many children is sorted in memory when it is listed. A larger one
    /// has a stored sort index.
    package var unorderedCountMax: UInt32 = 1_000
    /// The number of children that one command adds to a folder's index of S3 keys.
    package var indexedCountMax: UInt32 = 2_000

    /// The number of changes that may accumulate in the feed before they are propagated to the
    /// ancestor folders of their items.
    package var raisedChangeCount: UInt64 = 64

    // MARK: Details

    /// The maximum number of properties of one item. Exceeding the limit fails with
    /// `detailsTooLarge`.
    package var propertyCountMax = 64
    /// The maximum total bytes of one item's property names and values. Exceeding the limit fails
    /// with `detailsTooLarge`.
    package var propertiesByteCountMax = 16 << 10
    /// The maximum number of tags on one item. Exceeding the limit fails with `detailsTooLarge`.
    package var tagCountMax = 32

    package var jobs = JobLimits()
    package var editing = EditingLimits()
    package var rewind = RewindLimits()

    // MARK: Locks

    /// The maximum number of locks in one drive. Exceeding the limit fails with `tooManyLocks`.
    package var lockCountMax: UInt32 = 1_000
    /// The maximum number of shared locks that overlap. Exceeding the limit fails with
    /// `tooManyLocks`.
    package var sharedLockCountMax = 32
    /// The longest lifetime of a lock that isn't refreshed, in nanoseconds.
    package var lockTimeMax: UInt64 = Limits.hour

    // MARK: Access

    /// The maximum number of grants on one item. Exceeding the limit fails with `tooManyGrants`.
    package var grantCountMax = 1_000
    /// The maximum number of public links to one item. Exceeding the limit fails with
    /// `tooManyLinks`.
    package var linkCountMax = 100
    /// The maximum number of collaborators that are listed with an item's metadata. Further ones
    /// are left out.
    package var collaboratorCountMax = 100

    /// The maximum number of grants that one transaction examines to move and copy items. Exceeding
    /// the limit fails with `transactionTooLarge`.
    package var comparedGrantCountMax = 20_000
    /// The maximum number of sharing messages to other drives that wait in one drive's outbox.
    /// Exceeding the limit fails with `outboxFull`.
    package var deliveryCountMax: UInt64 = 10_000
    /// The maximum number of items in a user's "shared with me" list. Further items are not listed.
    package var sharedCountMax: UInt64 = 100_000
    /// The maximum number of "shared with me" items for a drive that isn't created yet, which
    /// includes the drives of groups and domains. Further items are not listed.
    package var earlyCountMax = 1_000
    /// The most shares that one other drive has in a user's list, and the most names that they get.
    /// A group's list takes half as many. So no sender fills a list.
    package var sharedCountPerDriveMax = 1_000
    /// The most users through whom access is passed on. A further one fails with `roleTooHigh`.
    package var delegationDepthMax: UInt32 = 8
    /// The lookups and rows with which one command checks delegated grants. Sweeps do the rest.
    package var delegationWorkMax = 20_000

    // MARK: Users and devices

    /// The maximum number of sync devices of one drive. Exceeding the limit fails with
    /// `tooManyDevices`.
    package var deviceCountMax = 1_000
    /// The maximum number of comments on one item. Exceeding the limit fails with
    /// `tooManyComments`.
    package var commentCountMax: UInt32 = 10_000
    /// The maximum number of comments in one page of a listing.
    package var commentPageCountMax = 200

    // MARK: Search

    /// The maximum number of different words of a name that are indexed for search. Each takes a
    /// row, and those of `trashBatchCount` items must fit into `changedRowCountMax`.
    package static let wordCountMax = 48
    /// The maximum number of words of a search text that are looked for in names.
    static let queryWordCountMax = 16
    /// The maximum number of bytes of a word that are indexed for search.
    package static let wordByteCountMax = 48
    /// Splitting this many bytes of a name into words counts as reading a row.
    static let nameByteCountPerReadRow = 4
    /// The maximum number of rows that a search examines for one page of results, even if few of
    /// them match.
    package var searchedRowCountMax = 5_000
    /// The maximum number of an actor's own grants that one request looks through.
    package var searchedGrantCountMax = 2_000
    /// The maximum number of index rows that a search counts for each word, to find the rarest
    /// word.
    package var countedRowCountMax = 1_000
    /// The maximum number of result pages that a sorted search collects. Further results are left
    /// out.
    package var sortedPageCountMax = 5

    // MARK: Content

    /// The maximum size of a chunk in bytes. Later releases may raise it, but never lower it.
    /// Exceeding the limit fails with `chunksMalformed`.
    package static let chunkByteCountMax: UInt64 = 16 << 20
    /// The maximum size in bytes of a file whose content is inline in the command. Exceeding the
    /// limit fails with `fileTooLarge`.
    package static let dataByteCountMax = 64 << 10
    /// Nanoseconds for which a node may rely on its check that chunks are stored, or on values from
    /// the control group. Exceeding the limit fails with `checkTooOld`.
    package var checkTimeMax: UInt64 = Limits.hour / 2
    /// Nanoseconds by which a gateway's clock may be ahead of the shard's. Exceeding the limit
    /// fails with `checkTooOld`.
    package var clockSkewMax: UInt64 = Limits.hour / 4
    /// The maximum size of a file in bytes. Exceeding the limit fails with `fileTooLarge`.
    package static let fileByteCountMax: UInt64 = 16 << 40
    /// The maximum size of a drive in bytes, whatever its quota. It keeps sums of sizes within a
    /// signed 64-bit integer. Exceeding the limit fails with `quotaExceeded`.
    package static let driveByteCountMax: UInt64 = 1 << 62
    /// The maximum number of pages in a file's manifest, each of which lists up to 1,024 chunks.
    /// Exceeding the limit fails with `uploadPage`.
    package var pageCountOfManifestMax: UInt32 = 65_536
    /// The maximum number of uploads in progress in one drive. Exceeding the limit fails with
    /// `tooManyUploads`.
    package var uploadCountMax: UInt32 = 10_000
    /// Nanoseconds without new chunks after which an upload expires. It may expire up to a 24th
    /// earlier. A guest's upload lasts a 24th of this time.
    package var uploadTime: UInt64 = 24 * Limits.hour
    /// Nanoseconds without progress after which an upload loses the quota reserved for bytes that
    /// it hasn't stored yet.
    package var reservationTime: UInt64 = Limits.hour / 12
    /// The maximum number of parts of a multipart upload. Exceeding the limit fails with
    /// `tooManyParts`.
    package var partCountMax: UInt32 = 10_000
    /// Nanoseconds without a change of its parts after which a multipart upload expires. It may
    /// expire up to a 48th earlier.
    package var multipartTime: UInt64 { 2 * uploadTime }
    /// The maximum number of a version's headers, and the bytes of their names and values.
    /// Exceeding a limit fails with `headersTooLarge`.
    package static let headerCountMax = 64
    package static let headersByteCountMax = 8 << 10
    /// The maximum number of uploads that one query examines.
    package var examinedUploadCountMax = 1_000
    /// Within `abandonedTime` nanoseconds, failed uploads and removed versions may leave behind
    /// this many times the drive's quota, and at least `abandonedByteCountMin` bytes. Exceeding the
    /// limit fails with `tooManyAbandoned`.
    static let abandonedQuotaCount: UInt64 = 4
    package var abandonedByteCountMin: UInt64 = 32 << 20
    package var abandonedTime: UInt64 = 12 * Limits.hour
    /// The maximum number of reference rows that are read to tell whether another version has a
    /// removed version's chunk.
    static let examinedReferenceCountMax = 8
    /// The number of chunks that an upload may list at no extra quota cost. Each further chunk
    /// costs a metadata fee.
    package var freeChunkCount: UInt64 = 16
    /// The maximum number of uploads in progress through one public link. Exceeding the limit fails
    /// with `tooManyUploads`.
    package var linkUploadCountMax: UInt32 = 200
    /// By default, uploads through a public link may total half of the drive's quota, and at most
    /// this many bytes. Exceeding the limit fails with `linkByteLimit`.
    package var linkByteCountDefault: UInt64 = 10_000_000_000
    /// The default limit on the number of files uploaded through a public link. Exceeding the limit
    /// fails with `linkFileLimit`.
    package var linkFileCountDefault: UInt64 = 10_000
    /// The number of a file's latest versions that are kept beyond `versionAge`, up to
    /// `versionAgeMax`.
    package var versionCount: UInt64 = 100
    /// Nanoseconds for which every version is kept.
    package var versionAge: UInt64 = 30 * 24 * Limits.hour
    /// Nanoseconds after which a version is removed, unless it is current or kept forever.
    package var versionAgeMax: UInt64 = 365 * 24 * Limits.hour
    /// The maximum number of expired versions that one save of a file removes.
    package var prunedVersionCount = 4
    /// A viewer may finish reading a replaced version for this many nanoseconds.
    static let replacedReadTime = 6 * hour
    /// Saves of a file that are fewer nanoseconds apart form a run, which may be thinned out.
    package var runGap: UInt64 = Limits.hour / 6
    /// The maximum number of versions of one file that are marked to be kept forever. Exceeding the
    /// limit fails with `tooManyKept`.
    package var keptVersionCountMax = 50

    // MARK: Quota

    /// How many earlier versions of a file, and how many manifest pages of each, a new version is
    /// compared with. Bytes that are found there cost no quota.
    package var comparedVersionCount = 20
    package var comparedPageCount: UInt32 = 16
    /// The comparison looks no further back once it has passed this many chunks of earlier
    /// versions. So the previous version is always compared.
    package var comparedChunkCount = 16_384
    /// Whether metadata, such as items, grants and comments, counts against the quota.
    package var chargesMetadata = true
    /// Bytes by which metadata may exceed the quota, so that a full drive stays usable. A smaller
    /// quota is exceeded by at most its own size. Exceeding the limit fails with `quotaExceeded`.
    package var metadataGraceMax: UInt64 = 1 << 20
    /// A drive on hold may retain this many times its quota, and at least `heldByteCountMin` bytes.
    /// Beyond that, writes fail with `tooManyAbandoned`.
    static let heldQuotaCount: UInt64 = 4
    package var heldByteCountMin: UInt64 = 1 << 30
    /// The number of rows after which a page of `FileUsageQuery` ends. The versions of its last
    /// file may take as many again.
    package var usageRowCountMax = 5_000

    // MARK: Trash and sweeping

    /// Nanoseconds after which trashed items are deleted.
    package var trashTime: UInt64 = 30 * 24 * Limits.hour
    /// The maximum number of items that one command removes from the trash.
    package var trashBatchCount = 200
    /// Such a batch ends early once it has read this many grants.
    static let trashBatchGrantCount = 1_000
    /// How many uploads, files with old versions, deleted items and manifest pages one cleanup
    /// sweep handles.
    package var sweptUploadCount = 50
    package var sweptFileCount = 50
    package var sweptItemCount = 500
    package var sweptPageCount = 4
    /// A cleanup sweep stops after this many changed rows. Its largest step removes a file with a
    /// full batch of versions, grants, comments and stars. That is about ten thousand rows,
    /// including pages.
    var sweptRowCount: Int { changedRowCountMax / 5 }

    private static let hour: UInt64 = 3_600 * 1_000_000_000

    // MARK: Moving

    /// The maximum number of changed rows that wait to be copied while a slot moves to another
    /// shard. Beyond it, writes fail with `slotFrozen` until the copy catches up.
    package var noteCountMax: UInt64 = 100_000
    /// The maximum number of due cleanup sweeps that one query skips because this shard doesn't
    /// serve their drives.
    package var passedSweepCount = 1_000
    /// The number of rows per batch when a slot is copied to another shard.
    package var exportedRowCount = 2_000
    /// The number of rows that one command deletes from a slot that has moved to another shard.
    package var clearedRowCount = 1_000

    // MARK: Commands and answers

    /// How many of each user's latest answers a drive keeps for retries, and for how many nanoseconds.
    package var requestCountMax: UInt64 = 10_000
    package var requestTime: UInt64 = 24 * Limits.hour
    /// A stored answer counts as one more answer for each time that it has this many bytes.
    package static let byteCountPerAnswer = 2 << 10
    /// The maximum number of rows that one transaction changes. The largest operations (a copy, or
    /// building a folder's sort index) change up to four thousand. Exceeding the limit fails with
    /// `transactionTooLarge`.
    package var changedRowCountMax = 20_000
    /// The maximum number of folders and grants that the permission checks of one command or query
    /// look up. Users choose the depth, the grants and the operations, and the cost is their
    /// product. These rows are usually cached. Exceeding the limit fails with `readLimit`.
    package var lookupCountMax = 1_000_000
    /// The maximum number of rows that one command or query reads, apart from the lookups of
    /// permission checks. Exceeding the limit fails with `readLimit`.
    package var readRowCountMax = 100_000
    /// Reading or hashing this many bytes of content or chunk lists counts as reading a row.
    static let byteCountPerReadRow = 512
    /// The latest time of a command or query, in the year 2262. A later time counts as this one,
    /// so adding a duration to a time can't overflow.
    static let timeMax = UInt64(Int64.max)
    /// The maximum number of changes in a sync device's commit. Exceeding the limit fails with
    /// `malformed`.
    package static let commitChangeCountMax = 256
    /// The maximum number of changes that a commit reads from the feed, to tell whether a folder
    /// may go to the trash. Exceeding the limit fails with `changedBelow`.
    package var examinedChangeCountMax: UInt64 = 2_000
    /// The maximum number of items in one page. Larger requests are capped.
    package var pageCountMax = 1_000
    /// A page of changes or search results ends early once its item paths total this many bytes.
    package var pathsByteCountMax = 512 << 10
    /// The maximum number of reference rows that one page of referenced chunks reads.
    package var listedReferenceCountMax = 2_000
    /// The maximum number of folder entries that one listing query skips before its page. This
    /// bounds how long other queries wait.
    package static let skippedCountMax: UInt32 = 10_000
    /// The number of changes that a drive's feed keeps. A client that is further behind gets the
    /// error `resync`.
    package var changeCountMax: UInt64 = 100_000
    /// The number of pauses in the feed that a drive remembers after it has trimmed the changes
    /// around them, and their minimum length in nanoseconds.
    package var pauseCountMax = 512
    package var pauseTimeMin: UInt64 = Limits.hour / 120
    /// The maximum number of items in one page of a subtree. Larger requests are capped.
    package static let subtreeCountMax = 4_000
    /// The answer to a fetch ends after this many bytes, so that it fits in a message between nodes.
    package var fetchedByteCountMax = 3 << 19
    /// The maximum number of manifest pages that a shard hashes for one digest. Gateways compute
    /// the digests of larger files.
    package var hashedPageCountMax: UInt32 = 128
    /// The number of rows that a drive keeps in each of its audit trails, and their maximum age in
    /// nanoseconds.
    package var auditCountMax: UInt64 = 100_000
    package var auditTime: UInt64 = 365 * 24 * Limits.hour
    /// The number of notifications that a drive keeps, read or unread.
    package var noticeCountMax: UInt64 = 1_000

    /// Differs from the default only after a step of the clocks.
    package var dateContext = DateContext()

    package init() {}

    func isFresh(_ checked: UInt64, at time: UInt64) -> Bool {
        checked <= time + clockSkewMax && time <= checked + checkTimeMax
    }
}
