"""Runtime settings for specs/multi_paxos.

The spec leaves open when a proposer starts a new ballot, when messages are repeated, and which
commands clients send. Ballots, slots and commands are not bounded.
"""

from random import Random
from typing import Any

from spectrace.conformance.spec.records.clients import Entries
from spectrace.spec.typed.values import Id
from spectrace_impl.runtime.protocol import COMMANDS, UNBOUNDED, Protocol, Service, Snapshot, Timer

MAX_RESENT = 64  # open proposals that a leader repeats at once


def pulse(state: dict[str, Any]) -> int | None:
    """For a replica, the length of its log; for a proposer, the ballot that it leads."""
    if "log" in state:
        return len(state["log"])
    return state["ballot"] if state.get("phase") == "leading" else None


def open_slots(state: dict[str, Any]) -> Any:
    """The slots whose proposals are not known to be chosen, in order."""
    return state["entries"].other(None, 0, state["next"] - 1)


def open_proposals(
    state: dict[str, Any], ids: tuple[Any, ...], rng: Random
) -> list[dict[str, Any]]:
    """Parameters of `Again` for the first open slots."""
    return [{"s": s} for s in open_slots(state)[:MAX_RESENT]]


def longest_log(pulses: dict[Any, Any]) -> int | None:
    """The length of the longest log among the replicas' pulses; None if there are none."""
    return max((n for node, n in pulses.items() if isinstance(node, Id)), default=None)


def is_stuck(now: Snapshot, before: Snapshot | None) -> bool:
    """Has a leader made no progress?

    Either no proposal was chosen, or the replicas wait for a decision that was lost.
    """
    if not before or before.state["ballot"] != now.state["ballot"]:
        return False
    awaited = longest_log(now.pulses)  # the slot that the replicas execute next
    replicas_wait = awaited is not None and awaited == longest_log(before.pulses)
    if (
        replicas_wait
        and awaited < before.state["next"]
        and before.state["entries"][awaited] is None
    ):
        return True
    slots = open_slots(before.state)
    return bool(slots) and set(slots) <= set(open_slots(now.state))


def is_progressing(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Is no slot open, or has the ballot or the first open slot changed?

    Then no proposal needs to be repeated.
    """
    slots = open_slots(now.state)
    if not slots or not before or before.state["ballot"] != now.state["ballot"]:
        return True
    return bool(open_slots(before.state)[:1] != slots[:1])


def log_unchanged(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Has this replica executed nothing for one interval?"""
    return before is not None and len(before.state["log"]) == len(now.state["log"])


def up_to_date(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Has this replica executed what any other had executed one interval ago?"""
    longest = longest_log(before.pulses) if before else None
    return longest is None or len(now.state["log"]) >= longest


def is_superseded(now: Snapshot) -> bool:
    """Is there a leader with a higher ballot?"""
    ballot = -1 if now.state["ballot"] is None else now.state["ballot"]
    return any(
        b is not None and b > ballot for node, b in now.pulses.items() if not isinstance(node, Id)
    )


def has_leader(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Is there a leader with a higher ballot, or does this proposer lead and make progress?"""
    return is_superseded(now) or (now.state["phase"] == "leading" and not is_stuck(now, before))


PROTOCOL = Protocol(
    timers={
        "Begin": Timer(0.5, 1.5, resets=("Begin", "on Promise"), unless=has_leader),
        "Again": Timer(0.05, 0.1, given=open_proposals, unless=is_progressing),
        "Resign": Timer(0.05, 0.1, unless=lambda now, me, before: not is_superseded(now)),
        "Report": Timer(0.05, 0.1, unless=log_unchanged),
        "Miss": Timer(0.05, 0.1, unless=up_to_date),
    },
    sizes={
        "ballots": UNBOUNDED,
        "slots": UNBOUNDED,
        "reported": UNBOUNDED,
        "told": 64,
        "repeats": True,
        "Command": COMMANDS,
    },
    pulse=pulse,
    together=("Proposer", "Replica"),
    service=Service(
        "Propose",
        "c",
        "Command",
        lambda state, me: state["phase"] == "leading",
        Entries("log", None, 0),
        replica="Replica",
    ),
    one_machine=("Proposer", "Acceptor", "Replica"),
    replaces_leader=("Begin",),
)
