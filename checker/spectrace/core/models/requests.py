"""The interface for checking an implementation's replies to clients against a spec.

A spec has actions, but no clients. The settings beside it, `NAME.run.toml`, declare the requests
that a client can make: which action a request causes, at which step it is over, and what the reply
is. Drivers (which test running code) and bindings (which map a log to a spec) use the types here to
follow the open requests along with the steps. As they may not know the spec's state exactly, they
keep an `OpenCalls` with each candidate state.

A *call* is one request of a client at one node. It passes through up to three stages:

    waiting ─ the node takes its action ─▶ running ─ a step that the settings name ─▶ due

A waiting call may be refused, a due one gets the reply that the settings compute, and any may be
given up. Only the runtime, the package that runs a spec as a cluster, can evaluate the settings, so
it implements `Service`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Hashable, Iterator, Mapping
from typing import TYPE_CHECKING, Any, NamedTuple, Protocol

from spectrace.core.base import spec_files
from spectrace.core.base.errors import UsageError
from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.not_checked import Cause, NotChecked, Unchecked, Weight
from spectrace.core.base.toml_file import TomlFile, read_toml

if TYPE_CHECKING:
    from spectrace.core.models.machine import State, Step, Type, Value

Values = tuple[tuple[str, Any], ...]  # a dict that can be hashed
STATUSES = ("ok", "refused", "unknown")  # of a reply


class WrongCall(Exception):
    """A request or a reply contradicts the settings. The argument says how."""


class RequestType(NamedTuple):
    """A table `[requests.NAME]`. Without an `action`, the request only reads."""

    process: str
    identity: Type
    """The type of the process's identities; None for a single process."""
    action: str | None
    arguments: Mapping[str, Type]


class Ending(NamedTuple):
    """A reply that the settings allow. `type` is None if it has no value."""

    status: str
    type: Type = None
    value: Value = None


class Call(NamedTuple):
    """A request at the node with the identity `me`, which is None for a single process."""

    name: str
    me: Value
    arguments: Values
    id: Hashable = None
    """The id by which its reply refers to it; None once nobody waits for the reply."""
    is_taken: bool = False
    progress: tuple[Values, Values] | None = None
    """While it is running: the parameters of its action, and the node's variables after that."""
    endings: tuple[Ending, ...] = ()
    """The possible replies. A waiting read has one for each moment when it may have been taken."""
    expects_reply: bool = True
    """False if no line of the log refers to its id again."""

    @property
    def has_reply(self) -> bool:
        """Could the node answer or refuse it, by what has happened so far?"""
        return any(ending.status != "unknown" for ending in self.endings)


@dataclass(frozen=True)
class OpenCalls:
    """The calls without a reply in one candidate state, the oldest first."""

    calls: tuple[Call, ...] = ()
    past: Any = field(default=None, compare=False, repr=False)
    """The history of the clients as a linked list, which only `Service` reads."""
    given_up: frozenset[tuple[str, bool]] = frozenset()
    """The request and `has_reply` of each call that was given up although it ran or had a reply."""

    @property
    def waiting(self) -> list[Call]:
        return [call for call in self.calls if not call.is_taken]

    @property
    def due(self) -> list[Call]:
        """The calls that have ended with a reply that their client has to get."""
        return [call for call in self.calls if call.is_taken and call.has_reply]


class Service(Protocol):
    """Follows some of the requests of an instance. It changes no `OpenCalls` in place."""

    requests: dict[str, RequestType]
    called: set[tuple[str, str | None]]
    """The processes and actions that are taken only for one of these requests."""

    def describe(self, call: Call) -> str:
        """A call as a report shows it."""

    def find_parameters(self, call: Call, state: State) -> dict[str, Value] | None:
        """The arguments that a call gives to its action; None if it cannot be taken here."""

    def admits(self, opened: OpenCalls, call: Call) -> bool:
        """May the node take this call beside those that are running?"""

    def arrive(self, opened: OpenCalls, call: Call, state: State, position: int = 0) -> OpenCalls:
        """Adds a call. A read that `is_taken` is due at once, if it can be. Raises WrongCall."""

    def follow(self, opened: OpenCalls, before: State, step: Step) -> list[OpenCalls]:
        """The calls after a step, once for each waiting call that may have caused it."""

    def reply(
        self,
        opened: OpenCalls,
        id: Hashable,
        status: str,
        fits: Callable[[Ending], bool],
        shown: str,
        position: int = 0,
    ) -> OpenCalls:
        """Ends the call `id` with a reply. Raises WrongCall.

        fits: says whether the reply's value is that of an ending. shown: that value, for messages.
        """

    def list_reply_types(self, name: str) -> list[Type]:
        """The types of the answers to a request, with None for one without a value."""

    def is_in_history(self, name: str) -> bool:
        """Does the settings' `object` judge the replies to a request?"""

    def record(self, opened: OpenCalls, call: Call, ending: Ending | None) -> OpenCalls:
        """Adds the begin or the end of a call to the history alone, whatever the spec does."""

    @property
    def has_checked_history(self) -> bool: ...

    def check_history(self, opened: OpenCalls) -> tuple[int, str] | None:
        """Checks that the clients' history is linearizable for the `object` that the settings name.

        Returns the `position` of a reply that the object does not allow, and the reason; or None.
        """

    def list_omissions(
        self, given_up: Collection[tuple[str, bool]], needs_replies: bool = True
    ) -> Iterator[NotChecked]:
        """What the replies and histories so far have left unchecked.

        given_up: as in `OpenCalls`.
        needs_replies: also list the requests that were never answered.
        """


def read_run_table(spec: str, key: str) -> Mapping[str, Any]:
    """A table of the settings beside a spec, without compiling it. Raises UsageError."""
    file = spec_files.run_file(spec)
    table = TomlFile(str(file), read_toml(file)).data().get(key, {}) if file else {}
    if not isinstance(table, dict):
        raise UsageError(f"{file}: `{key}` is not a table")
    return table


def list_other_requests(spec: str, followed: Collection[str], how: str) -> Iterator[NotChecked]:
    """Yields a "not checked" entry for each declared request that a check does not follow.

    how: tells the user how to have a request followed.
    """
    try:
        declared = read_run_table(spec, "requests")
    except UsageError as why:  # a check that does not need the settings keeps its verdict
        remedy = "correct that file"
        yield NotChecked(
            Unchecked.CONFIGURATION, "requests", why.text, remedy, Weight.REMARK, Cause.UNREADABLE
        )
        return
    reason = "the settings declare it, but its replies are not compared"
    for name in declared:
        if name not in followed:
            place = str(spec_files.run_file(spec))
            yield NotChecked(
                Unchecked.RESULT,
                f"request {name}",
                reason,
                how,
                Weight.REMARK,
                Cause.NOT_COMPARED,
                place,
            )
