"""The entry point of the PlusCal translator: runs its passes, which __init__.py describes.

Besides the TLA+ text, a `Translation` says which line and label of the algorithm each part comes
from, so that errors and traces can point into the algorithm.
"""

from __future__ import annotations

import re
from collections.abc import Sequence

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal.labels import add_labels
from spectrace.core.tla.pluscal.layout import stack
from spectrace.core.tla.pluscal.macros import expand_macros
from spectrace.core.tla.pluscal.names import rename_clashes
from spectrace.core.tla.pluscal.options import Options, read_options
from spectrace.core.tla.pluscal.parse import parse_algorithm
from spectrace.core.tla.pluscal.specification import SpecificationWriter
from spectrace.core.tla.pluscal.tokens import TOO_DEEP, find_algorithm, make_token
from spectrace.core.tla.pluscal.warnings import list_captures, list_mistranslations


@dataclass(frozen=True)
class ActionLabel:
    """The label that an action stands for, with names as they are in the algorithm."""

    label: str
    process: str | None
    procedure: str | None
    line: int
    column: int
    is_added: bool
    lines: tuple[tuple[str, int | None], ...] = field(default=(), compare=False, repr=False)
    """Each line of its action in the translation, with the line of the algorithm behind it."""


@dataclass(frozen=True)
class Translation:
    text: str
    """What goes between BEGIN TRANSLATION and END TRANSLATION. Each line ends with a newline."""
    origins: tuple[int | None, ...]
    """For each line of the text, the line of the algorithm that it comes from."""
    labels: dict[str, ActionLabel]
    """By the name of the action."""
    start: int
    """The offset in the source of the `--` that begins the algorithm."""
    options: Options
    has_default_value: bool
    """Does it declare the constant `defaultInitValue`?"""
    warnings: tuple[str, ...]
    """Where it does not mean what the algorithm says, each with its location."""


def translate(source: Source, flags: Sequence[str] = ()) -> Translation | None:
    """Translates the PlusCal algorithm of a file.

    None if the file has no algorithm. `flags` are those of `pcal.trans`.

    Raises SpecErrors, and UsageError for flags.
    """
    start = find_algorithm(source.text)
    if start is None:
        return None
    try:
        return _translate_algorithm(source, start, read_options(source, flags))
    except RecursionError:
        token = make_token(source, start, "--")
        raise token.error(TOO_DEEP, "this algorithm is nested too deeply") from None


def _translate_algorithm(source: Source, start: int, options: Options) -> Translation:
    algorithm = parse_algorithm(source, start, options)
    warnings = list_captures(algorithm)
    expand_macros(algorithm)
    add_labels(algorithm, options)
    comments = rename_clashes(algorithm)
    writer = SpecificationWriter(algorithm, options)
    paragraphs = list(writer.write_paragraphs())
    lines = stack(*comments, *(stack(text, "") for text in paragraphs))
    # The lines of each paragraph, by its first word, which for an action is its name.
    definitions = {
        re.split(r"\W", text[0].text)[0]: tuple((line.text, line.origin) for line in text)
        for text in map(stack, paragraphs)
        if text
    }
    labels = {
        writer.name_action(routine, step): ActionLabel(
            step.label.name,
            routine.name if routine.kind == "process" else None,
            routine.name if routine.kind == "procedure" else None,
            step.label.token.line,
            step.label.token.column,
            step.label.is_added,
            definitions.get(writer.name_action(routine, step), ()),
        )
        for routine, steps in writer.steps
        for step in steps
    }
    text = "".join(line.text + "\n" for line in lines)
    origins = tuple(line.origin for line in lines)
    warnings += list_mistranslations(algorithm, options)
    distinct = tuple(dict.fromkeys(warnings))
    return Translation(text, origins, labels, start, options, algorithm.has_default_value, distinct)
