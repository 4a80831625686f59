"""`spectrace new --driver`: a test file with an empty method for each step of a spec."""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from spectrace.models.loading.api import bind
from spectrace.models.loading.tla_options import TlaOptions, find_tla_options
from spectrace.spec.typed import types
from spectrace.spec.typed.instance import Instance
from spectrace.testing.driver import Driver
from spectrace.testing.methods import format_definition, python_name
from spectrace.testing.specs import Signature
from spectrace.testing.typed_spec import list_signatures

UNWRITTEN = "    raise NotImplementedError"


def write_outline(spec: str | Path, instance_name: str | None, folder: Path) -> str:
    """The text of a test file in `folder`. Raises what `bind` does."""
    path = os.path.relpath(spec, folder) if os.path.isfile(spec) else str(spec)
    keywords = f"spec={_quote(path)}"
    if tla := find_tla_options(spec, instance_name):
        return _write_for_tla(tla, keywords, folder)
    instance = bind(spec, instance_name)
    if instance.name in instance.model.instances:
        keywords += f", instance={_quote(instance.name)}"
    signatures = [s for s in dict.fromkeys(list_signatures(instance)) if not s.is_switched_off]
    visible = [var for var in instance.vars.values() if not (var.hidden or var.ghost)]
    methods = [
        _write_setup(instance.sorts, _explain_setup(instance)),
        *(_write_action(s) for s in signatures if s.kind == "action"),
        *_write_handlers(instance, signatures),
        *_write_restart(instance, signatures),
        _write_observe({var.name: f"  # {types.show(var.type)}" for var in visible}),
    ]
    has_handlers = any(signature.kind == "handler" for signature in signatures)
    return _write_file(instance.model.name, keywords, methods, has_handlers)


def _write_for_tla(options: TlaOptions, keywords: str, folder: Path) -> str:
    from spectrace.testing.tla_spec import TlaSpec

    spec = TlaSpec(options)
    if options.config:
        config = options.config
        path = os.path.relpath(config, folder) if os.path.isfile(config) else str(config)
        keywords += f", config={_quote(path)}"
    methods = [
        _write_setup(spec.sorts, []),
        *map(_write_action, spec.actions),
        _write_observe(dict.fromkeys(spec.variables, "")),
    ]
    return _write_file(spec.name, keywords, methods, has_handlers=False)


def _write_file(spec: str, keywords: str, methods: list[list[str]], has_handlers: bool) -> str:
    name = "".join(part.capitalize() for part in python_name(spec).split("_")) + "Driver"
    body = "\n\n".join("\n".join(f"    {line}" for line in method) for method in methods)
    return (
        f'"""Tests the code with the spec {spec}. `spectrace docs drive` is the guide."""\n\n'
        f"from spectrace.testing import Driver, action{', on' if has_handlers else ''}\n\n\n"
        f"class {name}(Driver, {keywords}):\n"
        "    outputs = []  # actions that the code takes by itself, and reports with self.did\n\n"
        f"{body}\n\n\n"
        f"def test_{python_name(spec).lower()}(spectrace):\n"
        f"    report = spectrace.drive({name})\n"
        "    assert not report.never_taken\n"
    )


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False) if text.isprintable() else ascii(text)


def _write_setup(sorts: Iterable[str], hints: Iterable[str]) -> list[str]:
    lines = ["def setup(self):", "    # Make new objects here, for each behaviour."]
    lines += [f"    # self.sort({_quote(sort)}) lists the identities." for sort in sorts]
    lines += [f"    # {hint}" for hint in hints]
    return [*lines, UNWRITTEN]


def _explain_setup(instance: Instance) -> Iterator[str]:
    for var in instance.vars.values():
        if var.choice and not var.hidden:
            yield f"self.initial[{_quote(var.name)}] is the value to start with."
    if instance.messages:
        yield "The code sends with self.network.send(to, message)."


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


def _write_observe(comments: Mapping[str, str]) -> list[str]:
    lines = [
        "def observe(self):",
        "    # Any of the variables, as the code has them.",
        "    return {",
    ]
    lines += [f"        # {_quote(name)}: ...,{comment}" for name, comment in comments.items()]
    return [*lines, "    }"]
