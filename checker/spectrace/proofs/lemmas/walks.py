"""Samples the reachable states of an instance by random walks, for the lemma search.

A candidate lemma must hold in all samples, so the more varied they are, the fewer false candidates
reach the solver. The walks run on the Boolean terms that the solver gets (proofs/smt/template.py).
So they need no compiler, and they can start in any state that the solver finds.

A state is an array of bits. A *rule* is an action with fixed values for its choices: a guard, and a
term for each bit that it writes. Many walks advance together, each in one *lane*, which is a bit
position in the machine words of a circuit (circuit.py). In a step, the circuit evaluates all rules
in all lanes, and each lane takes a random one that is enabled and changes its state. A walk that is
stuck, or finds nothing new for a while, starts again from a known state.
"""

from __future__ import annotations

from dataclasses import dataclass
from itertools import combinations_with_replacement

import numpy as np
from numpy.typing import NDArray

from spectrace.proofs.lemmas.circuit import (
    KERNELS,
    Circuit,
    Flags,
    Sliced,
    slice_states,
    unslice_states,
)
from spectrace.proofs.smt.bits import Bit, any_of, both, negation, same
from spectrace.proofs.smt.template import Template

LANES = 256  # walks that run together
MAX_STEPS = 400  # of all lanes together
PATIENCE = 10  # a walk starts again after so many steps without a new state
QUIET_STEPS = 25  # sampling ends after so many steps in which no walk finds a new state
ROUNDS = 100  # of the exploration of rare states
SHORT_STEPS = 12  # in each of them
MAX_PAIRS = 1000  # of values that it keeps for two variables

Numbers = NDArray[np.int64]


@dataclass(frozen=True)
class Sample:
    """Distinct states, with the steps by which walks have found them."""

    states: Flags
    parents: Numbers
    """For each state, the index of one that leads to it; its own index for a first state."""


