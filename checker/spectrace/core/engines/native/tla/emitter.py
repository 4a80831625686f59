"""Writes the code for terms within one unit, and decides which become units themselves.

Bound names live in the context, where other units and the reference evaluator find them. Whoever
binds a name restores it, so recursion needs nothing more.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from functools import partial

from spectrace.core.engines.native.kernels.heap import heap_fields as h
from spectrace.core.engines.native.tla.analysis import INTERVAL, SELECTION, is_constant, operator_of
from spectrace.core.engines.native.tla.rewriting import count_uses
from spectrace.core.engines.native.tla.units import CULPRIT, Mode, Unit, Units, is_in_state
from spectrace.core.engines.native.tla.writer import Operand, Writer
from spectrace.core.tla.semantics.terms import NAMES, Kind, Term, make, walk

MEMO_COST = 12  # from this cost on, looking a term up is likely to be faster than evaluating it
KEY_COUNTS = (0, 1, 3, 7)  # there is a kernel for each
_PEEKS: dict[Kind | str, str] = {
    Kind.APPLY: "peek",
    Kind.DOMAIN: "peek_domain",
    SELECTION: "select",
}
_DELAYING = ("TLCExt!AssertError", "TLCExt!TLCCache", "TLC!ToString")  # they need more than ids

Rule = Callable[["Emitter", Term], Operand]


@dataclass(frozen=True)
class Rules:
    """How to write the code for each kind of term, and for each built-in operator."""

    values: Mapping[Kind | str, Rule]
    """These give an id."""
    tests: Mapping[Kind | str, Rule]
    """These give a condition."""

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
        self._rules = rules

    # terms

    def value(self, term: Term) -> Operand:
        """The id of a term's value."""
        result = self.known.get(term)
        if result is None:
            result = self._look_up(term) or self.evaluate(term)
            if not term.has_effects:
                self.known[term] = result
        return result

    def test(self, term: Term) -> Operand:
        """The condition that a formula is true. That is a number if it is known already."""
        known = self.units.encode_constant(term) if is_constant(term) else 0
        if known in (h.FALSE, h.TRUE):
            return int(known == h.TRUE)
        rule = self._rules.tests.get(operator_of(term))
        if rule and not (term in self.known or term.has_effects or self.is_separate(term)):
            self.written.add(term)
            return rule(self, term)
        if rule:
            return self.compare("eq", self.value(term), h.TRUE)
        return self.check("truth", self.value(term))

    def evaluate(self, term: Term) -> Operand:
        """Like `value`, but applies the operator here, whatever that costs."""
        operator = operator_of(term)
        self.written.add(term)
        if term.kind in NAMES:
            return self._read(term)
        if self.analysis.hides_draws(term):
            return self.recall(self.units.get(Mode.REFERENCE, term))
        if term.has_effects and (values := self._evaluate_effects(term)):
            names = {position: self.units.name_for((term, position)) for position in values}
            operands = [names.get(*pair) for pair in enumerate(term.operands)]
            with self.bind(dict(zip(names.values(), values.values(), strict=True))):
                return self.value(make(term.kind, *operands, data=term.data))
        if operator in self._rules.tests:
            return self.select(self._rules.tests[operator](self, term), h.TRUE, h.FALSE)
        if operator in self._rules.values:
            return self._rules.values[operator](self, term)
        if not self.units.expand_builtin(term):
            return self._ask_reference(term)
        return self.value(self.expand(term))

    def _evaluate_effects(self, term: Term) -> dict[int, Operand]:
        """The operands with effects, by position. A rule might repeat them, or change the order."""
        is_strict = term.kind in (Kind.BUILTIN, Kind.CUP) and term.data not in _DELAYING
        return {
            position: self.value(operand)
            for position, operand in enumerate(term.operands if is_strict else ())
            if operand.has_effects
            and operand.kind is not Kind.LAMBDA
            and not self.analysis.is_lazy(operand)
        }

    def expand(self, call: Term) -> Term:
        """The definition of a built-in operator. Its operands are evaluated, since any may fail."""
        definition = self.units.expand_builtin(call)
        assert definition
        if definition not in self.units.uses:
            count_uses(self.units.uses, definition)
            self.units.origins.update(dict.fromkeys({*walk([definition])} - {*walk([call])}, call))
        for operand in call.operands:
            is_lazy = self.analysis.is_lazy(operand) or operator_of(operand) == INTERVAL
            if operand.kind is not Kind.LAMBDA and not (is_lazy and self.analysis.is_lazy(call)):
                self.value(operand)
        return definition

    def _look_up(self, term: Term) -> Operand | None:
        """The value of a term that needs no code in this unit."""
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
        return is_constant(term) or term.kind is Kind.ENABLED or self.deserves_unit(term)

    def deserves_unit(self, term: Term) -> bool:
        """Is a term costly, and either written before or more often the same than this unit?"""
        # A negation shares the unit of its operand.
        if self.analysis.cost(term) < MEMO_COST or term.kind in (Kind.CALL, Kind.NOT):
            return False
        keys = self.analysis.keys(term)
        if keys is not None and keys != self.unit.keys:
            return True
        # Its first use is written in place. More copies could make the code exponentially long.
        is_first = self.units.homes.setdefault(term, self.unit) is self.unit
        return not is_first or term in self.written

    def _ask_reference(self, term: Term) -> Operand:
        """Leaves an operator to the reference evaluator, but not its operands, if possible."""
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
        """Leaves all steps of the state to the reference evaluator, and notes the reason."""
        unit = self.units.get(Mode.REFERENCE, action)
        self.store(self.word(self.units.word_of(CULPRIT)), unit.number)
        self.call("doubt")

    def recall(self, unit: Unit) -> str:
        """The value of a unit."""
        if unit.keys is None or unit.skips_memo:
            return self.call("call", unit.number)
        keys = [self._peek(path) for path in unit.keys]
        size = next(size for size in KEY_COUNTS if size >= len(keys))
        return self.call(f"recall{size}", unit.number, *keys, *[0] * (size - len(keys)))

    def _peek(self, path: Term) -> Operand:
        """The value of a path, or 0 if it has none."""
        is_selection = operator_of(path) == SELECTION
        if (
            path in self.known
            or path.kind in NAMES
            or not (is_selection or self.analysis.is_path(path))
        ):
            return self.value(path)
        alias = make(Kind.ACTION, path, data="peek")  # only a key that has the same free names
        if alias not in self.known:
            operands = [self._peek(operand) for operand in path.operands]
            if is_selection:
                operands.append(int(operator_of(path.operands[0]) == SELECTION))
            self.known[alias] = self.call(_PEEKS[operator_of(path)], *operands)
        return self.known[alias]

    def list_candidates(
        self, binder: Term, missing: frozenset[Term] = frozenset()
    ) -> tuple[Operand, Operand]:
        """The elements of a binder's set that can matter, and their number.

        missing: variables without a value. An equation that assigns one selects nothing.
        """
        elements = self.value(binder.operands[0])
        size = self.call("count_elements", elements)
        preconditions = self.analysis.preconditions(binder, missing)
        if preconditions:
            tests = [partial(self.test, test) for test in preconditions]
            is_needed = self.all_of([partial(self.compare, "ne", size, 0), *tests])
        selection = self.analysis.narrow(binder, preconditions)
        while not selection.free.isdisjoint(missing):
            selection = selection.operands[0]
        if selection is not binder.operands[0]:
            elements = self.compute(f"and i64 {self._peek(selection)}, -2")
            size = self.call("count_elements", elements)
        if preconditions:
            size = self.select(is_needed, size, 0)
        return elements, size

    # names

    def _read(self, name: Term) -> str:
        if not is_in_state(name):
            return self.load(self.word(self.units.word_of(name)))
        stored = self.compute(f"load i32, ptr {self._slot(name)}")
        return self.compute(f"zext i32 {stored} to i64")

    def _slot(self, name: Term) -> str:
        field = h.CURRENT if name.kind is Kind.VARIABLE else h.NEXT
        pointer = self.compute_once(f"getelementptr i64, ptr %p, i64 {field}")
        state = self.compute_once(f"load ptr, ptr {pointer}")
        place = self.units.layout.place_of(name)
        return self.compute(f"getelementptr i32, ptr {state}, i64 {place}")

    def assign(self, name: Term, value: Operand) -> None:
        if is_in_state(name):
            self.store(self._slot(name), self.compute(f"trunc i64 {value} to i32"), "i32")
        else:
            self.store(self.word(self.units.word_of(name)), value)
        self.known[name] = value

    @contextmanager
    def preserve(self, names: Iterable[Term]) -> Iterator[None]:
        """A block in which these names may be assigned."""
        saved = {name: self._read(name) for name in names}
        outer = self.known
        self.known = {term: outer[term] for term in outer if term.free.isdisjoint(saved)}
        yield
        for name, value in saved.items():
            self.assign(name, value)
        self.known = outer

    @contextmanager
    def bind(self, values: Mapping[Term, Operand]) -> Iterator[None]:
        with self.preserve(values):
            for name, value in values.items():
                self.assign(name, value)
            yield

    # loops

    def each(
        self, name: Term, collection: Operand, size: Operand, body: Callable[[str], Operand | None]
    ) -> str:
        """A `loop` that binds a name to each item of a set or function."""
        function, values = self.domains.get(collection, (name, 0))
        entry = make(Kind.APPLY, function, name)
        reads_entry = name not in function.free and entry in self.units.uses

        def visit(index: str) -> Operand | None:
            self.assign(name, self.call("item", collection, index))
            if reads_entry and self.known.get(function) == values:
                self.known[entry] = self.call("item", values, index)
            return body(index)

        with self.preserve([name]):
            return self.loop(size, visit)

    def for_all(self, name: Term, collection: Operand, size: Operand, formula: Term) -> str:
        """The condition that a formula holds for each item."""
        index = self.each(name, collection, size, lambda _: self.negate(self.test(formula)))
        return self.compare("eq", index, size)

    def mark(self) -> str:
        """The top of the stack, where a new set or function begins."""
        return self.load(self.word(h.STACK))

    def push_each(
        self,
        collection: Operand,
        size: Operand,
        image: Callable[[Operand], Operand] = lambda item: item,
        test: Callable[[Operand], Operand] | None = None,
    ) -> str:
        """Pushes the image of each item that passes a test, and returns the first address."""

        def visit(index: str) -> None:
            item = self.call("item", collection, index)
            with self.when(test(item)) if test else nullcontext():
                self.call("push", image(item))

        first = self.mark()
        self.loop(size, visit)
        return first

    def push_all(self, values: list[Operand]) -> str:
        """Pushes ids, and returns the address of the first."""
        first = self.mark()
        for value in values:
            self.call("push", value)
        return first
