"""Draws specs with sums, rings, logs and majorities as users write them, for any size.

Each function returns a spec whose claims are inductive. `vary(right, *wrong)` marks a place at which
a flawed variant may differ. A flaw need not make a claim false: the search decides that.
"""

from __future__ import annotations

from random import Random

HEADER = """protocol drawn
sort Node, Key
param n: int
assume n >= 1
type Seat = 0..n - 1
terminal: true
"""
SIZES = [{"Node": a, "Key": b, "n": n} for a, b, n in ((1, 1, 1), (2, 2, 2), (3, 1, 3), (1, 3, 4))]


def draw_table(pick, vary):
    rows, columns = pick(["Node", "Seat"]), pick(["Key", "Node", "Seat", "bool"])
    loops = pick([f"for a in {rows} for b in {columns}", f"for b in {columns} for a in {rows}"])
    weight = pick(["{}", "2 * {}", "(3 if {} > 1 else 0)"]).format
    total = pick(
        [
            f"sum({weight('t[a][b]')} {loops})",
            f"sum(sum({weight('t[a][b]')} for b in {columns}) for a in {rows})",
        ]
    )
    row = f"sum({weight('t[r][b]')} for b in {columns}{vary('', ' if b != c', ' if b == c')})"
    return f"""var t: map {rows} -> map {columns} -> 0..2 = {{a: {{b: 0 for b in {columns}}} for a in {rows}}}
var total: int = 0
action Put(r: {rows}, c: {columns}, v: 0..2)
    total += {weight("v")} - {weight(vary("t[r][c]", "0"))}
    t[r][c] := v
action Clear(r: {rows}, c: {columns})
    total -= {row}
    t[r] := {{b: 0 for b in {columns}}}
invariant Total: total == {total}
invariant Part: forall r: {rows}, c: {columns}. {weight("t[r][c]")} {vary("<=", "==")} total
"""


def draw_records(pick, vary):
    owner = pick(["Node", "Node?", "bool", "Seat"])
    return f"""record Hold(owner: {owner}, size: 1..n)
var holds: set[Hold] = {{}}
var total: int = 0
action Add(h: Hold)
    require {vary("h not in holds", "true")}
    holds += {{h}}
    total += h.size
action Drop
    choose h in holds
    holds -= {{h}}
    total -= {vary("h.size", "1", "n")}
invariant Total: total == sum(h.size for h in holds)
"""


def draw_payments(pick, vary):
    weight = pick(["{}", "({} + 1)", "({} if {} else 0)", "1"]).format
    address = pick([" to p", ""])
    messages = vary(
        "copies(sent Pay(_, _) to p)", "set(sent Pay to p)", "copies(sent Pay(1, _) to p)"
    )
    gain = f"({weight('v', 'fast')} if {vary('q == p', 'true') if address else vary('true', 'q == p')} else 0)"
    return f"""network {pick(["bag", "fifo"])}
message Pay(amount: {pick(["int", "1..n"])}, fast: bool)
ghost due: map Node -> int = {{p: 0 for p in Node}}
single process Bank
    action Send(p: Node, v: 1..n, fast: bool)
        send Pay(v, fast){address}
        due := {{q: due[q] + {gain} for q in Node}}
process Node
    on Pay(v, fast)
        due[self] -= {weight(vary("v", "1"), "fast")}
invariant Due: forall p: Node. due[p] == sum({weight("m.amount", "m.fast")} for m in {messages})
"""


def draw_broadcast(pick, vary):
    send = pick(["send Go", "for p in Node\n            send Go to p"])
    return f"""network {pick(["bag", "fifo"])}
message Go
single process Boss
    var rounds: int = 0
    action Tell
        rounds += 1
        {send}
process Node
    var starts: int = 0
    on Go
        starts {vary("+=", ":=")} 1
invariant Each: forall p: Node. starts[p] + len(sent Go{vary(" to p", "")}) == rounds
"""


def draw_ring(pick, vary):
    step, ahead = pick([("i + k", "j - i"), ("k + i", "j - i"), ("i - k", "i - j")])
    low = pick([0, 1])
    domain, below = pick([(f"{low}..w", "<="), (f"range({low}, w)", "<")])
    arc = f"{{({step}) % {vary('n', '(0 - n)', '(n + 1)')} for k in {domain}}}"
    distance = f"({ahead} if {ahead} >= 0 else {ahead} + n)"
    is_in = pick([f"j in {arc}", f"exists x in {arc}. x == j"])
    return f"""var w: Seat = 0
action Widen(v: Seat)
    w := v
invariant Arc: forall i, j: Seat. ({is_in}) == ({vary(low, 1 - low)} <= {distance} and {distance} {below} {vary("w", "w + 1")})
"""


def draw_partial_arc(pick, vary):
    """The start of the arc is undefined exactly while the arc is empty."""
    start = pick(["max(marks)", "min(marks)"])
    arc = f"{{({start} + k) % 3 for k in range(0, 0 if marks == {{}} else 1)}}"
    return f"""var marks: set[0..2] = {{}}
action Mark(m: 0..2)
    marks += {{m}}
invariant Empty: marks == {{}} implies sum(1 for x in {arc}) {vary("== 0", "> 0")}
"""


