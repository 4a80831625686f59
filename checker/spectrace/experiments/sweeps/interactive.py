"""Runs a sweep in a terminal: with a progress bar, and with a hint after Ctrl-C.

A sweep is a batch of runs of commands, listed in a `SweepPlan`. It can take long, so the paths of
its output files are validated before it starts. Finished runs are stored, which is why the hint can
tell the user how to resume.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from pathlib import Path

from spectrace.core.interface.errors import Error, Exit, UsageError
from spectrace.experiments.sweeps.api import ProgressCallback
from spectrace.experiments.sweeps.plan import SweepPlan
from spectrace.experiments.sweeps.result import Sweep, validate_output


class SweepInterrupted(Error):
    """The user pressed Ctrl-C during a sweep."""

    exit = Exit.INTERRUPTED
    kind = "interrupted"


def run_and_save(
    plan: SweepPlan,
    run: Callable[[ProgressCallback], Sweep],
    outputs: Sequence[Path],
    strict: bool,
    resume_hint: str,
    title: str = "",
    verbose: bool = False,
    summaries: Sequence[Path] = (),
) -> tuple[Sweep, list[str]]:
    """Runs a plan and writes its output files; returns the result and the lines to print.

    resume_hint: shown after an interrupt.
    title: labels the progress bar if the plan has no title.
    """
    from spectrace.experiments.sweeps.progress import ProgressBar

    for path in outputs:
        validate_output(path, plan)
    for path in summaries:
        validate_output(path, plan, is_summary=True)
        if path.resolve() in map(Path.resolve, outputs):
            raise UsageError(f"-o and --summary both write to {path}")
    with ProgressBar(plan.title or title) as bar:
        try:
            result = run(bar)
        except KeyboardInterrupt:
            text = f"interrupted after {bar.done:,} of {len(plan.runs):,} runs"
            raise SweepInterrupted(text, resume_hint) from None
    result.strict = strict
    files = [name for path in outputs for name in result.save(path)]
    files += [name for path in summaries for name in result.save_summary(path)]
    notes = [f"wrote {name}" for name in files if name != "-"]
    return result, result.lines(verbose) + notes
