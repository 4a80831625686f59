"""Runtime settings for specs/raft.

The spec leaves open the election timeout and the heartbeat (section 5.2 of the paper, with the
times of section 9.3), and which commands clients send. Terms, logs and commands are not bounded.
Lost messages are sent again.
"""

from spectrace_impl.records.clients import Entries
from spectrace_impl.runtime.protocol import COMMANDS, UNBOUNDED, Protocol, Service, Timer

PROTOCOL = Protocol(
    timers={
        "Timeout": Timer(
            0.15,
            0.3,
            resets=("on AppendEntries", "on RequestVote", "Timeout"),
            # Refusing a candidate that lags behind must not put off a server's own candidacy.
            resets_if=lambda name, state: name != "on RequestVote" or state["votedFor"] is not None,
        ),
        "Heartbeat": Timer(0.03, 0.05, each=True),
    },
    sizes={
        "max_term": UNBOUNDED,
        "max_log": UNBOUNDED,
        "batch": 64,
        "Value": COMMANDS,
        "resend": True,
        "full_heartbeats": True,
        "refusals": True,
        "catch_up": True,
    },
    service=Service(
        "ClientRequest",
        "v",
        "Value",
        lambda state, me: state["role"] == "leader",
        Entries("log", "commitIndex", 1),
    ),
    replaces_leader=("Timeout",),
    cumulative=("AppendEntries",),
)
