"""Chooses the names in an exported TLA+ module: those of the spec, where they are valid for TLC.

TLA+ forbids shadowing, so every name, even of a bound variable, is unique in the module. A name
that is reserved (words.py) gets an underscore, and one that is in use gets a number: `Next` becomes
`Next_`, and a second `n` becomes `n_2`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import count
from math import inf

from spectrace.core.report.export import helpers, words
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import base_name
from spectrace.core.spec.typed.values import Id

KEYWORDS = words.SANY | words.BUILT_IN
RESERVED = KEYWORDS | words.CONFIGURATION | words.OPERATORS | words.OWN | helpers.NAMES
MODULE_FILES = frozenset(m.lower() for m in words.MODULES)  # for case-insensitive file systems
# The prefix of a typed model value, which TLC compares only with others of its type.
TYPE_PREFIX = re.compile("[A-Za-z]_")


def identifier(name: str) -> str:
    """A valid TLA+ identifier for a name. Different names of fields stay different."""
    text = re.sub(r"[^A-Za-z0-9_]", "_", name)
    if re.fullmatch("[_0-9]+x*", text):  # an identifier needs a letter
        return text + "x"
    # `WF_` and `SF_` begin a keyword. The `x*` keeps `WF_a` and `xWF_a` different.
    if re.match("x*[WS]F(_|$)", text):
        return "x" + text
    return text + "_" if text.rstrip("_") in KEYWORDS else text


def identity_name(instance: Instance, identity: Id) -> str:
    """The name that the instance declares for an identity, or else its sort and number."""
    declared = instance.names.get(identity.sort, ())
    if identity.index < len(declared):
        return declared[identity.index]
    return f"{identity.sort}_{identity.index + 1}"


class Naming:
    """Hands out the names in the module of one instance."""

    def __init__(self, instance: Instance, max_size: float = inf) -> None:
        """max_size: the identities of a larger sort get no names."""
        self.used: set[str] = set()
        self.vars = {var: self.name(var) for var in instance.vars}
        self.sorts = {sort: self.name(sort) for sort in instance.sorts}
        sizes = {sort: size for sort, size in instance.sorts.items() if size <= max_size}
        identities = [Id(sort, i) for sort, size in sizes.items() for i in range(size)]
        self.identities = {x: self.model_value(identity_name(instance, x)) for x in identities}
        self.locals: dict[str, str] = {}

    def name(self, name: str) -> str:
        """Takes a name from the spec, with a suffix if it is reserved or in use."""
        base = _avoid_reserved(identifier(name))
        return self.take_first_unused(base if k == 1 else f"{base}_{k}" for k in count(1))

    def fresh(self, stem: str) -> str:
        """Takes a name for something that the spec does not name."""
        return self.take_first_unused(f"{stem}_{k}" for k in count(1))

    def model_value(self, name: str) -> str:
        """Takes a name for an untyped model value, which TLC can compare with any other value."""
        base = identifier(name)
        while TYPE_PREFIX.match(base):
            base = base[0] + base[2:]
        base = _avoid_reserved(base)
        stem = f"{base}_" if len(base) > 1 else base  # `a_2` would be typed
        return self.take_first_unused(base if k == 1 else f"{stem}{k}" for k in count(1))

    def local(self, name: str) -> str:
        """The TLA+ name of a bound variable."""
        if name not in self.locals:
            self.locals[name] = self.name(base_name(name))
        return self.locals[name]

    def take_first_unused(self, candidates: Iterator[str]) -> str:
        name = next(x for x in candidates if x not in self.used and x not in RESERVED)
        self.used.add(name)
        return name


def _avoid_reserved(name: str) -> str:
    return f"{name}_" if name in RESERVED else name


def module_name(name: str) -> str:
    """The name of the module and its files."""
    text = identifier(name)
    return text + "_" if text.lower() in MODULE_FILES else text
