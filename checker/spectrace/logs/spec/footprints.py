"""The footprints of events, from the statements of the actions that they may stand for.

If a log leaves the order of its events open, validation has to try all orders. Footprints, the read
and write sets of events, give it a partial-order reduction (../validation/footprints.py). A
footprint is a set of accesses, each with a target, a key and a mode. `term[self] += 1` touches only
one key of `term`, so such events of two nodes commute, and one order of them suffices. An unknown
key is ANY, since a missing access could prune the order that explains the log.

Each action is analysed once, into a template whose keys may be parameters. The statement above
reads and writes ("term", Argument("self")), and an event of node a fills in a for `self`.

`rules` is the compiled binding. An event's footprint covers the action calls that may explain it,
the comparisons with the state `before` and `after` it, and the silent steps that may precede it.
The `origin` of an action or expression of the binding is its form in the IR, which is what this
file analyses.

Besides variables, these are targets:

    the network variable   sends and receipts are TRAFFIC, which commutes with other traffic
    ("message", M)         by sender or topic: a receipt of an M may depend on a send of one
    ("id",)                by the log's id of a message: its sends and receipts
    ("inbox", network)     by receiver: its receipts compete, unless the network is a set
    ("outbox", network)    by sender: the order of its sends matters in fifo channels

`refusals` are what has disabled a step in earlier searches of this log: the name of a property,
None for an evaluation error, or a `RefusedMessage`, which no handler accepted. A node may have
kept such a message, and handle it during any of its later events.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Hashable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.machine import Action
from spectrace.core.interface.spec import (
    BINDERS,
    UNLIMITED_CAPACITIES,
    Instance,
    Transition,
    Value,
    expressions_of,
    ir,
    parts,
    statements,
    types,
)
from spectrace.logs.compiled.keyed import find_entry_guard
from spectrace.logs.events.expressions import MISSING
from spectrace.logs.spec.messages import ReceivedLine
from spectrace.logs.spec.rules import SpecRules, name_fields
from spectrace.logs.validation.footprints import (
    ANY,
    CONFLICTS,
    Access,
    Conflicts,
    Flow,
    Footprint,
    Footprints,
    Link,
    Mode,
    Refusal,
    Refusals,
    RefusedMessage,
)
from spectrace.logs.validation.plans import ActionCall, PlanItem
from spectrace.logs.validation.rules import DecodedEvent, calls_in

# This key equals no process that an event names, so it conflicts only with itself and ANY.
OTHER_PROCESS = object()
(UNLIMITED,) = UNLIMITED_CAPACITIES.values()


@dataclass(frozen=True)
class Argument:
    """Stands for a key until an event gives the value of this parameter or name."""

    # A number is the position of a field in the received message. ("busy", "w") is an id in
    # `busy[w]` before the step.
    name: str | int | tuple[str, Any]


@dataclass(frozen=True)
class Parts:
    """The key of a tuple, such as `(seat, guest)`."""

    keys: tuple[Any, ...]


Keys = dict[str, Any]  # local name → Argument, value or ANY; a name that is absent is ANY
ASSIGNED = "assigned so far"  # in `Keys`: the variables that the action may have changed


class SpecFootprints(Footprints):
    """Computes the footprints of events.

    Unless `exact`, they leave out two things that decide no step unless a property or a fault
    notices them. These are writes to ghosts, the variables that are only there for properties,
    and the removal from the network of messages that a handler's `discard` declares useless. Ghosts
    count all the same if the binding compares one, and removals if anything reads the network.

    Writes to the `unread` variables, on which no step or comparison depends, are always left out.
    """

    rules: SpecRules

    def __init__(self, rules: SpecRules, exact: bool, refusals: Refusals) -> None:
        super().__init__(rules, refusals)
        self.instance = rules.instance
        compared = (x.expr.origin for kind in rules.kinds for x in (*kind.before, *kind.after))
        self.compared = variables_in(self.instance, compared)
        # Assignments to these variables are no accesses.
        self.left_out: set[str] = set()
        if not exact:
            ghosts = {v.name for v in self.instance.vars.values() if v.ghost}
            self.left_out = set() if ghosts & self.compared else ghosts
        self.left_out |= self.unread
        self.with_discards = exact or reads_network(rules)
        self.templates: dict[int, Footprint] = {}  # id of an action or expression → its accesses
        # (id of an action, variable) → the keys and values that it assigns, except none
        self._stored: dict[tuple[int, str], list[tuple[Any, Any]]] = defaultdict(list)
        self._topics = _find_topics(rules)
        if self._topics:
            self.notices = {**CONFLICTS, Mode.SEND: (Mode.RECEIVE,), Mode.RECEIVE: ()}
        skipped = rules.binding.skip
        properties = [
            p for p in rules.instance.properties if p.kind != "reachable" and p.name not in skipped
        ]
        # the variables that properties read
        self.observed = variables_in(rules.instance, (p.expr for p in properties))
        self.observes_steps = any(p.sees_stuttering for p in properties)
        self.of_kept_messages: dict[Any, set[Access]] = defaultdict(set)  # by node
        # A node that has kept a message may run its handlers during any event.
        for node, receiver, name in (x for x in refusals if isinstance(x, RefusedMessage)):
            arguments = {} if receiver is None else {"self": receiver}
            for action in self.instance.actions:
                if action.receive and action.receive.message == name:
                    template = self._action_template(action)
                    self.of_kept_messages[node].update(_instantiate(template, arguments))

    def is_outdated(self, refusals: Refusals) -> bool:
        """Do these refusals need larger footprints, for a kept message or a variable left out?"""
        has_new_message = any(isinstance(x, RefusedMessage) for x in refusals - self.refusals)
        return has_new_message or super().is_outdated(refusals)

    def list_flows(self) -> Iterator[Flow]:
        """Yields which variables are read to compute which others, or for a condition.

        `x := y` gives Flow(y, x). A flow without a target marks a variable that matters by itself:
        one that a condition or the binding reads, or a `hidden` one such as the network. The base
        class follows the flows to find the variables that nothing depends on (`unread`).
        """
        instance = self.instance
        yield from (Flow(name) for name, variable in instance.vars.items() if variable.hidden)
        yield from map(Flow, variables_in(instance, (x.origin for x in self.list_expressions())))
        for action in {call.action for call in self.rules.calls()}:
            for s in statements(action.origin.body):
                target = s.var if isinstance(s, ir.Assign) else None
                yield from (Flow(x, target) for x in variables_in(instance, expressions_of(s)))

    def list_observed(self, names: Iterable[Refusal]) -> set[Any]:
        properties = self.instance.properties
        return variables_in(self.instance, (p.expr for p in properties if p.name in names))

    def is_visible(self, footprint: Footprint) -> bool:
        """Can a property notice an event with this footprint?"""
        changes = (a.target for a in footprint if a.mode in (Mode.WRITE, Mode.TRAFFIC))
        return self.observes_steps or not self.observed.isdisjoint(changes)

    def find_conflicts(self, accessed: Iterable[tuple[Hashable, Mode]]) -> Conflicts:
        """Returns which modes conflict, given the (target, mode) of all accesses of a log.

        A receipt by id normally depends only on the send of that id, through the target ("id",).
        But a receipt without an id, or a write to the network, removes messages regardless of their
        ids. Then a receipt by id depends on all sends of its kind, like any other receipt.
        """
        networks = {message.var for message in self.instance.messages.values()}
        for target, mode in accessed:
            if mode is Mode.RECEIVE or (mode is Mode.WRITE and target in networks):
                # The copy that was sent under an id may be gone, and an equal one take its place.
                return {**CONFLICTS, Mode.RECEIVE_BY_ID: (Mode.SEND,)}
        return CONFLICTS

    def of_event(self, decoded: DecodedEvent, with_silent: bool = True) -> Footprint:
        """Returns all that an event may access.

        That is what its plans, its node's kept messages and the silent steps before it access, what
        its comparisons read, the parts of the initial state that it `sets`, and its message ids.
        `decoded.env` has the values that the binding reads from the line, such as `self`.
        """
        accesses = set(self._of_plans(decoded.kind.plans, decoded, decoded.received))
        accesses |= self.of_kept_messages[decoded.env.get("self")]
        silent_plans = [
            rule.plan for rule in self.rules.silent_rules if rule.when(decoded.event.data)
        ]
        accesses.update(self._of_plans(silent_plans if with_silent else [], decoded, None))
        if self.rules.is_restart(decoded.event):
            accesses |= self.of_last_step(decoded)
        for comparison, _ in (*decoded.before, *decoded.after):
            accesses.update(
                _instantiate(self._expression_template(comparison.expr.origin), decoded.env)
            )
        for setting, _ in decoded.sets:
            path = self.rules.phrase_reader.path(setting.path.origin, setting.field)
            accesses.add(Access(path.var, ANY, Mode.WRITE))
            for index in path.steps:
                if not isinstance(index, str):
                    accesses.update(_instantiate(self._expression_template(index), decoded.env))
        if decoded.received and decoded.received.id is not MISSING:
            # Except in a set network, a receipt uses its id up.
            mode = Mode.READ if self.instance.network == "set" else Mode.WRITE
            accesses.add(Access(("id",), decoded.received.id, mode))
        accesses.update(
            Access(("id",), line.id, Mode.WRITE)
            for line in decoded.sent or ()
            if line.id is not MISSING
        )
        return frozenset(accesses)

    def of_step(self, call: ActionCall, arguments: dict[str, Value]) -> Footprint:
        action = call.action.origin
        arguments = _with_places(call, arguments)
        accesses = set(_instantiate(self._action_template(action), arguments))
        if action.receive and action.receive.message not in self._topics:
            accesses.add(Access(("message", action.receive.message), ANY, Mode.RECEIVE))
        return frozenset(accesses)

    def find_link(self, call: ActionCall) -> Link | None:
        action = call.action.origin
        template = self._action_template(action)
        names = {x.key.name for x in template if type(x.key) is Argument}
        links = [Link(*x, x) for x in sorted(x for x in names if isinstance(x, tuple))]
        links += [Link(*guard)] if (guard := find_entry_guard(action)) else []
        has_messages = any(x.mode not in (Mode.READ, Mode.WRITE) for x in template)
        if not links or has_messages or any(self.of_kept_messages.values()):
            return None
        silent = calls_in(rule.plan for rule in self.rules.silent_rules)
        return None if any(self._list_stored(x, links[0].variable) for x in silent) else links[0]

    def list_stored(self, decoded: DecodedEvent, variable: str) -> list[tuple[Value, Value]]:
        pairs = [(ANY, ANY)] if decoded.sets else []
        for call in calls_in(decoded.kind.plans):
            for key, value in self._list_stored(call, variable):
                arguments = self._arguments(decoded, call)
                pairs.append((_fill_in(key, arguments), _fill_in(value, arguments)))
        return pairs

    def _list_stored(self, call: ActionCall, variable: str) -> list[tuple[Any, Any]]:
        self._action_template(call.action.origin)  # it collects them
        return self._stored[id(call.action.origin), variable]

    def list_values(self, action: Action, name: str, limit: int) -> list[Value]:
        origin = action.origin
        t = {ir.base_name(x): t for x, t in origin.params}.get(name)
        key, t = name_fields(self.instance, origin).get(name, (name, t))
        keys = (x.key for x in self._action_template(origin))
        is_key = any(Argument(key) in (x.keys if type(x) is Parts else [x]) for x in keys)
        # A value for this name would also fix a choice that has it.
        choices = (ir.base_name(s.name) for s in statements(origin.body) if type(s) is ir.Choose)
        is_split = t and is_key and types.card(t) <= limit and name not in choices
        return list(types.values(t)) if t and is_split else []

    def of_last_step(self, restart: DecodedEvent) -> Footprint:
        """Returns the footprint of a killed process's unlogged step before this restart."""
        assert self.rules.unlogged
        return frozenset(self._of_plans(self.rules.unlogged.plans, restart, None))

    def of_other_processes(self) -> Footprint:
        """Returns what the events of any other process may access, before one of them is read."""
        accesses: set[Access] = set()
        for call in self.rules.calls():
            is_own = "self" in call.named or "self" in call.args
            arguments = {"self": OTHER_PROCESS} if is_own else {}
            accesses.update(_instantiate(self._action_template(call.action.origin), arguments))
        return frozenset(accesses)

    def _of_plans(
        self, plans: list[list[PlanItem]], decoded: DecodedEvent, received: ReceivedLine | None
    ) -> Iterator[Access]:
        """Yields the accesses of all calls in these plans.

        received: what the line says about the message that it receives. It has a pattern for each
        kind that the message may be, and handlers of other kinds are left out. With None, any
        handler may run, on a message from any sender.
        """
        for call in calls_in(plans):
            handled = call.action.origin.receive.message if call.action.origin.receive else None
            patterns = (
                [x for x in received.patterns if x.message.name == handled] if received else []
            )
            if handled and received and not patterns:
                continue
            yield from _instantiate(
                self._action_template(call.action.origin), self._arguments(decoded, call)
            )
            if not handled or handled in self._topics:
                continue
            message = self.instance.messages[handled]
            sender = ANY
            if message.sender and len(patterns) == 1:
                # `known` has the logged values of the message by position, and the sender is the
                # last.
                sender = patterns[0].known.get(len(message.full.fields) - 1, ANY)
            # An `open` message may come from outside the log, so that no send has its id. `paired`
            # says that the binding reads ids from both sends and receipts.
            has_id = received is not None and received.id is not MISSING and not received.open
            by_id = has_id and self.rules.messages.paired
            mode = Mode.RECEIVE_BY_ID if by_id else Mode.RECEIVE
            yield Access(("message", handled), sender, mode)
            # A message from outside the log is put into the network by its own receipt.
            if received and received.open:
                yield Access(("message", handled), sender, Mode.SEND)

    def _arguments(self, decoded: DecodedEvent, call: ActionCall) -> dict[str, Value]:
        """Returns those arguments of a call that are certain; the keys of the others become ANY.

        A call may be repeated within one event, and is `indexed` if an argument uses the number of
        the round. Then only its `named` parameters, which come from `decoded.env`, are certain.
        Otherwise round 0 stands for all.
        """
        if not call.indexed:
            try:
                return _with_places(call, self.rules.arguments(decoded, call, 0))
            except UsageError:  # the search reports it, if it tries this call
                pass
        return {x: decoded.env[x] for x in call.named if x in decoded.env and x not in call.fields}

    # ── templates: accesses whose keys may be arguments ──

    def _expression_template(self, e: ir.Expr) -> Footprint:
        if id(e) not in self.templates:
            keys = {name: Argument(name) for name in self.rules.phrase_reader.names}
            self.templates[id(e)] = frozenset(list_reads(self.instance, e, keys))
        return self.templates[id(e)]

    def _action_template(self, action: Transition) -> Footprint:
        if id(action) not in self.templates:
            keys = {name: Argument(ir.base_name(name)) for name, _ in action.params}
            if action.receive:
                keys |= {x: Argument(place) for place, x in enumerate(action.receive.fields)}
            accesses = set(self._of_statements(action, action.body, keys))
            if action.receive:
                network = self.instance.messages[action.receive.message].var
                accesses.add(Access(network, ANY, Mode.TRAFFIC))
                if (name := action.receive.message) in self._topics:
                    topic = Argument(self._topics[name])
                    accesses.add(Access(("message", name), topic, Mode.RECEIVE))
                    if self.instance.network == "bag":
                        accesses.add(Access(("inbox", name), topic, Mode.WRITE))
                elif self.instance.network != "set":  # receivers compete for messages
                    # A single process is known by its name, unless another handles the message too.
                    rivals = {*self.instance.model.handlers[action.receive.message]}
                    receiver = keys.get("self", action.process if len(rivals) == 1 else ANY)
                    accesses.add(Access(("inbox", network), receiver, Mode.WRITE))
            self.templates[id(action)] = frozenset(accesses)
        return self.templates[id(action)]

    def _of_statements(
        self, action: Transition, body: tuple[ir.Stmt, ...], outer_keys: Keys
    ) -> Iterator[Access]:
        """Yields the accesses of a block. `outer_keys` has the keys that local names stand for."""
        keys = dict(outer_keys)
        changed = set[str]()  # by the statement before
        for s in body:
            keys[ASSIGNED] = changed.union(keys.get(ASSIGNED, ()))
            changed = {x.var for x in statements((s,)) if isinstance(x, ir.Assign)}
            if isinstance(s, ir.For):  # it sees its own earlier rounds
                keys[ASSIGNED] |= changed
            if isinstance(s, ir.Assign):
                self._stored[id(action), s.var] += _list_stored_ids(s, keys)
                if s.var in self.left_out or (
                    _removes_discarded(self.instance, action, s) and not self.with_discards
                ):
                    continue
                if items := _list_changed_items(s):
                    for item in items:
                        yield Access(s.var, _key(item, keys), Mode.WRITE)
                        yield from list_reads(self.instance, item, keys)
                    continue
                # Only the first index of `x[i][j] := …` is a key. A string in the path is the field
                # of a record, and "" stands for an empty path. Both count as writing the whole
                # variable.
                index = s.path[0] if s.path else ""
                key = ANY if isinstance(index, str) else _key(index, keys)
                yield Access(s.var, key, Mode.WRITE)
            elif isinstance(s, ir.Send):
                yield from self._of_send(s, keys)
            elif isinstance(s, ir.Choose | ir.For):
                keys[s.name] = _key_in_entry(s.domain, keys)
            for e in expressions_of(s):
                yield from list_reads(self.instance, e, keys)
            if isinstance(s, ir.LetStmt):
                keys[s.name] = _key(s.value, keys)
            for block in ("then", "orelse", "body"):
                yield from self._of_statements(action, getattr(s, block, ()), keys)

    def _of_send(self, s: ir.Send, keys: Keys) -> Iterator[Access]:
        network = self.instance.messages[s.message].var
        sender = ANY if s.sender is None else _key(s.sender, keys)
        yield Access(network, ANY, Mode.TRAFFIC)
        key = _key(s.args[self._topics[s.message]], keys) if s.message in self._topics else sender
        yield Access(("message", s.message), key, Mode.SEND)
        if self.instance.network == "fifo":
            yield Access(("outbox", network), sender, Mode.WRITE)


