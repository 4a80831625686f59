"""`spectrace new`: writes a first version of a file, for the user to edit.

That is a small working spec (TEXT), a configuration for a TLA+ module, a *binding* (a TOML file
that maps the events of a log to a spec), or the outline of a *driver* (a class that takes the steps
of a spec in the user's code). Only the spec is made here; other modules draft the rest.
"""

from __future__ import annotations

import os
import re
import subprocess
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TYPE_CHECKING, Unpack

from spectrace.core.base import arguments, hooks, spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.output_kinds import OutputKind
from spectrace.core.base.outputs import check_output
from spectrace.core.base.spec_files import ENDINGS, is_named_spec
from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords, find_tla_options
from spectrace.core.report.document import TextDocument, file_of
from spectrace.core.system.shell import join_words

if TYPE_CHECKING:
    from spectrace.core.spec.typed.model import Model

TEXT = """protocol NAME
    "A server hands one lock to one client at a time."

# Interchangeable identities; an instance says how many there are.
sort Client

enum Phase = idle, waiting, holding

# Each message is delivered once, in any order; at most this many are in transit.
network bag capacity 2 * len(Client)
message Ask
message Grant
message Done

single process Server
    var owner: Client? = none

    on Ask from c
        require owner == none       # a false `require` disables the whole step
        owner := c
        send Grant to c

    on Done from c
        owner := none

process Client
    var phase: Phase = idle

    action Request
        require phase == idle
        phase := waiting
        send Ask

    on Grant
        phase := holding

    action Release
        require phase == holding
        phase := idle
        send Done

# What must be true in every state that can be reached...
invariant Exclusive: forall a, b: Client. phase[a] == holding and phase[b] == holding implies a == b

# ...and what must be true in at least one: a protocol that does nothing is safe, too.
reachable Held: exists c: Client. phase[c] == holding

# `spectrace check FILE` explores the first instance. Remove the server's `require` to see it fail.
# `spectrace prove FILE` proves it for any number of clients.
instance two: Client = 2
    expect holds

instance three: Client = 3
    expect holds
"""


@dataclass(kw_only=True)
class Created(TextDocument):
    """The result of `new`."""

    file: Path | None
    """The file that was written, if any."""
    ignored_by: str | None = None
    """The rule by which git ignores the new spec, if it does."""


@arguments.validate_arguments
def new(
    name: str | Path | None = None,
    *,
    write: bool = False,
    binding: str | Path | None = None,
    spec: str | Path | Model | None = None,
    output: str | Path | None = None,
    driver: str | Path | None = None,
    instance: str | None = None,
    encoding: str | None = None,
    **tla: Unpack[TlaKeywords],
) -> Created:
    """A small working spec to start from, a commented binding for a log, or a driver's outline.

        assert spectrace.new("lock").text.startswith("protocol lock")
        assert spectrace.check(spectrace.new("lock", write=True).file).verdict == "holds"
        print(spectrace.new(binding="run.ndjson", spec="two_phase_commit").text)

    name: that of the protocol; or a TLA+ module, for which a configuration is drafted.
    write: write the spec to NAME.spec, or to NAME if it already has the extension of a spec, and a
        configuration beside its module. The file must not exist.

    The other keywords are like the flags of `spectrace new --help`.

    Raises UsageError.
    """
    if name and Path(name).suffix == ".tla" and not (binding or driver or spec or instance):
        beside = Path(name).with_suffix(".cfg") if write and not output else None
        return _create_config(name, file_of(output) or beside, LoadOptions(**tla))
    if any(tla.values()) and not (binding and spec):
        raise UsageError(
            "--config, --library and the other flags for TLA+ go with --binding and --spec"
        )
    if driver:
        if name or binding or spec or write:
            raise UsageError("--driver goes only with -i and -o", "-o says where the driver goes")
        return _create_driver(driver, instance, file_of(output))
    if instance:
        raise UsageError("-i goes with --driver")
    if binding:
        if name:
            # An existing file is most likely a second log, which `-o` would overwrite.
            hint = "give one log; `cat` joins several" if os.path.exists(name) else f"-o {name}"
            raise UsageError("NAME is for a spec; a binding goes where -o says", hint)
        if write:
            raise UsageError("write=True is for a spec; a binding goes where `output` says")
        return _create_binding(str(binding), spec, file_of(output), LoadOptions(**tla))
    if not name:
        raise UsageError("missing argument 'NAME'", "`spectrace new lock` writes a first spec")
    if spec or output:
        raise UsageError("--spec and -o go with --binding")
    return _create_spec(str(name), write)


