"""Calls the functions that stand for commands."""

import spectrace

for result in (
    spectrace.prove("tally.spec"),
    spectrace.prove("commit.spec", "hasty", method="bmc", depth=4),
    spectrace.test("tally.spec"),
    spectrace.scenario("commit.spec", ["TM: DecideAbort"]),
    spectrace.weaken("tally.spec"),
    spectrace.simulate("commit.spec", seed=1, traces=3, deadlock=False),
    spectrace.run("commit.spec", faults=["loss"], duration=2, seed=1, record="run.ndjson"),
    spectrace.validate("commit.spec", "run.ndjson"),
    spectrace.validate("commit.spec", "bad.ndjson", binding="binding.toml"),
    spectrace.linearizable("history.ndjson"),
    spectrace.fmt("tally.spec"),
):
    assert isinstance(result, spectrace.CommandResult)
    print(result.verdict, int(result.exit), bool(result.lines()), isinstance(result.data(), dict))

print(spectrace.export("commit.spec", to="tla", output="tlc").written)
print(len(spectrace.extract("rules.toml", "node.log").events), "raft" in spectrace.shipped())
print(
    spectrace.explore(
        spectrace.bind("commit.spec"), spectrace.Limits(max_states=10), symmetry=False
    ).stopped_by
)
