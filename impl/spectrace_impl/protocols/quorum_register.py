"""Runtime settings for specs/quorum_register.

The spec leaves open when clients read and write. Reads and writes are not bounded.
"""

from typing import Any

from spectrace_impl.runtime.protocol import EAGER, UNBOUNDED, Operation, Protocol, Timer


def read_result(state: dict[str, Any]) -> Any:
    """What a reader has read; None unless its read is done."""
    return state["seen"] if state["phase"] == "done" else None


def write_result(state: dict[str, Any]) -> Any:
    """The timestamp of the writer's last write; None while it is writing."""
    return None if state["writing"] else state["time"]


PROTOCOL = Protocol(
    timers={
        "Write": Timer(0.02, 0.1),
        "Read": Timer(0.02, 0.1),
        **dict.fromkeys(("EndWrite", "Tell", "EndRead"), EAGER),
    },
    sizes={"reads": UNBOUNDED, "writes": UNBOUNDED},
    operations={
        "read": Operation("Reader", ("Read",), read_result),
        "write": Operation("Writer", ("Write",), write_result),
    },
    reliable=True,
    clients="Reader",
)
