"""Writes what a loop iterates over, in the Python code generated from a spec, and narrows it.

Logs of real systems have long sequences and huge integer types, so a quantifier, comprehension or
`choose` often cannot try its whole domain. The loop still tests its condition, so the iterable only
has to include the elements that matter:

    the condition starts with      the loop runs over
    s[i] == item                   the positions of the item, from a table of the sequence s
    lo <= x and x < hi             that part of a range
    m[x] != value                  the keys that a sparse map lists, if `value` is its default
    sent Chosen(x)                 the values that such messages carry (message_fields.py)

Only the leading conjuncts are used, and bounds only if they cannot fail. So a skipped element is
one for which the reference interpreter would have raised no error either.

The methods return Python text; those named `try_...` return None if their pattern does not apply.

Writing an expression may also add lines to the function, which compute its parts. `code.checks`
counts the places written so far that can raise an evaluation error. `code.try_total(write)` returns
None, and drops the lines, if `write` has added such a place. `code.atom(text)` returns a name or
number for the value, so that it is computed only once.

In the typed tree (`ir`), the domain "all" is every value of the type in `attr`, "indices" and
"elems" are those of a sequence, and `a and b` is `If(a, b, FALSE)`.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.engines.python.counting import SortedField, split_fields
from spectrace.core.engines.python.hoisting import LoopNest
from spectrace.core.engines.python.lines import FunctionWriter
from spectrace.core.engines.python.message_fields import SourceField, Sources
from spectrace.core.engines.python.module import DomainTooLarge
from spectrace.core.engines.python.operators import format_type_test, has_python_order
from spectrace.core.spec.semantics.interpreter import sort_elements
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, apply, number
from spectrace.core.spec.typed.traversal import free_names, is_local

MAX_TRIED = 8  # for types with more values, properties over a log try only values from messages
LONG_LOOP = 500  # within more iterations than this, a narrowed loop is estimated as a whole one
MAX_LISTED = types.MAX_DENSE_KEYS  # the most values of a type that a loop enumerates

MIRRORED = {"lt": "gt", "gt": "lt", "le": "ge", "ge": "le", "eq": "eq"}

Bounds = tuple[list[str], list[str]]  # the texts of inclusive lower bounds, and of upper bounds


def split_conjunction(e: ir.Expr) -> list[ir.Expr]:
    """The operands of an `and`, in the order of evaluation."""
    if isinstance(e, ir.If) and e.orelse == FALSE:
        return [*split_conjunction(e.cond), *split_conjunction(e.then)]
    return [e]


def to_half_open(domain: ir.Expr) -> ir.Expr:
    """Rewrites `a..b` to `range(a, b + 1)`."""
    if isinstance(domain, ir.Apply) and domain.op == "span":
        start, last = domain.args
        stop = apply("add", last, number(1))
        return ir.Apply(domain.type, "range", (start, stop), span=domain.span)
    return domain


def check_size(e: ir.Expr, t: types.Type) -> None:
    """Raises DomainTooLarge if a type has too many values to enumerate them."""
    if types.card(t) > MAX_LISTED:
        raise DomainTooLarge(e, types.card(t))


def _is_entry(e: ir.Expr, sequence: ir.Expr, index: str) -> bool:
    if not (isinstance(e, ir.Apply) and e.op == "index"):
        return False
    return e.args[0] == sequence and is_local(e.args[1], index)


class DomainWriter:
    """Writes iterables into a function. `expr` writes an expression and returns its text.

    The methods that take `name` and `where` are for a loop over the variable `name` whose body has
    an effect only if `where` holds.
    """

    def __init__(
        self, code: FunctionWriter, nest: LoopNest, expr: Callable[[ir.Expr], str]
    ) -> None:
        self.code = code
        self.module = code.module
        self.nest = nest
        self.expr = expr
        # For each loop variable that ranges over the indices of a sequence: the sequence's
        # expression, and the Python name of its value. There, `s[i]` needs no range check.
        self.indexed: dict[str, tuple[ir.Expr, str]] = {}
        # The most iterations of nested loops over whole types. This estimate does not depend on
        # the state, and decides how often a property can be checked against a log.
        self.most_rounds = 1
        self._rounds = [1]  # entry d is that estimate for the d outermost open loops

    def write_all(
        self, e: ir.Expr, allow_repeats: bool = False, lazily: bool = False
    ) -> tuple[str, bool]:
        """An iterable over a whole domain, and whether its order is the same in every run.

        allow_repeats: an element may occur several times.
        lazily: the caller takes only the elements that it needs, so the domain may be huge.
        """
        match to_half_open(e):
            case ir.Const(value=value):
                if not value:
                    return "()", True
                ordered = tuple(sort_elements(value))
                return self.module.add_global(ordered, "K", ("order", e.type, value)), True
            case ir.Apply(op="all", attr=t):
                if not lazily:
                    check_size(e, t)
                if isinstance(t, types.Int):
                    return f"range({t.lo}, {t.hi} + 1)", True
                if types.card(t) > MAX_LISTED:
                    return f"values({self.module.add_type(t)})", True
                return self.module.add_all_values(t), True
            case ir.Apply(op="range", args=(start, stop)):
                return f"range({self.expr(start)}, {self.expr(stop)})", True
            case ir.Apply(op="indices", args=(sequence,)):
                return f"range(len({self.expr(sequence)}))", True
            case ir.Apply(op="elems", args=(sequence,)) if allow_repeats:
                return self.expr(sequence), True
        return self.expr(e), False

    def write_ordered(self, e: ir.Expr, lazily: bool = False) -> str:
        """An iterable over a whole domain, in the order of the reference interpreter."""
        iterable, is_ordered = self.write_all(e, lazily=lazily)
        return iterable if is_ordered else f"sort_elements({iterable})"

    def write_relevant(
        self,
        name: str,
        domain: ir.Expr,
        where: ir.Expr,
        allow_repeats: bool,
        sources: Sources | None,
    ) -> str:
        """Returns an iterable with at least the elements that can satisfy `where`.

        It uses the first pattern of the module's table that applies, or else the whole domain. It
        also updates `most_rounds` and `indexed`, so call it just before the loop is opened.

        allow_repeats: an element may occur several times.
        sources: the message fields in which all values that matter occur, or None if no such fields
        are known (message_fields.py).
        """
        domain = to_half_open(domain)
        narrowed = self._try_positions(name, domain, where) or self.try_subrange(
            name, domain, where
        )
        iterable = narrowed or self._try_message_fields(domain, sources)
        self._count_rounds(domain, is_whole=not iterable, is_narrowed=bool(narrowed))
        if isinstance(domain, ir.Apply) and domain.op == "indices":
            sequence = self.code.atom(self.expr(domain.args[0]))
            self.indexed[name] = domain.args[0], sequence
            return iterable or f"range(len({sequence}))"
        return iterable or self.write_all(domain, allow_repeats)[0]

    def _count_rounds(self, domain: ir.Expr, is_whole: bool, is_narrowed: bool) -> None:
        """Updates `most_rounds`, the estimate of the iterations of nested loops, for a new loop.

        A loop over a whole type multiplies the estimate by the size of the type. So does one that
        is narrowed to a subrange, such as that of `x < y`, if the loops around it are long already.
        Any other loop counts as one iteration.
        """
        depth = len(self.nest.loops)
        # Some open loops may have no entry. Repeating the last one counts them as one iteration.
        # Surplus entries, and those of closed loops, are cut off below.
        self._rounds += self._rounds[-1:] * depth
        rounds = self._rounds[depth]
        is_long = is_whole or (is_narrowed and rounds > LONG_LOOP)
        if is_long and isinstance(domain, ir.Apply) and domain.op == "all":
            rounds *= types.card(domain.attr)
        self._rounds[depth + 1 :] = [rounds]
        self.most_rounds = max(self.most_rounds, rounds)

    # positions of an item

    def _try_positions(self, name: str, domain: ir.Expr, where: ir.Expr) -> str | None:
        """Returns the positions of `item` in `s`, for a condition that starts with `s[i] == item`.

        The domain must be the indices of `s`. The positions come from a table that all iterations
        of an outer loop share.
        """
        match domain, split_conjunction(where)[0]:
            case ir.Apply(op="indices", args=(sequence,)), ir.Apply(op="eq", args=(a, b)):
                # This is the outermost open loop for which the table can be kept, or None.
                level = self.nest.find_level(sequence)
                for entry, item in ((a, b), (b, a)):
                    is_search = _is_entry(entry, sequence, name) and name not in free_names(item)
                    if is_search and level is not None:
                        return self._write_positions(sequence, item, level)
        return None

    def _write_positions(self, sequence: ir.Expr, item: ir.Expr, level: int) -> str:
        """Returns text that looks up `item` in a table from the items of `sequence` to positions.

        The table is built on first use, and kept while the open loop at depth `level` runs.
        """
        code = self.code
        items = code.atom(self.expr(sequence))
        checks = code.checks
        table = self.nest.hoist("positions", sequence, level, lambda: f"index_positions({items})")
        lines, text = code.capture(lambda: self.expr(item))
        look_up = f"{table}.get({text}, ())"
        if code.checks == checks:  # the item cannot fail
            code.out += lines
            return look_up
        # A loop over an empty sequence would not evaluate the item, which may be undefined.
        positions = code.temp("()")
        code.add_block(f"if {items}:", [*lines, f"{positions} = {look_up}"])
        return positions

    def try_count(self, name: str, domain: ir.Expr, where: ir.Expr) -> str | None:
        """Returns text that counts the items of a sequence that meet a comparison (counting.py).

        The whole condition must be like `x.a.b < limit`, or `s[i].a.b < limit` for a loop over
        indices. The fields are optional, and `limit` must neither use the loop variable nor be able
        to fail. The text is a number that replaces the loop, and not an iterable.
        """
        match domain, where:
            case ir.Apply(op="indices" | "elems" as over, args=(items,)), ir.Apply(
                op=op, args=(a, b)
            ):
                item, path = split_fields(a)
                is_item = is_local(item, name) if over == "elems" else _is_entry(item, items, name)
                is_ordered = op in MIRRORED and all(has_python_order(x.type) for x in (a, b))
                if is_item and is_ordered and name not in free_names(b):
                    value = self.code.try_total(lambda: self.expr(b))
                    field = self.module.add_global(SortedField(path), "K", ("count", items, path))
                    return value and f"{field}.count({self.expr(items)}, {op!r}, {value})"
        return None

    # values in messages

    def _try_message_fields(self, domain: ir.Expr, sources: Sources | None) -> str | None:
        """The values of a huge type that messages carry in these fields."""
        if not (sources and isinstance(domain, ir.Apply) and domain.op == "all"):
            return None
        if types.card(domain.attr) <= MAX_TRIED:
            return None
        iterables = sorted({self._write_field_values(domain.attr, source) for source in sources})
        if len(iterables) == 1:
            return iterables[0]
        return "{" + ", ".join(f"*{iterable}" for iterable in iterables) + "}"

    def _write_field_values(self, t: types.Type, source: SourceField) -> str:
        """Returns the values of type t in one field of the logged messages.

        For `sent Vote(n, v)`, where an outer loop has bound n, only the messages with that n count.
        """
        code = self.code
        field_type = code.instance.messages[source.message].full.fields[source.position][1]
        test = format_type_test("x", field_type, t, self.module)
        # A constraint says that the field at position i equals a variable, here n. `LOG.having`
        # maps the values at those positions to the values of the wanted field.
        in_scope = [(i, code.env[name]) for i, name in source.constraints if name in code.env]
        positions = tuple(i for i, _ in in_scope)
        index = code.query_log(f"LOG.having({source.message!r}, {source.position}, {positions!r})")
        key = "".join(f"{text}, " for _, text in in_scope)
        values = f"{index}.get(({key}), ())"
        return values if test == "True" else f"[x for x in {values} if {test}]"

    # subranges

    def try_subrange(self, name: str, domain: ir.Expr, where: ir.Expr) -> str | None:
        """Returns the part of a range that a condition's first conjuncts allow, if they narrow it.

        These may be any number of bounds, and one test `m[x] != value` of a sparse map, which is
        stored as a default value with exceptions. The first other conjunct ends the search. For x
        in 0..99, `x >= a and x < b` gives `range(max(0, a), min(99, b - 1) + 1)`.
        """
        match domain:
            case ir.Apply(op="all", attr=types.Int(lo, hi)):
                lower = [str(lo)]
                upper = [str(hi)]
            case ir.Apply(op="range", args=(start, stop)):
                lower = [self.expr(start)]
                upper = [f"{self.expr(stop)} - 1"]
            case _:
                return None
        sparse = None
        for conjunct in split_conjunction(where):
            bounds = self._find_bounds(name, conjunct)
            if bounds is not None:
                lower += bounds[0]
                upper += bounds[1]
            elif sparse is not None:
                break
            else:
                sparse = self._match_sparse_test(name, conjunct)
                if sparse is None:
                    break
        first = lower[0] if len(lower) == 1 else f"max({', '.join(lower)})"
        last = upper[0] if len(upper) == 1 else f"min({', '.join(upper)})"
        if sparse is not None:
            mapping, value = sparse
            return f"{mapping}.other({value}, {first}, {last})"
        # Two of the bounds are the domain's own, so only further ones narrow it.
        return f"range({first}, {last} + 1)" if len(lower) + len(upper) > 2 else None

    def _match_sparse_test(self, name: str, cond: ir.Expr) -> tuple[str, str] | None:
        """Returns the texts of m and value for a condition `m[name] != value` with a sparse m."""
        match cond:
            case ir.Apply(op="ne", args=(ir.Apply(op="index", args=(mapping, key)), value)):
                is_sparse = isinstance(mapping.type, types.MapOf) and types.is_sparse(mapping.type)
                is_invariant = name not in free_names(mapping) | free_names(value)
                if is_sparse and is_invariant and is_local(key, name):
                    return self.code.try_total(lambda: (self.expr(mapping), self.expr(value)))
        return None

    def _find_bounds(self, name: str, cond: ir.Expr) -> Bounds | None:
        """The bounds that a comparison puts on a variable, if they are known before the loop."""
        if not (isinstance(cond, ir.Apply) and cond.op in MIRRORED):
            return None
        left, right = cond.args
        op = cond.op
        if is_local(right, name):
            left, right = right, left
            op = MIRRORED[op]
        if not (is_local(left, name) and isinstance(right.type, types.Int)):
            return None
        if name in free_names(right):
            return None
        text = self.code.try_total(lambda: self.expr(right))
        if text is None:
            return None
        bounds: dict[str, Bounds] = {
            "lt": ([], [f"{text} - 1"]),
            "le": ([], [text]),
            "gt": ([f"{text} + 1"], []),
            "ge": ([text], []),
            "eq": ([text], [text]),
        }
        return bounds[op]
