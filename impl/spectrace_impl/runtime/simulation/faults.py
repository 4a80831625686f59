"""The faults of a simulated run: `--faults crash,partition,loss=0.1`.

The number after a fault is a probability (`loss`, `duplicate`, `torn`), the mean number of seconds
between two faults (`crash`, `leader`, `partition`, `disconnect`), the mean delay of a message in
seconds (`delay`), or the largest relative error of a clock (`drift`).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.loading import given_faults
from spectrace.core.interface.runtime import dataclass
from spectrace_impl.records.faults import Budgets
from spectrace_impl.runtime.protocol import MIN_INTERVAL

DEFAULTS = {
    "crash": 3.0,
    "leader": 3.0,
    "partition": 5.0,
    "disconnect": 1.0,
    "loss": 0.05,
    "duplicate": 0.05,
    "torn": 0.5,
    "delay": 0.02,
    "drift": 0.05,
}
NOT_INJECTED = ("stop", "byzantine")  # only the exploration has them
INTERVALS = ("crash", "leader", "partition", "disconnect")
PROBABILITIES = ("loss", "duplicate", "torn")


@dataclass(frozen=True)
class FaultRates:
    """How often each fault occurs; zero means never."""

    # Mean seconds between crashes of any node, crashes of a leader, and partitions.
    crash: float = 0.0
    leader: float = 0.0
    partition: float = 0.0
    # Probabilities for each message.
    loss: float = 0.0
    duplicate: float = 0.0
    # The probability that a transaction survives a crash before its sync.
    torn: float = 0.5
    # The mean delay of a message in seconds.
    delay: float = 0.005
    # The largest relative error of a clock.
    drift: float = 0.0
    outage: float = 0.5  # mean seconds until a crashed node restarts or a partition heals
    disconnect: float = 0.0  # mean seconds between two breaks of connections

    def select_budgets(self, declared: Budgets, network: str) -> Budgets:
        """The faults of messages that a bag or fifo network may have: those that are asked for."""
        rates = {"loss": self.loss, "duplication": self.duplicate} if network != "set" else {}
        return {fault: count for fault, count in declared.items() if rates.get(fault.kind)}


def parse_faults(text: str) -> FaultRates:
    """Reads the value of `--faults`. Raises UsageError."""
    return make_fault_rates(text)


def select_declared(given: Mapping[str, float | None] | Iterable[str]) -> list[str]:
    """The faults that are added to the instance, as `check` does, since a rate cannot say them."""
    faults = () if isinstance(given, Mapping) else given_faults.parse(given)
    return [x.text for x in faults if x.target or x.budget is not None or x.kind in NOT_INJECTED]


def make_fault_rates(given: Mapping[str, float | None] | Iterable[str]) -> FaultRates:
    """The named faults, with the given numbers or the default ones. Raises UsageError."""
    fault_rates = FaultRates()
    if not isinstance(given, Mapping):
        faults = given_faults.parse(given)
        given = {x.kind: x.rate for x in faults if x.kind not in NOT_INJECTED and x.budget != 0}
    for name, number in given.items():
        item = name if number is None else f"{name}={number}"
        name = "duplicate" if name == "duplication" else name  # as a spec calls it
        if name not in DEFAULTS:
            raise UsageError(
                f"--faults {item}: no such fault",
                suggest_name(name, DEFAULTS) or f"there are {', '.join(DEFAULTS)}",
            )
        rate = DEFAULTS[name] if number is None else number
        limit = 1.0 if name in (*PROBABILITIES, "drift") else 1e9
        too_often = name in ("crash", "leader", "disconnect") and 0 < rate < MIN_INTERVAL
        if not 0 <= rate <= limit or (name == "loss" and rate == 1.0) or too_often:
            raise UsageError(
                f"--faults {item}: out of range", f"for example {name}={DEFAULTS[name]}"
            )
        fault_rates = replace(fault_rates, **{name: rate})
    return fault_rates
