"""Finds the local states of a process that `--reduce` may merge, by partition refinement.

A *local state* is the values of one process's variables; graph.py lists them with their steps. Two
are in one bisimulation class if they look the same to properties and other processes, and allow the
same steps, with the same messages and with targets in the same classes. The first partition is by
what can be observed, and `split` refines it by the steps.

A step within a class that sends nothing new is a stuttering step and is ignored: it leaves the
representative unchanged. A sent message is not new if no process can use it, or if it is certainly
in the network already: it is never removed, and was sent on every path to every state of the class.
So a handler that only repeats its earlier reply does not count as a use of the request.

The second result is, for each class, the messages that it can still use: those received by a step
that counts, from it or from a class that it can reach. The search drops a message once no process
can use it.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Hashable, Iterable

from spectrace.core.engines.reduction.graph import LocalGraph
from spectrace.core.engines.reduction.residue import compute_residue, find_roles, find_wholly_read
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.values import Rec, Value

Messages = int  # a set of messages of one graph: bit i stands for message i
# A step: the index of its label, the messages received, the messages sent, and the next state
# (-1: an evaluation error).
PackedStep = tuple[int, Messages, Messages, int]


class BisimulationClasses:
    """The current partition of one graph's states. States and classes are numbered from 0.

    `strict`: stuttering steps count too, as they must if deadlocks are to be preserved.
    `persistent`: the kinds of messages that are never removed from the network.

    build.py calls `split` on the partitions of all processes until nothing changes, since what one
    process can use decides which sends of the others count. `useful` is empty before the first
    call.
    """

    def __init__(self, graph: LocalGraph, strict: bool, persistent: frozenset[str]) -> None:
        self.graph = graph
        self.strict = strict
        self.bits: dict[Rec, Messages] = {}  # the bit of each message, assigned on first use
        self.steps = self._encode_steps()  # for each state, the steps from it
        persistent_messages = [m for m in self.bits if m.name in persistent]
        self.already_sent = self._sent_on_all_paths(self._mask(persistent_messages))
        self._stable: tuple[int, Messages] | None = None  # the last class and the dead messages
        self.of = _number_keys(_list_observations(graph))  # the class of each state
        # for each class, the messages that it can still use
        self.useful: list[frozenset[Rec]] = [frozenset()] * (max(self.of) + 1)

    def _encode_steps(self) -> list[list[PackedStep]]:
        """Returns the steps of each state, without silent self-loops unless `strict` is set.

        Steps have the same label if they agree in action, choices, received message and `effect`,
        which is the number and order of the sends where these matter.
        """
        numbers = _number_keys(step.label for step in self.graph.steps)
        received = [self._mask([step.received]) for step in self.graph.steps]
        sent = [self._mask(step.sent) for step in self.graph.steps]
        return [
            [
                (numbers[step], received[step], sent[step], target)
                for step, target in edges
                if target != state or sent[step] or self.strict
            ]
            for state, edges in enumerate(self.graph.edges)
        ]

    def _mask(self, messages: Iterable[Rec | None]) -> Messages:
        mask = 0
        for m in messages:
            if m is not None:
                mask |= self.bits.setdefault(m, 1 << len(self.bits))
        return mask

    def _sent_on_all_paths(self, persistent: Messages) -> list[Messages]:
        """Returns, for each state, the `persistent` messages that were sent on every path to it.

        This is a greatest fixed point: the initial states begin with no message and the others with
        all, and each edge removes from its target what neither it nor its source has.
        """
        already_sent = [persistent] * len(self.steps)
        already_sent[: self.graph.starts] = [0] * self.graph.starts
        worklist = list(range(len(already_sent)))
        while worklist:
            state = worklist.pop()
            for _, _, sent, target in self.steps[state]:
                if target < 0:
                    continue
                narrowed = already_sent[target] & (already_sent[state] | sent)
                if narrowed != already_sent[target]:
                    already_sent[target] = narrowed
                    worklist.append(target)
        return already_sent

    @property
    def used(self) -> frozenset[Rec]:
        """The messages that the process or a symmetric copy can use."""
        return self.graph.add_copies(frozenset[Rec]().union(*self.useful))

    def split(self, keys: Iterable[Hashable], dead: frozenset[Rec]) -> bool:
        """Splits the classes until they are stable, and updates `useful`. Returns whether any class
        was split.

        `keys`: one for each state; states with different keys are separated.
        `dead`: the messages that no process can use, so that sending them does not count.
        """
        last_class_before = max(self.of)
        dead_mask = self._mask(dead)
        self.of = _number_keys(zip(self.of, keys, strict=True))
        if self._stable == (max(self.of), dead_mask):
            return False
        while True:
            # For each class, the messages that are already sent in all its states; -1 has all bits.
            sent_in_class = [-1] * (max(self.of) + 1)
            for state, c in enumerate(self.of):
                sent_in_class[c] &= self.already_sent[state]
            # A state's signature is the set of its steps that count. States of one class stay
            # together only if their signatures are equal.
            sizes = Counter(self.of)
            signatures = [
                sizes[c] > 1 and self._non_stuttering(state, sent_in_class[c] | dead_mask)
                for state, c in enumerate(self.of)
            ]
            finer = _number_keys(zip(self.of, signatures, strict=True))
            # Classes are numbered consecutively, and only ever split.
            if max(finer) == max(self.of):
                break
            self.of = finer
        # In a stable partition, all states of a class have the same signature.
        members = {c: state for state, c in enumerate(self.of)}
        steps_by_class = [
            signatures[state] or self._non_stuttering(state, sent_in_class[c] | dead_mask)
            for c, state in members.items()
        ]
        self.useful = self._find_receivable(steps_by_class)
        self._stable = max(self.of), dead_mask
        return max(self.of) > last_class_before

    def _non_stuttering(self, state: int, ignored_sends: Messages) -> frozenset[PackedStep]:
        """The non-stuttering steps from a state (all if strict), with classes as targets."""
        steps = []
        for label, received, sent, target in self.steps[state]:
            newly_sent = sent & ~ignored_sends
            target_class = self.of[target] if target >= 0 else -1
            if newly_sent or target_class != self.of[state] or self.strict:
                steps.append((label, received, newly_sent, target_class))
        return frozenset(steps)

    def _find_receivable(self, steps_by_class: list[frozenset[PackedStep]]) -> list[frozenset[Rec]]:
        """For each class, the messages that it or a class reachable from it receives."""
        masks = [0] * len(steps_by_class)
        predecessors: list[set[int]] = [set() for _ in steps_by_class]
        for c, steps in enumerate(steps_by_class):
            for _, received, _, target in steps:
                masks[c] |= received
                if target >= 0:
                    predecessors[target].add(c)
        worklist = list(range(len(masks)))
        while worklist:
            c = worklist.pop()
            for predecessor in predecessors[c]:
                if masks[c] & ~masks[predecessor]:
                    masks[predecessor] |= masks[c]
                    worklist.append(predecessor)
        decoded = {mask: self._decode(mask) for mask in set(masks)}
        return [decoded[mask] for mask in masks]

    def _decode(self, mask: Messages) -> frozenset[Rec]:
        return frozenset(message for message, bit in self.bits.items() if mask & bit)


def _number_keys(keys: Iterable[Hashable]) -> list[int]:
    """Replaces each key by a number, so that equal keys get equal numbers."""
    numbers: dict[Hashable, int] = {}
    return [numbers.setdefault(key, len(numbers)) for key in keys]


def _list_observations(graph: LocalGraph) -> list[Hashable]:
    """Returns, for each local state, what other processes and properties can observe of it.

    That is the values of the `visible` variables, and the *residues* of the properties
    (`process.conditions`): the expressions that remain when the state's values are put in
    (residue.py). If a property is `x > 0 or y`, where only x belongs to the process, the states x =
    1 and x = 2 leave the same residue.

    If the process has several instances (`keyed`), the graph is that of one of them, `graph.me`.
    There is then one residue for each *role*, a quantified name that may stand for this instance.
    """
    process = graph.process
    variables = frozenset(process.variables)
    visible = set(process.visible)
    conditions: list[tuple[str | None, ir.Expr]] = []  # each with the role of the process in it
    for e in process.conditions:
        if process.keyed:
            visible |= set(find_wholly_read(e, variables))
            conditions += find_roles(e, variables)
        else:
            conditions.append((None, e))
    relevant = visible | {v for _, e in conditions for v in reads(e)}
    visible_positions = [i for i, v in enumerate(process.variables) if v in visible]
    relevant_positions = [i for i, v in enumerate(process.variables) if v in relevant]
    cache: dict[tuple[Value, ...], Hashable] = {}

    def observe(state: tuple[Value, ...]) -> Hashable:
        key = tuple(state[i] for i in relevant_positions)
        if key not in cache:
            values = {process.variables[i]: state[i] for i in relevant_positions}
            residues = tuple(compute_residue(e, role, graph.me, values) for role, e in conditions)
            cache[key] = tuple(state[i] for i in visible_positions), residues
        return cache[key]

    return [observe(state) for state in graph.states]
