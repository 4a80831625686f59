"""The goals of a recovery (goals.py) in the states that `drive --code-leads` observes.

Such a state has the variables of all nodes, but only those that the driver shows. A method that
needs another one raises KeyError with its name.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property

from spectrace.core.interface.spec import Instance, State, Value, ir, statements, used_sizes
from spectrace_impl.records.clients import DecidedEntries, Entries
from spectrace_impl.records.liveness import Obligations
from spectrace_impl.runtime import goals
from spectrace_impl.runtime.judging import LivenessJudge
from spectrace_impl.runtime.run_file import RunFile
from spectrace_impl.settings import read_run_file


class ObservedGoals:
    """nodes: the process and the identity of each, by name. Raises UsageError and NotLocal."""

    compute_patience = staticmethod(goals.compute_patience)
    list_lagging = staticmethod(goals.list_lagging)
    is_answered = staticmethod(goals.is_answered)
    make_judge = LivenessJudge

    def __init__(self, instance: Instance, nodes: Mapping[str, tuple[str, Value]]) -> None:
        self.instance = instance
        self.nodes = nodes
        file = RunFile(instance.model, read_run_file(instance.model), is_strict=True)
        self.protocol = protocol = file.read_clients(file.read(), instance)
        self.stall = goals.describe_stall(protocol.may_block)
        timers = file.settings.table("timers", None).data
        never = {name for name, timer in timers.items() if timer == "never"}
        self.faults = never | self._list_switched(False) | {protocol.fails}
        """The actions that a healthy cluster does not take under the settings."""
        self.lacks_actions = bool(self._list_switched(True))
        """Does the instance switch off an action of the settings, such as a retransmission?"""

    def _list_switched(self, is_on: bool) -> set[str]:
        """The actions that the settings' sizes switch on or off, compared with the instance."""
        model = self.instance.model
        sizes = self.protocol.sizes.items()
        switches = {n for n, x in sizes if bool(x) == is_on != bool(self.instance.sizes.get(n))}
        return {
            action.name
            for action in model.actions
            for s in action.body
            if isinstance(s, ir.Require) and not action.receive
            if switches & used_sizes((s.cond,), dict(model.defs))
        }

    def _read_own(self, name: str, state: State) -> State:
        process, me = self.nodes[name]
        own = self._variables[process]
        return {x: state[x][me] if own[x] else state[x] for x in own.keys() & state.keys()}

    @cached_property
    def _variables(self) -> dict[str, dict[str, bool]]:
        """For each kind of process: its variables, and whether each has an entry per process."""
        shown = [x for x in self.instance.vars.values() if not x.hidden]
        kinds = {process for process, _ in self.nodes.values()}
        return {kind: {x.name: x.keyed for x in shown if x.process == kind} for kind in kinds}

    def _list_takers(self, action: str) -> list[str]:
        processes = {x.process for x in self.instance.actions if x.name == action}
        return [name for name, (process, _) in self.nodes.items() if process in processes]

    def make_obligations(self, declared: Sequence[str]) -> Obligations:
        return Obligations(self.instance, declared, has_log=False)

    def _find_leaders(self, state: State) -> dict[str, str]:
        protocol = self.protocol
        leads = protocol.leads or (protocol.service and protocol.service.ready)
        leaders = {}
        for name, (process, me) in self.nodes.items():
            with suppress(KeyError):  # another kind of process, or a variable that is not shown
                if leads and leads(self._read_own(name, state), me):
                    leaders[name] = process
        return leaders

    def needs_failover(self, state: State, reacting: Collection[str]) -> bool:
        takers = [
            name for action in self.protocol.replaces_leader for name in self._list_takers(action)
        ]
        silent = {name: self.nodes[name][0] for name in takers if name not in reacting}
        return goals.needs_failover(self._find_leaders(state), silent)

    def list_following(self, before: State, state: State, known: list[object]) -> list[str]:
        """The nodes that differ only in their log from a backup that this leader has served.

        If such a node ignores the leader, it lacks a repair, and no election.
        known: the *views* of those backups, to which this adds the ones served since `before`.
        """
        entries = self.protocol.service and self.protocol.service.committed
        if not isinstance(entries, Entries) or any(
            x.keys() - state for x in self._variables.values()
        ):
            return []
        leaders = self._find_leaders(state)
        old, new = self.count_executed(before), self.count_executed(state)
        blank = dict.fromkeys(filter(None, (entries.log, entries.until)))
        own = {name: self._read_own(name, state) | blank for name in self.nodes}
        views = {x: (own[x], [(y, own[y]) for y in leaders]) for x in new if x not in leaders}
        known += [view for x, view in views.items() if new[x] > old[x] and view not in known]
        return [name for name, view in views.items() if view in known]

    # ── the store ──

    def count_executed(self, state: State) -> dict[str, int]:
        service = self.protocol.service
        assert service and isinstance(service.committed, Entries | DecidedEntries)
        replicas = [name for name, (process, _) in self.nodes.items() if process == service.replica]
        replicas = replicas or self._list_takers(service.action)
        return {name: service.committed.count(self._read_own(name, state)) for name in replicas}

    def has_fixed_primary(self, active: Sequence[str], initial: State) -> bool:
        service = self.protocol.service
        assert service
        return not service.replica and goals.has_fixed_primary(
            active, lambda name: service.ready(self._read_own(name, initial), self.nodes[name][1])
        )

    def has_used_all_commands(self, state: State) -> bool:
        """Has a replica executed each command exactly once? Then it may ignore all further ones."""
        service = self.protocol.service
        assert service
        for name in self.count_executed(state):
            with suppress(KeyError):
                entries = service.committed(self._read_own(name, state), 0)
                commands = [x for x in entries if x is not None]
                if len(commands) == len(set(commands)) == self.instance.sizes[service.sort]:
                    return True
        return False

    # ── requests and operations ──

    def waits_for_clients(self, process: str, action: str) -> bool:
        steps = (x for x in self.instance.actions if (x.process, x.name) == (process, action))
        guards = (s for x in steps for s in statements(x.body) if isinstance(s, ir.Require))
        return any(
            goals.waits_for_clients(x, process, self.instance, self.protocol) for x in guards
        )

    def list_begun(self, node: str, step: str) -> Iterator[tuple[str, str]]:
        """The operations that a step begins, each after its node.

        If every step of the spec begins one, so do the code's own messages and timers.
        """
        process, _ = self.nodes[node]
        steps = {x.name for x in self.instance.model.actions if x.process == process}
        for name, operation in self.protocol.operations.items():
            begins = step in operation.begins or steps.issubset(operation.begins)
            if begins and process == operation.process:
                yield node, name

    def list_unfinished(
        self, begun: Collection[tuple[str, str]], state: State
    ) -> list[tuple[str, str]]:
        operations = self.protocol.operations
        return [(n, x) for n, x in begun if operations[x].result(self._read_own(n, state)) is None]
