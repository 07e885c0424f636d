internal import Glibc

/// The kind of file that a thumbnail is rendered from.
enum SourceFileType: Hashable {
    case image, pdf, video

    /// Returns nil for media types without thumbnails.
    init?(mediaType: String) {
        if mediaType.hasPrefix("image/") {
            self = .image
        } else if mediaType == "application/pdf" {
            self = .pdf
        } else if mediaType.hasPrefix("video/") {
            self = .video
        } else {
            return nil
        }
    }

    var program: String { self == .video ? "/usr/bin/ffmpeg" : "/usr/bin/vipsthumbnail" }
}

/// Builds the commands that read untrusted files in bubblewrap.
///
/// A program sees the system's libraries and one input file. It can write to one output file, which
/// it can't replace, and to a small temporary folder. It has no network.
enum Sandbox {
    private static let program = "/usr/bin/bwrap"
    /// Container formats that hold their own media. Playlists would open other files.
    private static let videoFormats = "mov,matroska,avi,mpegts,mpeg,ogg,flv,asf"

    static func hasPrograms(for kind: SourceFileType) -> Bool {
        let programs: [String] = [program, kind.program]
        return programs.allSatisfy { unsafe access($0, X_OK) == 0 }
    }

    /// Returns the command that renders `input` as WebP into the existing file `output`.
    static func thumbnailCommand(
        _ kind: SourceFileType, _ size: Thumbnails.Size, from input: String, to output: String
    ) -> [String] {
        let pixels = size.pixelCount
        let tool =
            switch kind {
            case .image, .pdf:
                [
                    kind.program, "input", "--size", "\(pixels)x\(pixels)>", "-o",
                    "output.webp[Q=75,strip]",
                ]
            case .video:
                // Pick the most representative of the first key frames, since the very first frame
                // is often black.
                [
                    kind.program, "-nostdin", "-y", "-loglevel", "error", "-threads", "2",
                    "-protocol_whitelist", "file", "-format_whitelist", videoFormats, "-skip_frame",
                    "nokey", "-t", "20", "-i", "input", "-frames:v", "1", "-vf",
                    "scale=w='min(\(pixels),iw)':h='min(\(pixels),ih)'"
                        + ":force_original_aspect_ratio=decrease,thumbnail=10", "output.webp",
                ]
            }
        return command(tool, input, output, as: "output.webp", allowsAllLoaders: kind == .pdf)
    }

    /// Returns the command that shrinks a thumbnail to the pixels that a BlurHash is made from.
    static func pixelsCommand(from input: String, to output: String) -> [String] {
        let tool = [
            SourceFileType.image.program, "input", "--size", "32x32", "-o", "output.ppm[strip]",
        ]
        return command(tool, input, output, as: "output.ppm", allowsAllLoaders: false)
    }

    /// libvips can turn off its loaders that aren't fuzzed, such as those for SVG and ImageMagick,
    /// but only all together. The loader for PDF is one of them.
    private static func command(
        _ tool: [String], _ input: String, _ output: String, as name: String, allowsAllLoaders: Bool
    ) -> [String] {
        let loaders = allowsAllLoaders ? [] : ["--setenv", "VIPS_BLOCK_UNTRUSTED", "1"]
        return command(SandboxedTool(tool, output: name, options: loaders), from: input, to: output)
    }

    /// Returns the command that runs a tool on `input`. The file `output` must exist.
    ///
    /// The sandbox has no `/proc`: the kernel refuses that mount under a hardened systemd unit.
    static func command(
        _ tool: SandboxedTool, from input: String, to output: String, niceness: Int = 10
    ) -> [String] {
        let system = [
            "--unshare-all", "--die-with-parent", "--new-session", "--ro-bind", "/usr", "/usr",
            "--symlink", "usr/lib", "/lib", "--symlink", "usr/lib64", "/lib64", "--ro-bind-try",
            "/etc/fonts", "/etc/fonts", "--ro-bind-try", "/etc/alternatives", "/etc/alternatives",
            "--ro-bind-try", "/var/cache/fontconfig", "/var/cache/fontconfig", "--dev", "/dev",
            "--remount-ro", "/dev", "--size", "\(tool.temporaryByteCountMax)", "--tmpfs", "/tmp",
        ]
        let work = [
            "--ro-bind", input, "/work/input", "--bind", output, "/work/\(tool.output)",
            "--remount-ro", "/", "--cap-drop", "ALL", "--chdir", "/work", "/usr/bin/nice", "-n",
            "\(niceness)", "/usr/bin/prlimit", "--as=4000000000", "--core=0",
            "--cpu=\(tool.processorSeconds):\(tool.processorSeconds + 1)",
            "--fsize=\(tool.outputByteCountMax)",
        ]
        return [[program], system, tool.options, work, tool.words].flatMap(\.self)
    }
}

/// A command that reads the file `input` in the sandbox, and its limits.
struct SandboxedTool {
    let words: [String]
    /// The name of the file that the command writes.
    let output: String
    /// Further options for bubblewrap.
    var options: [String]
    let processorSeconds: Int
    var outputByteCountMax: Int
    let temporaryByteCountMax: Int

    init(
        _ words: [String], output: String = "output", options: [String] = [],
        processorSeconds: Int = 20, outputByteCountMax: Int = 20_000_000,
        temporaryByteCountMax: Int = 64 << 20
    ) {
        (self.words, self.output, self.options) = (words, output, options)
        self.processorSeconds = processorSeconds
        self.outputByteCountMax = outputByteCountMax
        self.temporaryByteCountMax = temporaryByteCountMax
    }
}
