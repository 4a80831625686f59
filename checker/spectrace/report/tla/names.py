"""Names in the TLA+ module: those of the spec, where they are valid for TLC.

TLA+ forbids shadowing, so every name, even of a bound variable, is unique in the module.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import count

from spectrace.core.typed.instance import Instance
from spectrace.core.typed.ir import base_name
from spectrace.core.typed.values import Id
from spectrace.report.tla import helpers, words

KEYWORDS = words.SANY | words.BUILT_IN
RESERVED = KEYWORDS | words.CONFIGURATION | words.OPERATORS | words.OWN | helpers.NAMES
FILES = frozenset(m.lower() for m in words.MODULES)  # for case-insensitive file systems
# the prefix of a typed model value, which TLC compares only within its type
TYPED = re.compile("[A-Za-z]_")


def identifier(name: str) -> str:
    """A valid TLA+ identifier for a name.

    Different names stay different, so record fields do not collide.
    """
    text = re.sub(r"[^A-Za-z0-9_]", "_", name)
    if re.fullmatch("[_0-9]+x*", text):  # an identifier needs a letter
        return text + "x"
    if re.match("x*[WS]F(_|$)", text):
        return "x" + text
    return text + "_" if text.rstrip("_") in KEYWORDS else text


def identity_name(instance: Instance, x: Id) -> str:
    """The name of an identity: the one that the instance declares, or its sort and number."""
    given = instance.names.get(x.sort, ())
    return given[x.index] if x.index < len(given) else f"{x.sort}_{x.index + 1}"


class Naming:
    """The names in the module of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.used: set[str] = set()
        self.vars = {n: self.name(n) for n in instance.vars}
        self.sorts = {s: self.name(s) for s in instance.sorts}
        ids = [Id(s, k) for s, n in instance.sorts.items() for k in range(n)]
        self.identities = {x: self.model_value(identity_name(instance, x)) for x in ids}
        self.locals: dict[str, str] = {}

    def name(self, name: str) -> str:
        """The name from the spec, with a suffix if it is reserved or in use."""
        base = identifier(name)
        base += "_" if base in RESERVED else ""
        return self.unused(base if k == 1 else f"{base}_{k}" for k in count(1))

    def fresh(self, stem: str) -> str:
        """A name for something that the spec does not name."""
        return self.unused(f"{stem}_{k}" for k in count(1))

    def model_value(self, name: str) -> str:
        """A name for an identity: an untyped model value, which TLC can compare with any other."""
        base = identifier(name)
        while TYPED.match(base):
            base = base[0] + base[2:]
        base += "_" if base in RESERVED else ""
        between = "_" if len(base) > 1 else ""
        return self.unused(base if k == 1 else f"{base}{between}{k}" for k in count(1))

    def local(self, name: str) -> str:
        """The TLA+ name of a bound variable."""
        if name not in self.locals:
            self.locals[name] = self.name(base_name(name))
        return self.locals[name]

    def unused(self, names: Iterator[str]) -> str:
        name = next(x for x in names if x not in self.used and x not in RESERVED)
        self.used.add(name)
        return name


def module_name(name: str) -> str:
    """The name of the module and its files."""
    text = identifier(name)
    return text + "_" if text.lower() in FILES else text
