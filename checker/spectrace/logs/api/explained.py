"""Opens the trace that `validate --output` has written, or `explore` has saved after a log.

Its instance has names and sizes from a log, so the file says how to make it again.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import read_itf
from spectrace.core.interface.loading import LoadOptions
from spectrace.core.interface.machine import Presenter, State
from spectrace.core.interface.spec import Model, bind, present_instance
from spectrace.logs.api.languages import choose_spec
from spectrace.logs.files.lines import Log
from spectrace.logs.spec.instance import without_capacity
from spectrace.logs.validation.explanation import INSTANCE_KEY, RECORDED_KEY, read_instance


def open_explanation(
    spec: Any, options: LoadOptions, file: str
) -> tuple[dict[str, Any], tuple[Presenter, State, dict[str, Any]] | None] | None:
    """The ITF object of an explanation and, if it has one, its instance with the first state.

    The third part of that has the entries of `#meta` that describe the instance.
    Returns None for any other file. Raises UsageError.
    """
    if not Path(file).is_file() or f'"{INSTANCE_KEY}"' not in (log := Log(file)).start():
        return None
    document = read_itf(log.bytes(), file)
    chosen = choose_spec(spec, options)
    binding = read_instance(document, file)
    if binding is None or not document["states"]:
        return document, None
    binding.sizes |= chosen.sizes
    meta = document["#meta"]
    origin = {key: meta[key] for key in (INSTANCE_KEY, RECORDED_KEY) if key in meta}
    with chosen.locating_errors():
        if RECORDED_KEY in meta and isinstance(chosen.source, Model):
            sizes: Any = binding.sizes
            name = chosen.instance or binding.instance
            presenter = present_instance(bind(without_capacity(chosen.source), name, sizes))
            first = next(presenter.machine.initial_states()) | presenter.read_states(document)[0]
            return document, (presenter, first, origin)
        validation = chosen.make_validation(binding, [])
        return document, (validation.presenter, validation.read_start(document), origin)
