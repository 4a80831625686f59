"""Tells the user of a long TLA+ search which symmetry would shorten it.

The hint names sets of model values, such as `Node = {n1, n2, n3}`. It changes no verdict, so it
rests on a sample of states from a few random walks. It has two parts:

- Sets that `--reduce` would probably use. That flag proves symmetry from the text of the model,
  except for guards: conditions that it tests during the search, such as that a CHOOSE among nodes
  has one candidate (core/tla/reduction/). A set is offered if no guard fails in the sample.
- Other sets, for which the sampled states behave like their permutations (audit_symmetry.py). That
  proves nothing, so the hint shows how to declare a SYMMETRY, and says that it is unproved.

Work is limited in units of evaluation (core/base/meter.py), to keep the hint cheap.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter
from spectrace.core.checking.tla.audit_symmetry import SymmetryAudit
from spectrace.core.checking.tla.symmetry_sample import SymmetrySample
from spectrace.core.tla.reduction.constants import Names
from spectrace.core.tla.reduction.sets import MAX_PERMUTATIONS, SymmetricSets, count_permutations
from spectrace.core.tla.replay import Inspector
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Model
from spectrace.core.tla.semantics.values import ModelValue, collect_names

UNITS = 30_000  # of work, for the walks and for each test of their states
MIN_COMPARED = 8  # states, before a set is said to look symmetric


def suggest_symmetry(model: Model, end: float | None) -> str:
    """Returns the hint, or "" if there is none. It shares nothing with the running search."""
    model = replace(model, data_hashes={})
    inspector = Inspector(model, Evaluator(model))
    if model.temporal_properties or not inspector.is_repeatable() or inspector.writes_files():
        return ""
    try:
        sets = SymmetricSets(inspector.evaluator)
    except EvaluationError:  # the search will report it
        return ""
    undeclared = [x for x in sets.named if sets.declared_values.isdisjoint(sets.named[x])]
    if not (undeclared or sets.adds_permutations(sets.choose())):
        return ""
    sample = SymmetrySample(sets, UNITS)
    sample.screen()
    # A SYMMETRY can permute only the model values of the configuration.
    occurring = collect_names(tuple(sample.states)) & set(map(ModelValue, model.model_values))

    hints = []
    if sets.adds_permutations(chosen := sets.choose()):
        names = ", ".join(map(sets.describe, chosen))
        gain = f"up to {sets.compute_gain(chosen):,} times fewer states"
        hints.append(f"--reduce may explore {gain}, by the symmetry of {names}")
    untested = occurring.difference(*chosen)
    candidates = [name for name in undeclared if sets.named[name] <= untested]
    if unproved := [x for x in candidates if _looks_symmetric(sets, sets.named[x], sample, end)]:
        hints.append(_format_declaration(model, unproved))
    return "; ".join(hints)


def _looks_symmetric(
    sets: SymmetricSets, values: Names, sample: SymmetrySample, end: float | None
) -> bool:
    """Were enough sampled states compared with permutations of `values`, with no difference?"""
    types = {value.type for value in values if isinstance(value, ModelValue)}
    if count_permutations([values]) > MAX_PERMUTATIONS or len(types) > 1:
        return False
    remaining = iter(sample.states)
    audit = SymmetryAudit(sample.make_inspector(sets.declare([values])), Meter(2 * UNITS))
    differences = audit.run(remaining, end)
    # The audit has consumed as many states as its budget allowed.
    compared = len(sample.states) - len(list(remaining))
    return not differences and compared >= MIN_COMPARED


def _format_declaration(model: Model, names: list[str]) -> str:
    """The advice to declare a SYMMETRY for these sets, which includes the present one."""
    declared = [model.symmetry.name] if model.symmetry else []
    declared = [text if text.isidentifier() else f"({text})" for text in declared]
    union = " \\cup ".join([*declared, *(f"Permutations({name})" for name in names)])
    return (
        f"a sample of states looks symmetric in {', '.join(names)}, but that is unproved: to rely "
        f"on it, extend TLC and add `AssumedSymmetry == {union}` to the module, and "
        "`SYMMETRY AssumedSymmetry` to the configuration"
    ) + (" in place of the present one" if declared else "")
