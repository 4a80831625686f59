"""Turns a violation or an error into TLC's messages and exit code, for `spectrace tlc`.

Scripts and editors read these, so they follow TLC even where it is irregular. The same mistake gets
another message and code depending on when TLC meets it. For example, an invariant that cannot be
evaluated ends a search with 75 in an initial state and 76 later, and a violated action property
gives 13, the code of liveness. Much of this module therefore works out at which stage TLC would
have been.

A *behaviour* is the trace that leads to a failure. A `Code` is the number of one of TLC's messages,
and a `Status` is an exit code. The `TracePrinter` formats states as TLC does, and also carries the
model and the settings; the mode "bfs" is a search, as opposed to a simulation.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from enum import IntEnum
from typing import NamedTuple

from spectrace.core.base.errors import (
    AssumptionFails,
    AuditError,
    BindError,
    Diagnostic,
    UndefinedAssumption,
)
from spectrace.core.base.exits import Exit
from spectrace.core.tla.language import errors
from spectrace.core.tla.language.errors import Mistake, TlaDiagnostic
from spectrace.core.tla.replay import Behaviour, Failure, Inspector
from spectrace.core.tla.semantics.errors import AssertionFailed, EvaluationError, IncompleteState
from spectrace.core.tla.semantics.evaluator import Step
from spectrace.core.tla.semantics.model import Formula, Model
from spectrace.tlc_cli.layout import wrap_values
from spectrace.tlc_cli.messages import Code, Message, Severity
from spectrace.tlc_cli.traces import (
    TracePrinter,
    convert_span,
    format_location,
    format_span,
    name_module,
)

UNEXPECTED = """\
TLC threw an unexpected exception.
This was probably caused by an error in the spec or model.
See the User Output or TLC Console for clues to what happened.
The exception was a java.lang.RuntimeException
: """
NESTED = """\
The error occurred when TLC was evaluating the nested
expressions at the following positions:
"""
ASSERT_FAILED = "The first argument of Assert evaluated to FALSE; the second argument was:\n"
# These errors are located in a module, but TLC finds them after its parser, SANY, has passed it.
CONFIGURATION_CODES = (errors.CONFIGURATION, errors.NO_VALUE, errors.UNSUPPORTED)
IN_MODULES = (None, Mistake.LEXICAL, Mistake.UNKNOWN_OPERATOR, Mistake.MISSING_MODULE)

FLAGS_IN_HINTS = {"--config": "-config", "--library": "-DTLA-Library", "--max-memory": "-Xmx"}
# TLC's code and wording for the common mistakes in a configuration (the .cfg file).
CONFIGURATION_ERRORS = {
    Mistake.NO_VALUE: (
        Code.CONSTANT_WITHOUT_VALUE,
        "The constant parameter {} is not assigned a value by the configuration file.",
    ),
    Mistake.NOT_DEFINED: (
        Code.NOT_DEFINED,
        "The name {} specified in the configuration file\nis not defined in the specification.",
    ),
    Mistake.INVARIANT_LEVEL: (
        Code.INVARIANT_LEVEL,
        "The invariant {} is not a state predicate (one with no primes or temporal operators).",
    ),
}


class Status(IntEnum):
    """TLC's exit codes."""

    SUCCESS = 0
    USAGE = 1
    ASSUMPTION = 10
    DEADLOCK = 11
    SAFETY = 12
    LIVENESS = 13
    ASSERT = 14
    EVALUATION = 75
    INVARIANT_ERROR = 76
    MODULE = 150
    CONFIGURATION = 151
    ERROR = 255


class Outcome(NamedTuple):
    exit: int
    messages: list[Message]


def make_error(code: int, text: str) -> Message:
    return Message(code, text, Severity.ERROR)


# ── what a check finds ──


