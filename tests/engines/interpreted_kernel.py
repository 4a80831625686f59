"""Runs the kernel of macro steps as plain Python, so that a test can change a line of it.

Numba would take a quarter of a minute for each change.
"""

from __future__ import annotations

import ast
import ctypes
from pathlib import Path
from types import SimpleNamespace

import pytest

from spectrace.core.engines.native.kernels import event_fields
from spectrace.core.engines.native.kernels.kernel_code import get_kernels
from spectrace.core.engines.native.kernels.search import forget_fields, macro_fields

FOLDER = Path(macro_fields.__file__).parent
FILES = ("forget", "message_lists", "local_search", "macro")
WORD = ctypes.c_int64


def store(address: int, i: int, value: int) -> None:
    WORD.from_address(address + 8 * i).value = value


def read_row(address: int, words: int) -> bytes:
    return ctypes.string_at(address, 8 * words)


INSTRUCTIONS = {
    "load": lambda address, i: WORD.from_address(address + 8 * i).value,
    "get": lambda address, i: ctypes.c_uint64.from_address(address + 8 * i).value,
    "store": store,
    "put": store,
    "call_at": lambda address, *args: ctypes.CFUNCTYPE(WORD)(address)(*map(WORD, args)),
    "copy": lambda source, target, words: ctypes.memmove(target, source, 8 * words),
    "differ": lambda a, b, words: read_row(a, words) != read_row(b, words),
    "hash_row": lambda row, words: hash(read_row(row, words)),
    "np": SimpleNamespace(int64=int, uint64=lambda n: n % 2**64),
    "f": macro_fields,
    "fields": forget_fields,
}


def change_kernel(patch: pytest.MonkeyPatch, right: str, wrong: str) -> None:
    """Makes searches use the kernel with this change to its source."""
    source = "".join((FOLDER / f"{name}.py").read_text() for name in FILES)
    assert source.count(right) == 1
    module = ast.parse(source.replace(right, wrong))
    module.body = [x for x in module.body if isinstance(x, ast.FunctionDef | ast.Assign)]
    for definition in module.body:
        definition.decorator_list = []
    names = vars(event_fields) | vars(macro_fields) | INSTRUCTIONS
    exec(compile(module, "changed kernel", "exec"), names)
    expand = ctypes.CFUNCTYPE(WORD, *[WORD] * 5)(names["expand"])
    kernels = get_kernels("search/macro")
    patch.setattr(kernels, "address", lambda _: ctypes.cast(expand, ctypes.c_void_p).value)
