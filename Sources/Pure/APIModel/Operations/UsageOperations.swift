// Operations that show administrators who uses the storage, and how long it will last.
extension API {
    package struct UsageSelection: FieldTable {
        package enum Grouping: String, APIEnumeration { case user, team, group }

        package var grouping = Grouping.user
        package var month: String?

        package init() {}
        package static let fields: [Field<Self>] = [
            .defaulted("by", \.grouping, in: .query),
            .optional("month", \.month, in: .query, "Such as 2027-01. Defaults to the latest."),
        ]
    }

    package struct GetUsageReport: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "admin/usage",
            "Get a month's storage, downloads and cost, for the 100 largest users, teams or groups.",
            access: .administrator)

        package var selection = UsageSelection()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(
            \.selection, UsageSelection.fields)
    }

    package struct ExportUsageReport: APIOperation {
        package typealias Output = Bytes
        package static let definition = OperationDefinition(
            .get, "admin/usage/export", "Download all rows of a usage report as CSV.",
            access: .administrator)

        package var selection = UsageSelection()

        package init() {}
        package static let fields: [Field<Self>] = Field.embedding(
            \.selection, UsageSelection.fields)
    }

    package struct GetForecast: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "admin/forecast",
            "Get the daily disk usage, and the dates on which the disks will be 70% and 90% full.",
            access: .administrator)

        package init() {}
    }
}
