"""Lists what a validation of a log has not checked, of the log, the binding and the spec.

An accepted log means little if a misspelt field was never compared, or a rule matched no line. So
the report of `validate` lists each such gap as a `NotChecked` entry, with a kind, a subject, a
reason and a remedy. In the binding's `not_checked`, the user declares gaps as intended, one by one
or by kind.

Each value of a line is read or listed (`survey.py` finds out which, and keeps sample lines), each
line is checked or dropped for a reason, and each rule, step and comparison of the binding is used
or listed. The kind `rule` is only for what a run need not exercise. A step or a comparison that its
own lines never use has another kind, so that declaring `rule` cannot hide it.

The entries are derived from what the validation has recorded in a `LogResult`:

    result.binding          the TOML file as it was parsed
    result.rules.kinds      the compiled rules (`EventRule`, rules.py). A variable or attribute
                            `kind` is usually one of these, and its `rule` is the parsed [[event]]
    seen                    of a rule or a comparison: for how many events it was used
    result.rules.given      (call, names of the arguments given...) → the first such event. A call
                            is an action in a rule's `do`, such as `Pay(amount = sum)`
    result.uses             what the accepted explanation has used of each line (line_uses.py)
    result.survey.samples   triples that begin with a `DecodedEvent`, whose `kind` is its rule.
                            There is one for the first line with each sort of value
    result.survey.judged    the log's values in groups, with their `path` and whether they are read

An `Account` collects entries with `supply`, and lists those that `use` has not struck out.
"""

from __future__ import annotations

import ast
import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from itertools import takewhile
from pathlib import Path

from spectrace.core.interface.reports import (
    Account,
    Cause,
    DeclaredIn,
    NotChecked,
    Unchecked,
    Weight,
    format_count,
    mark_intended,
    truncate,
)
from spectrace.logs.events.binding import BY_TIME, OrderSection
from spectrace.logs.events.compiler import parse_expression
from spectrace.logs.events.event import LogEvent
from spectrace.logs.events.expression_errors import find_misspelt_fields
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.files import otlp
from spectrace.logs.files.following import FollowedLog
from spectrace.logs.validation.renamed import RenamedFields, find_similar
from spectrace.logs.validation.results import LogResult
from spectrace.logs.validation.rules import (
    BindingRules,
    EventRule,
    StateComparison,
    calls_in,
    list_keys,
)
from spectrace.logs.validation.survey import JudgedValues

NO_EVENT = "none at all"
KEYS_OF_TIME = ("until", "loose", "sent", "received")  # in [order]


def list_not_checked(result: LogResult) -> list[NotChecked]:
    """Returns all gaps of a validation, with those that the user has declared marked as
    intended."""
    if result.verdict == "accept":
        result.close_account()
    entries = [*_list_lines(result), *result.validation.list_omissions(result.search)]
    declared = [*result.binding.not_checked, *result.validation.instance.intended]
    # A log of whole states (ITF) is compared as it is, so it has no fields or rules to account for.
    if not result.validation.compares_states:
        entries += (fields := list(_list_fields(result)))
        if result.verdict == "accept":  # otherwise the rest of the log may have used them
            unread = {x.subject for x in mark_intended(fields, declared) if not x.is_excused}
            values = [x for x in _list_own_values(result) if not x.is_read and x.path in unread]
            renamed = RenamedFields(result, values)
            entries += [*_list_unused_arguments(result), *_list_arguments(result, renamed)]
            entries += [*_list_rules(result, renamed), *_list_clock(result)]
            entries += [*_list_steps(result), *result.validation.list_doubts(result.search)]
    where = DeclaredIn.BINDING
    if not result.binding.text:  # an ITF file or a TLA+ model needs no binding
        where = getattr(result.validation.instance, "declared_in", DeclaredIn.CONFIGURATION)
    entries = mark_intended([*entries, *_list_unused_keys(result)], declared, where)
    if result.verdict == "accept" and not result.events:
        reason = "no line of the log was checked"
        remedy = "log some, or narrow `ignore`"
        entry = NotChecked(
            Unchecked.EVENT, NO_EVENT, reason, remedy, Weight.GAP, Cause.NOTHING_STATED
        )
        # An empty check must be declared by name: declaring the kind `event` is not enough.
        entries += mark_intended([entry], [x for x in declared if NO_EVENT in x], where)
    return entries


