"""Finds the driver's method for each step of the spec, and checks that the two fit.

A *driver* is the user's class through which `drive` takes the steps of a spec in real code.
Decorators such as `@action` mark its methods. Parameters are matched by name, and the rest by
position: for a worker's `Write(value)`, `def Write(self, w, value)` gets the worker as `w`. This is
checked before the first step, so that a mistake in the driver is not blamed on the code.

A *signature* is a kind of step: an action, the handlers of a message, a client's request, or a
fault. Its *choices* are the names that it binds with `choose`. The test decides those that the
method names, and the code the others. Some steps need no method, since the driver lists them:

    outputs   the code takes them by itself, and reports them
    skip      the test never takes them

A *fault* is a crash, a lost message or the like. It needs no decorator, but goes to a *hook*, a
method of `Driver` that a subclass overrides.
"""

from __future__ import annotations

import inspect
from annotationlib import Format
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches
from inspect import Parameter
from keyword import iskeyword
from typing import Any

from spectrace.core.interface.machine import read_run_table
from spectrace.drivers.driver import MARKS, Driver, Input
from spectrace.drivers.errors import DriverError, suggest
from spectrace.drivers.models.machine import CONNECTION, DISCONNECT, DrivenModel, Signature
from spectrace.drivers.models.requests import DrivenRequests
from spectrace.drivers.values import SCALARS

WRITTEN = ("action", "handler")  # the kinds of steps that a spec writes out, unlike faults
FAULTS = ("crash", "stop", "loss", "duplication", "byzantine")
VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)
# The methods of `Driver` that a subclass may override, and that need no decorator.
HOOKS = ("setup", "teardown", "observe", "perform", "crash", "restart", "stop", "lose", "duplicate")
# For each kind of fault, the driver's method for it. A crash calls `crash` before `restart`.
FAULT_HOOKS = {"crash": "restart", "stop": "stop", "loss": "lose", "duplication": "duplicate"}
# These stand for the arguments that have no name in the spec: the acting process, the delivered
# message, its sender, and the `reply` of a request.
ACTOR = "#actor"
MESSAGE = "#message"
SENDER = "#sender"
REPLY = "#reply"
REFUSED = "refused"  # in `skip`, alone or before the name of a message or a request
TIMERS = "timers"  # in `skip`, if the code leads
ALL_MESSAGES = "*"  # in `@on`
RESULT = "result"  # the parameter of an action that stands for what its call returns


@dataclass(frozen=True)
class _Binding:
    """How a method is called: the source of each argument.

    A source is the name of a parameter or a choice of the step, or ACTOR, MESSAGE, SENDER or REPLY.
    """

    method: str
    positional: tuple[str, ...]
    named: Mapping[str, str]  # the method's keyword → its source


