"""Every rule holds in every protocol: two tables cross the rules with all ways to read and to write content.

A cell is the status of the row's request under the column's rule. An error inside a successful reply counts as its
status. `out` is a success that leaves the file out, and `-` means that the rule can't apply. The column `ok` has no
rule, which proves that the requests are well-formed. `link` does that for `policy`: a guest sends the request, with a
link or a presigned URL.
"""

import copy
import hashlib
import io
import json
import re
import secrets
import socketserver
import threading
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing
from datetime import datetime, timezone
from string import Template

import pytest
import websocket
from botocore.auth import S3SigV4QueryAuth
from botocore.awsrequest import AWSRequest
from botocore.credentials import Credentials

from clients import test_rights
from clients.test_nextcloud import members, ocs, put, upload_pieces, url
from harness.accounts import Account, Reply
from harness.cluster import TLS, Cluster
from harness.documents import pdf
from harness.machine import FOLDER, ROOT, has
from harness.office import office_editor
from harness.signer import Signer
from harness.waiting import SECONDS_MAX, eventually

pytestmark = pytest.mark.smoke

# `virus` is first, because a scan begins with the files of all earlier rules. An auditor may download an infected file.
# `Scene.impose` has the rules, `Cell` has the values after `$`, and `Cell.send` explains the form of a request.
READS = """
                                                                           virus ok  stranger denied factor link policy audit
downloadFile                 GET files/$file/download                      403   200 404      404    403    200  404    yes
downloadFile                 GET files/$file/download?version=$old         403   200 404      404    403    200  404    yes
downloadFile                 GET $signed_file                              403   200 -        404    403    200  404    yes
listFileChunks               GET files/$file/chunks                        403   200 404      404    403    200  404    -
downloadChunk                GET files/$file/chunks/0                      403   200 404      404    403    200  404    yes
downloadChunk                GET $signed_chunk                             403   200 -        404    403    200  404    yes
fetchFiles                   POST files/fetch ranges                       403   200 404      404    403    403  -      yes
downloadZip                  GET files/zip?ids=$file                       out   200 404      404    403    200  404    yes
downloadZip                  GET files/zip?ids=$folder                     out   200 404      404    403    200  404    yes
downloadTakeout              GET takeout                                   out   200 out      -      403    -    -      yes
downloadHeldVersion          GET holds/$case/files/$file/versions/1        -     200 403      403    403    403  -      yes
getThumbnail                 GET files/$file/thumbnail?size=large          403   200 404      404    403    200  404    yes
countDocumentPages           GET files/$file/pages                         403   200 404      404    403    200  404    -
getDocumentPage              GET files/$file/pages/1                       403   200 404      404    403    200  404    yes
getDocumentPageText          GET files/$file/pages/1/text                  403   200 404      404    403    200  404    yes
listDocumentPageTexts        GET files/$file/pages/texts                   403   200 404      404    403    200  404    yes
getEditableText              GET files/$file/editing/text                  403   200 404      404    403    403  -      yes
openEditing                  WATCH files/$file/editing?$typed              403   101 404      404    403    403  -      yes
copyItem                     POST files/$file/copy home                    403   201 404      404    403    -    -      yes
copyItem                     POST files/$folder/copy home                  403   201 404      404    403    -    -      yes
updateItem                   PATCH files/$file home                        403   200 404      404    403    -    -      yes
commitChanges                POST sync/commit source                       403   200 400      410    403    403  -      -
search                       GET search?q=$word                            out   200 out      out    403    -    -      -
dav_get                      GET $dav/$name                                403   200 404      404    403    -    -      yes
dav_get                      GET $nextcloud/$name                          403   200 404      404    403    -    -      yes
dav_preview                  GET /index.php/core/preview.png?$preview      403   200 404      404    403    -    -      yes
dav_version_get              GET $version                                  403   200 404      404    403    -    -      yes
dav_trash_get                GET $trashed                                  403   200 403      -      403    -    -      yes
dav_copy                     COPY $dav/$name >/dav/$name                   403   201 404      404    403    -    -      yes
dav_move                     MOVE $dav/$name >/dav/$name                   403   201 404      404    403    -    -      yes
dav_direct                   GET $direct                                   403   200 -        404    403    -    -      yes
wopi_get_file                GET $wopi                                     401   200 -        401    401    200  401    yes
s3_get_object                GET $s3/$name?versionId=$version_id           403   200 404      404    403    200  403    yes
s3_get_object                GET $s3/$name                                 403   200 404      404    403    200  403    yes
s3_copy_object               PUT own/$name <$s3/$name                      403   200 404      404    403    200  403    yes
s3_upload_part_copy          PUT $own_parts&partNumber=1 <$s3/$name        403   200 404      404    403    200  403    yes
"""
# A lock stops an upload at its completion, and the quota before that. A rewind works on a full drive.
# The open uploads of a former editor are refused at once, and deleted a moment later.
WRITES = """
                                                                           ok  viewer read-only factor link policy lock quota
uploadFile                   PUT folders/$folder/files/new text            201 403    403       403    201  404    423  403
uploadVersion                PUT files/$file/content text                  201 403    403       403    201  404    423  403
uploadFromForm               POST files/upload form                        201 403    403       403    201  404    423  403
uploadBatch                  POST files/batch batch                        200 403    403       403    200  404    423  403
startUpload                  POST files/upload/init start                  200 403    403       403    200  404    -    403
declareChunks                PUT files/upload/$paged/pages/1 page          200 40[34] 403       403    200  404    -    403
uploadChunk                  PUT files/upload/$upload/chunks/$hash text    204 40[34] 403       403    204  404    -    403
uploadChunk                  PUT $signed_upload text                       204 40[34] -         403    204  404    -    403
uploadChunks                 PUT files/upload/$upload/$chunks text         204 40[34] 403       403    204  404    -    403
completeUpload               POST files/upload/complete complete           201 40[34] 403       403    201  404    423  -
startCommitUpload            POST sync/uploads sync                        200 403    403       403    403  -      -    403
commitChanges                POST sync/commit commit                       200 403    403       403    403  -      423  403
openEditing                  EDIT files/$file/editing?$editing             101 403    403       403    403  -      423  403
createFolder                 POST folders new                              201 403    403       403    201  404    423  403
copyItem                     POST files/$own/copy new                      201 403    403       403    -    -      423  403
updateItem                   PATCH files/$own new                          200 403    403       403    -    -      423  403
updateItem                   PATCH files/$file new                         200 403    403       403    200  404    423  -
restoreVersion               POST files/$file/versions/$old/restore        200 403    403       403    200  404    423  403
deleteVersion                DELETE files/$file/versions/$old              204 403    403       403    403  -      -    -
deleteItem                   DELETE files/$file                            204 403    403       403    204  404    423  -
restoreItem                  POST files/$deleted/restore                   200 404    403       403    403  -      423  -
rewindFolder                 POST folders/$folder/rewind rewind            202 403    403       403    403  -      out  -
confirmRewind                POST folders/$folder/rewind/$plan/confirm     200 403    403       403    403  -      out  -
dav_put                      PUT $dav/$name text                           204 403    403       403    -    -      423  507
dav_put                      PUT $nextcloud/new text                       201 403    403       403    -    -      423  507
dav_upload_put               PUT $pieces/2 text                            201 -      403       403    -    -      -    507
dav_upload_complete          MOVE $pieces/.file >$nextcloud/$name          204 403    403       403    -    -      423  507
dav_mkcol                    MKCOL $dav/new                                201 403    403       403    -    -      423  507
dav_lock                     LOCK $dav/new lock                            201 403    403       403    -    -      423  507
dav_proppatch                PROPPATCH $dav/$name property                 207 403    403       403    -    -      423  507
dav_copy                     COPY /dav/$own_path >$dav/$name               204 403    403       403    -    -      423  507
dav_move                     MOVE /dav/$own_path >$dav/$name               204 403    403       403    -    -      423  507
dav_move                     MOVE $dav/$name >$dav/new                     201 403    403       403    -    -      423  -
dav_delete                   DELETE $dav/$name                             204 403    403       403    -    -      423  -
dav_version_restore          MOVE $version >$restore_version               201 403    403       403    -    -      423  507
dav_trash_restore            MOVE $trashed >$restore                       201 -      403       403    -    -      423  -
dav_trash_delete             DELETE $trashed                               204 -      403       403    -    -      -    -
wopi_put_file                POST $locked_wopi text                        200 401    -         401    200  401    -    413
s3_delete_object             DELETE $s3/$name?versionId=$version_id        204 403    403       403    204  403    -    -
s3_put_object                PUT $s3/$name text                            200 403    403       403    200  403    409  403
s3_copy_object               PUT $s3/$name <$own_path                      200 403    403       403    200  403    409  403
s3_create_multipart_upload   POST $s3/$name?uploads                        200 403    403       403    200  403    409  403
s3_upload_part               PUT $parts&partNumber=1 text                  200 40[34] 403       403    200  403    -    403
s3_upload_part_copy          PUT $parts&partNumber=1 <$own_path            200 40[34] 403       403    200  403    -    403
s3_complete_multipart_upload POST $parts parts                             200 40[34] 403       403    200  403    409  403
s3_delete_object             DELETE $s3/$name                              204 403    403       403    204  403    409  -
s3_delete_objects            POST $bucket?delete keys                      200 403    403       403    403  -      409  -
s3_create_bucket             PUT $label                                    200 -      403       403    200  -      409  403
s3_delete_bucket             DELETE $empty                                 204 -      403       403    204  -      409  -
emptyTeamTrash               DELETE teams/$team/trash                      204 403    403       403    -    -      -    -
emptyTrash                   DELETE trash                                  204 -      403       403    -    -      -    -
"""
# These operations neither read nor write content: all below some paths of the REST API, and the named ones.
OTHER_PATHS = "admin", "command-line", "devices", "links", "login", "me", "notifications", "shares"
OTHERS = """
    requestAccess listActivity listAuditTrail openEvents findItem checkHash getItem listItemActivity listComments
    addComment editComment deleteComment breakLocks suggestTags listVersions updateVersion warmFile listFolder
    getRewindHistory getRewind cancelRewind listRewindItems listGateways listHolds addHold listHeldRecords releaseHold
    logOut getOpenAPIDocument getPolicies listRecent listOwnRecords listSharedByMe listSharedWithMe updateIncomingShare
    listStarred getStorageAdvice listChanges waitForChanges getSubtree cancelCommitUploads listTeams createTeam getTeam
    updateTeam deleteTeam listTeamAuditTrail appointManager updateTeamPolicy restoreTeam listTeamShares listTeamTrash
    listTrash listSharedTrash listUploads cancelUpload findRecipients listDeletedFiles watchFolders
    listFolders listPhotos getMovedItem streamChanges getSearchLanguage setSearchLanguage
    getOfficeFormats openOffice wopi_check_file_info wopi_get_lock wopi_change_lock
    dav_options dav_root dav_propfind dav_report dav_search dav_unlock dav_version_list dav_trash_list dav_upload_list
    dav_upload_begin dav_upload_delete ocs_user ocs_app_password ocs_search_providers ocs_search ocs_sharees ocs_direct
    ocs_share_list ocs_share_create ocs_share_get ocs_share_update ocs_share_delete
    s3_list_buckets s3_head_bucket s3_get_bucket_location s3_get_bucket_versioning s3_put_bucket_versioning
    s3_get_bucket_configuration s3_list_object_versions s3_get_object_attributes
    s3_list_objects s3_get_object_tagging s3_get_acl s3_put_acl s3_list_multipart_uploads
    s3_list_parts s3_abort_multipart_upload""".split()
