"""Tells whether a proof for any size fails because of what its encoding leaves out.

The encoding ignores the instance's bound, lets fifo channels deliver in any order, and faults
happen any number of times. If the spec relies on one of these, every attempt fails, and no lemma
can help. A short search shows that: it finds a violation in a copy of the instance that has no
bound, a bag network, or larger budgets.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.runtime import (
    TimeLimitExceeded,
    enforce_deadline,
)
from spectrace.core.interface.spec import (
    Instance,
    InstanceDecl,
    Model,
    NetworkKind,
    bind,
    ir,
    types,
)
from spectrace.proofs import shares
from spectrace.proofs.proof import Settings
from spectrace.proofs.reachability import search_counterexample
from spectrace.proofs.smt.always import keeps_order

MAX_STATES = 1_000_000
MORE_FAULTS = ir.Const(types.INT, 2)
OF_ORDER = (
    "if messages overtake each other, which this proof allows; the ghosts `channel_log` and "
    "`channel_head` give it the order of the channels (`spectrace docs lemma-files`)"
)
OF_BOUND = (
    "only outside the bound, as far as a search of the instance shows; make the bound a premise "
    "of it, or use --instance-only"
)
OF_BUDGETS = (
    "with more faults than the instance has, and this proof allows any number; use --instance-only"
)


def find_artefact(instance: Instance, settings: Settings) -> str:
    """Returns in words what the encoding allows that breaks the spec, or "" if it finds nothing."""
    end = shares.ARTEFACT.end_before(settings.end)
    settings = replace(
        settings, end=end, max_states=min(settings.max_states, MAX_STATES), deadlock=False
    )

    def find_failure(model: Model) -> str:
        safety = replace(model, temporal=(), refinements=())
        report = search_counterexample(bind(safety, instance.name, instance.sizes), settings)
        if report is None or report.result.error_kind is ir.ErrorKind.NETWORK_FULL:
            return ""
        return report.result.property or "an action"

    with suppress(TimeLimitExceeded, BindError), enforce_deadline(end):
        for model, reason in _list_relaxations(instance):
            if failure := find_failure(model):
                return "" if find_failure(instance.model) else f"{failure} fails {reason}"
    return ""


def drop_bound(instance: Instance) -> Model:
    decl = replace(instance.model.instances[instance.name], bound=None, steps=None)
    return replace(instance.model, instances={decl.name: decl})


def _list_relaxations(instance: Instance) -> Iterator[tuple[Model, str]]:
    model = instance.model
    decl = model.instances.get(instance.name, InstanceDecl(instance.name))
    if instance.bound is not None:
        yield drop_bound(instance), OF_BOUND
    if model.network.kind == "fifo" and model.messages and not keeps_order(model, decl):
        bag = replace(model.network, kind=NetworkKind.BAG, capacity=None)
        instances = {decl.name: replace(decl, network=None)}
        yield replace(model, network=bag, instances=instances), OF_ORDER
    # The budget of Byzantine processes is part of the claim.
    faults = tuple(
        x
        if x.kind == "byzantine"
        else replace(x, budget=ir.Apply(types.INT, "add", (x.budget, MORE_FAULTS)))
        for x in decl.faults
    )
    if faults != decl.faults:
        yield replace(model, instances={decl.name: replace(decl, faults=faults)}), OF_BUDGETS