def _may_lose_lines(rules: BindingRules, unused: EventRule) -> bool:
    """Could the lines of an unused rule have passed unnoticed, if its condition has a mistake?

    They are an error, unless another condition takes them. `ev == 'pay'` does not take those meant
    for `ev == 'refnud'`, but `ev != 'pay'` does, and so may `level == 'debug'` in `ignore`.
    """
    used = [
        kind.rule.when for kind in rules.kinds if kind.seen and kind.rule in rules.binding.event
    ]
    return any(_may_take_lines(rules, text, unused) for text in (*rules.ignored, *used))


def _may_take_lines(rules: BindingRules, text: str, unused: EventRule) -> bool:
    fields = rules.reader.list_fields(unused.rule.when)
    is_general = all(map(_is_negative, _list_conjuncts(text).values()))
    is_related = text in rules.ignores_events or fields & rules.reader.list_fields(text)
    return is_general or bool(is_related and not _are_exclusive(text, unused.rule.when))


def _are_exclusive(one: str, other: str) -> bool:
    """Do two conditions plainly require different values of some expression?"""
    first = dict(map(_find_required, _list_conjuncts(one).values()))
    second = dict(map(_find_required, _list_conjuncts(other).values()))
    for required in (first, second):  # a field that has a value is there
        fields = [x for x, values in required.items() if x.isidentifier() and None not in values]
        required |= {f"bool(has({name}))": {True} for name in fields}
    return any(first[text].isdisjoint(second[text]) for text in first.keys() & second.keys())


def _find_required(condition: ast.expr) -> tuple[str, set[object]]:
    """An expression, and those of its values for which a condition is true."""
    match condition:
        case ast.Compare(left, [ast.Eq()], [ast.Constant(value)]):
            return ast.unparse(left), {value}
        case ast.Compare(left, [ast.In()], [ast.List(items) | ast.Tuple(items) | ast.Set(items)]):
            values = [item.value for item in items if isinstance(item, ast.Constant)]
            if len(values) == len(items):
                return ast.unparse(left), set(values)
        case ast.UnaryOp(ast.Not(), operand):
            return f"bool({ast.unparse(operand)})", {False}
    return f"bool({ast.unparse(condition)})", {True}


def _is_negative(condition: ast.expr) -> bool:
    negations = ast.Not | ast.NotEq | ast.NotIn
    is_true = ast.unparse(condition).lower() == "true"
    return is_true or any(isinstance(node, negations) for node in ast.walk(condition))


def count_totals(result: LogResult) -> dict[str, int]:
    """The values of all events, how many of them were read, and the lines that were left out."""
    judged = _list_own_values(result)
    # The survey takes an argument for read, even if the step has ignored it.
    ignored = (
        n
        for use, (n, _) in result.uses.items()
        for x in use.unused
        if x.call in dict(use.given) and not x.is_optional
    )
    return {
        "values": sum(x.occurrences for x in judged),
        "compared": max(0, sum(x.occurrences for x in judged if x.is_read) - sum(ignored)),
        "dropped": result.rules.ignored.total(),
    }


def _list_own_values(result: LogResult) -> list[JudgedValues]:
    """The values of the logs, without the unread ones that `extract` or the reader has added."""
    added = {(log.name, x) for log in result.rules.reader.logs for x in log.added_fields}
    judged = result.survey.judged

    def is_added(event: LogEvent, path: str) -> bool:
        return (event.lines[0].file, path) in added or otlp.is_added(event.data, path)

    return [x for x in judged if x.is_read or not is_added(x.first.event, x.path)]


