"""What an ordinary account can try against a node, or against the files of others."""

import pytest

from harness.documents import pdf, put
from harness.machine import needs
from harness.waiting import eventually

# Normalising these marks sorts them, which takes quadratic time. A request would not end.
MARKS = "a" + "\u0301" * 200_000 + "\u0316" * 200_000


def pdf_string(text):
    return b"<FEFF" + text.encode("utf-16-be").hex().encode() + b">"


@needs("bwrap", "pdftotext")
def test_combining_marks_in_a_title_stop_no_renderer(anna):
    info = b"trailer<</Info<</Title" + pdf_string(MARKS) + b">>"
    file = put(anna, "a.pdf", pdf("text").replace(b"trailer<<", info))
    assert anna.api("GET", f"files/{file}/pages") == {"count": 1}


@needs("bwrap", "pdftotext")
def test_combining_marks_in_a_word_stop_no_thumbnails(anna):
    actual = b"/Span<</ActualText" + pdf_string(f"first\n{MARKS}\n") + b">>BDC"
    file = put(anna, "a.pdf", pdf(b"BT /F 16 Tf 60 720 Td " + actual + b" (x)Tj EMC ET"))
    assert anna.api("GET", f"files/{file}/pages/1/text")["words"][0]["text"] == "first"


def test_a_hidden_file_displaces_no_hit(anna, ben):
    """The index can't know that a denial also hides the file's conflicted copy."""
    team = anna.create_folder("Team")
    denied = anna.put(team, "plan.txt", b"nothing")
    anna.api("PUT", f"folders/{team}/files/plan.txt?on_conflict=copy", b"merger merger", headers={"If-None-Match": "*"})
    anna.share(team, ben)
    anna.share(denied, ben, "none")
    anna.find("merger")
    ben.put_many("root", {f"{number}.txt": b"merger takeover" for number in range(1000)})

    def count(word):
        answer = ben.search(word, limit=1)
        return not answer["pending"] and not answer["partial"] and answer["facets"]["type"][0]["count"]

    assert [eventually(lambda: count(word)) for word in ("takeover", "merger")] == [1000, 1000]


@needs("bwrap", "pdftotext")
def test_cached_pages_follow_the_rights_of_their_file(anna, ben):
    team = anna.create_folder("Team")
    for text in "secret", "public":
        file = anna.put(team, "a.pdf", pdf(text), "application/pdf")
    paths = [f"files/{file}/pages{rest}" for rest in ("", "/1", "/1/text")]

    def check_refused(query=""):
        for path in paths:
            with pytest.raises(AssertionError, match=r", 40[34], "):
                ben.api("GET", path + query)

    for path in paths:
        anna.api("GET", path + "?version=1")
    share = anna.share(team, ben)
    for path in paths:
        ben.api("GET", path)
    check_refused("?version=1")
    anna.api("DELETE", f"files/{file}")
    check_refused()
    anna.api("POST", f"files/{file}/restore")
    anna.api("DELETE", f"shares/{share['share_id']}")
    check_refused()
    drop = anna.api("POST", "shares/public", {"resource_id": team, "permission": "upload"})
    check_refused(f"?link={drop['short_code']}")
