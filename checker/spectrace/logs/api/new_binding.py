"""Guesses a binding for a log, tries it on that log, and says what is left to edit.

This is `spectrace new --binding`. The binding's text comes from ../spec/template.py or
../tla/template.py, which leave marked comments where they have no guess. The list of what to edit
is made from these comments, and from the reasons why the trial failed.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from itertools import islice
from pathlib import Path

from spectrace.core.interface.errors import Error
from spectrace.core.interface.loading import LoadOptions
from spectrace.core.interface.reports import format_count
from spectrace.core.interface.runtime import TimeLimitExceeded, enforce_limits, perf_counter
from spectrace.logs.api.languages import ChosenSpec, Model, choose_spec
from spectrace.logs.diagnosis.diagnose import diagnose
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.files.lines import Log, MemoryLog
from spectrace.logs.spec.template import NO_IDENTITIES, NO_PARAMETER, make_template
from spectrace.logs.validation.account import list_not_checked

TRIAL_LINES = 10_000
TRIAL_SECONDS = 10.0
MAX_REASONS = 3
NO_STEP = "take no step yet"
# a commented-out line that a template writes in place of a guess, such as `# do = "…"`
PLACEHOLDER = re.compile(r'# (.+?) = "(?:.* = )?…"')


@dataclass(frozen=True)
class GuessedBinding:
    """A binding, and how it did on the log for which it was guessed."""

    text: str
    """The TOML file."""
    verdict: str | None
    """"accept", "reject", "inconclusive" or "error"; None without a spec."""
    summary: str
    """The result of the trial, in one line."""
    to_edit: list[str]
    """What is left to edit."""

    def lines(self) -> list[str]:
        if not self.to_edit:
            return [self.summary]
        return [self.summary, "left to edit:", *(f"  {item}" for item in self.to_edit)]


def draft_binding(
    log: str, spec: str | Path | Model | None, loading: LoadOptions, name: str
) -> GuessedBinding:
    """Guesses a binding for `new --binding`. `name` is that of the file to be written."""
    chosen = choose_spec(spec, loading) if spec else None
    return guess_binding(log, chosen, name)


def guess_binding(file: str, spec: ChosenSpec | None, output: str) -> GuessedBinding:
    """Guesses a binding that will be called `output`. Raises UsageError for an unreadable log."""
    log = Log(file)
    text = spec.draft_binding(log, file) if spec else make_template(file, None, log)
    if spec is None:
        return GuessedBinding(text, None, "not tried: give --spec to match it to a spec", [])
    placeholders = _find_placeholders(text, output)
    empty = [x for x in placeholders if x.endswith(NO_STEP)]
    verdict, summary, problems = _try_binding(text, output, log, spec, bool(empty))
    return GuessedBinding(text, verdict, summary, [*dict.fromkeys(empty + problems + placeholders)])


def _try_binding(
    text: str, output: str, log: Log, spec: ChosenSpec, has_empty_rules: bool
) -> tuple[str, str, list[str]]:
    """Validates the first lines of the log. Returns the verdict, a summary, and the problems."""
    lines = list(islice(log, TRIAL_LINES + 1))
    tried = f"tried on {log.name}"
    if len(lines) > TRIAL_LINES:
        tried = f"tried on the first {TRIAL_LINES:,} lines of {log.name}"
    try:
        with enforce_limits(perf_counter() + TRIAL_SECONDS, None):
            binding = spec.load_binding(parse_binding(text, output), [log.name])
            logs: list[Log] = [MemoryLog(log, lines[:TRIAL_LINES])]
            result = spec.make_validation(binding, logs).run()
            diagnosis = diagnose(result, logs) if result.verdict == "reject" else None
    except TimeLimitExceeded:
        hint = "give the parameters of the steps in [names], so that fewer states match a line"
        return "inconclusive", f"{tried}: no verdict within {TRIAL_SECONDS:g} s", [hint]
    except Error as error:
        return "error", f"{tried}: the binding does not work yet", [" ".join(str(error).split())]
    if result.verdict == "accept":
        summary = f"{tried}: ACCEPT, {format_count(result.events, 'event')}"
        return "accept", summary, [x.warning for x in list_not_checked(result) if x.warning]
    if diagnosis is None or result.stopped is None:
        return result.verdict, f"{tried}: INCONCLUSIVE", [result.why]
    cause = "either a guess is wrong, or the log shows a bug"
    if has_empty_rules:
        cause = "this says nothing about the log until each rule has its step"
    summary = f"{tried}: REJECT; {cause}"
    place = result.stopped.event.place
    return "reject", summary, [f"{place}: {reason}" for reason in diagnosis.reasons[:MAX_REASONS]]


def _find_placeholders(text: str, output: str) -> list[str]:
    """Describes each line of the binding for which there was no guess."""
    items = []
    section = ""
    lines = text.split("\n")
    for number, line in enumerate(lines, 1):
        place = f"{output}:{number}"
        if line.startswith("["):
            section = line
        elif line.endswith(NO_IDENTITIES):
            items.append(f"{place}: no field gives the identities of {line.split()[0]}")
        elif line.endswith(NO_PARAMETER):
            items.append(f"{place}: the log does not give the parameter {line.split()[0]}")
        elif match := PLACEHOLDER.fullmatch(line):
            name = match[1].strip('"')
            if section == "[[event]]":
                condition = lines[number - 2].removeprefix("when = ")[1:-1]
                items.append(f"{place}: lines with {condition} {NO_STEP}")
            else:
                items.append(f"{place}: no field was found for `{name}`, so it is not checked")
    return items
