"""Runs the actions and faults of a spec symbolically, for a proof for any size.

Execution starts in an arbitrary state, and yields paths, each with a condition and a new state
(paths.py). Parameters, the received message and choices are fresh constants of the solver. A path
forks at an `if`, and for each variant of such a value: an optional parameter is either `none` or a
constant. Where an evaluation error is possible, a further path goes to `self.faults`, and the proof
must show that none of those can be taken.

Unless the spec counts a kind of message (copies.py), receiving it from a bag or channel forks too:
another copy may remain, or this was the last one.

Despite its name, `self.faults` has nothing to do with crashes and losses. The number of crashes is
not limited, stopped processes may continue, and the spec's `bound` on states is ignored. This only
adds steps, so proofs remain valid.

The base classes have assignments and `send` (writing.py), `for` (loops.py), and these helpers:

    _here(path)                evaluates expressions in the state at the end of a path
    _require(path, c)          goes on where c holds, and adds the other path to `self.faults`
    _require_defined(path, e)  does that for the condition that evaluating e is no error

In contrast, `path.assume(c)` just drops the other path, as the spec's `require` statement does.
`self.theory` encodes types and values for the solver, and `self.decl` is the declaration of the
instance, which lists its faults. A suffix such as `#fault` keeps a name apart from the spec's own.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial

from spectrace.core.interface.spec import Action, Receive, VarDecl, ir, restart_of, types
from spectrace.proofs.smt.always import keeps_order
from spectrace.proofs.smt.unbounded.channels import drop_or_repeat, list_ends, receive_next
from spectrace.proofs.smt.unbounded.copies import Copies
from spectrace.proofs.smt.unbounded.extremes import ExtremeNamer
from spectrace.proofs.smt.unbounded.initial import has_initial_value
from spectrace.proofs.smt.unbounded.loops import SymbolicLoops
from spectrace.proofs.smt.unbounded.ordered_loops import has_order, remove_order
from spectrace.proofs.smt.unbounded.paths import ActionPath, SymbolicStep
from spectrace.proofs.smt.unbounded.removal import DiscardCondition, Discarded
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    fresh_const,
    implies,
    is_false,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.network import WILDCARD
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Cut,
    NotEncodable,
    Opt,
    Term,
    Value,
    located_at,
)
from spectrace.proofs.smt.unbounded.terms.state import Symbols
from spectrace.proofs.smt.unbounded.theories.byzantine import is_byzantine


class SymbolicExecutor(SymbolicLoops):
    """Runs actions and faults."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.discarded = Discarded(self.model)

    def execute(self, step: SymbolicStep) -> tuple[list[ActionPath], list[ActionPath]]:
        """The paths that complete a step, and those that end in an evaluation error."""
        if step.kind == "crash":
            completed = self._crash(step)
        elif step.action is None:
            completed = self._fault_paths(step)
        else:
            completed = self._action(step.action)
        return [self._discard(step, path) for path in completed], self.faults

    def _empty_path(self) -> ActionPath:
        return ActionPath((), self.state, self.net, {})

    def _discard(self, step: SymbolicStep, path: ActionPath) -> ActionPath:
        """Removes the messages that their handlers discard after a step.

        An undefined `discard` condition is an evaluation error.
        """
        here = self._here(path)
        for message in self.discarded.affected_by(step):
            discard = DiscardCondition(here, self.discarded.handlers[message])
            path = self._require(path, negation(discard.exists(path.net, discard.is_undefined)))
            path = replace(path, net=discard.without(path.net, discard.is_discarded))
        return path

    def _action(self, action: Action) -> Iterator[ActionPath]:
        """Yields the paths through an action or handler, for any values of its parameters."""
        params = [*self._self_param(action.process), *action.params]
        for chosen in self._with_params(self._empty_path(), params):
            path = self._correct(action.process, chosen)
            if action.receive is None:
                yield from self.run(action.body, path)
            elif keeps_order(self.model, self.decl) and self.model.name_ghosts(
                action.receive.message
            ):
                senders = self.model.messages[action.receive.message].sender
                sender = [(action.receive.sender or "", senders)] if senders else []
                for bound in self._with_params(path, sender):
                    received = receive_next(self.theory, action.receive, bound)
                    yield from self.run(action.body, received)
            else:
                for received in self._receive(action.receive, path):
                    yield from self.run(action.body, received)

    def _correct(self, process: str | None, path: ActionPath) -> ActionPath:
        """The path on which the process `self` is not Byzantine."""
        if process not in self.theory.byzantine.values:
            return path
        is_faulty = self._here(path).formula(is_byzantine(self.model, process), path.env)
        return path.assume(negation(is_faulty))

    def _self_param(self, process: str | None) -> list[tuple[str, types.Type]]:
        """The parameter `self`, if the process has identities."""
        ident = self.model.processes[process].ident if process else None
        return [("self", ident)] if ident is not None else []

    def _with_params(
        self, path: ActionPath, params: list[tuple[str, types.Type]]
    ) -> Iterator[ActionPath]:
        """Binds the parameters to fresh constants: a path for each combination of variants."""
        if not params:
            yield path
            return
        (name, t), *rest = params
        if self.model.is_symbolic and isinstance(t, types.Set | types.MapOf):
            # Unlike a box, symbols of its own have the limits of t, by which it can be listed.
            value = Symbols(self.theory, "chosen ").value(name, t)([])
            bound = path.bind(name, value)
            if isinstance(t, types.MapOf):
                bound = bound.assume(self.theory.fits(t, value))
            yield from self._with_params(bound, rest)
            return
        for alternative in self.theory.alternatives(t):
            constants = [fresh_const(sort, name.split("#")[0]) for sort in alternative.sorts]
            value = alternative.make(constants)
            bound = path.bind(name, value, constants).assume(self.theory.fits(t, value))
            yield from self._with_params(bound, rest)

    def _receive(self, receive: Receive, path: ActionPath) -> Iterator[ActionPath]:
        """The paths on which a handler receives a message from the network."""
        message = self.model.messages[receive.message]
        # `names` has a name for each field of the stored message: the payload, then the receiver
        # and the sender if it has them. The receiver is `self`, which is already bound.
        names = list(receive.fields)
        if message.to:
            names.append("self")
        if message.sender:
            names.append(receive.sender or "from#message")
        fields = zip(names, self.theory.relations.fields(message.name), strict=True)
        params = [(name, t) for name, (_, t) in fields if name != "self"]
        for bound in self._with_params(path, params):
            receiver = bound.env.get("self")
            # The type of the address may span the ranges of several processes.
            if receiver is not None and message.to is not None:
                _, receiver = self.theory.narrow(message.to, receiver)
            values = [receiver if name == "self" else bound.env[name] for name in names]
            received = bound.assume(self._in_network(receive.message, values))
            if self.model.network.kind == "set":
                yield received
            else:
                yield from self._take_copy(receive.message, values, received)

    def _take_copy(self, message: str, values: list[Value], path: ActionPath) -> list[ActionPath]:
        """Returns the paths on which one copy of this message leaves the network."""
        kind = Copies(self.theory, message)
        if message in self.theory.relations.counted:
            return [replace(path, net=kind.take(path.net, values))]
        return [path, replace(path, net=kind.without(path.net, kind.matcher(values)))]

    def _fault_paths(self, step: SymbolicStep) -> Iterator[ActionPath]:
        """The paths on which a message is lost or duplicated, or a process stops."""
        if step.kind == "stop":
            yield self._empty_path()
        for message in step.messages:
            if self.theory.keeps_order and self.model.name_ghosts(message):
                ends = list_ends(self.theory, message)
                for bound in self._with_params(self._empty_path(), ends):
                    yield drop_or_repeat(self.theory, message, step.kind == "loss", bound)
                continue
            params = [(f"{name}#fault", t) for name, t in self.theory.relations.fields(message)]
            for bound in self._with_params(self._empty_path(), params):
                values = [bound.env[name] for name, _ in params]
                path = bound.assume(self._in_network(message, values))
                if step.kind == "loss":
                    yield from self._take_copy(message, values, path)
                elif message in self.theory.relations.counted:
                    yield replace(path, net=Copies(self.theory, message).add(path.net, values))
                else:
                    yield path

    def _in_network(self, message: str, values: list[Value]) -> Formula:
        """Returns the formula that a message with these fields is in the network.

        A field that is None may be anything. `self.net` takes the tag of each field's
        variant, such as "none", and the solver's terms for the scalars of which the fields
        consist.
        """
        tags: list[str] = []
        scalars: list[Value] = []
        conditions = []
        for value, (_, t) in zip(values, self.theory.relations.fields(message), strict=True):
            if value is None:
                tags.append(WILDCARD)
                continue
            # The value was built from one variant, so only one form is possible.
            form = next(f for f in self.theory.decompose(t, value) if not is_false(f.condition))
            conditions.append(form.condition)
            tags.append(form.tag)
            scalars += form.scalars
        present: Formula = self.theory.with_terms(scalars, partial(self.net, message, tuple(tags)))
        return both(all_of(conditions), present)

    def run(self, body: tuple[ir.Stmt, ...], path: ActionPath) -> Iterator[ActionPath]:
        """Every path through a block."""
        if any(is_false(g) for g in path.guards):
            return
        if not body:
            yield path
            return
        for following in self._step(body[0], path):
            yield from self.run(body[1:], following)

    def _step(self, s: ir.Stmt, path: ActionPath) -> Iterator[ActionPath]:
        with located_at(s):
            if self.theory.numbers and not (isinstance(s, ir.For) and has_order(s)):
                with suppress(NotEncodable):  # the statement may not need that value
                    s, path = self._name_extremes(s, path)
            yield from self._statement(s, path)

    def _name_extremes(self, s: ir.Stmt, path: ActionPath) -> tuple[ir.Stmt, ActionPath]:
        namer = ExtremeNamer(self.model)
        named = namer.rewrite(s)
        if isinstance(s, ir.LetStmt) and list(namer.names) == [s.value]:  # it has a name
            return s, path
        for extreme, name in namer.names.items():
            here = self._here(path)
            is_defined = here.defined(extreme, path.env)
            path = self._bind_number(path, name.name, here.value(extreme, path.env), is_defined)
        return named, path

    def _statement(self, s: ir.Stmt, path: ActionPath) -> Iterator[ActionPath]:
        here = self._here(path)
        match s:
            case ir.Require():
                yield self._filter(path, s.cond)
            case ir.LetStmt():
                yield self._let(s, path)
            case ir.SetFlag():
                yield path.bind(s.name, here.value(ir.Const(types.BOOL, s.value), {}))
            case ir.Assign():
                yield self._assign(s, path)
            case ir.Send():
                operands = (*s.args, s.to) if s.to else s.args
                path = self._require_defined(path, *operands)
                path = self._require(path, self._sendable(s, path, path.env))
                yield replace(path, net=self._sent(s, path, path.env, path.net))
            case ir.IfStmt():
                path = self._require_defined(path, s.cond)
                condition = here.formula(s.cond, path.env)
                yield from self.run(s.then, path.assume(condition))
                yield from self.run(s.orelse, path.assume(negation(condition)))
            case ir.Choose():
                yield from self._choose(s, path)
            case ir.For() if has_order(s):
                yield from self.run(remove_order(self.model, (s,)), path)
            case ir.ForAll():
                yield self._for_all(s, path)
            case _:
                raise AssertionError(s)

    def _let(self, s: ir.LetStmt, path: ActionPath) -> ActionPath:
        """Binds a name to a value.

        A maximum or minimum of integers is a `Cut`, which is known only by quantified comparisons.
        It gets a constant here, so that these are not repeated at each use.
        """
        path = self._require_defined(path, s.value)
        return self._bind_number(path, s.name, self._here(path).value(s.value, path.env), TRUE)

    def _bind_number(
        self, path: ActionPath, name: str, value: Value, is_defined: Formula
    ) -> ActionPath:
        number = value.value if isinstance(value, Opt) else value
        # `theory.numbers` says that ranges are encoded as the solver's integers.
        if not (isinstance(number, Cut) and self.theory.numbers):
            return path.bind(name, value)
        constant = fresh_const(number.sort, ir.base_name(name))
        is_equal = implies(is_defined, self.theory.equals_term(number, constant))
        if isinstance(value, Opt):  # an absent maximum equals no number
            named = path.assume(implies(value.present, is_equal))
            return named.bind(name, Opt(value.present, Term(constant)), [constant])
        return path.assume(is_equal).bind(name, Term(constant), [constant])

    def _filter(self, path: ActionPath, condition: ir.Expr) -> ActionPath:
        """The path on which a condition is defined and true."""
        path = self._require_defined(path, condition)
        return path.assume(self._here(path).formula(condition, path.env))

    def _choose(self, s: ir.Choose, path: ActionPath) -> Iterator[ActionPath]:
        """Yields the paths on which `choose` binds an element of its domain that passes `where`."""
        here = self._here(path)
        # If the domain is a declared family of quorums, the choice is one constant of its own sort,
        # and the name stands for that quorum's members.
        if family := here.quorum_family(s.domain):
            quorum = fresh_const(self.theory.quorums.sort(family), s.name.split("#")[0])
            path = path.assume(self.theory.quorums.nonempty(family))
            yield self._filter(
                path.bind(s.name, self.theory.quorums.members(family, quorum), [quorum]), s.where
            )
            return
        path = self._require_defined(path, s.domain)
        for bound in self._with_params(path, [(s.name, s.type)]):
            in_domain = here.membership(s.domain, path.env)(bound.env[s.name])
            yield self._filter(bound.assume(in_domain), s.where)

    def _crash(self, step: SymbolicStep) -> Iterator[ActionPath]:
        """Resets volatile variables, then restarts the process."""
        assert step.process
        chosen = self._with_params(self._empty_path(), self._self_param(step.process))
        paths = [self._correct(step.process, path) for path in chosen]
        restart = restart_of(self.model, self.decl, step.process)
        for var in restart.reset:
            paths = [after for path in paths for after in self._reset(var, path)]
        for path in paths:
            yield from self.run(restart.body, path)

    def _reset(self, var: VarDecl, path: ActionPath) -> Iterator[ActionPath]:
        """Resets a variable. If its initial value is chosen, each variant gives a path."""
        here = self._here(path)
        if not var.choice:
            path = self._require(path, has_initial_value(here, var, path.env))
            yield self._assign_own_cell(
                var, path, here.fit(var.cell, here.value(var.init, path.env))
            )
            return
        name = var.name + "#reset"
        for bound in self._with_params(path, [(name, var.cell)]):
            value = bound.env[name]
            defined = self._require(bound, has_initial_value(here, var, bound.env, value))
            is_offered = here.membership(var.init, bound.env)(value)
            yield self._assign_own_cell(var, defined.assume(is_offered), value)

    def _assign_own_cell(self, var: VarDecl, path: ActionPath, value: Value) -> ActionPath:
        """Assigns to the variable's entry for `self`, or to all of it if there are no
        identities."""
        process = path.env.get("self")
        if process is None:
            return path.assign(var.name, value)
        return path.assign(var.name, self.theory.with_entry(path.state[var.name], process, value))
