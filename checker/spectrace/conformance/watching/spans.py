"""Reports OpenTelemetry spans as steps that took effect somewhere between their start and end.

A span is reported when it ends, but judged only after every span that may overlap it has ended.
The processor sees spans start, so it knows which these are, unless the code gives spans other
times than the present. Such a span waits a while for others.
"""

from __future__ import annotations

import time
import weakref
from collections import deque
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from typing import TYPE_CHECKING, Any

from spectrace.conformance.watching.adapters import Report, Translator
from spectrace.conformance.watching.reports import name_of
from spectrace.conformance.watching.timeline import Interval

if TYPE_CHECKING:
    SpanProcessor = object
else:
    try:
        from opentelemetry.sdk.trace import SpanProcessor
    except ImportError:
        SpanProcessor = object

PRESENT_NANOSECONDS = 20_000_000  # a time that is further in the past was given by the code

SpanId = tuple[int, int]


class OpenSpans:
    """The spans of steps that have started and not ended. One that is dropped never ends."""

    def __init__(self, find_key: Callable[[Any], str | None]) -> None:
        self._find_key = find_key
        self._spans: dict[SpanId, tuple[str | None, weakref.ref[Any]]] = {}
        self._starts: dict[str | None, dict[SpanId, int]] = {}  # by key; None: not known yet
        self._dropped = deque[SpanId]()  # the collector may run while these dicts are iterated

    def add(self, span: Any) -> None:
        self._remove_dropped()
        identity = _identify(span)
        key = self._find_key(span)
        self._spans[identity] = key, weakref.ref(span, lambda _: self._dropped.append(identity))
        self._starts.setdefault(key, {})[identity] = span.start_time

    def remove(self, identity: SpanId) -> None:
        if identity in self._spans:
            key, _ = self._spans.pop(identity)
            del self._starts[key][identity]
            if not self._starts[key]:
                del self._starts[key]

    def _remove_dropped(self) -> None:
        while self._dropped:
            self.remove(self._dropped.popleft())

    def has_started(self, key: str, moment: float) -> bool:
        """Has an open span that may be of this key started by then?"""
        self._remove_dropped()
        for identity, start in list(self._starts.get(None, {}).items()):
            span = self._spans[identity][1]()
            if span is None or start > moment:
                continue
            if self._find_key(span) is None:
                return True
            self.remove(identity)
            self.add(span)
        return any(start <= moment for start in self._starts.get(key, {}).values())


class StepSpanProcessor(SpanProcessor):
    """The processor for `TracerProvider.add_span_processor`.

    Args:
        translator: Reads spans.
        report: Reports a step to the watcher.
        lock: Returns the lock of the watcher.
        flush: Judges the spans that wait; for good if its argument is true.
        lateness: Seconds that a span with given times waits.
    """

    def __init__(
        self,
        translator: Translator,
        report: Report,
        lock: Callable[[], AbstractContextManager[Any]],
        flush: Callable[[bool], None],
        lateness: float,
    ) -> None:
        self._translator = translator
        self._report = report
        self._lock = lock
        self._flush = flush
        self._lateness = lateness
        self._given_times_until = 0.0  # spans with given times are expected until then
        self.open = OpenSpans(self._find_key)

    def _find_key(self, span: Any) -> str | None:
        if self._translator.reader.sort is None:
            return ""
        try:
            return name_of(span.attributes[self._translator.key])
        except Exception:  # it is not set yet; the end of the span reports a bad one
            return None

    def _note_time(self, moment: int) -> None:
        if not 0 <= time.time_ns() - moment <= PRESENT_NANOSECONDS:
            self._given_times_until = time.monotonic() + self._lateness

    def on_start(self, span: Any, parent_context: Any = None) -> None:
        with suppress(Exception):  # such a span is reported as unreadable when it ends
            if self._translator.find_step(span.name):
                self._note_time(span.start_time)
                with self._lock():
                    self.open.add(span)

    def on_end(self, span: Any) -> None:
        __tracebackhide__ = True
        step = self._translator.find_step(getattr(span, "name", None))
        if step is None:
            with suppress(Exception), self._lock():  # it may have been renamed
                self.open.remove(_identify(span))
            return
        with suppress(Exception):  # `read` reports it
            self._note_time(span.end_time)
        interval = Interval(time.time_ns(), time.time_ns(), None)

        def read() -> Any:
            # This runs under the lock, so no other thread finds the span neither open nor reported.
            self.open.remove(_identify(span))
            interval.start, interval.end = sorted((int(span.start_time), int(span.end_time)))
            interval.due = self._given_times_until
            interval.is_optional = not span.status.is_ok
            return self._translator.read_call(step, span.attributes or {})

        self._report(step, read, interval)

    def force_flush(self, timeout_millis: int = 30_000) -> bool:
        __tracebackhide__ = True
        self._flush(False)
        return True

    def shutdown(self) -> None:
        __tracebackhide__ = True
        self._flush(True)


def _identify(span: Any) -> SpanId:
    return span.context.trace_id, span.context.span_id
