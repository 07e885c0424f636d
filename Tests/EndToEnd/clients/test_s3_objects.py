"""Buckets, objects and listings over S3, and how other protocols see them."""

import concurrent.futures
import datetime
import hashlib
import urllib.request

import pytest
from botocore.exceptions import ClientError

from harness.accounts import AWKWARD_NAMES
from harness.cluster import TLS


@pytest.fixture
def s3(anna):
    client = anna.s3()
    client.create_bucket(Bucket="b")
    return client


def refusal(call, **arguments):
    with pytest.raises(ClientError) as caught:
        call(**{"Bucket": "b"} | arguments)
    return caught.value.response["Error"]["Code"]


def listed(s3, operation="list_objects_v2", **arguments):
    """The keys and common prefixes of all pages."""
    keys = []
    for page in s3.get_paginator(operation).paginate(Bucket="b", **arguments):
        found = [each["Key"] for each in page.get("Contents", [])]
        keys += sorted(found + [each["Prefix"] for each in page.get("CommonPrefixes", [])], key=str.encode)
    return keys


def test_buckets_are_the_top_level_folders(anna, ben, s3):
    anna.dav("MKCOL", "Photos")
    anna.dav("PUT", "file", "text")
    assert [bucket["Name"] for bucket in s3.list_buckets()["Buckets"]] == ["Photos", "b"]
    s3.create_bucket(Bucket="b")
    assert refusal(s3.create_bucket, Bucket="file") == "NameConflict"
    assert refusal(s3.head_bucket, Bucket="file") == "404"
    assert refusal(ben.s3().list_objects_v2) == "NoSuchBucket"
    assert refusal(s3.put_object, Bucket="missing", Key="k", Body=bytes(100_000)) == "NoSuchBucket"
    assert s3.get_bucket_location(Bucket="b")["LocationConstraint"] is None
    assert s3.get_bucket_versioning(Bucket="b")["Status"] == "Enabled"
    assert refusal(s3.get_bucket_policy) == "NoSuchBucketPolicy"
    assert refusal(s3.get_bucket_cors) == "NoSuchCORSConfiguration"
    s3.put_object(Bucket="b", Key="x/y")
    assert refusal(s3.delete_bucket) == "BucketNotEmpty"
    s3.delete_object(Bucket="b", Key="x/y")
    s3.delete_bucket(Bucket="b")
    assert refusal(s3.delete_bucket) == "NoSuchBucket"


@pytest.mark.smoke
@pytest.mark.parametrize("size", [0, 5, 100_000])
def test_an_object_comes_back_with_its_metadata(anna, s3, size):
    body = bytes(range(250)) * 400
    body, tag = body[:size], f'"{hashlib.md5(body[:size]).hexdigest()}"'
    stated = {"ContentType": "text/javascript", "CacheControl": "max-age=5", "ContentEncoding": "br",
              "ContentDisposition": "inline", "Metadata": {"colour": "red"}}
    assert s3.put_object(Bucket="b", Key="x/y/z.bin", Body=body, **stated)["ETag"] == tag
    for found in s3.head_object(Bucket="b", Key="x/y/z.bin"), s3.get_object(Bucket="b", Key="x/y/z.bin"):
        assert {name: found[name] for name in stated} == stated
        assert (found["ETag"], found["ContentLength"]) == (tag, size)
    assert found["Body"].read() == body == anna.dav("GET", "b/x/y/z.bin").body
    [entry] = s3.list_objects_v2(Bucket="b")["Contents"]
    assert (entry["ETag"], entry["Size"], entry["LastModified"]) == (tag, size, found["LastModified"])


def test_ranges_and_conditions_of_reads(s3):
    tag = s3.put_object(Bucket="b", Key="k", Body=b"0123456789")["ETag"]
    assert s3.get_object(Bucket="b", Key="k", Range="bytes=2-4", IfMatch=tag)["Body"].read() == b"234"
    past, future = datetime.datetime(2001, 1, 1), datetime.datetime(2101, 1, 1)
    s3.get_object(Bucket="b", Key="k", IfMatch=tag.strip('"'), IfUnmodifiedSince=past, IfModifiedSince=past)
    for code, arguments in [
            ("InvalidRange", {"Range": "bytes=10-"}), ("PreconditionFailed", {"IfMatch": '"other"'}),
            ("PreconditionFailed", {"IfUnmodifiedSince": past}), ("304", {"IfNoneMatch": f'"other", {tag}'}),
            ("304", {"IfModifiedSince": future}), ("NoSuchKey", {"Key": "k/"}), ("NoSuchKey", {"Key": "K"})]:
        assert refusal(s3.get_object, **{"Key": "k"} | arguments) == code


