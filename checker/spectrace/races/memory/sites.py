"""Finds the *sites* of a function: the instructions that can touch memory which threads share.

In `self.total += row`, those are the load of `total`, the addition, which would change a list in
place, and the store. Local variables belong to one thread, so their instructions are no sites.

`spectrace.race` watches the sites while the calls run (tracer.py), and switches threads before
those at which they conflict. Each site has a *rule*, which `_TABLE` chooses by its opcode. It takes
the operands from the frame's stack, and returns the *accesses*: triples of an object, a key within
it, and whether it is written (accesses.py).
"""

from __future__ import annotations

import dis
import sys
import zlib
from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache
from importlib.util import resolve_name
from types import CodeType, FrameType
from typing import Any

from spectrace.races.memory.accesses import (
    CLASSES,
    UNKNOWN,
    Access,
    touch_attribute,
    touch_by_call,
    touch_by_search,
    touch_contents,
    touch_item,
)
from spectrace.races.memory.operands import count_variables, find_depths, find_effect
from spectrace.races.schedules import Place

Rule = Callable[["Site", FrameType, list[Any]], list[Access]]  # it gets the operands


@dataclass(eq=False, slots=True)
class Site:
    number: int
    """It is the same in every process, so that a saved failure can name the site."""
    place: Place
    rule: Rule
    slots: range
    """Where the frame has the operands."""
    name: str
    """That of the attribute or variable."""
    writes: bool
    is_loop: bool
    """Is it the head of a `for` loop? Then a thread that passes it is not spinning."""

    def list_accesses(self, frame: FrameType, operands: list[Any]) -> list[Access]:
        try:
            return self.rule(self, frame, operands)
        except Exception:  # an unusual object, such as a class without a hash
            return [UNKNOWN]


