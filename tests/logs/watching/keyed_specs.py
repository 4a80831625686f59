"""Specs with keys: two written ones, and random ones whose keys may or may not share something."""

from __future__ import annotations

import random
from pathlib import Path

import spectrace

ORDERS = """\
protocol orders

sort Order
enum Status = fresh, held, paid, expired, refunded
var status: map Order -> Status = {o: fresh for o in Order}

action Hold(o: Order)
    require status[o] == fresh
    status[o] := held

action Pay(o: Order)
    require status[o] in {held, expired}
    if status[o] == held
        status[o] := paid
    else
        status[o] := refunded

action Expire(o: Order)
    require status[o] == held
    status[o] := expired

step PaidStays: forall o: Order. status[o] == paid implies status'[o] == paid
terminal: forall o: Order. status[o] in {paid, refunded}
instance two: Order = 2
"""
ORDERS_BINDING = """\
[sizes]
Order = { from = "order_id" }
[names]
o = "Order = order_id"
[after]
"status[o]" = "status"
[[event]]
when = "event == 'Hold'"
do = "Hold"
[[event]]
when = "event == 'Pay'"
do = "Pay"
[[event]]
when = "event == 'Expire'"
do = "Expire"
"""
NO_STATUS = 'not_checked = ["comparison status[o] = status"]\n'  # for logs without that field
# The orders spec again, as a table: state and step → next state.
ORDER_STEPS = {
    ("fresh", "Hold"): "held",
    ("held", "Pay"): "paid",
    ("held", "Expire"): "expired",
    ("expired", "Pay"): "refunded",
}

JOBS = """\
protocol jobs

sort Job, Worker
network bag
message Run(job: Job)
message Result(ok: bool)

process Job
    var tries: 0..3 = 0
    var finished: bool = false
    action Submit
        require tries < 3 and not finished
        tries += 1
        choose w in Worker
        send Run(self) to w
    on Result(ok)
        if ok
            finished := true

process Worker
    var ran: set[Job] = {}
    on Run(job)
        choose ok in {true, false}
        if ok
            ran += {job}
        send Result(ok) to job

invariant Once: forall j: Job, a: Worker, b: Worker. j in ran[a] and j in ran[b] implies a == b
instance small: Job = 2, Worker = 2
"""

