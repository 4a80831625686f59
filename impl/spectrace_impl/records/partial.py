"""Supports the validation of a record (the log of `spectrace run`) that begins in mid-run.

That happens if earlier files were rotated away, or recording began late. Each node then begins
with a `resume` line with its state, and its later steps are checked as usual.

What depends on the missing part is not checked: ghost variables, and the properties that use ghosts
or ask which messages were sent. A message from the missing part is taken as its receiver reports
it, and over a reliable network only once. Its id, NODE.START.NUMBER, shows that it belongs to that
part: the `resume` line of its sender gives the (START, NUMBER) of the last such message.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace

from spectrace.core.interface.spec import Instance, ir, reads
from spectrace.logs.compiled.clauses import reads_messages
from spectrace_impl.local_instance import IN_FLIGHT


def without_history(instance: Instance) -> tuple[Instance, list[str]]:
    """Removes ghost assignments, and the properties that depend on the missing part.

    Returns the new instance and the names of these properties.
    """
    unknown = {v.name for v in instance.vars.values() if v.ghost or v.hidden == "network"}
    actions = tuple(replace(a, body=tuple(_without(a.body, unknown))) for a in instance.actions)
    variables = {v.name: v for v in instance.vars.values() if v.name != IN_FLIGHT}
    return _without_properties(replace(instance, actions=actions, vars=variables), unknown)


def without_network(instance: Instance) -> tuple[Instance, list[str]]:
    """Likewise for the properties that ask which messages are in flight."""
    unknown = {v.name for v in instance.vars.values() if v.hidden == "network"}
    return _without_properties(instance, unknown)


def _without_properties(instance: Instance, unknown: set[str]) -> tuple[Instance, list[str]]:
    checkable = tuple(
        p
        for p in instance.properties
        if unknown.isdisjoint(reads(p.expr)) and not reads_messages(p.expr)
    )
    return (
        replace(instance, properties=checkable),
        [p.name for p in instance.properties if p not in checkable],
    )


def _without(body: Iterable[ir.Stmt], unknown: set[str]) -> Iterator[ir.Stmt]:
    """Drops assignments to `unknown` variables, `let`s that read them, and emptied blocks."""
    for s in body:
        match s:
            case ir.Assign(var=name) if name in unknown:
                continue
            case ir.LetStmt(value=e) if not unknown.isdisjoint(reads(e)):
                continue
            case ir.IfStmt():
                then = tuple(_without(s.then, unknown))
                orelse = tuple(_without(s.orelse, unknown))
                if then or orelse:
                    yield replace(s, then=then, orelse=orelse)
            case ir.For():
                if inner := tuple(_without(s.body, unknown)):
                    yield replace(s, body=inner)
            case _:
                yield s


@dataclass
class EarlierMessages:
    """Messages that were sent before their sender's record begins."""

    # Node → start and number of its last message before its record
    begins: dict[str, tuple[int, int]] = field(default_factory=dict)
    # Node whose record has not begun yet → start and number of the latest message that was received
    # from it
    latest: dict[str, tuple[int, int]] = field(default_factory=dict)
    received: set[str] = field(default_factory=set)
    # ids that may have been received before their receiver's record begins
    handled: set[str] = field(default_factory=set)

    def copy(self) -> EarlierMessages:
        return EarlierMessages(
            dict(self.begins), dict(self.latest), set(self.received), set(self.handled)
        )

    def take(self, message_id: str, source: str, once: bool) -> bool:
        """Notes that a message was received.

        False if it cannot have been sent before its sender's record begins, or if it was received
        before and may be received only `once`.
        """
        node, _, rest = message_id.rpartition(".")
        node, _, start = node.rpartition(".")
        if (
            node != source
            or not (start.isdecimal() and rest.isdecimal())
            or len(message_id) > 200
            or (once and message_id in self.received)
        ):
            return False
        number = int(start), int(rest)
        if source in self.begins:
            if number > self.begins[source]:
                return False
        else:
            self.latest[source] = max(number, self.latest.get(source, number))
        if once:
            self.received.add(message_id)
        return True

    def begin(self, node: str, last: tuple[int, int]) -> bool:
        """Notes that a node's record begins after its message `last`.

        False if a later message of it was received already.
        """
        self.begins[node] = last
        return self.latest.pop(node, last) <= last
