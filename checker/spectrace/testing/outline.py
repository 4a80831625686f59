"""`spectrace new --driver`: a test file with an empty method for each step of a spec."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from pathlib import Path

from spectrace.core.typed import types
from spectrace.core.typed.instance import Instance
from spectrace.loading.api import bind
from spectrace.testing.driver import Driver
from spectrace.testing.methods import format_definition, python_name
from spectrace.testing.specs import Signature
from spectrace.testing.typed_spec import list_signatures

UNWRITTEN = "    raise NotImplementedError"


def write_outline(spec: str | Path, instance_name: str | None, folder: Path) -> str:
    """The text of a test file in `folder`. Raises what `bind` does."""
    instance = bind(spec, instance_name)
    model = instance.model
    name = "".join(part.capitalize() for part in python_name(model.name).split("_")) + "Driver"
    path = os.path.relpath(spec, folder) if os.path.isfile(spec) else str(spec)
    keywords = f"spec={_quote(path)}"
    if instance.name in model.instances:
        keywords += f", instance={_quote(instance.name)}"
    signatures = [s for s in dict.fromkeys(list_signatures(instance)) if not s.is_switched_off]
    has_handlers = any(signature.kind == "handler" for signature in signatures)
    parts = [
        _write_setup(instance),
        *(_write_action(s) for s in signatures if s.kind == "action"),
        *_write_handlers(instance, signatures),
        *_write_restart(instance, signatures),
        _write_observe(instance),
    ]
    body = "\n\n".join("\n".join(f"    {line}" for line in part) for part in parts)
    return (
        f'"""Tests the code with the spec {model.name}. `spectrace docs drive` is the guide."""\n\n'
        f"from spectrace.testing import Driver, action{', on' if has_handlers else ''}\n\n\n"
        f"class {name}(Driver, {keywords}):\n"
        "    outputs = []  # actions that the code takes by itself, and reports with self.did\n\n"
        f"{body}\n\n\n"
        f"def test_{python_name(model.name).lower()}(spectrace):\n"
        f"    report = spectrace.drive({name})\n"
        "    assert not report.never_taken\n"
    )


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False) if text.isprintable() else ascii(text)


def _write_setup(instance: Instance) -> list[str]:
    lines = ["def setup(self):", "    # Make new objects here, for each behaviour."]
    lines += [f"    # self.sort({_quote(sort)}) lists the identities." for sort in instance.sorts]
    chosen = [var.name for var in instance.vars.values() if var.choice and not var.hidden]
    lines += [f"    # self.initial[{_quote(name)}] is the value to start with." for name in chosen]
    if instance.messages:
        lines.append("    # The code sends with self.network.send(to, message).")
    return [*lines, UNWRITTEN]


def _write_action(signature: Signature) -> list[str]:
    method = python_name(signature.name)
    if hasattr(Driver, method):
        method += "_"
    decorator = "@action" if method == signature.name else f"@action({_quote(signature.name)})"
    lines = [decorator, f"{format_definition(signature, method)}:"]
    if signature.choices:
        names = ", ".join(signature.choices)
        lines.append(f"    # The code chooses {names}. Add a parameter to let the test choose it.")
    return [*lines, UNWRITTEN]


def _write_handlers(instance: Instance, signatures: list[Signature]) -> Iterator[list[str]]:
    names = list(dict.fromkeys(s.name for s in signatures if s.kind == "handler"))
    if not names:
        return
    lines = [f"@on({', '.join(map(_quote, names))})", "def deliver(self, to, message):"]
    lines.append("    # `message` is the object that the code has sent, such as:")
    for name in names:
        fields = "".join(f", {_quote(n)}: ..." for n, _ in instance.messages[name].payload.fields)
        lines.append(f'    #     {{"type": {_quote(name)}{fields}}}')
    yield [*lines, UNWRITTEN]


def _write_restart(instance: Instance, signatures: list[Signature]) -> Iterator[list[str]]:
    if any(signature.kind == "crash" for signature in signatures):
        comment = "    # The process has crashed. Make it anew from what it has stored."
        yield ["def restart(self, process):", comment, UNWRITTEN]


def _write_observe(instance: Instance) -> list[str]:
    lines = [
        "def observe(self):",
        "    # Any of the variables, as the code has them.",
        "    return {",
    ]
    for var in instance.vars.values():
        if not (var.hidden or var.ghost):
            lines.append(f"        # {_quote(var.name)}: ...,  # {types.show(var.type)}")
    return [*lines, "    }"]