def _create_spec(name: str, write: bool) -> Created:
    path = Path(name if is_named_spec(Path(name)) else f"{name}{ENDINGS[0]}")
    if not re.fullmatch(r"[A-Za-z][A-Za-z0-9_]*", path.stem):
        raise UsageError(
            f"`{path.stem}` cannot be the name of a protocol",
            "letters, digits and _, and a letter first: my_protocol",
        )
    text = re.sub("NAME|FILE", lambda word: path.stem if word[0] == "NAME" else path.name, TEXT)
    if not write:
        return Created(text, {"file": None, "ignored_by": None}, file=None)
    if os.path.exists(path):
        raise UsageError(f"{path} is there already", "take another name, or remove it first")
    spec_files.write(path, text)
    rule = find_ignore_rule(path)
    message = [f"wrote {path}; now `spectrace check {path}`"]
    return Created(
        text, {"file": str(path), "ignored_by": rule}, message, file=path, ignored_by=rule
    )


def _create_config(module: str | Path, file: Path | None, loading: LoadOptions) -> Created:
    from spectrace.core.authoring.configurations import ConfigDraft
    from spectrace.core.models.loading.tla import resolve_files

    if loading.config:
        raise UsageError("--config names a configuration that exists", "-o says where a draft goes")
    if file:
        check_output(file, OutputKind.CONFIG_DRAFT)
    options = find_tla_options(module, loading)
    assert options
    text, problems = ConfigDraft(resolve_files(options)).write()
    data = {"file": str(file) if file else None, "text": text, "to_correct": problems}
    if file is None:
        return Created(text, data, None, file=None)
    spec_files.write(file, text, OutputKind.CONFIG_DRAFT)
    command = join_words(["spectrace", "check", *replace(options, config=file).flags()])
    lines = [f"wrote {file}; read it, then `{command}`", *(f"to correct: {x}" for x in problems)]
    return Created(text, data, lines, file=file)


def _create_binding(
    log: str, spec: str | Path | Model | None, file: Path | None, loading: LoadOptions
) -> Created:
    from spectrace.core.report.diagrams.text import escape_invisible

    if file:
        check_output(file, OutputKind.BINDING_DRAFT)
    guess = hooks.draft_binding(log, spec, loading, str(file or "binding.toml"))
    text = guess.text + "\n" + "".join(f"# {escape_invisible(line)}\n" for line in guess.lines())
    trial = {"verdict": guess.verdict, "summary": guess.summary, "to_edit": guess.to_edit}
    data = {"file": str(file) if file else None, "text": text, "trial": trial}
    if file is None:
        return Created(text, data, None, file=None)
    spec_files.write(file, text, OutputKind.BINDING_DRAFT)
    return Created(text, data, [f"wrote {file}", *guess.lines()], file=file)


def _create_driver(spec: str | Path, instance: str | None, file: Path | None) -> Created:
    if file:
        check_output(file, OutputKind.DRIVER_DRAFT)
    text = hooks.write_outline(spec, instance, file.parent if file else Path())
    data = {"file": str(file) if file else None, "text": text}
    if file is None:
        return Created(text, data, None, file=None)
    spec_files.write(file, text, OutputKind.DRIVER_DRAFT)
    return Created(text, data, [f"wrote {file}; fill it in, then `pytest {file}`"], file=file)


def find_ignore_rule(path: Path) -> str | None:
    """The rule by which git ignores a file, and where it is defined.

    Many repositories ignore `*.spec`, for PyInstaller.
    """
    try:
        command = ["git", "check-ignore", "-v", "--", path.name]
        process = subprocess.run(
            command,
            cwd=path.parent,
            capture_output=True,
            timeout=5,
            check=False,
            stdin=subprocess.DEVNULL,
        )
    except OSError, subprocess.SubprocessError:
        return None
    match, _, _ = process.stdout.decode(errors="replace").partition("\t")
    location, _, rule = match.rpartition(":")
    if process.returncode != 0 or not rule or rule.startswith("!"):
        return None
    return f"`{rule}` ({location})"
