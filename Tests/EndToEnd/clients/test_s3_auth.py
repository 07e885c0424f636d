"""Access keys, signatures, presigned URLs and the forms of a body."""

import hashlib
import random
import zlib
from base64 import b64encode

import pytest

from harness.accounts import MIB
from harness.cluster import PORT
from harness.machine import needs
from harness.signer import SIGNED_CHUNKS, Signer, outcome, sha256

smoke = pytest.mark.smoke
URL = f"https://127.0.0.1:{PORT + 10}"


@pytest.fixture
def s3(anna):
    client = anna.s3()
    client.create_bucket(Bucket="box")
    return client


def fetch(account, url, method="GET", body=None, headers={}):
    return account.request(method, url.removeprefix(URL), body, headers, signs_in=False)


@smoke
def test_a_revoked_key_fails_at_once_on_every_node(anna):
    printed = anna.cairn("token", "create", "--s3", "backup").stdout
    key = [line.split("=")[1] for line in printed.splitlines()]
    everywhere = lambda: {outcome(Signer(anna, key, node=node).request("GET", "")) for node in (1, 2, 3)}
    assert everywhere() == everywhere() == {200}
    listed = anna.cairn("token", "list").stdout
    assert "backup (access key, " in listed and listed.count("(access key, ") == 1
    # Revoking an API token leaves the key alone.
    anna.cairn("token", "revoke", "Tests")
    assert everywhere() == {200}
    anna.cairn("token", "revoke", "backup")
    assert everywhere() == {"403 InvalidAccessKeyId"}


def test_access_keys_and_tokens_do_not_stand_in_for_each_other(anna, s3):
    for text in anna.access_key:
        assert anna.request("GET", "/api/v1/me", headers={"Authorization": f"Bearer {text}"}).status == 401
    assert outcome(anna.request("GET", "/s3/box")) == "400 InvalidRequest"
    assert outcome(anna.request("GET", "/s3/box", signs_in=False)) == "403 AccessDenied"
    assert outcome(Signer(anna, (anna.app_password, anna.app_password)).request("GET", "box")) == "403 InvalidAccessKeyId"


def test_a_key_opens_only_its_own_drive(anna, ben, s3):
    assert outcome(Signer(ben).request("GET", "box")) == "404 NoSuchBucket"
    assert outcome(Signer(ben, (anna.access_key[0], ben.access_key[1])).request("GET", "box")) == "403 SignatureDoesNotMatch"


def test_a_read_only_key_changes_nothing(anna, s3):
    s3.put_object(Bucket="box", Key="a", Body=b"kept")
    upload = f"box/b?uploadId={s3.create_multipart_upload(Bucket='box', Key='b')['UploadId']}"
    made = anna.api("POST", "me/access-keys", {"name": "Reader", "is_read_only": True})
    signer = Signer(anna, (made["access_key_id"], made["secret_access_key"]))
    for target in ["", "box", "box/a", "box?uploads", upload]:
        assert outcome(signer.request("GET", target)) == 200, target
    for request in [
            "PUT other", "DELETE box", "POST box?delete", "PUT box/a", "PUT box/a?acl", "DELETE box/a",
            "POST box/a?uploads", f"PUT {upload}&partNumber=1", f"POST {upload}", f"DELETE {upload}"]:
        assert outcome(signer.request(*request.split())) == "403 AccessDenied", request


def test_a_signature_covers_the_whole_request_and_its_time(anna, s3):
    for minutes, expected in [(-20, "403 RequestTimeTooSkewed"), (20, "403 RequestTimeTooSkewed"), (-10, 200), (10, 200)]:
        assert outcome(Signer(anna, minutes=minutes).request("GET", "box")) == expected
    signer = Signer(anna)
    headers = signer.headers("PUT", "box/a", "UNSIGNED-PAYLOAD", {"x-amz-meta-a": "1"})
    for method, target, changed in [
            ("DELETE", "box/a", {}), ("PUT", "box/b", {}), ("PUT", "box/a?acl", {}),
            ("PUT", "box/a", {"x-amz-meta-a": "2"}), ("PUT", "box/a", {"host": "other"})]:
        assert outcome(signer.send(method, target, b"", headers | changed)) == "403 SignatureDoesNotMatch"
    assert outcome(signer.send("PUT", "box/a", b"", headers | {"x-amz-meta-b": "2"})) == "403 AccessDenied"
    assert anna.stored() == {}
    assert outcome(signer.send("PUT", "box/a", b"", headers)) == 200


@pytest.mark.parametrize("size", [0, 5, pytest.param(5 * MIB + 1, marks=smoke)])
@pytest.mark.parametrize("form", [
    "hash", "UNSIGNED-PAYLOAD", SIGNED_CHUNKS, f"{SIGNED_CHUNKS}-TRAILER", "STREAMING-UNSIGNED-PAYLOAD-TRAILER"])
