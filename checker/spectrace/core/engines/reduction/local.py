"""Isolates one process from a spec, so that `--reduce` can list its local states and merge them.

A process reads only its own variables, its parameters and the received message, so its steps can be
enumerated without the other processes, for every message that may arrive. This module rewrites its
actions for that, and finds out what properties and other processes observe of its variables, since
states that differ there must not be merged.

The rewriting removes whatever touches the rest of the state:

- Updates of the network are dropped; each `send` remains.
- An assignment to a ghost becomes a note: the `send` of a pseudo-message with the local values
  that it reads. So a ghost that records `ballot` keeps states with different ballots apart,
  although the ghost itself is not computed.
- An `if` that reads something outside the process may take either branch.

Where that is not enough, `NotIsolated` is raised, and the process stays unreduced.

graph.py runs the rewritten actions. Two local states are merged only if their steps make the same
choices, send the same messages and notes, have the same errors, and lead to merged states.

A variable is keyed if its process has several instances: it is then a map, and the process reads
`x[self]`. A hidden variable is one that the checker adds. Its `hidden` says what it is for:

    "network"   the messages in transit
    "fault"     crashes and other failures that the spec allows
    "bound"     whether a step leaves the bound of the search; it is treated like a ghost

Apart from that label, to fault means to have an evaluation error. A guard is a `require` or a
`choose`, either of which may disable a step. A handler's `discard` condition removes messages from
a set network. `sent` is the spec's operator that asks whether a message has been sent.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from spectrace.core.engines.reduction.residue import inline_lets, subexpressions
from spectrace.core.spec.instantiate.binder import bind_expression
from spectrace.core.spec.lower.total import TotalExpressions
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.spec.semantics.formulas import written_formula
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.antecedents import list_antecedents
from spectrace.core.spec.typed.build import elem
from spectrace.core.spec.typed.instance import FORGED, Instance, MessageType, Transition, Var
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, fresh_name
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant
from spectrace.core.spec.typed.traversal import (
    assigned_variables,
    expressions_of,
    free_names,
    parts,
    reads,
    statements,
)
from spectrace.core.spec.typed.types import BOOL

# The kinds of actions that are steps of a process's local graph.
OWN_KINDS = ("action", "handler", "crash")


@dataclass(frozen=True)
class IsolatedProcess:
    """A process that can be analysed in isolation."""

    name: str
    variables: tuple[str, ...]
    identity: types.Type | None  # the type of `self`
    actions: tuple[Transition, ...]
    discards: tuple[Transition, ...]  # the discard conditions of its handlers, as guarded actions
    notes: dict[str, MessageType]  # the types of its pseudo-messages, by name
    visible: frozenset[str]  # its variables whose values must be equal in merged states
    conditions: tuple[ir.Expr, ...]  # the state predicates that read its variables

    @property
    def keyed(self) -> bool:
        return self.identity is not None


class NotIsolated(Exception):
    """A process cannot be analysed in isolation; the message says why."""


# what expressions read


def find_queried(e: ir.Expr) -> set[str]:
    """The kinds of messages that the expression queries with `sent`."""
    return {x.message for x in subexpressions(e) if isinstance(x, ir.Sent)}


class ReadClassifier:
    """Separates reads of a process's own variables from reads of other variables.

    `process` is None for a global action. Ghosts never count as a process's own variables.
    """

    def __init__(self, instance: Instance, process: str | None) -> None:
        self.instance = instance
        self.process = process

    def match_own_variable(self, e: ir.Expr) -> str | None:
        """Returns the variable's name if `e` is a read of one of the process's own, and else None.

        Such a read is `x[self]` for a keyed variable, and plain `x` in a single process.
        """
        match e:
            case ir.Apply(
                op="index", args=(ir.Read(var=name, primed=False), ir.Local(name="self"))
            ):
                variable = self.instance.vars[name]
                has_own_form = variable.keyed
            case ir.Read(var=name, primed=False):
                variable = self.instance.vars[name]
                has_own_form = bool(self.process) and not variable.keyed
            case _:
                return None
        if has_own_form and variable.process == self.process and not variable.ghost:
            return name
        return None

    def find_own_reads(self, e: ir.Expr) -> Iterator[ir.Expr]:
        """The reads of the process's own variables in `e`.

        Any other read of a keyed variable, such as `x` or `x[p]`, may include this process's entry,
        so it counts as `x[self]`.
        """
        if self.match_own_variable(e):
            yield e
        elif isinstance(e, ir.Read) and isinstance(e.type, types.MapOf):
            cell = apply("index", e, ir.Local(e.type.key, "self"))
            if self.match_own_variable(cell):
                yield cell
        else:
            for part in parts(e):
                yield from self.find_own_reads(part)

    def find_foreign(self, e: ir.Expr) -> set[str]:
        """The variables read other than as the process's own."""
        if self.match_own_variable(e):
            return set()
        if isinstance(e, ir.Read):
            return {e.var}
        return {v for part in parts(e) for v in self.find_foreign(part)}


