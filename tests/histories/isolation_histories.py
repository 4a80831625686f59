"""Random histories of transactions, and isolation levels decided by trying all executions."""

import json
from itertools import combinations, permutations


def write_history(path, transactions):
    """Writes (status, steps) pairs as Jepsen's events. All transactions are concurrent."""
    calls = []
    responses = []
    for process, (status, steps) in enumerate(transactions):
        asked = [[kind, key, None if kind == "r" else value] for kind, key, value in steps]
        calls.append({"process": process, "type": "invoke", "f": "txn", "value": asked})
        responses.append(
            {
                "process": process,
                "type": status,
                "f": "txn",
                "value": steps if status == "ok" else asked,
            }
        )
    path.write_text("".join(json.dumps(event) + "\n" for event in calls + responses))
    return path


def apply(value, kind, written):
    return [*(value or []), written] if kind == "append" else written


def draw_history(rng, size, write_kind, repeats_values=False):
    """Transactions on a store whose reads return any version, most often a recent one."""
    keys = "xyz"[: rng.randint(1, 3)]
    states = [{}]
    transactions = []
    counter = 0
    for _ in range(size):
        status = rng.choice(["ok"] * 8 + ["info", "fail"])
        snapshot = rng.choice(states[-3:])
        state = dict(states[-1] if rng.random() < 0.9 else snapshot)
        steps = []
        for _ in range(rng.randint(1, 4)):
            key = rng.choice(keys)
            if rng.random() < 0.45:
                counter += 1
                steps.append([write_kind, key, rng.randint(1, 2) if repeats_values else counter])
                state[key] = apply(state.get(key), write_kind, steps[-1][2])
                if rng.random() < 0.03:
                    states.append(dict(state))
                continue
            value = (snapshot if rng.random() < 0.8 else rng.choice(states)).get(key)
            for kind, other, written in steps if rng.random() < 0.97 else ():
                if kind != "r" and other == key:
                    value = apply(value, kind, written)
            steps.append(["r", key, value])
        if status == "ok" or rng.random() < (0.5 if status == "info" else 0.1):
            states.append(state)
        transactions.append((status, steps))
    rng.shuffle(transactions)
    return transactions


def satisfies(transactions, level, start=()):
    """Tries every set of committed transactions, and every order of their commits."""
    unknown = [t for t in transactions if t[0] == "info"]
    committed = [t for t in transactions if t[0] == "ok"]
    subsets = (subset for size in range(len(unknown) + 1) for subset in combinations(unknown, size))
    return any(
        explains(order, level, start)
        for subset in subsets
        for order in permutations([*committed, *subset])
    )


def explains(order, level, start):
    """Can each transaction have read from the states before its commit (Crooks and others, 2017)?"""
    states = [dict(start)]
    written = []
    for status, steps in order:
        own = {key for kind, key, _ in steps if kind != "r"}
        reads = [i for i, step in enumerate(steps) if step[0] == "r"]

        def fits(i, state, steps=steps):
            value = state.get(steps[i][1])
            for kind, key, item in steps[:i]:
                if kind != "r" and key == steps[i][1]:
                    value = apply(value, kind, item)
            return (value or None) == (steps[i][2] or None)

        if level == "read-committed":
            # A transaction that has appended holds the key until it commits.
            locked = [
                any(kind == "append" and key == steps[i][1] for kind, key, _ in steps[:i])
                for i in reads
            ]
            choices = [states[-1:] if is_locked else states for is_locked in locked]
            possible = all(
                any(fits(i, state) for state in some)
                for i, some in zip(reads, choices, strict=True)
            )
        else:
            starts = range(len(states)) if level == "snapshot-isolation" else [len(states) - 1]
            starts = [n for n in starts if not any(own & keys for keys in written[n:])]
            possible = any(all(fits(i, states[n]) for i in reads) for n in starts)
        if status == "ok" and not possible:
            return False
        state = dict(states[-1])
        for kind, key, value in steps:
            if kind != "r":
                state[key] = apply(state.get(key), kind, value)
        states.append(state)
        written.append(own)
    return True


def simulate_snapshots(rng, count, write_kind="append", clients=10):
    """The events of a store with snapshot isolation. A key is retired after 32 writes."""
    store = {}
    active = list(range(8))
    writes = dict.fromkeys(active, 0)
    running = {}
    while count or running:
        process = rng.randrange(clients)
        if process in running:
            asked, snapshot = running.pop(process)
            local = dict(snapshot)
            steps = []
            for kind, key, value in asked:
                if kind != "r":
                    local[key] = apply(local[key], kind, value)
                steps.append([kind, key, local[key] if kind == "r" else value])
            own = {key for kind, key, _ in asked if kind != "r"}
            commits = all(store.get(key) is snapshot[key] for key in own)
            store.update({key: local[key] for key in own if commits})
            yield {
                "process": process,
                "type": "ok" if commits else "fail",
                "f": "txn",
                "value": steps if commits else asked,
            }
        elif count:
            count -= 1
            asked = []
            for slot, kind in (
                (rng.randrange(8), rng.choice(["r", write_kind])) for _ in range(rng.randint(1, 4))
            ):
                key = active[slot]
                writes[key] += kind != "r"
                asked.append([kind, key, None if kind == "r" else writes[key]])
                if writes[key] == 32:
                    active[slot] = len(writes)
                    writes[len(writes)] = 0
            running[process] = asked, {key: store.get(key) for _, key, _ in asked}
            yield {"process": process, "type": "invoke", "f": "txn", "value": asked}


def simulate_registers(rng, count, values=None, stale=0.0):
    """The events of a store that runs each transaction at once, with many blind writes.

    `values`: how many there are, if they repeat. `stale`: the share of reads of the value before.
    """
    versions = [[None, None] for _ in range(8)]
    events = []
    for moment in range(count):
        steps = []
        for key in rng.sample(range(8), rng.randint(1, 3)):
            if rng.random() < 0.5:
                steps.append(["r", key, versions[key][-2 if rng.random() < stale else -1]])
            else:
                versions[key].append(rng.randrange(values) if values else moment)
                steps.append(["w", key, versions[key][-1]])
        times = {"start": moment - rng.randrange(6), "end": moment + rng.randrange(6)}
        events.append({"process": moment, "f": "txn", "value": steps, "result": steps, **times})
    return sorted(events, key=lambda event: event["start"])
