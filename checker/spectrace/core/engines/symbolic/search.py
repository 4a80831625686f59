"""Computes the reachable states as a diagram, and learns the steps that they need on the way.

Each run of steps.py is entered at the highest level that it has touched: a finished one into that
level's relation, and one with a question into its questions. Before the kernel takes the steps of a
node, it finds the answers that the node's states give, and `_learn` continues those runs. Reading
more cells only moves a run upwards, so a node that is saturated stays so. So it does when a
new message gets its handlers, since no node can contain that message yet.

Saturation does not know the distances of states. For a trace, `list_layers` searches breadth first.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from functools import cache

from spectrace.core.base.errors import Disagreement
from spectrace.core.engines.native.kernels.diagrams import diagram_fields as d
from spectrace.core.engines.symbolic import cells as c
from spectrace.core.engines.symbolic.cells import Cell
from spectrace.core.engines.symbolic.forest import Forest, Handler
from spectrace.core.engines.symbolic.reads import order_elements
from spectrace.core.engines.symbolic.steps import ERROR, STEP, Run, Steps
from spectrace.core.spec.semantics.interpreter import State
from spectrace.core.spec.typed.values import Rec, Value

Labels = dict[Cell, tuple[int, ...]]  # a path, without its ANY
Question = tuple[Cell, frozenset[int]]  # the wanted cell, and the labels that a state must match


class FailingStep(Exception):
    """A reachable step has an evaluation error."""


class Search:
    """One search, with the cells in this order. `poll` is called often, and may raise."""

    def __init__(
        self, steps: Steps, order: list[Cell], memory: int, poll: Callable[[], None]
    ) -> None:
        self.steps = steps
        self.cells = steps.cells
        self.order = order
        self.poll = poll
        for level, cell in enumerate(order):
            cell.level = level
        self._apply = cache(self._apply_operation)
        handlers: dict[int, Handler] = {
            d.POLL: lambda *_: poll(),
            d.LEARN: self._learn,
            d.APPLY: self._apply,
        }
        self.forest = Forest(len(order) + 1, memory, handlers)
        self.finished: list[Run] = []
        self._waiting: dict[Question, list[Run]] = defaultdict(list)
        self._answers: dict[Question, list[int]] = defaultdict(list)
        self._messages: set[Rec] = set()
        self._stops_at_error = False
        self._learns = True
        self.initial = d.EMPTY

    def start(self, initial: list[State], steps: list[Run] | None = None) -> None:
        """steps: take only these, and learn none."""
        self._learns = steps is None
        self._enter(list(self.steps.roots if steps is None else steps))
        self.initial = self.forest.unite_all(map(self.encode, initial))

    # Paths

    def make_path(self, labels: Labels, top: int = 0) -> int:
        path: list[int] = []
        for level, own in sorted((cell.level, own) for cell, own in labels.items()):
            path += [d.ANY] * (level - top)
            path += own
            top = level + 1
        return self.forest.prefix(path)

    def make_patterns(self, paths: Iterable[Iterable[int]]) -> int:
        meanings = self.cells.meanings
        each: Iterator[Labels] = (
            {meanings[label][0]: (label,) for label in path} for path in paths
        )
        return self.forest.unite_all(map(self.make_path, each))

    def make_mask(self, cells: Iterable[Cell]) -> int:
        """The argument of `project` that keeps these cells."""
        return self.make_path({cell: (d.ASK,) for cell in cells if cell.level >= 0})

    def encode(self, state: State) -> int:
        values = self.cells.split_state(state)
        return self.forest.prefix([self._label(cell, values[cell]) for cell in self.order])

    def decode(self, states: int) -> State:
        """Returns the first of some states."""
        return self.cells.join_state(next(self.forest.list_paths(states)))

    def find_guard(self, run: Run) -> dict[Cell, int]:
        """The labels that a state must match to get as far as a run."""
        guard = {
            cell: self.cells.label_edits(cell, edits[:1])
            for cell, edits in run.edits.items()
            if edits[0][0] == self.steps.receiving and cell is not run.wanted
        }
        return guard | {cell: self.cells.label_value(cell, x) for cell, x in run.known.items()}

    def make_guards(self, runs: Iterable[Run]) -> int:
        return self.make_patterns(dict.fromkeys(tuple(self.find_guard(x).values()) for x in runs))

    # Learning

    def _label(self, cell: Cell, value: Value) -> int:
        """Labels a value that states may get. Its messages get their handlers before that."""
        if self._learns and self.steps.is_channel(cell):
            deliverable = c.list_deliverable(value, self.steps.receiving)
            for message in order_elements(set(deliverable) - self._messages):
                if message not in self._messages:
                    self._messages.add(message)
                    self._enter(list(self.steps.receive(cell, message)))
        return self.cells.label_value(cell, value)

    def _apply_operation(self, operation: int, label: int) -> int:
        self.poll()
        cell, edits = self.cells.meanings[operation]
        value = c.apply_edits(edits, self.cells.meanings[label][1])
        return 0 if value is c.DISABLED else self._label(cell, value)

    def _learn(self, level: int, answers: int) -> None:
        forest = self.forest
        forest.questions[level] = forest.unite(forest.questions[level], answers)
        runs = []
        for path in forest.list_paths(answers):
            at = path.index(d.ASK)
            label = path[at + 1]
            question = self.cells.meanings[label][0], frozenset(path[:at] + path[at + 2 :])
            self._answers[question].append(label)
            for run in self._waiting[question]:
                runs += self.steps.answer(run, label)
            self.poll()
        self._enter(runs)

    def _enter(self, runs: list[Run]) -> None:
        """Adds runs to the relations and questions, and continues those whose answers are known."""
        questions: list[Labels] = []
        relations: list[Labels] = []
        for run in runs:
            self.poll()
            if run.wanted:
                guard = self.find_guard(run)
                question = run.wanted, frozenset(guard.values())
                if question not in self._waiting:
                    labels: Labels = {cell: (label,) for cell, label in guard.items()}
                    questions.append(labels | {run.wanted: (d.ASK, d.ANY)})
                self._waiting[question].append(run)
                for label in self._answers.get(question, ()):
                    runs += self.steps.answer(run, label)
                continue
            self.finished.append(run)
            if run.end == STEP and (step := self._describe_step(run)):
                relations.append(step)
            elif run.end == ERROR and run.known and self._stops_at_error:
                raise FailingStep  # only an answer shows that a reachable state takes this run
        for paths, diagrams in (
            (questions, self.forest.questions),
            (relations, self.forest.relations),
        ):
            by_top = defaultdict(list)
            for labels in paths:
                top = min(cell.level for cell in labels)
                by_top[top].append(self.make_path(labels, top))
            for top, nodes in by_top.items():
                diagrams[top] = self.forest.unite(diagrams[top], self.forest.unite_all(nodes))

    def _describe_step(self, run: Run) -> Labels | None:
        """Returns the path of a step in its relation, or None if it changes nothing."""
        labels: Labels = {x: (self.cells.label_value(x, v),) * 2 for x, v in run.known.items()}
        is_idle = True
        for cell, edits in run.edits.items():
            if cell in run.known:
                new = self._label(cell, c.apply_edits(edits, run.known[cell]))
                is_idle &= new == labels[cell][0]
                labels[cell] = labels[cell][0], new
            elif cell not in self.cells.constants:
                labels[cell] = (self.cells.label_edits(cell, edits),)
                # A message that is received from a set stays in it.
                is_idle &= self.steps.instance.network == "set" and edits[-1][0] == c.TAKE
        return None if is_idle else labels

    # Searching

    def saturate(self) -> int:
        """Returns all reachable states. Raises FailingStep, which leaves the search unusable."""
        forest = self.forest

        @cache
        def close(level: int, node: int) -> int:
            if node == d.LEAF:
                return node
            edges = forest.read_edges(node).items()
            closed = [forest.prefix([label], close(level + 1, child)) for label, child in edges]
            return forest.saturate(level, forest.unite_all(closed))

        self._stops_at_error = True
        states = close(0, self.initial)
        self._stops_at_error = False
        return states

    def _join_levels(self, diagrams: Iterable[int]) -> int:
        """Unites the relations or questions of all levels into one that begins at the top."""
        joined = d.EMPTY
        for own in reversed(list(diagrams)):
            joined = self.forest.unite(own, self.forest.prefix([d.ANY], joined))
        return joined

    def take_steps(self, states: int) -> int:
        return self.forest.image(0, states, self._join_levels(self.forest.relations))

    def _learn_steps(self, states: int) -> None:
        forest = self.forest
        while answers := forest.find_answers(states, self._join_levels(forest.questions)):
            for level in range(len(self.order)):
                lower = forest.read_edges(answers).get(d.ANY, d.EMPTY)
                self._learn(level, forest.subtract(answers, forest.prefix([d.ANY], lower)))
                answers = lower

    def list_layers(self) -> Iterator[int]:
        """Yields the states at each distance from the initial ones, once their steps are known."""
        forest = self.forest
        seen = layer = self.initial
        while layer:
            self._learn_steps(layer)
            yield layer
            # All states so far have a smaller diagram than the last ones, and more cached results.
            layer = forest.subtract(self.take_steps(seen), seen)
            seen = forest.unite(seen, layer)

    def trace_back(self, layers: list[int], last: tuple[int, ...]) -> list[State]:
        """Returns a state of each layer, such that they lead to the state with these labels."""
        relation = self._join_levels(self.forest.relations)
        paths = [last]
        for layer in reversed(layers):
            source = self._find_source(layer, relation, paths[-1], set())
            if source is None:
                raise Disagreement("no learnt step leads to a state of the diagram")
            paths.append(source)
        return [self.cells.join_state(path) for path in reversed(paths)]

    def _find_source(
        self, states: int, relation: int, target: tuple[int, ...], tried: set[tuple[int, int]]
    ) -> tuple[int, ...] | None:
        """Returns one of the states from which the relation leads to the target."""
        if not relation or (states, relation) in tried:
            return None
        tried.add((states, relation))
        read_edges = self.forest.read_edges
        moves = read_edges(relation)
        if d.END in moves and not self.forest.subtract(self.forest.prefix(target), states):
            return target
        operations = [label for label in moves if label >= d.FIRST_OPERATION]
        for value, child in read_edges(states).items():
            rests = [moves[x] for x in operations if self._apply(x, value) == target[0]]
            rests.append(read_edges(moves.get(value, d.EMPTY)).get(target[0], d.EMPTY))
            rests.append(moves.get(d.ANY, d.EMPTY) if value == target[0] else d.EMPTY)
            for rest in rests:
                if (source := self._find_source(child, rest, target[1:], tried)) is not None:
                    return value, *source
        return None