def describe_failure(failure: Failure, printer: TracePrinter) -> Outcome:
    """Returns the exit code and the messages for a violation, a deadlock or an evaluation error."""
    if failure.kind == "postcondition":
        return _describe_postcondition(failure, printer)
    if failure.error:
        return _describe_error(failure, failure.error, printer)
    behaviour = failure.behaviour
    assert behaviour
    # Without an error, only a deadlock has no formula.
    if failure.formula is None:
        message = make_error(Code.DEADLOCK, "Deadlock reached.")
        return Outcome(Status.DEADLOCK, [message, *_show_behaviour(behaviour, printer)])
    name = failure.formula.name
    if failure.kind == "temporal_property":
        # Scripts look for the words of a current TLC, or for those of TLC 1.7.4.
        old = f"{'' if printer.settings.tool else 'Error: '}Temporal properties were violated."
        violated = f"Temporal property {name} was violated.\n{old}\n"
        heading = "The following behavior constitutes a counter-example:\n"
        messages = [make_error(Code.TEMPORAL_PROPERTY_VIOLATED, violated)]
        messages += [make_error(Code.COUNTEREXAMPLE, heading), *printer.list_messages(behaviour)]
        return Outcome(Status.SAFETY if behaviour.loop is None else Status.LIVENESS, messages)
    if is_initial(failure, printer.model):
        return _describe_initial(failure, failure.formula, behaviour, printer)
    if failure.kind == "invariant":
        message = make_error(Code.INVARIANT_VIOLATED, f"Invariant {name} is violated.")
        return Outcome(Status.SAFETY, [message, *_show_behaviour(behaviour, printer)])
    message = make_error(Code.ACTION_PROPERTY_VIOLATED, f"Action property {name} is violated.")
    return Outcome(Status.LIVENESS, [message, *_show_behaviour(behaviour, printer)])


def is_initial(failure: Failure, model: Model) -> bool:
    """Does TLC find this failure while it computes the initial states?"""
    # Without a behaviour, it is an error in the initial predicate, or a postcondition, which has a
    # formula.
    if failure.behaviour is None:
        return failure.formula is None
    on_states = (*model.invariants, *model.initial_properties, *model.constraints)
    return not failure.behaviour.steps and failure.formula in on_states


def _show_behaviour(behaviour: Behaviour, printer: TracePrinter) -> Iterator[Message]:
    yield make_error(Code.BEHAVIOUR, "The behavior up to this point is:")
    yield from printer.list_messages(behaviour)


def _describe_initial(
    failure: Failure, formula: Formula, behaviour: Behaviour, printer: TracePrinter
) -> Outcome:
    state = printer.format_values(printer.evaluate_alias(behaviour.states, 0), {})
    rest = f"is violated by the initial state:\n{state}"
    if failure.kind == "invariant":
        message = make_error(Code.INVARIANT_VIOLATED_INITIALLY, f"Invariant {formula.name} {rest}")
        return Outcome(Status.SAFETY, [message])
    location = formula.location
    name = format_location(location) if _is_conjunct(formula, printer) else formula.name
    message = make_error(Code.PROPERTY_VIOLATED_INITIALLY, f"Property {name} {rest}")
    return Outcome(Status.LIVENESS, [message])


def _is_conjunct(formula: Formula, printer: TracePrinter) -> bool:
    """Is the formula only a part of its PROPERTY?"""
    model = printer.model
    parts = (*model.invariants, *model.action_properties, *model.temporal_properties)
    return any(part.name == formula.name for part in parts)


def _describe_postcondition(failure: Failure, printer: TracePrinter) -> Outcome:
    assert failure.formula
    name = f"{failure.formula.name} at {format_location(failure.formula.location)}"
    message = make_error(Code.POSTCONDITION_FALSE, f"Postcondition {name} is false.")
    if failure.error:
        text = f"Evaluating postcondition {name} failed.\n{_explain(failure.error, printer)}"
        message = make_error(Code.POSTCONDITION_ERROR, text)
    return Outcome(Status.ASSUMPTION, [message])


