"""Random walks, and engines and switches by their names."""

import checker

walks = checker.simulate("commit.spec", "hasty", traces=20, depth=12, seed=4)
again = checker.simulate(checker.load("commit.spec"), "hasty", traces=20, depth=12, seed=4)
print(
    walks.result.verdict,
    walks.seed,
    len(walks.traces) == len(again.traces),
    walks.steps == again.steps,
)
for engine in ("native", "python"):
    result = checker.check("ends.spec", engine=engine, deadlock=False, symmetry=False, max_depth=50)
    print(engine, result.verdict, result.distinct_states, result.engine)
print(
    checker.check(
        "ends.spec", max_states=1, time_limit=60.0, max_memory=10**9, deadlock=False
    ).verdict
    in ("unknown", "holds")
)
