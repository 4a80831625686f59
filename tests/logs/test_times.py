"""Times as logs write them."""

from __future__ import annotations

from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from spectrace.core.base.errors import UsageError
from spectrace.logs.files.times import AnyTimeReader, TimeReader

AT = 1795613711.729


@pytest.mark.parametrize(
    ("format", "zone", "text", "seconds"),
    [
        ("", "", "1795613711", 1795613711),
        ("", "", "1795613711.729", AT),
        ("", "", 1795613711.729, AT),
        ("", "", "1795613711729", AT),
        ("", "", 1795613711729000, AT),
        ("", "", "1795613711729000123", AT),
        ("ns", "", "12345678901", 12.345679),
        ("ms", "", "90", 0.09),
        ("us", "", 90, 0.00009),
        ("", "UTC", "2026-11-25 13:35:11,729", AT),
        ("", "", "2026-11-25T13:35:11.729Z", AT),
        ("", "", "2026-11-25T14:35:11.729123456+01:00", AT + 0.000123),
        ("iso", "", "2026-11-25T13:35:11.729+0000", AT),
        ("iso", "+01:00", "2026-11-25 14:35:11.729", AT),
        ("", "", "2026-11-25 13:35:11.729 UTC", AT),
        ("", "", "2026-11-25 14:35:11.729 +0100", AT),
        ("", "", "2026-11-25 13:35:11.729123456 +0000 UTC m=+0.003", AT + 0.000123),
        ("", "UTC", "2026-11-25 13:35:11.729 Mars", None),
        ("%d/%b/%Y:%H:%M:%S %z", "", "25/Nov/2026:13:35:11 +0000", 1795613711),
        ("%Y/%m/%d %H:%M:%S.%f", "Europe/Zurich", "2026/11/25 14:35:11.729000999", AT),
        ("", "Europe/Zurich", "2026-11-25 14:35:11.729 CET", AT),
        ("", "Europe/Zurich", "2026-11-25 14:35:11.729 CEST", None),
        ("", "Asia/Tokyo", "2026-11-25 14:35:11.729 CET", None),
        ("%Y-%m-%d %H:%M:%S.%f %Z", "Europe/Zurich", "2026-11-25 13:35:11.729 UTC", AT),
        ("%Y-%m-%d %H:%M:%S.%f %Z", "Europe/Istanbul", "2026-11-25 16:35:11.729 +03", AT),
        ("%a %b %d %H:%M:%S %Z %Y", "America/Denver", "Wed Nov 25 06:35:11 MST 2026", 1795613711),
        ("", "", "yesterday", None),
        ("ms", "", "2026-11-25", None),
        ("iso", "", "1795613711 s", None),
        ("%H:%M", "", "13:35:11", None),
        ("", "", True, None),
        ("", "", None, None),
        ("", "", float("nan"), None),
        ("", "", "9" * 5000, None),
    ],
)
def test_times(format: str, zone: str, text: Any, seconds: float | None) -> None:
    parsed = TimeReader(format, zone).read(text)
    assert parsed == (None if seconds is None else pytest.approx(seconds, abs=2e-6))


@pytest.mark.parametrize("zone", ["America/New_York", "Europe/London", "Australia/Sydney"])
@pytest.mark.parametrize("format", ["", "%Y-%m-%d %H:%M:%S %Z"])
def test_abbreviations_tell_the_repeated_hours_apart(zone: str, format: str) -> None:
    reader = TimeReader(format, zone)
    for seconds in range(int(AT) - 240 * 86_400, int(AT), 3_500):
        text = datetime.fromtimestamp(seconds, ZoneInfo(zone)).strftime("%Y-%m-%d %H:%M:%S %Z")
        assert reader.read(text) == seconds, text


def test_without_a_zone_it_is_that_of_the_machine() -> None:
    assert (
        TimeReader().read("2026-11-25 13:35:11") == datetime(2026, 11, 25, 13, 35, 11).timestamp()
    )


def test_the_first_number_decides_the_unit() -> None:
    times = TimeReader()
    assert [times.read(x) for x in ("99999999999000", "100000000001000")] == [
        99999999999.0,
        100000000001.0,
    ]


def test_times_without_a_year_or_day_wrap_around() -> None:
    times = TimeReader("%b %d %H:%M:%S", "UTC")
    last = times.read("Feb 29 12:00:00")  # without a year, a leap year is assumed
    assert last is not None
    end = times.after("Dec 31 23:59:59", last)
    assert end is not None and times.after("Jan  1 00:00:01", end) == end + 2
    clock = TimeReader("%H:%M:%S", "UTC")
    late = clock.read("23:59:59")
    assert late is not None and clock.after("00:00:01", late) == late + 2 == clock.after(
        "00:00:01", late - 1
    )


@pytest.mark.parametrize("zone", ["Mars", "+25:00", "-2399"])
def test_an_unknown_zone(zone: str) -> None:
    with pytest.raises(UsageError, match="` is not a time zone"):
        TimeReader(zone=zone)


@pytest.mark.parametrize(
    "text",
    [
        "2026-11-25 13:35:11", "2026/11/25 13:35:11", "2026/11/25 13:35:11.000", "25/Nov/2026:14:35:11 +0100",
        "25 Nov 2026 13:35:11.000", "2026/11/25 13:35:11,000", "Wed Nov 25 13:35:11 2026", "1795613711",
    ],
)  # fmt: skip
def test_usual_formats(text: str) -> None:
    assert AnyTimeReader([""], "UTC").after(text, 0.0) == 1795613711
    assert AnyTimeReader(["%H"], "UTC").after(text, 0.0) is None


def test_the_usual_format_without_a_year() -> None:
    times = AnyTimeReader([""], "UTC")
    first = times.after("Dec 31 23:59:59", 0.0)
    assert first is not None and times.after("Jan  1 00:00:00", first) == first + 1


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("1231 23:59:59.5", "0101 00:00:00.5"),
        ("23:59:59,5", "00:00:00,5"),
        ("Dec 31 23:59:59", "Jan  1 00:00:00"),
    ],
)
def test_usual_formats_without_a_year_or_day(before: str, after: str) -> None:
    times = AnyTimeReader([""], "UTC")
    first = times.after(before, 0.0)
    assert first is not None and times.after(after, first) == first + 1
