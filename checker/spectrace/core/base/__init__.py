"""What every other package needs: errors, files, limits and the cache."""

from collections.abc import Callable

# The last of these gets what each library function returns, its argument `strict` if that is given,
# and the name of the calling module. It is here since pytest's plugin imports no further module.
RESULT_OBSERVERS: list[Callable[[object, bool | None, str], None]] = []

# For each test that pytest is running, whether `--spectrace-strict` applies. Sessions can nest.
STRICT_TESTS: list[bool] = []
