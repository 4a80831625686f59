"""`--reduce` keeps apart local states whose steps have different effects.

In each spec, `Flip` changes a variable that no property reads, and only afterwards can the property
be violated.
"""

import pytest

import spectrace

pytestmark = pytest.mark.verdict

SENDER = """single process A
    var flipped: bool = false
    var done: bool = false
    action Flip
        require not done
        flipped := true
    action Go
        require not done
        done := true
"""
WORKERS = SENDER.replace("single process A", "process Node")

SPECS = {
    "copies in a bag": f"""network bag
message Coin(n: 0..1)
{SENDER}        for i in 0..(2 if flipped else 1)
            send Coin(0)
single process B
    var coins: 0..3 = 0
    on Coin(_)
        coins := coins + 1
invariant P: coins < 3
instance i:
""",
    "order of two kinds in a channel": f"""network fifo
message Open
message Close
{SENDER}        if flipped
            send Close
        send Open
        if not flipped
            send Close
single process B
    var opened: bool = false
    var early: bool = false
    on Open
        opened := true
    on Close
        early := not opened
invariant P: not early
instance i:
""",
    "copies in a channel": f"""network fifo
message Tick
{SENDER}        send Tick
        if flipped
            send Tick
single process B
    var ticks: 0..2 = 0
    on Tick
        ticks := ticks + 1
invariant P: ticks < 2
instance i:
""",
    "a ghost in a loop": f"""ghost rounds: 0..3 = 0
{SENDER}        for i in 0..(2 if flipped else 0)
            rounds += 1
invariant P: rounds < 3
instance i:
""",
    "a bound reads all processes after an overflow": f"""sort Node
{WORKERS}        excused := not flipped
        level := level + 1
        excused := not excused
    var excused: bool = false
    var level: 0..0 = 0
instance i: Node = 2, bound forall n: Node. level[n] <= 0 or excused[n]
""",
    "a bound reads `in_flight` after an overflow": f"""network bag
message Note
{SENDER}        level := level + 1
        if flipped
            send Note
    var level: 0..0 = 0
single process B
    on Note
        require false
instance i: bound level <= 0 or in_flight > 0
""",
    "a parameter decides between a fault and no step": """sort Node
param root: Node
process Node
    var target: Node? = none
    var level: 0..0 = 0
    action Aim(n: Node)
        target := n
    action Go
        if target == root
            level := level + 1
        else
            require false
instance i: Node = 2
""",
    "a parameter decides in a loop": f"""sort Node
param root: Node
message Wake
{SENDER}        for n in Node
            if (n == root) != flipped
                send Wake to n
process Node
    var awake: bool = false
    on Wake
        awake := true
invariant P: forall n: Node. awake[n] implies n == root
instance i: Node = 3
""",
    "a forged message that the protocol never sends": f"""network bag
message Order
single process Liar
    on restart
        send Order
{SENDER}    on Order
        obeyed := flipped
    var obeyed: bool = false
invariant P: not obeyed
instance i: fault byzantine(Liar) <= 1
""",
    "a bound asks who is Byzantine": f"""message Noise
single process Liar
    action Talk
        send Noise
{SENDER}        level := 1 if flipped else 2
    var level: 0..0 = 0
    on Noise
        require false
instance i: fault byzantine(Liar) <= 1, bound level == 0 or (level == 1 and byzantine(Liar))
""",
    "an index of a ghost is out of range before a guard": f"""ghost marks: seq[bool, 2] = []
{SENDER}        if flipped
            marks[0] := true
        require false
instance i:
""",
    "the network overflows before a guard": f"""network bag capacity 1
message Coin
{SENDER}        if flipped
            send Coin
            send Coin
        require false
single process B
    on Coin
        require false
instance i:
""",
    "a process without variables discards": f"""sort Node
message Ask(about: Node)
ghost asked: bool = false
{SENDER}        choose n in Node
        require flipped
        send Ask(n)
process Node
    on Ask(n)
        discard n != self
        asked := true
invariant P: not asked
instance i: Node = 2
""",
}


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize("name", SPECS)
def test_the_violation_is_found_with_reduce(name, tmp_path):
    path = tmp_path / "effects.spec"
    path.write_text(f"protocol effects\nterminal: true\n{SPECS[name]}")
    plain = spectrace.check(path, engine="python")
    assert plain.verdict in ("violated", "spec_fault")
    reduced = spectrace.check(path, reduce=True)
    assert (reduced.verdict, reduced.property) == (plain.verdict, plain.property)
    assert len(reduced.trace) == len(plain.trace)
