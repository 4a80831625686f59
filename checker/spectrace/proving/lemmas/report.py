"""The report of a lemma search, as text that can be pasted into the spec, and as JSON."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from rich.text import Text

from spectrace.base.source import Source
from spectrace.language.format import format_text
from spectrace.report.text import BOLD, Lines, format_count, format_seconds

if TYPE_CHECKING:  # importing it creates Z3 terms, and a report is written without the lock on Z3
    from spectrace.proving.lemmas.find import FoundLemmas


def format_report(search: FoundLemmas) -> Lines:
    """The lemmas, or why there are none."""
    if search.proof is None:
        return [
            Text(""),
            Text.assemble(("no proof found", BOLD), f": {search.failure}"),
            Text("  tried: " + _format_statistics(search)),
        ]
    if not search.lemmas:
        return [Text(""), Text("no further lemma is needed")]
    heading = (
        f"{format_count(len(search.lemmas), 'lemma')} found in {format_seconds(search.seconds)} "
        f"({_format_statistics(search)}); add to the spec"
    )
    source = format_text(Source("lemmas", "\n".join([*search.lemmas, ""])))
    return [
        Text(""),
        Text.assemble((heading, BOLD), ":"),
        Text(""),
        *map(Text, source.rstrip("\n").split("\n")),
    ]


def _format_statistics(search: FoundLemmas) -> str:
    statistics = search.statistics
    states = format_count(statistics.states, "reachable state")
    if search.sizes:
        states += f" of instances near {search.sizes}"
    parts = [
        states,
        format_count(statistics.atoms, "atom"),
        format_count(statistics.counterexamples, "counterexample"),
    ]
    if statistics.banned:
        parts.append(f"{format_count(statistics.banned, 'lemma')} discarded")
    return ", ".join(parts)


def to_json(search: FoundLemmas) -> dict[str, Any]:
    """The report as JSON."""
    statistics = search.statistics
    return {
        "found_lemmas": search.lemmas if search.proof else [],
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
