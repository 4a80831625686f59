"""Draws TLA+ modules over a set S and a number N, whose variables mix all kinds of values."""

from __future__ import annotations

import re
from pathlib import Path
from random import Random

# For each kind: the expressions without operands, and the others. `<kind>` is an operand,
# `<kind x:other>` one that may use x, and `$` makes a name unique.
GRAMMAR = {
    "node": ("", "IF <bool> THEN <node> ELSE <node> ; <message>.to ; <pair>[1]"),
    "owner": ("Nil ; <node>", "IF <bool> THEN <owner> ELSE <owner> ; Other"),
    "word": ('"a" ; "b" ; "c"', 'CASE <bool> -> <word> [] OTHER -> "d" ; <message>.type'),
    "number": (
        "0 ; 1 ; 2 ; N ; N - 1 ; -1",
        r"""(<number> + 1) % 3 ; <number> % N ; Cardinality(<nodes>) ; Len(<log>) ; <counts>[<node>]
        ; <number> \div 2 ; <pair>[2] ; <row>[1] ; <row>[N] ; <record>.a
        ; LET k$ == <number> t$ == <table> IN IF k$ \in DOMAIN t$ THEN t$[k$] ELSE 0
        ; LET s$ == <numbers> \cup {0} IN CHOOSE x$ \in s$ : \A y$ \in s$ : x$ >= y$
        ; CopiesIn(<message>, <bag>) ; BagCardinality(<bag>) ; CopiesIn(<number>, <tally>)
        ; <total> ; Min({<number x$:node> : x$ \in S}) ; Max(<numbers> \cup {N})""",
    ),
    "total": (
        r"""SumFunction(<log>) ; SumFunction(<table>) ; SumSet({<number>, <number>, 1}) ; Add(<log>)
        ; SumSet({x$ % 2 : x$ \in 1..3}) ; Least(<log>, <number>) ; Greatest(<numbers>)
        ; Weigh(<counts>, <nodes>) ; FoldLeft(LAMBDA t$, x$ : t$ + 2 * x$, <number>, <log>)
        ; FoldRight(LAMBDA x$, t$ : IF t$ < x$ + 1 THEN x$ + 1 ELSE t$, <log>, <number>)
        ; FoldSeq(+, 1, <log>) ; FoldFunctionOnSet(+, <number>, <counts>, <nodes>)
        ; FoldFunction(LAMBDA x$, t$ : IF x$ > t$ THEN t$ ELSE x$, 1, <counts>)
        ; ReduceSet(LAMBDA x$, t$ : 1 + t$, <nodes>, 2)""",
        "",
    ),
    "mixed": ("Nil ; Other ; <node> ; <number>", "<owner> ; IF <bool> THEN <mixed> ELSE <number>"),
    "nodes": (
        "{} ; S ; {<node>}",
        r"""<nodes> \cup <nodes> ; <nodes> \ {<owner>} ; <nodes> \cap <nodes> ; DOMAIN <partial>
        ; {x$ \in <nodes> : <bool x$:node>} ; {m$.to : m$ \in <messages>} ; UNION {<nodes>, <nodes>}""",
    ),
    "numbers": (
        "{} ; 1..N ; 2..N ; {0, 2} ; 0..<number>",
        r"""<numbers> \cup {<number>} ; <numbers> \ <numbers> ; DOMAIN <log> ; DOMAIN <table>
        ; {<number x$:node> : x$ \in <nodes>} ; (<number> + 1)..(<number> - 1)
        ; Collect(<log>) ; 1..(N - Cardinality(S))""",
    ),
    "pair": ("<<<node>, <number>>>", "[<pair> EXCEPT ![2] = <number>]"),
    "pairs": (
        r"{} ; {<<x$, y$>> : y$ \in <numbers>, x$ \in <nodes>}",
        r"<pairs> \cup {<pair>} ; <nodes> \X <numbers> ; <pairs> \ {<pair>}",
    ),
    "message": (
        '[type |-> <word>, to |-> <node>] ; [type |-> "n", to |-> <node>, n |-> <number>]',
        "[<message> EXCEPT !.to = <node>] ; IF <bool> THEN <message> ELSE <message>",
    ),
    "messages": (
        "{} ; {<message>}",
        r"""<messages> \cup {<message>} ; <messages> \ {<message>} ; [type : {"a"}, to : <nodes>]
        ; BagToSet(<bag>) ; {m$ \in DOMAIN <bag> : m$.to = <node>}
        ; {m$ \in <messages> : m$.type = "n" /\ m$.n > <number>}
        ; {[type |-> x$, to |-> y$] : x$ \in {"a", <word>}, y$ \in <nodes>}""",
    ),
    "bag": (
        r"EmptyBag ; [m$ \in {} |-> 0] ; SetToBag({<message>})",
        r"""<bag> (+) SetToBag(<messages>) ; <bag> (-) SetToBag({<message>}) ; <bag> (-) <bag>
        ; <bag> (+) <bag> ; BagAdd(<bag>, <message>) ; BagRemove(<bag>, <message>)
        ; BagRemoveAll(<bag>, <message>) ; With(<message>, <bag>) ; Without(<message>, <bag>)
        ; IF <bool> THEN <bag> ELSE <bag>
        ; BagAdd(<bag>, [type |-> "n", to |-> <node>, n |-> Cardinality(<nodes>)])
        ; With([type |-> "log", to |-> <node>, log |-> <log>], <bag>)""",
    ),
    "tally": (
        r"<<>> ; SetToBag(<numbers>) ; <number> :> 2",
        r"""BagAdd(<tally>, <number>) ; <tally> (-) <tally> ; ToBag(<log>) ; With(<number>, <tally>)
        ; BagUnion({<tally>, <tally>}) ; BagOfAll(LAMBDA x$ : x$ % 2, <tally>)
        ; Without(<number>, <tally>)""",
    ),
    "record": (
        r'[a |-> <number>, b |-> <number>] ; [x$ \in {"a", "b"} |-> <number>]',
        '[<record> EXCEPT ![<word>] = <number>] ; "a" :> <number>',
    ),
    "counts": (r"[x$ \in S |-> <number x$:node>]", "[<counts> EXCEPT ![<owner>] = <number>]"),
    "partial": (
        r"<<>> ; [x$ \in <nodes> |-> <owner x$:node>]",
        "(<node> :> <owner>) @@ <partial> ; [<partial> EXCEPT ![<node>] = <owner>]",
    ),
    "row": (r"[x$ \in 1..N |-> <number x$:number>]", "[<row> EXCEPT ![<number>] = <number>]"),
    "table": (
        r"[x$ \in 2..N |-> 0] ; [x$ \in {0, 2} |-> <number>] ; [x$ \in {0} \cup 1..N |-> x$]",
        "[<table> EXCEPT ![<number>] = <number>]",
    ),
    "log": (
        "<<>> ; <<<number>>> ; <<<number>, <number>>>",
        r"""Tail(Append(<log>, <number>)) ; SubSeq(<log> \o <<0, 1>>, 1, <number> % 3) ; <row>
        ; SelectSeq(<log>, LAMBDA x$ : x$ > <number>) ; [<log> EXCEPT ![<number>] = <number>]""",
    ),
    "bool": (
        r"<any> = <any> ; <any> # <any> ; <number> < <number> ; <number> >= <number>",
        r"""~<bool> ; <bool> /\ <bool> ; <bool> \/ <bool> ; <bool> => <bool> ; <bool> <=> <bool>
        ; <owner> \in <nodes> ; <number> \in <numbers> ; <message> \in <messages> ; <pair> \in <pairs>
        ; <nodes> \subseteq <nodes> ; <numbers> \in SUBSET <numbers> ; <log> \in Seq(<numbers>)
        ; <counts> \in [<nodes> -> Nat] ; <partial> \in [<nodes> -> S] ; <table> \in [<numbers> -> 0..1]
        ; <mixed> \in S \cup <numbers> ; <record> \in [a : <numbers>, b : Int] ; <row> \in {<log>}
        ; \A x$ \in <nodes> : <bool x$:node> ; \E x$ \in <numbers> : <bool x$:number>
        ; <log> \in BoundedSeq(<numbers>, <number>) ; \E s$ \in BoundedSeq({0, 2}, 2) : <bool s$:log>
        ; \E m$ \in <messages> : m$.to = <owner> /\ <bool m$:message>
        ; BagIn(<message>, <bag>) ; IsABag(<bag>) ; <bag> \sqsubseteq <bag> ; <bag> = EmptyBag
        ; \E m$ \in DOMAIN <bag> : <bool m$:message> ; SumBag(<tally>) > <number>
        ; \A <<x$, y$>> \in <pairs> : y$ = <number> => <bool x$:node>""",
    ),
}
RECURSIONS = r"""
RECURSIVE Add(_), Least(_, _), Weigh(_, _), Collect(_)
Add(s) == IF s = <<>> THEN 0 ELSE Head(s) + Add(Tail(s))
Least(s, b) == IF Len(s) = 0 THEN b ELSE LET r == Least(Tail(s), b) IN IF r <= s[1] THEN r ELSE s[1]
Weigh(f, T) == IF T = {} THEN 1 ELSE LET x == CHOOSE y \in T : TRUE IN Weigh(f, T \ {x}) + f[x]
Collect(s) == IF s = <<>> THEN {1} ELSE {Head(s) % 3} \cup Collect(Tail(s))
With(m, b) == IF m \in DOMAIN b THEN [b EXCEPT ![m] = @ + 1] ELSE b @@ (m :> 1)
Without(m, b) ==
  IF m \in DOMAIN b /\ b[m] <= 1 THEN [x \in DOMAIN b \ {m} |-> b[x]] ELSE [b EXCEPT ![m] = @ - 1]
Greatest(U) ==
  LET G[T \in SUBSET U] ==
    IF T = {} THEN 0
    ELSE LET x == CHOOSE y \in T : TRUE IN IF x >= G[T \ {x}] THEN x ELSE G[T \ {x}]
  IN G[U]
"""
OPERAND = re.compile(r"<([a-z]+)(?: (\w+):(\w+))?>")
VARIABLES = "uvw"


