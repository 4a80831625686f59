"""Runtime settings for specs/primary_backup.

The spec leaves open when clients write. Its own actions for failures are disabled.
"""

from spectrace_impl.runtime.protocol import EAGER, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Acknowledge": EAGER, "Take": Timer(0.02, 0.1)},
    sizes={"mortal": 0, "suspects": 0},
    reliable=True,
    instead="its failed servers never recover; `spectrace run pacifica` handles that",
    compared_as="pacifica",
)