# This one does, but only a copy of over 1,000 items reaches it, which would take a second for each cell.
TOO_SLOW = "continueTransfer"
# The team's manager sends these, and an editor all others.
PRIVILEGED = "downloadTakeout", "downloadHeldVersion", "deleteVersion", "rewindFolder", "confirmRewind", "emptyTeamTrash"
RENDERED = "getThumbnail", "countDocumentPages", "getDocumentPage", "getDocumentPageText", "listDocumentPageTexts", "dav_preview"
BY_NUMBER = re.compile(r"\$(version|direct)$")
INNER_ERROR = re.compile(rb'"status": ?([45]\d\d)|HTTP/1.1 ([45]\d\d)|<Code>(\w+)|"code": ?"(\w+)')
STATUSES = {"forbidden": 403, "read_only_token": 403, "quota_exceeded": 403, "locked": 423, "AccessDenied": 403,
            "OperationAborted": 409}
COMMIT = ('{"folder": "$folder", "cursor": "$cursor", "changes": [{"action": "create", "parent": "$folder", '
          '"name": "new", "type": "file", "mode": "644", "modified_at": "2020-01-01", ')
BODIES = {
    "text": "$text",
    "ranges": '{"ranges": [{"id": "$file", "version": 1, "size": 100}]}',
    "home": '{"parent_folder_id": "root"}',
    "new": '{"parent_folder_id": "$folder", "name": "new"}',
    "form": '--b\r\nContent-Disposition: form-data; name="parent_folder_id"\r\n\r\n$folder\r\n'
            '--b\r\nContent-Disposition: form-data; name="file"; filename="new"\r\n\r\n$text\r\n--b--\r\n',
    "batch": '{"parent_folder_id": "$folder", "name": "new", "size": $size}\n$text',
    "start": '{"parent_folder_id": "$folder", "name": "new", "size": $size, "chunk_hashes": ["$hash"]}',
    "page": '{"chunk_hashes": ["$hash"], "chunk_sizes": [$size]}',
    "complete": '{"upload_id": "$uploaded"}',
    "sync": '{"folder": "$folder", "size": $size, "digest": "$hash", "chunk_hashes": ["$hash"], "chunk_sizes": [$size]}',
    "commit": COMMIT + '"size": $size}]}\n$text',
    "source": COMMIT + '"source_id": "$file", "source_version": 1}]}\n',
    "rewind": '{"to": "$past"}',
    "keys": "<Delete><Object><Key>$key/$name</Key></Object></Delete>",
    "parts": "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>$part</ETag></Part></CompleteMultipartUpload>",
    "lock": test_rights.BODIES["lock"], "property": test_rights.BODIES["property"],
}


