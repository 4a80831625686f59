"""A TLA+ model compiled for simulation, and the state of each thread that walks through it.

A random walk needs only one successor. So there is no code for all of `Next`, but for each
*instance*, which is an action with values for its bound names, such as `Send(n1)`. The loop of the
walks is precompiled (../kernels/walks/tla_walks.py). It tries instances in random order, and their
code *offers* it each successor. simulator.py runs the threads. Where the code gives up, the
*reference evaluator*, in plain Python, takes over through `machine.fallback`.

Specs may read statistics of the walk in every step, such as `TLCGet("diameter")`, and a call into
Python for these would be slow. So they are rewritten to hidden registers, like those of `TLCSet`,
which the loop keeps up to date. Each `Walker` has its own `Bank` of registers. A register, like a
variable of a state, holds the *id* of a value: an encoded small number, or a value in the heap.

Walks store no states, but their values fill the heap of interned values until `collect_garbage`
empties it.
"""

from __future__ import annotations

import copy
import ctypes
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from itertools import accumulate, chain

import numpy as np

from spectrace.core.engines.native.kernels.heap import heap_fields, register_fields
from spectrace.core.engines.native.kernels.walks import tla_fields as fields
from spectrace.core.engines.native.searching.calls import KernelArguments
from spectrace.core.engines.native.searching.memory import address_of, allocate_private
from spectrace.core.engines.native.tla.analysis import Analysis
from spectrace.core.engines.native.tla.heap import Context, encode_number
from spectrace.core.engines.native.tla.linker import WALKS
from spectrace.core.engines.native.tla.machine import Machine, Tuning
from spectrace.core.engines.native.tla.registers import Bank, SavedBank
from spectrace.core.engines.native.tla.rewriting import GET, SET, Rewriter
from spectrace.core.engines.native.tla.units import Goal, Mode
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.sampling import Instance, InstanceSolver
from spectrace.core.tla.semantics.terms import Kind, Term, make, new_bound, number, string
from spectrace.core.tla.semantics.values import State

# The spec reads these statistics from registers with this prefix, which it cannot set.
STATISTIC = "walk:"
# For each statistic, the field of a walker that has the address of its register.
_STATISTICS = {
    "traces": fields.TRACES_REGISTER,
    "diameter": fields.DIAMETER_REGISTER,
    "generated": fields.GENERATED_REGISTER,
    "action": fields.ACTION_REGISTER,
}
_NUMBERS = ("duration", "diameter", "generated")  # keys of `TLCGet` that become a plain register
# `TLCGet("stats")` and `TLCGet("stats").behavior.actions`. Terms are interned, so `is` finds them.
_STATS = make(Kind.EFFECT, string("stats"), data=GET)
_ACTIONS = make(Kind.APPLY, make(Kind.APPLY, _STATS, string("behavior")), string("actions"))


class WalkRewriter(Rewriter):
    """Rewrites reads of a walk's statistics to reads of registers, which need no Python."""

    def __init__(self, actions: tuple[str, ...], analysis: Analysis, level: Term) -> None:
        super().__init__(analysis, level)
        self._actions = actions

    def _simplify(self, term: Term) -> Term:
        # `TLCGet("stats").behavior.actions` maps only the actions that were taken to their counts.
        # With the record `counts` of all counters, it becomes `[a \in {a \in names : 0 < counts[a]}
        # |-> counts[a]]`.
        if term is _ACTIONS:
            counts = [self._read_statistic(f"steps of {name}") for name in self._actions]
            name = new_bound("action")
            count = make(Kind.APPLY, make(Kind.RECORD, *counts, data=self._actions), name)
            is_taken = make(Kind.BUILTIN, number(0), count, data="Naturals!<")
            names = make(Kind.SET, *map(string, self._actions))
            return make(
                Kind.FUNCTION, make(Kind.FILTER, names, is_taken, data=name), count, data=name
            )
        if term is make(Kind.APPLY, _STATS, string("traces")):
            return self._read_statistic("traces")
        return super()._simplify(term)

    def _simplify_effect(self, term: Term) -> Term:
        """Rewrites `TLCGet` of a statistic, and bypasses the base class for most string keys.

        Other operators and keys, and the four keys listed here, are treated as in a search.
        """
        key = term.operands[0] if term.data in (GET, SET) else term
        if key.kind is not Kind.STRING or key.data in ("level", "config", "revision", "exit"):
            return super()._simplify_effect(term)
        if term.data == GET and key.data in _NUMBERS:
            return self._read_statistic(key.data)
        if term.data == GET and key.data == "action":
            return make(Kind.RECORD, self._read_statistic("action"), data=("name",))
        return term

    def _read_statistic(self, name: str) -> Term:
        self.is_stateful = True
        return make(Kind.EFFECT, string(STATISTIC + name), data=GET)


