"""What a release answers, and whether it still does: command lines, flags and the library, in what
matters of them.

Run by itself it writes down what the spectrace that is installed beside the running Python answers:

    .../bin/python tests/released/recorded.py 0.1.0

What matters of an answer: the exit code, the verdict on each line of text, every key of a JSON
object, and of its values those in SAME.  Wordings, times and the choice among equally short
behaviours are free.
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
import sys
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
Ask = Callable[..., Any]  # asks another process for what a function in here answers
VERDICTS = r"(holds|violated|deadlock|spec fault|unknown|proved|nothing wrong seen|ACCEPT|REJECT|ok|FAIL|skipped|error)\b"
# fmt: off
SAME = {
    "spec", "instance", "verdict", "property", "distinct_states", "transitions", "depth", "cut", "symmetry", "symmetric_sorts",
    "deadlock_checked", "stopped_by", "engine", "threads", "sizes", "limits", "fired", "witnesses", "expected", "as_expected",
    "kind", "exit", "ok", "status", "found", "orbits", "states", "seed", "traces", "steps", "events", "format", "written",
    "changed", "checked", "holds", "accepted", "lines",
}
# fmt: on
OPEN = {
    "sizes",
    "limits",
    "fired",
    "actions",
    "witnesses",
    "values",
    "files",
    "counts",
    "state",
    "expected",
}  # keys in the user's words
BY_CHANCE = {
    "traces",
    "steps",
    "depth",
    "fired",
    "witnesses",
    "property",
}  # of random walks: a seed gives others in another version


# command lines


def lines(release: str) -> list[str]:
    """The command lines written against a release; `&&` joins those that share a folder."""
    text = (HERE / release / "commands.txt").read_text()
    return [line for line in text.splitlines() if line and not line.startswith("#")]


def answers(line: str, folder: str | Path) -> list[dict[str, Any]]:
    """What the commands of a line answer, one after the other, in a folder with the specs."""
    for spec in (HERE / "specs").iterdir():
        shutil.copy(spec, folder)
    with _inside(folder):
        return [_answer(command) for command in line.split(" && ")]


def _answer(command: str) -> dict[str, Any]:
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
            if k in SAME and not (isinstance(v, list) and v and isinstance(v[0], dict))
        }
        return {"exit": code, "keys": sorted(set(_keys(data))), "same": same}
    heads = [re.match(VERDICTS, line) for line in (text + err.getvalue()).splitlines()]
    return {"exit": code, "says": [found[1] for found in heads if found]}


def _keys(data: Any, at: str = "") -> Iterator[str]:
    """Every key, with the way to it."""
    if isinstance(data, list):
        for item in data:
            yield from _keys(item, at + "[]")
    if isinstance(data, dict):
        for key, value in data.items():
            yield f"{at}.{key}".lstrip(".")
            if key not in OPEN:
                yield from _keys(value, f"{at}.{key}".lstrip("."))


def by_user(key: str) -> bool:
    """Does a part of this key come from the spec or the log?"""
    return any(part in OPEN for part in key.replace("[]", "").split(".")[:-1])


@contextlib.contextmanager
def _inside(folder: str | Path) -> Iterator[None]:
    before = Path.cwd()
    os.chdir(folder)
    try:
        yield
    finally:
        os.chdir(before)


# flags


def flags() -> dict[str, dict[str, Any]]:
    """Every command with its arguments and flags: their names, whether they take a value and must
    be given, what they are otherwise.
    """
    from typer.main import get_command

    from spectrace.cli import app

    group: Any = get_command(app)
    commands = {name: group.get_command(None, name) for name in group.list_commands(None)}
    return {
        name: {" ".join(p.opts): _flag(p) for p in command.params}
        for name, command in commands.items()
    }


def _flag(p: Any) -> dict[str, Any]:
    default = p.default if isinstance(p.default, str | int | float | bool) else None
    takes = not getattr(p, "is_flag", False)
    return {
        "takes": takes,
        "several": bool(getattr(p, "multiple", False) or p.nargs == -1),
        "must": p.required,
        "default": default,
    }


# the library


def library() -> dict[str, Any]:
    """Everything public of the library: functions with their parameters, classes with what their
    objects have.
    """
    import spectrace

    return {name: _offered(getattr(spectrace, name)) for name in spectrace.__all__}


def _offered(thing: Any) -> Any:
    if not isinstance(thing, type):
        return {"takes": _takes(thing)}
    if issubclass(thing, enum.Enum):
        return {"members": {m.name: m.value for m in thing}}
    fields = [f.name for f in dataclasses.fields(thing)] if dataclasses.is_dataclass(thing) else []
    members = [m for c in thing.__mro__ if c.__module__ != "builtins" for m in vars(c).items()]
    methods = [
        n for n, x in members if not n.startswith("_") and (callable(x) or isinstance(x, property))
    ]
    made = thing.__name__ in ("EventLog", "Limits")  # the others are only received
    return {"has": sorted({*fields, *methods}), **({"takes": _takes(thing)} if made else {})}


def _takes(thing: Callable[..., Any]) -> list[list[Any]]:
    """Each parameter: its name, whether it may be given by position, and whether it may be left
    out.
    """
    params = inspect.signature(thing).parameters.values()
    return [[p.name, p.kind is not p.KEYWORD_ONLY, p.default is not p.empty] for p in params]


# programs


def programs(release: str) -> list[Path]:
    return sorted((HERE / release / "programs").glob("*.py"))


def printed(program: str | Path, folder: str | Path) -> str:
    """What a program prints, run in a folder with the specs."""
    for spec in (HERE / "specs").iterdir():
        shutil.copy(spec, folder)
    with _inside(folder), contextlib.redirect_stdout(io.StringIO()) as out:
        runpy.run_path(str(program), run_name="__main__")
    return out.getvalue()


# writing it down


def record(release: str) -> None:
    """Writes down what the spectrace that runs here answers."""

    def write(name: str, data: Any) -> None:
        rows = (
            f"{json.dumps(key)}: {json.dumps(value, ensure_ascii=False)}"
            for key, value in data.items()
        )
        (HERE / release / name).write_text("{\n" + ",\n".join(rows) + "\n}\n")

    def fresh(make: Callable[[Path], Any]) -> Any:
        with tempfile.TemporaryDirectory() as folder:
            return make(Path(folder))

    write(
        "commands.json", {line: fresh(lambda f, x=line: answers(x, f)) for line in lines(release)}
    )
    write("flags.json", flags())
    write("library.json", library())
    for program in programs(release):
        program.with_suffix(".txt").write_text(fresh(lambda f, x=program: printed(x, f)))


def home() -> str:
    """Where the spectrace is that answers."""
    import spectrace

    return str(spectrace.__file__)


def serve() -> None:
    """Answers questions, one JSON array a line: the name of a function in here, and what it
    takes.
    """
    out = os.fdopen(os.dup(1), "w")
    os.dup2(2, 1)
    for question in sys.stdin:
        name, *given = json.loads(question)
        print(json.dumps(globals()[name](*given)), file=out, flush=True)


if __name__ == "__main__":
    record(sys.argv[1]) if len(sys.argv) > 1 else serve()
