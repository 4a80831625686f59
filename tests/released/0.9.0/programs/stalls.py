import spectrace

result = spectrace.drive("fetch_driver.py", code_leads=True, steps=50, saved=False)
data = result.data()
print(result.verdict, result.exit, result.inputs, "recoveries" in data)
print({stall["node"] for stall in data["stalls"]})
