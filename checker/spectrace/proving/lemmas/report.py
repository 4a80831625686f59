"""The report of a search for lemmas, as text that can be pasted into the spec, and as JSON."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from rich.text import Text

from spectrace.base.source import Source
from spectrace.language.format import format_text
from spectrace.report import text as report

if TYPE_CHECKING:  # importing it makes Z3 terms, and a report is written without the lock on Z3
    from spectrace.proving.lemmas.find import FoundLemmas


def lines(found: FoundLemmas) -> report.Lines:
    """The lemmas, or why there are none."""
    if found.proof is None:
        return [
            Text(""),
            Text.assemble(("no proof found", report.BOLD), f": {found.why}"),
            Text("  tried: " + tried(found)),
        ]
    n = len(found.lemmas)
    if not n:
        return [Text(""), Text("no further lemma is needed")]
    head = (
        f"{report.format_count(n, 'lemma')} found in {report.format_seconds(found.seconds)} "
        f"({tried(found)}); in the spec"
    )
    return [
        Text(""),
        Text.assemble((head, report.BOLD), ":"),
        Text(""),
        *map(Text, formatted(found)),
    ]


def tried(found: FoundLemmas) -> str:
    """Statistics of the search."""
    t = found.tried
    where = f" of instances about {found.sizes}" if found.sizes else ""
    parts = [
        f"{report.format_count(t.states, 'reachable state')}{where}",
        report.format_count(t.atoms, "atom"),
    ]
    parts.append(report.format_count(t.bad, "counterexample"))
    return ", ".join(parts) + (
        f", {report.format_count(t.banned, 'lemma')} given up" if t.banned else ""
    )


def formatted(found: FoundLemmas) -> list[str]:
    """The lemmas, formatted as in a spec."""
    return format_text(Source("lemmas", "\n".join([*found.lemmas, ""]))).rstrip("\n").split("\n")


def data(found: FoundLemmas) -> dict[str, Any]:
    """The report as JSON."""
    t = found.tried
    return {
        "found_lemmas": found.lemmas if found.proof else [],
        "not_found": found.why,
        "tried": {
            "sizes": found.sizes,
            "states": t.states,
            "atoms": t.atoms,
            "counterexamples": t.bad,
            "given_up": t.banned,
            "seconds": found.seconds,
        },
    }
