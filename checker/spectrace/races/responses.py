"""Handles the work that a web application does after its response, in a race test.

Suppose that an endpoint commits in a background task. A real client goes on at the last byte of the
response, and its next request may miss the update. But a test client returns only when the
application has ended, which would hide that bug. So such a call counts as having ended with its
response: calls that begin after that must see its effect. That is exact unless the driver (the
user's test class) does more in the same call.

clients/web_requests.py calls `note_response` and `note_served`. Times are positions in the list of
the schedule's events. The next request of the same caller still waits for the late work, which the
result lists as not checked.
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
    """Notes that the last byte is sent, and returns the position of an event for that.

    The event stays hidden unless work follows. If this action has had such work before, `is_late`
    lets the schedule delay it.
    """
    call.responded_at = len(call.events)
    call.events.append(Event(HIDDEN, Kind.RESPONSE, "the response is complete"))
    if task := local.task:
        call.is_late = (Unchecked.ORDER, _name_entry(call)) in task.scheduler.findings.not_checked
    return call.responded_at


def note_served(call: CallContext, response: int) -> None:
    """Notes that the application has ended. response: what `note_response` has returned."""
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
    """Has work followed the call's last response, and has the driver itself done nothing since?"""
    if call.served_at <= call.responded_at:
        return False
    return all(event.kind is Kind.LINE for event in _list_work(call, call.served_at))


def _name_entry(call: CallContext) -> str:
    return f"after_response:{call.action}"


def _list_work(call: CallContext, start: int) -> list[Event]:
    return [x for x in call.events[start:] if x.thread == call.thread and _is_work(x)]


def _is_work(event: Event) -> bool:
    """Is an event work of the application? A session's closing rollback and locks are not."""
    if event.place:
        return event.kind is not Kind.AWAIT and classify_file(event.place.file) != "framework"
    return event.kind is not Kind.RESPONSE and not ROLLS_BACK.match(event.text)
