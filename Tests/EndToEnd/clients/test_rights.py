"""One table with every operation of WebDAV, the Nextcloud dialect and S3: who may use it, and what it answers
when it is sent twice."""

import copy
import re
from pathlib import Path

import pytest

from clients.test_nextcloud import DECLARATIONS, PNG, SHARES, members, ocs, put, term, upload_pieces, url
from harness.cluster import User, cluster
from harness.machine import ROOT, has
from harness.signer import Signer
from harness.waiting import eventually

ROLES = ["owner", "editor", "viewer", "stranger", "read-only", "disabled"]
# The last two roles are the owner with a read-only token and key, and the owner after the account was disabled.
# The requests are sent in this order. `Scene.send` explains their form.
TABLE = """
                                                                              own edi vie str r-o dis twice
dav_options                   OPTIONS {plans}                                 200 200 200 200 200 401 200
dav_root                      PROPFIND /remote.php/dav/                       207 207 207 207 207 401 207
dav_propfind                  PROPFIND {plans}                                207 207 207 404 207 401 207
dav_propfind                  PROPFIND {owner}/Plans                          207 403 403 403 207 401 207
dav_get                       GET {plans}/secret                              200 200 200 404 200 401 200
dav_get                       GET {owner}/Plans/secret                        200 403 403 403 200 401 200
dav_report                    REPORT {plans} favorites                        207 207 207 404 207 401 207
dav_search                    SEARCH /remote.php/dav/ search                  207 207 207 207 207 401 207
dav_preview                   GET /index.php/core/preview?fileId={image}      200 200 200 404 200 401 200
dav_put                       PUT {plans}/new text                            201 201 403 409 403 401 204
dav_put                       PUT {plans}/secret large                        204 204 403 409 403 401 204
dav_put                       PUT {owner}/Plans/secret text                   204 403 403 403 403 401 204
dav_mkcol                     MKCOL {plans}/folder                            201 201 403 409 403 401 405
dav_proppatch                 PROPPATCH {plans}/secret property               207 207 403 404 403 401 207
dav_copy                      COPY {plans}/secret >/dav/taken                 201 201 201 404 403 401 204
dav_copy                      COPY /dav/own >{plans}/copy                     201 201 403 409 403 401 204
dav_copy                      COPY /dav/own >{owner}/intruder                 201 403 403 403 403 401 204
dav_move                      MOVE {plans}/a >{plans}/renamed                 201 201 403 404 403 401 404
dav_move                      MOVE {plans}/b >/dav/stolen                     201 201 403 404 403 401 404
dav_move                      MOVE /dav/own >{plans}/secret                   204 204 403 409 403 401 404
dav_delete                    DELETE {plans}/c                                204 204 403 404 403 401 404
dav_lock                      LOCK {plans}/free lock                          201 201 403 409 403 401 423
dav_unlock                    UNLOCK {plans}/locked                           204 403 403 404 403 401 409
dav_version_list              PROPFIND {versions}                             207 207 403 404 207 401 207
dav_version_get               GET {versions}/{version}                        200 200 403 404 200 401 200
dav_version_restore           MOVE {versions}/{version} >{restore_version}    201 201 403 404 403 401 201
dav_upload_list               PROPFIND {uploads}/1                            207 403 403 403 207 401 207
dav_upload_begin              MKCOL {uploads}/2                               201 403 403 403 403 401 405
dav_upload_put                PUT {uploads}/1/2 text                          201 403 403 403 403 401 201
dav_upload_delete             DELETE {uploads}/1/1                            204 403 403 403 403 401 404
dav_upload_complete           MOVE {uploads}/1/.file >/dav/joined             201 403 403 403 403 401 404
dav_upload_complete           MOVE {own_upload}/.file >{plans}/joined         201 201 403 409 403 401 404
dav_upload_delete             DELETE {uploads}/2                              204 403 403 403 403 401 404
dav_trash_list                PROPFIND {trash}                                207 403 403 403 207 401 207
dav_trash_get                 GET {trash}/{first}                             200 403 403 403 200 401 200
dav_trash_get                 GET {own_trash}/{first}                         200 404 404 404 200 401 200
dav_trash_restore             MOVE {trash}/{first} >{restore}                 201 403 403 403 403 401 404
dav_trash_delete              DELETE {own_trash}/{second}                     204 404 404 404 403 401 404
dav_trash_delete              DELETE {trash}                                  204 403 403 403 403 401 204
ocs_user                      GET {ocs}/cloud/users/{name}                    200 403 403 403 200 401 200
ocs_app_password              GET {ocs}/core/getapppassword                   403 403 403 403 403 401 403
ocs_search_providers          GET {ocs}/search/providers                      200 200 200 200 200 401 200
ocs_search                    GET {ocs}/search/providers/files/search?term=se 200 200 200 200 200 401 200
ocs_direct                    POST {ocs}/apps/dav/api/v1/direct?fileId={id}   200 200 200 404 200 401 200
ocs_sharees                   GET {sharing}/sharees?search=nobody             200 200 200 200 200 401 200
ocs_share_list                GET {sharing}/shares?path={path}                200 200 200 404 200 401 200
ocs_share_create              POST {sharing}/shares share                     200 403 403 404 403 401 200
ocs_share_get                 GET {sharing}/shares/{link}                     200 404 404 404 200 401 200
ocs_share_update              PUT {sharing}/shares/{link} expiry              200 404 404 404 403 401 200
ocs_share_delete              DELETE {sharing}/shares/{link}                  200 404 404 404 403 401 404
s3_list_buckets               GET                                             200 200 200 200 200 403 200
s3_head_bucket                HEAD Plans                                      200 404 404 404 200 403 200
s3_get_bucket_location        GET Plans?location                              200 404 404 404 200 403 200
s3_get_bucket_versioning      GET Plans?versioning                            200 404 404 404 200 403 200
s3_get_bucket_configuration   GET Plans?policy                                404 404 404 404 404 403 404
s3_get_bucket_configuration   GET Plans?cors                                  404 404 404 404 404 403 404
s3_put_bucket_versioning      PUT Plans?versioning versioning                 200 404 404 404 403 403 200
s3_list_object_versions       GET Plans?versions                              200 404 404 404 200 403 200
s3_get_object_attributes      GET Plans/secret?attributes                     200 404 404 404 200 403 200
s3_list_objects               GET Plans?list-type=2                           200 404 404 404 200 403 200
s3_get_object                 GET Plans/secret                                200 404 404 404 200 403 200
s3_get_object                 GET Shared%20with%20me/Plans/secret             404 404 404 404 404 403 404
s3_get_object_tagging         GET Plans/secret?tagging                        200 404 404 404 200 403 200
s3_get_acl                    GET Plans/secret?acl                            200 404 404 404 200 403 200
s3_put_acl                    PUT Plans/secret?acl                            200 404 404 404 403 403 200
s3_put_object                 PUT Plans/x/y text                              200 404 404 404 403 403 200
s3_put_object                 PUT Plans/secret large                          200 404 404 404 403 403 200
s3_copy_object                PUT mine/copy <Plans/secret                     200 404 404 404 403 403 200
s3_delete_object              DELETE Plans/d                                  204 404 404 404 403 403 204
s3_delete_objects             POST Plans?delete keys                          200 404 404 404 403 403 200
s3_create_multipart_upload    POST Plans/other?uploads                        200 404 404 404 403 403 200
s3_list_multipart_uploads     GET Plans?uploads                               200 404 404 404 200 403 200
s3_list_parts                 GET {multipart}                                 200 404 404 404 200 403 200
s3_upload_part                PUT {multipart}&partNumber=2 text               200 404 404 404 403 403 200
s3_upload_part_copy           PUT {multipart}&partNumber=3 <Plans/secret      200 404 404 404 403 403 200
s3_complete_multipart_upload  POST {multipart} parts                          200 404 404 404 403 403 200
s3_abort_multipart_upload     DELETE {abandoned}                              204 404 404 404 403 403 404
s3_delete_bucket              DELETE empty                                    204 404 404 404 403 403 404
s3_create_bucket              PUT new                                         200 200 200 200 403 403 200
"""
ROWS = [(words[0], words[1:-7], list(map(int, words[-7:]))) for words in map(str.split, TABLE.splitlines()[2:])]
if not (has("vipsthumbnail") and has("bwrap")):
    ROWS = [row for row in ROWS if row[0] != "dav_preview"]
