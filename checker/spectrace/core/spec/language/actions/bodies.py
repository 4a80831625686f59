"""Turns the actions, handlers and `on restart` blocks of a file into those of a Model.

Each body is first typed and translated alone (statements.py). The declarations differ in what is
added around it:

- An action keeps its parameters. But one that ranges over a quorum family does not stay: a family
  is a set and not a type, so the parameter becomes a `choose` at the start of the body.
- A handler `on Vote(t) from s` becomes an action named `on Vote`, with a `Receive` that binds t and
  s. A second handler of that message in the process is `on Vote#2`.
- A procedure, which is a definition with a block, yields nothing, because its calls are inlined
  (procedures.py). It is read so that its errors are reported even if nothing calls it.

Then come the passes that need whole bodies: flow.py finds double assignments, commute.py checks
that the order of a `for` does not matter, counters.py protects the program counters of `steps`, and
../addresses.py makes it an evaluation error to send to a number that no process has.

Here `s` is the parsed syntax, `ir` the typed statements and expressions, and `m` the parts of a
Model. Errors are collected in `report`, and reading goes on after one, with the type `Unknown`
where need be. `report.at` is the declaration that is being checked.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import cached_property, partial

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.commute import Commute
from spectrace.core.spec.language.actions.counters import protect_counter
from spectrace.core.spec.language.actions.flow import Flow
from spectrace.core.spec.language.actions.sharing import check_sharing
from spectrace.core.spec.language.actions.statements import Statements
from spectrace.core.spec.language.actions.targets import assign_whole_option
from spectrace.core.spec.language.actions.variables import StoredLocals
from spectrace.core.spec.language.actions.versions import remove_variables
from spectrace.core.spec.language.addresses import check_gaps, ranges_of
from spectrace.core.spec.language.infer import Infer, make_checker
from spectrace.core.spec.language.names import Procedure, Process
from spectrace.core.spec.language.rules.lookup import check_global
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.syntax.trees import statements_in
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.wording import pluralize
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.operators.dictionaries import has_valid_dicts
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import Block, rewrite_statements
from spectrace.core.spec.typed.types import BOOL, Type, Unknown, has_dict

WITH_BLOCK = (s.ProcedureDecl, s.ActionDecl, s.Handler, s.Restart)


class ActionReader:
    """Reads the actions of one file into `actions` and `restarts`, after its definitions."""

    def __init__(self, types: TypeReader) -> None:
        self.types = types
        self.names = types.names
        self.report = types.report
        self.actions: list[m.Action] = []
        self.restarts: dict[str, Block] = {}  # by process
        self.locals = StoredLocals(self.names)
        self.dialled: dict[str, list[str]] = {}  # likewise

    def read(self, tree: s.File) -> None:
        """Translates every body of the file, and then runs the passes over whole bodies."""
        procedures = [(p, self._read_procedure(p)) for p in self.names.all_procedures()]
        for decl in tree.decls:
            self._read_declaration(decl)
        flow = Flow(self.names)
        loops = Commute(self.names)
        for procedure, body in procedures:
            flow.check(body, procedure)
            check_sharing(self.names, body)
            loops.check_loops(remove_variables(self.names, body))
        for body in [*(a.body for a in self.actions), *self.restarts.values()]:
            flow.check(body)
            check_sharing(self.names, body)
        self.actions = [replace(a, body=self._store(a.body, a.process)) for a in self.actions]
        self.restarts = {name: self._store(body, name) for name, body in self.restarts.items()}
        # Besides checking the loops, this rewrites their sums that could overflow midway.
        self._rewrite_bodies(loops.check_loops)
        self._rewrite_bodies(
            partial(rewrite_statements, f=partial(assign_whole_option, self.names))
        )
        self.actions = [protect_counter(self.names, a) for a in self.actions]
        # A number can lie between the identities of processes only if these have different ranges.
        if len(ranges_of(self.names.processes.values())) > 1:
            self._rewrite_bodies(partial(check_gaps, self.names))

    def _store(self, body: Block, process: str | None) -> Block:
        owner = self.names.processes[process] if process else None
        return self.locals.store(remove_variables(self.names, body), owner)

    def _rewrite_bodies(self, change: Callable[[Block], Block]) -> None:
        self.actions = [replace(a, body=change(a.body)) for a in self.actions]
        self.restarts = {process: change(body) for process, body in self.restarts.items()}

    def _checker(self, process: Process | None) -> Infer:
        """Returns a type checker with a new scope, for one body in a process or at the top
        level."""
        return make_checker(self.types, "process" if process else "action", process)

    def _read_declaration(self, decl: s.Decl) -> None:
        if isinstance(decl, s.ActionDecl):
            self._read_action(decl, None)
        # If two processes have the same name, only the one that `names` has recorded is read.
        if isinstance(decl, s.ProcessDecl) and self.names.processes[decl.name.name].decl is decl:
            process = self.names.processes[decl.name.name]
            for member in decl.members:
                match member:
                    case s.Dials():
                        self._read_dials(member, process)
                    case s.ActionDecl():
                        self._read_action(member, process)
                    case s.Handler() if self.names.is_disconnect(member):
                        self._read_disconnect(member, process)
                    case s.Handler():
                        self._read_handler(member, process)
                    case s.Restart():
                        infer = self._checker(process)
                        self.restarts[process.name] = Statements(infer).body(member.body)

    def _read_dials(self, d: s.Dials, process: Process) -> None:
        self.names.require_tcp("`dials`", d.span)
        for name in d.names:
            if name.name not in self.names.processes:
                kinds = self.names.processes
                self.report.unknown("E203", "process", name, kinds, "a kind of process")
                continue
            self.names.use(name.name, name.span)
            self.dialled.setdefault(process.name, []).append(name.name)
            if process.name in self.dialled.get(name.name, ()):
                text = f"{name.name} and {process.name} would each be the other's server"
                hint = "without `dials`, they are peers, and either may dial"
                self.report.error("E424", text, name.span, "a process that only listens", hint)

    def _read_procedure(self, b: Procedure) -> Block:
        """Checks the body of a procedure, even if it is never called."""
        self.report.at = b.decl.name.span
        infer = self._checker(b.process)
        for name, t in b.params:
            infer.declare(name, t, "the parameter")
        # `(b,)` is the stack of procedures that are being inlined, which starts with this one.
        return Statements(infer, (b,)).procedure(b)

    def _read_action(self, d: s.ActionDecl, process: Process | None) -> None:
        self.report.at = d.name.span
        self.names.actions.setdefault(d.name.name, []).append(d.name.span)
        infer = self._checker(process)
        params: list[tuple[str, Type]] = []
        choices: list[ir.Stmt] = []
        for f in d.params or []:
            # A parameter that ranges over a quorum family becomes a choice among its quorums.
            if isinstance(f.type, s.Named) and f.type.name in self.names.quorums:
                domain = check_global(infer, s.Name(f.type.span, f.type.name))
                local = infer.declare(f.name, element(domain.type), "the parameter")
                choices.append(ir.Choose(local.name, local.type, domain, TRUE, span=f.span))
            else:
                local = infer.declare(f.name, self.types.enumerable(f.type), "the parameter")
                params.append((local.name, local.type))
        # The values of a type are listed as those of its record, which may have a key twice.
        guards = [ir.Require(has_valid_dicts(ir.Local(t, x))) for x, t in params if has_dict(t)]
        body = (*choices, *guards, *Statements(infer).body(d.body))
        owner = process.name if process else None
        fair = _fair(d.fair)
        drawn = len(choices)  # how many statements at the start of the body stand for parameters
        action = m.Action(
            d.name.name, tuple(params), body, owner, None, fair, drawn, span=d.name.span
        )
        # `steps` is the name of the `steps` block that the action comes from, if any.
        self.actions.append(replace(action, steps=self.names.steps.get(d.span)))

    def _read_handler(self, h: s.Handler, process: Process) -> None:
        """Adds the action for a handler, and records the handler with its message in `names`.

        If the message is unknown, the body is still checked for errors, but no action is added.
        """
        self.report.at = h.message.span
        infer = self._checker(process)
        infer.scope.is_handler = True
        msg = self.names.messages.get(h.message.name)
        if msg is None:
            self.report.unknown("E207", "message", h.message, self.names.messages, "a message")
        else:
            msg.handlers.append((process, h))
            self.names.uses.refer(h.message.span, msg.decl.name.span)
        fields = self._declare_fields(h, infer)
        sender = None
        if h.sender:
            sender = _declare_sender(
                infer, h.sender, self.senders.get(h.message.name, []), "the sender"
            )
        for origin in self.senders.get(h.message.name, ()):  # a tcp network allows only one
            identity = sender or (ir.Local(origin.ident, m.ORIGIN) if origin.ident else None)
            infer.scope.origin = origin, identity
        discard, body = self._read_handler_body(infer, h)
        if msg:
            before = sum(p is process for p, _ in msg.handlers[:-1])
            name = f"on {msg.name}" + (f"#{before + 1}" if before else "")
            receive = m.Receive(msg.name, tuple(fields), sender.name if sender else None, discard)
            action = m.Action(
                name, (), body, process.name, receive, _fair(h.fair), span=h.message.span
            )
            self.actions.append(replace(action, steps=self.names.steps.get(h.span)))

    def _read_disconnect(self, h: s.Handler, process: Process) -> None:
        """Adds `on disconnect(P) from p` as an action with the parameter p."""
        self.report.at = h.message.span
        self.names.require_tcp("`on disconnect`", h.message.span)
        infer = self._checker(process)
        infer.scope.is_handler = True
        peer = self._find_peer(h, process)
        infer.scope.broken = peer.name if peer else None
        ident = peer.ident if peer else None
        sender = self.names.fresh("_")
        if h.sender and (
            local := _declare_sender(infer, h.sender, [peer] if peer else [], "the peer")
        ):
            sender = local.name
        _, body = self._read_handler_body(infer, h)
        if peer:
            # Steps are counted by name, so the handlers of all processes must differ in it.
            before = sum(a.peer == peer.name for a in self.actions)
            name = f"on disconnect({peer.name})" + (f"#{before + 1}" if before else "")
            params = ((sender, ident),) if ident else ()
            action = m.Action(name, params, body, process.name, None, _fair(h.fair), peer=peer.name)
            steps = self.names.steps.get(h.span)
            self.actions.append(replace(action, steps=steps, span=h.message.span))

    def _find_peer(self, h: s.Handler, process: Process) -> Process | None:
        """The process that `on disconnect(P)` names. Reports an error if there is none."""
        if not h.fields or len(h.fields) > 1:
            text = "`on disconnect` needs the kind of process at the other end"
            self.report.error("E411", text, h.message.span, "`on disconnect(P)` for a process P")
            return None
        (name,) = h.fields
        peer = self.names.processes.get(name.name)
        if peer is None:
            self.report.unknown("E203", "process", name, self.names.processes, "a kind of process")
            return None
        self.names.use(name.name, name.span)
        if peer is process and peer.ident is None:
            text = f"{peer.name} is single, so it has no peer of its own kind"
            self.report.error("E413", text, name.span, "the process at the other end")
        return peer

    def _read_handler_body(self, infer: Infer, h: s.Handler) -> tuple[ir.Expr | None, Block]:
        """Returns the `discard` condition of a handler, or None, and its body.

        `discard c` says that the message is useless to its receiver for good if c is true. So
        `not c` becomes the first guard of the body.
        """
        first, *rest = [x for x in h.body if not isinstance(x, s.Docstring)] or h.body
        if not isinstance(first, s.Discard):
            return None, Statements(infer).body(h.body)
        if self.names.network != "set":
            self.report.error(
                "E420",
                f"`discard` in a {self.names.network} network, which forgets what is received",
                first.span,
            )
        useless = infer.boolean(first.cond, "the condition of `discard`")
        guard = ir.Require(ir.Apply(BOOL, "not", (useless,)), span=first.span)
        infer.assume(guard.cond)
        return useless, (guard, *Statements(infer).body(rest))

    def _declare_fields(self, h: s.Handler, infer: Infer) -> list[str]:
        """Declares the names that a handler gives to its message's fields, and returns them.

        They are bound by position. Each `_` gets a fresh name.
        """
        msg = self.names.messages.get(h.message.name)
        names = h.fields or []
        types = [t for _, t in msg.fields] if msg else [Unknown()] * len(names)
        if msg and len(names) != len(types):
            wanted = f"on {msg.name}({', '.join(n for n, _ in msg.fields)})".removesuffix("()")
            count = pluralize(len(types), "field")
            self.report.error(
                "E411",
                f"`{msg.name}` has {count}, not {len(names)}",
                h.span,
                f"`{wanted}`",
                "`_` stands for a field that is not needed" if types else None,
            )
            types = [Unknown()] * len(names)
        return [
            infer.declare(n, t, "the field").name if n.name != "_" else self.names.fresh("_")
            for n, t in zip(names, types, strict=True)
        ]

    @cached_property
    def senders(self) -> dict[str, list[Process]]:
        """The processes that send each message."""
        by_message: dict[str, list[Process]] = {}
        for p in self.names.processes.values():
            blocks = [member.body for member in p.decl.members if isinstance(member, WITH_BLOCK)]
            sends = [x for block in blocks for x in statements_in(block) if isinstance(x, s.Send)]
            for name in {send.message.name for send in sends}:
                by_message.setdefault(name, []).append(p)
        return by_message


def _declare_sender(
    infer: Infer, name: s.Ident, kinds: list[Process], what: str
) -> ir.Local | None:
    """Declares the name after `from`. That of a single process is a constant, and needs no local.

    network.py reports an error unless there is one kind of sender.
    """
    if len(kinds) != 1:
        return infer.declare(name, Unknown(), what)
    if kinds[0].ident is not None:
        return infer.declare(name, kinds[0].ident, what)
    infer.stands_for(name, kinds[0].name_single(), what)
    return None


def _fair(f: s.Fairness | None) -> tuple[m.Fairness, ...]:
    return (m.Fairness(f.strong, f.joint),) if f else ()
