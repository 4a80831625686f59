"""Searches a log of many clients, keeping the possible states of each client in factored form.

After a server's restart, a log seldom says at once what has become of a client's connection. With
two possibilities for each of 100 clients there would be 2^100 configurations. But what happens to
one client is independent of the others. So this search does two things:

- It takes a client's silent steps, and lets a crash reach it (../compiled/restarts.py), only before
  a line that is about this client. The server's silent steps for this client are postponed likewise
  where possible (client_steps.py). The clients of a line are its *focus*.
- It merges configurations that differ only in one client's part of the state (its `cells`). The
  merged one has the cells of the first, and lists all of them as `alternatives`. They are unfolded
  when that client is next in the focus (client_cells.py).

    restart
    call a      a has two alternatives: its dial has survived, or its connection is broken
    call b      b has two as well, and there is still one configuration
    reset a     only the second one of a is left

A later line may thus choose an alternative that the recorded trace does not have. So the search
runs again with a `guide`, which names the right one after each line. Only that trace is audited and
shown. It is also the only one on which properties are checked soundly, since a step sees just the
first alternative of other clients. `--follow` cannot wait for that, so there the alternatives of a
client must agree in all that a property reads (`splits_on_property_reads`). That may multiply the
configurations, so for a file it is tried only after a property has refused a step.

Inferred steps change nothing but connections, so they can always wait. Those of a [[silent]] rule
may then exceed its budgets, or be on the wrong side of a crash. As in ../validation/postponing.py,
a *lenient* search that allows both has to confirm a rejection. It misses no explanation, so if it
fails at the same line as the cheap search, no complete one is needed.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator
from contextlib import suppress
from itertools import product
from math import inf

from spectrace.core.interface.runtime import replace
from spectrace.core.interface.spec import Env, Map, State
from spectrace.logs.compiled.connections import NUMBER, ConnectedMachine
from spectrace.logs.compiled.restarts import CONTACTS
from spectrace.logs.events.order import Ordering
from spectrace.logs.events.values import ForeignValue
from spectrace.logs.spec.client_cells import ClientCells, Guide, read_alternatives, write_cells
from spectrace.logs.spec.client_steps import Client, ClientSteps
from spectrace.logs.spec.instance import UNLIMITED
from spectrace.logs.spec.messages import MessagePattern, WantedMessage
from spectrace.logs.spec.rules import SpecRules
from spectrace.logs.spec.search import SpecSearch
from spectrace.logs.validation.configs import Attempt, Config, EventProgress
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.postponing import SilentPlans
from spectrace.logs.validation.rules import DecodedEvent, calls_in
from spectrace.logs.validation.search import FEW_CANDIDATES, Counts, HiddenRun

MAX_LENIENT_STATES = 2_000  # before one line: without budgets, silent steps may never end
SENDER = "#sender"  # stands for the client in the arguments of a server's handler


class EndlessSteps(Exception):
    """A lenient search gives up."""


class ManyCandidates(Exception):
    """A `NarrowSearch` gives up."""


class NarrowSearch(SpecSearch):
    """The ordinary search, while a log leaves so little open that it is the cheaper one."""

    def __init__(self, rules: SpecRules, order: Ordering, thorough: bool) -> None:
        super().__init__(rules, order, thorough)
        self.gives_up = True
        self.keep_few(min(FEW_CANDIDATES, self.binding.states))
        assert self.breaks
        self.breaks.check_count = self._check_count

    def _check_count(self, outcomes: int) -> None:
        """A single crash can have too many outcomes to list."""
        if self.gives_up and outcomes > self.tracker.limit + 1:
            raise ManyCandidates

    def _cut(self, why: str) -> None:
        if self.gives_up:
            raise ManyCandidates
        super()._cut(why)

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: Env
    ) -> Iterator[EventProgress]:
        for count, run in enumerate(super()._run_call(attempt, progress, call, args), 1):
            self._check_count(count)
            yield run


class ClientSearch(SpecSearch):
    machine: ConnectedMachine

    def __init__(
        self,
        rules: SpecRules,
        order: Ordering,
        thorough: bool,
        guide: Guide | None = None,
        lenient_until: float | None = None,
        splits_on_property_reads: bool = False,
    ) -> None:
        """lenient_until: makes the search lenient. It gives up once it is past this position.

        splits_on_property_reads: it does not merge what a property can tell apart.
        """
        self.steps = ClientSteps(rules)
        self._roles = self.steps.roles
        super().__init__(rules, order, thorough)
        self.guide = guide
        # Were some steps left out? A silent plan needs its client in the focus for all of its own.
        self.is_partial = not self.steps.is_exact or any(
            len(rule.plan) > 1 and len({x.action in self._roles for x in calls_in([rule.plan])}) > 1
            for rule in rules.silent_rules
        )
        self.is_partial |= self._numbers_other_sends()
        self._is_lenient = lenient_until is not None
        self._last_position = inf if lenient_until is None else lenient_until
        self._cells = ClientCells(rules, self.steps, self._key, self._is_lenient)
        self._cells.visible = self._list_visible() if splits_on_property_reads else set()
        self._focus: list[Client] = []
        self._reached: list[State] = []  # by silent steps before the current line
        if self._is_lenient:
            self._free_postponed()
            self.hidden_tracker.limit = MAX_LENIENT_STATES

    def _list_visible(self) -> set[str]:
        """The private variables that a property may read while their client is not in the focus.

        `forall c. waits[c] implies tries[c] > 0` changes only with the steps of c, and has none.
        """
        private = self.steps.private
        own = {name for name in private if not self.steps.find_resetting(name)}
        visible = set[str]()
        for clause in self.machine.checker.clauses:
            is_own = all(name in own and keys for name, keys in clause.cells.items())
            if not (is_own and len(clause.binders) == 1):
                visible |= clause.cells.keys() & private
        return visible

    def _numbers_other_sends(self) -> bool:
        """May a line give the connection of a message to a client outside its focus?

        If that number does not fit the client's first alternative, the send is never seen.
        """
        handlers = self.rules.instance.model.handlers
        messages = self.rules.binding.message.items()
        receivers = {x for name, y in messages if NUMBER in y for x in handlers.get(name, ())}
        initiated = {peer for _, peer in self.machine.list_initiators()}
        return not (receivers & initiated).isdisjoint(self.steps.kinds)

    def _free_postponed(self) -> None:
        """Moves the postponed steps into a rule without budgets."""
        postponed, rules = self.steps.postponed, self.rules.silent_rules
        for n, rule in reversed([*enumerate(rules)]):
            others = tuple(x for x in calls_in([rule.plan]) if x.action not in postponed)
            if not others:
                del rules[n]
            elif len(rule.plan) == 1 and rule.plan[0].is_once:
                plan = [PlanItem(others)]
                rules[n] = replace(rule, plan=plan, own_plan=plan)
        if postponed:
            self.rules.add_silent_rule(postponed, run=UNLIMITED)

    def _hidden_steps(
        self,
        config: Config,
        runs: Counts,
        decoded: DecodedEvent,
        plans: SilentPlans,
        restarts: list[DecodedEvent],
    ) -> Iterator[HiddenRun]:
        """To count steps that have no budget would only keep equal configurations apart."""
        if self._is_lenient:
            runs_of = dict(enumerate(x.silent.run for x in self.rules.silent_rules))
            plans = [(None if n is None or runs_of[n] == UNLIMITED else n, x) for n, x in plans]
        return super()._hidden_steps(config, runs, decoded, plans, restarts)

    def _cut(self, why: str) -> None:
        if self._is_lenient:
            raise EndlessSteps
        super()._cut(why)

    def _key(self, config: Config) -> Hashable:
        return super()._key(config), config.alternatives

    def list_read_variables(self) -> Iterable[str]:
        return [x for x in super().list_read_variables() if not x.startswith(f"{CONTACTS} ")]

    def _list_foci(self, decoded: DecodedEvent) -> list[list[Client]]:
        """The clients that a line names. If it leaves one open, each is tried in turn."""
        named: list[Client] = []
        others: list[Client] = []
        for comparison, _ in (*decoded.before, *decoded.after):
            for kind, name in self.steps.list_compared(comparison.expr):
                if (client := Client(kind, decoded.env.get(name))) in self.steps.list_clients(kind):
                    named.append(client)
        for call in calls_in(decoded.kind.plans):
            role = self._roles.get(call.action)
            if not role or (call.only_received and not self.rules.handles(call, decoded)):
                continue
            clients = self.steps.list_clients(role.kind)
            with suppress(ForeignValue):  # the step itself reports it
                given = self._read_client(decoded, call, role.parameter)
                if given is None or call.indexed:
                    others += clients
                elif Client(role.kind, given) in clients:
                    named.append(Client(role.kind, given))
        has_several_steps = any(len(x) > 1 for x in decoded.kind.plans if x)
        has_several_steps |= any(call.repeats for call in calls_in(decoded.kind.plans))
        self.is_partial |= bool(others) and has_several_steps
        foci = [[*named, client] for client in dict.fromkeys(others)] or [named]
        return [list(dict.fromkeys(focus)) for focus in foci]

    def _read_client(self, decoded: DecodedEvent, call: ActionCall, parameter: str) -> object:
        arguments = self.rules.read_arguments(decoded, call, 0)
        if parameter:
            return arguments.get(parameter)
        wanted = self.delivery.wanted_by(call, arguments, decoded.received)
        if not wanted or len(wanted.patterns) != 1:
            return None
        return wanted.patterns[0].known.get(len(wanted.kind.full.fields) - 1)

    def happen(self, configs: list[Config], decoded: DecodedEvent) -> list[Config]:
        if decoded.event.seq > self._last_position:
            raise EndlessSteps
        trials = list(product(self._list_foci(decoded), configs))
        successors = [x for f, c in trials for x in self._happen_in_focus(c, decoded, f, [])]
        if not (successors or self.thorough):  # only now does it try each involved client
            for focus, config in trials:
                for client in _list_new(self._cells.list_involved(config, []), focus):
                    successors += self._happen_in_focus(config, decoded, [*focus, client], [])
        if self._is_lenient and len(successors) > 1:
            successors = self._cells.join(successors)
        return self.tracker.distinct(successors)

    def catch_up(self, config: Config, decoded: DecodedEvent) -> Config:
        """Also drops the alternatives of the focus, which would overwrite what a step changes."""
        focus = self._focus = self._list_foci(decoded)[0]
        rules = enumerate(self.rules.silent_rules)
        inferred: SilentPlans = [(n, rule.plan) for n, rule in rules if not rule.is_counted]
        for after in self.after_hidden_steps([config], decoded, inferred, []):
            if not any(self._cells.awaits_crash(after.state, x) for x in focus):
                others = (x for x in read_alternatives(after).items() if x[0] not in focus)
                return replace(after, alternatives=Map(others))
        return config

    def _happen_in_focus(
        self, config: Config, decoded: DecodedEvent, focus: list[Client], contacted: list[Client]
    ) -> list[Config]:
        cells = self._cells
        # The server's postponed steps must also come before what it sends to their client.
        is_complete = self.thorough and bool(self.steps.of_servers)
        if is_complete:
            focus = focus + _list_new(cells.list_involved(config, []), focus)
        unfolded = focus + _list_new(contacted, focus)
        self._focus, self._reached = focus, []
        successors = super().happen(self.tracker.truncate(cells.unfold(config, unfolded)), decoded)
        states = [*self._reached, *(x.state for x in successors)]
        # What a server sends to another client has to arrive in each of its alternatives.
        others = _list_new(cells.list_contacted(config, states, is_complete), unfolded)
        if is_complete and (more := others + _list_new(cells.list_involved(config, states), focus)):
            return self._happen_in_focus(config, decoded, focus + _list_new(more, focus), [])
        if others:
            return self._happen_in_focus(config, decoded, focus, contacted + others)
        for client in unfolded:
            successors = cells.fold(successors, client, decoded.event.seq, self.guide)
        return successors

    def _after_hidden_step(self, config: Config, progress: EventProgress) -> Config:
        self._reached.append(progress.state)
        return super()._after_hidden_step(config, progress)

    def explain(self, config: Config, decoded: DecodedEvent) -> Iterator[Config]:
        """A crash reaches the focus first, or each of its clients would double the candidates."""
        if any(self._cells.awaits_crash(config.state, x) for x in self._focus):
            return iter(())
        return super().explain(config, decoded)

    def _run_if_enabled(
        self, attempt: Attempt, progress: EventProgress, item: PlanItem
    ) -> Iterable[EventProgress]:
        """A step is not disabled just because a crash has yet to arrive, or by the focus."""
        calls = [(x, role.parameter) for x in item.calls if (role := self._roles.get(x.action))]
        is_open = False
        with suppress(ForeignValue):  # the step itself reports it
            is_open = any(
                x.indexed or self._read_client(attempt.decoded, x, name) is None
                for x, name in calls
            )
        is_early = any(self._cells.awaits_crash(progress.state, x) for x in self._focus)
        self.is_partial |= is_open
        if is_open or (calls and is_early):
            return self._run_rounds(attempt, progress, item)
        return super()._run_if_enabled(attempt, progress, item)

    def _run_call(
        self, attempt: Attempt, progress: EventProgress, call: ActionCall, args: Env
    ) -> Iterator[EventProgress]:
        """Takes only the steps of the clients in the focus."""
        role = self._roles.get(call.action)
        if role is None:
            yield from super()._run_call(attempt, progress, call, args)
            return
        kind, name, _ = role
        may_precede_crash = attempt.is_hidden and (
            call.action.origin.is_implicit or self._is_lenient
        )
        for client in self._focus:
            if client.kind != kind or args.get(name, client.identity) != client.identity:
                continue
            is_early = self._cells.awaits_crash(progress.state, client)
            if is_early and not may_precede_crash:
                self.is_partial |= bool(progress.moves)  # the same line has the crash
                continue
            given = args | {name or SENDER: client.identity} if name or attempt.is_hidden else args
            if is_early and self._is_lenient:
                runs = self._run_before_crash(attempt, progress, call, given, client)
            else:
                runs = super()._run_call(attempt, progress, call, given)
            for run in runs:
                if name or run.received[-1].values[-1] == client.identity:
                    yield run

    def _run_handler(
        self,
        attempt: Attempt,
        progress: EventProgress,
        call: ActionCall,
        args: Env,
        wanted: WantedMessage,
    ) -> Iterator[EventProgress]:
        """Does not try the messages of other clients, of which there may be a hundred."""
        if SENDER in args:
            args = dict(args)
            place, sender = len(wanted.kind.full.fields) - 1, args.pop(SENDER)
            known = [x.known for x in wanted.patterns] or [{}]
            patterns = [MessagePattern(wanted.kind, {place: sender} | x) for x in known]
            wanted = WantedMessage(wanted.kind, wanted.receiver, patterns)
        return super()._run_handler(attempt, progress, call, args, wanted)

    def _run_before_crash(
        self, attempt: Attempt, start: EventProgress, call: ActionCall, args: Env, client: Client
    ) -> Iterator[EventProgress]:
        """Runs a silent step as it was before the crashes that have yet to reach its client."""
        pending = self._cells.list_pending(start.state, client)
        is_of_server = call.action in self.steps.of_servers
        if is_of_server:  # what it sends is not yet in vain
            start = replace(start, state=write_cells(start.state, dict.fromkeys(pending, 0)))
        for run in super()._run_call(attempt, start, call, args):
            arrived = pending.items() - self._cells.list_pending(run.state, client).items()
            cells = pending if is_of_server else self._cells.list_resets(client, dict(arrived))
            yield replace(run, state=write_cells(run.state, cells))


def _list_new(clients: Iterable[Client], known: list[Client]) -> list[Client]:
    return [x for x in dict.fromkeys(clients) if x not in known]
