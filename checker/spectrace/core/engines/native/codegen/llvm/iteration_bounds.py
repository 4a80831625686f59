"""Upper bounds on the iterations of the nested loops in an expression or an action.

Python cannot interrupt machine code, and nested quantifiers may run very long in a single state. So
a generated loop that may take long polls the halt flag, which is set at a time limit or at Ctrl-C
(../../searching/halt.py). These bounds tell the code generator which loops need that, and where
caching a subexpression may pay (../repeats.py). They come from the types: `forall` over a set of at
most 5 elements, around another over at most 3, has the bound 5 * (1 + 3).
"""

from __future__ import annotations

from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import BINDERS, parts

INTERRUPTIBLE = 1 << 20  # a loop that may have more iterations than this polls the halt flag


class IterationBounds:
    """Call it with an expression to get a bound for all its loops. The results are memoised."""

    def __init__(self) -> None:
        # By id(); each entry holds its expression, so that the id stays valid.
        self._cache: dict[int, tuple[ir.Expr, int]] = {}

    def __call__(self, e: ir.Expr) -> int:
        if id(e) not in self._cache:
            self._cache[id(e)] = e, min(types.HUGE, self._count(e))
        return self._cache[id(e)][1]

    def _count(self, e: ir.Expr) -> int:
        match e:
            case ir.Quant():
                return self(e.domain) + self.bound_loop(e.domain, self(e.body))
            case ir.Fold(kind="sort"):
                return self(e.domain) + self.bound_loop(e.domain, self.bound_round(e))
            case ir.SetOf() | ir.Fold():
                return self(e.domain) + self.bound_loop(e.domain, self(e.where) + self(e.body))
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                return types.card(e.type.key) * (1 + self(e.body))
            case ir.Reduce():
                return self(e.value) + self(e.domain) + self.bound_loop(e.domain, self(e.body))
            case ir.Recursion():
                return self(e.value) + self.bound_calls(e)
        return sum(map(self, parts(e)))

    def bound_round(self, e: ir.Fold | ir.Reduce) -> int:
        """The bound for one element, which may have to move a whole sequence, as in a sort."""
        return self(e.body) + (self.bound_loop(e.domain, 0) if isinstance(e.type, types.Seq) else 0)

    def bound_calls(self, e: ir.Recursion) -> int:
        """The bound for all calls that one call of a recursive function leads to."""
        return types.HUGE if is_branching(e) else e.depth * (1 + self(e.body))

    def bound_loop(self, domain: ir.Expr, inner: int) -> int:
        """The bound for a loop over a domain, if its body has `inner` iterations."""
        t = domain.type
        assert isinstance(t, types.Set | types.BagOf)
        if isinstance(domain, ir.Const):
            elements = len(domain.value)
        elif isinstance(t.cap, int):
            elements = t.cap
        else:
            elements = types.card(t.elem)
        return elements * (1 + inner)

    def bound_block(self, body: tuple[ir.Stmt, ...], following: int = 0) -> int:
        """The bound for statements. Those after a choice are repeated for each value.

        following: the bound for what comes after the block.
        """
        total = following
        for s in reversed(body):
            if isinstance(s, ir.Choose):
                total = self(s.domain) + self.bound_loop(s.domain, total)
            elif isinstance(s, ir.IfStmt):
                branches = (self.bound_block(branch, total) for branch in (s.then, s.orelse))
                total = self(s.cond) + max(branches)
            elif isinstance(s, ir.For):
                total += self.bound_loop(s.domain, self.bound_block(s.body))
            else:
                total += sum(self(x) for x in vars(s).values() if isinstance(x, ir.Expr))
        return min(types.HUGE, total)


def is_branching(function: ir.Recursion) -> bool:
    """May one evaluation of the body make several recursive calls?"""

    def count_calls(e: ir.Expr) -> int:
        counts = list(map(count_calls, parts(e)))
        if isinstance(e, ir.If):
            return counts[0] + max(counts[1:])
        if isinstance(e, BINDERS) and not isinstance(e, ir.Let):  # it may repeat its parts
            return 2 * sum(counts)
        return sum(counts) + (isinstance(e, ir.Recur) and e.function.name == function.name)

    return count_calls(function.body) > 1
