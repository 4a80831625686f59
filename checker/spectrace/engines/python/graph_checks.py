"""Checks the properties of the whole state graph with the reference interpreter."""

from __future__ import annotations

from functools import partial

from spectrace.engines.order import check_state_graph
from spectrace.engines.python import liveness, refinement
from spectrace.engines.results import Limits, Result
from spectrace.spec.typed.instance import Instance


def check_graph(instance: Instance, result: Result, limits: Limits | None = None) -> Result:
    """The result of a search, updated by the checks of refinements and temporal properties."""
    return check_state_graph(
        instance,
        result,
        refinement=partial(refinement.check_refinement, instance, limits=limits),
        liveness=partial(liveness.check_liveness, instance, limits=limits),
        fairness=partial(refinement.check_abstract_fairness, instance, limits=limits),
    )
