// Operations on the settings that administrators change while the cluster runs.
extension API {
    package struct ListSettings: APIOperation {
        package typealias Output = ResultPage<Setting>
        package static let definition = OperationDefinition(
            .get, "admin/settings", "List all settings.", access: .administrator)

        package init() {}
    }

    package struct SetSetting: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/settings/{name}", "Change a setting on all nodes.", access: .administrator)

        package var name = ""
        package var value = ""
        package var revision: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("name", \.name),
            .required("value", \.value, "Such as `15GiB`, `30m`, `3` or `true`."),
            .optional("if_revision", \.revision, "Fails unless the setting has this revision."),
        ]
    }

    package struct ResetSetting: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/settings/{name}", "Reset a setting to its default.",
            access: .administrator)

        package var name = ""
        package var revision: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .path("name", \.name),
            .optional(
                "if_revision", \.revision, in: .query, "Fails unless the setting has this revision."
            ),
        ]
    }

    package struct BackupKey: APIObject {
        package var key = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("key", \.key)]
    }

    package struct CreateBackupKey: APIOperation {
        package typealias Output = BackupKey
        package static let definition = OperationDefinition(
            .post, "admin/backups/key", "Get a new key to encrypt backups with. It isn't stored.",
            access: .administrator, retryWithoutKey: OperationDefinition.changesNothing)

        package init() {}
    }

    package struct ScheduleBackups: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/backups",
            "Test an archive, and make the backups of this node's region there from now on.",
            access: .administrator, retryWithoutKey: "A retry has the same effect.")

        package var location = ""
        package var endpoint: String?
        package var region: String?
        package var accessKey = ""
        package var secretKey = ""
        package var key: String?
        package var isPlain = false

        package init() {}
        package static let fields: [Field<Self>] = [
            .required(
                "location", \.location, "A folder on this node's machine, or `s3://BUCKET/PREFIX`."),
            .optional("endpoint", \.endpoint, "The URL of the S3 store."),
            .optional("region", \.region, "The region of the S3 store."),
            .defaulted("access_key", \.accessKey), .defaulted("secret_key", \.secretKey),
            .optional("key", \.key, "The key that encrypts the archive. A restore needs it."),
            .defaulted("plain", \.isPlain, "Required instead of `key`, for no encryption."),
        ]
    }

    package struct StopBackups: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/backups", "Stop making backups. The archive stays as it is.",
            access: .administrator, retryWithoutKey: "A retry has the same effect.")

        package init() {}
    }

    package struct SetMailServer: APIOperation {
        package static let definition = OperationDefinition(
            .put, "admin/mail", "Send mail through an SMTP server.", access: .administrator)

        package var server = ""
        package var sender = ""
        package var credentials: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("server", \.server, "`smtp://HOST:587` for STARTTLS, or `smtps://HOST:465`."),
            .required("from", \.sender, "The sender's address."),
            .optional("credentials", \.credentials, "`USER:PASSWORD`."),
        ]
    }

    package struct RemoveMailServer: APIOperation {
        package static let definition = OperationDefinition(
            .delete, "admin/mail", "Stop sending mail, and discard the credentials.",
            access: .administrator)

        package init() {}
    }

    package struct SendTestMail: APIOperation {
        package typealias Output = MailReply
        package static let definition = OperationDefinition(
            .post, "admin/mail/test", "Send a mail.", access: .administrator,
            retryWithoutKey: "A retry sends another mail.")

        package var recipient = ""

        package init() {}
        package static let fields: [Field<Self>] = [.required("to", \.recipient)]
    }

    package struct Setting: APIObject {
        package var name = ""
        package var value = ""
        package var defaultValue = ""
        package var revision = 0
        package var summary = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("name", \.name), .required("value", \.value, "A secret is `(hidden)`."),
            .required("default", \.defaultValue),
            .required("revision", \.revision, "0 while the default applies."),
            .required("summary", \.summary),
        ]
    }

    package struct MailReply: APIObject {
        package var reply = ""

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("reply", \.reply, "The mail server's last line.")
        ]
    }
}
