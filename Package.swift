// swift-tools-version: 6.3;(experimentalCGen)
import PackageDescription

/// Every target is held to the same rules. `.treatAllWarnings` makes a warning in our code an error.
let rules: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .strictMemorySafety(),
    .treatAllWarnings(as: .error),
    // In Swift 6.3.1, this pass drops hops back to an actor, even at -Onone. The caller then races
    // with the actor's other tasks. See https://github.com/swiftlang/swift/pull/88687.
    .unsafeFlags(["-Xllvm", "-sil-disable-pass=optimize-hop-to-executor"]),
]

/// How a module is compiled in the release build, which the program, the simulator and the tests
/// share. `size` takes about four fifths of the compile time of `speed`, and `none` a third.
enum Optimization: String {
    /// For the code that the benchmarks measure, and the simulator's inner loops.
    case speed = "-O"
    /// For other code that works on many items or bytes.
    case size = "-Osize"
    /// For code that mostly waits, and for tests.
    case none = "-Onone"
}

/// The modules that tests import with `@testable`. It makes them larger, so prefer `package`.
let testable = [
    "Application", "Assembly", "Chaos", "Chunks", "Cluster", "Crypto", "DAV", "Drive", "Files",
    "HTTP", "Identity", "Node", "Replication", "Scanner", "Scenarios", "Storage", "StorageMachines",
    "TextMerge", "Thumbnails", "VirtualWorld",
]

func settings(of name: String, _ optimization: Optimization, flags: [String] = []) -> [SwiftSetting]
{
    let release =
        [
            optimization.rawValue, "-no-emit-module-separately-wmo",
            // Otherwise each file compiles its own copy of the helpers that copy and destroy values.
            "-Xfrontend", "-enable-single-module-llvm-emission",
            // Releases of Clang don't run LLVM's self-check either.
            "-Xfrontend", "-disable-llvm-verify",
        ] + flags + (testable.contains(name) ? ["-enable-testing"] : [])
    return rules + [.unsafeFlags(release, .when(configuration: .release))]
}

/// Calls into a static Swift runtime are cheaper. Tests can't link it, so no test target may depend
/// on a program that has this setting.
let staticRuntime = LinkerSetting.unsafeFlags(["-static-stdlib"])

/// Modules are compiled for the shared Foundation, so they don't name the parts of the static one.
let staticFoundation = LinkerSetting.unsafeFlags([
    "-lFoundation", "-lCoreFoundation", "-lFoundationInternationalization",
    "-lFoundationEssentials", "-l_FoundationICU", "-l_FoundationCollections",
    "-l_FoundationCShims", "-lswiftSynchronization",
])

/// A C library of the system: a module map and a shim header, nothing else.
func library(_ name: String) -> Target {
    .systemLibrary(name: name, path: "Sources/CLibraries/\(name)")
}

/// One of our modules, in the folder of its layer. `uses` is the complete list of its dependencies:
/// an import of anything else fails the build (`make` passes
/// `--explicit-target-dependency-import-check error`).
func module(
    _ name: String, in layer: String, optimize optimization: Optimization = .speed,
    uses: [String] = [], excluding excluded: [String] = [], plugins: [Target.PluginUsage] = []
) -> Target {
    .target(
        name: name, dependencies: uses.map { .byName(name: $0) }, path: "Sources/\(layer)/\(name)",
        exclude: excluded, swiftSettings: settings(of: name, optimization), plugins: plugins)
}

/// A module of the simulator or of the tests.
func support(
    _ name: String, at path: String, optimize optimization: Optimization = .size,
    uses: [String] = [], excluding excluded: [String] = [], flags: [String] = []
) -> Target {
    .target(
        name: name, dependencies: uses.map { .byName(name: $0) }, path: path, exclude: excluded,
        swiftSettings: settings(of: name, optimization, flags: flags))
}

func program(
    _ name: String, at path: String, optimize optimization: Optimization = .none,
    uses: [String] = [], excluding excluded: [String] = [], linking: [LinkerSetting] = []
) -> Target {
    .executableTarget(
        name: name, dependencies: uses.map { .byName(name: $0) }, path: path, exclude: excluded,
        swiftSettings: settings(of: name, optimization), linkerSettings: linking)
}

