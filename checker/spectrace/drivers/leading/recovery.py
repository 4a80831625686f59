"""Ends the faults after a walk, and waits until the code has recovered.

The goals and their rules are those of `run --simulate` (goals.py and judging.py in
spectrace_impl/runtime/). For `raft`, some server has to commit a new entry, and then all have to
commit that many. Then the liveness properties of the spec have to be satisfied.

A network that may lose messages loses those in transit. From then on, messages arrive in order, and
random actions, which here include requests and timers, come only when none waits. Needless
time-outs may keep a slow follower from ever catching up, so after a while each kind of action is
avoided in turn. The code has stalled if no goal comes nearer in any of these turns, nor in a
time that is long compared with its timers. Code that reads the clock gets many more timers.

Where the test itself may be to blame, as with a bound that stops all elections, the recovery is
inconclusive. All choices follow from the walk's seed, so a stall can be saved and shrunk.

The settings' `may_block` excuses a stall only if it needs a fault. So such a walk is repeated
without its faults, and later walks are still judged.
"""

from __future__ import annotations

import random
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Any

from spectrace.core.interface.errors import Error, SettingsError
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.errors import Mismatch
from spectrace.drivers.graph import TURN, AbstractInput, InputGraph, Plan, Situation
from spectrace.drivers.leading.events import REDELIVERY, TIMER, Event, Offer
from spectrace.drivers.leading.player import (
    SimulatedBehaviour,
    SimulatedRun,
    SimulationPlayer,
    find_process,
)
from spectrace.drivers.leading.walks import draw_action
from spectrace.drivers.models.machine import Signature
from spectrace.drivers.models.opening import GOAL_ERRORS
from spectrace.drivers.player import Behaviour, Chooser
from spectrace.drivers.shrinking import follow
from spectrace.drivers.strategies import Walker, is_fault
from spectrace.drivers.tracking import call_spec

PATIENCE = 200  # actions in a turn
HASTY_PATIENCE = 10  # in the trials of shrinking
IDLE_COST = 0.1  # of an action without a visible effect, such as most ticks of a clock
CLIENT_PAUSE = 8  # a store that does not get on is offered a command once in so many actions
SHOWN_STEPS = 15  # of a recovery that has failed
MAX_STEPS = 30_000  # of one recovery
MAX_POLLS = 40_000  # further timers, for code that may be polling until a deadline
MAX_BURST = 200  # deliveries in a row; messages may circulate for ever
BURSTS = 15  # of those fill a turn
PERIOD = 20  # actions with the same weights
FAIR_TRIES = 15  # after so many futile steps of an action, its bound is not to blame
JUDGED_CALLS = 24  # of a recovery; many open ones would make its history too hard to check
FREE_STEPS = 3_000  # beyond these, recoveries take at most a share of all steps
SHARE = 0.15
WATCHING_SHARE = 0.25  # of their steps, for the long ones that see whether a condition stays true

Goal = tuple[str, str]  # a node, and what is wrong with it until the goal is reached
LIVENESS = "the cluster", "does not satisfy a liveness property"


class Inconclusive(Exception):
    """A recovery has shown nothing, for the reason in its text."""


def _is_mishap(input: AbstractInput) -> bool:
    return is_fault(input) or input.signature is REDELIVERY


