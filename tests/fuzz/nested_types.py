"""Types that are nested in each other, with sample values in `.spec`, in TLA+ and in Python.

A type is a path from the outside in: `("set", "option", "sort")` is `set[Node?]`. Specs cannot name
an identity, so a sample is a function of two identities, `a` and `b`.
"""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Hashable
from itertools import pairwise, product
from random import Random
from typing import NamedTuple

Nesting = tuple[str, ...]
NODES = range(3)
SAMPLES = 3  # of each type


class Form(NamedTuple):
    """A value, made of `a` and of the samples X and Y of the inner type I. T is its own type."""

    spec: str
    tla: str
    python: Callable[..., Hashable]


class Container(NamedTuple):
    declaration: str
    forms: list[Form]


def _bag(*elements: Hashable) -> Hashable:
    return frozenset(Counter(elements).items())


# the type, and its samples in both languages
SCALARS = {
    "bool": ("bool", ["false", "true", "false"], ["FALSE", "TRUE", "FALSE"]),
    "range": ("-1..1", ["0", "-1", "1"], ["0", "-1", "1"]),
    "int": ("int", ["0", "-2", "40"], ["0", "-2", "2000000000"]),
    "enum": ("Colour", ["red", "green", "blue"], ['"red"', '"green"', '"blue"']),
    "sort": ("Node", ["a", "b", "a"], ["a", "b", "a"]),
}
CONTAINERS = {
    "option": Container(
        "type T = I?",
        [Form("none", "None", lambda a, x, y: None), Form("X", "X", lambda a, x, y: x)],
    ),
    "tuple": Container(
        "type T = (I, bool)", [Form("(X, X == Y)", "<<X, X = Y>>", lambda a, x, y: (x, x == y))]
    ),
    "record": Container(
        "record T(owner: Node, item: I)",
        [Form("T(a, X)", "[owner |-> a, item |-> X]", lambda a, x, y: (a, x))],
    ),
    "union": Container(
        "record T_no(asker: Node)\nrecord T_yes(reply: I)\ntype T = T_no or T_yes",
        [
            Form("T_no(a)", "[asker |-> a]", lambda a, x, y: ("no", a)),
            Form("T_yes(X)", "[reply |-> X]", lambda a, x, y: ("yes", x)),
        ],
    ),
    "set": Container(
        "type T = set[I, 2]",
        [
            Form("{}", "{}", lambda a, x, y: frozenset()),
            Form("{X}", "{X}", lambda a, x, y: frozenset([x])),
            Form("{X} | {Y}", r"{X} \cup {Y}", lambda a, x, y: frozenset([x, y])),
        ],
    ),
    "seq": Container(
        "type T = seq[I, 2]",
        [
            Form("[]", "<<>>", lambda a, x, y: ()),
            Form("[X]", "<<X>>", lambda a, x, y: (x,)),
            Form("[X] + [Y]", "Append(<<X>>, Y)", lambda a, x, y: (x, y)),
        ],
    ),
    "bag": Container(
        "type T = bag[I, 2]\ndef T_empty(): T = {}",
        [
            Form("{}", "EmptyBag", lambda a, x, y: _bag()),
            Form("add(add(T_empty(), X), X)", "X :> 2", lambda a, x, y: _bag(x, x)),
            Form("add(add(T_empty(), X), Y)", "(X :> 1) (+) (Y :> 1)", lambda a, x, y: _bag(x, y)),
        ],
    ),
    "map": Container(
        "type T = map Node -> I",
        [
            Form(
                "{k: X if k == a else Y for k in Node}",
                r"[[k \in Node |-> Y] EXCEPT ![a] = X]",
                lambda a, x, y: tuple(x if k == a else y for k in NODES),
            )
        ],
    ),
    "key": Container(
        "type T = map I -> bool",
        [Form("{k: k == X for k in I}", "X :> TRUE", lambda a, x, y: ("at", x))],
    ),
}


def is_legal(nesting: Nesting) -> bool:
    """Options do not nest, and a map has an entry for every key, so its keys must be few."""
    keys = nesting[nesting.index("key") + 1 :] if "key" in nesting else ()
    return ("option", "option") not in pairwise(nesting) and "int" not in keys and len(keys) <= 2


def cover_pairs(rng: Random) -> list[Nesting]:
    """Types in which every container has every other, and every scalar, directly inside."""
    candidates = list(filter(is_legal, product(CONTAINERS, CONTAINERS, SCALARS)))
    rng.shuffle(candidates)
    missing = {pair for nesting in candidates for pair in pairwise(nesting)}
    chosen = []
    while missing:
        chosen.append(max(candidates, key=lambda x: len(missing.intersection(pairwise(x)))))
        missing -= set(pairwise(chosen[-1]))
    return chosen


def draw_nesting(rng: Random, language: str) -> Nesting:
    while True:
        nesting = (*rng.choices(list(CONTAINERS), k=rng.randint(1, 3)), rng.choice(list(SCALARS)))
        # In TLA+, "red" :> TRUE is a record, which cannot be in one set with None :> TRUE.
        is_incomparable = language == "tla" and nesting[-3:] == ("key", "option", "enum")
        if is_legal(nesting) and not is_incomparable:
            return nesting


class NestedType:
    """`spec` and `tla` declare the type `name`, and its samples `name_0(a, b)` and so on."""

    def __init__(self, name: str, nesting: Nesting, rng: Random, is_key: bool = False) -> None:
        self.name = name
        self.kind = nesting[0]
        if self.kind in SCALARS:
            text, spec_samples, tla_samples = SCALARS[self.kind]
            self.spec = [f"type {name} = {text}"]
            self.tla = []
        else:
            self.inner = NestedType(f"{name}i", nesting[1:], rng, is_key or self.kind == "key")
            declaration, forms = CONTAINERS[self.kind]
            if not is_key and rng.random() < 0.5:
                declaration = declaration.replace(", 2]", "]")  # the capacity is inferred
            self.forms = forms + forms[-1:] * (SAMPLES - len(forms))
            self.parts = rng.sample(range(SAMPLES), SAMPLES)  # X of sample i, and Y of the next
            self.spec = [*self.inner.spec, self._fill(declaration, 0)]
            self.tla = list(self.inner.tla)
            spec_samples = [self._fill(form.spec, i) for i, form in enumerate(self.forms)]
            tla_samples = [self._fill(form.tla, i) for i, form in enumerate(self.forms)]
        for i in range(SAMPLES):
            self.spec.append(f"def {name}_{i}(a: Node, b: Node): {name} = {spec_samples[i]}")
            self.tla.append(f"{name}_{i}(a, b) == {tla_samples[i]}")

    def _fill(self, text: str, sample: int) -> str:
        inner = self.inner.name
        x, y = (f"{inner}_{self.parts[i]}(a, b)" for i in (sample, sample - 1))
        holes = {"T": self.name, "I": inner, "X": x, "Y": y}
        return re.sub(r"\b[TIXY](?![A-Za-z])", lambda hole: holes[hole[0]], text)

    def evaluate(self, sample: int, a: int, b: int) -> Hashable:
        """Two results are equal if and only if the values in a spec are."""
        if self.kind in SCALARS:
            text = SCALARS[self.kind][1][sample]
            return {"a": a, "b": b}.get(text, text)
        x, y = (self.inner.evaluate(self.parts[i], a, b) for i in (sample, sample - 1))
        return self.forms[sample].python(a, x, y)
