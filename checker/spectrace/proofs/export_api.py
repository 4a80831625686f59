"""The entry points of `export --to smt2`, which writes the proof obligations for other solvers.

They load a `.spec` or a TLA+ module as `prove` does. export.py then builds one SMT-LIB script for
each query of the proof by induction.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from pathlib import Path

from spectrace.core.interface.commands import Size
from spectrace.core.interface.loading import TlaOptions
from spectrace.core.interface.runtime import enforce_deadline, limit_loading
from spectrace.core.interface.spec import Model
from spectrace.proofs.api import instance_of, prove_and_audit, reporting_refusals
from spectrace.proofs.loading import load_for_proof
from spectrace.proofs.options import ProveArguments
from spectrace.proofs.request import settings_of
from spectrace.proofs.smt.interrupts import interrupting_solvers
from spectrace.proofs.smt.lock import using_z3

ANSWER_SECONDS = 60.0  # default total seconds for Z3 to answer the exported queries
QUERY_SECONDS = 10.0  # seconds for Z3 to answer one query


def export_queries(request: ProveArguments) -> dict[str, str]:
    """The proof obligations of an induction as SMT-LIB scripts, by file name.

    Each records the answer that Z3 gave within the limits. Raises the same errors as `prove`.
    """
    with interrupting_solvers(), using_z3(request.end):
        from spectrace.proofs.export import Wording, build_query_files  # it makes Z3 terms

        instance = instance_of(request)
        with reporting_refusals(instance):
            settings = settings_of(request)
            return build_query_files(
                instance, settings, request.unbounded, ANSWER_SECONDS, Wording()
            )


def export_tla_smt2(
    module: TlaOptions,
    invariants: Sequence[str],
    unbounded: bool,
    seconds: float | None,
    warnings: list[str],
) -> dict[str, str]:
    """Like `export_smt2`, for a TLA+ module. Appends further assumptions to `warnings`."""
    options = ProveArguments(
        module.module,
        timeout=QUERY_SECONDS,
        unbounded=unbounded,
        time_limit=seconds,
        finds_dead_actions=False,
    )
    with interrupting_solvers(), using_z3(options.end):
        from spectrace.proofs.tla.api import export_module, open_request

        with enforce_deadline(options.end):
            request = open_request(module, invariants, options)
        prover = partial(prove_and_audit, budget=None, faults="")
        return export_module(request, prover, ANSWER_SECONDS, warnings)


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