DECLARATIONS = """\
protocol drawn
sort Key, Worker
record Lease(key: Key, worker: Worker)
type Flags = map Key -> bool
type Pair = (Key, Key)
message Note(key: Key)
var n: map Key -> 0..2 = {k: 0 for k in Key}
var marked: set[Key] = {}
var leases: set[Lease] = {}
var seen: map Worker -> set[Key] = {w: {} for w in Worker}
def busy(k: Key) = n[k] > 0
def started() = {k for k in Key if n[k] > 0}
def ratio() = {k for k in Key if 2 // (2 - n[k]) > 1}
"""
# Each pair of lists has texts that concern one key, and texts that may link keys.
VARIABLES = (
    ["Flags = {k: false for k in Key}", "Flags in Flags", "Flags = {k: n[k] == 0 for k in Key}"],
    [
        "Flags in {{k: true for k in Key}, {k: false for k in Key}}",
        "Flags in Flags where exists k: Key. flag[k]",
        "Flags = {k: len(Key) > 1 for k in Key}",
    ],
)
CONDITIONS = (
    [
        "n[k] < 2",
        "flag[k]",
        "not busy(k)",
        "k in marked",
        "k not in started()",
        "k in seen[w]",
        "{k} subset marked",
        "len({k} & marked) == 0",
        "Lease(k, w) not in leases",
        "(exists l in leases. l.key == k and l.worker != w)",
        "(forall l in leases. l.key == k implies l.worker == w)",
        "len({l.worker for l in leases if l.key == k}) < 2",
        "(forall v: Worker. k not in seen[v])",
        "not sent Note(k)",
    ],
    [
        "marked == {}",
        "len(marked) < 2",
        "marked subset {k}",
        "seen[w] != {}",
        "k not in ratio()",
        "(exists l in leases. l.worker == w)",
        "(exists l in leases. l.key == k or l.worker == w)",
        "(exists l in leases. l.key != k)",
        "(exists l in leases. l.key == l.key)",
        "(forall l in leases. l.key == k and l.worker == w)",
        "(forall j: Key. n[j] <= n[k])",
        "k in {k for j in marked}",
        "k in {j for j in Key if marked != {}}",
        "not sent Note(_)",
        "len(Key) == 1",
        "1 in values(n)",
    ],
)
STATEMENTS = (
    [
        "n[k] := min(n[k] + 1, 2)",
        "n[k] := n[k] + 1",
        "n := n with [k] = 0",
        "flag[k] := not flag[k]",
        "marked += {k}",
        "marked := marked - {k}",
        "marked := {k} + marked",
        "leases += {Lease(k, w)}",
        "leases := {l for l in leases if l.key != k}",
        "seen[w] += {k}",
        "for v in Worker\n        seen[v] -= {k}",
        "choose c in 0..2\n    n[k] := c",
        "send Note(k)",
    ],
    [
        "marked := {k}",
        "marked := {}",
        "marked := marked & {k}",
        "marked := marked + started()",
        "marked := Key - marked",
        "n := {j: 0 for j in Key}",
        "leases := {l for l in leases if l.worker != w}",
        "leases := {l for l in leases if l.key == k}",
        "seen[w] := marked + {k}",
        "seen := seen with [w] = {k}",
        "for j in marked\n        n[j] := 0",
        "choose j in Key\n    marked += {j}",
    ],
)
PROPERTIES = (
    [
        "invariant P: forall k: Key. n[k] < 2 or flag[k]",
        "invariant P: forall k in marked. n[k] < 2",
        "invariant P: not (exists l in leases. l.key in marked)",
        "invariant P: forall w: Worker. seen[w] subset started()",
        "invariant P: marked & started() == {}",
        "invariant P: ratio() subset Key",
        "invariant P: forall k: Key. sent Note(k) implies not busy(k)",
        "step P: forall k: Key. n'[k] >= n[k]",
        "step P: marked subset marked'",
    ],
    [
        "invariant P: len(marked) < 2",
        "invariant P: exists k: Key. n[k] == 0",
        "invariant P: marked == {} or started() == {}",
        "invariant P: marked != {} implies started() != {}",
        "invariant P: marked != Key",
        "invariant P: forall a: Key, b: Key. n[a] <= n[b] + 1",
        "invariant P: forall p: Pair. n[p[0]] <= n[p[1]] + 1",
        "invariant P: forall a in leases, b in leases. a.worker == b.worker implies a == b",
        "step P: forall k: Key. n'[k] != n[k] or flag'[k] != flag[k] or k in marked'",
        "step P: marked != marked' or n == n'",
    ],
)
DRAWN_ACTIONS = ("A", "B", "C")


def draw_spec(r: random.Random, linking: float) -> str:
    """A spec in which each part may link keys with the probability `linking`."""

    def draw(texts: tuple[list[str], list[str]]) -> str:
        return r.choice(texts[r.random() < linking])

    lines = [DECLARATIONS, f"var flag: {draw(VARIABLES)}", draw(PROPERTIES)]
    for name in DRAWN_ACTIONS:
        lines += [f"action {name}(k: Key, w: Worker)", f"    {draw(STATEMENTS)}"]
        if r.random() < 0.7:
            lines.insert(-1, f"    require {draw(CONDITIONS)} or {draw(CONDITIONS)}")
        if r.random() < 0.5:
            lines += [f"    if {draw(CONDITIONS)}", "        send Note(k)"]
    return "\n".join([*lines, "instance one: Key = 1, Worker = 2", ""])


def load(folder: Path, text: str, name: str = "keyed.spec") -> spectrace.Model:
    (folder / name).write_text(text)
    return spectrace.load(folder / name)
