"""Compiles `x := {e for e in x if …}`, a *filter*, to LLVM code that changes the set in place.

A handler can `discard` messages that will never be of use (spec/instantiate/discard.py). The
actions of such specs end with filters of the network, so these run in nearly every transition.
Building a new set each time would be slow. A filter runs only if the step changed a variable that
it reads, and then handles a word at a time.

A set is stored either as a mask with a bit for each possible element, or as a length and an array
of sorted elements, the *slots*. A word holds `array.per` slots of `array.bits` bits. Filtering
moves the slots that stay to the front:

    length 4: a b c d    without b and d    length 2: a c 0 0

If the condition reads only a few fields of an element, it is evaluated for all their values at
once, as a truth table (filter_tables.py); otherwise for each element. With a truth table and the
x86 instructions `pext` and `pdep` (BMI2), which gather and scatter bits, a word needs no loop at
all.

Invariant: the slots stay sorted, and those beyond the length are zero.

A *row* is a state, packed into 64-bit words. A value is *wide* if it needs more than one word.
`gen` emits the code of expressions, and `fn` single instructions, so a `Num` is a number of the
generated code. `fn.continue_if(c, label)` goes on if c is true and jumps to the label otherwise,
and a block falls through into the next `fn.label`. Loops yield `more`, the label of the next
iteration.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TypeGuard

from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.engines.native.codegen.expressions import Env, ExpressionEmitter
from spectrace.core.engines.native.codegen.filter_tables import (
    TruthTable,
    look_up_element,
    look_up_word,
    tabulate,
)
from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder, Num, format_num, ones
from spectrace.core.engines.native.codegen.values.compounds import (
    get_element,
    get_length,
    set_element,
    set_length,
)
from spectrace.core.engines.native.codegen.values.elements import each_rank, lowest_bits
from spectrace.core.engines.native.codegen.values.operands import Val, locate_variable
from spectrace.core.engines.native.codegen.values.packed import (
    as_word,
    copy_to_stack,
    decode,
    get_address,
    store,
)
from spectrace.core.engines.native.codegen.values.ranks import look_up_rank
from spectrace.core.engines.native.codegen.values.updates import set_bit, truncate
from spectrace.core.spec.lower.layout import WORD, Array, is_mask, layout
from spectrace.core.spec.lower.program import Program
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.traversal import assigned_variables, free_names, reads

FILTER_PARAMETERS = [("ptr noalias", "row")]
STRAIGHT_LINES = 80  # the most code for a condition that is evaluated without branches
MAX_SCALAR_SLOTS = 2  # up to this many slots per word, vector code does not pay off


# analysis


def is_filter(s: ir.Stmt) -> TypeGuard[ir.Assign]:
    """Is the statement `x := {e for e in x if …}`, for a whole variable x?

    The condition may read the element and other variables, but neither x itself nor a parameter of
    the action, as the function `filter(row)` gets only the state and changes x as it goes.
    """
    if not (isinstance(s, ir.Assign) and not s.path and isinstance(s.value, ir.SetOf)):
        return False
    e = s.value
    if not (isinstance(e.domain, ir.Read) and e.domain.var == s.var and e.domain.type == e.type):
        return False
    has_parameters = bool(free_names(e) - {""})  # "" stands for the state
    keeps_elements = e.body == ir.Local(e.body.type, e.name)
    return keeps_elements and not has_parameters and s.var not in reads(e.where)


def find_redundant_filters(program: Program) -> frozenset[ir.Assign]:
    """The filters that remove nothing from any state of the search.

    Their sets are initially empty, and every action that may change a variable that they read ends
    with them (see spec/instantiate/discard.py).
    """
    filters = {s for action in program.actions for s in action.body if is_filter(s)}
    clearing = [
        s
        for s in program.initial
        if isinstance(s, ir.Assign) and s.value == ir.Const(s.value.type, frozenset())
    ]
    set_otherwise = assigned_variables(s for s in program.initial if s not in clearing)
    initially_empty = {s.var for s in clearing} - set_otherwise
    return frozenset(
        s
        for s in filters
        if s.var in initially_empty and all(_stays_redundant(s, a.body) for a in program.actions)
    )


def _stays_redundant(filter_: ir.Assign, body: tuple[ir.Stmt, ...]) -> bool:
    """If the filter removes nothing before these statements, does it remove nothing after them?"""
    last_run = max((i for i, s in enumerate(body) if s == filter_), default=-1)
    return not assigned_variables(body[last_run + 1 :]) & reads(filter_.value)


# code


def get_filter_function(caller: ExpressionEmitter, s: ir.Assign, is_optimised: bool) -> str:
    """Returns the name of the function `filter(row)` for `s`, and emits it at the first use.

    All actions share the function. `module.linked_filters` names those that another LLVM module
    defines. `is_optimised` allows the loop-free code with `pext` and `pdep`.
    """
    module = caller.module
    if s in module.linked_filters:
        return module.linked_filters[s]
    if s not in module.filters:
        name = f"filter{len(module.filters)}"
        fn = FunctionBuilder(name, FILTER_PARAMETERS, "void", "nounwind", "internal")
        module.filters[s] = fn
        emit_filter(ExpressionEmitter(fn, module, caller.state, caller.costs), s, is_optimised)
    return module.filters[s].name


def emit_filter(gen: ExpressionEmitter, s: ir.Assign, is_optimised: bool) -> None:
    """Emits the body of `filter(row)`, which applies the filter `s` to the state at `row`."""
    gen.row = gen.next_row = "%row"  # both are passed to recursive functions
    assert isinstance(s.value, ir.SetOf)
    target = Val(s.value.type, mem=locate_variable(gen.state, s.var, "%row").mem)
    if is_mask(s.value.type):
        _filter_mask(gen, s.value, target)
    else:
        _filter_slots(gen, s.value, target, is_optimised)
    gen.fn.ret("void")


def _filter_mask(gen: ExpressionEmitter, e: ir.SetOf, target: Val) -> None:
    """Filters a set that is a mask.

    A mask of one word is computed anew. In a wider one, the bit of each element that fails the
    condition is cleared. The *rank* of an element is the position of its bit.
    """
    if not layout(e.type).wide:
        store(gen, target.location, gen.value(e, {}))
        return
    fn = gen.fn
    with each_rank(gen, target) as (i, more):
        goes = fn.fresh("gone")
        gen.branch(e.where, more, goes, {e.name: look_up_rank(gen, i, e.body.type)})
        fn.label(goes)
        set_bit(gen, target, i, on=False)


def _filter_slots(gen: ExpressionEmitter, e: ir.SetOf, target: Val, is_optimised: bool) -> None:
    """Filters a set that is an array of slots, in the way that suits its layout.

    an element is wide, or has no bits      slot by slot
    the length and all slots fit one word   in a register
    several words, and loop-free code       inline while only the first word is in use
    several words otherwise                 word by word
    """
    shape = layout(e.type)
    array = shape.array
    assert array
    if not (array.per and array.bits):
        _filter_slot_by_slot(gen, e, target)
        return
    truth = tabulate(gen, e)
    has_fast_look_up = truth is not None and array.per > MAX_SCALAR_SLOTS
    is_loop_free = is_optimised and gen.module.use_bmi2 and has_fast_look_up
    word_filter = _WordFilter(e, array, truth, is_loop_free)
    if not shape.wide:
        slots = gen.fn.lshr(as_word(gen, target), array.slot.shift)
        slots, length = word_filter.apply(gen, slots, get_length(gen, target))
        raw = gen.fn.join([(length, shape.parts[0].shift), (slots, array.slot.shift)])
        store(gen, target.location, Val(e.type, raw))
    elif is_loop_free:
        _filter_first_word_inline(gen, target, word_filter)
    else:
        _filter_word_by_word(gen, target, word_filter)


@dataclass(frozen=True)
class _WordFilter:
    """Filters a word of slots: by a truth table, or by its condition."""

    e: ir.SetOf
    array: Array
    truth: TruthTable | None
    is_loop_free: bool  # all slots are handled at once, by BMI2

    def apply(self, gen: ExpressionEmitter, slots: Num, count: Num) -> tuple[Num, Num]:
        """Filters the first `count` slots. Returns those that stay, compacted, and their number."""
        fn = gen.fn
        if not self.is_loop_free:
            return self._apply_in_loop(gen, slots, count)
        assert self.truth
        # Get a bit for each slot, and clear those of unused slots. Then move each bit to the start
        # of its slot and widen it to the whole slot, so that `pext` extracts the slots that stay.
        # With slots of 3 bits, the verdicts 101 become 001 000 001, and then 111 000 111.
        verdicts = look_up_word(fn, self.truth, slots, self.array)
        verdicts = fn.and_(verdicts, fn.lshr(-1, fn.sub(WORD, count)))
        kept = fn.pdep(verdicts, lowest_bits(self.array))
        return fn.pext(slots, fn.mul(kept, ones(self.array.bits))), fn.popcount(kept)

    def _apply_in_loop(self, gen: ExpressionEmitter, slots: Num, count: Num) -> tuple[Num, Num]:
        fn = gen.fn
        bits = self.array.bits
        result = fn.variable(0)
        length = fn.variable(0)
        with fn.loop(count) as (i, more, _):
            shift = fn.mul(i, bits)
            raw = fn.bit_field(slots, shift, bits)
            env = {self.e.name: decode(gen, raw, self.array.elem)}
            if self.truth:
                stays = look_up_element(fn, self.truth, raw)
            else:
                stays = self._evaluate_or_skip(gen, env, more)
            # `stays` is 0 or 1, so the product appends the slot or nothing, without a branch.
            moved = fn.shl(fn.mul(raw, stays), fn.mul(fn.load(length), bits))
            fn.store(fn.or_(fn.load(result), moved), result)
            fn.increment(length, by=stays)
        return fn.load(result), fn.load(length)

    def _evaluate_or_skip(self, gen: ExpressionEmitter, env: Env, more: str) -> Num:
        """Emits the condition as 0 or 1. If it needs branches, 0 becomes a jump to `more`."""
        bit = gen.try_branch_free(self.e.where, env, STRAIGHT_LINES)
        if bit is not None:
            return gen.fn.zext(bit)
        gen.continue_if(self.e.where, more, env)
        return 1


def _filter_first_word_inline(
    gen: ExpressionEmitter, target: Val, word_filter: _WordFilter
) -> None:
    """Filters a set inline if it fills only its first word, as most do.

    For longer sets it calls a separate function, because their code needs more registers.
    """
    fn = gen.fn
    ptr = get_address(gen, target)
    length = get_length(gen, target)
    truth = word_filter.truth

    # The separate function cannot use this one's registers, so it gets the bits of the truth table
    # as its parameter `mask`.
    params = [*FILTER_PARAMETERS, ("i64", "mask")]
    long = FunctionBuilder(f"{fn.name}_long", params, "void", "nounwind noinline", "internal")
    gen.module.helpers["long", fn.name] = long
    helper = ExpressionEmitter(long, gen.module, gen.state, gen.costs)
    helper.row = helper.next_row = "%row"
    truth_in_helper = replace(truth, mask="%mask") if truth else None
    _filter_word_by_word(helper, target, replace(word_filter, truth=truth_in_helper))
    helper.fn.ret("void")

    several, done = fn.fresh_labels("several", "done")
    fn.continue_if(fn.likely(fn.icmp("ule", length, word_filter.array.per)), several)
    slots, new_length = word_filter.apply(gen, fn.load(ptr), length)
    fn.store(slots, ptr)
    set_length(gen, target, new_length)
    fn.jump(done)
    fn.label(several)
    mask = format_num(truth.mask if truth else 0)
    fn.emit_void(f"call void @{helper.fn.name}(ptr %row, i64 {mask})")
    fn.label(done)


def _filter_word_by_word(gen: ExpressionEmitter, target: Val, word_filter: _WordFilter) -> None:
    """Filters the used words one by one, and compacts the slots that stay.

    It works in place, as `write_index` never passes `read_index`. A word is cleared once it is
    read, so that slots can be added to it by `or`.
    """
    fn = gen.fn
    per_word = word_filter.array.per
    bits = word_filter.array.bits
    ptr = get_address(gen, target)
    length = get_length(gen, target)
    read_index = fn.variable(0)
    remaining = fn.variable(length)  # the slots in use from that word on
    new_length = fn.variable(0)
    write_index = fn.variable(0)
    filled = fn.variable(0)  # the slots that are written in that word
    set_length(gen, target, 0)  # the length may share the last word with slots

    def add_to_output(word: Num) -> None:
        merged = fn.or_(fn.load(ptr, fn.load(write_index)), word)
        fn.store(merged, ptr, fn.load(write_index))

    head, append, more, done = fn.fresh_labels("head", "append", "more", "done")
    fn.label(head)
    fn.continue_if(fn.icmp("slt", 0, fn.load(remaining)), done)
    used = fn.select(fn.icmp("slt", fn.load(remaining), per_word), fn.load(remaining), per_word)
    slots, count = word_filter.apply(gen, fn.load(ptr, fn.load(read_index)), used)
    fn.increment(new_length, by=count)
    # The first word is simply written back.
    fn.continue_if(fn.is_zero(fn.load(read_index)), append)
    fn.store(slots, ptr)
    fn.store(count, filled)
    fn.jump(more)

    # The slots go behind those that are written. They may spill into the next word, so they are
    # shifted within 128 bits.
    fn.label(append)
    fn.store(0, ptr, fn.load(read_index))
    extended = fn.resize(slots, WORD, 128, sign=False)
    shifted = fn.shl(extended, fn.resize(fn.mul(fn.load(filled), bits), WORD, 128), 128)
    add_to_output(fn.and_(fn.resize(shifted, 128, WORD), ones(per_word * bits)))
    total = fn.add(fn.load(filled), count)
    spills = fn.zext(fn.icmp("slt", per_word, total))
    fn.store(fn.sub(total, fn.mul(spills, per_word)), filled)
    fn.increment(write_index, by=spills)
    add_to_output(fn.resize(fn.lshr(shifted, per_word * bits, 128), 128, WORD))  # 0 without a spill

    fn.label(more)
    fn.increment(read_index)
    fn.store(fn.sub(fn.load(remaining), per_word), remaining)
    fn.jump(head)
    fn.label(done)
    set_length(gen, target, fn.load(new_length))


def _filter_slot_by_slot(gen: ExpressionEmitter, e: ir.SetOf, target: Val) -> None:
    """Moves the slots that stay to the front. For elements that are wide or have no bits."""
    fn = gen.fn
    length = get_length(gen, target)
    new_length = fn.variable(0)
    with fn.loop(length) as (i, more, _):
        element = get_element(gen, target, i)
        gen.continue_if(e.where, more, {e.name: element})
        position = fn.load(new_length)
        fn.store(fn.add(position, 1), new_length)
        fn.jump_if(fn.icmp("eq", position, i), more)
        if layout(element.type).wide:
            element = copy_to_stack(gen, element)
        set_element(gen, target, position, element)
    truncate(gen, target, fn.load(new_length), length)
