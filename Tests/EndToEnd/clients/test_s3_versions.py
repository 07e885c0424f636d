"""Versions, stored checksums and parts of objects."""

import base64
import hashlib
import random
import zlib

import pytest

from clients.test_s3_objects import listed, refusal, s3  # noqa: F401
from harness.accounts import MIB
from harness.cluster import cluster
from harness.signer import Signer, outcome
from harness.waiting import eventually


def versions(s3, **arguments):
    pages = s3.get_paginator("list_object_versions").paginate(Bucket="b", **arguments)
    return [entry for page in pages for entry in sorted(
        [(each["Key"], each["VersionId"], each["IsLatest"]) for each in page.get("Versions", [])]
        + [(each["Prefix"],) for each in page.get("CommonPrefixes", [])], key=lambda entry: entry[0])]


def put(s3, key, *contents):
    return [s3.put_object(Bucket="b", Key=key, Body=content)["VersionId"] for content in contents]


@pytest.mark.smoke
def test_a_version_is_read_copied_and_deleted_by_its_id(anna, s3):
    one, two, three = put(s3, "a/k", b"one", b"two" * MIB, b"three")
    assert s3.get_object(Bucket="b", Key="a/k", VersionId=one)["Body"].read() == b"one"
    s3.copy_object(Bucket="b", Key="copy", CopySource={"Bucket": "b", "Key": "a/k", "VersionId": one})
    assert refusal(s3.get_object, Key="copy", VersionId=one) == "NoSuchVersion"
    for _ in range(2):
        s3.delete_object(Bucket="b", Key="a/k", VersionId=three)
    assert versions(s3, Prefix="a") == [("a/k", two, True), ("a/k", one, False)]
    current = s3.get_object(Bucket="b", Key="a/k")
    assert (current["VersionId"], current["Body"].read()) == (two, anna.dav("GET", "b/a/k").body) == (two, b"two" * MIB)
    s3.delete_objects(Bucket="b", Delete={"Objects": [{"Key": "a/k", "VersionId": each} for each in (two, one)]})
    assert listed(s3) == ["copy"] and anna.api("GET", "trash")["items"] == []
    assert anna.api("GET", "me")["quota"]["used"] in (3, 6)


@pytest.mark.parametrize("key", ["k", "a/k"])
def test_a_version_in_the_trash_is_not_reported_as_deleted(s3, key):
    old, _ = put(s3, key, b"old", b"new")
    s3.delete_object(Bucket="b", Key=key)
    assert refusal(s3.delete_object, Key=key, VersionId=old) == "AccessDenied"
    put(s3, key, b"another object")
    [error] = s3.delete_objects(Bucket="b", Delete={"Objects": [{"Key": key, "VersionId": old}]})["Errors"]
    assert "in the trash" in error["Message"]


@pytest.mark.parametrize("size", [1, 2, 5])
def test_a_script_empties_a_bucket_page_by_page(s3, size):
    expected = []
    for key, count in ("a", 3), ("b/1", 1), ("b/2", 4), ("c", 2):
        ids = put(s3, key, *[b"%d" % number for number in range(count)])
        expected += [(key, each, each == ids[-1]) for each in reversed(ids)]
    paging = {"PaginationConfig": {"PageSize": size}}
    assert versions(s3, **paging) == expected
    assert versions(s3, Delimiter="/", **paging) == expected[:3] + [("b/",)] + expected[-2:]
    for page in s3.get_paginator("list_object_versions").paginate(Bucket="b", **paging):
        s3.delete_objects(Bucket="b", Delete={"Objects": [
            {"Key": each["Key"], "VersionId": each["VersionId"]} for each in page["Versions"]]})
    s3.delete_bucket(Bucket="b")


def test_a_rewind_and_a_hold_have_the_deleted_versions(anna, ben, s3):
    cluster.admin("user", "set", ben.name, "--auditor")
    ben.api("POST", "holds", {"case": anna.name, "name": anna.name})
    ids = put(s3, "k", b"old", b"new")
    file = anna.api("GET", "files?path=/b/k")
    for each in ids[::-1]:
        s3.delete_object(Bucket="b", Key="k", VersionId=each)
    assert [ben.api("GET", f"holds/{anna.name}/files/{file['id']}/versions/{number}") for number in (1, 2)] == [b"old", b"new"]
    anna.api("POST", f"folders/{file['parent_folder_id']}/rewind", {"to": file["version_created_at"]})
    eventually(lambda: anna.dav("GET", "b/k").body == b"new")


