"""Which renamings of identities map the behaviours of an instance to its behaviours.

Identities are the interchangeable values of a sort, such as `Node1` and `Node2`. Every permutation
of a sort maps steps to steps, since no expression names an identity. Initial states are different:
an identity parameter (`param root: Node`) is a variable that starts as one fixed identity, here
Node1. So only the permutations that leave these identities in place map initial states to initial
states: Node2 can stand for Node3, but Node1 cannot. Code that examines one identity in place of all
others uses this module.

The native search may apply every permutation, because a parameter is a variable and is renamed with
the state. A stored state is then one of `with_free_parameters(instance)`, and `display_names`
renames it back.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Var
from spectrace.core.spec.typed.operators.table import TRUE, apply, both, fresh_name
from spectrace.core.spec.typed.renaming import (
    identities_in,
    rename_identities,
    renaming_by_appearance,
)
from spectrace.core.spec.typed.values import Id, Value


def fixed_identities(instance: Instance) -> dict[str, Id]:
    """The identity of each identity parameter. Those of one sort are its first identities."""
    fixed = {}
    for name, declared in instance.model.vars.items():
        if declared.constant and name in instance.vars:
            var = instance.vars[name]
            if isinstance(var.init, ir.Const) and not var.choice:
                fixed[name] = var.init.value
    return fixed


def skip_symmetric[T](
    instance: Instance, items: Iterable[T], key: Callable[[T], Value]
) -> Iterator[T]:
    """Skips items whose key is an earlier key up to a renaming that fixes the parameters.

    At least one item of each orbit remains. There may be more if identities occur in sets.
    """
    fixed = sorted(fixed_identities(instance).values(), key=lambda identity: identity.index)
    seen = set[Value]()
    for item in items:
        value = key(item)
        names = renaming_by_appearance(instance.sorts, [*fixed, *identities_in(value)])
        normal_form = rename_identities(value, names)
        if normal_form not in seen:
            seen.add(normal_form)
            yield item


def display_names(
    instance: Instance, state: Mapping[str, Value], mentioned: Iterable[Id] = ()
) -> dict[Id, Id]:
    """A renaming that gives the parameters in `state` their fixed identities.

    The other identities are numbered in the order of `mentioned`.
    """
    fixed = fixed_identities(instance)
    parameters = sorted(fixed, key=lambda name: fixed[name].index)
    return renaming_by_appearance(
        instance.sorts, [*(state[name] for name in parameters), *mentioned]
    )


def with_free_parameters(instance: Instance) -> Instance:
    """The instance in which the identity parameters start as any distinct identities.

    Its initial states are closed under all permutations.
    """
    free = {name: _free_parameter(instance, name) for name in fixed_identities(instance)}
    return replace(instance, vars=instance.vars | free) if free else instance


def _free_parameter(instance: Instance, name: str) -> Var:
    var = instance.vars[name]
    candidate = ir.Local(var.type, fresh_name(name))
    is_unused: ir.Expr = TRUE
    for earlier in instance.model.vars[name].after:
        is_unused = both(is_unused, apply("ne", candidate, ir.Read(var.type, earlier)))
    everyone = apply("all", attr=var.type)
    choices = ir.SetOf(everyone.type, candidate.name, everyone, is_unused, candidate)
    return replace(var, init=choices, choice=True)
