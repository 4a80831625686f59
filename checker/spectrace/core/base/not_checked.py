"""Lists what a user has supplied and a verdict does not cover, so that no pass claims too much.

Examples are an action that never happens, and a field of a log that no rule reads. Each becomes a
`NotChecked` entry of the result, and a line "not checked: …" of its report.

Its `Weight` says what it does to a pass, and `list_blocking` is that rule. Code that treats some
entries specially goes by their `Cause`, and never by their text.

A command enters everything that it was given in an `Account`, and marks what it has demonstrably
used. The rest is the result's `not_checked`. So code that forgets an item reports it.

A declaration such as `not_checked "action Reset"` makes an entry intended. A bare kind
(`"action"`) or a wildcard (`"action Re*"`) also covers entries that its author has never seen, so
the report says how many.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from enum import StrEnum, auto
from typing import Any, NamedTuple

from spectrace.core.base.escaping import one_line
from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.lazy import compile_on_use

MAX_SUBJECTS = 8  # that one line of text names without --verbose
MAX_SEEN = 60  # characters by which a declaration names its occurrences
MAX_NAMES_WIDTH = 300  # likewise, their characters; a log can have keys of any length
NEEDS_CHECK = "needs an exhaustive search"
PLURALS = {"property": "properties", "switch": "switches"}
UNCOUNTABLE = ("audit", "configuration", "io", "states")
# In a summary, these words stand for all entries of a kind, whose number would say little.
UNCOUNTED = {
    "audit": "a part of the audit",
    "configuration": "some settings",
    "deadlock": "deadlocks",
    "event": "some events",
    "io": "some I/O",
    "states": "some states",
    "switch": "some thread switches",
}
UNNAMED_GAPS = ("deadlock", "event", "states")  # a verdict has these words for them too
# These subjects are no names of the user's, so their titles would be misread.
PLAIN_TITLES = {
    "property vacuity": "whether a property is trivially true",
    "property any": "any property",
    "configuration any": "any spec",
    "configuration network": "network capacity",
    "states discard": "late deliveries of discarded messages",
    "action refused": "inputs that the spec refuses",
}
# This matches one declaration of a list: the text up to a comma outside quotes and brackets.
DECLARATION = r"""(?:"[^"]*"|'[^']*'|\([^)]*\)|\[[^]]*]|\{[^}]*}|[^,])+"""
CONFIG_DECLARATION = compile_on_use(r"\\\*\s*not_checked:(.*)")  # a comment, so TLC can read it


class Unchecked(StrEnum):
    """The kinds of what can remain unchecked. Their values are stable."""

    ACTION = "action"
    ALGORITHM = "algorithm"
    ARGUMENT = "argument"
    ASSUMPTION = "assumption"
    AUDIT = "audit"
    CLOCK = "clock"
    COMPARISON = "comparison"
    CONFIGURATION = "configuration"
    DEADLOCK = "deadlock"
    EVENT = "event"
    FIELD = "field"
    IO = "io"
    ORDER = "order"
    PROPERTY = "property"
    RESULT = "result"
    RULE = "rule"
    STATES = "states"
    SWITCH = "switch"
    VARIABLE = "variable"


class Weight(StrEnum):
    """What an entry does to a pass. The values are stable."""

    GAP = "gap"  # a stated property was not evaluated on the whole input, so there is no pass
    REMARK = "remark"  # a matter of coverage, which fails only `--strict`
    NOTE = "note"  # the user has nothing to act on
    INTENDED = "intended"  # the user has written it, as a flag, a setting or a declaration


LEAD_INS = {Weight.NOTE: "not checked (note)", Weight.INTENDED: "not checked (intended)"}


