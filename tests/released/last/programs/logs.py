"""Writes a log of two nodes."""

import json
from pathlib import Path

from spectrace import EventLog

one, two = (
    EventLog("n1", "out.ndjson"),
    EventLog("n2", "out.ndjson", incarnation=1, clock={"n2": 4}),
)
with one.step("tick", term=3) as step:
    header = step.send("n2", {"type": "vote"})
    step["role"] = "leader"
with two.step("recv", received=header):
    pass
two.event("end", ok=True)
for line in Path("out.ndjson").read_text().splitlines():
    print(sorted(json.loads(line).items()))
