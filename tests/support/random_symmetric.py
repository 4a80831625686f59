"""Random TLA+ models of processes that are alike, or almost, with fairness and liveness."""

from __future__ import annotations

from itertools import count
from random import Random

from tla_text import module_text

# Each action of the process p, with the variables that it changes.
FORWARD = [
    ("pc[p] = 0 /\\ pc' = [pc EXCEPT ![p] = 1]", "pc"),
    ("pc[p] = 1 /\\ pc' = [pc EXCEPT ![p] = 2]", "pc"),
    ("pc[p] = 1 /\\ token = {} /\\ token' = {p} /\\ pc' = [pc EXCEPT ![p] = 2]", "pc token"),
    ("pc[p] = 2 /\\ p \\in token /\\ token' = {}", "token"),
    ("pc[p] > 0 /\\ p \\notin marked /\\ marked' = marked \\cup {p}", "marked"),
    ("pc[p] = 0 /\\ \\E q \\in Proc \\ (marked \\cup {p}) : marked' = marked \\cup {q}", "marked"),
    ("p \\in marked /\\ pc[p] < 2 /\\ pc' = [pc EXCEPT ![p] = 2]", "pc"),
]
BACKWARD = [
    ("pc[p] = 2 /\\ pc' = [pc EXCEPT ![p] = 0] /\\ token' = token \\ {p}", "pc token"),
    ("pc[p] = 1 /\\ pc' = [pc EXCEPT ![p] = 0]", "pc"),
    ("p \\in marked /\\ marked' = marked \\ {p}", "marked"),
    # These may lead to a permutation of their source.
    ("p \\in token /\\ \\E q \\in Proc \\ {p} : token' = {q}", "token"),
    ("\\E q \\in Proc : pc' = [pc EXCEPT ![p] = pc[q], ![q] = pc[p]]", "pc"),
]
CONDITIONS = ["pc[@] = 0", "pc[@] = 1", "pc[@] = 2", "pc[@] > 0", "@ \\in token", "@ \\in marked"]
ASYMMETRIC = [
    "@ = Home",
    "marked # {} /\\ @ = CHOOSE r \\in marked : TRUE",
    "marked = Proc /\\ @ = CHOOSE r \\in marked : TRUE",
]
UNDEFINED = "[r \\in marked |-> pc[r]][@] = 2"
STARTS = [
    "token = {}",
    "token \\in {{r} : r \\in Proc}",
    "\\E S \\in {Proc} : token = {CHOOSE r \\in S : TRUE}",
]
NAMES = [["a", "b", "c", "d"], ['"a"', '"b"', '"c"', '"d"'], ["1", "2", "3", "4"]]


