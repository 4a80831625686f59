"""Loads a spec for `prove`, together with the lemma file beside it if that fits the proof.

A `.lemmas` file strengthens the induction hypothesis. It may be written for another proof than the
requested one: it may assume sizes that the instance does not have, or use channel ghosts,
variables that record the order of messages and work only with `--unbounded`. Then it is left out.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.interface.errors import AssumptionFails, BindError, UsageError
from spectrace.core.interface.files import Source
from spectrace.core.interface.loading import bind, load, load_with_lemmas
from spectrace.core.interface.spec import model_of_source

if TYPE_CHECKING:
    from spectrace.core.interface.spec import Model


def load_without_lemmas(model: Model) -> Model:
    """Returns the spec as `check` reads it, with the instances and assumptions of a proof."""
    source = model.source
    plain = model_of_source(Source(source.name, source.text, source.imported[:-1]))
    defs = model.defs | plain.defs  # an assumption may call those of the lemma file
    return replace(plain, instances=model.instances, assumes=model.assumes, defs=defs)


def refuse_changed_forgery(model: Model) -> None:
    """Repeats a test of the front end (`check_messages`) for the faults of the command line."""
    kinds = {fault.kind for decl in model.instances.values() for fault in decl.faults}
    networks = {model.network.kind, *(decl.network for decl in model.instances.values())}
    if model.source.lemmas and model.limited and "byzantine" in kinds and "set" in networks:
        for name, message in load_without_lemmas(model).messages.items():
            if message.sender != model.messages[name].sender:
                text = f"the lemma file asks who sent `{name}`, so fewer forged messages would fit"
                raise UsageError(text, "remove the network's capacity")


def load_for_proof(
    spec: str | Path | Model,
    instance: str | None,
    sizes: Mapping[str, int | bool | str] | None,
    unbounded: bool,
) -> tuple[Model, tuple[str, ...]]:
    """Returns the model, and a warning if its lemma file is left out as it does not fit."""
    model = load_with_lemmas(spec)
    lemmas = model.source.lemmas
    if lemmas is None or not isinstance(spec, str | Path) or str(spec).endswith(".lemmas"):
        return model, ()
    name = Path(lemmas.name).name
    if model.has_channel_ghosts and not unbounded:
        return load(spec), (f"{name} is not used: its channel ghosts need a proof for any size",)
    if assumed := [x.text for x in model.assumes if model.is_in_lemma_file(x)]:
        try:
            bind(model, instance, sizes)
        except AssumptionFails:
            return load(spec), (f"{name} is not used: it assumes {'; '.join(assumed)}",)
        except BindError:
            pass  # the proof binds the instance again, and may choose missing sizes
    return model, ()
