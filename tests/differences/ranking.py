"""Lists the differences between two answers, with what got worse first."""

from __future__ import annotations

import re
from collections.abc import Iterator
from enum import IntEnum, auto
from typing import NamedTuple

from differences.facts import Facts, hide_times, read_facts
from differences.versions import KILLED, Answer

FAILURES = {10, 11, 12, 13, 14, 15, 75}
CRASHES = {70, 71}
FAILED = re.compile(r"violated|deadlock|spec_fault|reject|failed|exit (1[0-5]|75)", re.I)
UNDECIDED = re.compile(r"unknown|inconclusive|stalled|exit 20", re.I)
HIGHER_IS_BETTER = re.compile(r"throughput|answers")
LOWER_IS_BETTER = re.compile(r"latency|unanswered|silence|time_to|messages|bytes|syncs|busiest")
FIGURE_FACTOR = 1.1
UNANSWERED_MARGIN = 0.01  # a share near 0 may double without meaning anything
# for each clock: the factor and the seconds by which two times must differ
NOISE = {"cpu": (1.25, 0.5), "wall": (3.0, 5.0)}
SHOWN_ITEMS = 4


class Kind(IntEnum):
    LOST_FAILURE = auto()
    LOST_VERDICT = auto()
    NEW_FAILURE = auto()
    CRASH = auto()
    WORSE_FIGURE = auto()
    OTHER_FIGURE = auto()  # which may be either
    SLOWER = auto()
    # Only a person can tell whether the following are worse.
    NEW_VERDICT = auto()
    OTHER_VERDICT = auto()
    OTHER_COUNTS = auto()
    OTHER_OMISSIONS = auto()
    OTHER_ASSUMPTIONS = auto()
    OTHER_PICTURE = auto()
    BETTER_FIGURE = auto()
    FASTER = auto()
    OTHER_TEXT = auto()

    @property
    def is_worse(self) -> bool:
        return self <= Kind.SLOWER


KINDS_OF_SETS = {
    "omissions": Kind.OTHER_OMISSIONS,
    "named faults": Kind.OTHER_OMISSIONS,
    "assumptions": Kind.OTHER_ASSUMPTIONS,
    "arrows": Kind.OTHER_PICTURE,
    "changes": Kind.OTHER_PICTURE,
}


class Difference(NamedTuple):
    kind: Kind
    text: str


def list_differences(old: Answer, new: Answer) -> list[Difference]:
    """All but those of time. After another verdict, counts and pictures differ as a matter of course."""
    before, now = read_facts(old), read_facts(new)
    if (old.exit, before.verdicts) != (new.exit, now.verdicts):
        kind = _rank_outcomes(name_outcome(old, before), name_outcome(new, now))
        if kind is Kind.OTHER_VERDICT and _count_failures(before) != _count_failures(now):
            has_fewer = _count_failures(now) < _count_failures(before)
            kind = Kind.LOST_FAILURE if has_fewer else Kind.NEW_FAILURE
        text = f"{_describe_outcome(old, before)} → {_describe_outcome(new, now)}"
        found = [Difference(kind, text)]
        if before.verdicts == now.verdicts:  # `--strict` has made the difference
            found += _compare_sets(before, now)
    else:
        found = list(_compare_values(Kind.OTHER_COUNTS, before.counts, now.counts))
        found += _compare_values(Kind.OTHER_PICTURE, before.lanes, now.lanes)
        found += _compare_figures(before, now)
        found += _compare_sets(before, now)
    if hide_times(old.text) != hide_times(new.text):
        found.append(Difference(Kind.OTHER_TEXT, ""))
    return found


def compare_times(old: Answer, new: Answer) -> list[Difference]:
    for clock, (factor, margin) in NOISE.items():
        before, now = getattr(old, clock), getattr(new, clock)
        if max(before, now) > max(factor * min(before, now), margin + min(before, now)):
            kind = Kind.SLOWER if now > before else Kind.FASTER
            return [Difference(kind, f"{clock} seconds: {before:.1f} → {now:.1f}")]
    return []