class RecoveringPlayer(SimulationPlayer):
    """Lets the code recover after its behaviours, up to the first one that has `stalled`."""

    def __init__(self, graph: InputGraph, runtime: Runtime, fixtures: Mapping[str, Any]) -> None:
        super().__init__(graph, runtime, fixtures)
        self.patience = 0  # with 0, there is no recovery
        self.is_shrinking_stall = False  # then a stall is the error of its behaviour
        self.stalled: SimulatedBehaviour | None = None
        self.excused: SimulatedBehaviour | None = None  # the first stall that `may_block` excuses
        self.recoveries = 0
        self.recovery_steps = 0
        self.watching_steps = 0
        self.why_unjudged: str | None = None
        self.hindered: str | None = None  # a missed goal, with the obstacle in its way
        self.bounds: dict[str, str] = {}  # the same, for each size that has been an obstacle
        self.mistake: str | None = None  # in the file of settings
        self.was_cut_short = False
        self.may_poll = True  # until that has been in vain
        self.active: set[str] = set()  # the replicas that have ever executed a command
        self.obligations: Any = None  # of the liveness properties, if any is a goal
        try:
            goals = self.monitor.base.goals
        except (Error, *GOAL_ERRORS) as why:
            self.why_unjudged = f"the settings cannot be used: {why}"
            if isinstance(why, SettingsError):  # a spec alone need not be meant to declare goals
                self.mistake = f"no recovery was judged: {why}"
            return
        if goals:
            protocol = goals.protocol
            self.loses_messages &= not protocol.reliable
            obligations = goals.make_obligations(
                [*graph.methods.intended, *graph.spec.machine.intended]
            )
            self.obligations = obligations if obligations.goals else None
            self.patience = PATIENCE if self.obligations else 0
            if protocol.service or protocol.operations or self.requests:
                self.patience = PATIENCE
                self.why_unjudged = "no walk has left anything to finish"

    def play(self, plan: Plan, choose: Chooser, fires_timers: bool = False) -> Behaviour:
        has_steps = self.recovery_steps - self.watching_steps < FREE_STEPS + SHARE * self.steps
        is_due = not self.stalled and (has_steps or not isinstance(choose, Walker))
        if not (self.patience and (is_due or self.is_shrinking_stall)):
            return super().play(plan, choose)
        run = _RecoveringRun(self, plan)
        self.play_run(run, choose)
        if not run.is_excused:
            return run.behaviour
        calm = _RecoveringRun(self, plan)
        calm.may_lose = False
        self.play_run(calm, follow([x for x in run.inputs if not _is_mishap(x)], is_lenient=False))
        return (
            calm.behaviour
            if calm.behaviour.error or calm.behaviour is self.stalled
            else run.behaviour
        )

    def list_unrecovered(self) -> Iterator[NotChecked]:
        if stalled := self.stalled or self.excused:
            entry = self.monitor.base.goals.stall
            if self.stalled and entry.is_excused:
                reason = "the code stalls without any fault, which `may_block` does not excuse"
                entry = replace(entry, reason=reason, remedy="correct the code", weight=Weight.GAP)
            warning = "; ".join(map(" ".join, stalled.stalls))
            yield replace(entry, warning=f"after the faults have ended, {warning}")
        if self.stalled:
            return
        if self.was_cut_short:
            reason = f"a recovery was cut short after {MAX_STEPS:,} steps"
            yield NotChecked(
                Unchecked.DEADLOCK,
                "stall",
                reason,
                "shorten the code's timers",
                Weight.GAP,
                Cause.STALL,
                seen="cut short",
            )
        elif self.mistake:
            remedy = "correct the settings"
            yield NotChecked(
                Unchecked.DEADLOCK,
                "stall",
                self.mistake,
                remedy,
                Weight.GAP,
                Cause.STALL,
                seen="settings",
            )
        elif self.bounds:
            # The size may have nothing to do with the goal. To declare it excuses no other stall.
            remedy = 'to tell whether the code stalls, raise it with -D or make it "unbounded"'
            for name, reason in self.bounds.items():
                yield NotChecked(
                    Unchecked.DEADLOCK, f"stall at {name}", reason, remedy, Weight.GAP, Cause.STALL
                )
        elif self.hindered or (self.why_unjudged and not (self.recoveries or self.excused)):
            reason = self.hindered or f"no recovery was judged: {self.why_unjudged}"
            remedy = "change that, if the code has to recover"
            yield NotChecked(Unchecked.DEADLOCK, "stall", reason, remedy, Weight.NOTE, Cause.STALL)


