"""Builds documents for the tests, and waits for their text."""

import io
import re
import subprocess
import zipfile
import zlib

from harness.waiting import eventually


def put(user, name, content):
    """Uploads a file whose type the server guesses."""
    return user.put("root", name, content, "application/octet-stream")


def outcome(user, file):
    """Returns the `text` of a file's details once no job is left for it."""
    def look():
        text = user.api("GET", f"files/{file}")["text"]
        return " yet." not in text.get("reason", "") and text

    return eventually(look)


def words(text):
    return re.findall(r"\w+", text.lower())


def stream(content, entries=""):
    packed = zlib.compress(content)
    return f"<</Length {len(packed)}/Filter/FlateDecode{entries}>>stream\n".encode() + packed + b"\nendstream"


def pdf(*pages, entries="", forms=()):
    """Each page is a text, or the bytes of drawing commands, or a scan. Form N is named `/XN`."""
    objects = [b"<</Type/Catalog/Pages 2 0 R>>", None, b"<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>"]
    named = "".join(f"/X{number} {4 + number} 0 R" for number in range(len(forms)))
    objects += [stream(form, f"/Subtype/Form/BBox[0 0 600 800]/Resources<</XObject<<{named}>>>>") for form in forms]
    kids = []
    for page in pages:
        image = ""
        if isinstance(page, tuple):
            width, height, pixels = page
            objects.append(stream(
                pixels, f"/Subtype/Image/Width {width}/Height {height}/ColorSpace/DeviceGray/BitsPerComponent 8"))
            image, page = f"/Scan {len(objects)} 0 R", b"600 0 0 800 0 0 cm /Scan Do"
        elif isinstance(page, str):
            page = ("BT /F 16 Tf 18 TL 60 720 Td " + "".join(f"({line})'" for line in page.split("\n")) + " ET").encode()
        objects.append(stream(page))
        objects.append(
            f"<</Type/Page/Parent 2 0 R/MediaBox[0 0 600 800]{entries}/Contents {len(objects)} 0 R"
            f"/Resources<</Font<</F 3 0 R>>/XObject<<{named}{image}>>>>>>".encode())
        kids.append(f"{len(objects)} 0 R")
    objects[1] = f"<</Type/Pages/Count {len(kids)}/Kids[{' '.join(kids)}]>>".encode()
    body, table = bytearray(b"%PDF-1.4\n"), f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, content in enumerate(objects, 1):
        table += f"{len(body):010} 00000 n \n"
        body += f"{number} 0 obj\n".encode() + content + b"\nendobj\n"
    return bytes(body) + f"{table}trailer<</Root 1 0 R/Size {len(objects) + 1}>>\nstartxref\n{len(body)}\n%%EOF".encode()


def picture(text, *options):
    return subprocess.run(
        ["pdftoppm", "-r", "150", "-gray", *options, "-"], input=pdf(text), capture_output=True, check=True).stdout


def scan(text):
    """A page for `pdf` that shows the text only as pixels."""
    _, size, _, pixels = picture(text).split(b"\n", 3)
    return *map(int, size.split()), pixels


def archive(entries):
    """The content of an entry is a text, or an iterable of bytes."""
    output = io.BytesIO()
    with zipfile.ZipFile(output, "w", zipfile.ZIP_DEFLATED) as zipped:
        for name, content in entries.items():
            with zipped.open(name, "w") as entry:
                entry.writelines([content.encode()] if isinstance(content, str) else content)
    return output.getvalue()


def docx(body):
    return archive({"word/document.xml": f'<w:document xmlns:w="w"><w:body>{body}</w:body></w:document>'})


def flat_office(kind, body):
    """An OpenDocument file in one XML document, which LibreOffice converts to any other format."""
    spaces = "".join(
        f' xmlns:{prefix}="urn:oasis:names:tc:opendocument:xmlns:{name}:1.0"' for prefix, name in dict(
            office="office", text="text", table="table", draw="drawing", svg="svg-compatible").items())
    return (
        f'<?xml version="1.0"?><office:document{spaces} office:version="1.2" '
        f'office:mimetype="application/vnd.oasis.opendocument.{kind}">'
        f"<office:body><office:{kind}>{body}</office:{kind}></office:body></office:document>")