def _list_unused_keys(result: LogResult) -> Iterator[NotChecked]:
    """Yields the settings of the binding that have no effect, or name another spec."""
    binding = result.binding
    # The class `OrderSection` has the defaults, so this finds the keys that the user has changed.
    for key in KEYS_OF_TIME if binding.order.by != "time" else ():
        if getattr(binding.order, key) != getattr(OrderSection, key):
            reason = f"it has no effect, as the order is by {binding.order.by}"
            yield NotChecked(
                Unchecked.CONFIGURATION,
                key,
                reason,
                BY_TIME,
                Weight.REMARK,
                Cause.UNUSED,
                binding.file,
            )
    name = result.validation.name
    if binding.spec and Path(binding.spec).stem.lower() != name.lower():
        reason = f"the binding is for `{binding.spec}`, not for `{name}`"
        remedy = "correct it or give another --binding"
        yield NotChecked(
            Unchecked.CONFIGURATION,
            "spec",
            reason,
            remedy,
            Weight.REMARK,
            Cause.ASSUMED,
            binding.file,
        )


def _list_present(result: LogResult) -> set[str]:
    return set(list_keys([decoded.event.data for decoded, _, _ in result.survey.samples]))


def _list_lines(result: LogResult) -> Iterator[NotChecked]:
    """Yields the gaps from reading the logs: lines that were ignored, cut off or lost, and values
    or an order of files that had to be guessed."""
    rules = result.rules
    logs = rules.reader.logs
    present = _list_present(result)
    for condition, count in rules.ignored.items():
        reason = f"{format_count(count, 'line')} ignored"
        # Ignoring lines is intended, unless the condition reads a field that may be misspelt: one
        # that neither an ignored line (`rules.absent`) nor any other (`present`) has.
        if absent := rules.absent[condition] - present:
            reason += f", but no line has `{min(absent)}`"
        remedy = "correct `ignore`"
        weight = Weight.GAP if absent else Weight.INTENDED
        yield NotChecked(Unchecked.EVENT, condition, reason, remedy, weight, Cause.SWITCHED_OFF)
    for message in rules.unknown_messages:
        reason = "a message that is not in the spec"
        yield NotChecked(
            Unchecked.EVENT, message, reason, "map it in [message]", Weight.GAP, Cause.UNREADABLE
        )
    for log in logs:
        is_ignored = rules.ignored and log.name not in rules.used_files
        # `log.at` is the number of the last line that was read.
        if result.verdict == "accept" and len(logs) > 1 and (is_ignored or not log.at):
            reason = "all lines of this log are ignored" if log.at else "this log has no lines"
            remedy = "give the whole log of each node"
            weight = Weight.GAP if log.at else Weight.REMARK  # a rotation can leave an empty file
            yield NotChecked(Unchecked.EVENT, log.name, reason, remedy, weight, Cause.UNUSED)
        if log.truncated_line:
            place = f"{log.name}:{log.truncated_line}"
            reason = "this last line is cut off, and left out"
            warning = f"{place}: {reason}"
            yield NotChecked(
                Unchecked.EVENT,
                place,
                reason,
                "remove it",
                Weight.REMARK,
                Cause.LOST,
                warning=warning,
            )
        for cause, warning in log.warnings.items():
            entry = (Unchecked.EVENT, cause) if cause == "zeros" else (Unchecked.FIELD, log.name)
            yield NotChecked(
                *entry,
                warning,
                "correct it",
                weight=Weight.GAP if cause == "zeros" else Weight.REMARK,
                cause=Cause.UNREADABLE,
                warning=warning,
                seen=warning if cause == "zeros" else "",
            )
        yield from log.list_not_extracted()
        # `gaps` counts what the spans and records of an OpenTelemetry log lack.
        losses = {
            x: f"{log.name}: {format_count(n, 'event')} with {x}" for x, n in log.gaps.items()
        }
        if isinstance(log, FollowedLog) and log.source.warnings:
            losses["rotation"] = "; ".join(log.source.warnings)
        for cause, warning in losses.items():
            subject = re.split("[,;]", cause)[0]
            remedy = "correct how the log is written"
            yield NotChecked(
                Unchecked.EVENT,
                subject,
                warning,
                remedy,
                Weight.GAP,
                Cause.LOST,
                warning=warning,
                seen=warning,
            )
    for warning in (*result.look_alikes, *result.validation.list_name_warnings()):
        remedy = "write each name in one way"
        yield NotChecked(
            Unchecked.FIELD,
            "spelling",
            warning,
            remedy,
            Weight.REMARK,
            Cause.ASSUMED,
            warning=warning,
        )
    if repeated := rules.decoder.find_repeated_set():
        reason = f"{truncate(repr(repeated), 60)} has an element twice, and was taken for a set"
        remedy = "log each element once"
        yield NotChecked(
            Unchecked.FIELD, "duplicates", reason, remedy, Weight.REMARK, Cause.ASSUMED
        )
    yield from rules.reader.skipped.values()
    if len(logs) > 1 and not result.binding.states_order:
        reason = "the files are taken to follow one another"
        remedy = 'say so with `by = "file"` in [order]'
        yield NotChecked(Unchecked.ORDER, "order", reason, remedy, Weight.REMARK, Cause.ASSUMED)


