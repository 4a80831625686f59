"""Chooses the language of a model. Nothing else in this package does."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.models.loading.tla_options import PlusCalChoice as PlusCalChoice
from spectrace.core.models.loading.tla_options import find_tla_options
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Model

if TYPE_CHECKING:
    from spectrace.core.checking.interface import ModelLoader

AnySpec = str | Path | Model | Instance


def choose_loader(
    spec: AnySpec,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    faults: str | Sequence[str] = "",
    config: str | Path | None = None,
    library: str | Path | Sequence[str | Path] = (),
    allow_writes: bool = False,
    on_print: Callable[[str], None] | None = None,
    pluscal: PlusCalChoice | None = None,
    **not_for_tla: object,
) -> ModelLoader:
    """The loader of the model that the arguments of a library function select.

    not_for_tla: further arguments, which are only rejected if they are given for TLA+.

    Raises UsageError for an argument that does not apply to the language of the spec.
    """
    tla = find_tla_options(
        spec,
        instance,
        sizes,
        config=config,
        library=library,
        allow_writes=allow_writes,
        on_print=on_print,
        pluscal=pluscal,
        faults=faults,
        **not_for_tla,
    )
    if tla:  # each language is slow to import
        from spectrace.core.checking.tla.loader import TlaLoader

        return TlaLoader(tla)
    from spectrace.core.checking.spec.loader import SpecLoader

    return SpecLoader(spec, instance, sizes, faults)
