"""Exports a proof by induction as SMT-LIB 2.6, with a file for each query.

Another solver confirms the proof by answering `unsat` for all files. The files of a proof for any
size contain only the lemmas that the query is known to need.

A *query* is one proof obligation (`QUESTIONS`). In a proof for any size it may have several
*cases*, with a file for each. export.py supplies the formulas and Z3's answers.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from typing import Any, NamedTuple

import z3

from spectrace.proofs.smt import plan
from spectrace.proofs.smt.plan import Query

QUESTIONS = {
    plan.START: "can an initial value cause an evaluation error?",
    plan.INITIALLY: "can {target} be false in an initial state?",
    plan.IMPLIED: "can {target} be false where the other invariants and the lemmas hold?",
    plan.PRESERVED: "can {action} make {target} false?",
    plan.STEP: "can {action} violate {target}?",
    plan.FAULT: "can {action} cause an evaluation error?",
    plan.DEFINED: "can {target} cause an evaluation error?",
    plan.DEADLOCK: "can there be a deadlock?",
}

MAX_NAME = 80  # characters of each part of a file name; a formula may be its own name

# Z3 prints a connective without operands as a bare word, which is not SMT-LIB. The first
# alternative skips quoted names.
EMPTY_CONNECTIVE = re.compile(r"\|[^|]*\||(?<=\s)(?:and|or)(?=[\s)])")
NEUTRAL = {"and": "true", "or": "false"}

Case = tuple[list[Any], str]  # formulas, and Z3's answer: "unsat", "sat" or "unknown"


class FormulaText(NamedTuple):
    """Formulas in SMT-LIB."""

    declarations: list[str]
    assertions: str


def build_files(
    title: Sequence[str],
    queries: Sequence[Query],
    actions: Sequence[str],
    cases_of: Callable[[Query], Iterable[Case]],
    shared: Iterable[Any] = (),
    rename: Callable[[str], str] = str,
) -> dict[str, str]:
    """Builds a file for every case of every query, and returns their texts by name.

    Args:
        title: The comments on the first lines of each file.
        queries: The proof obligations.
        actions: The names of the actions, which queries refer to by index.
        cases_of: Gives the cases into which a query is split.
        shared: Formulas that are part of every file. They may be large, and are formatted once.
        rename: Gives the user's name of a property or action.
    """
    shared_text = _format_formulas(shared)
    files: dict[str, str] = {}
    for query in queries:
        action = None if query.action is None else rename(actions[query.action])
        target = query.target and rename(query.target)
        question = QUESTIONS[query.kind].format(target=target, action=action)
        comments = [*title, f"{question} unsat means no."]
        cases = list(cases_of(query))
        for number, (formulas, status) in enumerate(cases, 1):
            case = str(number) if len(cases) > 1 else None
            name = _file_name([f"{len(files) + 1:03}", query.kind, target, action, case])
            files[name] = _build_script(comments, shared_text, _format_formulas(formulas), status)
    return files


def _file_name(parts: list[str | None]) -> str:
    """`007_preserved_Agreement_Phase1b.smt2`"""
    return "_".join(re.sub(r"\W+", "_", part)[:MAX_NAME] for part in parts if part) + ".smt2"


def _format_formulas(formulas: Iterable[Any]) -> FormulaText:
    """Prints formulas with Z3, and cuts off the header and the `(check-sat)` that it adds."""
    solver = z3.Solver()
    solver.add(list(formulas))
    body = solver.to_smt2().split("(set-info :status unknown)", 1)[-1].rsplit("(check-sat)", 1)[0]
    body = EMPTY_CONNECTIVE.sub(lambda x: NEUTRAL.get(x[0], x[0]), body)
    declarations, keyword, rest = body.partition("(assert")
    return FormulaText(declarations.strip().splitlines(), (keyword + rest).strip())


def _build_script(comments: list[str], shared: FormulaText, own: FormulaText, status: str) -> str:
    declared = set(shared.declarations)
    lines = [
        *(f"; {' '.join(comment.split())}" for comment in comments),
        "(set-info :smt-lib-version 2.6)",
        "(set-logic ALL)",
        f"(set-info :status {status})",
        *shared.declarations,
        *(line for line in own.declarations if line not in declared),
        *filter(None, (shared.assertions, own.assertions)),
        "(check-sat)",
    ]
    return "\n".join(lines) + "\n"
