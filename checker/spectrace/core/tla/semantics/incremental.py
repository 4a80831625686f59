r"""Tests a TLA+ invariant along one behaviour, and skips the parts whose inputs have not changed.

When a log is checked against a model, the invariants are tested after every step, but a step
changes little of a large state. Two forms of invariant profit from that:

- `\A i, j \in Node : Agree(log[i], log[j])` is split into one condition for each pair, an
  *instance*. Each keeps the values of `log[i]` and `log[j]` with which it was last true, and is
  evaluated only for others.
- A type such as `f \in [S -> T]` keeps the last value of f that had it, and tests only the entries
  that differ.

Both need a constant set. Any other formula, and one with side effects, is evaluated as usual.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.closures import FAILURES, Environment, Test, conjoin
from spectrace.core.tla.semantics.expressions import Expressions
from spectrace.core.tla.semantics.terms import Kind, Term, conjuncts, make
from spectrace.core.tla.semantics.values import Function, Value, list_changed_keys

MAX_INSTANCES = 10_000  # of one condition, whose values are kept


def make_incremental(expressions: Expressions, term: Term) -> Test:
    """A test that agrees with `expressions.test(term)`, but skips unchanged parts."""
    if term.has_effects:
        return expressions.test(term)
    if term.kind in (Kind.IN, Kind.SUBSETEQ) and not term.operands[1].free:
        return _test_new_parts(expressions, term)
    if term.kind is not Kind.FORALL or term.operands[0].free:
        return expressions.test(term)
    collection = expressions.value(term.operands[0])
    body = conjoin([_skip_unchanged(expressions, part) for part in conjuncts(term.operands[1])])
    # The variables that the body reads only at the bound name, as in `status[o]`.
    reads = _list_reads(term.operands[1])
    others = {x for read in reads if read.operands[1:] != (term.data,) for x in read.free}
    pointwise = {name for name in term.free - others if name.kind is Kind.VARIABLE}
    last: Environment = {}  # the values of the free names when it was last true

    def list_affected(env: Environment) -> Iterable[Value]:
        """The elements for which the body may have become false."""
        elements = collection(env)
        changed = [name for name in term.free if env[name] is not last.get(name)]
        keys = [list_changed_keys(env[x], last.get(x)) if x in pointwise else None for x in changed]
        if not last or None in keys:
            return expressions.context.elements(elements)
        return [key for some in keys for key in some or () if sets.member(key, elements)]

    def test(env: Environment) -> bool:
        if not all(body(env | {term.data: x}) for x in list_affected(env)):
            return False
        last.update({name: env[name] for name in term.free})
        return True

    return test


def _test_new_parts(expressions: Expressions, term: Term) -> Test:
    """For a type such as `f \\in [S -> T]`, tests what differs from the last value that had it."""
    get_value, get_type = map(expressions.value, term.operands)
    is_subset = term.kind is Kind.SUBSETEQ
    last = None

    def test(env: Environment) -> bool:
        nonlocal last
        value = get_value(env)
        collection = sets.PowerSet(get_type(env)) if is_subset else get_type(env)
        if not _is_member(value, collection, last):
            return False
        last = value
        return True

    return test


def _is_member(value: Value, collection: Value, member: Value) -> bool:
    """Is a value in a set? Only the parts in which it differs from `member` are tested.

    member: a value that is known to be in the set, or None.
    """
    forms = type(collection), type(value), type(member)
    if forms == (sets.PowerSet, frozenset, frozenset):
        return sets.is_subset(value - member, collection.base)
    if forms == (sets.SequenceSet, tuple, tuple) and value[: len(member)] == member:
        return sets.member(value[len(member) :], collection)
    if forms == (sets.FunctionSet, Function, Function) and value.keys() == member.keys():
        changed = [(new, old) for key, new in value.items() if new is not (old := member[key])]
    elif forms == (sets.FunctionSet, tuple, tuple) and len(value) == len(member):
        changed = [(new, old) for new, old in zip(value, member) if new is not old]
    elif forms[0] is sets.FunctionSet and (keys := list_changed_keys(value, member)) is not None:
        changed = [(value.at(key), member.at(key)) for key in keys]
    else:
        return sets.member(value, collection)
    return all(_is_member(new, collection.target, old) for new, old in changed)


def _skip_unchanged(expressions: Expressions, term: Term) -> Test:
    """Returns a test that is true at once if the term reads what it did when it was last true."""
    test = make_incremental(expressions, term)
    names = [name for name in term.free if name.kind is Kind.BOUND]
    reads = [expressions.value(part) for part in _list_reads(term)]
    # For each instance, given by the values of its bound names: what it read when it was last true.
    passed: dict[tuple[Value, ...], list[Value]] = {}

    def test_if_changed(env: Environment) -> bool:
        instance = tuple([env[name] for name in names]) if names else ()
        try:
            values = [read(env) for read in reads]
        except FAILURES:  # a key is outside the domain, which the condition may test first
            return test(env)
        if passed.get(instance) != values:
            if not test(env):
                return False
            if len(passed) < MAX_INSTANCES or instance in passed:
                passed[instance] = values
        return True

    return test_if_changed


def _list_reads(root: Term) -> set[Term]:
    """Returns the variables and entries that, with the free bound names, decide a term's value.

    For `log[i]` it is only that entry, if i is bound outside the term.
    """
    reads: set[Term] = set()
    seen = set()
    pending = [root]
    while pending:
        term = pending.pop()
        if term in seen:
            continue
        seen.add(term)
        kinds = (term.kind, *(operand.kind for operand in term.operands))
        if kinds == (Kind.APPLY, Kind.VARIABLE, Kind.BOUND) and term.free <= root.free:
            reads.add(make(Kind.APPLY, *term.operands))
        elif term.kind in (Kind.VARIABLE, Kind.NEXT) and term in root.free:
            reads.add(term)
        else:
            pending += [*term.operands, *(term.data.free if term.kind is Kind.CALL else ())]
    return reads