def _find_topics(rules: SpecRules) -> dict[str, int]:
    """For each message, the position of the id that it is about: that of the largest sort.

    Steps about different ids commute, if nothing but the handlers takes messages or tracks them.
    """
    instance = rules.instance
    is_tracked = rules.binding.receive.when != "false" or rules.messages.sends
    has_copies = any(action.kind == "duplication" for action in instance.actions)
    if is_tracked or has_copies or instance.network == "fifo" or rules.machine.discard_guards:
        return {}
    topics = {}
    for name, message in instance.messages.items():
        fields = enumerate(types.children(message.payload))
        if sizes := {n: types.card(t) for n, t in fields if isinstance(t, types.Sort)}:
            topics[name] = max(sizes, key=sizes.__getitem__)
    return topics


def variables_in(instance: Instance, expressions: Iterable[ir.Expr]) -> set[Hashable]:
    """The variables that these expressions read, those of the network included."""
    return {access.target for e in expressions for access in list_reads(instance, e, {})}


def reads_network(rules: SpecRules) -> bool:
    """Does a comparison of the binding, or an action, ask which messages were sent?"""
    instance = rules.instance
    expressions = [x.expr.origin for kind in rules.kinds for x in (*kind.before, *kind.after)]
    for action in instance.actions:
        if action.kind not in ("loss", "duplication"):
            own = (
                s for s in statements(action.body) if not _removes_discarded(instance, action, s)
            )
            expressions += [e for s in own for e in expressions_of(s)]
    networks = {message.var for message in instance.messages.values()}
    return not networks.isdisjoint(variables_in(instance, expressions))


