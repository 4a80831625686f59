"""Writes a first binding for a log, as a commented TOML file, for `spectrace new --binding`.

With a spec, this module guesses the meaning of fields from their names and JSON types
(`FieldStatistics`), one table at a time:

    [sizes]             the identities of each sort, and the values of parameters
    [names]             the fields that give `self` and the parameters of actions
    [after]             for each variable, the field with its value after an event
    [send], [receive]   where a line has its messages; [message.M] has the fields of each kind
    [[event]]           for each kind of event, the actions with a similar name

Guesses are comments, or marked with `?`. ../api/new_binding.py looks for some of these marks, to
tell the user what is left to edit.

Much of the work is to tell which process of the spec a node of the log is. A `single process` has
no identity, so `self` must be null in its lines. If several kinds of process have identities,
only the first gets the name `self`. In two-phase commit, with a single process `TM`, the result is

    self = "RM = node if node not in ['tm'] else null"  # ?

A process may have a sort of its own name (`p in model.sorts`), numbers as identities, or none
(`ident is None`). A line of [names] has the form `name = "Type = expression"`.

`stats` knows each field of the log by its dotted path, such as `msg.term`:

    stats.node, stats.event   the paths that name a line's node and its kind of event, or None
    stats.count               all paths, each with the number of lines that have it
    stats.kinds[path]         how often the field has each JSON type: "text", "list", "object", ...
    stats.words(path)         the distinct strings in the field
    stats.events()            the kinds of events with their counts, as JSON texts, so with quotes

So a local called `kinds` may hold JSON types or kinds of process. Names are compared after
`normalize`, which keeps only letters and digits, in lower case.
`similar_field(name, stats, MESSAGES)` ignores the fields inside messages. `model` is None if the
user has given no spec.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Collection
from difflib import get_close_matches
from typing import Any

from spectrace.core.interface.spec import Model, ir, types
from spectrace.logs.files.lines import Log, json_text
from spectrace.logs.guessing.field_statistics import (
    CLOCKS,
    KINDS,
    MESSAGES,
    RECEIVE_EVENT,
    SENDERS,
    FieldStatistics,
    best_named,
    is_plain_path,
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

RESTART_EVENT = re.compile(r"restart|recover|reboot", re.I)
# These comments mark the lines that the user has to edit.
NO_PARAMETER = "# ? the log does not say it"
NO_IDENTITIES = "# ? how many; or their names"
DEFAULT_NUMBER = 100  # a value for parameters that the log does not give


def make_template(file: str, model: Model | None, log: Log) -> str:
    """The text of a binding for a log. Raises UsageError."""
    actions = [a.name for a in model.actions if not a.receive] if model else []

    stats = FieldStatistics(log, actions)
    parts = [
        _head(stats, file, model),
        write_fields(stats),
        _sizes(stats, model),
        [] if log.has_spans() else write_order(stats),  # spans are ordered by their intervals
        _after_section(stats, model),
        _messages(stats, model),
        _events(stats, model),
    ]
    return join_lines(x for part in parts for x in part)


def _head(stats: FieldStatistics, file: str, model: Model | None) -> list[str]:
    crashing = [f'"crash({p}) <= 10"' for p in _crashing(stats, model)] if model else []
    faults = [f"faults = [{', '.join(crashing)}]  # ?"] if crashing else []
    return write_head(stats, file, model.name if model else None, faults)


def _crashing(stats: FieldStatistics, model: Model) -> list[str]:
    """Returns the processes of the nodes that restart in the log.

    A node that is no single process may be any process with identities, so it gives them all.
    """
    singles = _single_processes(stats, model)
    other = [n for n, p in model.processes.items() if p.ident is not None]
    nodes = {node for node, event in stats.node_events if RESTART_EVENT.match(event)}
    if not nodes and any(RESTART_EVENT.match(event.strip('"')) for event in stats.events()):
        # A line that names no node is most likely about a process without an identity.
        return [n for n in model.processes if n not in other] or other
    return sorted({p for n in nodes for p in ([singles[n]] if n in singles else other)})


def _sizes(stats: FieldStatistics, model: Model | None) -> list[str]:
    """Returns the lines of [sizes] and [names]."""
    out = ["[sizes]"]
    singles = _single_processes(stats, model)
    if model:
        out += [_sort_size(name, stats, model) for name in model.sorts]
    for name, param in model.params.items() if model else ():
        # A parameter such as `max_term` is taken for a bound on the field `term`.
        bounded = name.removeprefix("max_")
        close = similar_field(bounded, stats, MESSAGES) or similar_field(bounded, stats)
        most = f"len({close})" if close and stats.kinds[close]["list"] else close
        if most and isinstance(param.type, types.Int):
            out.append(f'{name} = {{ max = "{most}", plus = 1 }}  # ?')
        else:
            needed = f"{name} = {_some_value(param.type)}  {NO_PARAMETER}"
            out.append(needed if param.default is None else f"# {name} = …")
    # [names] gets a name for the node of a line. With several kinds of process (`kinds`), each has
    # its own name, which is null in the lines of the others. Otherwise there is only `self`, which
    # is null in the lines of single processes.
    process = _self_process(model)
    node = stats.node or (similar_field(process, stats) if process else None)
    which = f"{node} if {node} not in {_format_list(singles)} else null" if singles else node
    kinds = _nodes_by_kind(stats, model)
    names = []
    for kind, own in kinds.items():
        field = f"{node} if {node} in {_format_list(own)} else null"
        names.append(f'{_name_for(kind, kinds)} = "{kind} = {field}"  # ?')
    if process and node and not kinds:
        guess = "" if stats.node and not singles else "  # ?"
        names.append(f'self = "{process} = {which}"{guess}')
    if model:
        names += _parameters(stats, model)
    return [*out, *(["", "[names]", *names] if names else []), ""]


def _sort_size(sort: str, stats: FieldStatistics, model: Model) -> str:
    """Returns the line of [sizes] that gives the identities of a sort.

    It lists them, as in `RM = ["r1", "r2"]`, if only some of the log's nodes belong to the sort.
    Otherwise it names the fields whose values they are, as in `Node = { from = "host" }`. Without
    such a field, the size is 1.
    """
    singles = _single_processes(stats, model)
    fields = [f for t, f in _parameter_fields(stats, model).values() if f and _is_sort(t, sort)]
    if own := _nodes_by_kind(stats, model).get(sort):
        return f"{sort} = {json_text(own)}  # ?"
    if sort in model.processes and stats.node and singles:
        names = [word for field in (stats.node, *fields) for word in stats.words(field)]
        return f"{sort} = {json_text([n for n in dict.fromkeys(names) if n not in singles])}  # ?"
    if sort in model.processes and stats.node:
        fields.insert(0, stats.node)
    elif not fields and (similar := similar_field(sort, stats)):
        fields = [] if stats.kinds[similar]["object"] else [similar]
    fields = list(dict.fromkeys(fields))
    if not fields:
        return f"{sort} = 1  {NO_IDENTITIES}"
    return f"{sort} = {{ from = {json_text(fields if len(fields) > 1 else fields[0])} }}  # ?"


def _is_sort(t: types.Type, sort: str) -> bool:
    t = t.elem if isinstance(t, types.Option) else t
    return isinstance(t, types.Sort) and t.name == sort


def _parameter_fields(
    stats: FieldStatistics, model: Model
) -> dict[str, tuple[types.Type, str | None]]:
    """Maps the name of each parameter of an action to its type and its likely field, or None.

    Handlers are left out. Of several parameters with one name, the first counts.
    """
    fields: dict[str, tuple[types.Type, str | None]] = {}
    for action in model.actions:
        for unique_name, t in () if action.receive else action.params:
            name = ir.base_name(unique_name)
            field = _field_of(name, t, stats)
            # In a process, a field with a merely similar name more often gives a variable. So only
            # the exact name counts there. `_sizes` writes the line for `self`.
            if not action.process or (field == name != "self"):
                fields.setdefault(name, (t, field))
    # All fields for one sort must spell its identities alike. If a line has both the name and the
    # id of a node, take the one that the other parameters use.
    for name, (t, field) in fields.items():
        if field and isinstance(t, types.Sort):
            others = [f for u, f in fields.values() if f and f != field and _is_sort(u, t.name)]
            fields[name] = (t, stats.find_same_spelling(field, others))
    return fields


def _parameters(stats: FieldStatistics, model: Model) -> list[str]:
    """The lines of [names]. A parameter without a field is tried with all values."""
    lines = []
    for name, (t, field) in _parameter_fields(stats, model).items():
        kind = (t.name or "int") if isinstance(t, types.Int) else types.show(t)
        lines.append(f'{name} = "{kind} = {field}"  # ?' if field else f'# {name} = "{kind} = …"')
    return lines


def _field_of(name: str, t: types.Type, stats: FieldStatistics) -> str | None:
    """Guesses the field for a parameter, among those whose values fit its type.

    For `n: Node`, the order is: the field `n`; one named after the type, such as `node` or
    `node_id`; one that begins with `n`. The last two change places if the letter is not the initial
    of the sort, since `c: Node` then stands for a role such as `candidate`. A name of several
    letters falls back on any similar field, whatever its values.
    """
    # `extract` adds the fields `i`, `at` and `ts` to its lines.
    usable = (p for p in stats.count if p not in ("i", "at", "ts", stats.event))
    like = [p for p in usable if is_plain_path(p) and _fits(stats.kinds[p], t)]
    kind = types.show(t)
    spellings = [normalize(kind) + ending for ending in ("", "id", "name", "key")]
    same = [p for p in like if normalize(p) in spellings]  # `order.id` is spelt `orderid`
    first = sorted(p for p in like if len(name) == 1 and p[0] == name and "." not in p)
    if name in like:
        return name
    if first and isinstance(t, types.Sort) and name != kind[0].lower():  # `c: Node`, a candidate
        return first[0]
    if same or first:
        return [*same, *first][0]
    return similar_field(name, stats) if len(name) > 1 else None


def _some_value(t: types.Type) -> str:
    """A value for a parameter without a default."""
    if isinstance(t, types.Bool):
        return "false"
    if isinstance(t, types.Enum):
        return json_text(t.members[0])
    return str(DEFAULT_NUMBER)


def _self_process(model: Model | None) -> str | None:
    """The process that `self` stands for."""
    return next((p for p in model.processes if p in model.sorts), None) if model else None


def _single_processes(stats: FieldStatistics, model: Model | None) -> dict[str, str]:
    """Maps the nodes that seem to be single processes to those processes, as in {"tm": "TM"}.

    A node counts if it has the name of the process, or if the actions that its events name all
    belong to that process alone. If they name none, an abbreviation of the name is enough.
    """
    if model is None or stats.node is None:
        return {}
    singles = [name for name, process in model.processes.items() if process.ident is None]
    takers: dict[str, set[str | None]] = {}  # action → the processes that have one of that name
    for action in model.actions:
        takers.setdefault(action.name, set()).add(action.process)
    nodes = {}
    for node in stats.words(stats.node):
        steps = [named_step(event, takers) for who, event in stats.node_events if who == node]
        by_actions = {process for step in steps if step for process in takers[step]}
        for process in singles:
            is_abbreviation = len(node) > 1 and normalize(process).startswith(normalize(node))
            is_named = normalize(node) == normalize(process)
            if is_named or by_actions == {process} or (is_abbreviation and not by_actions):
                nodes[node] = process
    return nodes


def _nodes_by_kind(stats: FieldStatistics, model: Model | None) -> dict[str, list[str]]:
    """Maps each kind of process with identities to its nodes, judging by their steps and names.

    The result is empty unless there are several such kinds. A tie goes to a kind that has only
    handlers.
    """
    kinds = [name for name, p in model.processes.items() if p.ident is not None] if model else []
    if model is None or stats.node is None or len(kinds) < 2:
        return {}
    steps = {k: [a for a in model.actions if a.process == k] for k in kinds}
    nodes: dict[str, list[str]] = {}
    for node in sorted(set(stats.words(stats.node)) - _single_processes(stats, model).keys()):
        events = [event for who, event in stats.node_events if who == node]
        start = normalize(node).rstrip("0123456789")

        # A kind gets a point for each event of the node that names one of its steps, and two if its
        # name begins like the node's, as `Acceptor` does for `acc1`.
        def score(kind: str, events: list[str] = events, start: str = start) -> int:
            own = [a.receive.message if a.receive else a.name for a in steps[kind]]
            is_named = bool(start) and normalize(kind).startswith(start)
            return sum(bool(named_step(event, own)) for event in events) + 2 * is_named

        idle = [kind for kind in kinds if all(action.receive for action in steps[kind])]
        nodes.setdefault(max([*idle, *kinds], key=score), []).append(node)
    return nodes


def _name_for(kind: str, kinds: Collection[str]) -> str:
    """The name in [names] for the node of a line. Only one kind can have `self`."""
    return "self" if kind == next(iter(kinds)) else f"this_{kind.lower()}"


def _format_list(words: Collection[str]) -> str:
    return "[" + ", ".join(f"'{w}'" for w in words) + "]"


def _after_section(stats: FieldStatistics, model: Model | None) -> list[str]:
    """Returns the lines of [after], and [values.TYPE] tables for what the log spells differently.

    Each variable is paired with a field that has a similar name or, for an enum, its members:

        [after]
        "role[self]" = "state"  # ?

        [values.Role]
        "LEADER" = "Leader"
    """
    out = ["[after]"]
    written = dict[str, dict[str, str]]()  # type → spelling in the log → value in the spec
    # `left` is the spec's side of a line of [after], and `close` the field that is guessed for it.
    # `left != name` means that the line compares one entry of the variable, and not all of it.
    kinds = _nodes_by_kind(stats, model)
    singles = _single_processes(stats, model)
    for name, v in (model.vars if model else {}).items():
        if v.ghost or v.local:
            continue
        # The left side is the variable, or its entry for the line's process or key.
        left = f"{name}[self]" if v.process and v.process in model.sorts else name  # type: ignore[union-attr]
        if v.process in kinds:
            left = f"{name}[{_name_for(v.process, kinds)}]"
        if model and not v.process and (key := _key_name(v.type, stats, model)):
            field = similar_field(name, stats, MESSAGES)
            # Unless the field seems to hold the whole map, it is one entry.
            if not (field and stats.kinds[field]["object"] and not _holds_objects(v.type)):
                left = f"{name}[{key}]"
        # The right side is a field of a similar name, if its values fit the type.
        close = similar_field(name, stats, MESSAGES)
        t = v.type.val if isinstance(v.type, types.MapOf) else v.type
        # Does the variable belong to a process that `self` does not stand for?
        other = v.process and left != name and v.process != _self_process(model)
        if close and (
            (other and v.process not in kinds)
            or not _fits(stats.kinds[close], t if left != name else v.type)
        ):
            close = None
        # An enum may also be found by its members, which the log may spell differently.
        if isinstance(t, types.Enum):
            # Is `left` itself an enum, and not a whole map of them?
            is_cell = left != name or t is v.type
            if is_cell and not close:
                close = _field_with_members(stats, t.members)
            same = {normalize(m): m for m in t.members}
            others = {
                w: same[normalize(w)]
                for w in (stats.words(close) if close else [])
                if normalize(w) in same and w not in t.members
            }
            written.setdefault(t.name, {}).update(others)
        # The variable of a single process is compared only in the lines of that process.
        whose = next((node for node, process in singles.items() if process == v.process), None)
        if close and whose and _others_have(stats, close, whose):
            close = f"{close} if {stats.node} == '{whose}' else missing"
        out.append(f'"{left}" = "{close}"  # ?' if close else f'# "{left}" = "…"')
    # The spec refers to a single process by its name, so the log's name for it is translated.
    for node, process in singles.items():
        if node != process:
            written.setdefault(process, {})[node] = process
    for kind, own in kinds.items():
        # Processes whose identities are numbers get one for each name in the log.
        if model and kind not in model.sorts and not all(map(str.isdecimal, own)):
            written.setdefault("int", {}).update((node, str(n)) for n, node in enumerate(own))
    for t_name, others in written.items():
        rows = [f'{json_text(w)} = "{m}"' for w, m in others.items()]
        out += ["", f"[values.{t_name}]", *rows] if rows else []
    return [*out, ""]


def _others_have(stats: FieldStatistics, field: str, node: str) -> bool:
    """Is the field also in lines of other nodes?"""
    others = (row for row in stats.rows if value_at(row, stats.node or "") != node)
    return any(value_at(row, field) is not None for row in others)


def _key_name(t: types.Type, stats: FieldStatistics, model: Model) -> str | None:
    """For a map, the name of [names] that selects the entry which a line is about."""
    if not (isinstance(t, types.MapOf) and isinstance(t.key, types.Sort)):
        return None
    parameters = _parameter_fields(stats, model).items()
    return next((n for n, (u, field) in parameters if field and _is_sort(u, t.key.name)), None)


def _holds_objects(t: types.Type) -> bool:
    return isinstance(t, types.MapOf) and isinstance(t.val, types.Record | types.MapOf)


def _fits(kinds: Counter[str], t: types.Type) -> bool:
    """Can values of these kinds be of this type?"""
    match t:
        case types.Option(inner):
            return _fits(Counter({k: n for k, n in kinds.items() if k != "null"}), inner)
        case types.Bool():
            able = {"bool"}
        case types.Int():
            able = {"number", "text"}
        case types.Enum() | types.Sort():
            able = {"text", "number"}
        case types.Set() | types.Seq() | types.BagOf():
            able = {"list"}
        case _:
            able = {"object", "list"}
    return kinds.keys() <= able


def _field_with_members(stats: FieldStatistics, members: tuple[str, ...]) -> str | None:
    """The field whose values are mostly members of an enumeration."""
    known = {normalize(m) for m in members}
    hits = {
        p: [normalize(w) in known for w in stats.words(p)]
        for p in stats.count
        if p not in (stats.node, stats.event)
    }
    best = max(hits, key=lambda p: sum(hits[p]), default=None)
    return best if best and sum(hits[best]) > 1 and 2 * sum(hits[best]) >= len(hits[best]) else None


def _messages(stats: FieldStatistics, model: Model | None) -> list[str]:
    """The sections for sent and received messages."""
    if not model or not model.messages:
        return []
    return _sent_and_received(stats, model) if stats.sent else _receive_section(stats, model)


def _sent_and_received(stats: FieldStatistics, model: Model) -> list[str]:
    """Returns [send], [receive] and [message.M] for lines that list what they have sent.

    `EventLog` writes such lines. For `{"sent": [{"to": "n2", "msg": {"type": "Vote"}, "mid":
    7}]}`, `stats.sent` has the `path` "sent", and the names "to", "msg" and "mid" as `to`,
    `message` and `id`. Its `rows` are the items of all such lists. `id` is set only if the
    receiving lines repeat it.
    """
    s = stats.sent
    assert s
    bodies = (
        [x[s.message] for x in s.rows if isinstance(x.get(s.message), dict)] if s.message else []
    )
    with_message = [
        p
        for p in stats.count
        if stats.kinds[p]["object"] and "." not in p and p not in (stats.clock, *CLOCKS)
    ]

    def count_kinds(path: str) -> int:
        objects = [x for row in stats.rows if (x := value_at(row, path))]
        return len(_message_kinds(objects, model)[1])

    # The received message is in the field whose objects name the most messages of the spec.
    inside = max(with_message, key=count_kinds, default=None)
    received = [x for r in stats.rows if inside and isinstance(x := r.get(inside), dict)]
    kind, hits = _message_kinds(bodies + received, model)
    payload = inside if inside and _message_kinds(received, model)[1] else None
    out = ["[send]", f'each = "get({s.path}, [])"', 'as = "s"']
    out += [
        f'message = "s.{s.message}"'
        if kind
        else 'message = "missing"  # ? nothing but the id says which',
        f'to = "s.{s.to}"',
    ]
    out += [f'id = "s.{s.id}"'] if s.id else []
    when = (
        f"has({s.id})" if s.id else " or ".join(f"{stats.event} == {ev}" for ev in stats.receiving)
    )
    out += ["", "[receive]", f"when = {quote(when or 'false')}"]
    out += [
        f'message = "{payload}"'
        if payload
        else 'message = "missing"  # nothing but the id says which'
    ]
    out += [f'id = "{s.id}"'] if s.id else []
    source = best_named([p for p in stats.count if "." not in p], SENDERS)
    out += [f'from = "{source}"'] if source else []
    return [*out, *_message_sections(bodies + received, kind, hits, model), ""]


def _message_kinds(messages: list[Any], model: Model) -> tuple[str | None, dict[str, str]]:
    """Finds the field by which message objects name their kind.

    Returns it with a map from its values to the spec's messages, such as `("type", {"request_vote":
    "RequestVote"})`, or `(None, {})`.
    """
    called = {normalize(n): n for n in model.messages}
    by_field: dict[str, dict[str, str]] = {}
    for m in messages:
        for field, value in m.items():
            if isinstance(value, str) and normalize(value) in called:
                by_field.setdefault(field, {})[value] = called[normalize(value)]
    best = max(by_field, key=lambda field: (len(by_field[field]), field in KINDS), default=None)
    return best, by_field[best] if best else {}


def _message_sections(
    messages: list[dict[str, Any]], kind: str | None, hits: dict[str, str], model: Model
) -> list[str]:
    """Returns a [message.M] table for each kind of message in the log.

    `kind` and `hits` are the result of `_message_kinds`. A field of the spec's message needs a line
    only if the log has none of exactly that name.
    """
    out = []
    for word, name in hits.items():
        out += ["", f"[message.{name}]", f"when = {quote(f'{kind} == {json_text(word)}')}"]
        have = dict.fromkeys(k for m in messages if m.get(str(kind)) == word for k in m)
        for n, _ in model.messages[name].payload.fields:
            close = next((k for k in have if normalize(k) == normalize(n)), None)
            if n not in have:
                out.append(_field_guess(n, close))
    return out


def _field_guess(name: str, field: str | None) -> str:
    return f'{name} = "{field}"  # ?' if field else f'# {name} = "…"'


def _receive_section(stats: FieldStatistics, model: Model) -> list[str]:
    """Returns [receive] and [message.M] for a log whose lines do not list what they have sent.

    It looks for the nested field whose values name the most messages of the spec. If that is
    `msg.type`, then `where` is "msg", `kind` is "type", and `inside` has the paths within `msg`.
    """
    called = {normalize(n): n for n in model.messages}
    candidates = [
        (p, hits)
        for p in stats.count
        if "." in p and (hits := [w for w in stats.words(p) if normalize(w) in called])
    ]
    if not candidates:
        return []
    path, hits = max(candidates, key=lambda x: len(x[1]))
    where, kind = path.rsplit(".", 1)
    inside = [p.removeprefix(where + ".") for p in stats.count if p.startswith(where + ".")]
    arrivals = [ev.replace('"', "'") for ev in stats.events() if RECEIVE_EVENT.match(ev.strip('"'))]
    when = f"{stats.event} in [{', '.join(arrivals)}]" if arrivals else f"has({where})"
    doubt = "" if arrivals else " if such lines receive it; what they send belongs into [send]"
    out = [
        "[receive]",
        f'when = "{when}"  # ?{doubt}',
        f'message = "{where}"',
        *_sender(stats, where, inside),
    ]
    for w in hits:
        out += ["", f"[message.{called[normalize(w)]}]", f"when = \"{kind} == '{w}'\""]
        for n, _ in model.messages[called[normalize(w)]].payload.fields:
            close = next(
                (p for p in inside if normalize(p.rsplit(".", 1)[-1]) == normalize(n)), None
            )
            if n not in inside:
                out.append(_field_guess(n, close))
    return [*out, ""]


def _sender(stats: FieldStatistics, where: str, inside: list[str]) -> list[str]:
    """Returns a commented `from` line, if a field in the message or the line may name the sender.

    In a binding, `_["x"]` is the field `x` of the line.
    """
    own = best_named(inside, SENDERS)
    if own:
        return [f"# from = '{where}" + "".join(f'["{x}"]' for x in own.split(".")) + "'"]
    other = best_named(
        [p for p in stats.count if not p.startswith(where + ".") and not stats.kinds[p]["object"]],
        SENDERS,
    )
    return ["# from = '_" + "".join(f'["{x}"]' for x in other.split(".")) + "'"] if other else []


def _name_handlers(event: str, model: Model) -> str:
    """Without [receive], `do` lists the handlers of the message that an event names, or all."""
    handlers = [(a.receive.message, a.name) for a in model.actions if a.receive]
    named = named_step(event, [message for message, _ in handlers])
    return " | ".join(dict.fromkeys(name for x, name in handlers if named in (None, x)))


def _events(stats: FieldStatistics, model: Model | None) -> list[str]:
    """Returns an [[event]] rule for each kind of event, with the steps of similar names.

    In a rule's `do`, `A | B` allows either action, and `receive` runs a handler for the line's
    message. `receive?` also allows that no handler accepts it.
    """
    out: list[str] = []
    steps: dict[str, str] = {}
    arrivals = bool(stats.receiving)
    kinds = _nodes_by_kind(stats, model)
    # If there are several kinds of process, `self` of [names] is only for the first. So the steps
    # of all these kinds (`own`) get the node as an argument instead.
    own = {a.name for a in model.actions if a.process in kinds} if model else set()
    own |= {"receive", "receive?"} if kinds else set()
    received = "receive?" if not model or model.messages else ""
    has_receipts = "[receive]" in _messages(stats, model)
    # `steps` maps the normalised name of an action, or of a handler's message, to its word in `do`.
    for a in model.actions if model else []:
        steps[normalize(a.receive.message if a.receive else a.name)] = (
            "receive" if a.receive else a.name
        )
    for ev, n in stats.events().most_common():
        when = f"{stats.event} == {ev}".replace('"', "'")
        # An event that names a step gets only that, as further guesses would multiply the states
        # that explain a log.
        named = named_step(ev, [step for step in steps.values() if step != "receive"])
        close = [normalize(named)] if named else get_close_matches(normalize(ev), steps, 3, 0.5)
        do = " | ".join(dict.fromkeys(steps[c] for c in close))
        # If it is known which events receive a message, the others get no handler.
        if ev in stats.receiving:
            do = received
        elif arrivals:
            do = " | ".join(x for x in do.split(" | ") if x != "receive")
        if model and not has_receipts:
            do = re.sub(r"\breceive\b\??", _name_handlers(ev, model), do)
        if model and normalize(ev) not in steps and RESTART_EVENT.match(ev.strip('"')):
            do = " | ".join(f"crash {p}" for p in _crashing(stats, model))
        out += [
            "[[event]]",
            f"# {n:,} lines",
            f'when = "{when}"',
            f'do = "{do}"  # ?' if do else '# do = "…"',
            *([f'args = {{ self = "{stats.node}" }}'] if own & {*do.split(" | ")} else []),
            "",
        ]
    if not stats.event:
        out += ["[[event]]", 'when = "true"', '# do = "…"', ""]
    if steps and model:
        every = sorted({a.name for a in model.actions})
        out.append(f"# The steps of {model.name}: {', '.join(every)}")
    return out
