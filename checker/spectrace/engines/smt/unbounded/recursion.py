"""Recursive definitions over sorts without a size: a function for the result, and a relation for
"the call is defined".

Axioms unfold both by one level. Termination follows by induction over an integer parameter: if
some call is undefined, there is an undefined call with the least value of it, and one with the
greatest. No other facts are derived by induction.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import product
from typing import Any

from spectrace.core.typed import ir, types
from spectrace.core.typed.model import Def
from spectrace.core.typed.uses import walk_with_definitions
from spectrace.engines.smt.unbounded.formula import (
    F,
    all_of,
    both,
    equivalent,
    every,
    implies,
    negation,
    unknown,
)
from spectrace.engines.smt.unbounded.shapes import NotEncodable, Parts, Value
from spectrace.engines.smt.unbounded.sorts import Case
from spectrace.engines.smt.unbounded.state import Symbols

Result = Callable[[list[Any]], Parts]  # argument terms → (is the call defined?, its result)


def called(here: Any, d: Def, args: list[Value]) -> tuple[F, Value]:
    """Whether a call is defined, and its result.

    `here`: the `Expressions` of the current state.
    """
    w = here.w
    results = _results(here, d)
    merged = None
    for case in product(*(w.scalars(t, a) for a, (_, t) in zip(args, d.params, strict=True))):
        result = w.within_all(
            [x for _, _, xs in case for x in xs], results[tuple(tag for _, tag, _ in case)]
        )
        merged = (
            result if merged is None else w.merge(all_of(c for c, _, _ in case), result, merged)
        )
    assert merged is not None
    return merged.values[0], merged.values[1]


def _results(here: Any, d: Def) -> dict[tuple[str, ...], Result]:
    """A function for each case of the arguments.

    States share these functions if they agree on all that the definition reads.
    """
    w = here.w
    inside = list(walk_with_definitions(here.w.model, d.body))
    reads_all = any(isinstance(x, ir.Enabled) for x in inside)
    read = sorted(here.state if reads_all else {x.var for x in inside if isinstance(x, ir.Read)})
    net = here.net if reads_all or any(isinstance(x, ir.Sent) for x in inside) else None
    definition = w.definitions.of((d.name, net, *(here.state[v] for v in read)))
    if definition.made is None:
        try:
            cases = {
                tuple(tag for tag, _, _ in c): c
                for c in product(*(w.alternatives(t) for _, t in d.params))
            }
        except NotEncodable as why:
            raise NotEncodable(
                f"`{ir.base_name(d.name)}` calls itself, and {why.text}",
                "keep the result in a ghost",
            ) from None
        symbols = Symbols(w, definition.prefix, definition.axioms)
        pair = types.Tuple((types.BOOL, d.body.type))
        sorts = {
            tags: tuple(s for _, some, _ in case for s in some) for tags, case in cases.items()
        }
        definition.made = {
            tags: symbols.value(" ".join((d.name, *tags)), pair, sorts[tags]) for tags in cases
        }
        for tags, case in cases.items():
            definition.axioms += [f.pos for f in _axioms(here, d, case, definition.made[tags])]
    return dict(definition.made)


def _axioms(here: Any, d: Def, case: tuple[Case, ...], result: Result) -> Iterator[F]:
    w = here.w

    def call() -> tuple[list[Any], dict[str, Value], F]:
        """Fresh constants, the arguments built from them, and the condition that the arguments fit
        their types.
        """
        terms = [[unknown(s) for s in sorts] for _, sorts, _ in case]
        env = {
            name: make(xs)
            for (name, _), (_, _, make), xs in zip(d.params, case, terms, strict=True)
        }
        return (
            [x for xs in terms for x in xs],
            env,
            all_of(w.fits(t, env[name]) for name, t in d.params),
        )

    xs, env, typed = call()
    is_defined, value = result(xs).values
    yield every(xs, implies(typed, equivalent(is_defined, here.defined(d.body, env))))
    yield every(xs, implies(both(typed, is_defined), w.equal(value, here.value(d.body, env))))
    for name, t in d.params:
        for end, least in (
            zip(w.bounds(t), (True, False), strict=True) if isinstance(t, types.Int) else ()
        ):
            if end is not None:
                ys, other, fits = call()
                beyond = (
                    w.less(t, env[name], other[name])
                    if least
                    else w.less(t, other[name], env[name])
                )
                extreme = all_of((fits, negation(result(ys).values[0]), negation(beyond)))
                yield every(xs, implies(both(typed, negation(is_defined)), extreme))
