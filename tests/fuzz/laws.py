"""Laws of the semantics.  They hold the reference interpreter to account, too."""

from __future__ import annotations

import re

import spectrace
from fuzz.checking import PROPERTY, probe
from fuzz.product import Finding, Outcome
from fuzz.protocols import NETWORK_CAPACITY
from fuzz.survey import Survey
from fuzz.tree import Rendered
from fuzz.trials import Run, Skipped, mismatch


def _check(run: Run, text: Rendered) -> Outcome:
    return run.workspace.check(text, symmetry="symmetry" in run.modes, deadlock=False)


def verify_enabled(run: Run, survey: Survey) -> None:
    """`enabled A` is true where A has a step, and nowhere else."""
    text = run.text()
    actions = [a.name for a in run.workspace.survey(text).instance.actions if a.kind == "action"]
    if survey.has_fault or not actions:
        raise Skipped
    for name in actions:
        try:
            probed, (enabled,) = probe(run, text, [f"enabled {name}"])
        except spectrace.BindError:  # it cannot be told
            continue
        sources = {edge.source for edge in probed.edges if edge.action.name == name}
        if enabled != sum(1 << state for state in sources):
            run.workspace.record("check", text, {})
            raise Finding("`enabled` differs from the steps", f"of {name}")


def verify_capacity(run: Run, survey: Survey) -> None:
    """A capacity is enough if and only if the network never holds more."""
    text = run.spec.render(run.switches - {"network in instance"})
    inexact = re.search("discard|byzantine|duplication", text.text + str(text.faults))
    if inexact or survey.has_fault or survey.is_cut or not survey.instance.messages:
        raise Skipped
    if survey.instance.network == "fifo":  # its capacity is that of each channel
        raise Skipped
    _, truth = probe(run, text, [f"in_flight > {n}" for n in range(NETWORK_CAPACITY)])
    most = sum(map(bool, truth))
    expected = run.workspace.reference(run.base_text(), deadlock=False)
    if most < 2 or expected.verdict != "holds":
        raise Skipped
    for capacity, verdict in ((most, "holds"), (most - 1, "spec_fault")):
        limited = re.sub(r"(?m)^(network \w+).*", rf"\1 capacity {capacity}", text.text)
        actual = _check(run, text.with_text(limited))
        if actual.verdict != verdict:
            raise mismatch(f"a capacity that should give {verdict}", expected, actual)


def verify_bounds(run: Run, survey: Survey) -> None:
    """A counterexample within a bound is one without it."""
    bounded = run.workspace.reference(run.base_text(), deadlock=False)
    if not survey.is_cut or bounded.verdict != "violated" or bounded.result.trace is None:
        raise Skipped
    unbounded = run.text().without_lines(r"    bound \(.*")
    run.workspace.survey(unbounded)
    actual = _check(run, unbounded)
    if actual.verdict == "holds":
        raise mismatch("without the bound", bounded, actual)


def verify_fewer_properties(run: Run, survey: Survey) -> None:
    """A violation is found whatever other properties the spec has."""
    text = run.text()
    heads = re.findall(rf"(?m)^{PROPERTY}", text.text)
    whole = run.workspace.reference(run.base_text(), deadlock=False)
    if whole.verdict not in ("holds", "unknown") or "asks" in text.text or not heads:
        raise Skipped
    for head in heads:
        actual = _check(run, text.without_lines(f"{head}.*"))
        if actual.verdict not in ("holds", "unknown"):
            raise mismatch("with one property less", whole, actual)


VERIFIERS = {
    "law of enabled": verify_enabled,
    "law of capacity": verify_capacity,
    "law of bounds": verify_bounds,
    "law of fewer properties": verify_fewer_properties,
}