def _describe_error(failure: Failure, error: EvaluationError, printer: TracePrinter) -> Outcome:
    """Returns the outcome of an evaluation error.

    The first message depends on what was being evaluated. The behaviour follows, if there is one
    beyond an initial state, and then the positions of the nested expressions.
    """
    behaviour = failure.behaviour
    if isinstance(error, IncompleteState):
        return _describe_incomplete(error, behaviour, printer)
    model = printer.model
    formula = failure.formula
    text = _explain(error, printer)
    is_assert = isinstance(error, AssertionFailed)
    is_at_start = is_initial(failure, model)
    status = _choose_status(failure, printer)
    if behaviour and is_at_start:
        state = printer.format_state(behaviour.initial)
        text += f"\nWhile working on the initial state:\n{state}"
        return Outcome(status, [make_error(Code.INITIAL_STATE, text), _list_positions(error)])
    if formula in model.invariants:
        message = make_error(Code.INVARIANT_ERROR, _say_failed("invariant", formula, text))
    elif formula in model.action_properties:
        text = _say_failed("action property", formula, text)
        message = make_error(Code.ACTION_PROPERTY_ERROR, text)
    elif is_at_start:
        message = make_error(Code.GENERAL, text)
    elif is_assert:
        message = make_error(Code.ASSERT_FAILED, text)
    else:
        message = make_error(Code.GENERAL, UNEXPECTED + text)
    shown = _show_behaviour(behaviour, printer) if behaviour else ()
    return Outcome(status, [message, *shown, _list_positions(error)])


def _choose_status(failure: Failure, printer: TracePrinter) -> Status:
    """Returns the exit code of an evaluation error.

    After an error, TLC's search repeats the step to find the positions of the nested expressions.
    It ends with the code of that second error, which is mostly EVALUATION. But it does not evaluate
    an invariant again in a state that it has stored, so INVARIANT_ERROR stands. A state that a
    constraint excludes (`_is_cut`) is not stored.
    """
    model = printer.model
    formula = failure.formula
    is_search = printer.settings.mode == "bfs"
    if is_initial(failure, model):
        return Status.EVALUATION if is_search else Status.ERROR
    if formula in model.invariants and not (is_search and _is_cut(failure, printer)):
        return Status.INVARIANT_ERROR
    if not is_search:
        return Status.LIVENESS if formula in model.action_properties else Status.ERROR
    if isinstance(failure.error, AssertionFailed):
        return Status.ASSERT
    is_temporal = formula in (*model.temporal_properties, *model.fairness)
    return Status.ERROR if is_temporal else Status.EVALUATION


def _is_cut(failure: Failure, printer: TracePrinter) -> bool:
    """Does a constraint exclude the last step before the failure?"""
    assert failure.behaviour
    *_, before, after = failure.behaviour.states
    inspector = Inspector(printer.model, printer.evaluator)
    with suppress(EvaluationError):
        return not inspector.allows_step(before, after, len(failure.behaviour.steps))
    return False


def _say_failed(kind: str, formula: Formula | None, reason: str) -> str:
    assert formula
    return f"Evaluating {kind} {formula.name} failed.\n{reason}"


def _explain(error: EvaluationError, printer: TracePrinter) -> str:
    if isinstance(error, AssertionFailed):
        return ASSERT_FAILED + wrap_values(error.shown, printer.settings.width)
    return _join_hint(error.text, error.hint)


def _join_hint(text: str, hint: str | None) -> str:
    for ours, theirs in FLAGS_IN_HINTS.items():
        hint = hint and hint.replace(ours, theirs)
    return f"{text}\nHint: {hint}" if hint else text


def _list_positions(error: EvaluationError) -> Message:
    lines = []
    for number, location in enumerate(reversed(error.locations)):
        numbers = convert_span(location.source, location.span)
        place = "Line {}, column {} to line {}, column {}".format(*numbers)
        lines.append(f"{number}. {place} in {name_module(location.source)}\n")
    return make_error(Code.NESTED_EXPRESSION, f"{NESTED}{''.join(lines)}\n")


