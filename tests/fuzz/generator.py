"""From a seed to a whole spec: draws a protocol, surveys it, and derives its properties."""

from __future__ import annotations

import random

import spectrace
from fuzz.abstractions import add_refinement
from fuzz.atoms import NETWORK_IS_FULL, Atom, draw_atoms
from fuzz.expressions import Style
from fuzz.focus import FEATURES, Focus
from fuzz.product import Workspace
from fuzz.properties import Properties
from fuzz.protocols import Protocol
from fuzz.survey import Survey, TooLarge
from fuzz.tree import Line, Spec

MIN_STATES = 6  # smaller protocols are mostly drawn again
MIN_LIVE_SHARE = 0.7  # and so are those in which a smaller share of the actions can happen
SMALL_PERCENT = 65
MAX_TOO_LARGE = 6  # drafts, after which no feature is stressed


def generate(rng: random.Random, focus: Focus, workspace: Workspace) -> Spec:
    own_features = focus.draw_features(rng)
    small = rng.randrange(100) < SMALL_PERCENT
    others = rng.sample(FEATURES, rng.randint(0, 1) if small else 2)
    too_large = 0
    while True:
        protocol = Protocol(rng, focus.name, Style(own_features.union(others), small))
        try:
            if _complete(protocol, focus.name, workspace):
                return protocol.spec
        except TooLarge:  # drawing in the same style again would favour protocols that do little
            too_large += 1
            if small:
                others = []
            if too_large >= MAX_TOO_LARGE:
                own_features = frozenset()
            small = True


def _is_trivial(survey: Survey) -> bool:
    actions = {action.name for action in survey.instance.actions}
    live = {edge.action.name for edge in survey.edges}
    return len(survey.states) < MIN_STATES or len(live) < MIN_LIVE_SHARE * len(actions)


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
    except spectrace.SpecErrors, spectrace.BindError:  # every text must be refused, then
        return protocol.risk == "initial value" or protocol.chance(10 if protocol.risk else 30)
    except Exception:  # the trials report the crash
        return True
    spec.properties = []
    if protocol.messages and survey.where("Full"):
        raise TooLarge
    if not survey.states:
        return False
    if protocol.risk in ("", "property"):
        if _is_trivial(survey) and protocol.chance(75):
            return False
    elif not survey.has_fault and protocol.chance(95):
        return False
    for i, atom in enumerate(atoms):
        atom.states = survey.where(f"Atom{i}")
    properties = Properties(protocol, survey, atoms)
    spec.conditions = [atom.text for atom in properties.atoms]
    _add_properties(properties, focus, atoms)
    properties.terminal()
    return True


def _add_properties(properties: Properties, focus: str, atoms: list[Atom]) -> None:
    chance = properties.chance
    match focus:
        case "spec faults":  # with nothing else to prove, a proof must find the fault
            if properties.protocol.risk == "property":
                properties.risky()
        case "reduction":
            properties.narrow()
            properties.witnesses()
            properties.exact_invariant()
        case "proof":  # the worst answer is a proof of something false
            properties.rare_violation()
        case "weakening":
            properties.exact_invariant()
            if properties.protocol.fair:
                properties.liveness()
        case "liveness":
            _add_safety(properties, may_be_violated=False)
            _add_liveness(properties)
        case "refinement":
            _add_safety(properties, may_be_violated=chance(25))
            if chance(35):
                _add_liveness(properties)
            add_refinement(properties, atoms)
        case _:
            if chance(30):
                properties.narrow()
                properties.witnesses()
            _add_safety(properties, may_be_violated=focus == "safety")


def _add_liveness(properties: Properties) -> None:
    for _ in range(properties.rng.choice([1, 1, 2])):
        properties.rng.choice([properties.liveness] * 3 + [properties.recoverable])()


def _add_safety(properties: Properties, may_be_violated: bool) -> None:
    chance = properties.chance
    percents = {
        properties.rare_violation: 35 if may_be_violated else 4,
        properties.rare_step: 12 if may_be_violated else 2,
        properties.progress: 25 if properties.spec.bounds else 2,
        properties.tight_invariant: 40,
        properties.true_step: 30,
        properties.same_primes: 30,
        properties.witness: 35,
        properties.bound: 10 if may_be_violated else 20,
    }
    for add, percent in percents.items():
        if chance(percent):
            add()
