"""Writes traces as ITF (https://apalache-mc.org/docs/adr/015adr-trace.html).

ITF is the JSON format for traces of Apalache and Quint: a header `#meta`, the names of the
variables, and a list of states. This module builds that document, and values.py encodes the values
in it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from contextlib import suppress
from pathlib import PurePath
from typing import Any

import msgspec

from spectrace.core.base.errors import BindError
from spectrace.core.base.source import Source
from spectrace.core.engines.results import Trace
from spectrace.core.report.named_values import strip_names
from spectrace.core.report.trace.actors import Actors
from spectrace.core.report.trace.events import trace_events
from spectrace.core.report.trace.frames import store_effects
from spectrace.core.report.trace.states import REPEATS
from spectrace.core.report.trace.values import ELSE, KEYS, ItfCodec
from spectrace.core.spec.instantiate.sizes import find_declaration, sizes_of
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.types import (
    BagOf,
    Bool,
    Int,
    MapOf,
    Option,
    Record,
    Seq,
    Set,
    Tuple,
    Type,
    Union,
    dict_parts,
    is_dict,
    is_sparse,
)


def type_text(t: Type) -> str:
    """A type in Apalache's notation."""
    match t:
        case Bool():
            return "Bool"
        case Int():
            return "Int"
        case Option(e):
            return f"Some({type_text(e)}) | None(UNIT)"
        case Record() if is_dict(t):
            return " -> ".join(map(_arrow_operand, dict_parts(t)))
        case Record(_, fields):
            typed_fields = ", ".join(f"{name}: {type_text(f)}" for name, f in fields)
            return f"{{ {typed_fields} }}" if fields else "UNIT"
        case Union(variants):
            return " | ".join(f"{v.name}({type_text(v)})" for v in variants)
        case Tuple(elements):
            return f"<<{', '.join(map(type_text, elements))}>>"
        case Set(e, _):
            return f"Set({type_text(e)})"
        case Seq(e, _):
            return f"Seq({type_text(e)})"
        case BagOf(e, _):
            return f"{_arrow_operand(e)} -> Int"
        case MapOf(k, e):
            function = f"{_arrow_operand(k)} -> {_arrow_operand(e)}"
            return f"{{ {ELSE}: {type_text(e)}, {KEYS}: {function} }}" if is_sparse(t) else function
    return "Str"  # identities and members of enums


def _arrow_operand(t: Type) -> str:
    """A type as an operand of `->`, in parentheses if it needs them."""
    is_compound = (
        isinstance(t, Option | Union | BagOf)
        or is_dict(t)
        or (isinstance(t, MapOf) and not is_sparse(t))
    )
    return f"({type_text(t)})" if is_compound else type_text(t)


def make_document(
    source: Source,
    meta: dict[str, Any],
    variables: Iterable[str],
    states: list[dict[str, Any]],
    loop: int | None,
) -> dict[str, Any]:
    """Builds an ITF object from encoded states. It names the spec's file, but not its folder.

    loop: for a lasso, the number of steps before its cycle.
    """
    header = {
        "format": "ITF",
        "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
        "source": PurePath(source.name).name,
        **meta,
    }
    document: dict[str, Any] = {
        "#meta": header,
        "params": [],
        "vars": list(variables),
        "states": states,
    }
    if loop is not None:
        document["loop"] = loop
        if loop < len(states) - 1:  # ITF does not repeat the state at which the cycle begins
            header["closing"] = states.pop()["#meta"]
    return document


def itf_document(
    instance: Instance,
    types: dict[str, Type],
    states: list[dict[str, Any]],
    description: str = "",
    loop: int | None = None,
) -> dict[str, Any]:
    """The ITF document of some states, with the types of the variables."""
    model = instance.model
    meta = {
        "description": description or f"{model.name}, instance {instance.name}",
        "spec": model.name,
        "instance": instance.name,
        "varTypes": {name: type_text(t) for name, t in types.items()},
    }
    return make_document(model.source, meta, types, states, loop)


def to_itf(
    instance: Instance, trace: Trace, description: str = "", why: Sequence[str] = ()
) -> dict[str, Any]:
    """Converts a trace to an ITF object. `why` are the lines that explain a counterexample.

    The `#meta` entries hold all that is needed to draw the trace without its spec.
    """
    trace = strip_names(trace)
    codec = ItfCodec(instance)
    display = codec.display
    metas: list[dict[str, Any]] = [{"index": 0}]
    events = trace_events(instance, trace)
    for step, before, event in zip(trace.steps, trace.states, events, strict=False):
        fields = msgspec.to_builtins(event)
        del fields["inferred"]
        if instance.network != NetworkKind.TCP:
            del fields["lost"], fields["ends"]
            (fields["message"] or {}).pop("connection", None)
        described = display.describe(step, before)
        metas.append(
            {
                "index": len(metas),
                "action": step.action,
                "label": described.label,
                "sent": [display.sent(message) for message in step.sent],
                "event": fields,
                **store_effects(described),
            }
        )
    types = {var.name: var.type for var in instance.vars.values() if not describes_cut(var.name)}
    states = []
    for meta, state in zip(metas, trace.states, strict=True):
        values = {name: codec.encode(types[name], v) for name, v in state.items() if name in types}
        states.append({"#meta": meta, **values})

    # In ITF, a loop returns to its state, so a cycle on new connections gets a key of its own.
    is_renewed = bool(instance.model.closing) and trace.is_open
    document = itf_document(
        instance, types, states, description, None if is_renewed else trace.loop
    )
    if is_renewed:
        document["#meta"][REPEATS] = trace.loop
    actors = Actors(display)
    document["#meta"] |= {
        "processes": actors.names(),
        "owners": actors.owners(),
        "hidden": [var.name for var in instance.vars.values() if var not in display.visible],
        "why": list(why),
    }
    declared = {}
    with suppress(BindError):  # only -D has given some size
        declared = sizes_of(instance.model, find_declaration(instance.model, instance.name), {})
    if changed := {x: v for x, v in instance.sizes.items() if v != declared.get(x)}:
        document["#meta"]["sizes"] = {
            x: v for x, v in changed.items() if type(v) in (int, bool, str)
        }
    return document
