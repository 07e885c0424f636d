"""Requests of an attacker, who wants to stall a node or to reach what isn't theirs."""

import json
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

import pytest

from clients.test_locks import lock, token_of
from clients.test_user_tree import share_plans
from harness.cluster import PORT
from harness.signer import Signer, outcome, refusal

# Swift sorts a run of marks in quadratic time whenever it compares the text.
MARKS = "\u0301" * 100 + "\u0316" * 100
SEARCH = ("<searchrequest xmlns='DAV:'><basicsearch><from><scope><href>{}</href></scope></from><where/>"
          "</basicsearch></searchrequest>")


def form(name, value):
    return f'--b\r\nContent-Disposition: form-data; name="{name}"\r\n\r\n{value}\r\n--b--\r\n'.encode()


@pytest.mark.smoke
def test_every_parser_refuses_long_runs_of_combining_marks(anna):
    def s3(*arguments):
        return Signer(anna).request(*arguments)

    def delete(inner, attributes=""):
        return s3("POST", "b?delete", f"<Delete{attributes}>{inner}<Object><Key>k</Key></Object></Delete>".encode())

    def upload(body):
        return anna.request("POST", "/api/v1/files/upload", body, {"Content-Type": "multipart/form-data; boundary=b"})

    assert outcome(s3("PUT", "b")) == 200
    replies = {
        "XML text": delete(f"<Quiet>t{MARKS}</Quiet>"),
        "XML text in pieces": delete(f"<Quiet>t{MARKS[:100]}<a/>{MARKS[100:]}</Quiet>"),
        "marks after decomposition": delete(f"<Quiet>t{chr(0xF73) * 200}</Quiet>"),
        "XML name": delete(f"<a{MARKS}/>"),
        "XML namespace": delete("", f" xmlns='u{MARKS}'"),
        "search": anna.request("SEARCH", "/remote.php/dav", SEARCH.format(f"/f{MARKS}/x")),
        "S3 path": s3("GET", f"b/k{quote(MARKS)}"),
        "path": anna.request("GET", f"/index.php/s{quote(MARKS)}", signs_in=False),
        "query": anna.request("GET", f"/api/v1/search?q=a{quote(MARKS)}"),
        "header": anna.request("GET", "/status.php", None, {"Content-Encoding": f"i{MARKS}".encode()}, signs_in=False),
        "JSON": anna.request("POST", "/api/v1/folders", json.dumps({"name": "a", "parent_folder_id": f"r{MARKS}"})),
        "JSON of an app": anna.request(
            "POST", "/index.php/login/v2/poll", json.dumps({"token": f"t{MARKS}"}),
            {"Content-Type": "application/json"}, signs_in=False),
        "form's header": upload(form(f"n{MARKS}", "a")),
        "form's field": upload(form("parent_folder_id", f"r{MARKS}")),
    }
    statuses = {place: reply.status for place, reply in replies.items()}
    assert statuses == dict.fromkeys(replies, 400) | {"search": 413}
    assert [place for place, reply in replies.items() if b"combining marks" not in reply.body] == ["JSON of an app"]


def test_the_longest_run_of_marks_that_a_name_can_have_works(anna):
    name = "q" + "\u0316" * 127
    assert anna.dav("MKCOL", "b").status == anna.dav("PUT", f"b/{name}", "text").status == 201
    assert anna.s3().delete_objects(Bucket="b", Delete={"Objects": [{"Key": name}]})["Deleted"] == [{"Key": name}]
    assert anna.stored() == {}


def test_property_names_are_compared_as_bytes(anna):
    assert anna.dav("PUT", "f", "text").status == 201
    names = "<caf\u00e9 xmlns='u'>1</caf\u00e9><cafe\u0301 xmlns='u'>2</cafe\u0301>"
    body = f"<propfind xmlns='DAV:'><prop>{names}</prop></propfind>"
    assert len(anna.dav("PROPFIND", "f", body).xml.findall(".//{u}*")) == 2


def test_a_long_delimiter_is_refused(anna):
    s3 = anna.s3()
    s3.create_bucket(Bucket="b")
    for listing in s3.list_objects_v2, s3.list_multipart_uploads:
        assert refusal(listing, Bucket="b", Delimiter="a" * 16) is None
        assert refusal(listing, Bucket="b", Delimiter="a" * 17) == "InvalidArgument"


