"""A safeguard that a client asks for is applied or refused, and whatever is stored can be read."""

import hashlib
import random
import socket
import zlib
from base64 import b64encode

import pytest

from harness.accounts import MIB
from harness.cluster import TLS
from harness.signer import Signer, outcome, refusal, sha256


@pytest.fixture
def s3(anna):
    client = anna.s3()
    client.create_bucket(Bucket="box")
    client.put_object(Bucket="box", Key="a", Body=b"kept")
    return client


def crc32(data):
    return zlib.crc32(data).to_bytes(4, "big")


def base64(data):
    return b64encode(data).decode()


def test_s3_applies_or_refuses_each_header_of_a_write(anna, s3):
    signer, refused = Signer(anna), "501 NotImplemented"
    for method, header, value, expected in [
            ("DELETE", "x-amz-if-match-size", "1", "412 PreconditionFailed"),
            ("PUT", "if-unmodified-since", "Fri, 02 Jan 1970 00:00:00 GMT", refused),
            ("PUT", "x-amz-acl", "public-read", refused), ("PUT", "x-amz-tagging", "a=b", refused),
            ("PUT", "x-amz-grant-read", "id=ben", refused),
            *((method, "x-amz-expected-bucket-owner", "other", "403 AccessDenied") for method in ("GET", "PUT", "DELETE"))]:
        assert outcome(signer.request(method, "box/a", headers={header: value})) == expected, header
    assert outcome(signer.request("PUT", "box/a?x-amz-checksum-crc32=AAAAAQ%3D%3D", b"new")) == "400 BadDigest"
    assert refusal(s3.copy_object, Bucket="box", Key="b", CopySource="box/a", ExpectedSourceBucketOwner="other") == "AccessDenied"
    assert anna.stored() == {"box/a": sha256(b"kept")}
    s3.put_object(Bucket="box", Key="a", ACL="private", StorageClass="STANDARD", ExpectedBucketOwner=anna.name)


def test_the_checksums_of_a_completion_are_verified(anna, s3):
    pieces = [random.randbytes(5 * MIB), b"the last part"]
    of_parts = base64(crc32(b"".join(map(crc32, pieces))))
    for right in base64(crc32(b"".join(pieces))), of_parts, f"{of_parts}-2":
        upload = {"Bucket": "box", "Key": "large"}
        upload["UploadId"] = s3.create_multipart_upload(**upload, ChecksumAlgorithm="CRC32")["UploadId"]
        parts = []
        for number, piece in enumerate(pieces, 1):
            sent = s3.upload_part(**upload, PartNumber=number, Body=piece, ChecksumAlgorithm="CRC32")
            parts.append({"PartNumber": number, "ETag": sent["ETag"], "ChecksumCRC32": sent["ChecksumCRC32"]})

        def complete(parts=parts, **more):
            return refusal(s3.complete_multipart_upload, **upload, MultipartUpload={"Parts": parts}, **more)

        assert complete(ChecksumCRC32="AAAAAA==") == complete(ChecksumCRC32=f"{of_parts}-3") == "BadDigest"
        assert complete([parts[0], parts[1] | {"ChecksumCRC32": "AAAAAA=="}]) == "InvalidPart"
        assert complete(ChecksumSHA256=base64(bytes(32))) == "InvalidRequest"
        assert complete(ChecksumCRC32=right) is complete(ChecksumCRC32=right) is None