class DriverMethods:
    """The roles of a spec's steps for one class of driver. Raises DriverError.

    is_concurrent: calls overlap, so no method can be told its `result`.
    code_leads: steps need no methods, and `@on` may name messages that only the code has.
    """

    def __init__(
        self,
        driver: type[Driver],
        spec: DrivenModel,
        is_concurrent: bool = False,
        code_leads: bool = False,
    ) -> None:
        self.driver = driver
        self.spec = spec
        self.code_leads = code_leads
        self.outputs = self.select("outputs", [s for s in spec.actions if s.kind in WRITTEN])
        self.requests = self._open_requests(is_concurrent)
        """The clients' requests for which the driver has methods; None if there are none."""
        self._requests = list(self.requests.actions) if self.requests else []
        self.requested = {*filter(None, self.requests.actions.values() if self.requests else ())}
        """The actions that the test takes by making requests."""
        # The test delivers messages and makes requests even where the spec refuses them
        # (refusals.py). "refused" in `skip` turns that off for all, and "refused Grant" for one.
        guarded = [s for s in spec.actions if s.kind == "handler" and not s.is_notice]
        guarded += self._requests
        refused = {f"{REFUSED} {s.name}" for s in guarded}
        others = {*FAULTS, DISCONNECT, REFUSED, *refused, TIMERS}
        others |= {p.name for p in spec.machine.properties}
        self.skipped = self.select("skip", spec.actions, also=others)
        self.skips_duplicates = "duplication" in self._list_names("skip")
        self.unrefused = {s for s in guarded if {REFUSED, f"{REFUSED} {s.name}"} & {*driver.skip}}
        """The handlers and requests that get only what the spec accepts."""
        actions = [s for s in spec.actions if s.kind == "action"]
        self.late_timers = self.select("late_timers", actions)
        """The actions whose timers can still fire after the spec has disabled them."""
        self._check_roles()
        self.ignored_messages = frozenset(self._list_names("ignored_messages"))
        self.intended = self._list_names("not_checked")
        """The entries of the result's `not_checked` that the driver declares to be intended."""
        self.returning = {
            s
            for s in filter(_has_result, spec.actions)
            if is_concurrent or (s.name, s.process) in driver._returning_actions
        }
        """The actions whose methods return the parameter `result`, instead of getting it.

        `_bind` adds those whose methods have no parameter for it."""
        # The keys are a step's kind, name and process.
        self._bindings: dict[tuple[str, str, str | None], _Binding] = {}
        self._fallback: str | None = None  # the method with `@on("*")`
        choices = [choice for signature in spec.actions for choice in signature.choices]
        self._check_names("choices", "`choose`", choices)
        self._check_names("ignored_messages", "message", list(spec.messages))
        delay = driver.max_delay
        if code_leads and delay is not None and not (type(delay) in (int, float) and delay >= 0):
            raise self._error(f"`max_delay` must be a number of seconds, but it is {delay!r}")
        self._check_hooks()
        for method, signature in self._find_marked():
            self._bind(method, signature)
        # A driver with its own `perform` gets every step there, and needs no methods.
        if driver.perform is Driver.perform:
            self._check_complete()

    def _error(self, text: str, hint: str | None = None) -> DriverError:
        return DriverError(f"{self.driver.__name__}: {text}", hint)

    def _open_requests(self, is_concurrent: bool) -> DrivenRequests | None:
        members = (member for _, member in list_members(self.driver) if callable(member))
        marks = [mark for member in members for mark in getattr(member, MARKS, ())]
        names = [name for kind, name in marks if kind == "request"]
        names += self.driver._performed_requests
        if not names:
            return None
        if is_concurrent:
            raise self._error("`@request` does not work with `threads`", "use `@action` methods")
        declared = read_run_table(self.spec.source, "requests")
        for name in names:
            if name not in declared:
                hint = "declare it in the `.run.toml` of a `.spec`: `spectrace docs run-settings`"
                text = f"{self.spec.name} has no request `{name}`"
                raise self._error(text, suggest(name, declared) if declared else hint)
        return DrivenRequests(self.spec, dict.fromkeys(names))

    def _check_roles(self) -> None:
        """An action is started by a client, by a timer or by the code, but by only one of them."""
        for signature in self.spec.actions:
            name = signature.name
            if signature in self.requested & (self.outputs | self.late_timers):
                text = f"`{name}` is the action of a request"
                raise self._error(text, "remove it from `outputs` and `late_timers`")
            if signature in self.late_timers & self.outputs:
                text = f"`{name}` is in both `late_timers` and `outputs`"
                raise self._error(text, "the test fires a late timer, so give it a method")

    def has_method(self, signature: Signature) -> bool:
        return _key(signature) in self._bindings

    def is_called(self, signature: Signature) -> bool:
        """If the code leads: does the test take this action or fault where it is enabled?"""
        if signature.is_switched_off or signature in self.skipped | self.outputs | self.requested:
            return False
        has_method = self.has_method(signature) or self.driver.perform is not Driver.perform
        return signature.kind in FAULT_HOOKS or (signature.kind == "action" and has_method)

    def list_handlers(self) -> set[str]:
        """The names of the methods for messages."""
        return {x.method for (kind, _, _), x in self._bindings.items() if kind == "handler"}

    @property
    def takes_messages(self) -> bool:
        return bool(self.list_handlers()) or self.driver.perform is not Driver.perform

    def takes_notice(self, process: str | None) -> bool:
        """Does the driver want to know when a process of this kind learns of a break?"""
        keys = {("handler", DISCONNECT, process), ("handler", DISCONNECT, None)}
        return bool(keys & self._bindings.keys()) or self.driver.perform is not Driver.perform

    def is_silent(self, signature: Signature) -> bool:
        """Is it a step of a tcp network of which the code sees nothing?"""
        is_heard = signature.is_notice and self.takes_notice(signature.process)
        return signature.is_implicit and not is_heard

    def takes_message(self, name: str) -> bool:
        """If the code leads: does `@on` ask for a message for which the spec has no handler?"""
        return bool(self._fallback) or ("handler", name, None) in self._bindings

    def bind_message(self, step: Input) -> str | None:
        """If the code leads: finds the method that `dispatch` will call for a message.

        That is the one for its name. If the spec lacks that name, it is the one for all messages,
        or else its receiver's only one.
        """
        key = (step.kind, step.action, step.process)
        binding = self._bindings.get(key) or self._bindings.get((step.kind, step.action, None))
        if binding is None:
            every = {k: x for k, x in self._bindings.items() if k[0] == "handler"}
            if self.spec.network == "tcp":
                every = {k: x for k, x in every.items() if k[1] != DISCONNECT}
            own = [x for k, x in every.items() if k[2] in (step.process, None)] or [*every.values()]
            own = [x for x in own if x.method == self._fallback] or own
            if len({x.method for x in own}) == 1 and key not in map(_key, self.spec.actions):
                binding = own[0]
            elif self.driver.perform is not Driver.perform:
                return None
            else:
                hint = f'name it in `@on`, or let one method take all with `@on("{ALL_MESSAGES}")`'
                raise self._error(f"there is no method for `{step.action}`", hint)
        sources = {*binding.positional, *binding.named.values()} - {ACTOR, MESSAGE, SENDER}
        if lacking := sorted(sources - step.arguments.keys()):
            text = (
                f"`{binding.method}` takes `{lacking[0]}`, which the code's message does not give"
            )
            raise self._error(text, "take `message` instead, or define `translate`")
        self._bindings[key] = binding
        return binding.method

    def _list_names(self, attribute: str) -> list[str]:
        names = getattr(self.driver, attribute)
        is_list = isinstance(names, Collection) and not isinstance(names, str)
        if not is_list or not all(isinstance(name, str) for name in names):
            raise self._error(f"`{attribute}` must be a list of names, but it is {names!r}")
        # `run --faults` has this other name for the fault, unless a step of the spec has it.
        has_alias = attribute == "skip" and not find_signatures("duplicate", self.spec.actions)
        return ["duplication" if has_alias and x == "duplicate" else x for x in names]

    def select(
        self, attribute: str, among: Sequence[Signature], also: Collection[str] = ()
    ) -> set[Signature]:
        """Returns the steps that a list of the driver names, such as its `skip`.

        Raises DriverError for a name that is neither `among` the steps nor in `also`.
        """
        selected = set()
        for name in self._list_names(attribute):
            found = find_signatures(name, among)
            if (attribute, name) == ("skip", DISCONNECT):  # a crash still needs the handler
                found = [s for s in found if not s.is_notice]
            if not found and name not in also:
                text = f"`{attribute}` has `{name}`, but {self.spec.name} has no such step"
                raise self._error(text, suggest(name, [s.name for s in among]))
            selected.update(found)
        return selected

    def _check_names(self, attribute: str, kind: str, known: Sequence[str]) -> None:
        """Raises DriverError if the driver's list `attribute` has a name that is not `known`."""
        for name in self._list_names(attribute):
            if name not in known:
                text = f"`{attribute}` has `{name}`, but {self.spec.name} has no such {kind}"
                raise self._error(text, suggest(name, known))

    def _check_hooks(self) -> None:
        for name in HOOKS:
            self._refuse_generator(name)
        # A misspelt `observe` would compare nothing.
        has_observe = self._overrides("observe")
        for name, member in list_members(self.driver):
            is_spare = callable(member) and not hasattr(member, MARKS) and name not in HOOKS
            is_similar = get_close_matches(name.lower(), ["observe"], cutoff=0.85)
            if is_spare and is_similar and not name.startswith("_") and not has_observe:
                raise self._error(f"`{name}` is never called", "did you mean `observe`?")

    def _refuse_generator(self, name: str) -> None:
        method = getattr(self.driver, name)
        if inspect.isgeneratorfunction(method) or inspect.isasyncgenfunction(method):
            hint = "clean up in `teardown`" if name == "setup" else None
            raise self._error(f"`{name}` has a `yield`, so its body would never run", hint)

    def _overrides(self, name: str) -> bool:
        """Does the driver define this hook? A method with its name for an action does not count."""
        method = getattr(self.driver, name)
        return method is not getattr(Driver, name) and not hasattr(method, MARKS)

    def _find_marked(self) -> Iterator[tuple[str, Signature]]:
        """Yields the name of each marked method with a step that it is for.

        An override inherits the mark of its base.
        """
        methods: dict[Signature, tuple[str, type]] = {}
        for cls in reversed(self.driver.__mro__):
            for method, member in vars(cls).items():
                marks = getattr(member, MARKS, ()) if callable(member) else ()
                for kind, name in marks:
                    for signature in self._find_steps(method, kind, name):
                        other, owner = methods.get(signature, (method, cls))
                        if other != method and owner is cls:
                            raise self._error(f"`{other}` and `{method}` are both for `{name}`")
                        methods[signature] = (method, cls)
        return ((method, signature) for signature, (method, _) in methods.items())

    def _find_steps(self, method: str, kind: str, name: str) -> list[Signature]:
        candidates = [s for s in (*self.spec.actions, *self._requests) if s.kind == kind]
        if found := find_signatures(name, candidates):
            return found
        if kind == "handler" and name == ALL_MESSAGES:
            self._fallback = method
            if candidates := [s for s in candidates if not s.is_notice]:
                return candidates
        if kind == "handler" and self.code_leads:
            is_notice = name == DISCONNECT and self.spec.network == "tcp"
            return [Signature(kind, name, has_identity=True, is_notice=is_notice)]
        what = "action" if kind == "action" else "handler for"
        hint = suggest(name, [s.name for s in candidates])
        if others := find_signatures(name, [s for s in self.spec.actions if s.kind in WRITTEN]):
            hint = f"use `{_decorator(others[0])}`"
        raise self._error(f"`{method}`: {self.spec.name} has no {what} `{name}`", hint)

    def _check_complete(self) -> None:
        """Raises DriverError if the test would take a step for which the driver has no method."""
        others = self.outputs | self.skipped | self.requested
        wanted = [s for s in self.spec.actions if s not in others and not s.is_switched_off]
        wanted = [s for s in wanted if not s.is_implicit]
        missing = [s for s in wanted if s.kind in WRITTEN and _key(s) not in self._bindings]
        if missing and not self.code_leads:
            names = ", ".join(dict.fromkeys(f"`{s.name}`" for s in missing))
            first = missing[0]
            hint = (
                f"add `{_decorator(first)} {format_definition(first)}`, "
                "or list the step in `outputs` or `skip`"
            )
            if first.name in dict(list_members(self.driver)):
                hint = f"the method `{first.name}` lacks `{_decorator(first)}`"
            raise self._error(f"there is no method for {names} of {self.spec.name}", hint)
        crashes = [s for s in wanted if s.kind == "crash"]
        if crashes and not (self._overrides("crash") or self._overrides("restart")):
            raise self._error(
                f"a {crashes[0].process} may crash in this instance, but there is no `restart`",
                'add `def restart(self, process)`, or `skip = ["crash"]`',
            )

    # parameters

    def _bind(self, method: str, signature: Signature) -> None:
        """Notes how a method is called for a step. Raises DriverError if it does not fit."""
        if signature in self.outputs:
            raise self._error(
                f"`{signature.name}` has the method `{method}`, but is also in `outputs`",
                "either the test takes a step, or the code takes it by itself",
            )
        self._refuse_generator(method)
        parameters = list(read_signature(getattr(self.driver, method)).parameters.values())
        if not isinstance(inspect.getattr_static(self.driver, method), staticmethod | classmethod):
            parameters = parameters[1:]
        binding = None
        if signature.kind == "handler" and self.spec.network == "tcp":
            signature = replace(signature, choices=(*signature.choices, CONNECTION))
        if signature not in self.returning:
            binding = _match_parameters(method, parameters, signature)
        # A method without a parameter for the action's `result` has to return that value.
        if binding is None and _has_result(signature):
            self.returning.add(signature)
            signature = replace(signature, parameters=self.list_given(signature))
            binding = _match_parameters(method, parameters, signature)
        if binding is None:
            listed = ", ".join(["self", *(str(p.replace(annotation=p.empty)) for p in parameters)])
            hint = f"write `{format_definition(signature, method)}`"
            if signature.choices:
                hint += f"; it may also name the choices {', '.join(signature.choices)}"
            raise self._error(f"`{method}({listed})` does not fit `{signature.name}`", hint)
        self._bindings[_key(signature)] = binding

    def locate(self, signature: Signature | None) -> str | None:
        """Returns `file:line` of the method for a step, or of `setup` if no step is given."""
        name = "setup"
        if signature:
            binding = self._bindings.get(_key(signature))
            name = binding.method if binding else FAULT_HOOKS.get(signature.kind, "perform")
        is_own = any(name == own for own, _ in list_members(self.driver))
        code = getattr(inspect.unwrap(getattr(self.driver, name)), "__code__", None)
        return f"{code.co_filename}:{code.co_firstlineno}" if is_own and code else None

    def list_given(self, signature: Signature) -> tuple[str, ...]:
        """The parameters of a step that the test chooses."""
        if signature in self.returning:
            return tuple(name for name in signature.parameters if name != RESULT)
        return signature.parameters

    def list_dictated(self, signature: Signature) -> tuple[str, ...]:
        """The choices of a step that the test makes. The others are left to the code."""
        if signature.kind in ("loss", "duplication"):
            return signature.choices
        named = set(self.driver.choices)
        if binding := self._bindings.get(_key(signature)):
            named.update(binding.positional, binding.named.values())
        return tuple(choice for choice in signature.choices if choice in named)

    def dispatch(self, driver: Driver, step: Input) -> Any:
        """Calls the method for a step."""
        binding = self._bindings.get((step.kind, step.action, step.process))
        if binding is None:
            return self._dispatch_fault(driver, step)
        values = {ACTOR: step.actor, MESSAGE: step.message, SENDER: step.sender, **step.arguments}
        values[REPLY] = step.reply
        args = map(values.get, binding.positional)
        if not binding.named:
            return getattr(driver, binding.method)(*args)
        kwargs = {name: values.get(source) for name, source in binding.named.items()}
        return getattr(driver, binding.method)(*args, **kwargs)

    def find_constant_call(self, step: Input) -> tuple[str, tuple[Any, ...]] | None:
        """Returns the method and the arguments that `perform` would call for a step.

        The player can then call it directly next time. The result is None unless that is safe: the
        arguments must be scalars, which the code cannot change, and `perform` not overridden.
        """
        binding = self._bindings.get((step.kind, step.action, step.process))
        if step.kind != "action" or binding is None or binding.named:
            return None
        values = {ACTOR: step.actor, **step.arguments}
        args = tuple(map(values.get, binding.positional))
        if self.driver.perform is Driver.perform and SCALARS.issuperset(map(type, args)):
            return binding.method, args
        return None

    def _dispatch_fault(self, driver: Driver, step: Input) -> Any:
        def hook(name: str) -> Callable[..., Any]:
            # A method of this name may be that of an action.
            cls = self.driver if self._overrides(name) else Driver
            method: Callable[..., Any] = getattr(cls, name).__get__(driver, self.driver)
            return method

        if step.kind not in FAULT_HOOKS:
            raise self._error(f"there is no method for `{step.action}` of {self.spec.name}")
        method = hook(FAULT_HOOKS[step.kind])
        if step.kind in ("loss", "duplication"):
            return method(step.actor, step.message)
        if step.kind == "crash" and inspect.iscoroutine(crashing := hook("crash")(step.actor)):
            return _restart_after(crashing, method, step.actor)
        return method(step.actor)


