"""Reproduces the orders in which TLC keeps strings and variables, so that results equal TLC's.

All of these orders are accidents of its implementation, but a user can see them:

- Strings are sorted by when TLC first met their text, as any word of any file, not alphabetically.
  So if a module declares `VARIABLE b` and has no earlier word `a`, then "b" comes before "a".
  CHOOSE and the order of successors depend on this. `order_strings` goes through the modules in the
  order of SANY, TLC's parser. Built-in modules have no files here, so a table has their words.
- Variables come in the order of a Java hash table, which `order_variables` simulates. With SYMMETRY
  and a VIEW, the number of states depends on this order and on that of strings.
- `kSubset(k, S)` is enumerated without being sorted, and `ToString` shows an interval by its
  bounds. The last two public functions rewrite terms to do the same.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from functools import partial

from spectrace.core.tla.language import syntax
from spectrace.core.tla.language.config import Config
from spectrace.core.tla.language.parse import unescape
from spectrace.core.tla.language.syntax import Module
from spectrace.core.tla.language.text import STRING
from spectrace.core.tla.semantics import builtins
from spectrace.core.tla.semantics.terms import Kind, Term, make, new_bound, string, substitute

# The group matches a word. The other branches skip strings, and operators that contain letters or
# `_`.
_TOKEN = re.compile(rf"{STRING}|[WS]F_|\]_|>>_|\\[a-zA-Z]+|(\w+)")
_STRING = re.compile(STRING)
_PREDEFINED_WORDS = ("STRING", "FALSE", "TRUE", "BOOLEAN")
_PREDEFINED_SYMBOLS = 72  # in SANY's table of each module
# The operators that go through a set in order, with the position of that set among their operands.
_ORDERED_OPERANDS = {
    "SequencesExt!SetToSeq": 0,
    "FiniteSetsExt!FoldSet": 2,
    "FiniteSetsExt!ReduceSet": 1,
}
_FOLD_SEQUENCE = "SequencesExt!FoldSeq"
# What TLC meets in the files of the modules that are built in here: the modules that each extends,
# those that it instantiates, and its other words. A string that is spelled like one comes early.
_BUILTIN_WORDS: dict[str, tuple[str, str, str]] = {
    "Naturals": ("", "", "a b n"),
    "Integers": ("Naturals", "", "a 0"),
    "Reals": ("Integers", "", "a b m i r"),
    "Sequences": ("", "Naturals", "S 1 n Nat s t i e m Test F 0"),
    "FiniteSets": ("", "Naturals Sequences", "S seq Seq s n 1 Len CS T 0 x"),
    "Bags": (
        "TLC",
        "Naturals",
        "B n Nat 0 S e 1 B1 B2 d Sum f DSum elt x y Combine BagSet i Biggest Range r s RSB BB F",
    ),
    "TLC": (
        "",
        "Naturals Sequences FiniteSets",
        "out val v n Nat i d e x f g S w s Op Perm p 1 Len j a b",
    ),
    "TLCExt": (
        "",
        "TLC Integers",
        """a b PrintT err exp e TLCError s Assert key n Op val oldVal v TLCSet CE str ToString
        expression bool closure var i Int""",
    ),
    "Json": ("", "Sequences FiniteSets TLC", "F D d ToString value val"),
    "Randomization": ("", "Naturals FiniteSets", "k S T n i 1 5"),
    "_Possible": (
        "",
        "TLC TLCExt Naturals Sequences",
        "Op val expr name old b 1 0 a workers n i counts",
    ),
    "Folds": ("", "", "op base f choose S iter s x"),
    "Functions": ("", "Folds", "f S x narrow wide g T e t s a b M op base fun i indices"),
    "FiniteSetsExt": (
        "Folds Functions",
        "Naturals FiniteSets",
        "op base set x s 0 y 1 acc S A B P k Ts f T",
    ),
    "SequencesExt": (
        "",
        "Sequences Naturals FiniteSets FiniteSetsExt Functions Folds TLC",
        """s i S f 1 D j op set n m 0 e t old new seq I from to v elt l P prefix longest other a
        b base x y seqs flatten u last r suffix z match comp p q R T g""",
    ),
    "BagsExt": ("", "Bags Integers Folds", "B x e 1 op base f choose handle pow n 0 S y"),
    "IOUtils": (
        "",
        "TLC Integers",
        """val compress compressed value dest options r stdout stderr src command env parameters
        str i""",
    ),
}


def order_strings(config: Config, root: Module, modules: dict[str, Module]) -> tuple[str, ...]:
    """Returns all texts that may be strings of the model, in the order in which TLC sees them.

    That is: the values in the configuration, then the words of the modules as they are parsed, then
    the string literals as the modules are analysed.
    """
    graph = _ImportGraph(modules)
    texts = [*(atom.data for atom in config.atoms), *_PREDEFINED_WORDS]
    for name in graph.parsing_order(root.name):
        if name in modules and modules[name].code:
            texts += filter(None, _TOKEN.findall(modules[name].code))
        elif name in builtins.MODULES:
            texts += [name, *_BUILTIN_WORDS.get(name, ("", "", ""))[2].split()]
            texts += builtins.defined_in(name)
    for name in graph.analysis_order(root.name, set()):
        if name in modules:
            texts += map(unescape, _STRING.findall(modules[name].code))
    return tuple(dict.fromkeys(texts))


class _ImportGraph:
    """The modules that TLC would read, including those that its own modules import.

    A module without `code` is built in here, so its imports come from `_BUILTIN_WORDS`.
    """

    def __init__(self, modules: dict[str, Module]) -> None:
        self.modules = modules

    def extended(self, name: str) -> list[str]:
        if name in self.modules and self.modules[name].code:
            return [reference.name for reference in self.modules[name].extends]
        return _BUILTIN_WORDS.get(name, ("", "", ""))[0].split()

    def instantiated(self, name: str) -> list[str]:
        if name in self.modules and self.modules[name].code:
            return self.modules[name].instantiated
        return _BUILTIN_WORDS.get(name, ("", "", ""))[1].split()

    def exporters(self, module: Module) -> set[str]:
        """The names of the modules whose definitions a module has by their plain names."""
        names: set[str] = set()
        pending = [module.name]
        while pending:
            name = pending.pop()
            if name not in names:
                names.add(name)
                pending += self.extended(name)
                for unit in self.modules[name].units if name in self.modules else ():
                    if not isinstance(unit, syntax.Instance) or unit.name:
                        continue
                    if name == module.name or not unit.is_local:
                        pending.append(unit.module.name)
        return names

    def parsing_order(self, root: str) -> list[str]:
        """Returns the names of the modules in the order in which SANY parses them.

        It follows every EXTENDS that it knows of before the next INSTANCE.
        """
        parsed = [root]

        def find_missing(imports: Callable[[str], list[str]]) -> str | None:
            reachable = self._preorder(root, parsed, set())
            names = (name for module in reachable for name in imports(module))
            return next((name for name in names if name not in parsed), None)

        while missing := find_missing(self.extended) or find_missing(self.instantiated):
            parsed.append(missing)
        return parsed

    def _preorder(self, name: str, parsed: list[str], seen: set[str]) -> Iterator[str]:
        if name in parsed and name not in seen:
            seen.add(name)
            yield name
            for imported in self.extended(name) + self.instantiated(name):
                yield from self._preorder(imported, parsed, seen)

    def analysis_order(self, name: str, seen: set[str]) -> Iterator[str]:
        """Yields the names of the modules, each after those that it imports."""
        if name not in seen:
            seen.add(name)
            for imported in self.extended(name) + self.instantiated(name):
                yield from self.analysis_order(imported, seen)
            yield name


def order_variables(root: Module, modules: dict[str, Module]) -> list[str]:
    """Returns the names of the variables in TLC's order.

    TLC takes them from a Java `Hashtable` of all the root module's symbols. That starts with 11
    buckets, puts a new entry first in its bucket, and is rehashed into 2n + 1 buckets when it is
    three quarters full. Other symbols affect only when it grows, so they are merely counted.
    """
    buckets: dict[int, list[str]] = {}
    capacity = 11

    def insert(name: str) -> None:
        buckets.setdefault((_java_hash(name) & 0x7FFFFFFF) % capacity, []).insert(0, name)

    def enumerate_names() -> list[str]:
        return [name for index in sorted(buckets, reverse=True) for name in buckets[index]]

    graph = _ImportGraph(modules)
    visible = graph.exporters(root)
    count = _PREDEFINED_SYMBOLS
    for symbol in root.symbols.values():
        count += _count_entries(symbol, visible, graph)
        while count > capacity * 3 // 4:
            names = enumerate_names()
            buckets.clear()
            capacity = 2 * capacity + 1
            for name in names:
                insert(name)
        if isinstance(symbol, syntax.Declaration) and symbol.is_variable:
            insert(symbol.name)
    return enumerate_names()[::-1]


def _count_entries(symbol: syntax.Symbol, visible: set[str], graph: _ImportGraph) -> int:
    """Returns how many entries a symbol has in SANY's table.

    An instance has one for each `I!Op`. Built-in modules export more here than in TLC, so their
    operators count only if their module is among the `visible` ones.
    """
    original = syntax.original_of(symbol)
    if isinstance(original, syntax.Native):
        return int(original.builtin.module in visible)
    if not isinstance(original, syntax.Instance):
        return 0 if isinstance(original, syntax.Primitive) else 1
    inner = graph.exporters(original.module)
    members = [m for m in original.module.exports.values() if not isinstance(m, syntax.Declaration)]
    return 1 + sum(_count_entries(member, inner, graph) for member in members)


def follow_subset_order(term: Term) -> Term:
    """Lets CHOOSE, SetToSeq and folds go through a `kSubset` as in TLC, which does not sort it."""
    position = 0 if term.kind is Kind.CHOOSE else _ORDERED_OPERANDS.get(term.data)
    if position is None or not term.operands:
        return term
    subsets = term.operands[position]
    if subsets.kind is not Kind.BUILTIN or subsets.data != "FiniteSetsExt!kSubset":
        return term
    build = partial(make, location=term.location)
    listed = build(Kind.BUILTIN, *subsets.operands, data=builtins.SUBSETS_IN_ORDER)
    others = term.operands[:position] + term.operands[position + 1 :]
    if term.kind is not Kind.CHOOSE:
        return build(Kind.BUILTIN, *others, listed, data=_FOLD_SEQUENCE) if others else listed
    # CHOOSE would sort the set, so choose the first fitting position in the sequence instead.
    index = new_bound("position")
    test = substitute(others[0], {term.data: build(Kind.APPLY, listed, index)})
    chosen = build(Kind.CHOOSE, build(Kind.DOMAIN, listed), test, data=index)
    return build(Kind.APPLY, listed, chosen)


def show_interval_by_bounds(term: Term) -> Term:
    """Lets `ToString(1..3)` be "1..3" as in TLC. Specs put such text into the names of files."""
    if term.data != "TLC!ToString" or term.operands[0].data != "Naturals!..":
        return term
    if term.operands[0].kind is not Kind.BUILTIN:
        return term
    call = partial(make, Kind.BUILTIN, location=term.location)
    low, high = term.operands[0].operands
    start = call(call(low, data=term.data), string(".."), data=r"Sequences!\o")
    text = call(start, call(high, data=term.data), data=r"Sequences!\o")
    return make(Kind.IF, call(low, high, data="Naturals!<="), text, term, location=term.location)


def _java_hash(text: str) -> int:
    value = 0
    for character in text:
        value = (31 * value + ord(character)) & 0xFFFFFFFF
    return value
