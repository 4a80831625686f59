"""Encodes an application's data as identities, in a running cluster and in its records.

To a spec, a value of `sort Value` is an opaque identity: the sort's name and an index. When the
spec runs as a real cluster, such values have to carry real data. So the sort is made huge, and the
index is the data: the byte 3 and the JSON text of a value, read as one big-endian number. For
example, the JSON value `7` has the index 0x0337.

So equal values are the same identity on every node, without a table. Only a huge sort has such
identities, and it has others too: those that the spec picks itself, and commands of the replicated
store.
"""

from __future__ import annotations

import json
from contextlib import suppress
from typing import Any

from spectrace.core.spec.typed.values import Id

MARK = b"\x03"  # batches of the store's commands begin with 1 or 2
MIN_SORT_SIZE = 1 << 512  # in a smaller sort, an index that begins with MARK is just a number


def to_text(plain: Any) -> str:
    """Returns the canonical JSON text of a value. Raises TypeError and ValueError."""
    return json.dumps(
        plain, sort_keys=True, separators=(",", ":"), ensure_ascii=False, allow_nan=False
    )


def make_identity(sort: str, plain: Any) -> Id:
    """The identity that carries a JSON value. Raises TypeError and ValueError."""
    return Id(sort, int.from_bytes(MARK + to_text(plain).encode(), "big"))


def read_data(identity: Id) -> Any:
    """The JSON value that an identity of a huge sort carries; None if it carries none."""
    encoded = identity.to_bytes()
    if encoded.startswith(MARK):
        with suppress(ValueError, RecursionError):
            plain = json.loads(encoded.removeprefix(MARK))
            if make_identity(identity.sort, plain).index == identity.index:
                return plain
    return None
