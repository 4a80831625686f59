"""The lanes and arrows of TLA+ behaviours.

In the random modules, each message has a serial number that its receiver notes. So the states alone
tell which arrows are right.
"""

from __future__ import annotations

import html
import json
import random
import re
from pathlib import Path

import pytest
from tiers import split_seeds

import spectrace
from spectrace.core.report.diagrams.diagram import Diagram, diagram_from_itf
from spectrace.core.report.tla import messages

# The empty network, and the texts for: add `m` from `p` to `q`, whether `q` can receive the `m` of
# `p`, remove it, all messages, and empty what is on its way to `q`.
NETWORKS = {
    "kept": ("{}", r"net \cup {m}", r"m \in net", "net", "net", "net"),
    "set": ("{}", r"net \cup {m}", r"m \in net", r"net \ {m}", "net", r"{x \in net : To(x) # q}"),
    "bag": (
        "EmptyBag",
        "net (+) SetToBag({m})",
        "BagIn(m, net)",
        "net (-) SetToBag({m})",
        "BagToSet(net)",
        "EmptyBag",
    ),
    "queue": ("<<>>", "Append(net, m)", "m = Head(net)", "Tail(net)", "Range(net)", "<<>>"),
    "stack": ("<<>>", r"<<m>> \o net", "m = Head(net)", "Tail(net)", "Range(net)", "<<>>"),
    "inboxes": (
        r"[q \in Node |-> [in |-> {}, size |-> 9]]",
        r"[net EXCEPT ![q].in = @ \cup {m}]",
        r"m \in net[q].in",
        r"[net EXCEPT ![q].in = @ \ {m}]",
        r"UNION {net[q].in : q \in Node}",
        "[net EXCEPT ![q].in = {}]",
    ),
    "matrix": (
        r"[p \in Node |-> [q \in Node |-> <<>>]]",
        "[net EXCEPT ![p][q] = Append(@, m)]",
        "m = Head(net[p][q])",
        "[net EXCEPT ![p][q] = Tail(@)]",
        r"UNION {Range(net[p][q]) : p, q \in Node}",
        r"[p \in Node |-> [net[p] EXCEPT ![q] = <<>>]]",
    ),
    "links": (
        r"[link \in Node \X Node |-> <<>>]",
        "[net EXCEPT ![p, q] = Append(@, m)]",
        "m = Head(net[p, q])",
        "[net EXCEPT ![p, q] = Tail(@)]",
        r"UNION {Range(net[link]) : link \in DOMAIN net}",
        r"[link \in DOMAIN net |-> IF link[2] = q THEN <<>> ELSE net[link]]",
    ),
}
NODES = ("{a, b, c}", "{1, 2, 3}", "{0, 1, 2}", '{"a", "b", "c"}')
FORMATS = (
    ("[from |-> p, to |-> q, id |-> id]", "m.from", "m.to", "m.id"),
    ('[type |-> "ping", x |-> p, y |-> q, id |-> id]', "m.x", "m.y", "m.id"),
    ("<<p, q, id>>", "m[1]", "m[2]", "m[3]"),
)
HANDLERS = (
    ("m", r"\E m \in All : Handle(m)", "LET p == From(m) q == To(m) IN"),
    ("q", r"\E q \in Node : Handle(q)", r"\E p \in Node, m \in All :"),
    ("p, q", r"\E p, q \in Node : Handle(p, q)", r"\E m \in All :"),
)


def write_module(folder: Path, body: str, config: str = "") -> Path:
    file = folder / "Drawn.tla"
    extends = "EXTENDS Bags, FiniteSets, Integers, Sequences"
    file.write_text(f"---- MODULE Drawn ----\n{extends}\n{body}\n====\n")
    file.with_suffix(".cfg").write_text(f"INIT Init\nNEXT Next\n{config}\n")
    return file


