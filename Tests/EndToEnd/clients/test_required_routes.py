"""The REST routes that programs are written against, each with all of its fields."""

import datetime
import json
import random

import pytest

from harness.signer import sha256
from harness.waiting import eventually


def form(**fields):
    """The body and the headers of a multipart form. A field of bytes is a file."""
    def part(name, value):
        is_file = isinstance(value, bytes)
        head = f'--edge\r\nContent-Disposition: form-data; name="{name}"' + '; filename="sent.txt"' * is_file
        return f"{head}\r\n\r\n".encode() + (value if is_file else value.encode()) + b"\r\n"

    body = b"".join(part(*field) for field in fields.items()) + b"--edge--\r\n"
    return {"body": body, "headers": {"Content-Type": "multipart/form-data; boundary=edge"}}


def is_time(text):
    return datetime.datetime.fromisoformat(text).tzinfo is not None


def has(found, **expected):
    """Compares fields with values, or tests them with functions."""
    for name, value in expected.items():
        assert value(found[name]) if callable(value) else found[name] == value, (name, found)
    return found


def is_text(value):
    return isinstance(value, str) and value != ""


@pytest.mark.smoke
def test_each_route_takes_and_gives_its_fields(anna, ben):
    api, me = anna.api, anna.api("GET", "me")["user_id"]

    def send(method, path, body=None, **headers):
        return anna.request(method, f"/api/v1/{path}", body, {"Authorization": f"Bearer {anna.token}"} | headers)

    device = has(api("POST", "devices/register", {"device_name": "Laptop", "device_type": "desktop", "os": "Linux"}),
                 device_id=is_text)["device_id"]
    start = api("GET", f"sync/changes?device_id={device}")["cursor"]
    folder = has(api("POST", "folders", {"name": "work", "parent_folder_id": "root"}), id=is_text)["id"]
    inner = api("POST", "folders", {"name": "inner", "parent_folder_id": folder})["id"]

    # Forms have their fields in any order.
    for name, order in [("a.txt", 1), ("b.txt", -1)]:
        fields = {"file": b"first", "parent_folder_id": folder, "metadata": json.dumps({"name": name, "description": "d"})}
        saved = api("POST", "files/upload", **form(**dict(list(fields.items())[::order])))
        file = has(saved, file_id=is_text, id=saved["file_id"], name=name, size=5, created_at=is_time)["file_id"]
        has(api("GET", f"files/{file}"), description="d", parent_folder_id=folder)

    chunks = [random.randbytes(100_000), random.randbytes(70_000)]
    hashes, whole = [sha256(chunk) for chunk in chunks], b"".join(chunks)
    begun = api("POST", "files/upload", **form(name="c.bin", size="100000", chunk_hashes=json.dumps(hashes[:1])))
    has(begun, upload_id=is_text, chunk_size=lambda size: size > 0, missing_chunks=hashes[:1], upload_urls=len)
    upload = has(api("POST", "files/upload/init", {
        "name": "large.bin", "size": len(whole), "parent_folder_id": folder, "chunk_hashes": hashes,
        "chunk_sizes": [len(chunk) for chunk in chunks]}), missing_chunks=hashes)["upload_id"]
    for digest, chunk in zip(hashes, chunks):
        api("PUT", f"files/upload/{upload}/chunks/{digest}", chunk)
    large = has(api("POST", "files/upload/complete", {"upload_id": upload, "chunk_order": hashes}), version=1)["file_id"]
    assert api("GET", f"files/{large}/download") == whole
    assert [api("POST", "files/check-hash", {"checksum": sha256(data)})["exists"] for data in (whole, b"?")] == [True, False]
    line = json.dumps({"name": "report.pdf", "size": 1, "parent_folder_id": inner}).encode()
    [report] = api("POST", "files/batch", line + b"\n1")["results"]

    tag = send("GET", f"files/{file}/download").headers["ETag"]
    assert send("GET", f"files/{file}/download", **{"If-None-Match": tag}).status == 304
    assert send("GET", f"files/{file}/download", Range="bytes=1-2")[::2] == (206, b"ir")
    has(api("PUT", f"files/{file}/content", b"second", headers={"If-Match": tag}), version=2)
    assert send("PUT", f"files/{file}/content", b"third", **{"If-Match": tag}).status == 412
    versions = api("GET", f"files/{file}/versions")["versions"]
    for version, size in zip(versions, (6, 5), strict=True):
        has(version, version_id=is_text, modified_at=is_time, modified_by=is_text, size=size)
    api("POST", f"files/{file}/versions/{versions[1]['version_id']}/restore")

    changed = {"name": "notes.txt", "description": "new", "parent_folder_id": inner, "tags": ["red"], "starred": True}
    has(api("PATCH", f"files/{file}", changed), **changed)

    for item, kind, other in [(file, "file", "folder"), (inner, "folder", "file")]:
        for route, more in [("shares", {"share_with": [ben.name]}), ("shares/public", {})]:
            asked = {"resource_id": item, "expiry": "2099-01-01"} | more
            assert send("POST", route, json.dumps(asked | {"resource_type": other})).status == 400
            for permission in ["read", "comment", "write"] + ["owner"] * (route == "shares"):
                share = api("POST", route, asked | {"resource_type": kind, "permission": permission})
                has(api("GET", f"shares/{share['share_id']}"), resource_id=item, permission=permission,
                    expires_at=lambda time: is_time(time) and time.startswith("2099-01-01"))
        has(share, short_code=is_text, share_link=lambda link: link.endswith(share["short_code"]))
        assert [send(method, f"shares/{share['share_id']}").status for method in ("DELETE", "GET")] == [204, 404]

    has(api("GET", f"files/{file}"), id=file, file_id=file, name="notes.txt", size=5, mime_type="text/plain",
        owner_id=me, created_at=is_time, modified_at=is_time, version=3, parent_folder_id=inner,
        checksum=sha256(b"first"), shared_with=len, permissions=lambda rights: {"read", "write"} <= set(rights))

    listing = f"folders/{folder}/contents?limit=2&sort=name&order=desc"
    first = has(api("GET", listing), total=3, has_more=True, cursor=is_text)
    last = has(api("GET", f"{listing}&cursor={first['cursor']}"), has_more=False)
    has(api("GET", f"{listing}&page=2"), items=last["items"], page=2, total=3, has_more=False)
    assert {item["name"]: item["type"] for item in first["items"] + last["items"]} == {
        "a.txt": "file", "inner": "folder", "large.bin": "file"}

    for query, item in [("notes&type=text/plain", file), ("report&type=pdf", report["file_id"])]:
        search = f"search?q={query}&owner={me}&modified_after=2020-01-01"
        eventually(lambda: api("GET", search)["total"] == 1)
        [found] = api("GET", search)["results"]
        has(found, file_id=item, path=f"/work/inner/{found['name']}")
        assert {"score", "snippet"} <= found.keys()

    assert send("DELETE", f"files/{file}").status == 204
    for position in f"cursor={start}", "since=2020-01-01", "since=2020-01-01T00:00:00Z":
        feed = has(api("GET", f"sync/changes?{position}&device_id={device}"), cursor=is_text)
        changes = [has(change, path=is_text, timestamp=is_time) for change in feed["changes"] if change["file_id"] == file]
        assert {"create", "update", "move", "delete"} <= {change["type"] for change in changes}
