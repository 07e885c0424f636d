internal import APIModel
internal import Administration
internal import Files
internal import Frontend
internal import HTTP
internal import Identity
internal import JSON
internal import World

// Handlers for the change feed, activity, devices and notifications.
extension RESTService {
    static let feedRoutes = [
        Route(responding: listChanges), Route(waitForChanges), Route(responding: openEvents),
        Route(responding: streamChanges),
        Route(listActivity), Route(listItemActivity), Route(registerDevice), Route(listDevices),
        Route(removeDevice), Route(listNotifications), Route(markNotificationsRead),
        Route(getNotificationSettings), Route(updateNotificationSettings), Route(requestAccess),
    ]

    private func listChanges(_ input: API.ListChanges, _ call: APICall) async throws -> Response {
        if let folder = input.folder { return try await listChanges(below: folder, input, call) }
        guard input.wait == nil else {
            throw HTTPError(
                status: 400, code: "bad_query",
                message: "`wait` needs `folder`; for a whole drive, use sync/changes/wait",
                details: ["field": "wait"])
        }
        let page = try await files.feed.changes(ChangesRequest(input.selection), for: call.caller)
        return .json(API.Changes(page))
    }

    private func waitForChanges(_ input: API.WaitForChanges, _ call: APICall) async throws
        -> API.Changes
    {
        call.releaseRequestSlot()
        return API.Changes(
            try await files.feed.waitForChanges(
                ChangesRequest(input.selection), timeout: .seconds(input.timeout), for: call.caller,
                renewal: renewal(of: call)))
    }

    /// The first page is read before the response begins, so that its errors have a status.
    private func streamChanges(_ input: API.StreamChanges, _ call: APICall) async throws -> Response
    {
        var selection = input.selection
        selection.cursor = input.lastEvent ?? selection.cursor
        let renew = try renewal(of: call)
        let first = try await files.feed.waitForChanges(
            ChangesRequest(selection), timeout: .zero, for: call.caller, renewal: renew)
        call.releaseRequestSlot()
        let headers = [
            HeaderField("Content-Type", "text/event-stream"),
            HeaderField("Cache-Control", "no-store"),
            // Otherwise nginx holds the events back.
            HeaderField("X-Accel-Buffering", "no"),
        ]
        return .stream(headers: headers) { [files] response in
            var page = first
            while true {
                var json = JSONWriter()
                API.Changes(page).write(to: &json)
                try await response.write(
                    Array("id: \(page.cursor)\ndata: ".utf8) + json.bytes + "\n\n".utf8)
                selection.cursor = page.cursor
                // An empty page now and then keeps proxies from closing the connection.
                do {
                    page = try await files.feed.waitForChanges(
                        ChangesRequest(selection), timeout: .seconds(25), for: renew(),
                        renewal: renew)
                } catch is ServiceError {
                    return  // The client learns the reason when it reconnects.
                }
            }
        }
    }

    private func openEvents(_ input: API.OpenEvents, _ call: APICall) async throws -> Response {
        let drive = try hexadecimal(input.drive, "drive").map { DriveID(rawValue: $0) }
        let watcher = try await files.feed.watchChanges(
            in: drive, for: call.caller, renewal: renewal(of: call))
        return try .webSocket(
            for: call.request, origin: call.origin.isOwnPage, handler: EventSocket(watcher)
        )
    }

    /// Each write is a new request, and counts against the rate limit.
    func renewal(of call: APICall, writes: Bool = false) throws -> CallerRenewal {
        var credentials = try Credentials(of: call.request, from: call.origin)
        credentials.wasAdmitted = true
        return { [self, credentials] in
            try admitter.requireService()
            let requirement = AuthRequirement([.session, .apiToken], writes: writes)
            if writes { return try await authenticator.admit(credentials, needing: requirement) }
            return try await authenticator.renew(credentials, needing: requirement)
        }
    }

    // MARK: Activity

    private func listActivity(_ input: API.ListActivity, _ call: APICall) async throws
        -> API.ResultPage<API.Change>
    {
        try await activity(of: nil, input.paging, call)
    }

    private func listItemActivity(_ input: API.ListItemActivity, _ call: APICall) async throws
        -> API.ResultPage<API.Change>
    {
        try await activity(of: call.item(input.item), input.paging, call)
    }

    private func activity(of item: ItemID?, _ paging: API.Paging, _ call: APICall) async throws
        -> API.ResultPage<API.Change>
    {
        let page = try await files.feed.activity(of: item, PageRequest(paging), for: call.caller)
        return await API.ResultPage(page) { change in
            var described = API.Change(change)
            described.userName = await directory.name(of: change.user)
            return described
        }
    }

    // MARK: Devices

    private func registerDevice(_ input: API.RegisterDevice, _ call: APICall) async throws
        -> API.NewDevice
    {
        let device = try await files.feed.registerDevice(
            input.name, kind: input.type, system: input.system, for: call.caller)
        return API.NewDevice { $0.id = String(device, radix: 16) }
    }

