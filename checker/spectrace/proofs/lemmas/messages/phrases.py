"""Makes operators of those expressions of a spec that the grammar would not build by itself.

Such a *phrase* is a condition or a value that counts, computes or quantifies. Its free names are
slots for terms, and so is one variable: what `total == sum(log[:applied])` says of a replica, a
lemma may have to say of a snapshot in a message.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache

from spectrace.core.interface.spec import (
    Binder,
    EvaluationError,
    EvaluationScope,
    Instance,
    Lowering,
    Model,
    Value,
    bind_expression,
    evaluate,
    ir,
    parts,
    reads,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.atoms import Expression, type_check
from spectrace.proofs.lemmas.families import find_thresholds, list_declared
from spectrace.proofs.lemmas.messages.terms import INSTANCE, UNDEFINED, Operator
from spectrace.proofs.lemmas.patterns import (
    Pattern,
    declared_names,
    fresh_name,
    slot_text,
    type_text,
)
from spectrace.proofs.lemmas.phrases import find_conditions, to_pattern
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.terms import Sym

MAX_PHRASES = 20
MAX_SLOTS = 2


def list_phrases(model: Model) -> Iterator[Expression]:
    """Each is type checked as `phrase == phrase`, since it need not be a condition."""
    found = [
        (part, process)
        for condition, process in find_conditions(model)
        for part in (condition, *filter(_is_computed, parts(condition)))
        if _is_new(model, part)
    ]
    patterns = dict.fromkeys(filter(None, (to_pattern(model, *x) for x in found)))
    patterns |= dict.fromkeys(x for pattern in patterns for x in _open_variable(model, pattern))
    patterns |= dict.fromkeys(_list_calls(model))
    usable = [x for x in patterns if len(x.slots) <= MAX_SLOTS][:MAX_PHRASES]
    equations = {replace(x, text=f"({x.text}) == ({x.text})"): x for x in usable}
    for atom in type_check(model, list(equations)):
        match atom.meaning:
            case Expression(pattern, _, ir.Apply(args=(left, _))) as meaning:
                yield replace(meaning, pattern=equations[pattern], expr=left)


def list_quorum_tests(model: Model) -> Iterator[tuple[str, Expression]]:
    """Yields sorts, each with a condition that a set of its members contains a quorum."""
    q, n = (fresh_name(x, declared_names(model)) for x in ("quorum", "voter"))
    for family in (*list_declared(model), *find_thresholds(model)):
        test = family.test
        text = (
            f"(exists {q}: {test}. forall {n} in {q}. {n} in $0)"
            if isinstance(test, str)
            else test.pattern.text
        )
        for atom in type_check(model, [Pattern(text, (f"set[{family.sort}]",))]):
            assert isinstance(atom.meaning, Expression)
            yield family.sort, atom.meaning


def _list_calls(model: Model) -> Iterator[Pattern]:
    """Yields a call of each definition, with slots for its parameters."""
    for name, definition in model.defs.items():
        slots = tuple(slot_text(t) or "" for _, t in definition.params)
        if slots and all(slots) and _is_new(model, ir.Call(definition.body.type, name)):
            yield Pattern(f"{name}({', '.join(f'${i}' for i in range(len(slots)))})", slots)


def _is_computed(e: ir.Expr) -> bool:
    return isinstance(e, ir.Call | ir.Fold | ir.SetOf) or getattr(e, "op", "") in ("slice", "elems")


def _open_variable(model: Model, pattern: Pattern) -> Iterator[Pattern]:
    """Yields the pattern with a slot for a number that it reads, as in `sum(log[:$0])`."""
    for name, var in model.vars.items():
        read = rf"(?<![.\w]){re.escape(name)}(\[\$\d\])?(?![\w\[])"
        text = re.sub(read, f"${len(pattern.slots)}", pattern.text)
        if (
            text != pattern.text
            and isinstance(var.cell, types.Int)
            and (kind := type_text(var.cell))
        ):
            kinds = *pattern.slots, kind
            used = [i for i in range(len(kinds)) if f"${i}" in text]
            names = (f"${bisect_left(used, i)}" for i in range(len(kinds)))
            yield Pattern(Pattern(text).fill(names), tuple(kinds[i] for i in used))


def _is_new(model: Model, condition: ir.Expr) -> bool:
    """Does an expression count, compute or quantify, and read only variables?"""
    is_new = False
    for node in walk_with_definitions(model, condition):
        match node:
            case ir.Sent() | ir.InFlight() | ir.Enabled() | ir.Byzantine():
                return False
            case (
                ir.Quant()
                | ir.Fold()
                | ir.Call()
                | ir.Size()
                | ir.Apply(op="all" | "mod" | "mul" | "div" | "slice" | "elems")
                | ir.SetOf()
                | ir.Apply(op="len", args=(ir.Expr(types.Set()),))
                | ir.Apply(op="add" | "sub", args=(_, ir.Read() | ir.Local() | ir.Apply()))
            ):
                is_new = True
    return is_new


def compile_phrase(phrase: Expression, instances: Sequence[Instance]) -> tuple[Operator, list[str]]:
    """Returns an operator, and the entries of a snapshot that it takes after the phrase's slots."""
    bound = []
    for instance in instances:
        binder = Binder(instance.model, instance.sizes)
        slots = {name: binder.type(t) for name, t in phrase.slots}
        bound.append(bind_expression(instance, phrase.expr, slots))
    entries = [INSTANCE, *sorted(set().union(*map(reads, bound)))]
    names = [*dict(phrase.slots), *entries]
    lower = cache(lambda number: Lowering(instances[number]).total(bound[number]))

    @cache
    def compute(*args: Value) -> Value:
        env = dict(zip(names, args, strict=True))
        number = env[INSTANCE]
        try:
            return evaluate(bound[number], env, EvaluationScope(instances[number], env))
        except (EvaluationError, LookupError):  # an argument may be outside the range of its slot
            return UNDEFINED

    def encode(*args: Sym) -> Sym:
        env = dict(zip(names, args, strict=True))
        return FiniteExpressions(env).value(lower(env[INSTANCE]), env)

    escaped = phrase.pattern.text.replace("{", "{{").replace("}", "}}")
    return Operator(re.sub(r"\$(\d+)", r"{\1}", escaped), compute, encode), entries
