"""Checks that the requests of clients in a cluster run, and their replies, are linearizable.

The settings of a spec can name an object: a sequential spec, as in `object = "register"`, whose
actions are named like the requests. The simulator and the validation of records collect the
requests in a `History`. At the end, it is written to a temporary file for the checker behind
`spectrace linearizable`. A refused request has had no effect, and is left out. One without a reply
stays in the history as one that may have had an effect.

Two names of arguments are special. Each value of `key` has an object of its own, unless the object
takes a `key` itself. `process` names the caller, which is otherwise the node.

A request counts from when a node takes it until that node replies. Its client waits longer, so
every client sees a linearizable object if this history is linearizable.
"""

from __future__ import annotations

import json
import re
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import note_file, spec_files
from spectrace.core.interface.loading import load
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.core.interface.spec import Model, ir, types
from spectrace_impl.expressions import State
from spectrace_impl.requests.interface import Interface, Request, SequentialObject, Status
from spectrace_impl.requests.pending import Key, Outcome
from spectrace_impl.requests.values import to_text

LINEARIZABLE = "Linearizable"  # the name of the property
KEY_HINT = "name an argument `key` if it selects the object, or `process` if it is the caller"


def load_object(named: SequentialObject, model: Model) -> Model:
    """Loads the sequential spec that the settings of `model` name. Raises UsageError.

    Its file is looked up in the same way as that of `refines`.
    """
    path = spec_files.find_abstract_spec(model.source.name, named.spec)
    if path is None:
        hint = f"name a shipped object such as `register`, or a spec beside {model.source.name}"
        raise UsageError(f"there is no object `{named.spec}`", hint)
    spec = load(str(path))
    for source in (spec.source, *spec.source.imported):
        note_file(source.name)
    return spec


def check_object(interface: Interface, model: Model) -> None:
    """Raises UsageError before a run if the object is missing, or does not fit the requests.

    If all requests have an argument too many, that is a key or a process under another name, and
    the verdict would be wrong. Where only some have one, such as the id of a write, `History`
    lists it as not checked.
    """
    if interface.object is None:
        return
    spec = load_object(interface.object, model)
    requests = [request for request in interface.requests.values() if request.in_history]
    problems = [_describe_surplus(request, spec) for request in requests]
    if problems and all(problems):
        raise UsageError(problems[0], KEY_HINT)


def _describe_surplus(request: Request, spec: Model) -> str:
    """Returns a complaint if a request has more arguments than its action in `spec`, or else "".

    Raises UsageError if `spec` has no action for it. If several fit its name, one with enough
    parameters suffices.
    """
    from spectrace.histories.objects.fields import action_key, possible_actions

    operations = [a for a in spec.actions if action_key(a.name) in possible_actions(request.name)]
    if not operations:
        names = ", ".join(action.name for action in spec.actions)
        hint = f"name it like one of {names}, or set in_history = false"
        raise UsageError(f"`{spec.name}` has no operation `{request.name}`", hint)
    special = {"process", "result"} if _has_keys(spec) else {"process", "result", "key"}
    arguments = request.arguments.keys() - special
    for operation in operations:
        taken = [t for name, t in operation.params if ir.base_name(name) not in special]
        # Several arguments can be the fields of one parameter.
        has_fields = len(taken) == 1 and any(
            isinstance(part, types.Record | types.MapOf) for part in types.walk_type(taken[0])
        )
        if len(arguments) <= len(taken) or has_fields:
            return ""
    return f"`{request.usage}` has more arguments than `{operation.name}` of `{spec.name}`"


def _has_keys(spec: Model) -> bool:
    """Does an object take `key` itself? Otherwise each key has an object of its own."""
    return any(ir.base_name(name) == "key" for action in spec.actions for name, _ in action.params)


