"""The core of spectrace: loading, the two spec languages, stepping, the search and its reports.

The packages beside it, such as `proofs`, `logs` and `drivers`, are the *parts*. Each adds one use
of a spec. The core imports no part. The parts use it through `interface`, and it calls them through
`base/hooks.py`. internals/architecture.md describes its packages.
"""
