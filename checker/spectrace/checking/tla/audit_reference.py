"""The reference semantics of a TLA+ model, for the audit."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from random import Random

from spectrace.base.errors import AuditError
from spectrace.base.meter import WorkLimitExceeded
from spectrace.checking.auditing.disagreement import report_bug
from spectrace.checking.auditing.interface import Path, Refuted
from spectrace.report.tla.traces import ShownBehaviour
from spectrace.tla.replay import Behaviour, Inspector, is_level
from spectrace.tla.semantics.errors import EvaluationError, SetTooLarge
from spectrace.tla.semantics.model import Formula
from spectrace.tla.semantics.values import State


class TlaReference:
    """A `Reference` of the audit, by TLC's rules. The level of a path is its depth plus 1."""

    def __init__(self, inspector: Inspector, check_temporal: Callable[[], bool]) -> None:
        self.inspector = inspector
        self.model = inspector.model
        self.evaluator = inspector.evaluator
        self.check_temporal = check_temporal
        self.witnessed: set[str] = set()
        self._initial: list[State] = []  # as far as they have been listed
        self._reads_level = any(map(is_level, inspector.walk_terms()))

    def key(self, path: Path) -> Hashable:
        return (path.state, path.depth) if self._reads_level else path.state

    def list_initial(self, random: Random | None) -> Iterator[State]:
        if random:
            yield from random.sample(self._initial, min(1, len(self._initial)))
            return
        with _refuting_errors(None):
            for state in self.evaluator.initial_states():
                self._initial.append(state)
                yield state

    def list_steps(self, path: Path, random: Random | None) -> Iterator[list[Path]]:
        by_action: dict[str | None, list[Path]] = {}
        with _refuting_errors(path):
            for step in self.inspector.list_steps(path.state, path.depth + 1):
                by_action.setdefault(step.action, []).append(path.then(step, step.state))
        if self.model.check_deadlock and not by_action:
            raise path.refute("there is a deadlock")
        groups = list(by_action.values())
        return iter(random.sample(groups, len(groups)) if random else groups)

    def check_step(self, path: Path) -> bool:
        before = path.previous
        with _refuting_errors(path):
            if before:
                is_allowed = self.inspector.allows_step(before.state, path.state, path.depth)
            else:
                is_allowed = self.inspector.allows_state(path.state, path.depth + 1)
        if not is_allowed:  # TLC checks the invariants there, too
            self.check_state(path)
        if before:
            self._require(self.model.action_properties, path, before, path.state)
        elif path.from_start:
            self._require(self.model.initial_properties, path, path)
        return is_allowed

    def check_state(self, path: Path) -> None:
        self._require(self.model.invariants, path, path)

    def report(self, refuted: Refuted) -> AuditError:
        lines = []
        if isinstance(path := refuted.trace, Path):
            first, steps = path.unwind()
            shown = ShownBehaviour(self.model, self.evaluator, Behaviour(first, tuple(steps)))
            lines = shown.lines("from this state")
        return report_bug(self.model.name, "the search", refuted.finding, lines)

    def _require(
        self, formulas: tuple[Formula, ...], path: Path, source: Path, target: State | None = None
    ) -> None:
        """Evaluates formulas in the last state of `source`, or on the step from it to `target`."""
        self.evaluator.level = source.depth + 1
        for formula in formulas:
            with _refuting_errors(path):
                if not self.evaluator.holds(formula.term, source.state, target):
                    raise path.refute(f"{formula.name} is violated")


@contextmanager
def _refuting_errors(path: Path | None) -> Iterator[None]:
    try:
        yield
    except SetTooLarge:  # a limit of the evaluator, which the machine code may not have
        raise WorkLimitExceeded from None
    except EvaluationError as error:
        raise Refuted(f"there is an evaluation error: {error.text}", path) from None
