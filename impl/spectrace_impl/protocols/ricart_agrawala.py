"""What specs/ricart_agrawala leaves open: when a node asks for the critical section, and how long
it stays there. Sequence numbers are not bounded.
"""

from spectrace_impl.runtime.protocol import EAGER, Operation, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Ask": Timer(0.05, 0.15), "Enter": EAGER, "Leave": Timer(0.02, 0.05)},
    sizes={"max_clock": 1 << 40},
    operations={
        "acquire": Operation("Node", ("Ask",), lambda state: state["phase"] == "critical" or None),
        "release": Operation("Node", ("Leave",), lambda state: state["phase"] == "idle" or None),
    },
    clients="nodes",
    leads=lambda state, me: True,
)
