"""Random designs, each of which needs one kind of lemma.

A correct design satisfies its claim at any size. A flaw breaks it in the instance `small`, and
changes none of the other choices.
"""

from __future__ import annotations

from random import Random

COLUMNS = {"t": "Tenant", "k": "Key", "v": "Value", "z": "Zone"}


def declare(columns):
    return ", ".join(f"{x}: {COLUMNS[x]}" for x in columns)


def draw_table(rng, name, columns):
    """Returns the declaration of a relation, the test for a row, and the statement that adds it."""
    columns = rng.sample(columns, len(columns))
    sorts, row = [COLUMNS[x] for x in columns], f"({', '.join(columns)})"
    form = rng.choice(["tuples", "records", "maps"])
    place, text = name, f"var {name}: set[({', '.join(sorts)})] = {{}}"
    if form == "records":
        row = name.title() + row
        text = f"record {name.title()}({declare(columns)})\nvar {name}: set[{name.title()}] = {{}}"
    elif form == "maps":
        *keys, row = columns
        whole, empty = f"set[{sorts[-1]}]", "{}"
        for x in reversed(keys):
            whole, empty = (
                f"map {COLUMNS[x]} -> {whole}",
                f"{{{x}: {empty} for {x} in {COLUMNS[x]}}}",
            )
        place, text = name + "".join(f"[{x}]" for x in keys), f"var {name}: {whole} = {empty}"
    return text, f"{row} in {place}", f"{place} += {{{row}}}"


def write_tables(rng: Random, is_flawed: bool) -> str:
    """Rows are copied from table to table, and lose a column if some or all of its values fit."""
    columns = list(COLUMNS)[: rng.choice([3, 4, 4])]
    lines = [f"sort {', '.join(COLUMNS[x] for x in columns)}"]
    sizes = ", ".join(f"{COLUMNS[x]} = {2 if x in 'kv' else 1}" for x in columns)
    table, test, add = draw_table(rng, "table0", columns)
    claim = test
    lines += [table, f"action Put({declare(columns)})", f"    {add}"]
    for i in (1, 2):
        quantifier = ""
        if len(columns) > 2 and rng.random() < 0.7:
            quantifier = f"{rng.choice(['forall', 'exists'])} {declare(columns.pop())}. "
        guard, claim = quantifier + test, quantifier + claim
        table, test, add = draw_table(rng, f"table{i}", columns)
        if is_flawed and i == 1:
            guard = f"not ({guard})"
        lines += [
            table,
            f"action Copy{i}({declare(columns)})",
            f"    require {guard}",
            f"    {add}",
        ]
    lines.append(f"invariant Safe: forall {declare(columns)}. {test} implies {claim}")
    return "\n".join(["protocol tables", *lines, f"instance small: {sizes}", ""])


# The type of a cell, its first value, its next one, and the order in which it grows.
CELLS = (
    ("0..most", "0", "min(most, $ + 1)", "{} <= {}"),
    ("bool", "false", "true", "({} implies {})"),
    ("set[Key]", "{}", "$ + {other}", "{} subset {}"),
)


def write_snapshots(rng: Random, is_flawed: bool) -> str:
    """Copies of a growing function wait in a queue for a replica."""
    cell, first, grown, order = rng.choice(CELLS)
    function = f"map Key -> {cell}"
    entry, made, part = rng.choice(
        [
            (function, "master", ""),
            ("Entry", "Entry(k, master)", ".cells"),
            (f"({function}, Key)", "(master, k)", "[0]"),
        ]
    )
    applied = rng.choice([f"replica := queue[0]{part}", f"replica[k] := queue[0]{part}[k]"])
    is_monotonic = rng.random() < 0.4
    claim = order.format("replica[k]", f"queue[0]{part}[k]" if is_monotonic else "master[k]")
    return f"""protocol snapshots
sort Key
param most: int
assume most >= 1
record Entry(key: Key, cells: {function})
var master: {function} = {{k: {first} for k in Key}}
var replica: {function} = {{k: {first} for k in Key}}
var queue: seq[{entry}] = []
action Write(k: Key, other: Key)
    master[k] := {grown.replace("$", "master[k]")}
action Reset(k: Key)
    require {"true" if is_flawed else f"queue == [] and replica[k] == {first}"}
    master[k] := {first}
action Copy(k: Key)
    require len(queue) < most
    queue += [{made}]
action Apply(k: Key)
    require queue != []
    {applied}
    queue := queue[1:]
invariant Safe: forall k: Key. {"queue != [] implies " * is_monotonic}{claim}
instance small: Key = 2, most = 2
"""


