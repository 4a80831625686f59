"""Loads a model of either language as a `StateMachine`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from spectrace.base.limits import Limits
from spectrace.models.loading.api import bind_within, model_of
from spectrace.models.loading.tla_options import find_tla_options
from spectrace.models.machine import StateMachine
from spectrace.models.spec import SpecMachine
from spectrace.report.outline import Outline
from spectrace.spec.typed.instance import Instance
from spectrace.spec.typed.model import Model

AnySpec = str | Path | Model | Instance


def open_machine(
    spec: AnySpec,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    limits: Limits | None = None,
    *,
    faults: str | Sequence[str] = "",
    config: str | Path | None = None,
    library: str | Path | Sequence[str | Path] = (),
    binding: object = None,
    compiled: bool = False,
) -> tuple[StateMachine, Limits]:
    """The model that the arguments of a library function select, and what is left of the limits.

    compiled: many states will be expanded, so a faster start does not matter.

    Raises what `bind` does.
    """
    limits = limits or Limits()
    tla = find_tla_options(
        spec, instance, sizes, config=config, library=library, faults=faults, binding=binding
    )
    if tla:
        from spectrace.models.tla import TlaMachine  # slow to import

        return TlaMachine(tla), limits
    bound, remaining = bind_within(spec, instance, sizes, limits, faults)
    return SpecMachine(bound, compiled), remaining


def load_outline(spec: str | Path | Model, config: str | Path | None = None) -> dict[str, Any]:
    """The declarations of a spec as JSON. Raises what `load` does."""
    if tla := find_tla_options(spec, config=config):
        from spectrace.models.tla import TlaMachine

        return TlaMachine(tla).outline()
    return Outline(model_of(spec)).data()
