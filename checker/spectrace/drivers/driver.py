"""The class that users derive from to connect their code with a spec, and its decorators.

`spectrace.drive` chooses steps of the spec, and calls the driver's method for each. A *behaviour*
is one sequence of such steps, on a new driver object. After each step, what the code has shown is
compared with the spec: the variables that `observe` returns, the messages sent, and the steps that
`did` reports. The driver only collects these in its `Session`; player.py does the rest.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, overload

from spectrace.core.interface.errors import suggest_name
from spectrace.core.interface.files import is_file
from spectrace.drivers.aio.controls import AsyncControls
from spectrace.drivers.errors import DriverError, suggest
from spectrace.drivers.values import snapshot

if TYPE_CHECKING:
    from spectrace.core.interface.machine import Key
    from spectrace.drivers.models.machine import DrivenModel
    from spectrace.drivers.network import Mailbox, Network


MARKS = "_spectrace_steps"  # the attribute in which the decorators note what a method is for


@overload
def action[F: Callable[..., Any]](method: F, /) -> F: ...
@overload
def action[F: Callable[..., Any]](*names: str) -> Callable[[F], F]: ...
def action(*names: Any) -> Any:
    """Marks the method that takes an action of the spec in the code.

    The method has the action's name, unless one is given: `@action("Move")`. It gets the process,
    if there are several of its kind, then the action's parameters, and the choices that it names.
    """
    if len(names) == 1 and callable(names[0]):
        return _mark("action", ())(names[0])
    return _mark("action", names)


@overload
def request[F: Callable[..., Any]](method: F, /) -> F: ...
@overload
def request[F: Callable[..., Any]](*names: str) -> Callable[[F], F]: ...
def request(*names: Any) -> Any:
    """Marks the method that hands a request of the spec's `.run.toml` to the code.

    The method has the request's name, unless one is given. It gets the node, if there are several
    of its kind, then the request's arguments, and a `Reply` as `reply`.
    """
    if len(names) == 1 and callable(names[0]):
        return _mark("request", ())(names[0])
    return _mark("request", names)


def on[F: Callable[..., Any]](*messages: str) -> Callable[[F], F]:
    """Marks the method that delivers these messages: `def deliver(self, to, message)`.

    It may also name `sender`, fields of the message, and choices of the handler. `@on("*")` is for
    all messages.
    """
    if not messages or not all(isinstance(name, str) for name in messages):
        raise DriverError("`@on` needs the names of messages", 'for example `@on("Grant")`')
    return _mark("handler", messages)


def _mark[F: Callable[..., Any]](kind: str, names: Sequence[str]) -> Callable[[F], F]:
    def mark(method: F) -> F:
        marks = [(kind, name) for name in names or [method.__name__]]
        setattr(method, MARKS, [*getattr(method, MARKS, ()), *marks])
        return method

    return mark


class Reply:
    """Reports how the code ends one request, in whichever step it does so."""

    def __init__(self, number: int, replies: list[tuple[int, str, Any]]) -> None:
        self.number = number
        """The position of the request among those of its behaviour, from 0."""
        self._replies = replies

    def __call__(self, value: Any = None) -> None:
        """The code answers the request with this value."""
        self._replies.append((self.number, "ok", snapshot(value)))

    def refused(self) -> None:
        """The code says that the request has had no effect, and will have none."""
        self._replies.append((self.number, "refused", None))

    def unknown(self) -> None:
        """The code gives the request up, although it may have an effect."""
        self._replies.append((self.number, "unknown", None))


@dataclass(slots=True)
class Input:
    """A step that the test takes in the code."""

    kind: str
    """"action", "handler", "request", "crash", "stop", "loss" or "duplication"."""
    action: str
    """The name of the action or of the message; for a fault of a process, its kind."""
    process: str | None
    """The kind of process that takes the step."""
    actor: Any
    """Its identity, or the name of a single process. For a lost message, the receiver."""
    arguments: dict[str, Any]
    """The parameters or the fields of the message, and the choices that the test makes."""
    message: Any
    """The object that the code has sent, or else a `Record`."""
    sender: Any
    """The sender of the message, if the spec keeps it."""
    label: str
    """The step as a trace shows it."""
    is_refused: bool = False
    """Does the spec refuse it now, as a stale message, an early request or a late timer?"""
    reply: Reply | None = None
    """For a request, where to report its reply."""


@dataclass(frozen=True)
class Target:
    """The keywords in the head of a driver's class."""

    spec: Any = None
    instance: str | None = None
    sizes: Mapping[str, int | bool | str] | None = None
    faults: str | Sequence[str] = ""


