"""The warnings about a spec that `spectrace tlc` gives by TLC's codes, also as errors."""

from __future__ import annotations

from spectrace.core.base.not_checked import NotChecked, mark_intended
from spectrace.core.report.tla.account import describe_lost_update
from spectrace.core.tla.semantics.model import Model
from spectrace.tlc_cli.messages import Code, MessageWriter
from spectrace.tlc_cli.traces import format_location

LOST_UPDATES = (Code.UNCHANGED_CHANGED, Code.MISSING_KEY)


def write_lost_updates(model: Model, writer: MessageWriter) -> None:
    """Writes those that the configuration does not declare, in the words that scripts look for."""
    for update in model.lost_updates.list_lost():
        (entry,) = mark_intended([describe_lost_update(update)], model.intended)
        text = "The EXCEPT was applied to non-existing fields of the value at"
        if update.variable:
            text = (
                f"The variable {update.variable} was changed while it is specified as UNCHANGED at"
            )
        if not entry.intended:
            writer.write_warning(f"{text}\n{format_location(update.location)}", code=entry.codes[0])


def write_missing_fairness(model: Model, writer: MessageWriter) -> None:
    """Explains the violation of a temporal property by a spec that may always stop."""
    if not model.fairness:
        text = "The spec has no fairness conditions, so it may stop in any state."
        writer.write_warning(text, code=Code.NO_FAIRNESS)


def write_escalated(code: int, entry: NotChecked, writer: MessageWriter) -> None:
    place = f" ({entry.place})" if entry.place else ""
    writer.write_error(code, f"Warning {code} is an error: {entry.title}{place}: {entry.reason}")
