"""Opens the trace that `validate --output` has written, for `spectrace explore --from`.

Its instance has names and sizes from a log, so the file says how to make it again.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import read_itf
from spectrace.core.interface.loading import LoadOptions
from spectrace.core.interface.machine import Presenter, State
from spectrace.logs.api.languages import choose_spec
from spectrace.logs.files.lines import Log
from spectrace.logs.validation.explanation import INSTANCE_KEY, read_instance


def open_explanation(
    spec: Any, options: LoadOptions, file: str
) -> tuple[dict[str, Any], tuple[Presenter, State] | None] | None:
    """The ITF object of an explanation and, if it has one, its instance with the first state.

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
    with chosen.locating_errors():
        validation = chosen.make_validation(binding, [])
        return document, (validation.presenter, validation.read_start(document))
