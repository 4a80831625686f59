"""Searches one instance of a `.spec` file: chooses the engine, widens capacities, audits `holds`.

Machine code packs a state into a fixed number of bits, so it needs a capacity for each number and
collection. Where the spec gives none, it is guessed. Each run of an engine with fixed capacities is
an attempt. If a value overflows, sizing/widening.py enlarges the capacities and makes another
attempt, which takes over the finished levels where it can. The layers are:

    search_reduced           with `--reduce`, searches for safety and then for the rest (reduced.py)
    run_search               repeats the search with paging if memory is full (../paging.py)
    _search_once             opens the folders for checkpoints, and makes the attempts
    NativeSearch.attempt     one search by machine code; or `PythonSearch`, by the interpreter
    NativeSearch._conclude   liveness and refinement, the audit, hints and the profile

A check that needs the stored states of the native engine belongs in `_conclude`, after which they
are freed.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import AbstractContextManager, nullcontext, suppress
from dataclasses import replace
from functools import partial
from itertools import chain
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base import hooks, spec_files
from spectrace.core.base.deadline import TimeLimitExceeded, enforce_deadline
from spectrace.core.base.errors import Disagreement, SpecErrors, UsageError
from spectrace.core.base.exits import StopCause
from spectrace.core.base.not_checked import describe_saved_search
from spectrace.core.base.phases import phase
from spectrace.core.base.source import Source
from spectrace.core.base.stops import STOPS, name_stop, recording_bugs
from spectrace.core.checking.options import SearchOptions, shorten_limits
from spectrace.core.checking.paging import repeat_with_paging
from spectrace.core.checking.saving import SPEC_HASH, hash_text, join_settings, open_folders
from spectrace.core.checking.spec.conclusion import SpecConclusion
from spectrace.core.engines.results import Limits, Progress, Result, Verdict
from spectrace.core.engines.vacuity import UNFINISHED
from spectrace.core.report.text import format_faults
from spectrace.core.sizing import widening
from spectrace.core.sizing.exploring import reporting_unsupported
from spectrace.core.sizing.masks import choose_masks
from spectrace.core.spec.typed.antecedents import list_antecedents
from spectrace.core.spec.typed.connections import NUMBERS

if TYPE_CHECKING:
    from spectrace.core.engines.native.carry import PreviousSearch
    from spectrace.core.engines.native.run import Exploration
    from spectrace.core.engines.native.searching.checkpoint import SearchFolder
    from spectrace.core.engines.reduction.explore import ReducedSearch
    from spectrace.core.engines.reduction.sharing import SharedWork
    from spectrace.core.spec.typed.instance import Instance
    from spectrace.core.spec.typed.ir import Expr
    from spectrace.core.spec.typed.model import Model

ADVICE_AFTER_SECONDS = 10.0  # after a longer search, check whether `reduce` would help
SHORTENING_STATES = 1 << 18  # searched for a shorter counterexample than macro steps have given
RUNAWAY_GROWTH = 8  # of the width of a state, after which macro steps may never stop sending


def load_resumed(spec: str | Path | Model, folder: Path) -> Model:
    """The model of a saved search. Its text may be one that only earlier releases accepted."""
    from spectrace.core.engines.native.searching import checkpoint
    from spectrace.core.models.loading.api import model_of
    from spectrace.core.spec.language import model_cache

    try:
        return model_of(spec)
    except SpecErrors:
        assert isinstance(spec, str | Path)
        with suppress(SpecErrors):
            model = model_cache.model_of(replace(spec_files.read(str(spec)), is_stored=True))
            if checkpoint.read_input_hashes(folder).get(SPEC_HASH) == hash_text(model.source.whole):
                return model
        raise


def find_saved_model(model: Model, folder: str | Path) -> Model | None:
    """The released version of a shipped spec, if the search in this folder was saved with it.

    States are only valid for the text that reached them, so the search must go on with that text.
    """
    from spectrace.core.engines.native.searching import checkpoint
    from spectrace.core.models.loading import released

    saved = checkpoint.read_input_hashes(Path(folder)).get(SPEC_HASH)
    if saved == hash_text(model.source.whole) or not released.is_shipped(model):
        return None
    archived = ((release, released.find_text(model, release)) for release in released.RELEASES)
    for release, text in chain(checkpoint.list_shipped_text(Path(folder), model.name), archived):
        if text is not None and saved == hash_text(Source.unpack("", text).whole):
            return released.load_released(model, release, text)
    return None


def _describe_source(model: Model) -> dict[str, Any]:
    from spectrace.core.models.loading.released import is_shipped

    return {"text": model.source.packed, "shipped": model.name if is_shipped(model) else None}


def run_search(
    instance: Instance, options: SearchOptions, end: float | None, shared: SharedWork | None = None
) -> SpecConclusion:
    """Searches an instance, with three ways to store its states. `end` is the deadline.

    The search begins in memory. When that is full, the engine itself *spills*: it goes on with its
    levels in a folder on disk. If memory ends the search even so, it is repeated with paging, which
    keeps the memory in mapped files.

    shared: with `--reduce`, the work that the searches of one check share (reduced.py).
    """
    if options.reduce:
        instance = _drop_needless_marks(instance, options.deadlock)
    spilled: SearchFolder | None = None

    def search(options: SearchOptions) -> SpecConclusion:
        nonlocal spilled
        # The first search ran out of memory even on disk, as when the successors of one state fill
        # it. The search with paging resumes from its checkpoint.
        if spilled and spilled.file.exists():
            options = replace(options, resume=spilled.path)
        run = partial(_search_once, shared=shared) if options.resume is None else _resume
        conclusion, folder = run(instance, options, end)
        spilled = spilled or folder
        return conclusion

    try:
        conclusion = repeat_with_paging(search(options), search, options, needs_all_states=True)
    except Disagreement:
        # The replay of a counterexample has failed. That is no bug if the network has a declared
        # capacity: the replay keeps the messages that `--reduce` removes, and these may exceed it.
        if not (options.reduce and instance.model.limited):
            raise
        conclusion = run_search(instance, replace(options, reduce=False), end)
        result = conclusion.result
        if result.verdict not in (Verdict.SPEC_FAULT, Verdict.UNKNOWN):
            raise
        result.warnings.append("searched without --reduce, whose trace does not fit the network")
    if options.engine != "python" and conclusion.result.stopped_by != StopCause.SIZE:
        widening.cache_capacities(conclusion.instance)
    return conclusion


def _drop_needless_marks(instance: Instance, deadlock: bool) -> Instance:
    """Marking a forgery changes a variable, which would keep `--reduce` from taking it at once."""
    from spectrace.core.engines.reduction.deadlocks import excludes_deadlock

    if instance.temporal or not instance.marks_forgeries:
        return instance
    if deadlock and not excludes_deadlock(widening.with_unlimited_capacities(instance)):
        return instance
    return widening.ignore_forgeries(instance)


def _resume(
    instance: Instance, options: SearchOptions, end: float | None
) -> tuple[SpecConclusion, SearchFolder | None]:
    """Continues a saved search, also if its states have other hidden variables."""
    from spectrace.core.engines.native.searching.checksums import LayoutChanged

    try:
        return _search_once(instance, options, end)
    except LayoutChanged:
        models = [replace(instance.model, has_all_numbers=True)]
        if NUMBERS not in widening.capacities_of(instance):
            if instance.bound is None and not (instance.model.limited or instance.has_faults):
                raise
            models = [replace(instance.model, max_cut_nesting=n) for n in (2, 1, 0)]
    for model in models:
        earlier = widening.rebind(replace(instance, model=model), dict(model.capacities))
        with suppress(LayoutChanged):
            return _search_once(earlier, options, end)
    # No layout that this release can compute fits the saved states.
    conclusion, folder = _search_once(instance, options, end, starts_over=True)
    conclusion.result.warnings.append(
        f"the levels in {options.resume} were searched again, as states are now stored differently"
    )
    return conclusion, folder


def _search_once(
    instance: Instance,
    options: SearchOptions,
    end: float | None,
    starts_over: bool = False,
    shared: SharedWork | None = None,
) -> tuple[SpecConclusion, SearchFolder | None]:
    """Searches with widening. Returns the conclusion, and the search's folder if it has one.

    starts_over: the search replaces the saved one instead of continuing it.
    """
    _reject_conflicts(instance, options)
    doubts = []  # reasons to distrust the saved search, which the result lists as not checked
    if instance.view:
        options = replace(options, disk=False)
    if options.resume is not None:
        from spectrace.core.engines.native.searching.checkpoint import lacks_checksums

        instance = widening.with_saved_capacities(instance, Path(options.resume))
        if lacks_checksums(Path(options.resume)):
            doubts.append(
                f"{options.resume} was saved without checksums, "
                "so damage to its files could go unnoticed"
            )
    checkpoints = spill = None
    if options.save is not None or options.resume is not None or options.disk is not False:
        model = instance.model
        describe = partial(_describe_settings, instance, options)
        list_code = partial(widening.list_code, model)
        text = model.source.whole
        checkpoints, spill = open_folders(
            model.name, text, describe, list_code, options, partial(_describe_source, model)
        )

    with _connect(options) as cluster:
        limits = shorten_limits(options.limits, end)  # connecting may have taken a while
        native = NativeSearch(options, cluster, checkpoints, spill)
        native.has_searched = starts_over
        native.shared = shared
        attempt: widening.Explore = native.attempt
        if options.engine == "python":
            instance = widening.with_unlimited_capacities(instance)
            attempt = PythonSearch(options, end).attempt
        # `masks` are capacities that let some sets be stored as bit masks. Not under a view, whose
        # counts depend on the layout.
        masks = None if instance.view or instance.model.capacities else choose_masks(instance)
        # A search that is saved has no trial (see `NativeSearch.attempt`).
        explore = partial(
            widening.explore_with_widening,
            instance,
            small=checkpoints is None,
            masks=masks,
            max_closes=options.max_closes,
        )
        instance, result = explore(limits, attempt)
        # Macro steps run ahead, so endless sends can outgrow every size before a near failure.
        if result.macro_steps and result.stopped_by == StopCause.SIZE:
            native.options = replace(options, single_steps=True)
            instance, result = explore(shorten_limits(options.limits, end), attempt)
    if result.macro_steps and result.trace is not None:
        result = native.shorten(instance, result, end)
    if result.reduced and result.verdict is Verdict.HOLDS and not instance.temporal:
        from spectrace.core.checking.spec.untaken import confirm_untaken

        try:
            confirm_untaken(instance, result, options, end)
        except KeyboardInterrupt:
            result = _interrupt(result)
    has_trace = result.trace is not None or result.witness_traces
    shown = native.reduced.plain if native.reduced and result.reduced and has_trace else None
    result.omit(*map(describe_saved_search, doubts))
    return SpecConclusion(result, instance, shown, end), native.checkpoints


def _describe_settings(instance: Instance, options: SearchOptions) -> dict[str, object]:
    """Returns the settings that are saved with a search, and must be the same to resume it."""
    from spectrace.core.engines.native.searching.checkpoint import TEXT_HASH
    from spectrace.core.report.trace import JsonEncoder  # slow to import, and rarely needed

    encoder = JsonEncoder(instance)
    sizes = {name: encoder.value(value) for name, value in instance.sizes.items()}
    names = {"spec": instance.model.name, "instance": instance.name}
    settings = join_settings(
        names, sizes, options, faults=", ".join(format_faults(instance)) or "none"
    )
    for refinement in instance.model.refinements:  # its types decide whether a mapping has errors
        digest = hash_text(refinement.spec.source.whole)[:16]
        settings[f"{TEXT_HASH} the abstract spec {refinement.name}"] = digest
    return settings


def _reject_conflicts(instance: Instance, options: SearchOptions) -> None:
    """Raises UsageError for options that cannot be combined."""
    names_disk = not isinstance(options.disk, bool)
    if options.ray is not None and (options.engine == "python" or options.reduce or names_disk):
        raise UsageError("--ray cannot be combined with --reduce, --disk or --engine python")
    if not instance.view:
        return
    flags = {
        "reduce": options.reduce,
        "ray": options.ray,
        "save": options.save,
        "resume": options.resume,
        "disk": names_disk,
    }
    for flag, is_set in flags.items():
        if is_set:
            hint = "a search with a view runs in memory, and merges nothing else"
            raise UsageError(
                f"--{flag} cannot be combined with the `view` of the instance {instance.name}", hint
            )


def _connect(options: SearchOptions) -> AbstractContextManager[Any]:
    """A context that gives the Ray cluster, or None without `--ray`."""
    if options.ray is None:
        return nullcontext()
    return hooks.connect(options.ray, options.threads)


def _interrupt(result: Result) -> Result:
    """Returns the result of a search after which Ctrl-C has ended the remaining checks.

    A counterexample stays, and anything else becomes unknown.
    """
    if result.trace is not None and not widening.has_overflowed(result):
        return result
    stopped = widening.give_up(result, StopCause.INTERRUPT, {})
    if result.verdict is Verdict.UNKNOWN:
        return stopped.with_(message=result.message)
    return stopped.with_(property=None)


class PythonSearch:
    """A search by the reference interpreter, which needs no audit."""

    def __init__(self, options: SearchOptions, end: float | None = None) -> None:
        self.options = options
        self.end = end

    def attempt(self, instance: Instance, limits: Limits, _is_trial: bool) -> Result:
        from spectrace.core.engines.python.explore import ReferenceSearch
        from spectrace.core.engines.python.graph_checks import check_graph

        explorer = ReferenceSearch(instance, limits, self.options.deadlock, viewed=True)
        result = check_graph(instance, explorer.run(), limits)
        if result.verdict is Verdict.HOLDS:
            try:
                with recording_bugs(result.internal_errors, "warnings"), enforce_deadline(self.end):
                    add_vacuous(result, instance, explorer.may_be_true)
            except TimeLimitExceeded:
                result.omit(UNFINISHED)
            except KeyboardInterrupt:
                return _interrupt(result)
        if self.options.deepest and explorer.states and result.trace is None:
            return result.with_(trace=explorer.trace(next(reversed(explorer.states))))
        return result


@phase("vacuity")
def add_vacuous(result: Result, instance: Instance, may_be_true: Callable[[Expr], bool]) -> None:
    """Records in `result` the properties that hold vacuously, for a search without machine code.

    That is so if an antecedent, such as the left side of an `implies` or the condition that the
    set of a `forall` has an element, is true in no state.
    """
    antecedents = list_antecedents(instance)
    false = [(name, each) for name, each in antecedents if not may_be_true(each.condition)]
    if not false:
        return
    from spectrace.core.engines.native.vacuous import list_vacuous
    from spectrace.core.spec.instantiate.switches import find_disabled_actions
    from spectrace.core.spec.lower.lowering import Lowering

    def sweep(conditions: list[Expr]) -> set[Expr]:
        return set(filter(may_be_true, conditions))

    # Machine code skips the antecedents whose evaluation may fail, which are those that have
    # `checks`. They are skipped here too, since one declaration must suit both engines.
    lowering = Lowering(instance)
    false = [(name, each) for name, each in false if not lowering.checks(each.condition)]
    unused = [name for name, count in result.fired.items() if count == 0]
    result.switched_off = find_disabled_actions(instance, unused)
    result.omit(*list_vacuous(result, instance, false, sweep))


class NativeSearch:
    """A search by machine code. It makes another attempt whenever a capacity overflows."""

    def __init__(
        self,
        options: SearchOptions,
        cluster: Any,
        checkpoints: SearchFolder | None,
        spill: Callable[[], SearchFolder] | None,
    ) -> None:
        """Prepares the attempts of one search.

        cluster: the Ray cluster of a distributed search, or None.
        checkpoints: the folder of `--save` or `--resume`, or None. If an attempt spills to disk,
        the attribute becomes that folder.
        spill: returns the folder in which the search continues when memory is full.
        """
        self.options = options
        self.cluster = cluster
        self.checkpoints = checkpoints
        self.spill = spill
        # the finished levels of the attempt that overflowed
        self._earlier: PreviousSearch | None = None
        self._is_long = False  # does the last attempt predict that optimised code will pay?
        self.has_searched = False
        self.reduced: ReducedSearch | None = None
        self.shared: SharedWork | None = None
        # the first instance in which macro steps overflowed, and the words of its states
        self._narrowest: tuple[Instance, int] | None = None

    def attempt(self, instance: Instance, limits: Limits, is_trial: bool) -> Result:
        """Searches once with the capacities of this instance. An overflow is a result too.

        is_trial: this is a short first search with generous capacities. If the instance proves
            large, it is followed by one with the capacities that were needed.
        """
        result = None
        try:
            with reporting_unsupported():
                exploration, result = self._explore(instance, limits, is_trial)
                try:
                    self._keep(instance, result)
                    result = self._conclude(instance, exploration, result, limits)
                    self._keep(instance, result)
                    if self.reduced and widening.has_overflowed(result):
                        self.reduced.keep_levels(exploration)
                    elif self.reduced and result.verdict is Verdict.HOLDS:
                        self.reduced.hand_over(exploration)
                    return result
                except KeyboardInterrupt:
                    return _interrupt(result)
                finally:
                    exploration.close()
        except STOPS as stop:
            # before the search began, as in the analysis for `reduce`, or while its memory is freed
            if result is not None and isinstance(stop, KeyboardInterrupt):
                return _interrupt(result)
            return Result(Verdict.UNKNOWN, exhaustive=False, stopped_by=name_stop(stop))

    def _keep(self, instance: Instance, result: Result) -> None:
        """Leaves what is to be reported if Ctrl-C comes between two phases."""
        if not self.options.reduce:  # whose traces belong to another instance
            self.options.kept.conclusion = SpecConclusion(_interrupt(result), instance)

    def _explore(
        self, instance: Instance, limits: Limits, is_trial: bool
    ) -> tuple[Exploration, Result]:
        options = self.options
        checkpoints, spill = self._adapt_folders(instance)
        if instance.refinements:
            from spectrace.core.engines.native import refinement

            refinement.KERNELS.load()  # load now, outside the time limit
        if options.reduce:
            return self._explore_reduced(instance, limits, spill, is_trial)
        exploration = self._make_exploration(instance)
        exploration.earlier = self._earlier
        exploration.is_long = self._is_long
        exploration.is_trial = is_trial
        if is_trial:
            exploration.states_to_finish = widening.extend_trial(instance, options.limits)
        progress = options.progress
        if progress and self._earlier:
            progress = _delay_forecast(progress)
        self._earlier = None
        result = exploration.run(limits, options.threads, progress, checkpoints, spill)
        self.checkpoints = self.checkpoints or exploration.disk_folder
        self.has_searched = True
        return exploration, result

    def _explore_reduced(
        self,
        instance: Instance,
        limits: Limits,
        spill: Callable[[], SearchFolder] | None,
        is_trial: bool,
    ) -> tuple[Exploration, Result]:
        from spectrace.core.engines.reduction.explore import ReducedSearch

        options = self.options
        if self.reduced is None:
            plain = widening.with_unlimited_capacities(instance)
            self.reduced = ReducedSearch(
                plain,
                options.symmetry,
                options.deadlock,
                options.threads,
                options.progress,
                self.shared,
            )
        if options.single_steps or options.deepest:
            self.reduced.takes_macro_steps = False
        return self.reduced.explore(instance, limits, spill, is_trial)

    def shorten(self, instance: Instance, failure: Result, end: float | None) -> Result:
        """Returns the failure that a brief search by single steps finds, or else the given one."""
        self.options = replace(self.options, single_steps=True)
        assert self.reduced
        self.reduced.keep_tables()
        self.spill = None
        limits = shorten_limits(self.options.limits, end)
        states = min(SHORTENING_STATES, limits.max_states or SHORTENING_STATES)
        limits = replace(limits, max_states=states)
        _, result = widening.explore_with_widening(instance, limits, self.attempt, small=False)
        return failure if result.trace is None else result

    def _prefers_single_steps(self, overflowed: Exploration) -> bool:
        """Have macro steps made states far wider, while single steps reach a verdict?

        The wider they get, the longer single steps are tried, so whichever search can end does.
        """
        words = overflowed.compiled.layout.words
        self._narrowest = self._narrowest or (overflowed.instance, words)
        instance, first_words = self._narrowest
        if words < RUNAWAY_GROWTH * first_words:
            return False
        states = 64 * words**2  # adding messages to a list takes quadratic time
        limits = self.options.limits
        limits = replace(limits, max_states=min(states, limits.max_states or states))
        options = replace(self.options, limits=limits, single_steps=True, disk=False, audit=None)
        conclusion, _ = _search_once(instance, options, overflowed.end)
        if conclusion.result.stopped_by == StopCause.INTERRUPT:
            raise KeyboardInterrupt
        return conclusion.result.verdict is not Verdict.UNKNOWN

    def _adapt_folders(
        self, instance: Instance
    ) -> tuple[SearchFolder | None, Callable[[], SearchFolder] | None]:
        """Returns `checkpoints` and `spill` for an attempt with the capacities of this instance."""
        from spectrace.core.engines.native.searching.checkpoint import REPLACEMENT

        capacities = dict(instance.model.capacities)
        checkpoints = self.checkpoints
        if checkpoints:
            checkpoints = replace(checkpoints, capacities=capacities)
        # The folder has the levels of an earlier attempt, whose states are packed differently. So
        # this attempt saves into a subfolder, which is to replace them.
        if checkpoints and self.has_searched:
            checkpoints = replace(
                checkpoints,
                path=checkpoints.path / REPLACEMENT,
                resumes=False,
                temporary=False,
                replaces=checkpoints,
            )
        spill = self.spill
        if spill is None:
            return checkpoints, None
        return checkpoints, lambda: checkpoints or replace(spill(), capacities=capacities)

    def _make_exploration(self, instance: Instance) -> Exploration:
        from spectrace.core.engines.native.run import Exploration

        symmetry = self.options.symmetry
        deadlock = self.options.deadlock
        if instance.view:
            from spectrace.core.engines.native.viewed import ViewExploration

            return ViewExploration(instance, symmetry, deadlock)
        if self.cluster:
            return hooks.DistributedExploration(instance, self.cluster, symmetry, deadlock)
        return Exploration(instance, symmetry, deadlock)

    def _conclude(
        self, instance: Instance, exploration: Exploration, result: Result, limits: Limits
    ) -> Result:
        """Completes the result with everything that needs the stored states."""
        from spectrace.core.engines.native.graph_checks import check_graph

        options = self.options
        has_run_ahead = result.macro_steps and widening.has_overflowed(result)
        if has_run_ahead and self._prefers_single_steps(exploration):
            return widening.give_up(result, StopCause.SIZE, {})
        # An overflow without a trace means that not even the initial states fit.
        if widening.has_overflowed(result) and result.trace is None:
            return result
        self._is_long = exploration.predicts_long_search()
        if exploration.in_memory:
            with recording_bugs(result.internal_errors, "hint"):
                result.needed, result.growing = widening.measure_usage(exploration, result)
        was_slow = result.seconds["explore"] > ADVICE_AFTER_SECONDS
        if was_slow and not (options.reduce or instance.view or widening.has_overflowed(result)):
            from spectrace.core.engines.reduction.advice import estimate_gain

            with recording_bugs(result.internal_errors, "hint"):
                plain = widening.with_unlimited_capacities(instance)
                result.advice = estimate_gain(exploration, plain)
        if self.reduced and result.macro_steps and not widening.has_overflowed(result):
            result.witnesses = self.reduced.measure_witnesses(exploration, result)
        result.witness_traces = {
            name: exploration.witness(name)
            for name in options.witnesses
            if name in result.witnesses
        }
        if exploration.search and options.scheduler:
            exploration.search.poll = options.scheduler.poll
        result = check_graph(exploration, result, limits)
        if exploration.search:  # the audit may fork
            exploration.search.poll = None
        # A violation without a trace is a `reachable` property without a witness. Like `holds`, it
        # cannot be replayed, and so is audited.
        is_unreached = result.verdict is Verdict.VIOLATED and result.trace is None
        # Liveness within a backlog may yet become `holds` (endless_closing.py).
        may_hold = instance.model.recycling and result.stopped_by == StopCause.BOUND
        if options.audit and (result.verdict is Verdict.HOLDS or is_unreached or may_hold):
            from spectrace.core.checking.spec.audit import audit_instance

            # As with the hints, an internal error is noted in the result, and the verdict stays. A
            # refutation by the audit is raised.
            with recording_bugs(result.internal_errors, "audit"):
                result = audit_instance(instance, exploration, result, options.audit, limits)
        if options.profile and not widening.has_overflowed(result):
            from spectrace.core.engines.native.profiling import measure_profile

            with recording_bugs(result.internal_errors, "profile"):
                result.profile = measure_profile(exploration, result)
        if options.deepest and result.trace is None and result.distinct_states:
            result.trace = exploration.trace(result.distinct_states - 1)
        # Another attempt will follow, and can start from these levels.
        if widening.has_overflowed(result) and not options.reduce and not self.cluster:
            self._earlier = exploration.finished_levels()
        return result


def _delay_forecast(report: Callable[[Progress], None]) -> Callable[[Progress], None]:
    """Hides the levels after an overflow, until a capacity that still grew would overflow again."""
    depths: list[int] = []

    def watch(progress: Progress) -> None:
        depths[:] = depths or [progress.depth]
        report(progress if progress.depth > 1.5 * depths[0] else replace(progress, levels=()))

    return watch
