import json
from pathlib import Path

import spectrace

spectrace.drive("tickets.spec", write_tour="tour")
states = json.loads(Path("tour/tour_000001.itf.json").read_text())["states"]
for state in states:
    print(state["mbt::actionTaken"], state["sold"], state["mbt::nondetPicks"])
