"""Runtime settings for specs/lock_server.

The spec leaves open when a client wants the lock, when it writes, and how long a lease lasts.
"""

from spectrace_impl.runtime.protocol import UNBOUNDED, Operation, Protocol, Timer

PROTOCOL = Protocol(
    timers={"Ask": Timer(0.05, 0.15), "Store": Timer(0.02, 0.05), "Grant": Timer(0.2, 0.25)},
    sizes={"tokens": UNBOUNDED, "on_request": True},
    operations={
        "acquire": Operation("Client", ("Ask",), lambda state: state["lease"] is not None or None)
    },
    reliable=True,
    clients="Client",
    leads=lambda state, me: "last" in state,
)
