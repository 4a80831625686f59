"""The commands that `spectrace sweep` can run, each with the `module:name` of its `Kind` (checker/sweeps/kind.py).

The table is here because the checker must not depend on the cluster code.
"""

MEASURED = {
    "check": "spectrace.checker.commands.measured:CHECK",
    "prove": "spectrace.checker.commands.measured:PROVE",
    "simulate": "spectrace.checker.commands.measured:SIMULATE",
    "run": "spectrace.impl.commands.measured:RUN",
    "compare": "spectrace.impl.commands.measured:COMPARE",
}
