internal import Glibc
internal import OfficeText
internal import Platform

/// A Debian package with programs that run in the sandbox.
enum ToolPackage: String {
    case ffmpeg
    case poppler = "poppler-utils"
    case tesseract = "tesseract-ocr"
    case vips = "libvips-tools"
    case libreOffice = "libreoffice-writer-nogui, libreoffice-calc-nogui, libreoffice-impress-nogui"

    /// Says what to install, or returns nil if all the packages are installed.
    static func advice(for packages: [ToolPackage]) -> String? {
        let missing = packages.filter { package in
            !package.files.allSatisfy { unsafe access($0, F_OK) == 0 }
        }
        return missing.isEmpty ? nil : "install " + missing.map(\.rawValue).joined(separator: ", ")
    }

    private var files: [String] {
        switch self {
        case .ffmpeg: ["/usr/bin/ffmpeg"]
        case .poppler: ["/usr/bin/pdftotext"]
        case .tesseract: ["/usr/bin/tesseract"]
        case .vips: ["/usr/bin/vipsthumbnail"]
        // Without one of these, LibreOffice would report good files as damaged.
        case .libreOffice:
            ["soffice.bin", "libswlo.so", "libsclo.so", "libslideshowlo.so"].map {
                SandboxedTool.libreOfficeFolder + "/" + $0
            }
        }
    }
}

// The programs that read documents.
extension SandboxedTool {
    /// The size limit for a document or an image that is read, and for a converted document.
    static let documentByteCountMax = 200 << 20
    /// A text is cut later, to half of this size.
    static let textByteCountMax = 2 << 20
    static let libreOfficeFolder = "/usr/lib/libreoffice/program"
    private static let documentSeconds = 120
    /// The long side of a picture for character recognition. An A4 page gets about 210 dpi.
    private static let scanPixelCount = 2_500

    /// Describes a PDF, or says why it can't be opened.
    static let pdfInfo = SandboxedTool(shell("exec pdfinfo input >output 2>&1"))

    static let pdfText = SandboxedTool(
        ["/usr/bin/pdftotext", "-q", "-enc", "UTF-8", "input", "output"],
        processorSeconds: documentSeconds, outputByteCountMax: textByteCountMax)

    static func pageImage(_ page: Int, pixelCount: Int = 1_600) -> SandboxedTool {
        let options = ["-jpeg", "-jpegopt", "quality=85", "-scale-to", "\(pixelCount)"]
        return SandboxedTool(renderer(of: page, options), output: "output.jpg")
    }

    /// Writes a table of the page's words, and then the page's rotation.
    static func pageWords(_ page: Int) -> SandboxedTool {
        SandboxedTool(
            shell(
                "pdftotext -q -tsv -cropbox -f \(page) -l \(page) input output && "
                    + "pdfinfo -f \(page) -l \(page) input | grep -a ' rot: ' | tail -n 1 >>output")
        )
    }

    static func scan(ofPage page: Int) -> SandboxedTool {
        SandboxedTool(
            renderer(of: page, ["-gray", "-scale-to", "\(scanPixelCount)"]), output: "output.pgm",
            processorSeconds: documentSeconds)
    }

    static let scanOfImage = SandboxedTool(
        [
            "/usr/bin/vipsthumbnail", "input", "--size", "\(scanPixelCount)x\(scanPixelCount)>",
            "-o", "output.ppm[background=255,strip]",
        ], output: "output.ppm",
        processorSeconds: documentSeconds, outputByteCountMax: 100 << 20)

    /// The input must be a scan, never a user's file: Tesseract reads text as a list of paths.
    static var recognition: SandboxedTool {
        let installed = (try? SmallFile.names(in: "/usr/share/tesseract-ocr/5/tessdata")) ?? []
        let languages = installed.filter { $0.hasSuffix(".traineddata") && !$0.hasPrefix("osd.") }
            .map { $0.prefix { $0 != "." } }
        // Each language costs time, so a server that has many uses only the default.
        let choice = 1...4 ~= languages.count ? ["-l", languages.joined(separator: "+")] : []
        return SandboxedTool(
            ["/usr/bin/tesseract", "input", "output"] + choice + ["-c", "tessedit_create_tsv=1"],
            output: "output.tsv", variables: ["OMP_THREAD_LIMIT=1"],
            processorSeconds: documentSeconds)
    }

    /// LibreOffice's launcher needs `/proc`, so the script starts the program itself. The program
    /// exits with 81 after it has created its profile. It can't follow a link to a file without a name.
    static let officeToPDF = SandboxedTool(
        shell(
            """
            cd "$TMPDIR" && cat >input || exit
            convert() {
                HOME=$PWD \(libreOfficeFolder)/soffice.bin "-env:UserInstallation=file://$PWD/profile" \
                    --headless --norestore --convert-to pdf --outdir . input
            }
            convert
            status=$?
            if [ $status = 81 ]; then convert || exit; elif [ $status != 0 ]; then exit $status; fi
            exec cat input.pdf >"$OLDPWD/output"
            """),
        variables: ["LD_LIBRARY_PATH=\(libreOfficeFolder)"],
        readablePaths: ["/etc/libreoffice", "/var/lib/libreoffice", "/var/spool/libreoffice"],
        processorSeconds: documentSeconds, outputByteCountMax: documentByteCountMax,
        hasTemporaryFolder: true)

    /// Runs this executable, with the shared libraries that came with it. Without `/proc`, the
    /// loader wouldn't find them.
    static let officeText: SandboxedTool = {
        var buffer = [UInt8](repeating: 0, count: Int(PATH_MAX))
        let count = unsafe readlink("/proc/self/exe", &buffer, buffer.count)
        var path = String(decoding: buffer.prefix(max(0, count)), as: UTF8.self)
        // An upgrade has replaced the executable.
        if path.hasSuffix(" (deleted)") { path.removeLast(" (deleted)".count) }
        let mapped = ((try? SmallFile.text(at: "/proc/self/maps")) ?? "").split(separator: "\n")
            .map { String($0.drop { $0 != "/" }) }
        let libraries = Set(
            mapped.filter { (path: String) -> Bool in
                let isMultiarch = path.hasPrefix("/usr/lib/") && path.contains("-linux-gnu/")
                guard !isMultiarch, !path.hasPrefix("/usr/lib64/") else { return false }
                return path.hasSuffix(".so") || path.contains(".so.")
            })
        let folders = Set(libraries.map { $0.dropLast($0.reversed().prefix { $0 != "/" }.count) })
        return SandboxedTool(
            [path],
            variables: [
                "LD_LIBRARY_PATH=" + folders.joined(separator: ":"),
                OfficeTextCommand.variable + "=1",
            ], readablePaths: libraries + [path], processorSeconds: documentSeconds,
            outputByteCountMax: 2 * textByteCountMax)
    }()

    static func shell(_ script: String) -> [String] { ["/usr/bin/sh", "-c", script] }

    private static func renderer(of page: Int, _ options: [String]) -> [String] {
        ["/usr/bin/pdftoppm", "-q", "-cropbox", "-singlefile", "-f", "\(page)", "-l", "\(page)"]
            + options + ["input", "output"]
    }
}