def test_only_an_intact_body_is_saved(anna, s3, form, size):
    data = random.Random(size).randbytes(size)
    crc = b64encode(zlib.crc32(data).to_bytes(4, "big")).decode()
    signer, is_chunked, has_trailer = Signer(anna), form.startswith("STREAMING"), form.endswith("TRAILER")
    fields = {"x-amz-decoded-content-length": str(size), "content-encoding": "aws-chunked"} if is_chunked else {}
    if has_trailer:
        fields["x-amz-trailer"] = "x-amz-checksum-crc32"
    if form == "UNSIGNED-PAYLOAD":
        fields["x-amz-checksum-crc32"] = crc
    headers = signer.headers("PUT", "box/a", sha256(data) if form == "hash" else form, fields)
    body = signer.chunks(data, form, has_trailer and f"x-amz-checksum-crc32:{crc}", size=1_500_000) if is_chunked else data

    damaged = [body + b"x"] + ([body[:-7]] if is_chunked else [])
    if size:
        end = body.rindex(data[-5:]) + 4
        damaged.append(body[:end] + bytes([body[end] ^ 1]) + body[end + 1:])
    for wrong in damaged:
        assert signer.send("PUT", "box/a", wrong, headers).status in (400, 403)
    assert anna.stored() == {} and anna.api("GET", "me")["quota"]["reserved"] == 0

    reply = signer.send("PUT", "box/a", body, headers)
    assert reply.headers["ETag"] == f'"{hashlib.md5(data).hexdigest()}"'
    assert reply.headers["x-amz-checksum-crc32"] == (crc if has_trailer or form == "UNSIGNED-PAYLOAD" else None)
    assert anna.stored() == {"box/a": sha256(data)}
    assert "ContentEncoding" not in s3.head_object(Bucket="box", Key="a")


def test_declared_digests_are_verified(anna, s3):
    signer, other = Signer(anna), b64encode(hashlib.md5(b"other").digest()).decode()
    assert outcome(signer.request("PUT", "box/a", b"text", {"content-md5": other})) == "400 BadDigest"
    assert outcome(signer.request("PUT", "box/a", b"text", {"content-md5": "abc"})) == "400 InvalidDigest"
    headers = signer.headers("PUT", "box/a", sha256(b"other"))
    assert outcome(signer.send("PUT", "box/a", b"text", headers)) == "400 XAmzContentSHA256Mismatch"
    assert anna.stored() == {}
    for algorithm in ["CRC32", "SHA1", "SHA256"]:
        assert f"Checksum{algorithm}" in s3.put_object(Bucket="box", Key="a", Body=b"text", ChecksumAlgorithm=algorithm)
    deletion = b"<Delete><Object><Key>a</Key></Object></Delete>"
    assert outcome(signer.request("POST", "box?delete", deletion, {"content-md5": other})) == "400 BadDigest"
    headers = signer.headers("POST", "box?delete", sha256(b"other"))
    assert outcome(signer.send("POST", "box?delete", deletion, headers)) == "400 XAmzContentSHA256Mismatch"
    assert list(anna.stored()) == ["box/a"]


@pytest.mark.parametrize("prefix", ["", "/s3"])
@pytest.mark.parametrize("version", ["s3v4", "s3"])
def test_a_presigned_url_allows_one_request_until_it_expires(anna, s3, version, prefix):
    client, key = anna.s3(URL + prefix, signature_version=version), "ü b+c(1).txt"
    def sign(operation, seconds=60, **more):
        return client.generate_presigned_url(operation, {"Bucket": "box", "Key": key} | more, seconds)

    s3.put_object(Bucket="box", Key="private", Body=b"secret")
    assert fetch(anna, sign("put_object"), "PUT", b"", {"x-amz-copy-source": "box/private"}).status == 403
    assert fetch(anna, sign("put_object"), "PUT", b"text").status == 200
    listing = client.generate_presigned_url("list_objects", {"Bucket": "box", "Prefix": "priv"})
    assert (b"private" if version == "s3v4" else b"Version 4") in fetch(anna, listing).body
    assert fetch(anna, listing.replace("prefix=priv", "prefix=")).status == 403
    url = sign("get_object")
    assert fetch(anna, url).body == b"text"
    assert "filename=a" in fetch(anna, sign("get_object", ResponseContentDisposition="attachment; filename=a")).headers["Content-Disposition"]
    assert outcome(fetch(anna, url, "DELETE")) == "403 SignatureDoesNotMatch"
    for changed in [url.replace(".txt", ".doc"), url.replace("Expires=", "Expires=1"), f"{url}&acl", f"{url}&response-content-type=text/html"]:
        assert outcome(fetch(anna, changed)) == "403 SignatureDoesNotMatch"
    assert outcome(fetch(anna, sign("get_object", -5))) in ("403 AccessDenied", "400 AuthorizationQueryParametersError")


@needs("s3cmd")
def test_the_urls_of_s3cmd_work(anna, s3, s3_gateway):
    s3.put_object(Bucket="box", Key="a b", Body=b"text")
    url = anna.s3cmd(s3_gateway.url)("signurl", "s3://box/a b", "+60").stdout.strip().replace("http:", "https:")
    assert anna.run("curl", "-sSf", "--cacert", anna.ca, url).stdout == "text"


def test_an_unsupported_write_never_replaces_the_object(anna, s3):
    s3.put_object(Bucket="box", Key="a", Body=b"kept")
    signer = Signer(anna)
    for query in ["tagging", "retention", "renameObject", "versionId=3", "partNumber=1"]:
        for method in ["PUT"] + ["DELETE"] * (query != "partNumber=1"):
            assert signer.request(method, f"box/a?{query}", b"<a/>").status in (400, 405, 501), query
    for header in ["x-amz-write-offset-bytes", "x-amz-server-side-encryption-customer-key", "x-amz-object-lock-mode"]:
        assert outcome(signer.request("PUT", "box/a", b"more", {header: "4"})) == "501 NotImplemented"
    assert anna.stored() == {"box/a": sha256(b"kept")}
    assert s3.get_object_tagging(Bucket="box", Key="a")["TagSet"] == []


def test_the_retry_of_a_put_that_creates_succeeds(anna, s3):
    def put(attempt, node):
        headers = {"if-none-match": "*", "amz-sdk-invocation-id": attempt}
        return outcome(Signer(anna, node=node).request("PUT", "box/lock", b"mine", headers))

    assert [put("one", 1), put("one", 2), put("two", 3)] == [200, 200, "412 PreconditionFailed"]
