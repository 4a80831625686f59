"""Makes the instance and the settings of a proof from the arguments of `prove`."""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.loading import bind, model_of
from spectrace.core.interface.spec import Instance, types
from spectrace.proofs.options import ProveArguments

if TYPE_CHECKING:  # importing it creates Z3 terms, which needs the lock on Z3
    from spectrace.proofs.proof import Settings

# With --unbounded: tried in turn for sorts and parameters that have no value.
FALLBACK_SIZES = (2, 1, 3, 0)


def settings_of(options: ProveArguments) -> Settings:
    """The part of the options that a proof by induction needs."""
    from spectrace.proofs.proof import Settings

    return Settings(
        k=options.k if options.method == "k-induction" else 1,
        jobs=options.jobs,
        timeout=options.timeout,
        deadlock=options.deadlock and not options.unbounded,
        max_states=options.max_states,
        end=options.end,
        memory=options.max_memory,
        finds_dead_actions=options.finds_dead_actions,
        is_translated=not options.finds_dead_actions,
        uses_cache=True,
        narrow=_narrow_capacities,
        only=options.only,
        is_explored=options.is_explored,
        lemma_work=options.lemma_work,
    )


def _narrow_capacities(instance: Instance) -> Instance:
    """The instance with the capacities that the search for lemmas would give it."""
    from spectrace.proofs.lemmas.sizes import SizeChooser

    return SizeChooser(instance).narrow(instance)


def bind_instance(options: ProveArguments) -> Instance:
    """Binds the instance. With --unbounded and a spec without instances, any valid sizes do."""
    model = model_of(options.spec)
    # The instance that --faults adds has no location in the source.
    declares_instances = any(decl.span for decl in model.instances.values())
    if not options.unbounded or declares_instances:
        return bind(model, options.instance, options.sizes)
    numbers = [
        name
        for name, param in model.params.items()
        if isinstance(param.type, types.Int) and param.default is None
    ]
    missing = [name for name in (*model.sorts, *numbers) if name not in options.sizes]

    def bind_at(size: int) -> Instance:
        return bind(model, options.instance, {**options.sizes, **dict.fromkeys(missing, size)})

    if missing:
        for size in FALLBACK_SIZES[:-1]:
            with suppress(BindError):
                return bind_at(size)
    return bind_at(FALLBACK_SIZES[-1])
