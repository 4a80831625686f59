"""The search of `--reduce` by single steps, and what it shares with that by macro steps."""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.native.traces import replay_rows
from spectrace.core.engines.reduction.lassos import LassoReplay
from spectrace.core.engines.results import State, Trace
from spectrace.core.spec.semantics.bounds import make_uncut_values
from spectrace.core.spec.semantics.lasso import Lasso
from spectrace.core.spec.typed.capacities import has_capacities
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.reduction import Reduction
from spectrace.core.spec.typed.types import is_member


class ReducedExploration(Exploration):
    """A search that stores representatives.

    A trace keeps the messages that these lack, so it may exceed the capacities of the search. It
    belongs to `plain`, the instance with unlimited ones.
    """

    def __init__(
        self,
        instance: Instance,
        plain: Instance,
        symmetry: bool,
        deadlock: bool,
        reduction: Reduction,
    ) -> None:
        super().__init__(instance, symmetry, deadlock, forgetting=reduction)
        self.plain = plain
        self.reduction = reduction

    def share_code(self, other: Exploration) -> None:
        """Takes the machine code and the tables of an equal search, which compiles them once."""
        self.program = other.program
        self.compiled = other.compiled
        self.compile_seconds = other.compile_seconds
        self.antecedents = other.antecedents
        self._reduction_tables = other._reduction_tables

    def without_symmetry(self) -> Exploration:
        return ReducedExploration(self.instance, self.plain, False, False, self.reduction)

    @property
    def traced(self) -> Instance:
        return self.plain

    def replay_lasso(self, lasso: Lasso, state: Callable[[int], State]) -> Trace:
        return LassoReplay(self.plain, self.reduction).run(lasso, state)

    def _replay(self, rows: list[bytes]) -> Trace:
        layout = self.compiled.layout
        guessed = {name: t for name, t in layout.types.items() if has_capacities(t)}
        uncut = make_uncut_values(self.instance)

        def fits(state: State) -> bool:
            return all(is_member(state[name], t) for name, t in guessed.items())

        def pack(state: State) -> bytes:
            state = uncut | state
            if fits(state) or fits(state := self.reduction.light(state)):
                return self.row(state)
            return b""

        return replay_rows(self.plain, layout, rows, pack)
