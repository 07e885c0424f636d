import Coding
import Crypto
import TestSupport

/// Measures the two checksums, SHA-256 and CRC-32C. The baseline is `openssl speed`, which has only
/// SHA-256.
let digestBenchmark = Benchmark(name: "digest") {
    var figures: [BenchmarkResult] = []
    for byteCount in [4 << 10, 16 << 10, 1 << 20] {
        let block = (0..<byteCount).map { UInt8(truncatingIfNeeded: $0 &* 31) }
        let count = (1 << 29) / byteCount
        let peer = try openSSLRate(byteCount: byteCount)
        let sha256 = await median {
            await rate(count) {
                for _ in 0..<count { _ = unsafe SHA256.digest(of: block.span.bytes) }
            }
        }
        let crc32c = await median {
            await rate(count) {
                var checksum = CRC32C()
                for _ in 0..<count { unsafe checksum.update(block.span.bytes) }
                precondition(checksum.value != 0)
            }
        }
        for (name, blocksPerSecond) in [("SHA-256", sha256), ("CRC-32C", crc32c)] {
            figures.append(
                BenchmarkResult(
                    name: "\(name) of \(byteCount >> 10) KiB",
                    value: blocksPerSecond * Double(byteCount) / 1e9, unit: "GB/s",
                    peer: ("openssl speed sha256", peer / 1e9, 0.9)))
        }
    }
    return figures
}

/// OpenSSL's throughput in bytes per second of wall-clock time, as our own is measured.
private func openSSLRate(byteCount: Int) throws -> Double {
    let text = try Run(
        "/usr/bin/openssl",
        ["speed", "-elapsed", "-seconds", "1", "-bytes", "\(byteCount)", "-evp", "sha256"]
    ).output
    // The line reads `sha256   1768585.65k`, in thousands of bytes per second.
    let line = text.split(separator: "\n").last { $0.hasPrefix("sha256") } ?? ""
    let number = line.split(separator: " ").last?.dropLast() ?? ""
    guard let thousands = Double(number) else { throw UnreadableReport(text: text) }
    return thousands * 1000
}

private struct UnreadableReport: Error {
    let text: String
}
