"""Exports a proof by induction as SMT-LIB 2.6, with a file for each query.

If another solver answers `unsat` for all files, it confirms the proof.  Files of a proof for any
size contain only the lemmas that the query is known to need.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any

import z3

from spectrace.engines.smt import plan as p
from spectrace.engines.smt.plan import Query

ASKED = {
    p.START: "can an initial value run into a spec fault?",
    p.INITIALLY: "can {target} be false at the start?",
    p.IMPLIED: "can {target} be false where the others and the lemmas hold?",
    p.PRESERVED: "can {action} make {target} false?",
    p.STEP: "can {action} break {target}?",
    p.FAULT: "can {action} run into a spec fault?",
    p.DEFINED: "can {target} have no value?",
    p.DEADLOCK: "can there be nothing to do?",
}


def describe_query(q: Query, action: str | None) -> str:
    """What a query asks, in words."""
    return ASKED[q.kind].format(target=q.target, action=action)


def query_file_name(number: int, q: Query, action: str | None, case: int | None) -> str:
    """The name of a file: 007_preserved_Agreement_Phase1b."""
    parts = [f"{number:03}", q.kind, q.target, action, None if case is None else str(case)]
    return "_".join(re.sub(r"\W+", "_", x) for x in parts if x) + ".smt2"


def format_formulas(formulas: Iterable[Any]) -> tuple[list[str], str]:
    """Formulas as text: the declarations, a line each, and the assertions."""
    solver = z3.Solver()
    solver.add(list(formulas))
    text = solver.to_smt2().split("(set-info :status unknown)", 1)[-1].rsplit("(check-sat)", 1)[0]
    declared, start, asserted = text.partition("(assert")
    return declared.strip().splitlines(), (start + asserted).strip()


def build_script(
    title: str, asked: str, shared: tuple[list[str], str], formulas: Iterable[Any], status: str
) -> str:
    """One file.  shared: the common formulas, as `format_formulas` returns them.

    status: Z3's answer: unsat, sat or unknown.
    """
    declared, asserted = format_formulas(formulas)
    known = set(shared[0])
    head = [
        f"; {title}",
        f"; {asked} unsat: it cannot be.",
        "(set-info :smt-lib-version 2.6)",
        "(set-logic ALL)",
    ]
    body = [
        *shared[0],
        *(d for d in declared if d not in known),
        *(a for a in (shared[1], asserted) if a),
    ]
    return "\n".join([*head, f"(set-info :status {status})", *body, "(check-sat)", ""])


Written = Callable[[Query], Iterable[tuple[list[Any], str]]]


def build_files(
    title: str,
    asked: Sequence[Query],
    actions: Sequence[str],
    written: Written,
    shared: Iterable[Any] = (),
) -> dict[str, str]:
    """A file for every case of every query, by name.  `written(query)`: the formulas and Z3's
    answer for each case.  `shared`: formulas of all files, which are converted to text only once,
    as they may be large.
    """
    always = format_formulas(shared)
    found: dict[str, str] = {}
    for q in asked:
        action = None if q.action is None else actions[q.action]
        cases = list(written(q))
        for i, (formulas, status) in enumerate(cases):
            case = i + 1 if len(cases) > 1 else None
            found[query_file_name(len(found) + 1, q, action, case)] = build_script(
                title, describe_query(q, action), always, formulas, status
            )
    return found
