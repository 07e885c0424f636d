internal import APIModel
internal import Frontend
internal import HTTP
internal import Usage

// Handlers for usage reports and the forecast.
extension RESTService {
    static let usageRoutes = [
        Route(getUsageReport), Route(responding: exportUsageReport), Route(getForecast),
    ]

    private func getUsageReport(_ input: API.GetUsageReport, _: APICall) async throws
        -> API.FreeFormObject
    {
        API.FreeFormObject(try await report(input.selection).json(rowCountMax: 100))
    }

    private func exportUsageReport(_ input: API.ExportUsageReport, _: APICall) async throws
        -> Response
    {
        let report = try await report(input.selection)
        let name = "usage-by-\(report.grouping)-\(report.month).csv"
        return Response(
            status: 200,
            headers: HeaderField.attachment(name, type: "text/csv") + [.privateCaching],
            body: .bytes(Array(report.csv.utf8)))
    }

    private func getForecast(_: API.GetForecast, _: APICall) async throws -> API.FreeFormObject {
        return API.FreeFormObject(try await Forecast(from: directory).json)
    }

    private func report(_ selection: API.UsageSelection) async throws -> UsageReport {
        let month = selection.month.flatMap { Month($0) }
        guard month != nil || selection.month == nil else {
            throw HTTPError(
                status: 400, code: "bad_query", message: "`month` must look like 2027-01",
                details: ["field": "month"])
        }
        return try await UsageReport(
            month: month, by: .init(rawValue: selection.grouping.rawValue) ?? .user, from: directory
        )
    }
}
