"""A search by the reference interpreter that tries to refute a `holds` for safety properties.

The reference interpreter is the slow Python code that defines what a spec means. The audits of
`check` and `prove` use this search to look for a failure that their verdict has missed: a false
invariant or step property, a step that a refinement forbids, an evaluation error or a deadlock. Any
of these raises `Refuted`. search.py extends it with comparisons against the machine code.

It works on `Path` objects, which are states with the steps that led to them, and stays within the
*bound*, the model's constraint on states.

It has no limit of its own: run it under a `Meter`, which counts work (base/meter.py). After
`WorkLimitExceeded` its counts are valid, but the breadth-first search cannot continue.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Hashable, Iterable, Iterator, Sequence
from itertools import chain
from random import Random

from spectrace.core.base.errors import BindError
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.checking.auditing.interface import AuditedModel, Refuted
from spectrace.core.models.machine import Action, ModelError, Property
from spectrace.core.models.search import Path

UNITS_PER_VARIABLE = 2  # the work of hashing and copying a state


class ReferenceSearch:
    """Reaches states breadth first and along random walks. Its methods raise `Refuted`."""

    def __init__(self, model: AuditedModel, meter: Meter, max_depth: int | None = None) -> None:
        """Prepares a search. With `max_depth`, the verdict covers no longer traces."""
        self.model = model
        self.machine = model.machine
        self.meter = meter
        self.max_depth = max_depth
        self.checked: set[Hashable] = set()  # the keys of the states whose properties were checked
        self.depth = 0  # the most steps from an initial state that were checked
        self.transitions = 0  # from the states that were expanded
        self.complete = False  # has the breadth-first search checked every state?
        self.witnessed: set[str] = set()  # the `reachable` properties that were true somewhere
        # The properties, by where they are evaluated. "state" gets all other kinds, and the
        # `conditions`, which may be false but must not have an evaluation error.
        self._properties: dict[str, list[Property]] = {"initial": [], "step": [], "state": []}
        for prop in (*self.machine.properties, *self.machine.conditions):
            self._properties.get(prop.kind, self._properties["state"]).append(prop)
        self._initial = self.initial_paths()
        # These are the keys that the breadth-first search has reached. `checked` cannot serve for
        # that, as random walks add to it too.
        self._queued: set[Hashable] = set()
        self._queue: deque[Path] = deque()

    def search(self, pause_at: float = float("inf")) -> None:
        """Searches breadth first.

        It returns early once the meter reads `pause_at`; a later call continues.
        """
        for path in self._initial:
            self._enqueue(path)
            if self.meter.spent >= pause_at:
                return
        while self._queue:
            if self.meter.spent >= pause_at:
                return
            for path in self.expand(self._queue.popleft()):
                self._enqueue(path)
        self.complete = True

    def walk(self, random: Random, max_steps: int) -> None:
        """Follows random steps from a random initial state."""
        path = next(self.initial_paths(random), None)
        for _ in range(max_steps):
            if path is None or path.depth == self.max_depth:
                return
            path = self._take_random_step(path, random)

    def initial_paths(self, random: Random | None = None) -> Iterator[Path]:
        """Checks and yields the initial states within the bound; with `random`, at most one."""
        try:
            for path in map(Path, self.machine.initial_states(random)):
                if self.check_step(path) and self.check_state(path):
                    yield path
        except ModelError as error:
            raise self._blame("the initial state", error, None) from None
        except BindError as error:
            raise Refuted(error.text) from None

    def expand(self, path: Path) -> Iterator[Path]:
        """Checks the steps from a state and their targets, and yields those to continue from."""
        if path.depth != self.max_depth:
            yield from filter(self.check_state, self.list_successors(path))

    def list_successors(self, path: Path) -> list[Path]:
        """Checks the steps from a state, and returns those that stay within the bound."""
        steps = [step for steps in self._list_steps(path, [None]) for step in steps]
        self.transitions += len(steps)
        return list(filter(self.check_step, steps))

    def check_step(self, path: Path) -> bool:
        """Checks the last step of a path, or its initial state if it has no step.

        Returns whether the last state is within the bound. Step properties apply even to a step
        that leaves the bound, but refinements do not.
        """
        machine = self.machine
        # A path may also consist of one state that the engine has stored (`from_start` is false).
        # That has no step and need not be initial, so only the bound applies to it.
        is_step = path.previous or path.from_start
        for prop in self._properties["step" if path.previous else "initial"] if is_step else ():
            if not self._holds(prop, path):
                raise Refuted(f"{prop.name} is false of the {_name_end(path)}", path, prop.name)
        for bound in machine.bounds:
            if not self._holds(bound, path):
                if machine.checks_beyond_bound:
                    self._check_properties(path)
                return False
        for claim in machine.refinements if is_step else ():
            if not self._holds(claim, path):
                raise Refuted(
                    f"{claim.name} does not allow the {_name_end(path)}", path, claim.name
                )
        return True

    def check_state(self, path: Path) -> bool:
        """Checks the last state. Returns whether to continue from it, which a subclass may deny."""
        self.meter.spend(1 + UNITS_PER_VARIABLE * len(path.state))
        key = self.key(path)
        if key not in self.checked:
            self._check_properties(path)
            self.checked.add(key)
            if path.from_start:
                self.depth = max(self.depth, path.depth)
        return True

    def key(self, path: Path) -> Hashable:
        """Returns the key of the last state, with its depth if the model can read that."""
        key = self.machine.key(path.state)
        return (key, path.depth) if self.machine.reads_level else key

    def _check_properties(self, path: Path) -> None:
        for prop in self._properties["state"]:
            holds = self._holds(prop, path)
            if not holds and prop.kind in ("invariant", "lemma"):
                raise Refuted(f"{prop.name} is false", path, prop.name)
            if holds and prop.kind == "reachable":
                self.witnessed.add(prop.name)

    def _holds(self, prop: Property, path: Path) -> bool:
        try:
            return prop.holds(path.before, path.state, path.depth + 1)
        except ModelError as error:
            raise self._blame(prop.name, error, path) from None

    def _blame(self, name: str, error: ModelError, path: Path | None) -> BaseException:
        """Returns the exception for an evaluation error, which usually refutes the verdict.

        A value that is too large only for the interpreter just ends the audit.
        """
        if error.is_limit and self.model.has_lower_limits:
            return WorkLimitExceeded()
        where = f" ({error.where})" if error.where else ""
        return Refuted(f"{name} has an evaluation error: {error.message}{where}", path, error)

    def _list_steps(self, path: Path, actions: Sequence[Action | None]) -> Iterator[list[Path]]:
        """Yields the steps of each action in turn, and then checks for a deadlock.

        None stands for all actions at once.
        """
        is_stuck = True
        for action in actions:
            paths = []
            for step in self.machine.steps(path.state, action, level=path.level):
                is_stuck &= not step.action.is_own
                if not step.error:
                    paths.append(path.then(step))
                # `excuses` tells the errors that the verdict allows. Such a step is dropped.
                elif not (self.model.excuses and self.model.excuses(step.error)):
                    raise self._blame(step.action.name, step.error, path)
            yield paths
        if is_stuck and self.model.deadlock and not self._holds(self.machine.terminal, path):
            raise Refuted("there is a deadlock", path)

    def _enqueue(self, path: Path) -> None:
        key = self.key(path)
        if key not in self._queued:
            self._queued.add(key)
            self._queue.append(path)

    def _take_random_step(self, path: Path, random: Random) -> Path | None:
        """Takes a step of the first action, in random order, that changes the state.

        That is cheaper than trying all. One step of each action is drawn, and if it leaves the
        bound the next action is tried. The result is None if no action is left.
        """
        for steps in self._shuffle_actions(path, random):
            if changes := [step for step in steps if step.state != path.state]:
                following = random.choice(changes)
                if self.check_step(following) and self.check_state(following):
                    return following
        return None

    def _shuffle_actions(self, path: Path, random: Random) -> Iterable[list[Path]]:
        """Returns the steps from a state as one list for each action, in random order.

        They are computed lazily, unless one action costs as much as all (`lists_all_steps`).
        """
        actions = self.machine.actions
        if not self.model.lists_all_steps:
            return self._list_steps(path, random.sample(actions, len(actions)))
        by_action: dict[Action, list[Path]] = {}
        for longer in chain(*self._list_steps(path, [None])):
            assert longer.step
            by_action.setdefault(longer.step.action, []).append(longer)
        return random.sample(list(by_action.values()), len(by_action))


def _name_end(path: Path) -> str:
    return "last step" if path.previous else "initial state"
