"""The manual's lists of flags, functions and error codes, which are made from the source.

The files of these pages have only an introduction. `spectrace docs` and the site append the
lists, so they are never out of date.
"""

from __future__ import annotations

import inspect
import re
import textwrap
from collections import Counter
from collections.abc import Callable, Sequence
from importlib import import_module
from typing import Any

import typer

from spectrace.cli import COMMANDS, app
from spectrace.core.base.errors import CODES

PUBLIC_MODULES = ("spectrace", "spectrace.testing", "spectrace.testing.concurrent")
MIN_SHARING = 3  # A flag that so many commands describe in the same words is described once.
# In `help()`, each function has this paragraph. The reference says it once, at its top.
OTHER_KEYWORDS = re.compile(r" *The other keywords are like the flags [^.]*\.\n\n")
# The table in commands.md explains these exit codes, so no command repeats them.
COMMON_EXITS = re.compile(
    r"0 (done|holds)|1 usage|2 error in the spec|10 assumption fails|11 deadlock|12 violated"
    r"|13 liveness violated|15 not inductive|75 evaluation error|130 interrupted"
)
ESCAPES = {"<": "&lt;", "[": "\\[", "*": "\\*"}
ERROR_GROUPS = {
    "E1": "Syntax",
    "E2": "Names",
    "E3": "Types",
    "E4": "Processes and messages",
    "E5": "Instances",
    "E7": "Modules and refinement",
    "E8": "TLA+ and PlusCal",
    "W6": "Warnings",
}


def generate_reference(page: str) -> str:
    """Returns the list that belongs to a page, in Markdown."""
    return {"errors": _list_error_codes, "flags": _list_flags, "functions": _list_functions}[page]()


def _escape(text: str) -> str:
    """Keeps Markdown from taking the plain text outside backticks for links, tags or emphasis."""
    return re.sub(r"`[^`]*`|[<\[*]", lambda x: ESCAPES.get(x[0], x[0]), text)


def format_table(head: tuple[str, ...], rows: Sequence[tuple[str, ...]]) -> str:
    lines = []
    for row in [head, ("---",) * len(head), *rows]:
        cells = [_escape(" ".join(cell.split())).replace("|", "\\|") for cell in row]
        lines.append(f"| {' | '.join(cells)} |")
    return "\n".join(lines)


def _format_docstring(text: str, language: str) -> list[str]:
    """Its paragraphs. Indented ones become code, and a list of arguments becomes a table."""
    parts: list[str] = []
    for part in re.split(r"\n\n(?=\S)", inspect.cleandoc(text)):
        prose, _, code = part.partition("\n\n")
        if re.match(r"Args:|- \w+: ", prose):
            listed = textwrap.dedent(part.removeprefix("Args:\n"))
            entries = re.findall(r"^(?:- )?(\S[^:]*): (.*(?:\n .*)*)", listed, flags=re.M)
            parts.append(format_table(("argument", "meaning"), [(f"`{n}`", x) for n, x in entries]))
            continue
        parts.append(_escape(prose))
        if code:
            parts.append(f"```{language}\n{textwrap.dedent(code)}\n```")
    return parts


def _describe_flag(param: Any) -> tuple[str, str]:
    """Typer's own layout differs between its versions."""
    written = (param.metavar or param.name.upper()).replace("|", "` or `")
    if param.param_type_name == "option":
        names = ", ".join(sorted(param.opts, key=len) + param.secondary_opts)
        written = names if param.is_flag else f"{names} {written}"
    text = param.help or ""
    if param.show_default and type(param.default) in (int, float, str) and param.default != "":
        text += f" Default: `{param.default}`."
    return f"`{written}`", text


def _omit_common_exits(paragraph: str) -> str:
    if not paragraph.startswith("Exit codes: 0"):
        return paragraph
    codes = " ".join(paragraph.split()[2:]).removesuffix(".")
    own = [code for code in re.split(r"[,;] (?=\d+ )", codes) if not COMMON_EXITS.fullmatch(code)]
    return f"Particular exit codes: {'; '.join(own)}." if own else ""


def _list_flags() -> str:
    group: Any = typer.main.get_command(app)
    commands = {name: group.get_command(None, name) for name in COMMANDS}
    rows = {
        name: [_describe_flag(param) for param in command.params if not param.hidden]
        for name, command in commands.items()
    }
    uses = Counter(row for own in rows.values() for row in own)
    shared = [row for row, count in uses.most_common() if count >= MIN_SHARING]
    parts = ["## Shared flags", format_table(("argument", "meaning"), shared)]
    for name, command in commands.items():
        paragraphs = map(_omit_common_exits, _format_docstring(command.help, "sh"))
        parts += [f"## spectrace {name}", *filter(None, paragraphs)]
        if own := [row for row in rows[name] if row not in shared]:
            parts.append(format_table(("argument", "meaning"), own))
        if names := [_name_flag(row[0]) for row in rows[name] if row in shared]:
            parts.append(f"[Shared](#shared-flags): {', '.join(names)}.")
    return "\n\n".join(parts) + "\n"


def _name_flag(written: str) -> str:
    """Shortens `-i, --instance NAME` to `--instance`. An argument such as `SPEC` stays."""
    names = re.findall(r"-[\w-]+", written)
    return f"`{names[-1]}`" if names else written


def _format_signature(name: str, function: Callable[..., Any]) -> str:
    parameters = inspect.signature(function).parameters.values()
    plain = inspect.Signature([each.replace(annotation=each.empty) for each in parameters])
    return f"```text\n{textwrap.fill(f'{name}{plain}', 96, subsequent_indent='    ')}\n```"


def _list_functions() -> str:
    parts: list[str] = []
    for module in map(import_module, PUBLIC_MODULES):
        members = {name: getattr(module, name) for name in module.__all__}
        classes = [
            (f"`{name}`", (member.__doc__ or "").partition("\n\n")[0])
            for name, member in members.items()
            if inspect.isclass(member)
        ]
        parts += [f"## {module.__name__}", format_table(("class", "meaning"), classes)]
        for name, member in members.items():
            if inspect.isfunction(member):
                parts += [f"### {name}", _format_signature(name, member)]
                text = OTHER_KEYWORDS.sub("", member.__doc__ or "")
                parts += _format_docstring(text, "python")
    return "\n\n".join(parts) + "\n"


def _list_error_codes() -> str:
    groups: dict[str, list[tuple[str, ...]]] = {}
    for code, meaning in CODES.items():
        groups.setdefault(ERROR_GROUPS[code[:2]], []).append((f"`{code}`", meaning))
    head = ("code", "meaning")
    return "\n".join(f"## {name}\n\n{format_table(head, rows)}\n" for name, rows in groups.items())
