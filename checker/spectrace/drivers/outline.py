"""`spectrace new --driver`: a test file with an empty method for each step of a spec."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from spectrace.core.interface.errors import Error
from spectrace.core.interface.machine import read_run_table
from spectrace.drivers.driver import Driver
from spectrace.drivers.methods import RESULT, format_definition, python_name
from spectrace.drivers.models.machine import DrivenModel, Signature
from spectrace.drivers.models.opening import open_driven
from spectrace.drivers.models.requests import DrivenRequests

UNWRITTEN = "    raise NotImplementedError"


def _relate(file: str, folder: Path) -> str:
    """Returns the path of a file from a folder, with slashes so that it works on any system.

    The path is absolute if the file is on another drive.
    """
    path = Path(file).absolute()
    is_near = path.drive.lower() == folder.absolute().drive.lower()
    return Path(os.path.relpath(path, folder) if is_near else path).as_posix()


def write_outline(file: str | Path, instance: str | None, folder: Path) -> str:
    """The text of a test file in `folder`. Raises what `bind` does."""
    spec = open_driven(file, instance, native=False)
    keywords = []
    for keyword, value in {"spec": str(file), **spec.selection}.items():
        is_file = keyword != "instance" and os.path.isfile(value)
        keywords.append(f"{keyword}={_quote(_relate(value, folder) if is_file else value)}")
    signatures = [signature for signature in spec.actions if not signature.is_switched_off]
    signatures = [signature for signature in signatures if not signature.is_implicit]
    requests = _list_requests(spec)
    signatures = [signature for signature in signatures if signature not in requests.values()]
    methods = [
        _write_setup(spec),
        *map(_write_action, requests),
        *(_write_action(s) for s in signatures if s.kind == "action"),
        *_write_handlers(spec, signatures),
        *_write_restart(signatures),
        _write_observe(spec),
    ]
    has_handlers = any(signature.kind == "handler" for signature in signatures)
    imports = "Driver, action" + ", on" * has_handlers + ", request" * bool(requests)
    return _write_file(spec.name, ", ".join(keywords), methods, imports)


def _list_requests(spec: DrivenModel) -> dict[Signature, Signature | None]:
    """The declared requests with their actions. Faulty settings are left to `drive` to report."""
    with suppress(Error):
        if names := read_run_table(spec.source, "requests"):
            return DrivenRequests(spec, names).actions
    return {}


def _write_file(spec: str, keywords: str, methods: list[list[str]], imports: str) -> str:
    name = "".join(part.capitalize() for part in python_name(spec).split("_")) + "Driver"
    body = "\n\n".join("\n".join(f"    {line}" for line in method) for method in methods)
    return (
        f'"""Tests the code with the spec {spec}. `spectrace docs drive` is the guide."""\n\n'
        f"from spectrace.testing import {imports}\n\n\n"
        f"class {name}(Driver, {keywords}):\n"
        "    outputs = []  # actions that the code takes by itself, and reports with self.did\n"
        "    not_checked = []  # what the test leaves out on purpose, such as a variable\n\n"
        f"{body}\n\n\n"
        f"def test_{python_name(spec).lower()}(spectrace):\n"
        f"    report = spectrace.drive({name}, strict=True)\n"
        "    assert not report.never_taken\n"
    )


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False) if text.isprintable() else ascii(text)


def _write_setup(spec: DrivenModel) -> list[str]:
    lines = ["def setup(self):", "    # Make new objects here, for each behaviour."]
    lines += [f"    # self.sort({_quote(sort)}) lists the identities." for sort in spec.sorts]
    for name, variable in spec.variables.items():
        if variable.is_chosen and not variable.is_hidden:
            lines.append(f"    # self.initial[{_quote(name)}] is the value to start with.")
    if spec.messages:
        lines.append("    # The code sends with self.network.send(to, message).")
    return [*lines, UNWRITTEN]


def _write_action(signature: Signature) -> list[str]:
    method = python_name(signature.name)
    if hasattr(Driver, method):
        method += "_"
    decorator = f"@{signature.kind}"
    if method != signature.name:
        decorator += f"({_quote(signature.name)})"
    given = tuple(name for name in signature.parameters if name != RESULT)
    lines = [decorator, f"{format_definition(replace(signature, parameters=given), method)}:"]
    if signature.kind == "request":
        lines.append("    # The code calls reply(value) or reply.refused(), now or later.")
    if RESULT in signature.parameters:
        lines.append("    # Return the code's answer. It is compared with `result`.")
    if signature.choices:
        names = ", ".join(signature.choices)
        lines.append(f"    # The code chooses {names}. Add a parameter to let the test choose it.")
    return [*lines, UNWRITTEN]


def _write_handlers(spec: DrivenModel, signatures: list[Signature]) -> Iterator[list[str]]:
    handlers = [s for s in signatures if s.kind == "handler"]
    if notice := next((s for s in handlers if s.is_notice), None):
        yield [f"@on({_quote(notice.name)})", f"{format_definition(notice)}:", UNWRITTEN]
    names = list(dict.fromkeys(s.name for s in handlers if not s.is_notice))
    if not names:
        return
    lines = [f"@on({', '.join(map(_quote, names))})", "def deliver(self, to, message):"]
    lines.append("    # `message` is the object that the code has sent, such as:")
    for name in names:
        fields = "".join(f", {_quote(n)}: ..." for n in spec.messages[name].fields)
        lines.append(f'    #     {{"type": {_quote(name)}{fields}}}')
    yield [*lines, UNWRITTEN]


def _write_restart(signatures: list[Signature]) -> Iterator[list[str]]:
    if any(signature.kind == "crash" for signature in signatures):
        comment = "    # The process has crashed. Make it anew from what it has stored."
        yield ["def restart(self, process):", comment, UNWRITTEN]


def _write_observe(spec: DrivenModel) -> list[str]:
    lines = [
        "def observe(self):",
        "    # Any of the variables, as the code has them.",
        "    return {",
    ]
    for name, variable in spec.variables.items():
        if not (variable.is_hidden or variable.is_ghost):
            comment = f"  # {variable.type}" if variable.type else ""
            lines.append(f"        # {_quote(name)}: ...,{comment}")
    return [*lines, "    }"]