@dataclass(eq=False)
class Session:
    """The connection between a driver and the runner, for one behaviour."""

    spec: DrivenModel
    start: Key
    """The initial state that the test wants."""
    mailbox: Mailbox
    """What the code has sent."""
    dispatch: Callable[[Driver, Input], Any]
    """Calls the driver's method for a step."""
    uses_network: bool = False
    """Has the driver read `self.network`? Only then are messages compared."""
    dictated: set[str] = field(default_factory=set)
    """The variables whose initial values the driver has read."""
    reports: list[tuple[str, tuple[Any, ...], dict[str, Any]]] = field(default_factory=list)
    """The calls of `did` that are not checked yet."""
    replies: list[tuple[int, str, Any]] = field(default_factory=list)
    """The replies that are not checked yet: the number of a request, a status and a value."""


class InitialValues(Mapping[str, Any]):
    """The initial state. The code has to start with the values that the driver reads here."""

    def __init__(self, session: Session) -> None:
        self._session = session

    def __getitem__(self, name: str) -> Any:
        variable = self._session.spec.variables[name]
        self._session.dictated.add(name)
        return variable.shape.to_plain(variable.read(self._session.start))

    def __iter__(self) -> Iterator[str]:
        return iter(self._session.spec.variables)

    def __len__(self) -> int:
        return len(self._session.spec.variables)


