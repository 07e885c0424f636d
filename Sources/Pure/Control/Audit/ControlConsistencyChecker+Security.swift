internal import KeyValue
internal import Schema

// Consistency checks for security alerts, and for the rows of provisioning.
extension ControlConsistencyChecker {
    func auditAlerts() throws(Failure) {
        let log = try rows.alertLog()
        expect(log.delivered <= log.last, "alert \(log.delivered) was delivered, but never raised")
        try forEach(.alert) { (key, row: AlertRow) throws(Failure) in
            expect(
                row.sequence <= log.last
                    && key == ControlKeys.alert(row.alert.kind, row.sequence).dropFirst(),
                "alert \(row.sequence) was never raised")
        }
    }

    func auditProvisioned() throws(Failure) {
        for kind in ProvisionedKind.allCases {
            try rows.scan(ControlKeys.provisioned(kind)) { (key, _) throws(Failure) in
                let number = try Transaction.number(key)
                try expect(rows.indexes(of: rows.provisionedRow(kind, number), kind, number))
                let owner = kind == .user ? ControlKeys.account(number) : ControlKeys.group(number)
                expect(try rows.bytes(at: owner) != nil, "provisioned \(kind) \(number) is gone")
                return true
            }
        }
    }
}