def columns(table):
    """Maps each rule to the operation, the request and the expected outcome of the rows to which it applies."""
    rules, *rows = map(str.split, table.strip().splitlines())
    return {rule: [(row[0], row[1:-len(rules)], row[index]) for row in rows if row[index] != "-"]
            for index, rule in enumerate(rules, -len(rules))}


def local(address):
    return re.sub("^https://[^/]+", "", address)


class Scanner(socketserver.StreamRequestHandler):
    """A clamd for which the files of the rule `virus` are infected."""

    def handle(self):
        if self.rfile.read(6) == b"zPING\0":
            return self.wfile.write(b"PONG\0")
        self.rfile.read(len(b"zINSTREAM\0") - 6)
        content = b"".join(iter(lambda: self.rfile.read(int.from_bytes(self.rfile.read(4))), b""))
        self.wfile.write(b"stream: Sample FOUND\0" if b"secret-virus" in content else b"stream: OK\0")


@pytest.fixture(scope="module")
def site():
    """A cluster of its own, because the scan would read the files of all earlier tests."""
    clamd = str(FOLDER / "rules.socket")
    with socketserver.ThreadingUnixStreamServer(clamd, Scanner) as scanner, Cluster(FOLDER / "rules", CAIRN_CLAMD=clamd) as site:
        threading.Thread(target=scanner.serve_forever, args=[0.05], daemon=True).start()
        site.run("up", 1)
        with ThreadPoolExecutor() as threads:
            site.manager, site.editor, site.stranger = threads.map(lambda _: Account(site.folder, **site.variables), range(3))
        site.admin("user", "set", site.manager.name, "--administrator", "--auditor")
        site.read_only = {}
        for user in site.manager, site.editor, site.stranger:
            user.create_folder("own")
            assert user.access_key
            site.read_only[user] = limited = copy.copy(user)
            limited.app_password = user.api("POST", "me/tokens", {"name": "Reader", "is_read_only": True})["token"]
            key = user.api("POST", "me/access-keys", {"name": "Reader", "is_read_only": True})
            limited.access_key = key["access_key_id"], key["secret_access_key"]
        with office_editor(site):
            yield site
        scanner.shutdown()


