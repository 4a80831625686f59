"""Loads a spec together with the lemmas that fit the proof."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.interface.errors import AssumptionFails, BindError
from spectrace.core.interface.loading import bind, load, load_with_lemmas

if TYPE_CHECKING:
    from spectrace.core.interface.spec import Model


def load_for_proof(
    spec: str | Path | Model,
    instance: str | None,
    sizes: Mapping[str, int | bool | str] | None,
    unbounded: bool,
) -> tuple[Model, tuple[str, ...]]:
    """Like `load_with_lemmas`, but a lemma file that is not for this proof gives a warning."""
    model = load_with_lemmas(spec)
    lemmas = model.source.lemmas
    if lemmas is None or not isinstance(spec, str | Path) or str(spec).endswith(".lemmas"):
        return model, ()
    name = Path(lemmas.name).name
    if model.has_channel_ghosts and not unbounded:
        return load(spec), (f"{name} is not used: its channel ghosts need --unbounded",)
    if assumed := [x.text for x in model.assumes if model.place(x).startswith(f"{lemmas.name}:")]:
        try:
            bind(model, instance, sizes)
        except AssumptionFails:
            return load(spec), (f"{name} is not used: it assumes {'; '.join(assumed)}",)
        except BindError:
            pass  # the proof binds the instance again, and may choose missing sizes
    return model, ()
