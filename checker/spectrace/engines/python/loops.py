"""Optimized loops over domains: fewer iterations, and less work in each.

- A costly loop-invariant expression is computed once, when the loop first needs it (`_hoisted`).
  Evaluating it lazily introduces no new faults.
- A search for an item in a sequence uses a table of positions (`matching`).
- Comparisons at the start of a condition narrow a range (`narrowed`).
- For a huge type only the values in messages are tried, if no others can matter (`carried`).
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from spectrace.core.semantics.interpreter import sort_elements
from spectrace.core.typed import ir, types
from spectrace.core.typed.operators.table import FALSE, apply, number
from spectrace.core.typed.traversal import free_names, parts
from spectrace.core.typed.tree import memoized_in_tree
from spectrace.engines.python.message_fields import Field, Known
from spectrace.engines.python.module import DomainTooLarge, GeneratedModule
from spectrace.engines.python.operators import Operators, condition

# for types with more values, properties over a log try only values that messages carry
MAX_TRIED = 8
# a loop lists all values of a type only if it has at most so many
MAX_LISTED = types.MAX_DENSE_KEYS

CHEAP = frozenset({
    "not", "eq", "ne", "lt", "le", "gt", "ge", "add", "sub", "mul", "neg", "min2", "max2", "div", "mod", "len", "index", "field",
    "item", "last", "the", "is", "inject", "project", "fits", "member", "in_set", "all", "record", "tuple", "count",
})  # fmt: skip

FLIPPED = {"lt": "gt", "gt": "lt", "le": "ge", "ge": "le", "eq": "eq"}


def conjuncts(e: ir.Expr) -> list[ir.Expr]:
    """The operands of an `and`, in the order of evaluation."""
    if isinstance(e, ir.If) and e.orelse == FALSE:
        return [*conjuncts(e.cond), *conjuncts(e.then)]
    return [e]


@memoized_in_tree
def costly(e: ir.Expr) -> bool:
    """Does it take more than a few steps to compute?"""
    if isinstance(e, (ir.Quant, ir.Fold, ir.SetOf, ir.Mapping, ir.Sent)) or (
        isinstance(e, ir.Apply) and e.op not in CHEAP
    ):
        return True
    return any(map(costly, parts(e)))


def heavy(e: ir.Expr) -> bool:
    """Is it so costly that it pays to keep its value in a table, for each element of an inner
    loop?
    """
    if isinstance(e, ir.Quant | ir.Fold | ir.SetOf | ir.Mapping) or (
        isinstance(e, ir.Apply) and e.op in ("elems", "places")
    ):
        return True
    return any(map(heavy, parts(e)))


def as_range(d: ir.Expr) -> ir.Expr:
    """`a..b` as a range."""
    if isinstance(d, ir.Apply) and d.op == "span":
        return ir.Apply(
            d.type, "range", (d.args[0], apply("add", d.args[1], number(1))), span=d.span
        )
    return d


@dataclass
class Loop:
    """A loop that is being written.  `element`: the Python name of its variable.  `heads`: lines to
    put before the loop.  `known`: for each expression that is hoisted out of the loop, the Python
    name that holds its value.
    """

    element: str
    heads: list[str] = field(default_factory=list)
    known: dict[Any, str] = field(default_factory=dict)


class Loops(Operators):
    """Writes loops."""

    def __init__(self, module: GeneratedModule) -> None:
        super().__init__(module)
        self.loops: list[Loop] = []  # the enclosing loops, the outermost first
        # the loops that the value of a name in `env` depends on
        self.depends: dict[str, frozenset[int]] = {}
        # loops for which the current expression is already hoisted
        self.fixed: frozenset[int] = frozenset()
        # index variable → the sequence that it ranges over, and its Python text
        self.within: dict[str, tuple[ir.Expr, str]] = {}
        self.answers: dict[str, str] = {}  # names for the results of calls of LOG, by the call

    def _loops_of(self, e: ir.Expr) -> frozenset[int]:
        """The enclosing loops that the value of an expression depends on."""
        return frozenset[int]().union(
            *(self.depends[n] for n in free_names(e) if n in self.depends)
        )

    def _hoisting_level(self, e: ir.Expr) -> int | None:
        """The outermost loop that an expression does not depend on; None if there is none.  If it
        depends on a loop nested in that one, hoisting needs a table, which pays off only for heavy
        expressions.
        """
        on = self._loops_of(e)
        at = next((i for i in range(len(self.loops)) if i not in on | self.fixed), None)
        return None if at is None or (any(i > at for i in on) and not heavy(e)) else at

    def _hoisted(self, key: Any, on: frozenset[int], at: int, write: Callable[[], str]) -> str:
        """Computes an expression once for the loop `at`, or once for each combination of elements
        of the inner loops that it depends on.
        """
        loop = self.loops[at]
        within = [self.loops[i].element for i in sorted(on) if i > at]
        if key not in loop.known:
            loop.known[key] = self.name("h")
            loop.heads.append(f"{loop.known[key]} = {'{}' if within else 'NEW'}")
        name = loop.known[key]
        element = within[0] if len(within) == 1 else f"({', '.join(within)})"
        fixed = self.fixed
        self.fixed = self.fixed | frozenset(range(at, len(self.loops)))
        lines, text = self.inside(write)
        self.fixed = fixed
        value = f"{name}[{element}]" if within else name
        self.out.append(f"if {element} not in {name}:" if within else f"if {name} is NEW:")
        self.nest([*lines, f"{value} = {text}"])
        return value

    def _bound(self, name: str, text: str, on: frozenset[int], write: Callable[[], Any]) -> Any:
        before = self.env.get(name), self.depends.get(name, frozenset())
        self.env[name] = text
        self.depends[name] = on
        result = write()
        if before[0] is not None:
            self.env[name] = before[0]
            self.depends[name] = before[1]
        else:
            del self.env[name], self.depends[name]
        return result

    def _loop(
        self,
        name: str,
        domain: ir.Expr,
        where: ir.Expr,
        body: Callable[[], Any],
        repeats: bool = True,
        fields: frozenset[Field] | None = None,
    ) -> tuple[str, str, list[str], Any, bool]:
        """Prepares a loop whose body has an effect only if `where` holds.  Returns the Python name
        of its variable, the iterable, the lines that `body` writes, the result of `body`, and
        whether these lines can fault.
        """
        domain = as_range(domain)
        over = (
            self.matching(name, domain, where)
            or self.narrowed(name, domain, where)
            or self.carried(domain, fields)
        )
        if isinstance(domain, ir.Apply) and domain.op == "indices":
            self.within[name] = domain.args[0], self.atom(self.expr(domain.args[0]))
            over = over or f"range(len({self.within[name][1]}))"
        over = over or self.domain(domain, repeats)[0]
        x = self.name(name)
        before = self.faults
        self.loops.append(Loop(x))
        lines, result = self.inside(
            lambda: self._bound(name, x, frozenset({len(self.loops) - 1}), body)
        )
        self.out += self.loops.pop().heads
        return x, over, lines, result, self.faults > before

    def matching(self, name: str, domain: ir.Expr, where: ir.Expr) -> str:
        """For a loop over the indices of a sequence whose condition starts with `s[i] == item`: the
        positions of the item, from a table that an outer loop shares.  "" for other loops.
        """
        match domain, conjuncts(where)[0]:
            case ir.Apply(op="indices", args=(s,)), ir.Apply(op="eq", args=(a, b)):
                for x, item in ((a, b), (b, a)):
                    at = (
                        isinstance(x, ir.Apply) and x.op == "index" and x.args[0] == s and x.args[1]
                    )
                    if (
                        isinstance(at, ir.Local)
                        and at.name == name
                        and name not in free_names(item)
                    ):
                        where_ = self._hoisting_level(s)
                        return "" if where_ is None else self._positions_of(s, item, where_)
        return ""

    def _positions_of(self, s: ir.Expr, item: ir.Expr, at: int) -> str:
        items = self.atom(self.expr(s))
        before = self.faults
        index = self._hoisted(("places", s), self._loops_of(s), at, lambda: f"places({items})")
        lines, text = self.inside(lambda: self.expr(item))
        if self.faults == before:
            self.out += lines
            return f"{index}.get({text}, ())"
        found = self.temp("()")  # an empty loop would not evaluate the item, which may fault
        self.out.append(f"if {items}:")
        self.nest([*lines, f"{found} = {index}.get({text}, ())"])
        return found

    def carried(self, domain: ir.Expr, fields: frozenset[Field] | None) -> str:
        """The values of a huge type that messages carry in these fields.

        "" if the type is small or other values can matter.
        """
        if not (
            fields
            and isinstance(domain, ir.Apply)
            and domain.op == "all"
            and types.card(domain.attr) > MAX_TRIED
        ):
            return ""
        found = sorted({self._carried_in(domain.attr, m, i, known) for m, i, known in fields})
        return found[0] if len(found) == 1 else f"{{{', '.join(f'*{x}' for x in found)}}}"

    def _carried_in(self, t: types.Type, message: str, i: int, known: Known) -> str:
        """The values of type t in field i of the messages whose `known` fields have the given
        values.
        """
        test = condition("x", self.instance.messages[message].full.fields[i][1], t, self.module)
        at = [(j, self.env[n]) for j, n in known if n in self.env]
        every = f"LOG.having({message!r}, {i}, {tuple(j for j, _ in at)!r})"
        every = self._log_result(every) + f".get(({''.join(f'{x}, ' for _, x in at)}), ())"
        return every if test == "True" else f"[x for x in {every} if {test}]"

    def _log_result(self, text: str) -> str:
        """A name for the result of a call of LOG, which is made once at the start of the
        function.
        """
        return self.answers.setdefault(text, f"log{len(self.answers)}")

    def narrowed(self, name: str, domain: ir.Expr, where: ir.Expr) -> str:
        """The part of a range that the first comparisons of a condition allow.

        "" if they do not restrict it.
        """
        match domain:
            case ir.Apply(op="all", attr=types.Int(lo, hi)):
                low = [str(lo)]
                high = [str(hi)]
            case ir.Apply(op="range", args=(a, b)):
                low = [self.expr(a)]
                high = [f"{self.expr(b)} - 1"]
            case _:
                return ""
        other = ""
        for c in conjuncts(where):
            limit = self._limit(name, c)
            if limit is None and not other:
                limit = ([], [])
                other = self._sparse_keys(name, c)
            if limit is None or not (limit[0] or limit[1] or other):
                break
            low += limit[0]
            high += limit[1]
        if len(low) + len(high) == 2 and not other:
            return ""
        ends = [
            one[0] if len(one) == 1 else f"{f}({', '.join(one)})"
            for f, one in (("max", low), ("min", high))
        ]
        return f"{other}, {ends[0]}, {ends[1]})" if other else f"range({ends[0]}, {ends[1]} + 1)"

    def _sparse_keys(self, name: str, c: ir.Expr) -> str:
        """For a comparison `m[key] != value` of a sparse map: the start of a call that lists the
        keys.  "" for others.
        """
        match c:
            case ir.Apply(
                op="ne", args=(ir.Apply(op="index", args=(m, ir.Local(name=key))), e)
            ) if key == name:
                if (
                    isinstance(m.type, types.MapOf)
                    and types.is_sparse(m.type)
                    and name not in free_names(m) | free_names(e)
                ):
                    before = self.faults
                    lines, (table, value) = self.inside(lambda: (self.expr(m), self.expr(e)))
                    if self.faults == before:
                        self.out += lines
                        return f"{table}.other({value}"
        return ""

    def _limit(self, name: str, c: ir.Expr) -> tuple[list[str], list[str]] | None:
        """The lower and upper limits of `name` from a comparison.  None if it is not a comparison,
        or cannot be evaluated before the loop.
        """
        if not (isinstance(c, ir.Apply) and c.op in FLIPPED):
            return None
        (x, e) = c.args
        op = c.op
        if isinstance(e, ir.Local) and e.name == name:
            x, e, op = e, x, FLIPPED[op]
        if not (
            isinstance(x, ir.Local) and x.name == name and isinstance(e.type, types.Int)
        ) or name in free_names(e):
            return None
        before = self.faults
        lines, text = self.inside(lambda: self.expr(e))
        if self.faults > before:
            return None
        self.out += lines
        return {
            "lt": ([], [f"{text} - 1"]),
            "le": ([], [text]),
            "gt": ([f"{text} + 1"], []),
            "ge": ([text], []),
            "eq": ([text], [text]),
        }[op]

    def domain(self, e: ir.Expr, repeats: bool = False, lazily: bool = False) -> tuple[str, bool]:
        """An iterable over a domain, and whether its order is the same in every run.  `repeats`:
        elements may occur twice.  `lazily`: the caller takes only the elements that it needs, so a
        huge type does not raise TooLarge.
        """
        match e:
            case ir.Const(value=v):
                return (
                    (self.module.keep(tuple(sort_elements(v)), "K", ("order", e.type, v)), True)
                    if v
                    else ("()", True)
                )
            case ir.Apply(op="all", attr=t) if isinstance(t, types.Int):
                self._check_size(e, t, lazily)
                return f"range({t.lo}, {t.hi} + 1)", True
            case ir.Apply(op="all", attr=t):
                if lazily and types.card(t) > MAX_LISTED:
                    return f"values({self.module.keep(t, 'T', ('type', t))})", True
                self._check_size(e, t, False)
                return self.module.keep(tuple(types.values(t)), "K", ("all", t)), True
            case ir.Apply(op="range", args=(a, b)):
                return f"range({self.expr(a)}, {self.expr(b)})", True
            case ir.Apply(op="indices", args=(s,)):
                return f"range(len({self.expr(s)}))", True
            case ir.Apply(op="elems", args=(s,)) if repeats:
                return self.expr(s), True
        return self.expr(e), False

    def _check_size(self, e: ir.Expr, t: types.Type, lazily: bool) -> None:
        if not lazily and types.card(t) > MAX_LISTED:
            raise DomainTooLarge(e, types.card(t))
