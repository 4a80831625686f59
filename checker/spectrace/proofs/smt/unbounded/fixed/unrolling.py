"""Looks for counterexamples of 0, 1, 2, … steps in the encoding with fixed sizes.

The formulas are built once, about a state and the next one, and get new symbols for each step.
They allow all real steps, so a depth without a model has no counterexample. They may allow more,
such as another order in a channel, so a model counts only if it replays.

Deadlocks, `reachable` properties and a full network are not looked for, and nothing is proved.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any

import z3

from spectrace.core.interface.errors import STOPS, StopCause, name_stop
from spectrace.core.interface.runtime import (
    Meter,
    Progress,
    WorkLimitExceeded,
    cap_timeout,
    enforce_deadline,
    perf_counter,
    seconds_left,
)
from spectrace.core.interface.search import Result, Step, Trace, Verdict
from spectrace.core.interface.spec import Instance, SpecReport, ir, types
from spectrace.proofs.smt import timeouts
from spectrace.proofs.smt.plan import NO_START
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.copies import list_copy_axioms
from spectrace.proofs.smt.unbounded.expr import UnboundedExpressions
from spectrace.proofs.smt.unbounded.fixed.listing import MAX_NUMBERS
from spectrace.proofs.smt.unbounded.fixed.replay import Decoder, Replay, SparseDecoder
from spectrace.proofs.smt.unbounded.fixed.theory import FixedEncoding
from spectrace.proofs.smt.unbounded.paths import ActionPath
from spectrace.proofs.smt.unbounded.terms import names
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    any_of,
    every,
    fresh_const,
    implies,
    lift,
    negation,
    symbols,
)
from spectrace.proofs.smt.unbounded.terms.network import Net
from spectrace.proofs.smt.unbounded.terms.sequences import position
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable, Term, Value
from spectrace.proofs.smt.unbounded.terms.state import Symbols

NEXT = "next "  # begins the symbols of the state after a step
NO_REPLAY = "the encoding allows a longer one that does not replay"
MAX_COPIES = 4  # of a message, that are counted exactly
MAGNITUDES = (10, 10_000, 10_000_000)  # tried in turn for the choices of a counterexample
SHRINK_SECONDS = 2.0  # for each of them
REPLAY_UNITS = 50_000_000  # of work; a quantifier may range over billions of numbers
PATH_SECONDS = 0.1  # for showing that an error is impossible in all states
START_SECONDS = 2.0  # for showing that there is no initial state


class Template:
    """A term about a state and the step from it, which can be moved to any step."""

    def __init__(self, term: Any) -> None:
        self.term = term
        self.symbols = [x for x in symbols([term]) if not x.name().startswith(names.RIGID)]

    def at(self, n: int) -> Any:
        renaming = []
        for symbol in self.symbols:
            name = f"{symbol.name().removeprefix(NEXT)} @{n + symbol.name().startswith(NEXT)}"
            variables = [z3.Var(i, sort) for i, sort in enumerate(_list_domain(symbol))]
            renaming.append((symbol, _rename(symbol, name)(*variables)))
        return z3.substitute_funs(self.term, *renaming)


def _list_domain(symbol: Any) -> list[Any]:
    return [symbol.domain(i) for i in range(symbol.arity())]


def _rename(symbol: Any, name: str) -> Any:
    return z3.Function(name, *_list_domain(symbol), symbol.range())


class Unrolling:
    """The formulas of one instance, and the behaviours so far. Raises NotEncodable."""

    def __init__(self, instance: Instance, end: float | None) -> None:
        self.end = end
        self.encoding = encoding = FixedEncoding(instance)
        self.theory = encoding.theory
        if encoding.unencoded:
            raise NotEncodable(f"the evaluation errors of {', '.join(encoding.unencoded)}")
        # Each path has the index of its step, and a literal that says that it is taken.
        self.paths, self.failing = (
            [
                (i, x, fresh_const(z3.BoolSort()))
                for i, paths in enumerate(encoding.paths)
                for x in paths[fails]
            ]
            for fails in (False, True)
        )
        # Steps keep numbers within their types. The solver would take long to find that out.
        self.ranges = self.compile(self._list_ranges() if encoding.model.is_symbolic else ())
        if encoding.model.is_symbolic:
            self.failing = [x for x in self.failing if self._is_possible(x[1])]
        bound = encoding.decl.bound
        inside = encoding.here.formula(bound, {}) if bound else TRUE
        # An error in the bound is reported, whichever value the encoding gives it there.
        inside = implies(encoding.defined.get("bound", TRUE), inside)
        good = all_of([*encoding.good.values(), *encoding.defined.values()])
        fails = [lift(is_taken) for *_, is_taken in self.failing]
        errors = [implies(lift(is_taken), all_of(x.guards)) for _, x, is_taken in self.failing]
        breaks = [
            all_of([lift(is_taken), negation(encoding.afterwards(name, path))])
            for name in encoding.plan.steps
            for _, path, is_taken in self.paths
        ]
        allowed = [implies(lift(is_taken), self._is_allowed(x)) for _, x, is_taken in self.paths]
        self.inside = self.compile([inside])
        self.allowed = self.compile(allowed)
        self.bad_state = self.compile(
            [any_of([negation(good), *fails]), *errors, _at_most_one(self.failing)]
        )
        self.bad_step = self.compile([any_of(breaks)])
        self.followed = self._list_network_symbols()
        self.step = self.compile(self._describe_step())
        self.bad_start = self.compile([any_of(map(all_of, encoding.start_faults))])
        self.facts = [self.compile(self._describe_start()).at(0)]

    def compile(self, formulas: Iterable[Formula]) -> Template:
        terms = [all_of(formulas).pos]
        # Their axioms may contradict each other at the end of a path that is not taken.
        if self.theory.definitions.recursive_axiom_ids():
            raise NotEncodable("a recursive definition")
        return Template(self.theory.simplify(z3.And(*terms, *self.theory.axioms(terms))))

    def _list_ranges(self) -> Iterator[Formula]:
        for name, value in self.encoding.state.items():
            t = self.encoding.instance.vars[name].type
            is_short = isinstance(t, types.MapOf) and types.card(t.key) <= MAX_NUMBERS
            if types.is_scalar(types.children(t)[-1] if is_short else t):
                yield self.theory.fits(self.encoding.model.vars[name].type, value)

    def _is_possible(self, path: ActionPath) -> bool:
        """May any state take a path? Most errors are excluded by the types and the guards."""
        solver = z3.SimpleSolver()
        solver.add(self.ranges.term, all_of(path.guards).pos)
        return bool(timeouts.check(solver, PATH_SECONDS, end=self.end) != z3.unsat)

    def _is_allowed(self, path: ActionPath) -> Formula:
        """Is a step within the bound with primes?"""
        encoding = self.encoding
        step = UnboundedExpressions(
            self.theory, encoding.state, encoding.net, (path.state, path.net)
        )
        return step.formula(encoding.decl.steps, {}) if encoding.decl.steps else TRUE

    def _list_network_symbols(self) -> list[tuple[Any, str, tuple[str, ...], int]]:
        """Returns each symbol with its message, its pattern, and its copies, or 0 for a count."""
        relations = self.theory.relations
        found = []
        for message in self.encoding.model.messages:
            most = MAX_COPIES if relations.counted else 1
            found += [(message, x, n + 1) for x in relations.whole(message) for n in range(most)]
        found += [(*key, 1) for key in relations.used] + [(*key, 0) for key in relations.counts]
        return [([*map(fresh_const, relations.sorts(*x[:2]))], *x) for x in dict.fromkeys(found)]

    def equals_network(self, net: Net, prefix: str) -> Iterator[Formula]:
        """Yields the conditions that the symbols with this prefix stand for a network."""
        relations = self.theory.relations
        for xs, message, pattern, n in self.followed:
            if n:
                symbol = relations.has_copies(message, pattern, xs, n).pos.decl()
            else:
                symbol = relations.count(message, pattern, xs).term.decl()
            stored = (lift if n else Term)(_rename(symbol, prefix + symbol.name())(*xs))
            value = (
                net.has_copies(message, pattern, xs, n) if n else net.count(message, pattern, xs)
            )
            yield every(xs, self.theory.equal(stored, value))

    def _equal(self, t: types.Type, a: Value, b: Value) -> Formula:
        """Compares two values that fit their type, so that only its keys and elements matter."""
        theory = self.theory
        if not isinstance(t, types.Set | types.MapOf):
            return theory.equal(a, b)
        key = types.children(t)[0]

        def agree_at(x: Value) -> Formula:
            if isinstance(t, types.MapOf):
                return self._equal(t.val, a.at(x), b.at(x))
            return theory.equal(theory.contains(a, x), theory.contains(b, x))

        return theory.for_all(key, lambda x: implies(theory.fits(key, x), agree_at(x)))

    def _describe_start(self) -> Iterator[Formula]:
        encoding = self.encoding
        start, conditions = encoding.initially
        yield from conditions
        # In a translation, the conditions imply these axioms, whose quantifiers cannot be listed.
        needs_axioms = conditions and not encoding.model.is_symbolic
        yield from map(lift, encoding.symbols.axioms if needs_axioms else ())
        for name, var in encoding.model.vars.items():
            yield self._equal(var.type, encoding.state[name], start.state[name])
        yield from self.equals_network(start.net, "")
        for fault in encoding.decl.faults:
            if fault.kind == "byzantine" and fault.target:
                faulty = self.theory.byzantine.of(fault.target)
                size = (self.theory.one_if if isinstance(faulty, Formula) else self.theory.size)(
                    faulty
                )
                budget = self.theory.binder.evaluate_constant(fault.budget)
                yield lift(position(self.theory, size).term <= budget)

    def _describe_step(self) -> Iterator[Formula]:
        encoding = self.encoding
        yield any_of(lift(is_taken) for *_, is_taken in self.paths)
        yield _at_most_one(self.paths)
        for _, path, is_taken in self.paths:
            yield implies(
                lift(is_taken), all_of([*path.guards, *self.equals_network(path.net, NEXT)])
            )
        following = Symbols(self.theory, NEXT + names.VARIABLE)
        for name, var in encoding.model.vars.items():
            writers: dict[Value, list[Formula]] = {}  # most paths share the old value
            for _, path, is_taken in self.paths:
                writers.setdefault(path.state[name], []).append(lift(is_taken))
            new = following.value(name, var.type)([])
            if encoding.prefers_cases(var.type):  # one equation, so that the solver need not guess
                merged = encoding.state[name]
                writers.pop(merged, None)
                for value, taken in writers.items():
                    merged = self.theory.merge(any_of(taken), value, merged)
                writers = {merged: [TRUE]}
            yield from (
                implies(any_of(x), self._equal(var.type, new, value))
                for value, x in writers.items()
            )
        yield from map(lift, list_copy_axioms(self.theory, encoding.net))

    def _limit_faults(self, n: int) -> Iterator[Any]:
        """Yields the conditions that n steps and a failing one are within the budgets."""
        for i, step in enumerate(self.encoding.steps):
            if step.budget:
                taken = [Template(x).at(k) for j, _, x in self.paths if j == i for k in range(n)]
                taken += [Template(x).at(n) for j, _, x in self.failing if j == i]
                yield z3.AtMost(
                    z3.BoolVal(False), *taken, self.theory.binder.evaluate_constant(step.budget)
                )

    def check_level(self, n: int) -> Result | None:
        """Returns the result if a behaviour of n steps may end in a violation. Call it in order."""
        if n:
            self.facts += [self.step.at(n - 1), self.ranges.at(n)]
        inside = z3.And(self.inside.at(n), self.allowed.at(n - 1) if n else True)
        bad = z3.Or(z3.And(inside, self.bad_state.at(n)), self.bad_step.at(n - 1) if n else False)
        solver = z3.Solver()
        solver.add(
            z3.Or(
                z3.And(*self.facts, *self._limit_faults(n), bad),
                False if n else self.bad_start.at(0),
            )
        )
        self.facts.append(inside)
        answer = timeouts.check(solver, cap_timeout(self.end, None), end=self.end)
        if answer == z3.unsat:
            return None if n else self._check_start()
        if answer == z3.unknown:
            seconds_left(self.end)
            return Result(Verdict.UNKNOWN, message="the solver cannot decide longer traces")
        model = self.shrink(solver, n)
        try:
            with Meter(REPLAY_UNITS).running():
                is_symbolic = self.encoding.model.is_symbolic
                result = self._decode(model, n) if is_symbolic else self._replay(model, n)
        except WorkLimitExceeded, TooLarge:
            return Result(Verdict.UNKNOWN, message="the solver's longer one is too large to replay")
        return Result(Verdict.UNKNOWN, message=NO_REPLAY) if result is None else result

    def _check_start(self) -> Result | None:
        """Returns the result if no behaviour begins, so that no depth could fail."""
        start, inside = self.facts
        solver = z3.Solver()
        for fact, result in (
            (start, Result(Verdict.UNKNOWN, message=NO_START)),
            (inside, Result(Verdict.UNKNOWN, stopped_by=StopCause.BOUND)),
        ):
            solver.add(fact)
            if timeouts.check(solver, START_SECONDS, end=self.end) == z3.unsat:
                return result
        return None

    def shrink(self, solver: z3.Solver, n: int) -> z3.ModelRef:
        """Returns a model with small choices in n steps, if one is found soon."""
        model = solver.model()
        numbers = [x for _, path, _ in self.paths for x in path.chosen if z3.is_int(x)]
        for most in MAGNITUDES if numbers else ():
            are_small = Template(z3.And([z3.Abs(x) <= most for x in numbers]))
            answer = timeouts.check(
                solver, SHRINK_SECONDS, *map(are_small.at, range(n)), end=self.end
            )
            if answer == z3.sat:
                return solver.model()
        return model

    def read(self, model: z3.ModelRef, n: int, term: Any) -> Any:
        """Returns the value of a term in step n of a model."""
        return model.eval(Template(self.theory.simplify(term)).at(n), model_completion=True)

    def _decode(self, model: z3.ModelRef, n: int) -> Result:
        """Returns the model's trace without a verdict, which the TLA+ evaluator has to give.

        A last step that fails is there for its choices, and leaves the state as it is.
        """
        instance = self.encoding.instance
        decoders = [
            SparseDecoder(self.theory, partial(self.read, model, k), model) for k in range(n + 1)
        ]
        states = [
            {x: decoder.decode(instance.vars[x].type, v) for x, v in self.encoding.state.items()}
            for decoder in decoders
        ]
        steps = []
        for k, decoder in enumerate(decoders):
            for i, path, is_taken in self.paths if k < n else self.failing:
                if z3.is_true(decoder.read(is_taken)):
                    action = instance.actions[i]
                    chosen = [(s.name, s.type) for s in action.body if isinstance(s, ir.Choose)]
                    known = [(x, t) for x, t in (*action.params, *chosen) if x in path.env]
                    choices = tuple((x, decoder.decode(t, path.env[x])) for x, t in known)
                    state = states[min(k + 1, n)]
                    steps.append(Step(action.name, "action", None, choices, None, (), state))
        return Result(Verdict.UNKNOWN, message=NO_REPLAY, trace=Trace(states[0], tuple(steps)))

    def _replay(self, model: z3.ModelRef, n: int) -> Result | None:
        read = partial(self.read, model)
        replay = Replay(self.encoding, Decoder(self.theory, partial(read, 0)))
        for k in range(n + 1):
            if (result := replay.find_violation()) is not None:
                return result
            for i, path, is_taken in self.paths if k < n else self.failing:
                if z3.is_true(read(k, is_taken)) and (
                    (error := replay.take(i, path.env, partial(read, k))) is not None
                ):
                    return error
        return None


def _at_most_one(paths: list[tuple[int, ActionPath, Any]]) -> Formula:
    return lift(z3.AtMost(z3.BoolVal(False), *(is_taken for *_, is_taken in paths), 1))


def report_fixed(instance: Instance, result: Result) -> SpecReport:
    """Explains a result, unless that would try every choice again, as for an error."""
    is_costly = result.verdict is Verdict.SPEC_FAULT or instance.model.is_symbolic
    return SpecReport(instance, result, False, explained=is_costly).explain()


def check_fixed(
    instance: Instance,
    depth: int,
    end: float | None,
    progress: Callable[[Progress], None] | None = None,
) -> Result:
    """Checks the behaviours of up to `depth` steps. The instance needs unlimited capacities."""
    started = encoded = perf_counter()
    result = Result(Verdict.UNKNOWN, stopped_by=StopCause.DEPTH)
    checked = -1
    try:
        with enforce_deadline(end):
            unrolling = Unrolling(instance, end)
            encoded = perf_counter()
            for n in range(depth + 1):
                if (found := unrolling.check_level(n)) is not None:
                    result = found
                    break
                checked = n
                if progress:
                    progress(Progress(0, 0, 0, n, perf_counter() - started, 0))
    except STOPS as stop:
        result = Result(Verdict.UNKNOWN, stopped_by=name_stop(stop))
    now = perf_counter()
    seconds = {"compile": encoded - started, "explore": now - encoded, "total": now - started}
    return result.with_(engine="smt", depth=checked, exhaustive=False, seconds=seconds)
