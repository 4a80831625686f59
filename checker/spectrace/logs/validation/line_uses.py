"""Finds what an explanation has used of each line of a log, and confirms that it fits the line.

That a step has used a field in some other line, or in a candidate that was dropped, says nothing
about this line. Take the rule `Acquire(token = token)`, and an action that chooses a token only if
the lock is free. It explains a second grant by doing nothing, and never looks at that token.

So each event of the explanation (trail.py) is compared with its steps: these must match a plan of
its rule, and have the logged arguments. That needs no interpreter, so it is done for every line.
Lines with the same outcome share one `LineUse`, and account.py reports from their counts.
"""

from __future__ import annotations

import ast
from collections.abc import Hashable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, partial
from typing import NamedTuple

from spectrace.core.interface.reports import (
    Cause,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    truncate,
)
from spectrace.logs.events.compiler import Keys
from spectrace.logs.events.event import LogEvent
from spectrace.logs.validation.audit import Reference
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.rules import BindingRules, DecodedEvent, EventRule
from spectrace.logs.validation.trail import TakenCall, Trail

BEYOND_ANY_LIST = 10**9


class UnusedArgument(NamedTuple):
    """A value that a line gives for a call, and that occurs in none of the line's steps."""

    call: ActionCall
    name: str
    is_optional: bool = False  # the binding allows for that, as in `A?`


@dataclass(eq=False)
class LineUse:
    """What the steps of some events have used of them."""

    rule: EventRule
    given: tuple[tuple[ActionCall, tuple[str, ...]], ...]  # the calls, with their logged arguments
    unused: tuple[UnusedArgument, ...]
    absent: tuple[str, ...]  # the fields that would have been compared
    disagreement: str  # why the steps cannot explain the event, which is a bug of the search
    is_idle: bool  # it has taken no step, in some of the joined trails
    is_discarded: bool  # likewise, since its handler has discarded the message

    @property
    def took_no_step(self) -> bool:
        """Although its rule has steps."""
        return self.is_discarded or (self.is_idle and any(self.rule.plans))


CountedUses = Mapping[LineUse, tuple[int, LogEvent]]  # the number of events, and the first


