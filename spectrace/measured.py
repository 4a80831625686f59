"""The commands that `spectrace sweep` can run, each with the `module:name` of its `Kind` (checker/sweeps/kind.py).

The table is here because the checker must not depend on the cluster code.
"""

MEASURED = {
    "check": "spectrace.checker.sweeps.kinds:CHECK",
    "prove": "spectrace.checker.sweeps.kinds:PROVE",
    "simulate": "spectrace.checker.sweeps.kinds:SIMULATE",
    "run": "spectrace.impl.commands.measured:RUN",
    "compare": "spectrace.impl.commands.measured:COMPARE",
}