def write_reader(rng: Random, is_flawed: bool) -> str:
    """Numbered items pass through a lossy network and a buffer, and come out in order."""
    first, lag = rng.choice([(0, 0), (1, 0), (1, 1)])  # with a lag, it stores the last number
    network = rng.choice(["bag", "fifo"])
    item, made, part = rng.choice([("int", "n", ""), ("Item", "Item(n, n == most)", ".number")])
    own = rng.choice(["", "[r]"])
    each = "forall r: Reader. " * bool(own)
    output, taken, claim = rng.choice(
        [
            (
                "seq[int] = []",
                "+= [$]",
                f"forall i in indices(out{own}). out{own}[i] == i + {first}",
            ),
            (
                "int = 0",
                "+= 1",
                f"buffer{own} != [] implies buffer{own}[0]{part} == out{own} + {first}",
            ),
        ]
    )
    has_room = rng.choice(["", " and len(buffer) < most"])
    return f"""protocol reader
{"sort Reader" * bool(own)}
param most: int
record Item(number: int, is_last: bool)
network {network}
message Data(number: int)
single process Writer
    var made: int = {first}
    action Write
        require made <= most
        send Data(made)
        made += 1
{"" if own else "single "}process Reader
    var wanted: int = {first - lag}
    var buffer: seq[{item}] = []
    var out: {output}
    on Data(n)
        if n {">=" if is_flawed else "=="} wanted{" + 1" * lag}{has_room}
            wanted += 1
            buffer += [{made}]
    action Read
        require buffer != []
        out {taken.replace("$", f"buffer[0]{part}")}
        buffer := buffer[1:]
invariant Safe: {each}{claim}
instance small: {"Reader = 2, " * bool(own)}most = 3, fault loss <= 1
"""


def write_lock(rng: Random, is_flawed: bool) -> str:
    """Readers count themselves, and a writer waits for the count to be zero."""
    steps = rng.choice(
        [
            [("counted", "not locked", "count += 1"), ("reading", "true", "pass")],
            [("counted", "true", "count += 1"), ("reading", "not locked", "pass")],
            [
                ("counted", "not locked", "locked := true"),
                ("reading", "true", "count += 1; locked := false"),
            ],
        ]
    )
    steps += [("leaving", "true", "pass")] * rng.randrange(2) + [("idle", "true", "count -= 1")]
    empty = "count <= 1" if is_flawed else rng.choice(["count == 0", "count < 1"])
    steps += [("waiting", "not locked", "locked := true"), ("writing", empty, "pass")]
    steps += [("idle", "true", "locked := false")]
    actions, before = [], "idle"
    for i, (after, guard, effect) in enumerate(steps):
        body = f"require at[t] == {before} and {guard}", *effect.split("; "), f"at[t] := {after}"
        actions.append("\n    ".join([f"action Step{i}(t: Thread)", *body]) + "\n")
        before = after
    return f"""protocol lock
sort Thread
enum At = idle, counted, reading, leaving, waiting, writing
var at: map Thread -> At = {{t: idle for t in Thread}}
var count: int = 0
var locked: bool = false
{"".join(actions)}invariant Safe: forall a, b: Thread. at[a] == writing implies at[b] != reading
instance small: Thread = 3
"""


