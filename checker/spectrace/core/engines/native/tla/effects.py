"""Compiles the TLA+ operators for text, output and time, such as `Print` and `JavaTime`.

Each *rule* in VALUES writes LLVM IR through `code` (emitter.py), and returns the register with the
id of an interned value. What is rare or hard is left to the reference evaluator in Python, which
the generated code calls. That is slow, so the rules keep the frequent cases in machine code.

Output needs care. Code that meets something unusual raises a *doubt*, and the evaluator then
evaluates the whole enclosing *unit*, a term with a function of its own, again. That would repeat
what the unit has already printed. So each operator with output is made a unit by itself.
"""

from __future__ import annotations

from functools import partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import INTERVAL, operator_of
from spectrace.core.engines.native.tla.emitter import Emitter, Rule
from spectrace.core.engines.native.tla.units import Mode
from spectrace.core.engines.native.tla.writer import Operand
from spectrace.core.tla.semantics.builtins import GET_RECENT
from spectrace.core.tla.semantics.terms import Kind, Term, with_operands

# A cached time is refreshed when its reads have grown by 1/UPDATE_SHARE, or by
# MAX_READS_PER_UPDATE.
UPDATE_SHARE = 64
MAX_READS_PER_UPDATE = 1 << 14


def _ask_reference(code: Emitter, term: Term) -> Operand:
    """Leaves the whole term to the reference evaluator."""
    return code.recall(code.units.get(Mode.REFERENCE, term))


def apply_by_reference(code: Emitter, term: Term, *operands: Operand) -> Operand:
    """Has the reference evaluator apply a term's operator to operands that are computed already."""
    names = [code.units.name_for((term, index)) for index in range(len(operands))]
    call = with_operands(term, names)
    code.units.origins[call] = term
    with code.bind(dict(zip(names, operands, strict=True))):
        return _ask_reference(code, call)


def _shows_form(code: Emitter, term: Term) -> bool:
    """May a value be printed as it was written, like `1..100`? Its id would give the elements."""
    if term.kind in (Kind.TUPLE, Kind.RECORD, Kind.IF):
        return any(_shows_form(code, part) for part in term.operands)
    return code.analysis.is_lazy(term) or operator_of(term) == INTERVAL


def _show(code: Emitter, term: Term) -> Operand:
    """The rule for `ToString`, `Print` and `PrintT`."""
    if any(_shows_form(code, operand) for operand in term.operands):
        return _ask_reference(code, term)
    if term.kind is Kind.BUILTIN:  # `ToString`; the two others are of the kind EFFECT
        return code.call("to_string", code.value(term.operands[0]))
    if term is not code.unit.term:  # or a doubt about the operand would repeat earlier output
        return code.recall(code.units.get(Mode.VALUE, term))
    output, result, *_ = *map(code.value, term.operands), 0  # `PrintT` has no result
    return code.call("print_line", output, result)


def _write_row(code: Emitter, term: Term) -> Operand:
    """The rule for `CSVWrite`. Its operands are compiled, as they are often costly statistics."""
    if any(_shows_form(code, operand) for operand in term.operands):
        return _ask_reference(code, term)
    if term is not code.unit.term:  # as for printing
        return code.recall(code.units.get(Mode.VALUE, term))
    return apply_by_reference(code, term, *map(code.value, term.operands))


def _assert_equal(code: Emitter, term: Term) -> Operand:
    """The rule for `AssertEq`. If the values differ, the reference evaluator takes over."""
    if any(operand.has_effects or _shows_form(code, operand) for operand in term.operands):
        return _ask_reference(code, term)
    is_equal = code.compare("eq", *map(code.value, term.operands))
    return code.choose(is_equal, lambda: h.TRUE, partial(_ask_reference, code, term))


def _read_recent(code: Emitter, term: Term) -> Operand:
    """The rule for reading a clock, which asks Python only now and then and caches the answer.

    The cached value is a number, so its id stays valid when the heap of values is emptied.
    """
    # Three words of the thread: the reads so far, the read that refreshes the value, and the value.
    counter, due, last = (
        code.word(code.units.word_of(code.units.name_for((term, purpose))))
        for purpose in ("reads", "due", "value")
    )
    reads = code.load(counter)
    code.store(counter, code.compute(f"add i64 {reads}, 1"))
    reasons = [
        partial(code.compare, "uge", reads, code.load(due)),
        partial(code.compare, "eq", code.load(last), 0),  # it was updated after a doubt
    ]
    with code.when(code.any_of(reasons)):
        code.store(last, _ask_reference(code, term))
        gap = code.compute(f"udiv i64 {reads}, {UPDATE_SHARE}")
        gap = code.select(code.compare("ult", gap, MAX_READS_PER_UPDATE), gap, MAX_READS_PER_UPDATE)
        code.store(due, code.compute(f"add i64 {reads}, {gap}"))
    return code.load(last)


VALUES: dict[Kind | str, Rule] = {
    **dict.fromkeys(("TLC!ToString", "TLC!Print", "TLC!PrintT"), _show),
    **dict.fromkeys((GET_RECENT, "TLC!JavaTime"), _read_recent),
    "CSV!CSVWrite": _write_row,
    "TLCExt!AssertEq": _assert_equal,
    "TLCExt!TLCDefer": lambda _code, _term: h.TRUE,
}