class History:
    """The requests of a run, with their begins and ends. Only the order of the times matters.

    A call is identified by its node and a `Key`, which is its client and that client's number for
    it. This has nothing to do with the argument `key`.
    """

    def __init__(self, interface: Interface, model: Model) -> None:
        self.interface = interface
        self.model = model
        # `calls` has the kind of each request, its arguments, and the time of its begin. `ends` has
        # the outcome and the time of those that got a reply.
        self.calls: dict[tuple[str, Key], tuple[Request, State, float]] = {}
        self.ends: dict[tuple[str, Key], tuple[Outcome, float]] = {}
        self.culprit: tuple[str, Key] | None = None  # the request whose reply `check` has refuted
        self.answered: dict[str, bool] = {}  # by each kind of request so far: has one had a reply?

    def begin(self, node: str, key: Key, request: Request, arguments: State, at: float) -> None:
        self.answered.setdefault(request.name, False)
        self.calls[node, key] = request, arguments, at

    def end(self, node: str, key: Key, outcome: Outcome, at: float) -> None:
        """Records how a request has ended.

        One that was refused, or belongs in no history, is forgotten. One with an unknown outcome
        stays in `calls` without an end, so it may take effect at any later time, or never.
        """
        request, _, _ = self.calls[node, key]
        self.answered[request.name] |= outcome.status is Status.OK
        if outcome.status is Status.REFUSED or not (self.interface.object and request.in_history):
            del self.calls[node, key]
        elif outcome.status is Status.OK:
            self.ends[node, key] = outcome, at

    def check(self) -> tuple[str | None, list[NotChecked]]:
        """Returns why the history is not linearizable, or None, and what was not checked.

        None is no proof: if there is no verdict, the list has an entry for LINEARIZABLE. A
        violation also sets `culprit`. Raises UsageError.
        """
        from spectrace.histories.api import linearizable
        from spectrace.histories.result import HistoryResult

        named = self.interface.object
        if named is None:
            return None, []
        if not self.ends:
            return None, [omit("no client got a reply", "let clients call, as with --clients")]
        spec = load_object(named, self.model)
        has_keys = _has_keys(spec)
        calls = [call for call, (request, _, _) in self.calls.items() if request.in_history]
        lines = [self._describe(call, not has_keys) for call in calls]
        with tempfile.TemporaryDirectory(prefix="spectrace-") as folder:
            file = Path(folder, "history.ndjson")
            file.write_text("".join(json.dumps(line) + "\n" for line in lines))
            # Without a `key` in the lines, the history is checked as that of a single object.
            whole = not any("key" in line for line in lines)
            try:
                result = linearizable(
                    file, spec, named.instance, whole=whole, initial=named.initial
                )
            except UsageError as why:
                # Remove the name of the temporary file, which means nothing to the user.
                text = re.sub(rf"{re.escape(str(file))}(:\d+)?: ", "", why.text)
                raise UsageError(f"the requests do not fit their `object`: {text}") from None
        assert isinstance(result, HistoryResult)
        # A witness names the refuted operation by its line in the file.
        if result.witness:
            self.culprit = calls[result.witness.operation["call"] - 1]
            violation = self._explain(self.culprit)
            # A surplus argument may be a misnamed key or process, and so cause the violation.
            for request in self.interface.requests.values():
                is_made = request.in_history and self.answered.get(request.name)
                if is_made and (surplus := _describe_surplus(request, spec)):
                    return f"{violation} ({surplus}: {KEY_HINT})", []
            return violation, []
        if result.provisional != "accept":
            reason = result.reason or "the search reached its limit"
            return None, [omit(reason, "use fewer clients or faults, or a shorter run")]
        # Report the arguments and results that the checker has ignored. A reply without a value
        # only says that the request has succeeded, so it has no result to report.
        valued = {line["op"] for line in lines if "result" in line}
        dropped = [
            entry
            for entry in result.not_checked
            if entry.kind is Unchecked.ARGUMENT
            or (entry.kind is Unchecked.RESULT and entry.subject in valued)
        ]
        return None, [replace(entry, place=None) for entry in dropped]

    def _describe(self, call: tuple[str, Key], splits_keys: bool) -> dict[str, Any]:
        """Returns a request and its reply as a line of input for `linearizable`.

        splits_keys: the argument `key` selects the object, and is not passed to it.
        """
        request, values, start = self.calls[call]
        plain = self.interface.write_arguments(request, values, quotes=True)
        arguments = dict(zip(request.arguments, plain))
        line = {"id": to_text(call), "op": request.name, "start": start}
        line["process"] = arguments.pop("process", call[0])
        if splits_keys and "key" in arguments:
            line["key"] = arguments.pop("key")
        if arguments:
            line["value"] = arguments if len(arguments) > 1 else next(iter(arguments.values()))
        if call not in self.ends:
            return line | {"status": Status.UNKNOWN}
        outcome, line["end"] = self.ends[call]
        if outcome.typed:
            line["result"] = self.interface.values.write(*outcome.typed, quotes=True)
        return line

    def _explain(self, call: tuple[str, Key]) -> str:
        node, (client, number) = call
        request, values, _ = self.calls[call]
        arguments = ", ".join(map(to_text, self.interface.write_arguments(request, values)))
        outcome, _ = self.ends[call]
        reply = f"the result {to_text(outcome.result)}" if outcome.typed else "its reply"
        what = f"request {number} of {client} at {node}, {request.name}({arguments})"
        return f"{what}: no linearization allows {reply}"


def omit(reason: str, remedy: str) -> NotChecked:
    """Returns the `NotChecked` entry which reports that linearizability was not checked."""
    return NotChecked(
        Unchecked.PROPERTY, LINEARIZABLE, reason, remedy, Weight.GAP, Cause.NOT_EVALUATED
    )