def test_only_one_of_several_conditional_writes_succeeds(s3):
    def winners(**condition):
        def put(number):
            try:
                return s3.put_object(Bucket="b", Key="x/k", Body=f"{number}{condition}", **condition)["ETag"]
            except ClientError as error:
                assert error.response["Error"]["Code"] == "PreconditionFailed"
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            return list(filter(None, pool.map(put, range(4))))

    [first] = winners(IfNoneMatch="*")
    [second] = winners(IfMatch=first)
    assert refusal(s3.delete_object, Key="x/k", IfMatch=first) == "PreconditionFailed"
    s3.delete_object(Bucket="b", Key="x/k", IfMatch=second)
    assert refusal(s3.put_object, Key="x/k", IfMatch=second) == "NoSuchKey"


@pytest.mark.parametrize("operation", ["list_objects", "list_objects_v2"])
def test_listings_are_in_byte_order_over_all_pages(s3, operation):
    keys = sorted(["a-b", "a/", "a/B", "a/a/1", "a0", "Z/\x01", "<&>/ x "] + AWKWARD_NAMES, key=str.encode)
    for key in keys:
        s3.put_object(Bucket="b", Key=key)
    for size in 2, 1000:
        pages = {"PaginationConfig": {"PageSize": size}}
        assert listed(s3, operation, **pages) == keys
        assert listed(s3, operation, Prefix="a/", Delimiter="/", **pages) == ["a/", "a/B", "a/a/"]
        assert listed(s3, operation, Prefix="a", Delimiter="/", **pages) == ["a+b=c&d.txt", "a-b", "a/", "a0"]
    assert not getattr(s3, operation)(Bucket="b", MaxKeys=len(keys))["IsTruncated"]
    assert "Contents" not in getattr(s3, operation)(Bucket="b", MaxKeys=0)


def test_a_read_only_key_lists_a_large_folder_that_another_protocol_filled(anna, s3):
    (anna.home / "many").mkdir()
    names = [f"{'aB'[number % 2]}{number}" for number in range(2_100)]
    for name in names:
        (anna.home / "many" / name).touch()
    anna.cairn("put", "many", "b")
    key = anna.api("POST", "me/access-keys", {"name": "Reader", "is_read_only": True})
    reader = anna.s3(key=(key["access_key_id"], key["secret_access_key"]))
    assert listed(reader) == sorted(f"many/{name}" for name in names)
    assert refusal(reader.delete_object, Key="many/a0") == "AccessDenied"
    doomed = [{"Key": key} for key in listed(s3)[:1000]]
    assert len(s3.delete_objects(Bucket="b", Delete={"Objects": doomed})["Deleted"]) == 1000
    assert listed(s3) == sorted(f"many/{name}" for name in names)[1000:]


def test_keys_that_cannot_be_files_are_refused(s3):
    s3.put_object(Bucket="b", Key="x/file")
    for key in "a//b", "a/../b", "/a", "n" * 256:
        assert refusal(s3.put_object, Key=key) == "InvalidArgument"
    assert refusal(s3.put_object, Key="folder/", Body=b"text") == "InvalidArgument"
    assert refusal(s3.put_object, Key="x") == refusal(s3.put_object, Key="x/file/y") == "NameConflict"
    assert refusal(s3.put_object, Key="long-name/" * 103 + "k") == "KeyTooLongError"
    for metadata in {"large": "x" * 8_500}, {f"n{number}": "" for number in range(65)}:
        assert refusal(s3.put_object, Key="k", Metadata=metadata) == "MetadataTooLarge"
    assert listed(s3) == ["x/file"]


