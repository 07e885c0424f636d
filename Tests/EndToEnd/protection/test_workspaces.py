"""Thumbnails, pages and the search index on an encrypted node."""

from pathlib import Path

from harness.machine import needs
from harness.waiting import eventually

MARKER = b"zebrafinchmarker"
PDF = b"""%%PDF-1.4
1 0 obj <</Type /Catalog /Pages 2 0 R>> endobj
2 0 obj <</Type /Pages /Kids [3 0 R] /Count 1>> endobj
3 0 obj <</Type /Page /Parent 2 0 R /MediaBox [0 0 600 800] /Contents 4 0 R
  /Resources <</Font <</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>>>>>>>> endobj
4 0 obj <</Length 92>> stream
BT /F 12 Tf 60 700 Td (This page has enough words to be no scan, and a %s) Tj ET
endstream endobj
trailer <</Root 1 0 R>>
""" % MARKER


def files_with(text, folder):
    def contains(path):
        try:
            return path.is_file() and text in path.read_bytes()
        except FileNotFoundError:  # the node has just removed it
            return False

    return [path for path in folder.rglob("*") if contains(path)]


def is_document_in_memory(descriptor):
    try:
        return descriptor.readlink().name.startswith("memfd:") and descriptor.read_bytes() == PDF
    except FileNotFoundError:  # the node has just closed it
        return False


@needs("bwrap", "pdftotext", "vipsthumbnail")
def test_programs_get_their_files_in_memory_and_caches_are_encrypted(start_cluster, tmp_path):
    cluster = start_cluster(LOCAL_KEY_FILE=str(tmp_path / "key"))
    anna = cluster.user("anna")
    file = anna.put("root", "a.pdf", PDF, "application/pdf")

    def view(page):
        """The viewed document is in the node's own memory, which no other user can fill and a crash frees."""
        anna.api("GET", f"files/{file}/pages/{page}")
        descriptors = Path(f"/proc/{(cluster.folder / '1/pid').read_text().strip()}/fd")
        assert any(map(is_document_in_memory, descriptors.iterdir()))

    thumbnail = anna.api("GET", f"files/{file}/thumbnail")
    assert b"WEBP" in thumbnail
    eventually(lambda: anna.api("GET", f"search?q={MARKER.decode()}")["results"])
    view("1/text")
    cluster.run("kill", 1)
    data = cluster.data(1)
    assert len(files_with(b"CAIRNENC", data / "pictures")) >= 3 and files_with(b"CAIRNENC", data / "search")
    assert files_with(MARKER, data) == files_with(thumbnail[:64], data) == []

    cluster.run("restart", 1)
    cached = {path: path.stat().st_mtime_ns for path in data.glob("pictures/new/*")}
    assert anna.api("GET", f"files/{file}/thumbnail") == thumbnail
    assert cached == {path: path.stat().st_mtime_ns for path in cached}
    view("1")
