"""The options of the PlusCal translator, which are those of the official one, `pcal.trans`.

They come as flags such as `-wf`, or in a comment of the file: `PlusCal options (termination)`.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal.tokens import SYNTAX, make_token

_IN_FILE = re.compile(r"(?<!\S)PlusCal\s+options\s*\(([^)]*)(\)?)")
_FAIRNESS = ("wf", "sf", "wfNext", "nof")
_WITHOUT_EFFECT = ("nocfg", "noold", "unixEOL", "debug")  # on the text of the translation
_UNSUPPORTED = ("spec", "myspec", "spec2", "myspec2", "writeAST")
_VALUES = {
    "labelRoot": (r"[A-Za-z][A-Za-z0-9_]*", "a name"),
    "lineWidth": (r"[6-9][0-9]|[1-9][0-9]{2,8}", "a number of at least 60"),
    "version": (r"[01](\.[0-9]{0,3})?", "a version such as 1.5"),
}


@dataclass(frozen=True)
class Options:
    fairness: str = ""
    """`wf`, `sf`, `wfNext`, `nof` or nothing."""
    switches: frozenset[str] = frozenset()
    """The other options without a value, such as `termination`, without their `-`."""
    label_root: str = "Lbl_"
    line_width: int = 78
    version: float | None = None

    @property
    def adds_labels(self) -> bool:
        return not self.switches.isdisjoint(["label", "reportLabels"])


def read_options(source: Source, flags: Sequence[str]) -> Options:
    """Returns the options from the flags and from the file, which overrides them.

    Raises UsageError for bad flags, and SpecErrors for bad options in the file.
    """
    options = parse_flags(flags, Options())
    if found := _IN_FILE.search(source.text):
        token = make_token(source, found.start(), found[0].partition("\n")[0])
        if not found[2]:
            raise token.error(SYNTAX, "these options have no closing `)`")
        try:
            options = parse_flags(found[1].replace(",", " ").split(), options, needs_dash=False)
        except UsageError as error:
            raise token.error(SYNTAX, error.text, error.hint) from None
    if "termination" in options.switches and not options.fairness:
        return replace(options, fairness="wf")
    return options


def parse_flags(flags: Sequence[str], options: Options, needs_dash: bool = True) -> Options:
    """Applies flags of `pcal.trans` to the options. Raises UsageError."""
    switches = ("termination", "noDoneDisjunct", "label", "reportLabels")
    has_fairness = False
    words = iter(flags)
    for word in words:
        name = word.removeprefix("-") if word.startswith("-") or not needs_dash else ""
        if name in _FAIRNESS:
            if has_fairness:
                raise UsageError("only one of -wf, -sf, -wfNext and -nof can be given")
            has_fairness = True
            options = replace(options, fairness=name)
        elif name in switches or name in _WITHOUT_EFFECT:
            options = replace(options, switches=options.switches | {name})
        elif name in _VALUES:
            options = _set_value(options, name, next(words, ""))
        elif name in _UNSUPPORTED:
            raise UsageError(f"the PlusCal option -{name} is not supported")
        else:
            known = ", ".join(f"-{name}" for name in (*_FAIRNESS, *switches, *_VALUES))
            raise UsageError(f"unknown PlusCal option `{word}`", f"the options are {known}")
    return options


def _set_value(options: Options, name: str, value: str) -> Options:
    pattern, expected = _VALUES[name]
    if not re.fullmatch(pattern, value):
        raise UsageError(f"-{name} must be followed by {expected}")
    if name == "labelRoot":
        return replace(options, label_root=value)
    if name == "lineWidth":
        return replace(options, line_width=int(value))
    return replace(options, version=float(value))
