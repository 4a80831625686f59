"""In a record of the store, a request that a client has sent to several nodes counts once."""

import json

import pytest

import spectrace

HEADER = {"event": "run", "spec": "raft", "sizes": {}, "nodes": {}}


def call(node, client, op, *args, number=1):
    return {
        "node": node,
        "event": "invoke",
        "client": client,
        "number": number,
        "op": op,
        "args": args,
    }


def answer(node, client, result, number=1):
    return {"node": node, "event": "return", "client": client, "number": number, "result": result}


@pytest.mark.parametrize(("seen", "verdict"), [("new", "accept"), ("old", "reject")])
def test_a_late_retry_is_not_executed_again(seen, verdict, tmp_path):
    lines = [
        HEADER,
        call("A", "ann", "put", "k", "old"),
        answer("A", "ann", True),
        call("B", "bob", "put", "k", "new"),
        answer("B", "bob", True),
        call("C", "ann", "put", "k", "old"),
        answer("C", "ann", True),
        answer("B", "ann", True),
        call("B", "bob", "get", "k", number=2),
        answer("B", "bob", seen, number=2),
    ]
    file = tmp_path / "run.ndjson"
    rows = ({"n": n, "at": n / 8} | line for n, line in enumerate(lines, 1))
    file.write_text("".join(json.dumps(row) + "\n" for row in rows))
    assert spectrace.linearizable(file).verdict == verdict