# the system around the processes


@dataclass(frozen=True)
class Surroundings:
    """What properties and other processes observe.

    A variable is `visible` if a step property or an action reads it from outside its process. Its
    value must then be equal in merged states. A state predicate only has to give the same result.
    """

    visible: frozenset[str]
    conditions: tuple[ir.Expr, ...]  # the state predicates
    queried: frozenset[str]  # the kinds of messages that are queried with `sent`


def find_surroundings(instance: Instance, forged: bool) -> Surroundings:
    """Collects what the properties and actions read from outside each process.

    `forged`: include the `sent` queries of Byzantine actions, which forge only unsent messages.
    Forging a useless message again is a stuttering step, so they matter only if such steps are
    kept.
    """
    steps = [p.expr for p in instance.properties if p.kind == "step"]
    # `asked` gives all that is evaluated in each state: invariants, the bound, `terminal` and so
    # on. Of a temporal property it keeps only the evaluation errors.
    observers = [p.expr for p, _ in replace(instance, temporal=()).asked()]
    observers += [e for prop in instance.temporal for e in list_temporal_observers(prop)]
    if instance.temporal:  # this search also looks for vacuous properties
        observers += [antecedent.condition for _, antecedent in list_antecedents(instance)]
    conditions = tuple(map(inline_lets, observers))
    visible = {v for e in steps for v in reads(e)}
    # `in_flight` reads the variables of the network.
    visible |= {v for e in conditions for v in reads(e) if instance.vars[v].hidden == "network"}
    queried = {m for e in (*steps, *conditions) for m in find_queried(e)}
    for action in instance.actions:
        reader = ReadClassifier(instance, action.process)
        if (discarded_if := bind_discard_condition(instance, action)) is not None:
            visible |= reader.find_foreign(discarded_if)
        for s in statements(action.body):
            if _updates_network(instance, s) and instance.network == "set":
                # Such an update only removes discarded messages. What their conditions read is
                # collected above.
                continue
            for e in expressions_of(s):
                visible |= reader.find_foreign(e)
                if forged or action.kind != "byzantine":
                    queried |= find_queried(e)
    return Surroundings(frozenset(visible), conditions, frozenset(queried))


def list_temporal_observers(prop: Temporal) -> Iterator[ir.Expr]:
    """Yields each condition of a property as a table of its values for all bound names.

    `forall n. P(n) leads_to Q(n)` gives `{(n, P(n)) for n}` and `{(n, Q(n)) for n}`.
    """

    def tabulate(formula: TemporalExpr) -> Iterator[ir.Expr]:
        if isinstance(formula, TemporalOp):
            for operand in formula.operands:
                yield from tabulate(operand)
        elif isinstance(formula, TemporalQuant):
            for inner in tabulate(formula.body):
                pair = apply("tuple", ir.Local(elem(formula.domain), formula.name), inner)
                yield ir.SetOf(types.Set(pair.type), formula.name, formula.domain, TRUE, pair)
        else:
            yield formula

    whole = prop.first if prop.kind == "recoverable" else written_formula(prop)
    for name, domain in reversed(prop.binders):
        whole = TemporalQuant("forall", name, domain, whole)
    return tabulate(whole)


def bind_discard_condition(instance: Instance, action: Transition) -> ir.Expr | None:
    """Returns the condition under which this handler's messages are removed from the network.

    Its free names are the handler's parameters, the message's fields and the sender. The result is
    None if the action removes no messages in this way. See spec/instantiate/discard.py.
    """
    if not action.receive or action.receive.discard is None:
        return None
    # With several handlers, `discard` is only a guard.
    if len(instance.model.handlers[action.receive.message]) > 1:
        return None
    message_type = instance.messages[action.receive.message]
    env = dict(action.params)
    for local, (_, t) in zip(action.receive.fields, message_type.payload.fields, strict=True):
        env[local] = t
    if action.receive.sender and message_type.sender:
        env[action.receive.sender] = message_type.sender
    return bind_expression(instance, action.receive.discard, env)