/// Every test may use `TestSupport` and random draws; `uses` lists the rest.
func tests(
    of name: String, in folder: String, optimize optimization: Optimization = .none,
    uses: [String] = [], excluding excluded: [String] = []
) -> Target {
    // The tests of `cairn` start it as a process.
    let subject = name == "cairn" ? [] : [name]
    return .testTarget(
        name: "\(name)Tests",
        dependencies: (subject + ["RandomDraws", "TestSupport"] + uses).map { .byName(name: $0) },
        path: "Tests/\(folder)/\(name)", exclude: excluded,
        swiftSettings: settings(of: "\(name)Tests", optimization))
}

// An arrow of the map is an entry of `uses`. The layers stand from top to bottom.
let package = Package(
    name: "cairn",
    targets: [
        program(
            "cairn", at: "Sources/Program/cairn",
            uses: ["AllocatorOptions", "Application", "KeyValue"],
            linking: [staticRuntime, .linkedLibrary("jemalloc")]),
        module(
            "Application", in: "Program", optimize: .none,
            uses: [
                "Accounts", "Admin", "Archives", "Assembly", "Backup", "Coding", "CommandLine",
                "Commands", "Control", "Encryption", "Gateway", "HTTP", "Identity", "JSON", "Mount",
                "NativeClient", "Node", "OfficeText", "Platform", "Replication", "Schema",
                "Storage", "Supervisor", "SyncClient", "Telemetry", "World",
            ]),
        .target(name: "AllocatorOptions", path: "Sources/Program/AllocatorOptions"),
        program("schema-generator", at: "Sources/Program/SchemaGenerator"),
        .plugin(
            name: "EmbedWebPage", capability: .buildTool(), path: "Sources/Program/EmbedWebPage"),
        .plugin(
            name: "GenerateSchema", capability: .buildTool(), dependencies: ["schema-generator"],
            path: "Sources/Program/GenerateSchema"),
        module(
            "Admin", in: "Program", optimize: .none,
            uses: [
                "Accounts", "Administration", "APIModel", "Archives", "Backup", "BackupDriver",
                "Client", "Cluster", "Coding", "CommandLine", "Commands", "Control", "Crypto",
                "Drive", "Embeddings", "Encryption", "Identity", "JSON", "KeyValue", "NativeClient",
                "Office", "Outbound", "Placement", "Platform", "Raft", "Replication", "Requests",
                "Schema",
                "Storage", "Usage", "World",
            ]),

        // Clients know only the REST API, so that they can be built without the server.
        module(
            "Client", in: "Clients",
            uses: [
                "APIModel", "CCurl", "Chunking", "CLinuxFiles", "Coding", "Crypto", "Descriptors",
                "IgnoreRules", "JSON", "Names", "Outbound", "Platform", "Vault", "World",
            ]),
        module(
            "Commands", in: "Clients", optimize: .none,
            uses: [
                "APIModel", "Client", "Coding", "CommandLine", "Crypto", "JSON", "Platform",
                "Vault", "World",
            ]),
        module(
            "Mount", in: "Clients", optimize: .size,
            uses: [
                "CFUSE", "CommandLine", "Commands", "JSON", "MountStore", "Platform", "Sync",
                "SyncClient", "Vault", "World",
            ]),
        module(
            "MountStore", in: "Clients",
            uses: [
                "Chunking", "CLinux", "CLinuxFiles", "Crypto", "Descriptors", "IgnoreRules",
                "Names", "Reconcile", "SQLite", "Sync", "Vault", "World",
            ]),
        module(
            "Sync", in: "Clients",
            uses: ["Chunking", "Crypto", "IgnoreRules", "Names", "Reconcile", "TextMerge", "World"]),
        module(
            "SyncClient", in: "Clients", optimize: .size,
            uses: [
                "APIModel", "Chunking", "Client", "CLinux", "CLinuxFiles", "Coding", "CommandLine",
                "Commands", "Crypto", "IgnoreRules", "JSON", "MountStore", "Platform", "Reconcile",
                "Sync", "SyncDisk", "Vault", "World",
            ]),
        module(
            "SyncDisk", in: "Clients",
            uses: ["CLinuxFiles", "Descriptors", "Reconcile", "SQLite", "Sync", "World"]),

        // The server assembles the layers below, and owns the listeners.
        module(
            "Assembly", in: "Server", optimize: .size,
            uses: [
                "Accounts", "Administration", "APIModel", "Backup", "BackupDriver", "Chunks",
                "Cluster", "Control", "Crypto", "Drive", "Files", "Identity", "Jobs", "Journal",
                "JSON", "KeyValue", "NativeClient", "Placement", "Raft", "Replication", "Requests",
                "Schema", "Storage", "Supervisor", "Telemetry", "Usage", "World",
            ]),
        module(
            "Gateway", in: "Server", optimize: .size,
            uses: [
                "Administration", "APIModel", "Assembly", "Cluster", "Coding", "Control", "Crypto",
                "CZlib", "DAV", "Embeddings", "Encryption", "Files", "Frontend", "HTTP", "Identity",
                "Jobs", "JSON", "Mail", "Node", "Office", "Outbound", "Platform", "Push",
                "Replication",
                "REST", "S3", "Scanner", "Schema", "SCIM", "Supervisor", "Telemetry", "Thumbnails",
                "Web", "WOPI", "World",
            ]),
        module(
            "Node", in: "Server", optimize: .size,
            uses: [
                "Accounts", "Archives", "Assembly", "Backup", "Chunks", "Cluster", "Coding",
                "Control", "Crypto", "Encryption", "Journal", "JSON", "KeyValue", "NativeClient",
                "Outbound", "Placement", "Platform", "Raft", "Replication", "RocksDB", "Schema",
                "Storage", "Supervisor", "Telemetry", "TextIndex", "Usage", "World",
            ]),

        // A protocol only translates. It can't import the state machines or their schema.
        module(
            "DAV", in: "Protocols",
            uses: [
                "Coding", "Crypto", "Files", "Frontend", "HTTP", "Identity", "JSON", "Thumbnails",
                "World", "XML",
            ]),
        module(
            "Frontend", in: "Protocols", uses: ["Coding", "Files", "HTTP", "Identity", "World"]),
        module(
            "REST", in: "Protocols",
            uses: [
                "Administration", "APIModel", "Coding", "Crypto", "Files", "Frontend", "HTTP",
                "Identity", "JSON", "Mail", "Office", "TextMerge", "Thumbnails", "Usage", "World",
            ]),
        module(
            "S3", in: "Protocols",
            uses: [
                "Caches", "Coding", "Crypto", "Files", "Frontend", "HTTP", "Identity", "World",
                "XML",
            ]),
        module(
            "SCIM", in: "Protocols", optimize: .none,
            uses: ["Frontend", "HTTP", "Identity", "JSON", "World"]),
        module(
            "Web", in: "Protocols", optimize: .none, excluding: ["Page", "bundle"],
            plugins: ["EmbedWebPage"]),
        module(
            "WOPI", in: "Protocols", optimize: .none,
            uses: ["Files", "Frontend", "HTTP", "Identity", "JSON", "Office", "World"]),

        // Workers talk to outside programs and services.
        module(
            "Archives", in: "Workers", optimize: .size,
            uses: [
                "Backup", "Coding", "Crypto", "Encryption", "Outbound", "Platform", "Schema",
                "Storage", "World", "XML",
            ]),
        module(
            "BackupDriver", in: "Workers", optimize: .size,
            uses: [
                "Backup", "Cluster", "Control", "Crypto", "NativeClient", "Schema", "Supervisor",
                "World",
            ]),
        module(
            "Embeddings", in: "Workers", optimize: .size,
            uses: ["Control", "JSON", "Outbound", "Schema", "World"]),
        module(
            "Mail", in: "Workers", optimize: .none,
            uses: [
                "Administration", "APIModel", "Coding", "Control", "Crypto", "Drive", "Files",
                "Identity", "Jobs", "Outbound", "Platform", "Schema", "Telemetry", "World",
            ]),
        module(
            "Office", in: "Workers", optimize: .none,
            uses: [
                "Administration", "APIModel", "Coding", "Control", "Files", "Identity", "JSON",
                "Outbound", "Platform", "Schema", "World", "XML",
            ]),
        module(
            "Push", in: "Workers", optimize: .none,
            uses: [
                "Coding", "Control", "Crypto", "Files", "Identity", "Jobs", "JSON", "Outbound",
                "Schema", "Telemetry", "World",
            ]),
        module(
            "Scanner", in: "Workers", optimize: .none,
            uses: [
                "Control", "Descriptors", "Files", "Identity", "Jobs", "KeyValue", "Schema",
                "World",
            ]),
        module(
            "Thumbnails", in: "Workers", optimize: .size,
            uses: [
                "Caches", "Control", "CSandbox", "Drive", "Files", "Identity", "Jobs", "OfficeText",
                "Platform", "Schema", "World",
            ]),

        // Services and Disk reach the outside only through `World`, so the simulator can run them.
        module(
            "Accounts", in: "Services", optimize: .size,
            uses: ["CArgon2", "Coding", "Crypto", "Schema"]),
        module(
            "Administration", in: "Services", optimize: .none,
            uses: [
                "Accounts", "APIModel", "Cluster", "CommandLine", "Control", "Drive", "Identity",
                "JSON", "Schema", "World",
            ]),
        module(
            "Backup", in: "Services", optimize: .size,
            uses: [
                "Cluster", "Coding", "Crypto", "Encryption", "JSON", "KeyValue", "Raft",
                "Replication", "Schema", "World",
            ]),
        module(
            "Cluster", in: "Services",
            uses: [
                "Control", "Drive", "JSON", "KeyValue", "Placement", "Raft", "Replication",
                "Requests", "Schema", "World",
            ]),
        module(
            "Files", in: "Services",
            uses: [
                "Caches", "Chunks", "Cluster", "Coding", "Control", "Crypto", "Drive", "Identity",
                "Jobs", "KeyValue", "Names", "Schema", "Storage", "TextIndex", "TextMerge", "World",
            ]),
        module(
            "Identity", in: "Services",
            uses: [
                "Accounts", "Caches", "Cluster", "Coding", "Control", "Crypto", "Drive", "JSON",
                "KeyValue", "Replication", "Schema", "World",
            ]),
        module(
            "Jobs", in: "Services", optimize: .size,
            uses: ["Cluster", "Identity", "Requests", "Schema", "World"]),
        module(
            "NativeClient", in: "Services", optimize: .size,
            uses: ["Coding", "Descriptors", "Platform", "Requests", "Schema", "World"]),
        module(
            "Replication", in: "Services",
            uses: ["Coding", "Crypto", "Journal", "KeyValue", "Raft", "Schema", "World"]),
        module(
            "Storage", in: "Services",
            uses: [
                "Chunks", "Coding", "Crypto", "Encryption", "KeyValue", "Placement", "Schema",
                "World",
            ]),
        module(
            "Usage", in: "Services", optimize: .none,
            uses: ["Cluster", "Control", "JSON", "Schema", "World"]),

        // The formats on disk.
        module("Chunks", in: "Disk", uses: ["Coding", "Crypto", "KeyValue", "Placement", "World"]),
        module("Journal", in: "Disk", uses: ["Coding", "World"]),
        module(
            "TextIndex", in: "Disk",
            uses: ["Coding", "CSQLite", "CStemmer", "Names", "SQLite", "World"]),

        // Pure modules have no I/O, clock or thread.
        module("APIModel", in: "Pure", uses: ["Coding", "Crypto", "JSON", "World"]),
        module("Chunking", in: "Pure", uses: ["Crypto"]),
        module("Control", in: "Pure", optimize: .size, uses: ["KeyValue", "Placement", "Schema"]),
        module(
            "Drive", in: "Pure",
            uses: [
                "Caches", "Crypto", "KeyValue", "Names", "Schema", "TextMerge", "World",
            ]),
        module("IgnoreRules", in: "Pure"),
        module("Names", in: "Pure"),
        module("Placement", in: "Pure"),
        module("Raft", in: "Pure"),
        module("Reconcile", in: "Pure", uses: ["Crypto", "Names", "World"]),
        module("Requests", in: "Pure", uses: ["Schema"]),
        module("TextMerge", in: "Pure"),
        module(
            "Vault", in: "Pure", optimize: .size,
            uses: ["Coding", "COpenSSL", "Crypto", "JSON", "Names"]),

        // Wrappers of the operating system and of C libraries.
        module("CommandLine", in: "System", optimize: .size, uses: ["JSON", "World"]),
        module("Descriptors", in: "System"),
        module("Encryption", in: "System", uses: ["Coding", "COpenSSL", "Crypto", "World"]),
        module(
            "HTTP", in: "System",
            uses: ["CMicroHTTPD", "CombiningMarks", "CWslay", "Platform", "World"]),
        module("OfficeText", in: "System", optimize: .size, uses: ["CArchive", "CExpat"]),
        module("Outbound", in: "System", optimize: .size, uses: ["CCurl", "Coding", "World"]),
        module("Platform", in: "System", uses: ["CEvent", "CLinux", "COpenSSL", "World"]),
        module(
            "RocksDB", in: "System",
            uses: [
                "Coding", "CRocksDB", "CRocksDBEncryption", "CRocksDBFailures", "Crypto",
                "Encryption", "KeyValue",
            ]),
        module("SQLite", in: "System", uses: ["CSQLite"]),
        module("Telemetry", in: "System", uses: ["World"]),
        module("XML", in: "System", uses: ["CExpat", "CombiningMarks"]),

        // What every layer may use.
        module("Caches", in: "Base"),
        module("Coding", in: "Base", uses: ["CISAL", "CZstd"]),
        module("CombiningMarks", in: "Base"),
        module("Crypto", in: "Base", uses: ["COpenSSL", "World"]),
        .target(
            name: "CSchema", dependencies: ["CProtobufC"], path: "Sources/Base/CSchema",
            plugins: ["GenerateSchema"]),
        module("JSON", in: "Base", uses: ["CombiningMarks"]),
        module("KeyValue", in: "Base", uses: ["Schema"]),
        module(
            "Schema", in: "Base", uses: ["CProtobufC", "CSchema"], excluding: ["Proto"],
            plugins: ["GenerateSchema"]),
        module("Supervisor", in: "Base", optimize: .size, uses: ["World"]),
        module("World", in: "Base"),

        library("CArchive"),
        library("CArgon2"),
        library("CCurl"),
        library("CEvent"),
        library("CExpat"),
        library("CFUSE"),
        library("CISAL"),
        library("CLinux"),
        library("CLinuxFiles"),
        library("CMicroHTTPD"),
        library("COpenSSL"),
        library("CProtobufC"),
        library("CRocksDB"),
        .target(name: "CRocksDBEncryption", path: "Sources/CLibraries/CRocksDBEncryption"),
        .target(name: "CRocksDBFailures", path: "Sources/CLibraries/CRocksDBFailures"),
        library("CSQLite"),
        library("CSandbox"),
        library("CStemmer"),
        library("CWslay"),
        library("CZlib"),
        library("CZstd"),

        program(
            "cairn-sim", at: "Simulation/cairn-sim",
            uses: [
                "Cases", "CommandLine", "DriveShards", "HuntRunner", "JSON", "RaftCluster",
                "Scenarios", "Scripts", "StorageMachines", "SyncDevices", "Timeline",
            ], linking: [staticRuntime, staticFoundation]),
        support(
            "Cases", at: "Simulation/Hunts/Cases", optimize: .none,
            uses: ["Histories", "Raft", "RaftCluster", "Scripts"]),
        program(
            "cairn-chaos", at: "Simulation/cairn-chaos", uses: ["Chaos", "CommandLine", "Platform"]),
        .target(name: "CEscapes", path: "Simulation/World/CEscapes"),
        support(
            "Chaos", at: "Simulation/Chaos", optimize: .none,
            uses: [
                "APIModel", "Client", "Cluster", "Crypto", "Histories", "NativeClient",
                "Platform", "RandomDraws", "Schema", "World",
            ], excluding: ["WrongClock"]),
        support(
            "ControlModel", at: "Simulation/Models/ControlModel",
            uses: ["Control", "RandomDraws", "Schema"]),
        support(
            "DriveModel", at: "Simulation/Models/DriveModel",
            uses: ["Crypto", "Drive", "KeyValue", "Names", "RandomDraws", "Schema"]),
        support(
            "DriveShards", at: "Simulation/Hunts/DriveShards",
            uses: ["Drive", "DriveModel", "HuntRunner", "KeyValue", "RandomDraws", "Schema"]),
        support("Histories", at: "Simulation/Models/Histories", optimize: .speed),
        support("HuntRunner", at: "Simulation/Hunts/HuntRunner", optimize: .none),
        support("RandomDraws", at: "Simulation/World/RandomDraws", optimize: .speed),
        support(
            "RaftCluster", at: "Simulation/Hunts/RaftCluster", optimize: .speed,
            uses: ["HuntRunner", "Raft", "VirtualWorld"]),
        support(
            "Scenarios", at: "Simulation/Hunts/Scenarios",
            uses: [
                "Backup", "Cluster", "Control", "ControlModel", "Crypto", "Drive", "DriveModel",
                "Histories", "Journal", "JSON", "KeyValue", "Raft", "RandomDraws", "Replication",
                "Requests", "Schema", "Scripts", "Servers", "VirtualWorld", "World",
            ], excluding: ["Regressions"]),
        support(
            "Servers", at: "Simulation/Hunts/Servers", optimize: .none,
            uses: [
                "Accounts", "Administration", "APIModel", "Assembly", "Backup", "Chunking",
                "Chunks", "Cluster", "Control", "Crypto", "Drive", "DriveModel", "Encryption",
                "Files", "Identity", "Jobs", "Journal", "KeyValue", "NativeClient", "Raft",
                "RandomDraws", "Reconcile", "Replication", "Schema", "Storage", "StorageMachines",
                "Supervisor", "Sync", "SyncDevices", "Telemetry", "TextIndex", "TextMerge",
                "VirtualWorld", "World",
            ]),
        support("Scripts", at: "Simulation/Hunts/Scripts", optimize: .none),
        support(
            "StorageMachines", at: "Simulation/Hunts/StorageMachines",
            uses: [
                "Chunks", "Coding", "Crypto", "HuntRunner", "KeyValue", "Placement", "Schema",
                "Storage",
                "VirtualWorld", "World",
            ]),
        support(
            "SyncDevices", at: "Simulation/Hunts/SyncDevices",
            uses: [
                "Chunking", "Crypto", "HuntRunner", "Reconcile", "Sync", "VirtualWorld", "World",
            ]),
        support("Timeline", at: "Simulation/Hunts/Timeline", optimize: .none),
        support(
            "VirtualWorld", at: "Simulation/World/VirtualWorld", optimize: .speed,
            uses: ["CEscapes", "Crypto", "Encryption", "RandomDraws", "World"],
            // Exclusivity checks of the event loop alone would take a twentieth of a run.
            flags: ["-enforce-exclusivity=unchecked"]),

        .target(name: "AllocationCounter", path: "Tests/Support/AllocationCounter"),
        .target(name: "BareEpoll", path: "Tests/Support/BareEpoll"),
        program(
            "cairn-bench", at: "Tests/Benchmarks", optimize: .size,
            uses: [
                "AllocationCounter", "BareEpoll", "Chunks", "Cluster", "Coding", "Crypto",
                "Drive", "HTTP", "Journal", "KeyValue", "NativeClient", "Node", "Placement",
                "Platform", "Raft", "RealNodes", "Replication", "RocksDB", "Schema", "Storage",
                "TestCertificates", "TestSupport", "World",
            ], excluding: ["Files", "Sync"], linking: [staticRuntime, staticFoundation]),
        program(
            "cairn-with-trap", at: "Tests/Support/cairn-with-trap",
            uses: ["Application", "KeyValue", "Replication"]),
        support(
            "RealNodes", at: "Tests/Support/RealNodes", optimize: .none,
            uses: [
                "Journal", "KeyValue", "Platform", "Raft", "Replication", "RocksDB",
                "TestCertificates",
                "World",
            ]),
        support(
            "TestCertificates", at: "Tests/Support/Certificates", optimize: .none,
            uses: ["Crypto", "Platform", "World"]),
        support(
            "CommandSequences", at: "Tests/Fuzz/Sequences",
            uses: [
                "Control", "ControlModel", "Drive", "KeyValue", "Placement", "RandomDraws",
                "Schema",
            ]),
        support("TestSupport", at: "Tests/Support/TestSupport", optimize: .none, uses: ["World"]),
        program(
            "victim", at: "Tests/Support/Victim",
            uses: [
                "Journal", "KeyValue", "Platform", "Raft", "RealNodes", "Replication", "RocksDB",
                "Schema", "World",
            ]),

        tests(of: "APIModel", in: "Unit/Pure", uses: ["JSON", "World"]),
        tests(
            of: "Backup", in: "Unit/Services",
            uses: ["Crypto", "Replication", "Schema", "VirtualWorld", "World"]),
        tests(
            of: "cairn", in: "Process",
            uses: [
                "Accounts", "APIModel", "Application", "Assembly", "Backup", "Chunking", "Client",
                "CommandLine", "Control", "Crypto", "JSON", "NativeClient", "Node", "Platform",
                "RealNodes", "Reconcile", "Replication", "Schema", "Sync", "SyncClient",
                "TestCertificates", "World",
            ]),
        tests(of: "Cases", in: "Unit/Simulation", uses: ["Scripts"]),
        tests(of: "Chaos", in: "Unit/Simulation", uses: ["World"]),
        tests(of: "Chunking", in: "Unit/Pure", uses: ["Crypto"]),
        tests(
            of: "NativeClient", in: "Unit/Services",
            uses: ["Platform", "Schema", "TestCertificates", "World"]),
        tests(
            of: "Chunks", in: "Unit/Disk",
            uses: [
                "Crypto", "KeyValue", "Placement", "Platform", "VirtualWorld", "World",
            ]),
        tests(
            of: "Cluster", in: "Unit/Services",
            uses: [
                "Journal", "KeyValue", "Placement", "Raft", "Replication", "Requests", "Schema",
                "VirtualWorld", "World",
            ]),
        tests(of: "Coding", in: "Unit/Base"),
        tests(
            of: "Control", in: "Unit/Pure",
            uses: [
                "Cluster", "CommandSequences", "ControlModel", "KeyValue", "Placement", "RocksDB",
                "Schema",
                "Usage",
            ]),
        tests(of: "Crypto", in: "Unit/Base", uses: ["COpenSSL", "World"]),
        tests(
            of: "Drive", in: "Unit/Pure",
            uses: [
                "CommandSequences", "Crypto", "DriveModel", "DriveShards", "HuntRunner", "KeyValue",
                "RocksDB", "Schema",
            ]),
        tests(of: "Embeddings", in: "Unit/Workers"),
        tests(
            of: "Files", in: "Unit/Services",
            uses: [
                "Accounts", "Administration", "AllocationCounter", "APIModel", "Cluster", "Control",
                "ControlModel", "Crypto", "Drive", "Identity", "Journal", "JSON", "KeyValue",
                "Raft", "Replication", "Requests", "Schema", "Storage", "StorageMachines",
                "TextMerge", "VirtualWorld", "World",
            ]),
        tests(
            of: "DAV", in: "Unit/Protocols", uses: ["Files", "HTTP", "Identity", "World", "XML"]),
        tests(
            of: "Encryption", in: "Unit/System",
            uses: ["Coding", "Crypto", "VirtualWorld", "World"]),
        tests(of: "Histories", in: "Unit/Simulation"),
        tests(of: "HTTP", in: "Unit/System", uses: ["COpenSSL", "Platform", "World"]),
        tests(
            of: "Identity", in: "Unit/Services",
            uses: [
                "Accounts", "Administration", "APIModel", "Cluster", "Coding", "ControlModel",
                "Crypto", "Journal", "KeyValue", "Raft", "Replication", "Requests", "Schema",
                "VirtualWorld", "World",
            ]),
        tests(of: "IgnoreRules", in: "Unit/Pure"),
        tests(of: "Scanner", in: "Unit/Workers", uses: ["Schema"]),
        tests(of: "Journal", in: "Unit/Disk", optimize: .size, uses: ["World"]),
        tests(of: "JSON", in: "Unit/Base"),
        tests(of: "KeyValue", in: "Unit/Base", uses: ["RocksDB"]),
        tests(
            of: "CommandLine", in: "Unit/System", uses: ["JSON", "World"],
            excluding: ["Snapshots"]),
        tests(
            of: "MountStore", in: "Unit/Clients",
            uses: ["Chunking", "Crypto", "Platform", "Reconcile", "Sync", "Vault", "World"]),
        tests(of: "Names", in: "Unit/Pure"),
        tests(of: "Outbound", in: "Unit/System", uses: ["World"]),
        tests(of: "Placement", in: "Unit/Pure"),
        tests(of: "Reconcile", in: "Unit/Pure", uses: ["Crypto", "Names", "World"]),
        tests(of: "Platform", in: "Unit/System", uses: ["TestCertificates", "World"]),
        // They walk through so many states that optimising them saves time.
        tests(of: "Raft", in: "Unit/Pure", optimize: .size),
        tests(of: "RaftCluster", in: "Unit/Simulation"),
        tests(of: "RealNodes", in: "Process", uses: ["Journal", "Platform", "victim", "World"]),
        tests(
            of: "Replication", in: "Unit/Services",
            uses: ["Journal", "KeyValue", "Raft", "Schema", "VirtualWorld", "World"]),
        tests(of: "Requests", in: "Unit/Pure", uses: ["Schema"]),
        tests(
            of: "RocksDB", in: "Unit/System",
            uses: ["Crypto", "Encryption", "KeyValue", "Platform", "World"]),
        tests(
            of: "Scenarios", in: "Unit/Simulation",
            uses: ["JSON", "KeyValue", "Raft", "Replication", "VirtualWorld", "World"]),
        tests(of: "Schema", in: "Unit/Base", uses: ["AllocationCounter"], excluding: ["Refused"]),
        tests(
            of: "S3", in: "Unit/Protocols",
            uses: ["Coding", "Crypto", "Files", "HTTP", "Identity", "World"]),
        tests(of: "Scripts", in: "Unit/Simulation"),
        tests(
            of: "Node", in: "Unit/Server",
            uses: [
                "Assembly", "Backup", "Cluster", "Control", "Drive", "Journal", "KeyValue",
                "NativeClient", "Platform", "Raft", "Replication", "RocksDB", "Schema",
                "Supervisor", "Telemetry", "World",
            ]),
        tests(
            of: "Storage", in: "Unit/Services",
            uses: [
                "Chunks", "Crypto", "HuntRunner", "KeyValue", "Placement", "Platform", "Schema",
                "StorageMachines", "VirtualWorld", "World",
            ]),
        tests(
            of: "SyncDisk", in: "Unit/Clients", uses: ["CLinuxFiles", "Reconcile", "Sync", "World"]),
        tests(
            of: "Sync", in: "Unit/Clients",
            uses: ["Chunking", "HuntRunner", "Reconcile", "SyncDevices", "VirtualWorld", "World"]),
        tests(of: "Supervisor", in: "Unit/Base", uses: ["World"]),
        tests(of: "Telemetry", in: "Unit/System", uses: ["World"]),
        tests(of: "TextIndex", in: "Unit/Disk", uses: ["VirtualWorld", "World"]),
        tests(of: "TextMerge", in: "Unit/Pure"),
        tests(of: "Thumbnails", in: "Unit/Workers", uses: ["Schema"]),
        tests(of: "Timeline", in: "Unit/Simulation"),
        tests(of: "Vault", in: "Unit/Pure", uses: ["Coding"]),
        tests(of: "VirtualWorld", in: "Unit/Simulation", uses: ["World"]),
        tests(of: "World", in: "Unit/Base"),
        tests(of: "XML", in: "Unit/System"),
    ]
)

