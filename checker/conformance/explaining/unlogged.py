"""Explains events by a step that left no line, because its process was killed.

A process writes its line after a step.  If it is killed before that, others may still receive what the step sent, and the process
restarts from what the step stored.  `[unlogged]` of a binding says which event follows such a step (`when`), and which steps it
may have been (`do`).  The search takes at most one such step between the last line of a process and its restart.

The step may depend on fields of the line that receives its message.  So where an id is received that is not in flight, a step
must exist that sends this message in the sender's last state, and after which the sender restarts as its log says.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from spectrace.checker.conformance.events.event import Event
from spectrace.checker.conformance.events.expressions import MISSING
from spectrace.checker.conformance.explaining.configs import Config, KilledProcess, Progress
from spectrace.checker.conformance.explaining.in_flight import InFlight
from spectrace.checker.conformance.explaining.plans import Item
from spectrace.checker.conformance.explaining.rules import DecodedEvent, Unlogged
from spectrace.checker.core.meaning import State

Steps = Callable[[Config, list[Item], DecodedEvent], Iterator[Progress]]
Explain = Callable[[Config, DecodedEvent], Iterator[Config]]


def last_step_before(c: Config, restart: DecodedEvent) -> KilledProcess | None:
    """The record of the last step before a restart that is still to come, if it was taken."""
    return next((g for g in c.killed if g.after is None and g.restart.event.seq == restart.event.seq), None)


def with_last_step(c: Config, restart: DecodedEvent, stepped: State) -> tuple[KilledProcess, ...]:
    """The killed processes after one has taken its last step."""
    return (*c.killed, KilledProcess(restart.event.node, c.state, c.in_flight, c.used, restart, None, stepped=stepped))


def with_bare_last_step(c: Config, restart: DecodedEvent) -> tuple[KilledProcess, ...]:
    """The same where no message will ask for the states, which would only keep configurations apart."""
    return (*c.killed, KilledProcess(restart.event.node, {}, InFlight(), (), restart, None))


def without_last_step(c: Config, restart: DecodedEvent) -> tuple[KilledProcess, ...]:
    return tuple(g for g in c.killed if g.restart.event.seq != restart.event.seq)


def with_restart(c: Config, o: DecodedEvent, after: State) -> tuple[KilledProcess, ...]:
    """The killed processes after an event with which a process restarts.  Messages of its earlier
    lives can still arrive, so their records stay."""
    killed = last_step_before(c, o)
    others = tuple(g for g in c.killed if g is not killed and (g.after is not None or g.node != o.event.node))
    if killed is None:
        return (*others, KilledProcess(o.event.node, c.state, c.in_flight, c.used, o, after))
    stepped = None if killed.stepped is c.state else killed.stepped
    return (*others, replace(killed, after=after, stepped=stepped))


def after_unlogged_send(
    c: Config, o: DecodedEvent, unlogged: Unlogged, run_plan: Steps, explain: Explain, network_outside: bool
) -> Iterator[Config]:
    """The configurations in which the received message was sent by a step that left no line."""
    r = o.received
    if r is None or r.id is MISSING or c.in_flight.get(r.id) is not None:
        return
    for i, g in enumerate([*c.killed, *_senders_with_truncated_log(c, o)]):
        if r.id in g.sent_ids or _is_after_restart(o.event, g):
            continue
        candidates = {
            m: p.state
            for p in _last_steps(c, g, o, unlogged, run_plan, explain)
            for m in p.sent
            if any(x.fits(m) for x in r.patterns)
        }
        updated = replace(g, sent_ids=g.sent_ids | {r.id})
        killed = (*c.killed[:i], updated, *c.killed[i + 1 :])
        # If the network is part of the state, the step has to put the message there.
        takes_step = i >= len(c.killed) and not network_outside
        for m, stepped in candidates.items():
            state = stepped if takes_step else c.state
            yield replace(c, state=state, in_flight=c.in_flight.changed({r.id: m}), killed=killed)


def _is_after_restart(e: Event, g: KilledProcess) -> bool:
    """Does the event's clock count steps of this process after its restart?"""
    n = str(g.node)
    return n in g.restart.event.clock and e.clock.get(n, 0) > g.restart.event.clock[n]


def _last_steps(
    c: Config, g: KilledProcess, o: DecodedEvent, unlogged: Unlogged, run_plan: Steps, explain: Explain
) -> Iterator[Progress]:
    """The unlogged steps that a killed process may have taken last: those after which its restart leads to the same state."""
    then = replace(c, state=g.state, in_flight=g.in_flight, used=g.used, killed=(), consumed=())
    for plan in unlogged.plans:
        for p in run_plan(then, plan, replace(g.restart, event=_merged(g.restart.event, o.event), args={})):
            if g.after is None or g.stepped is not None:
                fits = g.stepped is None or p.state == g.stepped
            else:
                fits = any(d.state == g.after for d in explain(replace(then, state=p.state), g.restart))
            if fits:
                yield p


def _merged(restart: Event, e: Event) -> Event:
    """The restart, with the fields of the line that received the message."""
    return replace(restart, data={**e.data, **restart.data})


def _senders_with_truncated_log(c: Config, o: DecodedEvent) -> Iterator[KilledProcess]:
    """The sender, if its log is truncated before the step that the event's clock counts."""
    assert o.received
    senders = {p.known.get(len(p.message.full.fields) - 1) for p in o.received.patterns if p.message.sender}
    for sender in senders - {None} if o.event.log_truncated else ():
        if not any(g.after is None and g.restart.env.get("self") == sender for g in c.killed):
            dead = replace(o, event=replace(o.event, data={}), env={"self": sender}, received=None, args={})
            yield KilledProcess(sender, c.state, c.in_flight, c.used, dead, None)
