"""Checks a TLA+ module, and reads its counterexample."""

import spectrace

result = spectrace.check("Turns.tla")
print(result.verdict, result.distinct_states, result.generated_states, result.exhaustive)
result = spectrace.check("Turns.tla", sizes={"Client": "{a, b}", "Careful": "FALSE"})
print(result.verdict, result.property, int(result.exit), len(result.trace))
print(result.trace[0].action, list(result.trace[0].chosen), result.trace[-1].state["phase"]["a"])
print(spectrace.check("Turns.tla", config="TurnsUnfair.cfg").trace.loop is not None)