class Driver(AsyncControls):
    """Connects code with a spec. There is a new object for each behaviour.

        class Counter(Driver, spec="counter.spec", instance="small"):
            def setup(self):
                self.counter = MyCounter()

            @action
            def Add(self, n):
                self.counter.add(n)

            def observe(self):
                return {"total": self.counter.total}

    The file of the spec is looked for beside that of the class, then in the current folder.
    """

    outputs: Sequence[str] = ()
    """The actions that the code takes by itself, and reports with `did`."""
    skip: Sequence[str] = ()
    """The actions, messages and kinds of faults that the test never takes.

    With "refused" or "refused Vote", it gives a message or request only if the spec accepts it.
    If the code leads, it may also have "timers" and properties.
    """
    late_timers: Sequence[str] = ()
    """The actions whose timers can still fire after the spec has disabled them."""
    ignored_messages: Sequence[str] = ()
    """The messages whose sending is not compared."""
    choices: Sequence[str] = ()
    """The names of `choose` that the test decides, besides those that a method names."""
    not_checked: Sequence[str] = ()
    """The entries of the result's `not_checked` that are intended, such as "variable:log"."""

    checks_itself: bool | None = None
    """True if assertions are the test, so that nothing has to be compared with the spec."""

    max_delay: float | None = None
    """If the code leads: the most seconds of virtual time after which a message can arrive."""

    # These apply only with `threads`.

    switch_in: Sequence[Any] = ()
    """The modules or packages, or their names, at whose lines another thread may run."""
    clients: Sequence[Callable[[], Any]] = ()
    """Further libraries at whose calls another thread may run: see `testing.concurrent`."""
    aborts: tuple[type[BaseException], ...] = ()
    """The exceptions that mean that a call had no effect, also as the cause of another one."""
    blocking: Sequence[str] = ()
    """The actions whose calls have to wait wherever the spec disables them."""
    preconditions: Sequence[str] = ()
    """The actions that are called only where every order of the other calls enables them."""
    callers: str | None = None
    """A sort whose identities each call from one thread, as those of a process do."""
    patience: float = 1.0
    """After this many seconds of virtual time, a call with a timeout counts as staying waiting."""

    _advice_on_comparing = (
        "let `observe` return a variable, give `self.network` to the code, or report outputs with "
        "`self.did`; set `checks_itself = True` if assertions in the code are the test"
    )
    _advice_on_results = "let its method return `result` instead of taking it"
    _target: ClassVar[Target] = Target()
    _performed_requests: ClassVar[Sequence[str]] = ()  # these go to `perform`, without a method
    # The actions of a program, each with its kind of process, whose answers have had a `result`.
    _returning_actions: ClassVar[set[tuple[str, str | None]]] = set()
    _session: Session

    def __init_subclass__(
        cls,
        spec: Any = None,
        instance: str | None = None,
        sizes: Mapping[str, int | bool | str] | None = None,
        faults: str | Sequence[str] | None = None,
        config: str | Path | None = None,
        **others: Any,
    ) -> None:
        if others:
            name = next(iter(others))
            hint = suggest_name(name, ["spec", "instance", "sizes", "faults", "config"])
            raise DriverError(f"{cls.__name__}: a driver has no keyword `{name}`", hint)
        super().__init_subclass__()
        if isinstance(spec, str | Path):
            spec = _find_beside(cls, spec)
        if config is not None:  # the configuration of a TLA+ module is its instance
            instance = str(_find_beside(cls, config))
        given = {"spec": spec, "instance": instance, "sizes": sizes, "faults": faults}
        cls._target = replace(cls._target, **{k: v for k, v in given.items() if v is not None})

    # what a subclass defines

    def setup(self, *args: Any, **fixtures: Any) -> Any:
        """Makes the code's objects. Parameters are filled with the fixtures of these names."""

    def teardown(self) -> Any:
        """Runs after each behaviour, also after a failure."""

    def observe(self) -> Any:
        """Returns a dict with the values of some variables of the spec, as the code has them."""
        return {}

    def translate(self, message: Any) -> Any:
        """Converts a message of the code to one with the spec's name and fields.

        Returns None for a message that the spec does not have.
        """
        return message

    def perform(self, step: Input) -> Any:
        """Takes a step by calling its method. A driver that overrides this needs no methods."""
        return self._session.dispatch(self, step)

    def crash(self, process: Any) -> Any:
        """Ends a process without warning. `restart` follows in the same step."""

    def restart(self, process: Any) -> Any:
        """Starts a process that has crashed, from what it has stored."""

    def stop(self, process: Any) -> Any:
        """Stops a process for good. The test takes no more steps of it in any case."""

    def lose(self, to: Any, message: Any) -> Any:
        """The network loses a message. `self.network` needs no help with that."""

    def duplicate(self, to: Any, message: Any) -> Any:
        """The network duplicates a message. `self.network` needs no help with that."""

    # what a subclass uses

    @cached_property
    def spec(self) -> DrivenModel:
        """The names in the spec: `actions`, `variables`, `messages`, `sorts` and `params`."""
        return self._session.spec

    @cached_property
    def network(self) -> Network:
        """The network for the code. Once this is used, all messages that are sent are compared."""
        from spectrace.drivers.network import Network

        self._session.uses_network = True
        return Network(self._session.mailbox)

    @cached_property
    def initial(self) -> Mapping[str, Any]:
        """The values of the variables in the initial state that the test has chosen."""
        return InitialValues(self._session)

    def sort(self, name: str) -> list[Any]:
        """The identities of a sort or of a kind of process, such as `["Worker1", "Worker2"]`."""
        return list(self._look_up("sort or process", name, self._session.spec.sorts))

    def param(self, name: str) -> Any:
        """The value of a parameter in the instance."""
        self._session.spec.used_params.add(name)
        return self._look_up("parameter", name, self._session.spec.params)

    def _look_up(self, kind: str, name: str, known: Mapping[str, Any]) -> Any:
        if name not in known:
            hint = suggest(name, known)
            raise DriverError(f"{self._session.spec.name} has no {kind} `{name}`", hint)
        return known[name]

    def did(self, name: str, /, *args: Any, **named: Any) -> None:
        """Reports that the code has just taken one of the `outputs`.

        The arguments are those that an `@action` method would get. Any may be left out.
        """
        self._session.reports.append((name, snapshot(args), snapshot(named)))


def _find_beside(cls: type, spec: str | Path) -> str | Path:
    file = getattr(sys.modules.get(cls.__module__), "__file__", None)
    if file is None:  # a module that was loaded without being registered
        functions = (getattr(member, "__globals__", {}) for member in vars(cls).values())
        file = next((names["__file__"] for names in functions if "__file__" in names), None)
    beside = Path(file).parent / spec if file else None
    return beside.absolute() if beside and is_file(beside) else spec
