"""Splits the LLVM IR of kernels into functions, so that a run links only those that it uses."""

from __future__ import annotations

import hashlib
import re

COMMENT = re.compile(r"\n;.*")
NUMBERED = re.compile(r"@(\d+)")  # an internal constant, which needs a name for linking
CALLEE = re.compile(r"@(\w+)\(")  # not the intrinsics, whose names have dots


class SplitModule:
    """The functions of a module of LLVM IR, for compiling them one by one."""

    def __init__(self, ir: str) -> None:
        self.digest = hashlib.sha256(ir.encode()).hexdigest()[:24]
        self.functions: dict[str, str] = {}
        self._shared = ""  # constants and the declarations of intrinsics
        for part in ir.split("\n}\n"):
            before, start, rest = f"\n{part}".partition("\ndefine ")
            self._shared += COMMENT.sub("", before)
            if start:
                name = rest[rest.index("@") + 1 : rest.index("(", rest.index("@"))]
                self.functions[name] = rest.removeprefix("internal ")

    def list_callees(self, name: str) -> list[str]:
        return sorted({*CALLEE.findall(self.functions[name])} - {name})

    def isolate(self, name: str) -> str:
        """Returns the IR of a module that defines only this function, and declares its callees."""
        headers = (self.functions[x].partition(" {\n")[0] for x in self.list_callees(name))
        lines = [self._shared, *(f"declare {header}" for header in headers)]
        lines.append(f"define {self.functions[name]}\n}}")
        return NUMBERED.sub(r"@internal.\1", "\n".join(lines))