def isolate_process(instance: Instance, name: str, observed: Surroundings) -> IsolatedProcess:
    """Returns a process with its actions rewritten to run alone. Raises NotIsolated."""
    reader = ReadClassifier(instance, name)
    notes = dict[str, MessageType]()
    own_variables = [
        v
        for v in instance.vars.values()
        if v.process == name and not v.ghost and v.hidden in ("", "local")
    ]
    for action in instance.actions:
        if action.process != name and any(
            v.name in assigned_variables(action.body) for v in own_variables
        ):
            raise NotIsolated(f"{action.name} changes variables of {name}")
    own_actions = [
        action for action in instance.actions if action.process == name and action.kind in OWN_KINDS
    ]
    actions = tuple(
        replace(action, body=_Body(reader, action, notes).block(action.body))
        for action in own_actions
    )
    discards = []
    for action in actions:
        condition = bind_discard_condition(instance, action)
        if condition is not None and condition != FALSE:
            discards.append(replace(action, body=(ir.Require(condition),)))
    names = frozenset(v.name for v in own_variables)
    conditions = tuple(e for e in observed.conditions if reads(e) & names)
    visible = names & observed.visible
    identity = _find_identity_type(own_variables, own_actions)
    variables = tuple(v.name for v in own_variables)
    return IsolatedProcess(
        name, variables, identity, actions, tuple(discards), notes, visible, conditions
    )


def _find_identity_type(variables: list[Var], actions: list[Transition]) -> types.Type | None:
    """The type of `self`; None for a single process, and for one without variables or actions."""
    for v in variables:
        if v.keyed and isinstance(v.type, types.MapOf):
            return v.type.key
    return dict(actions[0].params).get("self") if actions else None