def test_the_modification_time_is_shared_with_other_protocols(anna, s3):
    s3.put_object(Bucket="b", Key="k", Body=b"one", Metadata={"mtime": "1614834367.5"})
    assert anna.dav("HEAD", "b/k").headers["Last-Modified"] == "Thu, 04 Mar 2021 05:06:07 GMT"
    assert s3.head_object(Bucket="b", Key="k")["Metadata"] == {"mtime": "1614834367.5"}
    anna.dav("PUT", "b/k", "two", {"X-OC-Mtime": "1700000000"})
    found = s3.head_object(Bucket="b", Key="k")
    assert found["Metadata"] == {"mtime": "1700000000"} and found["ETag"].endswith('-1"')
    for text in "-5", "1e9", "9" * 30, "9223372036.9", "1.2.3", ".":
        s3.put_object(Bucket="b", Key="k", Metadata={"mtime": text})
        assert s3.head_object(Bucket="b", Key="k")["Metadata"] == {"mtime": text}


@pytest.mark.parametrize("size", [5, 100_000])
def test_a_copy_keeps_or_replaces_the_metadata(s3, size):
    tag = s3.put_object(Bucket="b", Key="ü +", Body=bytes(size), ContentType="a/b", Metadata={"n": "1"})["ETag"]
    assert s3.copy_object(Bucket="b", Key="x/copy", CopySource="b/ü +")["CopyObjectResult"]["ETag"] == tag
    found = s3.get_object(Bucket="b", Key="x/copy")
    assert (found["Body"].read(), found["ContentType"], found["Metadata"]) == (bytes(size), "a/b", {"n": "1"})
    s3.copy_object(Bucket="b", Key="x/copy", CopySource="b/x/copy", MetadataDirective="REPLACE", Metadata={"m": "2"})
    found = s3.head_object(Bucket="b", Key="x/copy")
    assert (found["ETag"], found["Metadata"]) == (tag, {"m": "2"})
    assert refusal(s3.copy_object, Key="k", CopySource="b/x/copy", CopySourceIfNoneMatch=tag) == "PreconditionFailed"
    assert refusal(s3.copy_object, Key="x/copy", CopySource="b/ü +", IfNoneMatch=tag) == "PreconditionFailed"
    s3.copy_object(Bucket="b", Key="x/copy", CopySource="b/ü +", IfNoneMatch="other")
    assert refusal(s3.copy_object, Key="k", CopySource="b/missing") == "NoSuchKey"


def test_deleting_many_reports_each_key_and_takes_no_version_for_the_object(anna, s3):
    for key in "x/1", "x/2", " y ", "kept":
        s3.put_object(Bucket="b", Key=key)
    assert refusal(s3.delete_objects, Delete={"Objects": [{"Key": "kept", "VersionId": "1"}]}) == "InvalidArgument"
    assert refusal(s3.delete_objects, Delete={"Objects": [{"Key": "kept"}] * 1001}) == "MalformedXML"
    doomed = [{"Key": key} for key in ("x/1", "x/2", " y ", "missing")]
    assert s3.delete_objects(Bucket="b", Delete={"Objects": doomed})["Deleted"] == doomed
    assert listed(s3) == ["kept"] and anna.dav("HEAD", "b/x").status == 404


def test_an_access_list_can_only_be_set_to_what_it_is(s3):
    s3.put_object(Bucket="b", Key="k", Body=b"text")
    policy = s3.get_object_acl(Bucket="b", Key="k")
    assert [grant["Permission"] for grant in policy["Grants"]] == ["FULL_CONTROL"]
    s3.put_object_acl(Bucket="b", Key="k", AccessControlPolicy={name: policy[name] for name in ("Owner", "Grants")})
    s3.put_bucket_acl(Bucket="b", ACL="private")
    assert refusal(s3.put_object_acl, Key="k", ACL="public-read") == "NotImplemented"
    assert s3.get_object(Bucket="b", Key="k")["Body"].read() == b"text"


def test_a_browser_cannot_run_an_object(anna, s3):
    s3.put_object(Bucket="b", Key="k", Body=b"alert(1)", ContentType="text/html")
    signer = anna.s3(signature_version="s3v4")
    for override, expected in ({}, "text/html"), ({"ResponseContentType": "text/javascript"}, "text/plain"):
        url = signer.generate_presigned_url("get_object", {"Bucket": "b", "Key": "k"} | override)
        with urllib.request.urlopen(url, context=TLS) as response:
            assert response.headers["Content-Type"] == expected
            assert response.headers["Content-Security-Policy"] == "sandbox"
    assert refusal(s3.get_object, Key="k", ResponseContentDisposition="a\r\nSet-Cookie: b") == "InvalidArgument"
