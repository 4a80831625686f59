import spectrace

print(spectrace.check("echo.spec", rivals="off").distinct_states)
run = spectrace.run(
    "echo.spec",
    explore=0,
    network="oceans.toml",
    final={"answers": "answered"},
    time_to={"done": "answered == rounds", "never": "asked > rounds"},
)
print(run.verdict, run.outcome.final, run.outcome.time_to["never"])
print(run.outcome.time_to["done"] > 0.24)  # three round trips
