"""Runtime settings for specs/lease_lock.

The spec leaves open when a client wants the lock, when it writes, and how long a lease lasts.
"""

from spectrace_impl.runtime.protocol import UNBOUNDED, Operation, Protocol, Timer

PROTOCOL = Protocol(
    timers={
        "Ask": Timer(0.05, 0.15),
        "Store": Timer(0.02, 0.05),
        "Expire": Timer(0.2, 0.25, resets=("on Acquire",)),
    },
    sizes={"leases": UNBOUNDED},
    operations={
        "acquire": Operation("Client", ("Ask",), lambda state: state["lease"] is not None or None),
        "release": Operation("Client", ("Store",), lambda state: state["lease"] is None or None),
    },
    clients="Client",
    leads=lambda state, me: "free" in state,
)
