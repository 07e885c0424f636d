"""The main journeys in Firefox. Playwright can't drive Debian's build, so these tests speak WebDriver BiDi."""

import base64
import json
import os
import subprocess
from pathlib import Path

import pytest
import websocket

from harness.machine import require, temporary_folder
from harness.waiting import SECONDS_MAX, eventually
from web.pages import LAYOUT_PROBLEMS, url
from web.test_journeys import SAMPLES, person, put_samples

PREFERENCES = {
    "network.dns.disabled": True,  # Firefox can't reach its maker's services
    "network.proxy.type": 0,
    "dom.ipc.processPrelaunch.enabled": False,
    "ui.prefersReducedMotion": 1,
    "ui.primaryPointerCapabilities": 6,  # a mouse, which a headless Firefox lacks
    "ui.allPointerCapabilities": 6,
}
TAB, ENTER, ESCAPE = "\ue004", "\ue006", "\ue00c"
ROW, MENU_ITEM = ".grid [data-index] .label", "[role=menuitem]"
# The first element with this text that nothing covers. An image must have loaded.
FIND = """(selector, text) => [...document.querySelectorAll(selector)].find((element) => {
    const { x, y, width, height } = element.getBoundingClientRect();
    return (element.ariaLabel ?? element.textContent).trim().startsWith(text) && element.naturalWidth !== 0 && element.complete !== false
        && !element.disabled && width > 0 && element.parentElement.contains(document.elementFromPoint(x + width / 2, y + height / 2));
})"""


class Firefox:
    def __init__(self, address):
        self.socket, self.events = websocket.create_connection(address, timeout=SECONDS_MAX, suppress_origin=True), []
        self.send("session.new", capabilities={"alwaysMatch": {"acceptInsecureCerts": True, "unhandledPromptBehavior": {"default": "dismiss"}}})
        self.send("session.subscribe", events=["log.entryAdded", "input.fileDialogOpened"])

    def send(self, method, **parameters):
        self.socket.send(json.dumps({"id": 1, "method": method, "params": parameters}))
        while (message := json.loads(self.socket.recv()))["type"] == "event":
            self.events.append(message["params"])
        assert message["type"] == "success", (method, message["message"])
        return message["result"]

    def received(self):
        self.send("session.status")  # reads the events that are waiting
        return self.events


class Page:
    """A tab with cookies of its own."""

    def __init__(self, firefox, width):
        self.firefox, self.width, self.profile = firefox, width, firefox.send("browser.createUserContext")
        self.tab = firefox.send("browsingContext.create", type="tab", **self.profile)["context"]
        self.send("browsingContext.setViewport", viewport={"width": width, "height": 800})

    def send(self, method, **parameters):
        return self.firefox.send(method, context=self.tab, **parameters)

    def goto(self, path):
        self.send("browsingContext.navigate", url=path if path.startswith("https:") else url() + path, wait="complete")

    def evaluate(self, function, *texts):
        answer = self.firefox.send("script.callFunction", functionDeclaration=function, target={"context": self.tab}, awaitPromise=True,
                                   arguments=[{"type": "string", "value": text} for text in texts])
        assert answer["type"] == "success", answer["exceptionDetails"]["text"]
        return answer["result"]

    def find(self, selector, text=""):
        return {"sharedId": eventually(lambda: self.evaluate(FIND, selector, text).get("sharedId"), seconds=60)}

    def click(self, selector, text="", button=0, count=1):
        def attempt():  # the page may replace the element at any time
            move = {"type": "pointerMove", "x": 0, "y": 0, "origin": {"type": "element", "element": self.find(selector, text)}}
            presses = [{"type": kind, "button": button} for kind in ("pointerDown", "pointerUp") * count]
            return self.send("input.performActions", actions=[{"type": "pointer", "id": "mouse", "actions": [move, *presses]}])
        eventually(lambda: [attempt()], seconds=60, ignoring=AssertionError)

    def type(self, text):
        presses = [{"type": kind, "value": key} for key in text for kind in ("keyDown", "keyUp")]
        self.send("input.performActions", actions=[{"type": "key", "id": "keyboard", "actions": presses}])

    def choose(self, name, command):
        self.click(ROW, name, button=2)
        self.click(MENU_ITEM, command)

    def expect_sound(self, name):
        """Checks the layout of a screen. With SCREENSHOTS=FOLDER, it saves a picture too."""
        if folder := os.environ.get("SCREENSHOTS"):
            picture = self.send("browsingContext.captureScreenshot")["data"]
            Path(folder, f"firefox-{name}-{self.width}.png").write_bytes(base64.b64decode(picture))
        assert self.evaluate(LAYOUT_PROBLEMS)["value"] == []


@pytest.fixture(scope="module")
def firefox():
    require("firefox-esr", "bwrap", "vipsheader", "pdftoppm")
    with temporary_folder() as profile, open(profile / "firefox.log", "w") as log:
        (profile / "user.js").write_text("".join(f'user_pref("{name}", {json.dumps(value)});\n' for name, value in PREFERENCES.items()))
        command = ["firefox-esr", "--headless", "--no-remote", "--profile", profile, "--remote-debugging-port", "0"]
        with subprocess.Popen(command, stdout=log, stderr=log, env=os.environ | {"HOME": str(profile)}) as process:
            try:
                server = eventually(lambda: json.loads((profile / "WebDriverBiDiServer.json").read_text()), ignoring=(OSError, ValueError))
                yield Firefox(f"ws://127.0.0.1:{server['ws_port']}/session")
            finally:
                process.terminate()


