"""How to run a user's spec: the file NAME.run.toml, and the spec's definition `decided`.

The file has what `protocols/NAME.py` has for the shipped protocols. `decided()` of a process says
what its clients wait for:

- a sequence that grows: the commands that are executed, or records with a command in one field.
  Then the spec serves a store.
- a bool or an option: a node has decided as soon as this is neither `false` nor `none`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from spectrace.core.interface.commands import validate_sizes
from spectrace.core.interface.errors import Error, UsageError, suggest_name
from spectrace.core.interface.files import TomlFile, read_toml, spec_files
from spectrace.core.interface.spec import Action, Def, Model, Value, types
from spectrace_impl.runtime.compiled import CompiledProcesses
from spectrace_impl.runtime.protocol import (
    COMMANDS,
    EAGER,
    Operation,
    Protocol,
    Service,
    Timer,
    parse_interval,
    protocol_of,
)

KEYS = ("timers", "sizes", "accepts", "begins", "replaces_leader", "one_machine")
TIMER_KEYS = ("after", "resets", "each")
DECIDED = "decided"
LEADS = "leads"


def read_run_file(model: Model) -> str | None:
    """The text of the run file beside a spec, if there is one. Raises UsageError."""
    file = spec_files.run_file(model.source.name)
    return read_toml(file) if file else None


def protocol_for(model: Model, text: str | None = None) -> Protocol:
    """Builds a spec's Protocol from its module, the text of NAME.run.toml, and its definitions.

    Raises UsageError.
    """
    protocol = protocol_of(model.name)
    settings = None
    if text is not None:
        settings = RunFile(model, text, protocol)
        protocol = settings.apply()
    decided = find_definition(model, DECIDED)
    if protocol.service or protocol.operations or decided is None:
        return protocol
    accepts = settings.accepts if settings else None
    if isinstance(decided.body.type, types.Seq):
        action, sort = find_accepting_action(model, decided, accepts)
        sizes = {**protocol.sizes, sort: COMMANDS}
        return replace(
            protocol,
            sizes=sizes,
            complete=lambda base, nodes: _with_service(base, nodes, decided, action, sort),
        )
    if not isinstance(decided.body.type, types.Bool | types.Option):
        raise UsageError(
            f"{model.place(decided)}: `{DECIDED}` is neither a sequence nor a bool nor an option"
        )
    begins = settings.begins if settings else ()
    return replace(
        protocol, complete=lambda base, nodes: _with_operation(base, nodes, decided, begins)
    )


def find_definition(model: Model, name: str) -> Def | None:
    """The definition with this name, if it belongs to a process and has no parameters."""
    definition = model.defs.get(name)
    if definition and definition.process and all(n == "self" for n, _ in definition.params):
        return definition
    return None


# ── `decided` and `leads` ──


def find_accepting_action(model: Model, decided: Def, name: str | None) -> tuple[str, str]:
    """The action that takes a command, and the sort of commands. Raises UsageError."""
    assert isinstance(decided.body.type, types.Seq)
    field_types = _field_types(decided.body.type.elem)
    entry_sorts = {t.name for t in field_types if isinstance(t, types.Sort)}
    candidates = {
        a.name: t.name for a in model.actions if (t := _parameter_sort(a)) and t.name in entry_sorts
    }
    if name is not None:
        candidates = {n: s for n, s in candidates.items() if n == name}
    if len(candidates) != 1:
        if candidates:
            why = f"{', '.join(candidates)} could each take the commands"
        else:
            why = "no action has a command as its only parameter"
        raise UsageError(
            f"{model.place(decided)}: `{DECIDED}`: {why}",
            f'name it in the file NAME{spec_files.RUN_FILE}: accepts = "ACTION"',
        )
    return next(iter(candidates.items()))


def _parameter_sort(a: Action) -> types.Sort | None:
    """The sort of an action's only parameter; None for handlers and other actions."""
    others = [t for n, t in a.params if n != "self"]
    if a.receive is None and len(others) == 1 and isinstance(others[0], types.Sort):
        return others[0]
    return None


def _field_types(t: types.Type) -> list[types.Type]:
    """The field types of a record type, or else the type itself, with options unwrapped."""
    inner = [f for _, f in t.fields] if isinstance(t, types.Record) else [t]
    return [x.elem if isinstance(x, types.Option) else x for x in inner]


def _with_service(
    protocol: Protocol, nodes: CompiledProcesses, decided: Def, action: str, sort: str
) -> Protocol:
    assert isinstance(decided.body.type, types.Seq)
    value = nodes.definition(decided, True)
    elem = decided.body.type.elem
    command_index = next(
        i for i, t in enumerate(_field_types(elem)) if isinstance(t, types.Sort) and t.name == sort
    )

    def committed(state: dict[str, Value], after: int) -> list[Value]:
        entries = value(state, None)[after:]
        return (
            [x.values[command_index] for x in entries]
            if isinstance(elem, types.Record)
            else list(entries)
        )

    accepts = next(process for process in nodes.processes.values() if action in process.spontaneous)
    ((param, _),) = accepts.spontaneous[action].params
    # an action that is not enabled refuses by itself
    leads = _compile_leads(nodes) or (lambda state, me: True)
    replica = None if accepts.name == decided.process else decided.process
    return replace(
        protocol,
        service=Service(action, param, sort, leads, committed, replica),
        leads=protocol.leads or _compile_leads(nodes),
    )


