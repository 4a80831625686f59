"""Parses and applies `--timers Timeout=150ms..300ms,Heartbeat=50ms`.

A cluster node tries an action after a random delay within such bounds. The flag overrides those in
the spec's settings file.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from spectrace.core.interface.errors import UsageError, arguments, suggest_name
from spectrace_impl.runtime.plan import ClusterPlan
from spectrace_impl.runtime.protocol import EAGER, MIN_INTERVAL, NEVER, Delay, parse_delay

Bounds = tuple[float, float]  # the least and the greatest delay, in seconds
EXAMPLE = "for example Timeout=150ms..300ms, Arrive=~10ms, Timeout=eager or Timeout=never"


def parse_timers(text: str) -> dict[str, str]:
    """Parses the value of `--timers`. Raises UsageError."""
    timers: dict[str, str] = {}
    for item in filter(None, (part.strip() for part in text.split(","))):
        name, equals, times = (part.strip() for part in item.partition("="))
        if not equals or not name or not times:
            raise UsageError(
                f"--timers {item}: it takes ACTION=TIME or ACTION=LEAST..MOST", EXAMPLE
            )
        if name in timers:
            raise UsageError(f"--timers {item}: `{name}` is given twice")
        if times != "eager":
            _parse_delay(name, times)
        timers[name] = times
    return timers


def _parse_delay(name: str, text: str) -> Delay:
    try:
        return parse_delay(text)
    except UsageError as why:
        raise UsageError(f"--timers {name}={text}: {why.text}", EXAMPLE) from None


def with_timers(plan: ClusterPlan, given: Mapping[str, Bounds | float | str]) -> ClusterPlan:
    """The plan with these delays for its timers. Raises UsageError."""
    timers = dict(plan.protocol.timers)
    actions = dict.fromkeys(name for p in plan.nodes.processes.values() for name in p.spontaneous)
    timed = [name for name in actions if not plan.protocol.needs_client(name)]
    for name, times in given.items():
        if name not in timed:
            hint = suggest_name(name, timed) or f"there are {', '.join(timed)}"
            raise UsageError(
                f"--timers {name}: no timer of {plan.nodes.instance.model.name} has this name", hint
            )
        if times == "eager":
            timers[name] = EAGER
            continue
        timers[name] = plan.protocol.timer(name).with_delay(_validate_delay(name, times))
    return replace(plan, protocol=replace(plan.protocol, timers=timers))


def _validate_delay(name: str, times: Bounds | float | str) -> Delay:
    given = (times, times) if isinstance(times, int | float) else times
    delay = _parse_delay(name, given) if isinstance(given, str) else Delay(given[0], given[1])
    low, high, _ = delay
    if not (high and 0 <= low <= high <= max(NEVER, arguments.MAX_SECONDS)):
        raise UsageError(
            f"--timers {name}: {low:g} to {high:g} seconds",
            "delays must be positive, with the lower bound first",
        )
    if high < MIN_INTERVAL:
        raise UsageError(
            f"--timers {name}: {high:g} seconds", "a timer takes at least a microsecond"
        )
    return delay
