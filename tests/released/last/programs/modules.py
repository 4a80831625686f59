"""Watches, lists and proves TLA+ modules."""

import spectrace

turns = spectrace.watch("Turns.tla", config="Turns.cfg", library=["."])
turns.did("Ask", "c1", phase="waiting")
try:
    turns.did("Take", "c2")
except spectrace.Rejection:
    print("rejected")

space = spectrace.state_space("Adders.tla", pluscal="algorithm")
print(sorted(step.action for step in space.successors(space.initial[0])))
result = spectrace.validate("Turns.tla", "turns.ndjson", "turns.toml", sizes={"Careful": True})
print(result.verdict)