class Cause(StrEnum):
    """Why something was not checked."""

    ASSUMED = auto()  # a value, an order or a reading was taken on trust
    BOUND = auto()  # it lies beyond a bound, a constraint or a capacity
    CUT_STEP = auto()  # a property is skipped on the steps that a bound cuts
    LIMIT = auto()  # the time, the memory or the counted work has run out
    LOST = auto()  # a part of the input is missing
    NEEDS_CHECK = auto()  # the command can never check it, unlike `check`
    NOT_COMPARED = auto()
    NOT_EVALUATED = auto()
    NOTHING_STATED = auto()  # the input gives nothing to check
    OTHER_INSTANCE = auto()
    STALE = auto()  # it was made from another text, or by another release
    STALL = auto()  # the run has stopped making progress
    SWITCHED_OFF = auto()
    SYMMETRY = auto()  # a declared symmetry is false or unproved
    UNREADABLE = auto()
    UNSUPPORTED = auto()
    UNUSED = auto()  # it never happens, or has no effect
    UNUSED_FAULT = auto()
    VACUOUS = auto()
    VIEW = auto()


class DeclaredIn(StrEnum):
    """The places for declarations, each of which has its own syntax."""

    INSTANCE = "the instance"
    NEW_INSTANCE = "the spec"
    CONFIGURATION = "the configuration"
    BINDING = "the binding"
    RULES = "the rules"
    DRIVER = "the driver"
    CALL = "the call"
    FLAG = "the command line"


IN_SPEC = DeclaredIn.INSTANCE, DeclaredIn.NEW_INSTANCE


class Fix(NamedTuple):
    """Lines to paste, after which an item is checked."""

    how: str  # such as "add to the instance" or "run"
    lines: tuple[str, ...]
    is_guess: bool = False  # only the user knows if they are right, so a declaration is offered too


@dataclass(frozen=True)
class NotChecked:
    """One thing that the user has supplied, and that the verdict does not cover."""

    kind: Unchecked
    """What sort of thing it is."""
    subject: str
    """Its name, as the user has written it."""
    reason: str
    """Why it was not checked, such as "read by no rule". It fits one subject as well as many."""
    remedy: str
    """How to have it checked."""
    weight: Weight
    """What it does to a pass: "gap", "remark", "note" or "intended"."""
    cause: Cause
    """The reason as one word, such as "unused"."""
    place: str | None = None
    """Where it is, as `file:line` or `file`."""
    fix: Fix | None = field(default=None, repr=False, compare=False, kw_only=True)
    """What a report offers for pasting, in place of a declaration."""
    warning: str = field(default="", repr=False, compare=False)
    """Its text in the result's `warnings`, if programs look for it there."""
    codes: tuple[int, ...] = field(default=(), repr=False, compare=False, kw_only=True)
    """The numbers of the warnings that TLC or SANY gives for the same cause."""
    covered_by: str | None = field(default=None, repr=False, compare=False)
    """The bare kind or wildcard that has made it intended, if no declaration names it."""
    seen: str = field(default="", repr=False, compare=False, kw_only=True)
    """The occurrences, if later ones would have the same title. A printed declaration has both."""
    declare_as: tuple[str, ...] | None = field(default=None, repr=False, compare=False)
    """The declarations to offer in place of its title.

    None offers the title itself. An empty tuple means that no declaration can make it intended.
    """
    _declare_in: DeclaredIn | None = field(default=None, repr=False, compare=False)
    """Where the user can declare it; None if no declaration applies to it."""
    _declared: tuple[str, ...] = field(default=(), repr=False, compare=False)
    """The declarations that are already in that place."""
    is_declared: bool = field(default=False, repr=False, compare=False)
    """Has a declaration made it intended?"""

    @property
    def title(self) -> str:
        """The entry's kind and subject, as a declaration names them."""
        return self.subject if self.subject == self.kind else f"{self.kind} {self.subject}"

    @property
    def declaration(self) -> str:
        """The narrowest one that covers the entry."""
        # A title that is only a kind, such as `states`, would cover every entry of that kind.
        seen = self.seen or (self.cause.value if self.subject == self.kind else "")
        return narrow_title(self.title, seen) if seen else self.title

    @property
    def is_gap(self) -> bool:
        """Does it rule out a pass, even without `--strict`?"""
        return self.weight is Weight.GAP

    @property
    def intended(self) -> bool:
        """Has the user asked for it?"""
        return self.weight is Weight.INTENDED

    @property
    def is_excused(self) -> bool:
        """Does a pass stand, even with `--strict`?"""
        return self.weight in (Weight.NOTE, Weight.INTENDED)

    def matches(self, declaration: str) -> bool:
        """Does a declaration name this entry, by its kind, its subject or both?

        A final `*` stands for any text.
        """
        names: tuple[str, ...] = (
            self.kind.value,
            self.subject,
            f"{self.kind}:{self.subject}",
            self.title,
        )
        names += self.declare_as or ()
        if declaration.endswith("*"):
            return any(name.startswith(declaration[:-1]) for name in names[1:])
        # A declaration of the field `a` also covers its parts, such as `a.b` and `a[0]`.
        if self.kind is Unchecked.FIELD and declaration not in names:
            return any(self.matches(f"{declaration}{sign}*") for sign in ".[")
        # So does one of lost lines cover each source, as in `dropped nginx.service`.
        if self.cause is Cause.LOST and " " in self.subject:
            whole = replace(self, subject=self.subject.split()[0])
            if whole.matches(declaration):
                return True
        plural = f"{_pluralise(self.kind)} {self.subject}"  # as a printed list begins
        return declaration in (*names, plural, PLAIN_TITLES.get(self.title), self.declaration)

    def data(self) -> dict[str, Any]:
        """The entry as JSON."""
        keys = ["subject", "reason", "remedy", "place", "intended"]
        if self.covered_by:
            keys.append("covered_by")
        values = {key: getattr(self, key) for key in keys}
        values |= {"gap": self.is_gap, "weight": self.weight.value, "cause": self.cause.value}
        return {"kind": self.kind.value, **values}


