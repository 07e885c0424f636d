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

    var packages: [ToolPackage] {
        switch self {
        case .image: [.vips]
        case .pdf: [.poppler, .vips]
        case .video: [.ffmpeg]
        }
    }
}

// The programs that render thumbnails.
extension SandboxedTool {
    /// Container formats that hold their own media. Playlists would open other files.
    private static let videoFormats = "mov,matroska,avi,mpegts,mpeg,ogg,flv,asf"

    /// Shrinks a thumbnail to the pixels that a BlurHash is made from.
    static let blurHashPixels = SandboxedTool(
        ["/usr/bin/vipsthumbnail", "input", "--size", "32x32", "-o", "output.ppm[strip]"],
        output: "output.ppm")

    static let imageHeader = SandboxedTool(shell("exec vipsheader -a input >output"))

    static let videoHeader = SandboxedTool(
        shell(
            "exec ffprobe -v error -protocol_whitelist file -format_whitelist \(videoFormats) "
                + "-select_streams v:0 -of default=noprint_wrappers=1 -show_entries "
                + "stream=width,height:stream_side_data=rotation:format_tags=creation_time "
                + "input >output"))

    static func imageThumbnail(_ pixels: Int) -> SandboxedTool {
        SandboxedTool(
            [
                "/usr/bin/vipsthumbnail", "input", "--size", "\(pixels)x\(pixels)>", "-o",
                "output.webp[Q=75,strip]",
            ], output: "output.webp")
    }

    /// Picks the most representative of the first key frames, since the very first frame is often
    /// black.
    static func videoThumbnail(_ pixels: Int) -> SandboxedTool {
        SandboxedTool(
            [
                "/usr/bin/ffmpeg", "-nostdin", "-y", "-loglevel", "error", "-threads", "2",
                "-protocol_whitelist", "file", "-format_whitelist", videoFormats, "-skip_frame",
                "nokey", "-t", "20", "-i", "input", "-frames:v", "1", "-filter_threads", "2", "-vf",
                "scale=w='min(\(pixels),iw)':h='min(\(pixels),ih)'"
                    + ":force_original_aspect_ratio=decrease,thumbnail=10", "output.webp",
            ], output: "output.webp")
    }
}
