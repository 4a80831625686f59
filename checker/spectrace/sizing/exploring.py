"""A native search that keeps its states for the caller, and widens the instance as needed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import TYPE_CHECKING

from spectrace.base.errors import UnsupportedError
from spectrace.core.typed.instance import Instance
from spectrace.engines.results import Limits, Result

if TYPE_CHECKING:
    from spectrace.engines.native.run import Exploration
from spectrace.sizing import widening

PYTHON_ENGINE_HINT = "--engine python explores it, slowly"


@contextmanager
def reporting_unsupported() -> Iterator[None]:
    """Converts the errors by which the native engine refuses an instance to UnsupportedError."""
    try:
        yield
    except Exception as why:
        if type(why).__name__ == "TooWide":  # by name, since its module is slow to import
            raise UnsupportedError(
                f"the native engine cannot represent this instance: {why}", PYTHON_ENGINE_HINT
            ) from why
        raise


@contextmanager
def explore_with(
    instance: Instance, limits: Limits, deadlock: bool, grows: bool = True
) -> Iterator[tuple[Exploration, Result]]:
    """Explores natively, and keeps the states until the block ends. grows: retry with larger
    capacities if needed; the instance must then come unchanged from `bind`. Raises
    UnsupportedError.
    """
    from spectrace.engines.native.run import Exploration

    with ExitStack() as open_:
        latest: list[Exploration] = []

        def explore(instance: Instance, limits: Limits, _: bool = False) -> Result:
            open_.close()
            latest[:] = [Exploration(instance, deadlock=deadlock)]
            open_.callback(latest[0].close)
            return latest[0].run(limits)

        with reporting_unsupported():
            result = (
                widening.explore_with_widening(instance, limits, explore)[1]
                if grows
                else explore(instance, limits)
            )
        yield latest[0], result
