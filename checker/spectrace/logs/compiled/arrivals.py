"""Finds how little of a property must be checked when a message arrives from outside the log.

Such a message is in the network before its handler's step, so it is none of that step's changes.
Checking everything after each would take quadratic time. But after `Put(a, 3)`, the clause

    forall k: Key. sent Put(k, _) implies known[k]

can only have become false for the key a. And as it is about each message by itself, it can be
evaluated on a network that has only the new one. clauses.py explains clauses and their binders.
"""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, MessageType
from spectrace.core.spec.typed.traversal import parts
from spectrace.core.spec.typed.values import Rec, Value
from spectrace.logs.compiled.clauses import Aliases, PropertyClause, find_binder, reads_at


class NetworkReads:
    """How a clause depends on the messages of one type."""

    def __init__(self, instance: Instance, clause: PropertyClause, kind: MessageType) -> None:
        self.clause = clause
        self._instance = instance
        self._kind = kind
        self._keys = list(self._list_keys(clause.body, {name: name for name, _ in clause.binders}))
        is_plain = clause.frame is None and clause.property.kind != "step"
        self.is_per_message = (
            is_plain and instance.network == "set" and self._distributes(clause.body, True)
        )

    def find_ids(self, message: Rec) -> dict[str, set[Value]] | None:
        """Maps binders to the ids whose rows a message can affect; None stands for all rows."""
        ids: dict[str, set[Value]] = {}
        for key in self._keys:
            if key is None:
                return None
            binder, position = key
            ids.setdefault(binder, set()).add(message.values[position])
        return ids

    def _list_keys(self, e: ir.Expr, names: Aliases) -> Iterator[tuple[str, int] | None]:
        """Yields for each read a binder, with the position at which the message must have it."""
        match e:
            case ir.Let(name=name, value=value, body=body):
                yield from self._list_keys(value, names)
                binder = find_binder(value, frozenset(), names)
                yield from self._list_keys(body, {**names, name: binder})
                return
            case ir.Read(var=self._kind.var):
                yield None
            case ir.Sent(message=self._kind.name):
                fields = [*e.args, e.to, e.sender] if self._kind.to else [*e.args, e.sender]
                binders = [x and find_binder(x, frozenset(), names) for x in fields]
                yield next(((x, position) for position, x in enumerate(binders) if x), None)
        for part in parts(e):
            yield from self._list_keys(part, names)

    def _distributes(self, e: ir.Expr, truth: bool) -> bool:
        """Has a formula this truth on a union of two networks just if it has it on both?"""
        match e:
            case ir.Sent() if not truth:
                return not any(map(self._reads, parts(e)))
            case ir.Apply(op="not", args=(inner,)):
                return self._distributes(inner, not truth)
            case ir.Let() if not self._reads(e.value):
                return self._distributes(e.body, truth)
            case ir.Quant() if (e.kind == "forall") == truth:
                if self._reads(e.domain):
                    return isinstance(e.domain, ir.Read) and not self._reads(e.body)
                return self._distributes(e.body, truth)
            case ir.If() if not self._reads(e.cond):
                return self._distributes(e.then, truth) and self._distributes(e.orelse, truth)
            # `a implies b` is to be true, or `a and b` false.
            case ir.If(orelse=ir.Const(value=value)) if value is truth:
                return self._distributes(e.cond, False) and not self._reads(e.then)
        return not self._reads(e)

    def _reads(self, e: ir.Expr) -> bool:
        return any(var == self._kind.var for var, _ in reads_at(self._instance, e, frozenset()))
