"""Makes operators of those expressions of a spec that the grammar would not build by itself.

Such a *phrase* is a condition or a value that counts, computes or quantifies. Its free names are
slots for terms, and so is one variable: what `total == sum(log[:applied])` says of a replica, a
lemma may have to say of a snapshot in a message.
"""

from __future__ import annotations

import re
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from functools import cache
from itertools import permutations

from spectrace.core.interface.errors import BindError
from spectrace.core.interface.spec import (
    Binder,
    CapacityExceeded,
    CompiledInstance,
    EvaluationError,
    Instance,
    Lowering,
    Model,
    TypeMismatch,
    Value,
    bind_expression,
    ir,
    parts,
    reads,
    types,
    walk_with_definitions,
)
from spectrace.proofs.lemmas.conditions import (
    find_conditions,
    find_constant_conditions,
    get_text,
    to_pattern,
)
from spectrace.proofs.lemmas.patterns import Expression, Pattern, slot_text, type_check, type_text
from spectrace.proofs.lemmas.terms import INSTANCE, UNDEFINED, Operator
from spectrace.proofs.lemmas.variables import list_stored, name_entry
from spectrace.proofs.loop_steps import list_flags
from spectrace.proofs.smt.expr import FiniteExpressions
from spectrace.proofs.smt.terms import Sym

MAX_PHRASES = 24  # each is evaluated in Python for every distinct sample
MAX_VARIANTS = 60  # likewise, but only once a claim needs a costly clause
MAX_SLOTS = 2  # of a condition; a definition may have more, since the user has chosen them
MAX_QUANTIFIED_SLOTS = 4  # as in `exists z: Zone. (a, b, c, d, z) in table`
MAX_NESTED = 2  # quantifiers in a condition; with more, a proof tends to need finite sizes
MAX_NAMED = 3  # members of an enum, if each is to be a key, as in `rows[west]`
NEIGHBOURING = ("mod", "add", "sub")
COMPUTING = ("slice", "elems", "mod", "div", "mul")
UNBINDABLE = (BindError, TypeMismatch, CapacityExceeded, types.Infinite)


def _is_shallow(model: Model, expr: ir.Expr) -> bool:
    """Has it few quantifiers, and none over quorums, which quorums.py has anyway?"""
    domains = [x.domain for x in walk_with_definitions(model, expr) if isinstance(x, ir.Quant)]
    has_quorum = any(getattr(x, "name", "") in model.quorums for x in domains)
    return len(domains) <= MAX_NESTED and not has_quorum


def list_phrases(model: Model) -> list[Expression]:
    """Returns calls of all definitions, and the shortest of the other phrases."""
    bodies = {id(x.body) for x in model.defs.values() if not x.process}
    found = [
        (part, process)
        for condition, process in find_conditions(model)
        for part in (condition, *filter(_is_computed, parts(condition)))
        if _is_new(model, part) and id(part) not in bodies and _is_shallow(model, part)
    ]
    patterns = dict.fromkeys(filter(None, (to_pattern(model, *x) for x in found)))
    patterns |= dict.fromkeys(x for pattern in patterns for x in _open_variable(model, pattern))
    usable = sorted(filter(_has_few_slots, patterns), key=lambda x: len(x.text))
    given = *_list_calls(model), *find_constant_conditions(model), *_list_byzantine(model)
    given += (*_list_keys(model), *list_suspended(model))
    return type_check(model, list(dict.fromkeys([*given, *usable[:MAX_PHRASES]])))


def list_variants(model: Model) -> list[Expression]:
    """Returns each invariant with one variable replaced by another of its type."""
    stored = [model.vars[name] for name in list_stored(model)]
    patterns = []
    for claim in model.properties:
        span = claim.expr.span
        if claim.kind != "invariant" or not span or _reads_transit(model, claim.expr):
            continue
        text = get_text(model, span)
        for old, new in permutations(stored, 2):
            owner, _, name = old.name.rpartition(".")
            read = rf"(?<![.\w])({re.escape(owner)}\.)?{re.escape(name)}\b"
            if _shape(old.type) == _shape(new.type) and re.search(read, text):
                patterns.append(Pattern(f"({re.sub(read, new.name, text)})"))
    return type_check(model, patterns[:MAX_VARIANTS])


def _shape(t: types.Type) -> tuple[object, ...]:
    """Reduces a type to what it has in common with others that differ only in their limits."""
    name = t.name if isinstance(t, types.Sort | types.Enum | types.Record) else ""
    return type(t), name, *map(_shape, types.children(t))


def _reads_transit(model: Model, condition: ir.Expr) -> bool:
    """Does it depend on the messages that are under way, which no phrase can?"""
    kinds = ir.InFlight, ir.Enabled, *(() if model.network.kind == "set" else (ir.Sent,))
    return any(isinstance(x, kinds) for x in walk_with_definitions(model, condition))


