"""Random TLA+ specs with a set of messages, a bag of them, and functions of nodes.

Each step counts, and from some count on a few steps give the variables values of other shapes.
"""

from __future__ import annotations

import random

from tla_text import module_text

LIBRARY = "Integers, Sequences, FiniteSets, TLC, Bags, BagsExt, FiniteSetsExt"
VARIABLES = ["net", "bag", "level", "inbox", "info", "count"]
INIT = r"""net = {} /\ bag = <<>> /\ level = [n \in Node |-> 0] /\ inbox = [k \in 1..3 |-> {}]
    /\ info = [low |-> 0, high |-> 1, log |-> <<>>, owner |-> none] /\ count = 0"""

RECORDS = [
    '[kind |-> "ask", n |-> level[i], to |-> j]',
    '[kind |-> "ask", n |-> k, to |-> i]',
    '[kind |-> "tell", n |-> k, to |-> j]',
    '[kind |-> "vote", n |-> info.low, to |-> j, by |-> i]',
    '[kind |-> "copy", log |-> info.log, n |-> k, to |-> i]',
]
TUPLES = ['<<"ask", k, j>>', '<<"tell", level[i], i>>', '<<"vote", k, i, j>>']
# In these, MSG is a new message, and KIND, NUM and TO are the fields of the message m.
GUARDS = r"""
    i # j; level[i] <= level[j]; level[i] + k < 4; level[j] \in {0, k}; k \notin inbox[k];
    info.owner \in {none, i}; info.low < info.high; Len(info.log) < 2; inbox[k] = {}; net # {};
    MSG \notin net; MSG \notin DOMAIN bag; Cardinality(net) < 3; BagCardinality(bag) < 3;
    \E m \in net : KIND = "ask" /\ TO = i; \A m \in net : KIND = "tell" => NUM >= k - 1;
    ~\E m \in DOMAIN bag : bag[m] > 0 /\ TO = j; Cardinality({m \in net : NUM = k}) < 2;
    {NUM : m \in net} \subseteq 0..k; (\E m \in net : TO = j) \/ level[i] = 0; bag # <<>>;
    \E s \in SUBSET Node : i \in s /\ \A n \in s : level[n] <= k; ~BagIn(MSG, bag);
    ENABLED (\E m \in net : net' = net \ {m} /\ TO = i); \A x \in DOMAIN inbox : k \in inbox[x] => x > 1;
    IF net = {} THEN TRUE ELSE (CHOOSE m \in net : TRUE) # MSG; CopiesIn(MSG, bag) < 2;
    MSG \notin <<bag, net>>[2]; \A m \in [all |-> net, odd |-> 1 \div (3 - count)].all : NUM <= k
"""
UPDATES = {
    "net": r"""net \cup {MSG}; {MSG} \cup net; net \ {MSG}; net \cup {MSG, MSG}; (net \ {OLD}) \cup {MSG};
        {m \in net : NUM # k}; IF level[i] = 0 THEN net \cup {MSG} ELSE net \ {OLD};
        net \cup {MSG : x \in Node}; net \ DOMAIN bag; {MSG}; net \cap DOMAIN bag;
        <<net \cup {MSG}, bag>>[1]""",
    "bag": r"""bag @@ (MSG :> 1); (MSG :> 2) @@ bag; [bag EXCEPT ![OLD] = (@ + 1) % 3]; BagAdd(bag, MSG);
        BagRemove(bag, OLD); bag @@ [m \in net |-> 1]; bag (-) SetToBag({OLD});
        [m \in DOMAIN bag |-> IF TO = i THEN 1 ELSE bag[m]]; [bag EXCEPT ![OLD] = 1] @@ (MSG :> 1);
        IF MSG \in DOMAIN bag THEN [bag EXCEPT ![MSG] = 2] ELSE bag (+) SetToBag({MSG});
        [[all |-> bag, old |-> net].all EXCEPT ![OLD] = 2]""",
    "level": r"""[level EXCEPT ![i] = (@ + 1) % 3]; [level EXCEPT ![i] = k, ![j] = @ - level[j]];
        [n \in Node |-> IF n = j THEN level[i] ELSE level[n]]""",
    "inbox": r"""[inbox EXCEPT ![k] = @ \cup {level[i]}]; [inbox EXCEPT ![3] = inbox[k], ![k] = {}];
        [x \in 1..3 |-> inbox[x] \cup {k}]; [inbox EXCEPT ![k + level[j]] = {k}]""",
    "info": r"""[info EXCEPT !.low = k, !.owner = i]; [info EXCEPT !.high = (@ + level[j]) % 3];
        [info EXCEPT !.log = IF @ = <<>> THEN <<k>> ELSE Tail(@)]; [info EXCEPT !.owner = none]""",
}
ODD_UPDATES = {
    "net": r"""net \cup {none}; net \cup {[kind |-> "odd", n |-> 1073741824, to |-> i]}; none;
        net \cup {<<"odd", 1, i>>}; net \cup {[kind |-> 1, n |-> 1, to |-> i]}; {}; {1}""",
    "bag": r"""bag @@ (none :> 1); <<1, 2>>; [kind |-> 1]; bag @@ (MSG :> {}); {}; <<>>""",
    "level": r"""level @@ (none :> 0); [level EXCEPT ![i] = 1073741823]; [level EXCEPT ![j] = none];
        [n \in {i} |-> 1]""",
    "inbox": r"""Append(inbox, {1}); Tail(inbox); [x \in 0..3 |-> {}]; [inbox EXCEPT ![k] = 1..10];
        [inbox EXCEPT ![k] = {"a"}]; [inbox EXCEPT ![k] = {none}]""",
    "info": r"""[extra |-> 1] @@ info; [info EXCEPT !.log = "text"]; [info EXCEPT !.low = -1073741824];
        [info EXCEPT !.owner = [n |-> 1]]""",
}
INVARIANTS = r"""
    level \in [Node -> Int]; inbox \in [1..3 -> SUBSET Nat]; \A m \in net : NUM < 4; count < 9;
    \A m \in DOMAIN bag : bag[m] \in 0..4; Cardinality(net) + Cardinality(DOMAIN bag) < 7;
    net \subseteq {m \in net : TO \in Node}; net \in SUBSET (net \cup DOMAIN bag); info.low <= 2
"""
CONSTRAINTS = r"Cardinality(net) < 4; Cardinality(DOMAIN bag) < 3; \A n \in Node : level[n] < 2"
STEP_PROPERTIES = r"net' # net; count' > count; bag' = bag \/ Cardinality(DOMAIN bag') < 5"