def _removes_discarded(instance: Instance, action: Transition, s: ir.Stmt) -> bool:
    """Is this the statement that removes from the network the messages that are discarded?"""
    if not isinstance(s, ir.Assign) or action.kind in ("loss", "duplication"):
        return False
    return instance.vars[s.var].hidden == "network"


def _list_changed_items(s: ir.Assign) -> tuple[ir.Expr, ...]:
    """The x of `S += {x}` or `S -= {x}`. In a set with a capacity, the other items matter too."""
    has_room = (getattr(s.value.type, "cap", None) or UNLIMITED) >= UNLIMITED
    match _without_conversions(s.value):
        case ir.Apply(op="union" | "diff", args=parts) if has_room and not s.path:
            match list(map(_without_conversions, parts)):
                case [ir.Read(var=s.var), ir.Apply(op="set", args=items)]:
                    return items
    return ()


def _without_conversions(e: ir.Expr) -> ir.Expr:
    return _without_conversions(e.value) if isinstance(e, ir.Fit) else e


def _key(e: ir.Expr, keys: Keys) -> Any:
    """Returns the key for an index expression: a constant, an `Argument`, or ANY."""
    match e := _without_conversions(e):
        case ir.Local():
            return keys.get(e.name, ANY)
        case ir.Apply(op="tuple"):
            return Parts(tuple(_key(x, keys) for x in e.args))
        case ir.Apply(op="the"):
            return _key_in_entry(e.args[0], keys)
    return e.value if isinstance(e, ir.Const) else ANY


