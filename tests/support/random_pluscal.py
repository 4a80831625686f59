"""Random PlusCal algorithms with few states, each in both syntaxes.

Names come from tiny pools, so the translator must often rename. Most algorithms obey the label
rules or let the translator add labels; the others must be refused.

Two bugs of the official translator are avoided: it does not rename the label in `call f(); goto a`,
and it writes an empty conjunct for a recursive tail call of a procedure without parameters.
"""

from __future__ import annotations

import random
from dataclasses import dataclass, replace
from itertools import count

LABELS = ("a", "b", "c", "a_", "v", "P", "Lbl_1")
LOCALS = ("v", "w", "a")
FAIRNESS = ("", "", "fair ", "fair+ ")
OPTIONS = ("wf", "sf", "wfNext", "nof", "termination", "noDoneDisjunct")


@dataclass(frozen=True)
class Text:
    """The same text in the syntax with `begin` and `end`, and in that with braces."""

    p: str
    c: str

    def __add__(self, other: Text | str) -> Text:
        other = Text(other, other) if isinstance(other, str) else other
        return Text(self.p + other.p, self.c + other.c)

    def __radd__(self, other: str) -> Text:
        return Text(other, other) + self


EMPTY = Text("", "")


def _enclose(head: Text | str, body: Text, end: str) -> Text:
    indented = Text(*(text.replace("\n", "\n  ") for text in (f"\n{body.p}", f"\n{body.c}")))
    return head + indented + Text(f"\n{end}", "\n}")


def _join(parts: list[Text]) -> Text:
    return Text("\n".join(part.p for part in parts), "\n".join(part.c for part in parts))


@dataclass(frozen=True)
class Scope:
    variables: tuple[str, ...] = ("x", "y")
    """The numbers that can be assigned."""
    values: tuple[str, ...] = ()
    """Those that can only be read."""
    procedure: str | None = None
    is_atomic: bool = False
    """In a `with` or a macro, there are no labels."""
    depth: int = 0


