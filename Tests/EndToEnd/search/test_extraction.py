"""The text and the pages of documents, with the real programs.

OCRMYPDF_RESOURCES is the folder `tests/resources` of OCRmyPDF's source package, which has real scans."""

import collections
import os
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

import pytest

from harness.cluster import PORT, TLS
from harness.documents import archive, docx, flat_office, outcome, pdf, picture, put, scan, words
from harness.machine import needs
from harness.waiting import eventually
from search.searcher import admin, names

SAMPLES = Path("/usr/share/forensics-samples/original-files")
RESOURCES = Path(os.environ.get("OCRMYPDF_RESOURCES", "/nonexistent"))
SEARCHABLE = {"state": "searchable"}
COVER = "The first page has enough words to be no scan"


def page_of(user, text):
    return user.find(text)["results"][0].get("page")


def as_guest(path, code):
    try:
        return urllib.request.urlopen(f"https://127.0.0.1:{PORT + 10}/api/v1/{path}?link={code}", context=TLS)
    except urllib.error.HTTPError as error:
        return error


@pytest.mark.smoke
@needs("bwrap", "pdftotext")
def test_a_pdf_is_found_at_its_page_which_guests_can_see(anna, ben):
    file = put(anna, "a.pdf", pdf(COVER, "His lease is terminated\nat the end of March"))
    assert page_of(anna, "lease") == 2 and outcome(anna, file) == SEARCHABLE
    assert anna.api("GET", f"files/{file}/pages") == {"count": 2}
    assert ["lease" in text for text in anna.api("GET", f"files/{file}/pages/texts")["texts"]] == [False, True]
    page = anna.api("GET", f"files/{file}/pages/2/text")
    assert (page["text"], page["width"], page["height"]) == ("His lease is terminated\nat the end of March\n", 600, 800)
    assert page["words"][0]["text"] == "His" and page["words"][0]["x"] == 1000 and 1000 < page["words"][0]["y"] < 1200
    code = anna.api("POST", "shares/public", {"resource_id": file})["short_code"]
    assert as_guest(f"files/{file}/pages/2", code).read().startswith(b"\xff\xd8")
    assert [as_guest(f"files/{file}/pages/{number}", code).status for number in (0, 3, 2**62)] == [404] * 3
    limited = anna.api("POST", "shares/public", {"resource_id": file, "download_limit": 1})["short_code"]
    for path in "pages", "pages/2", "pages/2/text", "pages/texts":
        assert b"no_preview" in as_guest(f"files/{file}/{path}", limited).read()
        with pytest.raises(AssertionError, match="404"):
            ben.api("GET", f"files/{file}/{path}")


@pytest.mark.smoke
@needs("bwrap")
def test_office_files_are_found_without_other_programs(anna):
    put(anna, "a.docx", docx(
        "<w:p><w:r><w:t>hipp</w:t></w:r><w:r><w:t>opotamus</w:t><w:tab/><w:t>one</w:t></w:r>"
        "<w:delText>deleted</w:delText></w:p><w:p><w:t>two</w:t></w:p>"))
    put(anna, "b.xlsx", archive({
        "xl/worksheets/sheet1.xml": '<s><c t="s"><v>0</v></c><c><v>4711</v></c><c><is><t>inline</t></is></c></s>',
        "xl/sharedStrings.xml": "<s><si><t>giraffe</t></si></s>"}))
    put(anna, "c.pptx", archive({
        f"ppt/slides/slide{number}.xml": f"<sld><p><t>topic{number}</t></p></sld>" for number in range(11, 0, -1)}))
    assert anna.find("hippopotamus")["results"][0]["snippet"].split() == ["hippopotamus", "one", "two"]
    assert anna.find("4711")["results"][0]["snippet"].split() == ["giraffe", "4711", "inline"]
    assert page_of(anna, "topic10") == 10


