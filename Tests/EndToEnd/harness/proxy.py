"""A proxy in front of a node or an S3 store, which records requests, and makes answers slow, missing or wrong."""

import ctypes
import http.client
import threading
import urllib.parse
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.cluster import TLS


@dataclass
class Response:
    status: int
    body: bytes = b""
    # The announced length, if it isn't that of the body.
    length: int | None = None
    headers: tuple = ()


def unzstd(frames, byte_count_max=20 << 20):
    library, content = ctypes.CDLL("libzstd.so.1"), ctypes.create_string_buffer(byte_count_max)
    count = library.ZSTD_decompress(content, ctypes.c_size_t(byte_count_max), frames, ctypes.c_size_t(len(frames)))
    return content[:max(0, count)]


def connect(url):
    scheme, host = url.split("://")
    return http.client.HTTPSConnection(host, context=TLS) if scheme == "https" else http.client.HTTPConnection(host)


class Proxy(ThreadingHTTPServer):
    """Takes requests over plain HTTP at `endpoint`, and passes them on to the URL `upstream`.

    `fault(method, target, forward)` replaces that. It returns a `Response`, or None to drop the connection.
    """

    request_queue_size = 128

    def __init__(self, upstream):
        super().__init__(("127.0.0.1", 0), Forwarder)
        self.upstream, self.endpoint = upstream, f"http://127.0.0.1:{self.server_port}"
        self.fault, self.requests, self.received = None, [], []
        self.byte_count, self.lock = 0, threading.Lock()
        self.dropped_headers = {"Accept-Encoding", "Expect"}

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()
        return self

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()

    def alter(self, change):
        """`change(path, status, body)` returns the status and the body that a client of the API gets."""
        def fault(method, target, forward):
            response = forward()
            response.status, response.body = change(target.removeprefix("/api/v1/"), response.status, response.body)
            return response

        self.fault = fault

    def has_seen(self, text):
        return any(text.encode() in request for request in self.received)

    def handle_error(self, request, address):
        """Clients are killed in the middle of their requests, which isn't worth a report."""


class Forwarder(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    upstream = None

    def forward(self):
        if self.path == "/api/v1/gateways":  # The client would bypass the proxy after a failure.
            return Response(404)
        self.upstream = self.upstream or connect(self.server.upstream)
        headers = {name: value for name, value in self.headers.items() if name not in self.server.dropped_headers}
        self.upstream.request(self.command, self.path, self.body or None, headers)
        answer = self.upstream.getresponse()
        length = answer.getheader("Content-Length", 0) if self.command == "HEAD" else None
        return Response(answer.status, answer.read(), length, answer.getheaders())

    def serve(self):
        proxy = self.server
        self.body, fault = self.rfile.read(int(self.headers.get("Content-Length", 0))), proxy.fault
        proxy.requests.append((self.command, self.path))
        content = unzstd(self.body) if self.headers["Content-Encoding"] == "zstd" else self.body
        proxy.received.append(f"{urllib.parse.unquote(self.path)}\n{self.headers}".encode() + content)
        response = fault(self.command, self.path, self.forward) if fault else self.forward()
        self.close_connection = not response or self.command != "HEAD" and response.length is not None
        if not response:
            return
        with proxy.lock:
            proxy.byte_count += len(self.body) + len(response.body)
        self.send_response_only(response.status)
        for name, value in response.headers:
            if name.lower() not in ("content-length", "transfer-encoding"):
                self.send_header(name, value)
        self.send_header("Content-Length", len(response.body) if response.length is None else response.length)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(response.body)

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = serve
