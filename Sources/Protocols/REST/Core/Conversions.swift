internal import APIModel
internal import Files
internal import Identity

// Conversions between the use cases' types and the API's, as far as several handlers need them.

/// Formats a value only if it differs from the previous one.
private struct RepeatedText<Value: Equatable & CustomStringConvertible> {
    private var value: Value?
    private var text = ""

    mutating func text(of value: Value) -> String {
        if value != self.value { (self.value, text) = (value, value.description) }
        return text
    }
}

/// The IDs that the neighbours in a listing usually have in common.
private struct RepeatedIDs {
    var parent = RepeatedText<ItemID>()
    var owner = RepeatedText<AccountID>()
    var editor = RepeatedText<AccountID>()
}

extension API.Item {
    init(_ item: Item) {
        self.init()
        var ids = RepeatedIDs()
        fill(from: item, &ids)
    }

    /// Requires that all properties have their initial values.
    fileprivate mutating func fill(from item: Item, _ ids: inout RepeatedIDs) {
        kind = item.isFolder ? .folder : .file
        id = item.id.description
        name = item.name
        if let folder = item.parent { parent = ids.parent.text(of: folder) }
        owner = ids.owner.text(of: item.id.drive.owner)
        created = item.created
        modified = item.modified
        modifiedBy = ids.editor.text(of: item.modifiedBy)
        revision = Int(clamping: item.revision)
        if let file = item.file {
            size = Int(clamping: file.byteCount)
            version = Int(clamping: file.version)
            mediaType = file.mediaType
            etag = file.tag.description
            checksum = file.checksum
            digest = file.digest
            versionCreated = file.saved
            blurHash = file.blurHash
            if let media = file.media { (width, height, taken) = media }
            scan = file.scan.map { API.ScanState($0) }
        } else {
            childCount = item.childCount
        }
        mode = item.mode.map { API.Mode($0) }
        isShared = item.isShared
        isStarred = item.isStarred
        commentCount = item.commentCount
        path = item.path
        trashed = item.trashed?.time
        trashedFrom = item.trashed?.from.description
        isConflict = item.isConflict ? true : nil
        if let details = item.details {
            description = details.description
            tags = details.tags
            text = API.TextStatus(of: item)
            permissions = API.Permission.allCases.filter { Role($0) <= details.role }
        }
        sharedWith = item.collaborators?.list.map { API.Collaborator($0) }
        hasMoreSharedWith = item.collaborators?.isComplete == false ? true : nil
        ancestors = item.ancestors?.map { folder in
            API.Ancestor { ($0.id, $0.name) = ("\(folder.id)", folder.name) }
        }
    }
}

extension API.ScanState {
    init(_ status: ScanStatus) {
        self =
            switch status {
            case .pending: .pending
            case .clean: .clean
            case .infected: .infected
            case .notScanned: .notScanned
            }
    }
}

extension API.Collaborator {
    fileprivate init(_ collaborator: Item.Collaborator) {
        self.init()
        kind =
            switch collaborator.kind {
            case .user: .user
            case .group: .group
            case .domain: .domain
            }
        id = collaborator.id
        name = collaborator.name
        permission = API.Permission.allCases.last { Role($0) <= collaborator.role } ?? .read
    }
}

extension RESTService {
    /// Converts an item, and adds the names of its owner and its last editor if the caller may see them.
    func describe(_ item: Item, _ call: APICall) async -> API.Item {
        var described = API.Item(item)
        described.modifiedByName = await directory.name(of: item.modifiedBy, shownTo: call.caller)
        let owner = item.id.drive.owner
        described.ownerName = described.modifiedByName
        if owner != item.modifiedBy {
            described.ownerName = await directory.name(of: owner, shownTo: call.caller)
        }
        return described
    }

    /// Converts a page in the same way, and looks up each name only once.
    func describe(_ page: ResultPage<Item>, _ call: APICall) async -> API.ResultPage<API.Item> {
        var names: [(account: AccountID, name: String?)] = []
        for account in page.accounts {
            names.append((account, await directory.name(of: account, shownTo: call.caller)))
        }
        let items = page.described(with: names)
        return API.ResultPage(items, cursor: page.cursor, total: page.total)
    }
}

extension ResultPage<Item> {
    /// The distinct last editors and owners of the items, in the order of their appearance.
    fileprivate var accounts: [AccountID] {
        var accounts: [AccountID] = []
        for index in elements.indices {
            let (editor, owner) = (elements[index].modifiedBy, elements[index].id.drive.owner)
            if !accounts.contains(editor) { accounts.append(editor) }
            if !accounts.contains(owner) { accounts.append(owner) }
        }
        return accounts
    }

    /// Converts the items in place, because both types are large and costly to copy.
    fileprivate func described(with names: [(account: AccountID, name: String?)]) -> [API.Item] {
        func name(of account: AccountID) -> String? {
            for index in names.indices where names[index].account == account {
                return names[index].name
            }
            return nil
        }
        var items: [API.Item] = []
        items.reserveCapacity(elements.count)
        var ids = RepeatedIDs()
        for index in elements.indices {
            items.append(API.Item())
            items[index].fill(from: elements[index], &ids)
            items[index].modifiedByName = name(of: elements[index].modifiedBy)
            items[index].ownerName = name(of: elements[index].id.drive.owner)
        }
        return items
    }
}

extension Role {
    init(_ permission: API.Permission) {
        self =
            switch permission {
            case .read: .viewer
            case .comment: .commenter
            case .write: .editor
            case .owner: .owner
            }
    }
}

extension PageRequest {
    init(_ paging: API.Paging) { self.init(limit: paging.limit, cursor: paging.cursor) }
}

extension API.ResultPage {
    init<Source>(_ page: ResultPage<Source>, converting convert: (Source) async -> Element) async {
        var elements: [Element] = []
        for element in page.elements { elements.append(await convert(element)) }
        self.init(elements, cursor: page.cursor, total: page.total)
    }
}
