"""The core of the TLA+ code generator: walks the terms of one function, and writes their LLVM IR.

A term that has a function of its own is a unit (units.py). For each subterm, `Emitter.value`
takes the first of these that applies:

- The term was evaluated earlier on this path through the code (`known`), or is a simple constant.
- It is costly and becomes a unit. The code *recalls* it: it looks into the unit's memo, a cache
  keyed by the paths that the unit reads, such as `log[i]`, and calls the unit only on a miss.
- Its operator has a rule: a Python function that writes the code, mostly as a call of a
  precompiled kernel, and calls the emitter back for the operands (expressions.py and others).
- Its operator has a definition in TLA+, which is inlined.
- It is left to the reference evaluator in Python, as is anything that bails out at run time.

A value is the 32-bit id of an interned value. A set or function is built by pushing ids on a
stack and interning them. Bound names live in the context, the memory of the running thread, where
other units and the reference evaluator find them. Whoever binds a name restores it, so recursion
needs nothing more. A variable may be split into several ids, its columns (partition.py); this
class joins them when it reads the variable, and splits what it assigns.

The methods return operands: the name of a register, or an int that is known at compile time
(writer.py). `call` and `check` emit a call of a kernel by its name (../kernels/heap/), and
`word(h.X)` points to a field of the context. No id is 0, so 0 stands for "no value". A binder,
such as a quantifier, has its bound name as `data`, and the operands (set, formula).

A kernel that meets an error or an unusual value bails out (`doubt`): it sets a flag in the context
and returns 0. The unit's value then comes from the reference evaluator, which also reports errors.
So whatever may fail in TLC must be evaluated here too, even if its value is not needed.

A term `has_effects` if it prints or draws a random value, for example; it must be evaluated neither
early nor from a cache. A set is lazy if it may be too large to list, as `SUBSET S` or `Nat`, so
that membership is decided by its form. `term.free` has the variables and bound names that it reads.

The code works for values of any shape. Some methods are trivial here, and exist for flat.py and
flat_parts.py to override, which write specialised code.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import dataclass
from functools import partial
from itertools import filterfalse

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import (
    INTERVAL,
    MAX_KEYS,
    SELECTION,
    is_constant,
    operator_of,
)
from spectrace.core.engines.native.tla.partition import Column
from spectrace.core.engines.native.tla.rewriting import count_uses
from spectrace.core.engines.native.tla.units import CULPRIT, Mode, Unit, Units, is_in_state
from spectrace.core.engines.native.tla.writer import Code, Operand, Writer
from spectrace.core.tla.semantics.terms import NAMES, Kind, Term, make, walk

# Costs are the estimates of `Analysis.cost`.
MEMO_COST = 12  # from this cost on, looking a term up is likely to be faster than evaluating it
# From so many on, a kernel copies variables together, which makes the code far shorter. It needs
# the ids of one vector instruction.
MANY_VARIABLES = 8
MASK_PLACES = 56  # for one call of that kernel
KEY_COUNTS = (0, 1, 3, 7)  # the kernels `recall0` to `recall7`; spare keys are passed as 0
# For each step of a path, the kernel that reads it as a key of a memo, without ever failing. A
# SELECTION is a term (set, field, value) that stands for `{e \in set : e[field] = value}`.
_PEEKS: dict[Kind | str, str] = {
    Kind.APPLY: "peek",
    Kind.DOMAIN: "peek_domain",
    SELECTION: "select",
}
# The built-in operators whose operands must not be evaluated in advance, since they need more than
# the ids of these.
_DELAYING = ("TLCExt!AssertError", "TLCExt!TLCCache", "TLC!ToString", "Sequences!Len")

Rule = Callable[["Emitter", Term], Operand]


@dataclass(frozen=True)
class Rules:
    """How to write the code for each kind of term, and for each built-in operator."""

    values: Mapping[Kind | str, Rule]
    """The rules whose code gives the id of a value."""
    tests: Mapping[Kind | str, Rule]
    """The rules whose code gives a condition (i1)."""

    def without(self, operators: frozenset[Kind | str]) -> Rules:
        values = {key: rule for key, rule in self.values.items() if key not in operators}
        return Rules(
            values, {key: rule for key, rule in self.tests.items() if key not in operators}
        )


class Emitter(Writer):
    """Writes the function of one unit. The rules call it back for the operands of a term."""

    def __init__(
        self, units: Units, unit: Unit, rules: Rules, name_kernel: Callable[[str], str]
    ) -> None:
        super().__init__(name_kernel)
        self.units = units
        self.analysis = units.analysis
        self.unit = unit
        self.written: set[Term] = set()
        """The terms whose code is a part of this unit."""
        self.domains: dict[Operand, tuple[Term, Operand]] = {}
        """For each register with the domain of a function: that function's term and value."""
        self.joins = False
        """Does the code join or split a variable? linker.py optimises such units earlier."""
        self._rules = rules

    # terms

    def value(self, term: Term) -> Operand:
        """Writes the code for a term, and returns the operand with the id of its value."""
        result = self.known.get(term)
        if result is None:
            result = self._look_up(term) or self.evaluate(term)
            if not term.has_effects:
                self.known[term] = result
        return result

    def test(self, term: Term) -> Operand:
        """Writes the code for a formula, and returns its condition; 0 or 1 if that is constant.

        A test rule gives the condition directly. Otherwise, or if the value is known or comes from
        another unit, the id is converted. The kernel "truth" bails out on an id that is no Boolean.
        """
        known = self.units.encode_constant(term) if is_constant(term) else 0
        if known in (h.FALSE, h.TRUE):
            return int(known == h.TRUE)
        rule = self._rules.tests.get(operator_of(term))
        if rule and not (term in self.known or term.has_effects or self.is_separate(term)):
            self.written.add(term)
            return self.apply_test(term)
        if rule:
            return self.compare("eq", self.value(term), h.TRUE)
        return self.check("truth", self.value(term))

    def apply_test(self, term: Term) -> Operand:
        return self._rules.tests[operator_of(term)](self, term)

    def probe(self, term: Term) -> None:
        """Evaluates a term only because it may fail."""
        self.value(term)

    def compare_later(self, left: Term, right: Term, kernel: str = "equal") -> Code:
        """Evaluates two terms now, and returns a function that writes their equality test.

        In `<<a, b>> = <<c, d>>` all four may fail, but the second test runs only if a = c.
        Variables that are split alike are compared column by column, without being joined.
        """
        partitions = self.units.partitions
        if (partition := partitions.of_name(left)) and partition is partitions.of_name(right):
            addresses = self._locate(left), self._locate(right)
            return partial(self.check, "equal_parts", *addresses, partition.width)
        return partial(self.check, kernel, self.value(left), self.value(right))

    def evaluate(self, term: Term) -> Operand:
        """Like `value`, but applies the operator here, whatever that costs."""
        operator = operator_of(term)
        self.written.add(term)
        if term.kind in NAMES:
            return self._read(term)
        if self.analysis.hides_draws(term):
            return self.recall(self.units.get(Mode.REFERENCE, term))
        # Operands with side effects are evaluated first and replaced by bound names, which the rule
        # may read in any order: `S \cup Print(x, T)` becomes `S \cup v`, with v bound to the value
        # of the `Print`.
        if term.has_effects and (values := self._evaluate_effects(term)):
            names = {position: self.units.name_for((term, position)) for position in values}
            operands = [names.get(*pair) for pair in enumerate(term.operands)]
            with self.bind(dict(zip(names.values(), values.values(), strict=True))):
                return self.value(make(term.kind, *operands, data=term.data))
        if operator in self._rules.tests:
            return self.select(self.apply_test(term), h.TRUE, h.FALSE)
        if operator in self._rules.values:
            return self._rules.values[operator](self, term)
        if not self.units.expand_builtin(term):
            return self._ask_reference(term)
        return self.value(self.expand(term))

    def _evaluate_effects(self, term: Term) -> dict[int, Operand]:
        """Evaluates the operands that have side effects, and returns their values by position.

        Doing so in advance keeps a rule from repeating the effects, or changing their order.
        """
        is_strict = term.kind in (Kind.BUILTIN, Kind.CUP) and term.data not in _DELAYING
        return {
            position: self.value(operand)
            for position, operand in enumerate(term.operands if is_strict else ())
            if operand.has_effects
            and operand.kind is not Kind.LAMBDA
            and not self.analysis.is_lazy(operand)
        }

    def expand(self, call: Term) -> Term:
        """Returns the TLA+ definition of a built-in operator, with the call's operands in it.

        It also evaluates these operands, since any may fail, even one that the definition ignores.
        """
        definition = self.units.expand_builtin(call)
        assert definition
        # At the first expansion, count the uses of its subterms, and note for those that the
        # definition adds that they come from this call.
        if definition not in self.units.uses:
            count_uses(self.units.uses, definition)
            self.units.origins.update(dict.fromkeys({*walk([definition])} - {*walk([call])}, call))
        for operand in call.operands:
            # An operator argument (LAMBDA) has no value, and the lazy operands of a lazy set must
            # not be listed.
            is_lazy = self.analysis.is_lazy(operand) or operator_of(operand) == INTERVAL
            if operand.kind is not Kind.LAMBDA and not (is_lazy and self.analysis.is_lazy(call)):
                self.probe(operand)
        return definition

    def _look_up(self, term: Term) -> Operand | None:
        """Returns the value of a constant or of a separate unit; None if a term needs code here."""
        if is_constant(term) and (known := self.units.encode_constant(term)):
            return known
        if not self.is_separate(term):
            return None
        operator = operator_of(term)
        has_rule = operator in self._rules.values or operator in self._rules.tests
        if not has_rule and not self.units.expand_builtin(term):
            return None if term.has_effects else self._ask_reference(term)
        return self.recall(self.units.get(Mode.VALUE, term))

    def is_separate(self, term: Term) -> bool:
        """Is a term kept out of this function, as a constant or as a unit of its own?"""
        return is_constant(term) or term.kind is Kind.ENABLED or self.deserves_unit(term)

    def deserves_unit(self, term: Term) -> bool:
        """Should a term be a unit of its own?

        It must be costly. It must also have other memo keys than this unit, so that its memo can
        hit where this one misses, or have been written before.
        """
        # A negation shares the unit of its operand, and a call has that of the operator's body.
        if self.analysis.cost(term) < MEMO_COST or term.kind in (Kind.CALL, Kind.NOT):
            return False
        keys = self.units.list_keys(term)
        if keys is not None and keys != self.unit.keys:
            return True
        # A memo would not help, so its first use is written in place, and `homes` notes in which
        # unit. Any further use gets a unit, as more copies could make the code exponentially long.
        is_first = self.units.homes.setdefault(term, self.unit) is self.unit
        return not is_first or term in self.written

    def _ask_reference(self, term: Term) -> Operand:
        """Leaves an operator to the reference evaluator, but not its operands, if possible.

        They are computed here and bound to names, so the memo of the call is keyed by their values.
        """
        if term.kind is not Kind.BUILTIN or term.has_effects:
            return self.recall(self.units.get(Mode.REFERENCE, term))
        operands = list(term.operands)
        values = {}
        for position, operand in enumerate(operands):
            if operand.free and operand.kind is not Kind.LAMBDA:
                if self.analysis.is_lazy(operand):
                    continue
                operands[position] = self.units.name_for((term.data, position))
                values[operands[position]] = self.value(operand)
        call = make(term.kind, *operands, data=term.data)
        self.units.origins.setdefault(call, term)
        with self.bind(values):
            return self.recall(self.units.get(Mode.REFERENCE, call))

    def give_up(self, action: Term) -> None:
        """Leaves all steps of the state to the reference evaluator, and notes the reason.

        The context's word CULPRIT gets the number of a unit for `action`, the part that has no
        code.
        """
        unit = self.units.get(Mode.REFERENCE, action)
        self.store(self.word(self.units.word_of(CULPRIT)), unit.number)
        self.call("doubt")

    def recall(self, unit: Unit) -> Operand:
        """Emits the value of a unit, through its memo if it has one."""
        if unit.keys is None or unit.skips_memo:
            return self.call("call", unit.number)
        keys = [self._peek(path) for path in unit.keys]
        if len(keys) > MAX_KEYS:
            further = keys[MAX_KEYS - 1 :]
            keys[MAX_KEYS - 1 :] = [self.call("make_sequence", self.push_all(further))]
        size = next(size for size in KEY_COUNTS if size >= len(keys))
        return self.call(f"recall{size}", unit.number, *keys, *[0] * (size - len(keys)))

    def enter(self, unit: Unit) -> None:
        """Emits a call of a unit that generates steps."""
        self.call("enter", unit.number)

    def until_stopped(self) -> AbstractContextManager[None]:
        """A block whose rest may be skipped once an ENABLED has found a step."""
        return nullcontext()

    def skip_if_stopped(self) -> None:
        """Leaves the block of `until_stopped` if the unit that was just called has found a step."""

    def _peek(self, path: Term) -> Operand:
        """Emits a path's value as a key of a memo. An undefined path gives 0, and no bail-out."""
        is_selection = operator_of(path) == SELECTION
        # `Units.list_keys` replaces a split variable by its columns.
        if path.kind in NAMES and isinstance(path.data, Column):
            return self._read(path)
        if (
            path in self.known
            or path.kind in NAMES
            or not (is_selection or self.analysis.is_path(path))
        ):
            return self.value(path)
        # The result may be 0, so it must not be known as the path's value. It is entered under a
        # dummy term with the same free names, which is forgotten when one of these is assigned.
        alias = make(Kind.ACTION, path, data="peek")
        if alias not in self.known:
            value = self._peek_anew(path)
            self.known[alias] = value
        return self.known[alias]

    def _peek_anew(self, path: Term) -> Operand:
        operands = [self._peek(operand) for operand in path.operands]
        if operator_of(path) == SELECTION:  # `is_chained`: is its set the result of a selection?
            operands.append(int(operator_of(path.operands[0]) == SELECTION))
        return self.call(_PEEKS[operator_of(path)], *operands)

    def count_elements(self, term: Term) -> Operand:
        """The size of a set, as a plain number."""
        return self.call("count_elements", self.value(term))

    def list_elements(self, term: Term) -> Operand:
        """Emits a set's elements for `each`, `make_subset` or the kernel `item`.

        Here that is the set's id, but flat_parts.py may give a buffer that is no value.
        """
        return self.value(term)

    def list_entries(self, function: Term) -> tuple[Operand, Operand]:
        """Emits code that lists the values of a function. Returns the list and its length."""
        values = self.value(function)
        return values, self.call("count_values", values)

    def list_items(self, term: Term) -> tuple[Operand, Operand]:
        """Emits code that lists the elements of a set. Returns the list and its length."""
        elements = self.list_elements(term)
        return elements, self.call("count_elements", elements)

    def divide(self, binder: Term, write: Callable[[Term], Operand]) -> list[Code]:
        """Returns a writer of a binder's code for each part of a split set; here, none.

        An empty list tells the caller to loop over the whole set. write: emits one part's binder.
        """
        return []

    def list_candidates(
        self,
        binder: Term,
        missing: frozenset[Term] = frozenset(),
        passes: Callable[[Emitter, Term], Operand] | None = None,
    ) -> tuple[Operand, Operand]:
        """Emits the elements of a binder's set that can matter, and returns them with their number.

        The number is 0 if a conjunct that does not depend on the element is false. A conjunct such
        as `m.type = "vote"` leaves only the elements with that field (analysis.py).

        missing: variables without a value. An equation that assigns one selects nothing.
        passes: writes the test of such a conjunct, if the loop does not use `test` for it.
        """
        if binder.has_effects:  # its set must be evaluated once, and nothing is left out
            return self.list_items(binder.operands[0])
        size = self.count_elements(binder.operands[0])
        # The preconditions are the leading conjuncts that do not depend on the element. They are
        # tested only if the set is not empty, since TLC would not evaluate them otherwise.
        preconditions = self.analysis.preconditions(binder, missing)
        if preconditions:
            tests = [partial(passes or Emitter.test, self, test) for test in preconditions]
            is_needed = self.all_of([partial(self.compare, "ne", size, 0), *tests])
        # `narrow` wraps the set in one SELECTION for each conjunct `x.field = value`. The outer
        # ones are taken off again until none reads a missing variable.
        selection = self.analysis.narrow(binder, preconditions)
        while not selection.free.isdisjoint(missing):
            selection = selection.operands[0]
        if selection is binder.operands[0]:
            elements = self.list_elements(selection)
        else:
            # If the field cannot be tested in some element, the kernel gives the whole set with the
            # lowest bit (UNDECIDED) set. `and -2` clears it, and the loop runs over the whole set.
            elements = self.compute(f"and i64 {self._peek(selection)}, -2")
            size = self.call("count_elements", elements)
        if preconditions:
            size = self.select(is_needed, size, 0)
        return elements, size

    # names

    def _read(self, name: Term) -> Operand:
        """Emits the value of a bound name, which is in the context, or of a variable of a state."""
        if not is_in_state(name):
            return self.load(self.word(self.units.word_of(name)))
        if partition := self.units.partitions.of_name(name):
            self.joins = True
            return self.call("join", self._locate(name), partition.width)
        stored = self.compute(f"load i32, ptr {self._slot(name)}")
        return self.compute(f"zext i32 {stored} to i64")

    def _slot(self, name: Term) -> Operand:
        """Emits a pointer to a variable's id in the current or the next state."""
        field = h.CURRENT if name.kind is Kind.VARIABLE else h.NEXT
        pointer = self.compute_once(f"getelementptr i64, ptr %p, i64 {field}")
        state = self.compute_once(f"load ptr, ptr {pointer}")
        place = self.units.layout.place_of(name)
        return self.compute(f"getelementptr i32, ptr {state}, i64 {place}")

    def _locate(self, name: Term) -> Operand:
        """Emits the address of a variable's ids as a number, which a kernel can take."""
        return self.compute(f"ptrtoint ptr {self._slot(name)} to i64")

    def assign_term(self, name: Term, term: Term) -> None:
        """Assigns a term's value to a name. In `x' = x` with a split x, it copies the columns."""
        partitions = self.units.partitions
        if partitions.of_name(name) and partitions.of_name(name) is partitions.of_name(term):
            # Each pair is (a column of `name`, the same column of `term`).
            for columns in zip(*map(partitions.list_columns, (name, term)), strict=True):
                self.assign(columns[0], self._read(columns[1]))
        else:
            self.assign(name, self.value(term))

    def keep_variables(self, names: list[Term], emits_next: bool = False) -> None:
        """Assigns primed variables their present values, in a state with MANY_VARIABLES.

        emits_next: the caller goes on by calling the kernel `emit`.
        """
        masks: dict[int, int] = defaultdict(int)
        for name in names:
            for column in self.units.partitions.list_columns(name):
                word, bit = divmod(self.units.layout.place_of(column), MASK_PLACES)
                masks[word] |= 1 << bit
                self.known.pop(column, None)
            self.known.pop(name, None)
        for word, mask in masks.items():
            self.call("keep_ids", word * MASK_PLACES, mask)

    def assign(self, name: Term, value: Operand) -> None:
        """Emits a store to a split variable, a plain one or a bound name, and updates `known`.

        It does not forget the known terms that read the name. `preserve` does that.
        """
        if partition := self.units.partitions.of_name(name):
            pivots = self.units.partitions.pivot_ids[partition]
            self.joins = True
            self.call("split", pivots, int(partition.by_prefix), value, self._locate(name))
        elif is_in_state(name):
            self.store(self._slot(name), self.compute(f"trunc i64 {value} to i32"), "i32")
        else:
            self.store(self.word(self.units.word_of(name)), value)
        self.known[name] = value

    @contextmanager
    def preserve(self, names: Iterable[Term]) -> Iterator[None]:
        """Returns a block in which these names may be assigned. Its end restores their values.

        Within it, the known terms that read them are forgotten. After it, `known` is as before.
        """
        names = list(names)
        saved = self._save(self._list_columns(names))
        with self._forgetting(names):
            yield
            for name, value in saved.items():
                self.assign(name, value)

    @contextmanager
    def preserve_next(self, names: Sequence[Term]) -> Iterator[None]:
        """Like `preserve`, for the primed variables of an ENABLED. Many are copied as a whole."""
        stored = list(filter(is_in_state, names))
        if len(stored) < MANY_VARIABLES:
            with self.preserve(names):
                yield
            return
        buffer = self._save_next()
        with self.preserve(filterfalse(is_in_state, names)), self._forgetting(stored):
            yield
        self.call("restore_next", buffer)

    def _save_next(self) -> Operand:
        """Emits a copy of the next state, and returns its address."""
        buffer = self.allocate(self.units.layout.state_words)
        self.call("save_next", buffer)
        return buffer

    @contextmanager
    def _forgetting(self, names: list[Term]) -> Iterator[None]:
        changed = {*names, *self._list_columns(names)}
        outer = self.known
        self.known = {term: outer[term] for term in outer if term.free.isdisjoint(changed)}
        yield
        self.known = outer

    def _list_columns(self, names: list[Term]) -> list[Term]:
        return [column for name in names for column in self.units.partitions.list_columns(name)]

    def _save(self, names: list[Term]) -> dict[Term, Operand]:
        return {name: self._read(name) for name in names}

    @contextmanager
    def bind(self, values: Mapping[Term, Operand]) -> Iterator[None]:
        with self.preserve(values):
            for name, value in values.items():
                self.assign(name, value)
            yield

    # loops

    def each(
        self,
        name: Term,
        collection: Operand,
        size: Operand,
        body: Callable[[Operand], Operand | None],
    ) -> Operand:
        """Emits a loop that binds a name to each item of a set or function.

        body: writes the code for an index, and returns a condition that ends the loop, or None. The
        result is the index at which the loop has ended early, or else `size`.
        """
        entries = self._find_entries(collection, name)

        def visit(index: Operand) -> Operand | None:
            self.assign(name, self.call("item", collection, index))
            # In a loop over `DOMAIN f`, `f[name]` is the value at the same position, with no
            # search.
            if entries:
                self.known[make(Kind.APPLY, entries[0], name)] = self.call(
                    "item", entries[1], index
                )
            return body(index)

        with self.preserve([name]):
            return self.loop(size, visit)

    def _find_entries(self, collection: Operand, name: Term) -> tuple[Term, Operand] | None:
        """Returns the term and value of f, if `collection` is `DOMAIN f` and `f[name]` is used."""
        # If it is no domain, the default `(name, 0)` makes `is_read` false, as a name is free in
        # itself.
        function, values = self.domains.get(collection, (name, 0))
        is_read = name not in function.free and make(Kind.APPLY, function, name) in self.units.uses
        return (function, values) if is_read and self.known.get(function) == values else None

    def map_items(
        self,
        name: Term,
        collection: Operand,
        size: Operand,
        image: Term,
        kernel: str,
        argument: Operand,
    ) -> Operand:
        """Pushes `image` for each item, and has a kernel intern these as a set or function.

        argument: the kernel's last one, which is the domain for "make_function", and 0 for
        "make_set".
        """

        def visit(_: Operand) -> None:
            self.call("push", self.value(image))

        first = self.mark()
        self.each(name, collection, size, visit)
        return self.call(kernel, first, argument)

    def make_subset(self, first: Operand, whole: Operand) -> Operand:
        """The set of some items of `whole`, which are on the stack in their order."""
        return self.call("make_subset", first, whole)

    def for_all(self, name: Term, collection: Operand, size: Operand, formula: Term) -> Operand:
        """The condition that a formula holds for each item."""
        # The loop ends at the first counterexample, so it reaches `size` only if there is none.
        index = self.each(name, collection, size, lambda _: self.negate(self.test(formula)))
        return self.compare("eq", index, size)

    def mark(self) -> Operand:
        """The top of the stack, where a new set or function begins."""
        return self.load(self.word(h.STACK))

    def push_each(
        self,
        collection: Operand,
        size: Operand,
        image: Callable[[Operand], Operand] = lambda item: item,
        test: Callable[[Operand], Operand] | None = None,
    ) -> Operand:
        """Pushes the image of each item that passes a test, and returns the first address."""

        def visit(index: Operand) -> None:
            item = self.call("item", collection, index)
            with self.when(test(item)) if test else nullcontext():
                self.call("push", image(item))

        first = self.mark()
        self.loop(size, visit)
        return first

    def build(self, kernel: str, items: list[Operand], argument: Operand) -> Operand:
        """Pushes ids, and has a kernel intern them. `argument` is as for `map_items`."""
        return self.call(kernel, self.push_all(items), argument)

    def push_all(self, values: list[Operand]) -> Operand:
        """Pushes ids, and returns the address of the first."""
        first = self.mark()
        for value in values:
            self.call("push", value)
        return first
