"""Tells a guard that only keeps a model finite from one that the code has, too.

`drive` also gives the code requests and timers that the spec disables, and expects it to hold them
back (../refusals.py). But `require version < most` only stops the search, and real code counts on.
The settings in the spec's `.run.toml` say so with `most = "unbounded"` under `[sizes]`. So an
action that is disabled, but enabled in the same state with a larger `most`, is not one that the
code has to hold back.
"""

from __future__ import annotations

from collections.abc import Hashable, Mapping
from functools import cached_property

from spectrace.core.interface.errors import Error
from spectrace.core.interface.machine import Key, read_run_table
from spectrace.core.interface.spec import Instance, SpecMachine, Value, bind
from spectrace.drivers.models.machine import DrivenModel, Label
from spectrace.drivers.models.receivers import Receivers

MARGIN = 16  # by which a bound is raised, after it is doubled


def list_unbounded(spec: DrivenModel) -> set[str]:
    """The parameters that the settings declare to be only bounds."""
    sizes = read_run_table(spec.source, "sizes")
    return {n for n, x in spec.params.items() if sizes.get(n) == "unbounded" and type(x) is int}


def raise_sizes(instance: Instance, names: set[str], margin: int) -> Instance | None:
    """The instance with these parameters doubled and raised by `margin`, if there is one."""
    raised = {name: 2 * instance.sizes[name] + margin for name in names}
    # `bind` needs the model as it is written, with any ghost variables that the instance hides.
    model = instance.unhidden or instance.model
    name = instance.name if instance.name in model.instances else None
    try:
        return bind(model, name, {**instance.sizes, **raised}) if raised else None
    except Error:  # an assumption rules these sizes out, so they are more than bounds
        return None


class ModelBounds:
    """Asks whether an action would be enabled if the unbounded parameters were larger."""

    def __init__(self, receivers: Receivers) -> None:
        self.receivers = receivers
        self.spec = receivers.spec
        self._answers: dict[Hashable, bool] = {}

    @cached_property
    def _larger(self) -> SpecMachine | None:
        """The spec with each unbounded parameter raised; None if there is no such instance."""
        raised = raise_sizes(self.spec.instance, list_unbounded(self.spec), MARGIN)
        return SpecMachine(raised) if raised else None

    def disable(self, label: Label, action: str, arguments: Mapping[str, Value], key: Key) -> bool:
        """Is it only a bound that disables this action of the label's process, in the state `key`?

        The caller knows that the action is disabled there.
        """
        larger = self._larger
        if larger is None:
            return False
        case = label, self.receivers.read_variables(label, key)
        if case not in self._answers:
            state = self.spec.table.state(key)
            own = [a for a in larger.named_actions[action] if a.process == label.signature.process]
            try:
                self._answers[case] = any(any(larger.steps(state, a, arguments)) for a in own)
            except KeyError:  # it reads an entry that only the larger instance has
                self._answers[case] = True
        return self._answers[case]
