"""`spectrace new`: a small working spec to start from, or a binding for a log."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path
from typing import Annotated

from typer import Argument, Option

from spectrace.checker.commands import options
from spectrace.checker.library import ENDINGS, is_named_spec, write
from spectrace.checker.report.output import emit, is_stdout, save, say
from spectrace.checker.settings import Mistake

TEXT = """protocol NAME
    "A server hands one lock to one client at a time."

# Identities: as many as an instance says, and all alike.
sort Client

enum Phase = idle, waiting, holding

# Each copy sent is received once, in any order; at most this many are on their way.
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

# `spectrace check FILE` explores the first instance.  Without the `require` of the server it has a counterexample.
instance two: Client = 2
    expect holds

instance three: Client = 3
    expect holds
"""


def create(name: str) -> Path:
    """Writes NAME.spec, or NAME if it has an ending of specs.  Raises Mistake."""
    path = Path(name if is_named_spec(Path(name)) else f"{name}{ENDINGS[0]}")
    if not re.fullmatch(r"[A-Za-z][A-Za-z0-9_]*", path.stem):
        raise Mistake(f"`{path.stem}` cannot be the name of a protocol", "letters, digits and _, and a letter first: my_protocol")
    if path.exists():
        raise Mistake(f"{path} is there already", "take another name, or remove it first")
    write(path, TEXT.replace("NAME", path.stem).replace("FILE", path.name))
    return path


def ignored(path: Path) -> str | None:
    """The rule by which git ignores a file, and its place.  Many repositories ignore `*.spec`, for PyInstaller."""
    try:
        asked = ["git", "check-ignore", "-v", "--", path.name]
        done = subprocess.run(asked, cwd=path.parent, capture_output=True, timeout=5, check=False, stdin=subprocess.DEVNULL)
    except (OSError, subprocess.SubprocessError):
        return None
    place, _, _ = done.stdout.decode(errors="replace").partition("\t")
    file, _, rule = place.rpartition(":")
    return f"`{rule}` ({file})" if done.returncode == 0 and rule and not rule.startswith("!") else None


# ── on the command line ──


def command(
    name: Annotated[
        str | None, Argument(metavar="NAME", help="The protocol; the file is NAME.spec, if NAME has no ending.")
    ] = None,
    binding: Annotated[
        str | None, Option("--binding", metavar="TRACE", help="Instead, a binding to start from, for this log.")
    ] = None,
    spec: Annotated[str | None, Option("--spec", metavar="SPEC", help="The spec of the binding.")] = None,
    output: Annotated[
        Path | None, Option("-o", "--output", metavar="FILE", help="Where to write the binding (default, or `-`: stdout).")
    ] = None,
    json: options.Json = False,
) -> int:
    """Write a small working spec to start from, or (--binding) a commented binding for a log."""
    from spectrace.checker.checking.api import load
    from spectrace.checker.conformance.explaining.template import template

    if binding:
        output = None if is_stdout(output) else output
        if name:
            raise Mistake("NAME is for a spec; a binding goes where -o says", f"-o {name}")
        text = template(binding, load(spec) if spec else None)
        if json:
            save(output, text) if output else None
            emit({"file": str(output) if output else None, "text": text})
        else:
            save(output, text)
        return 0
    if not name or spec or output:
        raise Mistake("missing argument 'NAME'" if not name else "--spec and -o go with --binding")
    path = create(name)
    by = ignored(path)
    if json:
        emit({"file": str(path), "ignored_by": by})
    else:
        say([f"wrote {path}; now `spectrace check {path}`"])
        if by:
            other = f"or take the ending {ENDINGS[1]}, which nobody else uses: `spectrace new {path.with_suffix(ENDINGS[1])}`"
            say([f"warning: git ignores it, by {by}; `git add -f {path}` adds it all the same,", f"  {other}"], aside=True)
    return 0
