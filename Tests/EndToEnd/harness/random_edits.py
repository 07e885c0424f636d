"""Random edits in the format of python-ottype, which judges the server's and the page's transformation."""

import ottype


def random_text(random, length):
    return "".join(random.choices("ab \r\né\u0301語😀", k=length))


def random_edit(random, text):
    steps = []
    for _ in range(random.randint(1, 6)):
        kind, count = random.choice(["keep", "insert", "delete"]), random.randint(1, 4)
        if kind == "insert":
            steps.append(random_text(random, count))
        elif text:
            steps.append(len(text[:count]) if kind == "keep" else {"d": text[:count]})
            text = text[count:]
    return ottype.normalize(steps)


def steps_of(edit):
    """Converts an edit to Cairn's format."""
    return [-len(step["d"]) if isinstance(step, dict) else step for step in edit]
