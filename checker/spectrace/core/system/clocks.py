"""Real time, even in a test that has replaced the clocks, as freezegun does in every module."""

import time
from collections.abc import Callable
from importlib.util import module_from_spec

# A second instance of the module has its own functions, which no patch looks for.
perf_counter: Callable[[], float] = module_from_spec(vars(time)["__spec__"]).perf_counter