class _Body:
    """Rewrites an action's body for isolation, as the module's docstring describes.

    The types of the new notes are added to `notes`, which all actions of the process share.
    """

    def __init__(
        self, reader: ReadClassifier, action: Transition, notes: dict[str, MessageType]
    ) -> None:
        self.reader = reader
        self.action = action
        self.notes = notes
        self.total = TotalExpressions(reader.instance)
        # Describes an earlier statement whose fault the isolated process would not see; or "".
        self.may_have_faulted = ""
        conditions = [s.cond for s in statements(action.body) if isinstance(s, ir.IfStmt)]
        self.branches_on_network = any(_reads_network(reader.instance, e) for e in conditions)

    def block(self, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
        return tuple(x for s in body for x in self.statement(s))

    def statement(self, s: ir.Stmt) -> Iterator[ir.Stmt]:
        """Yields what a statement becomes in isolation. Raises NotIsolated.

            an update of the network                 nothing
            an assignment to a ghost or the bound    a note
            an `if` that reads foreign variables     a free choice of its branches
            another foreign read, or a `sent`        NotIsolated
            anything else                            itself, with its blocks rewritten

        Statements must come in their order, since `may_have_faulted` carries over to later ones.
        """
        name = self.action.name
        variables = self.reader.instance.vars
        if _updates_network(self.reader.instance, s):
            return
        if isinstance(s, ir.Assign) and (
            variables[s.var].ghost or variables[s.var].hidden == "bound"
        ):
            yield self._note(s)
            return
        self._check_guard(s)
        foreign = {v for e in expressions_of(s) for v in self.reader.find_foreign(e)}
        if isinstance(s, ir.IfStmt) and foreign:
            yield from self._both_branches(s)
            return
        # The guards and counters that the checker adds for crashes and the like may stay: graph.py
        # runs the steps in a state where none has happened, so they disable no step.
        if isinstance(s, ir.Require | ir.Assign):
            foreign = {v for v in foreign if variables[v].hidden != "fault"}
        if foreign:
            raise NotIsolated(f"{name} reads `{min(foreign)}`")
        if kinds := sorted(m for e in expressions_of(s) for m in find_queried(e)):
            raise NotIsolated(f"{name} reads `sent {kinds[0]}`")
        match s:
            case ir.IfStmt():
                yield replace(s, then=self.block(s.then), orelse=self.block(s.orelse))
            case ir.For():
                yield replace(s, body=self.block(s.body))
                # In the next iteration, each guard of the body comes after all its other
                # statements.
                for next_iteration in statements(s.body):
                    self._check_guard(next_iteration)
            case ir.Send():
                yield s
                # An `if` on the network sees the messages sent before it, so the position of a send
                # matters, and not only the set of messages. A note records it.
                if self.branches_on_network:
                    yield self._note(s)
                if self.reader.instance.model.limited:
                    self.may_have_faulted = "a `send` that may exceed a capacity"
            case _:
                yield s

    def _both_branches(self, s: ir.IfStmt) -> Iterator[ir.Stmt]:
        """Allows both branches of an `if` that depends on the rest of the system, as a bound does.

        With an own variable x and a foreign g, `if x < g` becomes, in outline:

            send a note with x
            choose `read` from {x}
            choose `inside` from {false, true}
            if inside ... else ...

        The choice from {x} adds no step. It records x a second time, because a step that faults
        keeps its choices but not its notes.
        """
        note = self._note(s)
        yield note
        for value in note.args:
            yield ir.Choose(fresh_name("read"), value.type, apply("set", value), TRUE)
        either = ir.Local(BOOL, fresh_name("inside"))
        yield ir.Choose(either.name, BOOL, apply("all", attr=BOOL), TRUE)
        is_cut = any(map(describes_cut, reads(s.cond)))
        then = self._note_cut_branch(s.then) if is_cut else self.block(s.then)
        yield ir.IfStmt(either, then, self.block(s.orelse), span=s.span)

    def _note_cut_branch(self, body: tuple[ir.Stmt, ...]) -> tuple[ir.Stmt, ...]:
        """What follows an overflow leads to no state, so it only matters what it reads."""
        inner = frozenset(s.name for s in statements(body) if hasattr(s, "name"))
        before = self.may_have_faulted
        notes = tuple(self._note(s, inner) for s in statements(body))
        self.may_have_faulted = before  # each later guard is in such a branch, too
        return notes

    def _check_guard(self, s: ir.Stmt) -> None:
        """Rejects a guard that follows a statement whose fault is not detected in isolation.

        The real action would fault before the guard can disable it.
        """
        if self.may_have_faulted and isinstance(s, ir.Require | ir.Choose):
            raise NotIsolated(
                f"{self.action.name} has a `require` or `choose` after {self.may_have_faulted}"
            )

    def _note(self, s: ir.Stmt, unbound: frozenset[str] = frozenset()) -> ir.Send:
        """Returns a note with the local values that a statement reads, apart from its blocks.

        These are the process's own variables, and local names such as parameters. Each call adds a
        new type of note to `self.notes`. If the statement may fault, it also sets
        `may_have_faulted`, since the note does not evaluate what the statement does.
        """
        # `uncertain` lists the run-time checks of an expression that may fail.
        if any(self.total.uncertain(e) for e in expressions_of(s)) or self._may_index_sequence(s):
            self.may_have_faulted = "an assignment to a ghost that may fault"
        operands = list(expressions_of(s))
        if isinstance(s, ir.Assign) and self._may_index_sequence(s):  # the length matters, too
            variable = self.reader.instance.vars[s.var]
            target = ir.Read(variable.type, s.var)
            operands.append(apply("index", target, operands[0]) if variable.keyed else target)
        parts_read = dict.fromkeys(x for e in operands for x in self.reader.find_own_reads(e))
        for e in expressions_of(s):
            names = free_names(e) - {"", "self"} - unbound  # "" stands for a read of the state
            parts_read |= dict.fromkeys(
                x for x in subexpressions(e) if isinstance(x, ir.Local) and x.name in names
            )
        values = tuple(parts_read)
        name = f"ghost {len(self.notes)}"
        record = types.Record(name, tuple((str(i), e.type) for i, e in enumerate(values)))
        self.notes[name] = MessageType(name, record, record, None, None, "")
        return ir.Send(name, values, span=s.span)

    def _may_index_sequence(self, s: ir.Stmt) -> bool:
        """Whether the statement may assign to a sequence element, at an index out of range."""
        if not isinstance(s, ir.Assign):
            return False
        # `path` has the indices and fields of the target, as in `x[i].f`. `outer` has all types
        # that the next of them may select from.
        outer = [self.reader.instance.vars[s.var].type]
        for _ in s.path:
            if any(isinstance(t, types.Seq) for t in outer):
                return True
            outer = [inner for t in outer for inner in types.children(t)]
        return False


def _updates_network(instance: Instance, s: ir.Stmt) -> bool:
    """The marks of forgeries count too, since they follow from the sends and discards."""
    if not isinstance(s, ir.Assign):
        return False
    return instance.vars[s.var].hidden == "network" or s.var.startswith(FORGED)


def _reads_network(instance: Instance, e: ir.Expr) -> bool:
    return bool(find_queried(e)) or any(instance.vars[v].hidden == "network" for v in reads(e))
