"""Renaming and completion of the names that `let`, `lambda` and tuples bind."""

from __future__ import annotations

import re

import pytest

from spectrace.editors.lsp.completion import complete
from spectrace.editors.lsp.renaming import apply_edits, rename
from spectrace.editors.lsp.specs import Specs

SPEC = """protocol journal
record Entry(seq: 0..2, done: bool)
var log: seq[Entry] = []
var head: Entry? = none
def position(e: Entry) = e.seq
steps drain
    while head != none
        action Finish
            head.done := true
            log += [head]
invariant Sum: reduce(lambda total, item: total + item.seq, log, 0) < 9
invariant Least: log == [] or (let low = min(log, key = position). low.done)
invariant Placed: forall (place, entry) in enumerate(log). entry.seq >= place
step Stays: head' != none implies head.done'
"""


@pytest.mark.parametrize("old", ["total", "item", "low", "position", "place", "head", "done"])
def test_every_use_is_renamed(old, tmp_path):
    specs = Specs()
    specs.change(path := str(tmp_path / "journal.spec"), SPEC)
    document = specs.document(path)
    name = document.name_at(document.places.at(SPEC.rindex(old)))
    (edits,) = rename(specs, document, name, "other").values()
    assert apply_edits(SPEC, edits) == re.sub(rf"\b{old}\b", "other", SPEC)


@pytest.mark.parametrize(
    ("typed", "expected"),
    [
        ("head != none and head.", {"seq", "done"}),
        ("max(log, key = lambda x: x.", {"seq", "done"}),
        ("let x = last(log). x.", {"seq", "done"}),
        ("forall (i, x) in enumerate(log). x.", {"seq", "done"}),
        ("{i for i, x in enumerate(log) if x.", {"seq", "done"}),
        ("reduce(lambda a, b: ", {"a", "b"}),
        ("", {"let", "lambda", "reduce", "reachable"}),
    ],
)
def test_completion_in_an_unfinished_line(typed, expected):
    specs = Specs()
    text = f"{SPEC}invariant New: {typed}"
    specs.change("journal.spec", text)
    document = specs.document("journal.spec")
    assert expected <= {item.label for item in complete(document, document.places.at(len(text)))}
