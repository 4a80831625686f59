"""Trials of `weaken`: a change is noticed if and only if `check` of the changed text fails."""

from __future__ import annotations

import re

import spectrace
from fuzz.product import Finding
from fuzz.survey import MAX_STATES, TooLarge
from fuzz.tree import Rendered
from fuzz.trials import Run, Skipped, mismatch

MAX_COMPARED = 6  # changes of one spec


def verify_weakening(run: Run) -> None:
    """Raises Finding or Skipped."""
    run.common |= {"procedure inlined"}  # weaken changes a shared block for one action at a time
    deadlock = "no deadlock" not in run.modes
    text = run.text()
    expected = run.workspace.reference(run.base_text(), deadlock=deadlock)
    if expected.verdict != "holds" or text.faults:
        raise Skipped
    kinds = ["require", "assignment", "send"]
    with run.lowered():
        actual = run.workspace.run(
            spectrace.weaken, text, kinds=kinds, deadlock=deadlock, max_states=MAX_STATES
        )
    if actual.verdict != "done":
        raise mismatch("weaken", expected, actual)
    changes = [c for c in actual.result.data()["all_changes"] if c["verdict"] != "undecided"]
    run.rng("changes").shuffle(changes)
    changes.sort(key=lambda change: change["verdict"] == "noticed")  # the worse error comes first
    for change in changes[:MAX_COMPARED]:
        if changed := _without_statement(text, change):
            _verify_change(run, changed, change, deadlock)


def _without_statement(text: Rendered, change: dict) -> Rendered | None:
    """None if the change is not that of a whole statement."""
    lines = text.text.splitlines(keepends=True)
    line = lines[change["line"] - 1]
    statement = line.strip()
    quoted = change["change"].removeprefix("without `").rstrip("`… ")
    if not statement.startswith(quoted) or re.match("await|discard", statement):
        return None
    heads = re.findall(r"(?m)^ *(?:\w+ )*?(def|action|on) ", "".join(lines[: change["line"]]))
    if heads[-1] == "def":  # of an inlined module, and changed for one of its callers only
        return None
    lines[change["line"] - 1] = line.replace(statement, "pass")
    return text.with_text("".join(lines))


def _verify_change(run: Run, changed: Rendered, change: dict, deadlock: bool) -> None:
    try:
        run.workspace.survey(changed)
    except TooLarge, spectrace.Error:
        return
    outcome = run.workspace.reference(changed, deadlock=deadlock)
    if outcome.verdict != "unknown" and (outcome.verdict == "holds") == (
        change["verdict"] == "noticed"
    ):
        kind = f"weaken: {change['verdict']} where the changed text gives {outcome.verdict}"
        raise Finding(kind, f"{change}\n{outcome.message}")
