"""Runtime settings for specs/raft_prevote.

The spec leaves open the election timeout.
"""

from spectrace_impl.runtime.protocol import EAGER, UNBOUNDED, Protocol, Timer

PROTOCOL = Protocol(
    timers={
        "Timeout": Timer(0.15, 0.3, resets=("on AppendEntries", "on RequestVote", "Timeout")),
        "Stand": EAGER,
    },
    sizes={"max_term": UNBOUNDED, "max_log": UNBOUNDED},
    instead="its log has no commands; `spectrace run raft -i pre_vote` is the whole protocol",
)
