"""Team drives over WebDAV and S3."""

import pytest
from botocore.exceptions import ClientError

from harness.accounts import MIB, Account, hashes, make_tree
from harness.cluster import create_team
from harness.machine import needs


@needs("rclone")
@pytest.mark.parametrize("kind", ["s3", "other", "nextcloud"])
def test_rclone_syncs_with_a_team_drive(anna, ben, kind):
    name, root = create_team(anna, anna, write=ben)
    if kind == "s3":
        rclone, remote = ben.rclone(kind, f"https://127.0.0.1:{ben.port + 15}", upload_cutoff="5M"), f"cairn:team--{name}"
    else:
        rclone, remote = ben.rclone(kind, f"https://127.0.0.1:{ben.port + 10}"), f"cairn:Shared with me/{name}"
    tree = make_tree(ben.home / "tree", large=11 * MIB, count=3)
    rclone("sync", tree, remote)
    (tree / "a/b/c/deep.bin").unlink()
    rclone("sync", tree, remote)
    assert {path: digest for path, digest in anna.hashes(root).items() if digest} == hashes(tree)
    rclone("check", "--download", tree, remote)
    assert ben.names("root") == []


def test_a_teams_bucket_follows_the_membership(anna, ben, tmp_path):
    name, root = create_team(anna, anna, read=ben)
    bucket, manager, viewer, outsider = f"team--{name}", anna.s3(), ben.s3(), Account(tmp_path / "otto").s3()
    manager.put_object(Bucket=bucket, Key="docs/plan", Body=b"plan")
    assert [found["Name"] for found in viewer.list_buckets()["Buckets"]] == [bucket]
    viewer.create_bucket(Bucket="own")
    viewer.copy_object(Bucket="own", Key="plan", CopySource=f"{bucket}/docs/plan")
    assert viewer.get_object(Bucket="own", Key="plan")["Body"].read() == b"plan"
    for change in viewer.put_object, viewer.delete_object, viewer.create_multipart_upload:
        with pytest.raises(ClientError, match="AccessDenied"):
            change(Bucket=bucket, Key="docs/plan")
    with pytest.raises(ClientError, match="AccessDenied"):
        manager.delete_bucket(Bucket=bucket)
    for listing in outsider.list_objects_v2, outsider.list_multipart_uploads:
        with pytest.raises(ClientError, match="NoSuchBucket"):
            listing(Bucket=bucket)
    # A folder in the user's own drive takes precedence.
    anna.create_folder(bucket)
    manager.put_object(Bucket=bucket, Key="private")
    assert anna.names(root) == ["docs"]
    anna.api("DELETE", f"teams/{name}")
    with pytest.raises(ClientError, match="NoSuchBucket"):
        viewer.list_objects_v2(Bucket=bucket)
    listed = ben.dav("PROPFIND", "Shared with me", headers={"Depth": "1"})
    assert listed.status == 207 and name.encode() not in listed.body
