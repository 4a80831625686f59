"""Converts the states of an ITF object to states of an instance: matches names with variables, and
decodes values.
"""

from __future__ import annotations

from typing import Any

from spectrace.base.arguments import suggest_name
from spectrace.base.errors import UsageError
from spectrace.core.semantics.bounds import BEYOND, describes_cut
from spectrace.core.semantics.interpreter import evaluate
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.types import Set, Sort
from spectrace.engines.results import State
from spectrace.report.trace.values import ItfCodec

HINT = "--instance names another"
TOOL_PREFIXES = ("mbt::", "q::", "__")  # prefixes of variables that Quint and Apalache add


def states_from_itf(instance: Instance, data: dict[str, Any]) -> list[State]:
    """The states of an ITF object as states of an instance.  A variable that the file omits is
    missing from the result too.  Entries that tools add (`#meta`, `mbt::actionTaken`) are dropped.
    Raises UsageError.
    """
    itf = ItfCodec(instance)
    states = data["states"]
    constants = _constants(instance, data)
    _check_constants(
        instance, itf, {c: states[0][c] for c in constants if states and c in states[0]}
    )
    known = names_in(instance, data)
    fixed = (
        {c: states[0][c] for c in constants if c in instance.vars and c in states[0]}
        if states
        else {}
    )
    # traces omit these
    within_bound = {n: evaluate(v.init, {}) for n, v in instance.vars.items() if describes_cut(n)}
    out: list[State] = []
    for n, state in enumerate(states):
        own = fixed | {known[k]: v for k, v in state.items() if k in known}
        out.append(
            {k: _decoded(itf, n, instance.vars[k], v) for k, v in own.items()} | within_bound
        )
    return out


def names_in(instance: Instance, data: dict[str, Any]) -> dict[str, str]:
    """ITF variable → variable of the spec.  Raises UsageError."""
    constants = _constants(instance, data)
    return _match_names(
        instance,
        data,
        [n for n in dict.fromkeys(k for s in data["states"] for k in s) if n not in constants],
    )


def loop_of(data: dict[str, Any]) -> int | None:
    """The state to which a behaviour loops back, if it does.  Raises UsageError."""
    loop = data.get("loop")
    if loop is not None and not (type(loop) is int and 0 <= loop < len(data["states"])):
        raise UsageError(
            f"`loop` is {loop!r}, and there are the states 0 to {len(data['states']) - 1}"
        )
    return loop


def _names(data: dict[str, Any], key: str) -> list[str]:
    """The names in `vars` or `params`."""
    found = data.get(key)
    if found is not None and not (
        isinstance(found, list) and all(isinstance(x, str) for x in found)
    ):
        raise UsageError(f"`{key}` is no list of names")
    return found or []


def _constants(instance: Instance, data: dict[str, Any]) -> list[str]:
    """Names of constants: those in `params`, and names other than variables that only occur in the
    first state.
    """
    states = data["states"]
    later = {n for s in states[1:] for n in s}
    listed = [n for n in _names(data, "params") if n not in later or n not in instance.vars]
    vars = {*_names(data, "vars"), *instance.vars, *later}
    once = [
        n
        for n in (states[0] if len(states) > 1 or data.get("vars") else ())
        if n not in vars and not _is_from_tool(n)
    ]
    return list(dict.fromkeys([*listed, *once]))


def _check_constants(instance: Instance, itf: ItfCodec, constants: dict[str, Any]) -> None:
    """Compares parameters and identities with those of the instance."""
    for name, j in constants.items():
        own = name.rsplit("::", 1)[-1]
        if own in instance.sorts:
            sort = Sort(own, instance.sorts[own])
            if len(itf.decode(Set(sort), j)) != sort.size:
                raise UsageError(
                    f"`{name}` has other members in the file than in the instance {instance.name}",
                    HINT,
                )
            continue
        decl = instance.model.params.get(own)
        if decl is not None and (there := itf.decode(decl.type, j)) != (
            here := instance.sizes[own]
        ):
            raise UsageError(
                f"`{name}` is {there} in the file, and {here} in the instance {instance.name}", HINT
            )


def _is_from_tool(name: str) -> bool:
    return name.startswith(("#", *TOOL_PREFIXES))


def _match_names(instance: Instance, data: dict[str, Any], names: list[str]) -> dict[str, str]:
    """ITF variable → variable of the spec.

    Quint prefixes the variables of an instantiated module: `main::c::x` is `x`.
    """
    meta = data.get("#meta")
    exported = (
        _exported_names(instance, names)
        if isinstance(meta, dict) and meta.get("format") == "TLC"
        else {}
    )
    vars = instance.vars
    out = dict[str, str]()
    for name in names:
        own = exported.get(name, name if name in vars else name.rsplit("::", 1)[-1])
        if own in vars:
            if (other := next((n for n, v in out.items() if v == own), None)) is not None:
                raise UsageError(
                    f"`{other}` and `{name}` would both be the variable `{own}` of "
                    f"{instance.model.name}"
                )
            out[name] = own
        elif own and not _is_from_tool(name):
            hint = suggest_name(own, vars) or f"it has {', '.join(vars)}"
            n = next(n for n, s in enumerate(data["states"]) if name in s)
            raise UsageError(
                f"state {n} has a variable `{name}` that {instance.model.name} has not", hint
            )
    return out


def _exported_names(instance: Instance, names: list[str]) -> dict[str, str]:
    """Variable names in the TLA+ export → variables of the spec, "" for those that only the export
    has; empty for a trace of another module.
    """
    from spectrace.report.tla.names import Naming, identifier
    from spectrace.report.tla.words import OWN_VARS

    vars = {v: k for k, v in Naming(instance).vars.items()}
    # `instance` may have no bound
    of_cuts = [name for name in names if name.startswith(identifier(BEYOND))]
    own = dict.fromkeys([*OWN_VARS, *of_cuts], "")
    return own | vars if vars.keys() <= set(names) else {}


def _decoded(itf: ItfCodec, n: int, var: Any, v: Any) -> Any:
    itf.variable = var.name
    try:
        return itf.decode(var.type, v)
    except UsageError as why:
        raise UsageError(f"state {n}, `{var.name}`: {why.text}", why.hint) from None