@pytest.mark.parametrize("version", ["s3", "s3v4"])
def test_a_presigned_url_opens_no_other_version(anna, s3, version):
    old, _ = put(s3, "k", b"secret", b"public")
    client = anna.s3(f"https://127.0.0.1:{anna.port + 10}/s3", signature_version=version)
    for operation, more, query in ("get_object", {"Key": "k"}, f"versionId={old}"), ("list_objects", {}, "versions"):
        target = "/" + client.generate_presigned_url(operation, {"Bucket": "b"} | more).split("/", 3)[3]
        status = 403 if (version, operation) == ("s3", "list_objects") else 200
        assert [anna.request("GET", each, signs_in=False).status for each in (target, f"{target}&{query}")] == [status, 403]


def test_a_bucket_has_versions_and_no_other_configuration(anna, s3):
    s3.put_bucket_versioning(Bucket="b", VersioningConfiguration={"Status": "Enabled"})
    assert refusal(s3.put_bucket_versioning, VersioningConfiguration={"Status": "Suspended"}) == "NotImplemented"
    for name in "object-lock", "lifecycle", "encryption", "tagging":
        assert [outcome(Signer(anna).request(method, f"b?{name}"))[:3] for method in ("GET", "PUT")] == ["404", "501"]


def test_checksums_and_parts_are_stored_and_copied(s3):
    def checksum(key, name, **more):
        return s3.get_object(Bucket="b", Key=key, ChecksumMode="ENABLED", **more).get(name)

    s3.put_object(Bucket="b", Key="small", Body=b"text", ChecksumAlgorithm="SHA256")
    s3.copy_object(Bucket="b", Key="copy", CopySource="b/small", MetadataDirective="REPLACE")
    assert checksum("copy", "ChecksumSHA256") == base64.b64encode(hashlib.sha256(b"text").digest()).decode()
    assert checksum("copy", "ChecksumSHA256", Range="bytes=0-1") is None
    pieces, upload = [random.randbytes(5 * MIB), b"end"], {"Bucket": "b", "Key": "large"}
    upload["UploadId"] = s3.create_multipart_upload(**upload, ChecksumAlgorithm="CRC32", ChecksumType="FULL_OBJECT")["UploadId"]
    parts = [{"PartNumber": number, "ETag": s3.upload_part(**upload, PartNumber=number, Body=piece, ChecksumAlgorithm="CRC32")["ETag"]}
             for number, piece in enumerate(pieces, 1)]
    whole = base64.b64encode(zlib.crc32(b"".join(pieces)).to_bytes(4, "big")).decode()
    assert s3.complete_multipart_upload(**upload, MultipartUpload={"Parts": parts})["ChecksumCRC32"] == whole
    assert checksum("large", "ChecksumCRC32") == whole
    last = s3.get_object(Bucket="b", Key="large", PartNumber=2)
    assert (last["PartsCount"], last["Body"].read()) == (2, b"end")


def test_one_request_mixes_conditions_and_versions(s3):
    put(s3, "a", b"a"), put(s3, "b", b"b")
    old, new = put(s3, "c", b"old", b"new")
    answer = s3.delete_objects(Bucket="b", Delete={"Objects": [
        {"Key": "a", "Size": 1}, {"Key": "b", "ETag": "other"}, {"Key": "c", "VersionId": old}]})
    assert [(error["Key"], error["Code"]) for error in answer["Errors"]] == [("b", "PreconditionFailed")]
    assert listed(s3) == ["b", "c"] and versions(s3, Prefix="c") == [("c", new, True)]


def test_a_copy_of_an_earlier_version_has_not_the_time_of_the_current_one(anna, s3):
    [old] = put(s3, "k", b"old")
    s3.put_object(Bucket="b", Key="k", Body=b"new", Metadata={"mtime": "86400"})
    s3.copy_object(Bucket="b", Key="copy", CopySource={"Bucket": "b", "Key": "k", "VersionId": old})
    assert not anna.api("GET", "files?path=/b/copy")["modified_at"].startswith("1970")
