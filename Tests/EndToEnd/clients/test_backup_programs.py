"""Programs that copy trees: rclone, awscli, s3cmd and restic."""

import pytest

from harness.accounts import MIB, hashes, make_tree
from harness.machine import needs

smoke = pytest.mark.smoke
# Clients send other forms of body over plain HTTP than over TLS.
both_schemes = pytest.mark.parametrize("is_plain", [True, False], ids=["http", "https"])


def change(tree):
    (tree / "a").rename(tree / "moved")
    (tree / "UPPER.txt").write_text("edited")
    (tree / "with space.txt").unlink()


@needs("rclone")
@pytest.mark.parametrize("kind", ["other", pytest.param("nextcloud", marks=smoke), pytest.param("s3", marks=smoke)])
def test_rclone_syncs_in_both_directions(anna, gateway, kind):
    source = make_tree(anna.home / "source", large=11 * MIB)
    if kind == "s3":
        rclone = anna.rclone(kind, f"{gateway.url}/s3", upload_cutoff="5M", chunk_size="5M")
    else:
        rclone = anna.rclone(kind, gateway.url)
    rclone("sync", "--retries=1", source, "cairn:tree")
    assert anna.stored("tree") == hashes(source)
    assert "There was nothing to transfer" in rclone("sync", "-v", source, "cairn:tree").stdout

    change(source)
    rclone("sync", "--retries=1", "--track-renames", source, "cairn:tree")
    rclone("copyto", "--retries=1", "cairn:tree/large.bin", "cairn:tree/copy.bin")
    rclone("moveto", "--retries=1", "cairn:tree/copy.bin", "cairn:tree/moved/large.bin")
    (source / "moved/large.bin").write_bytes((source / "large.bin").read_bytes())
    rclone("sync", "--retries=1", "cairn:tree", "back")
    assert hashes(anna.home / "back") == anna.stored("tree") == hashes(source)
    rclone("purge", "cairn:tree")
    assert anna.stored() == {}


@both_schemes
def test_awscli_syncs_and_moves(anna, new_balancer, is_plain):
    source = make_tree(anna.home / "source", large=17 * MIB)
    aws = anna.aws(new_balancer(offset=5, is_plain=is_plain).url)
    aws("s3", "mb", "s3://tree")
    aws("s3", "sync", source, "s3://tree")
    assert aws("s3", "sync", source, "s3://tree").stdout == ""
    change(source)
    aws("s3", "sync", "--delete", source, "s3://tree")
    aws("s3", "mv", "s3://tree/large.bin", "s3://tree/moved/large.bin")
    (source / "large.bin").rename(source / "moved/large.bin")
    aws("s3", "sync", "s3://tree", "back")
    assert hashes(anna.home / "back") == anna.stored("tree") == hashes(source)
    link = aws("s3", "presign", "s3://tree/UPPER.txt").stdout.strip()
    assert anna.run("curl", "-sSf", "--cacert", anna.ca, link).stdout == "edited"
    aws("s3", "rb", "--force", "s3://tree")
    assert anna.names("root") == []


@smoke
@both_schemes
def test_boto3_transfers_with_its_defaults(anna, new_balancer, is_plain):
    source = make_tree(anna.home / "source", large=9 * MIB, count=0)
    s3 = anna.s3(new_balancer(offset=5, is_plain=is_plain).url)
    s3.create_bucket(Bucket="tree")
    forms = set()
    for operation in "PutObject", "UploadPart":
        s3.meta.events.register(
            f"before-send.s3.{operation}", lambda request, **_: forms.add(request.headers["X-Amz-Content-SHA256"]))
    for path in hashes(source):
        s3.upload_file(source / path, "tree", path)
    assert is_plain or forms == {b"STREAMING-UNSIGNED-PAYLOAD-TRAILER"}
    pages = s3.get_paginator("list_objects_v2").paginate(Bucket="tree", PaginationConfig={"PageSize": 4})
    keys = [entry["Key"] for page in pages for entry in page["Contents"]]
    assert keys == sorted(hashes(source), key=str.encode)
    for key in keys:
        (anna.home / "back" / key).parent.mkdir(parents=True, exist_ok=True)
        s3.download_file("tree", key, anna.home / "back" / key)
    assert hashes(anna.home / "back") == anna.stored("tree") == hashes(source)


@needs("s3cmd")
def test_s3cmd_syncs_in_both_directions(anna, s3_gateway):
    source, s3cmd = make_tree(anna.home / "source", large=17 * MIB), anna.s3cmd(s3_gateway.url)
    s3cmd("mb", "s3://tree")
    assert "WARNING" not in s3cmd("sync", f"{source}/", "s3://tree/").stdout
    assert "upload:" not in s3cmd("sync", f"{source}/", "s3://tree/").stdout
    change(source)
    s3cmd("sync", "--delete-removed", f"{source}/", "s3://tree/")
    s3cmd("info", "s3://tree/large.bin")
    (anna.home / "back").mkdir()
    assert "WARNING" not in s3cmd("sync", "s3://tree/", "back/").stdout
    assert hashes(anna.home / "back") == anna.stored("tree") == hashes(source)
    s3cmd("rb", "--recursive", "--force", "s3://tree")
    assert anna.names("root") == []


@needs("restic")
@both_schemes
def test_restic_backs_up_prunes_and_restores(anna, new_balancer, is_plain):
    source = make_tree(anna.home / "source", large=20 * MIB)
    restic = anna.restic(new_balancer(is_plain=is_plain).url)
    restic("init")
    restic("backup", "source")
    change(source)
    restic("backup", "source")
    restic("forget", "--keep-last", 1, "--prune")
    restic("check", "--read-data")
    restic("restore", "latest", "--target", "back")
    assert hashes(anna.home / "back/source") == hashes(source)


@needs("rclone")
def test_a_mirror_never_loses_a_decomposed_name_silently(anna, s3_gateway):
    source = anna.home / "source"
    source.mkdir()
    for name, size in ("cafe\u0301", 1), ("large e\u0301", 9 * MIB), ("th\u00e9", 1):
        (source / name).write_bytes(bytes(size))
    aws = anna.aws(s3_gateway.url)
    aws("s3", "mb", "s3://tree")
    refused = aws("s3", "sync", "--delete", source, "s3://tree", check=False)
    assert refused.returncode != 0 and refused.stdout.count("Unicode form C") == 2
    assert "Unicode form C" in aws("s3", "cp", "s3://tree/th\u00e9", "s3://tree/e\u0301", check=False).stdout
    assert list(anna.stored("tree")) == ["th\u00e9"]
    rclone = anna.rclone("s3", s3_gateway.url)
    rclone("sync", source, "cairn:tree")
    assert "There was nothing to transfer" in rclone("sync", "-v", source, "cairn:tree").stdout
    assert sorted(anna.stored("tree")) == ["caf\u00e9", "large \u00e9", "th\u00e9"]