def _list_fields(result: LogResult) -> Iterator[NotChecked]:
    """Yields the fields of the log that nothing reads, and adds them to `result.unread`."""
    judged = _list_own_values(result)
    read = {x.path for x in judged if x.is_read}
    # If `a.b[]` is read, then `a` and `a.b` count as read too. They have paths of their own where
    # they are an empty object or list.
    read |= {path[: sign.start()] for path in read for sign in re.finditer(r"[.\[]", path)}
    misspelt = find_misspelt_fields(result.rules.reader.logs[0], [x.path for x in judged])
    clock = result.binding.order.clock
    # The unread values by path, such as `items[].v`. The entries of a vector clock count as one
    # field. A path can be both here and in `read`, if only some rules or items read it.
    unread: dict[str, list[JudgedValues]] = {}
    for x in judged:
        if not x.is_read:
            unread.setdefault(clock if x.path.startswith(f"{clock}.") else x.path, []).append(x)
    for path, values in unread.items():
        titles = "/".join(dict.fromkeys(x.first.kind.short_title for x in values))
        result.unread.append(f"{path} of {titles}" if path in read else path)
        place = values[0].first.event.place
        reason = "nothing reads it"
        entry = NotChecked(
            Unchecked.FIELD, path, reason, "compare it", Weight.REMARK, Cause.NOT_COMPARED, place
        )
        if path in read:
            entry = _describe_partly_read(entry, values, result.binding.not_checked)
        elif path in _list_size_fields(result):
            entry = replace(entry, reason="only [sizes] reads it")
        if otlp.REFERENCE in values[0].first.event.data and otlp.is_bookkeeping(path):
            entry = replace(entry, weight=Weight.NOTE)
        name = path.rpartition(".")[2]
        if path == clock:
            remedy = 'give each line its node and write `by = "clock"` in [order]'
            entry = replace(entry, kind=Unchecked.CLOCK, reason="it orders nothing", remedy=remedy)
        elif name in misspelt and result.verdict == "accept":
            remedy = f"the binding has `{misspelt[name]}`"
            warning = f"`{name}` in the log is not read; {remedy}"
            entry = replace(entry, remedy=remedy, warning=warning)
        if path not in result.rules.reader.skipped:  # otherwise it is listed with a better reason
            yield entry


def _list_size_fields(result: LogResult) -> Iterator[str]:
    for size in result.binding.sizes.values():
        texts = size.get("from", size.get("max", [])) if isinstance(size, dict) else []
        yield from texts if isinstance(texts, list) else [str(texts)]


def _describe_partly_read(
    entry: NotChecked, unread: list[JudgedValues], declared: list[str]
) -> NotChecked:
    """Returns the entry for a field that is read in some lines or items, but not in `unread`.

    The user can declare it for one rule, as `term of Vote`. The entry is intended if that is done
    for all rules in `unread`, and otherwise names the remaining ones.
    """
    path = entry.subject

    def is_declared(rule: EventRule) -> bool:
        suffix = f" of {rule.brief_title}"
        return any(entry.matches(x.removesuffix(suffix)) for x in declared if x.endswith(suffix))

    undeclared = [x for x in unread if not is_declared(x.first.kind)]
    events = [x.first for x in undeclared or unread]
    titles = list(dict.fromkeys(x.kind.brief_title for x in events))
    where = "items" if "[]" in path else "lines"
    reason = f"not read in some {where} of {truncate(', '.join(titles), 100)}"
    entry = replace(entry, reason=reason, place=events[0].event.place)
    for_each_rule = tuple(f"{entry.title} of {title}" for title in titles)
    return replace(
        entry, weight=Weight.REMARK if undeclared else Weight.INTENDED, declare_as=for_each_rule
    )


