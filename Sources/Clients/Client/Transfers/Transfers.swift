internal import APIModel
package import Synchronization

/// Uploads and downloads of files and folders, several at a time.
///
/// A transfer has two steps. `planUpload` or `planDownload` compares both sides and changes
/// nothing. Then `execute` carries out the plan, or `preview` reports what it would do.
///
/// 1. Every file ends in exactly one event: transferred, unchanged, excluded or failed. A folder
///    that is excluded or can't be read has one event for all of its content.
/// 2. A failure concerns only the file or folder that it names.
/// 3. Unchanged files are skipped, so the same transfer resumes after an interruption.
package final class Transfers: Sendable {
    package struct Options: Sendable {
        package var exclusions = ExcludePatterns()
        /// Compares files by checksum even if size and time are equal.
        package var comparesContent = false
        /// Uploads files even if the cluster has the same content.
        package var uploadsAll = false
        /// Lets a download replace a local file that differs, and an upload a newer remote file.
        package var overwrites = false
        /// Lets a download create other people's symbolic links that lead out of its folder.
        package var allowsUnsafeLinks = false

        package init() {}
    }

    package enum Event: Sendable {
        case transferred(source: String, destination: String, byteCount: Int)
        case unchanged(String)
        case excluded(String)
        case failed(String, any Error)
        /// A warning about a file that was transferred.
        case warning(String, message: String)
        /// A preview reports each folder that would be created.
        case folderPlanned(String)
    }

    package let pool: ClientPool
    /// The bytes of all files in the plan that is being executed.
    package let plannedByteCount = Atomic<Int>(0)
    let options: Options
    let budget = TransferBudget()
    let folderCreator = FolderCreator()
    package var nodes: DirectNodes { pool.nodes }
    let report: @Sendable (Event) -> Void
    /// An error that ends the transfer, because all further requests would fail the same way, each
    /// after a long wait.
    private let fatalFailure = Mutex<(any Error)?>(nil)

    package init(
        _ pool: ClientPool, options: Options, report: @escaping @Sendable (Event) -> Void
    ) {
        self.pool = pool
        self.options = options
        self.report = report
    }

    /// Runs blocking work, local or remote, on a thread of the pool.
    func run<Result: Sendable>(
        _ work: @escaping @Sendable (APIClient) throws -> Result
    ) async throws -> Result {
        try await pool.run { client in
            if let error = self.fatalFailure.withLock({ $0 }) { throw error }
            do { return try work(client) } catch {
                if APIClient.affectsAllRequests(error) {
                    self.fatalFailure.withLock { $0 = error }
                }
                throw error
            }
        }
    }

    /// Runs jobs in parallel. A job may return further jobs, which run too; their outputs come
    /// after its own.
    func walk<Job: Sendable, Output: Sendable>(
        _ jobs: [Job], atOnce: Int = .max,
        _ visit: @escaping @Sendable (Job) async -> (Output, [Job])
    ) async -> [Output] {
        let activeCountMax = min(atOnce, 2 * pool.connectionCount)
        return await withTaskGroup(of: (Output, [Job]).self) { group in
            var waiting = Array(jobs.reversed())
            var outputs: [Output] = []
            var activeCount = 0
            while true {
                while activeCount < activeCountMax, let job = waiting.popLast() {
                    activeCount += 1
                    group.addTask { await visit(job) }
                }
                guard let (output, more) = await group.next() else { return outputs }
                activeCount -= 1
                outputs.append(output)
                waiting += more.reversed()
            }
        }
    }

    /// Runs jobs in parallel. The outputs are in the order in which the jobs ended.
    @discardableResult
    func inParallel<Job: Sendable, Output: Sendable>(
        _ jobs: [Job], _ work: @escaping @Sendable (Job) async -> Output
    ) async -> [Output] {
        await walk(jobs) { job in (await work(job), []) }
    }

    /// Visits a tree of folders, parents first. Small remote folders are listed in few requests.
    /// `visit` gets nil for a folder that it has to list itself.
    func walk<Job: Sendable, Output: Sendable>(
        folders: [Job], listing remote: @escaping @Sendable (Job) -> RemoteItem?,
        _ visit: @escaping @Sendable (Job, [RemoteItem]?) async -> (Output, [Job])
    ) async -> [Output] {
        let outputs = await walk(Self.listings(of: folders, remote)) { ids, jobs in
            let request = API.ListFolders { $0.ids = ids }
            let answer = ids.count > 1 ? try? await self.run { try $0.call(request) } : nil
            let visited = await self.inParallel(jobs) { job in
                let id = remote(job)?.id
                return await visit(
                    job, answer?.folders.first { $0.id == id }?.items.map { RemoteItem($0) })
            }
            return (visited.map(\.0), Self.listings(of: visited.flatMap(\.1), remote))
        }
        return Array(outputs.joined())
    }

    /// Groups the folders that one request can list.
    private static func listings<Job>(of jobs: [Job], _ remote: (Job) -> RemoteItem?)
        -> [(ids: [String], jobs: [Job])]
    {
        var groups: [(ids: [String], jobs: [Job])] = []
        var itemCount = 0
        for job in jobs {
            let folder = remote(job)
            let count = folder?.vault == nil ? folder?.metadata.childCount : nil
            // Half of the limit leaves space for items that were added meanwhile.
            let (limit, size) = (API.ListFolders.itemCountMax / 2, count ?? .max)
            guard let id = folder?.id, size <= limit else {
                groups.append(([], [job]))
                continue
            }
            itemCount += size
            if itemCount > limit || groups.last?.ids.isEmpty != false
                || groups.last?.ids.count == API.ListFolders.folderCountMax
            {
                groups.append(([], []))
                itemCount = size
            }
            groups[groups.count - 1].ids.append(id)
            groups[groups.count - 1].jobs.append(job)
        }
        return groups
    }

    /// Returns the entries with unique names, and reports the duplicates. No duplicate is picked,
    /// since the winner could change from run to run.
    func withoutCollisions<Entry>(
        _ entries: [Entry], name: (Entry) -> FileName, source: (Entry) -> String,
        destination: (FileName) -> String
    ) -> [Entry] {
        var counts: [FileName: Int] = [:]
        for entry in entries { counts[name(entry), default: 0] += 1 }
        return entries.filter { entry in
            guard let count = counts[name(entry)], count > 1 else { return true }
            let error = TransferError(
                "\(count) sources would become \(destination(name(entry))), because their names are "
                    + "equal or differ only in Unicode normalization; rename one of them")
            report(.failed(source(entry), error))
            return false
        }
    }

    /// Whether an argument was probably not UTF-8. The runtime replaces invalid bytes in
    /// arguments, so such a path names another file.
    static func wasRepaired(_ argument: String) -> Bool {
        argument.unicodeScalars.contains("\u{FFFD}")
    }
}