class Scene(ExitStack):
    """A new team drive, in which one rule is tested."""

    def __init__(self, site, rule):
        super().__init__()
        self.site, self.rule, self.manager = site, rule, site.manager
        team = self.manager.api("POST", "teams", {"name": f"t{secrets.token_hex(4)}", "manager": self.manager.name})
        self.team, self.root = team["name"], team["root_folder_id"]
        self.top = self.manager.create_folder("top", self.root)
        self.share(self.root, "write")
        for user in self.manager, site.editor:
            eventually(lambda: self.team in [found["name"] for found in user.api("GET", "teams")["items"]])
        self.link = rule in ("link", "policy") and self.manager.api(
            "POST", "shares/public", {"resource_id": self.top, "permission": "write"})["short_code"]

    def share(self, folder, permission):
        share = {"resource_id": folder, "share_with": [self.site.editor.name], "permission": permission}
        self.manager.api("POST", "shares", share)

    def set(self, name, value):
        self.site.admin("settings", "set", name, value)
        self.callback(self.site.admin, "settings", "reset", name)

    def limit(self, user, quota):
        """Waits for the gateway, which caches the quota with each credential."""
        self.site.admin("user", "set", user.name, "--quota", quota)
        eventually(lambda: all((reply.status < 300) == (quota > 1) for reply in [
            user.dav("PUT", "own/probe", secrets.token_bytes()),
            Signer(user).request("PUT", "own/probe", secrets.token_bytes())]), pause_max=0.1)

    def impose(self, cells):
        """The rule begins after the requests were prepared, so that it meets open uploads and URLs that were signed."""
        manager, editor = self.manager, self.site.editor
        match self.rule:
            case "denied":
                self.share(self.top, "none")
            case "viewer":
                self.share(self.root, "read")
            case "factor":
                self.set("account.require-two-factor", "true")
            case "policy":
                manager.api("PATCH", f"teams/{self.team}/policies", {"links.allowed": False})
            case "audit":
                self.set("audit.reads", "true")
            case "virus":
                self.set("scan.mode", "flag")
                eventually(lambda: {cell.name for cell in cells} <= {
                    row["name"] for row in json.loads(self.site.admin("quarantine", "list", "--limit", 1000, "--json"))})
            case "lock":
                for user, path in (manager, f"Shared with me/{self.team}/top"), (editor, ""):
                    assert user.dav("LOCK", path, BODIES["lock"], {"Depth": "infinity"}).status == 200
                self.callback(editor.api, "DELETE", "files/root/locks")
            case "quota":
                manager.api("PATCH", f"teams/{self.team}", {"quota": 1})
                self.limit(editor, 1)
                self.callback(self.limit, editor, 10**9)

    def state(self):
        return self.manager.api("GET", f"sync/tree?folder={self.top}")["items"]

    def audited(self, cells):
        """Downloads one more file. The earlier entries of its drive are stored when its own entry is."""
        marks = {user.put(folder, "mark", b"x"): user for user, folder in [
            (self.manager, self.top), (self.manager, "root"), (self.site.editor, "root")]}
        for file, user in marks.items():
            user.api("GET", f"files/{file}/download")

        def downloads():
            entries = json.loads(self.site.admin("audit", "list", "--json", "--limit", 1000))
            found = [(entry["user_name"], entry["name"]) for entry in entries if entry["action"] == "downloaded"]
            return [name for _, name in found].count("mark") == len(marks) and found

        found = eventually(downloads)
        return ["yes" if (cell.user.name, cell.name) in found else "no" for cell in cells]


