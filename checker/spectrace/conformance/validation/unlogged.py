"""Explains events by a step that left no line, because its process was killed.

A process writes its line after a step. If it is killed before that, others may still receive what
the step sent, and the process restarts from what the step stored. `[unlogged]` of a binding says
which event follows such a step (`when`), and which steps it may have been (`do`). The search takes
at most one such step between the last line of a process and its restart.

A message of that step gets its id when it is received. If the steps have arguments, these may be
fields of the line that receives the message. Then the states around the restart are kept. Where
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
from spectrace.spec.semantics.interpreter import State
from spectrace.spec.typed.values import Rec

Steps = Callable[[Config, list[PlanItem], DecodedEvent], Iterator[EventProgress]]
Explain = Callable[[Config, DecodedEvent], Iterator[Config]]


def last_step_before(config: Config, restart: DecodedEvent) -> KilledProcess | None:
    """The record of the last step before a restart that is still to come, if it was taken."""
    return next(
        (g for g in config.killed if g.after is None and g.restart.event.seq == restart.event.seq),
        None,
    )


def with_last_step(
    config: Config, restart: DecodedEvent, stepped: State
) -> tuple[KilledProcess, ...]:
    """The killed processes after one has taken its last step."""
    return (
        *config.killed,
        KilledProcess(
            restart.event.node,
            config.state,
            config.in_flight,
            config.used,
            restart,
            None,
            stepped=stepped,
        ),
    )


def with_bare_last_step(
    config: Config, restart: DecodedEvent, sent: tuple[Rec, ...]
) -> tuple[KilledProcess, ...]:
    """The same with the messages of the step in place of the states, which keep more configurations
    apart.
    """
    return (
        *config.killed,
        KilledProcess(restart.event.node, {}, MessagesInFlight(), (), restart, None, sent=sent),
    )


def with_bare_restart(config: Config, restart: DecodedEvent) -> tuple[KilledProcess, ...]:
    """The killed processes after a restart. Its record stays while it has messages."""
    return tuple(g for g in config.killed if g.sent or g.restart.event.seq != restart.event.seq)


def with_restart(config: Config, decoded: DecodedEvent, after: State) -> tuple[KilledProcess, ...]:
    """The killed processes after an event with which a process restarts.

    Messages of its earlier lives can still arrive, so their records stay.
    """
    killed = last_step_before(config, decoded)
    others = tuple(
        g
        for g in config.killed
        if g is not killed and (g.after is not None or g.node != decoded.event.node)
    )
    if killed is None:
        return (
            *others,
            KilledProcess(
                decoded.event.node, config.state, config.in_flight, config.used, decoded, after
            ),
        )
    stepped = None if killed.stepped is config.state else killed.stepped
    return (*others, replace(killed, after=after, stepped=stepped))


def after_unlogged_send(
    config: Config,
    decoded: DecodedEvent,
    unlogged: UnloggedRule,
    run_plan: Steps,
    explain: Explain,
    network_outside: bool,
) -> Iterator[Config]:
    """The configurations in which the received message was sent by a step that left no line."""
    r = decoded.received
    if r is None or r.id is MISSING or config.in_flight.get(r.id) is not None:
        return
    for i, g in enumerate([*config.killed, *_senders_with_truncated_log(config, decoded)]):
        if r.id in g.sent_ids:
            continue
        if g.sent is not None:
            yield from _with_id(
                config,
                i,
                r.id,
                [m for m in dict.fromkeys(g.sent) if any(x.fits(m) for x in r.patterns)],
            )
            continue
        candidates = decoded.last_messages.get(g.key)
        if candidates is None:
            steps = _last_steps(config, g, decoded, unlogged, run_plan, explain)
            candidates = {
                m: p.state for p in steps for m in p.sent if any(x.fits(m) for x in r.patterns)
            }
            decoded.last_messages[g.key] = candidates
        updated = replace(g, sent_ids=g.sent_ids | {r.id})
        killed = (*config.killed[:i], updated, *config.killed[i + 1 :])
        # If the network is part of the state, the step has to put the message there.
        takes_step = i >= len(config.killed) and not network_outside
        for m, stepped in candidates.items():
            state = stepped if takes_step else config.state
            yield replace(
                config, state=state, in_flight=config.in_flight.changed({r.id: m}), killed=killed
            )


def _with_id(config: Config, i: int, message_id: Any, messages: list[Rec]) -> Iterator[Config]:
    """The configurations in which one of the messages of killed process i has this id."""
    killed = config.killed[i]
    for m in messages:
        rest = list(killed.sent or ())
        rest.remove(m)
        updated = (*config.killed[:i], replace(killed, sent=tuple(rest)), *config.killed[i + 1 :])
        yield replace(config, in_flight=config.in_flight.changed({message_id: m}), killed=updated)


def _last_steps(
    config: Config,
    g: KilledProcess,
    decoded: DecodedEvent,
    unlogged: UnloggedRule,
    run_plan: Steps,
    explain: Explain,
) -> Iterator[EventProgress]:
    """The unlogged steps that a killed process may have taken last: those that send the event's
    message,
    and after which its restart leads to the same state.
    """
    assert decoded.received
    then = replace(
        config, state=g.state, in_flight=g.in_flight, used=g.used, killed=(), consumed=()
    )
    for plan in unlogged.plans:
        for p in run_plan(
            then,
            plan,
            replace(g.restart, event=_merge_events(g.restart.event, decoded.event), args={}),
        ):
            if not any(x.fits(m) for m in p.sent for x in decoded.received.patterns):
                continue
            if g.after is None or g.stepped is not None:
                fits = g.stepped is None or p.state == g.stepped
            else:
                fits = any(
                    d.state == g.after for d in explain(replace(then, state=p.state), g.restart)
                )
            if fits:
                yield p


def _merge_events(restart: LogEvent, e: LogEvent) -> LogEvent:
    """The restart, with the fields of the line that received the message."""
    return replace(restart, data={**e.data, **restart.data})


def _senders_with_truncated_log(config: Config, decoded: DecodedEvent) -> Iterator[KilledProcess]:
    """The sender, if its log is truncated before the step that the event's clock counts."""
    assert decoded.received
    senders = {
        p.known.get(len(p.message.full.fields) - 1)
        for p in decoded.received.patterns
        if p.message.sender
    }
    for sender in senders - {None} if decoded.event.log_truncated else ():
        if not any(
            g.after is None and g.sent is None and g.restart.env.get("self") == sender
            for g in config.killed
        ):
            dead = replace(
                decoded,
                event=replace(decoded.event, data={}),
                env={"self": sender},
                received=None,
                args={},
            )
            yield KilledProcess(sender, config.state, config.in_flight, config.used, dead, None)