def draw_log(pick, vary):
    entry, make = pick([("Key", "k"), ("Put", "Put(k, p)"), ("Entry", "Put(k, p)")])
    key = "{}" if entry == "Key" else "{}.key"
    image = pick(["elems(log)", f"{{{key.format('e')} for e in log}}"])
    is_new = f"{make} not in log" if "elems" in image else "k not in known"
    comparison = pick(["len(log) == len({})", "len({}) >= len(log)", "not (len(log) > len({}))"])
    logged = pick([f"e in log. {key.format('e')}", f"i in indices(log). {key.format('log[i]')}"])
    return f"""record Put(key: Key, node: Node)
record Drop(key: Key)
type Entry = Put or Drop
var log: seq[{entry}] = []
var known: set[Key] = {{}}
action Append(k: Key, other: Key, p: Node)
    require {vary(is_new, "true", f"log == [] or last(log) != {make}")}
    log += [{make}]
    known += {{{vary("k", "other", "k, other")}}}
invariant Distinct: {vary(comparison, "len({}) != len(log) or log == []").format(image)}
invariant Known: forall k: Key. (k in known) == (exists {logged} == k)
"""


def draw_ledger(pick, vary):
    total, gain = pick(
        [
            ("sum(e.size for e in {} if e.key == k)", "{}.size"),
            ("sum(log[i].size for i in 0..len({}) - 1 if log[i].key == k)", "{}.size"),
            ("sum(log[i - 1].size for i in 1..len({}) if log[i - 1].key == k)", "{}.size"),
            ("sum(1 for e in {} if e.key == k)", "1"),
            ("len([e for e in {} if e.key == k])", "1"),
            ("len({{i for i in indices({}) if log[i].key == k}})", "1"),
        ]
    )
    return f"""record Entry(key: Key, size: 1..n)
var log: seq[Entry] = []
var done: int = 0
var written: map Key -> int = {{k: 0 for k in Key}}
var applied: map Key -> int = {{k: 0 for k in Key}}
action Append(x: Entry)
    log += {vary("[x]", "[x, x]")}
    written[x.key] += {gain.format("x")}
action Apply
    require done < len(log)
    applied[{vary("log[done]", "last(log)")}.key] += {gain.format("log[done]")}
    done {vary("+= 1", ":= len(log)")}
lemma Done: 0 <= done and done <= len(log)
invariant Written: forall k: Key. written[k] == {total.format(vary("log", "log[:done]"))}
invariant Applied: forall k: Key. applied[k] == {total.format(vary("log[:done]", "log"))}
"""


def draw_sets(pick, vary):
    elem = pick(["Key", "Seat"])
    return f"""var held: map Node -> set[{elem}] = {{p: {{}} for p in Node}}
var total: int = 0
action Take(p: Node, x: {elem})
    require {vary("x not in held[p]", "true")}
    held[p] += {{x}}
    total += 1
action Release(p: Node, q: Node)
    total -= {vary("len(held[p])", "len(held[q])", "1")}
    held[p] := {{}}
invariant Total: total == sum(len(held[p]) for p in Node)
"""


def draw_majority(pick, vary):
    enough = pick(["2 * {} > len(Node)", "{} >= len(Node) // 2 + 1"])
    return f"""var vote: map Node -> Key? = {{p: none for p in Node}}
var chosen: set[Key] = {{}}
action Vote(p: Node, k: Key)
    require {vary("vote[p] == none", "true")}
    vote[p] := k
action Choose(k: Key)
    let votes = len({{p for p in Node if vote[p] == k}})
    {vary("pass", "vote := {p: k for p in Node}")}
    require {vary(enough, "2 * {} >= len(Node)").format("votes")}
    chosen += {{k}}
lemma Won: forall k in chosen. exists c: Key. c == k and {enough.format("len({p for p in Node if vote[p] == c})")}
invariant One: len(chosen) <= 1
"""


def draw_subset(pick, vary):
    enough = pick(["2 * len({}) > len(Node)", "len(Node) // 2 < len({})", "len({}) * 2 >= n"])
    test = pick(["(forall p in q. p in acked)", "q subset acked"])
    conditions = [
        vary(enough, "len({}) == 1", "len({}) < n").format("q"),
        vary(test, "(exists p in q. p in acked)", "acked subset q"),
    ]
    domain = vary(pick(["q in subsets(Node)", "q: set[Node]"]), "q in subsets(Node - acked)")
    body = " and ".join(pick([conditions, conditions[::-1]]))
    return f"""var acked: set[Node] = {{}}
action Ack(p: Node)
    acked += {{p}}
invariant Same: ({enough.format("acked")}) == ({vary("exists", "forall")} {domain}. {body})
"""


KINDS = [
    draw_table,
    draw_records,
    draw_payments,
    draw_broadcast,
    draw_ring,
    draw_partial_arc,
    draw_log,
    draw_ledger,
    draw_sets,
    draw_majority,
    draw_subset,
]


def draw_spec(kind, seed: int, is_flawed: bool) -> str:
    places = []
    kind(Random(seed).choice, lambda right, *_: places.append(right) or right)
    random = Random(f"flaw {seed}")
    flawed = random.randrange(len(places)) if is_flawed else None
    numbers = iter(range(len(places)))

    def vary(right, *wrong):
        return random.choice(wrong) if next(numbers) == flawed else right

    return HEADER + kind(Random(seed).choice, vary) + "instance two: Node = 2, Key = 2, n = 2\n"