def narrow_title(title: str, seen: str) -> str:
    """A declaration for these occurrences only. A checksum stands for what it cannot spell out."""
    from zlib import crc32

    shown = " ".join(re.sub(r"[^\w.,:/()=-]", " ", seen).split())[:MAX_SEEN]
    checksum = "" if shown == seen else f" #{crc32(seen.encode(errors='replace')):08x}"
    return f"{title} [{shown}{checksum}]"


def list_blocking(entries: Iterable[NotChecked], strict: bool = False) -> list[NotChecked]:
    """Returns the entries that turn the exit code 0 into 20."""
    return [entry for entry in entries if entry.is_gap or (strict and not entry.is_excused)]


class Account:
    """Subtracts what was used from what was supplied. The order of the calls does not matter."""

    def __init__(self) -> None:
        self._supplied: dict[tuple[Unchecked, str], NotChecked] = {}
        self._used: set[tuple[Unchecked, str]] = set()

    def supply(self, entry: NotChecked) -> None:
        """Enters an item as it is to be reported if it is never used. The first entry counts."""
        self._supplied.setdefault((entry.kind, entry.subject), entry)

    def use(self, kind: Unchecked, *subjects: str) -> None:
        """Marks items whose values have taken part in the verdict."""
        self._used.update((kind, subject) for subject in subjects)

    def list_unused(self) -> list[NotChecked]:
        return [entry for key, entry in self._supplied.items() if key not in self._used]


def leave_to_check(
    kind: Unchecked, subject: str, place: str | None = None, reason: str = NEEDS_CHECK
) -> NotChecked:
    """Returns the entry for something that a command can never check, like liveness in a proof."""
    return NotChecked(
        kind, subject, reason, "use `spectrace check`", Weight.NOTE, Cause.NEEDS_CHECK, place
    )


def make_blocking(entries: Iterable[NotChecked]) -> list[NotChecked]:
    """For a verdict that has checked nothing at all, what it leaves to `check` is a gap."""
    return [replace(x, weight=Weight.GAP) if x.cause is Cause.NEEDS_CHECK else x for x in entries]


