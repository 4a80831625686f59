"""Finds which messages of a `.spec` instance can arrive where, whatever its handlers say.

The spec has a step only for a message that a handler accepts. But a real network also delivers a
`Commit` too early, or a `Vote` of an old term, and `drive` tests what the code does then
(../refusals.py). This module makes *labels*, descriptions of steps, for such receipts, since the
spec's own table of steps has none. A *signature* stands for all handlers that one kind of process
has for one message, and a *key* is a state in compact form.

The body of a handler begins with *implicit guards*, which have no place in the source and say that
its process is running. A message can arrive if these hold, whatever the handler's own guards say. A
message is left out if one of its handlers has no `require` or `choose`, and so takes every copy.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Hashable, Iterator
from itertools import takewhile

from spectrace.core.interface.machine import Key
from spectrace.core.interface.spec import (
    Env,
    EvaluationError,
    EvaluationScope,
    Explainer,
    Rec,
    Transition,
    evaluate,
    ir,
    list_first_messages,
    obstacle,
    reads,
    run,
    statements,
    types,
)
from spectrace.drivers.models.machine import Label, Signature
from spectrace.drivers.models.spec import DrivenSpec


class Receivers:
    """The handlers that may refuse a message. excluded: those that are of no interest."""

    def __init__(self, spec: DrivenSpec, excluded: Collection[Signature] = ()) -> None:
        self.spec = spec
        self.instance = instance = spec.instance
        self.handlers: dict[Signature, list[Transition]] = {}
        """The handlers of each signature, if all of them may refuse a message."""
        for action, signature in zip(instance.actions, spec.signatures, strict=True):
            if action.receive and not (signature in excluded or signature.is_switched_off):
                self.handlers.setdefault(signature, []).append(action)
        self.handlers = {s: own for s, own in self.handlers.items() if all(map(_is_guarded, own))}
        self.discards = any(a.receive and a.receive.discard for a in instance.actions)
        """Does some handler have a `discard`, which removes useless messages from the network?"""
        # The variables that hold the messages of these handlers while they are in transit.
        self._networks = {instance.messages[s.name].var for s in self.handlers}
        # For `_holds`: its results, and by the id of each guard the variables that it reads.
        self._results: dict[Hashable, bool] = {}
        self._reads: dict[int, list[str]] = {}

    def count_arriving(self, key: Key) -> Counter[Rec]:
        """Counts the copies of each message that can arrive next; of a fifo channel, only the
        first.

        `table.readers[name]` reads the value of one variable from a key.
        """
        copies = Counter[Rec]()
        for name in self._networks:
            content = self.spec.table.readers[name](key)
            # A fifo network is a map of maps of queues, with one queue for each pair of processes.
            if self.instance.network == "fifo":
                copies.update(q[0] for row in content.values() for q in row.values() if q)
            elif self.instance.network == "tcp":
                queues = (queue for row in content.values() for queue in row.values())
                copies.update(x for queue in queues for x in list_first_messages(queue))
            elif self.instance.network == "bag":
                copies.update({message: content[message] for message in content})
            else:
                copies.update(content)
        return copies

    def list_labels(self, message: Rec) -> Iterator[tuple[Label, str]]:
        """The receipt of a message by each of its receivers, with its text."""
        kind = self.instance.messages[message.name]
        for signature, (action, *_) in self.handlers.items():
            # `own` is the type of the process's identities, or None for a single process. The
            # values of a message are its fields, then its addressee if it has one (`to`), and last
            # its sender if it has one. A message with an addressee is received only by that
            # process.
            own = dict(action.params).get("self")
            for me in (types.values(own) if own else [None]) if signature.name == kind.name else ():
                if me is None or not kind.to or message.values[len(kind.payload.fields)] == me:
                    yield self.spec.make_receipt(action, signature, me, message)

    def can_arrive(self, label: Label, key: Key, is_gone: bool) -> bool:
        """Can a message reach the receiver of this label? The receiver must be running.

        is_gone: the message was sent, but is not in the spec's network. It can then arrive only if
        the handler's `discard` condition explains that.
        """
        action = self.handlers[label.signature][0]
        running = _list_implicit_guards(action)
        if not all(self._holds(guard, action, label, key) for guard in running):
            return False
        if not is_gone:
            return True
        # `discard P` has become the handler's first own guard, `require not P`.
        guards = (s for s in action.body[len(running) :] if isinstance(s, ir.Require))
        discard = next(guards, None) if action.receive and action.receive.discard else None
        return discard is not None and not self._holds(discard, action, label, key)

    def is_running(self, label: Label, key: Key) -> bool:
        """Is the process of a label neither stopped nor Byzantine?

        All its actions and handlers begin with the guards that say so, so the first one serves.
        """
        own = (a for a in self.instance.actions if a.process == label.signature.process)
        action = next((a for a in own if a.kind in ("action", "handler")), None)
        if action is None:
            return True
        return all(self._holds(x, action, label, key) for x in _list_implicit_guards(action))

    def _holds(self, guard: ir.Require, action: Transition, label: Label, key: Key) -> bool:
        """Evaluates a guard for a label, with a cache by the values of the variables it reads.

        An evaluation error counts as true. For `require not P`, that means that the message is not
        taken for discarded.
        """
        if id(guard) not in self._reads:
            self._reads[id(guard)] = sorted(reads(guard.cond))
        table = self.spec.table
        case = (id(guard), label, *(table.readers[name](key) for name in self._reads[id(guard)]))
        if case not in self._results:
            scope = EvaluationScope(self.instance, table.state(key))
            try:
                self._results[case] = bool(evaluate(guard.cond, bind_message(action, label), scope))
            except EvaluationError:
                self._results[case] = True
        return self._results[case]

    def read_variables(self, label: Label, key: Key) -> Hashable:
        """Returns the values of the receiver's variables, and of those that belong to no process.

        Callers use this as a key, to treat states alike that the receiver cannot tell apart.
        """
        if label.signature.process is None:  # a global action can read every variable
            return (key,)
        values = []
        for name, var in self.instance.vars.items():
            if var.process in (label.signature.process, None) and not (var.hidden or var.ghost):
                value = self.spec.table.readers[name](key)
                # A keyed variable is a map with one entry for each process.
                values.append(value[label.values["self"].value] if var.keyed else value)
        return tuple(values)

    def explain(self, label: Label, key: Key) -> Iterator[str]:
        """The conditions by which the handlers refuse a message."""
        scope = EvaluationScope(self.instance, self.spec.table.state(key))
        for action in self.handlers[label.signature]:
            for stop in run(action.body, bind_message(action, label), scope):
                if stop.kind == "blocked":
                    yield obstacle(Explainer(self.instance), stop)


def _list_implicit_guards(action: Transition) -> list[ir.Require]:
    """The guards that say that an action's process is neither stopped nor Byzantine."""
    head = takewhile(lambda s: isinstance(s, ir.Require) and s.span is None, action.body)
    return [s for s in head if isinstance(s, ir.Require)]


def _is_guarded(action: Transition) -> bool:
    """Can a handler refuse a message, by a `require` or `choose` of its own?"""
    own = action.body[len(_list_implicit_guards(action)) :]
    return any(isinstance(s, ir.Require | ir.Choose) for s in statements(own))


def bind_message(action: Transition, label: Label) -> Env:
    """Returns the names that a handler's head binds: the fields, the sender and `self`."""
    env = {}
    if action.receive and label.message:
        env = dict(zip(action.receive.fields, label.message.values, strict=False))
        if action.receive.sender:
            env[action.receive.sender] = label.message.values[-1]
    if "self" in label.values:
        env["self"] = label.values["self"].value
    return env