class WalkMachine(Machine):
    """A model with code for each instance, in place of that for all steps. Creating it compiles it.

    start: the instance for the initial predicate.
    groups: the instances of the actions, in the groups among which a step chooses by weight. There
        is one for each action's name, or without weights a single one.

    `instances` lists `start` and then all groups; `group_starts` has the index of each group in it,
    and then its length. `records` has a row for each instance (`_make_record`). A *unit* is one
    compiled term, and `_roots` has the terms that the base class compiles, such as `Init`.
    """

    may_flatten = False  # flat code needs the search's kernel `generate`, which walks do not use

    def __init__(
        self,
        evaluator: Evaluator,
        start: Instance,
        groups: Mapping[str, list[Instance]],
        memory: int,
        threads: int,
    ) -> None:
        self.actions = tuple(dict.fromkeys(action.name for action in evaluator.model.actions))
        self.make_rewriter = partial(WalkRewriter, self.actions)
        super().__init__(replace(evaluator.model, view=None), evaluator, memory, threads, Tuning())
        self.instances = [start, *chain(*groups.values())]
        self.group_starts = np.array([*accumulate(map(len, groups.values()), initial=1)], np.int64)
        self.solver = InstanceSolver(evaluator)
        self.walkers: dict[Context, Walker] = {}
        # When code gives up, Python takes the steps of only the current instance. If the model has
        # state or effects, it first gets the registers of the walker whose context has called it.
        self.fallback.emit_steps = lambda context: self.walkers[context].offer_by_reference()
        self.units.is_stateful |= any(instance.draws_values for instance in self.instances)
        if self.has_effects or self.units.is_stateful:
            self.fallback.prepare = lambda context: self.walkers[context].lend_registers()
        del self._roots[heap_fields.STEPS]  # so that `Next` as a whole is not compiled
        with self.borrow() as context:
            records = [self._make_record(instance, context) for instance in self.instances]
        width = max(map(len, records))
        self.records = np.array([row + [0] * (width - len(row)) for row in records], np.int64)
        self.compile()
        # Time in Python that has no other cause is charged to this unit (fallback.py).
        self.heap.words[heap_fields.STEPS] = records[-1][fields.UNIT]

    def _make_record(self, instance: Instance, context: Context) -> list[int]:
        """Returns the words that describe an instance to the kernel.

        They are the number of its unit, the number and the name of its action, the number of its
        bound names, and for each of these its place in the context and its value.
        """
        evaluator = self.fallback.evaluator
        if instance is self.instances[0]:
            term, targets, action = self._roots.pop(heap_fields.INIT), evaluator.unprimed, 0
        else:
            term, targets = self._rewriter.rewrite(instance.term), evaluator.primed
            action = 1 + self.actions.index(instance.name)
        # The code has to give each of `targets` a value, and then calls the kernel `offer`.
        goal = Goal(frozenset(targets), kernel="offer", draws_values=instance.draws_values)
        record = [self.units.get(Mode.STEPS, term, goal).number, action]
        record += self.heap.encode(instance.name, context), len(instance.bound)
        for name, value in instance.bound.items():
            record += self.units.word_of(name), self.heap.encode(value, context)
        return record

    def add_walker(self) -> Walker:
        context = self._take_context()
        self.walkers[context] = Walker(self, context)
        return self.walkers[context]

    def collect_garbage(self, kept_bytes: int) -> None:
        """Empties the heap beyond its first bytes, except for what the paused walkers hold."""
        # Ids do not survive this, so the values are decoded first, and interned again afterwards.
        held = [(walker, walker.bank.save(), walker.state) for walker in self.walkers.values()]
        self.forget_values(kept_bytes)
        for walker, registers, state in held:
            walker.bank.restore(registers)
            walker.write_state(walker.q[fields.STATE], state)


@dataclass(frozen=True)
class Checkpoint:
    """All that a walk inherits from the earlier ones of its thread."""

    walk: int
    registers: SavedBank
    generated: int