class LineUses:
    """The uses of the lines in one search."""

    def __init__(self, rules: BindingRules, reference: Reference) -> None:
        self._rules = rules
        self._reference = reference
        self._known: dict[Hashable, LineUse] = {}
        self._ordinary: dict[ActionCall, LineUse] = {}  # the last use of a rule with one step
        self._list_paths = cache(self._find_paths)
        self._spare: dict[Hashable, list[UnusedArgument]] = {}

    def count(self, links: list[Trail]) -> CountedUses:
        """Counts the uses on a trail, whose links are given from its last checkpoint."""
        counts = dict(links[0].checkpoint.uses if links[0].checkpoint else {})
        for link in links[1:]:
            if link.decoded:
                use = link.use or self._recognise(link, link.decoded) or self._find(link)
                count, first = counts.get(use) or (0, link.decoded.event)
                counts[use] = count + 1, first
        return counts

    def join(self, trails: list[Trail]) -> LineUse:
        """One use for the last event of several trails. What any leaves unused counts as such."""
        uses = list(dict.fromkeys(map(self._find, trails)))
        given = tuple(dict.fromkeys(x for use in uses for x in use.given))
        unused = tuple(dict.fromkeys(x for use in uses for x in use.unused))
        disagreement = max(use.disagreement for use in uses)
        idle = any(use.is_idle for use in uses), any(use.is_discarded for use in uses)
        outcome = given, unused, uses[0].absent, disagreement, *idle
        joined = LineUse(uses[0].rule, *outcome)
        return self._known.setdefault((id(joined.rule), outcome), joined)

    def _recognise(self, link: Trail, decoded: DecodedEvent) -> LineUse | None:
        """A shortcut for the usual event: one step that uses all, like the last of its rule."""
        if not len(link.calls) == len(link.moves) == 1:
            return None
        call, _, step = link.calls[0]
        use = self._ordinary.get(call)
        if use is None or use.rule is not decoded.kind or step is not link.moves[0][1]:
            return None
        arguments = self._rules.read_arguments(decoded, call, 0)
        is_alike = (
            tuple(arguments) == use.given[0][1]
            and self._rules.list_absent(decoded) == use.absent
            and self._reference.list_unused(call.action, step, arguments) == []
        )
        return use if is_alike else None

    def _find(self, link: Trail) -> LineUse:
        decoded = link.decoded
        assert decoded
        rule = decoded.kind
        disagreement = "" if _follows_rule(link, decoded) else "the steps are not those of the rule"
        given: dict[tuple[ActionCall, tuple[str, ...]], None] = {}
        unused = []
        for call, i, step in link.calls:
            arguments = self._rules.read_arguments(decoded, call, i)
            given[call, tuple(arguments)] = None
            names = self._reference.list_unused(call.action, step, arguments) if step else []
            if names is None:
                disagreement = f"the step is no {call.action.name} with the logged arguments"
            elif names:
                unused += [UnusedArgument(call, name) for name in names]
        if unused or rule.optional_calls:
            unused = list(self._list_unused(decoded, tuple(given), tuple(dict.fromkeys(unused))))
            unused += self._list_unread_items(link, decoded)
        absent = self._rules.list_absent(decoded)
        is_discarded = bool(given) and not link.moves
        outcome = tuple(given), tuple(unused), absent, disagreement, not given, is_discarded
        use = self._known.get((id(rule), outcome))
        if use is None:
            use = self._known[id(rule), outcome] = LineUse(rule, *outcome)
        link.use = use
        if len(link.calls) == len(link.moves) == 1 and not (
            unused or disagreement or rule.optional_calls
        ):
            call, _, _ = link.calls[0]
            if not call.repeats:
                self._ordinary[call] = use
        return use

    def _list_unused(
        self,
        decoded: DecodedEvent,
        given: tuple[tuple[ActionCall, tuple[str, ...]], ...],
        ignored: tuple[UnusedArgument, ...],
    ) -> Iterator[UnusedArgument]:
        """Yields the arguments that steps have `ignored`, and those of the calls without a step.

        A field may serve another step of the line instead, and for the latter also a comparison.
        """
        rule = decoded.kind
        comparisons = [x for x, _ in decoded.before + decoded.after]
        key = id(rule), given, ignored, *map(id, comparisons)
        if key not in self._spare:
            bound = self._rules.phrase_reader.names
            compared = {name for x in comparisons for name in x.expr.names & bound.keys()}
            arguments = {UnusedArgument(call, name) for call, names in given for name in names}
            used = set(map(self._find_text, arguments.difference(ignored)))
            texts = used | {x.field for x in comparisons} | {bound[x].text for x in compared}
            read = {path for text in texts for path in self._list_paths(text, True)}
            spare = []
            for x in ignored:
                text = self._find_text(x)
                if text not in used and self._list_paths(text):  # it is no constant
                    spare.append(x._replace(is_optional=self._sums_up(text, rule, read)))
            for x in _list_left_out(rule, {call for call, _ in given}):
                text = self._find_text(x)
                if text not in texts and not _covers(read, self._list_paths(text)):
                    spare.append(x)
            self._spare[key] = [
                x for x in spare if not self._rules.reads_otherwise(x.call, x.name, compared)
            ]
        for x in self._spare[key]:
            if x.call in dict(given) or self._rules.is_logged(decoded, x.call, x.name):
                yield x

    def _list_unread_items(self, link: Trail, decoded: DecodedEvent) -> Iterator[UnusedArgument]:
        """Yields `v` if `A(v = xs[i])*` has stopped before the end of xs."""
        for item in (
            x for plan in decoded.kind.plans for x in plan if x.kind == "*" and not x.count
        ):
            taken = [call for call, _, _ in link.calls if call in item.calls]
            for call in dict.fromkeys(taken):
                for name in call.args if call.indexed else ():
                    is_logged = partial(self._rules.is_logged, decoded, call, name)
                    if is_logged(len(taken)) and not is_logged(BEYOND_ANY_LIST):
                        yield UnusedArgument(call, name)

    def _sums_up(self, text: str, rule: EventRule, read: set[Keys]) -> bool:
        """Does an argument only sum up messages that are compared, like `len(msg.entries)`?"""
        binding = self._rules.binding
        sent = self._list_paths(binding.send.each if rule.rule.sends else "")
        received = self._list_paths(
            binding.receive.message if binding.receive.when != "false" else ""
        )
        fields = {(*path, x) for path in received for x in self._rules.list_message_fields()}
        paths = self._list_paths(text)
        others = {path for path in paths - sent if not _covers(fields, {path})}
        if others == paths or not _covers(read | self._list_paths(rule.rule.when), others):
            return False
        nodes = self._rules.reader.walk([text])
        return any(type(x) is ast.comprehension or getattr(x, "id", "") == "len" for x in nodes)

    def _find_text(self, argument: UnusedArgument) -> str:
        call, name, _ = argument
        names = self._rules.phrase_reader.names
        return call.args[name][2] if name in call.args else names[name].text

    def _find_paths(self, text: str, only_whole: bool = False) -> set[Keys]:
        if not self._rules.binding.event:  # the default format names fields, and has no expressions
            return {(text,)}
        reader = self._rules.reader
        return reader.list_paths(text, only_whole) if text in reader.texts else set()


