"""Loads a TLA+ module with its configuration, and checks its `ASSUME`s.

Commands that run a TLA+ model begin with an `OpenModel`: the parsed model, changed as the command's
options say, with the reference evaluator for it. An assumption that is false or has no value
becomes an error that points at its source and, if possible, names the part that fails.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import nullcontext, suppress
from functools import partial
from typing import TYPE_CHECKING

from spectrace.core.base.errors import AssumptionFails, BindError, UndefinedAssumption
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.meter import Meter, WorkLimitExceeded
from spectrace.core.models.loading.tla_options import TlaOptions
from spectrace.core.tla.algorithms.loading import load_with_algorithms
from spectrace.core.tla.language.load import load
from spectrace.core.tla.language.text import make_source, read_source
from spectrace.core.tla.replay import silence
from spectrace.core.tla.semantics.context import EvaluatorOptions
from spectrace.core.tla.semantics.errors import EvaluationError, UnsupportedOperator
from spectrace.core.tla.semantics.evaluator import Evaluator
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.core.tla.semantics.printing import show_briefly
from spectrace.core.tla.semantics.terms import Location, Term
from spectrace.core.tla.semantics.values import FALSE, TRUE

if TYPE_CHECKING:
    from spectrace.core.tla.algorithms.resolving import ResolvedModule

REASON_WORK = 400_000  # units of the reference evaluator, after machine code has refuted an ASSUME
MAX_PRINTED = 1_000  # lines of output that a result keeps


class OpenModel:
    """A model with its evaluator. Creating it raises UsageError and SpecErrors.

    symmetry, deadlock: False overrides the configuration.
    """

    def __init__(
        self, options: TlaOptions, *, symmetry: bool = True, deadlock: bool = True, seed: int = 0
    ) -> None:
        self.options = options
        load_files = partial(
            load,
            options.module,
            options.config,
            options.library,
            constants=options.constants,
            text=options.text,
        )
        self.module = load_with_algorithms(load_files, options.pluscal)
        model = self.module.split_as_tlc() if options.tlc_actions else self.module.model
        self.model = replace(
            model,
            symmetry=model.symmetry if symmetry else None,
            check_deadlock=model.check_deadlock and deadlock,
            invariants=(*model.invariants, *map(self.module.predicate, options.invariants)),
            postconditions=(
                *model.postconditions,
                *map(self.module.import_predicate, options.postconditions),
            ),
            # This comes after the formulas above have been read.
            omissions=self.module.list_omissions(evaluates_assumptions=True),
        )
        self.printed: list[str] = []  # the first lines of output
        settings = EvaluatorOptions(
            self.print_line, options.allow_writes, seed, writes_below=options.writes_below
        )
        self.evaluator = Evaluator(self.model, settings)

    def print_line(self, line: str) -> None:
        if len(self.printed) < MAX_PRINTED:
            self.printed.append(line)
        if self.options.on_print:
            self.options.on_print(line)

    def parse(self, expression: str, names: Sequence[Term] = (), definitions: str = "") -> Term:
        """An expression in the scope of the root module. Raises SpecErrors."""
        return self.module.expression(expression, names, definitions)

    def parse_condition(self, text: str) -> Formula:
        """Parses a condition, which may name the model values of the configuration."""
        return self.module.condition(text)

    def check_assumptions(self, decide: Callable[[Formula], bool | None] | None = None) -> None:
        """Checks the model's assumptions, and raises AssumptionFails unless they hold.

        decide: may find in a faster way whether one of them is true.
        """
        for assumption in self.model.assumptions:
            holds = decide(assumption) if decide else None
            if holds is None:
                _check_assumption(self.model, self.evaluator, assumption)
            elif not holds:
                raise _describe_false(self.model, self.evaluator, assumption, Meter(REASON_WORK))
        if self.module.false_assumption and self.options.assumes_instances:
            raise _describe_false(self.model, self.evaluator, self.module.false_assumption)

    def check_constant_conditions(self) -> None:
        """Raises BindError for a condition that is false whatever the state.

        With such a condition, a search finds no violation or no state.
        """
        for condition in self.model.constant_conditions:
            try:
                value = self.evaluator.evaluate(condition.term)
            except EvaluationError:
                continue  # as in TLC, it is an error only where a state needs it
            if value is not TRUE:
                message = f"{condition.name} is {show_briefly(value)}, whatever the state"
                hint = "check the values of the constants"
                raise _locate(BindError(message, hint=hint), condition.location)


def resolve_files(options: TlaOptions) -> ResolvedModule:
    """The modules alone, without a configuration. Raises UsageError."""
    from spectrace.core.tla.algorithms.resolving import resolve_module

    # For each value of `--pluscal`, the states of a module's PlusCal translation in which the
    # algorithm is translated anew.
    choices = {"algorithm": ("matches", "stale", "missing"), "translation": ()}
    path = options.module
    source = read_source(path) if options.text is None else make_source(str(path), options.text)
    translates = choices[options.pluscal] if options.pluscal else None
    return resolve_module(source, [path.parent, *options.library], translates)


def check_periodic(evaluator: Evaluator) -> None:
    """Raises AssumptionFails if `_PERIODIC` is FALSE or has no value.

    As in TLC, every other value passes.
    """
    formula = evaluator.model.periodic
    assert formula
    name = f"the _PERIODIC formula {formula.name}"
    try:
        value = evaluator.evaluate(formula.term)
    except EvaluationError as error:
        raise _describe_undefined(name, formula, error) from None
    if value is FALSE:
        raise _locate(AssumptionFails(f"{name} is false"), formula.location)


def _describe_undefined(name: str, formula: Formula, error: EvaluationError) -> BindError:
    reject_unsupported(error)
    failure = UndefinedAssumption(f"{name} cannot be evaluated: {error.text}", hint=error.hint)
    failure.assumption = formula.location.source, formula.location.span
    return _locate(failure, [*error.locations, formula.location][0])


def _name_assumption(assumption: Formula) -> str:
    return f"the assumption {assumption.name}" if assumption.name else "an assumption"


def _check_assumption(model: Model, evaluator: Evaluator, assumption: Formula) -> None:
    try:
        holds = evaluator.holds(assumption.term)
    except EvaluationError as error:
        raise _describe_undefined(_name_assumption(assumption), assumption, error) from None
    if not holds:
        raise _describe_false(model, evaluator, assumption)


def _describe_false(
    model: Model, evaluator: Evaluator, assumption: Formula, meter: Meter | None = None
) -> BindError:
    """Returns the error for a false assumption, with the part that is false as its hint.

    meter: limits the work of finding that part.
    """
    from spectrace.core.report.explanations.reasons import format_pairs
    from spectrace.core.report.tla.explain import Scope, TlaExplainer

    hint = "`spectrace check --engine python` finds the reason, slowly"
    with suppress(WorkLimitExceeded), meter.running() if meter else nullcontext():
        explainer = TlaExplainer(model, silence(evaluator))
        reason = explainer.explain(replace(assumption, name=""), Scope())
        *_, leaf = reason.leaves()
        values = reason.leaf_values()
        hint = f"{leaf.claim}, as {format_pairs(values)}" if values else leaf.claim
    failure = AssumptionFails(f"{_name_assumption(assumption)} is false", hint=hint)
    return _locate(failure, assumption.location)


def reject_unsupported(error: EvaluationError) -> None:
    """Raises BindError if an error is no fault of the spec, but something that is not supported."""
    if isinstance(error, UnsupportedOperator):
        failure = BindError(error.text, hint=error.hint)
        locations = error.locations
        raise _locate(failure, locations[0]) if locations else failure from None


def _locate(error: BindError, location: Location) -> BindError:
    error.source = location.source
    error.span = location.span
    return error
