"""Reduces an answer to what is worth comparing, in the same terms for every release."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from statistics import fmean
from typing import Any

from differences.versions import Answer

VERDICT_WORDS = re.compile(
    r"\b(holds|violated|unknown|ACCEPT|REJECT|INCONCLUSIVE|STALLED|accept|reject|inconclusive"
    r"|exit \d+|\d+ (?:passed|failed))\b"
)
FAILURES = {"violated", "deadlock", "spec_fault", "reject"}  # no omission qualifies them
# After a failure, these depend on the engine, which the clock may choose.
COUNTS_OF_A_PASS = ["distinct_states", "transitions", "depth", "cut", "exhaustive", "events"]
COUNTS = ["place", "explained", "operations", "changes", "noticed", "unnoticed", "undecided"]
COUNTS_OF_A_RUN = ["verdict", "states", "orbits", "transitions"]
FIGURES = ["throughput", "unanswered", "latency_median", "latency_mean", "latency_99"]
NAMED_FIGURES = ("final.", "time_to.", "level.", "rate.")
CHANGES = re.compile(r"^ +(\S+:? (?:.* → |gains |loses ).*)", re.M)
FAULT = re.compile(r"action (crash|stop|loss|duplication|disconnect)\b")
TIMES = re.compile(
    r"[\d.,]+ ?(?:s|ms|min|[kMG]i?B|[kM]? ?(?:states|lines|steps)(?:/s| per second))\b"
)


@dataclass
class Facts:
    verdicts: list[str] = field(default_factory=list)
    counts: dict[str, Any] = field(default_factory=dict)
    figures: dict[str, float | None] = field(default_factory=dict)
    lanes: dict[str, str] = field(default_factory=dict)
    sets: dict[str, set[str]] = field(default_factory=dict)


def read_facts(answer: Answer) -> Facts:
    facts = Facts()
    for number, result in enumerate(answer.results):
        _add_result(facts, result["data"], f"command {number + 1}, " if number else "")
        facts.lanes |= _read_lanes(result["diagram"])
        facts.sets.setdefault("arrows", set()).update(_read_arrows(result["diagram"]))
    if not answer.results:  # a program, or a command that prints by itself
        facts.verdicts = VERDICT_WORDS.findall(answer.text)

    assumptions = re.findall(r"\bassuming (?:that )?(.*)", answer.text)
    facts.sets["assumptions"] = {x for line in assumptions for x in re.split(r"; ", line)}
    facts.sets["changes"] = set(CHANGES.findall(answer.text))
    # A report may count an omission without naming it.
    remarks = "\n".join(re.findall(r"^ *(?:not checked|without|under).*", answer.text, re.M))
    faults = (match[1] for x in facts.sets.get("omissions", ()) if (match := FAULT.match(x)))
    facts.sets["named faults"] = {fault for fault in faults if fault in remarks}
    return facts


def _add_result(facts: Facts, data: dict[str, Any], prefix: str) -> None:
    facts.verdicts.append(" ".join(str(data[x]) for x in ("verdict", "property") if data.get(x)))
    keys = COUNTS + (COUNTS_OF_A_PASS if data.get("verdict") in ("holds", "accept") else [])
    counts = {key: data[key] for key in keys if isinstance(data.get(key), int | str)}
    if data.get("shortest"):
        counts["steps of the counterexample"] = len(data["trace"])
    if anomaly := (data.get("witness") or {}).get("anomaly") if "history" in data else None:
        counts["anomaly"] = anomaly
    if isinstance(data.get("all"), dict):  # of `mutate`
        counts["mutants"] = data["all"]
    for number, run in enumerate(data["runs"] if isinstance(data.get("runs"), list) else (), 1):
        counts |= {f"{key} of run {number}": run[key] for key in COUNTS_OF_A_RUN if key in run}
    facts.counts |= {prefix + key: value for key, value in counts.items()}
    facts.figures |= {prefix + key: value for key, value in _list_figures(data)}

    omissions = facts.sets.setdefault("omissions", set())
    for entry in data.get("not_checked", ()) if data.get("verdict") not in FAILURES else ():
        is_excused = entry["intended"] or entry.get("weight") == "note"
        omissions.add(f"{entry['kind']} {entry['subject']}{' (intended)' * is_excused}")


def _list_figures(data: dict[str, Any]) -> Iterator[tuple[str, float | None]]:
    if data.get("requests"):
        figures = {key: data[key] for key in FIGURES if key in data}
        yield from (figures | {"unanswered": data["unanswered"] / data["requests"]}).items()
    for kind in ("final", "time_to"):
        yield from ((f"{kind}.{name}", value) for name, value in data.get(kind, {}).items())
    for row in data.get("compared", ()) if "tolerates" in data else ():
        for name, figure in row["protocols"].items():
            yield f"{name}, {row['condition']}: {row['figure']}", figure["mean"]
    runs = data["runs"] if isinstance(data.get("runs"), list) else []
    values: dict[str, list[float]] = {}
    for run in runs:
        measured = [key for key in run if key in FIGURES or key.startswith(NAMED_FIGURES)]
        for key in ["answers"] if "tolerates" in data else measured:
            if isinstance(run.get(key), int | float):
                values.setdefault(f"{_name_cell(run)}: {key}", []).append(run[key])
    yield from ((key, fmean(xs)) for key, xs in values.items())


def _name_cell(run: dict[str, Any]) -> str:
    """What the runs of a sweep have in common that differ only in their seed."""
    return re.sub(r"^spectrace \w+ | --(simulate|explore 0|seed \d+)", "", run["repeated_by"])


def _name_lanes(mermaid: str) -> dict[str, str]:
    return dict(re.findall(r"^ *participant (\w+) as (.*)", mermaid, re.M))


def _read_lanes(mermaid: str) -> dict[str, str]:
    names = _name_lanes(mermaid)
    notes = re.findall(r"^ *Note over ([\w,]+): (\d+)\b", mermaid, re.M)
    return {f"lane of step {number}": names.get(lanes, "all") for lanes, number in notes}


def _read_arrows(mermaid: str) -> Iterator[str]:
    names = _name_lanes(mermaid)
    arrows = re.findall(r"^ *(\w+) ?-+(?:>>|\)|x) ?(\w+):", mermaid, re.M)
    for position, (sender, receiver) in enumerate(arrows):
        count = arrows[: position + 1].count((sender, receiver))
        yield f"{names.get(sender)} to {names.get(receiver)} ({count})"


def hide_times(text: str) -> str:
    return TIMES.sub("…", text)
