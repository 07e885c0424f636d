internal import KeyValue
internal import Names
internal import Schema

// The owner's devices that sync the drive.
extension Transaction {
    func putDevice(_ put: PutDevice) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        let key = keys.device(put.device)
        let isNew = try bytes(at: key) == nil
        if isNew, try devices(DevicesQuery()).devices.count >= limits.deviceCountMax {
            throw refusal(.tooManyDevices, limit: UInt64(limits.deviceCountMax))
        }
        // Validate the device's name like a file name, because it appears in the names of
        // conflicted copies.
        let name = try Names.checked(put.name)
        try self.put(
            DeviceRow(
                user: actor.user, name: name, kind: put.kind, system: put.system, seen: time),
            at: key)
        if isNew { try putAudit(.devicePut, put.device) }
        return DriveResult()
    }

    func recordSync(_ sync: RecordSync) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        let key = keys.device(sync.device)
        guard var device = try row(DeviceRow.self, at: key) else {
            throw refusal(.noDevice, value: sync.device)
        }
        (device.seen, device.synced) = (time, sync.position)
        try put(device, at: key)
        return DriveResult()
    }

    private func putAudit(_ kind: DriveAuditKind, _ device: UInt64) throws(Failure) {
        var row = audit(kind)
        row.number = device
        try put(row)
    }

    func remove(_ remove: RemoveDevice) throws(Failure) -> DriveResult {
        guard isOwningAccount else { throw refusal(.noDrive) }
        let key = keys.device(remove.device)
        guard try bytes(at: key) != nil else {
            throw refusal(.noDevice, value: remove.device)
        }
        try self.remove(key)
        try putAudit(.deviceRemoved, remove.device)
        return DriveResult()
    }

    func devices(_ query: DevicesQuery) throws(Failure) -> DevicesAnswer {
        guard isOwningAccount else { throw refusal(.noDrive) }
        if let device = query.device {
            let found = try row(DeviceRow.self, at: keys.device(device))
            return DevicesAnswer(devices: found.map { [Device(device: device, row: $0)] } ?? [])
        }
        let prefix = keys.table(.device)
        var answer = DevicesAnswer()
        try scan(prefix) { (rest, value) throws(Failure) in
            var reader = KeyReader(rest)
            guard let device = reader.fixed() else { throw damaged("a device", prefix + rest) }
            let row = try decode(DeviceRow.self, value, at: prefix + rest)
            answer.devices.append(Device(device: device, row: row))
            return true
        }
        return answer
    }
}
