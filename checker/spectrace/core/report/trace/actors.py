"""The actors of a trace, each of which gets a lane in a diagram.

In a spec with processes, these are the processes. In a spec without any, an action's parameter may
name the actor: `Timeout(n: Node, t: Term)` is a step of the node `n`.
"""

from __future__ import annotations

from itertools import islice

from spectrace.core.engines.results import Step
from spectrace.core.report.display import MAX_PROCESSES, Display
from spectrace.core.spec.typed.ir import base_name
from spectrace.core.spec.typed.model import Model
from spectrace.core.spec.typed.types import Enum, Int, MapOf, Sort, Type, values
from spectrace.core.spec.typed.values import Value

# Nothing but its name tells a type of data from a type of actors.
DATA_TYPE_NAMES = frozenset(
    {"value", "val", "data", "command", "request", "item", "element", "elem", "key", "payload"}
    | {"ballot", "term", "round", "epoch", "view", "slot", "index", "level", "version", "time"}
)


class Actors:
    """Finds out who takes each step of an instance."""

    def __init__(self, display: Display) -> None:
        self.display = display
        self.model = display.instance.model
        # Action name -> the name of its actor parameter, and the name of that parameter's type.
        self.parameters = {} if self.model.processes else _find_actor_parameters(self.model)

    def of(self, step: Step) -> str | None:
        """The display name of the actor of a step, or None if it has none."""
        if step.action not in self.parameters:
            return self.display.actor(step)
        parameter, type_name = self.parameters[step.action]
        return self._name(type_name, step.chosen.get(parameter))

    def names(self) -> list[str]:
        """The display names of all actors, in declared order."""
        if not self.parameters:
            return self.display.processes()
        types: dict[str, Type] = {}
        for action in self.display.instance.actions:
            if action.name in self.parameters:
                parameter, type_name = self.parameters[action.name]
                for name, t in action.params:
                    if base_name(name) == parameter:
                        types[type_name] = t
        names = (
            self._name(type_name, value)
            for type_name, t in types.items()
            for value in islice(values(t), MAX_PROCESSES)
        )
        return [name for name in dict.fromkeys(names) if name]

    def owners(self) -> dict[str, str]:
        """For each variable that belongs to actors, the name of their process or type."""
        if not self.parameters:
            return self.display.owners()
        actor_types = {type_name for _, type_name in self.parameters.values()}
        return {var: key for var, key in _key_type_names(self.model).items() if key in actor_types}

    def _name(self, type_name: str, value: Value) -> str | None:
        """`Node2` for an identity, `Seat 2` for a number."""
        return None if value is None else self.display.process(type_name, value)


def _find_actor_parameters(model: Model) -> dict[str, tuple[str, str]]:
    """For each action, its first parameter that can name an actor, and the name of its type.

    That is a sort, or a named range or enum by which some variable is indexed.
    """
    key_types = set(_key_type_names(model).values())
    parameters = {}
    for action in model.actions:
        for name, t in action.params:
            type_name = _type_name(t)
            if type_name is None or type_name.lower() in DATA_TYPE_NAMES:
                continue
            if isinstance(t, Sort) or type_name in key_types:
                parameters[action.name] = (base_name(name), type_name)
                break
    return parameters


def _key_type_names(model: Model) -> dict[str, str]:
    """For each variable that is a map with a named key type, the name of that type."""
    names = {}
    for var in model.vars.values():
        if isinstance(var.type, MapOf) and (type_name := _type_name(var.type.key)):
            names[var.name] = type_name
    return names


def _type_name(t: Type) -> str | None:
    return t.name if isinstance(t, Sort | Int | Enum) else None
