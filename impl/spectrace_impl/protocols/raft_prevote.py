"""What specs/raft_prevote leaves open: the election timeout."""

from spectrace_impl.runtime.protocol import EAGER, Protocol, Timer

PROTOCOL = Protocol(
    timers={
        "Timeout": Timer(0.15, 0.3, resets=("on AppendEntries", "on RequestVote", "Timeout")),
        "Stand": EAGER,
    },
    sizes={"max_term": 1 << 40, "max_log": 1 << 40},
    instead="its log has no commands; `spectrace run raft -i pre_vote` is the whole protocol",
)
