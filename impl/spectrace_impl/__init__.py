"""Runs specs as clusters: `run`, `client` and `compare`.

    spec ─ local_instance.py ─▶ the steps of one node ─ runtime/ ─▶ real or simulated nodes
    nodes ─▶ record ─ records/ ─▶ the verdict of `validate`; compare/ measures simulated runs

`runtime` executes any runnable spec, and the file NAME.run.toml adds what the spec leaves open.
`spectrace_impl` imports `spectrace`, never the other way round.

Tests: python -m pytest tests/impl

PYTEST_DONT_REWRITE: else pytest warns if a program has imported this package before it starts.
"""

import spectrace  # first, as it guards against a foreign `types.py` and against lazy imports

spectrace.__name__  # noqa: B018  that import may itself be lazy
