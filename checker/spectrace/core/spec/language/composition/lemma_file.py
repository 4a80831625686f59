"""Merges a lemma file into the syntax tree of its spec.

`NAME.lemmas` holds what only the proof of `NAME.spec` needs: auxiliary invariants (lemmas), and
ghosts, which are variables that record history. It has the syntax of a spec. The block of an action
or handler in it is appended to the spec's step of that name:

    ghost owner: map Number -> Node? = {n: none for n in Number}
    process Node
        action Draw
            owner[n] := self
    lemma Owned: forall n: Number. sent Ticket(n) implies owner[n] != none

Invariant: the merged spec has the behaviours of the spec, with more ghosts and more lemmas.
Otherwise its proof would say nothing about the spec. So the file may not guard or choose, assign
anything but its own ghosts, or change what a name of the spec means. Its `assume` excludes
instances, and a proof for any size reports that. See docs/how-to/lemma-files.md.

An `on restart` block can be extended in the same way. The *channel ghosts* record the order of
messages. A lemma file uses them without declaring them, and channel_ghosts.py adds them.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.composition.channel_ghosts import (
    ANY_MESSAGE,
    add_channel_ghosts,
    find_obstacle,
    list_channels,
)
from spectrace.core.spec.language.composition.imports import Imports
from spectrace.core.spec.language.names import Report
from spectrace.core.spec.language.syntax.trees import (
    Copy,
    declared_names,
    list_changed,
    nodes,
    with_members,
)
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import CHANNEL_HEAD, CHANNEL_LOG, FaultDecl, Model
from spectrace.core.spec.typed.uses import walk_model

AFTER_STEP = "after_step"  # the block that runs after every action and handler beside it
CODE = "E706"
DEFINITIONS = (s.TypeDecl, s.EnumDecl, s.RecordDecl, s.DefDecl, s.ProcedureDecl)
DECLARE_TYPES = (s.TypeDecl, s.RecordDecl, s.VarDecl, s.MessageDecl)

Step = s.ActionDecl | s.Handler | s.Restart


def add_lemmas(spec: s.File, imports: Imports, report: Report) -> tuple[s.File, bool]:
    """Returns the spec with the declarations of its lemma file. Its imports must be expanded.

    Also returns whether the channel ghosts were added. Errors go to `report`. If there is no lemma
    file, or it breaks a restriction, the spec is returned unchanged.
    """
    lemmas = imports.read_lemmas()
    if lemmas is None:
        return spec, False
    errors = len(report.errors)
    restrictions = _Restrictions(spec, lemmas, report)
    restrictions.check()
    if len(report.errors) > errors:
        return spec, False
    decls = _merge(spec.decls, lemmas.decls, report)
    if restrictions.channel_ghost is None:
        return replace(spec, decls=decls), False
    return replace(spec, decls=add_channel_ghosts(decls, restrictions.channel_ghost.span)), True


class _Restrictions:
    """Reports whatever could make the merged spec mean something else."""

    def __init__(self, spec: s.File, lemmas: s.File, report: Report) -> None:
        self.spec = spec
        self.lemmas = lemmas
        self.report = report
        self.decls = list(with_members(lemmas.decls))
        self.ghosts = {d.name.name for d in self.decls if isinstance(d, s.VarDecl)}
        # The named blocks of statements that the lemma file declares. It may run only these.
        self.blocks = {d.name.name for d in self.decls if isinstance(d, s.ProcedureDecl)}
        self.spec_names = _used_names(spec)
        pairs = [pair for _, pair in list_channels(spec.decls)]
        self.ghost_names = {name for pair in pairs for name in (pair.log, pair.head)}
        self.channel_ghost = self._find_channel_ghost()

    def _find_channel_ghost(self) -> s.Name | None:
        """The first use of a channel ghost, unless its name stands for something else."""
        free = {CHANNEL_LOG, CHANNEL_HEAD, *self.ghost_names} - self.spec_names
        free -= set(declared_names(self.decls))
        uses = (x for x in nodes(self.lemmas) if isinstance(x, s.Name) and x.name in free)
        return next(uses, None)

    def check(self) -> None:
        for decl in self.decls:
            self._check_declaration(decl)
        for node in nodes(self.lemmas):
            if isinstance(node, s.Stmt):
                self._check_statement(node)
        self._check_names()
        self._check_sizes()
        self._check_channel_ghosts()

    def _refuse(self, what: str, at: Span, expected: str) -> None:
        self.report.error(CODE, f"a lemma file cannot {what}", at, expected)

    def _check_declaration(self, decl: s.Decl) -> None:
        match decl:
            case s.VarDecl(kind="ghost", choice=True):
                self._refuse("choose an initial value", decl.span, "`ghost x: T = …`")
            case s.ActionDecl() | s.Handler() | s.Restart():
                if decl.fair:
                    self._refuse("add fairness", decl.fair.span, "the step without it")
            case s.VarDecl(kind="ghost") | s.PropertyDecl(kind="lemma") | s.ProcessDecl():
                pass
            case _ if not isinstance(decl, (*DEFINITIONS, s.AssumeDecl)):
                expected = "`lemma`, `def`, `ghost`, `assume`, a type, or a step of the spec"
                self._refuse("have this declaration", decl.span, expected)

    def _check_statement(self, statement: s.Stmt) -> None:
        for target in list_changed(statement):
            # The first name in a target such as `owner[n]` is the variable that is assigned.
            names = [x.name for x in nodes(target) if isinstance(x, s.Name)]
            if not names or names[0] not in self.ghosts:
                what = f"assign `{names[0]}`" if names else "assign this"
                self._refuse(what, target.span, "a ghost of this file")
        match statement:
            case s.Assign() | s.Delete() | s.Run(call=s.Method()):
                pass
            case s.Run():
                called = statement.call.name
                if called.name not in self.blocks:
                    self._refuse(f"run `{called.name}`", called.span, "a block of this file")
            case s.Let() | s.If() | s.For() | s.Pass() | s.Jump(word="break" | "continue"):
                pass
            case _:
                expected = "`let`, `if`, `for`, or an assignment to a ghost"
                self._refuse("change what a step does", statement.span, expected)

    def _check_names(self) -> None:
        """Refuses a new declaration that would capture a name in the spec."""
        for decl in self.decls:
            for name in self.spec_names.intersection(declared_names([decl])):
                self._refuse(f"declare `{name}`, which the spec uses", decl.span, "another name")

    def _check_channel_ghosts(self) -> None:
        """Refuses a use of the channel ghosts if the spec cannot have them.

        That includes a clash with a name that their generated declarations need.
        """
        use = self.channel_ghost
        if use is None:
            return
        if obstacle := find_obstacle(self.spec):
            self._refuse(f"use `{use.name}` with this spec", use.span, f"a spec with {obstacle}")
        elif use.name not in self.ghost_names:
            known = " or ".join(f"`{x}`" for x in sorted(self.ghost_names) if use.name in x)
            self._refuse(f"use `{use.name}` with several kinds of process", use.span, known)
        declared = self.spec_names.union(declared_names(self.decls))
        messages = [d.name.name for d in self.spec.decls if isinstance(d, s.MessageDecl)]
        for name in sorted({CHANNEL_LOG, CHANNEL_HEAD, *self.ghost_names, ANY_MESSAGE, *messages}):
            if name in declared:
                what = f"use `{use.name}`, which needs the name `{name}`"
                self._refuse(what, use.span, f"another name for the other `{name}`")

    def _check_sizes(self) -> None:
        """Refuses a range or capacity that depends on a parameter, unless the spec has it too.

        A declared range is never empty, so a new one would exclude values of parameters.
        """
        known = list(_sized_types(with_members(self.spec.decls)))
        for written in _sized_types(self.decls):
            if written not in known:
                expected = "a type of the spec, or one without a size, such as `int` or `seq[T]`"
                self._refuse("declare a size that depends on a parameter", written.span, expected)


def check_messages(plain: Model, merged: Model, lemmas: s.File, report: Report) -> None:
    """Refuses a lemma file that changes what the spec can observe of its messages.

    plain, merged: the typed models without the lemma file and with it.

    A message stores its sender once something asks for it. A set network then keeps equal messages
    from two senders apart, which changes their number.
    """
    if "set" not in {plain.network.kind, *(decl.network for decl in plain.instances.values())}:
        return
    observed = list(walk_model(plain))
    counted = {x.message for x in observed if isinstance(x, ir.SentCount | ir.SentCopies)}
    counts_all = any(isinstance(x, ir.InFlight) for x in observed)
    # Forged messages fill a declared capacity, which is a way to count them too.
    forges = any(isinstance(x, FaultDecl) and x.kind == "byzantine" for x in observed)
    counts_all |= forges and plain.limited
    for name, message in plain.messages.items():
        if (counts_all or name in counted) and merged.messages[name].sender != message.sender:
            asking = (x for x in _asking_for_senders(lemmas) if x.message.name == name)
            what, expected = f"ask who sent `{name}`, as the spec counts messages", "no `from`"
            if merged.has_channel_ghosts:  # they ask for every sender
                what = "use channel ghosts, as the spec counts messages on a set network too"
                expected = "no channel ghost"
            at = next(asking, lemmas.decls[0]).span
            report.error(CODE, f"a lemma file cannot {what}", at, expected)


def _used_names(spec: s.File) -> set[str]:
    used = Counter(x.name for x in nodes(spec) if isinstance(x, s.Name | s.Named))
    used.update(x.name.name for x in nodes(spec) if isinstance(x, s.Call))
    declared = set(declared_names(with_members(spec.decls)))
    # No declaration captures the action or message after `enabled`.
    actions: list[object] = [x.action for x in nodes(spec) if isinstance(x, s.Enabled)]
    if "enabled" not in declared:
        calls = (x for x in nodes(spec) if isinstance(x, s.Call) and x.name.name == "enabled")
        actions += [argument for call in calls for argument in call.args]
    used -= Counter(x.name for x in actions if isinstance(x, s.Name))
    used -= Counter(x.name.name for x in actions if isinstance(x, s.Call))
    return declared.union(used)


def _sized_types(decls: Iterable[s.Decl]) -> Iterator[s.TypeExpr]:
    """The declared ranges and capacities that mention a name."""
    for decl in decls:
        if not isinstance(decl, DECLARE_TYPES):
            continue
        for node in nodes(decl.type if isinstance(decl, s.VarDecl) else decl):
            sizes: list[s.Expr | None] = []
            if isinstance(node, s.Range):
                sizes = [node.low, node.high]
            elif isinstance(node, s.Collection):
                sizes = [node.cap]
            if any(isinstance(x, s.Name | s.Call) for x in nodes(sizes)):
                assert isinstance(node, s.TypeExpr)
                yield node


def _asking_for_senders(tree: s.File) -> Iterator[s.Handler | s.Sent]:
    return (x for x in nodes(tree) if isinstance(x, s.Handler | s.Sent) and x.sender)


def _merge(own: list[s.Decl], added: list[s.Decl], report: Report) -> list[s.Decl]:
    """Returns the spec's declarations (`own`) merged with the lemma file's (`added`).

    It is called for the top level, and then for the members of each process. Steps extend their
    namesakes, and all other declarations are appended. A process, action or handler that the spec
    lacks is an error.
    """
    extender = _Extender(added, report)
    merged: list[s.Decl] = []
    for decl in own:
        if isinstance(decl, s.ProcessDecl):
            members = [m for p in _processes(added) if p.name == decl.name for m in p.members]
            merged.append(replace(decl, members=_merge(decl.members, members, report)))
        else:
            merged.append(extender.copy(decl))
    names = [process.name.name for process in _processes(own)]
    for process in _processes(added):
        if process.name.name not in names:
            report.unknown(CODE, "process", process.name, names, "a process of the spec")
    for step in extender.unused:
        # A process may restart even if the spec has no `on restart` block for it.
        if isinstance(step, s.Restart):
            merged.append(step)
        else:
            expected = "an action or handler that the spec has in the same place"
            report.error(CODE, f"the spec has no `{_head(step)}` here", step.span, expected)
    return merged + [d for d in added if not isinstance(d, Step | s.ProcessDecl)]


def _processes(decls: list[s.Decl]) -> list[s.ProcessDecl]:
    return [decl for decl in decls if isinstance(decl, s.ProcessDecl)]


def _head(step: Step) -> str:
    """Returns the text by which a step of the lemma file is matched with one of the spec."""
    if isinstance(step, s.ActionDecl):
        return f"action {step.name.name}"
    return f"on {step.message.name}" if isinstance(step, s.Handler) else "on restart"


def _parameters(step: Step) -> list[str]:
    """The names that the head of a step binds."""
    if isinstance(step, s.ActionDecl):
        return [param.name.name for param in step.params or []]
    if isinstance(step, s.Handler):
        return [name.name for name in (*(step.fields or []), step.sender) if name]
    return []


class _Extender(Copy):
    """Copies a declaration of the spec, and appends the lemma file's statements to its steps.

    A step gets the bodies of the lemma file's steps with the same `_head`, and then, unless it is a
    restart, a call of the `after_step` block if there is one. `unused` has the lemma file's steps
    that have matched none so far.
    """

    def __init__(self, added: list[s.Decl], report: Report) -> None:
        self.report = report
        self.extensions = [decl for decl in added if isinstance(decl, Step)]
        self.unused = list(self.extensions)
        self.after_step = [
            s.Run(d.name.span, s.Call(d.name.span, d.name, []))
            for d in added
            if isinstance(d, s.ProcedureDecl) and d.name.name == AFTER_STEP
        ]

    def node(self, x: s.Node) -> Any:
        if not isinstance(x, Step):
            return self.copy_fields(x)
        body = list(x.body)
        for extension in self.extensions:
            if _head(extension) != _head(x):
                continue
            # The appended statements use the spec's names, so the head repeats all or none.
            if _parameters(extension) not in ([], _parameters(x)):
                expected = f"`{_head(x)}` alone, or with {', '.join(_parameters(x)) or 'nothing'}"
                self.report.error(CODE, "the spec has other names here", extension.span, expected)
            body += extension.body
        self.unused = [step for step in self.unused if _head(step) != _head(x)]
        if self.after_step and not isinstance(x, s.Restart):
            body += [s.Finally(x.span), *self.after_step]
        return replace(x, body=body)
