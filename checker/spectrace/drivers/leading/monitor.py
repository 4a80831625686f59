"""Evaluates the spec's properties in the states that the driver observes.

A property is evaluated only when a variable that it reads has changed. If some are not observed,
its `ObservedPart` stands in for it. Compiled code does most evaluations; the reference interpreter
does a sample, which finds the properties that are too costly, and decides every violation.

The monitor also keeps what a pass has to admit: a property that was left out after some step, or
whose variables never changed, and a value that no type has room for.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping
from functools import cache, lru_cache
from typing import Any

from spectrace.core.interface.machine import (
    ConversionError,
    ModelError,
    Property,
    State,
    Value,
)
from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    leave_to_check,
    truncate,
)
from spectrace.core.interface.runtime import Meter, WorkLimitExceeded
from spectrace.drivers.errors import DriverError, Mismatch, PropertyViolation
from spectrace.drivers.leading.events import Process
from spectrace.drivers.models.observed import ObservedModel, ObservedPart
from spectrace.drivers.models.opening import open_observed
from spectrace.drivers.observing import MAX_WHOLE, Observer
from spectrace.drivers.values import fingerprint

PROPERTY_UNITS = 200_000  # the most work for one evaluation
INTERPRETED_EVERY = 512  # evaluations of a property
CONFIRMING_FACTOR = 200  # for that work, once compiled code has found a violation
MAX_CACHED = 5_000


class Monitor:
    """Follows the behaviours of one run, each from `begin`. skip: the properties to leave out."""

    def __init__(self, observer: Observer, skip: Collection[str]) -> None:
        self.spec = observer.spec
        self.observer = observer
        self.base = self.model = open_observed(self.spec)
        self.tested: set[str] = set()
        """The properties that have held after a change of their variables."""
        self.partly_tested: set[str] = set()
        self._skip = skip
        self.reads = self.base.property_reads
        self._reached: set[str] = set()
        self._doubted: set[str] = set()  # the step properties that were false across several steps
        self._gaps: dict[str, str] = {}  # why a property was not evaluated after some step
        self._too_costly: set[Hashable] = set()  # the functions `holds` of properties
        self._evaluations = defaultdict[Hashable, int](int)  # of each such function
        self._converted: dict[Hashable, tuple[Value, ObservedModel]] = {}
        self._list_due = lru_cache(MAX_CACHED)(self._find_due)
        self._find_part = cache(type(self.base).find_part)
        self._conjuncts: dict[Hashable, list[ObservedPart]] = {}  # by the function `holds`
        self._oversized: dict[str, str] = {}  # a value of a variable that its type lacks

    def begin(self, start: State, dictated: Collection[str]) -> None:
        self.model = self.base.larger
        self.known = self.model.pad(self.base.list_known(start, dictated))
        self.state: State = {}
        self.states: list[State] = []
        self._prints: dict[str, object] = {}
        self.shown: frozenset[str] = frozenset()  # the variables of `state`
        self.fits = True
        # The variables that have changed in the last step; None if all count as new.
        self._changed_before: frozenset[str] | None = None

    # ── states ──

    def add(
        self, observation: Mapping[str, Any], network: State, stopped: Collection[Process]
    ) -> None:
        """Appends the state that the driver has observed. Raises Mismatch and DriverError."""
        model = self.model
        state = self.known | network
        for name, messages in network.items():
            if messages is not self.state.get(name):
                self._make_room(name, messages - self.state.get(name, frozenset()))
        for name, given in observation.items():
            mark = fingerprint(given)
            if name in self.state and self._prints.get(name, ...) == mark:
                state[name] = self.state[name]
                continue
            key = self.model, name, mark
            if key in self._converted:
                state[name], self.model = self._converted[key]
            elif (value := self._read(name, given, stopped)) is not ...:
                state |= self.model.pad({name: value})
                if len(self._converted) > MAX_CACHED:
                    self._converted.clear()
                if self.fits and not stopped:
                    self._converted[key] = state[name], self.model
            else:
                continue
            self._prints[name] = mark
            self.observer.compared.add(name)
        if self.model is not model:
            state = self.model.pad(state)
            self.known = self.model.pad(self.known)
            self.states[-1:] = map(self.model.pad, self.states[-1:])
        self.state = state
        self.states.append(state)

    def _read(self, name: str, given: Any, stopped: Collection[Process]) -> Value:
        """Converts a value, and enlarges the model to fit. A `...` in it gives `...`."""
        variable, _ = self.observer.observed.get(name) or self.observer.add_variable(name)
        # As in the spec, a stopped process keeps its variables.
        for _, identity in stopped if name in self.state and isinstance(given, dict) else ():
            if given.get(identity) is ...:
                given = {**given, identity: variable.shape.to_plain(self.state[name])[identity]}
        try:
            value = self.base.read(name, given)
        except ConversionError as error:
            if error.given is ...:
                return ...
            kind = Mismatch if self.states and error.has_shape else DriverError
            raise kind(f"`observe`: {error.describe(name)}") from None
        self._make_room(name, value, self.state.get(name, ...) if self.fits else ...)
        return value

    def _make_room(self, name: str, value: Value, old: Value = ...) -> None:
        if fitting := self.model.find_fitting(name, value, old):
            self.model = fitting
            return
        self.fits = False
        if name not in self._oversized:
            self._oversized[name] = truncate(self.model.presenter.format_value(value), MAX_WHOLE)

    # ── properties ──

    def repeat(self) -> None:
        """Appends the last state again, for a step after which nothing is observed."""
        self.states.append(self.state)
        self.changed: frozenset[str] = frozenset()

    def check(self, is_one_step: bool = True) -> None:
        """Raises PropertyViolation if the last state, or the step to it, violates a property.

        is_one_step: if not, a false `step` property proves nothing, and is a gap.
        """
        state = self.state
        before = self.states[-2] if len(self.states) > 1 else None
        old = before or {}
        changed = frozenset([n for n, x in state.items() if x is not old.get(n, x) and x != old[n]])
        self.changed = changed
        if before is None or state.keys() != self.shown:  # other parts apply from now on
            new = frozenset(state) - self.shown
            self.shown = frozenset(state)
            due = self._list_due(self.model, self.shown, new, before is None, None, None)
            self._changed_before = None
        elif changed or self._changed_before != changed:
            due = self._list_due(
                self.model, self.shown, frozenset(), False, changed, self._changed_before
            )
            self._changed_before = changed
        else:
            return
        self.observer.changed |= changed
        for part, is_whole in due:
            try:
                is_tested = self._evaluate(part, before, is_whole) and changed & part.reads
            except PropertyViolation:
                if is_one_step or part.property.kind != "step":
                    raise
                self._doubted.add(part.property.name)
                continue
            if is_tested and part.property.kind != "reachable":
                (self.tested if is_whole else self.partly_tested).add(part.property.name)

    def _find_due(
        self,
        model: ObservedModel,
        shown: frozenset[str],
        new: frozenset[str],
        is_first: bool,
        changed: frozenset[str] | None,
        changed_before: frozenset[str] | None,
    ) -> list[tuple[ObservedPart, bool]]:
        """The parts that may have another value than one step ago, each with whether it is whole.

        new: those of the `shown` variables that the state before lacks.
        changed, changed_before: what this step and the one before have changed; None for all.
        """
        parts = []
        for number, prop in enumerate(model.presenter.machine.properties):
            is_wanted = prop.is_required(is_first) or prop.kind == "reachable"
            if not is_wanted or prop.kind == "lemma" or prop.name in self._skip:
                continue
            known = shown - new if prop.kind == "step" else shown
            if missing := frozenset(self.reads[number]) - known:
                names = ", ".join(f"`{name}`" for name in sorted(missing))
                self._gaps.setdefault(
                    prop.name, f"it reads {names}, which the driver does not show"
                )
            if (missing and prop.kind == "reachable") or prop.name in self._reached:
                continue
            part = self._find_part(model, number, missing)
            changes = [changed, changed_before] if prop.kind == "step" else [changed]
            if any(x is None or x & part.reads for x in changes):
                parts.append((part, not missing))
        return parts

    def _evaluate(self, part: ObservedPart, before: State | None, is_whole: bool) -> bool:
        """Returns whether a property could be evaluated. Raises PropertyViolation."""
        prop = part.property
        if prop.holds in self._too_costly:
            return False
        units = PROPERTY_UNITS
        self._evaluations[prop.holds] += 1
        if part.compiled and self.fits and self._evaluations[prop.holds] % INTERPRETED_EVERY != 1:
            try:
                if part.compiled(before, self.state) != (prop.kind == "reachable"):
                    return True
                units *= CONFIRMING_FACTOR
            except Exception:
                pass  # the interpreter says what has gone wrong
        initial = self.model.initial  # for the variables that the property does not read
        try:
            with Meter(units).running():
                holds = prop.holds(
                    None if before is None else initial | before,
                    initial | self.state,
                    len(self.states),
                )
        except WorkLimitExceeded:
            self._too_costly.add(prop.holds)
            self._gaps[prop.name] = "too costly to evaluate in every state of this run"
            return False
        except (ModelError, LookupError) as error:
            if not is_whole:  # a condition that was left out may guard against this error
                self._gaps[prop.name] = "its observed part has no value in some states"
                self._evaluate_conjuncts(part, before)
                return False
            if isinstance(error, ModelError) and self.fits and not error.is_limit:
                raise PropertyViolation(prop, error.message) from None
            self._gaps[prop.name] = "it has no value in a state beyond the instance's sizes"
            return False
        if prop.kind != "reachable" and not holds:
            raise PropertyViolation(prop)
        if prop.kind == "reachable" and holds:
            self._reached.add(prop.name)
            self._list_due.cache_clear()
        return True

    def _evaluate_conjuncts(self, part: ObservedPart, before: State | None) -> None:
        """One that has no value must not hide another that is false."""
        key = part.property.holds
        if key not in self._conjuncts:
            self._conjuncts[key] = self.model.split_part(part)
        if len(self._conjuncts[key]) > 1:
            for conjunct in self._conjuncts[key]:
                self._evaluate(conjunct, before, is_whole=False)

    def list_unchecked(self) -> Iterator[NotChecked]:
        machine = self.spec.machine
        for prop in (*machine.properties, *machine.refinements):
            if reason := self._explain_gap(prop):
                remedy = "observe more, or take more steps"
                # A lemma serves the proof about the spec's own steps.
                # One that was evaluated whenever it could have changed only lacks coverage.
                gap = prop.name in self._gaps.keys() | self._doubted
                yield NotChecked(
                    Unchecked.PROPERTY,
                    prop.name,
                    reason,
                    remedy,
                    Weight.INTENDED
                    if prop.name in self._skip
                    else Weight.NOTE
                    if prop.kind == "lemma"
                    else Weight.GAP
                    if gap
                    else Weight.REMARK,
                    Cause.NOT_EVALUATED,
                    prop.place,
                )
        for name, place in machine.liveness.items():
            yield leave_to_check(Unchecked.PROPERTY, name, place)
        for name, shown in self._oversized.items():
            reason = f"`{name}` leaves its type with {shown}, which a property may overlook"
            remedy = 'correct the code, or make the size larger or "unbounded" in the `.run.toml`'
            yield NotChecked(
                Unchecked.VARIABLE,
                name,
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                warning=reason,
            )
        yield from self.base.list_limits()

    def _explain_gap(self, prop: Property) -> str | None:
        if prop.name in self._skip:
            return "in `skip`"
        if prop.kind == "lemma":
            return "a lemma is about the steps of the spec"
        if prop.name in self._reached:
            return None
        if prop.name in self._doubted:
            return "it is false across steps that overlap; `settle = False` judges each turn"
        if prop.name in self.partly_tested - self.tested:
            return f"{self._gaps[prop.name]}, so only the rest of it was tested"
        if prop.name in self._gaps:
            return self._gaps[prop.name] + (" at times" if prop.name in self.tested else "")
        if prop.kind == "reachable":
            return "the code has never reached it"
        is_tested = prop.name in self.tested or prop.kind == "initial"
        return (
            None if is_tested else "nothing that it reads has changed, so no step could violate it"
        )
