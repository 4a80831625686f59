"""Explains events by a step that left no line, because its process was killed.

A process writes its line after a step.  If it is killed before that, others may still receive what the step sent, and the process
restarts from what the step stored.  `[unlogged]` of a binding says which event follows such a step (`when`), and which steps it
may have been (`do`).  Such steps are tried where nothing else explains the event, and where a message is received that no line
sends.  Then a step must exist that sends this message in the sender's last state, and after which the sender restarts as its log
says.
Invariant: nothing is assumed without evidence from a message or a restart.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.explaining.configs import Config, KilledProcess, Progress
from spectrace.checker.conformance.explaining.plans import Item
from spectrace.checker.conformance.explaining.rules import DecodedEvent, Unlogged
from spectrace.checker.core.meaning import State

Steps = Callable[[Config, list[Item], DecodedEvent], Iterator[Progress]]
Explain = Callable[[Config, DecodedEvent], Iterator[Config]]


def with_restart(c: Config, o: DecodedEvent, after: State) -> tuple[KilledProcess, ...]:
    """The killed processes after an event with which a process restarts."""
    others = tuple(g for g in c.killed if g.node != o.event.node)
    return (*others, KilledProcess(o.event.node, c.state, c.in_flight, c.used, o, after))


def after_unlogged_send(c: Config, o: DecodedEvent, unlogged: Unlogged, run_plan: Steps, explain: Explain) -> Iterator[Config]:
    """The configurations in which the received message was sent by a step that left no line."""
    r = o.received
    if r is None or r.id is MISSING or c.in_flight.get(r.id) is not None:
        return
    for i, g in enumerate([*c.killed, *_senders_with_truncated_log(c, o)]):
        if r.id in g.sent_ids or _is_after_restart(o.event, g):
            continue
        candidates = {
            m: None
            for p in _last_steps(c, g, o, unlogged, run_plan, explain)
            for m in p.sent
            if any(x.fits(m) for x in r.patterns)
        }
        updated = replace(g, sent_ids=g.sent_ids | {r.id})
        killed = (*c.killed[:i], updated, *c.killed[i + 1 :])
        for m in candidates:
            yield replace(c, in_flight=c.in_flight.changed({r.id: m}), killed=killed)


def _is_after_restart(e: Event, g: KilledProcess) -> bool:
    """Does the event's clock count steps of this process after its restart?"""
    n = str(g.node)
    return n in g.restart.event.clock and e.clock.get(n, 0) > g.restart.event.clock[n]


def _last_steps(
    c: Config, g: KilledProcess, o: DecodedEvent, unlogged: Unlogged, run_plan: Steps, explain: Explain
) -> Iterator[Progress]:
    """The unlogged steps that a killed process may have taken last: those after which its restart leads to the same state."""
    then = replace(c, state=g.state, in_flight=g.in_flight, used=g.used, killed=(), waiting=())
    for plan in unlogged.plans:
        for p in run_plan(then, plan, replace(g.restart, event=_merged(g.restart.event, o.event), args={})):
            if g.after is None or any(d.state == g.after for d in explain(replace(then, state=p.state), g.restart)):
                yield p


def _merged(restart: Event, e: Event) -> Event:
    """The restart, with the fields of the line that received the message."""
    return replace(restart, data={**e.data, **restart.data})


def _senders_with_truncated_log(c: Config, o: DecodedEvent) -> Iterator[KilledProcess]:
    """The sender, if its log is truncated before the step that the event's clock counts."""
    assert o.received
    senders = {p.known.get(len(p.message.full.fields) - 1) for p in o.received.patterns if p.message.sender}
    for sender in senders - {None} if o.event.log_truncated else ():
        if not any(g.after is None and g.restart.env["self"] == sender for g in c.killed):
            dead = replace(o, event=replace(o.event, data={}), env={"self": sender}, received=None, args={})
            yield KilledProcess(sender, c.state, c.in_flight, c.used, dead, None)


__all__ = ["after_unlogged_send", "with_restart"]
