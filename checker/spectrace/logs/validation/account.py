"""What a validation has not checked, of the log, the binding and the spec."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from spectrace.core.interface.reports import (
    Account,
    DeclaredIn,
    NotChecked,
    Unchecked,
    format_count,
    mark_intended,
)
from spectrace.logs.events.expression_errors import find_misspelt_fields
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.validation.rules import EventRule, StateComparison, list_keys
from spectrace.logs.validation.validate import LogResult

DECLARE = "or list it in `not_checked`"
NO_EVENT = "none at all"


def list_not_checked(result: LogResult) -> list[NotChecked]:
    entries = [*_list_lines(result), *result.validation.list_omissions(result.search)]
    if not result.validation.compares_states:
        entries += _list_fields(result)
        if result.verdict == "accept":  # otherwise the rest of the log may have used them
            entries += [*_list_arguments(result), *_list_rules(result), *_list_clock(result)]
    declared = [*result.binding.not_checked, *result.validation.instance.intended]
    where = DeclaredIn.BINDING
    if not result.binding.text:  # an ITF file or a TLA+ model needs no binding
        where = getattr(result.validation.instance, "declared_in", DeclaredIn.CONFIGURATION)
    entries = mark_intended([*entries, *_list_other_spec(result)], declared, where)
    if result.verdict == "accept" and not result.events:
        reason = "no line of the log was checked"
        entry = NotChecked(Unchecked.EVENT, NO_EVENT, reason, "log some, or narrow `ignore`")
        # Its kind does not declare it.
        entries += mark_intended([entry], [x for x in declared if NO_EVENT in x], where)
    return entries


def _list_other_spec(result: LogResult) -> Iterator[NotChecked]:
    binding = result.binding
    name = result.validation.name
    if binding.spec and Path(binding.spec).stem.lower() != name.lower():
        reason = f"the binding is for `{binding.spec}`, not for `{name}`"
        remedy = f"correct it or give another --binding, {DECLARE}"
        yield NotChecked(Unchecked.CONFIGURATION, "spec", reason, remedy, binding.file)


def _list_lines(result: LogResult) -> Iterator[NotChecked]:
    """What was left out while the lines were read."""
    rules = result.rules
    logs = rules.reader.logs
    present = set(list_keys([decoded.event.data for decoded, _, _ in result.survey.samples]))
    for condition, count in rules.ignored.items():
        reason = f"{format_count(count, 'line')} ignored"
        if absent := rules.absent[condition] - present:
            reason += f", but no line has `{min(absent)}`"
        remedy = f"correct `ignore`, {DECLARE}"
        yield NotChecked(Unchecked.EVENT, condition, reason, remedy, intended=not absent)
    for message in rules.unknown_messages:
        reason = "a message that is not in the spec"
        yield NotChecked(Unchecked.EVENT, message, reason, f"map it in [message], {DECLARE}")
    for log in logs:
        if log.truncated_line:
            place = f"{log.name}:{log.truncated_line}"
            reason = "this last line is cut off, and left out"
            warning = f"{place}: {reason}"
            yield NotChecked(Unchecked.EVENT, place, reason, "remove it", warning=warning)
        for warning in log.warnings.values():
            yield NotChecked(Unchecked.FIELD, log.name, warning, "correct it", warning=warning)
    yield from rules.reader.skipped.values()
    if len(logs) > 1 and not result.binding.states_order:
        reason = "the files are taken to follow one another"
        yield NotChecked(Unchecked.ORDER, "order", reason, 'say so with `by = "file"` in [order]')


def _list_fields(result: LogResult) -> Iterator[NotChecked]:
    with result.rules.without_records():
        judged = list(result.survey.judge())
    read = {path for path, is_read, _ in judged if is_read}
    misspelt = find_misspelt_fields(result.rules.reader.logs[0], [path for path, _, _ in judged])
    clock = result.binding.order.clock
    unread: dict[str, dict[str, str]] = {}  # path → the title of a rule → the first line
    for path, is_read, decoded in judged:
        if not is_read:
            places = unread.setdefault(clock if path.startswith(f"{clock}.") else path, {})
            places.setdefault(decoded.kind.short_title, decoded.event.place)
    for path, places in unread.items():
        titles = "/".join(places)
        result.unread.append(f"{path} of {titles}" if path in read else path)
        reason = f"not read in some lines of {titles}" if path in read else "nothing reads it"
        place = next(iter(places.values()))
        entry = NotChecked(Unchecked.FIELD, path, reason, f"compare it, {DECLARE}", place)
        name = path.rpartition(".")[2]
        if path == clock:
            remedy = f'give each line its node and write `by = "clock"` in [order], {DECLARE}'
            entry = replace(entry, kind=Unchecked.CLOCK, reason="it orders nothing", remedy=remedy)
        elif name in misspelt and result.verdict == "accept":
            remedy = f"the binding has `{misspelt[name]}`"
            warning = f"`{name}` in the log is not read; {remedy}"
            entry = replace(entry, remedy=remedy, warning=warning)
        if path not in result.rules.reader.skipped:  # otherwise it is listed with a better reason
            yield entry


def _list_clock(result: LogResult) -> Iterator[NotChecked]:
    """Without clocks, an order by clocks lets the lines of different nodes pass each other."""
    order = result.search.order
    lines = [decoded.event.lines[-1].data for decoded, _, _ in result.survey.samples]
    if order.kind == "clock" and lines and all(order.clock(data) is MISSING for data in lines):
        name = result.binding.order.clock
        reason = "no line has it, so the lines of different nodes may be in any order"
        remedy = f"name the field of the vector clock with `clock` in [order], {DECLARE}"
        yield NotChecked(Unchecked.CLOCK, name, reason, remedy, warning=f"`{name}`: {reason}")


def _list_arguments(result: LogResult) -> list[NotChecked]:
    rules = result.rules
    account = Account()
    for (call, *given), event in rules.given.items():
        step = call.action.name.partition("#")[0]
        selected = [*given, *(call.where.names if call.where else ())]
        for name in rules.planner.list_parameters(call.action):
            if name in selected:
                continue
            reason = "the line does not give it, so any value is accepted"
            remedy = f"log it and give it in `args`, {DECLARE}"
            entry = NotChecked(Unchecked.ARGUMENT, f"{step}.{name}", reason, remedy, event.place)
            if name == "self" and name not in (*call.args, *call.named):
                problem = f"which process takes {step} is not read from the log"
                entry = replace(entry, warning=f"{problem}: give `self` in [names]")
            is_intended = name in call.args and call.args[name][2] == "missing"
            account.supply(replace(entry, intended=is_intended))
    return account.list_unused()


def _list_rules(result: LogResult) -> Iterator[NotChecked]:
    binding = result.binding
    has_receipts = any(decoded.received for decoded, _, _ in result.survey.samples)
    comparisons = [x for kind in result.rules.kinds for x in (*kind.before, *kind.after)]
    compared = {(x.text, x.field) for x in comparisons if x.seen}
    account = Account()

    def supply(subject: str, reason: str, line: int, warning: str = "") -> None:
        place = f"{binding.file}:{line}" if line else binding.file or None
        remedy = f"correct it, {DECLARE}"
        account.supply(NotChecked(Unchecked.RULE, subject, reason, remedy, place, warning=warning))

    for kind in result.rules.kinds:
        if not kind.seen and (kind.rule in binding.event or not has_receipts):
            at = kind.rule.at
            is_repeated = sum(other.title == kind.title for other in result.rules.kinds) > 1
            supply(kind.rule.when if is_repeated else kind.title, "no line matches it", at)
        for comparison in (*kind.before, *kind.after) if kind.seen else ():
            subject = " = ".join(filter(None, [comparison.text, comparison.field]))
            reason = "never compared: the field was never there"
            supply(subject, reason, kind.rule.at, f"`{subject}` was {reason}")
            if comparison.seen:
                account.use(Unchecked.RULE, subject)
            if (comparison.text, comparison.field) in compared and _lacks(result, kind, comparison):
                reason = "no line of this rule has the field"
                supply(f"{subject} of {kind.short_title}", reason, kind.rule.at)
    for n, rule in enumerate(binding.agree):
        if n not in result.search.order.agreement.applied:
            supply(rule.field, "no line has both fields of this [[agree]]", rule.at)
    for decoded, _, _ in result.survey.samples:
        compares = decoded.before or decoded.after or decoded.calls
        if not (any(decoded.kind.plans) or compares or decoded.sets):
            account.supply(_describe_idle_event(result, decoded.kind.title, decoded.event.place))
    yield from account.list_unused()


def _lacks(result: LogResult, kind: EventRule, comparison: StateComparison) -> bool:
    """Does a comparison apply to lines of a rule, and has none of them its field?"""
    lines = [decoded for decoded, _, _ in result.survey.samples if decoded.kind is kind]
    general = [x for table in result.rules.general for x in table]
    if any(x is comparison for x in general) and any(d.before or d.after for d in lines):
        return False  # the top-level tables are for lines that each have some of their fields
    applies = any(comparison.expr.names <= decoded.env.keys() for decoded in lines)
    return applies and all(x is not comparison for d in lines for x, _ in (*d.before, *d.after))


def _describe_idle_event(result: LogResult, title: str, place: str) -> NotChecked:
    reason = "its rule has no steps to `do`, and nothing is compared"
    warning = ""
    if not any(k.before or k.after or k.sets or any(k.plans) for k in result.rules.kinds if k.seen):
        reason = warning = f"nothing was checked against the spec: {reason}"
    remedy = "give it steps, or `ignore` such lines"
    return NotChecked(Unchecked.EVENT, title, reason, remedy, place, warning=warning)