def _with_operation(
    protocol: Protocol, nodes: CompiledProcesses, decided: Def, begins: tuple[str, ...]
) -> Protocol:
    process = nodes.processes[str(decided.process)]
    value = nodes.definition(decided, True)
    all_actions = [
        *process.spontaneous,
        *(a.action.name for handlers in process.handlers.values() for a in handlers),
    ]
    operation = Operation(
        process.name, begins or tuple(all_actions), lambda state: value(state, None) or None
    )
    return replace(
        protocol, operations={DECIDED: operation}, leads=protocol.leads or _compile_leads(nodes)
    )


def _compile_leads(nodes: CompiledProcesses) -> Callable[[dict[str, Any], Any], bool] | None:
    """`leads()` of a process as a function of the variables of any node."""
    definition = find_definition(nodes.instance.model, LEADS)
    if definition is None:
        return None
    value = nodes.definition(definition)
    own = nodes.processes[str(definition.process)].vars.keys()
    return lambda state, me: own <= state.keys() and bool(value(state, me))


# ── the run file ──


class RunFile:
    """The content of NAME.run.toml.

    `base`: the settings of the protocol's module, which the file overrides.
    """

    def __init__(self, model: Model, text: str, base: Protocol) -> None:
        self.model = model
        self.base = base
        # the actions that timers trigger
        self.actions = [action.name for action in model.actions if action.receive is None]
        self.file = TomlFile(str(Path(model.source.name).with_suffix(spec_files.RUN_FILE)), text)
        self.data = self.file.data()
        self._check_names(self.data, KEYS, "key")
        self.accepts = next(iter(self._read_names("accepts", self.actions)), None)
        self.begins = self._read_names("begins", [a.name for a in self.model.actions])

    def apply(self) -> Protocol:
        """`base` with the settings of the file. Raises UsageError."""
        timers = self.data.get("timers", {})
        if not isinstance(timers, Mapping) or not isinstance(self.data.get("sizes", {}), Mapping):
            raise self.file.error(
                "`timers` and `sizes` are tables",
                None,
                'for example [timers] and Timeout = "150ms..300ms"',
            )
        self._check_names(timers, self.actions, "action")
        try:
            sizes = validate_sizes(self.model, self.data.get("sizes", {}))
        except Error as why:
            raise self.file.error(why.text.removeprefix("-D "), "sizes", why.hint) from None
        own_timers = {name: self._read_timer(name, given) for name, given in timers.items()}
        replaces_leader = self._read_names("replaces_leader", self.actions)
        one_machine = self._read_names("one_machine", self.model.processes)
        return replace(
            self.base,
            timers={**self.base.timers, **own_timers},
            sizes={**self.base.sizes, **sizes},
            replaces_leader=replaces_leader or self.base.replaces_leader,
            one_machine=one_machine or self.base.one_machine,
        )

    def _read_timer(self, name: str, given: Any) -> Timer:
        table = given if isinstance(given, Mapping) else {"after": given}
        self._check_names(table, TIMER_KEYS, "key of a timer")
        after = table.get("after")
        resets = table.get("resets", [])
        each = table.get("each", False)
        all_actions = [a.name for a in self.model.actions]
        if after == "eager":
            return EAGER
        hint = (
            f'for example {name} = "50ms", "50ms..100ms", "eager" or '
            f'{{ after = "150ms..300ms", resets = ["{all_actions[-1]}"] }}'
        )
        invalid = self.file.error(f"{name}: this is not a timer", name, hint)
        try:
            low, high = parse_interval(str(after))
        except UsageError:
            raise invalid from None
        if low > high or not isinstance(each, bool) or not isinstance(resets, list):
            raise invalid
        self._check_names(map(str, resets), all_actions, "action")
        return Timer(low, high, tuple(resets), each=each)

    def _read_names(self, key: str, allowed: Collection[str]) -> tuple[str, ...]:
        given = self.data.get(key, [])
        names = [given] if isinstance(given, str) else given
        if not isinstance(names, list) or not all(isinstance(n, str) for n in names):
            raise self.file.error(f"{key}: this is neither a name nor a list of names", key)
        self._check_names(names, allowed, "process" if key == "one_machine" else "action")
        return tuple(names)

    def _check_names(self, given: Iterable[str], allowed: Collection[str], what: str) -> None:
        for name in given:
            if name not in allowed:
                raise self.file.error(
                    f"there is no {what} `{name}`",
                    name,
                    suggest_name(name, allowed) or f"there are {', '.join(allowed)}",
                )
