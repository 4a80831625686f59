"""Runs specs as clusters. `runtime` executes any runnable spec; the package of a protocol adds
what its spec leaves open.

`spectrace_impl` imports `spectrace`, never the other way round.
"""

import spectrace  # noqa: F401  first, as it guards against a foreign `types.py`
