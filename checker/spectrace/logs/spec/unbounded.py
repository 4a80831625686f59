"""Lifts the bounds that only `check` needs, for a watcher.

`require token < most` keeps a search finite, but real code counts on. The spec's settings say so
with `most = "unbounded"`. Such a parameter gets a huge value, unless the watcher would have to go
through its range: for a silent step, a choice, a loop or a quantifier. Then it stays small until
the code needs more (../watching/growth.py). So does the range of an argument that a report omits.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from functools import cached_property
from itertools import chain, islice, product
from math import prod
from typing import Any, NamedTuple

from spectrace.core.interface.errors import Error
from spectrace.core.interface.loading import bind
from spectrace.core.interface.machine import State, TooManyOpenValues, read_run_table
from spectrace.core.interface.spec import (
    Env,
    Instance,
    Model,
    Rec,
    SpecMachine,
    Transition,
    Value,
    free_names,
    ir,
    sizes_of,
    statements,
    types,
    used_sizes,
)
from spectrace.logs.compiled.start import start_states
from spectrace.logs.compiled.steps import MAX_VALUES, CompiledMachine, too_many_ways
from spectrace.logs.spec.instance import UNLIMITED
from spectrace.logs.watching.options import WatchOptions


class Sizing(NamedTuple):
    """How a watcher binds an instance."""

    model: Model
    name: str
    given: Mapping[str, Any]  # the user's sizes, which are kept
    bounds: Mapping[str, int]  # the "unbounded" parameters, each with its small value
    lifted: tuple[str, ...] = ()  # those of them that are huge, except for an omitted argument

    @property
    def sizes(self) -> dict[str, Any]:
        return {**self.given, **self.bounds, **dict.fromkeys(self.lifted, UNLIMITED)}

    def bind(self) -> Instance:
        return bind(self.model, self.name, self.sizes)


def lift_bounds(model: Model, name: str, given: Mapping[str, Any], options: WatchOptions) -> Sizing:
    instance = bind(model, name, dict(given))
    declared = read_run_table(model.source.name, "sizes")
    small = instance.sizes
    numbers = [x for x in model.params if type(small[x]) is int and x not in given]
    bounds = {x: small[x] for x in numbers if _is_unbounded(declared.get(x), small[x])}
    sizing = Sizing(model, name, given, bounds)
    enumerated = _find_enumerated(instance, options) if bounds else set()
    for bound in bounds:
        with suppress(Error):  # an assumption or a quantifier needs it to be small
            lifted = sizing._replace(lifted=(*sizing.lifted, bound))
            sizes = sizes_of(model, model.instances[name], lifted.sizes)  # some depend on others
            if any(sizes[x] != small[x] for x in enumerated):
                continue
            machine = CompiledMachine(lifted.bind(), skip=options.skip)
            machine.compiled  # noqa: B018
            for state in islice(start_states(machine.instance), 1):
                machine.find_violation(None, state)
            sizing = lifted
    return sizing


def _is_unbounded(setting: object, size: int) -> bool:
    return setting == "unbounded" or (setting == "unbounded unless 0" and size != 0)


class LiftedMachine(CompiledMachine):
    """A parameter that a report leaves open has its small range, not the lifted one."""

    def __init__(self, instance: Instance, sizing: Sizing, skip: Iterable[str] = ()) -> None:
        super().__init__(instance, skip=skip)
        self._sizing = sizing
        self.has_used_small_range = False

    @cached_property
    def _small(self) -> Instance:
        return self._sizing._replace(lifted=()).bind()

    def _list_omitted(
        self, action: Transition, given: Mapping[str, Value]
    ) -> dict[str, types.Type]:
        """The small types of the parameters that are not given, or none if no type is lifted."""
        alike = (
            x for x in self._small.actions if (x.name, x.process) == (action.name, action.process)
        )
        omitted = [x for x in next(alike, action).params if ir.base_name(x[0]) not in given]
        is_lifted = not set(omitted).issubset(action.params)
        return {ir.base_name(name): t for name, t in omitted if is_lifted}

    def list_outgrown(self, state: State, action: Transition, given: Env) -> Iterator[Value]:
        """Yields the variables that may have left the range of an omitted parameter behind."""
        for name, var in self.instance.vars.items() if self._list_omitted(action, given) else ():
            if not var.hidden and var.type != self._small.vars[name].type:
                yield state[name]

    def _run_all(
        self, action: Transition, state: State, given: Mapping[str, Value], message: Rec | None
    ) -> Iterator[Any]:
        try:
            return super()._run_all(action, state, given, message)
        except TooManyOpenValues as error:
            if not (omitted := self._list_omitted(action, given)):
                raise
            if (ways := prod(map(types.card, omitted.values()))) > MAX_VALUES:
                raise too_many_ways(action, error.name, ways) from None
        self.has_used_small_range = True
        rows = product(*map(types.values, omitted.values()))
        completed = ({**given, **dict(zip(omitted, row))} for row in rows)
        return chain.from_iterable(self._run_all(action, state, x, message) for x in completed)


def _find_enumerated(instance: Instance, options: WatchOptions) -> set[str]:
    model = instance.model
    named = SpecMachine(instance).named_actions
    silent = {ir.base_name(x.name) for name in options.silent for x in named.get(name, ())}
    listed: list[Any] = [x for x in model.actions if ir.base_name(x.name) in silent]
    listed += [s.type for x in model.actions for s in statements(x.body) if type(s) is ir.Choose]
    listed += [x for x in model.vars.values() if x.choice]
    left_out = {*options.skip, *(x.name for x in model.refinements)}  # these may be too costly
    checked = [x for x in model.properties if x.name not in left_out]
    whole = *model.actions, *checked, *model.vars.values(), *model.defs.values()
    listed += _list_range_ends(whole, dict(model.defs), False)
    return used_sizes(tuple(listed), dict(model.defs))


def _list_range_ends(part: Any, defs: dict[str, Any], is_end: bool) -> Iterator[Any]:
    """Yields the parameters on which a range such as `0..most` depends, other than by a length."""
    if isinstance(part, ir.Apply) and part.op in ("span", "range", "len"):
        is_end = part.op != "len"
    if is_end and isinstance(part, ir.Param):
        yield part
    if isinstance(part, ir.Mapping) and part.name in free_names(part.body):
        assert isinstance(part.type, types.MapOf)
        yield part.type.key  # only a constant map is built without going through its keys
    if is_end and isinstance(part, ir.Call):
        yield from _list_range_ends(defs.pop(part.name, ()), defs, True)
    if isinstance(part, ir.Node):
        part = tuple(getattr(part, name) for name in part.__dataclass_fields__)
    for each in part if isinstance(part, tuple) else ():
        yield from _list_range_ends(each, defs, is_end)