class _Generator:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.is_concurrent = self.chance(0.65)
        self.label_rate = self.random.choice((0.0, 0.3, 0.3, 0.6, 1.0))
        self.has_definitions = False
        self.macros: list[str] = []
        self.procedures: dict[str, int] = {}
        self.labels: list[str] = []
        self.unique_labels = (f"l{number}" for number in count())
        self.follows_call = False

    def chance(self, probability: float) -> bool:
        return self.random.random() < probability

    # ── expressions ──

    def number(self, scope: Scope, depth: int = 0) -> str:
        """An expression whose value is 0, 1 or 2."""
        if depth > 1 or self.chance(0.55):
            return self.random.choice((*scope.variables, *scope.values, "0", "1", "2", "r.v"))
        left, right = self.number(scope, depth + 1), self.number(scope, depth + 1)
        forms = [
            f"({left} + {right}) % 3",
            f"(1 + ({left})) % 3",
            f"t[({left}) % 2]",
            f"[t EXCEPT ![0] = (@ + {left}) % 3][{right} % 2]",
            f"<<{left}, {right}>>[2]",
            f"IF {self.condition(scope, depth + 1)} THEN {left} ELSE {right}",
            f"[v |-> {left}, x |-> {right}].x",
            f"CASE {left} = 0 -> {right} [] OTHER -> 1",
            "Sum" if self.has_definitions else "2",
        ]
        return f"({self.random.choice(forms)})"

    def condition(self, scope: Scope, depth: int = 0) -> str:
        left, right = self.number(scope, depth + 1), self.number(scope, depth + 1)
        simple = f"{left} {self.random.choice(('=', '#', '<', '<=', '>='))} {right}"
        if depth or self.chance(0.6):
            return simple
        other = self.condition(scope, 1)
        forms = [
            f"{simple} \\/ {other}",
            f"{simple} /\\ {other}",
            f"{simple} => {other}",
            f"\n  \\/ /\\ {simple}\n     /\\ {other}\n  \\/ {left} = 2",
            f"\n  /\\ x < 3 /\\ \\/ {simple}\n              \\/ {other}\n  /\\ y < 2",
            f"\\E k \\in 0..1 : t[k] = {left}",
            f"Small({left})" if self.has_definitions else "TRUE",
        ]
        return self.random.choice(forms)

    def assignment(self, scope: Scope) -> str:
        groups = [[name] for name in scope.variables]
        groups += [["t[0]", "t[1]"], ["r.v", "r.x"], [f"t[{self.number(scope, 1)} % 2]"]]
        targets = self.random.choice(groups)[: self.random.randint(1, 2)]
        if self.chance(0.2) and (other := self.random.choice(scope.variables)) not in targets:
            targets.append(other)
        return " || ".join(
            f"{target} := {self.number(scope).removeprefix('(').removesuffix(')')}"
            for target in targets
        )

    # ── statements ──

    def label(self) -> str:
        unused = [name for name in LABELS if name not in self.labels]
        name = (
            self.random.choice(unused) if unused and self.chance(0.75) else next(self.unique_labels)
        )
        self.labels.append(name)
        return f"{name}:{self.random.choice(('', '', '', '', '+', '-'))} "

    def block(self, scope: Scope, is_first: bool = False) -> Text:
        inner = replace(scope, depth=scope.depth + 1)
        statements = []
        for index in range(self.random.randint(1, max(1, 3 - scope.depth))):
            rate = 1.0 if is_first and not index and self.label_rate else self.label_rate
            label = self.label() if not scope.is_atomic and self.chance(rate) else ""
            statements.append(label + self.statement(inner) + ";")
        return _join(statements)

    def statement(self, scope: Scope) -> Text:
        kinds = ["assign"] * 5 + ["await", "other"] + ["macro"] * len(self.macros)
        if scope.depth < 3:
            kinds += ["if", "if", "either", "either", "with"]
            kinds += [] if scope.is_atomic else ["while"]
        if not scope.is_atomic:
            kinds += ["goto"] + ["call"] * 2 * len(self.procedures)
            kinds += ["return"] if scope.procedure else []
        kind = self.random.choice(kinds)
        text = getattr(self, f"write_{kind}")(scope)
        self.follows_call = kind == "call"
        return EMPTY + text

    def write_assign(self, scope: Scope) -> str:
        return self.assignment(scope)

    def write_await(self, scope: Scope) -> str:
        return f"{self.random.choice(('await', 'when'))} {self.condition(scope)}"

    def write_other(self, scope: Scope) -> str:
        number = self.number(scope)
        forms = ("skip", f"print {number}", f"assert {number} < 3", f"assert {number} + y < 4")
        return self.random.choice(forms)

    def write_macro(self, scope: Scope) -> str:
        target = self.random.choice((*scope.variables, "t[1]", "r.v"))
        return f"{self.random.choice(self.macros)}({target}, {self.number(scope)})"

    def write_goto(self, scope: Scope) -> str:
        targets = [name for name in self.labels if not (self.follows_call and name in LABELS)]
        return f"goto {self.random.choice([*targets, *targets, 'Done'])}"

    def write_return(self, scope: Scope) -> str:
        return "return"

    def write_call(self, scope: Scope) -> Text:
        name, arity = self.random.choice(list(self.procedures.items()))
        if name == scope.procedure and not arity:
            return EMPTY + "skip"
        self.follows_call = True
        call = f"call {name}({', '.join(self.number(scope) for _ in range(arity))})"
        if self.chance(0.3):
            call += "; " + ("return" if scope.procedure else self.write_goto(scope))
        if scope.procedure is None:
            return EMPTY + call
        # Calls among procedures use up fuel, which bounds the stack.
        head = Text("if fuel > 0 then", "if (fuel > 0) {")
        return _enclose(head, EMPTY + f"fuel := fuel - 1; {call};", "end if")

    def write_if(self, scope: Scope) -> Text:
        test = self.condition(scope)
        text = _enclose(Text(f"if {test} then", f"if ({test}) {{"), self.block(scope), "")
        if self.chance(0.2):
            test = self.condition(scope)
            head = Text(f"elsif {test} then", f" else if ({test}) {{")
            text += _enclose(head, self.block(scope), "")
        if self.chance(0.5):
            text += _enclose(Text("else", " else {"), self.block(scope), "")
        return text + Text("end if", "")

    def write_either(self, scope: Scope) -> Text:
        text = _enclose(Text("either", "either {"), self.block(scope), "")
        for _ in range(self.random.randint(1, 2)):
            text += _enclose(Text("or", " or {"), self.block(scope), "")
        return text + Text("end either", "")

    def write_while(self, scope: Scope) -> Text:
        test = "TRUE" if self.chance(0.3) else self.condition(scope)
        head = Text(f"while {test} do", f"while ({test}) {{")
        return _enclose(head, self.block(scope), "end while")

    def write_with(self, scope: Scope) -> Text:
        bindings = []
        for _ in range(self.random.randint(1, 2)):
            name = f"i{len(scope.values)}{'m' if scope.variables[-1] == 'out' else ''}"
            number = self.number(scope)
            bindings.append(self.random.choice((f"{name} = {number}", f"{name} \\in 1..{number}")))
            scope = replace(scope, values=(*scope.values, name), is_atomic=True)
        listed = ", ".join(bindings)
        head = Text(f"with {listed} do", f"with ({listed}) {{")
        return _enclose(head, self.block(scope), "end with")

    # ── units ──

    def declare(self, names: list[str], scope: Scope, may_choose: bool) -> str:
        declarations = []
        for name in names:
            is_chosen = may_choose and self.chance(0.2)
            declarations.append(
                f"{name} \\in 0..1" if is_chosen else f"{name} = {self.number(scope, 1)}"
            )
        if self.chance(0.15):
            declarations.append("unset")
        return f" variables {', '.join(declarations)};" if declarations else ""

    def body(self, scope: Scope) -> Text:
        self.labels = []
        if self.chance(0.15):  # the form for which `pc` is omitted
            label = self.label()
            steps = self.block(replace(scope, is_atomic=True, depth=1))
            return (
                label + _enclose(Text("while TRUE do", "while (TRUE) {"), steps, "end while") + ";"
            )
        return self.block(scope, is_first=True)

    def macro(self, name: str) -> Text:
        body = self.block(Scope(("x", "out"), ("w",), is_atomic=True, depth=1))
        self.macros.append(name)
        return _enclose(f"macro {name}(out, w) " + Text("begin", "{"), body, "end macro;")

    def procedure(self, name: str) -> Text:
        names = self.random.sample(LOCALS, self.procedures[name] + self.random.randint(0, 1))
        parameters, local = names[: self.procedures[name]], names[self.procedures[name] :]
        listed = ", ".join(f"{each} = 0" if self.chance(0.5) else each for each in parameters)
        own = ("(self % 3)",) if self.is_concurrent else ()
        head = f"procedure {name}({listed}){self.declare(local, Scope(), False)}"
        body = self.body(Scope(("x", "y", *names), own, name))
        if self.chance(0.95):
            body += f"\n{self.label() if self.chance(self.label_rate) else ''}return;"
        return _enclose(head + Text(" begin", " {"), body, "end procedure;")

    def process(self, name: str, identity: int) -> Text:
        sets = (f"= {identity}", f"\\in {{{identity}}}", f"\\in {identity}..{identity + 1}")
        which = f"{name} {self.random.choice(sets)}"
        local = self.random.sample(LOCALS, self.random.randint(0, 2))
        own = () if "=" in which else ("(self % 3)",)  # only a set of processes has `self`
        head = f"{self.random.choice(FAIRNESS)}process " + Text(which, f"({which})")
        head += self.declare(local, Scope(values=own), True) + Text(" begin", " {")
        return _enclose(head, self.body(Scope(("x", "y", *local), own)), "end process;")

    def module(self) -> Text:
        start = self.random.choice(("x = 0", "x \\in 0..1"))
        parts = [EMPTY + f"variables {start}, y = x, fuel = 1;"]
        parts.append(EMPTY + "  t = [k \\in 0..1 |-> k], r = [v |-> 0, x |-> 1];")
        if self.chance(0.4):
            definitions = EMPTY + "Sum == (x + y) % 3\nSmall(k) == k <= t[1]"
            parts.append(_enclose(Text("define", "define {"), definitions, "end define;"))
            self.has_definitions = True
        parts += [self.macro(name) for name in ("m", "n")[: self.random.choice((0, 0, 1, 2))]]
        for name in ("f", "g")[: self.random.choice((0, 0, 1, 2))]:
            self.procedures[name] = self.random.randint(0, 2)
        parts += map(self.procedure, self.procedures)
        if self.is_concurrent:
            processes = [("P", 1), ("Q", 3)][: self.random.randint(1, 2)]
            parts += [self.process(*each) for each in processes]
        else:
            parts.append(Text("begin\n", "{\n") + self.body(Scope()) + Text("", "\n}"))
        options = [self.random.choice(OPTIONS)] if self.chance(0.25) else []
        options += ["label"] if self.chance(0.85) else []
        head = "---- MODULE Test ----\nEXTENDS Integers, Sequences, TLC\n"
        head += f"\\* PlusCal options ({', '.join(options)})\n" if options else ""
        head += f"(* --{'fair ' if self.chance(0.15) else ''}algorithm Test"
        return _enclose(head + Text("", " {"), _join(parts), "end algorithm") + " *)\n====\n"


def draw_module(seed: int) -> Text:
    """The module `Test`, with an algorithm and no translation."""
    return _Generator(seed).module()
