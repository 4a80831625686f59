"""Chooses the language of the spec for `validate`, `mutate` and `new --binding`.

These commands take a TLA+ module or a file in spectrace's own language, `.spec`. `ChosenSpec` hides
the difference from them. It also finds the *binding*, the TOML file that maps the lines of a log to
steps of the spec, and chooses the order of the events if the binding states none.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import dataclass, replace
from itertools import islice
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.loading import (
    LoadOptions,
    TlaOptions,
    find_tla_options,
    locating_errors,
    model_of,
)
from spectrace.core.interface.spec import Model as Model
from spectrace.logs.events.binding import Binding, OrderSection, load_binding
from spectrace.logs.events.expressions import FieldCompiler, Getter
from spectrace.logs.files.lines import Log, preview_log
from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.binding_files import find_binding, find_nearby_binding
from spectrace.logs.validation.validate import Validation

FIRST_LINES = 100  # of a log, in which a vector clock is looked for

Sizes = Mapping[str, int | bool | str]


@dataclass(frozen=True)
class ChosenSpec:
    """A `.spec` file or a TLA+ module, before the logs have given it its sizes."""

    name: str  # as the user wrote it
    source: Model | TlaOptions
    instance: str | None
    sizes: Sizes

    def require_model(self, what: str) -> Model:
        """Returns the `.spec` model for the feature `what`. Raises UsageError for TLA+."""
        if isinstance(self.source, TlaOptions):
            raise UsageError(f"{what} does not work for TLA+")
        return self.source

    def locating_errors(self) -> AbstractContextManager[Any]:
        """Returns a context that adds the source of a `.spec` file to errors of instantiation."""
        return (
            locating_errors(self.source, given=True)
            if isinstance(self.source, Model)
            else nullcontext()
        )

    def load_binding(self, given: str | Path | Binding | None, traces: list[str]) -> Binding:
        """Loads the given binding, or else finds one. For TLA+, an empty one is the last resort."""
        find = find_binding if isinstance(self.source, Model) else find_nearby_binding
        found = given or find(self.name, traces) or Binding("", "")
        binding = found if isinstance(found, Binding) else load_binding(found)
        if binding.spec and Path(binding.spec).stem == Path(self.name).stem:
            binding = replace(binding, spec=None)  # the file's name need not be the protocol's
        if not binding.states_order:
            binding = replace(binding, order=_find_order(binding, traces))
        return replace(binding, sizes={**binding.sizes, **self.sizes})

    def make_validation(self, binding: Binding, logs: list[Log]) -> Validation:
        if isinstance(self.source, Model):
            return SpecValidation(self.source, binding, logs, self.instance)
        from spectrace.logs.tla.validation import TlaValidation  # slow to import

        if binding.request:
            raise binding.error("[[request]] is only for `.spec` files", binding.request[0].at)
        return TlaValidation(self.source, binding, logs)

    def draft_binding(self, log: Log, file: str) -> str:
        from spectrace.logs.spec.template import make_template

        if isinstance(self.source, Model):
            return make_template(file, self.source, log)
        from spectrace.logs.tla.template import make_tla_template

        return make_tla_template(file, self.source, log)


def choose_spec(spec: str | Path | Model, options: LoadOptions) -> ChosenSpec:
    """Finds a spec and its language.

    Raises UsageError for an argument that does not apply to the language.
    """
    source = find_tla_options(spec, options) or model_of(spec)
    return ChosenSpec(name_of(spec), source, options.instance, options.sizes or {})


def _find_order(binding: Binding, traces: list[str]) -> OrderSection:
    """Chooses the order of the events for a binding that states none.

    Vector clocks order several logs. A single log keeps the order of its lines, which must agree
    with its clocks if it has any. If `extract` has merged it, equal times leave the order open.
    """
    order = binding.order
    get_clock = FieldCompiler(binding.fields, binding).read_leniently(order.clock)
    files = [preview_log(trace) for trace in traces if Path(trace).is_file()]
    clocked = [log for log in files if _has_clocks(log, get_clock)]
    if len(traces) == 1:
        tied_logs = files[0].read_tied_logs() if files and not clocked else {}
        return replace(order, checks_clocks=bool(clocked), tied_logs=tied_logs)
    # A binding without clocks takes the files one after another.
    if binding.file and not clocked:
        return order
    # Several logs need clocks, except for those that are empty.
    for line in (line for log in files if log not in clocked for line in islice(log, 1)):
        raise UsageError(
            f"{line.place}: without a vector clock `{order.clock}`, "
            "the order of the logs is unknown",
            'give it in a binding: `[order]` with `by = "time"`, or `by = "file"`',
        )
    return replace(order, by="clock")


def _has_clocks(log: Log, get_clock: Getter) -> bool:
    with suppress(UsageError):  # the validation reports it in its turn
        # Tables and spans have no clocks, and would be read as a whole.
        is_json = log.start().lstrip().startswith(("{", "[")) or log.has_prefixes()
        if is_json and not log.is_otlp():
            return any(type(get_clock(line.data)) is dict for line in islice(log, FIRST_LINES))
    return False


def name_of(spec: str | Path | Model) -> str:
    """The name of a spec in messages."""
    return spec.name if isinstance(spec, Model) else str(spec)