# `test_rules` has the rows of `dav_direct`.
ANONYMOUS = {"dav_direct", "dav_link", "dav_status", "dav_login", "dav_login_poll", "ocs_capabilities"}
BODIES = {
    "text": "text",
    "large": "large" * 20_000,
    "favorites": f"""<oc:filter-files {DECLARATIONS}><d:prop><d:getetag/></d:prop>
        <oc:filter-rules><oc:favorite>1</oc:favorite></oc:filter-rules></oc:filter-files>""",
    "search": f"""<d:searchrequest {DECLARATIONS}><d:basicsearch><d:select><d:prop><d:getetag/></d:prop></d:select>
        <d:from><d:scope><d:href>/files/{{user}}</d:href><d:depth>infinity</d:depth></d:scope></d:from>
        <d:where>{term("eq", "oc:fileid", "{id}")}</d:where></d:basicsearch></d:searchrequest>""",
    "property": '<propertyupdate xmlns="DAV:"><set><prop><a xmlns="urn:x">1</a></prop></set></propertyupdate>',
    "lock": '<lockinfo xmlns="DAV:"><lockscope><exclusive/></lockscope><locktype><write/></locktype></lockinfo>',
    "share": "path={path}/secret&shareType=0&shareWith=anna&permissions=1",
    "expiry": "expireDate=2099-01-31",
    "versioning": "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>",
    "keys": "<Delete><Object><Key>e</Key></Object></Delete>",
    "parts": "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>{part}</ETag></Part></CompleteMultipartUpload>",
}


