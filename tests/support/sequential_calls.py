"""Writes a history whose calls do not overlap."""

import json


def write_calls(folder, *calls):
    lines = [{**call, "start": 2 * i, "end": 2 * i + 1} for i, call in enumerate(calls)]
    (folder / "log").write_text("".join(json.dumps(x, default=list) + "\n" for x in lines))
    return folder / "log"