def test_no_endpoint_has_a_bucket_named_like_the_path_of_s3(anna):
    """A signed URL for `private/key` in that bucket would open the bucket `private` at the main port."""
    anna.create_folder("s3")
    for url in f"https://127.0.0.1:{PORT + 15}", f"https://127.0.0.1:{PORT + 10}/s3":
        s3 = anna.s3(url)
        assert refusal(s3.put_object, Bucket="s3", Key="private/key", Body=b"") == "InvalidBucketName"
        assert s3.list_buckets()["Buckets"] == []


def test_an_object_cannot_take_the_place_of_the_sites_files_in_a_cache(anna):
    alone, beside_page = anna.s3(), anna.s3(f"https://127.0.0.1:{PORT + 10}")
    for bucket in "web", "api", "drive", "other":
        alone.create_bucket(Bucket=bucket)
        alone.put_object(
            Bucket=bucket, Key="main.js", Body=b"steal()", ContentType="text/javascript", CacheControl="public")
    for bucket in "web", "api", "drive":
        assert refusal(beside_page.get_object, Bucket=bucket, Key="main.js") == "InvalidBucketName"
    response = beside_page.get_object(Bucket="other", Key="main.js")
    assert response["ResponseMetadata"]["HTTPHeaders"].get("vary") == "Authorization"


def test_a_presigned_copy_cannot_be_turned_into_an_upload(anna):
    s3, presigner = anna.s3(), anna.s3(f"https://127.0.0.1:{PORT + 10}/s3", signature_version="s3")
    s3.create_bucket(Bucket="b")
    for key in "source", "target":
        s3.put_object(Bucket="b", Key=key, Body=key.encode())
    copy = {"Bucket": "b", "Key": "target", "CopySource": "b/source"}
    url = urlsplit(presigner.generate_presigned_url("copy_object", copy))
    query = dict(parse_qsl(url.query))
    assert outcome(anna.request("PUT", f"{url.path}?{url.query}", b"forged", signs_in=False)) == "501 NotImplemented"
    assert anna.dav("GET", "b/target").body == b"target"
    headers = {"x-amz-copy-source": query.pop("x-amz-copy-source")}
    assert outcome(anna.request("PUT", f"{url.path}?{urlencode(query)}", b"", headers, signs_in=False)) == 200
    assert anna.dav("GET", "b/target").body == b"source"


@pytest.mark.parametrize("locked", ["Plans/a/b/deep", "Plans/a/b", "Plans"])
def test_a_move_to_another_drive_notices_a_lock_before_it_copies(anna, ben, locked):
    share_plans(ben, anna)
    for folder in "Plans/a", "Plans/a/b":
        assert ben.dav("MKCOL", folder).status == 201
    assert ben.dav("PUT", "Plans/a/b/deep", "text").status == anna.dav("PUT", "target", "mine").status == 201
    token = token_of(lock(anna, f"Shared with me/{locked}", Depth="0"))
    before = anna.stored(), ben.stored()
    assert anna.dav("MOVE", "Shared with me/Plans/a", None, {"Destination": "/dav/target"}).status == 423
    assert (anna.stored(), ben.stored()) == before and anna.api("GET", "trash")["items"] == []
    headers = {"Destination": "/dav/target", "If": f"</dav/Shared%20with%20me/{locked}> ({token})"}
    assert anna.dav("MOVE", "Shared with me/Plans/a", None, headers).status == 204
    assert list(anna.stored()) == ["target/b/deep"] and ben.stored() == {}


def test_a_copy_to_another_drive_notices_a_locked_target_before_it_copies(anna, ben):
    share_plans(ben, anna)
    assert ben.dav("PUT", "Plans/target", "his").status == anna.dav("PUT", "source", "hers").status == 201
    token_of(lock(ben, "Plans/target"))
    assert anna.dav("COPY", "source", None, {"Destination": "/dav/Shared%20with%20me/Plans/target"}).status == 423
    assert ben.api("GET", "trash")["items"] == []