def draw_module(rng: random.Random, network: str) -> str:
    empty, add, is_next, remove, everything, cleared = NETWORKS[network]
    message, sender, receiver, serial = rng.choice(FORMATS)
    parameters, handle, binding = rng.choice(HANDLERS)
    steps = [r"\E p, q \in Node : Send(p, q)", handle, handle, "Count"]
    steps += rng.sample([r"\E m \in All : Lose(m)", r"\E q \in Node : Reset(q)"], rng.randint(0, 2))
    relation = r" \/ ".join(f"({step})" for step in dict.fromkeys(steps))
    return rf"""CONSTANT Node
VARIABLES net, clock, sent, got, size
Range(s) == {{s[i] : i \in DOMAIN s}}
From(m) == {sender}
To(m) == {receiver}
All == {everything}
Init == /\ net = {empty} /\ clock = 10 /\ size = 0
        /\ sent = [p \in Node |-> 0] /\ got = [p \in Node |-> 0]
Send(p, q) == LET id == clock m == {message} IN
    /\ p # q /\ Cardinality(All) < {99 if network == "kept" else 4} /\ net' = {add}
    /\ clock' = clock + 1 /\ sent' = [sent EXCEPT ![p] = id] /\ UNCHANGED <<got, size>>
Handle({parameters}) == {binding}
    /\ p = From(m) /\ q = To(m) /\ {is_next} /\ got[q] # {serial} /\ net' = {remove}
    /\ got' = [got EXCEPT ![q] = {serial}] /\ UNCHANGED <<clock, sent, size>>
Lose(m) == LET p == From(m) q == To(m) IN
    {is_next} /\ net' = {remove} /\ UNCHANGED <<clock, sent, got, size>>
Reset(q) == net' = {cleared} /\ got' = [got EXCEPT ![q] = 0] /\ UNCHANGED <<clock, sent, size>>
Count == size' = Cardinality(All) /\ UNCHANGED <<net, clock, sent, got>>
Next == {relation}"""


def list_arrows(diagram: Diagram) -> set[tuple[object, ...]]:
    received = [x for x in diagram.arrows if x.fate == "received"]
    return {
        (str(x.sender).strip('"'), x.start, str(x.receiver).strip('"'), x.end) for x in received
    }


def check_random_module(seed: int, folder: Path) -> int:
    rng = random.Random(seed)
    network = list(NETWORKS)[seed % len(NETWORKS)]
    file = write_module(folder, draw_module(rng, network), f"CONSTANT Node = {rng.choice(NODES)}")
    run = spectrace.explorer(file)
    sends, expected = {}, set()
    for number in range(1, 16):
        before = run.state
        name = rng.choice([label.partition("(")[0] for label in run.next])
        run.take(rng.choice([n for n, label in enumerate(run.next) if label.startswith(name)]))
        for variable in ("sent", "got"):
            old, new = (x[variable] for x in (before, run.state))
            for node in range(1, 4) if isinstance(new, tuple) else new:
                at = node - 1 if isinstance(new, tuple) else node
                if variable == "sent" and old[at] != new[at]:
                    sends[new[at]] = (str(node), number)
                elif new[at] not in (0, old[at]):
                    expected.add((*sends[new[at]], str(node), number))
    diagram = run.diagram(title="")
    assert list_arrows(diagram) == expected, (seed, run.labels)
    assert diagram_from_itf(json.loads(run.itf()), "").arrows == diagram.arrows
    printed = "\n".join(line.plain for line in run.trace.drawer.lines())
    drawn = html.unescape(re.sub("<[^>]*>", "", run.html()))
    run.save(folder / "trace.json")
    shown = str(spectrace.show(folder / "trace.json"))
    for line in printed.partition("\n 1  ")[2].splitlines():
        assert line.strip() in drawn and line.strip() in shown
    return len(expected)


def test_a_random_module(tmp_path: Path) -> None:
    assert check_random_module(2, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(4, 200, in_ci=48), ids=str)
def test_random_modules_get_exactly_their_arrows(seeds: range, tmp_path: Path) -> None:
    assert sum(check_random_module(seed, tmp_path) for seed in seeds) > len(seeds)


def draw(folder: Path, body: str, *steps: str, config: str = "") -> Diagram:
    run = spectrace.explorer(write_module(folder, body, config))
    for step in steps:
        run.take(step)
    return run.diagram(title="")


