"""The gallery, docs/protocols.md, says what is true of the shipped specs."""

import re

from called import REPO
from shipped import NAMES

ENTRY = re.compile(r"^- \[`(\w+)`\]\(\.\./specs/\1/README\.md\): .+?(?: \*\((.+)\)\*)?$", re.M)


def read_entries():
    """The name and the marks of each protocol."""
    return ENTRY.findall((REPO / "docs" / "protocols.md").read_text(encoding="utf-8"))


def test_every_protocol_links_to_its_source_and_bugs():
    names = [name for name, _ in read_entries()]
    assert sorted(names) == sorted(NAMES)
    for name in names:
        readme = (REPO / "specs" / name / "README.md").read_text(encoding="utf-8")
        source = readme.partition("## Source")[2].partition("\n## ")[0]
        assert re.search(r"\d{4}", source), name
        assert re.search(r"\| (violates|deadlock|fault)", readme.partition("## Instances")[2]), name


def test_the_marks_tell_protocols_apart():
    marks = dict(read_entries())
    assert marks["consensus"] == "proved"
    assert marks["zookeeper"] == ""
    assert marks["raft"] == "proved, runs with clients"
    assert marks["chord"] == "runs"