class Cell:
    """A request with a folder and a file of its own. Each `$value` is made when the request first names it."""

    def __init__(self, scene, operation, request, expected):
        self.scene, self.operation, self.request, self.expected = scene, operation, request, expected
        site, self.team, self.label = scene.site, scene.team, f"{scene.rule}-{secrets.token_hex(4)}"
        self.user = user = site.manager if operation in PRIVILEGED or request[0] == "DELETE" and "versionId" in request[1] else site.editor
        self.sender = {"stranger": site.stranger, "denied": site.editor, "viewer": site.editor,
                       "read-only": site.read_only[user]}.get(scene.rule, user)
        self.secret, self.text = f"secret-{self.label}", secrets.token_hex(50)
        self.size, self.hash = len(self.text), hashlib.sha256(self.text.encode()).hexdigest()
        self.name, content, kind = f"{self.label}.txt", self.secret.encode(), "text/plain"
        if operation in RENDERED:
            self.name, content, kind = f"{self.label}.pdf", pdf(self.secret) + b"%" + content, "application/pdf"
        is_personal = operation == "downloadTakeout" or "$trashed" in request
        self.folder = user.create_folder(self.label, "root" if is_personal else scene.top)
        self.file = user.put(self.folder, self.name, content, kind)
        self.bucket, self.key, self.chunks = f"team--{self.team}", f"top/{self.label}", "pages/0/chunks?first=0&count=1"
        self.s3, path = f"{self.bucket}/{self.key}", f"Shared%20with%20me/{self.team}/{self.key}"
        self.dav, self.nextcloud = f"/dav/{path}", url(self.sender, "files") + path
        self.restore, self.restore_version = url(user, "trashbin", "restore/x"), url(user, "versions", "restore/x")
        self.preview, self.values = f"file={path}/{self.name}&x=1024&y=1024", {}
        self.method, self.target, self.extra = map(self.fill, (*request, "")[:3])
        self.body = self.fill(BODIES.get(self.extra, "")).encode()

    def fill(self, text):
        return Template(text).substitute(self)

    def __getitem__(self, name):
        if name not in self.values:
            value = getattr(self, name)
            self.values[name] = value() if callable(value) else value
        return self.values[name]

    def api(self, method, path, body=None):
        """Prepares a request, as a guest if a guest will send it."""
        reply = self.rest(None if self.scene.link else self.user, method, path, body)
        assert reply.status < 400, reply
        return json.loads(reply.body) if reply.body and reply.status < 300 else reply.headers

    def rest(self, user, method, path, body=None):
        token = user and (user.token if path.startswith("holds/") else user.app_password)  # Auditors need a session.
        headers = {"Authorization": f"Bearer {token}"} if user else {}
        path += "" if user else f"{'&' if '?' in path else '?'}link={self.scene.link}"
        headers |= {"Idempotency-Key": self.label} if path.startswith("sync/commit") else {}
        headers |= {"Content-Type": "multipart/form-data; boundary=b"} if body and body[:3] == b"--b" else {}
        if method in ("WATCH", "EDIT"):
            return self.edit(method, path, headers)
        return self.user.request(method, f"/api/v1/{path}", body, headers, signs_in=False)

    def edit(self, method, path, headers):
        try:
            socket = websocket.create_connection(
                f"wss://127.0.0.1:{self.user.port + 10}/api/v1/{path}", header=headers, sslopt={"context": TLS},
                suppress_origin=True, timeout=SECONDS_MAX)
        except websocket.WebSocketBadStatusException as error:
            return Reply(error.status_code, {}, b"")
        with closing(socket.sock):
            if method == "EDIT":
                socket.send(json.dumps({"type": "edit", "revision": self["revision"], "counter": 1, "steps": [self.secret]}))
            while not ((message := json.loads(socket.recv())).get("code") or message["edits"]):
                pass
        return Reply(101, {}, json.dumps(message).encode())

    def old(self):
        self.user.put(self.folder, self.name, b"newer")
        return 1

    def own(self):
        return self.user.put(self.user.api("GET", "files?path=/own")["file_id"], self.label, self.text)

    def own_path(self):
        return self["own"] and f"own/{self.label}"

    def empty(self):
        return self.user.create_folder(self.label) and self.label

    def deleted(self):
        self.user.api("DELETE", f"files/{self.file}")
        return self.file

    def trashed(self):
        trash = self["deleted"] and url(self.user, "trashbin", "trash")
        return next(f"{trash}/{name}" for name, found in members(self.user, trash).items() if self.name in str(found))

    def version(self):
        path = "versions/" + put(self.user, f"Shared with me/{self.team}/{self.key}/{self.name}", b"newer")
        return url(self.sender, "versions", f"{path}/{list(members(self.user, url(self.user, 'versions', path)))[-1]}")

    def version_id(self):
        found = Signer(self.user).request("HEAD", f"{self.s3}/{self.name}").headers["x-amz-version-id"]
        return self["old"] and found

    def direct(self):
        return local(ocs(self.user, "POST", "apps/dav/api/v1/direct", fileId=self.file.split("-")[1])["url"])

    def wopi(self):
        return f"/wopi/files/{self.file}/contents?access_token={self.api('POST', f'files/{self.file}/office')['access_token']}"

    def locked_wopi(self):
        headers = {"X-WOPI-Override": "LOCK", "X-WOPI-Lock": "lock"}
        assert self.user.request("POST", self["wopi"].replace("/contents", ""), None, headers, signs_in=False).status == 200
        return self["wopi"]

    def case(self):
        self.user.api("POST", "holds", {"case": self.label, "name": f"team:{self.team}"})
        return self.label

    def signed_file(self):
        return self.api("GET", f"files/{self.file}/download?redirect=true")["Location"]

    def signed_chunk(self):
        return self.api("GET", f"files/{self.file}/chunks")["items"][0]["url"]

    def begun(self):
        return self.api("POST", "files/upload/init", self.fill(BODIES["start"]))

    def signed_upload(self):
        return self["begun"]["upload_urls"][0]

    def upload(self):
        return self["begun"]["upload_id"]

    def uploaded(self):
        self.api("PUT", f"files/upload/{self['upload']}/chunks/{self.hash}", self.text)
        return self["upload"]

    def paged(self):
        first = {"chunk_hashes": [self.hash] * 1024, "chunk_sizes": [self.size] * 1024, "has_more": True}
        upload = self.api("POST", "files/upload/init", json.dumps(
            {"parent_folder_id": self.folder, "name": "new", "size": 1025 * self.size} | first))["upload_id"]
        self.api("PUT", f"files/upload/{upload}/chunks/{self.hash}", self.text)
        return upload

    def word(self):
        word = self.label[-8:]
        eventually(lambda: self.secret in str(self.user.api("GET", f"search?q={word}")))
        return word

    def cursor(self):
        return self.user.api("GET", f"sync/tree?folder={self.folder}")["cursor"]

    def revision(self):
        return self.scene.manager.api("GET", f"files/{self.file}/editing/text")["revision"]

    def editing(self):
        return f"revision={self['revision']}&client={secrets.token_hex(8)}"

    def typed(self):
        self.rest(self.scene.manager, "EDIT", f"files/{self.file}/editing?{self.editing()}")
        return self.editing()

    def past(self):
        time.sleep(0.1)
        moment = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        time.sleep(0.1)
        return self["old"] and moment

    def plan(self):
        rewind = self.user.api("POST", f"folders/{self.folder}/rewind", {"to": self["past"], "dry_run": True})["rewind_id"]
        eventually(lambda: self.user.api("GET", f"folders/{self.folder}/rewind/{rewind}")["state"] == "ready")
        return rewind

    def pieces(self):
        upload_pieces(self.user, self.label, {"1": self.text})
        return url(self.user, "uploads", self.label)

    def parts(self, key=None):
        key = key or f"{self.s3}/{self.name}"
        return f"{key}?uploadId={Signer(self.user).request('POST', f'{key}?uploads').xml.findtext('{*}UploadId')}"

    def own_parts(self):
        return self.parts(f"own/{self.name}")

    def part(self):
        return Signer(self.user).request("PUT", f"{self['parts']}&partNumber=1", self.text.encode()).headers["ETag"]

    def send(self):
        """A request is a method, a target, and the name of a body, `>` and a destination, or `<` and a copy's source."""
        user, method, target, body = self.sender, self.method, self.target, self.body
        header = {">": "Destination", "<": "x-amz-copy-source"}.get(self.extra[:1])
        headers = {header: self.extra[1:]} if header else {}
        if self.operation.startswith("s3_"):
            if not self.scene.link:
                return Signer(user).request(method, target, body, headers)
            request = AWSRequest(method, f"https://127.0.0.1:{user.port + 10}/s3/{target}", headers)
            S3SigV4QueryAuth(Credentials(*user.access_key), "s3", "anywhere").add_auth(request)
            return user.request(method, local(request.url), body, headers, signs_in=False)
        if self.operation.startswith(("wopi_", "dav_direct")):
            return user.request(method, target, body, {"X-WOPI-Lock": "lock"}, signs_in=False)
        if self.operation.startswith("dav_"):
            return user.request(method, target, body, headers)
        if self.request[1].startswith("$signed"):
            return user.request(method, local(target), body, signs_in=False)
        return self.rest(None if self.scene.link else user, method, target, body)

    def outcome(self):
        status, _, body = self.send()
        while status == 202 and self.operation == "copyItem":
            token = json.dumps({"token": json.loads(body)["token"]})
            status, _, body = self.rest(self.sender, "POST", "transfers/continue", token)
        if body.startswith(b"PK"):
            archive = zipfile.ZipFile(io.BytesIO(body))
            return "200" if any(self.secret.encode() in archive.read(name) for name in archive.namelist()) else "out"
        if status == 200 and self.operation == "search":
            return "200" if self.secret.encode() in body else "out"
        if status == 200 and self.operation == "fetchFiles":
            status = int.from_bytes(body[:2])
        elif status < 300 and self.operation in ("rewindFolder", "confirmRewind"):
            path = f"folders/{self.folder}/rewind/{json.loads(body)['rewind_id']}"
            eventually(lambda: self.user.api("GET", path)["state"] == "done")
            status = "out" if self.user.api("GET", f"files/{self.file}/download") == b"newer" else status
        elif status < 300 and (error := INNER_ERROR.search(body)):
            status = STATUSES.get(code := error[error.lastindex].decode(), code)
        assert str(status)[0] in "12" or self.secret.encode() not in body, self.request
        return str(status)


