internal import KeyValue
internal import Schema

// Changes single fields of a grant or a link. The drive fills in the other fields, so concurrent
// updates don't undo each other, and an update can't bring back a revoked share. The result needs the
// same rights as a new share.
extension Transaction {
    func update(_ update: UpdateGrant) throws(Failure) -> DriveResult {
        let walk = try shareable(update.item)
        guard update.principal.keyBytes != nil else { throw refusal(.principalMalformed) }
        guard let old = try liveGrant(to: update.principal, on: walk.number) else {
            throw refusal(.noGrant, item: walk.number)
        }
        return try grant(
            GrantAccess(
                item: update.item, principal: update.principal, role: update.role ?? old.role,
                expires: update.expires.map(\.value) ?? old.expires, tell: old.told))
    }

    func update(_ update: UpdateLink) throws(Failure) -> DriveResult {
        let walk = try shareable(update.item)
        guard let old = try row(LinkRow.self, at: keys.link(update.token)), old.item == walk.number
        else { throw refusal(.noLink) }
        let password = update.password ?? old.password
        let isUploadOnly = update.isUploadOnly ?? old.isUploadOnly
        return try putLink(
            PutLink(
                item: update.item, token: update.token, role: update.role ?? old.role,
                expires: update.expires.map(\.value) ?? old.expires,
                password: update.password == [] ? nil : password,
                downloadCountMax: update.downloadCountMax.map(\.value) ?? old.downloadCountMax,
                isDisabled: update.isDisabled ?? old.isDisabled,
                isUploadOnly: isUploadOnly == true ? true : nil,
                uploadByteCountMax: update.uploadByteCountMax.map(\.value)
                    ?? old.uploadByteCountMax,
                uploadFileCountMax: update.uploadFileCountMax.map(\.value) ?? old.uploadFileCountMax
            ))
    }
}
