"""A proxy in front of the first node, which counts, holds back and falsifies what passes."""

import http.client
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from local_cluster import PORT, TLS


class Proxy(ThreadingHTTPServer):
    """`alter(path, status, body)` returns the status and the body that the client gets.

    Once `byte_count` has reached `byte_count_max`, further requests wait until `release` drops them.
    """

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Forwarder)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.byte_count, self.lock = 0, threading.Lock()
        self.released, self.is_holding = threading.Event(), False
        self.behave()

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()
        return self

    def __exit__(self, *error):
        self.release()
        self.shutdown()
        self.server_close()

    def behave(self):
        self.alter = lambda path, status, body: (status, body)
        self.byte_count_max = float("inf")

    def release(self):
        self.behave()
        self.released.set()

    def handle_error(self, request, address):
        """Clients are killed in the middle of their requests, which isn't worth a report."""


class Forwarder(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def setup(self):
        super().setup()
        self.node = http.client.HTTPSConnection("127.0.0.1", PORT + 10, context=TLS)

    def finish(self):
        self.node.close()
        super().finish()

    def forward(self):
        proxy, path = self.server, self.path.removeprefix("/api/v1/")
        request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if proxy.byte_count >= proxy.byte_count_max:
            proxy.is_holding = self.close_connection = True
            return proxy.released.wait()
        headers = {name: value for name, value in self.headers.items() if name not in ("Accept-Encoding", "Expect")}
        self.node.request(self.command, self.path, request, headers)
        response = self.node.getresponse()
        status, body = proxy.alter(path, response.status, response.read())
        if path == "gateways":  # The client would bypass the proxy after a failure.
            status, body = 404, b""
        with proxy.lock:
            proxy.byte_count += len(request) + len(body)
        self.send_response_only(status)
        self.send_header("Content-Type", response.getheader("Content-Type", "text/plain"))
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_PUT = do_PATCH = do_DELETE = forward