def read_signature(function: Callable[..., Any]) -> inspect.Signature:
    """Returns a function's Python signature, without evaluating its annotations.

    Their names may exist only for a type checker.
    """
    return inspect.signature(function, annotation_format=Format.STRING)


def list_members(driver: type[Driver]) -> Iterator[tuple[str, Any]]:
    """The members that subclasses of `Driver` and their mixins define, the base first."""
    for cls in reversed(driver.__mro__):
        if cls not in Driver.__mro__:
            yield from vars(cls).items()


async def _restart_after(crashing: Any, restart: Callable[..., Any], process: Any) -> None:
    await crashing
    restarting = restart(process)
    if inspect.iscoroutine(restarting):
        await restarting


def _match_parameters(
    method: str, parameters: Sequence[Parameter], signature: Signature
) -> _Binding | None:
    """Finds the source of each parameter of a method; None if the method does not fit the step.

    A parameter that is named like a source gets that one. The others get, in order, the `required`
    sources that remain. For a worker's `Write(key, value)`, `def Write(self, w, value, k)` has the
    sources ACTOR, "value" and "key".
    """
    by_name = {name: name for name in (*signature.parameters, *signature.choices)}
    if signature.kind == "handler":
        by_name = {"sender": SENDER, **by_name, "message": MESSAGE, "to": ACTOR}
        required = [ACTOR, SENDER if signature.is_notice else MESSAGE]
    else:
        required = [ACTOR] * signature.has_identity + list(signature.parameters)
    if signature.kind == "request":
        by_name["reply"] = REPLY
        required.append(REPLY)
    plain = [p for p in parameters if p.kind not in VARIADIC]
    sources = {p.name: by_name[p.name] for p in plain if p.name in by_name}
    remaining = [source for source in required if source not in sources.values()]
    for parameter in plain:
        if parameter.name in sources:
            continue
        if remaining and parameter.kind is not Parameter.KEYWORD_ONLY:
            sources[parameter.name] = remaining.pop(0)
        elif parameter.default is Parameter.empty:
            return None

    # Arguments are passed by position up to the first parameter that keeps its default or is
    # keyword-only. What stays in `sources` is passed by name.
    positional = []
    for parameter in plain:
        if parameter.name not in sources or parameter.kind is Parameter.KEYWORD_ONLY:
            break
        positional.append(sources.pop(parameter.name))
    # Required values that no parameter has taken go to `*args` or `**kwargs`.
    kinds = {parameter.kind for parameter in parameters}
    if Parameter.VAR_POSITIONAL in kinds:
        positional += remaining
    elif Parameter.VAR_KEYWORD in kinds and ACTOR not in remaining:
        sources |= {source.removeprefix("#"): source for source in remaining}
    elif remaining and not _may_omit(remaining, signature, [*positional, *sources.values()]):
        return None
    return _Binding(method, tuple(positional), sources)


