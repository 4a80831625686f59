"""`spectrace.explorer`: runs a spec step by step."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Unpack

from spectrace.core.base import arguments, hooks
from spectrace.core.base.errors import UsageError
from spectrace.core.base.spec_files import load_bytes
from spectrace.core.base.toml_file import TomlFile
from spectrace.core.checking.any_spec import AnySpec
from spectrace.core.checking.loading import choose_loader
from spectrace.core.engines.results import State, Trace
from spectrace.core.explorer.session import BEGIN, INITIALLY, Explorer
from spectrace.core.models.loading.instances import locating_errors
from spectrace.core.models.loading.tla_options import LoadOptions, TlaKeywords
from spectrace.core.models.presenter import Presenter
from spectrace.core.models.spec.presenter import SpecPresenter
from spectrace.core.report.trace import read_itf
from spectrace.core.report.trace.states import cut_trace


@arguments.validate_arguments
def explorer(
    spec: AnySpec,
    instance: str | None = None,
    sizes: Mapping[str, int | bool | str] | None = None,
    *,
    start: Trace | str | Path | None = None,
    step: int | None = None,
    binding: str | Path | TomlFile | None = None,
    faults: str | Sequence[str] = "",
    encoding: str | None = None,
    **tla: Unpack[TlaKeywords],
) -> Explorer:
    """Starts a trace of an instance whose steps you choose.

        run = spectrace.explorer("two_phase_commit")
        run.take("RM1: Prepare")
        assert "TM receives Prepared(RM1)" in run.next
        run.reach("tm == done_commit")

    Args:
        spec: A file, the name of a shipped spec, a model or an instance. An ITF file (.json) has
            only its own steps.
        start: A trace or an ITF file whose steps are taken first, or a log to resume from.
        step: Resume after this step of `start`, or this line of a log. The default is the last.

    The other keywords are like the flags of `spectrace explore --help`.

    Raises what `bind` does, and UsageError.
    """
    if step is not None and (start is None or step < 0):
        raise UsageError(f"step={step!r}: it must be the number of a step or line of `start`")
    loading = LoadOptions(instance, sizes, faults, **tla)
    if isinstance(spec, str | Path) and str(spec).endswith(".json"):
        if start or binding or instance or sizes or faults or any(tla.values()):
            raise UsageError(f"{spec} is a trace, and these options need a spec")
        document = read_itf(load_bytes(Path(spec)), str(spec))
        return _follow_explanation(document, None, str(spec), 0)
    if isinstance(start, str | Path) and isinstance(spec, str | Path) and not (faults or binding):
        explained = hooks.open_explanation(spec, loading, str(start))
        if explained:
            return _follow_explanation(*explained, str(start), step)
    loader = choose_loader(spec, loading, binding=binding)
    if isinstance(start, str | Path) and not binding:
        loader.adopt_instance(_read_header(Path(start)))
    presenter = loader.open_presenter()
    if start is None:
        return Explorer(presenter)
    if isinstance(start, Trace):
        return _follow_trace(Explorer(presenter), presenter.read_trace(start), step)
    if isinstance(presenter, SpecPresenter):
        model = presenter.bound.model
        with locating_errors(model, given=True):
            rules: Any = binding  # a TomlFile is a Binding, which the core cannot name
            if resumption := hooks.resume_log(model, str(start), step, rules, instance):
                return Explorer(*resumption)
    data = read_itf(load_bytes(Path(start)), str(start))
    return Explorer(presenter).replay(_resume_at(data, step))


def _resume_at(document: dict[str, Any], step: int | None) -> dict[str, Any]:
    """The steps to take. The last state of a lasso is one step before the end of its cycle."""
    is_before_end = step is not None and step < len(document["states"])
    return cut_trace(document, step) | ({"loop": None} if is_before_end else {})


def _read_header(file: Path) -> dict[str, Any]:
    """The `#meta` of an ITF file; empty for any other, which may be a huge log."""
    with suppress(OSError, UsageError):  # the error is reported when the file is read for its steps
        if file.is_file():
            with file.open("rb") as stream:
                is_itf = b'"#meta"' in stream.read(64)
            meta = read_itf(load_bytes(file), str(file)).get("#meta") if is_itf else None
            return meta if isinstance(meta, dict) else {}
    return {}


def _follow_explanation(
    document: dict[str, Any],
    start: tuple[Presenter, State, dict[str, Any]] | None,
    file: str,
    step: int | None,
) -> Explorer:
    """Takes the steps of a file in the spec or, failing that, shows the file's own states."""
    from spectrace.core.explorer.recorded import RecordedExplorer  # slow to import

    if start is None:
        return RecordedExplorer(document, file, step, "no spec is run for this file")
    presenter, first, origin = start
    begin = str(document["#meta"].get(BEGIN, INITIALLY))
    try:
        return Explorer(presenter, [first], begin, origin).replay(_resume_at(document, step))
    except UsageError as error:
        return RecordedExplorer(document, file, step, f"without its log, {error.text}")


def _follow_trace(run: Explorer, trace: Trace, step: int | None) -> Explorer:
    run._begin(trace.initial)
    for taken in trace.steps[:step]:
        run._follow(taken.state, None)
    if step is None and trace.loop is not None:
        run._close_cycle(trace.loop)
    return run
