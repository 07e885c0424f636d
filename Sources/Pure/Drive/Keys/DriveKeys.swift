package import KeyValue
internal import Names
internal import Schema

/// The keys of all rows of a drive. A key begins with
///
///     1 | drive (8) | table (1)
///
/// and continues, depending on the table, with the parts left of the arrow. Numbers use a compact,
/// order-preserving encoding:
///
///     0  drive                                   → DriveRow
///     1  item     | item                         → ItemRow
///     2  entry    | parent | name key            → EntryRow
///     3  order    | parent | order (1) | sort key | name key → nothing
///     4  details  | item                         → DetailsRow
///     5  tagged   | folded tag | 0 | item        → nothing
///     6  starred  | item | user                  → nothing
///     7  stars    | user (8) | item              → nothing
///     8  change   | sequence                     → ChangeRow
///     9  version  | file | number                → VersionRow
///    10  kept     | file | number                → nothing: kept forever
///    11  manifest | number                       → ManifestRow
///    12  page     | manifest | page              → ManifestPage
///    13  expiring | time (8) | upload            → the number of declared chunks, or nothing
///    14  doomed   | manifest                     → its maker (1), or nothing: to be swept
///    15  grant    | item | principal             → GrantRow
///    16  link     | token hash (32)              → LinkRow
///    17  linked   | item | token hash (32)       → nothing
///    18  word     | folded word | 0 | item       → nothing
///    19  comment  | item | number                → CommentRow
///    20  device   | device (8)                   → DeviceRow
///    21  aging    | time (8) | file              → nothing: when a version is too old
///    22  outgoing | drive (8)                    → the last sequence sent to that drive
///    23  incoming | drive (8)                    → series (8) | sequence: the last one accepted
///    24  shared   | drive (8) | item             → SharedRow
///    25  early    | drive (8) | item             → DeliveryRow: until the drive is created
///   140  delegator | user (8)                    → DelegatorRow
///   141  grantee  | principal | 0 | may restrict (1) | denies (1) | item → nothing
///   142  share mark | drive (8) | item           → ShareMark
///   143  share name | folded name                → nothing: the name has been used
///   144  incoming shares                         → IncomingSharesRow
///   145  appointed | user (8)                    → when the user last added a manager
///   146  grant end | principal | 0 | time (8) | item → nothing: the grant expires then
///   147  copy rights | principal | 0             → how often its rights on conflicted copies changed
///    30  audit    | sequence                     → DriveAuditRow
///    31  notice   | sequence                     → NoticeRow
///    32  download | sequence                     → DriveAuditRow: a download through a link
///    33  data     | manifest                     → the bytes of a small file
///    34  request  | user (8) | id (16)           → RequestRow
///    35  answered | time (8) | user (8) | id (16) → nothing: the owner's requests, oldest first
///    36  copied   | item, its conflicted copy    → nothing
///    37  typed    | "audio", "image", "video" | 0 | item → nothing
///    38  guest answered | user (8) | time (8) | user (8) | id (16) → nothing: others' requests
///    39  guest requests | user (8)               → how many requests that user has
///    40  photo    | date (8) | item (8)          → nothing
///    41  forward  | 0 | item, or 1 | token hash (32) → ForwardRow
///    42  lock     | each item from the root down | 0 | token (16) → LockRow
///    46  key index | parent | name | "/" for a folder | 0 → nothing
///    44  part     | upload | number               → PartRow
///    45  multipart | name | 0 | upload            → nothing: multipart uploads by name
///    95  retained | kind (1) | rest of the live key → RetainedRow
///    96  retained order | time (8) | sequence    → the rest of the retained row's key
///    97  retained child | parent | item          → nothing
///    98  erasure  | account (8)                  → the last audit row that was examined
///    90  rewind   | number                       → RewindRow
///    91  rewind item | rewind | item             → RewindItemRow
///    92  kept folder | rewind | folder           → nothing: the rewind must not trash it
///    93  recent changes | user (8)               → RecentChangesRow
///   130  checksum | checksum (32) | file | number → nothing: that version has the checksum
///    50  job      | kind (1) | subject           → JobRow
///    51  queued job | kind (1) | due (8) | subject → nothing
///   100  editing  | file                         → EditingRow
///   101  edit     | file | revision              → EditRow
///    53  text arrival | time (8) | file          → nothing: the file's text arrived then
///    75  vectors | file                          → VectorsRow
///    60  quarantined | file | number             → nothing: that version is infected
///   200  pauses                                  → FeedPauses
///
/// These keys belong to the shard as a whole:
///
///     2 | chunk (32) | rest of a key             → nothing: the version or page there refers to it
///     3 | time (8) | drive (8)                   → nothing: when the drive is to be swept
///     4 | drive (8) | target (8) | sequence      → DeliveryRow
///     5 | slot (2)                               → SlotRow
///     6 | slot (2) | note (8)                    → the key of a row that has changed
///     7 | kind (1) | due (8) | drive (8)         → nothing: when the drive has a job of that kind
///
/// A drive's slot is the upper 12 bits of its id, so the drives of a slot are adjacent.
package struct DriveKeys: Sendable {
    package enum Table: UInt8, CaseIterable, Sendable {
        case drive = 0
        case item = 1
        case entry = 2
        case order = 3
        case details = 4
        case tagged = 5
        case starred = 6
        case stars = 7
        case change = 8
        case version = 9
        case kept = 10
        case manifest = 11
        case page = 12
        case expiring = 13
        case doomed = 14
        case grant = 15
        case link = 16
        case linked = 17
        case word = 18
        case comment = 19
        case device = 20
        case aging = 21
        case outgoing = 22
        case incoming = 23
        case shared = 24
        case early = 25
        case audit = 30
        case notice = 31
        case download = 32
        case data = 33
        case request = 34
        case answered = 35
        case copied = 36
        case typed = 37
        case guestAnswered = 38
        case guestRequests = 39
        case photo = 40
        case forward = 41
        case lock = 42
        case keyIndex = 46
        case part = 44
        case multipart = 45
        case retained = 95
        case retainedOrder = 96
        case retainedChild = 97
        case erasure = 98
        case rewind = 90
        case rewindItem = 91
        case keptFolder = 92
        case recentChanges = 93
        case job = 50
        case queuedJob = 51
        case editing = 100
        case edit = 101
        case quarantined = 60
        case checksum = 130
        case pauses = 200
        case textArrival = 53
        case vectors = 75
        case delegator = 140
        case grantee = 141
        case shareMark = 142
        case shareName = 143
        case incomingShares = 144
        case appointed = 145
        case grantEnd = 146
        case copyRights = 147
    }

    static let space: UInt8 = 1
    static let referenceSpace: UInt8 = 2
    static let sweepSpace: UInt8 = 3
    static let deliverySpace: UInt8 = 4
    static let slotSpace: UInt8 = 5
    static let noteSpace: UInt8 = 6
    /// The length of the prefix that all keys of a table share.
    static let prefixByteCount = 10

    private let prefix: [UInt8]
    let id: UInt64

    package init(drive: UInt64) {
        var prefix = [Self.space]
        prefix.append(fixed: drive)
        self.prefix = prefix
        id = drive
    }

    package var drive: [UInt8] { table(.drive) }

    func item(_ item: UInt64) -> [UInt8] { key(.item, item) }

    func vectors(_ file: UInt64) -> [UInt8] { key(.vectors, file) }

    func entry(_ parent: UInt64, _ name: NameKey) -> [UInt8] { entries(of: parent) + name.bytes }

    func entries(of parent: UInt64) -> [UInt8] { key(.entry, parent) }

    func order(_ order: ListOrder, of parent: UInt64) -> [UInt8] {
        var key = key(.order, parent)
        key.append(order.keyByte)
        return key
    }

    func keyIndex(of parent: UInt64) -> [UInt8] { key(.keyIndex, parent) }

    func editing(_ file: UInt64) -> [UInt8] { key(.editing, file) }

    func edits(of file: UInt64) -> [UInt8] { key(.edit, file) }

    func edit(_ file: UInt64, _ revision: UInt64) -> [UInt8] { key(.edit, file, revision) }

    func details(_ item: UInt64) -> [UInt8] { key(.details, item) }

    func tagged(_ tag: String, _ item: UInt64) -> [UInt8] {
        var key = table(.tagged)
        key += Names.folded(tag).utf8
        key.append(0)
        key.append(ordered: item)
        return key
    }

    func starred(_ item: UInt64, by user: UInt64) -> [UInt8] {
        var key = starred(item)
        key.append(fixed: user)
        return key
    }

    func starred(_ item: UInt64) -> [UInt8] { key(.starred, item) }

    func star(_ item: UInt64, of user: UInt64) -> [UInt8] { key(.stars, of: user, item) }

    func stars(of user: UInt64) -> [UInt8] { key(.stars, of: user) }

    func change(_ sequence: UInt64) -> [UInt8] { key(.change, sequence) }

    func audit(_ sequence: UInt64, in trail: Table) -> [UInt8] { key(trail, sequence) }

    func rewind(_ number: UInt64) -> [UInt8] { key(.rewind, number) }

    func rewindItems(_ rewind: UInt64) -> [UInt8] { key(.rewindItem, rewind) }

    func rewindItem(_ rewind: UInt64, _ item: UInt64) -> [UInt8] { key(.rewindItem, rewind, item) }

    func keptFolders(_ rewind: UInt64) -> [UInt8] { key(.keptFolder, rewind) }

    func keptFolder(_ rewind: UInt64, _ item: UInt64) -> [UInt8] { key(.keptFolder, rewind, item) }

    func recentChanges(of user: UInt64) -> [UInt8] { key(.recentChanges, of: user) }

    func notice(_ sequence: UInt64) -> [UInt8] { key(.notice, sequence) }

    func version(_ file: UInt64, _ number: UInt64) -> [UInt8] {
        key(.version, file, number)
    }

    func versions(of file: UInt64) -> [UInt8] { key(.version, file) }

    func kept(_ file: UInt64, _ number: UInt64) -> [UInt8] { key(.kept, file, number) }

    func kept(of file: UInt64) -> [UInt8] { key(.kept, file) }

    func manifest(_ number: UInt64) -> [UInt8] { key(.manifest, number) }

    func checksum(_ checksum: FixedBytes<32>, _ file: UInt64, _ number: UInt64) -> [UInt8] {
        table(.checksum) + [UInt8](checksum) + version(file, number)[Self.prefixByteCount...]
    }

    func pages(of manifest: UInt64) -> [UInt8] { key(.page, manifest) }

    func page(_ manifest: UInt64, _ page: UInt32) -> [UInt8] {
        key(.page, manifest, UInt64(page))
    }

    func expiring(_ time: UInt64, _ upload: UInt64) -> [UInt8] {
        var key = table(.expiring)
        key.append(fixed: time)
        key.append(ordered: upload)
        return key
    }

    func aging(_ time: UInt64, _ file: UInt64) -> [UInt8] {
        var key = table(.aging)
        key.append(fixed: time)
        key.append(ordered: file)
        return key
    }

    func doomed(_ manifest: UInt64) -> [UInt8] { key(.doomed, manifest) }

    func data(_ manifest: UInt64) -> [UInt8] { key(.data, manifest) }

    func request(_ id: FixedBytes<16>, by user: UInt64) -> [UInt8] {
        key(.request, of: user) + id.array
    }

    /// The key prefix of the index of one user's answered requests, ordered by time. `guest` is nil
    /// for the drive's owner.
    func answered(guest: UInt64?) -> [UInt8] {
        guest.map { key(.guestAnswered, of: $0) } ?? table(.answered)
    }

    /// The key that indexes a stored answer by time. `request` is the key of the request's row.
    func answered(_ time: UInt64, _ request: [UInt8], guest: UInt64?) -> [UInt8] {
        answered(guest: guest) + [UInt8](fixed: time) + request[Self.prefixByteCount...]
    }

    func requestCount(ofGuest user: UInt64) -> [UInt8] { key(.guestRequests, of: user) }

    func grants(on item: UInt64) -> [UInt8] { key(.grant, item) }

    /// The key of a grant's row. The principal must be valid: its `keyBytes` is not nil.
    func grant(_ item: UInt64, _ principal: Principal) -> [UInt8] {
        grants(on: item) + (principal.keyBytes ?? [])
    }

    func link(_ token: FixedBytes<32>) -> [UInt8] {
        table(.link) + token.array
    }

    func linked(_ item: UInt64, _ token: FixedBytes<32>) -> [UInt8] {
        linked(item) + token.array
    }

    func linked(_ item: UInt64) -> [UInt8] { key(.linked, item) }

    func copied(_ item: UInt64) -> [UInt8] { key(.copied, item) }

    func copied(_ item: UInt64, to copy: UInt64) -> [UInt8] { key(.copied, item, copy) }

    func word(_ word: String, _ item: UInt64) -> [UInt8] {
        var key = table(.word)
        key += word.utf8
        key.append(0)
        key.append(ordered: item)
        return key
    }

    /// The prefix for all files whose media type begins with `start`.
    func typed(_ start: String) -> [UInt8] { table(.typed) + start.utf8 + [0] }

    func typed(_ start: String, _ item: UInt64) -> [UInt8] {
        var key = typed(start)
        key.append(ordered: item)
        return key
    }

    func forward(item: UInt64) -> [UInt8] {
        var key = table(.forward) + [0]
        key.append(ordered: item)
        return key
    }

    func forward(link token: FixedBytes<32>) -> [UInt8] { table(.forward) + [1] + token.array }

    func comment(_ item: UInt64, _ number: UInt64) -> [UInt8] { key(.comment, item, number) }

    func comments(on item: UInt64) -> [UInt8] { key(.comment, item) }

    func device(_ device: UInt64) -> [UInt8] { key(.device, of: device) }

    /// The key of the row that records that the version or manifest page at `key` refers to a
    /// chunk.
    static func reference(to chunk: ArraySlice<UInt8>, from key: [UInt8]) -> [UInt8] {
        var reference: [UInt8] = []
        reference.reserveCapacity(chunk.count + key.count)
        reference.append(referenceSpace)
        reference += chunk
        reference += key.dropFirst()
        return reference
    }

    static func references(to chunk: ArraySlice<UInt8>) -> [UInt8] { [referenceSpace] + chunk }

    func sweep(at time: UInt64) -> [UInt8] {
        var key = [Self.sweepSpace]
        key.append(fixed: time)
        key.append(fixed: id)
        return key
    }

    func outgoing(_ drive: UInt64) -> [UInt8] { key(.outgoing, of: drive) }

    func incoming(_ drive: UInt64) -> [UInt8] { key(.incoming, of: drive) }

    func shared(_ drive: UInt64, _ item: UInt64) -> [UInt8] { key(.shared, of: drive, item) }

    func shareMark(_ drive: UInt64, _ item: UInt64) -> [UInt8] { key(.shareMark, of: drive, item) }

    func appointed(by user: UInt64) -> [UInt8] { key(.appointed, of: user) }

    func delegator(_ user: UInt64) -> [UInt8] { key(.delegator, of: user) }

    func grants(to principal: Principal) -> [UInt8] { key(.grantee, of: principal) }

    func restrictions(of principal: Principal) -> [UInt8] { grants(to: principal) + [1] }

    func grantEnds(of principal: Principal) -> [UInt8] { key(.grantEnd, of: principal) }

    func copyRights(of principal: Principal) -> [UInt8] { key(.copyRights, of: principal) }

    /// The rows that index a grant by its principal.
    func indexRows(of grant: GrantRow, on item: UInt64) -> [[UInt8]] {
        var key = grants(to: grant.principal)
        key += [grant.mayRestrict ? 1 : 0, grant.role == .denied ? 1 : 0]
        key.append(ordered: item)
        guard let expires = grant.expires else { return [key] }
        var end = grantEnds(of: grant.principal)
        end.append(fixed: expires)
        end.append(ordered: item)
        return [key, end]
    }

    private func key(_ table: Table, of principal: Principal) -> [UInt8] {
        self.table(table) + (principal.keyBytes ?? []) + [0]
    }

    func early(_ drive: UInt64, _ item: UInt64) -> [UInt8] { key(.early, of: drive, item) }

    private func key(_ table: Table, of drive: UInt64, _ item: UInt64) -> [UInt8] {
        var key = key(table, of: drive)
        key.append(ordered: item)
        return key
    }

    func delivery(_ target: UInt64, _ sequence: UInt64) -> [UInt8] {
        var key = deliveries(to: target)
        key.append(ordered: sequence)
        return key
    }

    func deliveries(to target: UInt64) -> [UInt8] {
        var key = deliveries
        key.append(fixed: target)
        return key
    }

    var deliveries: [UInt8] {
        var key = [Self.deliverySpace]
        key.append(fixed: id)
        return key
    }

    static func slot(_ slot: UInt32) -> [UInt8] {
        [slotSpace, UInt8(slot >> 8 & 0xff), UInt8(slot & 0xff)]
    }

    static func note(_ slot: UInt32, _ note: UInt64) -> [UInt8] {
        var key = notes(of: slot)
        key.append(fixed: note)
        return key
    }

    static func notes(of slot: UInt32) -> [UInt8] {
        [noteSpace, UInt8(slot >> 8 & 0xff), UInt8(slot & 0xff)]
    }

    /// The key ranges of all rows that are copied when a slot moves to another shard.
    static func ranges(of slot: UInt32) -> [KeyRange] {
        [space, deliverySpace].map { space in
            KeyRange(from: start(of: slot, in: space), to: start(of: slot + 1, in: space))
        }
    }

    private static func start(of slot: UInt32, in space: UInt8) -> [UInt8] {
        guard slot < HashSlots.count else { return [space + 1] }
        var key = [space]
        key.append(fixed: HashSlots.firstDrive(of: slot))
        return key
    }

    /// The drive and table of a row that is copied when its slot moves to another shard.
    struct RowLocation {
        let drive: UInt64
        /// The row's table, or nil if the row is an outbox delivery.
        let table: Table?

        init?(_ key: [UInt8]) {
            var reader = KeyReader(key[...])
            guard let space = reader.byte(), let drive = reader.fixed() else { return nil }
            self.drive = drive
            switch space {
            case DriveKeys.space:
                guard let table = reader.byte().flatMap({ Table(rawValue: $0) }) else {
                    return nil
                }
                self.table = table
            case DriveKeys.deliverySpace: table = nil
            default: return nil
            }
        }
    }

    private func key(_ table: Table, of drive: UInt64) -> [UInt8] {
        var key = self.table(table)
        key.append(fixed: drive)
        return key
    }

    package func table(_ table: Table) -> [UInt8] {
        var key: [UInt8] = []
        // Reserve enough capacity that most keys need no reallocation.
        key.reserveCapacity(48)
        key += prefix
        key.append(table.rawValue)
        return key
    }

    /// The key range of all rows of the drive.
    package var all: KeyRange { KeyRange(prefix: prefix) }

    private func key(_ table: Table, _ number: UInt64) -> [UInt8] {
        var key = self.table(table)
        key.append(ordered: number)
        return key
    }

    private func key(_ table: Table, _ number: UInt64, _ second: UInt64) -> [UInt8] {
        var key = self.key(table, number)
        key.append(ordered: second)
        return key
    }
}
