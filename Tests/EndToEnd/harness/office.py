"""What stands in for an office editor: its discovery document, a page for the frame, and its requests."""

import contextlib
import http.client
import http.server
import json
import threading
import urllib.parse

from harness.accounts import Reply
from harness.cluster import TLS
from harness.waiting import SECONDS_MAX

# Like an editor behind a proxy, this one doesn't know its public address.
DISCOVERY = "<wopi-discovery><net-zone name='external-http'><app name='writer'>" + "".join(
    f"<action name='{action}' ext='{extension}' urlsrc='http://inside:9980/editor/{action}?&lt;ui=UI_LLCC&amp;&gt;'/>"
    for action, extensions in [("edit", "docx xlsx pptx odt txt wopitest"), ("view", "docx pages")]
    for extension in extensions.split()) + "</app></net-zone></wopi-discovery>"
PAGE = """<!doctype html><html lang=en><title>Editor</title><main><h1>Editor</h1>
<button onclick='parent.postMessage(JSON.stringify({MessageId: "UI_Close"}), "*")'>Close document</button></main>"""


class Editor(http.server.ThreadingHTTPServer):
    """`opened` lists the address and the form of each document that a browser has opened."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url, self.opened, self.access = f"http://127.0.0.1:{self.server_port}", [], "Ok"
        threading.Thread(target=self.serve_forever, args=[0.05], daemon=True).start()

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(DISCOVERY)

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path == "/hosting/wopiAccessCheck":
            return self.answer(json.dumps({"status": self.server.access}))
        self.server.opened.append((self.path, dict(urllib.parse.parse_qsl(body))))
        self.answer(PAGE)

    def answer(self, text):
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *arguments):
        pass


@contextlib.contextmanager
def office_editor(cluster):
    with Editor() as editor:
        cluster.admin("office", "set", editor.url, "--callback-url", f"https://127.0.0.1:{cluster.port + 10}")
        try:
            yield editor
        finally:
            cluster.admin("office", "disable")


class Document:
    """A file as the editor sees it, with one user's token."""

    def __init__(self, user, file, query=""):
        self.port, self.file, self.session = user.port, file, user.api("POST", f"files/{file}/office{query}")
        self.token = self.session["access_token"]

    def request(self, method, path="", body=None, node=1, **headers):
        with contextlib.closing(http.client.HTTPSConnection(
                "127.0.0.1", self.port + 10 * node, context=TLS, timeout=SECONDS_MAX)) as connection:
            connection.request(method, f"/wopi/files/{self.file}{path}?access_token={self.token}", body, {
                "X-" + name.replace("_", "-"): value for name, value in headers.items() if value is not None})
            response = connection.getresponse()
            return Reply(response.status, response.headers, response.read())

    def info(self):
        return json.loads(self.request("GET").body)

    def read(self, node=1):
        return self.request("GET", "/contents", node=node)

    def lock(self, text, override="LOCK", **more):
        return self.request("POST", WOPI_Override=override, WOPI_Lock=text, **more)

    def save(self, content, lock=None, base=None, **more):
        return self.request("POST", "/contents", content, WOPI_Override="PUT", WOPI_Lock=lock, COOL_WOPI_Timestamp=base, **more)