def write_lease(rng: Random, is_flawed: bool) -> str:
    """A holder's clock may lag, so either it or the server allows for a margin."""
    granted, used, waited = rng.choice(
        [("ttl + skew", "ttl", ""), ("ttl", "ttl - skew", ""), ("ttl", "ttl", " + skew")]
    )
    stored, valid = rng.choice([("at", f"mine[c] + {used}"), (f"at + {used}", "mine[c]")])
    renews = rng.choice(["", " or owner == c"])
    return f"""protocol lease
sort Client
param ttl: int
param skew: int
param horizon: int
assume ttl >= 1 and skew >= 0
type Time = 0..horizon
record Grant(who: Client, at: Time)
var now: Time = 0
var owner: Client? = none
var expires: int = 0
var grants: set[Grant] = {{}}
var holders: set[Client] = {{}}
var mine: map Client -> int = {{c: 0 for c in Client}}
action Tick
    require now < horizon
    now += 1
action Give(c: Client)
    require owner == none or expires{waited} <= now{" + 1" * is_flawed}{renews}
    owner := c
    expires := now + {granted}
    grants += {{Grant(c, now)}}
action Take(c: Client, at: Time)
    require Grant(c, at) in grants
    holders += {{c}}
    mine[c] := {stored}
invariant Safe: forall c in holders. now - skew < {valid} implies owner == c
instance small: Client = 2, ttl = 2, skew = 1, horizon = 4
"""


def write_join(rng: Random, is_flawed: bool) -> str:
    """A right comes from two rows that share a key, and no variable remembers that key."""
    member, is_member, add_member = draw_table(rng, "member", ["t", "k"])
    allowed, is_allowed, allow = draw_table(rng, "allowed", ["k", "v"])
    rights, has_right, grant = draw_table(rng, "rights", ["t", "v"])
    return f"""protocol join
sort Tenant, Key, Value
{member}
{allowed}
{rights}
var live: set[Value] = Value
action Join(t: Tenant, k: Key)
    {add_member}
action Allow(k: Key, v: Value)
    require v in live
    {allow}
action Grant(t: Tenant, k: Key, v: Value)
    require {is_member} and {is_allowed}
    {grant}
action Leave(t: Tenant, k: Key)
    require {"exists" if is_flawed else "forall"} v: Value. not ({has_right})
    {add_member.replace("+=", "-=")}
action Forbid(k: Key, v: Value)
    require forall t: Tenant. not ({is_member})
    {allow.replace("+=", "-=")}
action Delete(v: Value)
    require forall k: Key. not ({is_allowed})
    live -= {{v}}
invariant Safe: forall t: Tenant, v: Value. {has_right} implies v in live
instance small: Tenant = 1, Key = 2, Value = 2
"""


# A place for tokens: its type, its empty value, its size, and how one is added and removed.
PLACES = (
    ("int", "0", "$", "$ += 1", "$ -= 1"),
    ("seq[bool]", "[]", "len($)", "$ += [true]", "$ := $[1:]"),
)


def write_credits(rng: Random, is_flawed: bool) -> str:
    """Tokens go round through some places, perhaps for each of some keys, and may get lost."""
    keys = list(COLUMNS)[: rng.randrange(3)]
    cell = "".join(f"[{x}]" for x in keys)
    head = f"({declare(keys)})" if keys else ""
    places = [PLACES[0], *rng.choices(PLACES, k=rng.randint(2, 3))]
    places = [[x.replace("$", f"place{i}{cell}") for x in row] for i, row in enumerate(places)]
    lines = [f"sort {COLUMNS[x]}" for x in keys] + ["param most: int", "assume most >= 1"]
    for i, (whole, empty, size, _, remove) in enumerate(places):
        start = empty if i else "most"
        for x in reversed(keys):
            whole, start = (
                f"map {COLUMNS[x]} -> {whole}",
                f"{{{x}: {start} for {x} in {COLUMNS[x]}}}",
            )
        guard = f"    require {size} {'>=' if is_flawed and not i else '>'} 0"
        lines += [f"var place{i}: {whole} = {start}", f"action Move{i}{head}", guard]
        lines += [f"    {remove}", f"    {places[(i + 1) % len(places)][3]}"]
        if i and rng.random() < 0.5:
            lines += [f"action Lose{i}{head}", guard, f"    {remove}"]
    each = f"forall {declare(keys)}. " if keys else ""
    lines.append(f"invariant Safe: {each}{places[-1][2]} <= most")
    sizes = "".join(f", {COLUMNS[x]} = 1" for x in keys)
    return "\n".join(["protocol credits", *lines, f"instance small: most = 2{sizes}", ""])


KINDS = (
    write_tables,
    write_snapshots,
    write_reader,
    write_lock,
    write_lease,
    write_join,
    write_credits,
)


def write_design(seed: int, is_flawed: bool = False) -> str:
    return KINDS[seed % len(KINDS)](Random(seed), is_flawed)
