r"""Random TLA+ as text: constant expressions, and specs with at most a few thousand states.

Expressions are drawn by type, so most have a value; a few fail, such as `Head(<<>>)`. They belong
into a module that begins with `HEADER`, and `CONSTANTS` is its configuration.

A type is "int", "bool", "str", "node" (a model value), or a pair of "set", "seq", "fun" (from
`Nodes`), "rec" (`[n : int, v : T]`) or "pair" (`<<T, bool>>`) and the type T.
"""

from __future__ import annotations

import random
import re
from typing import Any

Type = Any

HEADER = r"""---- MODULE Random ----
EXTENDS Integers, Sequences, FiniteSets, TLC
CONSTANTS Nodes, None
Words == {"pear", "fig", "apple"}
RECURSIVE Total(_)
Total(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Total(S \ {e})
Fib[k \in Nat] == IF k < 2 THEN k ELSE Fib[k - 1] + Fib[k - 2]
Twice(F(_), e) == F(F(e))
"""
CONSTANTS = "CONSTANTS Nodes = {n2, n1} None = None\n"

SCALARS = ["int", "bool", "str", "node"]
CONTAINERS = ["set", "seq", "fun", "rec", "pair"]
LITERALS = {
    "int": ["0", "1", "2", "3", "(-1)"],
    "bool": ["TRUE", "FALSE"],
    "str": ['"pear"', '"fig"', '"apple"'],
    "node": ["(CHOOSE nd \\in Nodes : TRUE)", "None"],
}
UNIVERSES = {"int": "(0..2)", "bool": "BOOLEAN", "str": "Words", "node": "Nodes"}

# In a form, `<T>` is an expression of the wanted type, `<E>` one of its element type, and `<U>`
# one of another type; `<set U>` is a set of those. `$U` binds a name, which `<!...>` does not see.
ANY_FORMS = [
    "IF <bool> THEN <T> ELSE <T>",
    "CASE <bool> -> <T> [] <bool> -> <T> [] OTHER -> <T>",
    "LET $U == <!U> IN <T>",
    "<rec T>.v",
    "<pair T>[1]",
    "<fun T>[CHOOSE nd \\in Nodes : TRUE]",
    "Head(Append(<seq T>, <T>))",
    "Twice(LAMBDA $T : <T>, <!T>)",
]
CHOICES = ["CHOOSE $T \\in <!set T> \\cup {<!T>} : TRUE"]
PARTIAL_FORMS = ["Head(<seq T>)", "<seq T>[<int>]", "<fun T>[<node>]", "CASE <bool> -> <T>"]
FORMS = {
    "int": [
        *(f"<int> {operator} <int>" for operator in "+-*"),
        "<int> % 3",
        "<int> \\div 2",
        "-<int>",
        "<int> ^ 2 + 1",
        "Len(<seq U>)",
        "Cardinality(<set U>)",
        "Total(<set int>)",
        "Fib[<int> % 7]",
        "<rec U>.n",
    ],
    "bool": [
        *(f"<bool> {operator} <bool>" for operator in ("/\\", "\\/", "=>", "<=>")),
        *(f"<int> {operator} <int>" for operator in ("<", "<=", ">", ">=")),
        "~<bool>",
        "<U> = <U>",
        "<U> # <U>",
        "<U> = None",
        "<U> \\in <set U>",
        "<U> \\notin <set U>",
        "<set U> \\subseteq <set U>",
        "\\A $U \\in <!set U> : <bool>",
        "\\E $U \\in <!set U> : <bool>",
        "<int> \\in Nat \\ {1}",
        "<seq int> \\in Seq(Nat)",
        "<set U> \\in SUBSET <set U>",
        "<fun U> \\in [Nodes -> <set U>]",
        "<rec U> \\in [n : Nat, v : <set U>]",
        "<pair U> \\in <set U> \\X BOOLEAN",
        "<!int> \\in {$int \\in Int : <bool>}",
    ],
    "str": ["<str>"],
    "node": ["<node>"],
    "set": [
        *(f"<T> {operator} <T>" for operator in ("\\cup", "\\cap", "\\")),
        "{<E>, <E>, <E>}",
        "{$E \\in <!T> : <bool>}",
        "{<E> : $U \\in <!set U>}",
        "UNION <set T>",
        "UNION {<T> : $U \\in <!set U>}",
    ],
    "seq": [
        "Append(<T>, <E>)",
        "<T> \\o <T>",
        "Tail(Append(<T>, <E>))",
        "SubSeq(<T> \\o << <E>, <E> >>, 2, 2)",
        "SelectSeq(<!T>, LAMBDA $E : <bool>)",
        "[$int \\in 1..2 |-> <E>]",
        "[<T> EXCEPT ![<int>] = <E>]",
        "(2 :> <E>) @@ (1 :> <E>)",
    ],
    "fun": [
        "[$node \\in Nodes |-> <E>]",
        "[<T> EXCEPT ![<node>] = <E>]",
        "[<T> EXCEPT ![<node>] = IF <bool> THEN @ ELSE <E>]",
        "((CHOOSE nd \\in Nodes : TRUE) :> <E>) @@ <T>",
    ],
    "rec": ["[<T> EXCEPT !.n = @ + 1, !.v = <E>]", "[v |-> <E>, n |-> <int>]"],
    "pair": ["[<T> EXCEPT ![2] = ~@]", "<< <E>, <bool> >>"],
}
SET_FORMS = {
    "int": ["(<int> % 3)..(<int> % 4)", "DOMAIN <seq U>"],
    "node": ["DOMAIN <fun U>"],
}
HOLE = re.compile(r"<(!?)((?:(?:set|seq|fun|rec|pair) )?(?:[TEU]|int|bool|str|node))>|\$(\w+)")


