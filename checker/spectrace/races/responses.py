"""Handles the work that an application does after its response, such as a background task.

A real client goes on at the last byte of the response, but a test client returns only when the
application has ended. So such a call counts as having ended with its response: calls that begin
after that must see its effect. That is exact unless the driver does more in the same call.
"""

from __future__ import annotations

from spectrace.core.interface.reports import Unchecked
from spectrace.drivers.result import shorten_path
from spectrace.races.events import HIDDEN, CallContext, classify_file
from spectrace.races.schedules import Event, Kind
from spectrace.races.tasks import local
from spectrace.races.transactions import ROLLS_BACK

REMEDY = 'do it before the response; in FastAPI, use `Depends(..., scope="function")`'


def note_response(call: CallContext) -> int:
    """The last byte is sent. Returns the position of its event, which is shown if work follows."""
    call.responded_at = len(call.events)
    call.events.append(Event(HIDDEN, Kind.RESPONSE, "the response is complete"))
    if task := local.task:
        call.is_late = (Unchecked.ORDER, _name_entry(call)) in task.scheduler.findings.not_checked
    return call.responded_at


def note_served(call: CallContext, response: int) -> None:
    """The application has ended. response: what `note_response` has returned."""
    call.is_late = False
    work = _list_work(call, response)
    if not (work and local.task):
        return
    call.served_at = len(call.events)
    call.events[response] = call.events[response]._replace(thread=call.thread)
    place = next((f"{shorten_path(x.file)}:{x.line}" for x in work[-1].origin[-1:]), None)
    reason = (
        f"`{work[-1].text or 'code'}` runs after the response, and the next request of the same "
        "caller waits for that"
    )
    local.task.scheduler.findings.omit(Unchecked.ORDER, _name_entry(call), reason, REMEDY, place)


def ends_with_response(call: CallContext) -> bool:
    """Has work followed its last response, and has the driver itself done nothing since?"""
    if call.served_at <= call.responded_at:
        return False
    return all(event.kind is Kind.LINE for event in _list_work(call, call.served_at))


def _name_entry(call: CallContext) -> str:
    return f"after_response:{call.action}"


def _list_work(call: CallContext, start: int) -> list[Event]:
    return [x for x in call.events[start:] if x.thread == call.thread and _is_work(x)]


def _is_work(event: Event) -> bool:
    """To close a session is none: it rolls back, and takes the locks of a framework."""
    if event.place:
        return event.kind is not Kind.AWAIT and classify_file(event.place.file) != "framework"
    return event.kind is not Kind.RESPONSE and not ROLLS_BACK.match(event.text)