def _list_clock(result: LogResult) -> Iterator[NotChecked]:
    """Yields an entry where vector clocks or times leave the lines of different nodes unordered, or
    where the clocks show that lines are missing."""
    order = result.search.order
    name = result.binding.order.clock
    # A field that is compared is a variable of the spec, which may count in its own way.
    is_variable = any(name in log.checked_fields for log in result.rules.reader.logs)
    if order.kind == "clock" or not is_variable:
        # With `only_ties`, the lines are also ordered by their times, except for equal ones.
        is_only_order = order.kind == "clock" and not order.only_ties
        yield from order.clock_account.list_omissions(name, is_only_order)
    yield from order.time_account.list_omissions(result.binding.order.time)
    lines = [decoded.event.lines[-1].data for decoded, _, _ in result.survey.samples]
    if order.kind == "clock" and lines and all(order.clock(data) is MISSING for data in lines):
        reason = "no line has it, so the lines of different nodes may be in any order"
        remedy = "name the field of the vector clock with `clock` in [order]"
        yield NotChecked(
            Unchecked.CLOCK,
            name,
            reason,
            remedy,
            Weight.REMARK,
            Cause.ASSUMED,
            warning=f"`{name}`: {reason}",
        )


def _list_arguments(result: LogResult, renamed: RenamedFields) -> list[NotChecked]:
    """Returns the parameters of steps that some line left open."""
    rules = result.rules
    account = Account()
    entries = []
    for (call, *given), event in rules.given.items():
        # A suffix after "#" only makes the name of an action unique.
        step = call.action.name.partition("#")[0]
        # A parameter that the `where` condition reads is not open either.
        selected = [*given, *(call.where.names if call.where else ())]
        fields = rules.list_open_fields(call, given, event)
        for name in [*rules.planner.list_parameters(call.action), *fields]:
            if name in selected:
                continue
            reason = "the line does not give it, so any value that fits is accepted"
            remedy = "log it and give it in `args`"
            entry = NotChecked(
                Unchecked.ARGUMENT,
                f"{step}.{name}",
                reason,
                remedy,
                Weight.REMARK,
                Cause.ASSUMED,
                event.place,
            )
            # `self` is the process that takes the step. `call.named` has the parameters that take
            # their values from the binding's [names].
            if name == "self" and name not in (*call.args, *call.named):
                problem = f"which process takes {step} is not read from the log"
                entry = replace(entry, warning=f"{problem}: give `self` in [names]")
            # The binding can leave a parameter open on purpose, by giving it the field `missing`.
            # An argument is a triple (type, getter, text in the binding).
            is_intended = name in call.args and call.args[name][2] == "missing"
            if is_intended:
                entry = replace(entry, weight=Weight.INTENDED)
            elif texts := rules.list_sources(call, name):
                for rule in (x for x in rules.kinds if call in calls_in(x.plans)):
                    may_be = partial(rules.may_be_argument, call, name)
                    entry = renamed.mark(entry, texts[0], renamed.find(rule, texts, may_be))
            entries.append(entry)
    for entry in sorted(entries, key=lambda x: not x.is_gap):
        account.supply(entry)
    return account.list_unused()


def _list_unused_arguments(result: LogResult) -> Iterator[NotChecked]:
    """Yields the logged arguments that occur in no step of their line."""
    counts = Counter[tuple[str, bool]]()
    places: dict[tuple[str, bool], str] = {}
    taken = {call for use in result.uses for call, _ in use.given}
    for use, (count, first) in result.uses.items():
        # A line without any step is listed as such, and so is a call that no line has taken.
        unused = [x for x in use.unused if use.given and x.call in taken]
        keys = [(f"{x.call.action.name.partition('#')[0]}.{x.name}", x.is_optional) for x in unused]
        for key in dict.fromkeys(keys):
            counts[key] += count
            places.setdefault(key, first.place)
    for (subject, is_optional), count in counts.items():
        reason = f"no step has used the logged value, in {format_count(count, 'event')}"
        remedy = "give it only to steps that use it"
        place = places[subject, is_optional]
        weight = Weight.NOTE if is_optional else Weight.REMARK
        yield NotChecked(
            Unchecked.ARGUMENT, subject, reason, remedy, weight, Cause.NOT_COMPARED, place
        )


