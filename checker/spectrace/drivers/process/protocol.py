"""Lets `drive` test a program in any language, through lines of JSON on its stdin and stdout.

The program gets `hello` once, `reset` before each sequence of steps, and then a request for each
step of the spec. It answers each line with one that reports what the code has done: its variables,
the messages sent, its own steps, and its replies. `Program` holds this conversation.
`ProgramDriver` presents it as a `Driver`, the class that users write for Python code, so the rest
of `drive` sees no difference. docs/reference/drive-protocol.md defines the protocol.
"""

from __future__ import annotations

import codecs
import json
from collections.abc import Callable, Sequence
from typing import Any, ClassVar, Literal

import msgspec

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.files import TOO_DEEP, limit_json
from spectrace.core.interface.runtime import join_words, perf_counter
from spectrace.drivers.driver import Driver, Input
from spectrace.drivers.errors import DriverError, Malfunction, ReturnsResult
from spectrace.drivers.methods import RESULT
from spectrace.drivers.models.machine import DISCONNECT
from spectrace.drivers.process.child import Child, NoAnswer
from spectrace.drivers.values import to_json

VERSION = 1
START_FACTOR = 6  # a program may take this many times the limit of a step to start
MIN_SHORTENED_SECONDS = 0.5  # the least limit of a step after the program has hung once
SHOWN_CHARACTERS = 200
PAGE = "see `spectrace docs drive-protocol`"


class Answer(msgspec.Struct, forbid_unknown_fields=True):
    """What every answer has."""

    # the id of the request
    id: int
    # why the request has failed, such as an exception with its stack
    error: str | None = None


class Greeting(Answer):
    """The answer to `hello`. The first fields are those of `Driver`."""

    outputs: list[str] = []
    choices: list[str] = []
    skip: list[str] = []
    ignored_messages: list[str] = []
    not_checked: list[str] = []
    late_timers: list[str] = []
    # the requests of the spec's settings that the program takes and answers
    requests: list[str] = []
    # the variables whose initial values the test decides; None for all
    initial: list[str] | None = None


class Sent(msgspec.Struct, forbid_unknown_fields=True):
    """A message that the program has sent."""

    # absent if the program closes its tcp connection to the receiver instead
    message: dict[str, Any] | None = None
    # the receiver; absent for a message to every process that handles it
    to: Any = None
    sender: Any = msgspec.field(default=None, name="from")
    # for that: true, or the number of the connection
    close: bool | int = False

    def __post_init__(self) -> None:
        if (self.message is None) == (self.close is False):
            raise ValueError("an entry of `sent` needs either `message` or `close`")


class Did(msgspec.Struct, forbid_unknown_fields=True):
    """A step that the program has taken by itself."""

    name: str
    process: Any = None
    args: dict[str, Any] = {}


class Replied(msgspec.Struct, forbid_unknown_fields=True):
    """The reply of the code to the request with the number `call`."""

    call: int
    status: Literal["ok", "refused", "unknown"] = "ok"
    value: Any = None


class Report(Answer):
    """The answer to `reset` and to a step."""

    # any of the variables
    state: dict[str, Any] | None = None
    sent: list[Sent] | None = None
    did: list[Did] | None = None
    replies: list[Replied] | None = None
    # what an action has returned
    result: Any = msgspec.UNSET