class Drawer:
    def __init__(self, random: Random) -> None:
        self.random = random
        self.numbers = count()
        self.actions = random.sample(FORWARD, random.randint(2, 4))
        self.actions += [FORWARD[0]] * (FORWARD[0] not in self.actions)
        self.actions += random.sample(BACKWARD, random.choice([0, 0, 1, 2]))
        self.oddities = random.choice([[], [], [], [], ASYMMETRIC, [UNDEFINED]])

    def draw_condition(self, names: list[str]) -> str:
        random = self.random
        if not names or random.random() < 0.15:
            name = f"x{next(self.numbers)}"
            return f"(\\{random.choice('AE')} {name} \\in Proc : {self.draw_condition([name])})"
        is_odd = self.oddities and random.random() < 0.2
        condition = random.choice(self.oddities if is_odd else CONDITIONS)
        return random.choice(["({})", "({})", "~({})"]).format(condition).replace("@", names[-1])

    def draw_step(self, names: list[str]) -> str:
        action = f"A{self.random.randrange(len(self.actions))}"
        return f"{action}({names[-1]})" if names else f"\\E y \\in Proc : {action}(y)"

    def draw_formula(self, names: list[str], depth: int) -> str:
        random = self.random
        if len(names) < 2 and random.random() < (0.15 if names else 0.7):
            name, others = "pq"[len(names)], ", ".join(names)
            body = self.draw_formula([*names, name], depth)
            return f"(\\{random.choice('AAAE')} {name} \\in Proc \\ {{{others}}} : {body})"
        names = random.sample(names, len(names))
        if depth and random.random() < 0.3:
            left, right = (self.draw_formula(names, depth - 1) for _ in range(2))
            return f"({left} {random.choice(['=>', '=>', '\\/'])} {right})"
        forms = ["{} ~> {}", "{} ~> {}", "<>{}", "[]<>{}", "<>[]{}", "[]({} => []{})"]
        forms += ["[]<><<{2}>>_vars", "<>[][~{2}]_vars", "WF_vars({2})", "SF_vars({2})"]
        parts = [self.draw_condition(random.sample(names, len(names))) for _ in range(2)]
        return "(" + random.choice(forms).format(*parts, f"({self.draw_step(names)})") + ")"

    def draw_fairness(self) -> str:
        random = self.random
        forms = [
            *["\\A p \\in Proc : WF_vars({}(p))", "\\A p \\in Proc : SF_vars({}(p))"] * 3,
            *["WF_vars(\\E p \\in Proc : {}(p))", "SF_vars(\\E p \\in Proc : {}(p))", "TRUE"],
        ]
        parts = [random.choice(forms).format(f"A{n}") for n in range(len(self.actions))]
        if random.random() < 0.2:
            rare = ["\\E p \\in Proc : WF_vars(A0(p))", "WF_vars(A0(Home))"]
            rare += [f"\\A p \\in Proc : {x}{self.draw_condition(['p'])}" for x in ("<>", "[]<>")]
            parts[0] = random.choice(rare)
        return " /\\ ".join(f"({part})" for part in parts)

    def draw_model(self) -> tuple[str, str]:
        """The module `Test`, and its configuration."""
        random = self.random
        lines = ["CONSTANTS Proc, Home", "VARIABLES pc, token, marked"]
        lines.append("vars == <<pc, token, marked>>")
        lines.append(
            f"Init == pc = [p \\in Proc |-> 0] /\\ marked = {{}} /\\ {random.choice(STARTS)}"
        )
        for n, (action, changed) in enumerate(self.actions):
            kept = ", ".join(x for x in ("pc", "token", "marked") if x not in changed)
            guard = self.draw_condition(["p"]) if random.random() < 0.15 else "TRUE"
            lines.append(f"A{n}(p) == {guard} /\\ ({action}) /\\ UNCHANGED <<{kept}>>")
        steps = " \\/ ".join(f"A{n}(p)" for n in range(len(self.actions)))
        lines.append(
            f"Spec == Init /\\ [][\\E p \\in Proc : {steps}]_vars /\\ {self.draw_fairness()}"
        )
        lines += [f"Claim{n} == {self.draw_formula([], 1)}" for n in range(3)]
        claim = " \\/ ".join(self.draw_condition([]) for _ in range(3))
        lines += [
            f"Safe == {claim}",
            "Few == Cardinality(marked) < 3",
            "Swaps == Permutations(Proc)",
        ]
        names = random.choice(NAMES)[: random.choice([2, 3, 3, 3, 4])]
        config = [
            f"CONSTANTS Proc = {{{', '.join(names)}}} Home = {names[0]}",
            "SPECIFICATION Spec",
        ]
        config += [f"PROPERTY Claim{n}" for n in range(random.choice([0, 1, 1, 1, 1, 2, 3]))]
        config += ["INVARIANT Safe"] * (random.random() < 0.2)
        config += ["CONSTRAINT Few"] * (random.random() < 0.1)
        config += ["SYMMETRY Swaps"] * (names[0] == "a" and random.random() < 0.3)
        config += ["CHECK_DEADLOCK FALSE"] * (random.random() < 0.95)
        return module_text("\n".join(lines)), "\n".join(config)
