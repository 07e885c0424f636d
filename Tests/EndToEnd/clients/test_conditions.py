"""Each request that changes a file obeys each of its conditions, whichever way the server carries it out."""


import pytest

from clients.test_user_tree import SHARE, share_plans
from clients.test_webdav import DECLARATIONS, MARCH_2021, place, properties
from harness.accounts import MIB
from harness.signer import Signer, outcome
from harness.waiting import eventually

PATCH = f"<d:propertyupdate {DECLARATIONS}><d:set><d:prop><x:a>1</x:a></d:prop></d:set></d:propertyupdate>"


def put_twice(user, path):
    """Returns the stale ETag and the current one."""
    return [user.dav("PUT", path, f"{age} {path}").headers["ETag"] for age in ("old", "current")]


def failing_conditions(stale):
    return [{"If-Match": stale}, {"If-None-Match": "*"}, {"If-Unmodified-Since": MARCH_2021}, {"If": f"([{stale}])"}]


def test_a_change_in_place_obeys_each_condition(anna):
    stale, current = put_twice(anna, "file")
    for method, body in ("PUT", "new"), ("PROPPATCH", PATCH), ("DELETE", None):
        for condition in failing_conditions(stale):
            assert anna.dav(method, "file", body, condition).status == 412, (method, condition)
    assert properties(anna, "file", "d:getetag", "x:a") == {"getetag": current}
    assert anna.dav("DELETE", "file", headers={"If-Match": current}).status == 204


@pytest.mark.parametrize("method", ["MOVE", "COPY"])
@pytest.mark.parametrize("target", ["target", f"{SHARE}/target", "Shared with me/note.txt"])
def test_a_move_or_copy_obeys_the_conditions_on_both_of_its_ends(anna, ben, method, target):
    """The targets are in the same drive, in another drive, and a file that is itself a share."""
    share_plans(ben, anna)
    assert ben.dav("PUT", "note.txt", "note").status == 201
    ben.cairn("share", "/note.txt", "--with", anna.name, "--permission", "editor")
    eventually(lambda: len(anna.api("GET", "shared-with-me")["items"]) >= 2)
    (stale, current), (stale_target, current_target) = put_twice(anna, "source"), put_twice(anna, target)
    on_target = f"</dav/{target.replace(' ', '%20')}> ([{{}}])".format
    before = anna.stored(), ben.stored()
    for condition in failing_conditions(stale) + [{"Overwrite": "F"}, {"If": on_target(stale_target)}]:
        assert place(anna, method, "source", target, **condition).status == 412, condition
    assert (anna.stored(), ben.stored()) == before
    assert place(anna, method, "source", target, **{"If-Match": current, "If": on_target(current_target)}).status == 204
    assert anna.dav("GET", target).body == b"current source"


@pytest.mark.parametrize("way", ["small", "large", "copy", "parts"])
def test_each_way_to_write_an_object_obeys_its_conditions(anna, way):
    def send(method, target, body=b"", headers={}):
        return Signer(anna).request(method, target, body, headers)

    def write(condition):
        if way == "copy":
            return send("PUT", "box/a", headers=condition | {"x-amz-copy-source": "box/source"})
        if way != "parts":
            return send("PUT", "box/a", content, condition)
        upload = f"box/a?uploadId={send('POST', 'box/a?uploads').xml.findtext('{*}UploadId')}"
        tag = send("PUT", f"{upload}&partNumber=1", content).headers["ETag"]
        part = f"<Part><PartNumber>1</PartNumber><ETag>{tag}</ETag></Part>"
        return send("POST", upload, f"<CompleteMultipartUpload>{part}</CompleteMultipartUpload>".encode(), condition)

    content = bytes(MIB if way == "large" else 3)
    assert outcome(send("PUT", "box")) == outcome(send("PUT", "box/source", content)) == 200
    stale, current = (send("PUT", "box/a", text).headers["ETag"] for text in (b"old", b"current"))
    for condition in {"if-match": stale}, {"if-none-match": "*"}:
        assert outcome(write(condition)) == "412 PreconditionFailed", condition
    assert send("GET", "box/a").body == b"current"
    assert outcome(write({"if-match": current})) == 200
    assert send("GET", "box/a").body == content
