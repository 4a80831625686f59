"""Tells the user of a long TLA+ search which symmetry would shorten it.

The hint names sets of model values, such as `Node = {n1, n2, n3}`. It changes no verdict, so it
rests on a sample of states from a few random walks. It has two parts:

- Sets that `--reduce` would probably use. That flag proves symmetry from the text of the model,
  except for *guards*: conditions that it tests during the search, such as that a CHOOSE among nodes
  has one candidate (core/tla/reduction/). A set is offered if no guard fails in the sample.
- Other sets, for which the sampled states behave like their permutations (audit_symmetry.py). That
  proves nothing, so the hint shows how to declare a SYMMETRY, and says that it is unproved.

Work is limited in units of evaluation (core/base/meter.py), to keep the hint cheap.
"""

from __future__ import annotations

from contextlib import suppress
from itertools import islice
from random import Random

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.checking.tla.audit_symmetry import SymmetryAudit
from spectrace.core.tla.reduction.constants import ModelValues
from spectrace.core.tla.reduction.sets import MAX_PERMUTATIONS, SymmetricSets, count_permutations
from spectrace.core.tla.replay import Behaviour, Inspector
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.values import State, collect_model_values

UNITS = 30_000  # of work, for the walks and for each test of their states
UNITS_PER_STEP = 5  # for building and checking a successor, which the evaluator hardly counts
INITIAL_STATES = 200  # among which a walk chooses
WALKS = 4
WALK_LENGTH = 40
MIN_COMPARED = 8  # states, before a set is said to look symmetric

Sample = list[tuple[State, int]]
"""States, each with its position in a walk, from 1, as `TLCGet("level")` gives it."""


def suggest_symmetry(model: Model, end: float | None) -> str:
    """Returns the hint, or "" if there is none. It shares nothing with the running search."""
    inspector = _make_inspector(replace(model, data_hashes={}))
    if model.temporal_properties or not inspector.is_repeatable() or inspector.writes_files():
        return ""
    try:
        sets = SymmetricSets(inspector.evaluator)
        # `sets.named` has the sets of model values by name. These are not in the model's SYMMETRY.
        undeclared = [x for x in sets.named if sets.declared_values.isdisjoint(sets.named[x])]
        sample = _take_sample(inspector) if undeclared or sets.choose() else []
        occurring = collect_model_values(tuple(sample))
    except EvaluationError:  # the search will report it
        return ""
    # As `--reduce` would, drop the sets whose guards fail, until the remaining ones pass.
    while (chosen := sets.choose()) and (error := _find_error(sets, chosen, sample)):
        sets.give_up(error)

    hints = []
    if chosen:
        names = ", ".join(map(sets.describe, chosen))
        gain = f"up to {sets.compute_gain(chosen):,} times fewer states"
        hints.append(f"--reduce may explore {gain}, by the symmetry of {names}")
    untested = occurring.difference(*chosen)
    candidates = [name for name in undeclared if sets.named[name] <= untested]
    if unproved := [x for x in candidates if _looks_symmetric(sets, sets.named[x], sample, end)]:
        hints.append(_format_declaration(model, unproved))
    return "; ".join(hints)


def _make_inspector(model: Model) -> Inspector:
    return Inspector(model, Evaluator(model))


def _take_sample(inspector: Inspector) -> Sample:
    """The states of a few walks, shuffled, since a test may run out of work before the last."""
    random = Random(0)
    levels: dict[State, int] = {}
    with suppress(WorkLimitExceeded), Meter(UNITS).running(), inspector.evaluator.session():
        initial = list(islice(inspector.evaluator.initial_states(), INITIAL_STATES))
        for _ in range(WALKS):
            choices = [state for state in initial if inspector.allows_state(state, 1)]
            level = 1
            while choices and level <= WALK_LENGTH:
                state = random.choice(choices)
                steps = inspector.list_steps(state, level)
                inspector.evaluator.context.spend(UNITS_PER_STEP * len(steps))
                levels.setdefault(state, level)
                unseen = dict.fromkeys(step.state for step in steps if step.state not in levels)
                choices = [after for after in unseen if inspector.allows_step(state, after, level)]
                level += 1
    return random.sample(list(levels.items()), len(levels))


def _find_error(
    sets: SymmetricSets, chosen: list[ModelValues], sample: Sample
) -> EvaluationError | None:
    """The first error in the sample with guards for the chosen sets. A failed guard is one."""
    inspector = _make_inspector(replace(sets.make_guarded_model(chosen), initial_properties=()))
    with suppress(WorkLimitExceeded), Meter(UNITS).running(), inspector.evaluator.session():
        for state, _ in sample:
            failure = inspector.check_last(Behaviour(state))
            if failure and failure.error:
                return failure.error
    return None


def _looks_symmetric(
    sets: SymmetricSets, values: ModelValues, sample: Sample, end: float | None
) -> bool:
    """Were enough sampled states compared with permutations of `values`, with no difference?"""
    if count_permutations([values]) > MAX_PERMUTATIONS or len({x.type for x in values}) > 1:
        return False
    remaining = iter(sample)
    audit = SymmetryAudit(_make_inspector(sets.declare([values])), Meter(2 * UNITS))
    differences = audit.run(remaining, end)
    # The audit has consumed as many states as its budget allowed.
    compared = len(sample) - len(list(remaining))
    return not differences and compared >= MIN_COMPARED


def _format_declaration(model: Model, names: list[str]) -> str:
    """The advice to declare a SYMMETRY for these sets, which includes the present one."""
    declared = [model.symmetry.name] if model.symmetry else []
    union = " \\cup ".join([*declared, *(f"Permutations({name})" for name in names)])
    return (
        f"a sample of states looks symmetric in {', '.join(names)}, but that is unproved: to rely "
        f"on it, extend TLC and add `AssumedSymmetry == {union}` to the module, and "
        "`SYMMETRY AssumedSymmetry` to the configuration"
    ) + (" in place of the present one" if declared else "")
