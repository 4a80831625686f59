"""Chooses between the `.spec` language and TLA+ for a model. Nothing else in this package does."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.models.loading.tla_options import LoadOptions as LoadOptions
from spectrace.core.models.loading.tla_options import PlusCalChoice as PlusCalChoice
from spectrace.core.models.loading.tla_options import TlaKeywords as TlaKeywords
from spectrace.core.models.loading.tla_options import find_tla_options

if TYPE_CHECKING:
    from spectrace.core.checking.interface import ModelLoader
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Model


def choose_loader(
    spec: str | Path | Model | Instance, options: LoadOptions, **not_for_tla: object
) -> ModelLoader:
    """The loader of the model that the arguments of a library function select.

    not_for_tla: further arguments, which are only rejected if they are given for TLA+.

    Raises UsageError for an argument that does not apply to the language of the spec.
    """
    if tla := find_tla_options(spec, options, **not_for_tla):  # each language is slow to import
        from spectrace.core.checking.tla.loader import TlaLoader

        return TlaLoader(tla)
    from spectrace.core.checking.spec.loader import SpecLoader

    return SpecLoader(spec, options.instance, options.sizes, options.faults)
