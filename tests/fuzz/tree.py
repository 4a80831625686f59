"""A spec as a tree of lines that can be rendered in equivalent ways.

A set of switches selects one text.  Wherever two texts say the same, the generator writes both,
with `either` inside a line and with `only` for whole lines.  Shrinking uses switches, too: one for
each line that may be left out, and one for each expression that may be replaced by a simpler one.
"""

from __future__ import annotations

import random
import re
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from open_specs import WORDS

from fuzz import naming
from spectrace.core.spec.typed.operators import CALLS

Switches = frozenset[str]

CLASHING = "clashing names"
INLINED = "module inlined"
MODULE = "queue.spec"
REWRITES = {
    "network in instance": "the instance sets the network, not the spec",
    "fairness in instance": "the instance sets the fairness, not the spec",
    "capacity left out": "collections, counters and the network have no declared size",
    "program counter": "`steps` are written as actions with a program counter",
    "procedure inlined": "the block of a definition stands where it is called",
    "definition inlined": "the expression of a definition stands where it is called",
    INLINED: "the text of a module stands where it is imported",
    "initial choice": "an identity parameter is a variable with any initial value",
    CLASHING: "names come from a tiny pool, and are reused wherever that is allowed",
    "renamed": "all declarations have other names",
    "declarations reordered": "declarations come in another order",
    "members reordered": "the members of enums come in another order",
    "fields reordered": "the fields of records and messages come in another order",
    "abstract types reordered": "the abstract spec orders members and fields differently",
    "ranges shifted": "ranges that are only compared begin at another number",
    "faults by flag": "--faults gives the faults, not the instance",
    "sizes by flag": "-D gives the sizes, not the instance",
    "brackets added": "operands stand in redundant brackets",
    "primes on variables": "the prime of an expression stands on each of its variables",
    "empty literals": "`{}` and `[]` stand for empty collections that have a type",
    "step as bound": "a step property that holds is a bound, which then cuts nothing",
}
SAFETY_ONLY = "safety only"  # a switch that leaves out liveness, `recoverable` and refinement
MAIN = "main.spec"
INNERMOST_CHOICE = re.compile("«([^«»¦]*)¦([^«»¦]*)¦([^«»¦]*)»")
BUILT_IN = {*CALLS, "set", "seq", "int", "bool"}


def either(switch: str, off: str, on: str) -> str:
    """Text that is `on` if the switch is set, and `off` if not."""
    return off if off == on else f"«{switch}¦{off}¦{on}»"


def resolve(text: str, switches: Switches) -> str:
    """Makes the choices that `either` has left in a text."""
    while "«" in text:
        text = INNERMOST_CHOICE.sub(lambda m: m[3] if m[1] in switches else m[2], text)
    return text


@dataclass(eq=False)
class Line:
    """A line with its block.  Without text it is a group, whose lines are not indented."""

    text: str
    body: list[Line] = field(default_factory=list)
    keep: bool = False  # leaving out this line alone would break an equivalence
    condition: tuple[str, bool] | None = None  # a switch, and the value that it must have
    unordered: bool = False  # the order of the lines in the body means nothing
    removal: str = ""  # the switch that leaves the line out

    def walk(self) -> Iterator[Line]:
        yield self
        for line in self.body:
            yield from line.walk()


def only(switch: str, value: bool, *lines: Line) -> Line:
    """Lines that are there only if the switch has this value."""
    return Line("", list(lines), keep=True, condition=(switch, value))


def together(*lines: Line) -> Line:
    """Lines that shrinking removes all at once, or not at all."""
    for line in lines:
        line.keep = True
    return Line("", list(lines))


@dataclass
class Rendered:
    """The files of a spec, and the arguments of a command that belong to this text."""

    files: dict[str, str]
    faults: list[str]
    sizes: dict[str, int]

    @property
    def text(self) -> str:
        return self.files[MAIN]

    def with_text(self, text: str) -> Rendered:
        return Rendered({**self.files, MAIN: text}, self.faults, self.sizes)

    def with_item(self, item: str) -> Rendered:
        """With one more line in the instance."""
        return self.with_text(f"{self.text}    {item}\n")

    def with_declarations(self, *lines: str) -> Rendered:
        head, found, instance = self.text.rpartition("instance main:")
        return self.with_text(head + "".join(f"{line}\n" for line in lines) + found + instance)

    def without_lines(self, pattern: str) -> Rendered:
        return self.with_text(re.sub(rf"(?m)^{pattern}\n", "", self.text))