def describe_saved_search(doubt: str) -> NotChecked:
    """Returns the entry for a doubt about the saved search that `--resume` continues.

    It cannot be declared as intended: a declaration would change the spec, which then could not
    resume that search.
    """
    remedy = "search again without it"
    return NotChecked(
        Unchecked.CONFIGURATION,
        "--resume",
        doubt,
        remedy,
        Weight.REMARK,
        Cause.STALE,
        warning=doubt,
        declare_as=(),
    )


def split_declarations(text: str) -> list[str]:
    return [part.strip() for part in re.findall(DECLARATION, text) if part.strip()]


def mark_intended(
    entries: Iterable[NotChecked],
    declarations: Sequence[str],
    where: DeclaredIn = DeclaredIn.INSTANCE,
) -> list[NotChecked]:
    """Applies the user's declarations, and notes `where` the other entries can be declared.

    A word that names an item, such as a field `event`, does not also stand for the kind `event`.
    """
    entries = list(entries)
    # These subjects are names of items, so a declaration that equals one matches only by subject. A
    # subject that just repeats its kind, such as `deadlock`, is no such name.
    items = {x.subject for x in entries if x.subject != x.kind or x.kind is Unchecked.FIELD}
    names = []
    for text in declarations:
        is_one = any(entry.matches(text) for entry in entries)  # a subject may have commas
        names += [text] if is_one else split_declarations(text)

    def mark(entry: NotChecked) -> NotChecked:
        matching = [x for x in names if (entry.subject == x if x in items else entry.matches(x))]
        if entry.declare_as == ():
            return entry
        # In the instance, this declaration would also stop `run` and `prove` looking for a hang.
        if not matching and entry.cause is Cause.NEEDS_CHECK and where in IN_SPEC:
            return entry
        if not matching:
            return replace(entry, _declare_in=where, _declared=tuple(declarations))
        # No declaration names this entry itself: only a bare kind or a wildcard covers it.
        is_broad = all(
            x != entry.subject and (x == entry.kind or x.endswith("*")) for x in matching
        )
        covered_by = matching[0] if is_broad else None
        return replace(entry, weight=Weight.INTENDED, is_declared=True, covered_by=covered_by)

    return [entry if entry.is_excused else mark(entry) for entry in entries]


def find_declared(properties: Iterable[str], declarations: Sequence[str]) -> set[str]:
    """Returns those of the properties that the user has declared as not checked."""
    entries = [
        NotChecked(Unchecked.PROPERTY, name, "", "", Weight.GAP, Cause.NOT_EVALUATED)
        for name in properties
    ]
    return {entry.subject for entry in mark_intended(entries, declarations) if entry.is_excused}


def describe_gaps(gaps: list[NotChecked]) -> str:
    """The claim of a verdict that these gaps have kept from being a pass."""
    names = [
        _count_group(group) if group[0].kind in UNNAMED_GAPS else _format_names(group, MAX_SUBJECTS)
        for group in _group_by_kind(gaps)
    ]
    return one_line(f"no failure was found, but the check leaves out {' and '.join(names)}")


def format_not_checked(
    entries: Iterable[NotChecked], blocking: Sequence[NotChecked] = (), verbose: bool = False
) -> list[str]:
    """The lines of a report about these entries; none without entries.

    blocking: those that have changed the exit code.
    verbose: give every name, and the reasons for the notes and the intended entries too.
    """
    entries = list(entries)
    excused = [entry for entry in entries if entry.is_excused]
    if verbose:
        lines = format_groups(entries, limit=None) + _count_covered(excused)
    else:
        lines = format_groups(x for x in entries if not x.is_excused)
        lines += [_summarise_excused(excused)] if excused else []
    return lines + format_declarations(blocking)


def format_groups(entries: Iterable[NotChecked], limit: int | None = MAX_SUBJECTS) -> list[str]:
    """A line for each group of entries with the same kind and reason, with up to `limit` names."""
    groups: dict[tuple[object, ...], list[NotChecked]] = {}
    for entry in sorted(entries, key=lambda entry: entry.is_excused):
        key = (
            entry.kind,
            entry.reason,
            entry.remedy,
            entry.is_excused and entry.weight,
            _find_plain_title(entry),
        )
        groups.setdefault(key, []).append(entry)
    return [one_line(_format_group(group, limit)) for group in groups.values()]


