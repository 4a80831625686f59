"""Tells the user which part of a TLA+ spec has kept the machine code waiting for Python.

What the compiler cannot handle is left to the much slower reference evaluator. fallback.py charges
that time to the unit, the compiled term, that caused it, and to the number 0 for printing. Units
are rewritten terms without a location, so this module traces them back to the source.
"""

from __future__ import annotations

from collections import defaultdict

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import operator_of
from spectrace.core.engines.native.tla.machine import Machine
from spectrace.core.engines.native.tla.rewriting import find_written
from spectrace.core.tla.semantics.terms import Kind, Term

MIN_SHARE = 0.2  # of the CPU time
MIN_SECONDS = 0.5  # in Python; starting takes longer than that
MAX_NAMED = 3


def describe_slowness(machine: Machine, cpu_seconds: float) -> str:
    """Returns a sentence that names the slow expressions; "" if little time was spent in Python."""
    total = sum(machine.fallback.seconds.values())
    if total <= max(MIN_SECONDS, MIN_SHARE * cpu_seconds):
        return ""
    originals = machine.find_originals()
    causes: defaultdict[str, float] = defaultdict(float)
    for number, seconds in machine.fallback.seconds.items():
        term = machine.units.by_number[number or _find_busiest_output(machine)].term
        causes[_name_cause(term, machine.units.origins, originals)] += seconds
    first, *others = sorted(causes, key=lambda cause: -causes[cause])[:MAX_NAMED]
    named = ", ".join([first, *(cause for cause in others if causes[cause] > MIN_SHARE * total)])
    share = total / max(total, cpu_seconds)
    return f"{share:.0%} of the time went to Python instead of machine code, for {named}"


def _find_busiest_output(machine: Machine) -> int:
    contexts = machine.fallback.contexts.values()
    units = machine.units.by_number
    outputs = [n for n in units if operator_of(units[n].term) in ("TLC!Print", "TLC!PrintT")]
    return max(outputs, key=lambda n: sum(context.records[n, h.RUNS] for context in contexts))


def _name_cause(term: Term, origins: dict[Term, Term], originals: dict[Term, Term]) -> str:
    """Returns the text and place of the expression from which a compiled term was made."""
    written = find_written(term, origins, originals)
    if written.location is None:
        return "the steps"
    text = written.location.text
    if written.kind in (Kind.BUILTIN, Kind.EFFECT):
        text = written.data.partition("!")[2].split()[0]
    return f"`{text}` at {written.location.place}"
