"""Records the documented behaviour of the last release: command lines, flags, library and programs.

With `record`, it records the spectrace that is installed for the running Python:

    .../bin/python tests/released/recorded.py record

Without it, it serves the tests, which compare the current behaviour with the recordings.

A recording of a command holds the exit code, the verdict on each line of text, every JSON key, and
the values of STABLE_KEYS. Wording, timings and the choice among equally short traces may change.
"""

from __future__ import annotations

import contextlib
import dataclasses
import enum
import inspect
import io
import json
import os
import re
import runpy
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

LAST_RELEASE = "a5d7a3cf"
HERE = Path(__file__).resolve().parent
RECORDINGS = HERE / "last"
Ask = Callable[..., Any]  # calls a function of this module in another process
VERDICTS = (
    r"(holds|violated|deadlock|spec fault|unknown|proved|nothing wrong seen"
    r"|ACCEPT|REJECT|ok|FAIL|skipped|error)\b"
)
# fmt: off
# JSON keys whose values must not change
STABLE_KEYS = {
    "spec", "instance", "verdict", "property", "distinct_states", "transitions", "depth", "cut",
    "symmetry", "symmetric_sorts", "deadlock_checked", "stopped_by", "engine", "threads", "sizes",
    "limits", "fired", "witnesses", "expected", "as_expected", "kind", "exit", "ok", "status",
    "found", "orbits", "states", "seed", "traces", "steps", "events", "format", "written",
    "changed", "checked", "holds", "accepted", "lines",
}
# JSON keys of objects whose own keys come from the spec or the log
USER_KEYED = {
    "sizes", "limits", "fired", "actions", "witnesses", "values", "files", "counts", "state",
    "expected",
}
# fmt: on
# Results of random walks: the same seed may give other walks in another version.
RANDOM_KEYS = {"traces", "steps", "depth", "fired", "witnesses", "property"}


# command lines


def lines() -> list[str]:
    """The command lines written against the release; `&&` joins those that share a folder."""
    text = (RECORDINGS / "commands.txt").read_text()
    return [line for line in text.splitlines() if line and not line.startswith("#")]


def run_line(line: str, folder: str | Path) -> list[dict[str, Any]]:
    """Runs the commands of a line in a folder with the specs, and returns their recordings."""
    for spec in (HERE / "specs").iterdir():
        shutil.copy(spec, folder)
    # The clock chooses the engine for TLA+, and on a busy machine this search would be compiled.
    trial = mock.patch("spectrace.core.checking.tla.search.TRIAL_SECONDS", 100)
    is_near_limit = "--depth-first" in line or "Mail.tla --strict" in line
    with contextlib.chdir(folder), trial if is_near_limit else contextlib.nullcontext():
        return [run_command(command) for command in line.split(" && ")]


def run_command(command: str) -> dict[str, Any]:
    from spectrace.cli import run

    out = io.TextIOWrapper(io.BytesIO(), encoding="utf-8")
    with contextlib.redirect_stdout(out), contextlib.redirect_stderr(io.StringIO()) as err:
        code = run(shlex.split(command)[1:])
        out.flush()
    text = out.buffer.getvalue().decode()  # type: ignore[attr-defined]
    if "--json" in command:
        data = json.loads(text)
        same = {
            k: v
            for k, v in data.items()
            if k in STABLE_KEYS and not (isinstance(v, list) and v and isinstance(v[0], dict))
        }
        return {"exit": code, "keys": sorted(set(_keys(data))), "same": same}
    matches = [re.match(VERDICTS, line) for line in (text + err.getvalue()).splitlines()]
    return {"exit": code, "says": [match[1] for match in matches if match]}


def _keys(data: Any, prefix: str = "") -> Iterator[str]:
    """Yields the dotted path of every key."""
    if isinstance(data, list):
        for item in data:
            yield from _keys(item, prefix + "[]")
    if isinstance(data, dict):
        for key, value in data.items():
            yield f"{prefix}.{key}".lstrip(".")
            if key not in USER_KEYED:
                yield from _keys(value, f"{prefix}.{key}".lstrip("."))


def is_user_key(key: str) -> bool:
    """Does a part of this key come from the spec or the log?"""
    return any(part in USER_KEYED for part in key.replace("[]", "").split(".")[:-1])


# flags


def flags() -> dict[str, dict[str, Any]]:
    """The arguments and flags of every command."""
    from typer.main import get_command

    from spectrace.cli import app

    group: Any = get_command(app)
    commands = {name: group.get_command(None, name) for name in group.list_commands(None)}
    return {
        name: {" ".join(p.opts): _flag(p) for p in command.params}
        for name, command in commands.items()
    }


def _flag(option: Any) -> dict[str, Any]:
    default = option.default if isinstance(option.default, str | int | float | bool) else None
    takes = not getattr(option, "is_flag", False)
    return {
        "takes": takes,
        "several": bool(getattr(option, "multiple", False) or option.nargs == -1),
        "must": option.required,
        "default": default,
    }


