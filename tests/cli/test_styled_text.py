"""Styled text, against that of Rich."""

import io
import random

import rich.console
import rich.text

from spectrace.core.base.styled_text import Text


def render(text):
    console = rich.console.Console(file=io.StringIO(), force_terminal=True, soft_wrap=True)
    return [(x, segment.style or None) for segment in console.render(text) for x in segment.text]


def test_it_renders_as_rich_does():
    rng = random.Random(0)
    for _ in range(40):
        words = ["".join(rng.choices("ab \r→", k=rng.randrange(5))) for _ in range(4)]
        parts = [(word, rng.choice(["", "dim", "bold red"])) for word in words]
        ours, theirs = Text.assemble(*parts), rich.text.Text.assemble(*parts)
        cut = rng.randrange(len(ours) + 1)
        assert ours.plain == theirs.plain
        assert render(ours[:cut] + "|" + ours[cut:]) == render(theirs[:cut] + "|" + theirs[cut:])


def test_lines_keep_their_styles():
    text = Text.assemble(("one\ntw", "dim"), "o \n\nthree")
    assert [line.rstrip().parts for line in text.splitlines()] == [
        [("one", "dim")],
        [("tw", "dim"), ("o", "")],
        [],
        [("three", "")],
    ]