    private func listDevices(_: API.ListDevices, _ call: APICall) async throws
        -> API.ResultPage<API.Device>
    {
        let devices = try await files.feed.devices(for: call.caller).map { device in
            API.Device {
                $0.id = String(device.id, radix: 16)
                $0.name = device.name
                $0.type = device.kind
                $0.system = device.system
                $0.lastSeen = device.lastSeen
                $0.lastSync = device.lastSync?.time
                $0.cursor = device.lastSync?.cursor
            }
        }
        return API.ResultPage(devices, total: devices.count)
    }

    private func removeDevice(_ input: API.RemoveDevice, _ call: APICall) async throws {
        guard let device = UInt64(input.device, radix: 16) else {
            throw HTTPError(
                status: 404, code: "no_device", message: "\(input.device) is not a device id")
        }
        // The tokens go first, so that a failure leaves the device in the list for another attempt.
        try await authenticator.revokeAPITokens(
            endingIn: API.Device.tokenNameSuffix(id: String(device, radix: 16)), for: call.caller)
        try await files.feed.removeDevice(device, for: call.caller)
    }

    // MARK: Notifications

    private func listNotifications(_ input: API.ListNotifications, _ call: APICall) async throws
        -> API.ResultPage<API.Notification>
    {
        let page = try await files.feed.notifications(PageRequest(input.paging), for: call.caller)
        return await API.ResultPage(page) { notification in
            var described = API.Notification(notification)
            if let user = notification.user { described.userName = await directory.name(of: user) }
            return described
        }
    }

    private func markNotificationsRead(_ input: API.MarkNotificationsRead, _ call: APICall)
        async throws
    {
        try await files.feed.markNotificationsRead(upTo: input.notification, for: call.caller)
    }

    private func getNotificationSettings(_: API.GetNotificationSettings, _ call: APICall)
        async throws -> API.NotificationSettings
    {
        let email = try await authenticator.account(for: call.caller).email
        let chosen = try await files.feed.notificationSettings(for: call.caller)
        var settings = API.NotificationSettings()
        settings.mail = chosen.mail.map { .init($0) }
        settings.push = chosen.push.map { .init($0) }
        settings.email = email
        settings.sendsMail = try await authenticator.notifier.sendsMail()
        return settings
    }

    private func updateNotificationSettings(
        _ input: API.UpdateNotificationSettings, _ call: APICall
    ) async throws {
        func kinds(_ named: [API.Notification.Kind]) -> [UserNotification.Kind] {
            UserNotification.Kind.allCases.filter { named.contains(.init($0)) }
        }
        try await files.feed.setNotificationKinds(
            mail: input.mail.map(kinds), push: input.push.map(kinds), for: call.caller)
    }

    private func requestAccess(_ input: API.RequestAccess, _ call: APICall) async throws {
        try await files.feed.requestAccess(to: call.item(input.item), for: call.caller)
    }
}

func hexadecimal(_ text: String?, _ name: String) throws -> UInt64? {
    guard let text = text?.nonEmpty else { return nil }
    guard let number = UInt64(text, radix: 16) else {
        throw HTTPError(
            status: 400, code: "bad_query", message: "`\(name)` must have 1 to 16 hex digits",
            details: ["field": name])
    }
    return number
}

extension ChangesRequest {
    fileprivate init(_ selection: API.ChangeFeedFilter) throws {
        var start = Start.now
        if let text = selection.cursor?.nonEmpty ?? selection.since?.nonEmpty {
            let time = try? WallTime(json: text.json, .reject)
            start = text == "0" ? .beginning : time.map(Start.time) ?? .cursor(text)
        }
        self.init(
            from: start,
            drive: try hexadecimal(selection.drive, "drive").map { DriveID(rawValue: $0) },
            device: try hexadecimal(selection.device, "device_id"), limit: selection.limit)
    }
}

extension API.Changes {
    fileprivate init(_ page: ChangePage) {
        self.init()
        changes = page.changes.map { API.Change($0) }
        cursor = page.cursor
        hasMore = page.hasMore
        isPartial = page.isPartial
        backoff = page.backoff
    }
}

extension API.Change {
    fileprivate init(_ change: ItemChange) {
        self.init()
        type =
            switch change.kind {
            case .created: .create
            case .updated: .update
            case .moved: .move
            case .metadataChanged: .metadata
            case .trashed, .deleted: .delete
            case .restored: .restore
            case .shared: .share
            case .commented: .comment
            case .rescan: .rescan
            }
        item = "\(change.item)"
        parent = change.parent?.description
        name = change.name
        path = change.path
        version = change.version.map { Int(clamping: $0) }
        isTrashed = type == .delete ? change.kind == .trashed : nil
        time = change.time
        user = "\(change.user)"
    }
}

extension API.Notification {
    fileprivate init(_ notification: UserNotification) {
        self.init()
        id = notification.id
        kind = Kind(notification.kind)
        text = notification.text
        alert = notification.alert.map { API.Alert($0) }
        time = notification.time
        isRead = notification.isRead
        shareWith = notification.requester
        item = notification.item?.id.description
        name = notification.item?.name
    }
}

extension API.Notification.Kind {
    fileprivate init(_ kind: UserNotification.Kind) {
        self =
            switch kind {
            case .shared: .shared
            case .commented: .commented
            case .conflict: .conflict
            case .quota: .quota
            case .accessRequested: .accessRequested
            case .infected: .infected
            case .security: .security
            case .linkUpload: .linkUpload
            case .damaged: .damaged
            }
    }
}
