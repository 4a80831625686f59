"""Lists the routine facts (facts.py) about queues whose items have consecutive or rising numbers.

    forall i in indices(buffer). buffer[i] == len(output) + i + 1
    taken == len(output) + len(buffer)
    forall i in indices(late), j in indices(late). i < j implies late[i] < late[j]

Each counterexample to these also has a cheaper inequality against it, and a dozen of those are
inductive for short queues. So the search has to begin with these.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import reduce

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import TermBuilder, has_all
from spectrace.proofs.lemmas.linear import Factors, find_equations
from spectrace.proofs.lemmas.mining import FACT_COST
from spectrace.proofs.lemmas.quantities import is_length
from spectrace.proofs.lemmas.sums import MAX_VALUE
from spectrace.proofs.lemmas.terms import Clause, Scope, Term, Variable
from spectrace.proofs.lemmas.variables import is_index


def list_numberings(builder: TermBuilder) -> Iterator[Clause]:
    for item in (x for x in builder.first if is_index(x, x.last)):
        equations = _find_equations(builder, (item,), item.last)
        numberings = [x for x in equations if item.last in x and sum(bool(n.reads) for n in x) > 1]
        if not numberings:
            yield from _list_orders(builder, item)
            continue
        yield from (_make_clause(builder, (item,), x) for x in numberings)
        owners = [x.kind for x in item.parts.values()][:-1]
        keys = tuple(x for x in builder.first if x.is_key and x.last.kind in owners)
        for factors in _find_equations(builder, keys):
            if any(item.source in x.reads for x in factors) and has_all(keys, *factors):
                yield _make_clause(builder, keys, factors)


def _list_orders(builder: TermBuilder, item: Variable) -> Iterator[Clause]:
    """Yields that a number rises from each item of a queue to any later one."""
    later = builder.second[builder.first.index(item)]
    *owners, indices = zip(item.parts.values(), later.parts.values(), strict=True)
    premises = [*(builder.test(t.EQUAL, *x) for x in owners), builder.test(t.LESS, *indices)]
    for a, b in zip(_list_fields(builder, item), _list_fields(builder, later), strict=False):
        literals = *((x, False) for x in premises), (builder.test(t.LESS, a, b), True)
        clause = Clause((item, later), literals, FACT_COST)
        if not builder.samples.refute(clause):
            yield clause


def _list_fields(builder: TermBuilder, item: Variable) -> list[Term]:
    """Returns the numbers in an item that the spec compares by size."""
    own = (x for x in builder.get_terms((item,)) if x.reads and item.last in t.walk([x]))
    plain = (x for x in own if isinstance(x.type, types.Int) and not (x.cost or x.guards))
    return [x for x in plain if x.kind and x.kind.is_ordered]


def _find_equations(builder: TermBuilder, scope: Scope, *given: Term) -> list[Factors]:
    """Returns the equations between plain sums of stored numbers. They prefer lengths."""
    table = builder.few_samples.get_table(scope)
    stored = (x for x in builder.get_terms(scope) if x.reads and not (x.cost or x.guards))
    numbers = [x for x in stored if isinstance(x.type, types.Int)]
    numbers.sort(key=is_length, reverse=True)
    one = builder.make_constant(types.INT, 1)
    vectors = {x: table.read_numbers(x) for x in (one, *given, *numbers)}
    vectors = {x: v for x, v in vectors.items() if 0 < abs(v).max(initial=0) < MAX_VALUE}
    return [x for x in find_equations(vectors) if set(x.values()) == {1, -1}]


def _make_clause(builder: TermBuilder, scope: Scope, factors: Factors) -> Clause:
    def add(a: Term, b: Term) -> Term:
        return builder.apply(t.PLUS, (a, b), types.INT, a.kind)

    sides = (reduce(add, (x for x in reversed(factors) if factors[x] == n)) for n in (-1, 1))
    return Clause(scope, ((builder.test(t.EQUAL, *sides), True),), FACT_COST)
