"""Machine code for tests: systems with known state spaces, and kernels that check the types of
their arrays.
"""

from __future__ import annotations

import ast
import ctypes
import re
from functools import cached_property
from pathlib import Path
from typing import Any

import numpy as np
from system_fields import WORDS

from spectrace.core.engines.native.kernels import kernel_code
from spectrace.core.engines.native.kernels.kernel_code import KernelModule, get_kernels

SYSTEMS = Path(__file__).parent / "systems.py"
ARGUMENT = re.compile(r"(\w+)(?:\[[^]]*\])?[,)]")  # the item type of each argument in a signature


class System(KernelModule):
    """The functions of systems.py, as attributes, with a memory that no other `System` shares."""

    def __init__(self) -> None:
        super().__init__(SYSTEMS)

    @cached_property
    def memory(self) -> Any:
        self.load("two_phase_check")  # the first function brings the variable
        address = self._engine.get_global_value_address("memory")
        return np.ctypeslib.as_array((ctypes.c_int64 * WORDS).from_address(address))


class TypedKernels:
    """Kernels that raise TypeError for arrays with the wrong item type, which the compiled
    functions cannot detect.
    """

    def __init__(self, module: str) -> None:
        self._kernels = get_kernels(module)
        tree = ast.parse((kernel_code.HERE / f"{module}.py").read_text())
        self._signatures = {
            function.name: ast.literal_eval(call.args[0])
            for function in tree.body
            if isinstance(function, ast.FunctionDef)
            for call in function.decorator_list
            if isinstance(call, ast.Call)
            and isinstance(call.func, ast.Name)
            and call.func.id == "kernel"
        }

    def __getattr__(self, name: str) -> Any:
        signature = self._signatures[name]
        function = getattr(self._kernels, name)
        kinds = ARGUMENT.findall(signature.partition("(")[2])

        def call(*args: Any) -> int:
            if any(
                isinstance(a, np.ndarray) and a.dtype.name != kind
                for a, kind in zip(args, kinds, strict=True)
            ):
                raise TypeError(f"{name} wants {signature}")
            return int(function(*args))

        return call


def compile_search() -> None:
    """Compiles the kernels of the search; call it before a test switches to an empty cache."""
    for name in ("table", "search/bfs", "search/canon"):
        get_kernels(name).load()
