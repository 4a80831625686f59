"""The styles of text in a terminal, as Rich names them."""

from __future__ import annotations

from spectrace.core.base.styled_text import Text
from spectrace.core.engines.results import Verdict

Lines = list[Text]

COLUMNS = 80  # the width that reports are laid out for

GOOD = "bold green"
BAD = "bold red"
DOUBT = "bold yellow"
DIM = "dim"
BOLD = "bold"
NEW_VALUE = "cyan"
WATCHED = "magenta"
COLOURS = {Verdict.HOLDS: GOOD, Verdict.UNKNOWN: DOUBT}  # all other verdicts are BAD
