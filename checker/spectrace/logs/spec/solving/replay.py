"""Replays the solver's model, by restricting the ordinary search to its steps.

The model only narrows what is tried. Plans, budgets, messages, comparisons and properties are
checked as for any other log, so no mistake in the encoding can lead to an ACCEPT.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable, Hashable, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.spec import (
    Env,
    Instance,
    State,
    Value,
    Var,
    initial_states,
    ir,
    types,
)
from spectrace.logs.compiled.steps import MAX_VALUES
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.spec.solving.actions import RECEIVED
from spectrace.logs.spec.solving.plans import PlanEncoder
from spectrace.logs.validation.configs import Attempt, Config, EventProgress
from spectrace.logs.validation.plan_runner import TooManyInstances
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.postponing import Noticed
from spectrace.proofs.smt.terms import Sym

Read = Callable[[Sym], Value]  # in a model


class GuidedSearch(SpecSearch):
    # The calls to take, each with its choices by their unique names. None allows any.
    _script: list[tuple[ActionCall, Env]] | None = None
    has_rejected = False  # from then on it only serves the diagnosis

    def replay(self, configs: list[Config], plans: PlanEncoder, read: Read) -> list[Config]:
        """The configurations after the steps that an event or a silent rule takes in a model."""
        decoded = plans.decoded
        self.position = decoded.event.seq
        if not decoded.sets and all(map(self._cannot_start, configs)):
            return []
        if plans.silent is None and plans.steps and decoded.kind.may_be_idle:
            self._try_optional_steps(configs[0], plans)
        self._script = script = [
            (call, {name: read(x) for bit, name, x in builder.choices if read(bit)})
            for guard, call, builder in plans.steps
            if read(guard)
        ]

        def follow(config: Config) -> Iterator[Config]:
            if plans.silent is None:
                afters = self.explain(config, decoded)
            else:
                afters = self._take_silently(config, plans, plans.silent)
            return (x for x in afters if x.trail and len(x.trail.moves) == len(script))

        successors = self.tracker.advance(configs, follow)
        self._script = None
        return successors

    def _try_optional_steps(self, config: Config, plans: PlanEncoder) -> None:
        """The account asks if such a step was ever possible, even if the model has left it out."""
        if not plans.decoded.kind.has_stepped:
            with suppress(TooManyInstances):
                deque(self.explain(config, plans.decoded), maxlen=0)

    def _take_silently(self, config: Config, plans: PlanEncoder, step: Noticed) -> Iterator[Config]:
        for progress in self._run_hidden(config, step.plan, plans.decoded):
            yield self._after_silent_step(config, progress, step.rule)

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: Env
    ) -> Iterator[EventProgress]:
        if self._script is None:
            for row in self._list_extremes(call, args) if self.has_rejected else [args]:
                yield from super()._run_call(attempt, progress, call, row)
            return
        remaining = self._script[len(progress.moves) :]
        expected, chosen = remaining[0] if remaining else (None, {})
        if call is expected:
            counts = Counter(map(ir.base_name, chosen))
            unique = [x for x in self.rules.planner.list_parameters(call.action) if counts[x] == 1]
            args = {
                ir.base_name(x): v for x, v in chosen.items() if ir.base_name(x) in unique
            } | args
        elif not call.action.origin.receive:
            return
        for run in super()._run_call(attempt, progress, call, args):
            if run.moves is progress.moves:  # the message is discarded
                yield run
            elif call is expected:
                _, step, _ = run.moves[-1]
                values = [*step.arguments, (RECEIVED, step.received)]
                if all(chosen.get(name, value) == value for name, value in values):
                    yield run

    def _list_extremes(self, call: ActionCall, args: Env) -> list[Env]:
        """Of an open number with too many values, a diagnosis shows the least and the greatest."""
        rows = [args]
        for name, t in self.rules.planner.list_parameters(call.action).items():
            match t:
                case types.Int(int(low), int(high)) if (
                    name not in args and high - low >= MAX_VALUES
                ):
                    rows = [row | {name: n} for row in rows for n in (high, low)]
        return rows

    def _run_if_enabled(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> Iterable[EventProgress]:
        """Only the spec, and not the script, can say that the step is disabled."""
        script = self._script
        if script and (runs := self._run_rounds(attempt, progress, item)):
            return runs
        has_rejected = self.has_rejected
        self._script, self.has_rejected = None, False
        try:
            return super()._run_if_enabled(attempt, progress, item)
        finally:
            self._script, self.has_rejected = script, has_rejected

    def _identify(self, attempt: Attempt, run: EventProgress) -> Hashable:
        """A script may pass a state twice."""
        return super()._identify(attempt, run), len(run.moves) if self._script else 0


def find_initial_state(instance: Instance, symbolic: Env, read: Read) -> State:
    """Has the interpreter make the initial state with the choices of a model."""
    variables = dict(instance.vars)
    chosen = {name: read(symbolic[name]) for name, x in variables.items() if x.choice}
    for name, value in chosen.items():
        var = variables[name]
        # A whole type is too large to list.
        if isinstance(var.init, ir.Apply) and var.init.op == "all":
            cells = value.values() if var.keyed else [value]
            members = frozenset(x for x in cells if types.is_member(x, var.init.attr))
            variables[name] = replace(var, init=ir.Const(var.init.type, members))

    def pick(var: Var, process: Value, options: list[Value]) -> list[Value]:
        if not var.choice:
            return options
        cell = chosen[var.name][process] if var.keyed else chosen[var.name]
        return [x for x in options if x == cell]

    return next(initial_states(replace(instance, vars=variables), pick))
