"""Inline LLVM IR that replaces calls of TLA+ operators whose operands have a guessed shape.

Ordinary code calls a *kernel*, a precompiled function that handles any operands, for each operator.
The specialised *flat* code for hot terms (flat.py) first tries the *shortcut* with that kernel's
name in TESTS or VALUES. For `pc[self]`, if `pc` has had the same domain in all sampled states
(shapes.py), the shortcut of `apply` tests that domain, computes the position of `self`, and loads
the item.

A shortcut gives None where it does not apply. Otherwise it gives the result of its kernel, and
*requires* each of its guesses, as well as all that the kernel would check. If a requirement fails
at run time, the ordinary code takes over. So no shortcut hides an error, such as comparing a number
with a string.

An operand is a Python int if it is known at compile time, and else the name of a register. A value
is a 32-bit *id* (../kernels/heap/heap_fields.py). A small number n has the id 2n + 1. The low bits
of other ids give their *class*: string, model value, set, function and so on. Sets and functions
are *objects*, which lie in the heap at twice their id; the rest are *scalars*. An untyped model
value can be compared with anything.

Kernels that are too complex to inline get an inline lookup in a direct-mapped cache instead
(`look_up`), or are *folded*: run at compile time, if all operands are constants.

All functions here run at compile time, and *emit* instructions through a `ShapeWriter` (`code`):

    compute(text)      emits an instruction; returns its register, or an int if it is constant
    require(c)         emits a jump to the ordinary code, taken unless the condition c holds
    reuse(key, write)  calls `write`, unless the result for `key` is at hand on this path
    guess_...          predicts from the sampled states, and emits nothing

A *condition* is an i1 register, or the int 0 or 1 if it is known. A *plain* number, such as a
position or a length, is not encoded as an id. A *term* is an expression of the TLA+ model.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial, reduce

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.heap import class_of, decode_number, encode_number
from spectrace.core.engines.native.tla.shapes import Shapes
from spectrace.core.engines.native.tla.speculation import SpeculatingWriter
from spectrace.core.engines.native.tla.writer import Code, Operand, Writer
from spectrace.core.tla.semantics.terms import Term

MAX_COMPARED = 6  # elements of a constant set, one by one
MAX_BUILT = 6  # items of an object that is looked up by them
MAX_FOLDED = 64  # items of a constant set that is built or read at compile time
KERNEL_WORK = 12  # the instructions of a kernel that is inlined
SCANNED = 8  # ids that one vector instruction compares

CACHED = (
    *("replace", "insert", "remove", "union", "intersection", "difference", "is_subset", "search"),
    *("append", "pair", "singleton", "override", "concatenate", "subsequence", "interval", "image"),
    *("contains", "check_pair", "count_copies", "select", "find_part", "take_part"),
)
"""The kernels whose results flat code caches."""
# The position in this tuple tells the operators in the cache apart.
_TAGS = (*CACHED, "select again", "make_set", "make_function", "join_pushed")
_MULTIPLIERS = (0x9E3779B97F4A7C15, 0xD6E8FEB86659FD93, 0xA0761D6478BD642F, 0xE7037ED1A0B428DB)


class ShapeWriter(SpeculatingWriter):
    """A writer of speculative code (speculation.py) that reads the heap and tests shapes.

    It notes facts about registers, to leave out tests. Those in `terms` only lead to guesses, which
    must be required; the others are certain.
    """

    shapes: Shapes

    def __init__(self, name_kernel: Callable[[str], str]) -> None:
        super().__init__(name_kernel)
        self.terms: dict[Operand, Term] = {}
        """For some registers, a term with that value."""
        self.variables: dict[Operand, Term] = {}
        """The registers that hold a variable of the current state."""
        self.classes: dict[Operand, int] = {}
        """The certain class of some registers. NUMBER stands for a small one."""
        self.positions: dict[tuple[Operand, int], Operand] = {}
        """For some registers and constant sets, the certain position of the element."""
        self.conditions: dict[Operand, Operand] = {}
        """For some registers with a Boolean, the condition that it is TRUE."""
        self.naturals: set[Operand] = set()
        """Registers with a plain number that is not negative."""
        self.partial: set[Operand] = set()
        """Registers that may hold 0, no value, though nothing has failed: results of `peek`."""
        self._tested: set[Term] = set()  # the variables whose domain is required at the start

    def read_variable(self, name: Term) -> Operand:
        raise NotImplementedError

    def compare(self, relation: str, left: Operand, right: Operand) -> Operand:
        """Emits a comparison such as "eq" or "sge", unless the noted facts already decide it."""
        if relation == "eq" and right == h.TRUE and left in self.conditions:
            return self.conditions[left]
        if relation == "sge" and right == 0 and left in self.naturals:
            return 1
        # A register with a known class holds a value, and no value has the id 0.
        if relation == "ne" and right == 0 and left in self.classes:
            return 1
        return super().compare(relation, left, right)

    def select(self, condition: Operand, if_true: Operand, if_false: Operand) -> Operand:
        result = super().select(condition, if_true, if_false)
        if (if_true, if_false) == (h.TRUE, h.FALSE):
            self.conditions[result] = condition
            self.classes[result] = h.BOOLEAN
        return result

    # the heap

    def point_to(self, value: Operand, word: Operand) -> Operand:
        """Emits a pointer to the 32-bit word of an object that has the index `word`.

        The words are the header, the domain or the class of the elements, and then the items. `%p`
        points to the thread's context, which has the address of the heap.
        """
        field = self.compute_once(f"getelementptr i64, ptr %p, i64 {h.HEAP}")
        heap = self.compute_once(f"load ptr, ptr {field}")
        start = self.compute(f"getelementptr i16, ptr {heap}, i64 {value}")  # at twice its id
        return self.compute(f"getelementptr i32, ptr {start}, i64 {word}")

    def read_id(self, pointer: Operand) -> Operand:
        return self.compute(f"zext i32 {self.compute(f'load i32, ptr {pointer}')} to i64")

    def read_word(self, value: Operand, word: Operand) -> Operand:
        """Emits a 32-bit word of an object. Objects never change, so each word is read once."""
        return self.reuse(f"{value}[{word}]", lambda: self.read_id(self.point_to(value, word)))

    def read_item(self, value: Operand, position: Operand) -> Operand:
        """Emits an element of a set, or a value of a function, by its plain position from 0."""
        if isinstance(value, int) and isinstance(position, int) and _is_object(value):
            items = self.shapes.heap.items(value)
            return items[position] if 0 <= position < len(items) else 0  # in code that never runs
        return self.read_word(value, self.compute(f"add i64 {position}, {h.ITEMS // h.ID_BYTES}"))

    def read_length(self, value: Operand) -> Operand:
        if isinstance(value, int):
            return len(self.shapes.heap.items(value)) if _is_object(value) else 0
        return self.compute(f"lshr i64 {self.read_word(value, h.HEADER)}, {h.LENGTH_SHIFT}")

    # shapes

    def has_bits(self, value: Operand, mask: int, bits: int) -> Operand:
        return self.compare("eq", self.compute(f"and i64 {value}, {mask}"), bits)

    def has_class(self, value: Operand, wanted: int) -> Operand:
        """Emits a test of a value's class. A big number does not count as a NUMBER."""
        if value in self.classes:
            return int(self.classes[value] == wanted)
        if wanted == h.NUMBER:
            return self.has_bits(value, h.SMALL_BIT, h.SMALL_BIT)
        return self.has_bits(value, h.KIND_BITS if _is_object(wanted) else h.CLASS_MASK, wanted)

    def guess_class(self, value: Operand) -> int | None:
        if isinstance(value, int):
            return class_of(value)
        if value in self.classes:
            return self.classes[value]
        return self.shapes.guess_class(self.terms[value]) if value in self.terms else None

    def require_numbers(self, *values: Operand) -> None:
        for value in values:
            self.require(self.has_class(value, h.NUMBER))

    def require_comparable(self, value: Operand, other_class: int) -> None:
        """Requires that a value can be compared with the scalars of a class."""
        if other_class == h.MODEL_VALUE:
            return
        is_same = self.has_class(value, other_class)
        if self.guess_class(value) != other_class:
            is_same = self.either(is_same, self.has_class(value, h.MODEL_VALUE))
        self.require(is_same)

    def require_sequence(self, value: Operand) -> None:
        self.require(self.has_class(value, h.FUNCTION))
        if not isinstance(value, int):
            self.require(self.has_bits(self.read_word(value, h.HEADER), h.SEQUENCE, h.SEQUENCE))
        elif _is_object(value):
            self.require(int(self.shapes.heap.is_sequence(value)))

    def guess_sequence(self, value: Operand) -> bool:
        return value in self.terms and self.shapes.guess_sequence(self.terms[value])

    def fix_domain(self, function: Operand) -> int | None:
        """Returns the domain that a function has had in all samples, and requires it; else None.

        For a variable, the test is made once, at the start of the generated function.
        """
        if isinstance(function, int):
            is_function = class_of(function) == h.FUNCTION
            return self.shapes.heap.domain_of(function) if is_function else None
        name = self.variables.get(function)
        term = name or self.terms.get(function)
        domain = self.shapes.guess_domain(term) if term else None
        if domain and not name:
            self.require_domain(function, domain)
        elif domain and name and name not in self._tested:
            self._tested.add(name)
            with self.at_start(has_tests=True):
                self.require_domain(self.read_variable(name), domain)
        return domain

    def require_domain(self, function: Operand, domain: Operand) -> None:
        self.require(self.has_class(function, h.FUNCTION))
        self.require(self.compare("eq", self.read_word(function, h.DOMAIN), domain))

    def find_key(self, domain: int, key: Operand) -> tuple[Operand, Operand]:
        """Emits the position of a value in a constant set, and the condition that it has one.

        The position is meaningless if the condition is false. The cheapest method is taken: a
        position that is already known, arithmetic on ids in equal steps, a comparison with each
        element, or a cached call of the kernel `search`.
        """
        keys = self.shapes.heap.items(domain)
        if (key, domain) in self.positions:
            return self.positions[key, domain], 1
        step = keys[1] - keys[0] if len(keys) > 1 else 2
        position: Operand = len(keys)
        if isinstance(key, int):
            position = [*keys, key].index(key)
        elif _is_progression(keys, step):
            position = self.count_steps(key, keys[0], step)
        elif len(keys) <= MAX_COMPARED:
            for index, own in enumerate(keys):
                position = self.select(self.compare("eq", key, own), index, position)
        else:
            position = self.call_cached("search", domain, key)
        return position, self.compare("ult", position, len(keys))

    def count_steps(self, value: Operand, first: int, step: int) -> Operand:
        """Emits (value - first) / step, where step is a power of 2, as a rotation to the right.

        A remainder makes the result huge, as a negative distance does. So one unsigned comparison
        tells whether the value is in the progression.
        """
        distance = self.compute(f"sub i64 {value}, {first}")
        if isinstance(distance, int):
            return h.ID_MASK if distance % step else min(distance // step, h.ID_MASK)
        rotation = f"i64 {distance}, i64 {distance}, i64 {step.bit_length() - 1}"
        instruction = f"call i64 @llvm.fshr.i64({rotation})"
        return self.reuse(instruction, partial(self.compute, instruction))

    # the cache

    def fold(self, kernel: str, items: list[Operand], arguments: list[Operand]) -> int | None:
        """Runs a kernel at compile time. Returns None if it cannot, as when an operand is a
        register.

        `items` are the ids that the kernel expects on the stack, if it builds a set or function.
        """
        pushed = [item for item in items if isinstance(item, int)]
        constants = [argument for argument in arguments if isinstance(argument, int)]
        if len(pushed) < len(items) or len(constants) < len(arguments):
            return None
        return self.shapes.fold(kernel, pushed, constants)

    def call_cached(self, kernel: str, *arguments: Operand) -> Operand:
        """Emits a kernel's result: as a constant if it can be folded, and else through the
        cache."""
        if self._may_fold(kernel, arguments):
            folded = self.fold(kernel, [], list(arguments))
            if folded is not None:
                return folded
        call = partial(Writer.call, self, kernel, *arguments)
        # The kernel `select` filters a set by the value of a field. Its fourth argument, a flag,
        # goes into the tag, so that an entry for three operands is enough.
        if kernel == "select":
            return self.look_up("select again" if arguments[3] else kernel, arguments[:3], call)
        return self.look_up(kernel, arguments, call)

    def _may_fold(self, kernel: str, arguments: Sequence[Operand]) -> bool:
        if kernel != "interval":
            # A new string would take a rank, and so change the order of later ones.
            return kernel not in ("select", "concatenate", "subsequence")
        low, high = arguments
        is_known = isinstance(low, int) and isinstance(high, int) and low & high & h.SMALL_BIT
        return bool(is_known) and decode_number(int(high)) - decode_number(int(low)) < MAX_FOLDED

    def look_up(self, tag: str, operands: Sequence[Operand], compute: Code) -> Operand:
        """Emits a lookup of an operator's result in the cache, and `compute` for a miss.

        There is one table for up to three operands, and a *wide* one for up to seven. Missing
        operands are 0. Each 64-bit word of an entry holds two ids:

            narrow   (a, b) (c, result)
            wide     (a, b) (c, d) (e, f) (g, result)

        An entry does not store its operator. Instead the position of `tag` in _TAGS is added to the
        hashed index, so two operators never have the same entry for the same operands.
        """
        write = partial(self._look_up_entry, _TAGS.index(tag), operands, compute)
        return self.reuse(f"{tag} {operands}", write)

    def _look_up_entry(self, tag: int, operands: Sequence[Operand], compute: Code) -> Operand:
        is_wide = len(operands) > 3
        padded = [*operands, *[0] * ((7 if is_wide else 3) - len(operands))]
        last = padded.pop()
        words = [
            self.compute(f"or i64 {lower}, {self.compute(f'shl i64 {upper}, {h.ID_BITS}')}")
            for lower, upper in zip(padded[::2], padded[1::2], strict=True)
        ]
        hashed: Operand = 0
        for word, multiplier in zip([*words, last], _MULTIPLIERS):
            hashed = self.compute(
                f"add i64 {hashed}, {self.compute(f'mul i64 {word}, {multiplier}')}"
            )
        bits = h.WIDE_RESULT_BITS if is_wide else h.RESULT_BITS
        size = len(words) + 1
        # The tables' offsets in the context count bytes, while `word` and `size` count 64-bit
        # words.
        table = self.word((h.WIDE_RESULTS if is_wide else h.RESULTS) // 8 + size * tag)
        index = self.compute(f"lshr i64 {hashed}, {64 - bits}")
        entry = self.compute(f"getelementptr [{size} x i64], ptr {table}, i64 {index}")
        places = [self.compute(f"getelementptr i64, ptr {entry}, i64 {n}") for n in range(size)]
        result = self.compute(f"getelementptr i32, ptr {places[-1]}, i64 1")
        # The entry matches if no bit differs in any operand, which takes only one branch.
        different = self.compute(f"xor i64 {self.read_id(places[-1])}, {last}")
        for place, word in zip(places, words):
            own = self.compute(f"xor i64 {self.load(place)}, {word}")
            different = self.compute(f"or i64 {different}, {own}")

        def fill() -> Operand:
            value = compute()
            # The result of a kernel that has failed is meaningless, and must not be cached.
            self.require(self.compare("eq", self.load(self.word(h.STATUS)), 0))
            for place, word in zip(places, [*words, last], strict=True):
                self.store(place, word)
            self.store(result, self.compute(f"trunc i64 {value} to i32"), "i32")
            return value

        # This gives the stored result on a hit, and else runs `fill`.
        return self.rarely(self.compare("eq", different, 0), self.read_id(result), fill)


def _is_object(value: int) -> bool:
    return not value & h.SCALAR_BITS


def _is_progression(keys: Sequence[int], step: int) -> bool:
    """Do ids ascend in equal steps that are a power of 2, as numbers and model values often do?"""
    # `step & step - 1` is 0 only for a power of 2.
    if not keys or step <= 0 or step & step - 1:
        return False
    return list(keys) == list(range(keys[0], keys[0] + step * len(keys), step))


def _is_scalar(guessed: int | None) -> bool:
    return guessed is not None and not _is_object(guessed)


# comparisons


def _test_truth(code: ShapeWriter, value: Operand) -> Operand:
    code.require(code.has_class(value, h.BOOLEAN))
    return code.compare("eq", value, h.TRUE)


def _test_equal(code: ShapeWriter, left: Operand, right: Operand) -> Operand | None:
    """Compares two ids, after making sure that TLC could compare their values without an error."""
    if left == right:
        return 1
    # If one side, preferably a constant, is a scalar, the classes decide whether they are
    # comparable.
    sides = [(left, right), (right, left)]
    for known, other in sorted(sides, key=lambda side: not isinstance(side[0], int)):
        guessed = code.guess_class(known)
        if guessed is not None and _is_scalar(guessed):
            code.require(code.has_class(known, guessed))
            code.require_comparable(other, guessed)
            return code.compare("eq", left, right)
    is_equal = code.compare("eq", left, right)
    if code.guess_class(left) is None and code.guess_class(right) is None:
        return None
    # Different sets or functions may have incomparable parts, for which `check_pair` fails.
    code.choose(is_equal, lambda: 0, partial(code.call_cached, "check_pair", left, right))
    return is_equal


def _test_empty(code: ShapeWriter, value: Operand, empty: Operand) -> Operand | None:
    """Emits `value = {}` or `value = <<>>`; `empty` is the id of that constant."""
    if not isinstance(empty, int):
        return None
    code.require_comparable(value, class_of(empty))
    return code.compare("eq", value, empty)


def _test_class(code: ShapeWriter, value: Operand, wanted: int) -> Operand | None:
    if code.guess_class(value) != wanted:
        return None
    code.require(code.has_class(value, wanted))
    return 1


# numbers


def _narrow(code: ShapeWriter, value: Operand) -> Operand:
    """The id of a small number as an i32, whose order is that of the numbers."""
    code.require_numbers(value)
    return code.compute(f"trunc i64 {value} to i32")


def _test_order(relation: str, code: ShapeWriter, left: Operand, right: Operand) -> Operand:
    """Emits `<` for the relation "slt", or `<=` for "sle"."""
    if isinstance(left, int) and isinstance(right, int) and left & right & h.SMALL_BIT:
        return int(decode_number(left) < decode_number(right) + (relation == "sle"))
    return code.compute(f"icmp {relation} i32 {_narrow(code, left)}, {_narrow(code, right)}")


def _test_between(code: ShapeWriter, value: Operand, low: Operand, high: Operand) -> Operand | None:
    if code.guess_class(value) != h.NUMBER:
        return None
    tests = _test_order("sle", code, low, value), _test_order("sle", code, value, high)
    return code.compute(f"and i1 {tests[0]}, {tests[1]}")


def _test_natural(code: ShapeWriter, value: Operand) -> Operand | None:
    is_number = code.guess_class(value) == h.NUMBER
    return _test_order("sle", code, encode_number(0), value) if is_number else None


def _calculate(operation: int, code: ShapeWriter, left: Operand, right: Operand) -> Operand | None:
    """Adds or subtracts small numbers directly on their ids, and requires that the result fits."""
    operation &= ~h.INTERMEDIATE
    if isinstance(left, int) and isinstance(right, int):
        return code.fold("calculate", [], [operation, left, right])
    if operation not in (h.ADD, h.SUBTRACT):
        return None
    first, second = (
        code.compute(f"sext i32 {_narrow(code, value)} to i64") for value in (left, right)
    )
    # An id is twice the number, plus 1.
    doubled = code.compute(f"sub i64 {second}, 1")
    wide = code.compute(f"{'add' if operation == h.ADD else 'sub'} i64 {first}, {doubled}")
    narrow = code.compute(f"trunc i64 {wide} to i32")
    code.require(code.compare("eq", code.compute(f"sext i32 {narrow} to i64"), wide))
    result = code.compute(f"zext i32 {narrow} to i64")
    code.classes[result] = h.NUMBER
    return result


# sets


def _count_elements(code: ShapeWriter, elements: Operand) -> Operand:
    code.require(code.has_class(elements, h.SET))
    return code.read_length(elements)


def _item(code: ShapeWriter, collection: Operand, position: Operand) -> Operand:
    r"""Emits the item at a position. For a constant set, it notes that position and the class.

    In `\A n \in Node : pc[n] = ...`, the position of n in the domain of `pc` is then known.
    """
    item = code.read_item(collection, position)
    if isinstance(collection, int) and isinstance(item, str) and class_of(collection) == h.SET:
        code.positions[item, collection] = position
        items = code.shapes.heap.items(collection)
        # The ids of strings, Booleans, model values and big numbers end in the bits 10, and have
        # their class in the low byte. Unlike `class_of`, this tells big numbers from small ones.
        classes = {own & h.CLASS_MASK if own & 3 == h.ATOM_BIT else class_of(own) for own in items}
        if len(classes) == 1 and h.BIG_NUMBER not in classes:
            code.classes[item] = classes.pop()
    return item


def _test_contains(code: ShapeWriter, elements: Operand, value: Operand) -> Operand | None:
    """Tests whether a small set has a scalar, by one vector comparison with its first items."""
    guessed = code.guess_class(value)
    if isinstance(elements, int):
        return _test_listed(code, elements, value)
    size = code.shapes.guess_size(code.terms[elements]) if elements in code.terms else None
    if guessed is None or not _is_scalar(guessed) or size is None or size > SCANNED:
        return None
    code.require(code.has_class(value, guessed))
    length = _count_elements(code, elements)
    code.require(code.compare("ule", length, SCANNED))
    # The value must be comparable with the elements, whose common class is stored in the set.
    if guessed != h.MODEL_VALUE:
        common = code.read_word(elements, h.ELEMENT_CLASS)
        classes = [code.compare("eq", common, own) for own in (guessed, h.MODEL_VALUE)]
        code.require(code.either(*classes))
    vector = f"<{SCANNED} x i32>"
    pointer = code.point_to(elements, h.ITEMS // h.ID_BYTES)
    items = code.compute(f"load {vector}, ptr {pointer}, align 4")
    narrow = code.compute(f"trunc i64 {value} to i32")
    first = code.compute(f"insertelement {vector} poison, i32 {narrow}, i64 0")
    copies = code.compute(
        f"shufflevector {vector} {first}, {vector} poison, {vector} zeroinitializer"
    )
    matches = code.compute(f"icmp eq {vector} {items}, {copies}")
    mask = code.compute(f"bitcast <{SCANNED} x i1> {matches} to i{SCANNED}")
    # Bit i of `mask` says that item i matches. The vector may reach beyond the set, and a match
    # there does not count. So the test is whether `mask` has a bit outside `beyond`.
    beyond = code.compute(f"shl i64 -1, {length}")
    wide = code.compute(f"zext i{SCANNED} {mask} to i64")
    return code.compare("ne", code.compute(f"or i64 {wide}, {beyond}"), beyond)


def _test_listed(code: ShapeWriter, elements: int, value: Operand) -> Operand | None:
    """Tests whether a value is in a constant set, if that is small and has scalars of one class."""
    # For what is no set, the id 0 counts as an object below, so the kernel is left to refuse it.
    items = code.shapes.heap.items(elements) if class_of(elements) == h.SET else [0]
    classes = set(map(class_of, items[:MAX_FOLDED])) - {h.MODEL_VALUE}
    if len(items) > MAX_FOLDED or len(classes) > 1 or not all(map(_is_scalar, classes)):
        return None
    code.require_comparable(value, classes.pop() if classes else h.MODEL_VALUE)
    if len(items) > MAX_COMPARED:
        return code.find_key(elements, value)[1]
    return reduce(code.either, [0, *[code.compare("eq", value, item) for item in items]])


# functions


def _find_entry(
    code: ShapeWriter, function: Operand, key: Operand
) -> tuple[Operand, Operand] | None:
    """Emits the position of a key, and the condition that the function has it.

    Returns None unless the function is guessed to have a fixed domain, or to be a sequence.
    """
    if domain := code.fix_domain(function):
        return code.find_key(domain, key)
    if not code.guess_sequence(function):
        return None
    code.require_sequence(function)
    position = code.count_steps(key, encode_number(1), 2)
    return position, code.compare("ult", position, code.read_length(function))


def _locate(code: ShapeWriter, function: Operand, key: Operand) -> Operand | None:
    """Emits the plain position of a key in a function's domain, and requires that it is there."""
    entry = _find_entry(code, function, key)
    if entry is None:
        return None
    code.require(entry[1])
    code.naturals.add(entry[0])
    return entry[0]


def _apply(code: ShapeWriter, function: Operand, key: Operand) -> Operand | None:
    position = _locate(code, function, key)
    return None if position is None else code.read_item(function, position)


def _peek(code: ShapeWriter, function: Operand, key: Operand) -> Operand:
    """Emits `function[key]` for the key of a cache: a missing entry gives 0, and no failure."""
    is_function = function not in code.partial and code.guess_class(function) == h.FUNCTION
    entry = _find_entry(code, function, key) if is_function else None
    if entry is None:
        result: Operand = Writer.call(code, "peek", function, key)
        code.add_work(KERNEL_WORK)
    elif entry[1] == 1:
        return code.read_item(function, entry[0])
    else:
        # To avoid a branch, a missing key reads position 0, and the item is then replaced by 0.
        item = code.read_item(function, code.select(entry[1], entry[0], 0))
        result = code.select(entry[1], item, 0)
    code.partial.add(result)
    return result


def _count_values(code: ShapeWriter, function: Operand) -> Operand | None:
    """Returns the size of a function's fixed domain, as a plain number."""
    domain = code.fix_domain(function)
    return code.read_length(domain) if domain else None


def _count_entries(code: ShapeWriter, sequence: Operand) -> Operand:
    """Emits the length of a sequence as a plain number. `_length` gives it as an id."""
    code.require_sequence(sequence)
    return code.read_length(sequence)


def _length(code: ShapeWriter, value: Operand) -> Operand | None:
    if code.guess_class(value) != h.FUNCTION:
        return None
    length = code.to_id(_count_entries(code, value))
    code.classes[length] = h.NUMBER
    return length


def _test_domain(code: ShapeWriter, value: Operand, keys: Operand) -> Operand | None:
    """Returns the condition 1 if `value` is required to be a function with the domain `keys`."""
    is_function = code.guess_class(value) == h.FUNCTION
    return 1 if is_function and code.fix_domain(value) == keys else None


Shortcut = Callable[..., Operand | None]

# The shortcuts by the names of their kernels. Each takes the writer and the kernel's operands.
# Those in TESTS return a condition, and those in VALUES an id or a plain number, as the kernel
# does.
TESTS: dict[str, Shortcut] = {
    "truth": _test_truth,
    "equal": _test_equal,
    "equal_atom": _test_equal,
    "equal_empty": _test_empty,
    "has_class": _test_class,
    "less": partial(_test_order, "slt"),
    "at_most": partial(_test_order, "sle"),
    "is_between": _test_between,
    "is_natural": _test_natural,
    "contains": _test_contains,
    "has_domain": _test_domain,
}

VALUES: dict[str, Shortcut] = {
    "calculate": lambda code, operation, *operands: _calculate(operation, code, *operands),
    "add": partial(_calculate, h.ADD),
    "subtract": partial(_calculate, h.SUBTRACT),
    "count_elements": _count_elements,
    "item": _item,
    "locate": _locate,
    "apply": _apply,
    "peek": _peek,
    "domain": ShapeWriter.fix_domain,
    "count_values": _count_values,
    "count_entries": _count_entries,
    "length": _length,
}
