"""Finds finite sets for the variables of a lemma that range over `int` or `seq[T]`.

A spec cannot quantify over these types. But a premise usually says where the values come from:

    forall n: int. sent Put(n) implies …           forall m in sent Put. …, with m.key for n
    forall n: int. Job(n) in todo implies …        forall m in todo. …, with m.id for n
    forall n: int. lease == n implies …            forall m in {the(x) for x in {lease} if …}. …
    forall n: int. n > a and n <= b implies …      forall m in a..b. …

The rewritten lemmas are proved again, so a wrong set cannot make a proof wrong.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from spectrace.core.interface.spec import Model, ir, types
from spectrace.proofs.lemmas.atoms import Atom, Expression, Literal

TERM = r"(?:[^ ]|(?<=[-+,]) | (?=[-+]))+"  # has spaces only in sums and between arguments


class Source(NamedTuple):
    """A set from whose elements some variables get their values."""

    text: str
    """The set, in which `$0`, `$1`, … are other variables."""
    paths: dict[int, str]
    """For each of these variables, a format that takes its value from an element: `{}.key`."""
    premise: Literal | None = None
    """A premise that says no more than that the element is in the set."""


def list_sources(
    premises: Sequence[Literal], atoms: Sequence[Atom], model: Model, spare: str
) -> Iterator[Source]:
    """Yields the sets that some true literals offer, the best first. `spare` is an unused name."""
    limits: dict[tuple[int, bool], str] = {}  # by the variable, and whether it is the upper one
    for literal in premises:
        atom, variables, sign = literal
        meaning = atoms[atom].meaning
        if not isinstance(meaning, Expression):
            continue
        text = meaning.pattern.fill(f"${v}" for v in variables)
        numbers = {name: v for (name, _), v in zip(meaning.slots, variables, strict=True)}
        if match := re.fullmatch(rf"({TERM}) ([<>])=? ({TERM})", text):
            low, high = match.group(1, 3) if (match[2] == "<") == sign else match.group(3, 1)
            limits |= {(v, True): high for v in variables if low == f"${v}"}
            limits |= {(v, False): low for v in variables if high == f"${v}"}
        match meaning.expr, sign:
            case (ir.Sent() as sent, True) | (
                ir.Apply(op="le", args=(ir.SentCount() as sent, _)),
                False,
            ):
                yield _read_message(sent, literal, numbers, model)
            case ir.Apply(op="member" | "in_set", args=(element, whole)), True:
                source = Source(text.rpartition(" in ")[2], dict(_list_paths(element, numbers)))
                yield _narrow(source, types.children(whole.type)[0], element.type, spare)
            case ir.Apply(op="eq", args=(term, value)), True:
                source = Source(
                    f"{{{text.partition(' == ')[0]}}}", dict(_list_paths(value, numbers))
                )
                yield _narrow(source, term.type, value.type, spare)
    for v in dict.fromkeys(v for v, _ in limits):
        # With one limit, a lemma says most at that limit.
        low = limits.get((v, False)) or f"{limits[v, True]} - 1"
        yield Source(f"{low}..{limits.get((v, True), f'{low} + 1')}", {v: "{}"})


def _read_message(sent: ir.Sent, literal: Literal, numbers: dict[str, int], model: Model) -> Source:
    paths: dict[int, str] = {}
    given = [arg for arg in (*sent.args, sent.to, sent.sender) if arg]
    for arg, (name, t) in zip(sent.args, model.messages[sent.message].payload.fields, strict=True):
        paths.update(_list_paths(arg, numbers, f"{{}}.{name}", t))
    is_plain = len(paths) == len(given) and all(isinstance(arg, ir.Local) for arg in given)
    is_implied = is_plain and literal[2] and not any(" if " in path for path in paths.values())
    return Source(f"sent {sent.message}", paths, literal if is_implied else None)


def _list_paths(
    e: ir.Expr | None, numbers: dict[str, int], path: str = "{}", stored: types.Type | None = None
) -> Iterator[tuple[int, str]]:
    """Yields the variables in a value that is stored with some type, each with its path."""
    match e, stored:
        case ir.Fit(value=value), _:
            yield from _list_paths(value, numbers, path, stored)
        case ir.Local(name=name), types.Option(types.Int()):
            yield numbers[name], f"(the({path}) if {path} != none else 0)"
        case _, types.Option() | types.Union():
            return
        case ir.Local(name=name), _:
            yield numbers[name], path
        case ir.Apply(op="record", args=args, attr=record), _:
            for arg, (name, t) in zip(args, record.fields, strict=True):
                yield from _list_paths(arg, numbers, f"{path}.{name}", t)
        case ir.Apply(op="tuple", args=args), _:
            for i, arg in enumerate(args):
                yield from _list_paths(arg, numbers, f"{path}[{i}]")


def _narrow(source: Source, stored: types.Type, wanted: types.Type, x: str) -> Source:
    """Leaves out the elements that are `none`, or other records of a union."""
    if isinstance(stored, types.Option):
        return source._replace(text=f"{{the({x}) for {x} in {source.text} if {x} != none}}")
    if isinstance(stored, types.Union) and isinstance(wanted, types.Record):
        return source._replace(text=f"{{{x} for {x} in {source.text} if {x} in {wanted.name}}}")
    return source
