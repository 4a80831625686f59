"""Reads counterexamples by the names that are printed."""

import spectrace

result = spectrace.check("commit.spec", "hasty", {"RM": 2}, every=True, time_limit=600)
print(
    result.verdict,
    result.exit,
    result.property,
    result.exhaustive,
    len(result.others),
    result.data()["verdict"],
)
trace = result.trace
print(
    len(trace), len(trace.states), trace.initial["tm"], sorted(trace[-1].state["rm_state"].values())
)
print(
    sorted(step.action for step in trace),
    trace[-1].actor in ("RM1", "RM2"),
    trace[-1].received.name,
)
print(
    result.html().lower().startswith("<!doctype html>"),
    result.draw("mermaid").split()[0],
    result.lines()[1].split()[0],
)

lasso = spectrace.check("relay.spec", "lazy")
print(lasso.exit, lasso.property, lasso.trace.loop is not None)

witness = spectrace.check("commit.spec", witnesses=["Committed"]).witness_traces["Committed"]
print(
    witness[-1].state["ready"] == {"RM1", "RM2", "RM3"}, witness[0].sent[0].rm == witness[0].actor
)
