"""Quantifiers without jumps: a condition is evaluated for up to 64 values ("lanes") at once, with
one bit for each.

The compiler knows which bit of the state an atom like `sent Vote(a, b)` reads in each lane.  So the
atom is a gather of bits: a shift if they are adjacent, else an instruction that extracts bits.
`not`, `and`, `or` and `implies` are operations on masks, and inner quantifiers are unrolled.  For a
condition on a small part of the state, like `b <= ballot[a]`, the compiler evaluates the condition
for each value of that part (with `meaning`), and the code selects among the results.
Invariant: with n lanes, only the low n bits of a mask can be set.  A lane in which the condition is
undefined has an arbitrary bit, never LLVM's `poison`, and is masked out.  Constant masks are in the
normal form of `signed`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress

from spectrace.core.instantiate.binder import FOLD_LIMIT, largest_listed_set
from spectrace.core.lower.layout import is_mask, is_number, layout
from spectrace.core.lower.packing import StateLayout, pack, rank
from spectrace.core.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.typed import types
from spectrace.core.typed.ir import Apply, Const, Expr, If, Let, Local, Quant, Read
from spectrace.core.typed.operators.table import TRUE
from spectrace.core.typed.traversal import free_names, parts, rewrite, subst
from spectrace.core.typed.values import Value
from spectrace.engines.native.codegen.emit import Bit, FunctionBuilder, Num, ones, signed

LANES = 64
MAX_LINES = 300  # most lines of code for one quantifier
MAX_NODES = 1000  # most nodes visited for one quantifier
DRAFT_SPLITS = 1  # nesting depth of tabulations in a draft, which must be generated quickly
MAX_VALUES = 16  # most values of a part of the state over which a condition is tabulated

UNDEFINED: Value = object()

Source = tuple[bool, int, int] | bool  # a bit of the state (primed?, word, bit), or a constant
Rows = dict[str, list[Value]]  # what each name stands for, lane by lane


class NotInLanes(Exception):
    """A condition cannot be evaluated in lanes, or only with too much code."""


def evaluate_in_lanes(
    make: Callable[[Rows], Lanes], q: Quant, known: dict[str, Value], limit: int
) -> Bit | None:
    """The truth value of a quantifier in branch-free code, or None if that is impossible or takes
    more than `limit` lines.  `known`: the names bound to constants.
    """
    best: tuple[list[str], Bit] | None = None
    for rows, body, kind in _nests(_over_all(q), known):
        lanes = make(rows)
        fn = lanes.fn
        mark = lanes.start
        try:
            found = lanes.mask(body, rows)
            bit = fn.icmp("eq", found, lanes.full) if kind == "forall" else fn.icmp("ne", found, 0)
            if best is None or len(fn.body) - mark < len(best[0]):
                best = fn.body[mark:], bit
        except NotInLanes:
            pass
        del fn.body[mark:]
    if best is None or len(best[0]) > limit:
        return None
    fn.body += best[0]
    return best[1]


def ranges_over_sets(q: Quant) -> bool:
    """Is it over constant sets, as quorums are?  Then the lanes are the elements of each set."""
    return (
        isinstance(q.domain, Const)
        and isinstance(q.domain.type, types.Set)
        and isinstance(q.domain.type.elem, types.Set)
    )


def _over_all(q: Quant) -> Quant:
    """Rewrites a quantifier over a set as one over all values, guarded by membership, so that
    different sets share code.
    """
    t = q.domain.type
    if isinstance(q.domain, Apply) and q.domain.op == "all":
        return q
    if not (isinstance(t, types.Set) and types.card(t.elem) <= LANES and is_mask(t)):
        return q
    inside = Apply(types.BOOL, "in_set", (Local(t.elem, q.name), q.domain))
    body = If(types.BOOL, inside, q.body, TRUE if q.kind == "forall" else Const(types.BOOL, False))
    return Quant(
        types.BOOL, q.kind, q.name, Apply(types.Set(t.elem, None), "all", (), t.elem), body
    )


def _nests(q: Quant, known: dict[str, Value]) -> Iterator[tuple[Rows, Expr, str]]:
    """Yields (lanes, body, kind) for the quantifier alone, then together with each further directly
    nested one of the same kind.  The outermost variable changes fastest from lane to lane.
    """
    rows: Rows = {}
    n = 1
    e = q
    while isinstance(e, Quant) and e.kind == q.kind:
        found = _domain(e.domain, known)
        if found is None or not found or n * len(found) > LANES:
            return
        rows = {name: vs * len(found) for name, vs in rows.items()}
        rows[e.name] = [v for v in found for _ in range(n)]
        n *= len(found)
        yield {**{name: [v] * n for name, v in known.items()}, **rows}, e.body, q.kind
        e = e.body  # type: ignore[assignment]


def _domain(d: Expr, known: dict[str, Value]) -> list[Value] | None:
    """The values of a domain, in order; None if it depends on the state or is too large."""
    if isinstance(d, Apply) and d.op == "all":
        return list(types.values(d.attr)) if types.card(d.attr) <= LANES else None
    if (
        isinstance(d.type, types.Set)
        and free_names(d) <= known.keys()
        and largest_listed_set(d) <= FOLD_LIMIT
    ):
        with suppress(EvaluationError):
            return sorted(evaluate(d, known), key=lambda v: pack(d.type.elem, v))  # type: ignore[attr-defined]
    return None


def _is_mask_set(t: types.Type) -> bool:
    return isinstance(t, types.Set) and is_mask(t)


class Lanes:
    """Masks over some lanes.  `rows`: the value of each name in each lane; `now`, `after`: pointers
    to the states before and after a step; `extract`: the machine has instructions that extract and
    deposit bits.
    """

    def __init__(
        self,
        fn: FunctionBuilder,
        state: StateLayout,
        now: str,
        after: str,
        rows: Rows,
        extract: bool,
        unoptimised: bool,
    ) -> None:
        self.fn = fn
        self.state = state
        self.now = now
        self.after = after
        self.extract = extract
        # remaining nesting depth of tabulations
        self.splits = DRAFT_SPLITS if unoptimised else MAX_NODES
        self.n = len(next(iter(rows.values())))
        self.full = signed(ones(self.n))
        self.start = len(self.fn.body)
        self.work = 0
        self.words: dict[tuple[bool, int], Num] = {}
        self.gathered: dict[tuple[Source, ...], Num] = {}
        self.frees: dict[int, tuple[Expr, frozenset[str]]] = {}
        # Keyed by id(); holds the columns so that their ids stay valid.
        self.values: dict[tuple[int, ...], tuple[list[Value], int, list[list[Value]]]] = {}

    def mask(self, e: Expr, rows: Rows) -> Num:
        """In which lanes a condition is true.  Raises NotInLanes."""
        self.work += 1
        if self.work > MAX_NODES or len(self.fn.body) - self.start > MAX_LINES:
            raise NotInLanes
        if self.closed(e, rows):
            return self.constant(e, rows)
        match e:
            case Apply(op="not", args=(x,)):
                return self.flip(self.mask(x, rows))
            case If():
                return self.choice(e, rows)
            case Let() if self.closed(e.value, rows):
                return self.mask(e.body, {**rows, e.name: self.evaluated(e.value, rows)})
            case Let():
                return self.mask(subst(e.body, {e.name: e.value}), rows)
            case Quant():
                return self.quantified(e, rows)
            case Apply(op="in_set", args=(x, s)) if (
                self.closed(x, rows) and self.known(s, rows) and _is_mask_set(s.type)
            ):
                return self.gather([self.inside(s, x, i, rows) for i in range(self.n)])
            case Apply(op="eq", args=(a, b)) if (
                a.type == b.type and self.known(a, rows) and self.known(b, rows)
            ):
                if not layout(a.type).wide:
                    differ: Num = 0
                    for p, q in zip(self.planes(a, rows), self.planes(b, rows), strict=True):
                        differ = self.fn.bin("or", differ, self.fn.bin("xor", p, q))
                    return self.flip(differ)
        if not self.splits:
            raise NotInLanes
        self.splits -= 1
        found = self.split(e, rows)
        self.splits += 1
        return found

    # expressions that do not depend on the state

    def closed(self, e: Expr, rows: Rows) -> bool:
        if id(e) not in self.frees:
            self.frees[id(e)] = e, free_names(e)
        return self.frees[id(e)][1] <= rows.keys()

    def evaluated(self, e: Expr, rows: Rows) -> list[Value]:
        """The value of a closed expression in each lane, or UNDEFINED."""
        assert self.closed(e, rows)
        names = sorted(self.frees[id(e)][1])
        columns = [rows[n] for n in names]
        at = id(e), *map(id, columns)
        if at not in self.values:
            keys = list(zip(*columns, strict=True)) if columns else [()] * self.n
            found = {key: self._value(e, names, key) for key in dict.fromkeys(keys)}
            self.values[at] = [found[key] for key in keys], len(found), columns
        out, work, _ = self.values[at]
        self.work += work
        return out

    def _value(self, e: Expr, names: list[str], key: tuple[Value, ...]) -> Value:
        if UNDEFINED not in key:
            with suppress(EvaluationError):
                return evaluate(e, dict(zip(names, key, strict=True)))
        return UNDEFINED

    def constant(self, e: Expr, rows: Rows) -> int:
        return _lanes(i for i, v in enumerate(self.evaluated(e, rows)) if v is True)

    # operations on masks

    def flip(self, m: Num) -> Num:
        return self.fn.bin("xor", m, self.full)

    def mux(self, c: Num, a: Num, b: Num) -> Num:
        """In each lane a if c, else b."""
        fn = self.fn
        full = self.full
        if a == b or c == full:
            return a
        if c == 0:
            return b
        if a == full:
            return c if b == 0 else fn.bin("or", b, c)
        if b == 0:
            return fn.bin("and", a, c)
        if a == 0:
            return fn.bin("and", b, self.flip(c))
        if b == full:
            return fn.bin("or", a, self.flip(c))
        return fn.bin("xor", b, fn.bin("and", fn.bin("xor", a, b), c))

    def choice(self, e: If, rows: Rows) -> Num:
        c = self.mask(e.cond, rows)
        then = 0 if c == 0 else self.mask(e.then, rows)
        return self.mux(c, then, 0 if c == self.full else self.mask(e.orelse, rows))

    def quantified(self, e: Quant, rows: Rows) -> Num:
        """An inner quantifier, unrolled; its domain may depend on the lane."""
        out: Num = self.full if e.kind == "forall" else 0
        for v, inside in self.elements(e.domain, rows):
            body = self.mask(e.body, {**rows, e.name: [v] * self.n})
            if e.kind == "forall":
                out = self.fn.bin("and", out, self.mux(inside, body, self.full))
            else:
                out = self.fn.bin("or", out, self.mux(inside, body, 0))
        return out

    def elements(self, d: Expr, rows: Rows) -> Iterator[tuple[Value, Num]]:
        """The values that may be in a domain, and in which lanes they are."""
        if not isinstance(d.type, types.Set) or (
            isinstance(d, Apply) and d.op == "all" and types.card(d.attr) > LANES
        ):
            raise NotInLanes
        if isinstance(d, Apply) and d.op == "all":
            for v in types.values(d.attr):
                yield v, self.full
        elif self.closed(d, rows):
            sets: list[frozenset[Value]] = [
                frozenset() if s is UNDEFINED else s for s in self.evaluated(d, rows)
            ]
            for v in sorted(frozenset().union(*sets), key=lambda v: pack(d.type.elem, v)):  # type: ignore[attr-defined]
                yield v, _lanes(i for i, s in enumerate(sets) if v in s)
        elif self.known(d, rows) and _is_mask_set(d.type) and types.card(d.type.elem) <= LANES:
            for v in types.values(d.type.elem):
                yield (
                    v,
                    self.gather(
                        [self.inside(d, Const(d.type.elem, v), i, rows) for i in range(self.n)]
                    ),
                )
        else:
            raise NotInLanes

    # the state

    def known(self, e: Expr, rows: Rows) -> bool:
        """Is it a part of the state whose position is known at compile time in each lane?"""
        while isinstance(e, Apply):
            match e.op:
                case "index":
                    fixed = isinstance(e.args[0].type, types.MapOf) and self.closed(e.args[1], rows)
                case "the":
                    of = e.args[0].type
                    # A numeric option is stored as value + 1, so its value has no bits of its own.
                    fixed = isinstance(of, types.Option) and not is_number(of)
                case "field" | "item":
                    fixed = isinstance(e.args[0].type, types.Record | types.Tuple)
                case _:
                    fixed = False
            if not fixed:
                return False
            e = e.args[0]
        return isinstance(e, Read)

    def place(self, e: Expr, i: int, rows: Rows) -> tuple[bool, int, int]:
        """Where a part of the state begins in lane i: (primed?, word, shift)."""
        if isinstance(e, Read):
            slot = self.state.slots[e.var]
            return e.primed, slot.word, slot.shift
        assert isinstance(e, Apply)
        of = e.args[0]
        primed, word, shift = self.place(of, i, rows)
        how = layout(of.type)
        if e.op == "index":
            assert isinstance(of.type, types.MapOf) and how.array
            key = self.evaluated(e.args[1], rows)[i]
            slot = how.array.at(
                rank(of.type.key, key)
                if key is not UNDEFINED and types.is_member(key, of.type.key)
                else 0
            )
        elif e.op == "the":
            assert isinstance(of.type, types.Option)
            slot = how.parts[1]
        else:
            slot = how.parts[of.type.index(e.attr) if isinstance(of.type, types.Record) else e.attr]
        return primed, word + slot.word, shift + slot.shift

    def inside(self, s: Expr, x: Expr, i: int, rows: Rows) -> Source:
        """The bit that says whether x is in a set, in lane i."""
        assert isinstance(s.type, types.Set)
        v = self.evaluated(x, rows)[i]
        if v is UNDEFINED or not types.is_member(v, s.type.elem):
            return False
        primed, word, shift = self.place(s, i, rows)
        at = shift + rank(s.type.elem, v)
        return primed, word + at // 64, at % 64

    def planes(self, e: Expr, rows: Rows) -> list[Num]:
        """A narrow part of the state: for each of its bits the mask of lanes where it is set."""
        places = [self.place(e, i, rows) for i in range(self.n)]
        return [
            self.gather([(p, w, s + j) for p, w, s in places]) for j in range(layout(e.type).bits)
        ]

    def split(self, e: Expr, rows: Rows) -> Num:
        """Tabulates a condition over the values of a small part of the state that it reads, and
        selects the entry.
        """
        part = next(self.parts(e, rows), None)
        if part is None:
            raise NotInLanes
        planes = self.planes(part, rows)
        table: list[Num | None] = [None] * (1 << len(planes))
        name = Local(part.type, f"part {len(rows)}")
        rest = rewrite(e, lambda x: name if type(x) is type(part) and x == part else x)
        for v in types.values(part.type):
            table[pack(part.type, v)[0]] = self.mask(rest, {**rows, name.name: [v] * self.n})
        return self.select(planes, table)

    def parts(self, e: Expr, rows: Rows) -> Iterator[Expr]:
        """The outermost subexpressions that are parts of the state at `known` positions.  Raises
        NotInLanes at one that has too many values.
        """
        if self.known(e, rows):
            if layout(e.type).wide or types.card(e.type) > MAX_VALUES:
                raise NotInLanes
            yield e
        else:
            for x in parts(e):
                yield from self.parts(x, rows)

    def select(self, planes: list[Num], table: list[Num | None]) -> Num:
        """In each lane the table entry whose index has the bits of the planes.

        Entries of None are never selected.
        """
        if not planes:
            return table[0] if table[0] is not None else 0
        half = len(table) // 2
        if all(m is None for m in table[half:]):
            return self.select(planes[:-1], table[:half])
        low = self.select(planes[:-1], table[:half])
        high = self.select(planes[:-1], table[half:])
        return self.mux(planes[-1], high, low)

    # gathering bits

    def gather(self, sources: list[Source]) -> Num:
        """The mask of these bits of the state."""
        key = tuple(sources)
        if key not in self.gathered:
            self.gathered[key] = self._gather(sources)
        return self.gathered[key]

    def _gather(self, sources: list[Source]) -> Num:
        lanes: dict[Source, list[int]] = {}
        for i, s in enumerate(sources):
            lanes.setdefault(s, []).append(i)
        constant = _lanes(lanes.pop(True, []))
        lanes.pop(False, None)
        shapes = {tuple(i - where[0] for i in where) for where in lanes.values()}
        if len(lanes) == 1 and constant == 0 and len(sources) == len(next(iter(lanes.values()))):
            return self.fn.bin(
                "and", self.fn.bin("sub", 0, self._bit(next(iter(lanes)))), self.full
            )
        # each bit is repeated in the same pattern
        if len(shapes) == 1 and len(shape := next(iter(shapes))) > 1:
            firsts: list[Source] = [False] * len(sources)
            for s, where in lanes.items():
                firsts[where[0]] = s
            many = self.fn.bin("mul", self.gather(firsts), sum(1 << i for i in shape))
            return self.fn.bin("or", many, constant)
        out: Num = constant
        for primed, word in dict.fromkeys(s[:2] for s in lanes if not isinstance(s, bool)):
            pairs = [
                (i, s[2])
                for i, s in enumerate(sources)
                if not isinstance(s, bool) and s[:2] == (primed, word)
            ]
            out = self.fn.bin("or", out, self._from_word(self.word(primed, word), pairs))
        return out

    def _bit(self, s: Source) -> Num:
        assert not isinstance(s, bool)
        return self.fn.bin("and", self.fn.bin("lshr", self.word(s[0], s[1]), s[2]), 1)

    def word(self, primed: bool, word: int) -> Num:
        if (primed, word) not in self.words:
            self.words[primed, word] = self.fn.load(self.after if primed else self.now, word)
        return self.words[primed, word]

    def _from_word(self, word: Num, pairs: list[(tuple[int, int])]) -> Num:
        """A mask in which, for each pair (i, b), lane i has bit b of the word."""
        shifts: dict[int, int] = {}
        for i, b in pairs:
            shifts[i - b] = shifts.get(i - b, 0) | 1 << i
        runs = _increasing_runs(pairs)
        out: Num = 0
        if not self.extract or 3 * len(shifts) <= 4 * len(runs):
            for by, where in shifts.items():
                moved = self.fn.bin("shl", word, by) if by > 0 else self.fn.bin("lshr", word, -by)
                out = self.fn.bin("or", out, self.fn.bin("and", moved, where))
            return out
        for run in runs:
            out = self.fn.bin("or", out, self._extracted(word, run))
        return out

    def _extracted(self, word: Num, run: list[tuple[int, int]]) -> Num:
        bits = sum(1 << b for _, b in run)
        where = sum(1 << i for i, _ in run)
        low = run[0][1]
        first = run[0][0]
        if bits >> low == (1 << len(run)) - 1:
            found = self.fn.bin("lshr", word, low)  # `deposit` ignores the higher bits
        else:
            found = self.fn.extract(word, bits)
            if where >> first == (1 << len(run)) - 1:
                return self.fn.bin("shl", found, first)
        return self.fn.deposit(found, where)


def _lanes(found: Iterable[int]) -> int:
    """The mask of these lanes."""
    return signed(sum(1 << i for i in found))


def _increasing_runs(pairs: list[tuple[int, int]]) -> list[list[tuple[int, int]]]:
    """Splits the pairs into as few runs as possible in which both lane and bit increase."""
    runs: list[list[tuple[int, int]]] = []
    for i, b in pairs:
        fitting = [r for r in runs if r[-1][1] < b]
        if fitting:
            max(fitting, key=lambda r: r[-1][1]).append((i, b))
        else:
            runs.append([(i, b)])
    return runs


__all__ = ["Lanes", "NotInLanes", "evaluate_in_lanes", "ranges_over_sets"]