def _may_omit(omitted: Sequence[str], signature: Signature, taken: Sequence[str]) -> bool:
    """May a method do without these arguments?

    Only that of a handler may: it can take all fields instead of the message, and needs no `to` if
    there is a single process of its kind. That of `on disconnect` needs no peer.
    """
    if signature.kind != "handler":
        return False
    has_fields = all(field in taken for field in signature.parameters)
    needless = {MESSAGE: has_fields, SENDER: True, ACTOR: not signature.has_identity}
    return all(needless[source] for source in omitted)


def find_signatures(name: str, among: Collection[Signature]) -> list[Signature]:
    """The steps with this name, which may be qualified (`Worker.Grant`) or a kind of fault."""
    if name in FAULTS:
        return [s for s in among if name in (s.name, s.kind)]
    return [s for s in among if name in (s.name, f"{s.process}.{s.name}")]


def _has_result(signature: Signature) -> bool:
    return signature.kind == "action" and RESULT in signature.parameters


def _key(signature: Signature) -> tuple[str, str, str | None]:
    return signature.kind, signature.name, signature.process


def _decorator(signature: Signature) -> str:
    return "@action" if signature.kind == "action" else f'@on("{signature.name}")'


def format_definition(signature: Signature, method: str | None = None) -> str:
    """The head of the usual method for a step, such as `def Write(self, worker, value)`."""
    if signature.is_notice:
        return f"def {method or 'disconnected'}(self, to, peer)"
    if signature.kind == "handler":
        return f"def {method or 'deliver'}(self, to, message)"
    names = [python_name(name) for name in signature.parameters]
    if signature.kind == "request":
        names.append("reply")
    if signature.has_identity:
        actor = python_name((signature.process or "").lower())
        while actor in names or actor in signature.choices:
            actor += "_"
        names.insert(0, actor)
    return f"def {method or python_name(signature.name)}({', '.join(['self', *names])})"


def python_name(name: str) -> str:
    """A name of the spec as an identifier."""
    name = "".join(c if c.isalnum() else "_" for c in name)
    return f"{name}_" if iskeyword(name) or name == "self" else name