class Walker:
    """Takes the steps of one instance."""

    def __init__(self, template: Template) -> None:
        self.random = np.random.default_rng(0)
        bits = template.pre.bits
        self._spans = [slice(span.start, span.stop) for span in template.pre.spans.values()]
        # Rule r writes the terms `written[starts[r] : starts[r + 1]]` to the bits whose numbers are
        # in the same slice of `positions`.
        guards: list[Bit] = []
        written: list[Bit] = []
        positions: list[int] = []
        starts = [0]
        for rule in template.rules:
            writes = template.writes(rule)
            changes = any_of(negation(same(bits[i], new)) for i, new in writes)
            guards.append(both(rule.guard, changes))
            positions += [i for i, _ in writes]
            written += [new for _, new in writes]
            starts.append(len(positions))
        self._steps = Circuit(bits, [*guards, *written])
        self._inside = Circuit(bits, [template.inside])
        self._actions = np.array([rule.action for rule in template.rules], np.int64)
        self._positions = np.array(positions, np.int64)
        self._starts = np.array(starts, np.int64)

    def sample(self, first: Flags, limit: int, steps: int = MAX_STEPS) -> Sample:
        """Returns the first states and those that walks reach from them, up to about `limit`."""
        seen = _Seen(first.shape[1])
        seen.add(first, np.arange(len(first)))
        roots = len(seen.rows)
        by_rule: dict[int, int] = {}  # the latest new state that each rule has led to
        # For each lane: the number of its state, the seed that decides which actions it prefers,
        # and the steps since it has found a new state.
        at = self.random.integers(roots, size=LANES)
        seeds = self._seeds(LANES)
        waited = np.zeros(LANES, np.int64)
        quiet = 0
        for step in range(steps):
            known = len(seen.rows)
            if known >= limit or quiet == QUIET_STEPS:
                break
            successors, rules = self._step(slice_states(seen.states(at)), seeds, step)
            at = seen.add(unslice_states(successors), at)
            is_new = at >= known
            by_rule.update(zip(rules[is_new].tolist(), at[is_new].tolist(), strict=True))
            quiet = 0 if is_new.any() else quiet + 1
            waited = np.where(is_new, 0, waited + 1)

            ended = np.flatnonzero((rules < 0) | (waited > PATIENCE))
            at[ended] = self._restarts(len(ended), roots, len(seen.rows), by_rule)
            seeds[ended] = self._seeds(len(ended))
            waited[ended] = 0
        return Sample(seen.states(np.arange(len(seen.rows))), np.array(seen.parents, np.int64))

    def explore(self, known: Flags) -> Flags:
        """Returns states in which two variables have a rare pair of values, such as two leaders.

        Long walks seldom get there, since they use up the small numbers first. So this runs rounds
        of short walks. Each picks two variables, then any pair of values seen for them, however
        rare, and starts in the first state that has shown that pair.
        """
        weights = self._seeds(known.shape[1])

        def hash_variables(states: Flags) -> Numbers:
            return np.stack([states[:, span] @ weights[span] for span in self._spans])

        states, hashes = known, hash_variables(known)
        for _ in range(ROUNDS):
            pairs = combinations_with_replacement(range(len(hashes)), 2)
            # For each two variables, the first state with each pair of their values.
            firsts = [np.unique(hashes[i] + hashes[j], return_index=True)[1] for i, j in pairs]
            chosen = self.random.integers(len(firsts), size=LANES)
            starts = states[[self.random.choice(firsts[pair]) for pair in chosen]]
            new = self.sample(starts, LANES * SHORT_STEPS, SHORT_STEPS).states
            kept = np.unique(np.hstack([self.random.permutation(x)[:MAX_PAIRS] for x in firsts]))
            states = np.concatenate([states[kept], new])
            hashes = np.hstack([hashes[:, kept], hash_variables(new)])
        return states

    def _seeds(self, count: int) -> Numbers:
        return self.random.integers(1 << 62, size=count)

    def _restarts(self, count: int, roots: int, known: int, by_rule: dict[int, int]) -> Numbers:
        """Where walks start again: at a root, anywhere, or after a rule, to favour rare ones."""
        choices = [
            self.random.integers(roots, size=count),
            self.random.integers(known, size=count),
            self.random.choice(list(by_rule.values()) or [0], size=count),
        ]
        return np.choose(self.random.integers(len(choices), size=count), choices)

    def _step(self, states: Sliced, seeds: Numbers, step: int) -> tuple[Sliced, Numbers]:
        """A successor in each lane, and the rule that leads to it; -1 if the lane cannot move."""
        values = self._steps.evaluate(states)
        guards = values[: len(self._actions)]
        written = values[len(self._actions) :]
        rules = np.empty(LANES, np.int64)
        KERNELS.choose_rules(guards, self._actions, seeds, step, np.empty_like(rules), rules)
        successors = states.copy()
        KERNELS.apply_rules(rules, self._starts, self._positions, written, successors)
        inside = self._inside.evaluate(successors)
        # A lane that would leave the `bound` of the instance keeps its state.
        return successors & inside | states & ~inside, rules


class _Seen:
    """Numbers the distinct states."""

    def __init__(self, bits: int) -> None:
        self.bits = bits
        self.rows: list[bytes] = []
        self.parents: list[int] = []
        self._numbers: dict[bytes, int] = {}

    def add(self, states: Flags, parents: Numbers) -> Numbers:
        """Records the new ones among the states, and returns the number of each state."""
        packed = np.packbits(np.ascontiguousarray(states), axis=1)
        data = packed.tobytes()
        width = packed.shape[1]
        numbers = []
        for i, parent in enumerate(parents.tolist()):
            row = data[i * width : (i + 1) * width]
            number = self._numbers.setdefault(row, len(self.rows))
            if number == len(self.rows):
                self.rows.append(row)
                # A first state is its own parent, and has a lower number if duplicates preceded it.
                self.parents.append(min(parent, number))
            numbers.append(number)
        return np.array(numbers, np.int64)

    def states(self, numbers: Numbers) -> Flags:
        data = b"".join([self.rows[number] for number in numbers.tolist()])
        packed = np.frombuffer(data, np.uint8).reshape(len(numbers), (self.bits + 7) // 8)
        return np.unpackbits(packed, axis=1, count=self.bits)