VOTING = r"""VARIABLES state, votes, decided, msgs
Init == state = <<0, 0>> /\ votes = {} /\ decided = FALSE /\ msgs = {}
Vote(p) == /\ state' = [state EXCEPT ![p] = 1] /\ msgs' = msgs \cup {[type |-> "yes", by |-> p]}
           /\ UNCHANGED <<votes, decided>>
Count(p) == /\ [type |-> "yes", by |-> p] \in msgs /\ votes' = votes \cup {p}
            /\ UNCHANGED <<state, decided, msgs>>
Decide(ballot) == /\ votes # {} /\ decided' = TRUE /\ msgs' = msgs \cup {[type |-> "go"]}
                  /\ UNCHANGED <<state, votes>>
Learn(p) == /\ [type |-> "go"] \in msgs /\ state' = [state EXCEPT ![p] = 2]
            /\ UNCHANGED <<votes, decided, msgs>>
Next == \E p \in 1..2 : Vote(p) \/ Count(p) \/ Decide(p) \/ Learn(p)"""
VOTING_STEPS = ("Vote(1)", "Count(1)", "Decide(1)", "Learn(2)")


def test_a_coordinator_gets_a_lane_of_its_own(tmp_path: Path) -> None:
    diagram = draw(tmp_path, VOTING, *VOTING_STEPS)
    assert diagram.lanes == ["votes, decided", "1", "2"]
    assert list_arrows(diagram) == {("1", 1, "votes, decided", 2), ("votes, decided", 3, "2", 4)}


