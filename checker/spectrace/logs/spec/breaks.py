"""Infers the breaks of connections that a log omits, and what they lose.

A log seldom shows the moment of a break, only that a process learns of it. To try a break before
every line would multiply the candidates. But a break can be moved later, past sends and receipts,
if it then also loses what was sent in between:

    break, send Ask (in vain), on disconnect    ends like    send Ask, break, on disconnect

So a break is made directly before the first `on disconnect` that needs it. Silent steps, which the
search may take between two lines, remain for these cases:

- A crash or a logged break counts the earlier breaks, so these are tried before its line.
- Where the spec has no `on disconnect`, a process learns of a break without a line. That is tried
  everywhere if it decides which connection the process sends over, and otherwise with the breaks.
  For a server it decides nothing. That a server listens again is tried everywhere.
- If anything asks which messages are in flight, the moment matters, and all are tried everywhere.

A message that is never received does no harm, unless its receiver has to learn of the break, which
comes after the last message. Where it never does, only the break that loses nothing is tried.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Iterator
from dataclasses import dataclass
from math import inf

from spectrace.core.interface.machine import Action, Step
from spectrace.core.interface.spec import LOSS, REFUSED, Env, Value
from spectrace.logs.compiled.connections import NUMBER, ConnectedMachine, Stream, read_working
from spectrace.logs.spec.footprints import variables_in
from spectrace.logs.spec.instance import UNLIMITED
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.validation.configs import Config, EventProgress, TriedCall
from spectrace.logs.validation.footprints import Footprints
from spectrace.logs.validation.plans import IF_ENABLED, ActionCall
from spectrace.logs.validation.rules import calls_in

BREAKING = ("disconnect", "crash", "stop")  # kinds of action
NO_BUDGET = 'no further break is allowed by `faults = ["disconnect <= k"]` or by [[silent]]'
NOT_REFUSED = (
    "only a dial that has delivered nothing can be refused, after a crash or stop of the server; "
    "a crash that is logged later needs a [[silent]] rule"
)


class Breaks:
    """The breaks of one search. It adds the silent steps to its `rules`."""

    def __init__(self, rules: SpecRules, machine: ConnectedMachine, thorough: bool) -> None:
        self.rules = rules
        self.machine = machine
        self._is_thorough = thorough
        self.check_count: Callable[[int], None] = lambda _: None
        """Is told how many outcomes a break has so far, and may raise to give up."""
        silent = {x.action.kind for x in calls_in(rule.plan for rule in rules.silent_rules)}
        # A [[silent]] rule for breaks says itself when they may happen.
        self._is_inferred = "disconnect" not in silent
        self._breaks = [a for a in machine.actions if a.kind == "disconnect"]
        self.are_postponed = not self._do_moments_matter()
        self._add_silent_rules()
        # If there are silent steps, the first search need not be complete, and expects none.
        # But a client has to learn of a break before it can go on.
        calls = {*rules.calls()}
        hidden = calls_in(rule.plan for rule in rules.silent_rules if not thorough)
        dials = rules.instance.model.dials
        calls -= {x for x in hidden if not (x.action.origin.ends and dials(*x.action.origin.ends))}
        noticing = {x.action.origin.ends for x in calls if x.action.kind == "handler"}
        self._networks = machine.list_networks()
        self._undrained = {x for kinds, x in self._networks.items() if kinds[::-1] not in noticing}

    def _list_read_kinds(self) -> set[str]:
        """What the variables are for (`Var.hidden`) that properties and the binding read."""
        instance = self.rules.instance
        checked = (x for x in instance.properties if x.name not in self.rules.binding.skip)
        expressions = [x.expr for x in checked if x.kind != "reachable"]
        expressions += [x.origin for x in Footprints(self.rules, set()).list_expressions()]
        read = variables_in(instance, expressions)
        return {x.hidden for name, x in instance.vars.items() if name in read}

    def hides_connections(self) -> bool:
        """Can only the two ends of a connection see what has become of it?"""
        is_read = "connection" in self._list_read_kinds() or self.machine.reads_other_ends()
        return self.are_postponed and not is_read

    def _do_moments_matter(self) -> bool:
        rules = self.rules
        if self._list_read_kinds() - {"", "connection"}:
            return True
        plans = [plan for kind in rules.kinds for plan in kind.plans]
        plans += [rule.plan for rule in rules.silent_rules]
        plans += rules.unlogged.plans if rules.unlogged else []
        guarded = calls_in([item for item in plan if item.kind == IF_ENABLED] for plan in plans)
        return self.machine.has_network_reads() or any(x.action.kind != "action" for x in guarded)

    def _add_silent_rules(self) -> None:
        rules = self.rules
        called = {call.action for call in rules.calls()}
        missing = [a for a in self.machine.actions if a.origin.is_implicit and a not in called]
        model = rules.instance.model
        listening = [a for a in missing if not a.origin.ends]
        missing = [a for a in missing if a.origin.ends and not model.dials(*a.origin.ends[::-1])]
        initiators = set(self.machine.list_initiators())
        anywhere = [a for a in missing if a.origin.ends in initiators or model.manages_connections]
        rest = [a for a in missing if a not in anywhere]
        rest += self._breaks if self._is_inferred else []
        hidden = [rule.plan for rule in rules.silent_rules]
        hidden += rules.unlogged.plans if rules.unlogged else []
        if not self.are_postponed or _has_break(calls_in(hidden)):
            anywhere, rest = anywhere + rest, []
        counting = [kind.rule.when for kind in rules.kinds if _has_break(calls_in(kind.plans))]
        rest = rest if counting and self._breaks else []
        self._require_budget([*anywhere, *rest])
        if anywhere:
            rules.add_silent_rule(anywhere, run=UNLIMITED)
        if listening:
            rules.add_silent_rule(listening, run=UNLIMITED).is_counted = False
        if rest:
            rule = rules.add_silent_rule(rest, run=UNLIMITED)
            rule.is_counted = False
            conditions = [rules.reader.read_quietly(text) for text in counting]
            rule.when = lambda data: any(holds(data) for holds in conditions)

    def _require_budget(self, silent: list[Action]) -> None:
        """Raises UsageError if connections could break and be replaced for ever without a line."""
        instance = self.rules.instance
        faults = instance.model.instances[instance.name].faults
        budgets = [getattr(x.budget, "value", 0) for x in faults if x.kind == "disconnect"]
        unnoticed = next((a.origin.ends for a in silent if a.origin.is_implicit), None)
        if unnoticed and self._is_inferred and UNLIMITED in budgets:
            why = f"{unnoticed[0]} has no `on disconnect({unnoticed[1]})` that a line could show"
            hint = "give it one, as in `disconnect <= 3`"
            raise self.rules.binding.error(f"`disconnect` needs a budget: {why}", "faults", hint)

    def list_breaks(
        self, handler: Action, ends: tuple[Value, ...], number: int
    ) -> Iterator[tuple[ActionCall, dict[str, Value]]]:
        """Yields the calls, with their arguments, that may break a connection for its handler."""
        kinds = handler.origin.ends
        for action in self._breaks if self._is_inferred and self.are_postponed else ():
            if action.origin.ends in (kinds, kinds[::-1]):
                ordered = ends if action.origin.ends == kinds else ends[::-1]
                arguments = self.machine.make_arguments(action, ordered, number)
                yield ActionCall(action, {}, ()), arguments

    def find_incoming(self, handler: Action, ends: tuple[Value, ...], number: int) -> Stream | None:
        """The messages that precede an `on disconnect`; None if the peer never sends any."""
        var = self._networks.get(handler.origin.ends[::-1])
        return Stream(var, ends[1], ends[0], number) if var else None

    def drop_needless(self, steps: Iterator[Step], drained: Stream | None) -> Iterator[Step]:
        """Of breaks that differ only in losses which nothing needs, keeps the one with none."""
        unlogged, unread = self._list_silent_networks()
        free = (self._undrained | unlogged | unread) - {drained and drained.var}
        # A longer queue would be in the way of its receiver's `on disconnect`.
        room = dict.fromkeys(free, inf) | {x: self._count_silent_receipts(x) for x in unlogged}
        room |= dict.fromkeys(unread, 0)

        def count_useful(step: Step) -> int:
            state = step.require_state()
            return sum(n if n <= room[x] else -n for x in free for n in _list_lengths(state[x]))

        best: dict[Hashable, Step] = {}
        for step in steps:
            if any(x is True and name.startswith(LOSS) for name, x in step.arguments):
                continue  # a server need not miss a connection, since it can ignore it
            if step.state is None or not self.are_postponed:
                yield step
                continue
            rest = (x for name, x in step.state.items() if name not in free)
            key = step.sent, *rest
            best[key] = max(best.get(key, step), step, key=count_useful)
            self.check_count(len(best))
        yield from best.values()

    def _count_silent_receipts(self, network: str) -> int:
        """How many messages of a network the silent rules can receive before one line."""
        messages = self.rules.instance.messages
        count = 0
        for rule in self.rules.silent_rules:
            receipts = (call.action.origin.receive for call in calls_in([rule.plan]))
            if any(x and messages[x.message].var == network for x in receipts):
                count += rule.silent.run
        return count

    def _list_silent_networks(self) -> tuple[set[str], set[str]]:
        """Two sets of networks whose receiver learns of breaks silently, for the first search.

        It expects the first to lose nothing, as their receiver has logged no line so far. The
        second lose everything, as nothing has taken their messages, which would be in its way.
        """
        rules = self.rules
        silent = [rule.plan for rule in rules.silent_rules if not self._is_thorough]
        seen = [plan for kind in rules.kinds if kind.seen for plan in kind.plans]
        noticing = {call.action.origin.ends for call in calls_in(silent) if call.text}
        receipts = (call.action.origin.receive for call in calls_in([*silent, *seen]))
        read = {rules.instance.messages[x.message].var for x in receipts if x}
        logged = {call.action.process for call in calls_in(seen)}
        ends = {x: kinds[::-1] for kinds, x in self._networks.items() if kinds[::-1] in noticing}
        dials = rules.instance.model.dials
        unlogged = {x for x, kinds in ends.items() if kinds[0] not in logged and not dials(*kinds)}
        return unlogged, ends.keys() - read


@dataclass
class BreakRunner:
    """Runs the steps that break a connection or handle that. `take` and `note` are the search's."""

    breaks: Breaks
    config: Config
    take: Callable[..., Iterator[EventProgress]]
    note: Callable[..., None]

    def run(self, start: EventProgress, call: ActionCall, args: Env) -> Iterator[EventProgress]:
        machine = self.breaks.machine
        if not call.action.origin.ends:  # a crash or a stop
            steps = self.breaks.drop_needless(machine.steps(start.state, call.action, args), None)
            yield from self.take(self.config, start, call, steps, TriedCall(args))
            return
        for ends in machine.list_ends(call.action, args):
            numbers = machine.list_numbers(call.action, ends, start.state)
            wanted = [n for n in numbers if args.get(NUMBER, n) == n]
            may_be_refused = bool(wanted) or args.get(NUMBER) == REFUSED
            if may_be_refused and machine.find_refusable(call.action, ends, start.state):
                wanted.append(REFUSED)
            if not wanted:
                why = f"connection {' or '.join(map(str, numbers))} is next, not {args[NUMBER]}"
                self._refuse(call, NOT_REFUSED if args[NUMBER] == REFUSED else why)
            for number in wanted:
                given = args | machine.make_arguments(call.action, ends, number)
                yield from self._run_on(start, call, ends, given)

    def _run_on(
        self, start: EventProgress, call: ActionCall, ends: tuple[Value, ...], args: Env
    ) -> Iterator[EventProgress]:
        """Runs a break or its handler for one connection."""
        number = args[NUMBER]
        if call.action.kind == "handler":
            for run in [start] if number == REFUSED else self._prepare(start, call, ends, number):
                steps = self.breaks.machine.steps(run.state, call.action, args)
                yield from self.take(self.config, run, call, steps, TriedCall(args))
        elif runs := self._break(start, call, args):
            yield from runs
        else:
            self._refuse(call, f"no process uses connection {number} yet, or {NO_BUDGET}")

    def _prepare(
        self, start: EventProgress, call: ActionCall, ends: tuple[Value, ...], number: int
    ) -> list[EventProgress]:
        """The runs after which a process can learn of the break of a connection."""
        kinds = call.action.origin.ends
        incoming = self.breaks.find_incoming(call.action, ends, number)
        is_working = number == read_working(start.state, kinds, ends)
        is_closer = kinds[::-1] in self.breaks.machine.instance.model.closing
        may_be_cut = is_closer and incoming and incoming.read(start.state)
        runs = [] if is_working else [start]
        if is_working or may_be_cut:
            breaks = self.breaks.list_breaks(call.action, ends, number)
            runs += [run for x in breaks for run in self._break(start, *x, incoming)]
        if not runs:
            self._refuse(call, f"connection {number} is not broken, and {NO_BUDGET}")
        ready = [run for run in runs if not (incoming and incoming.read(run.state))]
        if runs and not ready:
            self._refuse(call, f"a message on connection {number} has to be received first")
        return ready

    def _break(
        self, run: EventProgress, call: ActionCall, args: Env, drained: Stream | None = None
    ) -> list[EventProgress]:
        """The caller says why there is no break, since its guards are not the user's."""
        steps = self.breaks.machine.steps(run.state, call.action, args)
        found = list(self.breaks.drop_needless(steps, drained))
        return list(self.take(self.config, run, call, found, TriedCall(args))) if found else []

    def _refuse(self, call: ActionCall, why: str) -> None:
        self.note("call", self.config, f"{call.text or call.action.name}: {why}")


def _list_lengths(network: Value) -> Iterator[int]:
    return (len(queue) for row in network.values() for queue in row.values())


def is_about_break(call: ActionCall) -> bool:
    """Does a step break a connection, or handle that?"""
    return bool(call.action.origin.ends) or call.action.kind in BREAKING


def _has_break(calls: Iterable[ActionCall]) -> bool:
    return any(call.action.kind in BREAKING for call in calls)