def name_outcome(answer: Answer, facts: Facts) -> str:
    verdicts = " ".join(facts.verdicts[-1:] if answer.results else facts.verdicts)
    has_traceback = "Traceback (most recent call last)" in answer.text and not facts.verdicts
    if answer.exit in CRASHES or has_traceback or (answer.exit < 0 and answer.exit != KILLED):
        return "crash"
    if answer.exit in FAILURES or (FAILED.search(verdicts) and not answer.results):
        return "failure"
    if answer.exit == 20 and verdicts and not UNDECIDED.search(verdicts):
        return "warning"  # a pass that fails `--strict`, or a possible hang
    if answer.exit not in (0, 20, 130):
        return "no answer"  # it was refused, or has not ended
    is_undecided = answer.exit != 0 or (UNDECIDED.search(verdicts) and not answer.results)
    return "undecided" if is_undecided else "pass"


def _count_failures(facts: Facts) -> int:
    """A program may print many verdicts, and pytest prints `3 failed`."""
    failures = (x.split()[0] for x in facts.verdicts if FAILED.match(x) or x.endswith(" failed"))
    return sum(int(x) if x.isdigit() else 1 for x in failures)


def _rank_outcomes(before: str, now: str) -> Kind:
    match before, now:
        case _ if before == now:
            return Kind.OTHER_VERDICT
        case _, "crash":
            return Kind.CRASH
        case ("failure", _) | ("warning", "pass"):
            return Kind.LOST_FAILURE
        case ("pass" | "warning", "undecided") | (_, "no answer"):
            return Kind.LOST_VERDICT
        case "pass" | "warning", _:
            return Kind.NEW_FAILURE
    return Kind.NEW_VERDICT


def _describe_outcome(answer: Answer, facts: Facts) -> str:
    if answer.exit == KILLED:
        return "no end in time"
    return ", ".join([*filter(None, facts.verdicts), f"exit {answer.exit}"])


def _compare_values(kind: Kind, before: dict, now: dict) -> Iterator[Difference]:
    for key, old in before.items():
        if old != now.get(key):
            yield Difference(kind, f"{key}: {old} → {now.get(key)}")


def _compare_figures(before: Facts, now: Facts) -> Iterator[Difference]:
    for key, old in before.figures.items():
        new = now.figures.get(key)
        if old is None or new is None:
            if old != new:
                kind = Kind.BETTER_FIGURE if old is None else Kind.WORSE_FIGURE
                yield Difference(kind, f"{key}: {old} → {new}")
            continue
        low, high = sorted([abs(old), abs(new)])
        if high > low * FIGURE_FACTOR + UNANSWERED_MARGIN * ("unanswered" in key):
            yield Difference(_rank_figure(key, new > old), f"{key}: {old:.4g} → {new:.4g}")


def _rank_figure(key: str, has_risen: bool) -> Kind:
    name = key.rpartition(": ")[2]
    if LOWER_IS_BETTER.search(name):
        return Kind.WORSE_FIGURE if has_risen else Kind.BETTER_FIGURE
    if HIGHER_IS_BETTER.search(name):
        return Kind.BETTER_FIGURE if has_risen else Kind.WORSE_FIGURE
    return Kind.OTHER_FIGURE  # such as one of `--final`


def _compare_sets(before: Facts, now: Facts) -> Iterator[Difference]:
    for name, kind in KINDS_OF_SETS.items():
        old, new = before.sets.get(name, set()), now.sets.get(name, set())
        parts = [f"{word} {_join(xs)}" for word, xs in [("-", old - new), ("+", new - old)] if xs]
        if parts:
            yield Difference(kind, f"{name}: {' '.join(parts)}")


def _join(items: set[str]) -> str:
    more = [f"{len(items) - SHOWN_ITEMS} more"] if len(items) > SHOWN_ITEMS else []
    return "; ".join([*sorted(items)[:SHOWN_ITEMS], *more])
