internal import Assembly
internal import Files
internal import Identity
internal import VirtualWorld
internal import World

/// Records when each node could serve a read and a write.
///
/// `@unchecked Sendable`: the whole simulation runs on one thread.
final class Availability: @unchecked Sendable {
    private static let step = Duration.milliseconds(500)
    /// A later answer counts as none.
    private static let patience = Duration.seconds(1)

    private let office: Office
    private var rows: [(name: String, marks: [Character])] = []

    init(_ office: Office) { self.office = office }

    /// A column for each half second.
    var lines: [String] {
        guard let count = rows.first?.marks.count else { return [] }
        let scale = stride(from: 0, to: count, by: 10).map { column in
            String("\(column / 2)s         ".prefix(10))
        }
        return [
            "When users could read and write through each node (# yes, . no):",
            "          " + scale.joined(),
        ]
            + rows.map { String(($0.name + "          ").prefix(10)) + String($0.marks) }
    }

    func watch() async {
        let (cluster, servers) = (office.cluster, office.cluster.members)
        guard let token = try? await office.logIn(office.admin) else { return }
        rows = servers.flatMap { [("\($0.name) read", []), ("\($0.name) write", [])] }
        while !office.isStopping {
            for row in rows.indices {
                let (column, began, writes) = (rows[row].marks.count, office.now, row % 2 == 1)
                rows[row].marks.append(".")
                Task.detached(executorPreference: cluster.lane) { [self] in
                    let answer: Void? = try? await servers[row / 2].call { running in
                        let (files, caller) = (
                            running.services.files, try await running.admit(token, writes: writes)
                        )
                        let root = ItemID.root(of: caller.drive)
                        _ =
                            writes
                            ? try await files.createFolder(
                                "\(row)-\(column)", in: root, for: caller)
                            : try await files.item(root, for: caller)
                    }
                    if answer != nil, office.now - began <= Self.patience {
                        rows[row].marks[column] = "#"
                    }
                }
            }
            await cluster.sleep(Self.step)
        }
    }
}