@needs("bwrap", "pdftotext")
def test_a_file_says_why_it_cannot_be_searched(anna):
    manifest = "<m:manifest><m:encryption-data/></m:manifest>"
    entity = '<!DOCTYPE d [<!ENTITY e SYSTEM "file:///etc/passwd">]><d><t>&e;</t></d>'
    states = {
        "junk.pdf": (b"%PDF-1.4 junk", "damaged"), "cut.docx": (docx("<w:t>x</w:t>")[:-30], "damaged"),
        "entity.docx": (archive({"word/document.xml": entity}), "damaged"), "blank.docx": (docx(""), "empty"),
        "locked.odt": (archive({"content.xml": "\1\2", "META-INF/manifest.xml": manifest}), "encrypted"),
        "a.zip": (b"PK", "unsupported"), "nothing.pdf": (b"", "empty"), "a.swift": (b"let a", "searchable")}
    files = {name: put(anna, name, content) for name, (content, _) in states.items()}
    assert {name: outcome(anna, file)["state"] for name, file in files.items()} == {
        name: state for name, (_, state) in states.items()}
    with pytest.raises(AssertionError, match="no_preview.*damaged"):
        anna.api("GET", f"files/{files['junk.pdf']}/pages")


@needs("bwrap", "pdftotext")
def test_text_is_invisible_in_the_feed_and_follows_copies_and_renames(anna):
    long = pdf(*["\n".join(f"line {line} of page{page} has these words" for line in range(30)) for page in range(40)])
    saved = anna.api("PUT", "folders/root/files/a.tmp", long)
    file = saved["file_id"]
    assert outcome(anna, file)["state"] == "unsupported"
    renamed = anna.api("PATCH", f"files/{file}", {"name": "a.pdf"})
    assert page_of(anna, "page39") == 40
    after = anna.api("GET", f"files/{file}")
    assert (after["etag"], after["revision"]) == (saved["etag"], renamed["revision"])
    anna.api("POST", f"files/{file}/copy", {"name": "b.pdf", "parent_folder_id": "root"})
    anna.api("PUT", f"files/{file}/content", pdf(COVER))
    assert names(anna.find("page39")) == ["b.pdf"]
    assert anna.api("GET", f"files/{file}/pages?version=1") == {"count": 40}


@needs("bwrap", "pdftotext")
def test_the_words_of_a_rotated_page_are_where_its_picture_has_them(anna):
    file = put(anna, "a.pdf", pdf(b"BT /F 20 Tf 0 1 -1 0 300 200 Tm (Hello) Tj ET", entries="/Rotate 90"))
    page = anna.api("GET", f"files/{file}/pages/1/text")
    assert (page["width"], page["height"], page["words"][0]["x"]) == (800, 600, 2500)


@needs("bwrap", "pdftotext", "tesseract", "vipsthumbnail")
@pytest.mark.smoke
def test_scans_and_photos_are_recognized(anna):
    file = put(anna, "a.pdf", pdf(COVER, scan("His lease is terminated"), COVER + " either"))
    put(anna, "b.png", picture("The invoice is overdue", "-png"))
    assert (page_of(anna, "lease"), page_of(anna, "either"), page_of(anna, "overdue")) == (2, 3, None)
    page = anna.api("GET", f"files/{file}/pages/2/text")
    assert (page["text"].strip(), page["words"]) == ("His lease is terminated", [])
    paths = put(anna, "paths.png", b"/usr/share/doc/libvips42/a.png\n")
    assert outcome(anna, paths)["state"] == "damaged"


SLIDE = ('<draw:page><draw:frame svg:width="20cm" svg:height="5cm" svg:x="2cm" svg:y="2cm">'
         "<draw:text-box><text:p>{}</text:p></draw:text-box></draw:frame></draw:page>")
OFFICE = {
    "fodt": (flat_office("text", "<text:p>A <text:span>rhino</text:span>ceros</text:p>"), "docx odt doc rtf"),
    "fods": (flat_office("spreadsheet", '<table:table><table:table-row><table:table-cell office:value-type="string">'
             "<text:p>rhinoceros</text:p></table:table-cell></table:table-row></table:table>"), "xlsx ods xls"),
    "fodp": (flat_office("presentation", SLIDE.format("Welcome") + SLIDE.format("rhinoceros")), "pptx odp ppt")}