class RandomTla:
    """`old_tlc` avoids what the TLC of 2020 orders in another way: functions and lazy sets.

    `mistakes` is the chance that an expression has another type than the wanted one.
    """

    def __init__(self, rng: random.Random, old_tlc: bool = False, mistakes: float = 0) -> None:
        self.mistakes = mistakes
        self.rng = rng
        self.old_tlc = old_tlc
        self.names = 0

    def draw_type(self, depth: int = 2) -> Type:
        if depth == 0 or self.rng.random() < 0.5:
            return self.rng.choice(SCALARS)
        return self.rng.choice(CONTAINERS), self.draw_type(depth - 1)

    def mistake_type(self, wanted: Type) -> Type:
        """Mostly one that differs only deep inside, which fewer operators notice."""
        if wanted in SCALARS or self.rng.random() < 0.1:
            return self.draw_type(1)
        kind, element = wanted
        if self.rng.random() < 0.2:
            return self.rng.choice(CONTAINERS), element
        return kind, self.mistake_type(element)

    def fresh(self) -> str:
        self.names += 1
        return f"b{self.names}"

    def expression(
        self, wanted: Type = None, scope: dict[str, Type] | None = None, depth: int = 3
    ) -> str:
        rng = self.rng
        wanted = wanted or self.draw_type()
        scope = scope or {}
        if self.mistakes and rng.random() < self.mistakes * (0.2 if wanted in SCALARS else 1):
            wanted = self.mistake_type(wanted)
        if depth <= 0 or rng.random() < 0.1:
            return self.leaf(wanted, scope)
        kind, element = (wanted, None) if wanted in SCALARS else wanted
        forms = FORMS[kind] + (SET_FORMS.get(element, []) if kind == "set" else [])
        if rng.random() < 0.3 or kind in ("str", "node"):
            forms = ANY_FORMS + (CHOICES if wanted in SCALARS or not self.old_tlc else [])
        if rng.random() < 0.01:
            forms = PARTIAL_FORMS
        types = {"T": wanted, "E": element, "U": self.draw_type(1)}
        return f"({self.fill(rng.choice(forms), types, scope, depth - 1)})"

    def fill(self, form: str, types: dict[str, Type], scope: dict[str, Type], depth: int) -> str:
        """The bound name is in scope in all holes but those marked `!`."""
        name = self.fresh()
        binder = re.search(r"\$(\w+)", form)
        inner = scope | ({name: types.get(binder[1], binder[1])} if binder else {})

        def fill_hole(hole: re.Match[str]) -> str:
            if hole[3]:
                return name
            *container, last = hole[2].split()
            wanted = types.get(last, last)
            wanted = (container[0], wanted) if container else wanted
            return self.expression(wanted, scope if hole[1] == "!" else inner, depth)

        return HOLE.sub(fill_hole, form)

    def leaf(self, wanted: Type, scope: dict[str, Type]) -> str:
        rng = self.rng
        names = [name for name, kind in scope.items() if kind == wanted]
        if names and rng.random() < 0.8:
            return rng.choice(names)
        if wanted in SCALARS:
            return rng.choice(LITERALS[wanted])
        kind, element = wanted
        if kind == "set" and rng.random() < 0.3 and (universe := self.universe(element)):
            return universe
        items = [self.leaf(element, scope) for _ in range(3)]
        some = ", ".join(items[: rng.randrange(4)])
        return {
            "set": f"{{{some}}}",
            "seq": f"<< {some} >>",
            "fun": f"[{self.fresh()} \\in Nodes |-> {items[0]}]",
            "rec": f"[n |-> {self.leaf('int', scope)}, v |-> {items[0]}]",
            "pair": f"<< {items[0]}, {self.leaf('bool', scope)} >>",
        }[kind]

    def universe(self, of: Type) -> str | None:
        """A small set of values of a type."""
        if of in SCALARS:
            return UNIVERSES[of]
        kind, element = of
        if element not in SCALARS:
            return None
        base = UNIVERSES[element]
        return {
            "set": f"(SUBSET {base})",
            "seq": f"(UNION {{[1..len -> {base}] : len \\in 0..1}})",
            "fun": f"[Nodes -> {base}]",
            "rec": f"[n : 0..1, v : {base}]",
            "pair": f"({base} \\X BOOLEAN)",
        }[kind]

    # Specs

    def bounded(self, text: str, of: Type) -> str:
        """Maps a value into a small range."""
        if of in SCALARS:
            return f"({text} % 3)" if of == "int" else text
        kind, element = of
        whole = self.fresh()
        part = self.fresh()
        if kind == "set":
            return f"{{{self.bounded(part, element)} : {part} \\in {text}}}"
        if kind in ("seq", "fun"):
            keys = f"DOMAIN {whole}" + (" \\cap {1, 2}" if kind == "seq" else "")
            body = f"[{part} \\in ({keys}) |-> {self.bounded(f'{whole}[{part}]', element)}]"
            if kind == "seq":
                body = f"<< >> \\o {body}"
        elif kind == "rec":
            body = f"[n |-> {whole}.n % 2, v |-> {self.bounded(f'{whole}.v', element)}]"
        else:
            body = f"<< {self.bounded(f'{whole}[1]', element)}, {whole}[2] >>"
        return f"(LET {whole} == {text} IN {body})"

    def assignment(self, name: str, of: Type, scope: dict[str, Type]) -> str:
        """`name` has its prime, if it needs one."""
        roll = self.rng.random()
        if roll < 0.2 and name.endswith("'"):
            return f"UNCHANGED {name[:-1]}"
        if roll < 0.4:
            options = self.expression(("set", of), scope, 1)
            return f"{name} \\in {self.bounded(options, ('set', of))}"
        return f"{name} = {self.bounded(self.expression(of, scope, 2), of)}"

    def action(self, pending: dict[str, Type], scope: dict[str, Type], depth: int) -> str:
        """A formula that gives a value to each pending variable."""
        rng = self.rng
        roll = rng.random() if depth else 1
        if roll < 0.15:
            left, right = (self.action(pending, scope, depth - 1) for _ in range(2))
            return f"({left} \\/ {right})"
        if roll < 0.3:
            then, otherwise = (self.action(pending, scope, depth - 1) for _ in range(2))
            return f"(IF {self.expression('bool', scope, 1)} THEN {then} ELSE {otherwise})"
        if roll < 0.5:
            name = self.fresh()
            of = rng.choice(SCALARS)
            body = self.action(pending, scope | {name: of}, depth - 1)
            return f"(\\E {name} \\in {self.expression(('set', of), scope, 0)} : {body})"
        conjuncts = []
        for name in rng.sample(sorted(pending), len(pending)):
            if rng.random() < 0.2:
                conjuncts.append(self.expression("bool", scope, 2))
            conjuncts.append(f"({self.assignment(name, pending[name], scope)})")
            scope = scope | {name: pending[name]}
        if rng.random() < 0.2:
            conjuncts.append(self.expression("bool", scope, 2))
        return "(" + " /\\ ".join(conjuncts) + ")"

    def spec(self) -> tuple[str, str]:
        """The text of the module `Random`, and its configuration."""
        rng = self.rng
        variables = {"x": rng.choice(SCALARS), "y": self.draw_type(1), "z": self.draw_type(1)}
        primed = {f"{name}'": of for name, of in variables.items()}
        start = [f"{v} = {self.bounded(self.leaf(of, {}), of)}" for v, of in variables.items()]
        start[0] = f"x \\in {UNIVERSES[variables['x']]}"
        parameter = variables | {"p": "node"}
        definitions = {
            "vars": "<<x, y, z>>",
            "Init": " /\\ ".join(f"({conjunct})" for conjunct in start),
            "A": self.action(primed, variables, 2),
            "B(p)": self.action(primed, parameter, 2),
            "C": f"{rng.choice(['', '~'])}(ENABLED A) /\\ {self.action(primed, variables, 0)}",
            "Next": "A \\/ (\\E p \\in Nodes : B(p))" + rng.choice(["", " \\/ C"]),
            "Spec": "Init /\\ [][Next]_vars",
            "Inv": " \\/ ".join(self.expression("bool", variables, 2) for _ in range(3)),
            "Bound": " \\/ ".join(self.expression("bool", variables, 1) for _ in range(2)),
            "Allowed": " \\/ ".join(self.expression("bool", variables | primed, 1) for _ in "ab"),
            "Steps": "[][Allowed]_vars",
            "View": "<<x, y>>",
            "Swaps": "Permutations(Nodes)",
        }
        for name in ("Inv", "Bound", "Allowed"):  # TLC refuses the constant FALSE
            definitions[name] += " \\/ x # x"
        settings = {
            "INVARIANT Inv": 0.4,
            "CONSTRAINT Bound": 0.2,
            "ACTION_CONSTRAINT Allowed": 0.1,
            "PROPERTY Steps": 0.15,
            "VIEW View": 0.15,
            "SYMMETRY Swaps": 0.2,
        }
        if self.old_tlc:
            del settings["VIEW View"], settings["SYMMETRY Swaps"]
        lines = [f"{name} == {body}" for name, body in definitions.items()]
        chosen = [setting for setting, chance in settings.items() if rng.random() < chance]
        module = "\n".join([HEADER + "VARIABLES x, y, z", *lines, "====", ""])
        return module, CONSTANTS + "\n".join(["SPECIFICATION Spec", *chosen, ""])
