import spectrace

result = spectrace.check("pipe.spec", engine="symbolic")
print(result.verdict.value, result.distinct_states)
run = spectrace.run("pipe.spec", explore=5, duration=1, faults="loss", timers={"Emit": "eager"})
print(run.verdict)