def count_absent(result: LogResult) -> dict[str, int]:
    """For each field that is compared where it is present, the number of events that lack it."""
    counts = Counter[str]()
    for use, (count, _) in result.uses.items():
        counts.update(dict.fromkeys([*use.absent, *result.rules.list_absent_from(use.rule)], count))
    return dict(counts)


def describe_idle(result: LogResult) -> list[str]:
    """Counts the events whose steps were skipped or message discarded, and names the first."""
    idle = [x for use, x in result.uses.items() if use.took_no_step]
    if not idle:
        return []
    first = min((event for _, event in idle), key=lambda event: event.seq)
    return [f"{format_count(sum(n for n, _ in idle), 'event')} took no step (first: {first.place})"]


def _list_steps(result: LogResult) -> Iterator[NotChecked]:
    """Yields the optional steps and alternatives that no line took, and the lines that took none.

    A call is optional in `A?` or `A | B`, and a rule `may_be_idle` if it can explain an event
    without any of its steps. There are three cases:

    - Such a rule has never taken a step. That is one entry for the whole rule. It needs no
      declaration if a step has fitted its line, and another line takes it, as a retry does.
    - Otherwise, each optional call that was never taken is an entry.
    - If only some events took no step, they are counted in an entry that needs no declaration.
    """
    remedy = "check its arguments and its guard"
    actions = {call.action for use in result.uses for call, _ in use.given}
    for rule in [kind for kind in result.rules.kinds if kind.seen]:
        place = f"{result.binding.file}:{rule.rule.at}" if rule.rule.at else result.binding.file
        uses = {use: count for use, (count, _) in result.uses.items() if use.rule is rule}
        calls = rule.optional_calls
        taken = {call.text for use in uses for call, _ in use.given}
        if rule.may_be_idle and all(use.is_idle for use in uses):
            never = "perhaps never" if taken else "never"  # `--per` keeps no single explanation
            reason = f"{never} taken, in {format_count(rule.seen, 'event')} of its rule"
            is_retried = rule.has_stepped and any(call.action in actions for call in calls)
            weight = Weight.NOTE if is_retried else Weight.REMARK
            yield NotChecked(
                Unchecked.ACTION, rule.brief_title, reason, remedy, weight, Cause.UNUSED, place
            )
            continue
        untaken = (call.text.partition("(")[0].strip() for call in calls if call.text not in taken)
        for title in dict.fromkeys(untaken):
            subject = f"{title} of {rule.brief_title}"
            reason = "no line takes this step"
            yield NotChecked(
                Unchecked.RULE, subject, reason, remedy, Weight.NOTE, Cause.UNUSED, place
            )
        idle = sum(count for use, count in uses.items() if use.took_no_step)
        if idle:
            reason = f"{idle:,} of {rule.seen:,} events took no step"
            yield NotChecked(
                Unchecked.EVENT, rule.brief_title, reason, remedy, Weight.NOTE, Cause.UNUSED, place
            )


