"""Finds the message fields that contain all relevant values of a quantified variable.

In `forall v: Value. sent Chosen(v) implies …` only values that a Chosen message carries can make
the body false.  The type may be huge, while a run has few messages.
"""

from __future__ import annotations

from spectrace.core.typed import ir

Known = tuple[tuple[int, str], ...]  # fields, by position, and the names that they must equal
# a message, the position of the field, and the constraints on its other fields
Field = tuple[str, int, Known]


def find_source_fields(name: str, e: ir.Expr, wanted: bool) -> frozenset[Field] | None:
    """Message fields such that `e` can equal `wanted` only if a sent message has the value of
    `name` in one of them.  The empty set means that `e` never equals `wanted`.  None means that no
    such fields were found, so any value can matter.
    """
    alias: dict[str, str] = {}  # names that stand for other names

    def union(*found: frozenset[Field] | None) -> frozenset[Field] | None:
        return None if None in found else frozenset[Field]().union(*(f for f in found if f))

    def look(
        e: ir.Expr, wanted: bool, copies: frozenset[str], nonempty: frozenset[str]
    ) -> frozenset[Field] | None:
        """copies: `name` and the names that `let` binds to its value.

        nonempty: names that stand for a non-empty set.
        """

        def again(e: ir.Expr, wanted: bool = wanted) -> frozenset[Field] | None:
            return look(e, wanted, copies, nonempty)

        match e:
            case ir.Const(value=bool(v)):
                return frozenset() if v != wanted else None
            case ir.Sent(primed=False) if wanted:
                args = [a.value if isinstance(a, ir.Fit) else a for a in e.args]
                at = [i for i, a in enumerate(args) if isinstance(a, ir.Local) and a.name in copies]
                known = tuple(
                    (i, alias.get(a.name, a.name))
                    for i, a in enumerate(e.args)
                    if isinstance(a, ir.Local) and i not in at[:1]
                )
                return frozenset({(e.message, at[0], known)}) if at else None
            case ir.Apply(op="not"):
                return again(e.args[0], not wanted)
            case ir.If():
                then = again(e.then)
                orelse = again(e.orelse)
                if_true = again(e.cond, True)
                if_false = again(e.cond, False)
                first = then if then is not None else if_true
                second = orelse if orelse is not None else if_false
                return union(first, second)
            case ir.Let():
                value = e.value.value if isinstance(e.value, ir.Fit) else e.value
                more = {e.name} if isinstance(value, ir.Local) and value.name in copies else set()
                alias.pop(e.name, None)
                if isinstance(e.value, ir.Local):
                    alias[e.name] = alias.get(e.value.name, e.value.name)
                return look(e.body, wanted, copies | more, nonempty)
            case ir.Quant():
                all_nonempty = (
                    isinstance(e.domain, ir.Const)
                    and e.domain.value
                    and all(isinstance(q, frozenset) and q for q in e.domain.value)
                )
                if wanted == (e.kind == "forall") and not (
                    isinstance(e.domain, ir.Local) and e.domain.name in nonempty
                ):
                    return None  # the domain may be empty
                return look(
                    e.body, wanted, copies, nonempty | ({e.name} if all_nonempty else set())
                )
        return None

    return look(e, wanted, frozenset({name}), frozenset())