def test_the_limit_of_work_is_reported(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(messages, "MAX_UNITS", 0)
    diagram = draw(tmp_path, VOTING, *VOTING_STEPS)
    assert diagram.facts == ["arrows were inferred only after step 4"] and not diagram.arrows


def test_shared_data_is_no_message(tmp_path: Path) -> None:
    body = r"""VARIABLES free, held, waiting, log
Init == free = {} /\ held = <<"key", "">> /\ waiting = {} /\ log = <<<<>>, <<>>>>
Wait(p) == held[p] = "" /\ waiting' = waiting \cup {p} /\ UNCHANGED <<free, held, log>>
Release(p) == /\ held[p] # "" /\ free' = {held[p]} /\ held' = [held EXCEPT ![p] = ""]
              /\ \E q \in waiting : waiting' = waiting \ {q}
              /\ log' = [log EXCEPT ![p] = Append(@, [by |-> p])]
Acquire(p) == /\ \E x \in free : held' = [held EXCEPT ![p] = x] /\ free' = free \ {x}
              /\ log' = [log EXCEPT ![p] = log[1]] /\ UNCHANGED waiting
Next == \E p \in 1..2 : Wait(p) \/ Release(p) \/ Acquire(p)"""
    diagram = draw(tmp_path, body, "Wait(2)", "Release(1)", "Acquire(2)")
    assert [step.event.process for step in diagram.steps] == ["2", "1", "2"]
    assert not diagram.arrows


@pytest.mark.parametrize(
    ("actions", "steps", "expected"),
    [
        pytest.param(
            r"""Ask(p) == /\ own' = [own EXCEPT ![p] = 1] /\ UNCHANGED <<box, count>>
                          /\ msgs' = msgs \cup {[type |-> "ask", by |-> p]}
Note(m) == m \in msgs /\ msgs' = {} /\ box' = [box EXCEPT ![m.by] = {7}] /\ UNCHANGED <<own, count>>
Grant(p) == \E x \in box[p] : box' = [box EXCEPT ![p] = {}] /\ count' = x /\ UNCHANGED <<own, msgs>>
Next == (\E p \in 1..2 : Ask(p) \/ Grant(p)) \/ \E m \in msgs : Note(m)""",
            ["Ask(1)", "Note", "Grant(1)"],
            [],
            id="a table of the server",
        ),
        pytest.param(
            r"""Put(p) == /\ own' = [own EXCEPT ![p] = 1] /\ UNCHANGED <<msgs, count>>
                          /\ box' = [box EXCEPT ![p] = {[from |-> p, to |-> 3 - p]}]
Expire(p) == /\ \E m \in box[p] : box' = [box EXCEPT ![p] = @ \ {m}]
             /\ own' = [own EXCEPT ![p] = 2] /\ UNCHANGED <<msgs, count>>
Next == \E p \in 1..2 : Put(p) \/ Expire(p)""",
            ["Put(1)", "Expire(1)"],
            [],
            id="a buffer of the sender",
        ),
        pytest.param(
            r"""Vote(p) == /\ own' = [own EXCEPT ![p] = 1] /\ UNCHANGED <<box, count>>
                           /\ msgs' = msgs \cup {<<"yes", p>>}
Count == <<"yes", 1>> \in msgs /\ count' = 1 /\ UNCHANGED <<own, box, msgs>>
Tell(p) == /\ count = 1 /\ box' = [box EXCEPT ![p] = {0}] /\ msgs' = msgs \cup {<<"go">>}
           /\ UNCHANGED <<own, count>>
Learn(p) == <<"go">> \in msgs /\ own' = [own EXCEPT ![p] = 2] /\ UNCHANGED <<box, count, msgs>>
Next == Count \/ \E p \in 1..2 : Vote(p) \/ Tell(p) \/ Learn(p)""",
            ["Vote(1)", "Count", "Tell(2)", "Learn(1)"],
            [("1", 1, "count", 2)],
            id="a coordinator with keys",
        ),
    ],
)
def test_misleading_keys_give_no_wrong_arrow(
    tmp_path: Path, actions: str, steps: list[str], expected: list[object]
) -> None:
    init = r"Init == own = <<0, 0>> /\ box = <<{}, {}>> /\ msgs = {} /\ count = 0"
    diagram = draw(tmp_path, f"VARIABLES own, box, msgs, count\n{init}\n{actions}", *steps)
    assert list(list_arrows(diagram)) == expected


@pytest.mark.parametrize(
    ("rest", "expected"), [("Tail(jobs)", [1, 2]), ("SubSeq(jobs, 1, Len(jobs) - 1)", [])]
)
def test_equal_messages_need_a_known_order(tmp_path: Path, rest: str, expected: list[int]) -> None:
    body = rf"""VARIABLES jobs, n
Init == jobs = <<>> /\ n = <<0, 0, 0>>
Push(self) == jobs' = Append(jobs, [job |-> 1]) /\ n' = [n EXCEPT ![self] = 1]
Pop(self) == jobs # <<>> /\ jobs' = {rest} /\ n' = [n EXCEPT ![self] = @ + 1]
Next == \E p \in 1..3 : Push(p) \/ Pop(p)"""
    diagram = draw(tmp_path, body, "Push(1)", "Push(2)", "Pop(3)", "Pop(3)")
    assert [arrow.start for arrow in diagram.arrows] == expected


def test_arrays_and_balances_are_neither_processes_nor_bags(tmp_path: Path) -> None:
    body = r"""VARIABLES n, array, balance
Init == n = <<0, 0>> /\ array = <<0, 0, 0>> /\ balance = [z |-> 0]
Step(p) == /\ n' = [n EXCEPT ![p] = @ + 1] /\ array' = [array EXCEPT ![1] = @ + 1]
           /\ balance' = IF array[1] % 2 = 0 THEN [z |-> 0, a |-> -1] ELSE [z |-> 0]
Next == \E p \in 1..2 : Step(p)"""
    diagram = draw(tmp_path, body, "Step(1)", "Step(2)", "Step(1)", "Step(2)")
    assert diagram.lanes == ["1", "2"] and not diagram.arrows
    assert [path for path, _ in diagram.first] == ["n[1]", "n[2]", "array", "balance"]


def test_a_duplicate_comes_from_the_first_sender(tmp_path: Path) -> None:
    body = r"""VARIABLES sent, got, link
Init == sent = FALSE /\ got = 0 /\ link = <<>>
Put == ~sent /\ sent' = TRUE /\ link' = Append(link, "hello") /\ UNCHANGED got
Duplicate == link # <<>> /\ link' = Append(link, Head(link)) /\ UNCHANGED <<sent, got>>
Get == link # <<>> /\ link' = Tail(link) /\ got' = got + 1 /\ UNCHANGED sent
Next == Put \/ Duplicate \/ Get"""
    diagram = draw(tmp_path, body, "Put", "Duplicate", "Get", "Get")
    assert list_arrows(diagram) == {("sent", 1, "got", 3), ("sent", 1, "got", 4)}


@pytest.mark.slow
def test_the_processes_of_pluscal(tmp_path: Path) -> None:
    body = r"""(* --algorithm Ask
variables requests = <<>>, replies = [c \in 1..2 |-> {}];
process Server = 0 begin
  serve: await requests # <<>>;
         replies[Head(requests)] := {"ok"}; requests := Tail(requests);
end process;
process Client \in 1..2 begin
  ask: requests := Append(requests, self);
  wait: await "ok" \in replies[self];
end process;
end algorithm *)"""
    diagram = draw(tmp_path, body, "ask(2)", "ask(1)", "serve", "wait(2)")
    assert list_arrows(diagram) == {("2", 1, "0", 3), ("0", 3, "2", 4)}


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("[in |-> <<{M(1)}>>]", "[in |-> <<{M(2)}>>]", "x.in[1]: loses M(1), gains M(2)"),
        ("<<M(1), M(2)>>", "<<M(2), M(3)>>", "x: loses its head M(1), appends M(3)"),
        ("<<M(1), M(2), M(3)>>", "<<M(1), M(3)>>", "x: loses M(2)"),
        ("SetToBag({M(1), M(2)})", "SetToBag({M(2), M(3)})", "x: loses M(1), gains M(3)"),
        ("<<M(1), M(2), M(3)>>", "<<M(3), M(2)>>", "x: loses M(1), M(2), appends M(2)"),
        (r"[m \in {M(1)} |-> 30]", r"[m \in {M(1)} |-> 26]", "x[M(1)]: 30 → 26"),
    ],
    ids=["nested", "queue", "middle", "bag", "reordered", "counter"],
)
def test_values_show_what_they_gain_and_lose(
    tmp_path: Path, old: str, new: str, expected: str
) -> None:
    text = "a" * 50
    body = f'VARIABLE x\nM(n) == [n |-> n, t |-> "{text}"]\nInit == x = {old}\nNext == x\' = {new}'
    (effect,) = draw(tmp_path, body, "Next").steps[0].list_effects()
    assert effect.text.replace("[n |-> ", "M(").replace(f', t |-> "{text}"]', ")") == expected


