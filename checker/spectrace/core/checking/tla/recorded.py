"""The states of a reference search, for evaluating the atoms of temporal formulas in them."""

from __future__ import annotations

from bisect import bisect_right

from spectrace.core.checking.tla.formulas import Translator
from spectrace.core.engines.python.tla import TlaSearchResult
from spectrace.core.tla.semantics.values import State


class RecordedStates:
    def __init__(self, searched: TlaSearchResult, translator: Translator) -> None:
        self.translator = translator
        self._states = searched.states
        self._levels = searched.list_levels()
        self._sorted_parents = sorted(searched.parents)

    def state(self, number: int) -> State:
        """The state with this number.

        The evaluator's level and queue become what they are when TLC has just expanded it.

        Trace specs ask for the length of the queue in a temporal property.
        """
        evaluator = self.translator.evaluator
        evaluator.level = self._levels[number]
        evaluator.statistics.queue = bisect_right(self._sorted_parents, number) - number - 1
        return self._states[number]
