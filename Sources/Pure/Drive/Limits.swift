/// Every limit of a drive, with the error for exceeding it. Limits of single fields are in the
/// schema, and their error is `malformed`.
///
/// All replicas must use the same limits, so changing one is like changing a stored format. Only
/// tests set other values, in order to reach them.
package struct Limits: Sendable {
    // MARK: Names

    /// Bytes of a normalised name in UTF-8, as the file systems of clients allow. `nameTooLong`.
    package static let nameByteCountMax = 255
    /// Bytes of a name before it is normalised, as the schema allows in commands.
    static let rawNameByteCountMax = 1 << 10
    /// Newer characters are refused, because replicas of different versions might normalise them
    /// differently. `nameTooNew`.
    package static let unicodeVersionMax = (major: 16, minor: 0)

    // MARK: The tree

    /// Folders between the root and an item, the item included. `tooDeep`.
    package var depthMax: UInt32 = 100
    /// Children of one folder. `folderFull`.
    package var childCountMax: UInt32 = 4_000_000
    /// Files and folders of one drive. `driveFull`.
    package var itemCountMax: UInt64 = 1_000_000_000
    /// The maximum number of items that one operation copies, including items hidden from the
    /// caller. `copyTooLarge`.
    package var copiedCountMax = 1_000
    /// A folder with up to this many children is sorted when it is listed. A larger one has order
    /// rows.
    package var unorderedCountMax: UInt32 = 1_000

    /// Changes that may accumulate before they are propagated to the folders above them.
    package var raisedChangeCount: UInt64 = 64

    // MARK: Details

    /// Properties of one item. `detailsTooLarge`.
    package var propertyCountMax = 64
    /// Bytes of one item's properties, names and values. `detailsTooLarge`.
    package var propertiesByteCountMax = 16 << 10
    /// Tags of one item. `detailsTooLarge`.
    package var tagCountMax = 32

    // MARK: Access

    /// Grants on one item. `tooManyGrants`.
    package var grantCountMax = 1_000
    /// Links of one item. `tooManyLinks`.
    package var linkCountMax = 100
    /// Principals that are listed with an item's metadata. Further ones are left out.
    package static let collaboratorCountMax = 100

    /// Grants that the moves and copies of one transaction examine. `transactionTooLarge`.
    package var comparedGrantCountMax = 20_000
    /// Deliveries that wait in one drive's outbox. `outboxFull`.
    package var deliveryCountMax: UInt64 = 10_000
    /// Items that are listed as shared with a drive's owner. Further items are not listed.
    package var sharedCountMax: UInt64 = 100_000
    /// Shared items that are listed for a drive that isn't created yet, which includes drives of
    /// groups and domains. Further items are not listed.
    package var earlyCountMax = 1_000

    // MARK: Users and devices

    /// Devices of one drive. `tooManyDevices`.
    package var deviceCountMax = 1_000
    /// Comments on one item. `tooManyComments`.
    package var commentCountMax: UInt32 = 10_000
    /// Comments of one page.
    package var commentPageCountMax = 200

    // MARK: Search

    /// Words of a name that are indexed for search.
    package static let wordCountMax = 16
    /// Bytes of a word that are indexed.
    package static let wordByteCountMax = 48
    /// Rows that are examined for one page of results, even if few of them match.
    package var searchedRowCountMax = 5_000
    /// The grants that are read to decide whether an account may read the feed.
    package var searchedGrantCountMax = 2_000
    /// Rows that are counted for each word, to find the rarest.
    package var countedRowCountMax = 1_000
    /// Pages of results that a sorted search collects. Further results are left out.
    package var sortedPageCountMax = 5

    // MARK: Content

    /// Bytes of one chunk. `chunksMalformed`. It can be raised later, and not lowered.
    package static let chunkByteCountMax: UInt64 = 16 << 20
    /// Bytes of a file whose content is in the command itself. `fileTooLarge`.
    package static let dataByteCountMax = 64 << 10
    /// Nanoseconds for which a gateway may rely on its check that chunks are stored. `checkTooOld`.
    package var checkTimeMax: UInt64 = Limits.hour / 2
    /// Nanoseconds by which a gateway's clock may be ahead of the shard's. `checkTooOld`.
    package var clockSkewMax: UInt64 = Limits.hour / 4
    /// Bytes of one file. `fileTooLarge`.
    package static let fileByteCountMax: UInt64 = 16 << 40
    /// Bytes of one drive, whatever its quota says. Sums of sizes then fit into a signed 64-bit
    /// integer. `quotaExceeded`.
    package static let driveByteCountMax: UInt64 = 1 << 62
    /// Pages, of up to 1,024 chunks, that a manifest has. `uploadPage`.
    package var pageCountOfManifestMax: UInt32 = 65_536
    /// Uploads in progress in one drive. `tooManyUploads`.
    package var uploadCountMax: UInt32 = 10_000
    /// Nanoseconds without new chunks after which an upload expires. It may expire up to a 24th
    /// earlier. A guest's upload lasts a 24th of this time.
    package var uploadTime: UInt64 = 24 * Limits.hour
    /// Nanoseconds without progress after which an upload holds only the space of its stored bytes.
    package var reservationTime: UInt64 = Limits.hour / 12
    /// Uploads that one query examines.
    static let examinedUploadCountMax = 1_000
    /// Within `abandonedTime` nanoseconds, failed uploads and removed versions may leave behind this
    /// many times the drive's quota, and at least `abandonedByteCountMin` bytes. `tooManyAbandoned`.
    static let abandonedQuotaCount: UInt64 = 4
    package var abandonedByteCountMin: UInt64 = 32 << 20
    package var abandonedTime: UInt64 = 12 * Limits.hour
    /// References that are examined to tell whether another version has a removed version's chunk.
    static let examinedReferenceCountMax = 8
    /// The chunks of an upload that the upload's own fee covers. Each further one has a fee.
    package var freeChunkCount: UInt64 = 16
    /// Uploads in progress through one link. `tooManyUploads`.
    package var linkUploadCountMax: UInt32 = 200
    /// A link without a limit of its own takes half of the drive's quota, and at most this many
    /// bytes. `linkByteLimit`.
    package var linkByteCountDefault: UInt64 = 10_000_000_000
    /// Files that a link without a limit of its own takes. `linkFileLimit`.
    package var linkFileCountDefault: UInt64 = 10_000
    /// The number of a file's latest versions that are kept beyond `versionAge`, up to
    /// `versionAgeMax`.
    package var versionCount: UInt64 = 100
    /// Nanoseconds for which every version is kept.
    package var versionAge: UInt64 = 30 * 24 * Limits.hour
    /// Nanoseconds after which a version is removed, unless it is current or kept forever.
    package var versionAgeMax: UInt64 = 365 * 24 * Limits.hour
    /// Old versions that one save removes.
    package var prunedVersionCount = 4
    /// Versions of one file that are kept forever. `tooManyKept`.
    package var keptVersionCountMax = 50

    // MARK: Quota

    /// The earlier versions, and the pages of chunks of each, that a version is compared with. Bytes
    /// that are found there cost no quota.
    package var comparedVersionCount = 20
    package var comparedPageCount: UInt32 = 16
    /// Whether the fees of metadata count against the quota.
    package var chargesMetadata = true
    /// Bytes by which metadata may exceed the quota, so that a full drive stays usable. A smaller
    /// quota is exceeded by at most its own size. `quotaExceeded`.
    package var metadataGraceMax: UInt64 = 1 << 20

    // MARK: Trash and sweeping

    /// Nanoseconds after which trashed items are deleted.
    package var trashTime: UInt64 = 30 * 24 * Limits.hour
    /// Items that one command removes from the trash.
    package var trashBatchCount = 200
    /// The limits of one sweep: uploads, files with old versions, items and pages of manifests.
    package var sweptUploadCount = 50
    package var sweptFileCount = 50
    package var sweptItemCount = 500
    package var sweptPageCount = 4
    /// A sweep stops after this many changed rows. Its largest step removes a file with a full
    /// batch of versions, grants, comments and stars. That is about ten thousand rows, including
    /// pages.
    var sweptRowCount: Int { changedRowCountMax / 5 }

    private static let hour: UInt64 = 3_600 * 1_000_000_000

    // MARK: Moving

    /// Changed rows of a leaving slot that wait to be copied. `slotFrozen` until the copy catches
    /// up.
    package var noteCountMax: UInt64 = 100_000
    /// Due sweeps that one query skips because this shard doesn't serve their drives.
    package var passedSweepCount = 1_000
    /// Rows in one batch of a slot's copy.
    package var exportedRowCount = 2_000
    /// Changed rows after which a command stops clearing a slot that has moved.
    package var clearedRowCount = 1_000

    // MARK: Commands and answers

    /// How many of each user's latest answers a drive keeps for retries, and for how many nanoseconds.
    package var requestCountMax: UInt64 = 10_000
    package var requestTime: UInt64 = 24 * Limits.hour
    /// Rows that one transaction changes. `transactionTooLarge`. The longest operations (a copy, a
    /// folder that gets its order rows) make up to four thousand.
    package var changedRowCountMax = 20_000
    /// Folders and grants that the permission checks of one command or query look up. Users choose
    /// the depth, the grants and the operations, and the cost is their product.
    /// These rows are usually cached. `readLimit`.
    package var lookupCountMax = 1_000_000
    /// All other rows that one command or query reads. `readLimit`.
    package var readRowCountMax = 100_000
    /// The latest time of a command or query, in the year 2262. A later time counts as this one,
    /// so adding a duration to a time can't overflow.
    static let timeMax = UInt64(Int64.max)
    /// Items of one page. Larger requests are capped.
    package var pageCountMax = 1_000
    /// Entries that one query skips before its page. This bounds how long other queries wait.
    package static let skippedCountMax: UInt32 = 10_000
    /// Changes that a feed keeps. A client that is further behind gets `resync`.
    package var changeCountMax: UInt64 = 100_000
    /// Rows that a drive keeps in each of its audit trails, and the nanoseconds after which they
    /// are removed anyway.
    package var auditCountMax: UInt64 = 100_000
    package var auditTime: UInt64 = 365 * 24 * Limits.hour
    /// Notifications that a drive keeps, seen or not.
    package var noticeCountMax: UInt64 = 1_000

    package init() {}
}
