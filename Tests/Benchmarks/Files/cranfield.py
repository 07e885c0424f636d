"""The Cranfield collection: 1,400 abstracts, 225 questions, and the abstracts that answer each."""

import hashlib
import math
import re
import sys
import urllib.request

SOURCE = "https://raw.githubusercontent.com/oussbenk/cranfield-trec-dataset/1208e6edfb6cb2527b2c44398d3d8fefd3249144"
CHECKSUMS = {
    "cran.all.1400.xml": "369eb64e59d855b62463832f1338f471cede578571ee7fb33e3592a2a138ff47",
    "cran.qry.xml": "b609a59e980857ba59d098f33433822a5c200bcf6836a320babf2b1a5e7545eb",
    "cranqrel.trec.txt": "98a13b4913d61a02690725aee7ac4f6a1979c13fc9088ad9b4a81be58b1a6f11",
}


def read(folder, name):
    """Downloads the file unless the folder has it."""
    path = folder / name
    if not path.exists():
        try:
            with urllib.request.urlopen(f"{SOURCE}/{name}", timeout=60) as answer:
                content = answer.read()
        except OSError as error:
            sys.exit(f"cannot download {SOURCE}/{name}: {error}; give a folder that has it with --cranfield")
        folder.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)
    if hashlib.sha256(path.read_bytes()).hexdigest() != CHECKSUMS[name]:
        sys.exit(f"{path} has the wrong checksum; delete it")
    return path.read_text()


def elements(tag, xml):
    return [" ".join(text.split()) for text in re.findall(f"<{tag}>(.*?)</{tag}>", xml, re.S)]


class Cranfield:
    """Abstracts and questions are numbered by their position, from 0."""

    def __init__(self, folder):
        abstracts, questions, judgments = (read(folder, name) for name in CHECKSUMS)
        self.abstracts, self.questions = elements("text", abstracts), elements("title", questions)
        self.relevant = [set() for _ in self.questions]
        for line in judgments.splitlines():
            question, _, abstract, grade = map(int, line.split())
            if grade:
                self.relevant[question - 1].add(abstract - 1)

    def ndcg(self, question, found):
        """Returns nDCG@10: 1 if the first ten results are as good as possible, and 0 if none is relevant."""
        gains, relevant = [1 / math.log2(rank + 2) for rank in range(10)], self.relevant[question]
        return sum(gain for gain, abstract in zip(gains, found) if abstract in relevant) / sum(gains[:len(relevant)])

    def text(self, random, size):
        """Joins random abstracts to a text of this many bytes."""
        text = ""
        while len(text) < size:
            text += random.choice(self.abstracts) + "\n"
        return text[:size]
