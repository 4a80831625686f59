"""Reads everything that a result has."""

import dataclasses

import checker

model = checker.load("commit.spec")
print(model.name, *model.instances)
instance = checker.bind(model, "hasty", {"RM": 2})
seen = []
result = checker.explore(
    instance, checker.Limits(max_states=100_000), threads=1, progress=seen.append
)
print(
    result.verdict == "violated",
    result.property,
    result.distinct_states,
    result.transitions,
    result.depth,
    result.cut,
)
print(
    result.symmetry,
    result.stopped_by,
    result.engine,
    sorted(result.seconds),
    result.fired,
    result.warnings,
)

trace = result.trace
assert isinstance(trace, checker.Trace)
print(len(trace), trace.fault, trace.initial["tm"])
for step in trace.steps:
    assert isinstance(step, checker.Step)
    print(
        step.kind in ("action", "handler"),
        step.process in ("TM", "RM"),
        type(step.choices).__name__,
        type(step.sent).__name__,
    )

state = trace.steps[-1].state
ranks = state["rm_state"]
print(sorted(ranks.values()), [ranks[who] == value for who, value in ranks.items()], len(ranks))
print(
    [who.sort for who in ranks],
    [who.index for who in ranks],
    sorted(ranks.get(who) for who in ranks),
)
print(sorted(dataclasses.asdict(checker.Limits())), result.with_(depth=0).depth)

witness = checker.check("commit.spec", witnesses=["Committed"]).witness_traces["Committed"]
print(len(witness), set(witness.steps[-1].state["rm_state"].values()))