def test_webdav_applies_or_refuses_checksums_and_conditions(anna):
    anna.dav("PUT", "a", b"kept")
    wrong_md5, old = base64(hashlib.md5(b"other").digest()), "Fri, 02 Jan 1970 00:00:00 GMT"
    uploads = f"/remote.php/dav/uploads/{anna.name}/1"
    assert anna.request("MKCOL", uploads).status == anna.request("PUT", f"{uploads}/1", b"new").status == 201
    statuses = [anna.request(*request).status for request in [
        ("PUT", "/dav/a", b"new", {"OC-Checksum": "ADLER32:00000001"}),
        ("PUT", "/dav/a", b"new", {"Content-MD5": wrong_md5}),
        ("PUT", f"{uploads}/2", b"new", {"OC-Checksum": f"SHA1:{'0' * 40}"}),
        ("MOVE", f"{uploads}/.file", None, {"Destination": "/dav/a", "If-Unmodified-Since": old}),
        ("MKCOL", "/dav/folder", None, {"If-Match": '"1"'})]]
    assert statuses == [400, 400, 400, 412, 501]
    assert anna.stored() == {"a": sha256(b"kept")}


def test_rest_applies_or_refuses_checksums_and_conditions(anna):
    file = anna.put("root", "a", b"kept")
    statuses = [anna.request(method, f"/api/v1/{path}", body, {"Authorization": f"Bearer {anna.token}"} | header).status
                for method, path, body, header in [
        ("PUT", f"files/{file}/content", b"new", {"Content-MD5": base64(bytes(16))}),
        ("POST", "shares/public", f'{{"resource_id": "{file}"}}', {"If-Match": '"1"'}),
        ("POST", "folders", '{"name": "b"}', {"Content-Digest": f"sha-256=:{base64(bytes(32))}:"}),
        ("GET", f"files/{file}/download", None, {"If-Match": '"1"'})]]
    assert statuses == [400, 400, 400, 412]
    assert anna.stored() == {"a": sha256(b"kept")}


@pytest.mark.parametrize("seed", range(3))
def test_a_get_can_send_whatever_a_put_accepts(anna, s3, seed):
    dice, signer, accepted = random.Random(seed), Signer(anna), 0
    standard = ["cache-control", "content-disposition", "content-encoding", "content-language", "content-type", "expires"]

    def text(alphabet, lengths):
        return "".join(dice.choices(alphabet, k=dice.choice(lengths)))

    for _ in range(100):
        odd = '"(,/=@[\\{\x01\x7f' * (dice.random() < 0.3)
        names = [dice.choice(standard + ["x-amz-meta-" + text("ab-_.!~" + odd[:-2], [0, 1, 3, 245])] * 6)
                 for _ in range(dice.choice([1, 2, 5]))]
        headers = {name: text("ab%,;" + odd, [0, 1, 5, 127, 128, 4000]) for name in names}
        if dice.random() < 0.1:
            headers = {f"x-amz-meta-{number:02}": "a" * 115 for number in range(64)}
        put = signer.request("PUT", "box/a", b"text", headers)
        # A name that isn't a token of HTTP can't be signed.
        assert put.status in (200, 400, 431) or put.status == 403 and odd, headers
        if put.status == 200:
            accepted += 1
            got = signer.request("GET", "box/a")
            assert (got.status, got.body, signer.request("HEAD", "box/a").status) == (200, b"text", 200), headers
            assert all(got.headers[name] == value for name, value in headers.items() if name not in standard), headers
            assert anna.dav("GET", "box/a").body == b"text", headers
    assert accepted > 30


def test_a_media_type_that_no_download_could_send_is_refused(anna):
    file = anna.put("root", "a", b"text")
    with pytest.raises(AssertionError, match="400"):
        anna.api("PATCH", f"files/{file}", {"mime_type": "text/\nplain"})
    assert anna.dav("GET", "a").body == b"text"


def test_nothing_follows_the_head_of_an_archive(anna):
    file = anna.put("root", "a", b"text")
    with TLS.wrap_socket(socket.create_connection(("127.0.0.1", anna.port + 10), 10), server_hostname="127.0.0.1") as peer:
        request = f"HEAD /api/v1/files/zip?ids={file} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {anna.token}\r\n"
        peer.sendall(f"{request}\r\n{request}Connection: close\r\n\r\n".encode())
        answers = peer.makefile("rb").read().split(b"\r\n\r\n")
    assert answers.pop() == b"" and {answer[:12] for answer in answers} == {b"HTTP/1.1 200"}
