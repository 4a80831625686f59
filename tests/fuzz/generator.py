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
FOCUS = {"safety": 5, "liveness": 3, "refinement": 2}


def generate(seed: int, workspace: Workspace) -> Spec:
    rng = random.Random(seed)
    (focus,) = rng.choices(list(FOCUS), list(FOCUS.values()))
    while True:
        protocol = Protocol(rng, fair=focus != "safety" and rng.random() < 0.85)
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
        return True
    spec.properties = []
    if protocol.messages and survey.where("Full"):
        return False
    if not survey.states or (len(survey.states) < MIN_STATES and protocol.chance(85)):
        return False
    for i, atom in enumerate(atoms):
        atom.states = survey.where(f"Atom{i}")
    properties = Properties(protocol, survey, atoms)
    spec.conditions = [atom.text for atom in properties.atoms]
    _add_safety(properties, focus == "safety")
    if focus == "liveness" or (focus == "refinement" and protocol.chance(25)):
        for _ in range(protocol.rng.choice([1, 1, 2])):
            protocol.rng.choice([properties.liveness] * 3 + [properties.recoverable])()
    if focus == "refinement":
        add_refinement(properties, atoms)
    return True


def _add_safety(properties: Properties, may_be_violated: bool) -> None:
    chance = properties.chance
    percents = {
        properties.rare_violation: 45 if may_be_violated else 12,
        properties.rare_step: 12 if may_be_violated else 3,
        properties.progress: 5 if may_be_violated else 0,
        properties.tight_invariant: 40,
        properties.true_step: 25,
        properties.witness: 35,
        properties.risky: 40 if properties.protocol.risky else 0,
        properties.bound: 10 if may_be_violated else 20,
        properties.terminal: 100,
    }
    for add, percent in percents.items():
        if chance(percent):
            add()
