"""Opens the trace that `validate --output` has written, for `spectrace explore --from`.

Its instance has names and sizes from a log, so the file says how to make it again.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import as_dict, read_itf
from spectrace.core.interface.loading import LoadOptions
from spectrace.core.interface.machine import Presenter, State
from spectrace.logs.api.languages import choose_spec
from spectrace.logs.files.lines import Log
from spectrace.logs.validation.explanation import INSTANCE_KEY, read_instance


def open_explanation(
    spec: Any, options: LoadOptions, file: str, step: int | None
) -> tuple[Presenter, State, dict[str, Any]] | None:
    """The instance of an explanation, its first state, and the ITF object with the steps to take.

    Returns None for any other file. Raises UsageError.
    """
    if not Path(file).is_file() or f'"{INSTANCE_KEY}"' not in (log := Log(file)).start():
        return None
    document = read_itf(log.bytes(), file)
    document["states"] = document["states"][: None if step is None else step + 1]
    binding = read_instance(document, file)
    if binding is None or not document["states"]:
        return None
    # Of several steps to a state, the explorer takes the one with its label, which has no place.
    for meta in (as_dict(state.get("#meta")) for state in document["states"]):
        meta["label"] = str(meta.get("label", "")).partition("  (")[0]
    chosen = choose_spec(spec, options)
    binding.sizes |= chosen.sizes
    with chosen.locating_errors():
        validation = chosen.make_validation(binding, [])
        return validation.presenter, validation.read_start(document), document