def _key_in_entry(e: ir.Expr, keys: Keys) -> Any:
    """The key for an id in `busy[w]`, an option or a set that is as before the step; or ANY."""
    entry = _without_conversions(e)
    match entry, entry.type:
        case (
            ir.Apply(op="index", args=(ir.Read(var=var), ir.Expr(type=types.Sort()) as index)),
            types.Option(elem=types.Sort()) | types.Set(elem=types.Sort()),
        ) if var not in keys.get(ASSIGNED, ()):
            key = _key(index, keys)
            if type(key) is Argument and isinstance(key.name, str):
                return Argument((var, key.name))
    return ANY


def _list_stored_ids(s: ir.Assign, keys: Keys) -> list[tuple[Any, Any]]:
    """The w and j of `busy[w] := j` or `held[w] += {j}`. Taking ids away stores none."""
    if len(s.path) != 1 or isinstance(s.path[0], str):
        return [(ANY, ANY)]
    key = _key(s.path[0], keys)
    match value := _without_conversions(s.value):
        case ir.Const(value=constant) if constant in (None, frozenset()):
            return []
        case ir.Apply(op="union" | "diff"):
            match list(map(_without_conversions, value.args)):
                case [
                    ir.Apply(op="index", args=(ir.Read(var=s.var), index)),
                    ir.Apply(op="set", args=items),
                ] if key is not ANY and _key(index, keys) == key:
                    return [(key, _key(x, keys)) for x in items if value.op == "union"]
    return [(key, _key(value, keys) if isinstance(value.type, types.Sort) else ANY)]