def describe_skipped(name: str) -> NotChecked:
    """The entry for a property in the `skip` of a binding or a watcher."""
    reason, remedy = "it is in `skip`", "remove it there"
    return NotChecked(
        Unchecked.PROPERTY,
        name,
        reason,
        remedy,
        Weight.INTENDED,
        Cause.SWITCHED_OFF,
        is_declared=True,
    )


def describe_absent(counts: Mapping[str, int], noun: str) -> list[str]:
    """The line of a report, if any, that says how many events or steps lack each field."""
    parts = [f"`{truncate(name, 40)}` in {format_count(n, noun)}" for name, n in counts.items()]
    return [f"absent, so not compared: {', '.join(parts)}"] if parts else []


def _covers(wholes: set[Keys], paths: set[Keys]) -> bool:
    return all(any(path[: len(whole)] == whole for whole in wholes) for path in paths)


def _list_left_out(rule: EventRule, taken: set[ActionCall]) -> Iterator[UnusedArgument]:
    """Yields the arguments of the calls that an event has not taken."""
    for item in (item for plan in rule.plans for item in plan):
        is_optional = not (taken and item.is_once)
        for call in item.calls:
            if call not in taken and call in rule.optional_calls:
                names = [*call.args, *(name for name in call.named if name != "self")]
                yield from (UnusedArgument(call, name, is_optional) for name in names)


def _follows_rule(link: Trail, decoded: DecodedEvent) -> bool:
    """Are the steps of an event those of a plan, apart from kept messages and inferred breaks?"""
    calls = link.calls
    if not (len(calls) == len(link.moves) == 1 and calls[0][2] is link.moves[0][1]):
        called = [step for _, _, step in calls if step]
        own = set(called)
        steps = [x for _, x, _ in link.moves if x in own or x.action.kind != "disconnect"]
        if called != [x for x in steps if x in own or x.received is None]:
            return False
    if decoded.kind.is_initial:
        return not calls
    return any(_spells(calls, plan, decoded) for plan in decoded.kind.plans)


def _spells(calls: tuple[TakenCall, ...], plan: list[PlanItem], decoded: DecodedEvent) -> bool:
    at = 0
    for item in plan:
        start = at
        while at < len(calls) and calls[at][0] in item.calls and calls[at][1] == at - start:
            at += 1
        rounds = at - start
        if item.count:
            fits = rounds == max(0, item.count(decoded.event.data))
        else:
            fits = rounds == 1 or item.kind == "*" or (not rounds and not item.is_once)
        if not fits:
            return False
    return at == len(calls)
