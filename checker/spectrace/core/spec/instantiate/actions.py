"""Turns the actions and message handlers of a spec into the transitions of an instance.

binder.py specializes them for the instance's sizes and faults. An action that is declared in a
process also gets the parameter `self`, unless there is a single such process, and first a guard
that the instance's faults allow the process to run. The instance may override an action's fairness.

The module also builds the statements that initialize a process or restart it after a crash, and the
rules by which a handler's `discard` removes useless messages from the network.
"""

from __future__ import annotations

from spectrace.core.spec.instantiate.binder import Binder
from spectrace.core.spec.instantiate.connections import Connections
from spectrace.core.spec.instantiate.discard import DiscardRule
from spectrace.core.spec.instantiate.ends import Ends
from spectrace.core.spec.instantiate.network import limit_messages
from spectrace.core.spec.instantiate.restart import restart_of
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Transition, Var, check_finite, sort_by_dependency
from spectrace.core.spec.typed.model import Action, Fairness, InstanceDecl


class ActionBinder:
    """Makes actions from their declarations.

    `variables`: those of the instance. `decl`: its declaration.
    """

    def __init__(self, binder: Binder, variables: dict[str, Var], decl: InstanceDecl) -> None:
        self.binder = binder
        self.model = binder.model
        self.variables = variables
        self.decl = decl
        self.connections: Ends | None = None  # set for a tcp network, once it is declared

    def action(self, action: Action) -> Transition:
        """The action, with the conditions under which its process can take steps."""
        params: tuple[tuple[str, types.Type], ...] = ()
        head: list[ir.Require] = []
        if self.connections:
            action = self.connections.extend(action)
        if action.process:
            params, me = self.binder.process_identity(action.process)
            head = self.binder.running_guards(action.process, me)
        params += tuple((n, self.binder.type(t)) for n, t in action.params)
        for _, t in params:
            self.binder.check_sizes(t, action)
            check_finite(t, ir.Node(span=action.span))
        env = dict(params)
        if action.receive:
            env |= self.binder.messages[action.receive.message].bound_types(action.receive)
        kind = "handler" if action.receive or action.peer else "action"
        body = (*head, *self._bind_block(action.body, env))
        return Transition(
            action.name,
            params,
            body,
            action.process,
            action.receive,
            kind,
            self._fair(action),
            action.drawn,
            (action.process, action.peer) if action.process and action.peer else (),
            self._limit_numbers(action, params),
            span=action.span,
        )

    def _limit_numbers(
        self, action: Action, params: tuple[tuple[str, types.Type], ...]
    ) -> ir.Expr | None:
        if not (action.process and action.peer and isinstance(self.connections, Connections)):
            return None
        end = self.connections.make_end(action.process, action.peer, "self", action.params[0][0])
        return self.connections.limit_numbers(end, ir.Local(params[-1][1], params[-1][0]))

    def _bind_block(
        self, body: tuple[ir.Stmt, ...], env: dict[str, types.Type]
    ) -> tuple[ir.Stmt, ...]:
        return limit_messages(self.binder, self.binder.block(body, env))

    def _fair(self, action: Action) -> tuple[Fairness, ...]:
        """The fairness of an action: as the instance declares it, else as the action does.

        Where items conflict, the more specific one wins, whatever their order.
        """
        own = ("on", action.receive.message) if action.receive else ("action", action.name)
        if action.peer and action.span is None:  # it stands for a missing `on disconnect`
            return action.fair
        if action.peer:
            own = ("on", "disconnect")
        conditions: list[Fairness] | None = None
        # From the least to the most specific. `decl.fair` has triples of a kind, a name, and a
        # `Fairness`, which is None for `unfair`.
        for selector in (("process", action.process), ("steps", action.steps), own):
            items = [fair for kind, name, fair in self.decl.fair if (kind, name) == selector]
            if items:
                kept = [f for f in conditions or () if not any(_overrides(x, f) for x in items)]
                conditions = [*kept, *filter(None, items)]
        return action.fair if conditions is None else tuple(conditions)

    def begin(self, process: str, me: ir.Expr) -> list[ir.Stmt]:
        """The statements that initialize the variables of the process `me`."""
        own = {v.name for v in self.variables.values() if v.process == process}
        return self._initialize(own, me)

    def restart(self, process: str) -> tuple[ir.Stmt, ...]:
        """The statements that reset the volatile variables of a process and run `on restart`."""
        params, me = self.binder.process_identity(process)
        restart = restart_of(self.model, self.decl, process)
        reset = {v.name for v in restart.reset}
        body = self.connections.connect(restart.body, process) if self.connections else restart.body
        return (*self._initialize(reset, me), *self._bind_block(body, dict(params)))

    def _initialize(self, names: set[str], me: ir.Expr) -> list[ir.Stmt]:
        own = [v for v in self.variables.values() if v.name in names]
        return [
            s
            for v in sort_by_dependency(own)
            for s in v.begin(me if v.keyed else None, f"{v.name}#reset")
        ]

    def discards(self) -> list[DiscardRule]:
        """The `discard` conditions. Only a message with a single handler can be discarded."""
        rules = []
        for handler in self.model.actions:
            receive = handler.receive
            if not receive or receive.discard is None or not handler.process:
                continue
            if len(self.model.handlers[receive.message]) != 1:
                continue
            message = self.binder.messages[receive.message]
            params, me = self.binder.process_identity(handler.process)
            names = message.bound_fields(receive)
            # The receiver is then the addressee. Otherwise the rule quantifies over all receivers.
            if message.to and params:
                names["self"] = message.field("to")
            useless = self.binder.expr(receive.discard, dict(params) | message.bound_types(receive))
            network = ir.Read(self.variables[message.var].type, message.var)
            rules.append(DiscardRule(message.name, message.full, network, names, me, useless))
        return rules


def _overrides(specific: Fairness | None, general: Fairness) -> bool:
    """Does a more specific item of fairness replace a general one, rather than add to it?

    It does if it is `unfair`, given as None, or if it would have no effect beside the general one.
    """
    if specific is None:
        return True
    return general.strong >= specific.strong and general.joint <= specific.joint
