// The sizes of pages, buffers and steps. Only tests and the simulator set other values, in order to
// reach them.
extension Files {
    package struct UploadLimits: Sendable {
        /// The number of chunks in a full page of an upload. Clients rely on this value.
        package var chunkCountPerPage = 1_024
        /// The number of chunks that a command lists itself. More chunks are declared in pages.
        package var listedChunkCountMax = 8

        /// A slow upload reports its progress this often, so that it keeps its reservation.
        package var progressInterval = Duration.seconds(60)
        /// The longest time that a stored chunk may remain unregistered with the shard, which
        /// refuses commands whose chunks were stored much longer ago.
        package var undeclaredTimeMax = Duration.seconds(900)

        /// Declaring chunks stores rows before any content is charged to the quota. So beyond this
        /// many pages, a client must keep up with sending the bytes, and use chunks of a useful size.
        package var freePageCount = 16
        package var averageChunkByteCountMin = 64 << 10
        /// The minimum and maximum number of manifest pages that one completion request checks. The
        /// minimum lets one request complete any file whose chunk list fits in one request body.
        package var checkedPageCounts: ClosedRange<UInt32> = 16...32
        /// The largest file that the gateway reads back to compute its checksum. This size delays
        /// the completion of an upload by a few seconds.
        package var readBackByteCountMax = 1 << 30
        package var readBackPageCountMax = 4
        /// The largest multipart upload that is read back to verify a checksum of the whole file.
        /// The apps that declare one wait three minutes for each gigabyte.
        package var verifiedMultipartByteCountMax = 8 << 30

        /// A buffer grows through these two sizes as its bytes arrive.
        package var firstBufferByteCount = 64 << 10
        package var secondBufferByteCount = 512 << 10
        /// The buffer through which a body with several chunks is read.
        package var splitBufferByteCount = 256 << 10
        /// A request stores the chunks that it holds once they have this many bytes.
        package var heldByteCountMax = 8 << 20
        /// The largest chunk that is hashed on the request's own lane, in about 0.1 ms.
        package var hashedInPlaceByteCountMax = 128 << 10
        /// A gateway's `UploadCredit`, and how often the credit of failed uploads is restored.
        package var creditByteCount = 64 << 20
        package var creditInterval = Duration.seconds(86_400)

        /// The maximum number of files in one command of a batch, and the size of their operations.
        package var batchFileCountMax = 128
        package var batchByteCountMax = 256 << 10
    }

    package struct DownloadLimits: Sendable {
        /// Viewers may read only a file's current version, so a save during a download would cut
        /// them off. This many manifest pages are therefore fetched at the start, for about 64 GiB.
        package var earlyPageCountMax = 64
        /// The number of a folder's children that one query lists for a tree.
        package var treePageItemCount: UInt32 = 250
        /// The maximum memory of a tree's entries.
        package var treeByteCountMax = 16 << 20
    }

    package struct TreeLimits: Sendable {
        /// The number of children that one query lists. Such a query still runs on an event loop.
        package var pageItemCount: UInt32 = 800
        /// The maximum number of items in the folder "Shared with me".
        package var shareCountMax = 5_000
        /// The shares of one drive that ever get a stored name. Further ones have their id in the name.
        package var namedShareCountMax = 1_000
        /// The number of shares that one command names.
        package var namedShareCountPerCommand = 100
        /// The number of entries after which a request adds up no further folders for their sizes.
        package var summedEntryCountMax = 4_000
    }

    package struct AdviceLimits: Sendable {
        /// The time after which the rest of a drive is left out.
        package var timeMax = Duration.seconds(20)
        /// The number of files that are compared to find duplicates. They take up to 20 MB.
        package var comparedCountMax = 100_000
        /// The number of files that are listed for a set of duplicates.
        package var listedCopyCountMax = 10
        /// The number of drives that a gateway examines at once.
        package var driveCountMax = 4
    }

    package struct TransferLimits: Sendable {
        /// The work budget of one request, measured in copied items.
        package var workMax = 1_000
        /// Declaring one page of a file's chunks counts as much as copying this many items.
        package var pageWork = 50
        /// The number of a folder's children that one step handles. Their operations fit into one
        /// command.
        package var stepItemCount: UInt32 = 100
        /// The maximum number of bytes of file content and item details in one command.
        package var commandByteCountMax = 256 << 10
    }
}
