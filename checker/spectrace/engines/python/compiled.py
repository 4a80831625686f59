"""An instance as compiled Python functions.  They do the same as `meaning`, but much faster.

    compiled = Compiled(instance)
    for outcome in compiled.successors(action, state, {"self": Id("RM", 0)}): ...
    compiled.violated(state)

States, values and outcomes are those of `meaning`, in the same order.  An action becomes a function
of a state, its parameters and `pick`, which it calls at every `choose`; `ChoiceEnumerator` runs it
once for each sequence of choices.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import product
from math import prod
from typing import Any

from spectrace.base.fast_dataclass import dataclass
from spectrace.core.semantics.initial import initial_states
from spectrace.core.semantics.interpreter import (
    ActionOutcome,
    EvaluationError,
    EvaluationScope,
    State,
    consume_message,
    deliverable_messages,
    render,
)
from spectrace.core.typed.instance import Instance, MessageType, Transition
from spectrace.core.typed.ir import Choose, Expr, Node, Stmt, base_name
from spectrace.core.typed.model import Property
from spectrace.core.typed.types import Type, is_member, values
from spectrace.core.typed.values import Rec, Value
from spectrace.engines.python.module import INDENT, DomainTooLarge, GeneratedModule
from spectrace.engines.python.source import StatementWriter


class Disabled(Exception):
    """There is nothing to choose, so the action is not enabled.

    `site`: the number of the `choose`.
    """

    def __init__(self, site: int) -> None:
        super().__init__(site)
        self.site = site


Options = Callable[[Iterable[Value]], Iterator[Value]]
Pick = Callable[[int, Iterable[Value], Options | None], Value]
Run = Callable[[Pick], Any]
# parameters, the same with their names, and `self`
Assignment = tuple[tuple[Value, ...], tuple[tuple[str, Value], ...], Value]
# the most combinations of parameters that are cached for an action; also the most rendered messages
MAX_COMBINATIONS = 4096


def unwrap_choice(x: Any) -> Value:
    """The chosen value.

    An option whose condition faults is a pair (value, Fault); choosing it raises the Fault.
    """
    if type(x) is tuple and len(x) == 2 and isinstance(x[1], EvaluationError):
        raise x[1]
    return x


class ChoiceEnumerator:
    """Runs a function of `pick` once for each sequence of choices, depth first.

    `known`: the given choices, by site.
    """

    def __init__(self, run: Run, known: Mapping[int, Value] | None = None) -> None:
        self.run = run
        self.known = known or {}
        self.trail: list[tuple[int, Value, Iterator[Value]]] = []
        self.at = 0

    def __iter__(self) -> Iterator[tuple[tuple[tuple[int, Value], ...], Any]]:
        """The choices of each run as (site, value), and its result, its Fault, or the site of a
        `choose` without options.
        """
        while True:
            self.at = 0
            try:
                result = self.run(self.pick)
            except EvaluationError as fault:
                result = fault
            except Disabled as stop:
                result = stop.site
            yield tuple((site, plain_choice(x)) for site, x, _ in self.trail[: self.at]), result
            if not self._advance():
                return

    def pick(self, site: int, every: Iterable[Value], options: Options | None) -> Value:
        if self.at == len(self.trail):
            if site in self.known:
                x = self.known[site]
                every = (x,) if x in every else ()
            rest = iter(every) if options is None else options(every)
            for x in rest:
                self.trail.append((site, x, rest))
                break
            else:
                raise Disabled(site)
        self.at += 1
        return unwrap_choice(self.trail[self.at - 1][1])

    def _advance(self) -> bool:
        """Backtracks: advances the last choice that has another option.  False if there is none."""
        while self.trail:
            site, _, rest = self.trail.pop()
            for x in rest:
                self.trail.append((site, x, rest))
                return True
        return False


def plain_choice(x: Any) -> Value:
    """The value of an option, without its Fault."""
    return x[0] if type(x) is tuple and len(x) == 2 and isinstance(x[1], EvaluationError) else x


@dataclass(frozen=True)
class CompiledAction:
    """A compiled action.  `run(state, params, fields, sender, pick)` returns (state, messages
    sent), or the number of the statement that disables the action; it raises Fault.  `writes`: the
    variables it may change.
    """

    action: Transition
    run: Callable[..., Any]
    writes: frozenset[str]
    chooses: bool


@dataclass(frozen=True)
class CompiledProperty:
    """A compiled property: `holds(state, after, log)`.

    `reads`, `asks`: the variables and messages that it depends on.
    """

    property: Property
    holds: Callable[..., bool]
    reads: frozenset[str]
    asks: frozenset[str]

    def depends(self, changed: Iterable[str]) -> bool:
        """Can its value change with these variables?"""
        return not self.reads.isdisjoint(changed)


def has_choices(body: tuple[Stmt, ...]) -> bool:
    return any(
        isinstance(s, Choose)
        or any(has_choices(getattr(s, part, ())) for part in ("then", "orelse", "body"))
        for s in body
    )


def write_action(
    module: GeneratedModule, name: str, action: Transition, cells: bool, log: bool
) -> tuple[frozenset[str], bool]:
    """Adds the function of an action.

    Returns the variables that it writes, and whether it has choices.
    """
    w = StatementWriter(module, cells, log)
    params = [w.env.setdefault(n, w.name(n)) for n, _ in action.params]
    fields: list[str] = []
    if action.receive:
        fields = [w.env.setdefault(n, w.name(n)) for n in action.receive.fields]
        if action.receive.sender:
            w.env[action.receive.sender] = "SENDER"
    w.block(action.body)
    lines = [f"def {name}(S, PARAMS, FIELDS, SENDER, pick):  # {action.name}"]
    lines += [
        f"{INDENT}({', '.join(names)},) = {given}"
        for names, given in ((params, "PARAMS"), (fields, "FIELDS"))
        if names
    ]
    lines += [f"{INDENT}{w.vars[v]} = S[{v!r}]" for v in sorted(w.used)]
    after = "".join(f", {v!r}: {w.vars[v]}" for v in sorted(w.written))
    lines += [f"{INDENT}SENT = []", *(INDENT + line for line in w.out)]
    lines.append(f"{INDENT}return {f'{{**S{after}}}' if after else 'S'}, SENT")
    module.add(lines)
    return frozenset(w.written), has_choices(action.body)


def write_expression(module: GeneratedModule, name: str, e: Expr, log: bool) -> StatementWriter:
    """Adds the function of an expression over a state, the next state (for step properties) and a
    log.
    """
    w = StatementWriter(module, log=log)
    text = w.expr(e)
    lines = [f"def {name}(S, AFTER, LOG):"]
    for key, local in w.vars.items():
        lines.append(
            f"{INDENT}{local} = "
            f"{'AFTER' if key.endswith(chr(39)) else 'S'}[{key.rstrip(chr(39))!r}]"
        )
    lines += [f"{INDENT}{local} = {asked}" for asked, local in w.answers.items()]
    module.add([*lines, *(INDENT + line for line in w.out), f"{INDENT}return {text}"])
    return w


class CompiledInstance:
    """The functions of an instance.  `log`: the network is not part of the state but an object with
    `seen` and `having`.  Properties over huge types then try only values that messages carry;
    properties that need all values are listed in `skipped`.  Raises DomainTooLarge if an action
    lists all values of a huge type.
    """

    def __init__(self, instance: Instance, log: bool = False) -> None:
        self.instance = instance
        self.log = log
        self.module = GeneratedModule(instance)
        made = [
            write_action(self.module, f"action_{i}", a, False, log)
            for i, a in enumerate(instance.actions)
        ]
        tests = [(f"property_{i}", p) for i, p in enumerate(instance.properties)]
        tests += (
            [("terminal", Property("terminal", "terminal", instance.terminal))] if not log else []
        )
        tests += (
            [("bound", Property("bound", "bound", instance.bound))]
            if instance.bound is not None
            else []
        )
        self.skipped: list[tuple[Property, DomainTooLarge]] = []
        written = {n: w for n, p in tests if (w := self._write_property(n, p)) is not None}
        space = self.module.execute()
        self.steps = [
            CompiledAction(a, space[f"action_{i}"], *made[i])
            for i, a in enumerate(instance.actions)
        ]
        self.by_name: dict[str, list[CompiledAction]] = {}
        for step in self.steps:
            self.by_name.setdefault(step.action.name, []).append(step)
        found = {
            n: CompiledProperty(
                p,
                space[n],
                frozenset(k.rstrip("'") for k in written[n].vars),
                frozenset(written[n].asked),
            )
            for n, p in tests
            if n in written
        }
        self.predicates = [found[n] for n in found if n.startswith("property_")]
        self.terminal = found.get("terminal")
        self.bound = found.get("bound")
        self._values_by_type: dict[Type, list[Value]] = {}
        self._cached_assignments: dict[int, list[Assignment]] = {}  # by the id of the action
        # Not shared between instances: True == 1, so equal messages of two specs may be written
        # differently.
        self._rendered = lru_cache(maxsize=MAX_COMBINATIONS)(render)

    def _write_property(self, name: str, p: Property) -> StatementWriter | None:
        """Adds the function of a property.

        With a log: None if the property lists all values of a huge type.
        """
        try:
            return write_expression(self.module, name, p.expr, self.log)
        except DomainTooLarge as why:
            if not self.log:
                raise
            self.skipped.append((p, why))
            return None

    def place(self, site: int) -> Node:
        """The statement with this number."""
        return self.module.sites[site]

    def initial(self) -> Iterator[State]:
        """All initial states."""
        return initial_states(self.instance)

    # steps

    def successors(
        self,
        action: Transition | str,
        state: State,
        known: Mapping[str, Value] | None = None,
        received: Rec | None = None,
    ) -> Iterator[ActionOutcome]:
        """All outcomes of an action (or of all handlers with that name) in a state, as in
        `meaning.successors`.  `known`: given parameters, message fields and choices, by their names
        in the spec.  `received`: the given message.
        """
        steps = (
            self.by_name[action]
            if isinstance(action, str)
            else [s for s in self.steps if s.action is action]
        )
        for step in steps:
            for choices, message, result in self._ways(step, state, known or {}, received):
                if isinstance(result, EvaluationError):
                    yield ActionOutcome(None, choices, message, (), result)
                elif not isinstance(result, int):
                    yield ActionOutcome(result[0], choices, message, tuple(result[1]))

    def blocked(
        self,
        action: Transition | str,
        state: State,
        known: Mapping[str, Value] | None = None,
        received: Rec | None = None,
    ) -> Iterator[tuple[tuple[tuple[str, Value], ...], Node]]:
        """Why an action is not enabled: for each sequence of choices the `require` or `choose` that
        stops it.
        """
        steps = (
            self.by_name[action]
            if isinstance(action, str)
            else [s for s in self.steps if s.action is action]
        )
        for step in steps:
            for choices, _, result in self._ways(step, state, known or {}, received):
                if isinstance(result, int):
                    yield choices, self.place(result)

    def _ways(
        self, step: CompiledAction, state: State, known: Mapping[str, Value], received: Rec | None
    ) -> Iterator[Any]:
        """Runs an action in every possible way.  Yields the named parameters and choices, the
        received message, and what `Step.run` returns or raises.
        """
        a = step.action
        for params, env, me in self._assignments(a, known):
            for message in (
                (None,) if a.receive is None else self._messages(a, state, me, known, received)
            ):
                before, fields, sender = (
                    (state, (), None) if message is None else self._receive(a, state, message)
                )
                if step.chooses:
                    yield from self._paths(
                        step, known, env, message, (before, params, fields, sender)
                    )
                    continue
                try:
                    result = step.run(before, params, fields, sender, None)
                except EvaluationError as fault:
                    result = fault
                yield env, message, result

    def _assignments(self, a: Transition, known: Mapping[str, Value]) -> Iterable[Assignment]:
        """The combinations of parameters.

        They are cached if no value is given and there are few.
        """
        if not known and (found := self._cached_assignments.get(id(a))) is not None:
            return found
        names = [n for n, _ in a.params]
        candidates = [self._candidates(n, t, known) for n, t in a.params]
        me = names.index("self") if "self" in names else None
        every = (
            (xs, tuple(zip(names, xs, strict=True)), None if me is None else xs[me])
            for xs in product(*candidates)
        )
        if known or prod(map(len, candidates)) > MAX_COMBINATIONS:
            return every
        return self._cached_assignments.setdefault(id(a), list(every))

    def _paths(
        self,
        step: CompiledAction,
        known: Mapping[str, Value],
        env: Any,
        message: Rec | None,
        given: Any,
    ) -> Iterator[Any]:
        sites = {i: known[n] for i, n in self._sites(step) if n in known} if known else None
        for choices, result in ChoiceEnumerator(lambda pick: step.run(*given, pick), sites):
            named = tuple((self.place(site).name, x) for site, x in choices)  # type: ignore[attr-defined]
            yield (*env, *named), message, result

    def _sites(self, step: CompiledAction) -> Iterator[tuple[int, str]]:
        return (
            (i, base_name(s.name)) for i, s in enumerate(self.module.sites) if isinstance(s, Choose)
        )

    def _candidates(self, name: str, t: Type, known: Mapping[str, Value]) -> Sequence[Value]:
        """The possible values of a parameter."""
        if (name := base_name(name)) in known:
            return (known[name],) if is_member(known[name], t) else ()
        if t not in self._values_by_type:
            self._values_by_type[t] = list(values(t))
        return self._values_by_type[t]

    def _messages(
        self,
        a: Transition,
        state: State,
        me: Value,
        known: Mapping[str, Value],
        received: Rec | None,
    ) -> Iterable[Any]:
        """The messages that a handler can receive."""
        assert a.receive is not None
        if self.log:
            return (received,)
        m = self.instance.messages[a.receive.message]
        if received is not None:
            return (received,) if self._is_deliverable(m, state, me, received) else ()
        found = self.deliverable_messages(m, state, me)
        if found and known:
            wanted = [(i, known[n]) for i, (n, _) in enumerate(m.full.fields) if n in known]
            found = [x for x in found if all(x.values[i] == v for i, v in wanted)]
        return sorted(found, key=self._rendered) if len(found) > 1 else found

    def deliverable_messages(self, m: MessageType, state: State, me: Value) -> list[Rec]:
        """The same as `meaning.deliverable`, in any order."""
        if self.instance.network == "fifo":
            return deliverable_messages(EvaluationScope(self.instance, state), m, me)
        at = len(m.payload.fields)
        name = m.name
        anyone = not m.to or me is None
        return [x for x in state[m.var] if x.name == name and (anyone or x.values[at] == me)]

    def _is_deliverable(self, m: MessageType, state: State, me: Value, message: Rec) -> bool:
        """Can this message be received in the state?"""
        if message.name != m.name:
            return False
        if self.instance.network == "fifo":
            return message in self.deliverable_messages(m, state, me)
        mine = not m.to or me is None or message.values[len(m.payload.fields)] == me
        return mine and message in state[m.var]

    def _receive(
        self, a: Transition, state: State, message: Rec | None
    ) -> tuple[State, tuple[Value, ...], Value]:
        """The state without the received message, its fields and its sender."""
        if a.receive is None or message is None:
            return state, (), None
        m = self.instance.messages[a.receive.message]
        before = (
            state
            if self.log
            else consume_message(EvaluationScope(self.instance, state), m, message)
        )
        return (
            before,
            message.values[: len(a.receive.fields)],
            message.values[-1] if a.receive.sender else None,
        )

    # properties

    def violated(
        self, state: State, changed: Iterable[str] | None = None, log: Any = None
    ) -> Iterator[Property]:
        """The invariants and lemmas that are false.  `changed`: test only those that depend on
        these variables (or with a log, messages).  Raises EvaluationError.
        """
        for p in self.predicates:
            if p.property.kind not in ("invariant", "lemma"):
                continue
            if (
                changed is None or p.depends(changed) or not p.asks.isdisjoint(changed)
            ) and not p.holds(state, state, log):
                yield p.property

    def broken(self, state: State, after: State, log: Any = None) -> Iterator[Property]:
        """The step properties that a step violates.  Raises EvaluationError."""
        return (
            p.property
            for p in self.predicates
            if p.property.kind == "step" and not p.holds(state, after, log)
        )


__all__ = ["ChoiceEnumerator", "CompiledAction", "CompiledInstance", "CompiledProperty", "Disabled"]
