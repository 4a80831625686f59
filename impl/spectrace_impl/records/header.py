"""Reads the first line of a record, the NDJSON log of `spectrace run`, to set up its validation.

That line describes the run:

    spec, text, instance, sizes   what was run
    nodes                         name → [process, identity]
    clients, service              for the key-value store: the action that takes commands, and the
                                  variables that hold them (clients.py)
    settings                      the requests that NAME.run.toml declares instead (requests.py)
    part                          true if the record lacks steps on which later ones depend
    lines, gaps, missing          what tells that lines are missing (pieces.py)

If the settings file NAME.run.toml lies beside the spec, it takes precedence over what the line says
about the store and the requests.

An error in this line is a UsageError, not a rejection, as no line can be checked.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import replace
from functools import lru_cache
from typing import Any

import msgspec

from spectrace.core.interface.commands import validate_instance_name, validate_sizes
from spectrace.core.interface.errors import BindError, UsageError
from spectrace.core.interface.files import TomlFile
from spectrace.core.interface.runtime import Same
from spectrace.core.interface.spec import (
    Instance,
    Model,
    NotLocal,
    find_declaration,
    sizes_of,
    types,
)
from spectrace.logs.files.lines import LogLine
from spectrace_impl.local_instance import bind_local, size_name_of
from spectrace_impl.records.checks import RecordedNode
from spectrace_impl.records.clients import Clients, Entries
from spectrace_impl.records.requests import RecordedRequests
from spectrace_impl.records.values import JsonDecoder, NotAValue
from spectrace_impl.records.versions import (
    check_format,
    model_as_recorded,
    sizes_from_json,
    sizes_to_json,
)
from spectrace_impl.requests.reading import read_interface
from spectrace_impl.settings import KEYS_OF_REQUESTS, Table, parse_run_file, read_run_file

Chosen = tuple[str | None, Mapping[str, Any]]  # the values of -i and -D


class HeaderFields(msgspec.Struct):
    """The fields that need a certain type, in every format.

    `nodes`: name → process and identity.
    """

    spec: str
    sizes: dict[str, Any]
    nodes: dict[str, tuple[str, Any]]
    instance: str | None = None


def instance_of(model: Model, header: LogLine) -> Instance:
    """Returns the instance that was run.

    Call this before the other functions, as it checks the types of the fields. Raises UsageError,
    BindError.
    """
    check_format(header.data, header.place)
    try:
        fields = msgspec.convert(header.data, HeaderFields)
    except msgspec.ValidationError as why:
        raise _damage_error(header, str(why)) from None
    if fields.spec != model.name:
        raise UsageError(f"{header.place}: this is a run of {fields.spec}, not of {model.name}")
    model = model_as_recorded(model, header.data, header.file)
    try:
        sizes_from_json(model, fields.sizes)
    except ValueError:
        raise _damage_error(header, "`sizes` has a string where the spec needs a number") from None
    name = fields.instance if fields.instance in model.instances else None
    try:
        return _bind_cached(Same(model), name, json.dumps(fields.sizes))
    except BindError as why:
        raise type(why)(f"{header.place}: {why.text}", why.span, why.hint) from None


def choose_instance(model: Model, header: LogLine, chosen: Chosen) -> LogLine:
    """The first line as it would be for the instance and sizes that the user has named.

    The nodes stay, and so does what -D or the settings have changed. Raises UsageError, BindError.
    """
    name, given = chosen
    if not (name or given):
        return header
    run = instance_of(model, header)
    model = model_as_recorded(model, header.data, header.file)
    name = validate_instance_name(model, name) or run.name
    counts = {
        x for process in model.processes.values() if (x := size_name_of(process.ident, model))
    }
    kept = {x: n for x, n in run.sizes.items() if x in counts or _is_overridden(run, x)}
    instance = bind_local(model, name, kept | validate_sizes(model, given))
    for size in (x for x in sorted(counts) if instance.sizes[x] != run.sizes[x]):
        raise UsageError(f"-D {size}: the record has the nodes of {size} = {run.sizes[size]}")
    return replace(header, data=header.data | {"instance": name, "sizes": sizes_to_json(instance)})


def _is_overridden(run: Instance, size: str) -> bool:
    """Does a size of the run not follow from its instance and its other sizes?"""
    others = {name: value for name, value in run.sizes.items() if name != size}
    try:
        return bool(sizes_of(run.model, find_declaration(run.model, run.name), others) != run.sizes)
    except BindError:  # the instance leaves it open
        return True


@lru_cache(maxsize=4)
def _bind_cached(model: Same[Model], name: str | None, sizes: str) -> Instance:
    """Binds an instance; cached, as many records share it. `sizes`: as JSON."""
    return bind_local(model.value, name, sizes_from_json(model.value, json.loads(sizes)))


def nodes_of(header: LogLine, reader: JsonDecoder) -> dict[str, RecordedNode]:
    """The nodes of the run, by name. Raises UsageError."""
    identity_types = {a.process: dict(a.params).get("self") for a in reader.instance.actions}
    nodes = {}
    for name, (process, identity) in header.data["nodes"].items():
        identity_type = identity_types.get(process)
        try:
            value = reader.read(identity_type, identity) if identity_type else None
        except NotAValue as why:
            raise _damage_error(header, f"the identity of {name} in `nodes`: {why}") from None
        nodes[name] = RecordedNode(name, process, value)
    return nodes


def clients_of(header: LogLine, reader: JsonDecoder) -> Clients:
    """Returns the checker for the clients of the key-value store.

    Raises UsageError if `service` does not name a sequence of commands.
    """
    service = header.data.get("service")
    store = _read_settings(reader.instance.model).table("store", None)
    if store.data and isinstance(service, dict):
        service = service | {"log": store.require("log", str), "until": store.get("executed", str)}
    clients = Clients(service, bool(header.data.get("part")))
    # Without `service`, the commands are in the spec's definition `decided()`, if anywhere.
    if clients.process is None:
        try:
            clients.use_decided(reader.instance, header.data.get("clients"))
        except NotLocal as why:
            raise UsageError(f"{reader.instance.model.place(why.node)}: {why}") from None
    elif isinstance(clients.entries, Entries):
        own = {
            n: reader.type(n)
            for n, v in reader.instance.vars.items()
            if v.process == clients.process and not v.ghost
        }
        log = own.get(clients.entries.log)
        until = clients.entries.until
        part = clients.entries.part
        has_bad_end = until is not None and not isinstance(own.get(until), types.Int)
        if not isinstance(log, types.Seq) or has_bad_end:
            raise _damage_error(
                header,
                "`service` should name a sequence (`log`) and a number (`until`) of "
                f"{clients.process}",
            )
        if part is not None and not (
            isinstance(log.elem, types.Record) and 0 <= part < len(log.elem.fields)
        ):
            raise _damage_error(
                header,
                f"the entries of `{clients.entries.log}` have no field number {part} (`part` of "
                "`service`)",
            )
    return clients


def requests_of(
    header: LogLine, instance: Instance, nodes: dict[str, RecordedNode]
) -> RecordedRequests | None:
    """Returns the checker for the requests that the settings declare, if any. Raises UsageError."""
    settings = header.data.get("settings", {})
    if not isinstance(settings, dict):
        raise _damage_error(header, "`settings` should be an object")
    table = _read_settings(instance.model)
    # The file beside the spec counts only if both it and the record declare requests.
    if not settings or "requests" not in table.data:
        table = Table(TomlFile(header.place, ""), settings)
    interface = read_interface(table, instance)
    if interface is None:
        return None
    identities = {name: (node.process, node.identity) for name, node in nodes.items()}
    is_partial = bool(header.data.get("part"))
    return RecordedRequests(interface, instance.model, identities, is_partial)


def has_other_requests(header: LogLine, model: Model) -> bool:
    """Do the settings beside the spec declare other requests than the record?"""
    beside = {k: v for k, v in _read_settings(model).data.items() if k in KEYS_OF_REQUESTS}
    return bool(beside) and beside != header.data.get("settings")


def list_set_sizes(model: Model) -> list[str]:
    """The names in `[sizes]` of the settings."""
    return list(_read_settings(model).table("sizes", None).data)


def _read_settings(model: Model) -> Table:
    """Reads the file NAME.run.toml beside the spec."""
    return parse_run_file(model, read_run_file(model))


def _damage_error(header: LogLine, why: str) -> UsageError:
    return UsageError(f"{header.place}: the first line of this record is damaged: {why}")
