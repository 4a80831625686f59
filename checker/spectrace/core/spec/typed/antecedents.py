"""The conditions under which invariants say something."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.ir import Expr, If, Let, Quant
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import free_names
from spectrace.core.spec.typed.types import BOOL


def list_antecedents(instance: Instance) -> Iterator[tuple[str, Expr]]:
    """For each invariant or lemma `forall … . A implies B`: its name, and `exists … . A`.

    An A that is constant is left out.
    """
    for prop in instance.properties:
        if prop.kind in ("invariant", "lemma"):
            antecedent = _extract_antecedent(prop.expr)
            if antecedent is not None and free_names(antecedent):
                yield prop.name, antecedent


def _extract_antecedent(e: Expr) -> Expr | None:
    match e:
        case Quant(kind="forall"):
            inner = _extract_antecedent(e.body)
            return None if inner is None else Quant(BOOL, "exists", e.name, e.domain, inner)
        case Let():
            inner = _extract_antecedent(e.body)
            return None if inner is None else Let(BOOL, e.name, e.value, inner)
        case If() if e.orelse == TRUE:
            return e.cond
    return None