# the library


def library() -> dict[str, Any]:
    """The public functions with their parameters, and the public classes with their members."""
    import spectrace
    from spectrace import testing
    from spectrace.testing import concurrent

    return {
        f"{module.__name__}.{name}": _describe(getattr(module, name))
        for module in (spectrace, testing, concurrent)
        for name in module.__all__
    }


def documented_library() -> dict[str, Any]:
    """`library`, reduced to the names and attributes that the manual has."""
    docs = Path(home()).parent / "docs"
    pages = [docs / "tutorial.md", *docs.glob("how-to/**/*.md"), *docs.glob("reference/*.md")]
    text = "".join(x.read_text() for x in pages if x.name != "compatibility.md")
    code = " ".join(re.findall(r"```(?:python|pycon).*?```|`[^`\n]+`", text, re.S))
    names = re.findall(r"^(?:\| `|### )(\w+)", (docs / "reference/functions.md").read_text(), re.M)
    attributes = set(re.findall(r"(?:\.|def |`(?=\w+[`(]))(\w+)", code))
    described = {k: v for k, v in library().items() if k.rpartition(".")[2] in names}
    for name, description in described.items():
        if "has" in description:
            is_opaque = name in ("spectrace.Model", "spectrace.Instance")
            description["has"] = [] if is_opaque else sorted(attributes & {*description["has"]})
    return described


def _describe(obj: Any) -> Any:
    if not isinstance(obj, type):
        return {"takes": _parameters(obj)}
    if issubclass(obj, enum.Enum):
        return {"members": {m.name: m.value for m in obj}}
    fields = [f.name for f in dataclasses.fields(obj)] if dataclasses.is_dataclass(obj) else []
    members = [m for c in obj.__mro__ if c.__module__ != "builtins" for m in vars(c).items()]
    methods = [
        n for n, x in members if not n.startswith("_") and (callable(x) or isinstance(x, property))
    ]
    description: dict[str, Any] = {"has": sorted({*fields, *methods})}
    if obj.__name__ in ("EventLog", "Limits"):  # users do not construct the other classes
        description["takes"] = _parameters(obj)
    return description


def _parameters(obj: Callable[..., Any]) -> list[list[Any]]:
    """The name of each parameter, whether it may be positional, and whether it is optional."""
    params = inspect.signature(obj).parameters.values()
    return [[p.name, p.kind is not p.KEYWORD_ONLY, p.default is not p.empty] for p in params]


# programs


def programs() -> list[Path]:
    return sorted((RECORDINGS / "programs").glob("*.py"))


def run_program(program: str | Path, folder: str | Path) -> str:
    """Runs a program in a folder with the specs, and returns its output."""
    for spec in (HERE / "specs").iterdir():
        shutil.copy(spec, folder)
    with contextlib.chdir(folder), contextlib.redirect_stdout(io.StringIO()) as out:
        runpy.run_path(str(program), run_name="__main__")
    return out.getvalue()


# recording


def record() -> None:
    """Writes the recordings of the installed release."""

    def write(name: str, data: Any) -> None:
        rows = (
            f"{json.dumps(key)}: {json.dumps(value, ensure_ascii=False)}"
            for key, value in data.items()
        )
        (RECORDINGS / name).write_text("{\n" + ",\n".join(rows) + "\n}\n")

    def in_new_folder(make: Callable[[Path], Any]) -> Any:
        with tempfile.TemporaryDirectory() as folder:
            return make(Path(folder))

    write(
        "commands.json",
        {line: in_new_folder(lambda f, x=line: run_line(x, f)) for line in lines()},
    )
    write("flags.json", flags())
    write("library.json", documented_library())
    for program in programs():
        program.with_suffix(".txt").write_text(
            in_new_folder(lambda f, x=program: run_program(x, f))
        )


def home() -> str:
    """The path of the imported spectrace."""
    import spectrace

    return str(spectrace.__file__)


def serve() -> None:
    """Answers requests, one JSON array per line: the name of a function, and its arguments."""
    out = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)
    for request in sys.stdin:
        name, *arguments = json.loads(request)
        print(json.dumps(globals()[name](*arguments)), file=out, flush=True)


@contextlib.contextmanager
def serving(python: str | Path, folder: Path, environment: dict[str, str]) -> Iterator[Ask]:
    """Runs `serve` in another process."""
    pipe = subprocess.PIPE
    with subprocess.Popen(
        [python, __file__], stdin=pipe, stdout=pipe, text=True, cwd=folder, env=environment
    ) as server:

        def ask(*arguments: str | Path) -> Any:
            assert server.stdin and server.stdout
            print(json.dumps(list(map(str, arguments))), file=server.stdin, flush=True)
            return json.loads(server.stdout.readline())

        yield ask


if __name__ == "__main__":
    if sys.argv[1:] == ["record"]:
        record()
    else:
        serve()