def _has_few_slots(pattern: Pattern) -> bool:
    is_quantified = pattern.text.startswith(("(exists ", "(forall "))
    return len(pattern.slots) <= (MAX_QUANTIFIED_SLOTS if is_quantified else MAX_SLOTS)


def _list_calls(model: Model) -> Iterator[Pattern]:
    """Yields a call of each definition, with slots for its parameters."""
    for name, definition in model.defs.items():
        slots = tuple(slot_text(t) or "" for _, t in definition.params)
        if slots and all(slots) and not definition.process:
            yield Pattern(f"{name}({', '.join(f'${i}' for i in range(len(slots)))})", slots)
        elif not (slots or definition.process or name in model.quorums):
            yield Pattern(name)


def _list_keys(model: Model) -> Iterator[Pattern]:
    """Yields the key of `fork[(n + 1) % nodes]`, and all of `pc[0]` or `pc[Worker(n)]`."""
    for node in walk_with_definitions(model, *model.actions, *model.properties):
        match node:
            case ir.Apply(op="index", args=(ir.Read(types.MapOf()), key)) if not reads(key):
                is_optional = isinstance(key.type, types.Option)  # as with a single process in `pc`
                key = key.value if isinstance(key, ir.Fit) else key
                is_computed = isinstance(key, ir.If) or getattr(key, "op", "") in NEIGHBOURING
                is_named = isinstance(key.type, types.Enum) and types.card(key.type) <= MAX_NAMED
                is_known = (is_named or isinstance(key, ir.Local)) and not is_optional
                pattern = to_pattern(model, key if is_computed else node, None)
                if pattern and len(pattern.slots) <= 1 and not is_known:
                    yield pattern


def list_suspended(model: Model) -> Iterator[Pattern]:
    """Yields each invariant that a loop suspends (../loop_steps.py), as most rounds preserve it."""
    flags = set(list_flags(model))
    for prop in (x for x in model.properties if x.kind == "invariant"):
        if prop.expr.span and reads(prop.expr) & flags and not _reads_transit(model, prop.expr):
            yield Pattern(f"({get_text(model, prop.expr.span)})")


def _list_byzantine(model: Model) -> Iterator[Pattern]:
    faults = (fault for decl in model.instances.values() for fault in decl.faults)
    return (Pattern(f"byzantine({x.target})") for x in faults if x.kind == "byzantine")


def _is_computed(e: ir.Expr) -> bool:
    return isinstance(e, ir.Call | ir.Fold | ir.SetOf) or getattr(e, "op", "") in COMPUTING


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
    """Does an expression count, compute or quantify, other than over messages in transit?"""
    for node in walk_with_definitions(model, condition):
        match node:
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
                return not _reads_transit(model, condition)
    return False


def compile_phrase(phrase: Expression, instances: Sequence[Instance]) -> tuple[Operator, list[str]]:
    """Returns an operator, and the entries of a snapshot that it takes after the phrase's slots."""
    bound = []
    for instance in instances:
        binder = Binder(instance.model, instance.sizes)
        slots = {name: binder.type(t) for name, t in phrase.slots}
        bound.append(bind_expression(instance, phrase.expr, slots))
    nodes = walk_with_definitions(instances[0].model, phrase.expr)
    sent = (x for x in nodes if isinstance(x, ir.Sent | ir.SentCount | ir.SentCopies))
    entries = [INSTANCE, *sorted({name_entry(x.message) for x in sent}.union(*map(reads, bound)))]
    names = [*dict(phrase.slots), *entries]
    lower = cache(lambda number: Lowering(instances[number]).total(bound[number]))
    compiled = cache(lambda number: _compile(instances[number], phrase, bound[number]))

    def compute(*args: Value) -> Value:
        env = dict(zip(names, args, strict=True))
        try:
            return compiled(env[INSTANCE])(env, None, None)
        except EvaluationError, LookupError:  # an argument may be outside the range of its slot
            return UNDEFINED

    def encode(*args: Sym) -> Sym:
        env = dict(zip(names, args, strict=True))
        return FiniteExpressions(env).value(lower(env[INSTANCE]), env)

    text = phrase.pattern.text
    is_loose = isinstance(phrase.expr, ir.If) and not text.startswith("(")
    escaped = (f"({text})" if is_loose else text).replace("{", "{{").replace("}", "}}")
    return Operator(re.sub(r"\$(\d+)", r"{\1}", escaped), compute, encode), entries


def _compile(instance: Instance, phrase: Expression, expr: ir.Expr) -> Callable[..., Value]:
    """Returns a function of a state that has the slots as further variables."""
    binder = Binder(instance.model, instance.sizes)
    for name, t in phrase.slots:
        expr = ir.Let(expr.type, name, ir.Read(binder.type(t), name), expr)
    code = CompiledInstance(replace(instance, actions=(), properties=(), bound=expr))
    assert code.bound
    return code.bound.holds
