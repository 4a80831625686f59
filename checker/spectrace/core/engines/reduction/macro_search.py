"""The search of `--reduce` that postpones invisible steps and takes sends at once.

It is the ordinary breadth-first search with another successor function, the kernel in
native/kernels/search/macro.py. So symmetry, threads and the search from disk work unchanged, but a
level is one macro step deep. internals/reduction.md has the idea.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from dataclasses import replace
from functools import cached_property, partial

import numpy as np

from spectrace.core.base.exits import StopCause
from spectrace.core.engines.native.codegen.compile import compile_program, generate_ir
from spectrace.core.engines.native.jit.background import BackgroundOptimiser
from spectrace.core.engines.native.jit.compiled import MachineCode
from spectrace.core.engines.native.kernels.event_fields import EVENT_WORDS
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import macro_fields as f
from spectrace.core.engines.native.programs import strip_program
from spectrace.core.engines.native.searching.calls import Expander
from spectrace.core.engines.native.searching.memory import address_of
from spectrace.core.engines.native.searching.plan import CanonicalPlan
from spectrace.core.engines.native.searching.running import Upgrade
from spectrace.core.engines.native.searching.search import SearchEvent, memory_budget
from spectrace.core.engines.native.searching.worker import Kernel, Rows, Worker
from spectrace.core.engines.native.traces import pack_row, unpack_row
from spectrace.core.engines.reduction.independence import Independence
from spectrace.core.engines.reduction.macro_programs import derive_programs
from spectrace.core.engines.reduction.macro_tables import MacroTables, allocate_workspace
from spectrace.core.engines.reduction.macro_traces import Move, SingleSteps
from spectrace.core.engines.reduction.single_search import ReducedExploration
from spectrace.core.engines.replay import (
    Disagreement,
    as_step,
    evaluate_property,
    find_errors,
    is_deadlock,
    next_states,
)
from spectrace.core.engines.results import Result, State, Trace, Verdict
from spectrace.core.spec.semantics.bounds import make_uncut_values
from spectrace.core.spec.semantics.interpreter import EvaluationError
from spectrace.core.spec.typed.ir import ErrorKind

CACHE_BYTES = 64 << 20  # for each thread, at most
CACHE_SHARE = 1 / 16  # of the memory, for all threads
# About what share of the time a piece of code takes, which decides when it is optimised.
TIME_SHARE = 0.3
CACHED_TIME_SHARE = 0.08  # for the local steps


class MacroExploration(ReducedExploration):
    """A search by macro steps, with the machine code and the tables of one by `single` steps.

    postpones: if false, it only saturates.
    """

    def __init__(self, single: ReducedExploration, rules: Independence, postpones: bool) -> None:
        super().__init__(
            single.instance, single.plain, single.symmetry, rules.deadlock, single.reduction
        )
        self.share_code(single)
        self.reports_no_deadlock = single.deadlock  # even if the search need not look for one
        self.rules = rules
        self.postpones = postpones
        self.steps = SingleSteps(self.plain, rules, self.reduction)
        self.witness_traces: dict[str, Trace] = {}
        self._tables = MacroTables(rules, self.compiled.layout)
        self._code = {f.SINGLE_STEPS: self.compiled}
        for number, program, layout in derive_programs(rules, self.program, self.compiled.layout):
            self._code[number] = compile_program(program, False, layout=layout)
        self.compiled = self._copy_code_for_states()
        self._functions = np.zeros(f.CHECK_STEP + 1, np.int64)
        self._expand = get_kernels("search/macro").address("expand")

    def _copy_code_for_states(self) -> MachineCode:
        """The same code, but its optimised versions leave out the rarely used single steps."""
        code = self.compiled
        program = strip_program(self.program, code.layout, predicates=self.program.predicates)
        symmetry = self.symmetry
        return replace(
            code,
            addresses=dict(code.addresses),
            efforts=list(code.efforts),
            generate_ir=lambda: generate_ir(program, symmetry, layout=code.layout)[1],
            modules=(f"{code.modules[0]} without steps", *code.modules[1:]),
            lines=(code.lines[0] // 4, *code.lines[1:]),
            ir=[],
        )

    # the search

    def _make_kernel(self) -> Kernel:
        for number, code in self._code.items():
            self._functions[number] = code.addresses["expand"]
        kernel = super()._make_kernel()
        return replace(
            kernel,
            expand=self._expand,
            successors=0,
            faults=kernel.faults + 1 + len(self._tables.capacities),
            halts=tuple(
                halt for code in (self.compiled, *self._code.values()) for halt in code.halts
            ),
            prepare_memo=partial(_attach_workspace, self._fields),
        )

    @cached_property
    def _fields(self) -> dict[int, int]:
        assert self._reduction_tables
        memory = int(CACHE_SHARE * memory_budget(self.limits) / self._threads)
        return self._tables.fields | {
            f.FUNCTIONS: address_of(self._functions),
            f.FORGET: get_kernels("search/forget").address("forget"),
            f.TABLES: self._reduction_tables.address,
            f.POSTPONES: self.postpones,
            f.SATURATES: self.rules.has_unobserved_sends and not self.deadlock,
            f.STUCK_PROCESSES: int(self.deadlock),
            f.FIRST_SITE: len(self.compiled.sites),
            f.CACHE_BYTES: min(CACHE_BYTES, memory),
        }

    def _plan_upgrade(self) -> Upgrade:
        codes = self._code | {f.SINGLE_STEPS: self.compiled}
        shares = {}
        for number, code in codes.items():
            optimiser = self._cleanup.enter_context(
                closing(BackgroundOptimiser(code, self._threads))
            )
            shares[optimiser] = CACHED_TIME_SHARE if number == f.LOCAL_STEPS else TIME_SHARE

        def upgrade(spent: float, remaining: float) -> Kernel | None:
            remaining = 0.0 if self.is_trial else remaining
            changes = [x.poll(share * spent, share * remaining) for x, share in shares.items()]
            return self._make_kernel() if any(changes) else None

        return upgrade

    def make_expander(self, stuck_processes: int, unsaturated: bool = False) -> Expander:
        """Returns the successor function, with a cache of its own. See macro_fields.py."""
        expander = Expander(self._expand, self.compiled.layout.words, len(self.program.actions))
        changes = {f.STUCK_PROCESSES: stuck_processes * self.deadlock, f.UNSATURATED: unsaturated}
        _attach_workspace(self._fields | changes, expander)
        return expander

    @cached_property
    def forget(self) -> Callable[[Rows], Rows]:
        """Maps a row to its representative, and keeps its identities."""
        return CanonicalPlan(self.compiled.layout.words, (), 0, 0, forget=self._fields[f.TABLES])

    def pack(self, state: State) -> Rows:
        return pack_row(self.compiled.layout, make_uncut_values(self.instance) | state)

    def unpack(self, row: Rows) -> State:
        state = make_uncut_values(self.plain) | unpack_row(self.compiled.layout, row)
        return {name: state[name] for name in self.plain.vars}

    # failures and traces

    def _report_events(self, result: Result, events: Sequence[SearchEvent]) -> Result:
        first = len(self.compiled.sites)
        failures = [e.which - first for e in events if e.kind == "fault" and e.which >= first]
        if 0 in failures:  # TOO_LARGE
            return result.with_(verdict=Verdict.UNKNOWN, stopped_by=StopCause.SIZE, witnesses={})
        if failures:
            full = [self._tables.capacities[failure - 1] for failure in failures]
            return result.with_(
                verdict=Verdict.SPEC_FAULT,
                error_kind=ErrorKind.OVERFLOW,
                growing={capacity.name: capacity + 1 for capacity in full},
            )
        return super()._report_events(result, events)

    def trace(self, state_id: int) -> Trace:
        """A trace to a state with the failures of a stored one."""
        return self._trace(state_id, self._list_failures)

    def _list_failures(self, state: State) -> list[object]:
        """All that the search could report about a state."""
        plain = self.plain
        claims = (prop for prop in plain.properties if prop.kind in ("invariant", "lemma"))
        violated = [prop for prop in claims if evaluate_property(plain, prop, state) is False]
        if any(prop.kind == "invariant" for prop in violated):  # it hides the other failures
            return [prop.name for prop in violated]
        failures: list[object] = [*find_errors(plain, state)]
        for prop in dict.fromkeys([*plain.properties, *(prop for prop, _ in plain.asked())]):
            failures += find_errors(plain, state, prop)
            if prop.kind in ("invariant", "lemma", "step"):
                targets = next_states(plain, state) if prop.kind == "step" else [state]
                if any(evaluate_property(plain, prop, state, x) is False for x in targets):
                    failures.append(prop.name)
        with suppress(EvaluationError):
            if self.deadlock and is_deadlock(plain, state):
                failures.append(Verdict.DEADLOCK)
        return failures

    def witness(self, name: str) -> Trace:
        if name not in self.witness_traces:
            prop = next(prop for prop in self.plain.properties if prop.name == name)
            self.witness_traces[name] = self._trace(
                self._witness_ids[name], lambda state: [evaluate_property(self.plain, prop, state)]
            )
        return self.witness_traces[name]

    def _trace(self, state_id: int, observe: Callable[[State], list[object]]) -> Trace:
        """A trace to a state in which `observe` gives at least what it gives in a stored one."""
        assert self.search
        path = self.search.path(state_id)
        start = self._replay([path[0].tobytes()]).initial
        first = self.pack(start)
        moves = self.steps.replay(start, self._split_path(self.forget(first), path[1:]))
        if moves is None:
            raise Disagreement("the steps of the reduced search cannot be taken one by one")
        wanted = set(observe(moves[-1].target if moves else start))
        moves = self.steps.prune(start, moves, lambda state: wanted.issubset(observe(state)))
        return Trace(start, tuple(as_step(move.action, move.outcome) for move in moves))

    def _split_path(self, row: Rows, path: Rows) -> list[Move]:
        """The single steps along canonical rows, with the identities of the row before them."""
        assert self.search
        # Which process is the first depends on the identities.
        expand = self.make_expander(len(self.rules.processes))
        expand_unsaturated = self.make_expander(len(self.rules.processes), unsaturated=True)
        moves = []
        for wanted in path:
            targets = expand(row)
            matches = np.flatnonzero((self.search.canonical(targets) == wanted).all(axis=1))
            if not len(matches):
                raise Disagreement("a step of the reduced search cannot be repeated")
            rows = row, expand_unsaturated(row)[matches[0]], targets[matches[0]]
            moves += self.steps.split(*map(self.unpack, rows))
            row = self.forget(targets[matches[0]])
        return moves


def _attach_workspace(fields: dict[int, int], caller: Worker | Expander) -> None:
    caller.workspace = allocate_workspace(fields)
    caller.event[EVENT_WORDS] = caller.workspace.address
