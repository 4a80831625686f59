"""The data classes that describe what clients may ask of the nodes of a running spec.

reading.py builds them from the settings file NAME.run.toml, where a request looks like this:

    [requests.read]
    action = "Begin"                                      # the node takes this action,
    given = { k = "read", old = "none", new = "none" }    # with these parameters
    reply = { step = "Finish", value = "found" }          # an `Ending` with the status OK
    refused = { step = "GiveUp" }                         # an `Ending` with the status REFUSED

An `Expression` is compiled from such a string, and evaluated on the variables of one node. *Plain*
values are the JSON values that clients send and get.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import StrEnum
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import UnreadableValue
from spectrace.core.interface.runtime import dataclass
from spectrace.core.interface.spec import Value, types
from spectrace_impl.expressions import Expression, State
from spectrace_impl.requests.values import ValueConverter


class Status(StrEnum):
    """How a request has ended. The values are those of histories."""

    OK = "ok"
    REFUSED = "fail"  # it has had no effect, and will have none
    UNKNOWN = "info"  # it may have had an effect, or still have one


@dataclass(frozen=True)
class Ending:
    """One way in which a request ends: after a `step` (None: any) that makes `when` true."""

    status: Status
    step: str | None
    when: Expression | None
    value: Expression | None


@dataclass(frozen=True)
class Request:
    """One kind of request. Without an `action`, it only reads the variables of a node."""

    name: str
    process: str
    action: str | None
    arguments: dict[str, types.Type]
    # The parameters of the action that the node computes, in order.
    given: dict[str, Expression]
    endings: tuple[Ending, ...]
    # Whether a node takes it while another request waits for its reply.
    concurrent: bool
    # Whether a client may send it again if its outcome is unknown.
    idempotent: bool
    # Whether it is part of the history that is checked for linearizability.
    in_history: bool

    @property
    def usage(self) -> str:
        return " ".join([self.name, *map(str.upper, self.arguments)])

    def compute_parameters(self, state: State, me: Value, arguments: State) -> dict[str, Value]:
        """The arguments, and the parameters that follow from them. Raises EvaluationError."""
        known = dict(arguments)
        for name, expression in self.given.items():
            known[name] = expression(state, me, {**known, "request": known})
        return known


@dataclass(frozen=True)
class SequentialObject:
    """The sequential spec, such as "register", for which the requests must be linearizable."""

    spec: str
    instance: str | None
    initial: Any


@dataclass(frozen=True)
class Interface:
    """All requests of a spec."""

    requests: dict[str, Request]
    values: ValueConverter
    object: SequentialObject | None
    # What a simulated client calls in one round: one request of each group, in order.
    workload: tuple[tuple[str, ...], ...]
    # Seconds that it waits for a reply.
    timeout: float
    # The settings that all this was read from, for the first line of a record.
    settings: dict[str, Any]

    def calls(self, action: str) -> bool:
        """Is this the action of a request?"""
        return any(request.action == action for request in self.requests.values())

    def read_call(
        self, name: str, ordered: Sequence[Any], named: Mapping[str, Any]
    ) -> tuple[Request, dict[str, Value]]:
        """The request and its arguments, from plain values. Raises UsageError."""
        request = self.requests.get(name)
        if request is None:
            usages = "; ".join(each.usage for each in self.requests.values())
            hint = suggest_name(name, self.requests) or f"there are {usages}"
            raise UsageError(f"`{name}` is not a request", hint)
        plain = dict(zip(request.arguments, ordered)) | dict(named)
        if plain.keys() != request.arguments.keys() or len(ordered) + len(named) != len(plain):
            raise UsageError(f"these are not the arguments of `{request.usage}`")
        try:
            return request, {
                name: self.values.read_member(t, plain[name])
                for name, t in request.arguments.items()
            }
        except UnreadableValue as why:
            raise UsageError(f"`{request.usage}`: {why}", why.hint) from None

    def write_arguments(self, request: Request, values: State, quotes: bool = False) -> list[Any]:
        """The arguments of a request as plain values, in order."""
        return [self.values.write(t, values[name], quotes) for name, t in request.arguments.items()]
