"""Explains events by a step that left no line, because its process was killed.

A process writes its line after a step.  If it is killed before that, others may still receive what
the step sent, and the process restarts from what the step stored.  `[unlogged]` of a binding says
which event follows such a step (`when`), and which steps it may have been (`do`).  The search takes
at most one such step between the last line of a process and its restart.

A message of that step gets its id when it is received.  If the steps have arguments, these may be
fields of the line that receives the message.  Then the states around the restart are kept.  Where
an id is received that is not in flight, a step
must exist that sends this message in the sender's last state, and after which the sender restarts
as its log says.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from typing import Any

from spectrace.conformance.events.event import LogEvent
from spectrace.conformance.events.expressions import MISSING
from spectrace.conformance.validation.configs import Config, EventProgress, KilledProcess
from spectrace.conformance.validation.in_flight import MessagesInFlight
from spectrace.conformance.validation.plans import PlanItem
from spectrace.conformance.validation.rules import DecodedEvent, UnloggedRule
from spectrace.core.semantics.interpreter import State
from spectrace.core.typed.values import Rec

Steps = Callable[[Config, list[PlanItem], DecodedEvent], Iterator[EventProgress]]
Explain = Callable[[Config, DecodedEvent], Iterator[Config]]


def last_step_before(c: Config, restart: DecodedEvent) -> KilledProcess | None:
    """The record of the last step before a restart that is still to come, if it was taken."""
    return next(
        (g for g in c.killed if g.after is None and g.restart.event.seq == restart.event.seq), None
    )


def with_last_step(c: Config, restart: DecodedEvent, stepped: State) -> tuple[KilledProcess, ...]:
    """The killed processes after one has taken its last step."""
    return (
        *c.killed,
        KilledProcess(
            restart.event.node, c.state, c.in_flight, c.used, restart, None, stepped=stepped
        ),
    )


def with_bare_last_step(
    c: Config, restart: DecodedEvent, sent: tuple[Rec, ...]
) -> tuple[KilledProcess, ...]:
    """The same with the messages of the step in place of the states, which keep more configurations
    apart.
    """
    return (
        *c.killed,
        KilledProcess(restart.event.node, {}, MessagesInFlight(), (), restart, None, sent=sent),
    )


def with_bare_restart(c: Config, restart: DecodedEvent) -> tuple[KilledProcess, ...]:
    """The killed processes after a restart.  Its record stays while it has messages."""
    return tuple(g for g in c.killed if g.sent or g.restart.event.seq != restart.event.seq)


def with_restart(c: Config, o: DecodedEvent, after: State) -> tuple[KilledProcess, ...]:
    """The killed processes after an event with which a process restarts.  Messages of its earlier
    lives can still arrive, so their records stay."""
    killed = last_step_before(c, o)
    others = tuple(
        g for g in c.killed if g is not killed and (g.after is not None or g.node != o.event.node)
    )
    if killed is None:
        return (*others, KilledProcess(o.event.node, c.state, c.in_flight, c.used, o, after))
    stepped = None if killed.stepped is c.state else killed.stepped
    return (*others, replace(killed, after=after, stepped=stepped))


def after_unlogged_send(
    c: Config,
    o: DecodedEvent,
    unlogged: UnloggedRule,
    run_plan: Steps,
    explain: Explain,
    network_outside: bool,
) -> Iterator[Config]:
    """The configurations in which the received message was sent by a step that left no line."""
    r = o.received
    if r is None or r.id is MISSING or c.in_flight.get(r.id) is not None:
        return
    for i, g in enumerate([*c.killed, *_senders_with_truncated_log(c, o)]):
        if r.id in g.sent_ids:
            continue
        if g.sent is not None:
            yield from _with_id(
                c, i, r.id, [m for m in dict.fromkeys(g.sent) if any(x.fits(m) for x in r.patterns)]
            )
            continue
        candidates = o.last_messages.get(g.key)
        if candidates is None:
            steps = _last_steps(c, g, o, unlogged, run_plan, explain)
            candidates = {
                m: p.state for p in steps for m in p.sent if any(x.fits(m) for x in r.patterns)
            }
            o.last_messages[g.key] = candidates
        updated = replace(g, sent_ids=g.sent_ids | {r.id})
        killed = (*c.killed[:i], updated, *c.killed[i + 1 :])
        # If the network is part of the state, the step has to put the message there.
        takes_step = i >= len(c.killed) and not network_outside
        for m, stepped in candidates.items():
            state = stepped if takes_step else c.state
            yield replace(c, state=state, in_flight=c.in_flight.changed({r.id: m}), killed=killed)


def _with_id(c: Config, i: int, message_id: Any, messages: list[Rec]) -> Iterator[Config]:
    """The configurations in which one of the messages of killed process i has this id."""
    killed = c.killed[i]
    for m in messages:
        rest = list(killed.sent or ())
        rest.remove(m)
        updated = (*c.killed[:i], replace(killed, sent=tuple(rest)), *c.killed[i + 1 :])
        yield replace(c, in_flight=c.in_flight.changed({message_id: m}), killed=updated)


def _last_steps(
    c: Config,
    g: KilledProcess,
    o: DecodedEvent,
    unlogged: UnloggedRule,
    run_plan: Steps,
    explain: Explain,
) -> Iterator[EventProgress]:
    """The unlogged steps that a killed process may have taken last: those that send the event's
    message,
    and after which its restart leads to the same state.
    """
    assert o.received
    then = replace(c, state=g.state, in_flight=g.in_flight, used=g.used, killed=(), consumed=())
    for plan in unlogged.plans:
        for p in run_plan(
            then, plan, replace(g.restart, event=_merged(g.restart.event, o.event), args={})
        ):
            if not any(x.fits(m) for m in p.sent for x in o.received.patterns):
                continue
            if g.after is None or g.stepped is not None:
                fits = g.stepped is None or p.state == g.stepped
            else:
                fits = any(
                    d.state == g.after for d in explain(replace(then, state=p.state), g.restart)
                )
            if fits:
                yield p


def _merged(restart: LogEvent, e: LogEvent) -> LogEvent:
    """The restart, with the fields of the line that received the message."""
    return replace(restart, data={**e.data, **restart.data})


def _senders_with_truncated_log(c: Config, o: DecodedEvent) -> Iterator[KilledProcess]:
    """The sender, if its log is truncated before the step that the event's clock counts."""
    assert o.received
    senders = {
        p.known.get(len(p.message.full.fields) - 1) for p in o.received.patterns if p.message.sender
    }
    for sender in senders - {None} if o.event.log_truncated else ():
        if not any(
            g.after is None and g.sent is None and g.restart.env.get("self") == sender
            for g in c.killed
        ):
            dead = replace(
                o, event=replace(o.event, data={}), env={"self": sender}, received=None, args={}
            )
            yield KilledProcess(sender, c.state, c.in_flight, c.used, dead, None)
