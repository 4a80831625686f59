"""Translates and checks an algorithm as scripts for TLC do, which read its output."""

import json
import re
from pathlib import Path

import spectrace

result = spectrace.check("Adders.tla", sizes={"Locked": "FALSE"}, pluscal="algorithm")
print(result.verdict, result.property, [step.action for step in result.trace])
print(spectrace.tlc(["-nocfg", "Adders.tla"], translate=True).verdict)
print(spectrace.tlc(["Adders.tla"], parse=True).exit)

run = spectrace.tlc(["-workers", "1", "-dump", "dot", "graph.dot", "Adders"])
print(run.exit, run.verdict, run.result.distinct_states, "No error has been found" in str(run))
print(re.findall(r"^\d+ states generated.*", str(run), re.MULTILINE))
print(Path("graph.dot").read_text().count(" -> "))

messages = []
arguments = ["-tool", "-inv", "total < 2", "-dumpTrace", "json", "trace.json", "Adders"]
print(spectrace.tlc(arguments, echo=messages.append).exit)
print(re.findall(r"STARTMSG (\d+:[14])", "\n".join(messages)))
print(sorted(json.loads(Path("trace.json").read_text())))
