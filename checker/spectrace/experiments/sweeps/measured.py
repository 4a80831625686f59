"""The commands of the checker that a sweep can run: `check`, `prove` and `simulate`.

A sweep executes a command many times with different arguments, and makes a table of the results.
Each command is described by a `RunKind` (kind.py), whose arguments are, in order:

- its name on the command line;
- its settings, which options.py derives from its flags;
- its *figures*, the numbers that it can measure, each with a label and a unit;
- a function that executes one run, and returns a `Row`: a dict of the verdict and the figures;
- a function that adds default settings, given the names of the figures that the user wants.

A spec is passed as a `Model`, or as a `Path` if it is a TLA+ module.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

from spectrace.core.interface.diagrams import JsonEncoder
from spectrace.core.interface.errors import StopCause, UsageError, suggest_name
from spectrace.core.interface.files import count_writes, note_file
from spectrace.core.interface.loading import with_faults
from spectrace.core.interface.reports import SearchReport
from spectrace.core.interface.search import Result, check
from spectrace.core.interface.spec import Instance, Model
from spectrace.experiments.sweeps.costs import measure_costs, measure_walk_costs
from spectrace.experiments.sweeps.kind import (
    CUT_WALKS,
    OMISSIONS,
    Figure,
    Row,
    RunKind,
    SweepRun,
    SweepSetting,
    read_bool,
)
from spectrace.experiments.sweeps.modules import find_lemma_file
from spectrace.experiments.sweeps.options import derive_settings

TRACE_LENGTH = Figure("length", "steps of the counterexample")
FAULTS = {"fits": lambda model, value: with_faults(model, None, value)}


def sizes_of(instance: Instance) -> Row:
    """All sizes and parameters of an instance."""
    encoder = JsonEncoder(instance)
    return {name: encoder.value(value) for name, value in instance.sizes.items()}


def _list_sizes(report: SearchReport, run: SweepRun) -> Row:
    """Returns the sizes and parameters of a run, for the columns of its row.

    A constant of TLA+ that is a set or a function appears only if the sweep gives it, as its text.
    """
    sizes = report.sizes_data()
    return {name: x for name, x in sizes.items() if isinstance(x, int | str)} | run.sizes


def _limit_hit(result: Result) -> str | None:
    """The limit that stopped a search; None if it finished or found a violation."""
    return None if result.stopped_by == StopCause.EVENT else result.stopped_by


# ── check ──


def _measure_check(model: Model | Path, run: SweepRun) -> Row:
    settings = CHECK.make_keywords(run)
    settings.setdefault("reduce", False)
    (witness,) = settings.get("witnesses", [""])
    writes_before = count_writes()
    result = check(
        model,
        run.instance,
        run.sizes,
        max_memory=run.max_memory,
        time_limit=run.time_limit,
        # Their counts are not those of the search that is measured, but `reduce` has its own.
        rivals="first" if settings.get("reduce") else "off",
        **settings,
    )
    report = result.reporter and result.reporter(result)
    # A write to the cache of compiled code shows that the code was compiled rather than loaded.
    was_compiled = count_writes() > writes_before
    used_symmetry = settings.get("symmetry", True) and result.engine == "native"
    if isinstance(model, Path):  # in TLA+, the configuration's SYMMETRY decides
        used_symmetry = result.symmetry
    is_symbolic = result.engine == "symbolic"  # decision diagrams count only states
    count_figure = "orbits" if used_symmetry else "states"
    setup_figure = "compile_seconds" if was_compiled else "load_seconds"
    figures = {
        "verdict": result.verdict.value,
        "property": result.property,
        "message": result.message or None,
        "stopped_by": _limit_hit(result),
        "exit": int(result.exit),
        OMISSIONS: result.not_checked_data(),
        "sizes": _list_sizes(report, run) if isinstance(report, SearchReport) else {},
        count_figure: result.distinct_states,
        "transitions": None if is_symbolic else result.transitions,
        "depth": None if is_symbolic else result.depth,
        "length": len(result.trace) if result.trace else None,
        setup_figure: result.seconds.get("compile"),
        "explore_seconds": result.seconds.get("explore"),
        "memory": result.peak_memory_bytes or None,
    }
    witness_costs = measure_costs(result.witness_traces.get(witness))
    return figures | {f"witness_{name}": value for name, value in witness_costs.items()}


def _check_reachable(model: Model, name: str) -> None:
    reachable = [p.name for p in model.properties if p.kind == "reachable"]
    if name not in reachable:
        hint = f"it has {', '.join(reachable)}" if reachable else "it has none"
        raise UsageError(
            f"{model.name} has no `reachable {name}`", suggest_name(name, reachable) or hint
        )


def _choose_symmetry(settings: dict[str, list[Any]], measured: set[str]) -> None:
    """Turns symmetry reduction off if `states` is wanted, and runs both ways if `orbits` is too."""
    if "symmetry" not in settings and "states" in measured:
        settings["symmetry"] = [False, True] if "orbits" in measured else [False]


CHECK = RunKind(
    ("check",),
    derive_settings(
        "spectrace.core.commands.check", faults=FAULTS, witnesses={"fits": _check_reachable}
    ),
    (
        Figure("states", "states"),
        Figure("orbits", "states up to symmetry"),
        Figure("transitions", "transitions"),
        Figure("depth", "depth"),
        TRACE_LENGTH,
        Figure("compile_seconds", "time to compile", "s"),
        Figure("load_seconds", "time to load compiled code", "s"),
        Figure("explore_seconds", "time to explore", "s"),
        Figure("memory", "memory", "B"),
        Figure("witness_steps", "steps to the witness"),
        Figure("witness_messages", "messages to the witness", by_message=True),
        Figure("witness_delays", "message delays to the witness"),
    ),
    _measure_check,
    _choose_symmetry,
)


# ── prove ──


def _measure_prove(model: Model | Path, run: SweepRun) -> Row:
    from spectrace.proofs.api import prove
    from spectrace.proofs.result import Bounded, Inductive

    path = str(model) if isinstance(model, Path) else model.source.name
    if lemmas := find_lemma_file(path):
        note_file(lemmas)
        model = Path(path) if lemmas.is_file() else model  # a loaded one would go without them
    outcome = prove(
        model,
        run.instance,
        run.sizes,
        time_limit=run.time_limit,
        max_memory=run.max_memory,
        **{"unbounded": False, **PROVE.make_keywords(run)},  # a sweep compares instances
    )
    common = {
        "verdict": str(outcome.verdict),
        "exit": int(outcome.exit),
        OMISSIONS: outcome.not_checked_data(),
        "prove_seconds": outcome.total,
        "length": len(outcome.trace) if outcome.trace else None,
    }
    # The result of bounded model checking (`bmc`). The other methods give an `Inductive` proof.
    if isinstance(outcome, Bounded):
        result = outcome.report.result
        return {
            **common,
            "property": result.property,
            "stopped_by": _limit_hit(result),
            "steps": result.depth,
            "sizes": sizes_of(outcome.report.instance),
        }
    assert isinstance(outcome, Inductive)
    proof = outcome.proof
    refuted = proof.status("refuted")
    violated = proof.counterexample.result.property if proof.counterexample else None
    return {
        **common,
        "property": violated or next((x.query.target for x in refuted), None),
        "stopped_by": "time" if proof.stopped else None,
        "sizes": {} if run.settings.get("unbounded") else sizes_of(proof.instance),
        "queries": len(proof.answered),
        "open_queries": len(proof.status("unknown")),
        "solver_seconds": sum(x.seconds for x in proof.answered),
    }


def _choose_one_job(settings: dict[str, list[Any]], measured: set[str]) -> None:
    """Defaults to one solver job, since several runs already execute in parallel."""
    settings.setdefault("jobs", [1])


PROVE = RunKind(
    ("prove",),
    derive_settings("spectrace.proofs.commands.prove", faults=FAULTS),
    (
        TRACE_LENGTH,
        Figure("steps", "steps explored"),
        Figure("queries", "queries"),
        Figure("open_queries", "undecided queries"),
        Figure("prove_seconds", "time to prove", "s"),
        Figure("solver_seconds", "time of the solver", "s"),
    ),
    _measure_prove,
    _choose_one_job,
)


# ── simulate ──


# figures that require replaying each walk step by step
MESSAGE_FIGURES = ("messages", "most_messages", "delays")


def _measure_simulate(model: Model | Path, run: SweepRun) -> Row:
    from spectrace.core.interface.search import PLAIN_DEPTH, simulate

    settings = SIMULATE.make_keywords(run)
    counts_messages = settings.pop("counts_messages", False)
    outcome = simulate(
        model,
        run.instance,
        run.sizes,
        time_limit=run.time_limit,
        max_memory=run.max_memory,
        **settings,
    )
    result = outcome.result
    costs = measure_walk_costs(outcome.traces) if counts_messages else {}
    if costs:
        depth = settings.get("depth", PLAIN_DEPTH)
        costs[CUT_WALKS] = sum(len(trace) == depth for trace in outcome.traces)
    return {
        "verdict": outcome.verdict,
        "property": result.property,
        "message": result.message or None,
        "stopped_by": _limit_hit(result),
        "exit": int(outcome.exit),
        OMISSIONS: outcome.not_checked_data(),
        "sizes": _list_sizes(outcome.report, run),
        "walks": len(outcome.traces),
        "steps": outcome.steps,
        "length": len(result.trace) if result.trace else None,
        **costs,
    }


def _choose_for_walks(settings: dict[str, list[Any]], measured: set[str]) -> None:
    """Defaults the seed to 0, and turns on message counting only if a requested figure needs it."""
    settings.setdefault("seed", [0])
    if any(name.partition(".")[0] in MESSAGE_FIGURES for name in measured):
        settings["counts_messages"] = [True]


SIMULATE = RunKind(
    ("simulate",),
    derive_settings("spectrace.core.commands.simulate", faults=FAULTS)
    | {"counts_messages": SweepSetting(None, read_bool)},
    (
        TRACE_LENGTH,
        Figure("walks", "random walks"),
        Figure("steps", "steps"),
        Figure("messages", "messages received in a walk", by_message=True),
        Figure("most_messages", "most messages received in a walk"),
        Figure("delays", "message delays in a walk"),
        Figure(CUT_WALKS, "walks that have reached `depth`"),
    ),
    _measure_simulate,
    _choose_for_walks,
    is_seeded=True,
)
