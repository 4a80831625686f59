r"""Takes the steps of a TLA+ simulation with the reference evaluator, or confirms them.

The reference evaluator is the plain Python that defines what TLA+ means.

A simulation does not list all successors. It tries *instances* in random order until one has a
step. An instance is an action with values for the quantifiers around it, such as `Send(n1)` for
`\E n \in Node : Send(n)` (tla/semantics/sampling.py). `StepSampler` walks in this way.

`Replay` confirms a walk of machine code, so that a bug in the compiler cannot give a false
counterexample. The walk comes as *moves*. A move has the state that was reached (None if the step
failed), and the instances that were tried for it, each with the state of the random generator. A
model is *repeatable* if it depends on neither chance nor registers (`TLCSet`, `TLCGet`). Then it
suffices that the last instance leads to the state. Otherwise all are evaluated again, since even a
disabled one may have written a register.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from math import gcd
from typing import TYPE_CHECKING

from spectrace.core.checking.reference_walks import RandomWalks, WalkFailure
from spectrace.core.checking.walk_options import WalkOptions
from spectrace.core.models.machine import Step
from spectrace.core.models.search import Path
from spectrace.core.models.tla.machine import NEXT, TlaMachine, convert_error
from spectrace.core.tla.replay import Inspector, ReplayError
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.sampling import (
    Instance,
    InstanceSolver,
    SplitMix,
    group_instances,
)
from spectrace.core.tla.semantics.values import State

if TYPE_CHECKING:
    from spectrace.core.engines.native.tla.simulator import Move

MAX_TRIES = 2_000  # to confirm one step, each with other random numbers


class StepSampler:
    """Yields the steps from a state in random order, as a `Sampler` of ../reference_walks.py.

    It yields them in batches, one for each instance. With `draws_values`, the choices within an
    instance are tried in random order too, and each step is a batch of its own. `mode` is that of
    `WalkOptions`. `groups` has the instances by the names to which `weights` refers.
    """

    def __init__(self, machine: TlaMachine, mode: str, draws_values: bool) -> None:
        self._machine = machine
        self._evaluator = machine.evaluator
        self._is_weighted = mode == "weighted"
        self._draws_values = draws_values
        self.solver = InstanceSolver(self._evaluator)

    def __call__(self, path: Path, weights: Mapping[str, float]) -> Iterator[Iterable[Step]]:
        # Sorting by exponential variates puts each action first in proportion to its weight.
        def draw_rank(name: str) -> float:
            weight = weights.get(name, 1.0)
            return self._evaluator.context.random.expovariate(weight) if weight else float("inf")

        for name in sorted(self.groups, key=draw_rank):
            for instance in self._rotate(self.groups[name]):
                steps = self.solve(instance, path)
                yield from zip(steps) if self._draws_values else [steps]  # `zip` makes 1-tuples

    @cached_property
    def groups(self) -> dict[str, list[Instance]]:
        return group_instances(self._evaluator, self._is_weighted, self._draws_values)

    def _rotate(self, instances: Sequence[Instance]) -> Iterator[Instance]:
        """The instances in TLC's order: from a random one, with a random stride."""
        size = len(instances)
        first = stride = 0
        while size and gcd(stride, size) != 1:  # a coprime stride visits each instance once
            first, stride = self._evaluator.context.random.choices(range(size), k=2)
        return (instances[(first + tried * stride) % size] for tried in range(size))

    def solve(self, instance: Instance, path: Path) -> Iterator[Step]:
        """Yields the steps of an instance. The caller checks each before the next is computed."""
        try:
            self.enter(path)
            for solved in self.solver.solve(instance, self._machine.key(path.state), path.level):
                self._evaluator.statistics.generated += 1
                yield self._machine.make_step(solved)
                self.enter(path)
        except EvaluationError as error:
            yield Step(NEXT, (), None, convert_error(error))

    def enter(self, path: Path) -> None:
        """Sets what `TLCGet` says of the last state."""
        context = self._evaluator.context
        context.action = path.step.action.name if path.step else None
        context.statistics.count_actions = lambda: Counter(x.action.name for x in path.unwind()[1])


