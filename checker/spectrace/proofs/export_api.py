"""`export --to smt2`: the queries of a proof by induction."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path

from spectrace.core.interface.commands import Size
from spectrace.core.interface.runtime import limit_loading
from spectrace.core.interface.spec import Model
from spectrace.proofs.loading import load_for_proof
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.smt.interrupts import interrupting_solvers
from spectrace.proofs.smt.lock import using_z3

ANSWER_SECONDS = 60.0  # default total seconds for Z3 to answer the exported queries
QUERY_SECONDS = 10.0  # seconds for Z3 to answer one query


def export_queries(request: ProveArguments) -> dict[str, str]:
    """The proof obligations of an induction as SMT-LIB scripts, by file name.

    Each records the answer that Z3 gave within the limits. Raises the same errors as `prove`.
    """
    with interrupting_solvers(), using_z3(request.end):
        from spectrace.proofs.export import build_query_files  # importing it makes Z3 terms

        return build_query_files(request, ANSWER_SECONDS)


def export_smt2(
    spec: str | Path | Model,
    instance: str | None = None,
    sizes: Mapping[str, Size] | None = None,
    unbounded: bool = False,
    seconds: float | None = None,
) -> dict[str, str]:
    """The queries of a proof by induction, for an instance or for any size.

    seconds: the limit for encoding them and for Z3's answers (None: ANSWER_SECONDS, for the answers
    only). Queries without an answer by then get the status unknown.
    """
    with limit_loading(seconds):
        model, _ = load_for_proof(spec, instance, sizes, unbounded)
    return export_queries(
        ProveArguments(
            model,
            instance,
            sizes or {},
            timeout=QUERY_SECONDS,
            unbounded=unbounded,
            time_limit=seconds,
        )
    )
