"""What specs/quorum_register leaves open: when clients read and write.

Reads and writes are not bounded.
"""

from typing import Any

from spectrace_impl.runtime.protocol import EAGER, Operation, Protocol, Timer


def read(state: dict[str, Any]) -> Any:
    """What a reader has read; None unless its read is done."""
    return state["seen"] if state["phase"] == "done" else None


def written(state: dict[str, Any]) -> Any:
    """The timestamp of the writer's last write; None while it is writing."""
    return None if state["writing"] else state["time"]


PROTOCOL = Protocol(
    timers={
        "Write": Timer(0.02, 0.1),
        "Read": Timer(0.02, 0.1),
        **dict.fromkeys(("EndWrite", "Tell", "EndRead"), EAGER),
    },
    sizes={"reads": 1 << 40, "writes": 1 << 40},
    operations={
        "read": Operation("Reader", ("Read",), read),
        "write": Operation("Writer", ("Write",), written),
    },
    reliable=True,
    clients="Reader",
)