def list_reads(instance: Instance, e: ir.Expr, keys: Keys) -> Iterator[Access]:
    """Yields the reads of an expression: of one key for `x[i]` and `i in x`, and else of ANY."""
    whole = index = e
    if isinstance(e, ir.Apply) and e.op == "index":
        whole, index = e.args
    elif isinstance(e, ir.Apply) and e.op == "member" and isinstance(e.args[1].type, types.Set):
        index, whole = map(_without_conversions, e.args)
    if whole is not e and isinstance(whole, ir.Read):
        yield Access(whole.var, _key(index, keys), Mode.READ)
        yield from list_reads(instance, index, keys)
    elif isinstance(e, ir.Read):
        yield Access(e.var, ANY, Mode.READ)
    elif isinstance(e, ir.Let):
        yield from list_reads(instance, e.value, keys)
        yield from list_reads(instance, e.body, {**keys, e.name: _key(e.value, keys)})
    else:
        if isinstance(e, ir.Sent):
            yield Access(instance.messages[e.message].var, ANY, Mode.READ)
        if isinstance(e, BINDERS) and e.name in keys:
            keys = {**keys, e.name: ANY}
        for part in parts(e):
            yield from list_reads(instance, part, keys)


def list_entries(
    instance: Instance, body: tuple[ir.Stmt, ...], local: str
) -> Iterator[tuple[str, bool]]:
    """The variables that a block uses, and whether it is only their entry for a local name."""
    own = Argument(local)
    keys: Keys = {local: own}
    for s in statements(body):
        read = list(expressions_of(s))
        if isinstance(s, ir.Assign) and (items := _list_changed_items(s)):
            read = list(items)
            yield from ((s.var, _key(x, keys) == own) for x in items)
        elif isinstance(s, ir.Assign):
            # A connection has an entry for both of its ends.
            path = s.path if instance.vars[s.var].hidden else s.path[:1]
            yield s.var, any(not isinstance(x, str) and _key(x, keys) == own for x in path)
        for name, key, _ in (x for e in read for x in list_reads(instance, e, keys)):
            if instance.vars[str(name)].hidden not in ("network", "connection"):
                yield str(name), key == own
        if isinstance(s, ir.LetStmt | ir.Choose | ir.For):
            keys[s.name] = _key(s.value, keys) if isinstance(s, ir.LetStmt) else ANY


def is_plain_write(s: ir.Stmt, local: str) -> bool:
    """Is it like `S -= {c}` or `x[c] := 0`, for this local name?"""
    if not isinstance(s, ir.Assign):
        return False
    is_constant = isinstance(_without_conversions(s.value), ir.Const)
    indexes = s.path if is_constant else _list_changed_items(s)
    names = [isinstance(x, ir.Expr) and _key(x, {local: Argument(local)}) for x in indexes]
    return names == [Argument(local)]


def _with_places(call: ActionCall, arguments: dict[Any, Value]) -> dict[Any, Value]:
    return arguments | {n: arguments[name] for name, n in call.fields.items() if name in arguments}


def _instantiate(template: Footprint, arguments: dict[str, Any]) -> Iterator[Access]:
    return (Access(target, _fill_in(key, arguments), mode) for target, key, mode in template)


def _fill_in(key: Any, arguments: dict[Any, Any]) -> Any:
    if type(key) is Parts:
        values = tuple(_fill_in(x, arguments) for x in key.keys)
        return ANY if ANY in values else values
    return arguments.get(key.name, ANY) if type(key) is Argument else key
