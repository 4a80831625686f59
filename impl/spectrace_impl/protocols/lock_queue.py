"""Runtime settings for specs/lock_queue.

The spec leaves open when a client wants the lock, and how long it holds it.
"""

from spectrace_impl.runtime.protocol import Operation, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Ask": Timer(0.05, 0.15), "Release": Timer(0.02, 0.05)},
    operations={
        "acquire": Operation("Client", ("Ask",), lambda state: state["phase"] == "holding" or None),
        "release": Operation(
            "Client", ("Release",), lambda state: state["phase"] == "outside" or None
        ),
    },
    clients="Client",
    leads=lambda state, me: "queue" in state,
)
