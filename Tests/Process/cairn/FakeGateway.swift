import Foundation  // Threads and files.
import Glibc
import Synchronization

/// An HTTP server on the loopback address whose responses a test defines.
final class FakeGateway: Sendable {
    struct Request: Sendable {
        /// The path and query after `/api/v1/`.
        let target: String
        /// The names are in lower case.
        let headers: [String: String]
    }

    struct Answer {
        var status = 200
        var body = ""
        /// A binary body, which replaces the text.
        var bytes: [UInt8]?
        /// Declaring more bytes than the body has simulates a broken connection.
        var declaredByteCount: Int?
    }

    let url: String
    private let listener: FileHandle
    private let log = Mutex<[Request]>([])

    var requests: [Request] { log.withLock { $0 } }

    /// `answer` also gets the number of earlier requests for the same target.
    init(_ answer: @escaping @Sendable (Request, Int) -> Answer) throws {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        listener = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        var length = socklen_t(MemoryLayout<sockaddr_in>.size)
        let isBound = unsafe withUnsafeMutablePointer(to: &address) { address in
            unsafe address.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
                unsafe bind(descriptor, address, length) == 0
                    && getsockname(descriptor, address, &length) == 0
            }
        }
        guard isBound, listen(descriptor, 64) == 0 else { throw POSIXError(.EADDRNOTAVAIL) }
        url = "http://127.0.0.1:\(UInt16(bigEndian: address.sin_port))"
        Thread.detachNewThread { [self] in
            while case let connection = accept(descriptor, nil, nil), connection >= 0 {
                serve(connection, answer)
                close(connection)
            }
        }
    }

    func stop() { shutdown(listener.fileDescriptor, Int32(SHUT_RDWR)) }

    private func serve(_ connection: Int32, _ answer: (Request, Int) -> Answer) {
        func readByte() -> UInt8? {
            var byte: UInt8 = 0
            return unsafe read(connection, &byte, 1) == 1 ? byte : nil
        }
        var head: [UInt8] = []
        while head.suffix(4) != [13, 10, 13, 10] {
            guard let byte = readByte() else { return }
            head.append(byte)
        }
        let lines = String(decoding: head, as: UTF8.self).split(separator: "\r\n")
        var headers: [String: String] = [:]
        for line in lines.dropFirst() {
            let parts = line.split(separator: ": ", maxSplits: 1)
            if parts.count == 2 { headers[parts[0].lowercased()] = String(parts[1]) }
        }
        var body = [UInt8](repeating: 0, count: headers["content-length"].flatMap { Int($0) } ?? 0)
        if !body.isEmpty { _ = unsafe recv(connection, &body, body.count, Int32(MSG_WAITALL)) }
        let target = String(lines[0].split(separator: " ")[1].dropFirst("/api/v1/".count))
        let request = Request(target: target, headers: headers)
        let reply = answer(request, requests.count { $0.target == target })
        log.withLock { $0.append(request) }
        let content = reply.bytes ?? Array(reply.body.utf8)
        let text =
            "HTTP/1.1 \(reply.status) Fake\r\nConnection: close\r\n"
            + "Content-Length: \(reply.declaredByteCount ?? content.count)\r\n\r\n"
        let bytes = Array(text.utf8) + content
        _ = unsafe send(connection, bytes, bytes.count, Int32(MSG_NOSIGNAL))
    }
}
