"""Reads a spec's settings file, NAME.run.toml, into the `Protocol` that `spectrace run` needs.

The file says what the spec leaves open (docs/reference/run-settings.md), such as sizes and timers:

    [timers]
    Evict = { after = "500ms", per = "m", resets = "on Heartbeat" }

It also says what clients do. `[requests]` lets them trigger the spec's actions, `[store]` names a
replicated log on which a key-value store is served, and `[operations]` describes clients that are
processes of the spec. Two definitions in the spec can stand in for settings:

    decided()   a sequence is the log of the store; a bool or an option is a one-time decision
    leads()     whether a node is a leader

Reading has two phases. The sizes come first, since the instance is built from them. Expressions
can be compiled only for that instance, so plan.py then calls `Protocol.complete` for the rest.

A *process* is a kind of participant in the spec, and a *node* is one running member of it. A *step*
is an action, which a timer or client triggers, or the handler of a message, such as "on Heartbeat".
A *sort* is a set of identities or opaque values, whose size the *instance* fixes. Parameters named
`nodes` hold the compiled processes of that instance.

A `Table` (settings.py) checks as it reads. `table.names(key, allowed, what)` returns the names
under a key, and reports one that is not allowed as "there is no <what>".
`table.table(key, allowed)` does the same for the keys of a subtable, which is empty if absent; None
allows any key.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Set
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any

from spectrace.core.interface.commands import validate_sizes
from spectrace.core.interface.errors import Error, SettingsError, UsageError
from spectrace.core.interface.files import spec_files
from spectrace.core.interface.spec import Def, EvaluationError, Instance, Model, Value, types
from spectrace_impl.expressions import Expression, compile_definition, list_variables
from spectrace_impl.records.clients import DECIDED, Entries, find_command, find_definition
from spectrace_impl.records.clients import read_decided as read_decided_entries
from spectrace_impl.requests.history import check_object
from spectrace_impl.requests.reading import read_interface
from spectrace_impl.runtime.compiled import CompiledProcesses
from spectrace_impl.runtime.detector import add_detector
from spectrace_impl.runtime.protocol import (
    COMMANDS,
    EAGER,
    MIN_INTERVAL,
    NEVER,
    UNBOUNDED,
    Delay,
    Operation,
    Protocol,
    Service,
    Snapshot,
    Timer,
    find_named,
    parse_delay,
)
from spectrace_impl.settings import KEYS_OF_NETWORK, Table, parse_run_file

TIMER_KEYS = (
    *("after", "milliseconds", "resets", "resets_if", "each", "per"),
    *("unless", "backoff", "patient"),
)
OPERATIONS = ("acquire", "release", "commit", "read", "write")
UNBOUNDED_UNLESS_ZERO = "unbounded unless 0"
LEADS = "leads"
Condition = Callable[[dict[str, Any], Any], bool]  # of the variables and the identity of a node


def protocol_for(model: Model, text: str | None = None, is_strict: bool = True) -> Protocol:
    """Returns the settings of a spec, given the text of its settings file. Raises UsageError.

    Unless `is_strict`, names that the spec lacks are let through. That is for the settings in a
    cluster's folder, whose spec may be older.
    """
    return RunFile(model, text, is_strict).read()


class RunFile:
    """Reads one settings file. The methods raise UsageError."""

    def __init__(self, model: Model, text: str | None, is_strict: bool) -> None:
        self.model = model
        self.settings = parse_run_file(model, text, is_strict)
        # All steps by name. If several have the same name, this is the first.
        self.steps = {action.name: action for action in reversed(model.actions)}
        # the actions that timers or clients trigger
        spontaneous = (a.name for a in model.actions if not (a.receive or a.peer))
        self.actions = list(dict.fromkeys(spontaneous))
        # The spec's `decided()` is used only if the file does not say what clients do.
        self.declares_clients = not {"requests", "store", "operations"}.isdisjoint(
            self.settings.data
        )
        self.decided = None if self.declares_clients else find_definition(model, DECIDED)
        # (action, parameter, sort) through which a store takes commands; None without a store
        self.accepts = self._find_accepting_action()

    def read(self) -> Protocol:
        """Returns the settings of the first phase, with `_complete` as the hook for the second."""
        settings = self.settings
        model = self.model
        # The keys are fields of `Protocol`, which documents them. A setting that is absent, empty
        # or false leaves the default.
        given = {
            "reliable": settings.get("reliable", bool),
            "lossy_alone": settings.get("lossy_alone", bool),
            "cumulative": settings.names("cumulative", model.messages, "message"),
            "together": settings.names("peers", model.processes, "process"),
            "instead": settings.get("instead", str),
            "clients": settings.name("client_count", [*model.sorts, *model.params], "size"),
            "replaces_leader": settings.names("replaces_leader", self.actions, "action"),
            "one_machine": settings.names("one_machine", model.processes, "process"),
            "replaceable": settings.names("replaceable", model.processes, "process"),
            "fails": settings.name("fails", self.actions, "action"),
            "compared_as": settings.get("compared_as", str),
            "network_keys": tuple(key for key in KEYS_OF_NETWORK if key in settings.data),
        }
        if "begins" in settings.data and (self.accepts or not self.decided):
            raise settings.error(
                "begins", f"this needs a `{DECIDED}()` that is a bool or an option"
            )
        if "requests" in settings.data and {"store", "operations"} & settings.data.keys():
            raise settings.error("requests", "a spec with these has no `store` or `operations`")
        sizes = self._read_sizes()
        written = settings.table("sizes", None).data
        conditional = tuple(name for name in written if written[name] == UNBOUNDED_UNLESS_ZERO)
        return Protocol(
            **{field: value for field, value in given.items() if value},
            sizes={n: x for n, x in sizes.items() if n not in conditional},
            unbounded_unless_zero=conditional,
            complete=self._complete,
        )

    def _complete(self, protocol: Protocol, nodes: CompiledProcesses) -> Protocol:
        """Adds what needs the compiled instance: timers, clients, leaders and the detector."""
        settings = self.settings
        protocol = self.read_clients(protocol, nodes.instance)
        interface = protocol.interface
        for name in interface.values.data if interface and settings.is_strict else ():
            if nodes.instance.sizes[name] != COMMANDS:
                raise settings.error("data", f"`{name}` carries data, so it takes no size")
        try:
            if interface and settings.is_strict:
                check_object(interface, self.model)
        except UsageError as why:
            raise settings.error("object", why.text, why.hint) from None
        timers = settings.table("timers", self.actions, "action")
        own_timers = {name: self._read_timer(timers, name, nodes) for name in timers.data}
        if "other_timers" in settings.data:
            protocol = replace(protocol, default=self._read_timer(settings, "other_timers", nodes))
        protocol = replace(protocol, timers=own_timers)
        for name in filter(protocol.needs_client, own_timers):
            raise timers.error(name, "clients call this action, so it has no timer")
        return add_detector(protocol, settings, nodes)

    def read_clients(self, protocol: Protocol, instance: Instance) -> Protocol:
        """Adds what clients do and may expect. The instance need not be one that can run."""
        leads = self._read_leads(instance)
        return replace(
            protocol,
            interface=read_interface(self.settings, instance),
            may_block=self._read_may_block(instance),
            leads=leads,
            service=self._read_service(instance, leads),
            operations=self._read_operations(instance),
        )

    # ── sizes and timers ──

    def _read_sizes(self) -> dict[str, Any]:
        model = self.model
        table = self.settings.table("sizes", None)
        sizes = {name: self._read_size(table, name) for name in table.data}
        try:
            if table.is_strict:
                validate_sizes(model, {n: v(None) if callable(v) else v for n, v in sizes.items()})
        except Error as why:
            raise table.file.error(why.text.removeprefix("-D "), "sizes", why.hint) from None
        # A value of a sort in `data` is a number that encodes a client's JSON value. So the sort
        # gets the huge size COMMANDS, and can have no other.
        carriers = list(self.settings.names("data", model.sorts, "sort"))
        for name in carriers:
            if name in sizes or any(p.ident == types.Sort(name) for p in model.processes.values()):
                raise self.settings.error("data", f"`{name}` has a size, or identifies nodes")
        # The sort of the store's commands is such a carrier, too.
        if self.accepts:
            carriers.append(self.accepts[2])
        return sizes | dict.fromkeys(carriers, COMMANDS)

    def _read_size(self, sizes: Table, name: str) -> Any:
        """Returns a size: a value, or a function of the number of nodes.

        `{ nodes_plus = 1, default = 4 }` gives a function. It returns the number of nodes plus 1,
        or 4 for None, which it gets if the instance decides that number.
        """
        if not isinstance(sizes.data[name], dict):
            is_unbounded = sizes.data[name] in ("unbounded", UNBOUNDED_UNLESS_ZERO)
            return UNBOUNDED if is_unbounded else sizes.data[name]
        table = sizes.table(name, ("nodes_plus", "default"))
        more, default = table.require("nodes_plus", int), table.require("default", int)
        return lambda nodes: default if nodes is None else nodes + more

    def _read_timer(self, timers: Table, name: str, nodes: CompiledProcesses) -> Timer:
        """Reads the timer of the action `name`, or the default one if `name` is "other_timers".

        The default timer belongs to no one action, so it cannot have the keys that need one.
        """
        given = timers.data[name]
        keys = TIMER_KEYS if name in self.steps else ("after", "resets", "each")
        table = timers.wrap(name, given if isinstance(given, dict) else {"after": given}, keys)
        if table.data == {"after": "eager"}:
            return EAGER
        if "milliseconds" in table.data:
            timer = self._read_computed_timer(table, name, nodes.instance)
        else:
            timer = Timer().with_delay(self._read_delay(table, name))
        resets = table.names("resets", self.steps, "action")
        owners = {x.process for x in self.model.actions if name in (x.name, "other_timers")}
        own = [x.name for x in self.model.actions if x.process in owners]
        resets += tuple(x for x in own if x not in resets and find_named(x, resets))
        timer = replace(timer, resets=resets + timer.resets, each=table.get("each", bool, False))
        timer = replace(timer, backoff=table.get("backoff", int, 0))
        timer = replace(timer, is_patient=table.get("patient", bool, False))
        if "per" in table.data:
            action = nodes.processes[self._find_process(table, name)].spontaneous[name]
            timer = replace(timer, per=table.names("per", dict(action.params), "parameter"))
        if "resets_if" in table.data:
            conditions = table.table("resets_if", resets, "step in `resets`")
            process = self._find_process(table, name)
            compiled = {
                step.name: conditions.step_expression(key, bool, nodes.instance, step)
                for step in self.model.actions
                if step.process == process and (key := find_named(step.name, conditions.data))
            }
            timer = replace(timer, conditions=compiled)
        if "unless" in table.data:
            process = self._find_process(table, name)
            variables = list_variables(nodes.instance, process)
            unless = table.typed_expression(
                "unless", bool, nodes.instance, process, before=variables
            )
            timer = replace(timer, unless=partial(_skips, unless))
        return timer

    def _read_delay(self, table: Table, name: str) -> Delay:
        with suppress(UsageError):
            delay = parse_delay(str(table.data.get("after")))
            if delay.low <= delay.high:
                return delay
        hint = (
            f'for example {name} = "50ms", "50ms..100ms", "~50ms", "eager", "never" or '
            f'{{ after = "150ms..300ms", resets = ["{self.model.actions[-1].name}"] }}'
        )
        raise table.file.error(f"{name}: this is not a timer", name, hint)

    def _read_computed_timer(self, table: Table, name: str, instance: Instance) -> Timer:
        """Its own action restarts it too, since that may change the delay."""
        if "after" in table.data:
            raise table.error("milliseconds", "a timer has either this or `after`")
        time = table.typed_expression(
            "milliseconds", int, instance, self._find_process(table, name)
        )
        assert isinstance(time.type, types.Int)
        most = time.type.hi if isinstance(time.type.hi, int) else NEVER
        computed = partial(_compute_delay, time)
        return Timer(0.0, _to_seconds(most), (name,), computed=computed, waits_until_enabled=True)

    def _find_process(self, table: Table, step: str) -> str:
        """The process that has a step."""
        processes = {str(action.process) for action in self.model.actions if action.name == step}
        if len(processes) != 1:
            raise table.file.error(f"`{step}` must be a step of exactly one process here", step)
        return processes.pop()

    # ── clients and leaders ──

    def _find_accepting_action(self) -> tuple[str, str, str] | None:
        """Returns the action that takes a store's commands, its parameter, and that one's sort.

        It is the one action with a parameter whose values fit into the entries of the log. Only the
        action that `accepts` names is considered, or else those with a single parameter. Returns
        None if the spec serves no store.
        """
        settings = self.settings
        named = settings.name("accepts", self.actions, "action")
        if "store" in settings.data:
            log = self._read_store().require("log", str)
            entries = self.model.vars[log].cell
        elif self.decided and isinstance(self.decided.body.type, types.Seq):
            entries = self.decided.body.type
        elif named:
            raise settings.error("accepts", f"this needs [store], or a sequence `{DECIDED}()`")
        else:
            return None
        actions = [
            a for a in self.model.actions if (a.name == named if named else len(a.params) == 1)
        ]
        candidates = {a.name: found for a in actions if (found := find_command(a, entries))}
        if len(candidates) != 1:
            why = f"{', '.join(candidates)} could each take the commands"
            place = f"{self.model.place(self.decided)}: `{DECIDED}`" if self.decided else None
            raise (UsageError if place else SettingsError)(
                f"{place or settings.file.file}: "
                + (why if candidates else "no action has a command as its only parameter"),
                f'name it in the file NAME{spec_files.RUN_FILE}: accepts = "ACTION"',
            )
        ((action, (param, sort, _)),) = candidates.items()
        return action, param, sort

    def _read_store(self) -> Table:
        """Returns the table [store], after checking the variables that it names.

        `log` must be a sequence of a process. `executed`, which counts the entries to execute, must
        be a number of the same process.
        """
        store = self.settings.table("store", ("log", "executed", "ready"))
        variables = [v for v in self.model.vars.values() if v.process and not v.ghost]
        logs = {v.name: v.process for v in variables if isinstance(v.cell, types.Seq)}
        store.name("log", logs, "sequence")
        owner = logs[store.require("log", str)]
        own = [v.name for v in variables if v.process == owner and isinstance(v.cell, types.Int)]
        store.name("executed", own, f"number of {owner}")
        return store

    def _read_service(self, instance: Instance, leads: Condition | None) -> Service | None:
        """Returns how the key-value store takes commands and finds the committed ones, if any."""
        if self.accepts is None:
            return None
        action, param, sort = self.accepts
        accepting = self._find_process(self.settings, action)
        # By default a node takes commands if it leads. Without `leads`, every node tries, and
        # refuses a command if the action is not enabled.
        ready: Condition = leads or (lambda state, me: True)
        # This gives the committed commands after the first n, from a node's variables and n.
        entries: Callable[[dict[str, Value], int], list[Value]]
        if self.decided:
            executing = self.decided.process
            entries = read_decided_entries(instance, self.decided, self.steps[action])
        else:
            store = self._read_store()
            log = self.model.vars[store.require("log", str)]
            executing = log.process
            command = find_command(self.steps[action], log.cell)
            assert command
            # `command[2]` is the field of an entry that has the command; None for the whole entry.
            entries = Entries(log.name, store.get("executed", str), command[2])
            if "ready" in store.data:
                ready = store.typed_expression("ready", bool, instance, accepting)
        replica = None if executing == accepting else executing
        return Service(action, param, sort, ready, entries, replica)

    def _read_operations(self, instance: Instance) -> dict[str, Operation]:
        """Returns the operations of clients that are processes of the spec, by name.

        They come from [operations], or from a `decided()` that is no log. An operation starts with
        a step in `begins`, and is over once its function of the node's variables gives a result
        other than None.
        """
        if self.decided and not self.accepts:
            return {DECIDED: self._read_decision(instance, self.decided)}
        tables = self.settings.table("operations", OPERATIONS, "operation")
        operations = {}
        for name in tables.data if tables.is_strict else ():  # real nodes do not need them
            table = tables.table(name, ("begins", "done", "result"))
            begins = table.names("begins", self.steps, "action")
            if not begins:
                raise table.error("begins", "this key is missing")
            scope = instance, self._find_process(table, begins[0])
            done = table.typed_expression("done", bool, *scope)
            result = table.expression("result", *scope) if "result" in table.data else done
            if done.reads_self or result.reads_self:
                raise table.error("done", "an operation cannot depend on `self`")
            operations[name] = Operation(scope[1], begins, partial(_find_result, done, result))
        return operations

    def _read_decision(self, instance: Instance, decided: Def) -> Operation:
        """Returns the operation that ends when `decided()` becomes true, or gets a value.

        Without `begins` in the file, any step of the process starts it.
        """
        if not isinstance(decided.body.type, types.Bool | types.Option):
            what = "is neither a sequence nor a bool nor an option"
            raise UsageError(f"{self.model.place(decided)}: `{DECIDED}` {what}")
        # With `anybody`, the definition must not read `self`.
        value = compile_definition(instance, decided, anybody=True)
        is_option = isinstance(decided.body.type, types.Option)  # its value may be 0 or false
        steps = tuple(a.name for a in self.model.actions if a.process == decided.process)
        begins = self.settings.names("begins", self.steps, "action")
        return Operation(
            str(decided.process),
            begins or steps,
            value if is_option else lambda state: value(state) or None,
        )

    def _read_may_block(self, instance: Instance) -> str | None:
        """The reason, or from a table of them by parameter, that of one which is switched on."""
        if not isinstance(self.settings.data.get("may_block"), dict):
            return self.settings.get("may_block", str) or None
        table = self.settings.table("may_block", self.model.params, "parameter")
        reasons = {name: table.get(name, str) for name in table.data}
        return next((x for name, x in reasons.items() if instance.sizes.get(name)), None)

    def _read_leads(self, instance: Instance) -> Condition | None:
        """[leads], or else `leads()`, as a condition for the nodes of any process."""
        table = self.settings.table("leads", self.model.processes, "process")
        conditions = {
            name: table.typed_expression(name, bool, instance, name) for name in table.data
        }
        definition = find_definition(self.model, LEADS)
        if definition and not conditions and (self.decided or self.declares_clients):
            conditions[str(definition.process)] = compile_definition(instance, definition)
        own = [(list_variables(instance, name).keys(), leads) for name, leads in conditions.items()]
        if not own:
            return None
        # The caller passes no process, so it is recognised by the names of its variables.
        return lambda state, me: any(_is_of(state, names) and f(state, me) for names, f in own)


def _is_of(state: Mapping[str, Value], variables: Set[str]) -> bool:
    """Is this the state of a process with these variables? A driver may show only some."""
    return state.keys() <= variables if state else not variables


def _compute_delay(milliseconds: Expression, state: Mapping[str, Value], me: Value) -> float:
    value = milliseconds(state, me)
    if value < 0:
        raise EvaluationError(milliseconds.process, f"the timer `{milliseconds.text}` is {value}")
    return _to_seconds(value)


def _to_seconds(milliseconds: float) -> float:
    return max(MIN_INTERVAL, min(milliseconds, 1000 * NEVER) / 1000)


def _skips(unless: Expression, now: Snapshot, me: Value, before: Snapshot | None) -> bool:
    """Evaluates a timer's `unless`, and returns whether to skip this attempt.

    A condition on `before` skips the first attempt, as there is nothing to compare with.
    """
    if before is None:
        return "before" in unless.names or bool(unless(now.state, me))
    return bool(unless(now.state, me, {"before": before.state}))


def _find_result(done: Expression, result: Expression, state: Mapping[str, Value]) -> Value:
    return result(state) if done(state) else None
