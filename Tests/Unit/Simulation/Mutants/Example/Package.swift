// swift-tools-version: 6.2
import PackageDescription

// A stand-in for Cairn, with which `Tests/Unit/Simulation/Mutants/run` tests the mutants' tool.
let package = Package(
    name: "example",
    targets: [
        .target(
            name: "Pages",
            swiftSettings: [
                .swiftLanguageMode(.v6), .strictMemorySafety(), .treatAllWarnings(as: .error),
            ]),
        .executableTarget(name: "cairn-sim", dependencies: ["Pages"]),
    ])