def _list_rules(result: LogResult, renamed: RenamedFields) -> Iterator[NotChecked]:
    """Yields the rules and comparisons that no line used, and the rules that check nothing."""
    binding = result.binding
    has_receipts = any(decoded.received for decoded, _, _ in result.survey.samples)
    comparisons = [x for kind in result.rules.kinds for x in (*kind.before, *kind.after)]
    compared = {(x.text, x.field) for x in comparisons if x.seen}
    kinds = result.rules.kinds
    account = Account()

    def supply(
        subject: str,
        reason: str,
        line: int,
        weight: Weight,
        warning: str = "",
        kind: Unchecked = Unchecked.COMPARISON,
    ) -> None:
        place = f"{binding.file}:{line}" if line else binding.file or None
        remedy = "correct it"
        account.supply(
            NotChecked(
                kind, subject, reason, remedy, weight, Cause.NOT_COMPARED, place, warning=warning
            )
        )

    for entry in _list_renamed_comparisons(result, renamed):
        account.supply(entry)
    for kind in result.rules.kinds:
        # A rule that is not in `binding.event` is the implicit one for received messages.
        if not kind.seen and kind is result.rules.end:
            supply(kind.title, "the end of the log was not reached", 0, Weight.GAP)
        elif not kind.seen and (kind.rule in binding.event or not has_receipts):
            at = kind.rule.at
            is_repeated = sum(other.title == kind.title for other in result.rules.kinds) > 1
            subject = kind.rule.when if is_repeated else kind.title
            if earlier := _find_shadowing_rule(result.rules, kind):
                reason = f"all its lines go to the earlier rule for `{earlier.rule.when}`"
                supply(subject, reason, at, Weight.GAP, kind=Unchecked.EVENT)
            elif kind.ignored_by:
                reason = f"all its lines are ignored, the first by `{kind.ignored_by}`"
                is_named = f"rule {subject}" in binding.not_checked  # so its author has seen it
                weight = Weight.REMARK if is_named else Weight.GAP
                supply(
                    subject,
                    reason,
                    at,
                    weight,
                    kind=Unchecked.RULE if is_named else Unchecked.EVENT,
                )
            else:
                weight = Weight.REMARK if _may_lose_lines(result.rules, kind) else Weight.NOTE
                supply(subject, "no line matches it", at, weight, kind=Unchecked.RULE)
        # Several rules may have the same comparison. It is "never compared" only if none of them
        # has used it. If another has, this rule gets an entry of its own where `_lacks` says so.
        for comparison in (*kind.before, *kind.after) if kind.seen else ():
            subject = " = ".join(filter(None, [comparison.text, comparison.field]))
            reason = "never compared: the field was never there"
            # A top-level one is missed only if the log has a step that may change its value.
            is_general = _is_general(result, comparison)
            is_due = not comparison.seen and (
                not is_general
                or any(x.seen and result.validation.may_change(x, comparison.expr) for x in kinds)
            )
            weight = Weight.GAP if is_due else Weight.REMARK
            supply(subject, reason, kind.rule.at, weight, f"`{subject}` was {reason}")
            if comparison.seen:
                account.use(Unchecked.COMPARISON, subject)
            if (comparison.text, comparison.field) in compared and _lacks(result, kind, comparison):
                reason = "no line of this rule has the field"
                # A top-level one need not be logged by the steps that leave its value alone.
                may_change = result.validation.may_change(kind, comparison.expr)
                weight = Weight.REMARK if may_change else Weight.NOTE
                subject = f"{subject} of {kind.short_title}"
                supply(subject, reason, kind.rule.at, weight if is_general else Weight.GAP)
    # An [[agree]] demands that lines with the same value of `of` have the same `field`.
    for n, rule in enumerate(binding.agree):
        if n not in result.search.order.agreement.applied:
            fields = {
                x for text in (rule.field, rule.of) for x in result.rules.reader.list_fields(text)
            }
            reason = f"no two lines with it have the same `{rule.of}`"
            supply(
                rule.field,
                reason,
                rule.at,
                Weight.REMARK if fields <= _list_present(result) else Weight.GAP,
            )
    # An event checks nothing if its rule has no steps (`plans`), and it has no comparison, no
    # request or reply of a client (`calls`), and no part of the initial state (`sets`).
    for decoded, _, _ in result.survey.samples:
        compares = decoded.before or decoded.after or decoded.calls
        if not (any(decoded.kind.plans) or compares or decoded.sets):
            account.supply(_describe_idle_event(result, decoded.kind, decoded.event.place))
    yield from account.list_unused()


