internal import CommandLine
internal import Schema
internal import Usage

/// Commands that show who uses the storage, and how long it will last.
struct UsageCommands: ConnectedCommands {
    private static let grouping = Key(
        "by", .choice("KIND"), default: UsageReport.Grouping.user,
        help: "What each row stands for.", reach: .flag)
    private static let month = Key(
        optional: "month", .string, help: "Such as 2027-01. Defaults to the latest.", reach: .flag)
    private static let csv = Key(flag: "csv", help: "Print CSV, with sizes in bytes.")

    static let command = AdminCLICommand(
        group: "usage", summary: "Report storage use and cost, and forecast full disks.",
        commands: [
            AdminCLICommand(
                "show", summary: "Show a month's storage, downloads and cost.",
                discussion:
                    "SERVED is what anyone has downloaded from a drive. DOWNLOADED is what an "
                    + "account and its guests have downloaded. The setting `cost.per-gb-month` has "
                    + "the price.",
                examples: ["cairn admin usage show"],
                sections: [
                    HelpSection("Options", [grouping, month, csv]), ClusterConnectionFlags.section,
                ], action: perform { try await $0.usage() }),
            AdminCLICommand(
                "forecast", summary: "Show when the disks will be 70% and 90% full.",
                examples: ["cairn admin usage forecast"],
                sections: [ClusterConnectionFlags.section],
                action: perform { try await $0.forecast() }),
        ])

    private static let schedule =
        "Measurements follow the setting `usage.interval`, hourly by default."

    let admin: AdminCommands

    func usage() async throws {
        let month = try admin.settings[Self.month].map { text in
            guard let month = Month(text) else {
                throw UsageError(description: "--month \(text): must look like 2027-01")
            }
            return month
        }
        let report = try await UsageReport(
            month: month, by: admin.settings[Self.grouping], from: admin.cluster)
        if admin.settings[Self.csv] { return Terminal.put(report.csv) }
        guard let latest = report.latest else {
            return admin.say(
                "Nothing has been measured in \(report.month). \(Self.schedule)", report.json())
        }
        var table = Table(["\(report.grouping)", "size", "items", "served", "downloaded", "cost"])
        for row in report.rows + [report.total] {
            table.add([
                row.name, shortByteCount(row.usage.byteCount), "\(row.usage.itemCount)",
                shortByteCount(row.usage.servedByteCount),
                shortByteCount(row.usage.downloadedByteCount), report.cost(of: row),
            ])
        }
        let price = Terminal.escaped("\(report.priceText) \(report.currency)")
        admin.say(
            "\(table.text)\n\nUsage in \(report.month) up to \(date(latest.measured)), at \(price) "
                + "per GB and month (`cost.per-gb-month`).", report.json())
    }

    func forecast() async throws {
        let forecast = try await Forecast(from: admin.cluster)
        guard let (day, disks) = forecast.latest else {
            return admin.say("The disks haven't been measured yet. \(Self.schedule)", forecast.json)
        }
        var table = Table()
        let sizes = "\(shortByteCount(disks.byteCount)) of \(shortByteCount(disks.capacity))"
        table.add(["Used:", "\(sizes) on \(dateText(day)), with all replicas"])
        let growth = forecast.growth.map { "\($0 < 0 ? "-" : "")\(shortByteCount($0.magnitude))" }
        table.add(["Growth:", growth.map { "\($0) a day" } ?? "unknown until 3 days are measured"])
        for percentage in Forecast.percentages {
            let never = growth == nil ? "unknown" : "not within 10 years"
            let isReached = forecast.dayCount(until: percentage) == 0
            table.add([
                "\(percentage)% full:",
                isReached ? "already" : forecast.date(of: percentage) ?? never,
            ])
        }
        admin.say(table.text, forecast.json)
    }

}
