"""Explains events of a log by a step that left no line, because its process was killed.

A process writes its line after a step. If it is killed before that, others may still receive what
the step sent, and the process restarts from what the step stored:

    n1 sends the message 7, and is killed      (no line)
    n1 restarts
    n2 receives the message 7                  (but no line has sent it)

`[unlogged]` of the user's binding says which event follows such a *last step* (`when`), and which
steps it may have been (`do`). The search takes at most one such step between the last line of a
process and its restart. Each of its configurations (candidate states) keeps a `KilledProcess`
record of that, and a message of the last step gets its id when it is received. The record has one
of two forms:

- It lists the messages of the step that have no id yet (`sent`). The receipt takes one of them.
- It has the states before and after the restart (`state`, `after`). This is needed if the arguments
  of the step are fields of the line that receives the message, and so are not known earlier. Where
  an id is received that is not in flight, a step must exist that sends this message in the sender's
  last state, and after which the sender restarts as its log says.

A sender whose log ends too early, as the receiver's vector clock shows, counts as killed too.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace

from spectrace.core.interface.spec import Rec, State
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.messages import fits_any
from spectrace.logs.validation.configs import (
    Config,
    EventProgress,
    KilledProcess,
    last_step_before,
)
from spectrace.logs.validation.plan_runner import PlanRunner
from spectrace.logs.validation.plans import PlanItem
from spectrace.logs.validation.rules import DecodedEvent

RunHidden = Callable[[Config, list[PlanItem], DecodedEvent], Iterator[EventProgress]]


def with_restart(config: Config, decoded: DecodedEvent, after: State) -> tuple[KilledProcess, ...]:
    """Returns the records of killed processes after an event with which a process restarts.

    Messages of its earlier lives can still arrive, so their records stay.
    """
    killed = last_step_before(config, decoded)
    # `after` is None in a record whose process has not restarted yet. This node's are replaced.
    others = tuple(
        process
        for process in config.killed
        if process is not killed
        and (process.after is not None or process.node != decoded.event.node)
    )
    if killed is None:
        return (*others, KilledProcess.at(config, decoded, after=after))
    # If the restart directly follows the last step, any step that leads to `after` will do.
    stepped = None if killed.stepped is config.state else killed.stepped
    return (*others, replace(killed, after=after, stepped=stepped))


def after_unlogged_send(
    runner: PlanRunner,
    run_hidden: RunHidden,
    config: Config,
    decoded: DecodedEvent,
    network_outside: bool,
) -> Iterator[Config]:
    """The configurations in which the received message was sent by a step that left no line."""
    line = decoded.received
    if line is None or line.id is MISSING or config.in_flight.get(line.id) is not None:
        return

    def send(message: Rec, state: State, i: int, sender: KilledProcess) -> Config:
        """Puts the message in flight under the line's id, and replaces or appends record `i`."""
        killed = (*config.killed[:i], sender, *config.killed[i + 1 :])
        in_flight = config.in_flight.changed({line.id: message})
        return replace(config, state=state, in_flight=in_flight, killed=killed)

    for i, sender in enumerate([*config.killed, *_senders_with_truncated_log(config, decoded)]):
        # the first form of a record, which lists messages
        if sender.sent is not None:
            for m in dict.fromkeys(m for m in sender.sent if fits_any(line.patterns, m)):
                rest = list(sender.sent)
                rest.remove(m)
                yield send(m, config.state, i, replace(sender, sent=tuple(rest)))
        elif line.id not in sender.sent_ids:
            if sender.key not in decoded.last_messages:
                found = _find_last_messages(runner, run_hidden, config, sender, decoded)
                decoded.last_messages[sender.key] = found
            updated = replace(sender, sent_ids=sender.sent_ids | {line.id})
            # A record beyond `config.killed` is for a truncated log, whose last step is taken only
            # now. If the network is part of the state, that step has to put the message there.
            takes_step = i >= len(config.killed) and not network_outside
            for m, stepped in decoded.last_messages[sender.key].items():
                yield send(m, stepped if takes_step else config.state, i, updated)


def _find_last_messages(
    runner: PlanRunner,
    run_hidden: RunHidden,
    config: Config,
    sender: KilledProcess,
    decoded: DecodedEvent,
) -> dict[Rec, State]:
    """The messages for an event that a last step can have sent, each with the state after it.

    After that step, the restart of the process must lead to the same state as it did.
    """
    assert decoded.received and runner.rules.unlogged
    # the configuration in which the process was killed
    then = Config(sender.state, sender.in_flight, sender.used, config.waiting)
    # The arguments of the step may be fields of the line that receives the message.
    restart = sender.restart
    event = replace(restart.event, data={**decoded.event.data, **restart.event.data})
    messages: dict[Rec, State] = {}
    for plan in runner.rules.unlogged.plans:
        for step in run_hidden(then, plan, replace(restart, event=event, args={})):
            sent = [m for m in step.sent if fits_any(decoded.received.patterns, m)]
            if not sent:
                continue
            # `stepped` is the state after a last step that the search has already taken; this step
            # must lead there too. Without one, a restart that has happened is run again after the
            # step.
            if sender.after is None or sender.stepped is not None:
                fits = sender.stepped is None or step.state == sender.stepped
            else:
                restarted = runner.run_event(replace(then, state=step.state), restart)
                fits = any(after.state == sender.after for after in restarted)
            if fits:
                messages |= dict.fromkeys(sent, step.state)
    return messages


def _senders_with_truncated_log(config: Config, decoded: DecodedEvent) -> Iterator[KilledProcess]:
    """Yields a record for the message's sender, if its log ends before the step that the event's
    clock counts."""
    assert decoded.received
    # The sender is the last value of a message.
    senders = {
        p.known.get(len(p.message.full.fields) - 1)
        for p in decoded.received.patterns
        if p.message.sender
    }
    for sender in senders - {None} if decoded.event.log_truncated else ():
        pending = (
            process for process in config.killed if process.after is None and process.sent is None
        )
        if not any(process.restart.env.get("self") == sender for process in pending):
            event = replace(decoded.event, data={})
            # A made-up restart stands in for the one that the log lacks.
            dead = replace(decoded, event=event, env={"self": sender}, received=None, args={})
            yield KilledProcess(sender, config.state, config.in_flight, config.used, dead)