def list_lanes(diagram: Diagram) -> list[str | None]:
    return [step.event.process for step in diagram.steps]


@pytest.mark.parametrize("syncs", ["[disk EXCEPT ![p] = 1]", "disk"], ids=["disk", "nothing"])
@pytest.mark.parametrize("left", [r"out \ {m}", "out"], ids=["moved", "copied"])
def test_own_collections_are_no_channels(tmp_path: Path, syncs: str, left: str) -> None:
    body = rf"""VARIABLES out, net, kept, disk, n
Init == out = {{}} /\ net = {{}} /\ kept = <<{{}}, {{}}>> /\ disk = <<0, 0>> /\ n = <<0, 0>>
Queue(p) == /\ out' = {{[src |-> p, dst |-> 3 - p]}} /\ n' = [n EXCEPT ![p] = 1]
            /\ UNCHANGED <<net, kept, disk>>
Flush(p) == \E m \in out : /\ m.src = p /\ out' = {left} /\ net' = {{m}} /\ disk' = {syncs}
                           /\ UNCHANGED <<kept, n>>
Keep(p) == \E m \in net : /\ m.dst = p /\ net' = net \ {{m}} /\ kept' = [kept EXCEPT ![p] = {{m}}]
                          /\ UNCHANGED <<out, disk, n>>
Tally(p) == \E m \in kept[p] : n' = [n EXCEPT ![p] = 2 + m.src] /\ UNCHANGED <<out, net, kept, disk>>
Next == \E p \in 1..2 : Queue(p) \/ Flush(p) \/ Keep(p) \/ Tally(p)"""
    diagram = draw(tmp_path, body, "Queue(1)", "Flush(1)", "Keep(2)", "Tally(2)")
    assert list_lanes(diagram) == ["1", "1", "2", "2"]
    assert list_arrows(diagram) == {("1", 2, "2", 3)}