class Drawer:
    """first: the kind of the variable u, which is otherwise drawn."""

    def __init__(self, seed: int, first: str = "") -> None:
        self.random = Random(seed)
        self.count = 0
        self.kinds = {name: self.random.choice(list(GRAMMAR)) for name in VARIABLES}
        self.kinds["u"] = first or self.kinds["u"]

    def draw(self, kind: str, depth: int, names: dict[str, str]) -> str:
        known = [name for name in names if names[name] == kind]
        simple, others = GRAMMAR[kind]
        if known and (
            self.random.random() < (0.3 if depth > 0 else 0.8) or (not simple and depth < 1)
        ):
            return self.random.choice(known)
        forms = list(filter(None, f"{simple};{others * (depth > 0)}".split(";")))
        weights = [
            1 + 4 * any(f"<{x}>" in form for x in ("any", *self.kinds.values())) for form in forms
        ]
        self.count += 1
        form = self.random.choices(forms, weights)[0].strip().replace("$", str(self.count))
        compared = [kind for kind in self.kinds.values() if kind != "bool"] or ["number"]
        form = form.replace("<any>", f"<{self.random.choice(compared)}>")

        def fill(operand: re.Match[str]) -> str:
            bound = {operand[2]: operand[3]} if operand[2] else {}
            return self.draw(operand[1], depth - 1, names | bound)

        return f"({OPERAND.sub(fill, form)})"

    def draw_action(self) -> str:
        names = self.kinds | {"n": "node", "i": "number"}
        parts = [self.draw("bool", 1, names)] if self.random.random() < 0.5 else []
        for name, kind in self.kinds.items():
            value = self.draw(kind, 2, names) if self.random.random() < 0.6 else name
            parts.append(f"{name}' = {value}")
            if self.random.random() < 0.3:
                names[f"{name}'"] = kind
        return r"(\E n \in S, i \in 1..N : " + r" /\ ".join(parts) + ")"

    def write(self, folder: Path, invariants: int) -> Path:
        """The invariants are P0, P1 and so on. The configuration names none."""
        names = {"n": "node"}
        values = [f"{x} = {self.draw(kind, 0, names)}" for x, kind in self.kinds.items()]
        claims = [self.draw("bool", 2, self.kinds | names) for _ in range(invariants)]
        first = "TRUE"
        if self.kinds["u"] == "log":
            first, values = r"u \in BoundedSeq({0, 2}, N) \ {<<2>>}", values[1:]
        junctor = r"\cdot" if self.random.random() < 0.1 else r"\/"
        lines = [
            "---- MODULE Drawn ----",
            "EXTENDS Integers, Sequences, FiniteSets, TLC, SequencesExt, FiniteSetsExt, Functions,",
            "  Bags, BagsExt",
            RECURSIONS,
            r"CONSTANTS S, N, Nil, Other ASSUME N \in Nat \ {0}",
            f"VARIABLES {', '.join(VARIABLES)}",
            rf"Init == {first} /\ \E n \in S : " + r" /\ ".join(values),
            "Next == " + f"\n  {junctor} ".join(self.draw_action() for _ in range(2)),
            *(rf"P{index} == \A n \in S : {claim}" for index, claim in enumerate(claims)),
            "====",
        ]
        constants = "S = {s1, s2} N = 2 Nil = Nil Other = Other"
        (folder / "Drawn.cfg").write_text(f"INIT Init NEXT Next CONSTANTS {constants}\n")
        (folder / "Drawn.tla").write_text("\n".join(lines))
        return folder / "Drawn.tla"
