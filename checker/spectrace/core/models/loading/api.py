"""The functions of the library that load a spec and bind an instance.

The command line calls them, too.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from spectrace.core.base import arguments
from spectrace.core.base.deadline import enforce_limits, memory_limit, seconds_left
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.system.clocks import perf_counter

if TYPE_CHECKING:
    from spectrace.core.engines.results import Limits
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.model import Model

MAX_SORT_SIZE = 1 << 20  # maximum size of a sort: the engines enumerate its identities


@arguments.validate_arguments
def load(spec: str | Path) -> Model:
    """Reads a spec: its text, the path of a file, or the name of a shipped protocol.

        spectrace.load("paxos").instances

    `NAME.lemmas` is the spec NAME with the lemmas and ghosts of that file.

    Raises UsageError (no such file) or SpecErrors (errors in its text)."""
    from spectrace.core.base.spec_files import read_with_lemmas
    from spectrace.core.spec.language.model_cache import model_of

    return model_of(read_with_lemmas(str(spec)))


def load_with_lemmas(spec: str | Path | Model) -> Model:
    """The model of a spec with its lemma file, if it has one. A loaded model stays as it is."""
    from spectrace.core.base.spec_files import read_with_lemmas, with_lemmas
    from spectrace.core.spec.language.model_cache import model_of

    if not isinstance(spec, str | Path):
        return spec
    return model_of(with_lemmas(read_with_lemmas(str(spec))))


def model_of(spec: str | Path | Model) -> Model:
    """The model of a spec that may be loaded already. Raises what `load` does."""
    from spectrace.core.spec.typed.model import Model

    return spec if isinstance(spec, Model) else load(spec)


@arguments.validate_arguments
def bind(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
) -> Instance:
    """An instance of a spec, the first one by default, with some sizes or parameters changed.

        spectrace.bind("paxos", sizes={"Acceptor": 5}).sizes

    Raises what `load` does, and BindError or AssumptionFails if there can be no such instance."""
    from spectrace.core.base.spec_files import read_with_lemmas
    from spectrace.core.sizing import widening
    from spectrace.core.spec.language import model_cache

    if not isinstance(spec, str | Path):
        return _bind_model(spec, instance, sizes)
    source = read_with_lemmas(str(spec))
    if source.lemmas:  # the caches below know a spec by its own text
        return _bind_model(model_cache.model_of(source), instance, sizes)

    def bound(capacities: Mapping[str, int]) -> Instance:
        return _bind_model(
            replace(model_cache.model_of(source), capacities=capacities), instance, sizes
        )

    return widening.bind_with_cached_capacities(source, instance, sizes or {}, bound)


def _bind_model(
    model: Model, instance: str | None, sizes: Mapping[str, int | bool | str] | None
) -> Instance:
    from spectrace.core.models.loading.instances import locating_errors
    from spectrace.core.spec.instantiate.bind import bind as bind_model
    from spectrace.core.spec.language.settings import validate_instance_name, validate_sizes

    given = validate_sizes(model, sizes or {})
    with locating_errors(model, bool(given)):
        bound = bind_model(model, validate_instance_name(model, instance), given, MAX_SORT_SIZE)
    # The verdict and counts that the instance expects hold only for its declared sizes.
    return replace(bound, expect=None) if given else bound


def bind_within(
    spec: str | Path | Model | Instance,
    instance: str | None,
    sizes: Mapping[str, int | bool | str] | None,
    limits: Limits,
    faults: str | Sequence[str] = "",
) -> tuple[Instance, Limits]:
    """Binds an instance, with `faults` added to its own, and returns it with the remaining limits.

    A bound instance is returned unchanged. Raises what `bind` raises, and TimeLimitExceeded or
    MemoryLimitExceeded if a limit is reached.
    """
    from spectrace.core.spec.typed.instance import Instance

    if isinstance(spec, Instance):
        other_sizes = any(spec.sizes.get(name) != value for name, value in (sizes or {}).items())
        if instance not in (None, spec.name) or other_sizes or faults:
            text = (
                f"the instance {spec.name} of {spec.model.name} is bound already: its name, "
                "sizes and faults cannot change"
            )
            raise arguments.InvalidArgumentError(text, "pass the spec instead of the instance")
        return spec, limits
    end = None if limits.time_limit is None else perf_counter() + limits.time_limit
    with enforce_limits(end, memory_limit(limits.max_memory)):
        if faults:
            from spectrace.core.models.loading.given_faults import with_faults

            spec = with_faults(model_of(spec), instance, faults)
        bound = bind(spec, instance, sizes)
    return bound, limits if end is None else replace(limits, time_limit=seconds_left(end))
