"""Lets the reference interpreter replay the steps of a record, as it does those of any log.

The `Follower` keeps messages outside its states. They are put back here, so that the interpreter
can evaluate `sent` in a property.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from itertools import islice

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Step
from spectrace.core.interface.runtime import Budget, replace
from spectrace.core.interface.spec import MESSAGE_FAULTS, Bag, NetworkKind, State, Value
from spectrace.logs.compiled.steps import CompiledMachine
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.reference import SpecReference
from spectrace.logs.validation.audit import SHORT_LOG, Audit, LogAudit
from spectrace_impl.records.connections import renumber
from spectrace_impl.records.follower import Follower, MessageLog, TakenStep
from spectrace_impl.records.lines import read_record

STEPS_PER_LINE = 3  # a line takes as long as this many steps of a simple log


class RecordReference(SpecReference):
    def allows(self, before: State, step: Step, after: State, given: Mapping[str, Value]) -> bool:
        # These faults are no actions of the instance that nodes run.
        is_fault = step.action.kind in (*MESSAGE_FAULTS, "disconnect", "stop")
        instance = self.machine.instance
        if instance.model.manages_connections:  # a restart has its numbers from the follower
            is_fault |= step.action.kind == "crash"
        elif instance.network == NetworkKind.TCP:  # the follower has numbered the messages
            step = replace(step, sent=tuple(renumber(message, 0) for message in step.sent))
        return is_fault or super().allows(before, step, after, given)


class AuditedMachine(CompiledMachine):
    networks = (*CompiledMachine.networks, NetworkKind.TCP)  # the follower has the connections


class RecordAudit:
    """The audit of one record. Its methods raise AuditError."""

    def __init__(self, follower: Follower, budget: Budget, logs: list[Log]) -> None:
        self._follower = follower
        self._machine = AuditedMachine(follower.instance, network_outside=True)
        reference = RecordReference(self._machine, self._list_unchecked)
        reference.has_own_values = True
        self._audit = Audit(reference, budget)
        if sum(map(_count_first_lines, logs)) > SHORT_LOG:
            self._audit.favour_steps()
        self._last: TakenStep | None = None
        self._is_at_end = False

    def _list_unchecked(self) -> set[str]:
        follower = self._follower
        names = {prop.name for prop in self._machine.properties}
        if len(follower.started) < follower.processes:
            return names
        # After a gap in an old record, the follower is a new one with fewer properties.
        names -= {prop.name for prop in follower.instance.properties}
        return names.union(follower.unchecked(), () if self._is_at_end else follower.sampled)

    def observe(self, follower: Follower) -> None:
        """Audits the step that the last line has taken, if any."""
        self._follower = follower
        self._audit.earn(STEPS_PER_LINE)
        if not follower.recent or follower.recent[-1] is self._last:
            return
        taken = self._last = follower.recent[-1]
        if self._audit.units <= 0:
            self._audit.steps += 1
            return
        step = taken.convert(self._with_messages(taken.after, follower.log))
        self._audit.add_step(self._with_messages(taken.before, follower.previous_log), step, {})

    def summarise(self) -> LogAudit:
        self._is_at_end = True
        return self._audit.summarise(self._with_messages(self._follower.state, self._follower.log))

    def _with_messages(self, state: State, log: MessageLog) -> State:
        instance = self._machine.instance
        by_variable: dict[str, dict[Value, int]] = {}
        for message, count in log.all.items():
            if message.name not in self._follower.networks:  # those are in the state
                by_variable.setdefault(instance.messages[message.name].var, {})[message] = count
        if not instance.has_channels:
            make = frozenset if instance.network == "set" else Bag
            return state | {name: make(counts) for name, counts in by_variable.items()}
        for counts in by_variable.values():
            for message in counts:  # `sent` depends neither on their order nor on copies
                state = self._machine.add_message(state, message)
        return state


def _count_first_lines(log: Log) -> int:
    with suppress(UsageError):  # the validation reports it, unless it rejects an earlier line
        return sum(1 for _ in islice(read_record(log), SHORT_LOG + 1))
    return 0
