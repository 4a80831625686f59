"""Infers the lanes and arrows of a TLA+ behaviour from the unchanged module.

messages.py finds the elements that each step takes from a collection. Such an element is a
*message* if a step of another *actor* has added it, and a collection with messages is a *channel*.
What remains is to tell who takes each step. The first of these that gives an answer counts:

1. PlusCal says so, or the action has a parameter `self`.
2. A field such as `to` of a message that it takes, or `from` of one that it adds.
3. The key at which it changes its own state, as in `term[i]`.
4. An argument that names a process.

Other steps share a lane if they use the same variables, like those of a coordinator or of the two
ends of a link. Where the evidence is weak or contradictory, a step has no lane and no arrow.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress

from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.report.changes import natural_sort_key
from spectrace.core.report.tla.calls import Call
from spectrace.core.report.tla.display import TlaDisplay
from spectrace.core.report.tla.messages import Item, Messages, Path, Traffic, read_entries
from spectrace.core.report.trace.actors import DATA_TYPE_NAMES
from spectrace.core.report.trace.events import TakenMessage, TraceEvent
from spectrace.core.tla.replay import Behaviour
from spectrace.core.tla.semantics.errors import EvaluationError
from spectrace.core.tla.semantics.evaluator import Evaluator, Step
from spectrace.core.tla.semantics.terms import Kind, Level, Term, walk
from spectrace.core.tla.semantics.values import Function, ModelValue, Value, is_record

SENDER = re.compile(r"m?_?(from|src|source|sender|sndr)_?(id|node)?", re.I)
RECEIVER = re.compile(r"m?_?(to|dst|dest|destination|receiver|rcvr|recipient)_?(id|node)?", re.I)
KIND = re.compile(r"m?_?(type|kind|tag)", re.I)
# A step that only removes an element may be a receipt or a loss. Nothing but its name tells.
WORD = r"(?:^|_|(?=[A-Z]))(?i:{})"
RECEIVES = re.compile(WORD.format("receiv|recv|rcv|handle|deliver|consum|get|take"))
LOSES = re.compile(WORD.format("los[est]|drop"))
WIPES = re.compile(WORD.format("crash|re(start|set|boot)|fail"))
DUPLICATES = re.compile(WORD.format("dup"))
CONSTANT_UNITS = 2_000  # the most work (see `Meter`) for the value of a constant


class Lanes:
    """The `events` of the steps, the `names` of the lanes, and their values (`actors`)."""

    def __init__(
        self, display: TlaDisplay, evaluator: Evaluator, behaviour: Behaviour, calls: Sequence[Call]
    ) -> None:
        self._display = display
        self._evaluator = evaluator
        self._calls = calls
        self._steps = behaviour.steps
        self._states = behaviour.states
        messages = Messages(evaluator, behaviour)
        self._traffic = traffic = messages.traffic
        self._queues = messages.queues
        self._untested = untested = messages.untested
        self.caveats = [f"arrows were inferred only after step {untested}"] if untested else []

        self._data = set(self._list_data())
        self._processes = self._find_processes(messages.domains)
        if any(_is_compound(item) for step in traffic for item in step.taken):
            for step in (x for x, call in zip(traffic, calls, strict=True) if not call.origin):
                step.taken = {x: at for x, at in step.taken.items() if not self._is_table(x)}
        self._removals = {  # by an element and the step that added it
            taken: number
            for number, step in enumerate(traffic, 1)
            for taken in step.taken.items()
            if taken[0] in step.removed
        }
        self._channels = {self._find_shape(x.path) for step in traffic for x in step.taken}
        self._unclear: set[int] = set()  # steps that could be of either of two processes
        self._actors: list[Value] = [None]  # by the number of a step
        for number in range(1, len(calls) + 1):
            self._actors.append(None if self._is_fault(number) else self._find_actor(number))
        self.actors = set(self._actors) - {None}
        self.owned = self._find_owned()
        self.actors.update(*self.owned.values())  # also those that take no step
        self._lanes = [None if x is None else display.value(x) for x in self._actors]
        shared = self._add_shared_lanes()
        self.names = [*shared, *sorted(map(display.value, self.actors), key=natural_sort_key)]
        self.events = [self._make_event(number) for number in range(1, len(calls) + 1)]

    # ── which values are processes ──

    def _list_data(self) -> Iterator[Value]:
        """Yields the named elements of constants such as `Values` and `Key`."""
        for constant in self._display.model.constants:
            if constant.name.lower().removesuffix("s") in DATA_TYPE_NAMES:
                with suppress(EvaluationError, WorkLimitExceeded), Meter(CONSTANT_UNITS).running():
                    if type(elements := self._evaluator.evaluate(constant.term)) is frozenset:
                        yield from (x for x in elements if type(x) is not int)

    def _find_processes(self, domains: list[frozenset[Value]]) -> set[Value]:
        """The senders of messages, and the domains that have an argument or an address in them."""
        added = [item for step in self._traffic for item in step.added]
        senders = _read_fields(added, SENDER)
        arguments = {x for call in self._calls for x in call.arguments.values() if _is_name(x)}
        named = senders | arguments | _read_fields(added, RECEIVER)
        keys = [{part for key in domain for part in _split_key(key)} for domain in domains]
        chosen = [x for x in keys if x & named or all(type(key) is ModelValue for key in x)]
        models = {x for x in arguments if type(x) is ModelValue}
        return senders.union(models, *chosen) - self._data

    def _find_owned(self) -> dict[str, frozenset[Value]]:
        """The variables with an entry for each actor, and their keys.

        An array has numbers too. So numbered processes must be seen to change their own entries.
        """
        found, proven = {}, set()
        for variable in self._display.model.variables:
            keys = _only(frozenset(read_entries(state[variable.index])) for state in self._states)
            if keys and keys <= self._processes and keys & self.actors:
                changed = (
                    (actor, {x[1] for x in traffic.changed if x[0] == variable.index + 1})
                    for actor, traffic in zip(self._actors[1:], self._traffic, strict=True)
                )
                are_own = [actor in entries for actor, entries in changed if entries]
                is_named = int not in map(type, keys)
                if is_named or all(are_own):
                    found[variable.name] = keys
                    proven |= {keys} if is_named or are_own else set()
        return {name: keys for name, keys in found.items() if keys in proven}

    def _list_keys(self, path: Path) -> list[Value]:
        """The processes on a path, as in `queue[p][q]` or `queue[<<p, q>>]`."""
        return [x for key in path[1:] for x in _split_key(key) if x in self._processes]

    def _find_shape(self, path: Path) -> Path:
        """What the paths to the channels of all processes have in common."""
        return path[0], *(x for x in path[1:] if type(x) is str and x not in self._processes)

    def _list_local(self, traffic: Traffic) -> list[Path]:
        """The paths that a step changes, except those of channels."""
        return [path for path in traffic.changed if self._find_shape(path) not in self._channels]

    # ── who takes a step ──

    def _is_fault(self, number: int) -> bool:
        """Is it a step of the network, which loses or duplicates a message?"""
        call, traffic = self._calls[number - 1], self._traffic[number - 1]
        local = self._list_local(traffic)
        if call.origin or "self" in call.arguments or any(map(self._list_keys, local)):
            return False
        if traffic.added or not traffic.removed:
            return bool(traffic.added and DUPLICATES.search(call.action))
        is_plain_removal = not local and all(map(_is_compound, traffic.removed))
        return bool(LOSES.search(call.action)) or (
            is_plain_removal and not RECEIVES.search(call.action)
        )

    def _find_actor(self, number: int) -> Value:
        call, traffic = self._calls[number - 1], self._traffic[number - 1]
        if "self" in call.arguments:
            return call.arguments["self"]
        if not call.arguments:  # a single process of PlusCal is at the label that names the step
            counters = read_entries(self._display.name_values(self._states[number - 1]).get("pc"))
            if (actor := _only(x for x, at in counters.items() if at == call.action)) is not None:
                return actor
        if call.origin:
            return None
        local = [self._list_keys(path) for path in self._list_local(traffic)]
        votes = Counter(key for keys in local for key in dict.fromkeys(keys))
        # What a process takes from a buffer of its own may be addressed to another.
        taken = [x for x in traffic.taken if _only(self._list_keys(x.path)) not in votes]
        arguments = [x for x in call.arguments.values() if _is_name(x) and x in self._processes]
        passed = [x for x in taken if _is_passed_on(x, traffic, set(votes or arguments))]
        removed = [item for item in taken if item in traffic.removed]
        addressed = (  # a message that is relayed keeps its sender
            _read_fields(passed, SENDER),
            _read_fields(removed, RECEIVER),
            _read_fields(traffic.added, SENDER) - _read_fields(traffic.taken, SENDER),
            _read_fields(taken, RECEIVER),
        )
        for names in addressed:
            if (actor := _only(names & self._processes)) is not None:
                return actor
        if best := [key for key in votes if votes[key] == max(votes.values())]:
            # Of `log[p][q]`, the outer key is the actor. An update of all keys has none.
            outermost = _only(keys[0] for keys in local if keys and keys[0] in best)
            given = [x for x in arguments if x in best]
            if given and outermost not in given:
                return given[0]
            if outermost is not None:
                return outermost
        return self._guess_actor(number, removed)

    def _guess_actor(self, number: int, removed: list[Item]) -> Value:
        """The actor of a step that changes no state of its own; None if nothing names one."""
        call, traffic = self._calls[number - 1], self._traffic[number - 1]
        indexes = self._find_indexes(self._steps[number - 1])
        # A coordinator's `Ask(p)` and `CountVote(p)` name the other end of their message.
        others = _read_fields(traffic.added, RECEIVER) - _read_fields(traffic.added, SENDER)
        senders = {self._actors[at] for at in traffic.taken.values()}
        is_tagged = all(
            any(map(self._is_tag, read_entries(x.value).values())) for x in traffic.taken
        )
        is_counted = is_tagged and self._list_local(traffic)
        named = {x for x in call.arguments.values() if _is_name(x)} & (self._processes - others)
        for name, value in call.arguments.items():
            if value not in named:
                continue
            is_sender = value in senders and any(len(self._list_keys(x.path)) > 1 for x in removed)
            if is_sender or (is_counted and value in senders and name not in indexes):
                continue
            if value in senders and name not in indexes and len(named) > 1:
                self._unclear.add(number)  # as in `Grant(candidate, voter)`
                return None
            if name in indexes or (type(value) is not int and name == next(iter(call.arguments))):
                return value  # a number that is no index may as well be a ballot
        return _only({key for item in removed for key in self._list_keys(item.path)} - senders)

    def _is_table(self, item: Item) -> bool:
        """Beside messages that are records, is it rather an entry of a set or list of names?"""
        is_listed = item.path not in self._queues or item.value in self._processes
        return is_listed and not (_is_compound(item) or self._is_tag(item.value))

    def _is_tag(self, value: Value) -> bool:
        return type(value) is str and value not in self._processes

    def _find_indexes(self, step: Step) -> set[str]:
        """The parameters by which the action of a step selects an entry of a variable."""
        selecting = [x for x in walk([step.term] if step.term else []) if x.kind is Kind.APPLY]
        keys = {x.operands[1] for x in selecting if x.operands[0].level is not Level.CONSTANT}
        names = {key.data.text for key in keys if key.kind is Kind.BOUND}
        for action in self._display.model.actions:
            if action.term is step.term and action.parameters:
                pairs = zip(action.parameters, action.arguments, strict=False)
                names = {name for name, argument in pairs if argument in keys}
        return names

    def _add_shared_lanes(self) -> list[str]:
        """Gives lanes to steps without an actor, if they exchange messages, and returns them."""
        variables = {
            variable.index + 1: variable.name for variable in self._display.model.variables
        }
        paths = [path for traffic in self._traffic for path in traffic.changed]
        public = {
            x[0] for x in paths if self._list_keys(x) or self._find_shape(x) in self._channels
        }
        own = [name for position, name in variables.items() if position not in public]
        changed = {variables[path[0]] for path in paths}
        unplaced = [n for n in range(1, len(self._lanes)) if self._lanes[n] is None]
        used: dict[int, set[str]] = {}
        writes: list[set[str]] = []
        groups: list[set[str]] = []
        for number in (n for n in unplaced if not (self._is_fault(n) or n in self._unclear)):
            written = {variables[path[0]] for path in self._traffic[number - 1].changed}
            used[number] = (written | _find_read(self._steps[number - 1].term)) & changed & set(own)
            writes.append(written & used[number])
            joined = used[number].union(*(x for x in groups if x & used[number]))
            groups = [*(x for x in groups if not x & joined), joined]
        groups = [x for x in groups if _is_one_process([y for y in writes if x & y])]
        for number, names in used.items():
            group = next((x for x in groups if x & names), set())
            origin = self._calls[number - 1].origin
            process = origin.label.process if origin else None
            self._lanes[number] = process or ", ".join(x for x in own if x in group) or None
        ends = [(n, x.at) for n in range(1, len(self._lanes)) for x in self._list_messages(n)]
        active = {self._lanes[n] for pair in ends for n in pair if n in used}
        for number in used:
            self._lanes[number] = self._lanes[number] if self._lanes[number] in active else None
        # A step that reads a coordinator's count of messages may be its step, whatever its keys.
        counting = {x[0] for n, _ in ends if n in used for x in self._traffic[n - 1].changed}
        for number, traffic in enumerate(self._traffic, 1):
            counting -= set() if number in used else {path[0] for path in traffic.changed}
        counts = {variables[position] for position in counting - public}
        for number, (call, step) in enumerate(zip(self._calls, self._steps, strict=True), 1):
            is_named = number in used or call.origin or "self" in call.arguments
            if counts and not is_named and counts & _find_read(step.term):
                self._lanes[number] = None
        return sorted(filter(None, active))

    # ── arrows ──

    def _list_messages(self, number: int) -> Iterator[TakenMessage]:
        """The taken elements of a step that another lane has sent to it."""
        traffic, actor, lane = self._traffic[number - 1], self._actors[number], self._lanes[number]
        name = self._calls[number - 1].action
        is_wiped = WIPES.search(name) and not RECEIVES.search(name)
        for item, at in traffic.taken.items():
            if is_wiped and item in traffic.removed:
                continue
            if at and self._is_fault(at):  # the network has duplicated it
                earlier = (n for n in range(1, at) if item in self._traffic[n - 1].added)
                at = max((n for n in earlier if not self._is_fault(n)), default=0)
            keys = self._list_keys(item.path)
            receivers = _read_fields([item], RECEIVER) & self._processes
            is_mine = actor in (*keys, *receivers, item.value)
            is_private = not is_mine and (receivers or self._actors[at] in keys)
            # If it only waits for a message, the arrow goes to the step that removes that.
            is_early = self._lanes[self._removals.get((item, at), 0)] == lane
            is_peeked = (is_private or is_early) and item not in traffic.removed
            # A set of plain values that all share is a pool, or a list of waiting processes.
            is_pooled = not (_is_compound(item) or is_mine or item.path in self._queues)
            is_pooled = is_pooled and (item in traffic.removed or not self._is_tag(item.value))
            # Within a lane, it is a process's own data, unless that has sent it to itself.
            is_looped = receivers == {actor} and _read_fields([item], SENDER) <= {actor}
            is_own = self._lanes[at] == lane and not is_looped
            if lane and self._lanes[at] and not (is_peeked or is_pooled or is_own):
                yield TakenMessage(self._display.value(item.value), self._lanes[at], lane, at)

    def _make_event(self, number: int) -> TraceEvent:
        call, traffic = self._calls[number - 1], self._traffic[number - 1]
        show = self._display.value
        lane = self._lanes[number]
        # The lane already shows the actor, so the first argument is left out if it is that.
        values = list(call.arguments.values())
        arguments = self._display.arguments(values[values[:1] == [self._actors[number]] :])
        inferred = tuple(sorted(self._list_messages(number), key=lambda x: (x.at, x.text)))
        tags = _read_fields(traffic.taken, KIND) | {
            x.value for x in traffic.taken if _is_name(x.value)
        }
        if inferred and len(tags) == 1 and (not arguments or any(map(is_record, values))):
            arguments = f" ← {show(*tags)}"  # a whole record would not fit
        sent, lost = [], []
        for item in traffic.added if lane and number > self._untested else ():
            receiver = _only(_read_fields([item], RECEIVER) & self.actors)
            is_gone = any(item in later.removed for later in self._traffic[number:])
            if receiver is not None and not is_gone:
                sent.append((show(item.value), show(receiver)))
        is_plain = self._is_fault(number) and not self._list_local(traffic)
        is_loss = is_plain and LOSES.search(call.action)
        for item, at in traffic.taken.items() if is_loss else ():
            receiver = _only(_read_fields([item], RECEIVER) & self.actors)
            target = None if receiver is None else show(receiver)
            lost += [TakenMessage(show(item.value), self._lanes[at], target, at)] if at else []
        kind = "loss" if is_loss else "action"
        return TraceEvent(
            lane, kind, call.action, None, tuple(sorted(sent)), arguments, tuple(lost), (), inferred
        )


def _is_passed_on(item: Item, traffic: Traffic, involved: set[Value]) -> bool:
    """Does its sender only move or copy a record, as from an outbox to the network?"""
    is_moved = any(x.value == item.value for x in traffic.added)
    senders, receivers = (_read_fields([item], name) for name in (SENDER, RECEIVER))
    return is_moved and bool(senders & involved and receivers) and not receivers & involved


def _is_one_process(writes: list[set[str]]) -> bool:
    """Of the steps that write variables together, do all write one, or does one write all?

    Otherwise they may be of two processes, which share a register.
    """
    together = {name for names in writes if len(names) > 1 for name in names}
    steps = [names for names in writes if names & together]
    return not steps or bool(set.intersection(*steps)) or together in steps


def _find_read(action: Term | None) -> set[str]:
    """The variables that an action reads, other than to leave them unchanged."""
    names: set[str] = set()
    for term in walk([action] if action else []):
        kinds = [operand.kind for operand in term.operands]
        if not (term.kind is Kind.EQUAL and kinds == [Kind.NEXT, Kind.VARIABLE]):
            names |= {x.data.name for x in term.operands if x.kind is Kind.VARIABLE}
    return names


def _read_fields(items: Iterable[Item], name: re.Pattern[str]) -> set[Value]:
    """The names or numbers that some records have in a field with such a name."""
    fields = (field for item in items for field in read_entries(item.value).items())
    return {x for key, x in fields if type(key) is str and name.fullmatch(key) and _is_name(x)}


def _is_name(value: Value) -> bool:
    return type(value) in (int, str, ModelValue)


def _is_compound(item: Item) -> bool:
    return type(item.value) in (tuple, Function)


def _split_key(key: Value) -> Collection[Value]:
    return key if type(key) is tuple else [key]


def _only(values: Iterable[Value]) -> Value:
    """The one value that occurs; None if there are none or several."""
    distinct = set(values)
    return distinct.pop() if len(distinct) == 1 else None