class Walker(KernelArguments):
    """One thread of a simulation: its registers, and what it shares with the loop of the walks.

    `q` has the fields that ../kernels/walks/tla_fields.py lists, and `buffers` the arrays that they
    point to. `context` is the thread's memory for running the model's code.
    """

    def __init__(self, machine: WalkMachine, context: Context) -> None:
        super().__init__(0)
        self.q = allocate_private(fields.WORDS)
        self.address = address_of(self.q)
        self.machine = machine
        self.has_exited = False
        """Has the spec evaluated `TLCSet("exit", TRUE)`?"""
        self._context = context
        self._evaluator = machine.fallback.evaluator
        self.bank = bank = Bank(machine.heap)
        bank.update(self._evaluator.context.registers)
        bank.words[register_fields.WALKER] = self.address
        context.words[register_fields.BANK] = bank.address
        for name, field in _STATISTICS.items():
            self.q[field] = self._add_statistic(name)
        bank[STATISTIC + "action"] = "Init"
        self._duration = ctypes.c_int64.from_address(self._add_statistic("duration"))
        # Actions are numbered from 1, and 0 is the initial predicate. COUNTERS has the addresses of
        # their counters, and ends with 0.
        counters = [self._add_statistic(f"steps of {name}") for name in ("", *machine.actions)]
        self.set(
            {
                fields.COUNTERS: np.array([*counters, 0], np.int64),
                fields.CONTEXT: context.address,
                fields.INSTANCES: machine.records,
                fields.INSTANCE_WORDS: machine.records.shape[1],
                fields.GROUP_STARTS: machine.group_starts,
                fields.GROUPS: len(machine.group_starts) - 1,
                fields.CHECKS_DEADLOCK: machine.model.check_deadlock,
            }
        )
        by_action = fields.TAKEN, fields.ENABLED, fields.UNTRIED
        self.allocate(dict.fromkeys(by_action, len(machine.model.actions)))
        self.allocate(dict.fromkeys((fields.STATE, fields.CHOSEN), machine.state_words))
        self.allocate({fields.ATTEMPTS: 2 * len(machine.instances)})

    def _add_statistic(self, name: str) -> int:
        """Creates the register for a statistic, and returns its address."""
        self.bank[STATISTIC + name] = 0
        return self.bank.address + 8 * self.bank.locate(STATISTIC + name)

    @property
    def walk(self) -> int:
        """The number of the current walk. The threads share one numbering, in steps of STRIDE."""
        return int(self.q[fields.WALK])

    @property
    def state(self) -> State:
        """The last state of the current walk; empty between two walks."""
        count = self.machine.layout.size if self.q[fields.LEVEL] else 0
        ids = (ctypes.c_uint32 * count).from_address(int(self.q[fields.STATE]))
        return tuple(map(self.machine.heap.decode, ids))

    def write_state(self, address: int, state: State) -> None:
        ids = [self.machine.heap.encode(value, self._context) for value in state]
        (ctypes.c_uint32 * len(ids)).from_address(int(address))[:] = [*ids]

    def list_attempts(self) -> list[tuple[Instance, int]]:
        """Returns the instances that the last step has tried.

        Each comes with the state that the spec's random generator had before the attempt.
        """
        pairs = self.buffers[fields.ATTEMPTS][: 2 * self.q[fields.ATTEMPT_COUNT]].reshape(-1, 2)
        return [(self.machine.instances[number], seed) for number, seed in pairs.tolist()]

    def save(self) -> Checkpoint:
        return Checkpoint(self.walk, self.bank.save(), int(self.q[fields.GENERATED]))

    def restore(self, saved: Checkpoint) -> None:
        self.bank.restore(saved.registers)
        self.set({fields.WALK: saved.walk, fields.LEVEL: 0, fields.GENERATED: saved.generated})

    def set_duration(self, seconds: int) -> None:
        """Tells the walker how many seconds have passed. This is safe while it runs."""
        self._duration.value = encode_number(seconds)

    # for the reference evaluator

    @contextmanager
    def lend_registers(self) -> Iterator[None]:
        """A block in which the reference evaluator sees this walker's registers and counts.

        If the spec asks to exit in the block, `has_exited` is set and this walker starts no further
        walk.
        """
        context = self._evaluator.context
        own = context.statistics
        context.statistics = copy.copy(own)
        context.action = self.bank[STATISTIC + "action"]
        context.statistics.traces = self.bank[STATISTIC + "traces"]
        context.statistics.diameter = self.bank[STATISTIC + "diameter"]
        context.statistics.generated = self.bank[STATISTIC + "generated"]
        context.statistics.worker = self.walk % int(self.q[fields.STRIDE])
        context.statistics.count_actions = self._count_actions
        had_exited, context.exit_requested = context.exit_requested, False
        try:
            with self.bank.lend(self._evaluator):
                yield
        finally:
            context.statistics = own
        if context.exit_requested:
            self.has_exited = True
            self.q[fields.END] = 0
        context.exit_requested = had_exited

    def _count_actions(self) -> dict[str, int]:
        counts = {name: self.bank[f"{STATISTIC}steps of {name}"] for name in self.machine.actions}
        return {name: times for name, times in counts.items() if times}

    def offer_by_reference(self) -> int:
        """Has the reference evaluator offer the steps of the instance whose code has given up.

        The outcome is in the context's STATUS word, which is FAILED after an evaluation error; the
        result is always 0.
        """
        words = self._context.words
        instance, _ = self.list_attempts()[-1]
        self.machine.fallback.expansions += 1
        self._context.failures = 0
        try:
            for step in self.machine.solver.solve(instance, self.state, int(self.q[fields.LEVEL])):
                self.write_state(words[heap_fields.SUCCESSOR], step.state)
                WALKS.offer(self._context.address)
                if words[heap_fields.STATUS]:
                    break
        except EvaluationError:
            words[heap_fields.STATUS] = heap_fields.FAILED
        return 0
