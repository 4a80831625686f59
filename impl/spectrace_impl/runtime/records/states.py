"""Converts the record (NDJSON log) of a cluster run into an ITF trace, for `run --record`.

ITF is the JSON trace format of Apalache and Quint, and lists global states. These are computed by
replaying the record in the spec. Each state keeps its lines of the record in `#meta`, so that
spectrace_impl/records/itf.py can validate the file.
"""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from spectrace.core.interface.diagrams import itf_document
from spectrace.core.interface.spec import Instance
from spectrace.logs.files.lines import LogLine
from spectrace_impl.records.behaviour import RecordedBehaviour
from spectrace_impl.records.itf import LINES, encode_states, list_types
from spectrace_impl.records.lines import RecordInMemory


def convert_to_itf(instance: Instance, record: Iterable[bytes], description: str) -> bytes:
    """The content of an ITF file for the lines of a record."""
    lines = [LogLine(description, n, msgspec.json.decode(x)) for n, x in enumerate(record)]
    if not lines:  # no node has started
        return b""
    model = instance.unhidden or instance.model
    behaviour = RecordedBehaviour(model, RecordInMemory(description, lines))
    states = list(encode_states(behaviour))
    starts = [0, *(line.number for line in behaviour.lines), len(lines)]
    for state, start, end in zip(states, starts, starts[1:]):
        state["#meta"][LINES] = [line.data for line in lines[start:end]]
    instance = behaviour.result.instance
    return msgspec.json.encode(itf_document(instance, list_types(instance), states, description))
