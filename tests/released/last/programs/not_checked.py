import spectrace

result = spectrace.check("raft", strict=True)
entry = next(entry for entry in result.not_checked if entry.subject == "Heartbeat")
print(int(result.exit), isinstance(entry, spectrace.NotChecked), entry.kind, entry.intended)