def test_no_process_is_invented(tmp_path: Path) -> None:
    body = r"""CONSTANT Disk
VARIABLES net, blocks, left, right, lock
Init == net = {} /\ blocks = [d \in Disk |-> {}] /\ left = 0 /\ right = 0 /\ lock = 0
Ask(op) == net' = {[op |-> op, at |-> CHOOSE d \in Disk : TRUE]} /\ lock' = lock + 1
Left == Ask("put") /\ left' = 1 /\ UNCHANGED <<blocks, right>>
Right == Ask("get") /\ right' = 1 /\ UNCHANGED <<blocks, left>>
Put == \E m \in net : /\ m.op = "put" /\ net' = (net \ {m}) \cup {[op |-> "ok"]}
                      /\ blocks' = [blocks EXCEPT ![m.at] = {<<7>>}] /\ UNCHANGED <<left, right, lock>>
Get == \E m \in net : /\ m.op = "get" /\ UNCHANGED <<blocks, left, right, lock>>
                      /\ \E b \in blocks[m.at] : net' = (net \ {m}) \cup {[op |-> b]}
Done == [op |-> "ok"] \in net /\ left' = 2 /\ UNCHANGED <<net, blocks, right, lock>>
Next == Left \/ Right \/ Put \/ Get \/ Done"""
    steps = "Left", "Put", "Done", "Right", "Get"
    diagram = draw(tmp_path, body, *steps, config="CONSTANT Disk = {d}")
    assert list_lanes(diagram) == [None] * 5 and not diagram.arrows


def test_a_coordinator_may_pass_on_from_one_variable_to_the_next(tmp_path: Path) -> None:
    body = r"""VARIABLES net, st, heard, chosen, told
Init == net = {} /\ st = <<0, 0>> /\ heard = 0 /\ chosen = 0 /\ told = 0
Ask(p) == net' = {[k |-> "ask"]} /\ st' = [st EXCEPT ![p] = 1] /\ UNCHANGED <<heard, chosen, told>>
Hear == \E m \in net : net' = net \ {m} /\ heard' = 1 /\ UNCHANGED <<st, chosen, told>>
Choose == heard = 1 /\ chosen' = 1 /\ UNCHANGED <<net, st, heard, told>>
Tell == chosen = 1 /\ told' = 1 /\ UNCHANGED <<net, st, heard, chosen>>
Next == Hear \/ Choose \/ Tell \/ \E p \in 1..2 : Ask(p)"""
    diagram = draw(tmp_path, body, "Ask(1)", "Hear", "Choose", "Tell")
    assert list_lanes(diagram)[1:] == ["heard, chosen, told"] * 3 and len(diagram.arrows) == 1


def test_a_kept_broadcast_is_received_and_not_passed_on(tmp_path: Path) -> None:
    body = r"""CONSTANTS a, b
VARIABLES net, kept, last
P == {a, b}
Init == net = {} /\ kept = [p \in P |-> {}] /\ last = [p \in P |-> [q \in P |-> 0]]
Say(p) == /\ net' = {[from |-> p, n |-> 1], [to |-> p, n |-> 2]}
          /\ last' = [last EXCEPT ![p][p] = 1] /\ UNCHANGED kept
Hear(p) == \E m \in net : /\ m.n = 1 /\ kept' = [kept EXCEPT ![p] = {m}]
                          /\ last' = [last EXCEPT ![p][m.from] = 1] /\ UNCHANGED net
Wake(p) == \E m \in net : /\ m.n = 2 /\ m.to = p /\ net' = net \ {m}
                          /\ last' = [last EXCEPT ![p][p] = 2] /\ UNCHANGED kept
Next == \E p \in P : Say(p) \/ Hear(p) \/ Wake(p)"""
    diagram = draw(tmp_path, body, "Say(a)", "Hear(b)", "Wake(a)", config="CONSTANTS a = a b = b")
    assert list_lanes(diagram) == ["a", "b", "a"]
    assert [(x.sender, x.receiver) for x in diagram.arrows] == [("a", "b"), ("a", "a")]


def test_a_message_that_is_marked_as_lost(tmp_path: Path) -> None:
    body = r"""VARIABLES net, n
Init == net = <<>> /\ n = <<0, 0>>
Send(p, k) == /\ net' = [m \in DOMAIN net \cup {[k |-> k]} |-> IF m.k = k THEN k ELSE net[m]]
              /\ n' = [n EXCEPT ![p] = @ + 1]
Take(p) == \E m \in DOMAIN net : /\ net[m] = 1 /\ net' = [net EXCEPT ![m] = 0]
                                 /\ n' = [n EXCEPT ![p] = 9]
Next == \E p \in 1..2 : Take(p) \/ \E k \in {-1, 1} : Send(p, k)"""
    diagram = draw(tmp_path, body, "Send(1, 1)", "Send(1, -1)", "Take(2)")
    assert list_arrows(diagram) == {("1", 1, "2", 3)}
    assert next(diagram.steps[1].list_effects()).text == "net[[k |-> -1]]: (none) → -1"