// `make fuzz`. To add a target: a line here, Tests/Fuzz/<Name>/Fuzz.swift after the model of
// Schema's, and at least one input in Tests/Fuzz/Corpus/<Name>.
if Context.environment["CAIRN_FUZZ"] != nil {
    func fuzz(_ name: String, uses: [String]) -> Target {
        program(
            "\(name)Fuzz", at: "Tests/Fuzz/\(name)", optimize: .speed, uses: ["FuzzDriver"] + uses)
    }

    package.targets += [
        .systemLibrary(name: "CLibFuzzer", path: "Tests/Fuzz/CLibFuzzer"),
        support("FuzzDriver", at: "Tests/Fuzz/Driver", uses: ["CLibFuzzer"]),
        fuzz("Control", uses: ["CommandSequences"]),
        fuzz("Drive", uses: ["CommandSequences"]),
        fuzz("Frames", uses: ["Platform"]),
        fuzz("Schema", uses: ["Schema"]),
        fuzz("WebSocket", uses: ["HTTP"]),
        fuzz("XML", uses: ["XML"]),
    ]
}

/// The names of a target and of all that it depends on, directly or not.
@MainActor func requirements(of name: String) -> [String] {
    var needed = [name]
    var place = 0
    while place < needed.count {
        let target = package.targets.first { $0.name == needed[place] }
        for case .byNameItem(let name, _) in target?.dependencies ?? []
        where !needed.contains(name) {
            needed.append(name)
        }
        for case .plugin(let name, _) in target?.plugins ?? [] { needed.append(name) }
        place += 1
    }
    return needed
}

/// The folders of `Sources`, from top to bottom. A module uses only its own layer and those below.
let layers = [
    "Program", "Clients", "Server", "Protocols", "Workers", "Services", "Disk", "Pure", "System",
    "Base", "CLibraries",
]
let buildTools = ["EmbedWebPage", "GenerateSchema", "schema-generator"]
let depths = package.targets.reduce(into: [String: Int]()) { depths, target in
    depths[target.name] = layers.firstIndex { target.path?.hasPrefix("Sources/\($0)/") == true }
}
for (name, depth) in depths {
    for used in requirements(of: name) where !buildTools.contains(used) {
        if depths[used] ?? -1 < depth {
            fatalError("\(name) depends on \(used), which isn't in its layer or below it")
        }
        if layers[depth] == "Clients", used == "Schema" {
            fatalError("\(name) depends on the server's Schema; use the types of APIModel instead")
        }
    }
}

// `make test MODULE=…`: one test target and its dependencies, so that nothing else is compiled.
if let name = Context.environment["CAIRN_TESTED_MODULE"] {
    let needed = requirements(of: "\(name)Tests")
    package.targets.removeAll { !needed.contains($0.name) }
}
