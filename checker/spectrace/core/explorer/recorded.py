"""Steps through the states of an ITF file, where no spec can follow them.

That is so for the explanation of a cluster's record, whose steps are too many to list, of a log
with messages from outside, or of a history. The only enabled step is the next one of the file.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.results import State, Step, Trace
from spectrace.core.explorer.session import INITIALLY, EnabledStep, Explorer, PropertyValue
from spectrace.core.report.diagrams.diagram import Diagram, diagram_from_itf, list_stored_failures
from spectrace.core.report.explanations.reasons import BlockedAction
from spectrace.core.report.trace import read_frames
from spectrace.core.report.trace.states import cut_trace


class RecordedExplorer(Explorer):
    """A state maps locations, such as `log[N1].term`, to texts. `why`: why no spec is run."""

    def __init__(self, document: dict[str, Any], file: str, step: int | None, why: str) -> None:
        self._document = document
        self._frames = read_frames(document)
        if not self._frames:
            raise UsageError(f"{file} has no states")
        self._why = why
        self._files = {}
        self.title = file
        self.names = "trace", ""
        self._start([self._frames[0].values], INITIALLY)
        for _ in self._frames[1:][:step]:
            self.take(0)

    def _list_enabled(self) -> tuple[list[EnabledStep], bool]:
        if self._is_at_end:
            return [], True
        frame = self._frames[len(self) + 1]
        step = Step(frame.label, "action", None, (), None, (), frame.values)
        return [EnabledStep(**vars(frame.describe(self._frames[len(self)])), step=step)], True

    @property
    def state(self) -> State:
        return dict(self._states[-1])

    @property
    def trace(self) -> Trace:
        return self._trace

    @property
    def labels(self) -> list[str]:
        return [step.action for step in self._steps]

    @property
    def blocked(self) -> list[BlockedAction]:
        return [BlockedAction([], "other steps, and properties", self._why)]

    @property
    def properties(self) -> list[PropertyValue]:
        """The failures that the file records up to here."""
        why = list_stored_failures(self._encode_trace())
        return [PropertyValue("check", "as the file says", False, tuple(why))] if why else []

    @property
    def _is_at_end(self) -> bool:
        return len(self) + 1 == len(self._frames)

    def _list_failures(self) -> list[PropertyValue]:
        return self.properties

    def _list_undecided(self, failed: Collection[str]) -> list[str]:
        return ["all properties"]

    @property
    def presenter(self) -> Any:  # type: ignore[override]
        raise UsageError(f"only the steps of {self.title} can be taken", self._why)

    def sizes_text(self) -> str:
        return "the file's own states"

    def diagram(self, **fields: Any) -> Diagram:
        return replace(diagram_from_itf(self._encode_trace(), self.title), **fields)

    def network(self) -> list[tuple[str, str]]:
        return []

    def _format_state(self) -> list[tuple[str, str]]:
        return list(self.state.items())

    def _encode_state(self) -> dict[str, Any]:
        return self.state

    def _encode_trace(self) -> dict[str, Any]:
        return cut_trace(self._document, len(self))