def _format_group(group: list[NotChecked], limit: int | None) -> str:
    """Formats a group as "not checked: KIND NAMES (PLACE): REASON; REMEDY"."""
    first = group[0]
    what = _format_names(group, limit)
    if first.is_excused:
        return f"{LEAD_INS[first.weight]}: {what}: {first.reason}"
    place = f" ({first.place})" if first.place else ""
    return f"not checked: {what}{place}: {first.reason}; {first.remedy}"


def _pluralise(kind: Unchecked) -> str:
    return kind if kind in UNCOUNTABLE else PLURALS.get(kind, f"{kind}s")


def _find_plain_title(entry: NotChecked) -> str | None:
    """Looks up the first two words of a title. A name may follow, as in `action refused Vote`."""
    return PLAIN_TITLES.get(" ".join(entry.title.split()[:2]))


def _format_names(group: list[NotChecked], limit: int | None = None) -> str:
    """Names entries of one kind, as in `actions Read, Write`."""
    subjects = list(dict.fromkeys(entry.subject for entry in group))
    if group[0].kind is Unchecked.PROPERTY:  # a reader would take an unnamed one for checked
        limit = None
    if plain := _find_plain_title(group[0]):
        names = ", ".join(x.partition(" ")[2] for x in subjects if " " in x)
        return f"{plain} ({names})" if names else plain
    names = ", ".join(subjects[:limit])
    if limit and len(names) > MAX_NAMES_WIDTH:
        names = f"{names[:MAX_NAMES_WIDTH]} …"
    if limit and len(subjects) > limit:
        names += f" and {len(subjects) - limit:,} more"
    kind = _pluralise(group[0].kind) if len(subjects) > 1 else group[0].kind
    return names if names == kind else f"{kind} {names}"


def _group_by_kind(entries: list[NotChecked]) -> list[list[NotChecked]]:
    """Groups entries by their plain title, or else by their kind."""
    groups: dict[str, list[NotChecked]] = {}
    for entry in entries:
        groups.setdefault(_find_plain_title(entry) or entry.kind, []).append(entry)
    return list(groups.values())


def _summarise_excused(entries: list[NotChecked]) -> str:
    """Returns one line, which names the properties and the faults, and counts the rest."""
    left = [x for x in entries if x.cause is Cause.NEEDS_CHECK and not x.intended]
    parts = [f"only `check` covers {_list_subjects(left)}"] if left else []
    for weight, lead_in in LEAD_INS.items():
        if group := [x for x in entries if x.weight is weight and x not in left]:
            parts.append("; ".join([f"{lead_in}: {_summarise(group)}", *_count_covered(group)]))
    return one_line("; ".join(parts) + (" (see -v)" if len(left) < len(entries) else ""))


def _summarise(entries: list[NotChecked]) -> str:
    named = [x for x in entries if x.kind is Unchecked.PROPERTY]
    items = [_format_names(group) for group in _group_by_kind(named)]
    if faults := [x for x in entries if x.cause is Cause.UNUSED_FAULT]:
        items.append(f"the {'faults' if len(faults) > 1 else 'fault'} {_list_subjects(faults)}")
    counted = [x for x in entries if x not in named and x not in faults]
    return ", ".join([*items, *map(_count_group, _group_by_kind(counted))])


def _list_subjects(entries: list[NotChecked]) -> str:
    """Names entries as in `Commits, Released and deadlocks`."""
    names = [x.subject for x in entries if x.kind is not Unchecked.DEADLOCK]
    names = [PLAIN_TITLES.get(f"configuration {name}", name) for name in dict.fromkeys(names)]
    if any(x.kind is Unchecked.DEADLOCK for x in entries):
        names.append("deadlocks")
    return " and ".join(filter(None, [", ".join(names[:-1]), names[-1]]))


