"""Drafts a binding for a log and a TLA+ module, for `spectrace new --binding`.

A *binding* is the TOML file that tells `validate` which action each line stands for, and which
fields equal which variables. The draft pairs them by similar names, from statistics on the fields
of the log (../guessing/). Guesses are marked with `?`, for the user to check.

If each line already names its action in `ev` (the *default format*), the draft only renames fields.
Otherwise it has one [[event]] rule for each kind of line.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import suppress
from difflib import get_close_matches
from itertools import chain

from spectrace.core.interface.loading import TlaOptions
from spectrace.core.interface.machine import ModelError, TooManyOpenValues
from spectrace.core.interface.tla import NamedTlaMachine, present_module
from spectrace.logs.files.lines import Log, json_text
from spectrace.logs.guessing.field_statistics import (
    MESSAGES,
    FieldStatistics,
    named_step,
    normalize,
    similar_field,
    value_at,
)
from spectrace.logs.guessing.sections import (
    join_lines,
    quote,
    write_fields,
    write_head,
    write_order,
)
from spectrace.logs.tla.nodes import find_node_argument
from spectrace.logs.tla.rules import INITIAL, NODE, list_field_names


def make_tla_template(file: str, options: TlaOptions, log: Log) -> str:
    presenter = present_module(options)
    machine = presenter.machine
    log.used_fields |= {"ev", NODE, *list_field_names(machine)}  # as the columns of a table
    stats = FieldStatistics(log, machine.named_actions)
    lines = [*write_head(stats, file, machine.name, []), *write_fields(stats), "[sizes]"]
    lines += [f"# The configuration has {presenter.format_sizes() or 'no constants'}"]
    lines += [f'# NAME = {{ from = "{stats.node or "FIELD"}" }} takes a set from the log', ""]
    known = [*machine.named_actions, INITIAL]
    if all(row.get("ev") in known for row in stats.rows):
        lines += _write_default_format(stats, machine)
    else:
        lines += _write_rules(stats, machine, log)
    actions = chain.from_iterable(machine.named_actions.values())
    steps = [f"#   {a.name}({', '.join(a.parameters)})".removesuffix("()") for a in actions]
    return join_lines([*lines, f"# The steps of {machine.name}:", *dict.fromkeys(steps)])


def _write_default_format(stats: FieldStatistics, machine: NamedTlaMachine) -> Iterator[str]:
    """Yields the sections for a log that needs no [[event]] rules.

    Rules would check only what this log shows, and so less than no binding does.
    """
    yield "# Each line names its action in `ev`, so no [[event]] is needed."
    yield "[fields]"
    names = list_field_names(machine)
    for name in dict.fromkeys([NODE, *names]):
        field = stats.node if name == NODE else similar_field(name, stats, MESSAGES)
        is_free = field and field.split(".")[0] not in (*names, "ev", NODE, "vc")
        if is_free and name not in stats.count:
            yield f'{name} = "{field}"  # ?'
            names.append(str(field))
    yield ""
    if stats.clock not in (None, "vc"):
        yield from ["[order]", f'clock = "{stats.clock}"', ""]


def _write_rules(stats: FieldStatistics, machine: NamedTlaMachine, log: Log) -> list[str]:
    lines = ["[names]", f'self = "{stats.node}"', ""] if stats.node else []
    lines += [*([] if log.has_spans() else write_order(stats, has_pairs=False)), "[after]"]
    lines += [*_compare_variables(stats, machine), ""]
    for event, count in stats.events().most_common():
        lines += ["[[event]]", f"# {count:,} lines", f"when = {quote(f'{stats.event} == {event}')}"]
        lines += [*_guess_step(stats, machine, event), ""]
    if not stats.event:
        lines += ["[[event]]", 'when = "true"', '# do = "…"', ""]
    return lines


def _compare_variables(stats: FieldStatistics, machine: NamedTlaMachine) -> Iterator[str]:
    state = None
    with suppress(ModelError, TooManyOpenValues):
        state = next(machine.initial_states(), None)
    nodes = [json.loads(text) for text in stats.values.get(stats.node or "", ())]
    for name in machine.variables:
        field = similar_field(name, stats, MESSAGES)
        left = name
        has_entries = state and any(
            machine.has_entry(state, name, machine.read(None, node)) for node in nodes
        )
        if has_entries and not any(f"{field}.{node}" in stats.count for node in nodes):
            left += "[self]"
        yield f'"{left}" = "{field}"  # ?' if field else f'# "{left}" = "…"'


def _guess_step(stats: FieldStatistics, machine: NamedTlaMachine, event: str) -> Iterator[str]:
    steps = {normalize(name): name for name in machine.named_actions}
    close = [steps[name] for name in get_close_matches(normalize(event), steps, 1, 0.7)]
    ending = named_step(event, machine.named_actions)
    # `recv_vote` is rather `ReceiveVote` than `Vote`.
    name = close[0] if close and close[0].endswith(ending or "") else ending
    if name is None:
        yield '# do = "…"'
        return
    yield f'do = "{name}"  # ?'
    action = machine.named_actions[name][0]
    fields = {x: x if x in stats.count else similar_field(x, stats) for x in action.types}
    nodes = [json.loads(text) for text in stats.values.get(stats.node or "", ())]
    first = find_node_argument(machine, action, nodes)
    if first and stats.node not in fields.values():
        rows = (row for row in stats.rows if json_text(value_at(row, str(stats.event))) == event)
        if value_at(next(rows), fields[first] or "") is None:
            fields[first] = stats.node
    if args := [f'{x} = "{field}"' for x, field in fields.items() if field]:
        yield f"args = {{ {', '.join(args)} }}  # ?"
