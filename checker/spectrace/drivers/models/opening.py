"""Loads a `.spec` file or a TLA+ module as a `DrivenModel`, the form that `drive` works with."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from math import inf
from pathlib import Path
from typing import Any

from spectrace.core.interface.loading import LoadOptions, bind_within, find_tla_options
from spectrace.core.interface.runtime import Limits
from spectrace.core.interface.search import with_lowered_refinements
from spectrace.core.interface.spec import DomainTooLarge, EvaluationError, Instance, NotLocal
from spectrace.drivers.models.machine import DrivenModel
from spectrace.drivers.models.observed import ObservedModel
from spectrace.drivers.models.observed_spec import ObservedSpec
from spectrace.drivers.models.spec import DrivenSpec

GOAL_ERRORS = (DomainTooLarge, EvaluationError, NotLocal)  # of `ObservedModel.goals`


def open_driven(
    spec: Any,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    faults: Sequence[str] = (),
    native: bool = True,
    config: str | Path | None = None,
) -> DrivenModel:
    """Loads a spec in either language for driving. Raises what `bind` does.

    native: states will be expanded, so machine code pays off.
    """
    if tla := find_tla_options(spec, LoadOptions(instance, sizes, faults, config=config)):
        from spectrace.drivers.models.tla import DrivenTla  # slow to import

        return DrivenTla(tla)
    bound, _ = bind_within(spec, instance, sizes, Limits(), faults)
    return DrivenSpec(bound, native)


def open_observed(spec: DrivenModel) -> ObservedModel:
    if isinstance(spec, DrivenSpec):
        # The monitor limits the work of a property itself, and the code need not keep to a bound.
        return ObservedSpec(spec, with_lowered_refinements(spec.instance, inf, skips_cuts=False))
    from spectrace.drivers.models.observed_tla import ObservedTla  # slow to import

    return ObservedTla(spec)


def open_origin(source: object) -> DrivenModel | None:
    """The instance that a result or a trace comes from, if it is known."""
    trace = getattr(source, "trace", source)
    instance = getattr(getattr(trace, "drawer", None), "instance", None)
    return DrivenSpec(instance) if isinstance(instance, Instance) else None
