"""Traces as files (ITF and JSON), and as pictures.

Build a `Diagram`, and `render_diagram` writes it as HTML, SVG, Mermaid or PlantUML.
"""

from typing import TYPE_CHECKING

from spectrace.core.base.lazy import import_on_use

if TYPE_CHECKING:
    from spectrace.core.report.diagrams.diagram import (
        Diagram,
        DrawnStep,
        as_dict,
        as_list,
        diagram_from_trace,
        mark_failure,
    )
    from spectrace.core.report.diagrams.formats import render_diagram
    from spectrace.core.report.diagrams.histories import OperationBar, Timeline
    from spectrace.core.report.diagrams.text import escape_markup
    from spectrace.core.report.export.names import identifier
    from spectrace.core.report.trace.actors import Actors
    from spectrace.core.report.trace.events import TakenMessage, TraceEvent
    from spectrace.core.report.trace.plain import ENVELOPE_FIELDS, JsonEncoder, field_key
    from spectrace.core.report.trace.reading import begins_log, is_trace, read_itf
    from spectrace.core.report.trace.states import behaviour_from_itf
    from spectrace.core.report.trace.values import ItfCodec
    from spectrace.core.report.trace.writing import itf_document
else:
    __getattr__ = import_on_use(__name__, __file__)
