"""A case: the spec of one seed, and the trials that are drawn for it."""

from __future__ import annotations

import random
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path

import spectrace
from fuzz import pairs
from fuzz.checking import CheckTrial
from fuzz.focus import Focus, draw_focus
from fuzz.generator import generate
from fuzz.product import Finding, Workspace
from fuzz.proving import verify_proof
from fuzz.survey import Survey, TooLarge
from fuzz.tree import CLASHING, REWRITES, Rendered, Spec, Switches
from fuzz.trials import COMMANDS, MODES, PROOFS, Run, Skipped, Trial
from fuzz.weakening import verify_weakening

RANDOM_TRIALS = 2  # for each spec, besides two for its focus and two for its rewrites
# the reference never gets these texts
ONE_WAY = {"abstract types reordered", "step as bound", CLASHING}
CLASHING_PERCENT = 70


@dataclass
class Report:
    """What came of a trial.  Without features, it did not apply to the spec."""

    trial: Trial
    features: set[str] = field(default_factory=set)
    kind: str = ""  # of the finding, if there is one
    detail: str = ""
    calls: list[str] = field(default_factory=list)
    texts: dict[str, str] = field(default_factory=dict)


class Case:
    def __init__(self, seed: int, folder: Path) -> None:
        self.seed = seed
        self.workspace = Workspace(folder)
        rng = random.Random(seed)
        self.focus = draw_focus(rng)
        self.spec = generate(rng, self.focus, self.workspace)
        self.removals = self.spec.number_lines()
        self.trials = _draw_trials(random.Random(f"trials {seed}"), self.spec, self.focus)

    def run(self, trial: Trial, shrinking: Switches = frozenset()) -> Report:
        self.workspace.calls = []
        self.workspace.texts = {}
        run = Run(self.spec, trial, self.workspace, shrinking)
        report = Report(trial, calls=self.workspace.calls, texts=self.workspace.texts)
        try:
            accepted = _verify(run)
        except Skipped, TooLarge, spectrace.SpecErrors, spectrace.BindError:
            return report  # a condition that the trial adds may be one that the language refuses
        except Finding as finding:
            report.kind = finding.kind
            report.detail = finding.detail
            return report
        if accepted:
            base = run.base_text()
            text = run.text()
            flips = {x for x in trial.flips if self.spec.render(run.switches ^ {x}) != text}
            report.features = {
                trial.command,
                *run.modes,
                *flips,
                *pairs.language_features(base, text),
            }
        return report


def _verify(run: Run) -> bool:
    """Returns whether the spec was accepted.  Raises Finding, Skipped and TooLarge."""
    survey = _survey(run)
    command = run.trial.command
    if command == "check":
        CheckTrial(run, survey).verify()
    elif command in PROOFS:
        verify_proof(run)
    elif survey is None:
        raise Skipped
    else:
        verify_weakening(run)
    return survey is not None


def _survey(run: Run) -> Survey | None:
    """None if the reference refuses the spec."""
    try:
        return run.workspace.survey(run.base_text())
    except TooLarge:
        raise
    except Exception:
        if run.workspace.reference(run.base_text()).verdict != "refused":  # reports a crash
            raise
        return None


def _weigh_commands(text: Rendered) -> dict[str, float]:
    """A command is drawn more often where it can show more."""
    features = pairs.language_features(text)
    weights: dict[str, float] = dict(COMMANDS)
    if features & {"enabled", "fairness"}:
        weights["weaken"] *= 2
    return weights


def _draw_trials(rng: random.Random, spec: Spec, focus: Focus) -> list[Trial]:
    allowed = [name for name in REWRITES if name not in spec.forbidden]
    base = frozenset(name for name in allowed if name not in ONE_WAY and rng.random() < 0.25)
    text = spec.render(base)
    effective = [name for name in allowed if spec.render(base ^ {name}) != text]
    rng.shuffle(effective)

    def draw(
        command: str, required: Sequence[str], share: float, excluded: Sequence[str] = ()
    ) -> Trial:
        """share: scales the probability of all other modes and rewrites."""
        others = [name for name, mode in MODES.items() if rng.random() < mode.percent / 100 * share]
        others += [name for name in effective if rng.random() < 0.25 * share]
        others += [CLASHING] * (rng.randrange(100) < CLASHING_PERCENT)
        others = [name for name in others if name not in excluded]
        rng.shuffle(others)
        chosen = [command]
        for name in (*required, *others):
            if not any(pairs.reason_against(name, other) for other in chosen):
                chosen.append(name)
        modes = frozenset(chosen).intersection(MODES)
        flips = frozenset(chosen).intersection(REWRITES)
        return Trial(command, modes, base, flips, rng.getrandbits(32))

    excluded = focus.excluded_modes
    trials = [draw(command, focus.modes, 0.5, excluded) for command in focus.commands]
    trials += [draw("check", half, 0.7, excluded) for half in (effective[::2], effective[1::2])]
    weights = _weigh_commands(text)
    commands = rng.choices(list(weights), list(weights.values()), k=RANDOM_TRIALS)
    return trials + [draw(command, (), 1.2) for command in commands]
