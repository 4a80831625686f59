"""Finds a counterexample to induction (CTI) in an instance that is too large for Boolean terms.

It is one step of unrolling.py from any state in which the properties hold. But the solver may put
all numbers into a set, which nobody can list. So the elements of such a set must be among a few
fresh constants, whose values are read from the solver's model, and likewise the messages in the
network. Their number grows from 0, so the first CTI is a small one. The reference interpreter
confirms it.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

import z3

from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.core.interface.search import Result
from spectrace.core.interface.spec import EvaluationError, types
from spectrace.proofs.smt import timeouts
from spectrace.proofs.smt.plan import FAULT, PRESERVED, STEP, Query
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.fixed.replay import Decoder, Reader, Replay
from spectrace.proofs.smt.unbounded.fixed.unrolling import REPLAY_UNITS, Unrolling
from spectrace.proofs.smt.unbounded.messages import MessageKind
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    any_of,
    both,
    implies,
    lift,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import Net, Pattern
from spectrace.proofs.smt.unbounded.terms.sequences import position
from spectrace.proofs.smt.unbounded.terms.shapes import Term, Value, as_option, case_of
from spectrace.proofs.smt.unbounded.terms.state import Symbols

CANDIDATES = (0, 1, 2, 4)  # tried in turn, for each type of elements and each kind of message
QUERY_SECONDS = 5.0


class SmallState:
    """The conditions that a state has at most `count` of each kind of element and message."""

    def __init__(self, unrolling: Unrolling, count: int) -> None:
        self.encoding = encoding = unrolling.encoding
        self.theory = theory = unrolling.theory
        self.count = count
        self.symbols = Symbols(theory, "candidate ")
        self.elements: dict[types.Type, list[Value]] = {}
        self.messages = {x: self._declare(x, self._type_of(x)) for x in encoding.model.messages}
        variables = encoding.instance.vars
        conditions = [self._is_small(variables[x].type, v) for x, v in encoding.state.items()]
        conditions += unrolling.equals_network(Net(self._has_copies, self._count_copies), "")
        conditions += encoding.good.values()
        conditions += map(lift, [*encoding.background(), *self.symbols.axioms])
        self.condition = unrolling.compile(conditions).at(0)

    def _type_of(self, message: str) -> types.Type:
        """Returns the type of a candidate for a message: its fields, or none."""
        return types.Option(types.Tuple(tuple(t for _, t in self.theory.relations.fields(message))))

    def _declare(self, name: str, t: types.Type) -> list[Value]:
        return [self.symbols.value(f"{i} of {name}", t)([]) for i in range(self.count)]

    def _count_copies(self, message: str, pattern: Pattern, terms: list[Any]) -> Term:
        matches = partial(MessageKind(self.theory, message).matches, pattern=pattern, terms=terms)
        copies = [both(x.present, matches(x.value.values)) for x in self.messages[message]]
        return Term(z3.Sum(z3.IntVal(0), *(z3.If(x.pos, 1, 0) for x in copies)))

    def _has_copies(self, message: str, pattern: Pattern, terms: list[Any], n: int) -> Formula:
        return lift(self._count_copies(message, pattern, terms).term >= n)

    def _is_small(self, t: types.Type, v: Value) -> Formula:
        theory = self.theory
        match t:
            case types.Option(elem):
                return self._is_small(elem, as_option(v).value)
            case types.Record() | types.Tuple():
                return all_of(map(self._is_small, types.children(t), v.values))
            case types.Union(records):
                return all_of(self._is_small(x, case_of(v, x.name).value) for x in records)
            case types.MapOf(_, elem):
                return theory.for_all(v.key, lambda x: self._is_small(elem, v.at(x)))
            case types.Seq(elem) if v.at:
                items = [self._is_small(elem, v.at(z3.IntVal(i))) for i in range(self.count)]
                return all_of([lift(position(theory, v.length).term <= self.count), *items])
            case types.Set(elem) | types.BagOf(elem) if not isinstance(elem, types.Sort):
                if elem not in self.elements:
                    self.elements[elem] = self._declare(str(len(self.elements)), v.elem)
                known = self.elements[elem]
                return theory.for_all(
                    v.elem, lambda x: implies(v.has(x), any_of(theory.equal(x, y) for y in known))
                )
        return TRUE

    def list_messages(self, decoder: Decoder) -> Iterator[tuple[str, tuple[Any, ...]]]:
        """Yields the name and the fields of each message in a model."""
        for name, candidates in self.messages.items():
            stored = dict(self.encoding.instance.messages[name].full.fields)
            fields = [stored.get(x, t) for x, t in self.theory.relations.fields(name)]
            for candidate in candidates:
                if decoder.decode(types.BOOL, candidate.present):
                    yield name, tuple(map(decoder.decode, fields, candidate.value.values))


def find_large_cti(unrolling: Unrolling, queries: Sequence[Query]) -> tuple[Query, Result] | None:
    """Returns one of the queries with the step that refutes it. Raises NotEncodable."""
    failures = {
        x: _encode_failure(unrolling, x) for x in queries if x.kind in (PRESERVED, STEP, FAULT)
    }
    for count in CANDIDATES if failures else ():
        start = SmallState(unrolling, count)
        for query, failure in failures.items():
            solver = z3.Solver()
            solver.add(start.condition, unrolling.inside.at(0), failure)
            if timeouts.check(solver, QUERY_SECONDS, end=unrolling.end) != z3.sat:
                continue
            read = partial(unrolling.read, unrolling.shrink(solver, 1), 0)
            with (
                suppress(WorkLimitExceeded, TooLarge, EvaluationError),
                Meter(REPLAY_UNITS).running(),
            ):
                if (result := _replay(unrolling, start, query, read)) is not None:
                    return query, result
    return None


def _list_paths(unrolling: Unrolling, query: Query) -> list[Any]:
    paths = unrolling.failing if query.kind == FAULT else unrolling.paths
    return [path for path in paths if path[0] == query.action]


def _encode_failure(unrolling: Unrolling, query: Query) -> Any:
    """Returns the condition that the first step refutes a query."""
    paths = _list_paths(unrolling, query)
    conditions = [any_of(lift(is_taken) for *_, is_taken in paths)]
    for _, path, is_taken in paths:
        needed = list(path.guards)
        if query.target:
            needed.append(negation(unrolling.encoding.afterwards(query.target, path)))
        if query.kind == PRESERVED and (bound := unrolling.encoding.decl.bound):
            after = UnboundedExpressions(unrolling.theory, path.state, path.net)
            needed.append(after.formula(bound, {}))
        conditions.append(implies(lift(is_taken), all_of(needed)))
    return unrolling.compile(conditions).at(0)


def _replay(unrolling: Unrolling, start: SmallState, query: Query, read: Reader) -> Result | None:
    decoder = Decoder(unrolling.theory, read, start.elements)
    replay = Replay(unrolling.encoding, decoder, is_initial=False)
    for name, fields in start.list_messages(decoder):
        replay.add_message(name, fields)
    if replay.find_violation() is not None:  # so the state does not satisfy the hypothesis
        return None
    index, path, _ = next(x for x in _list_paths(unrolling, query) if z3.is_true(read(x[2])))
    error = replay.take(index, path.env, read)
    return error if query.kind == FAULT else replay.find_violation(query.target)
