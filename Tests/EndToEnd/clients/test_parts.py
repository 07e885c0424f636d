"""Uploads in parts that exceed the pages of a shard, or that outlast the node that began them."""

import hashlib
import random
from concurrent.futures import ThreadPoolExecutor

from harness.accounts import MIB


def assemble(anna, folder, name, content, node=1):
    return anna.request("MOVE", f"{folder}/.file", node=node, headers={
        "Destination": f"/remote.php/dav/files/{anna.name}/{name}", "OC-Total-Length": str(len(content)),
        "OC-Checksum": f"SHA1:{hashlib.sha1(content).hexdigest()}"})


def test_more_pieces_than_a_page_holds_become_one_file(anna):
    folder = f"/remote.php/dav/uploads/{anna.name}/many"
    pieces = [random.Random(number).randbytes(1 + number % 50) for number in range(1_100)]
    assert anna.request("MKCOL", folder).status == 201

    def send(number):
        return anna.request("PUT", f"{folder}/{number}", pieces[number], node=1 + number % 3).status

    with ThreadPoolExecutor(8) as pool:
        assert set(pool.map(send, reversed(range(len(pieces))))) == {201}
    assert len(anna.request("PROPFIND", folder, headers={"Depth": "1"}).xml) == 1 + len(pieces)
    content = b"".join(pieces)
    assert assemble(anna, folder, "joined", content).status == 201
    assert anna.dav("GET", "joined").body == content
    assert anna.dav("GET", "joined", headers={"Range": "bytes=-500"}).body == content[-500:]


def test_an_upload_continues_when_its_node_is_dead(anna, kill):
    folder, content = f"/remote.php/dav/uploads/{anna.name}/moved", random.Random(1).randbytes(MIB)
    assert anna.request("MKCOL", folder, node=3).status == 201
    assert anna.request("PUT", f"{folder}/1", content[:300_000], node=3).status == 201
    kill(3)
    assert anna.request("PUT", f"{folder}/2", content[300_000:], node=1).status == 201
    assert assemble(anna, folder, "joined", content, node=2).status == 201
    assert anna.dav("GET", "joined").body == content


def test_a_part_with_a_manifest_is_copied_and_completed_twice(anna):
    s3, content = anna.s3(), random.Random(2).randbytes(41 * MIB)
    s3.create_bucket(Bucket="large")

    def upload(key, send, **arguments):
        target = {"Bucket": "large", "Key": key}
        target["UploadId"] = s3.create_multipart_upload(**target)["UploadId"]
        sent = send(**target, PartNumber=1, **arguments)
        parts = {"Parts": [{"PartNumber": 1, "ETag": sent.get("CopyPartResult", sent)["ETag"]}]}
        tags = {s3.complete_multipart_upload(**target, MultipartUpload=parts)["ETag"] for _ in range(2)}
        assert len(tags) == 1
        return tags.pop()

    tag = upload("original", s3.upload_part, Body=content)
    assert tag == f'"{hashlib.md5(hashlib.md5(content).digest()).hexdigest()}-1"'
    upload("copy", s3.upload_part_copy, CopySource="large/original", CopySourceRange=f"bytes=7-{len(content) - 10}")
    assert s3.get_object(Bucket="large", Key="copy")["Body"].read() == content[7:-9]
