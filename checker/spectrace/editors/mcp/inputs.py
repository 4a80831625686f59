"""Turns the arguments of an MCP tool into those of the `spectrace` command that does its work.

An agent may pass a spec, a configuration or a log either as a path or as the text itself, in the
same argument, whereas commands take files. So `Inputs` tells the two apart by their looks, and
writes texts to a temporary folder. A TLA+ module is saved as `Name.tla`, where EXTENDS can find it.
A text in spectrace's own language is piped to the command's stdin.
"""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import spec_files


@dataclass
class Inputs:
    """The spec and the options of one call of a tool. The methods raise UsageError."""

    folder: Path
    """The temporary folder for the texts of this call. Its path is removed from the answer."""
    readable: list[str]
    """The folders below which the call may read."""
    spec: str = ""
    stdin: bytes = b""
    config: str = ""
    library: list[str] = field(default_factory=list)
    instance: str = ""
    sizes: Mapping[str, int | bool | str] = field(default_factory=dict)
    faults: str = ""

    def add_spec(self, spec: str, config: str, modules: Sequence[str]) -> None:
        """Sets the spec and its configuration, each a path or a text, and saves further modules."""
        self.spec = spec
        if spec_files.find_module_name(spec):
            self.spec = str(self._write_module(spec))
        elif re.match(r"\s*(EXTENDS|CONSTANTS?|VARIABLES?)\s", spec):
            hint = "begin it with `---- MODULE Name ----`, and end it with `====`"
            raise UsageError("this text is TLA+, but no module", hint)
        elif "\n" in spec:
            self.spec, self.stdin = "-", spec.encode()
        elif spec == "-":
            raise UsageError("`spec` must be a path, a name or a text")
        self.require_readable(self.spec, *self.library)
        for module in modules:
            beside = Path(self.spec).with_name(self._write_module(module).name)
            if beside.parent != self.folder and beside.exists():
                raise UsageError(f"{beside} would hide the module of that name in `modules`")
        if modules:
            self.library.insert(0, str(self.folder))
        self.config = config
        # Several words that name no file are the text of a configuration, such as `INIT Init`.
        if config.strip() and len(config.split()) > 1 and not os.path.isfile(config):
            self.config = self.write(f"{Path(self.spec).stem}.cfg", config)
        self.require_readable(self.config)

    def require_readable(self, *paths: str) -> None:
        """The command checks each file that it reads, but might list a folder in a hint first."""
        for path in paths:
            if "\0" in path:
                raise UsageError(f"{path!r} is no path")
            spec_files.require_readable(path, self.readable)

    def _write_module(self, text: str) -> Path:
        name = spec_files.find_module_name(text)
        if name is None:
            hint = "it begins with `---- MODULE Name ----`; name folders with files in `library`"
            raise UsageError("an entry of `modules` is not the text of a module", hint)
        if (self.folder / f"{name}.tla").exists():
            raise UsageError(f"two modules are called {name}")
        return Path(self.write(f"{name}.tla", text))

    def write(self, name: str, text: str) -> str:
        (self.folder / name).write_bytes(text.encode(errors="replace"))
        return str(self.folder / name)

    def find_file(self, given: str, name: str) -> str:
        """Returns `given` if it is a path. A text is saved as `name`, and that path returned."""
        is_text = "\n" in given or given.lstrip().startswith(("{", "["))
        path = self.write(name, given) if is_text and not os.path.isfile(given) else given
        self.require_readable(path)
        return path

    def list_flags(self) -> list[str]:
        named = {"-i": self.instance, "--faults": self.faults, "--config": self.config}
        flags = [word for pair in named.items() if pair[1] for word in pair]
        for folder in self.library:
            flags += ["--library", folder]
        for name, value in self.sizes.items():
            if isinstance(value, bool):
                value = str(value).upper() if self.spec.endswith(".tla") else str(value).lower()
            flags += ["-D", f"{name}={value}"]
        return flags