def use_attribute(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return touch_attribute(operands[0], site.name, site.writes)


def use_inherited(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return [(CLASSES, site.name, False)]


def use_global(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    if site.writes or site.name in frame.f_globals:
        return [(frame.f_globals, site.name, site.writes)]
    return [(frame.f_builtins, site.name, False), (frame.f_globals, site.name, False)]


def use_module(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    """Returns the reads of an import: `import shop.cart` looks up `shop.cart` and `shop`."""
    level = operands[0]
    name = resolve_name("." * level + site.name, frame.f_globals.get("__package__"))
    return [(sys.modules, name, False), (sys.modules, name.partition(".")[0], False)]


def use_cell(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return [(operands[0], site.name, site.writes)]


def use_item(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return touch_item(operands[0], operands[1], site.writes)


def look_for_item(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    wanted, container = operands
    return touch_item(container, wanted, False) + touch_by_search(container, wanted)


def use_contents(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    if site.writes:
        return touch_contents(operands[:1], writes=True) + touch_contents(operands[1:])
    return touch_contents(operands)


def read_nested(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return touch_contents(operands, deep=True)


def call(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return touch_by_call(operands[0], operands[1:])


def call_unpacked(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    if type(operands[1]) not in (tuple, list):  # to look at the arguments could use them up
        return touch_by_call(operands[0], ()) + touch_contents(operands[1:])
    return touch_by_call(operands[0], operands[1]) + touch_contents(operands[1:])


def leave(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    """A return touches nothing, but the native code to which it leads may: see tracer.py."""
    return []


def use_unknown(site: Site, frame: FrameType, operands: list[Any]) -> list[Access]:
    return [UNKNOWN]


# From Python 3.15 on, a loop keeps a list and an index on the stack, in place of an iterator.
LOOP_OPERANDS = 2 if dis.opmap["GET_ITER"] in dis.hasarg else 1
# The opcodes of all supported versions, with their rule and the number of operands that it gets.
_TABLE: list[tuple[str, Rule, int]] = [
    ("LOAD_ATTR STORE_ATTR DELETE_ATTR IMPORT_FROM", use_attribute, 1),
    ("IMPORT_NAME", use_module, 2),
    ("LOAD_SUPER_ATTR", use_inherited, 0),
    ("LOAD_GLOBAL STORE_GLOBAL DELETE_GLOBAL LOAD_NAME STORE_NAME DELETE_NAME", use_global, 0),
    ("LOAD_DEREF STORE_DEREF DELETE_DEREF", use_cell, 1),
    ("STORE_SUBSCR DELETE_SUBSCR", use_item, 2),
    ("CONTAINS_OP", look_for_item, 2),
    ("BINARY_SLICE STORE_SLICE", use_contents, 3),
    ("BINARY_OP MATCH_KEYS SEND", use_contents, 2),
    ("GET_ITER GET_YIELD_FROM_ITER GET_LEN UNPACK_SEQUENCE UNPACK_EX", use_contents, 1),
    ("LIST_EXTEND SET_UPDATE DICT_UPDATE DICT_MERGE LOAD_SPECIAL", use_contents, 1),
    ("TO_BOOL", use_contents, 1),
    ("FOR_ITER", use_contents, LOOP_OPERANDS),
    ("FORMAT_SIMPLE CONVERT_VALUE", read_nested, 1),
    ("COMPARE_OP FORMAT_WITH_SPEC", read_nested, 2),
    ("MATCH_CLASS", read_nested, 3),
    ("CALL CALL_KW", call, 0),
    ("CALL_FUNCTION_EX", call_unpacked, 0),
    ("RETURN_VALUE YIELD_VALUE", leave, 0),
]
RULES = {name: (rule, count) for names, rule, count in _TABLE for name in names.split()}


@lru_cache(maxsize=20_000)
def find_sites(code: CodeType, file: str, module: str) -> dict[int, Site]:
    """Returns the sites of a function, by the offsets that a tracer reports.

    `file` is an argument for the sake of the cache, since the code of two files can be equal.
    """
    steps = list(dis.get_instructions(code))
    depths = find_depths(code, steps)
    variables = count_variables(code)
    function = zlib.crc32(ascii((module, code.co_qualname, code.co_names, code.co_code)).encode())
    sites = {}
    prefix = None
    for step in steps:
        # A long argument is in a prefix, whose offset is the one that a tracer gets.
        offset = step.offset if prefix is None else prefix
        prefix = offset if step.opname == "EXTENDED_ARG" else None
        if step.opname not in RULES:
            continue
        rule, count = _choose_rule(step)
        if depths is None or offset not in depths:
            rule, slots = use_unknown, range(0)
        else:
            # A closure's cell is among the variables. All other operands are on top of the stack.
            end = (step.arg or 0) + 1 if rule is use_cell else variables + depths[offset]
            slots = range(end - count, end)
        is_in_place = step.opname == "BINARY_OP" and step.argrepr.endswith("=")
        writes = is_in_place or step.opname.startswith(("STORE", "DELETE"))
        place = Place(file, (step.positions and step.positions.lineno) or code.co_firstlineno)
        is_loop = step.opname == "FOR_ITER"
        sites[offset] = Site(function + offset, place, rule, slots, step.argval, writes, is_loop)
    return sites


@lru_cache(maxsize=1_000)
def find_while_loops(code: CodeType) -> list[range]:
    """Returns the range of offsets of each loop that no iterator drives."""
    steps = [x for x in dis.get_instructions(code) if x.opname != "EXTENDED_ARG"]
    loops = []
    for jump in steps:
        if "BACKWARD" in jump.opname and jump.opname != "JUMP_BACKWARD_NO_INTERRUPT":
            head = next(step for step in steps if step.offset >= jump.argval)
            if head.opname != "FOR_ITER":
                loops.append(range(jump.argval, jump.offset + 1))
    return loops


def _choose_rule(step: dis.Instruction) -> tuple[Rule, int]:  # pragma: no cover (in a callback)
    rule, count = RULES[step.opname]
    if rule in (call, call_unpacked):
        count = 1 - find_effect(step)  # one result replaces all operands
    elif step.opname == "SEND":
        count = 1 + LOOP_OPERANDS
    elif step.opname == "BINARY_OP":
        rule = {"[]": use_item, "%": read_nested}.get(step.argrepr, rule)
    return rule, count