@dataclass
class Spec:
    """A generated spec.  The instance comes last, so that trials can append items to it."""

    declarations: Line = field(default_factory=lambda: Line("", keep=True, unordered=True))
    properties: list[Line] = field(default_factory=list)
    instance: Line = field(default_factory=lambda: Line("instance main:", keep=True))
    other_files: dict[str, Line] = field(default_factory=dict)
    faults: list[Line] = field(default_factory=list)
    bounds: list[Line] = field(default_factory=list)  # the instance has their conjunction
    ghosts: list[str] = field(default_factory=list)
    conditions: list[str] = field(default_factory=list)  # on states, for scenarios to expect
    sizes: dict[str, int] = field(default_factory=dict)
    names: list[str] = field(default_factory=list)  # those that renaming replaces
    drawn: list[str] = field(default_factory=list)  # all fresh names
    own_names: dict[str, list[str]] = field(default_factory=dict)  # of each other file
    defaults: set[str] = field(default_factory=set)  # their parameters that nothing sets
    forbidden: set[str] = field(default_factory=set)  # rewrites that would change this spec
    simplifications: list[str] = field(default_factory=list)
    counts: Counter[str] = field(default_factory=Counter)

    def fresh(self, prefix: str) -> str:
        """A new name for a parameter or a bound variable."""
        self.counts[prefix] += 1
        self.drawn.append(f"{prefix}{self.counts[prefix]}")
        return self.drawn[-1]

    @contextmanager
    def in_file(self, file: str, *names: str) -> Iterator[None]:
        """These names, and those that are drawn in the block, belong to another file."""
        start = len(self.drawn)
        yield
        self.own_names[file] = [*names, *self.drawn[start:]]

    def declare(self, prefix: str) -> str:
        """A new name for a declaration."""
        self.names.append(self.fresh(prefix))
        return self.names[-1]

    def simplifiable(self, text: str, simpler: str) -> str:
        """An expression that shrinking may replace."""
        self.simplifications.append(self.fresh("simplify"))
        return either(self.simplifications[-1], text, simpler)

    def add(self, *lines: Line) -> None:
        self.declarations.body.extend(lines)

    def number_lines(self) -> list[str]:
        """Gives a switch to each line that shrinking may remove.  Returns these switches."""
        roots = [*self.properties, *self.bounds, self.instance, self.declarations]
        roots += self.other_files.values()
        lines = [line for root in roots for line in root.walk() if not line.keep]
        for line in lines:
            line.removal = line.removal or self.fresh("remove")
        return list(dict.fromkeys(line.removal for line in lines))

    def phrase(self, text: str, switches: Switches) -> str:
        """A name or an expression as it is written under these switches."""
        text = resolve(text, switches)
        if not switches & {CLASHING, "renamed"}:
            return text
        renaming = self._clashing_names(switches) if CLASHING in switches else self._renaming()
        return re.sub(r"\w+", lambda word: renaming.get(word[0], word[0]), text)

    def render(self, switches: Switches) -> Rendered:
        def write(*roots: Line) -> str:
            lines = [text for root in roots for text in _render(root, switches)]
            return self.phrase("".join(f"{text}\n" for text in lines), switches)

        files = {name: text for name, root in self.other_files.items() if (text := write(root))}
        head = Line("protocol main", [Line('"A generated spec."')])
        files[MAIN] = write(head, self.declarations, *self.properties, self.instance)
        if bounds := write(*self.bounds).splitlines():
            files[MAIN] += f"    bound {' and '.join(f'({text})' for text in bounds)}\n"
        faults = []
        if "faults by flag" in switches:
            faults = [x.removeprefix("fault ") for x in write(*self.faults).splitlines()]
        sizes = {}
        if "sizes by flag" in switches:
            sizes = {self.phrase(name, switches): size for name, size in self.sizes.items()}
        return Rendered(files, faults, sizes)

    def _clashing_names(self, switches: Switches) -> dict[str, str]:
        rng = random.Random(len(self.names))
        files = dict(self.own_names)
        if INLINED in switches:
            files.pop(MODULE, None)
        elsewhere = {name for own in files.values() for name in own}
        declared, drawn = ([x for x in xs if x not in elsewhere] for xs in (self.names, self.drawn))
        main = naming.name_main(rng, declared, drawn)
        names = dict(main)
        for file, own in files.items():
            text = " ".join(line.text for line in self.other_files[file].walk())
            shared = set(re.findall(r"\w+", resolve(text, switches)))
            names |= naming.name_other_file(rng, own, shared, self.defaults, main)
        return names

    def _renaming(self) -> dict[str, str]:
        """New names in another alphabetical order.  They are words of SMT-LIB and of encodings."""
        words = sorted({word.lower() for word in WORDS} - BUILT_IN)
        random.Random(len(self.names)).shuffle(words)
        renaming = {}
        for i, name in enumerate(self.names):
            word = words[i % len(words)] + "x" * (i // len(words))
            renaming[name] = word.capitalize() if name[0].isupper() else word
        return renaming


def _render(line: Line, switches: Switches) -> list[str]:
    if line.removal in switches:
        return []
    if line.condition and (line.condition[0] in switches) != line.condition[1]:
        return []
    body = line.body
    if line.unordered and "declarations reordered" in switches:
        body = random.Random(len(body)).sample(body, len(body))
    inner = [text for child in body for text in _render(child, switches)]
    text = resolve(line.text, switches)
    if not text:
        return inner
    if body and not inner and not text.startswith(("instance", "refines", "import")):
        inner = ["pass"]
    return [text, *(f"    {x}" for x in inner)]
