"""Reads an ordinary command line without typer, which takes longer to load than a small check.

Whatever is unusual or wrong is left to typer, so help and error messages have one source.

cli.py calls `read_words` with the `Flag` declarations of a command (flags.py), and falls back on
parser.py at `UnusualWords`. For example, `check raft -i small --json` is read here. `--help`, an
unknown flag, a number out of range and a single-valued flag that is given twice are not.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any, Literal, get_args, get_origin

from spectrace.core.base.parameters import REQUIRED
from spectrace.core.commands.flags import Flag

MAX_DIGITS = 18


class UnusualWords(Exception):
    """The command line needs typer."""


def read_words(flags: Mapping[str, Flag], words: Sequence[str]) -> dict[str, Any]:
    """Returns the value of each parameter, just as typer would give it. Raises UnusualWords."""
    given, arguments = _split_words(flags, words)
    for name, flag in flags.items():
        if arguments and not flag.spellings:
            count = len(arguments) if get_origin(flag.given_type) is list else 1
            given[name], arguments = arguments[:count], arguments[count:]
    if arguments:
        raise UnusualWords
    return {name: _read_values(flag, given.get(name)) for name, flag in flags.items()}


def _split_words(
    flags: Mapping[str, Flag], words: Sequence[str]
) -> tuple[dict[str, list[str]], list[str]]:
    """The texts that were given for each option, and the other words."""
    names = {spelling: name for name, flag in flags.items() for spelling in flag.spellings}
    given: dict[str, list[str]] = {}
    arguments: list[str] = []
    rest = iter(words)
    for word in rest:
        if word == "--":
            arguments += rest
        elif word == "-" or not word.startswith("-"):
            arguments.append(word)
        else:
            is_long = word.startswith("--")
            spelling, equals, text = word.partition("=") if is_long else (word[:2], "", word[2:])
            name = names.get(spelling)
            if name is None or (not flags[name].metavar and (equals or text)):
                raise UnusualWords
            if flags[name].metavar and not (equals or text):
                text = next(rest, "-")  # a missing value is rejected below
            if text.startswith(("-", "=")):
                raise UnusualWords
            given.setdefault(name, []).append(text)
    return given, arguments


def _read_values(flag: Flag, texts: list[str] | None) -> Any:
    kind = flag.given_type
    if texts is None:
        if flag.default is REQUIRED:
            raise UnusualWords
        return _read_value(flag, kind, flag.default) if type(flag.default) is str else flag.default
    if get_origin(kind) is list:
        return [_read_value(flag, get_args(kind)[0], text) for text in texts]
    if len(texts) > 1:
        raise UnusualWords
    return _read_value(flag, kind, texts[0])


def _read_value(flag: Flag, kind: Any, text: str) -> Any:
    if kind is bool:
        return True
    if kind is str or (get_origin(kind) is Literal and text in get_args(kind)):
        return text
    if kind is int and is_within(text, flag.least, flag.most):
        return int(text)
    if kind is Path and text and (not os.path.exists(text) or os.access(text, os.R_OK)):
        return Path(text)
    raise UnusualWords


def is_within(text: str, least: int | None, most: int | None) -> bool:
    """Is the text a plain decimal number from `least` to `most`? A limit of None is no limit."""
    if not (text.isascii() and text.isdigit() and len(text) <= MAX_DIGITS):
        return False
    return (least is None or least <= int(text)) and (most is None or int(text) <= most)
