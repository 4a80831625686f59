"""Saves the states of a TLA+ counterexample, so that an agent can ask about them in later calls.

This implements the MCP tools `evaluate` (the value of an expression in a state) and
`why_not_enabled` (which conjunct of an action is false there). Each call of a tool runs in a child
process of its own (running.py), so there are two entry points:

- `keep` runs before a command such as `check`, and has its counterexample pickled to a file.
- `answer` runs in a later process. It loads that file and the module, and answers one question.

The states are pickled as the evaluator has them, since JSON does not tell a string from a model
value.

`step` is the index of a state, from 0. The evaluator also takes its *level*, the value of
`TLCGet("level")`, which counts from 1. Hence the `step + 1` below.
"""

from __future__ import annotations

import json
import pickle
import re
import sys
from dataclasses import replace
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any, NamedTuple

from spectrace.core.interface.commands import print_failure, print_json
from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.loading import LoadOptions, find_tla_options
from spectrace.core.interface.runtime import RESULT_OBSERVERS, with_deep_stack
from spectrace.core.interface.tla import (
    LITERALS,
    EvaluationError,
    Evaluator,
    Kind,
    Level,
    Model,
    ShownBehaviour,
    Value,
    present_module,
    show,
    walk,
)
from spectrace.core.interface.tla import State as Row

if TYPE_CHECKING:
    from spectrace.core.interface.machine import State

MAX_VALUE_LENGTH = 4_000
MAX_LISTED = 20
CALL = re.compile(r"\s*([\w!]+)\s*(?:\((.*)\))?\s*", re.S)


class KeptTrace(NamedTuple):
    """A counterexample as it is pickled.

    rows: its states, each as the values of `variables`.
    loop: for a lasso, the index of the state at which its cycle begins.
    """

    variables: list[str]
    rows: list[Row]
    loop: int | None
    constants: dict[str, str]
    """The values of the constants as text. Those that `prove` chose may not be the configured."""


def keep(file: str) -> None:
    """Arranges that the TLA+ counterexample of the coming command, if any, is pickled to `file`."""

    def observe(result: object, *_: object) -> None:
        Path(file).unlink(missing_ok=True)  # an earlier result was that of a nested command
        shown = getattr(getattr(result, "trace", None), "drawer", None)
        if shown is not None and isinstance(shown, ShownBehaviour):
            names = [variable.name for variable in shown.model.variables]
            rows, loop = list(shown.behaviour.states), shown.behaviour.loop
            constants = _show_constants(shown.model, shown.evaluator)
            Path(file).write_bytes(pickle.dumps(KeptTrace(names, rows, loop, constants)))

    RESULT_OBSERVERS.append(observe)


def _show_constants(model: Model, evaluator: Evaluator) -> dict[str, str]:
    """Returns the values, as text, of the constants that consist only of literals and sets.

    A configuration can spell out only such values.
    """
    simple = {*LITERALS, Kind.SET}
    plain = [x for x in model.constants if all(t.kind in simple for t in walk([x.term]))]
    return {x.name: show(evaluator.evaluate(x.term), evaluator.order) for x in plain}


@with_deep_stack
def answer() -> None:
    """Reads a question as JSON from stdin (see `Runner.ask`), and prints the answer as JSON."""
    request = json.load(sys.stdin)
    try:
        inspector = StateInspector(request["file"], request["spec"], request["loading"])
        step = inspector.find_step(request["step"])
        with inspector.machine.session():
            if "expression" in request:
                data = inspector.evaluate(step, request["expression"])
            else:
                data = inspector.explain(step, request["action"])
    except Exception as error:
        sys.exit(print_failure(error, True, True))
    print_json({"step": step, **data})


