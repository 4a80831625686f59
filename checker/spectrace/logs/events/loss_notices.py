"""Reads the notices with which syslog and the journal replace lines that they have left out.

A notice counts unless the log proves that its source has given no events. The name of a unit proves
nothing about the tag of its lines: `shop.service` may write `gunicorn[412]:`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator

from spectrace.logs.events.expressions import Fields

DROPPED = "dropped"
PROBLEM = "lines that stand for others, which syslog or the journal has left out"
KERNEL = "kernel"
ANY_PROCESS = "process"
NOTICE = re.compile(
    r"Suppressed \d+ messages from (?:\S*/)?(?P<unit>[\w@.:-]*)"
    r"|Missed \d+ (?P<kernel>kernel) messages"
    r"|messages from (?P<pid>pid \d+) due to rate-limiting|messages lost due to rate-limiting"
    r"|syslog missed \d+ messages|begins? to drop messages(?: from (?P<begun>pid \d+))?"
    r"|(?:sendsyslog|syslogd(?:\[\d+\])?): dropped \d+ messages?"  # OpenBSD
)
REPEATS_LAST = re.compile(r"last message repeated|Last message '.*' repeated")  # also syslog-ng
PROCESS_TAG = re.compile(r"\S\[\d+\]: ")  # the kernel's lines have no process id


class LossNotices:
    """The notices in some logs, and the sources of the lines that the rules have used."""

    def __init__(self) -> None:
        self._notices: list[tuple[str, str]] = []  # the source, or "" if unknown, and the place
        self._used: set[str | None] = set()  # units, ANY_PROCESS, or None for any source at all

    def add(self, place: str, source: str = "") -> None:
        self._notices.append((source, place))

    def read(self, text: str, groups: Fields, place: str, follows_event: bool) -> None:
        if notice := NOTICE.search(text):
            self.add(place, notice[notice.lastgroup] if notice.lastgroup else "")
        elif "N_DROPPED" in groups or (follows_event and REPEATS_LAST.search(text)):
            self.add(place)

    def note_used(self, text: str, groups: Fields) -> None:
        if None in self._used:
            return
        if unit := groups.get("_SYSTEMD_UNIT"):
            self._used.add(str(unit))
        else:
            tag = PROCESS_TAG.search(text)
            is_process = tag and f"{KERNEL}:" not in text[: tag.start()]
            self._used.add(ANY_PROCESS if is_process else None)

    def list_losses(self) -> Iterator[tuple[str, str]]:
        """Yields the subject and the place of each notice that may stand for events."""
        for source, place in self._notices:
            is_told_apart = source == KERNEL or (
                source.endswith((".service", ".scope")) and ANY_PROCESS not in self._used
            )
            if not (is_told_apart and self._used.isdisjoint((None, source))):
                yield f"{DROPPED} {source}".strip(), place
