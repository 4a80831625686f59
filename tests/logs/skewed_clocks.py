"""Logs of five nodes whose clocks differ, for specs in which nodes interact in different ways."""

import json
import random

NODES = [f"n{i}" for i in range(1, 6)]
START = 1_772_618_400_000  # in ms
LOCK = """protocol lock
sort Node
var holder: Node? = none
action Acquire(me: Node)
    require holder == none
    holder := me
action Release(me: Node)
    require holder == me
    holder := none
"""
FENCED = """protocol fenced
sort Node
var holder: Node? = none
var token: 0..1000000 = 0
action Acquire(me: Node, k: 0..1000000)
    require holder == none and k == token + 1
    holder := me
    token := k
action Release(me: Node)
    require holder == me
    holder := none
"""
REPLICATED = """protocol replicated
sort Node
var written: 0..1000000 = 0
var stored: map Node -> 0..1000000 = {n: 0 for n in Node}
var committed: 0..1000000 = 0
action Write(me: Node, k: 0..1000000)
    require k == written + 1
    written := k
action Store(me: Node, k: 0..1000000)
    require k <= written and k == stored[me] + 1
    stored[me] := k
action Commit(me: Node, k: 0..1000000)
    require k == committed + 1 and len({n for n in Node if stored[n] >= k}) >= 2
    committed := k
"""
JOBS = """protocol jobs
sort Node
var stage: map 0..4000 -> 0..4 = {k: 0 for k in 0..4000}
action Submit(me: Node, k: 0..4000)
    require stage[k] == 0
    stage[k] := 1
action Start(me: Node, k: 0..4000)
    require stage[k] == 1
    stage[k] := 2
action Finish(me: Node, k: 0..4000)
    require stage[k] == 2
    stage[k] := 3
action Collect(me: Node, k: 0..4000)
    require stage[k] == 3
    stage[k] := 4
"""
SPECS = {"lock": LOCK, "fenced": FENCED, "replicated": REPLICATED, "jobs": JOBS}


def run_round(name, rng, k, now):
    """Returns (time in ms, node, step) for each event of one round, and when the next begins."""

    def later(time, most=12):
        return time + rng.randint(1, most)

    if name in ("lock", "fenced"):
        node, end = rng.choice(NODES), later(now)
        return [(now, node, "Acquire"), (end, node, "Release")], later(end)
    if name == "replicated":
        stores = sorted((later(now), node, "Store") for node in NODES[1:])
        commit = later(stores[1][0], 3), "n1", "Commit"
        return [(now, "n1", "Write"), *stores, commit], later(max(stores[-1][0], commit[0]))
    node, start = rng.choice(NODES[1:]), later(now)
    end = later(start, 40)
    steps = [(start, node, "Start"), (end, node, "Finish"), (later(end), "n1", "Collect")]
    return [(now, "n1", "Submit"), *steps], later(now)


def draw_log(name, count, offsets, seed=0):
    """The lines, sorted by the times of their own clocks. `offsets` are in ms."""
    rng, events, now, k = random.Random(seed), [], START, 0
    while len(events) < count:
        k += 1
        steps, now = run_round(name, rng, k, now)
        events += ((time + offsets.get(node, 0), node, step, k) for time, node, step in steps)
    events.sort(key=lambda x: x[0])
    lines = [{"ts": t / 1000, "node": node, "ev": step, "k": k} for t, node, step, k in events]
    for line in lines if name == "lock" else ():
        del line["k"]
    return lines


def write_case(folder, name, lines, order):
    """Returns the spec, the log and the binding."""
    steps = [x.split()[1].partition("(")[0] for x in SPECS[name].split("\n") if "action" in x]
    names = 'me = "Node = node"\n' + ('k = "int = k"\n' if name != "lock" else "")
    rules = "".join(f'[[event]]\nwhen = "ev == \'{x}\'"\ndo = "{x}"\n' for x in steps)
    texts = {
        f"{name}.spec": SPECS[name],
        "log.ndjson": "".join(json.dumps(line) + "\n" for line in lines),
        "b.toml": f"[sizes]\nNode = {json.dumps(NODES)}\n[names]\n{names}{rules}{order}\n",
    }
    for file, text in texts.items():
        (folder / file).write_text(text)
    return [str(folder / file) for file in texts]
