"""Compares a result with the `expect` of its instance.

`states` and `transitions` apply to a run without symmetry, `orbits` to one with symmetry,
everything else to both.
"""

from __future__ import annotations

from spectrace.core.typed.model import Count, Expect
from spectrace.engines.results import Result, Verdict

VERDICT_BY_WORD = {
    "holds": Verdict.HOLDS,
    "violates": Verdict.VIOLATED,
    "deadlock": Verdict.DEADLOCK,
    "fault": Verdict.SPEC_FAULT,
}


def find_mismatches(e: Expect, r: Result) -> list[str]:
    """The differences between a result and what is expected.

    Counts that this run does not have are ignored.
    """
    found = verdict_of(r)
    wanted = f"{e.verdict} {e.property}" if e.property else e.verdict
    out = [f"it expects `{wanted}`, and this is `{found}`"] if found != wanted else []
    if r.verdict is not Verdict.UNKNOWN:
        out += [t for n, c in e.counts.items() for t in _differs(n, c, get_count(n, r))]
    return out


def _differs(name: str, c: Count, got: int | None) -> list[str]:
    if got is None or got == c.number:
        return []
    by = f" (by {c.witness})" if c.witness else ""
    return [f"it expects {name} {c.number:,}{by}, and this is {got:,}"]


def verdict_of(r: Result) -> str:
    """A verdict as `expect` writes it."""
    name = {v: k for k, v in VERDICT_BY_WORD.items()}.get(r.verdict, r.verdict.value)
    return f"{name} {r.property}" if r.verdict is Verdict.VIOLATED else name


def get_count(name: str, r: Result) -> int | None:
    """The value of a count in `expect`, None if this run does not have it."""
    if name == "length":
        return len(r.trace) if r.trace is not None else None
    if r.reduced:
        return None
    match name:
        case "depth" if r.stopped_by is None:
            return r.depth
        case "orbits" if r.symmetry:
            return r.distinct_states
        case "states" if not r.symmetry:
            return r.distinct_states
        case "transitions" if not r.symmetry:
            return r.transitions
    return None
