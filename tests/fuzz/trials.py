"""A trial: one command on one text of a spec, in some modes, against the reference on another."""

from __future__ import annotations

import random
from contextlib import AbstractContextManager
from dataclasses import dataclass, field

from fuzz import thresholds
from fuzz.product import Finding, Outcome, Workspace
from fuzz.tree import Rendered, Spec, Switches

PROOFS = ("induction", "k-induction", "bmc")
COMMANDS = {
    "check": 35,
    "induction": 9,
    "k-induction": 3,
    "bmc": 5,
    "weaken": 4,
}


@dataclass(frozen=True)
class Mode:
    percent: int  # how often it is drawn
    commands: tuple[str, ...] = ("check",)
    flags: tuple[str, ...] = ()  # those of the command line that it stands for


MODES = {
    "symmetry": Mode(50, flags=("--no-symmetry",)),
    "no deadlock": Mode(35, ("check", *PROOFS, "weaken"), ("--no-deadlock",)),
    "reduce": Mode(40, flags=("--reduce",)),
    "oracle": Mode(70),
    "view": Mode(10),
    "hide": Mode(35),
    "scenario": Mode(25),
    "threads": Mode(15, flags=("--threads",)),
    "disk": Mode(10, flags=("--disk", "--max-memory")),
    "resume": Mode(10, flags=("--save", "--resume", "--max-depth")),
    "state limit": Mode(5, flags=("--max-states",)),
    "python engine": Mode(8, flags=("--engine",)),
    "all violations": Mode(8, flags=("--all",)),
    "witness": Mode(15, flags=("--witness",)),
    "watch": Mode(5, flags=("--watch",)),
    "crosscheck": Mode(3, flags=("--crosscheck",)),
    "profile": Mode(4, flags=("--profile",)),
    "edited files": Mode(40),
    "optimised code": Mode(4),
    "audit": Mode(80, ("check", *PROOFS), ("--audit",)),
    "growing capacities": Mode(30, ("check", *PROOFS, "weaken")),
    "low thresholds": Mode(40, ("check", *PROOFS, "weaken")),
    "swarm": Mode(8),
    "unbounded": Mode(50, ("induction",), ("--unbounded",)),
    "find lemmas": Mode(15, ("induction",), ("--find-lemmas",)),
    "jobs": Mode(5, ("induction", "k-induction"), ("--jobs",)),
}


class Skipped(Exception):
    """The trial does not apply to this spec."""


@dataclass(frozen=True)
class Trial:
    """base: the switches of the text that the reference gets.  flips: those in which the text of
    the command differs.  seed: for all other choices."""

    command: str
    modes: frozenset[str]
    base: Switches
    flips: Switches
    seed: int

    def __str__(self) -> str:
        parts = {"modes": self.modes, "rewrites": self.flips}
        listed = "".join(f"; {name}: {', '.join(sorted(x))}" for name, x in parts.items() if x)
        return self.command + listed


@dataclass
class Run:
    """A trial that is being run.  Modes that do not apply to the spec are taken out of `modes`."""

    spec: Spec
    trial: Trial
    workspace: Workspace
    common: Switches = frozenset()  # more switches, for both texts
    modes: set[str] = field(init=False)

    def __post_init__(self) -> None:
        self.modes = set(self.trial.modes)

    def rng(self, purpose: str) -> random.Random:
        """Choices that stay the same when shrinking takes another mode away."""
        return random.Random(f"{self.trial.seed} {purpose}")

    @property
    def base_switches(self) -> Switches:
        return self.trial.base | self.common

    @property
    def switches(self) -> Switches:
        return (self.trial.base ^ self.trial.flips) | self.common

    def base_text(self) -> Rendered:
        return self.spec.render(self.base_switches)

    def text(self) -> Rendered:
        return self.spec.render(self.switches)

    def lowered(self) -> AbstractContextManager[None]:
        values = {}
        if "low thresholds" in self.modes:
            values |= thresholds.draw_thresholds(self.rng("thresholds"))
        for mode, needed in (
            ("threads", thresholds.THREADS),
            ("disk", thresholds.DISK),
            ("growing capacities", thresholds.GROWING),
            ("optimised code", thresholds.OPTIMISED),
        ):
            if mode in self.modes:
                values |= needed
        if values:
            self.workspace.calls.append(f"# with lowered thresholds: {values}")
        return thresholds.lowered(values)


def describe(outcome: Outcome) -> str:
    return " ".join(str(x) for x in (outcome.verdict, outcome.property) if x)


def mismatch(what: str, expected: Outcome, actual: Outcome) -> Finding:
    kind = f"{what}: {actual.verdict} where the reference says {expected.verdict}"
    return Finding(kind, f"expected:\n{expected.message}\n\nactual:\n{actual.message}")
