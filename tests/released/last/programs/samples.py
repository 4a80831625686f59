from pathlib import Path

import spectrace

print(spectrace.check("dialling.spec").verdict)
sweep = spectrace.sweep("sampled.toml", jobs=1)
sweep.save_summary("summary.csv")
print(len(sweep.summary) > 0, Path("summary.csv").exists())
