"""Counts what a run of `drive` has compared, so that a pass says how much it is worth.

`drive` takes the steps of a spec in real code, and compares the two. It would also find no failure
if the code showed nothing. So player.py and tracking.py count here what was compared, and
judging.py and accounting.py derive warnings from it. An *output* is a step that the code takes by
itself.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from spectrace.drivers.models.machine import Signature


@dataclass
class Evidence:
    """What the code has shown in agreement with the spec. `Observer` has the variables."""

    steps: int = 0
    """The steps that were followed by a comparison, even an empty one."""
    observed_steps: int = 0
    """The steps after which the driver's `observe` has returned a value."""
    results: int = 0
    """The values that calls have returned, and the replies to requests."""
    ignored_results: dict[str, tuple[str, str]] = field(default_factory=dict)
    """For a method that gets its `result`: a different value that it returned, and the spec's."""
    compares_messages: bool = False
    messages: int = 0
    refused: int = 0
    """The inputs that the code got although the spec disables them."""
    late_timers: set[Signature] = field(default_factory=set)
    """The timers that have fired late."""
    left_waiting: set[str] = field(default_factory=set)
    """The requests that the code has not taken although the spec did not hold them back."""
    given_up: set[tuple[str, bool]] = field(default_factory=set)
    """The requests that the code has answered with "unknown" although they ran or had a reply in
    the spec, each with whether it had one."""
    outputs: int = 0
    initial_outputs: int = 0
    """The outputs before the first step of the test."""
    was_output_enabled: bool = False
    was_uncertain: bool = False
    """Was a step left out, since it was unknown what the code had chosen?"""
    late_mismatch: str = ""
    """The first output that the spec did not allow while timers fired after the last step."""
