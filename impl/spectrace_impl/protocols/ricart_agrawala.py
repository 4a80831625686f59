"""Runtime settings for specs/ricart_agrawala.

The spec leaves open when a node asks for the critical section, and how long it stays there.
Sequence numbers are not bounded.
"""

from spectrace_impl.runtime.protocol import EAGER, UNBOUNDED, Operation, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Ask": Timer(0.05, 0.15), "Enter": EAGER, "Leave": Timer(0.02, 0.05)},
    sizes={"max_clock": UNBOUNDED},
    operations={
        "acquire": Operation("Node", ("Ask",), lambda state: state["phase"] == "critical" or None),
        "release": Operation("Node", ("Leave",), lambda state: state["phase"] == "idle" or None),
    },
    clients="nodes",
    leads=lambda state, me: True,
)
