"""Chooses the instance for a log: sizes are given in the binding or derived from the log.

The binding may start from a declared instance, and override its sizes, parameters and faults.

A size is a number, a list of names (of identities), `{ from = FIELD }` (the names that occur in a
field, single or in lists) or `{ max = FIELD, plus = N }` (the largest number in a field). The
capacities and bounds that keep model checking finite must not reject a real log, so they are
lifted.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Any

from spectrace.core.interface.errors import BindError, suggest_name
from spectrace.core.interface.machine import name_of
from spectrace.core.interface.reports import Cause, Fix, NotChecked, Unchecked, Weight
from spectrace.core.interface.reports import text as report_text
from spectrace.core.interface.spec import (
    UNLIMITED_CAPACITIES,
    Display,
    FaultDecl,
    Instance,
    InstanceDecl,
    Model,
    NetworkKind,
    VarDecl,
    bind,
    find_declaration,
    ir,
    sizes_of,
    types,
    used_sizes,
)
from spectrace.logs.compiled.properties import reads_network
from spectrace.logs.compiled.restarts import choose_builder
from spectrace.logs.events.binding import Binding
from spectrace.logs.events.expressions import FieldCompiler
from spectrace.logs.files.lines import Log
from spectrace.logs.recent import RecentCache
from spectrace.logs.validation.sizes import UsedInstance, find_sizes

UNLIMITED = 1 << 30  # larger than any capacity that is needed
NETWORKS = ("set", "bag", "fifo")  # each allows fewer behaviours than the one before
INSTANCE_CACHE = RecentCache[Instance]()


def instance_for(
    model: Model,
    binding: Binding,
    logs: list[Log],
    reader: FieldCompiler,
    name: str | None = None,
    same_variables: bool = False,
    postpones_crashes: bool = False,
) -> Instance:
    """The instance that the binding describes. Raises UsageError, BindError.

    With `same_variables`, messages are stored in the same variables as in `check`.
    """
    name = name or binding.instance
    if name is not None and name not in model.instances:
        raise binding.error(
            f"{model.name} has no instance `{name}`", name, suggest_name(name, model.instances)
        )
    for variable in (*binding.volatile, *binding.durable):
        if variable not in model.vars:
            hint = suggest_name(variable, model.vars)
            raise binding.error(f"{model.name} has no variable `{variable}`", variable, hint)
    base = model.instances[name] if name else InstanceDecl("trace")
    sizes, names = _sizes(model, binding, logs, reader)
    faults = [parse_fault(model.carried(base), text, binding.error) for text in binding.faults]
    decl = replace(
        base,
        sizes={k: v for k, v in base.sizes.items() if k not in sizes},
        names={k: v for k, v in base.names.items() if k not in sizes} | names,
        faults=(*base.faults, *faults),
        volatile=(*base.volatile, *binding.volatile),
        durable=(*base.durable, *binding.durable),
        bound=None,
        expect=None,
    )

    builder = choose_builder(postpones_crashes)

    def bind_instance() -> Instance:
        unlimited = without_capacity(model, same_variables)
        return bind(
            replace(unlimited, instances={decl.name: decl}), decl.name, sizes, builder=builder
        )

    identity = name, sizes, names, binding.faults, binding.volatile, binding.durable, same_variables
    try:
        return INSTANCE_CACHE.get(model, (identity, builder), bind_instance)
    except BindError as why:
        # An error without a place in the spec is due to the binding's sizes.
        if why.span or not sizes:
            raise
        key = next((k for k in sizes if re.search(rf"\b{k}\b", why.text)), "[sizes]")
        raise binding.error(why.text, key, why.hint) from None


def describe_instance(instance: Instance, name: str | None) -> UsedInstance:
    """`name` is that of the declared instance from which it was made, if any."""
    display = Display(instance)
    sizes = {x: display.value(instance.sizes[x]) for x in (*instance.model.params, *instance.sorts)}
    faults = [x.removesuffix(f" <= {UNLIMITED}") for x in report_text.format_faults(instance)]
    return UsedInstance(name, sizes, instance.network if instance.messages else None, faults)


def compare_with_first(model: Model, used: Instance, binding: Binding) -> Iterator[NotChecked]:
    """Yields an entry if the first instance, which `check` takes, differs from the defaults."""
    first = find_declaration(model, None)
    if differences := dict(_list_differences(model, first, used, binding)):
        reason = f"`-i {first.name}` would use {'; '.join(differences)}"
        remedy = "choose an instance, or give parameters with -D"
        subject = f"instance {first.name}"
        fix = Fix("add to the command", (f"-i {first.name}",))
        is_harmless = not any(differences.values())
        weight = Weight.NOTE if is_harmless else Weight.GAP
        yield NotChecked(
            Unchecked.CONFIGURATION, subject, reason, remedy, weight, Cause.OTHER_INSTANCE, fix=fix
        )


def _list_differences(
    model: Model, first: InstanceDecl, used: Instance, binding: Binding
) -> Iterator[tuple[str, bool]]:
    """Yields what the first instance has instead, and whether that might reject more logs."""
    show = Display(used).value
    safety = tuple(p for p in model.properties if p.kind != "reachable")
    declared = (model.vars, model.messages, model.processes, model.quorums, model.types)
    parts = model.actions, safety, *(tuple(each.values()) for each in declared)
    sizes = used.sizes
    with suppress(BindError):  # then nobody can mean that instance with these sizes
        sizes = sizes_of(model, first, {x: n for x, n in sizes.items() if x in binding.sizes})
    for name in model.params:
        if sizes[name] != used.sizes[name]:
            text = f"{name} = {show(sizes[name])}, not {show(used.sizes[name])}"
            yield text, name in used_sizes(parts, dict(model.defs))
    if model.messages and first.network not in (None, used.network):
        looser = NETWORKS[: NETWORKS.index(used.network)] if used.network in NETWORKS else ()
        is_stricter = first.network not in looser
        yield f"network {first.network}", is_stricter or reads_network(used, binding.skip)
    # A further fault only adds behaviours, but what a crash keeps decides the state after it.
    if first.faults and not binding.faults:
        yield f"faults ({', '.join(dict.fromkeys(x.kind for x in first.faults))})", False
    has_crashes = any(action.kind == "crash" for action in used.actions)
    for name in (*first.volatile, *first.durable) if has_crashes else ():
        if name not in (*binding.volatile, *binding.durable):
            yield f"{'durable' if name in first.durable else 'volatile'} {name}", True


def without_capacity(model: Model, same_variables: bool = False) -> Model:
    """The model with unlimited capacities.

    With `same_variables`, they stay declared where they were, as that decides which variable stores
    a message type.
    """
    unlimited = ir.Const(types.INT, UNLIMITED)
    network = model.network
    if network.capacity is not None or not same_variables:
        network = replace(network, capacity=unlimited)
    messages = {
        name: replace(m, cap=unlimited if same_variables and m.cap is not None else None)
        for name, m in model.messages.items()
    }
    model = replace(model, vars={name: _without_listing(x) for name, x in model.vars.items()})
    return replace(model, network=network, messages=messages, capacities=UNLIMITED_CAPACITIES)


def _without_listing(var: VarDecl) -> VarDecl:
    """Turns `var x: set[T] in subsets(T)` into a choice from the type, which is never built."""
    match var.init.value if isinstance(var.init, ir.Fit) else var.init:
        case ir.Apply(op="subsets", args=(ir.Apply(op="all", attr=t),)) as e if var.choice:
            return replace(var, init=replace(e, op="all", args=(), attr=types.Set(t)))
    return var


def parse_fault(model: Model, text: str, error: Callable[..., Exception]) -> FaultDecl:
    """error: makes the exception from a message, the text at fault and a hint."""
    kinds = r"crash|stop|loss|duplicat(?:ion|e)|disconnect(?!\s*\()"
    match = re.fullmatch(rf"\s*({kinds})\s*(?:\(\s*(\w+)\s*\))?\s*(?:<=\s*(\d+))?\s*", text)
    if not match or (match[1] in ("crash", "stop") and not match[2]):
        raise error(
            f"`{text}` is not a fault", text, "for example `crash(Server) <= 10`, or `loss`"
        )
    known: Any = model.processes if match[1] in ("crash", "stop") else model.messages
    if match[2] and match[2] not in known:
        raise error(f"{model.name} has no `{match[2]}`", text, suggest_name(match[2], known))
    kind = "duplication" if match[1] == "duplicate" else match[1]  # as `run` spells it
    network = model.network.kind
    if kind not in ("crash", "stop") and (kind == "disconnect") != (network == NetworkKind.TCP):
        hint = "`disconnect` is for `network tcp`, and `loss` and `duplication` are for the others"
        raise error(f"a {network} network has no fault `{kind}`", text, hint)
    return FaultDecl(kind, match[2], ir.Const(types.INT, int(match[3] or UNLIMITED)))


def _sizes(
    model: Model, binding: Binding, logs: list[Log], reader: FieldCompiler
) -> tuple[dict[str, Any], dict[str, tuple[str, ...]]]:
    """Returns the value of each size in the binding, and the names of the sorts' identities."""
    sizes: dict[str, Any] = {}
    names: dict[str, tuple[str, ...]] = {}
    derived = find_sizes(binding, logs, reader)
    for key, v in binding.sizes.items():
        if key not in model.sorts and key not in model.params:
            known = [*model.sorts, *model.params]
            raise binding.error(
                f"`{key}` is not a sort or parameter of {model.name}", key, suggest_name(key, known)
            )
        if isinstance(v, dict):
            v = derived[key]
        if key in model.sorts and isinstance(v, list):
            every = [name_of(x) for x in v]
            # Only a list that the user wrote must not repeat a name.
            if v is binding.sizes[key] and (
                twice := [x for i, x in enumerate(every) if x in every[:i]]
            ):
                raise binding.error(f"`{key}` has the name `{twice[0]}` twice", key)
            # A sort cannot be empty.
            names[key] = tuple(dict.fromkeys(every)) or (f"{key}1",)
            v = len(names[key])
        elif not isinstance(v, int | bool | str):
            raise binding.error(
                f"`{key}` of [sizes] is a number, a list of names, or found in the log", key
            )
        sizes[key] = v
    return sizes, names
