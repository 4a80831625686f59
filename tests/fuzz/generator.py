"""From a seed to a whole spec: draws a protocol, surveys it, and derives its properties."""

from __future__ import annotations

import random

from fuzz.abstractions import add_refinement
from fuzz.atoms import NETWORK_IS_FULL, draw_atoms
from fuzz.product import Workspace
from fuzz.properties import Properties
from fuzz.protocols import Protocol
from fuzz.survey import TooLarge
from fuzz.tree import Line, Spec

MIN_STATES = 6  # smaller protocols are mostly drawn again
FOCUS = {"safety": 9, "spec faults": 3, "liveness": 5, "refinement": 3}


def generate(seed: int, workspace: Workspace) -> Spec:
    rng = random.Random(seed)
    (focus,) = rng.choices(list(FOCUS), list(FOCUS.values()))
    while True:
        fair = focus in ("liveness", "refinement") and rng.random() < 0.85
        protocol = Protocol(rng, fair, risky=focus == "spec faults")
        try:
            if _complete(protocol, focus, workspace):
                return protocol.spec
        except TooLarge:
            continue


def _complete(protocol: Protocol, focus: str, workspace: Workspace) -> bool:
    """Adds the properties.  Returns whether the spec is worth checking.  Raises TooLarge."""
    spec = protocol.spec
    atoms = draw_atoms(protocol)
    spec.properties = [Line(f"reachable Atom{i}: {atom.text}") for i, atom in enumerate(atoms)]
    if protocol.messages:
        spec.properties.append(Line(f"reachable Full: {NETWORK_IS_FULL}"))
    try:
        survey = workspace.survey(spec.render(frozenset()))
    except TooLarge:
        raise
    except Exception:  # a refusal must be the same for every text; the trials report a crash
        spec.about_faults = bool(protocol.risk)
        return True
    spec.properties = []
    if protocol.messages and survey.where("Full"):
        return False
    if not survey.states:
        return False
    if protocol.risk in ("", "property"):
        if len(survey.states) < MIN_STATES and protocol.chance(85):
            return False
    elif not survey.has_fault and protocol.chance(85):
        return False
    for i, atom in enumerate(atoms):
        atom.states = survey.where(f"Atom{i}")
    properties = Properties(protocol, survey, atoms)
    spec.conditions = [atom.text for atom in properties.atoms]
    if focus == "spec faults":  # with nothing else to prove, a proof must find the fault
        spec.about_faults = True
        if protocol.risk == "property":
            properties.risky()
        properties.terminal()
        return True
    if focus == "safety" and protocol.chance(60):
        properties.narrow()
        properties.witnesses()
    _add_safety(properties, focus == "safety")
    if focus == "liveness" or (focus == "refinement" and protocol.chance(35)):
        for _ in range(protocol.rng.choice([1, 1, 2])):
            protocol.rng.choice([properties.liveness] * 3 + [properties.recoverable])()
    if focus == "refinement":
        add_refinement(properties, atoms)
    return True


def _add_safety(properties: Properties, may_be_violated: bool) -> None:
    chance = properties.chance
    percents = {
        properties.rare_violation: 35 if may_be_violated else 12,
        properties.rare_step: 12 if may_be_violated else 3,
        properties.progress: 25 if properties.spec.bounds else 2,
        properties.tight_invariant: 40,
        properties.true_step: 30,
        properties.witness: 35,
        properties.bound: 10 if may_be_violated else 20,
        properties.terminal: 100,
    }
    for add, percent in percents.items():
        if chance(percent):
            add()