class StateInspector:
    """Answers questions about the states of a saved counterexample.

    The module is read anew, so a question may use a definition that was added since the check.
    """

    def __init__(self, file: str, spec: str, loading: dict[str, Any]) -> None:
        self._trace: KeptTrace = pickle.loads(Path(file).read_bytes())
        options = find_tla_options(spec, LoadOptions(**loading))
        assert options
        self._presenter = present_module(options)
        machine = self._presenter.machine
        configured = _show_constants(machine.model, machine.evaluator)
        # The states make sense only with the constants that they were found with.
        if other := {n: x for n, x in self._trace.constants.items() if configured.get(n) != x}:
            options = replace(options, constants={**options.constants, **other})
            self._presenter = present_module(options)
        self.machine = self._presenter.machine
        if list(self.machine.variables) != self._trace.variables:
            raise UsageError("the module has other variables now", "check it again")

    def find_step(self, step: int) -> int:
        count = len(self._trace.rows)
        if not -count <= step < count:
            raise UsageError(f"there is no step {step}", f"they go from 0 to {count - 1}")
        return step % count

    def _compute(self, step: int, expression: str) -> Value:
        rows, loop = self._trace.rows, self._trace.loop
        # Primes refer to the first of these states. After the last state of a lasso, that is within
        # its cycle.
        following = rows[step + 1 :] or ([] if loop is None else rows[min(loop + 1, step) :])
        term = self.machine.opened.parse_condition(expression).term
        if term.level is Level.TEMPORAL:
            raise UsageError("a temporal formula has no value in a state")
        if term.level is Level.ACTION and not following:
            raise UsageError("no state follows this one", f"primes refer to step {step + 1}")
        self.machine.evaluator.level = step + 1
        try:
            return self.machine.evaluator.evaluate(term, rows[step], next(iter(following), None))
        except EvaluationError as error:
            raise UsageError(f"{error.place}: {error.text}", error.hint) from None

    def evaluate(self, step: int, expression: str) -> dict[str, Any]:
        text = show(self._compute(step, expression), self.machine.evaluator.order)
        if len(text) > MAX_VALUE_LENGTH:
            text = f"{text[:MAX_VALUE_LENGTH]} … ({len(text):,} characters in all)"
        return {"value": text}

    def explain(self, step: int, call: str) -> dict[str, Any]:
        """Returns the steps of an action in a state, or else the reasons why it is disabled.

        call: such as `Send` or `Send(n1, 2)`; empty for all actions.
        """
        machine, presenter = self.machine, self._presenter
        state = machine.make_state(self._trace.rows[step])
        if not call.strip():
            blocked = presenter.list_blocked(state, step + 1)
            disabled = [{"action": row.action, "why": row.why} for row in blocked]
            steps = self._describe(state, machine.steps(state, level=step + 1), step)
            return {"steps": steps, "disabled": disabled}
        match = CALL.fullmatch(call)
        if not match or match[1] not in machine.named_actions:
            names = list(machine.named_actions)
            hint = suggest_name(match[1] if match else call, names) or f"it has {', '.join(names)}"
            raise UsageError(f"`{call}` is no action of the next-state relation", hint)
        (action,) = machine.named_actions[match[1]]
        values: Any = self._compute(step, f"<<{match[2] or ''}>>")
        if values and len(values) != len(action.parameters):
            raise UsageError(f"write `{action.name}({', '.join(action.parameters)})`")
        arguments = dict(zip(action.parameters, values))
        steps = self._describe(state, machine.steps(state, action, arguments, step + 1), step)
        why = [] if steps else presenter.explain_disabled(state, action, arguments)
        # These explanations are worded for the validation of logs.
        why = [line.replace(" in the log", " in this call") for line in why]
        return {"enabled": bool(steps), "steps": steps, "why": why}

    def _describe(self, state: State, steps: Any, number: int) -> list[dict[str, Any]]:
        """Returns the label and the changed variables for each of the first MAX_LISTED steps.

        number: the index of `state` in the counterexample.
        """
        rows = []
        for step in islice(steps, MAX_LISTED + 1):
            after = step.require_state()
            changes = {x.path: x.new for x in self._presenter.list_changes(state, after)}
            row = {"action": self._presenter.label(state, step, number + 1), "changes": changes}
            is_cut = not self.machine.is_within_bound(state, after, number + 2)
            rows.append(row | {"violates_constraint": True} if is_cut else row)
        return rows[:MAX_LISTED] + [{"action": "…"}] * (len(rows) > MAX_LISTED)
