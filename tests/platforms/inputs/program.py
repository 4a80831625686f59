"""Implements tally.spec for `spectrace drive`."""

import json
import sys

count = 0
for request in map(json.loads, sys.stdin):
    count = count + 1 if request.get("name") == "Add" else 0
    answer = {} if request["op"] == "hello" else {"state": {"count": count}}
    print(json.dumps({"id": request["id"], **answer}), flush=True)
