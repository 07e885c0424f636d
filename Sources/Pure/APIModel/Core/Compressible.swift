/// A response that holds no credential, such as a token, a link or a signed URL. Only these are
/// compressed. The size of a compressed body would reveal a credential to a user who chooses a name
/// beside it, and can see the traffic.
package protocol Compressible {}

extension API.ResultPage: Compressible where Element: Compressible {}

extension API.BatchResults: Compressible {}
extension API.Change: Compressible {}
extension API.Changes: Compressible {}
extension API.CommitOutcomes: Compressible {}
extension API.DeletedFile: Compressible {}
extension API.IncomingShare: Compressible {}
extension API.Item: Compressible {}
extension API.ListedFolders: Compressible {}
extension API.RecentFile: Compressible {}
extension API.RewindItem: Compressible {}
extension API.SearchResults: Compressible {}
extension API.Subtree: Compressible {}
extension API.WatchedFolders: Compressible {}
