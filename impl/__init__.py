"""Runs specs as clusters.  `runtime` executes any runnable spec; the package of a protocol adds what its spec leaves open.

`impl` imports `checker`, never the other way round.
"""

import spectrace.checker  # noqa: F401  first, as it guards against a foreign `types.py`
