"""Names for bound instances, which engines use as cache keys for what they compile.

A name is derived from the texts of the specs, the requested sizes, and the code that binds and
compiles the instance.

Invariant: an instance that differs in any way from the one that was bound has no name.
"""

from __future__ import annotations

import os
import sys
from dataclasses import fields
from functools import cache as once
from hashlib import sha256
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from spectrace.core.typed.instance import Instance

CHECKER_FOLDER = os.path.dirname(os.path.dirname(os.path.dirname(__file__)))
# including subfolders
FOLDERS = ("base", "core", "language", "loading", "sizing", "engines/native")


def set_cache_key(instance: Instance, name: str) -> None:
    vars(instance)["_origin"] = name, _content(instance)


def get_cache_key(instance: Instance) -> str | None:
    """The name that was given to this instance; None if there is none, or if the instance was
    changed since.
    """
    name, content = vars(instance).get("_origin", (None, None))
    return name if content == _content(instance) else None


def _content(instance: Instance) -> dict[str, Any]:
    """A snapshot of the fields.  Dicts are copied, so that later mutation is detected."""
    found = {f.name: getattr(instance, f.name) for f in fields(instance)}
    return {name: dict(x) if isinstance(x, dict) else x for name, x in found.items()}


@once
def code_version() -> str:
    """A hash of the code that reads, binds, lowers and compiles specs."""
    hashed = sha256(repr(sys.version_info[:2]).encode())
    folders = [os.path.join(CHECKER_FOLDER, "engines")]
    folders += sorted(
        found for top in FOLDERS for found, _, _ in os.walk(os.path.join(CHECKER_FOLDER, top))
    )
    for folder in folders:
        with os.scandir(folder) as files:
            paths = sorted(f.path for f in files if f.name.endswith((".py", ".lark")))
        for path in paths:
            with open(path, "rb") as file:
                hashed.update(file.read())
    return hashed.hexdigest()


__all__ = ["code_version", "get_cache_key", "set_cache_key"]