class Scene:
    """The owner's folder `Plans`, with everything that the table's requests need, and a user who sends them."""

    def __init__(self, owner, other, role):
        self.owner, is_other = owner, role in ("editor", "viewer", "stranger")
        self.user = user = other if is_other else copy.copy(owner)
        path = "/Shared%20with%20me/Plans" if is_other else "/Plans"
        self.values = self.fill_drive() | {
            "path": path, "plans": f"/dav{path}", "name": owner.name, "user": user.name, "ocs": "/ocs/v2.php",
            "sharing": "/ocs/v2.php/apps/files_sharing/api/v1", "owner": url(owner, "files").rstrip("/"),
            "uploads": url(owner, "uploads").rstrip("/"), "own_upload": url(user, "uploads", "own"),
            "trash": url(owner, "trashbin", "trash"), "own_trash": url(user, "trashbin", "trash"),
            "restore": url(owner, "trashbin", "restore/x"), "restore_version": url(user, "versions", "restore/x")}
        self.values["versions"] = url(user, "versions", f"versions/{self.values['id']}")
        put(user, "own")
        user.create_folder("mine")
        upload_pieces(user, "own", {"1": b"piece"})
        if is_other:
            # The stranger has access to another folder of the same drive.
            folder, permission = ("/Other", "editor") if role == "stranger" else ("/Plans", role)
            owner.cairn("share", folder, "--with", user.name, "--permission", permission)
            eventually(lambda: user.api("GET", "shared-with-me")["items"])
        wish = {"name": "Table", "is_read_only": role == "read-only"}
        user.app_password = user.api("POST", "me/tokens", wish)["token"]
        key = user.api("POST", "me/access-keys", wish | {"name": "Key"})
        user.access_key = key["access_key_id"], key["secret_access_key"]

    def fill_drive(self):
        owner, s3 = self.owner, self.owner.s3()
        owner.put_many(owner.create_folder("Plans"), dict.fromkeys(["a", "b", "c", "d", "e", "first", "second"], b"x"))
        owner.create_folder("Other"), owner.create_folder("empty")
        [file] = {put(owner, "Plans/secret", content) for content in (b"old secret", b"secret")}
        owner.dav("DELETE", "Plans/first"), owner.dav("DELETE", "Plans/second")
        first, second = sorted(members(owner, url(owner, "trashbin", "trash")))
        upload_pieces(owner, "1", {"1": b"secret"})
        multipart, abandoned = (s3.create_multipart_upload(Bucket="Plans", Key="parts")["UploadId"] for _ in range(2))
        return {
            "id": file, "version": list(members(owner, url(owner, "versions", f"versions/{file}")))[-1],
            "image": put(owner, "Plans/image.png", PNG), "first": first, "second": second,
            "token": owner.dav("LOCK", "Plans/locked", BODIES["lock"]).headers["Lock-Token"],
            "link": ocs(owner, "POST", SHARES, path="/Plans/secret", shareType=3)["id"],
            "multipart": f"Plans/parts?uploadId={multipart}", "abandoned": f"Plans/parts?uploadId={abandoned}",
            "part": s3.upload_part(Bucket="Plans", Key="parts", UploadId=multipart, PartNumber=1, Body=b"secret")["ETag"]}

    def send(self, operation, method, target="", extra="", node=1):
        """`extra` is the name of a body, `>` and a destination, or `<` and the source of a copy."""
        target, body = target.format(**self.values), BODIES.get(extra, "").format(**self.values).encode()
        if operation.startswith("s3_"):
            headers = {"x-amz-copy-source": extra[1:]} if extra.startswith("<") else {}
            headers |= {"x-amz-acl": "private"} if operation == "s3_put_acl" else {}
            headers |= {"x-amz-object-attributes": "ETag"} if operation == "s3_get_object_attributes" else {}
            return Signer(self.user, node=node).request(method, target, body, headers)
        headers = {"OCS-APIRequest": "true"} if operation.startswith("ocs_") else {}
        headers |= {"Destination": extra[1:].format(**self.values)} if extra.startswith(">") else {}
        headers |= {"Lock-Token": self.values["token"]} if method == "UNLOCK" else {}
        return self.user.request(method, target, body, headers, node)

    def state(self):
        """What the REST API shows of the owner's files, trash and shares."""
        owner = self.owner
        return {
            "files": dict(owner.walk("root")), "contents": owner.stored(),
            "trash": [item["id"] for item in owner.api("GET", "trash")["items"]],
            "shares": [share["share_id"] for item in owner.api("GET", "shared-by-me")["items"] for share in item["shares"]]}

    def details(self):
        """What changes with a version, a property, a lock or a part."""
        owner, query = self.owner, '<propfind xmlns="DAV:"><prop><getetag/><a xmlns="urn:x"/><lockdiscovery/></prop></propfind>'
        listing = re.sub(rb"Second-\d+", b"", owner.dav("PROPFIND", "Plans", query).body)
        return listing, owner.api("GET", "me")["quota"]


