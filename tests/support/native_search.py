"""The native search alone: without inferred capacities, liveness or an audit."""

from spectrace.core.engines.native.run import Exploration
from spectrace.core.engines.results import Limits, Result
from spectrace.core.spec.typed.instance import Instance


def explore(
    instance: Instance, limits: Limits | None = None, symmetry: bool = True, deadlock: bool = True
) -> Result:
    exploration = Exploration(instance, symmetry, deadlock)
    try:
        return exploration.run(limits)
    finally:
        exploration.close()
