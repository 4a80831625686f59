"""Encodes the recursive definitions of a spec, for a proof for any size.

Other definitions are inlined, which would not end here. So a recursive f gets an uninterpreted
function for its result, and a relation "the call is defined". Axioms unfold both by one level:

    defined(x)  iff      the body is defined at x
    defined(x)  implies  f(x) == the body at x

These do not show that a call terminates. That follows by induction over an integer parameter: if
some call is undefined, there is an undefined call with the least value of it, and one with the
greatest, as far as its type has these bounds. If f(n) calls f(n - 1), the least one contradicts the
first axiom. No other facts are derived by induction.

The solver's functions take only scalars. So there is one for each combination of *alternatives*,
the forms that the arguments can have, such as `none` or a value for an option (terms/sorts.py).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import product
from typing import TYPE_CHECKING, Any

from spectrace.core.interface.spec import Def, ir, types, walk_with_definitions
from spectrace.proofs.smt.unbounded.terms.boxes import without_limits
from spectrace.proofs.smt.unbounded.terms.formula import (
    Formula,
    all_of,
    both,
    equivalent,
    every,
    fresh_const,
    implies,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable, Parts, Value
from spectrace.proofs.smt.unbounded.terms.sorts import Alternative
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.ranges import is_always_valid

if TYPE_CHECKING:
    from spectrace.proofs.smt.unbounded.theories.theory import Theory

Result = Callable[[list[Any]], Parts]  # argument terms → (is the call defined?, its result)


def encode_call(here: Any, definition: Def, args: list[Value]) -> tuple[Formula, Value]:
    """The condition that a call is defined, and its result.

    here: the `UnboundedExpressions` of the current state.
    """
    theory: Theory = here.theory
    functions = _declare_functions(here, definition)
    params = zip(definition.params, args, strict=True)
    merged = None
    for forms in product(*(theory.decompose(t, arg) for (_, t), arg in params)):
        function = functions[tuple(form.tag for form in forms)]
        result = theory.with_terms([x for form in forms for x in form.scalars], function)
        if merged is None:
            merged = result
        else:
            merged = theory.merge(all_of(form.condition for form in forms), result, merged)
    assert merged is not None
    is_defined, value = merged.values
    return is_defined, value


def _inputs(here: Any, definition: Def) -> tuple[Any, ...]:
    """The parts of the state that a definition reads: the network or None, then variables."""
    nodes = list(walk_with_definitions(here.theory.model, definition.body))
    if any(isinstance(node, ir.Enabled) for node in nodes):
        variables = set(here.state)
    else:
        variables = {node.var for node in nodes if isinstance(node, ir.Read)}
    reads_network = any(isinstance(node, ir.Enabled | ir.Sent | ir.InFlight) for node in nodes)
    return (here.net if reads_network else None, *(here.state[var] for var in sorted(variables)))


def _declare_functions(here: Any, definition: Def) -> dict[tuple[str, ...], Result]:
    """A function for each combination of alternatives of the parameters, by their tags.

    States share these functions if they agree on everything that the definition reads.
    """
    theory: Theory = here.theory
    declared = theory.definitions.declare((definition.name, *_inputs(here, definition)))
    if declared.results is not None:
        return dict(declared.results)
    try:
        alternatives = [theory.alternatives(t) for _, t in definition.params]
    except NotEncodable as error:
        raise NotEncodable(
            f"`{ir.base_name(definition.name)}` calls itself, and {error.text}",
            "keep the result in a ghost variable",
        ) from None
    cases = {
        tuple(alternative.tag for alternative in case): case for case in product(*alternatives)
    }

    # All functions must exist before the axioms are built, as those contain the recursive calls.
    symbols = Symbols(theory, declared.prefix, declared.axioms)
    result_type: types.Type = types.Tuple((types.BOOL, definition.body.type))
    if not is_always_valid(theory.model, result_type):
        result_type = without_limits(result_type, theory.numbers)
    functions = {}
    for tags, case in cases.items():
        sorts = tuple(sort for alternative in case for sort in alternative.sorts)
        functions[tags] = symbols.value(" ".join((definition.name, *tags)), result_type, sorts)
    declared.results = functions
    for tags, case in cases.items():
        declared.axioms += [axiom.pos for axiom in _axioms(here, definition, case, functions[tags])]
    return dict(functions)


def _arbitrary_arguments(
    theory: Theory, definition: Def, case: tuple[Alternative, ...]
) -> tuple[list[Any], dict[str, Value], Formula]:
    """Fresh constants, the arguments built from them, and the condition that these fit."""
    constants = []
    args = {}
    for (name, _), alternative in zip(definition.params, case, strict=True):
        xs = [fresh_const(sort) for sort in alternative.sorts]
        constants += xs
        args[name] = alternative.make(xs)
    return constants, args, all_of(theory.fits(t, args[name]) for name, t in definition.params)


def _axioms(
    here: Any, definition: Def, case: tuple[Alternative, ...], function: Result
) -> Iterator[Formula]:
    """The axioms of the function for one combination of alternatives."""
    theory: Theory = here.theory
    xs, args, args_fit = _arbitrary_arguments(theory, definition, case)
    is_defined, value = function(xs).values
    yield every(xs, implies(args_fit, equivalent(is_defined, here.defined(definition.body, args))))
    unfolds = theory.equal(value, here.value(definition.body, args))
    yield every(xs, implies(both(args_fit, is_defined), unfolds))

    # If a call is undefined, so is one that is extreme in a bounded parameter.
    is_undefined = both(args_fit, negation(is_defined))
    for name, t in definition.params:
        if not isinstance(t, types.Int):
            continue
        for bound, is_lower in zip(theory.bounds(t), (True, False), strict=True):
            if bound is None:
                continue
            ys, extreme, extreme_fits = _arbitrary_arguments(theory, definition, case)
            if is_lower:
                beyond = theory.less(t, args[name], extreme[name])
            else:
                beyond = theory.less(t, extreme[name], args[name])
            extreme_defined, _ = function(ys).values
            conclusion = all_of((extreme_fits, negation(extreme_defined), negation(beyond)))
            yield every(xs, implies(is_undefined, conclusion))