@needs("bwrap", "pdftotext", "soffice")
@pytest.mark.parametrize("source, kind", [(source, kind) for source in OFFICE for kind in OFFICE[source][1].split()])
def test_each_office_format_is_found_and_previewed(anna, tmp_path, source, kind):
    (tmp_path / f"a.{source}").write_text(OFFICE[source][0])
    subprocess.run(
        ["soffice", f"-env:UserInstallation=file://{tmp_path.parent}/profile", "--headless", "--convert-to", kind,
         f"a.{source}"], cwd=tmp_path, check=True, capture_output=True)
    file = put(anna, f"a.{kind}", (tmp_path / f"a.{kind}").read_bytes())
    page = page_of(anna, "rhinoceros") or 1
    assert page == anna.api("GET", f"files/{file}/pages")["count"] == (2 if source == "fodp" else 1)
    assert "rhinoceros" in anna.api("GET", f"files/{file}/pages/{page}/text")["text"]


@needs("bwrap")
def test_zip_bombs_are_stopped(anna):
    def bomb(start, block):
        return archive({"word/document.xml": [start] + [block * ((1 << 20) // len(block))] * 1024})

    assert outcome(anna, put(anna, "a.docx", bomb(b"<d>", b" ")))["state"] == "too_large"
    wordy = put(anna, "b.docx", bomb(b"<d><t>", b"boom "))
    assert outcome(anna, wordy) == {"state": "searchable", "reason": "Only a part of the file is searched."}
    assert names(anna.find("boom")) == ["b.docx"]


@pytest.mark.timing  # The reader has the lowest priority, and must use up its CPU time.
@needs("bwrap", "pdftotext")
def test_an_endless_pdf_is_stopped_while_transfers_continue(anna):
    forms = [f"/X{number + 1} Do ".encode() * 10 for number in range(15)] + [b"0 0 m 1 1 l S"]
    file = put(anna, "a.pdf", pdf(b"/X0 Do", forms=forms))
    assert anna.api("GET", f"files/{put(anna, 'b.bin', bytes(100_000))}/download") == bytes(100_000)
    assert outcome(anna, file)["state"] == "too_slow"
    assert not admin("job", "list")


@needs("bwrap", "pdftotext")
def test_endless_documents_delay_no_text_of_another_user(start_cluster):
    cluster = start_cluster()
    anna, ben = cluster.user("anna"), cluster.user("ben")
    forms = [f"/X{number + 1} Do ".encode() * 10 for number in range(15)] + [b"0 0 m 1 1 l S"]
    for number in range(os.cpu_count() + 2):
        put(anna, f"{number}.pdf", pdf(b"/X0 Do", forms=forms))
    time.sleep(3)
    file = put(ben, "a.pdf", pdf(COVER))
    eventually(lambda: ben.api("GET", f"files/{file}")["text"]["state"] == "searchable", seconds=20)


@needs("bwrap", "pdftotext")
@pytest.mark.skipif(not SAMPLES.exists(), reason="forensics-samples-files is not installed")
def test_debians_samples(anna):
    files = {path.name: put(anna, path.name, path.read_bytes()) for path in (SAMPLES / "text1").iterdir()}
    for name, file in files.items():
        assert outcome(anna, file)["state"] == ("encrypted" if "pass" in name else "searchable"), name
    assert sorted(names(anna.find('"this is a text"', 3))) == ["a-text.docx", "a-text.odt", "a-text.pdf"]
    with pytest.raises(AssertionError, match="no_preview.*password"):
        anna.api("GET", f"files/{files['a-text-pass-peanuts.pdf']}/pages/1")


@needs("bwrap", "pdftotext", "tesseract", "vipsthumbnail")
@pytest.mark.skipif(not RESOURCES.exists(), reason="OCRMYPDF_RESOURCES is not set")
def test_real_scans(anna):
    files = {
        name: put(anna, name, (RESOURCES / name).read_bytes())
        for name in ("linn.pdf", "linn.png", "invalid.pdf", "enormous.pdf", "blank.pdf")}
    states = {name: outcome(anna, file)["state"] for name, file in files.items()}
    assert [states[name] for name in ("linn.png", "invalid.pdf", "blank.pdf")] == ["searchable", "damaged", "empty"]
    assert len(anna.api("GET", f"files/{files['enormous.pdf']}/pages/1")) < 4 << 20
    truth = collections.Counter(words((RESOURCES / "linn.txt").read_text()))
    del truth["0"]  # The transcript has this digit for each bullet.
    found = collections.Counter(words(anna.api("GET", f"files/{files['linn.pdf']}/pages/1/text")["text"]))
    share = (truth & found).total() / truth.total()
    print(f"{share:.1%} of the words were recognized; {states}")
    assert share > 0.97
