"""Notes what a walk has drawn from huge choices, so that the reference interpreter can replay it.

A replay normally looks for the next state among all successors. An action `Pick(h: map 1..24 ->
1..4)` has 2^48 of them. So while a walk is repeated, its machine code reports each draw that has
led to a successor or a failure (codegen/drawing.py), and the interpreter tries only these.
"""

from __future__ import annotations

import ctypes
import threading
import weakref
from collections.abc import Iterator
from contextlib import contextmanager

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.engines.native.codegen.drawing import GIVEN_UP, HOOK, find_huge_choices
from spectrace.core.engines.native.jit.compiled import MachineCode
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.native.traces import pack_row
from spectrace.core.engines.replay import as_step
from spectrace.core.engines.results import Step, Trace
from spectrace.core.spec.lower.packing import unrank
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.semantics.interpreter import Env, State, replay
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.types import card

MAX_SHORTCUTS = 100_000  # the steps that `skip_detours` tries

_lock = threading.Lock()
# By thread, the bytes of a state vector, and where to note its draws. Other threads may run the
# same code.
_recordings: dict[int, tuple[int, dict[bytes, list[list[int]]]]] = {}


def _note_draw(row: int, ranks: list[int], count: int) -> None:
    if recording := _recordings.get(threading.get_ident()):
        size, draws = recording
        draws.setdefault(ctypes.string_at(row, size), []).append(ranks[:count])


Hook = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.POINTER(ctypes.c_uint64), ctypes.c_int64)
NOTE_DRAW = Hook(_note_draw)


class DrawnChoices:
    """The draws of the walks through one program."""

    def __init__(self, program: Program, code: MachineCode) -> None:
        self.instance = program.instance
        self.code = code
        pairs = zip(self.instance.actions, program.actions, strict=True)
        self.choices = {id(action): find_huge_choices(lowered.body) for action, lowered in pairs}
        self.are_huge = any(self.choices.values())
        # For the id of a walk's state vectors and for each of them, the ranks of the values of
        # each draw.
        self._walks: dict[int, dict[bytes, list[list[int]]]] = {}

    def count_given_up(self) -> int:
        """How often an action of this code has stopped looking for a value that enables it."""
        return sum(ctypes.c_uint64.from_address(x + 8 * GIVEN_UP).value for x in self.code.halts)

    @contextmanager
    def recording(self, rows: Rows) -> Iterator[None]:
        """Notes the draws of the walk that this thread repeats, and writes to `rows`."""
        if not self.are_huge:
            yield
            return
        draws = self._walks[id(rows)] = {}
        weakref.finalize(rows, self._walks.pop, id(rows))
        hooks = [ctypes.c_void_p.from_address(halt + 8 * HOOK) for halt in self.code.halts]
        with _lock:
            _recordings[threading.get_ident()] = rows[0].nbytes, draws
            try:
                for hook in hooks:
                    hook.value = ctypes.cast(NOTE_DRAW, ctypes.c_void_p).value
                yield
            finally:
                _recordings.clear()
                for hook in hooks:
                    hook.value = None

    def restrict(self, rows: Rows) -> Instance:
        """Returns the instance in which huge choices have only the values that a walk has drawn."""
        if not self.are_huge:
            return self.instance
        draws = self._walks[id(rows)]

        def list_draws(action: Transition, state: State) -> Iterator[Env]:
            if not (choices := self.choices.get(id(action))):
                yield {}
                return
            # A draw does not name its action, but it does no harm to try it for another one.
            for ranks in draws.get(pack_row(self.code.layout, state).tobytes(), [[]]):
                padded = ranks + [0] * len(choices)
                pairs = [(s, padded[choices.index(s)] % card(s.type)) for s in choices]
                yield {s.name: unrank(s.type, n) for s, n in pairs}
                if len({s.name for s in choices}) < len(choices):  # a cut step has a second copy
                    yield {s.name: unrank(s.type, n) for s, n in reversed(pairs)}

        return replace(self.instance, draws=list_draws)


def skip_detours(instance: Instance, trace: Trace) -> Trace:
    """Takes, from each state, the last step of the trace that leads to the same target."""
    steps: list[Step] = []
    states = trace.states
    at = 0
    while at < len(trace):
        for last in reversed(range(at, min(len(trace), at + 1 + MAX_SHORTCUTS // len(trace)))):
            if step := _repeat_step(instance, states[at], trace.steps[last]):
                steps.append(step)
                break
        at = last + 1
    return Trace(trace.initial, tuple(steps))


def _repeat_step(instance: Instance, state: State, step: Step) -> Step | None:
    for action in instance.actions:
        if (action.name, action.process) == (step.action, step.process):
            for outcome in replay(instance, action, state, step.binders, step.received):
                if outcome.state == step.state:
                    return as_step(action, outcome)
    return None
