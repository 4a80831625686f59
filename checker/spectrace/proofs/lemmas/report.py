"""The report of a lemma search, as text that can be pasted into the spec, and as JSON.

    1 lemma found in 0.4 s; add to the spec:

    lemma Found1: 0 <= free

A failure begins with its reason instead, and says what to try next.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from spectrace.core.interface.reports import Text, format_count, format_seconds, text
from spectrace.proofs.lemmas.saving import format_lemmas

if TYPE_CHECKING:  # importing it creates Z3 terms, and a report is written without the lock on Z3
    from spectrace.proofs.lemmas.result import FoundLemmas

# These keep the report of a failure within one screen.
MAX_OPEN = 5
MAX_GAPS = 4
NEXT_STEP = "add a lemma or a `def` that excludes the first state above, and search again"
MORE_TIME = "the search may succeed with more time, or with some of the lemmas written by hand"
NOT_SAMPLED = "no instance was sampled; sizes such as `0..n` and `seq[T, n]` make that cheaper"


def format_report(search: FoundLemmas, verbose: bool) -> text.Lines:
    """The lemmas, or why there is no proof and how to go on."""
    count = format_count(len(search.lemmas), "lemma")
    if search.proof is not None and not search.lemmas:
        return [Text(""), Text("no further lemma is needed")]
    if search.proof is not None:
        heading = f"{count} found in {format_seconds(search.seconds)}"
        if verbose:
            heading += f" ({_format_statistics(search)})"
        return [Text(""), *_format_lemmas(search, heading)]
    lines = [Text(""), Text.assemble(("no proof found", text.BOLD), f": {search.failure}")]
    if search.walk:
        return [*lines, Text(""), *search.walk.behaviour(), *search.walk.why()]
    if search.statistics.states:
        lines.append(Text(f"  tried: {_format_statistics(search)}"))
    elif search.is_too_large:
        lines.append(Text(f"  {NOT_SAMPLED}"))
    lines += [Text(f"  not proved: {obligation}") for obligation in search.open[:MAX_OPEN]]
    if len(search.open) > MAX_OPEN:
        lines.append(
            Text(f"  not proved: {len(search.open) - MAX_OPEN} more, marked in the table above")
        )
    lines += [Text(f"  cannot express: {gap}") for gap in search.gaps[:MAX_GAPS]]
    if search.advice:
        lines.append(Text(f"  {search.advice}"))
    if search.is_out_of_time:
        lines.append(Text(f"  {MORE_TIME}"))
    elif search.open:
        lines.append(Text(f"  {NEXT_STEP}"))
    if search.lemmas:
        heading = f"{count} found so far"
        if not search.are_proved:
            heading += ", inductive in small instances"
        elif search.are_assumed:
            heading += ", which the result above assumes"
        elif search.open:
            heading += ", which the state above need not satisfy"
        lines += [Text(""), *_format_lemmas(search, heading)]
    return lines + format_candidates(search.unproved)


def format_candidates(conditions: list[str]) -> text.Lines:
    count = format_count(len(conditions), "candidate")
    heading = Text(f"{count} for lemmas, true in all sampled states but not proved:", text.BOLD)
    listed = [Text(f"  {condition}") for condition in conditions]
    return [Text(""), heading, Text(""), *listed] if conditions else []


def _format_lemmas(search: FoundLemmas, heading: str) -> text.Lines:
    place = "the spec's lemma file" if search.needs_lemma_file else "the spec"
    advice = (
        f"added to {search.written_to}" if search.written_to else f"add to {place}, as --write does"
    )
    return [
        Text.assemble((f"{heading}; {advice}", text.BOLD), ":"),
        Text(""),
        *map(Text, format_lemmas(search.lemmas)),
    ]


def _format_statistics(search: FoundLemmas) -> str:
    statistics = search.statistics
    states = format_count(statistics.states, "reachable state")
    if search.sizes:
        states += f" of instances near {search.sizes}"
    parts = [states, f"{format_count(statistics.counterexamples, 'counterexample')} to induction"]
    if statistics.banned:
        parts.append(f"{format_count(statistics.banned, 'lemma')} discarded")
    return ", ".join(parts)


def to_json(search: FoundLemmas) -> dict[str, Any]:
    """The report as JSON."""
    statistics = search.statistics
    return {
        "found_lemmas": search.lemmas if search.proof else [],
        "partial_lemmas": [] if search.proof else search.lemmas,
        "candidate_lemmas": search.unproved,
        "open": search.open,
        "suspects": search.suspects,
        "cannot_express": search.gaps,
        "written_to": search.written_to,
        "not_found": search.failure,
        "tried": {
            "sizes": search.sizes,
            "states": statistics.states,
            "atoms": statistics.atoms,
            "counterexamples": statistics.counterexamples,
            "given_up": statistics.banned,
            "seconds": search.seconds,
        },
    }