class Program:
    """The conversation with a program, which is started again after it has died or hung.

    timeout: the seconds that it may take for a step.
    echo: gets the conversation, and what the program writes to stderr.
    """

    def __init__(
        self, command: Sequence[str], timeout: float | None, echo: Callable[[str], None] | None
    ) -> None:
        self._command = command
        self._timeout = timeout
        self._echo = echo
        self._child: Child | None = None
        self._last_id = 0
        self._slowest = 0.0  # the seconds of the slowest answer to a reset or a step
        self._has_hung = False
        # Has any answer had `sent`? From then on, an answer without it says that nothing was sent.
        self.reports_messages = False

    def start(self) -> Greeting:
        self._child = Child(self._command, self._echo)
        name = f"`{join_words(self._command)}`"
        seconds = self._timeout and self._timeout * START_FACTOR
        try:
            greeting = self._ask({"op": "hello", "protocol": VERSION}, Greeting, seconds)
        except NoAnswer as silence:
            text = f"{name} {silence} before it has answered `hello`"
            hint = PAGE
            if silence.is_late:
                text = f"{name} {silence} within {seconds:g} s of `hello`"
                hint = "it must end each answer with a newline, and flush its stdout"
            raise DriverError(text + self._child.stderr_tail(), hint) from None
        if greeting.error is not None:
            raise DriverError(f"{name} refuses `hello`: {greeting.error}", PAGE)
        return greeting

    def stop(self, at_once: bool = False) -> str | None:
        """Ends the program. Returns a warning if it fails as it ends."""
        if self._child is None or not (ending := self._child.stop(at_once)):
            return None
        return f"the program {ending} after the last step{self._child.stderr_tail()}"

    def reset(self, request: dict[str, Any]) -> Report:
        """Begins a sequence of steps, and first starts the program again if it has ended."""
        if self._child is None or self._child.is_stopped:
            self.start()
        assert self._child is not None
        self._child.forget_stderr()
        return self.step(request)

    def step(self, request: dict[str, Any]) -> Report:
        """Sends a request and returns its answer.

        Raises Malfunction if the program dies, hangs or reports an error, and DriverError if its
        answer breaks the protocol.
        """
        assert self._child is not None
        started = perf_counter()
        try:
            report = self._ask(request, Report, self._step_seconds())
        except NoAnswer as silence:
            text = f"the program {silence}"
            if silence.is_late:
                self._has_hung = True
                text += f" within {self._timeout:g} s (the limit is --step-timeout)"
            raise Malfunction(text + self._child.stderr_tail()) from None
        self._slowest = max(self._slowest, perf_counter() - started)
        if report.error is not None:
            raise Malfunction(f"the program reports an error: {report.error}")
        if report.sent is not None:
            self.reports_messages = True
        return report

    def _step_seconds(self) -> float | None:
        """Returns the time limit for a step, or None if there is none.

        The limit is shorter once the program has hung, because shrinking the failing sequence of
        steps repeats that hang many times.
        """
        if self._timeout is None or not self._has_hung:
            return self._timeout
        shortened = max(self._timeout / 20, 10 * self._slowest, MIN_SHORTENED_SECONDS)
        return min(self._timeout, shortened)

    def _ask[A: Answer](self, request: dict[str, Any], kind: type[A], seconds: float | None) -> A:
        assert self._child is not None
        self._last_id += 1
        text = json.dumps({"id": self._last_id, **request})
        if self._echo:
            self._echo(f"> {text}\n")
        line = self._child.exchange(text.encode(), seconds)
        if self._echo:
            self._echo(f"< {line.decode(errors='replace')}\n")
        answer = _decode(line, kind, text)
        if answer.id != self._last_id:
            problem = f"its id is {answer.id}, not {self._last_id}"
            raise _wrong_answer(problem, text, line, "write exactly one line for each request")
        return answer


def _decode[A: Answer](line: bytes, kind: type[A], request: str) -> A:
    try:
        data = msgspec.json.decode(limit_json(line.removeprefix(codecs.BOM_UTF8)))
    except RecursionError:
        raise _wrong_answer(f"it is {TOO_DEEP}", request, line, "send flatter values") from None
    except msgspec.DecodeError, UnicodeDecodeError:
        problem = "it is not JSON in UTF-8"
        hint = "stdout is for answers only, one on each line; write logs to stderr"
        raise _wrong_answer(problem, request, line, hint) from None
    try:
        return msgspec.convert(data, kind)
    except msgspec.ValidationError as error:
        problem = str(error)[0].lower() + str(error)[1:]
        keys = ", ".join(kind.__struct_fields__)
        hint = f"this answer is an object with some of the keys {keys}; {PAGE}"
        raise _wrong_answer(problem, request, line, hint) from None