def test_the_table_has_every_operation():
    sources = "".join(path.read_text() for part in ("DAV", "S3") for path in Path(ROOT, "Sources/Protocols", part).rglob("*.swift"))
    assert set(re.findall(r'"((?:dav|ocs|s3)_[a-z_]+)"', sources)) == set(re.findall(r"(?m)^\w+", TABLE)) | ANONYMOUS


@pytest.mark.parametrize("role", ROLES)
def test_each_role_may_do_what_the_table_says(anna, ben, role):
    scene = Scene(anna, ben, role)
    before = scene.state(), scene.details()
    if role == "disabled":
        # Each node has the credentials in its cache.
        for node in 1, 2, 3:
            assert scene.send("dav_get", "GET", "{plans}/secret", node=node).status == 200
            assert scene.send("s3_get_object", "GET", "Plans/secret", node=node).status == 200
        cluster.admin("user", "disable", anna.name)
    wrong = []
    for number, (operation, request, statuses) in enumerate(ROWS):
        reply = scene.send(operation, *request, node=1 + number % 3)
        if reply.status != statuses[ROLES.index(role)]:
            wrong.append(f"{' '.join(request)}: {reply.status} {reply.body[-200:]}")
        if role in ("stranger", "disabled") and reply.status < 300:
            assert b"secret" not in reply.body and b"Plans" not in reply.body, request
    assert not wrong, "\n".join(wrong)
    if role == "disabled":
        cluster.admin("user", "enable", anna.name)
        User.__init__(anna, anna.name)
        anna.app_password = anna.api("POST", "me/tokens", {"name": "Again"})["token"]
    if role not in ("owner", "editor"):
        assert (scene.state(), scene.details()) == before


def test_a_request_that_is_sent_again_to_another_node_changes_nothing_more(anna):
    scene, wrong = Scene(anna, None, "owner"), []
    for operation, request, statuses in ROWS:
        assert scene.send(operation, *request, node=1).status == statuses[0], request
        is_write = request[0] not in ("GET", "HEAD", "OPTIONS", "PROPFIND", "REPORT", "SEARCH")
        once = is_write and scene.state()
        reply = scene.send(operation, *request, node=2)
        if reply.status != statuses[-1]:
            wrong.append(f"{' '.join(request)}: {reply.status} {reply.body[-200:]}")
        assert not is_write or scene.state() == once, request
    assert not wrong, "\n".join(wrong)
