"""What every other package needs: errors, files, limits and the cache."""

from collections.abc import Callable, Collection, Hashable

# The last of these gets what each library function returns, its argument `strict` if that is given,
# and the name of the calling module. It is here since pytest's plugin imports no further module.
RESULT_OBSERVERS: list[Callable[[object, bool | None, str], None]] = []

# For each test that pytest is running, whether `--spectrace-strict` applies. Sessions can nest.
STRICT_TESTS: list[bool] = []

MIN_LAYERED_KEYS = 256  # from this size on, a map may be stored as the changes of another


def hash_items(items: Collection[Hashable]) -> int:
    """Hashes pairs in any order. From MIN_LAYERED_KEYS on, it is the XOR of their hashes.

    That can be adjusted when one entry changes. The values of both languages need it at start-up.
    """
    if len(items) < MIN_LAYERED_KEYS:
        return hash(frozenset(items))
    combined = 0
    for item in items:  # importing `functools` here would run a user's types.py
        combined ^= hash(item)
    return combined