class _RecoveringRun(SimulatedRun):
    player: RecoveringPlayer
    may_lose = True  # may the messages in transit be lost before the recovery?
    _polls = 0
    is_excused = False  # has it stalled after a fault, which `may_block` allows?

    def _run(self, choose: Chooser) -> None:
        super()._run(choose)
        player = self.player
        behaviour = self.behaviour
        self._walked = len(self.inputs)
        self._judged = self.history
        has_steps = player.watching_steps <= WATCHING_SHARE * player.recovery_steps
        self._watches = has_steps or not isinstance(choose, Walker)
        gaps = dict(player.obligations.gaps) if player.obligations else {}
        try:
            behaviour.stalls = self._recover()
        except Inconclusive as why:
            player.why_unjudged = str(why)
        self._check_history(self._judged)
        player.recovery_steps += len(self.inputs) - self._walked
        if behaviour.stalls:
            shown = self._walked + SHOWN_STEPS
            behaviour.recovery = self.inputs[self._walked : shown]
            del self.inputs[self._walked :]
            del behaviour.effects[shown + 1 :], behaviour.states[shown + 1 :]
            has_fault = self.network.has_dropped or any(map(_is_mishap, self.inputs))
            self.is_excused = has_fault and bool(self._goals.protocol.may_block)
            if self.is_excused:
                player.excused = player.excused or behaviour
                if player.obligations:  # it has judged them, and leaves no gap
                    player.obligations.judged |= player.obligations.stalled
                    player.obligations.gaps = gaps
            elif player.is_shrinking_stall:
                raise Mismatch("the code does not recover")
            else:
                player.stalled = behaviour
        if self._polls > MAX_POLLS and not player.stalled:  # later walks need their recoveries
            player.recovery_steps -= self._polls
            player.may_poll = False

    @property
    def _goals(self) -> Any:
        try:
            return self.monitor.model.goals
        except (Error, *GOAL_ERRORS) as why:
            raise Inconclusive(f"the settings cannot be used: {why}") from None

    def _recover(self) -> list[Goal]:
        """Returns the goals that were missed. Raises Inconclusive, and the errors of the code."""
        if self.network.stopped:
            raise Inconclusive("a process has stopped for good")
        self.limits_calls = False
        self._rng = random.Random(self.behaviour.plan.seed)
        self._missed: list[Goal] = []
        self._resting: set[str] = set()  # the actions that the spec's liveness does without
        self._judges_liveness = False  # has the wait for the liveness properties begun?
        self._weights: dict[Signature | None, float] = {}
        self._has_waited = False
        # Without timers or such actions, the test gives the code no occasion to repeat a message.
        can_repeat = self.runtime.has_timers or not self._goals.lacks_actions
        loses = self.player.loses_messages and can_repeat and self.may_lose
        self.behaviour.lost = len(self.network.pending) if loses else 0
        self.network.drop(lambda _: True, keeps_pending=not loses)
        if self._goals.protocol.service:
            progress = self._follow_store()
        else:
            progress = self._follow_requests() if self.calls else self._follow_operations()
        try:
            self._pursue(progress)
            if self._missed and (obstacle := self.find_obstacle((), ())):
                raise Inconclusive(obstacle)
        except Inconclusive as why:
            self.player.why_unjudged = str(why)
            self._missed = []
            self._has_waited = False
        if self.player.obligations and not self._missed:
            self._missed = self._judge_liveness(self.player.obligations)
        self.player.recoveries += self._has_waited and not self._missed
        return self._missed

    def _pursue(self, progress: Iterator[list[Goal]], length: float = 1) -> None:
        """Takes steps until the goals are reached, or leaves them in `_missed`."""
        self._progress = progress
        self._length = length  # of the wait, as a multiple of the patience
        self._seen: set[object] = set()
        self._burst = 1  # the steps since the last action
        self._spent: float = 0  # the cost of the actions of this turn
        self._kinds: dict[Signature | None, None] = {None: None}
        self._has_backlog = False  # did messages still wait at the last action?
        self._avoided: Signature | None = None
        self._missed = []
        self._reacted_at: dict[str, int] = {}  # when a message last had an effect on each node
        self._looked_at: dict[str, Any] | None = None  # these two are for `list_following`
        self._served: list[object] = []
        self._clock = 0  # counts the actions
        self._drift = self.runtime.loop.drift  # it grows whenever the code reads a clock
        self._take_steps(self._choose)
        self._has_waited |= bool(self._seen)

    def _judge_liveness(self, obligations: Any) -> list[Goal]:
        self._judges_liveness = True
        self._followed = 0  # the states that the obligations have seen
        first = len(self.inputs) - self._polls
        obligations.begin()
        self._follow_states()
        obligations.end_faults(self.monitor.state)
        judge = self._goals.make_judge(obligations, self, self._goals.protocol.sizes, self._watches)
        try:
            return list(judge.find_stalls(has_lost=True))  # the code's retries may need any action
        except Inconclusive as why:
            obligations.gaps |= {x.name: f"a recovery was given up, as {why}" for x in judge.goals}
            return []
        finally:
            if self._watches:
                self.player.watching_steps += len(self.inputs) - self._polls - first

    def _follow_states(self) -> None:
        obligations = self.player.obligations
        obligations.use(self._goals.instance)
        states = self.monitor.states
        for n in range(self._followed, len(states)):
            before, state = states[n - 1], states[n]
            changed = [x for x in state | before if state.get(x, ...) is not before.get(x, ...)]
            obligations.follow(self.monitor.model.pad(state), changed if n else None)
        self._followed = len(states)

    def play_round(self, length: float, resting: set[str], goes_on: Callable[[], bool]) -> None:
        def list_goals() -> list[Goal]:
            self._follow_states()
            return [LIVENESS] if goes_on() else []

        self._resting = resting
        self._pursue(iter(list_goals, None), length)

    def find_obstacle(self, cone: Collection[str], unneeded: Collection[str]) -> str | None:
        """Any action counts, also outside the `cone`, since the code may do more than the spec."""
        self._missed = self._missed or [LIVENESS]
        obstacle = call_spec(partial(self._search_obstacle, self._goals), unneeded)
        if obstacle:
            self.player.hindered = self._describe_miss(obstacle)
        return obstacle

    def _describe_miss(self, obstacle: str) -> str:
        return f"{' '.join(self._missed[0])}, but {obstacle}"

    # ── steps ──

    def _choose(self, offer: Situation, is_busy: bool) -> AbstractInput | None:
        assert isinstance(offer, Offer)
        if not self._seen or self.monitor.changed or self.endings or self._burst == 0:
            self._update_goals()
        if not self._missed:
            # A message in transit may undo what has to stay true.
            self._burst += 1
            must_stay = self._judges_liveness and self.player.obligations.must_stay
            if must_stay and offer.deliveries and self._burst < MAX_BURST:
                return offer.find_delivery(next(iter(offer.deliveries.values())))
            return None
        if len(self.inputs) - self._walked - self._polls > MAX_STEPS:
            self.player.was_cut_short = True
            raise Inconclusive("it takes too many steps")
        self.network.redeliveries.clear()
        if self._burst and (self.network.sent or self.monitor.changed):
            self._reacted_at[str(offer.actor)] = self._clock
        # In a fixed order, two proposers could outbid each other for ever.
        first = list(islice(offer.deliveries.values(), MAX_BURST if self._has_backlog else 1))
        waiting = (
            TURN if is_busy else offer.find_delivery(self._rng.choice(first)) if first else None
        )
        # Only a wait that can end in a stall has to try hard.
        may_stall = not self._judges_liveness or (
            self._length >= 1 and any(self.player.obligations.unmet.values())
        )
        if self._burst == 0:
            is_idle = may_stall and not (self.network.sent or self.monitor.changed)
            self._spent += IDLE_COST if is_idle else 1
        self._burst += 1
        if waiting and self._burst < MAX_BURST:
            return waiting
        self._burst = 0
        self._has_backlog = waiting is not None
        if self._has_backlog:
            self._spent += self.player.patience / BURSTS
        actions = self._list_allowed(offer)
        self._kinds.update((x.signature, None) for x in actions)
        if self._spent >= self.player.patience * self._length:
            self._tried_without.add(self._avoided)
            others = [kind for kind in self._kinds if kind not in self._tried_without]
            if not (others and may_stall):
                if TIMER not in actions or self.player.patience != PATIENCE:
                    return None
                is_early = self.runtime.now < self._deadline
                return TIMER if is_early or (may_stall and self._polls_again()) else None
            self._avoided = others[0]
            self._spent = 0
        return self._draw_action(actions) if actions else waiting

    def _polls_again(self) -> bool:
        """May the code be waiting for a deadline that is no timer? Counts a further timer then."""
        is_polling = self.player.may_poll and self.runtime.loop.drift > self._drift
        if not is_polling or (self._reacted_at and not self.waiting):
            return False
        self._polls += 1
        return self._polls <= MAX_POLLS

    def _list_allowed(self, offer: Offer) -> list[Event]:
        self._clock += 1
        goals = self._goals
        withheld = goals.faults | self._resting
        actions = [x for x in offer.actions.values() if not (is_fault(x) or x.name in withheld)]
        calm = [x for x in actions if x.name not in goals.protocol.replaces_leader]
        if len(calm) == len(actions):
            return actions
        # Even without a leader, the last failover gets some time to take effect.
        grace = min(PERIOD, self.player.patience // 2)
        if calm and self._clock <= grace:
            return calm
        reacting = [x for x, at in self._reacted_at.items() if calm and at > self._clock - grace]
        if calm:
            state = dict(self.monitor.state)
            reacting += goals.list_following(self._looked_at or state, state, self._served)
            self._looked_at = state
        return actions if goals.needs_failover(self.monitor.state, reacting) else calm

    def _draw_action(self, actions: list[Event]) -> Event:
        count = self._tries.total()
        if count % PERIOD == 0:
            self._weights.clear()
        actions = [x for x in actions if x.signature is not self._avoided] or actions
        service = self._goals.protocol.service
        if service and count > 2 * PERIOD and self._rng.random() * CLIENT_PAUSE > 1:
            actions = [x for x in actions if x.name != service.action] or actions
        chosen = draw_action(self._rng, actions, self._weights)
        self._tries[chosen.signature] += 1
        return chosen

    def _update_goals(self) -> None:
        """Sets the goals that are left. If they are new, the wait for them begins again."""
        try:
            self._missed = next(self._progress, [])
        except KeyError as missing:
            raise Inconclusive(f"the driver does not show `{missing.args[0]}`") from None
        except GOAL_ERRORS as why:
            raise Inconclusive(f"a goal has no value: {why}") from None
        if self._missed and tuple(self._missed) not in self._seen:
            self._seen.add(tuple(self._missed))
            self._tries = Counter[Signature | None]()
            self._tried_without: set[Signature | None] = set()
            self._spent = 0
            now = self.runtime.now
            longest = max((x.due - now for x, _ in self.runtime.list_timers()), default=0)
            self._deadline = now + self._length * self._goals.compute_patience(longest)

    def _search_obstacle(self, goals: Any, unneeded: Collection[str]) -> str | None:
        """Why the test, rather than the code, may have missed the goals."""
        player = self.player
        state = self.monitor.state
        if self.runtime.at_rest and self.runtime.has_timers and self._holds_timers():
            return "the timers of the code cannot fire"
        if fault := next((x.name for x in self.inputs if x.name in goals.faults), None):
            return f"`{fault}` may have done lasting harm"
        if self._has_backlog and not self.monitor.fits:  # it goes on beyond the bounds by itself
            return None
        taken = self.methods.outputs | self.methods.requested
        for position, step in enumerate(self.graph.spec.signatures):
            is_skipped = step in self.methods.skipped
            if step.kind == "handler" and is_skipped:
                return f"`{step.name}` is in `skip`"
            is_idle = step.is_switched_off or step.is_implicit or step.name in self._resting
            if step.kind != "action" or is_idle:
                continue
            if position not in player.guards.positions and step not in taken:
                is_enabled = any(
                    is_skipped or not x.unobserved for x in player.guards.list_enabled(position)
                )
                if is_enabled and not self.runtime.has_timers:
                    return f"the test never takes `{step.name}`"
            elif not (step.name in unneeded or self._has_tried(step)) and (
                bound := self.monitor.model.find_bound(position, state)
            ):
                obstacle = f"the size of `{bound}` stops `{step.name}`"
                player.bounds.setdefault(bound, self._describe_miss(obstacle))
                return obstacle
        return None

    def _has_tried(self, step: Signature) -> bool:
        """Was an action taken often in vain, also by a node that has missed its goal?"""
        events = (x for x in self.inputs[self._walked :] if isinstance(x, Event))
        takers = {str(find_process(x)) for x in events if x.signature is step}
        return self._tries[step] >= FAIR_TRIES and any(
            node in takers or node not in self._goals.nodes for node, _ in self._missed
        )

    # ── goals: each generator yields those that are left, before each step ──

    def _follow_store(self) -> Iterator[list[Goal]]:
        player = self.player
        action = self._goals.protocol.service.action
        if all(self.graph.spec.signatures[n].name != action for n in player.guards.positions):
            raise Inconclusive(f"the test never takes `{action}`")

        def count() -> dict[str, int]:
            executed: dict[str, int] = self._goals.count_executed(self.monitor.state)
            player.active.update(name for name in executed if executed[name])
            return executed

        before = max(count().values())
        while max((executed := count()).values()) <= before:
            is_tried = self._seen and self._tries.total() > PERIOD
            if is_tried and self._goals.has_used_all_commands(self.monitor.state):
                break
            yield [(name, f"executes no new command after {n:,}") for name, n in executed.items()]
        target = max(executed.values())
        while lagging := list(self._goals.list_lagging(count(), target)):
            # Even then, the others get some time to show that they execute commands too.
            is_tried = self._seen and self._tries.total() > PERIOD
            if is_tried and self._goals.has_fixed_primary(
                [*player.active], self.monitor.model.initial
            ):
                break
            yield lagging

    def _follow_operations(self) -> Iterator[list[Goal]]:
        begun: list[tuple[str, str]] = []
        states = self.behaviour.states
        steps = zip(self.inputs, self.behaviour.effects[1:], states, states[1:])
        for event, (process, sent, *_), before, state in steps:
            node = str(process)
            if isinstance(event, Event) and node in self._goals.nodes:
                if event.name == "crash" and self._goals.protocol.fails:
                    raise Inconclusive("under `fails`, a crash is for good")
                # Without an effect, the code may have refused a step that the spec refuses too.
                is_certain = not (event.envelope or event.unobserved)
                if not is_fault(event) and (sent or state != before or is_certain):
                    name = f"on {event.envelope.name}" if event.envelope else event.name
                    begun += [x for x in self._goals.list_begun(node, name) if x not in begun]
            begun = self._goals.list_unfinished(begun, state)
        while begun := self._goals.list_unfinished(begun, self.monitor.state):
            yield [(node, f"does not finish `{name}`") for node, name in begun]

    def _follow_requests(self) -> Iterator[list[Goal]]:
        first = len(self.calls)
        taken = {(x.owner, x.name): x for x, was_enabled in self.calls if was_enabled}
        answering = defaultdict[str, set[object]](set)  # the nodes, by kind of request
        statuses = {}  # of the latest new call, by node and kind
        self.endings.clear()
        while True:
            if len(self.calls) <= first + JUDGED_CALLS:
                self._judged = self.history
            for number, status in self.endings:
                call, was_enabled = self.calls[number]
                if number >= first and status == "ok":
                    answering[call.name].add(call.owner)
                elif number >= first and was_enabled:
                    statuses[call.owner, call.name] = status
            self.endings.clear()
            for key, call in list(taken.items()):
                may_refuse = statuses.get(key) == "refused" or self._has_leader(call)
                is_answered = self._goals.is_answered(call.owner, answering[call.name], may_refuse)
                if is_answered or self._lacks_clients(call):
                    del taken[key]
            yield [(str(find_process(x)), f"does not answer `{x.name}`") for x in taken.values()]

    def _has_leader(self, request: Event) -> bool:
        """Is there a sign that not every node has to take this request?"""
        position = self.find_action(request)
        if self._goals.protocol.leads or position is None:
            return bool(self._goals.protocol.leads)
        base = self.monitor.base
        identities, _ = base.split_guards(position)
        return not all(any(base.list_enabled(position, base.initial, (), me)) for me in identities)

    def _lacks_clients(self, request: Event) -> bool:
        """May the node of a request be waiting for other requests?"""
        position = self.find_action(request)
        owes_reply = any(self.calls[number][1] for number in self._list_open(request.owner))
        if position is None or owes_reply:
            return False
        action = self.graph.spec.signatures[position]
        if any(
            x.owner == request.owner and not x.unobserved
            for x in self.player.guards.list_enabled(position)
        ):
            return False
        return bool(self._goals.waits_for_clients(action.process, action.name))
