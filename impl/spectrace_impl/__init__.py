"""Runs specs as clusters. `runtime` executes any runnable spec; the package of a protocol adds
what its spec leaves open.

`spectrace_impl` imports `spectrace`, never the other way round.

PYTEST_DONT_REWRITE: else pytest warns if a program has imported this package before it starts.
"""

import spectrace  # noqa: F401  first, as it guards against a foreign `types.py`
