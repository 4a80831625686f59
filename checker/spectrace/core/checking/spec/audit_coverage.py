"""Audits a search by macro steps: each state of the plain model must be covered by a stored one.

A stored state *covers* a state s if invisible steps lead from it to s, or on a set network to s
with more messages (internals/reduction.md). For example, a candidate that has counted no vote
covers the same candidate with one vote.

The reference interpreter explores the plain model as in any audit. After each step it looks for a
cover, among the last one and its successors by the machine code. It decides by itself whether a
candidate is one. All states are compared as their representatives.
"""

from __future__ import annotations

from collections.abc import Hashable
from typing import TYPE_CHECKING, assert_never

from spectrace.core.base.meter import Meter
from spectrace.core.checking.auditing.interface import AuditedModel, Engine, Refuted
from spectrace.core.checking.auditing.reference import ReferenceSearch
from spectrace.core.checking.auditing.search import UNITS_PER_ROW, UNITS_PER_STATE, SearchAudit
from spectrace.core.engines.native.kernels.event_fields import ERROR_SITE, VIOLATED
from spectrace.core.engines.native.searching.worker import Rows
from spectrace.core.engines.reduction.independence import Process
from spectrace.core.engines.reduction.macro_search import MacroExploration
from spectrace.core.engines.results import Result, State
from spectrace.core.models.search import Path
from spectrace.core.spec.typed.model import NetworkKind

if TYPE_CHECKING:
    from spectrace.core.engines.native.run import Exploration


class CoverageAudit(SearchAudit):
    """An audit in which the row of a state is that of its cover."""

    def __init__(
        self,
        model: AuditedModel,
        engine: Engine,
        result: Result,
        meter: Meter,
        exploration: Exploration,
    ) -> None:
        super().__init__(model, engine, result, meter)
        assert isinstance(exploration, MacroExploration)
        self._exploration = exploration
        self._steps = exploration.steps
        self._rules = rules = exploration.rules
        # The successors that only approach a deadlock depend on the identities, and cover no more.
        self._expand = exploration.make_expander(stuck_processes=0)
        self._covers: dict[Hashable, Rows] = {}  # with the identities of the covered state
        self._states: dict[bytes, State] = {}
        self._closures: dict[tuple[bytes, Process], list[State]] = {}
        own = {var for variables in self._steps.variables.values() for var in variables}
        merged = exploration.reduction.find_merged_variables()
        changing = rules.networks | merged | (own - rules.visible.keys())
        # These are equal in a state and its cover.
        self._fixed = [var for var in exploration.plain.vars if var not in changing]
        if rules.instance.network == "set":
            kept = rules.observed.keys() - exploration.reduction.kinds
            self._fixed += [rules.instance.messages[name].var for name in kept]

    def list_successors(self, path: Path) -> list[Path]:
        # A stored state may lack the useless messages whose receipt keeps it from being a deadlock.
        is_real = path.from_start or self._exploration.deadlock
        self.model = self.model._replace(deadlock=is_real and self._exploration.reports_no_deadlock)
        successors = ReferenceSearch.list_successors(self, path)
        for step in successors:
            self._record(step)
        return successors

    def _check_representatives(self, until: float) -> None:
        for row, path in reversed(self._recorded.values()):
            cover = Path(self._exploration.unpack(self._covers[self.key(path)]))
            if not self.engine.is_equivalent(cover, self._decode(row)):
                raise Refuted("the search has stored a different state in place of this one", path)
            if self.meter.spent >= until:
                return

    def _expand_natively(self, row: Rows) -> Rows | None:
        rows = self._list_macro_steps(row)
        event = self._expand.event
        return None if event[ERROR_SITE] or event[VIOLATED] else self.store.canonical(rows)

    def _list_macro_steps(self, row: Rows) -> Rows:
        rows = self._expand(row).copy()
        self.store.check_halt(True)
        self.meter.spend(UNITS_PER_ROW * (3 + len(rows)))
        return rows

    def _record(self, path: Path) -> Rows:
        key = self.key(path)
        if key not in self._recorded:
            self._charge(path)
            self._covers[key] = self._find_cover(path)
            row = self.store.canonical(self._covers[key])
            self.store.check_halt(True)
            self._recorded[key] = row, path
            self._reached.setdefault(row.tobytes(), (row, path))
        return self._recorded[key][0]

    def _find_cover(self, path: Path) -> Rows:
        forget = self._exploration.forget
        if path.previous is None:
            return forget(self._exploration.pack(path.state))
        state = self._steps.reduce(path.state)
        queue = [self._covers[self.key(path.previous)]]
        seen = {queue[0].tobytes()}
        for row in queue:
            is_alike = self._look_alike(row, state)
            if is_alike and self._is_cover(row, state):
                return row
            if is_alike or self._look_alike(row, path.previous.state):
                successors = {x.tobytes(): x for x in map(forget, self._list_macro_steps(row))}
                queue += [x for key, x in successors.items() if key not in seen]
                seen.update(successors)
        raise Refuted("a state is reachable that no stored state covers", path)

    def _unpack(self, row: Rows) -> State:
        if row.tobytes() not in self._states:
            self.meter.spend(3 * UNITS_PER_STATE)
            self._states[row.tobytes()] = self._steps.reduce(self._exploration.unpack(row))
        return self._states[row.tobytes()]

    def _look_alike(self, row: Rows, state: State) -> bool:
        stored = self._unpack(row)
        return all(stored[var] == state[var] for var in self._fixed)

    def _is_cover(self, row: Rows, state: State) -> bool:
        """Invisible steps of different processes commute, so each is tried by itself."""
        get_local = self._steps.get_local
        stored = self._unpack(row)
        wanted = self._list_messages(state)
        left = self._list_messages(stored)
        if not wanted <= left:
            return False
        is_set = self._rules.instance.network == "set"
        for process in self._rules.processes:
            local = get_local(state, process)
            if get_local(stored, process) == local and (is_set or left == wanted):
                continue
            ends = (x for x in self._find_closure(row, process) if get_local(x, process) == local)
            networks = list(filter(wanted.issubset, map(self._list_messages, ends)))
            if not networks:
                return False
            left &= min(networks, key=len)
        return is_set or left == wanted

    def _find_closure(self, row: Rows, process: Process) -> list[State]:
        """The states that invisible steps of one process reach."""
        key = row.tobytes(), process
        if key not in self._closures:
            runs = self._steps.list_runs(self._unpack(row), process)
            ends = (run[-1].target for run, is_visible in runs if not is_visible)
            self._closures[key] = [self._unpack(row), *map(self._steps.reduce, ends)]
        self.meter.spend(len(self._closures[key]))
        return self._closures[key]

    def _list_messages(self, state: State) -> set[Hashable]:
        """The network as a set, from which each receipt removes one element."""
        self.meter.spend(UNITS_PER_ROW)
        contents = [state[var] for var in self._rules.networks]
        match self._rules.instance.network:
            case NetworkKind.SET:
                return set().union(*contents)
            case NetworkKind.BAG:
                return {(copy, m) for bag in contents for m in bag for copy in range(bag[m])}
            case NetworkKind.FIFO | NetworkKind.TCP:
                queues = (queue for x in contents for row in x.values() for queue in row.values())
                return {pair for queue in queues for pair in enumerate(reversed(queue))}
        assert_never(self._rules.instance.network)