def draw_network(rng: random.Random, is_odd: bool) -> tuple[str, str]:
    """A module and its configuration. If it `is_odd`, values change their shapes."""
    has_records = rng.random() < 0.75
    messages = RECORDS if has_records else TUPLES
    fields = ("m.kind", "m.n", "m.to") if has_records else ("m[1]", "m[2]", "m[3]")

    def draw(choices: str) -> str:
        text = rng.choice(choices.split(";")).strip()
        for name, field in zip(("KIND", "NUM", "TO"), fields, strict=True):
            text = text.replace(name, field)
        while "MSG" in text:
            text = text.replace("MSG", rng.choice(messages), 1)
        return text

    def draw_action(updates: dict[str, str], first_count: int) -> str:
        parts = [f"({draw(GUARDS)})" for _ in range(rng.randrange(3))]
        changed = rng.sample(sorted(updates), rng.randint(1, 3) if updates is UPDATES else 1)
        parts += [f"{name}' = ({draw(updates[name])})" for name in changed]
        kept = ", ".join(name for name in VARIABLES[:-1] if name not in changed)
        body = " /\\ ".join([*parts, f"UNCHANGED <<{kept}>>", "count' = count + 1"])
        if "OLD" in body:
            body = (
                f"\\E old \\in {rng.choice(['net', 'DOMAIN bag'])} : {body.replace('OLD', 'old')}"
            )
        names = "i, j \\in Node, k \\in 1..2"
        return f"(count \\in {first_count}..{depth - 1} /\\ \\E {names} : {body})"

    depth = rng.randint(3, 4)
    sending = [{"net": "net \\cup {MSG}"}, {"bag": "BagAdd(bag, MSG)"}]
    actions = [draw_action(updates, 0) for updates in [rng.choice(sending), UPDATES, UPDATES]]
    actions += [draw_action(ODD_UPDATES, rng.randint(2, depth - 1)) for _ in range(is_odd)]
    rng.shuffle(actions)
    shown = rng.sample(VARIABLES[:-1], 4) + rng.choice([[], ["Cardinality(net)"]])
    lines = [
        "CONSTANTS Node, none",
        f"VARIABLES {', '.join(rng.sample(VARIABLES, len(VARIABLES)))}",
        f"Init == {INIT}",
        "Next == " + " \\/ ".join(actions),
        f"Safe == ({draw(INVARIANTS)}) /\\ ({draw(INVARIANTS)})",
        f"Small == {draw(CONSTRAINTS)}",
        f"Steady == [][{draw(STEP_PROPERTIES)}]_<<net, bag, inbox>>",
        f"Shown == <<{', '.join(shown)}, count>>",
        "Renamings == Permutations(Node)",
    ]
    optional = ["INVARIANT Safe", "CONSTRAINT Small", "PROPERTY Steady", "VIEW Shown"]
    settings = [line for line in optional if rng.random() < 0.35]
    settings += ["SYMMETRY Renamings"] * (rng.random() < 0.45)
    nodes = "{n1, n2, n3}" if "SYMMETRY Renamings" in settings and depth == 3 else "{n1, n2}"
    config = f"CONSTANTS Node = {nodes} none = none INIT Init NEXT Next CHECK_DEADLOCK FALSE"
    return module_text("\n".join(lines), LIBRARY), "\n".join([config, *settings, ""])