@pytest.fixture
def visit(firefox):
    """Opens pages as a `user`, who logs in, or as a guest. A test fails if one of them has an error."""
    def visit(path, user=None, width=1360):
        pages.append(page := Page(firefox, width))
        page.goto(path)
        if user:
            page.click("input[name=name]")
            page.type(f"{user.name}{TAB}{user.password}{ENTER}")
            page.find("input[name=q]")
        return page

    pages = []
    firefox.events.clear()
    yield visit
    for page in pages:
        firefox.send("browser.removeUserContext", **page.profile)
    assert [event["text"] for event in firefox.received() if event.get("type") == "javascript" and event["level"] == "error"] == []


def test_picked_files_are_uploaded_renamed_restored_and_found(visit, firefox):
    user = person("Mia")
    put_samples(user, "root")
    page = visit("/drive", user)
    page.click("button", "New")
    page.click(MENU_ITEM, "New folder")
    page.find("input:focus")
    page.type(f"Papers{ENTER}")
    page.click(ROW, "Papers", count=2)
    page.find("h1", "Papers")
    page.click("button", "New")
    page.click(MENU_ITEM, "Upload files")
    [picker] = eventually(lambda: [event["element"] for event in firefox.received() if "multiple" in event])
    files = [SAMPLES / "text1/a-text.pdf", SAMPLES / "pic2/IMG_20191224_234846.jpg"]
    page.send("input.setFiles", element=picker, files=list(map(str, files)))
    page.find(".upload.complete")
    page.expect_sound("uploaded")
    page.choose("a-text.pdf", "Rename")
    page.find("input:focus")
    page.type(f"contract{ENTER}")
    page.choose("contract.pdf", "Move to trash")
    eventually(lambda: user.api("GET", "trash")["items"])
    page.goto("/drive/trash")
    page.choose("contract.pdf", "Restore")
    page.find(".toast", "“contract.pdf” restored.")
    items = user.items(user.api("GET", "files?path=/Papers")["file_id"])
    assert {user.api("GET", f"files/{item['file_id']}/download") for item in items} == {file.read_bytes() for file in files}
    page.click("input[name=q]")
    page.type(f"contract{ENTER}")
    page.find("h1", "Search")
    page.find(ROW, "contract.pdf")
    page.expect_sound("search")


@pytest.mark.parametrize("width", [1360, 390])
def test_photos_and_documents_are_shown_in_the_grid_the_viewer_and_the_timeline(visit, width):
    user = person("Mia")
    files = put_samples(user, "root", "pic1/IMG_20200827_231612.jpg", "pic2/IMG_20191224_234846.jpg")
    put_samples(user, "root", "text1/a-text.pdf", "text1/a-text.docx", "pic1/debian_logo.png")
    user.put("root", "Quarterly report of the sales department, final.pptx", b"x", "application/octet-stream")
    page = visit("/drive", user, width)
    page.click("button", "Grid view")
    for index in 1, 2, 3:  # the first has an icon
        page.find(f".tile[data-index='{index}'] img")
    page.expect_sound("grid")
    for name, content in ("IMG_20191224_234846.jpg", ".viewer img"), ("a-text.pdf", ".viewer .page img"):
        page.click(ROW, name, count=2)
        page.find(content)
        page.expect_sound(name[-3:])
        page.type(ESCAPE)
    eventually(lambda: all("taken_at" in user.api("GET", f"files/{file}") for file in files))
    page.goto("/drive/photos")
    page.find(".month", "August 2020")
    page.find(".photo img")
    page.expect_sound("photos")


def test_a_file_is_shared_with_a_colleague_who_comments_and_with_a_guest(visit):
    user, colleague = person("Mia"), person("Carla Díaz")
    [file] = put_samples(user, "root", "text1/a-text.pdf")
    page = visit("/drive", user)
    page.choose("a-text.pdf", "Share")
    page.find("dialog li")  # the dialog moves when the list of people arrives
    page.click("dialog input[role=combobox]")
    page.find("dialog input[role=combobox]:focus")
    page.type(colleague.title[6:])
    page.find("dialog [role=listbox] [role=option]")
    page.expect_sound("suggestions")
    page.click("dialog [role=listbox] [role=option]")
    page.click("dialog button", "Share")
    page.find("dialog button", f"{colleague.title}: Editor")
    page.click("button", "New public link")
    page.click("button", "Create and copy link")
    page.find(".toast", "Link copied.")
    page.expect_sound("shared")
    [link] = [share["share_link"] for share in user.api("GET", f"shares?resource_id={file}")["items"] if share.get("share_link")]
    guest = visit(link)
    guest.click("button", "Preview")
    guest.find(".page img")
    guest.expect_sound("guest")
    other = visit("/drive/shared", colleague)
    other.click(ROW, "a-text.pdf", count=2)
    other.click("button", "Details and comments")
    other.click("textarea[name=text]")
    other.type("Is this final?")
    other.click(".details form button", "Comment")
    other.find(".comment", "Is this final?")
    other.expect_sound("comment")
    assert [comment["text"] for comment in user.api("GET", f"files/{file}/comments")["items"]] == ["Is this final?"]
