"""Prints a counterexample of the spec `snapshot_isolation` as a history of transactions.

`history` also takes the traces of `serializable_snapshot_isolation`.
"""

import json

import spectrace


def reads(values):
    return [["r", str(key), list(map(str, v))] for key, v in values.items() if v is not None]


def history(trace):
    state = trace[-1].state
    transactions = []
    for txn, status in state["status"].items():
        if status == "committed":
            appends = [["append", str(key), str(txn)] for key in state["writes"][txn]]
            transactions.append(reads(state["reads"][txn]) + appends)
    transactions.append(reads(state["versions"]))
    events = [
        {"process": process, "type": kind, "f": "txn", "value": steps}
        for process, steps in enumerate(transactions)
        for kind in ("invoke", "ok")
    ]
    return "".join(json.dumps(event) + "\n" for event in events)


if __name__ == "__main__":
    print(history(spectrace.check("snapshot_isolation", "write_skew").trace), end="")
