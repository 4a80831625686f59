"""Runtime settings for specs/paxos.

The spec leaves open when a proposer starts a ballot. It proposes as soon as it can.
"""

from spectrace_impl.runtime.protocol import EAGER, UNBOUNDED, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Begin": Timer(0.15, 0.45, resets=("Begin", "Propose")), "Propose": EAGER},
    sizes={"rounds": UNBOUNDED},
)
