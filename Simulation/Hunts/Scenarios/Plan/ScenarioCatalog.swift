package import Scripts

/// A plan and the name that reproduces it.
package struct NamedSimulationPlan: Sendable {
    package let scenario: String
    /// The path of the plan's file. Nil if the plan was generated from a seed.
    package let path: String?
    package var plan: Plan
    private var isBrief = false
    private var flags = ""

    package init(_ scenario: Scenario, seed: UInt64, _ servers: ServerPlans = ServerPlans()) {
        self.scenario = scenario.rawValue
        (path, plan, flags) = (nil, scenario.plan(seed: seed, servers), servers.flags)
    }

    package init(_ file: ScenarioCatalog.File) {
        self.init(scenario: file.name, path: file.path, plan: file.plan)
    }

    init(scenario: String, path: String?, plan: Plan) {
        self.scenario = scenario
        self.path = path
        self.plan = plan
    }

    /// The argument for `replay` and `shrink` that selects this plan.
    package var reference: String {
        path ?? "\(plan.seed) --scenario \(scenario)\(flags)\(isBrief ? " --brief" : "")"
    }

    /// The same plan, shortened.
    package var brief: NamedSimulationPlan {
        var brief = self
        brief.plan = plan.brief
        brief.isBrief = true
        return brief
    }
}

/// All scenarios by name: kinds of faults for which each seed generates a plan, and files with
/// plans that once failed.
package struct ScenarioCatalog: Sendable {
    package struct File: Sendable {
        package let name: String
        package let path: String
        /// The bug that the plan once found, from the file's first comment.
        package let summary: String
        package let plan: Plan
    }

    package static let ending = ".scenario"
    package let files: [File]
    private let servers: ServerPlans

    /// Also loads the scenario files in `folder`, if it is given.
    package init(folder: String? = nil, servers: ServerPlans = ServerPlans())
        throws(ScenarioCatalogError)
    {
        self.servers = servers
        var paths: [String] = []
        do throws(TextFileError) {
            if let folder { paths = try TextFile.paths(at: folder, endings: [Self.ending]) }
        } catch { throw .file(error) }
        var files: [File] = []
        for path in paths { files.append(try Self.file(at: path)) }
        if let file = files.first(where: \.summary.isEmpty) { throw .noComment(file.path) }
        self.files = files
    }

    package static func file(at path: String) throws(ScenarioCatalogError) -> File {
        let text: String
        do throws(TextFileError) { text = try TextFile.text(of: path) } catch {
            throw .file(error)
        }
        let name = path.split(separator: "/").last.map(String.init) ?? path
        let comment = text.split(separator: "\n").first { $0.hasPrefix("#") }?
            .drop { $0 == "#" || $0 == " " }
        do throws(PlanParseError) {
            return File(
                name: name.hasSuffix(Self.ending) ? String(name.dropLast(Self.ending.count)) : name,
                path: path, summary: String(comment ?? ""), plan: try Plan(text))
        } catch {
            throw .plan(path, error)
        }
    }

    /// The plan for a seed in a scenario. If `scenario` is nil, the seed chooses it.
    package func plan(_ seed: UInt64, of scenario: String?) throws(ScenarioCatalogError)
        -> NamedSimulationPlan
    {
        guard let scenario else {
            let all = Scenario.allCases
            return NamedSimulationPlan(all[Int(seed % UInt64(all.count))], seed: seed)
        }
        if let scenario = Scenario(rawValue: scenario) {
            return NamedSimulationPlan(scenario, seed: seed, servers)
        }
        guard let file = (files.first { $0.name == scenario }) else {
            throw .unknown(scenario)
        }
        var plan = file.plan
        plan.seed = seed
        return NamedSimulationPlan(scenario: file.name, path: nil, plan: plan)
    }

    /// A line for each scenario.
    package var text: String {
        let rows =
            Scenario.allCases.map { ($0.rawValue, "drawn", $0.summary) }
            + files.map { ($0.name, "file", $0.summary) }
        let width = rows.map(\.0.count).max() ?? 0
        return rows.map { name, sort, summary in
            let padding = String(repeating: " ", count: width - name.count)
            return "\(name)\(padding)  \(sort)\(sort == "file" ? " " : "")  \(summary)\n"
        }.joined()
    }
}

package enum ScenarioCatalogError: Error, Equatable, Sendable, CustomStringConvertible {
    case file(TextFileError)
    case plan(String, PlanParseError)
    case noComment(String)
    case unknown(String)

    package var description: String {
        switch self {
        case .file(let error): "\(error)"
        case .plan(let path, let error): "\(path): \(error)"
        case .noComment(let path):
            "\(path): begin it with a comment (`# …`) that says what it once found"
        case .unknown(let name):
            "no scenario is called `\(name)`; `cairn-sim scenarios` lists them"
        }
    }
}
