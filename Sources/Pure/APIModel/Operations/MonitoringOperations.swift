package import World

// Operations that show administrators how busy a node is.
extension API {
    package struct GetNodeHistory: APIOperation {
        package typealias Output = NodeHistory
        package static let definition = OperationDefinition(
            .get, "admin/history",
            "Get the requests, latency and disk space of the node that answers, minute by minute.",
            access: .administrator)

        package var period = HistoryPeriod.hour

        package init() {}
        package static let fields: [Field<Self>] = [.defaulted("period", \.period, in: .query)]
    }

    package struct GetJobStatus: APIOperation {
        package typealias Output = FreeFormObject
        package static let definition = OperationDefinition(
            .get, "admin/jobs",
            "Get the background jobs by kind, and the lag of each gateway's search indexes.",
            access: .administrator)

        package init() {}
    }

    package enum HistoryPeriod: String, APIEnumeration { case hour, day }

    package struct NodeHistory: APIObject {
        package var node = 0
        package var samples: [HistorySample] = []

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("node", \.node),
            .required(
                "samples", \.samples, "Oldest first. The history begins when the node starts."),
        ]
    }

    package struct HistorySample: APIObject {
        package var time = WallTime.zero
        package var requestCount = 0
        package var refusedCount = 0
        package var failedCount = 0
        package var medianLatency: Int?
        package var tailLatency: Int?
        package var byteCountUsed: Int?
        package var byteCountFree: Int?

        package init() {}
        package static let fields: [Field<Self>] = [
            .required("time", \.time, "The start of the minute."),
            .required("requests", \.requestCount),
            .required("throttled", \.refusedCount, "Requests that got status 429."),
            .required("failed", \.failedCount, "Requests that got a status of 500 or above."),
            .nullable(
                "latency_p50_us", \.medianLatency,
                "The median in microseconds, without uploads, long polls and refusals."),
            .nullable("latency_p99_us", \.tailLatency),
            .nullable("bytes", \.byteCountUsed, "The size of the node's chunks."),
            .nullable("bytes_free", \.byteCountFree),
        ]
    }
}
