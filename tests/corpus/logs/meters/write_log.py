"""Writes log.ndjson for so many meters and lines. With `forget`, a last answer has no upload."""

import json
import random
import sys

meters, length = range(int(sys.argv[1])), int(sys.argv[2])
rng = random.Random(length)
waiting, connected, broken, events = set(), set(), set(), []
while len(events) < length:
    meter = rng.choice(meters)
    if len(events) % 40 == 25:
        broken |= connected
        events.append({"ev": "hub started"})
    elif meter in broken:
        for group in (broken, connected, waiting):
            group.discard(meter)
        events.append({"ev": "reset", "meter": meter})
    else:
        events.append({"ev": "stored" if meter in waiting else "upload", "meter": meter})
        waiting ^= {meter}
        connected.add(meter)
if "forget" in sys.argv:
    events += [{"ev": "stored", "meter": 0}] * 2
with open("log.ndjson", "w") as file:
    file.writelines(json.dumps(event) + "\n" for event in events)
