"""Lets each method of a race win in turn, and compares what a script could notice."""

import os
from contextlib import contextmanager
from types import SimpleNamespace
from unittest.mock import patch

import spectrace
from fuzz.product import Finding
from spectrace.core.checking.auditing import budget
from spectrace.core.checking.child import Child
from spectrace.core.checking.scheduler import Method
from spectrace.core.checking.spec import plain_race, rival
from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Progress, Result, Verdict


@contextmanager
def winning(method: Method | None, kinds=("safety", "verdict")):
    """That rival sends these kinds of conclusions before the search begins. No other one runs."""
    run = Exploration.run

    def start(child):
        def send(kind, content):
            if kind in kinds:
                child.on_message(kind, content)
            assert kind != "bug", content

        child.done.set()
        if child.method == method:
            with patch.object(budget, "OVERRUN_SECONDS"):  # which the job sets for its process
                child.make_job()(SimpleNamespace(send=send))

    def is_due(race):
        return race.poll in race.scheduler.polls and not race.rivals

    def report_and_run(self, limits=None, threads=1, progress=None, *rest):
        try:
            if progress:
                progress(Progress(0, 0, 0, 0, 0.0, 0))
        except KeyboardInterrupt:
            self.limits = limits
            return Result(Verdict.UNKNOWN, stopped_by="interrupt", seconds={"explore": 0.0})
        return run(self, limits, threads, progress, *rest)

    with (
        patch.dict(os.environ, {rival.SWITCH_VARIABLE: "on"}),
        patch.object(plain_race.PlainRace, "_is_due", is_due),
        patch.object(Child, "start", start),
        patch.object(Exploration, "run", report_and_run),
    ):
        yield


def observe(result) -> dict:
    assert str(result) and result.verbose()
    failing = [x for x in result.not_checked if result.strict and not x.is_excused]
    return {
        "verdict": result.verdict,
        "property": result.property,
        "exit": result.exit,
        "as_expected": result.data()["as_expected"],
        "not_checked": {(x.kind, x.subject) for x in failing if result.verdict == "holds"},
    }


def compare_winners(spec, **options) -> int:
    """Returns how many rivals have won. Raises Finding."""
    options = {"strict": True, "audit": 0.003} | options
    with winning(None):
        expected = observe(spectrace.check(spec, **options))
    wins = 0
    # Under `reduce`, the diagrams may also win the first search, and lose the second.
    other = (Method.DIAGRAMS, ["safety"]) if options.get("reduce") else (Method.REDUCTION,)
    for way in [(Method.DIAGRAMS,), other]:
        with winning(*way):
            result = spectrace.check(spec, **options)
        if observe(result) != expected:
            raise Finding("the winner matters", f"{way} {options}\n{observe(result)}\n{expected}")
        wins += result.is_from_rival
    return wins
