"""Writes behaviours as ITF (https://apalache-mc.org/docs/adr/015adr-trace.html), with the types of
variables in Apalache's notation.
"""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import PurePath
from typing import Any

import msgspec

from spectrace.core.semantics.bounds import describes_cut
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.types import (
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
    is_sparse,
)
from spectrace.engines.results import Trace
from spectrace.report.display import Display
from spectrace.report.named_values import strip_names
from spectrace.report.trace.events import trace_events
from spectrace.report.trace.values import ELSE, KEYS, ItfCodec


def type_text(t: Type) -> str:
    """A type in Apalache's notation."""
    match t:
        case Bool():
            return "Bool"
        case Int():
            return "Int"
        case Option(e):
            return f"Some({type_text(e)}) | None(UNIT)"
        case Record(_, fs):
            return "{ " + ", ".join(f"{n}: {type_text(f)}" for n, f in fs) + " }" if fs else "UNIT"
        case Union(vs):
            return " | ".join(f"{v.name}({type_text(v)})" for v in vs)
        case Tuple(es):
            return f"<<{', '.join(map(type_text, es))}>>"
        case Set(e, _):
            return f"Set({type_text(e)})"
        case Seq(e, _):
            return f"Seq({type_text(e)})"
        case BagOf(e, _):
            return f"{_operand(e)} -> Int"
        case MapOf(k, e):
            function = f"{_operand(k)} -> {_operand(e)}"
            return f"{{ {ELSE}: {type_text(e)}, {KEYS}: {function} }}" if is_sparse(t) else function
    return "Str"  # identities and members of enums


def _operand(t: Type) -> str:
    """A type as an operand of an arrow."""
    compound = isinstance(t, Option | Union | BagOf) or (isinstance(t, MapOf) and not is_sparse(t))
    return f"({type_text(t)})" if compound else type_text(t)


def itf_document(
    instance: Instance, types: dict[str, Type], states: list[dict[str, Any]], description: str = ""
) -> dict[str, Any]:
    """An ITF object for encoded states.  Of the spec's path only the file name is included."""
    model = instance.model
    return {
        "#meta": {
            "format": "ITF",
            "format-description": "https://apalache-mc.org/docs/adr/015adr-trace.html",
            "source": PurePath(model.source.name).name,
            "description": description or f"{model.name}, instance {instance.name}",
            "spec": model.name,
            "instance": instance.name,
            "varTypes": {n: type_text(t) for n, t in types.items()},
        },
        "params": [],
        "vars": list(types),
        "states": states,
    }


def to_itf(
    instance: Instance, t: Trace, description: str = "", why: Sequence[str] = ()
) -> dict[str, Any]:
    """A behaviour as an ITF object; the `#meta` of each state describes its step.

    why: lines that explain a counterexample.
    """
    itf = ItfCodec(instance)
    display = Display(instance)
    t = strip_names(t)
    states = [t.initial, *(s.state for s in t.steps)]
    metas: list[dict[str, Any]] = [{"index": 0}]
    for n, (s, e) in enumerate(zip(t.steps, trace_events(instance, t), strict=True), 1):
        sent = [display.sent(m) for m in s.sent]
        about = {
            "index": n,
            "action": s.action,
            "label": display.label(s, states[n - 1]),
            "sent": sent,
        }
        metas.append({**about, "event": msgspec.to_builtins(e)})
    types = {v.name: v.type for v in instance.vars.values() if not describes_cut(v.name)}
    rows = [
        {"#meta": m, **{n: itf.encode(types[n], v) for n, v in s.items() if n in types}}
        for m, s in zip(metas, states, strict=True)
    ]
    found = itf_document(instance, types, rows, description)
    hidden = [v.name for v in instance.vars.values() if v not in display.visible]
    found["#meta"] |= {
        "processes": display.processes(),
        "owners": display.owners(),
        "hidden": hidden,
        "why": [*why],
    }
    if t.loop is None:
        return found
    if t.loop < len(t):  # the last state is the one that the loop begins with
        found["#meta"]["closing"] = found["states"].pop()["#meta"]
    return {**found, "loop": t.loop}
