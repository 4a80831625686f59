"""The commands that `spectrace sweep` can run, each with the `module:name` of its `Kind`
(checker/spectrace/tools/sweeps/kind.py).

The table is here because the checker must not depend on the cluster code.
"""

MEASURED = {
    "check": "spectrace.tools.sweeps.measured:CHECK",
    "prove": "spectrace.tools.sweeps.measured:PROVE",
    "simulate": "spectrace.tools.sweeps.measured:SIMULATE",
    "run": "spectrace_impl.sweep_kinds:RUN",
    "compare": "spectrace_impl.sweep_kinds:COMPARE",
}