def _list_renamed_comparisons(result: LogResult, renamed: RenamedFields) -> Iterator[NotChecked]:
    """Yields the comparisons whose field the lines of a rule have under another name."""
    kinds = [kind for kind in result.rules.kinds if kind.seen]
    every = [x for kind in kinds for x in (*kind.before, *kind.after)]
    for kind in kinds:
        own = [x for x in (*kind.before, *kind.after) if x.field and not x.as_before]
        # In the default format, a rule compares only the variables that its lines have.
        for x in own if result.binding.event else [y for y in every if y.field]:
            stand_ins = renamed.find(kind, [x.field])
            is_shared = _is_general(result, x) or not result.binding.event
            if is_shared and not (any(kind.plans) and result.validation.may_write(kind, x.expr)):
                stand_ins = find_similar(x.field, stand_ins)
            subject = f"{x.text} = {x.field}"
            if any(y.seen and (y.text, y.field) == (x.text, x.field) for y in every):
                subject += f" of {kind.short_title}"
            elif len(stand_ins) > 1:  # it is listed as never compared
                continue
            if stand_ins:
                place = f"{result.binding.file}:{kind.rule.at}" if kind.rule.at else None
                entry = NotChecked(
                    Unchecked.COMPARISON, subject, "", "", Weight.GAP, Cause.NOT_COMPARED, place
                )
                yield renamed.mark(entry, x.field, stand_ins)


def _find_shadowing_rule(rules: BindingRules, rule: EventRule) -> EventRule | None:
    """Returns an earlier rule that takes all lines of this one, if the texts show that.

    That rule has had lines, and each conjunct of its `when` plainly follows from this one's.
    """
    conjuncts = _list_conjuncts(rule.rule.when)
    fixed = {}  # the fields that have the same value in all lines of the rule
    for conjunct in conjuncts.values():
        match conjunct:
            case ast.Compare(ast.Name(name), [ast.Eq()], [ast.Constant(value)]):
                fixed[name] = value

    def follows(text: str) -> bool:
        is_decided = rules.reader.list_fields(text) <= fixed.keys()
        return text in conjuncts or (is_decided and bool(rules.reader.read_leniently(text)(fixed)))

    earlier = takewhile(lambda other: other is not rule, rules.kinds)
    used = (other for other in earlier if other.seen and rule.rule in rules.binding.event)
    return next((x for x in used if all(map(follows, _list_conjuncts(x.rule.when)))), None)


def _list_conjuncts(condition: str) -> dict[str, ast.expr]:
    tree = parse_expression(condition)
    parts = tree.values if isinstance(tree, ast.BoolOp) and type(tree.op) is ast.And else [tree]
    return {ast.unparse(part): part for part in parts}


def _is_general(result: LogResult, comparison: StateComparison) -> bool:
    """Is it from the top-level [before] or [after], which the rules share?"""
    return any(x is comparison for table in result.rules.general for x in table)


def _lacks(result: LogResult, kind: EventRule, comparison: StateComparison) -> bool:
    """Does a comparison apply to some lines of a rule, none of which has its field?"""
    lines = [decoded for decoded, _, _ in result.survey.samples if decoded.kind is kind]
    # A line need not have the fields of all top-level comparisons, if it has some.
    if _is_general(result, comparison) and any(d.before or d.after for d in lines):
        return False
    # It applies to a line that has a value (in `env`) for each of the [names] that it uses.
    applies = any(comparison.expr.names <= decoded.env.keys() for decoded in lines)
    return applies and all(x is not comparison for d in lines for x, _ in (*d.before, *d.after))


def _describe_idle_event(result: LogResult, rule: EventRule, place: str) -> NotChecked:
    """A rule without steps and comparisons is a way to skip noise, unless it may hide steps."""
    reason = "its rule has no steps to `do`, and nothing is compared"
    warning = ""
    kinds = result.rules.kinds
    if not any(k.before or k.after or k.sets or any(k.plans) for k in kinds if k.seen):
        reason = warning = f"nothing was checked against the spec: {reason}"
    has_checked = any(
        any(k.plans) or any(x.seen for x in k.before + k.after) for k in kinds if k.seen
    )
    unused = (k for k in kinds if not k.seen and k.rule in result.binding.event and any(k.plans))
    may_hide = any(_may_take_lines(result.rules, rule.rule.when, k) for k in unused)
    is_noise = has_checked and not (rule.rule.before or rule.rule.after or may_hide)
    return NotChecked(
        Unchecked.EVENT,
        rule.title,
        reason,
        "give it steps, or `ignore` such lines",
        Weight.REMARK if is_noise else Weight.GAP,
        Cause.NOTHING_STATED,
        place,
        warning=warning,
    )
