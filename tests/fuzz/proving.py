"""Trials of `prove`: it may give up, but what it claims must be what the reference finds."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

import spectrace
from fuzz.product import Outcome, has_audit
from fuzz.survey import TooLarge
from fuzz.tree import SAFETY_ONLY, Rendered
from fuzz.trials import Run, Skipped, mismatch

BMC_DEPTH = 6
SECONDS = 2.0  # a proof that takes longer is `unknown`, which is no finding
FAILURES = ("violated", "deadlock", "spec_fault")


def verify_proof(run: Run) -> None:
    """Raises Finding or Skipped."""
    run.common |= {SAFETY_ONLY}
    method = run.trial.command
    unbounded = "unbounded" in run.modes
    deadlock = not unbounded and "no deadlock" not in run.modes
    base = run.base_text()
    expected = run.workspace.reference(base, deadlock=deadlock)
    if "step as bound" in run.trial.flips and expected.property == "Always":
        raise Skipped
    with run.lowered():
        actual = run.workspace.run(spectrace.prove, run.text(), **_options(run, deadlock))
    if actual.verdict == "usage":
        raise mismatch(method, expected, actual)
    if actual.verdict == "refused" and expected.verdict != "refused" and not unbounded:
        raise mismatch(method, expected, actual)
    if actual.verdict == "holds":
        _verify_holds("proof for any size" if unbounded else method, expected, actual)
        if unbounded:
            _verify_other_sizes(run, base, actual)
    if actual.verdict in FAILURES and not unbounded and expected.verdict in ("holds", "unknown"):
        raise mismatch(method, expected, actual)
    if method == "bmc":
        _verify_shortest(expected, actual)


def _options(run: Run, deadlock: bool) -> dict[str, object]:
    options = {"method": run.trial.command, "deadlock": deadlock, "time_limit": SECONDS}
    options |= {"max_memory": 1 << 30, "unbounded": False}
    options["jobs"] = 2 if "jobs" in run.modes else 1
    if run.trial.command == "bmc":
        options["depth"] = BMC_DEPTH
    if run.trial.command == "k-induction":
        options["k"] = run.rng("k").randint(2, 3)
    if not has_audit(spectrace.prove):
        run.modes.discard("audit")
    for mode in run.modes & {"unbounded", "find lemmas", "audit"}:
        options[mode.replace(" ", "_")] = True
    return options


def _verify_holds(method: str, expected: Outcome, actual: Outcome) -> None:
    """Only bounded model checking looks for the witness of a `reachable`."""
    if expected.verdict == "refused" or expected.length is not None:
        raise mismatch(method, expected, actual)
    if expected.verdict in FAILURES and method == "bmc":
        raise mismatch(method, expected, actual)


def _verify_other_sizes(run: Run, base: Rendered, actual: Outcome) -> None:
    for name, size in run.spec.sizes.items():
        sizes = {**base.sizes, run.spec.phrase(name, run.base_switches): size % 3 + 1}
        other = replace(base, sizes=sizes)
        with suppress(TooLarge, spectrace.Error):
            run.workspace.survey(other)
            _verify_holds(
                "proof for any size", run.workspace.reference(other, deadlock=False), actual
            )


def _verify_shortest(expected: Outcome, actual: Outcome) -> None:
    if expected.length is None or expected.length >= BMC_DEPTH or actual.verdict == "unable":
        return
    if actual.verdict == "unknown" and actual.result.data()["stopped_by"] != "depth":
        return
    if (actual.verdict, actual.length) != (expected.verdict, expected.length):
        raise mismatch("shortest counterexample of bmc", expected, actual)
