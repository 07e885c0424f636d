"""Multipart uploads over S3."""

import hashlib
import random

import pytest

from harness.accounts import MIB
from harness.cluster import PORT
from harness.signer import Signer, outcome, refusal, sha256

FIRST, LAST = random.Random(1).randbytes(5 * MIB), b"the last part"


@pytest.fixture
def s3(anna):
    client = anna.s3()
    client.create_bucket(Bucket="box")
    return client


def begin(s3, key="a/large", **options):
    """Returns the arguments that name the new upload."""
    return {"Bucket": "box", "Key": key, "UploadId": s3.create_multipart_upload(Bucket="box", Key=key, **options)["UploadId"]}


def put(s3, upload, number, data):
    return {"PartNumber": number, "ETag": s3.upload_part(**upload, PartNumber=number, Body=data)["ETag"]}


@pytest.mark.smoke
def test_parts_come_in_any_order_through_any_node(anna, s3):
    second, third = (anna.s3(f"https://127.0.0.1:{PORT + 10 * node + 5}") for node in (2, 3))
    upload = begin(s3, ContentType="text/x-test", Metadata={"colour": "red"})
    last = put(second, upload, 10, LAST)
    put(third, upload, 2, b"replaced")
    put(s3, upload, 7, b"left out")
    first = put(s3, upload, 2, FIRST)
    pages = s3.get_paginator("list_parts").paginate(**upload, PaginationConfig={"PageSize": 2})
    assert [(part["PartNumber"], part["Size"]) for page in pages for part in page["Parts"]] == [(2, 5 * MIB), (7, 8), (10, 13)]
    assert anna.stored() == {}

    digests = b"".join(hashlib.md5(part).digest() for part in (FIRST, LAST))
    tag = f'"{hashlib.md5(digests).hexdigest()}-2"'
    for client in (second, third):
        assert client.complete_multipart_upload(**upload, MultipartUpload={"Parts": [first, last]})["ETag"] == tag
    found = s3.get_object(Bucket="box", Key="a/large")
    assert (found["ETag"], found["ContentType"], found["Metadata"]) == (tag, "text/x-test", {"colour": "red"})
    assert found["Body"].read() == FIRST + LAST
    assert refusal(s3.list_parts, **upload) == "NoSuchUpload"
    assert anna.api("GET", "me")["quota"]["reserved"] == 0


def test_a_wrong_completion_keeps_the_upload(anna, s3):
    upload = begin(s3)
    one, two, three = put(s3, upload, 1, FIRST), put(s3, upload, 2, LAST), put(s3, upload, 3, LAST)
    def complete(*parts, **more):
        return refusal(s3.complete_multipart_upload, **upload | more, MultipartUpload={"Parts": parts})

    assert complete() == "MalformedXML"
    assert complete(one, one) == "InvalidPartOrder"
    assert complete(one, two, three) == "EntityTooSmall"
    assert complete(one, two | {"PartNumber": 4}) == complete(one | {"ETag": two["ETag"]}) == complete(one | {"ETag": "x"}) == "InvalidPart"
    assert complete(one, Key="other") == complete(one, UploadId="1") == "NoSuchUpload"
    old = s3.put_object(Bucket="box", Key="a/large", Body=b"old")["ETag"]
    assert complete(one, IfNoneMatch="*") == complete(one, IfMatch=two["ETag"]) == "PreconditionFailed"
    assert anna.stored() == {"box/a/large": sha256(b"old")}
    for _ in range(2):
        assert complete(one, two | {"ETag": two["ETag"].strip('"')}, IfMatch=old) is None
    assert anna.stored() == {"box/a/large": sha256(FIRST + LAST)}


def test_parts_are_copied_from_ranges(anna, s3):
    s3.put_object(Bucket="box", Key="ü source", Body=LAST + FIRST)
    upload, source = begin(s3), {"CopySource": {"Bucket": "box", "Key": "ü source"}}
    parts = [
        {"PartNumber": number, "ETag": s3.upload_part_copy(**upload, **source, PartNumber=number, **more)["CopyPartResult"]["ETag"]}
        for number, more in [(1, {}), (2, {"CopySourceRange": "bytes=4-99"})]]
    for text, code in [("bytes=0-99999999", "InvalidRange"), ("bytes=5-", "InvalidArgument"), (f"bytes=0-{2**64 - 1}", "InvalidArgument")]:
        assert refusal(s3.upload_part_copy, **upload, **source, PartNumber=3, CopySourceRange=text) == code
    s3.delete_object(Bucket="box", Key="ü source")
    s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})
    assert anna.stored() == {"box/a/large": sha256(LAST + FIRST + (LAST + FIRST)[4:100])}


def test_uploads_are_listed_and_aborted(anna, s3):
    s3.create_bucket(Bucket="box2")
    s3.create_multipart_upload(Bucket="box2", Key="elsewhere")
    uploads = [begin(s3, key) for key in ["a", "a", "b/1", "b/2", "b/3", "c ü"]]
    def listed(**more):
        pages = list(s3.get_paginator("list_multipart_uploads").paginate(Bucket="box", PaginationConfig={"PageSize": 1}, **more))
        return [entry.get("Key") or entry["Prefix"] for page in pages for entry in page.get("Uploads", []) + page.get("CommonPrefixes", [])]

    assert listed() == [upload["Key"] for upload in uploads]
    assert listed(Delimiter="/") == ["a", "a", "b/", "c ü"]
    assert listed(Prefix="b/", Delimiter="/") == ["b/1", "b/2", "b/3"]
    put(s3, uploads[0], 1, FIRST)
    for upload in uploads:
        s3.abort_multipart_upload(**upload)
    assert listed() == [] and anna.api("GET", "me")["quota"]["reserved"] == 0
    assert refusal(s3.upload_part, **uploads[0], PartNumber=1, Body=LAST) == "NoSuchUpload"
    assert refusal(s3.list_multipart_uploads, Bucket="none") == "NoSuchBucket"
    assert refusal(s3.create_multipart_upload, Bucket="none", Key="a") == "NoSuchBucket"


def test_hostile_requests_are_refused(anna, ben, s3):
    upload, signer = begin(s3, "a"), Signer(anna)
    target = f"box/a?uploadId={upload['UploadId']}"
    ben.s3().create_bucket(Bucket="box")
    assert outcome(Signer(ben).request("PUT", f"{target}&partNumber=1", LAST)) == "404 NoSuchUpload"
    for number in ["", "0", "10001", "-1", "9" * 30]:
        assert outcome(signer.request("PUT", f"{target}&partNumber={number}", LAST)) == "400 InvalidArgument"
    for data in (LAST, FIRST):
        assert outcome(signer.request("PUT", f"{target}&partNumber=1", data, {"x-amz-checksum-crc32": "AAAAAA=="})) == "400 BadDigest"
        headers = signer.headers("PUT", f"{target}&partNumber=1", sha256(b"other"))
        assert outcome(signer.send("PUT", f"{target}&partNumber=1", data, headers)) == "400 XAmzContentSHA256Mismatch"
    assert "Parts" not in s3.list_parts(**upload, PartNumberMarker=2**63 - 1, MaxParts=0)
    assert "Parts" not in s3.list_parts(**upload)
    for body in [b"", b"<a", b'<!DOCTYPE a [<!ENTITY b "c">]><a>&b;</a>', b"<a>" * 10_000, b"<a>" + b"<b/>" * 500_000 + b"</a>"]:
        assert outcome(signer.request("POST", target, body)) == "400 MalformedXML"