class Replay:
    """Follows a walk of machine code, with the random numbers that the machine code has used.

    The reference evaluator may draw its random numbers in another order than the machine code. So
    if a move is not confirmed, other numbers are tried: a step that any of them gives is a step.

    The methods raise WalkFailure for a violation, an error or a deadlock of the spec,
    EvaluationError for an error in the initial predicate, and ReplayError if they cannot confirm a
    move.
    """

    def __init__(self, machine: TlaMachine, options: WalkOptions) -> None:
        self._machine = machine
        self._inspector = Inspector(machine.model, machine.evaluator)
        self._is_repeatable = self._inspector.is_repeatable()
        self._context = machine.evaluator.context
        self._checks = RandomWalks(machine, options)
        # With a sampler, `check_step` checks the properties in TLC's order. The sampler needs no
        # `draws_values` (False), since each instance of a move says itself whether it draws.
        self._checks.sampler = self._sampler = StepSampler(machine, options.mode, False)
        self._generator = [0]  # the state of the random generator, which `follow` sets
        self._context.random = SplitMix(self._generator)

    def follow(self, path: Path | None, move: Move) -> Path:
        """Returns the path extended by the move's state; without a path, one with an initial state.

        A move without a state ends in a failure, which is raised.
        """
        registers = dict(self._context.registers)
        # Instances without a step matter only for their effects, and for a deadlock.
        attempts = move.attempts[-1:] if self._is_repeatable and move.state else move.attempts
        for offset in range(1 if self._is_repeatable else MAX_TRIES):
            self._context.registers = dict(registers)
            generated = self._context.statistics.generated
            found = None
            for instance, seed in attempts:
                self._generator[0] = seed + offset
                found = self._attempt(path, instance, move.state)
            if found:
                return found
            # A failing move in which no instance has had a step can only be a deadlock.
            if path and not move.state and self._context.statistics.generated == generated:
                self._check_deadlock(path, [instance for instance, _ in attempts])
        if move.state:
            raise ReplayError(f"nothing leads to its state {path.level + 1 if path else 1}")
        raise ReplayError("nothing is wrong at its end")

    def confirm_listed(self, listing: Move) -> None:
        """Confirms that the move's state, taken from the machine code's list, is an initial state.

        It first evaluates the initial predicate on the state. Only if that does not confirm it are
        the initial states enumerated up to this one.
        """
        assert listing.state and self._machine.model.init
        self._context.level = 0
        with suppress(EvaluationError):
            is_initial = self._machine.evaluator.holds(self._machine.model.init, listing.state)
            if is_initial and self._inspector.allows_state(listing.state, 1):
                return
        self.follow(None, listing)

    def _attempt(self, path: Path | None, instance: Instance, wanted: State | None) -> Path | None:
        """Checks the steps of one instance, and returns the path to `wanted`, if any.

        `path` is None for the initial predicate, and `wanted` for a move that has failed.
        `check_step` raises that failure, and otherwise says whether a walk may take the step.
        """
        if path is None:
            return self._attempt_start(instance, wanted)
        found = None
        for step in self._sampler.solve(instance, path):
            is_wanted = step.state is not None and self._machine.key(step.state) == wanted
            if self._is_repeatable and wanted and not is_wanted:
                continue
            if self._checks.check_step(path, step):
                found = found or (path.then(step) if is_wanted else None)
                # A repeatable model needs only the wanted step. Any other evaluates as much as the
                # machine code did: all steps, or with drawing up to the first allowed one.
                if found if self._is_repeatable else instance.draws_values:
                    break
        return found

    def _attempt_start(self, instance: Instance, wanted: State | None) -> Path | None:
        for solved in self._sampler.solver.solve(instance, None, 0):
            path = Path(self._machine.make_state(solved.state))
            self._sampler.enter(path)
            self._checks.check_state(path)
            self._context.statistics.generated += 1
            if self._inspector.allows_state(solved.state, 1) and solved.state == wanted:
                return path
        return None

    def _check_deadlock(self, path: Path, disabled: list[Instance]) -> None:
        """Raises WalkFailure for a deadlock, if the disabled instances are all that there are."""
        tried = {(each.term, *each.bound.values()) for each in disabled}
        instances = (each for group in self._sampler.groups.values() for each in group)
        if all((each.term, *each.bound.values()) in tried for each in instances):
            raise WalkFailure(path)
