"""Converts the states of an ITF object to states of an instance.

ITF is Apalache's format for traces in JSON (writing.py). A file may come from another tool, so its
names are matched with those of the spec:

- Quint qualifies names, so `main::c::x` is `x`. TLC has the names of our export to TLA+.
- What a tool adds for itself, such as `mbt::actionTaken`, is dropped.
- Constants are stored like variables, in the first state. Those that are parameters or sorts of the
  spec must agree with the instance.

Any other variable that the spec lacks is an error.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.errors import UsageError
from spectrace.core.engines.results import State
from spectrace.core.report.trace.values import ItfCodec
from spectrace.core.spec.semantics.bounds import BEYOND, make_uncut_values
from spectrace.core.spec.typed.instance import Instance, Var
from spectrace.core.spec.typed.types import Set, Sort

HINT = "select another instance with --instance"
TOOL_PREFIXES = ("mbt::", "q::", "__")  # prefixes of variables that Quint and Apalache add

REPEATS = "repeats"  # in `#meta`, in place of `loop`
REPORTED = "reported"  # in `#meta`: the name of a violation that only a search can find


def behaviour_from_itf(
    instance: Instance, data: dict[str, Any]
) -> tuple[list[State], dict[str, str], int | None]:
    """Returns the results of `states_from_itf`, `names_in` and `loop_of`. Raises UsageError."""
    return states_from_itf(instance, data), names_in(instance, data), loop_of(data)


def states_from_itf(instance: Instance, data: dict[str, Any]) -> list[State]:
    """Decodes the states of an ITF object. Raises UsageError.

    A variable that the file omits is missing from the result too. Entries that tools add, such as
    `#meta` and `mbt::actionTaken`, are dropped.
    """
    codec = ItfCodec(instance)
    first = data["states"][0] if data["states"] else {}
    constants = {name: first[name] for name in _find_constants(instance, data) if name in first}
    _check_constants(instance, codec, constants)
    variable_of = names_in(instance, data)
    unchanging = {name: value for name, value in constants.items() if name in instance.vars}
    # Traces omit the variables that say whether a state is within the bound.
    within_bound = make_uncut_values(instance)
    states = []
    for index, state in enumerate(data["states"]):
        encoded = unchanging | {variable_of[k]: v for k, v in state.items() if k in variable_of}
        decoded = {k: _decode(codec, index, instance.vars[k], v) for k, v in encoded.items()}
        states.append(decoded | within_bound)
    return states


def names_in(instance: Instance, data: dict[str, Any]) -> dict[str, str]:
    """Maps each variable of an ITF object to that of the spec. Raises UsageError."""
    constants = _find_constants(instance, data)
    names = dict.fromkeys(name for state in data["states"] for name in state)
    return _match_names(instance, data, [name for name in names if name not in constants])


def loop_of(data: dict[str, Any]) -> int | None:
    """The index of the state to which a trace loops back, if it does. Raises UsageError."""
    loop = data.get("loop")
    last = len(data["states"]) - 1
    if loop is not None and not (type(loop) is int and 0 <= loop <= last):
        raise UsageError(f"`loop` is {loop!r}, but the states are numbered 0 to {last}")
    return loop


def find_renewed_loop(data: dict[str, Any]) -> int | None:
    """The state after which a trace repeats on new connections. Raises UsageError."""
    meta = data.get("#meta")
    return loop_of({**data, "loop": meta.get(REPEATS)}) if isinstance(meta, dict) else None


def cut_trace(data: dict[str, Any], steps: int | None) -> dict[str, Any]:
    """The first steps of an ITF object, without what it says about its end. None keeps all."""
    if steps is None or steps + 1 >= len(data["states"]):
        return data
    kept = {key: value for key, value in data.items() if key != "loop"}
    if isinstance(meta := data.get("#meta"), dict):
        ending = (REPEATS, REPORTED, "closing", "why")
        kept["#meta"] = {key: value for key, value in meta.items() if key not in ending}
    return kept | {"states": data["states"][: steps + 1]}


def _declared_names(data: dict[str, Any], key: str) -> list[str]:
    """The names in `vars` or `params`."""
    names = data.get(key)
    if names is None:
        return []
    if not isinstance(names, list) or not all(isinstance(name, str) for name in names):
        raise UsageError(f"`{key}` is not a list of names")
    return names


def _find_constants(instance: Instance, data: dict[str, Any]) -> list[str]:
    """The names in `params`, and those that are not variables and occur only in the first state."""
    states = data["states"]
    in_later_states = {name for state in states[1:] for name in state}
    constants = [
        name
        for name in _declared_names(data, "params")
        if name not in in_later_states or name not in instance.vars
    ]
    variables = {*_declared_names(data, "vars"), *instance.vars, *in_later_states}
    # With only one state and no `vars`, an unknown variable cannot be told from a constant.
    if states and (len(states) > 1 or data.get("vars")):
        constants += [n for n in states[0] if n not in variables and not _is_from_tool(n)]
    return list(dict.fromkeys(constants))


def _check_constants(instance: Instance, codec: ItfCodec, constants: dict[str, Any]) -> None:
    """Raises UsageError if a parameter or a sort differs from that of the instance."""
    where = f"in the instance {instance.name}"
    for name, encoded in constants.items():
        spec_name = _strip_qualifier(name)
        if spec_name in instance.sorts:
            sort = Sort(spec_name, instance.sorts[spec_name])
            if len(codec.decode(Set(sort), encoded)) != sort.size:
                raise UsageError(f"`{name}` has other members in the file than {where}", HINT)
        elif param := instance.model.params.get(spec_name):
            value = codec.decode(param.type, encoded)
            expected = instance.sizes[spec_name]
            if value != expected:
                raise UsageError(f"`{name}` is {value} in the file, but {expected} {where}", HINT)


def _strip_qualifier(name: str) -> str:
    """Quint prefixes the names of an instantiated module: `main::c::x` is `x`."""
    return name.rsplit("::", 1)[-1]


def _is_from_tool(name: str) -> bool:
    return name.startswith(("#", *TOOL_PREFIXES))


def _match_names(instance: Instance, data: dict[str, Any], names: list[str]) -> dict[str, str]:
    """Maps each of `names` to its variable in the spec, and drops those that tools have added.

    Raises UsageError for any other name, and if two names would be the same variable.
    """
    meta = data.get("#meta")
    is_from_tlc = isinstance(meta, dict) and meta.get("format") == "TLC"
    exported = _exported_names(instance, names) if is_from_tlc else {}
    spec = instance.model.name
    name_of: dict[str, str] = {}  # by the variable of the spec
    for name in names:
        variable = exported.get(name, name if name in instance.vars else _strip_qualifier(name))
        if variable in name_of:
            both = f"`{name_of[variable]}` and `{name}`"
            raise UsageError(f"{both} would both be the variable `{variable}` of {spec}")
        if variable in instance.vars:
            name_of[variable] = name
        elif variable and not _is_from_tool(name):
            hint = suggest_name(variable, instance.vars) or f"it has {', '.join(instance.vars)}"
            index = next(i for i, state in enumerate(data["states"]) if name in state)
            raise UsageError(f"state {index} has a variable `{name}` that {spec} lacks", hint)
    return {name: variable for variable, name in name_of.items()}


def _exported_names(instance: Instance, names: list[str]) -> dict[str, str]:
    """Maps the variables of the TLA+ export to those of the spec; empty for another module.

    Variables that only the export has are mapped to "".
    """
    from spectrace.core.report.export.names import Naming, identifier
    from spectrace.core.report.export.words import OWN_VARS

    variable_of = {exported: variable for variable, exported in Naming(instance).vars.items()}
    if not variable_of.keys() <= set(names):
        return {}
    # These are recognised by their names, since `instance` may have no bound.
    of_bound = [name for name in names if name.startswith(identifier(BEYOND))]
    return dict.fromkeys([*OWN_VARS, *of_bound], "") | variable_of


def _decode(codec: ItfCodec, state_index: int, var: Var, encoded: Any) -> Any:
    codec.variable = var.name
    try:
        return codec.decode(var.type, encoded)
    except UsageError as error:
        hint = error.hint and f"{error.hint}; if the trace has other sizes, give them with -D"
        raise UsageError(f"state {state_index}, `{var.name}`: {error.text}", hint) from None
