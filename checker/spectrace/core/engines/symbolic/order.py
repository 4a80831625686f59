"""Proposes orders of the cells in the diagram, on which its size depends exponentially.

Cells that one step touches should lie close together, and the step should begin low, where
saturation takes it early. Random walks show which cells the steps touch.

Only regular orders are proposed, which treat all identities alike. They are nested loops such as

    for each client:   its state, its requests, the server's entry for it, its replies
    then:              the other variables of the server

Simulated annealing finds the place of each kind of cell in these loops. An order is a table with a
column for each cell, by which the cells are sorted, the last row first. Row 0 ranks the kinds. Each
other row is a loop, and has the cell's key in it, or else BEFORE or AFTER.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator
from itertools import islice
from random import Random
from typing import Any

import numpy as np

from spectrace.core.engines.symbolic import cells as c
from spectrace.core.engines.symbolic.cells import Cell
from spectrace.core.engines.symbolic.reads import order_elements
from spectrace.core.engines.symbolic.steps import STEP, Run, Steps
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.values import Value

# The next three numbers keep the walks and the annealing at a few tenths of a second each.
WALKS = 12
STEPS_PER_CELL = 3  # in a walk
MOVES_PER_KIND = 100
CANDIDATES = 3  # for each step of a walk
HANDLER_WEIGHT = 3  # a walk prefers handlers, or it would use up all timeouts and faults at once
WORSENING = 0.02  # the share by which the first moves of the annealing may raise the cost
BEFORE, AFTER = -np.inf, np.inf

Loop = tuple[types.Type, int]  # a type of keys, and which of a cell's keys of this type


def sample_steps(steps: Steps, initial: list[State], poll: Callable[[], None]) -> list[Run]:
    """Returns the different steps that some random walks find enabled, in that order."""
    random = Random(0)
    cells = steps.cells
    channels = [x for x in cells.list_changing() if steps.is_channel(x)]
    found: dict[Run, None] = {}

    def follow(runs: list[Run]) -> Iterator[Run]:
        for run in random.sample(runs, len(runs)) if runs[1:] else runs:
            if cell := run.wanted:
                yield from follow(steps.answer(run, cells.label_value(cell, values[cell])))
            elif run.end == STEP and not take(run).items() <= values.items():
                yield run

    def take(run: Run) -> dict[Cell, Value]:
        return {cell: c.apply_edits(edits, values[cell]) for cell, edits in run.edits.items()}

    for state in random.choices(initial, k=WALKS):
        values = cells.split_state(state)
        for _ in range(STEPS_PER_CELL * len(values)):
            poll()
            runs = list(steps.roots)
            for channel in channels:
                for message in order_elements(c.list_deliverable(values[channel], steps.receiving)):
                    runs += steps.receive(channel, message)
            if not (enabled := list(islice(follow(runs), CANDIDATES))):
                break
            found |= dict.fromkeys(enabled)
            weights = [HANDLER_WEIGHT if run.action.receive else 1 for run in enabled]
            values |= take(*random.choices(enabled, weights))
    return list(found)


class Orders:
    """The orders of some cells, for a sample of at least one step."""

    def __init__(self, cells: list[Cell], sample: list[Run]) -> None:
        self.cells = cells
        self.random = Random(0)
        numbers = {cell: i for i, cell in enumerate(cells)}
        touched = dict.fromkeys(
            (run.action.name, frozenset(numbers[x] for x in run.known | run.edits if x in numbers))
            for run in sample
        )
        # An action with many different sets of cells counts more, but not in proportion.
        shares = Counter(action for action, _ in touched)
        self.weights = np.array([shares[action] ** -0.5 for action, _ in touched])
        self.members = np.array([i for _, own in touched for i in own])
        self.starts = np.cumsum([0, *(len(own) for _, own in touched)])[:-1]
        self.rows: dict[Loop, Any] = {}
        kinds: dict[object, list[int]] = {}
        for i, cell in enumerate(cells):
            kinds.setdefault((cell.variable, cell.variant), []).append(i)
            seen: Counter[types.Type] = Counter()
            for t, key in cell.keys:
                if types.card(t) > 1:
                    row = self.rows.setdefault((t, seen[t]), np.full(len(cells), AFTER))
                    row[i] = list(types.values(t)).index(key)
                    seen[t] += 1
        self.kinds = [np.array(columns) for columns in kinds.values()]

    def propose(self, height_weight: float) -> list[list[Cell]]:
        """Returns an order for each choice of the outermost loop, the cheapest first.

        height_weight: the cost of each level below a step's first, beside 1 for each that it spans.
        """

        def measure(table: Any) -> float:
            levels = np.argsort(np.lexsort(table))[self.members]
            top = np.minimum.reduceat(levels, self.starts)
            span = np.maximum.reduceat(levels, self.starts) - top
            return float(self.weights @ (span + height_weight * (len(self.cells) - top)))

        loops = list(reversed(self.rows))
        nestings = [sorted(loops, key=outer.__eq__) for outer in loops if outer[1] == 0]
        tables = sorted((self._anneal(x, measure) for x in nestings or [[]]), key=measure)
        return [[self.cells[i] for i in np.lexsort(table)] for table in tables]

    def _anneal(self, loops: list[Loop], measure: Callable[[Any], float]) -> Any:
        table = np.array([np.zeros(len(self.cells)), *(self.rows[loop] for loop in loops)])
        for rank, columns in enumerate(self.kinds):
            table[0, columns] = rank
        cost = measure(table)
        moves = MOVES_PER_KIND * len(self.kinds)
        for left in reversed(range(moves)):
            trial = self._move(table, loops)
            trial_cost = measure(trial)
            if trial_cost <= cost * (1 + WORSENING * self.random.random() * (left / moves) ** 2):
                table, cost = trial, trial_cost
        return table

    def _move(self, table: Any, loops: list[Loop]) -> Any:
        """Gives a kind another rank, or another side of a loop, or swaps two of its keys."""
        random = self.random
        table = table.copy()
        columns = random.choice(self.kinds)
        row = random.randrange(len(table)) if random.getrandbits(1) else 0
        if row and table[row, columns[0]] in (BEFORE, AFTER):
            table[row, columns] *= -1
        elif row:  # so a channel may lie with its sender or with its receiver
            twin = random.choice([i for i, x in enumerate(loops, 1) if x[0] == loops[row - 1][0]])
            table[row, columns], table[twin, columns] = table[twin, columns], table[row, columns]
        if not row or random.getrandbits(1):
            table[0, columns] = random.uniform(-1, len(self.kinds))
            table[0] = np.unique(table[0], return_inverse=True)[1]
        return table