def _describe_incomplete(
    error: IncompleteState, behaviour: Behaviour | None, printer: TracePrinter
) -> Outcome:
    """Returns the outcome for an initial predicate or an action that leaves a variable without a
    value."""
    state = printer.format_state(error.state)
    if behaviour is None:
        text = f"current state is not a legal state\nWhile working on the initial state:\n{state}"
        return Outcome(Status.ERROR, [make_error(Code.INITIAL_STATE, text)])
    name = error.action.data if error.action else "Next"
    subject = f"action {name} of the next-state relation"
    if len(printer.model.actions) == 1:
        subject = "the next-state action"
    missing = [name for name, value in printer.name_values(error.state).items() if value is None]
    noun = "variable is" if len(missing) == 1 else "variables are"
    text = f"Successor state is not completely specified by {subject}. "
    text += f"The following {noun} not defined: {', '.join(sorted(missing))}.\n"
    label = printer.label_step(Step(error.state, name, term=error.action))
    last = Message(Code.STATE, f"{behaviour.level + 1}: {label}\n{state}", Severity.STATE)
    message = make_error(Code.INCOMPLETE_SUCCESSOR, text)
    return Outcome(Status.EVALUATION, [message, *_show_behaviour(behaviour, printer), last])


# ── what prevents a check ──


def is_in_module(diagnostic: Diagnostic) -> bool:
    """Would SANY report this error?"""
    if diagnostic.code in CONFIGURATION_CODES or errors.get_mistake(diagnostic) not in IN_MODULES:
        return False
    name = diagnostic.source.name
    return name.endswith(".tla") or name.startswith("<")  # a source without a file


def describe_configuration(diagnostic: Diagnostic) -> Outcome:
    """Returns TLC's outcome for an error in the configuration, which it finds after SANY."""
    span = diagnostic.span
    place = f"{diagnostic.source.name}, line {span.line}, column {span.column}"
    text = _join_hint(f"{place}: {diagnostic.message}", diagnostic.hint)
    if isinstance(diagnostic, TlaDiagnostic) and diagnostic.mistake in CONFIGURATION_ERRORS:
        code, wording = CONFIGURATION_ERRORS[diagnostic.mistake]
        is_level = code == Code.INVARIANT_LEVEL
        message = make_error(code, f"{wording.format(diagnostic.name)}\n{text}")
        return Outcome(Status.INVARIANT_ERROR if is_level else Status.CONFIGURATION, [message])
    status = Status.CONFIGURATION
    if errors.get_mistake(diagnostic) is Mistake.CONFIGURATION_SYNTAX:
        status = Status.ERROR
        text = f"TLC found an error in the configuration file at line {span.line}\n{text}"
    return Outcome(status, [make_error(Code.GENERAL, text)])


def describe_exception(error: Exception) -> Outcome:
    """Returns TLC's outcome for an error without a behaviour, such as a false assumption."""
    from spectrace.core.report.failures import failure_from

    failure = failure_from(error)
    text = _join_hint(failure.message, failure.hint)
    if isinstance(error, AuditError) or failure.exit == Exit.BUG:
        return Outcome(failure.exit, [make_error(Code.GENERAL, text)])
    if not (isinstance(error, BindError) and error.source and error.span):
        return Outcome(Status.ERROR, [make_error(Code.GENERAL, text)])
    place = format_span(error.source, error.span)
    if isinstance(error, UndefinedAssumption):
        text += f"\n{place}"
        place = format_span(*error.assumption)
        message = make_error(
            Code.ASSUMPTION_ERROR, f"Evaluating assumption {place} failed.\n{text}"
        )
        return Outcome(Status.ASSUMPTION, [message])
    if isinstance(error, AssumptionFails):
        message = make_error(Code.ASSUMPTION_FALSE, f"Assumption {place} is false.")
        return Outcome(Status.ASSUMPTION, [message])
    return Outcome(Status.CONFIGURATION, [make_error(Code.GENERAL, f"{text}\n{place}")])
