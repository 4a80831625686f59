import spectrace

print(spectrace.check("line.spec", rivals="first").verdict)
run = spectrace.run("line.spec", explore=0, faults=["disconnect"], record="line.ndjson")
print(run.verdict, spectrace.validate("line.spec", "line.ndjson").verdict)
