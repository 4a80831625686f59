"""Checks the properties of the whole state graph after a native search.

These are refinements, temporal properties, and the fairness of abstract specs. ../order.py decides
which checks run, and in which order. Their modules are imported on demand, because most instances
need none of them.
"""

from __future__ import annotations

from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.order import check_state_graph
from spectrace.core.engines.results import Limits, Result


def check_graph(exploration: Exploration, result: Result, limits: Limits | None = None) -> Result:
    """The result of a search, updated by the checks of refinements and temporal properties."""

    def check_refinement(result: Result) -> Result:
        from spectrace.core.engines.native import refinement

        # The states are spread over a cluster, whose search has already turned `holds` into
        # `unknown` (distributed/exploration.py).
        if not exploration.in_memory:
            return result
        return refinement.check_refinements(exploration, result, limits)

    def check_liveness(result: Result) -> Result:
        from spectrace.core.engines.native.liveness import properties

        return properties.check_liveness(exploration, result)

    def check_fairness(result: Result) -> Result:
        from spectrace.core.engines.native.liveness import abstract_fairness

        return abstract_fairness.check_abstract_fairness(exploration, result, limits)

    return check_state_graph(
        exploration.instance, result, check_refinement, check_liveness, check_fairness
    )
