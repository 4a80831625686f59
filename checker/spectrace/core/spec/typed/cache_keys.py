"""Cache keys of instances, under which engines store what they compile.

An instance is a spec that is bound to finite sizes. Its key is derived from the texts of the specs,
the requested sizes, and the code that binds and compiles the instance (`code_version`). The key is
computed in language/model_cache.py, and attached to the instance here.

Invariant: an instance that differs in any way from the one that was bound has no key. Otherwise it
would get the machine code of the original. So the key is stored beside a snapshot of the fields,
and is not a field itself: a copy made by `replace` lacks it.
"""

from __future__ import annotations

import os
import sys
from functools import cache
from hashlib import sha256
from typing import TYPE_CHECKING, Any

from spectrace.core.base.field_tables import read_fields

if TYPE_CHECKING:
    from spectrace.core.spec.typed.instance import Instance

CHECKER_FOLDER = os.path.dirname(os.path.dirname(os.path.dirname(__file__)))
# The code that cached models and machine code depend on, including subfolders.
FOLDERS = ("base", "spec", "tla", "models/loading", "sizing", "engines/native")


def set_cache_key(instance: Instance, key: str) -> None:
    vars(instance)["_origin"] = key, _snapshot(instance)


def get_cache_key(instance: Instance) -> str | None:
    """The key of an instance; None if it has none, or was changed since it got one."""
    key, content = vars(instance).get("_origin", (None, None))
    return key if content == _snapshot(instance) else None


def _snapshot(instance: Instance) -> dict[str, Any]:
    """A snapshot of the fields. Dicts are copied, so that later mutation is detected."""
    values = {name: getattr(instance, name) for name in read_fields(type(instance))}
    return {name: dict(x) if isinstance(x, dict) else x for name, x in values.items()}


@cache
def code_version() -> str:
    """A hash of the code that reads, binds, lowers and compiles specs."""
    digest = sha256(repr(sys.version_info[:2]).encode())
    engines = os.path.join(CHECKER_FOLDER, "engines")  # without its subfolders
    folders = [engines, *(os.path.join(CHECKER_FOLDER, top) for top in FOLDERS)]
    for folder in folders:
        for entry in sorted(os.scandir(folder), key=os.fspath):
            if entry.name.endswith((".py", ".lark", ".json")):
                with open(entry, "rb", buffering=0) as file:
                    digest.update(file.read())
            elif folder != engines and entry.name != "__pycache__" and entry.is_dir():
                folders.append(entry.path)
    return digest.hexdigest()
