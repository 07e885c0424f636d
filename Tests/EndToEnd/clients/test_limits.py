"""What a request may cost: the CPU time of a page of keys, and the memory and patience for hostile bodies."""

import os
import socket
from base64 import b64encode
from concurrent.futures import ThreadPoolExecutor

import pytest

from harness.accounts import MIB, metric
from harness.cluster import TLS
from harness.signer import Signer
from harness.waiting import SECONDS_MAX

KEY_COUNT = int(os.environ.get("KEY_COUNT", 30_000))


def test_a_page_of_keys_costs_the_same_in_a_large_bucket(anna):
    """CPU time is compared, which depends little on what else the machine does."""
    s3, counts = anna.s3(), {"small": 2_000, "large": KEY_COUNT}
    keys = {bucket: sorted(f"{'aB'[number % 2]}{number}" for number in range(count)) for bucket, count in counts.items()}
    for bucket in counts:
        anna.put_many(anna.create_folder(bucket), dict.fromkeys(keys[bucket], b""))
        # The first listing builds the index.
        pages = anna.s3(retries={"max_attempts": 30}).get_paginator("list_objects_v2").paginate(Bucket=bucket)
        assert [entry["Key"] for page in pages for entry in page["Contents"]] == keys[bucket]

    def cost(bucket):
        """The milliseconds for a page of 100 keys, averaged over the whole bucket."""
        starts, before = range(0, counts[bucket] - 200, (counts[bucket] - 200) // 100), metric("process_cpu_seconds_total")
        for start in starts:
            page = s3.list_objects_v2(Bucket=bucket, StartAfter=keys[bucket][start], MaxKeys=100, Delimiter="/" * (start % 2))
            assert [entry["Key"] for entry in page["Contents"]] == keys[bucket][start + 1:start + 101]
        return (metric("process_cpu_seconds_total") - before) * 1000 / len(starts)

    small, large = map(min, zip(*[(cost("small"), cost("large")) for _ in range(3)]))
    print(f"A page takes {small:.1f} ms with {counts['small']} keys, and {large:.1f} ms with {counts['large']}.")
    assert large < 2 * small


def body_readers(account):
    """The method, target and headers of each request whose body is parsed."""
    s3 = account.s3()
    s3.create_bucket(Bucket="box")
    upload = s3.create_multipart_upload(Bucket="box", Key="a")["UploadId"]
    basic = {
        "Authorization": "Basic " + b64encode(f"{account.name}:{account.app_password}".encode()).decode(),
        "Host": f"127.0.0.1:{account.port + 10}", "OCS-APIRequest": "true"}
    return [(method, target, basic) for method, target in [
        ("PROPFIND", "/dav/box"), ("PROPPATCH", "/dav/box"), ("LOCK", "/dav/box"), ("REPORT", "/dav/box"),
        ("SEARCH", "/remote.php/dav/"), ("POST", "/ocs/v2.php/apps/files_sharing/api/v1/shares"),
        ("POST", "/login/v2/poll")]] + [
        (method, f"/s3/{target}", Signer(account).headers(method, target, "UNSIGNED-PAYLOAD"))
        for method, target in [("POST", "box?delete"), ("POST", f"box/a?uploadId={upload}"), ("PUT", "box?acl")]]


def begin(account, method, target, headers):
    """Sends the head of a request, and returns the connection."""
    connection = TLS.wrap_socket(socket.create_connection(("127.0.0.1", account.port + 10), SECONDS_MAX))
    fields = "".join(f"{name}: {value}\r\n" for name, value in headers.items())
    connection.sendall(f"{method} {target} HTTP/1.1\r\n{fields}\r\n".encode())
    return connection


def is_refused(connection):
    """Whether the server answers with a 4xx, or closes the connection."""
    with connection:
        try:
            return connection.recv(10) in (b"HTTP/1.1 4", b"")
        except TimeoutError:
            raise
        except OSError:
            return True


def test_a_million_properties_and_endless_bodies_take_little_memory(anna):
    requests, before = body_readers(anna), metric("process_resident_memory_bytes")
    start, properties = b'<propfind xmlns="DAV:"><prop>', b"<p/>" * 1_000_000

    def declare(method, target, headers):
        with begin(anna, method, target, headers | {"Content-Length": len(properties) * 4, "Expect": "100-continue"}) as connection:
            assert connection.recv(10) == b"HTTP/1.1 4", target

    def stream(method, target, headers):
        connection = begin(anna, method, target, headers | {"Transfer-Encoding": "chunked"})
        with pytest.raises(OSError) as ending:
            for chunk in [start] + [properties] * 100:
                connection.sendall(b"%x\r\n%s\r\n" % (len(chunk), chunk))
        assert ending.type is not TimeoutError and is_refused(connection), target

    for attack in declare, stream:
        with ThreadPoolExecutor(len(requests)) as threads:
            list(threads.map(lambda request: attack(*request), requests))
    assert metric("process_resident_memory_bytes") - before < 100 * MIB
    assert anna.dav("PROPFIND", "box").status == 207


def test_a_request_that_never_ends_is_dropped_and_saves_nothing(anna):
    requests = body_readers(anna)
    pieces = f"/remote.php/dav/uploads/{anna.name}/1"
    assert anna.request("MKCOL", pieces).status == 201
    uploads = [("PUT", target, requests[0][2]) for target in ("/dav/box/a", f"{pieces}/1")]
    uploads.append(("PUT", "/s3/box/b", Signer(anna).headers("PUT", "box/b", "UNSIGNED-PAYLOAD")))
    connections = [
        begin(anna, method, target, headers | {"Content-Length": size})
        for size, some in [(500, requests + uploads), (10 * MIB, uploads)] for method, target, headers in some]
    for connection in connections:
        connection.sendall(b"<a>")
    assert all([is_refused(connection) for connection in connections])
    assert anna.stored() == {} and len(anna.request("PROPFIND", pieces).xml) == 1