def _wrong_answer(problem: str, request: str, line: bytes, hint: str) -> DriverError:
    answer = line.decode(errors="replace").rstrip("\r")
    return DriverError(
        f"the program's answer is invalid: {problem}\n"
        f"    request: {_excerpt(request)}\n"
        f"    answer:  {_excerpt(answer) or '(an empty line)'}",
        hint,
    )


def _excerpt(text: str) -> str:
    shown = "".join(c if c.isprintable() else repr(c)[1:-1] for c in text[:SHOWN_CHARACTERS])
    return shown + "…" if len(text) > SHOWN_CHARACTERS else shown


class ProgramDriver(Driver):
    """Passes each step on to `program`, and takes from its answer what the code has done.

    opening.py makes a subclass for each program, with class attributes from its `Greeting`.
    """

    program: ClassVar[Program]
    # the variables whose initial values the test decides; None for all
    dictated: ClassVar[Sequence[str] | None]
    event_loop = False
    checks_itself = False
    _advice_on_comparing = f"answer steps with `state`, `sent` or `did`; {PAGE}"
    _advice_on_results = "put `result` into the answers to this action"

    def setup(self) -> None:
        request = {
            "op": "reset",
            "sorts": {name: to_json(self.sort(name)) for name in self.spec.sorts},
            "params": {name: to_json(value) for name, value in self.spec.params.items()},
            "initial": {name: to_json(self.initial[name]) for name in self._list_dictated()},
        }
        self._take_report(self.program.reset(request))

    def perform(self, step: Input) -> Any:
        report = self.program.step(_request_for(step))
        self._take_report(report)
        if report.result is msgspec.UNSET:
            return None
        name = step.action, step.process
        if (
            step.kind == "action"
            and RESULT in step.arguments
            and name not in self._returning_actions
        ):
            self._returning_actions.add(name)
            raise ReturnsResult(f"`{step.action}` returns its `result`")
        return report.result

    def observe(self) -> dict[str, Any]:
        return self._state

    def _list_dictated(self) -> Sequence[str]:
        visible = [name for name, x in self.spec.variables.items() if not x.is_hidden]
        if self.dictated is None:
            return visible
        for name in self.dictated:
            if name not in visible:
                text = f"`initial` has `{name}`, but {self.spec.name} has no such variable"
                raise DriverError(text, suggest_name(name, visible))
        return self.dictated

    def _take_report(self, report: Report) -> None:
        self._state = report.state or {}
        # Reading `self.network` turns on the comparison of messages with the spec's, so it is read
        # only for a program that reports them.
        if self.program.reports_messages:
            network = self.network
            for sent in report.sent or ():
                if sent.message is None:
                    network.close(sent.to, None if sent.close is True else sent.close, sent.sender)
                elif sent.to is None:
                    network.broadcast(sent.message, sender=sent.sender)
                else:
                    network.send(sent.to, sent.message, sender=sent.sender)
        for did in report.did or ():
            process = () if did.process is None else (did.process,)
            self.did(did.name, *process, **did.args)
        if report.replies and not self._performed_requests:
            hint = "name them as `requests` in the answer to `hello`"
            raise DriverError("the program reports `replies`, but takes no requests", hint)
        self._session.replies += [(x.call, x.status, x.value) for x in report.replies or ()]


def _request_for(step: Input) -> dict[str, Any]:
    actor = to_json(step.actor)
    if step.kind in ("action", "request"):
        return {
            "op": step.kind,
            "name": step.action,
            "process": actor,
            "args": to_json(step.arguments),
        } | ({"call": step.reply.number} if step.reply else {})
    if step.kind in ("crash", "stop"):
        return {"op": step.kind, "process": actor, "args": to_json(step.arguments)}
    operation = {"handler": "deliver", "loss": "lose", "duplication": "duplicate"}[step.kind]
    return {
        "op": DISCONNECT if step.message is None else operation,
        "to": actor,
        "from": to_json(step.sender),
        "message": to_json(step.message),
        "args": to_json(step.arguments),
    }
