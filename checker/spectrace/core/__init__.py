"""The core: loading, the two languages, stepping, the search, the audit and reports.

It imports no part. The parts use it through `interface`, and it calls them through `base/hooks.py`.
docs/architecture.md describes its packages.
"""
