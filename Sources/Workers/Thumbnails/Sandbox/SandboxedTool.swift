/// A command that reads the file `input` in the sandbox, and its limits.
struct SandboxedTool {
    var words: [String]
    /// The name of the file that the command writes.
    var output: String
    /// Further environment variables, as `NAME=VALUE`.
    let variables: [String]
    /// Further files and folders that the command may read.
    let readablePaths: [String]
    let processorSeconds: Int
    var outputByteCountMax: Int
    /// Whether the command may create files in `$TMPDIR`.
    let hasTemporaryFolder: Bool

    init(
        _ words: [String], output: String = "output", variables: [String] = [],
        readablePaths: [String] = [], processorSeconds: Int = 20,
        outputByteCountMax: Int = 20_000_000, hasTemporaryFolder: Bool = false
    ) {
        (self.words, self.output) = (words, output)
        (self.variables, self.readablePaths) = (variables, readablePaths)
        self.processorSeconds = processorSeconds
        self.outputByteCountMax = outputByteCountMax
        self.hasTemporaryFolder = hasTemporaryFolder
    }
}