def _count_group(group: list[NotChecked]) -> str:
    """Counts entries of one kind, as in `3 unused actions`."""
    kind = group[0].kind
    count = len({entry.subject for entry in group})
    words = _find_plain_title(group[0]) or UNCOUNTED.get(kind)
    unused = "unused " if kind in (Unchecked.ACTION, Unchecked.RULE) else ""
    return words or f"{count:,} {unused}{_pluralise(kind) if count > 1 else kind}"


def _count_covered(entries: list[NotChecked]) -> list[str]:
    """Says how many entries each bare kind and wildcard covers, as in `"action" covers 12`."""
    counts = Counter(entry.covered_by for entry in entries if entry.covered_by)
    return [one_line(f'"{pattern}" covers {count:,}') for pattern, count in counts.items()]


def format_declarations(blocking: Iterable[NotChecked], owner: str = "") -> list[str]:
    """The end of a report whose pass these entries block: the lines to paste.

    A declaration switches a check off, so only an entry without a sure fix is offered one.

    owner: the name of the instance or configuration, if the report is about several.
    """
    fixes: dict[str, dict[str, None]] = {}
    places: dict[DeclaredIn | None, list[NotChecked]] = {}
    for entry in blocking:
        if entry.fix:
            lead = (
                "if the names mean the same" if entry.fix.is_guess else "to check what was left out"
            )
            fixes.setdefault(f"{lead}, {entry.fix.how}:", {}).update(dict.fromkeys(entry.fix.lines))
        if not entry.fix or entry.fix.is_guess:
            places.setdefault(entry._declare_in, []).append(entry)
    lines = []
    for lead, pasted in fixes.items():
        lines += [lead, *(f"  {line}" for line in pasted)]
    for where, group in places.items():
        titles = list(
            dict.fromkeys(x for entry in group for x in entry.declare_as or [entry.declaration])
        )
        code = f"{'' if all(entry.is_gap for entry in group) else '--strict: '}exit code 20"
        if where is None:
            lines.append(f"{code}, until these are checked: {', '.join(titles)}")
            continue
        place = f"{where} {owner}".rstrip()
        lines.append(f"{code}, unless you declare in {place}:")
        lines += [f"  {line}" for line in _write_declarations(titles, where, group[0]._declared)]
    return [one_line(line) for line in lines]


def _write_declarations(titles: list[str], where: DeclaredIn, present: Sequence[str]) -> list[str]:
    """Returns the declarations of these titles in the syntax of `where`, for the user to paste.

    present: the declarations that are there already. Where the syntax is a single list, the user
    pastes over the old one, so the new list repeats them.
    """
    import json
    import shlex

    patterns = [_make_pattern(title, where) for title in titles]
    if where is DeclaredIn.CONFIGURATION:
        return [f"\\* not_checked: {pattern}" for pattern in patterns]
    if where is DeclaredIn.FLAG:
        return [" ".join(f"--not-checked {shlex.quote(pattern)}" for pattern in patterns)]
    if where is DeclaredIn.INSTANCE:
        return [f'not_checked "{pattern}"' for pattern in patterns]
    if where is DeclaredIn.NEW_INSTANCE:
        return ["instance default: " + ", ".join(f'not_checked "{x}"' for x in patterns)]
    # A list of strings is the same in JSON, TOML and Python.
    return [f"not_checked = {json.dumps([*present, *patterns], ensure_ascii=False)}"]


def _make_pattern(title: str, where: DeclaredIn) -> str:
    """Returns a title as it can be declared in `where`.

    It is cut off with a `*` at the first character that cannot be written there. In a spec, `a"b`
    becomes `a*`.
    """
    unwritable = ""
    if where in IN_SPEC:
        unwritable = '"'  # the strings of a spec have no escapes
    elif where is DeclaredIn.CONFIGURATION and split_declarations(title) != [title]:
        unwritable = ","
    for position, character in enumerate(title):
        if character == unwritable or not character.isprintable():
            return f"{title[:position]}*"
    return title
