"""What specs/primary_backup leaves open: when clients write, and that nobody fails by an action of
the spec.
"""

from spectrace_impl.runtime.protocol import EAGER, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Acknowledge": EAGER, "Take": Timer(0.02, 0.1)},
    sizes={"mortal": 0, "suspects": 0},
    reliable=True,
    instead="servers that have failed do not come back there; `spectrace run pacifica` is for that",
    compared_as="pacifica",
)
