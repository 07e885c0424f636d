"""General WebDAV clients."""

import re
import shutil

import pytest

from harness.accounts import MIB, hashes, make_tree
from harness.machine import needs
from harness.waiting import eventually


@needs("litmus")
@pytest.mark.parametrize("path", [pytest.param("dav", marks=pytest.mark.smoke), "remote.php/dav/files/{user}"])
def test_litmus_passes_all_checks(anna, new_balancer, path):
    # Over TLS, litmus would skip its check of `Expect: 100-continue`.
    url = f"{new_balancer(is_plain=True).url}/{path.format(user=anna.name)}/"
    output = anna.run("litmus", "--keep-going", url, anna.name, anna.app_password).stdout
    summaries = re.findall(r"summary for `(\w+)': of (\d+) tests run: (\d+) passed", output)
    print(summaries)
    assert len(summaries) == 5 and all(run == passed for _, run, passed in summaries), output
    assert not re.search("WARNING|SKIPPED", output), output


@needs("cadaver")
def test_cadaver_edits_files_and_properties(anna, new_balancer):
    source = make_tree(anna.home / "source")
    (anna.home / ".netrc").write_text(f"machine 127.0.0.1 login {anna.name} password {anna.app_password}\n")
    output = anna.run("cadaver", f"{new_balancer(is_plain=True).url}/dav/", input="\n".join([
        "mkcol docs", "put source/a/b/c/deep.bin docs/one.bin", "copy docs/one.bin docs/two.bin",
        "propset docs/two.bin colour green", "move docs/two.bin docs/three.bin", "propget docs/three.bin colour",
        "lock docs/three.bin", "put source/UPPER.txt docs/three.bin", "unlock docs/three.bin", "ls docs",
        "get docs/one.bin back.bin", "delete docs/one.bin", "quit", ""])).stdout
    assert "failed" not in output and "green" in output, output
    assert (anna.home / "back.bin").read_bytes() == (source / "a/b/c/deep.bin").read_bytes()
    assert anna.stored() == {"docs/three.bin": hashes(source)["UPPER.txt"]}


@needs("curl")
@pytest.mark.smoke
def test_curl_uploads_from_a_pipe_and_resumes_a_download(anna, gateway):
    source = make_tree(anna.home / "source", large=5 * MIB)
    curl = f"curl -sSf --cacert {anna.ca} -u {anna.name}:{anna.app_password} {gateway.url}/dav/large.bin"
    anna.run("bash", "-ec", f"""
        cat source/large.bin | {curl} -T -
        {curl} -r 0-999999 -o back.bin
        {curl} -C - -o back.bin
        cmp source/large.bin back.bin""")
    assert anna.stored() == {"large.bin": hashes(source)["large.bin"]}


@needs("mount.davfs", "FUSE", "root")
@pytest.mark.parametrize("loses_node", [False, True])
def test_davfs2_mounts_the_drive(anna, new_balancer, kill, loses_node):
    source, mount = make_tree(anna.home / "source", large=5 * MIB), anna.home / "mount"
    balancer = new_balancer(is_plain=True)
    if loses_node:
        balancer.after(3 * MIB, kill)
    mount.mkdir()
    # On recent kernels, listing a folder fails with EINVAL if davfs2 has its default buffer.
    (anna.home / "davfs2.conf").write_text("delay_upload 0\nbuf_size 64\n")
    anna.run(
        "mount.davfs", f"{balancer.url}/dav/", mount, "-o", f"conf={anna.home}/davfs2.conf",
        input=f"{anna.name}\n{anna.app_password}\n")
    try:
        shutil.copytree(source, mount / "tree", copy_function=shutil.copyfile)
        for folder in source, mount / "tree":
            (folder / "a").rename(folder / "moved")
            (folder / "UPPER.txt").write_text("edited")
            (folder / "empty").unlink()
        assert hashes(mount / "tree") == hashes(source)
    finally:
        anna.run("umount", "-i", mount)
    # The daemon finishes its uploads after the unmount.
    eventually(lambda: bool(kill.dead) == loses_node)
    kill.revive()
    eventually(lambda: anna.stored("tree") == hashes(source))
