"""Type-checks the scenarios of a `.spec`, and translates each line to a `ScenarioEvent`.

A scenario claims that a sequence of steps is possible, or impossible. Its lines are written as a
counterexample prints them, with `_` for any value and `...` for any other steps:

    RM1: Prepare
    ...
    TM receives Prepared(RM1)

This module resolves who takes each step, which action or message it names, and its arguments.
../instantiate/scenario.py prepares the search for such a behaviour.

Elsewhere in a spec the identities of a sort have no names, as they are interchangeable. Here `RM2`
is the second of the sort RM, and a name that the instance gives to an identity is that identity.

A *kind* of process is one `process` declaration. Its `ident` is the type of its identities (a sort,
an enum or a range), or None for a `single process`. A choice is a value that a step picks with
`choose`, which a line can fix as in `RM1: Propose, choosing v = a`.

`s` has the syntax tree, and `m` the typed model. `report.error(code, text, span, expected, hint)`
records an error and returns, so reading goes on with a placeholder. `names.use` marks a global name
as used, and `uses.refer` links a place to a declaration, for editors.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import partial
from types import MappingProxyType
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import LINES_PER_MODULE, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.rules.coercion import expected_types
from spectrace.core.spec.language.rules.queries import check_pattern
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.wording import describe_fields, pluralize
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.connections import REFUSED
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.traversal import statements
from spectrace.core.spec.typed.types import Enum, Sort, Type
from spectrace.core.spec.typed.values import Id

ANY = "_"
IdentityNames = Mapping[str, tuple[str, ...]]  # by sort: the names of its identities


class Parameter(NamedTuple):
    """What a step can give a value for: an action's parameter, a message's field, or a choice."""

    name: str
    type: Type
    declared: Span | None


class ScenarioTyping(Infer):
    """Types expressions in which identities have names."""

    given: IdentityNames = MappingProxyType({})  # the names that the instance gives
    conditions: Mapping[str, ir.Expr] = MappingProxyType({})  # properties of states, by name
    expected: Mapping[int, Type] = MappingProxyType({})  # by the id() of a syntax node

    def orderless(self, e: s.Expr) -> ir.Expr:
        # A map literal `{k: v, …}` does not show its type, so it needs the `expected` one.
        if isinstance(e, s.Listing) and isinstance(t := self.expected.get(id(e)), types.MapOf):
            return self._map(e, t)
        if (
            isinstance(e, s.Name)
            and e.name not in self.scope.locals
            and (identity := self.identity(e.name))
        ):
            self.refer(e.place, identity)
            return ir.Const(Sort(identity.sort), identity, span=e.span)
        if isinstance(e, s.Name) and e.name in self.conditions and e.name not in self.scope.locals:
            return self.conditions[e.name]
        return super().orderless(e)

    def _map(self, e: s.Listing, t: types.MapOf) -> ir.Expr:
        """Translates a map literal as traces print it. Its last value applies to unlisted keys too.

        `{a: 1, b: 2}` becomes the map from each key to `1 if key == a else 2`.
        """
        key = ir.Local(t.key, self.names.fresh("key"))
        pairs = [
            (self.expr_as(k, t.key, "a key"), self.expr_as(v, t.val, "a value")) for k, v in e.pairs
        ]
        keys: set[ir.Expr] = set()
        for k, _ in pairs:
            if k in keys:
                self.report.error("E209", "this key is given twice", k.span or e.span, "one value")
            keys.add(k)
        body = pairs[-1][1]
        for k, v in reversed(pairs[:-1]):
            body = ir.If(t.val, ir.Apply(types.BOOL, "eq", (key, k)), v, body)
        return ir.Mapping(t, key.name, body, span=e.span)

    def refer(self, at: Span, identity: Id) -> None:
        """Notes that `RM2` names the sort RM, for editors."""
        if identity.sort not in self.given:
            self.names.use(
                identity.sort, Span(at.line, at.column, at.line, at.column + len(identity.sort))
            )

    def identity(self, name: str) -> Id | None:
        """The identity that is printed as `name`, unless the spec declares that name."""
        if self.names.declares(name):
            return None
        for sort, identity_names in self.given.items():
            if name in identity_names:
                return Id(sort, identity_names.index(name))
        for at in range(len(name) - 1, 0, -1):  # a sort may end in a digit itself
            if not name[at].isdigit():
                break
            if name[at] != "0" and isinstance(self.names.types.get(name[:at]), Sort):
                return Id(name[:at], int(name[at:]) - 1)
        return None


class ScenarioReader:
    """Reads the scenarios of one file, once everything else is known.

    `restarts` has the statements of `on restart` for each kind of process. `given` and `networks`
    belong to the current scenario, and `read` sets them: the names that its first instance gives to
    identities, and the kinds of network of all its instances.
    """

    def __init__(
        self,
        names: Names,
        types: TypeReader,
        actions: Iterable[m.Action],
        restarts: Mapping[str, tuple[ir.Stmt, ...]],
        messages: Mapping[str, m.MessageDecl],
        instances: Mapping[str, m.InstanceDecl],
    ) -> None:
        self.names = names
        self.types = types
        self.report = names.report
        self.actions = list(actions)
        self.restarts = restarts
        self.messages = messages
        self.instances = instances
        self.given: IdentityNames = {}
        self.conditions: Mapping[str, ir.Expr] = {}
        self.networks = {names.network}  # of the instances that the current scenario is about

    def read(self, d: s.ScenarioDecl) -> m.Scenario:
        self.report.at = d.span
        for i in d.instances:
            if i.name not in self.instances:
                self.report.unknown(
                    "E502", "instance", i, self.instances, "an instance of this file"
                )
            elif at := self.instances[i.name].span:
                self.names.uses.refer(i.span, at)
        where = [i.name for i in d.instances if i.name in self.instances]
        # A scenario that names no instance is about the first one.
        where = where or list(self.instances)[:1]
        self.given = self.instances[where[0]].names if where else {}
        own = self.names.network
        self.networks = {self.instances[name].network or own for name in where} or {own}
        events = tuple(map(self.event, d.events))
        return m.Scenario(d.name.name, events, d.possible, tuple(where), span=d.name.span)

    def infer(self) -> ScenarioTyping:
        typing = ScenarioTyping(self.names, self.types, Scope("property"))
        typing.given = self.given
        typing.conditions = self.conditions
        return typing

    def event(self, e: s.Event) -> m.ScenarioEvent:
        """A line of a scenario."""
        make_event = partial(m.ScenarioEvent, span=e.span)
        match e.kind:
            case "anything":
                return make_event(e.kind)
            case "expect":
                assert e.cond is not None
                return make_event(e.kind, cond=self.infer().boolean(e.cond, "what is expected"))
            case "action":
                return self._action(e)
            case "crash" | "stop":
                faults = (f for i in self.instances.values() for f in i.faults)
                process, identity = self._who(e.who, {f.target for f in faults if f.kind == e.kind})
                crashing = [process] if process else self.names.processes
                chosen = self._chosen(e, [x for p in crashing for x in self._crash_choices(p)])
                return make_event(e.kind, process=process, identity=identity, chosen=chosen)
            case "disconnect" | "notice" | "refusal" | "listen":
                return self._break(e)
        return self._message(e)  # "handler", "byzantine", "loss" or "duplication"

    # ── who ──

    def _who(
        self, w: s.Who | None, able: Collection[str | None], unique: bool = True
    ) -> tuple[str | None, ir.Expr | None]:
        """Resolves a name such as `RM1` to a kind of process and an identity.

            `_`, nothing, or an error    (None, None), which matches any process
            a `single process`, `TM`     ("TM", None)
            a numbered one, `Seat 2`     ("Seat", 2)
            an identity or enum member   (a kind that has such identities, that value)

        If several kinds have the same identities, one of those in `able`, which can take the step,
        is preferred. With `unique`, it is an error if several remain.
        """
        if w is None or w.name.name == ANY:
            return None, None
        name = w.name.name
        processes = self.names.processes
        if name in processes and processes[name].ident is None and w.number is None:
            self.names.use(name)
            self.names.uses.refer(w.name.span, processes[name].decl.name.span)
            return name, None
        if w.number is not None:
            own = processes[name].ident if name in processes else None
            if isinstance(own, types.Int):
                self.names.use(name, w.name.span)
                return name, ir.Const(types.INT, w.number, span=w.span)
        elif (identity := self.infer().identity(name)) or name in self.names.members:
            t = Sort(identity.sort) if identity else self.names.members[name]
            kinds = [p.name for p in processes.values() if p.ident == t]
            kinds = [kind for kind in kinds if kind in able] or kinds
            if unique and len(kinds) > 1:
                self.report.error(
                    "E205", f"`{name}` is an identity of {' and of '.join(kinds)}", w.span, "`_`"
                )
            if kinds:
                if identity:
                    self.infer().refer(w.name.span, identity)
                else:
                    self.names.use(name, w.name.span)
                return kinds[0], ir.Const(t, identity or name, span=w.span)
        self._report_unknown_process(w)
        return None, None

    def _report_unknown_process(self, w: s.Who) -> None:
        shown = w.name.name if w.number is None else f"{w.name.name} {w.number}"
        examples = [name for p in self.names.processes for name in self._example_names(p)]
        expected = "an action without a process"
        if examples:
            expected = f"a process as it is printed: {', '.join(examples[:4])}"
        if w.name.name not in self.report.unparsed_names:
            self.report.error("E208", f"no process is called `{shown}`", w.span, expected)

    def _example_names(self, process: str) -> list[str]:
        """The printed names of up to two processes of a kind, for hints."""
        match self.names.processes[process].ident:
            case Sort(name):
                return list(self.given.get(name, (f"{name}1", f"{name}2")))[:2]
            case Enum(_, members):
                return list(members[:2])
            case types.Int(low):
                return [f"{process} {low if isinstance(low, int) else 1}"]
        return [process]

    def _actions_named(self, name: str) -> list[m.Action]:
        return [a for a in self.actions if not a.receive and a.name == name]

    def _handlers_of(self, message: str) -> list[m.Action]:
        return [a for a in self.actions if a.receive and a.receive.message == message]

    # ── actions ──

    def _action(self, e: s.Event) -> m.ScenarioEvent:
        assert e.name
        named = self._actions_named(e.name.name)
        process, identity = self._who(e.who, {a.process for a in named})
        matches = [a for a in named if process in (None, a.process)]
        if not matches:
            self._no_action(e, e.name, process, named)
            self._check_arguments(e)
            return m.ScenarioEvent(e.kind, e.name.name, span=e.span)
        if len(matches) > 1:
            of = [a.process or "no process" for a in matches]
            examples = [self._example_names(a.process)[0] for a in matches if a.process]
            hint = "name the process: " + " or ".join(f"`{x}: {e.name.name}`" for x in examples)
            self.report.error(
                "E205",
                f"`{e.name.name}` is an action of {' and of '.join(of)}",
                e.name.span,
                "one of them",
                hint,
            )
        a = matches[0]
        if a.span:
            self.names.uses.refer(e.name.span, a.span)
        params = [self._describe_binder(n, t) for n, t in a.params]
        given = self._given(e, e.name, params)
        chosen = self._chosen(e, self._choices(a.body))
        return m.ScenarioEvent(
            e.kind, a.name, a.process, identity, given, chosen=chosen, span=e.span
        )

    def _no_action(
        self, e: s.Event, name: s.Ident, process: str | None, named: list[m.Action]
    ) -> None:
        """Reports that `process` has no such action. `named` has others' actions of that name."""
        if name.name in self.names.messages:
            receivers = [
                self._example_names(a.process)[0] for a in self._handlers_of(name.name) if a.process
            ]
            who = e.who.name.name if e.who else next(iter(receivers), ANY)
            hint = f"`{who} receives {name.name}`"
            self.report.error(
                "E203", f"`{name.name}` is a message, not an action", name.span, "an action", hint
            )
        elif named and process:
            whose = f"of {named[0].process}" if named[0].process else "without a process"
            text = f"`{name.name}` is an action {whose}"
            self.report.error(
                "E203", f"{text}, not of {process}", name.span, f"an action of {process}"
            )
        else:
            candidates = [
                a.name
                for a in self.actions
                if not (a.receive or a.peer) and process in (None, a.process)
            ]
            self.report.unknown(
                "E203",
                "action",
                name,
                candidates,
                "an action" + (f" of {process}" if process else ""),
            )

    def _check_arguments(self, e: s.Event) -> None:
        """Checks the arguments of a step that already has an error."""
        for a in e.args or []:
            value = a.value if isinstance(a, s.Keyword) else a
            if not (isinstance(value, s.Name) and value.name == ANY):
                self.infer().expr(value)

    # ── connections ──

    def _break(self, e: s.Event) -> m.ScenarioEvent:
        """Reads a line in which a connection breaks, or one of its ends learns of that."""
        process, identity = self._who(e.who, ())
        peer, other = self._who(e.to, ())
        handlers = [a for a in self.actions if a.peer and process in (None, a.process)]
        chosen = self._chosen(e, [x for a in handlers for x in self._choices(a.body)])
        event = m.ScenarioEvent(e.kind, "", process, identity, to=other, chosen=chosen, span=e.span)
        if e.kind == "refusal":
            return replace(event, kind="notice", peer=peer, connection=ir.Const(types.INT, REFUSED))
        return replace(event, peer=peer, connection=self._connection(e))

    def _connection(self, e: s.Event) -> ir.Expr | None:
        """The number that a line gives for its connection; None for any."""
        if e.connection is None:
            return None
        if others := sorted(self.networks - {NetworkKind.TCP}):
            text = f"a {others[0]} network has no connections"
            self.report.error("E423", text, e.connection.span, "an instance with `network tcp`")
        return self._pattern_value(e.connection, Parameter("connection", types.INT, None))

    # ── messages ──

    def _message(self, e: s.Event) -> m.ScenarioEvent:
        """Reads a line in which a message is received, forged, lost or duplicated."""
        assert e.name
        name = e.name.name
        message = self.names.messages.get(e.name.name)
        senders = self._senders(name)
        receivers = {a.process for a in self._handlers_of(name)}
        process, identity = self._who(e.who, receivers if e.kind == "handler" else senders)
        if message is None:
            if self._actions_named(name):
                self.report.error(
                    "E207", f"`{name}` is an action, not a message", e.name.span, "a message"
                )
            else:
                self.report.unknown("E207", "message", e.name, self.names.messages, "a message")
            self._check_arguments(e)
            return m.ScenarioEvent("handler", name, span=e.span)
        self.names.uses.refer(e.name.span, message.decl.name.span)
        handlers = [a for a in self._handlers_of(name) if process in (None, a.process)]
        if e.kind == "handler" and not handlers:
            self.report.error(
                "E416",
                f"{process or 'nobody'} does not receive `{name}`",
                e.name.span,
                "a message that it handles",
            )
        spans = {f.name.name: f.name.span for f in message.decl.fields or []}
        given = self._given(e, e.name, [Parameter(n, t, spans.get(n)) for n, t in message.fields])
        chosen = self._chosen(e, [x for a in handlers for x in self._choices(a.body)])
        to = self._endpoint(e.to, receivers, f"receive `{name}`")
        sender = self._endpoint(e.sender, senders, f"send `{name}`")
        records_sender = all(kind.has_channels for kind in self.networks)
        records_sender |= self.messages[name].sender is not None
        if e.sender and not e.forged and sender is not None and not records_sender:
            text = f"this network does not record the sender of `{name}`"
            self.report.error("E413", text, e.sender.span, "the message without `from`")
        event = m.ScenarioEvent(
            e.kind, name, process, identity, given, to, sender, e.forged, chosen, span=e.span
        )
        return replace(event, connection=self._connection(e))

    def _senders(self, message: str) -> set[str | None]:
        """Returns the kinds of process that send a message; None is an action without a process."""
        bodies = [*((a.process, a.body) for a in self.actions), *self.restarts.items()]
        sends = ((p, x) for p, body in bodies for x in statements(body) if isinstance(x, ir.Send))
        return {p for p, send in sends if send.message == message}

    def _endpoint(self, w: s.Who | None, able: set[str | None], role: str) -> ir.Expr | None:
        """Returns the identity of a message's sender or receiver; None matches any.

        Its kind must be among those in `able`. That is checked here, since the search compares only
        the identity, which another kind of process can have too. `role` words the error.
        """
        process, identity = self._who(w, able, unique=False)
        if w and process and able and process not in able:
            self.report.error("E416", f"{process} does not {role}", w.span, "a process that does")
        if identity is not None or process is None:
            return identity
        # A `single process` has its own name as its only identity.
        return ir.Const(Enum(process, (process,)), process, span=w.span if w else None)

    # ── values ──

    def _given(
        self, e: s.Event, name: s.Ident, params: list[Parameter]
    ) -> tuple[tuple[int, ir.Expr], ...]:
        """Returns the arguments of a step, as pairs of a parameter's position and a value.

        An argument `_` is left out, and a step without brackets has none. Positional arguments must
        cover all parameters, unless there is also a named one.
        """
        given = e.args
        if given is None:
            return ()
        has_keywords = any(isinstance(a, s.Keyword) for a in given)
        if len(given) > len(params) or (not has_keywords and len(given) < len(params)):
            self._report_value_count(e, name.name, params, len(given))
            self._check_arguments(e)
            return ()
        param_names = [p.name for p in params]
        values = []
        seen: set[int] = set()
        for i, a in enumerate(given):
            value = a
            at = i
            if isinstance(a, s.Keyword):
                if a.name.name not in param_names:
                    self.report.unknown(
                        "E206",
                        "field",
                        a.name,
                        param_names,
                        f"one of {', '.join(param_names)}" if param_names else "no field",
                    )
                    continue
                value = a.value
                at = param_names.index(a.name.name)
                self._refer(a.name, params)
            if at in seen:
                self.report.error(
                    "E209", f"`{param_names[at]}` is given twice", a.span, "one value"
                )
            seen.add(at)
            if (x := self._pattern_value(value, params[at])) is not None:
                values.append((at, x))
        return tuple(values)

    def _report_value_count(
        self, e: s.Event, name: str, params: list[Parameter], given: int
    ) -> None:
        text = f"`{name}` is printed with {pluralize(len(params), 'value')}, not {given}"
        expected = f"`{name}`"
        hint = None
        if params:
            expected = f"`{name}({', '.join(describe_fields((p.name, p.type) for p in params))})`"
            hint = "`_` stands for any value, and without brackets the step may have any"
        self.report.error("E209", text, e.span, expected, hint)

    def _pattern_value(self, e: s.Expr, param: Parameter) -> ir.Expr | None:
        """Types the value that a line gives for a parameter; None for `_`."""
        infer = self.infer()
        infer.expected = dict(expected_types(e, param.type))
        return check_pattern(infer, e, (param.name, param.type))

    def _refer(self, name: s.Ident, params: list[Parameter]) -> None:
        """Notes the declaration of a name for editors, if it has only one, and in this file."""
        spans = {p.declared for p in params if p.name == name.name}
        # The lines of imported modules are numbered from LINES_PER_MODULE on.
        if len(spans) == 1 and (span := spans.pop()) and span.line < LINES_PER_MODULE:
            self.names.uses.refer(name.span, span)

    def _chosen(self, e: s.Event, choices: list[Parameter]) -> tuple[tuple[str, ir.Expr], ...]:
        """The values that the step's `choosing` clause gives."""
        values = []
        names = {choice.name: choice for choice in choices}
        for c in e.chosen:
            self._refer(c.name, choices)
            if c.name.name not in names:
                expected = f"one of {', '.join(names)}" if names else "a step without `choosing`"
                self.report.unknown("E203", "choice", c.name, names, expected)
            elif (x := self._pattern_value(c.value, names[c.name.name])) is not None:
                values.append((c.name.name, x))
        return tuple(values)

    def _crash_choices(self, process: str) -> list[Parameter]:
        """The choices that a crash and restart can make."""
        variables = self.names.processes[process].vars.values()
        initial = [Parameter(v.key, v.cell, v.decl.name.span) for v in variables if v.decl.choice]
        return initial + self._choices(self.restarts.get(process, ()))

    def _choices(self, body: tuple[ir.Stmt, ...]) -> list[Parameter]:
        choices = (x for x in statements(body) if isinstance(x, ir.Choose))
        return [self._describe_binder(x.name, x.type) for x in choices]

    def _describe_binder(self, binder: str, t: Type) -> Parameter:
        """Makes a `Parameter` of a local name of the IR, under the name that the user wrote."""
        return Parameter(ir.base_name(binder), t, self.names.uses.binders.get(binder))