def test_each_operation_has_a_row_or_touches_no_content(site):
    paths = site.manager.api("GET", "openapi.json")["paths"]
    rest = {operation["operationId"] for path, methods in paths.items() for operation in methods.values()
            if path.split("/")[3] not in OTHER_PATHS}
    # `test_rights` compares its table with the sources.
    others = set(re.findall(r"(?m)^\w+", test_rights.TABLE)) | {"dav_direct"}
    others |= set(re.findall(r'"(wopi_\w+)"', (ROOT / "Sources/Protocols/WOPI/WOPIService.swift").read_text()))
    assert rest | others == {*re.findall(r"(?m)^\w+", READS + WRITES), *OTHERS, TOO_SLOW}


@pytest.mark.parametrize("table, rule", [
    pytest.param(table, rule, id=f"{name}-{rule}")
    for name, table in [("reads", READS), ("writes", WRITES)] for rule in columns(table)])
def test_the_rule_holds_for_each_way(site, table, rule):
    can_render = all(map(has, ["bwrap", "vipsthumbnail", "pdftoppm"]))
    rows = [row for row in columns(table)[rule] if can_render or row[0] not in RENDERED]
    with ThreadPoolExecutor(4) as threads, Scene(site, rule) as scene:
        cells = list(threads.map(lambda row: Cell(scene, *row), [row for row in rows if not BY_NUMBER.search(row[1][1])]))
        # Items that are created in two drives at the same moment can have the same `oc:fileid`.
        cells += [Cell(scene, *row) for row in rows if BY_NUMBER.search(row[1][1])]
        scene.impose(cells)
        before = rule in ("viewer", "read-only", "lock", "quota") and scene.state()
        found = [cell.outcome() for cell in cells]
        if rule == "audit":
            found = scene.audited(cells)
        wrong = [f"{cell.operation} {' '.join(cell.request)}: {outcome}, not {cell.expected}"
                 for cell, outcome in zip(cells, found) if not re.fullmatch(cell.expected, outcome)]
        assert not wrong, "\n".join(wrong)
        assert not before or scene.state() == before
