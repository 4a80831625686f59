"""Loads a `.spec` file for `check`, `simulate`, `test` and `scenario` (see ../interface.py).

The parsed spec is a `Model`. `bind` makes it a finite `Instance`, with the sizes and faults of one
of its `instance` declarations and those that the user has given. Flags that then have no effect are
listed as not checked.

What a plain check does not need is imported on demand, to keep start-up fast.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import TYPE_CHECKING, Any

from spectrace.core.base.arguments import suggest_name
from spectrace.core.base.deadline import limit_loading
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.not_checked import describe_saved_search
from spectrace.core.checking.interface import ModelLoader, ModelTest
from spectrace.core.checking.options import SearchOptions
from spectrace.core.checking.spec.model import SpecModel
from spectrace.core.engines.results import Limits
from spectrace.core.models.loading.api import bind_within, model_of
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import Expect, InstanceDecl, Model, Scenario

if TYPE_CHECKING:
    from spectrace.core.checking.walk_options import WalkOptions
    from spectrace.core.models.outcomes import ScenarioOutcome
    from spectrace.core.models.presenter import Presenter

MAX_ROUNDS = 1_000_000  # of the loops of a refinement in one step of a walk


class SpecLoader(ModelLoader):
    def __init__(
        self,
        spec: str | Path | Model | Instance,
        instance: str | None = None,
        sizes: Mapping[str, int | bool | str] | None = None,
        faults: str | Sequence[str] = "",
    ) -> None:
        self.spec = spec
        self.instance = instance
        self.sizes = sizes
        self.faults = faults

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickles the loader with its loaded model, but without that model's cached attributes."""
        return SpecLoader, (replace(self._load()), self.instance, self.sizes, self.faults)

    def _load(self) -> Model:
        if isinstance(self.spec, Instance):
            return self.spec.model
        self.spec = model_of(self.spec)  # standard input can be read only once
        return self.spec

    def _bind(self, released: Model | None = None) -> Instance:
        spec = released or self.spec
        return bind_within(spec, self.instance, self.sizes, Limits(), self.faults)[0]

    def load_for_search(self, options: SearchOptions) -> SpecModel:
        # A search that was saved with an earlier release's text of a shipped spec must go on with
        # that text.
        released = None
        if options.resume is not None and not isinstance(self.spec, Instance):
            from spectrace.core.checking.spec.search import find_saved_model, load_resumed

            self.spec = load_resumed(self.spec, Path(options.resume))
            released = find_saved_model(self.spec, options.resume)
        instance = self._bind(released)
        for name in options.witnesses:
            _check_witness(instance, name)
        model = SpecModel(instance, self.sizes, self.faults)
        if options.watch:  # parsed before the search, so that errors show early
            from spectrace.core.report.watch import parse_watched

            model.watched = parse_watched(instance, options.watch)
        if released:
            doubt = (
                f"{options.resume} was saved with an earlier release's text of {released.name}, "
                "so the result is for that text"
            )
            model.omissions.append(describe_saved_search(doubt))
        return model

    def load_for_walks(self, options: WalkOptions) -> SpecModel:
        from spectrace.core.sizing.widening import with_lowered_refinements

        return SpecModel(with_lowered_refinements(self._bind(), MAX_ROUNDS, skips_cuts=True))

    def adopt_instance(self, meta: Mapping[str, Any]) -> None:
        import msgspec  # slow to import

        if isinstance(self.spec, Instance) or "spec" not in meta:
            return
        model, name = self._load(), str(meta.get("instance"))
        if meta["spec"] != model.name or self.instance not in (None, name):
            return
        if name in model.instances:
            self.instance = name
        with suppress(msgspec.ValidationError):  # then the trace's states show what does not fit
            sizes = msgspec.convert(meta.get("sizes", {}), dict[str, int | bool | str])
            self.sizes = sizes | dict(self.sizes or {})
            self.faults = self.faults or msgspec.convert(meta.get("faults", ""), str)

    def open_presenter(self, compiled: bool = False) -> Presenter:
        from spectrace.core.models.spec.presenter import present_instance

        return present_instance(self._bind(), compiled)

    def load_outline(self) -> dict[str, Any]:
        from spectrace.core.report.outline import Outline

        return Outline(self._load()).data()

    def read_expectation(self) -> Expect | None:
        from spectrace.core.spec.instantiate.sizes import find_declaration

        return find_declaration(self._load(), self.instance).expect

    def list_tests(self) -> list[ModelTest]:
        model = self._load()
        return [make_test(model, declaration) for declaration in model.instances.values()]

    def follow_declared(self, name: str, limits: Limits) -> list[tuple[Presenter, ScenarioOutcome]]:
        from spectrace.core.models.loading.instances import locating_errors
        from spectrace.core.models.spec.presenter import present_instance
        from spectrace.core.models.spec.scenarios import follow_scenario

        with limit_loading(limits.time_limit):
            model = self._load()
        results: list[tuple[Presenter, ScenarioOutcome]] = []
        for scenario in model.scenarios:
            if name not in ("", scenario.name):
                continue
            declared = () if self.instance else scenario.instances
            for instance in declared or [self.instance]:
                shown = _with_ghosts_of(scenario, model, instance)
                bound, remaining = bind_within(shown, instance, self.sizes, limits, self.faults)
                with locating_errors(model, bool(self.sizes or self.instance)):
                    outcome = follow_scenario(bound, scenario, remaining)
                    results.append((present_instance(bound), outcome))
        return results


def make_test(model: Model, declaration: InstanceDecl) -> ModelTest:
    """Returns the test of an instance. One without `expect` should hold."""
    from spectrace.core.report.account import list_evaluated, locate_stated

    return ModelTest(
        SpecLoader(model, declaration.name),
        model.name,
        declaration.name,
        declaration.expect or Expect("holds"),
        declaration.slow,
        model.source.name,
        declaration.span.line if declaration.span else None,
        locate_stated(model),
        list_evaluated(model, declaration),
        declaration.intended,
    )


def _check_witness(instance: Instance, name: str) -> None:
    """Raises UsageError if there is no `reachable` property of this name."""
    names = [p.name for p in instance.properties if p.kind == "reachable"]
    if name not in names:
        hint = suggest_name(name, names) or f"it has {', '.join(names) or 'none'}"
        raise UsageError(f"{instance.model.name} has no `reachable {name}`", hint)


def _with_ghosts_of(scenario: Scenario, model: Model, instance: str | None) -> Model:
    """Returns the model with the instance's `hide` undone, if the scenario reads a hidden ghost."""
    from spectrace.core.spec.instantiate.hiding import hide_ghosts

    decl = model.instances.get(instance or next(iter(model.instances), ""))
    if decl is None or any(s is scenario for s in hide_ghosts(model, decl.hidden).scenarios):
        return model
    return replace(model, instances={**model.instances, decl.name: replace(decl, hidden=())})
