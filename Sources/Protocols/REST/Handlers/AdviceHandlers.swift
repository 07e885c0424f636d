internal import APIModel
internal import Files

// The handler for advice on storage.
extension RESTService {
    static let adviceRoutes = [Route(getStorageAdvice)]

    private func getStorageAdvice(_ input: API.GetStorageAdvice, _ call: APICall) async throws
        -> API.StorageAdvice
    {
        let advice = try await files.storageAdvice(limit: input.limit, for: call.caller)
        var output = API.StorageAdvice()
        output.duplicates = advice.duplicates.map { set in
            API.DuplicateSet {
                $0.files = set.files.map { API.AdvisedFile($0) }
                ($0.count, $0.freed) = (set.count, Int(clamping: set.byteCount))
            }
        }
        output.largeFiles = advice.largeFiles.map { API.AdvisedFile($0) }
        output.oldVersions = advice.oldVersions.map { old in
            API.OldVersions {
                $0.item = API.Item(old.item)
                ($0.count, $0.freed) = (Int(clamping: old.count), Int(clamping: old.byteCount))
            }
        }
        output.totals.duplicates = API.AdviceTotal(advice.duplicateTotal)
        output.totals.oldVersions = API.AdviceTotal(advice.oldVersionTotal)
        output.totals.trash = API.AdviceTotal(advice.trashTotal)
        output.omissions = advice.omissions.map { omission in
            switch omission {
            case .files: "too_many_files"
            case .smallDuplicates: "small_files_not_compared"
            case .versions: "too_many_versions"
            }
        }
        return output
    }
}

extension API.AdvisedFile {
    fileprivate init(_ file: StorageAdvice.File) {
        self.init()
        (item, freed) = (API.Item(file.item), Int(clamping: file.byteCount))
    }
}

extension API.AdviceTotal {
    fileprivate init(_ total: StorageAdvice.Total) {
        self.init()
        (count, freed) = (Int(clamping: total.count), Int(clamping: total.byteCount))
    }
}
