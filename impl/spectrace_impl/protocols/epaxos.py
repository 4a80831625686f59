"""Runtime settings for specs/epaxos.

The spec leaves open when a replica takes the instance over.
"""

from spectrace_impl.runtime.protocol import Protocol, Timer

PROTOCOL = Protocol(
    timers={"Recover": Timer(0.5, 1.5), "Propose": Timer(0.0, 0.1)},
    reliable=True,
    instead=(
        "it is one command of Egalitarian Paxos; `spectrace run epaxos_instances` serves clients"
    ),
    compared_as="epaxos_instances",
)
