"""Quantifiers without branches: evaluates a condition for up to 64 values ("lanes") at once.

Compiled as a loop, a quantifier in a guard or an invariant branches for each value. Here the
generated code computes one mask instead, in which each lane is a bit: bit i says whether the body
is true for value i. For three acceptors, `forall a: Acceptor. voted[a] or not alive[a]` becomes

    (the 3 bits of voted | (the 3 bits of alive ^ 0b111)) == 0b111

The compiler knows which bit of the packed state an atom like `sent Vote(a, b)` reads in each lane,
so the atom is a gather of bits (gather.py). The Boolean connectives are operations on masks.
Directly nested quantifiers of the same kind may share the lanes, and other inner quantifiers are
unrolled.

A value of several bits is gathered as *planes*: one mask for each of its bits. For a condition on a
small part of the state, like `b <= ballot[a]`, the reference interpreter evaluates the condition at
compile time for each value of that part, and the code selects among the results by the planes. This
is a *case split*.

Invariant: with n lanes, only the low n bits of a mask can be set. A lane in which the condition is
undefined has an arbitrary bit, never LLVM's `poison`, and is masked out. A mask is a `Num`: an int
if it is known at compile time, or else the name of an LLVM value. The ints are signed 64-bit
numbers (`signed`), so 64 true lanes are -1, and equal masks compare as equal.

expressions.py uses this form unless its code is too long. Step properties that are inlined into an
action keep their branches, since most of these disappear for the variables that it leaves alone.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress

from spectrace.core.engines.native.codegen.gather import BitGatherer, BitSource, StateBit, make_mask
from spectrace.core.engines.native.codegen.llvm.emit import Bit, Num, ones, signed
from spectrace.core.engines.native.codegen.llvm.module import Emitter
from spectrace.core.engines.native.codegen.values.elements import is_mask_set
from spectrace.core.engines.native.codegen.values.operands import element_type
from spectrace.core.spec.instantiate.folding import FOLD_LIMIT, largest_listed_set
from spectrace.core.spec.lower.layout import WORD, is_mask, is_number, layout
from spectrace.core.spec.lower.packing import StateLayout, pack, rank
from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import free_names, parts, rewrite, subst
from spectrace.core.spec.typed.values import Value

LANES = 64
MAX_LINES = 300  # the most lines of code for one quantifier
MAX_NODES = 1000  # the most nodes visited for one quantifier
UNOPTIMISED_SPLITS = 1  # the depth of case splits in unoptimised code, to generate it quickly
MAX_VALUES = 16  # the most values of a part of the state for a case split

UNDEFINED: Value = object()  # the value in a lane where the evaluation fails

LaneBindings = dict[str, list[Value]]  # the value of each bound variable in each lane


class NotInLanes(Exception):
    """A condition cannot be evaluated in lanes, or only with too much code."""


def evaluate_in_lanes(
    make_lanes: Callable[[LaneBindings], LaneEmitter],
    quantifier: ir.Quant,
    constants: dict[str, Value],
    max_lines: int,
) -> Bit | None:
    """Emits a quantifier without branches; None if that is impossible or takes too many lines.

    `constants` has the bound variables whose values are known at compile time. Each way to spread
    nested quantifiers over the lanes is tried, and the shortest code is kept.
    """
    # Each attempt is emitted at the end of the current LLVM function, copied if it is the best so
    # far, and taken back. Only the best one is appended in the end.
    best_code: list[str] = []
    best_result = None
    for bindings, body in _assign_lanes(_guard_by_membership(quantifier), constants):
        lanes = make_lanes(bindings)
        fn = lanes.fn
        mark = fn.mark()
        with suppress(NotInLanes):
            mask = lanes.mask(body, bindings)
            if quantifier.kind == "forall":
                result = fn.icmp("eq", mask, lanes.full)
            else:
                result = fn.is_nonzero(mask)
            if best_result is None or fn.lines_since(mark) < len(best_code):
                best_code = fn.body[mark:]
                best_result = result
        fn.roll_back(mark)
    if best_result is None or len(best_code) > max_lines:
        return None
    fn.body += best_code
    return best_result


def ranges_over_sets(quantifier: ir.Quant) -> bool:
    """Does it range over constant sets, such as quorums? Then their elements are the lanes."""
    domain = quantifier.domain
    if not (isinstance(domain, ir.Const) and isinstance(domain.type, types.Set)):
        return False
    return isinstance(domain.type.elem, types.Set)


def sort_by_bits(t: types.Type, values: Iterable[Value]) -> list[Value]:
    """Sorts values of type t by their packed bits."""
    return sorted(values, key=lambda value: pack(t, value))


def _guard_by_membership(e: ir.Quant) -> ir.Quant:
    """Rewrites a quantifier over a set as one over its whole type, so that all sets share code.

    `forall x in s. p` becomes `forall x: T. (p if x in s else true)`, whose lanes do not depend on
    the state. This needs a set that is stored as a bit mask of at most LANES bits; any other
    quantifier is returned as it is.
    """
    t = e.domain.type
    if isinstance(e.domain, ir.Apply) and e.domain.op == "all":
        return e
    if not (isinstance(t, types.Set) and types.card(t.elem) <= LANES and is_mask(t)):
        return e
    in_domain = ir.Apply(types.BOOL, "in_set", (ir.Local(t.elem, e.name), e.domain))
    body = ir.If(types.BOOL, in_domain, e.body, TRUE if e.kind == "forall" else FALSE)
    whole_type = ir.Apply(types.Set(t.elem, None), "all", (), t.elem)
    return ir.Quant(types.BOOL, e.kind, e.name, whole_type, body)


def _assign_lanes(
    outermost: ir.Quant, constants: dict[str, Value]
) -> Iterator[tuple[LaneBindings, ir.Expr]]:
    """Yields (bindings, body) for a quantifier alone, then with each nested one of the same kind.

    The outermost variable changes fastest from lane to lane. For `forall a. forall b. p` over 0..1,
    this yields {a: [0, 1]} with `forall b. p`, and then {a: [0, 1, 0, 1], b: [0, 0, 1, 1]} with
    `p`. The `constants` are added with the same value in all lanes.
    """
    bindings: LaneBindings = {}
    count = 1
    e: ir.Expr = outermost
    while isinstance(e, ir.Quant) and e.kind == outermost.kind:
        domain = _list_domain(e.domain, constants)
        if not domain or count * len(domain) > LANES:
            return
        bindings = {name: column * len(domain) for name, column in bindings.items()}
        bindings[e.name] = [value for value in domain for _ in range(count)]
        count *= len(domain)
        uniform = {name: [value] * count for name, value in constants.items()}
        yield uniform | bindings, e.body
        e = e.body


def _list_domain(domain: ir.Expr, constants: dict[str, Value]) -> list[Value] | None:
    """The values of a domain, in order; None if it depends on the state or is too large."""
    if isinstance(domain, ir.Apply) and domain.op == "all":
        return list(types.values(domain.attr)) if types.card(domain.attr) <= LANES else None
    is_closed = isinstance(domain.type, types.Set) and free_names(domain) <= constants.keys()
    if is_closed and largest_listed_set(domain) <= FOLD_LIMIT:
        with suppress(EvaluationError):
            return sort_by_bits(element_type(domain.type), evaluate(domain, constants))
    return None


def _evaluate_or_undefined(e: ir.Expr, names: list[str], values: tuple[Value, ...]) -> Value:
    if UNDEFINED not in values:
        with suppress(EvaluationError):
            return evaluate(e, dict(zip(names, values, strict=True)))
    return UNDEFINED


class LaneEmitter:
    """Emits masks over a fixed number of lanes: that of the bindings given here.

    An expression is *closed* if it reads only the bindings, so that it is computed at compile time.
    It is *located* if it is a part of the state whose position in each lane is known at compile
    time, like `ballot[a]` for a bound `a`. `row` points to the state, and `next_row` to the state
    that primed variables are read from.
    """

    def __init__(
        self, gen: Emitter, state: StateLayout, row: str, next_row: str, bindings: LaneBindings
    ) -> None:
        self.fn = gen.fn
        self.state = state
        self.count = len(next(iter(bindings.values())))
        self.full = signed(ones(self.count))  # the mask of all lanes
        self._gather = BitGatherer(gen, row, next_row).gather
        # This is how many more case splits may be nested. MAX_NODES is in effect no limit.
        self._splits_left = UNOPTIMISED_SPLITS if gen.module.unoptimised else MAX_NODES
        self._start = gen.fn.mark()
        self._work = 0  # nodes visited and expressions evaluated
        # These caches are keyed by id(). Their entries hold the objects, so the ids stay valid.
        self._free: dict[int, tuple[ir.Expr, frozenset[str]]] = {}
        # From the ids of an expression and of its variables' lists of values, to its value in each
        # lane, the number of evaluations that this took, and those lists.
        self._values: dict[tuple[int, ...], tuple[list[Value], int, list[list[Value]]]] = {}

    def mask(self, e: ir.Expr, bindings: LaneBindings) -> Num:
        """The lanes in which a condition is true. Raises NotInLanes."""
        self._work += 1
        if self._work > MAX_NODES or self.fn.lines_since(self._start) > MAX_LINES:
            raise NotInLanes
        if self._is_closed(e, bindings):
            values = self._evaluate(e, bindings)
            return make_mask(lane for lane, value in enumerate(values) if value is True)
        match e:
            case ir.Apply(op="not", args=(operand,)):
                return self.negate(self.mask(operand, bindings))
            case ir.If():
                cond = self.mask(e.cond, bindings)
                then = 0 if cond == 0 else self.mask(e.then, bindings)
                orelse = 0 if cond == self.full else self.mask(e.orelse, bindings)
                return self._mux(cond, then, orelse)
            case ir.Let() if self._is_closed(e.value, bindings):
                return self.mask(e.body, {**bindings, e.name: self._evaluate(e.value, bindings)})
            case ir.Let():
                return self.mask(subst(e.body, {e.name: e.value}), bindings)
            case ir.Quant():
                return self._unroll(e, bindings)
            case ir.Apply(op="in_set", args=(x, s)):
                is_fixed = self._is_closed(x, bindings) and self._is_located(s, bindings)
                if is_fixed and is_mask_set(s.type):
                    return self._test_membership(x, s, bindings)
            case ir.Apply(op="eq", args=(a, b)) if a.type == b.type:
                is_fixed = self._is_located(a, bindings) and self._is_located(b, bindings)
                if is_fixed and not layout(a.type).wide:
                    return self._test_equality(a, b, bindings)
        # No rule fits, so a case split remains.
        if not self._splits_left:
            raise NotInLanes
        self._splits_left -= 1
        result = self._split_cases(e, bindings)
        self._splits_left += 1
        return result

    def bind_uniformly(self, bindings: LaneBindings, name: str, value: Value) -> LaneBindings:
        """Adds a variable that has the same value in all lanes."""
        return {**bindings, name: [value] * self.count}

    # closed expressions

    def _get_free(self, e: ir.Expr) -> frozenset[str]:
        if id(e) not in self._free:
            self._free[id(e)] = e, free_names(e)
        return self._free[id(e)][1]

    def _is_closed(self, e: ir.Expr, bindings: LaneBindings) -> bool:
        return self._get_free(e) <= bindings.keys()

    def _evaluate(self, e: ir.Expr, bindings: LaneBindings) -> list[Value]:
        """The value of a closed expression in each lane, or UNDEFINED."""
        names = sorted(self._get_free(e))
        columns = [bindings[name] for name in names]
        key = id(e), *map(id, columns)
        if key not in self._values:
            inputs = list(zip(*columns, strict=True)) if columns else [()] * self.count
            results = {x: _evaluate_or_undefined(e, names, x) for x in dict.fromkeys(inputs)}
            self._values[key] = [results[x] for x in inputs], len(results), columns
        values, evaluations, _ = self._values[key]
        self._work += evaluations
        return values

    # operations on masks

    def negate(self, mask: Num) -> Num:
        return self.fn.xor(mask, self.full)

    def _mux(self, cond: Num, then: Num, orelse: Num) -> Num:
        """Emits `then if cond else orelse` in each lane. Constant masks save instructions."""
        fn = self.fn
        if then == orelse or cond == self.full:
            return then
        if cond == 0:
            return orelse
        if then == self.full:
            return cond if orelse == 0 else fn.or_(orelse, cond)
        if orelse == 0:
            return fn.and_(then, cond)
        if then == 0:
            return fn.and_(orelse, self.negate(cond))
        if orelse == self.full:
            return fn.or_(then, self.negate(cond))
        return fn.xor(orelse, fn.and_(fn.xor(then, orelse), cond))

    def _unroll(self, e: ir.Quant, bindings: LaneBindings) -> Num:
        """Emits an inner quantifier, value by value. Its domain may depend on the lane."""
        result: Num = self.full if e.kind == "forall" else 0
        for value, in_domain in self._each_candidate(e.domain, bindings):
            body = self.mask(e.body, self.bind_uniformly(bindings, e.name, value))
            if e.kind == "forall":
                result = self.fn.and_(result, self._mux(in_domain, body, self.full))
            else:
                result = self.fn.or_(result, self._mux(in_domain, body, 0))
        return result

    def _each_candidate(
        self, domain: ir.Expr, bindings: LaneBindings
    ) -> Iterator[tuple[Value, Num]]:
        """Yields the values that may be in a domain, each with the lanes in which it is."""
        if not isinstance(domain.type, types.Set):
            raise NotInLanes
        t = domain.type.elem
        if isinstance(domain, ir.Apply) and domain.op == "all":
            if types.card(t) > LANES:
                raise NotInLanes
            for value in types.values(t):
                yield value, self.full
        elif self._is_closed(domain, bindings):
            sets: list[frozenset[Value]] = [
                frozenset() if s is UNDEFINED else s for s in self._evaluate(domain, bindings)
            ]
            for value in sort_by_bits(t, frozenset().union(*sets)):
                yield value, make_mask(lane for lane, s in enumerate(sets) if value in s)
        elif self._is_located(domain, bindings) and is_mask(domain.type) and types.card(t) <= LANES:
            for value in types.values(t):
                yield value, self._test_membership(ir.Const(t, value), domain, bindings)
        else:
            raise NotInLanes

    # located expressions

    def _is_located(self, e: ir.Expr, bindings: LaneBindings) -> bool:
        """Is `e` a variable of the state, or a part of one whose position is known in each lane?

        The path to the part may have closed keys of maps, fields of records, items of tuples, and
        `the`, which takes the value of an option.
        """
        while isinstance(e, ir.Apply):
            match e.op:
                case "index":
                    is_map = isinstance(e.args[0].type, types.MapOf)
                    is_fixed = is_map and self._is_closed(e.args[1], bindings)
                case "the":
                    # A numeric option is stored as value + 1, so its value has no bits of its own.
                    option = e.args[0].type
                    is_fixed = isinstance(option, types.Option) and not is_number(option)
                case "field" | "item":
                    is_fixed = isinstance(e.args[0].type, types.Record | types.Tuple)
                case _:
                    is_fixed = False
            if not is_fixed:
                return False
            e = e.args[0]
        return isinstance(e, ir.Read)

    def _locate(self, e: ir.Expr, lane: int, bindings: LaneBindings) -> StateBit:
        """Returns where a located expression starts in one lane: (is it primed, word, bit)."""
        if isinstance(e, ir.Read):
            slot = self.state.slots[e.var]
            return e.primed, slot.word, slot.shift
        assert isinstance(e, ir.Apply)
        primed, word, shift = self._locate(e.args[0], lane, bindings)
        t = e.args[0].type
        shape = layout(t)
        if e.op == "index":
            assert isinstance(t, types.MapOf) and shape.array
            key = self._evaluate(e.args[1], bindings)[lane]
            is_valid = key is not UNDEFINED and types.is_member(key, t.key)
            # In a lane with an invalid key the condition is undefined, so any entry will do.
            slot = shape.array.at(rank(t.key, key) if is_valid else 0)
        elif e.op == "the":
            slot = shape.parts[1]  # the option's value
        else:
            slot = shape.parts[t.index(e.attr) if isinstance(t, types.Record) else e.attr]
        return primed, word + slot.word, shift + slot.shift

    def _test_membership(self, element: ir.Expr, mask_set: ir.Expr, bindings: LaneBindings) -> Num:
        """The lanes in which a closed expression is in a located set."""
        t = element_type(mask_set.type)
        sources: list[BitSource] = []
        for lane in range(self.count):
            value = self._evaluate(element, bindings)[lane]
            if value is UNDEFINED or not types.is_member(value, t):
                sources.append(False)
                continue
            primed, word, shift = self._locate(mask_set, lane, bindings)
            further_words, bit = divmod(shift + rank(t, value), WORD)
            sources.append((primed, word + further_words, bit))
        return self._gather(sources)

    def _test_equality(self, a: ir.Expr, b: ir.Expr, bindings: LaneBindings) -> Num:
        """The lanes in which two located expressions are equal. Both are narrow: within one
        word."""
        planes = zip(
            self._gather_planes(a, bindings), self._gather_planes(b, bindings), strict=True
        )
        differs: Num = 0
        for a_plane, b_plane in planes:
            differs = self.fn.or_(differs, self.fn.xor(a_plane, b_plane))
        return self.negate(differs)

    def _gather_planes(self, e: ir.Expr, bindings: LaneBindings) -> list[Num]:
        """For each bit of a narrow located expression, the lanes where it is set."""
        starts = [self._locate(e, lane, bindings) for lane in range(self.count)]
        return [
            self._gather([(primed, word, shift + bit) for primed, word, shift in starts])
            for bit in range(layout(e.type).bits)
        ]

    # case splits

    def _split_cases(self, e: ir.Expr, bindings: LaneBindings) -> Num:
        """Evaluates a condition for each value of a small part of the state, and selects.

        For `b <= ballot[a]` with ballots 0..2, it computes the constant masks of `b <= 0`, `b <= 1`
        and `b <= 2`, and the two planes of `ballot[a]` pick one of them in each lane. If the rest
        of the condition still reads the state, `mask` may split it again.
        """
        part = self._find_located(e, bindings)
        if part is None or layout(part.type).wide or types.card(part.type) > MAX_VALUES:
            raise NotInLanes
        planes = self._gather_planes(part, bindings)
        # The part becomes a bound variable. Its name has a space, so no name of the spec equals it,
        # and a number that differs from those of the enclosing splits.
        variable = ir.Local(part.type, f"part {len(bindings)}")
        rest = rewrite(e, lambda x: variable if type(x) is type(part) and x == part else x)
        # The masks of the cases are indexed by the packed bits of the part's value.
        cases: list[Num | None] = [None] * (1 << len(planes))
        for value in types.values(part.type):
            inner = self.bind_uniformly(bindings, variable.name, value)
            cases[pack(part.type, value)[0]] = self.mask(rest, inner)
        return self._select_case(planes, cases)

    def _find_located(self, e: ir.Expr, bindings: LaneBindings) -> ir.Expr | None:
        """The first located subexpression, in preorder."""
        if self._is_located(e, bindings):
            return e
        for child in parts(e):
            located = self._find_located(child, bindings)
            if located is not None:
                return located
        return None

    def _select_case(self, planes: list[Num], cases: list[Num | None]) -> Num:
        """Selects in each lane the case whose index has the bits of the planes in that lane.

        A case is None if no value has that bit pattern, so it is never selected.
        """
        if not planes:
            return cases[0] or 0
        half = len(cases) // 2
        low = self._select_case(planes[:-1], cases[:half])
        if all(case is None for case in cases[half:]):
            return low
        return self._mux(planes[-1], self._select_case(planes[:-1], cases[half:]), low)
