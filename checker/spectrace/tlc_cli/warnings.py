"""The warnings of `spectrace tlc` about the updates that a spec has lost."""

from __future__ import annotations

from spectrace.core.base.not_checked import mark_intended
from spectrace.core.report.tla.account import describe_lost_update
from spectrace.core.tla.semantics.model import Model
from spectrace.tlc_cli.messages import MessageWriter
from spectrace.tlc_cli.traces import format_location


def write_lost_updates(model: Model, writer: MessageWriter) -> None:
    """Writes those that the configuration does not declare, in the words that scripts look for."""
    for update in model.lost_updates.list_lost():
        (entry,) = mark_intended([describe_lost_update(update)], model.intended)
        text = "The EXCEPT was applied to non-existing fields of the value at"
        if update.variable:
            text = (
                f"The variable {update.variable} was changed while it is specified as UNCHANGED at"
            )
        if entry.codes and not entry.is_excused:
            writer.write_warning(f"{text}\n{format_location(update.location)}", code=entry.codes[0])
