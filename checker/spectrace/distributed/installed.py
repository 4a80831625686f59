"""Tells which spectrace a machine has, so that cluster.py can refuse a cluster with other code.

Ray pickles this function by value, so it also runs where spectrace is missing.
"""

from __future__ import annotations


def installed_version() -> tuple[str, str]:
    """The version of spectrace, and a hash of its code; both are empty if it is missing."""
    from importlib import import_module

    try:
        cache_keys = import_module("spectrace.core.spec.typed.cache_keys")
        return import_module("spectrace").__version__, cache_keys.code_version()
    except ImportError:
        return "", ""
