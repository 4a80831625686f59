"""Tells the nodes of specs/multi_paxos when to start a ballot, and when to repeat messages.

The spec lets a proposer begin a ballot at any time. That is safe, but nodes that do so whenever a
timer fires keep outbidding each other. So each node sends its peers a *pulse*, a summary of its
variables, and a timer's action is skipped if the pulses show that it is not needed:

    Begin    is skipped while another proposer has a higher ballot, this one leads and progresses,
             or it hears too few acceptors
    Again    is skipped unless the first open slot is still the same
    Resign   is skipped unless another proposer has a higher ballot
    Report   is skipped if all proposers know how far this replica is
    Miss     is skipped if this replica has caught up

`now` and `before` are this snapshot of the variables and pulses, and the timer's previous one. A
mistake here cannot break safety, since a detector only selects among the steps of the spec.
"""

from typing import Any

from spectrace_impl.runtime.detector import Detector
from spectrace_impl.runtime.protocol import Snapshot

MAX_RESENT = 64  # open proposals that a leader repeats at once


def pulse(state: dict[str, Any]) -> Any:
    """For a replica, the length of its log; for an acceptor, the ballot that it has promised.

    For a proposer, its ballot (-1 if it is idle) and how many slots it knows to be executed.
    """
    if "log" in state:
        return len(state["log"])
    if "promised" in state:
        return -1 if state["promised"] is None else state["promised"]
    return [-1 if state["phase"] == "idle" else state["ballot"], state.get("known", 0)]


def pulses_of(process: str, pulses: dict[Any, Any]) -> list[Any]:
    """The pulses of one process. The identities of proposers are plain numbers."""
    return [x for node, x in pulses.items() if getattr(node, "sort", "Proposer") == process]


def open_slots(state: dict[str, Any]) -> Any:
    """The slots whose proposals are not known to be chosen, in order."""
    # `other` gives the keys in this range whose value is not None.
    return state["entries"].other(None, 0, state["next"] - 1)


def open_proposals(now: Snapshot, me: Any, proposers: tuple[Any, ...]) -> list[dict[str, Any]]:
    """Parameters of `Again` for the first open slots that a chosen one has overtaken.

    The others may only wait at busy acceptors, so just the first and the last are probed.
    """
    slots = open_slots(now.state)
    overtaken = [s for n, s in enumerate(slots) if len(slots) - n < now.state["next"] - s]
    return [{"s": s} for s in sorted({*slots[:1], *overtaken[:MAX_RESENT], *slots[-1:]})]


def is_answered(slots: Any, now: Snapshot, before: Snapshot) -> bool:
    """Has an acceptor answered since `before`, for one of these slots that were open then?"""
    return any(
        now.state[name][s] != before.state[name][s]
        for s in slots
        for name in ("entries", "accepted")
    )


def longest_log(pulses: dict[Any, Any]) -> int | None:
    """The length of the longest log among the replicas' pulses; None if there are none."""
    return max(pulses_of("Replica", pulses), default=None)


def is_stuck(now: Snapshot, before: Snapshot | None) -> bool:
    """Does a leader need a new ballot?

    Either the replicas wait for a decision that was lost, or no proposal is answered. Unless an
    acceptor has promised a higher ballot, that is due to a loss, which `Again` repairs if the spec
    `repeats`, or to a queue, which a new ballot would fill with all open proposals once more.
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
    is_outbid = any(x > now.state["ballot"] for x in pulses_of("Acceptor", now.pulses))
    if now.sizes.get("repeats") and not is_outbid:
        return False
    slots = open_slots(before.state)
    return bool(slots) and not is_answered(slots, now, before)


def is_progressing(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Is no slot open, or has the ballot or the first open slot changed?

    Then no proposal needs to be repeated.
    """
    slots = open_slots(now.state)
    if not slots or not before or before.state["ballot"] != now.state["ballot"]:
        return True
    return bool(open_slots(before.state)[:1] != slots[:1])


def is_reported(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Does every proposer know how far this replica is? One that restarts has forgotten it."""
    return all(known >= len(now.state["log"]) for _, known in pulses_of("Proposer", now.pulses))


def up_to_date(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Has this replica executed what any other had executed one interval ago?

    One that is far behind also waits while a reply is arriving, or the replies would pile up.
    """
    longest = longest_log(before.pulses) if before else None
    if longest is None or before is None:
        return True
    length = len(now.state["log"])
    told = now.sizes.get("told", 1)  # decisions in a reply to `Ask`
    is_receiving = 0 < length - len(before.state["log"]) < told < longest - length
    return length >= longest or is_receiving


def is_superseded(now: Snapshot) -> bool:
    """Does another proposer prepare or lead a higher ballot?"""
    ballot = -1 if now.state["ballot"] is None else now.state["ballot"]
    return any(other > ballot for other, _ in pulses_of("Proposer", now.pulses))


def outbid(now: Snapshot, me: Any, proposers: tuple[Any, ...]) -> list[dict[str, Any]]:
    """Returns enough attempts of `Begin` to pass the ballots that the acceptors have promised.

    The first ballot of a proposer is its own number, and each `Begin` adds the number of proposers.
    """
    promised: int = max(pulses_of("Acceptor", now.pulses), default=-1)
    ballot: int = me - len(proposers) if now.state["ballot"] is None else now.state["ballot"]
    return [{}] * max(1, (promised - ballot) // len(proposers) + 1)


def skips_ballot(now: Snapshot, me: Any, before: Snapshot | None) -> bool:
    """Is there a leader with a higher ballot, or does this proposer lead and make progress?

    One that has the promises of all acceptors that it hears, and still no quorum, would only
    disturb the others.
    """
    heard = {node for node in now.pulses if getattr(node, "sort", None) == "Acceptor"}
    if now.state["phase"] == "preparing" and heard <= now.state["promises"]:
        return True
    return is_superseded(now) or (now.state["phase"] == "leading" and not is_stuck(now, before))


DETECTOR = Detector(
    pulse=pulse,
    unless={
        "Begin": skips_ballot,
        "Again": is_progressing,
        "Resign": lambda now, me, before: not is_superseded(now),
        "Report": is_reported,
        "Miss": up_to_date,
    },
    choose={"Begin": outbid, "Again": open_proposals},
)
