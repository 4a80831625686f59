"""Binds the actions of an instance, adding the statements that depend on the acting process."""

from __future__ import annotations

from spectrace.core.instantiate.binder import Binder
from spectrace.core.instantiate.discard import DiscardRule
from spectrace.core.instantiate.network import limit_messages
from spectrace.core.instantiate.restart import restart_of
from spectrace.core.typed import ir, types
from spectrace.core.typed.instance import Transition, Var, check_finite, sort_by_dependency
from spectrace.core.typed.model import Action, Fairness, InstanceDecl
from spectrace.core.typed.operators.table import apply


class ActionBinder:
    """Makes actions from their declarations.

    `variables`: those of the instance. `decl`: its declaration.
    """

    def __init__(self, binder: Binder, variables: dict[str, Var], decl: InstanceDecl) -> None:
        self.binder = binder
        self.model = binder.model
        self.variables = variables
        self.decl = decl

    def action(self, a: Action) -> Transition:
        """The action, with the conditions under which its process can take steps."""
        params: list[tuple[str, types.Type]] = []
        env: dict[str, types.Type] = {}
        head: list[ir.Stmt] = []
        if a.process:
            own, me = self.process_identity(a.process)
            params += own
            head = self.running_guards(a.process, me)
        params += [(n, self.binder.type(t)) for n, t in a.params]
        for _, t in params:
            self.binder.check_enumerable(t, a)
        env.update(params)
        if a.receive:
            m = self.binder.messages[a.receive.message]
            env.update(zip(a.receive.fields, (t for _, t in m.payload.fields), strict=True))
            if a.receive.sender:
                assert m.sender
                env[a.receive.sender] = m.sender
        for _, t in params:
            check_finite(t, ir.Node(span=a.span))
        kind = "handler" if a.receive else "action"
        body = (*head, *self._bind_block(a.body, env))
        return Transition(
            a.name,
            tuple(params),
            body,
            a.process,
            a.receive,
            kind,
            self._fair(a),
            a.drawn,
            span=a.span,
        )

    def _bind_block(
        self, body: tuple[ir.Stmt, ...], env: dict[str, types.Type]
    ) -> tuple[ir.Stmt, ...]:
        return limit_messages(self.binder, self.binder.block(body, env))

    def _fair(self, a: Action) -> tuple[Fairness, ...]:
        """The fairness of an action: as the instance declares it, else as the action does."""
        own = ("on", a.receive.message) if a.receive else ("action", a.name)
        selectors = [("process", a.process), ("steps", a.steps), own]
        declared = [fair for kind, name, fair in self.decl.fair if (kind, name) in selectors]
        last = max((i for i, fair in enumerate(declared) if fair is None), default=-1)
        return tuple(f for f in declared[last + 1 :] if f) if declared else a.fair

    def process_identity(self, process: str) -> tuple[tuple[tuple[str, types.Type], ...], ir.Expr]:
        """The parameter for the identity of a process (none if it has no identities), and the
        identity itself.
        """
        ident = self.model.processes[process].ident
        if ident is None:
            t: types.Type = types.Enum(process, (process,))
            return (), ir.Const(t, process)
        t = self.binder.type(ident)
        return (("self", t),), ir.Local(t, "self")

    def running_guards(self, process: str, me: ir.Expr) -> list[ir.Stmt]:
        """The conditions that the process is neither stopped nor Byzantine."""
        faulty = [
            v
            for fault in ("stopped", "byzantine")
            if (v := self.variables.get(f"{fault} {process}"))
        ]
        return [
            ir.Require(apply("not", apply("in_set", me, ir.Read(v.type, v.name)))) for v in faulty
        ]

    def begin(self, process: str, me: ir.Expr) -> list[ir.Stmt]:
        """The statements that initialize the variables of the process `me`."""
        own = {v.name for v in self.variables.values() if v.process == process}
        return self._initialize(own, me)

    def restart(self, process: str) -> tuple[ir.Stmt, ...]:
        """The statements that reset the volatile variables of a process and run `on restart`."""
        params, me = self.process_identity(process)
        restart = restart_of(self.model, self.decl, process)
        reset = {v.name for v in restart.reset}
        return (*self._initialize(reset, me), *self._bind_block(restart.body, dict(params)))

    def _initialize(self, names: set[str], me: ir.Expr) -> list[ir.Stmt]:
        own = [v for v in self.variables.values() if v.name in names]
        return [
            s
            for v in sort_by_dependency(own)
            for s in v.begin(me if v.keyed else None, f"{v.name}#reset")
        ]

    def discards(self) -> list[DiscardRule]:
        """The `discard` conditions of the handlers.

        Only a message with a single handler can be discarded.
        """
        found = []
        for h in self.model.actions:
            if (
                h.receive
                and h.receive.discard is not None
                and h.process
                and len(self.model.handlers[h.receive.message]) == 1
            ):
                m = self.binder.messages[h.receive.message]
                params, me = self.process_identity(h.process)
                fields = dict(zip(h.receive.fields, m.payload.fields, strict=True))
                env = {**dict(params), **{local: t for local, (_, t) in fields.items()}}
                names = {local: name for local, (name, _) in fields.items()}
                if h.receive.sender:
                    assert m.sender
                    env[h.receive.sender] = m.sender
                    names[h.receive.sender] = "from"
                if m.to and params:
                    names["self"] = "to"
                useless = self.binder.expr(h.receive.discard, env)
                found.append(
                    DiscardRule(
                        m.name,
                        m.full,
                        ir.Read(self.variables[m.var].type, m.var),
                        names,
                        me,
                        useless,
                    )
                )
        return found
