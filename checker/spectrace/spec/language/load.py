"""Runs the passes from text to Model: parsing, name resolution, typing and whole-spec checks."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path, PurePath

from spectrace.base import spec_files
from spectrace.base.errors import Diagnostic, SpecErrors
from spectrace.base.source import Source, Span
from spectrace.spec.language import syntax as s
from spectrace.spec.language.actions.commute import Commute
from spectrace.spec.language.actions.counters import protect_counter
from spectrace.spec.language.actions.flow import Flow
from spectrace.spec.language.actions.statements import Statements
from spectrace.spec.language.actions.steps import desugar_awaits, desugar_steps, steps_by_span
from spectrace.spec.language.addresses import check_gaps, ranges_of
from spectrace.spec.language.composition.imports import Imports, Read, read_file
from spectrace.spec.language.infer import Infer
from spectrace.spec.language.initial import check_cycles, desugar_identity_params, initial_value
from spectrace.spec.language.instances import Instances, value_of
from spectrace.spec.language.module_arguments import check_declared, for_each_identity
from spectrace.spec.language.names import Names, Procedure, Process, Report, Variable
from spectrace.spec.language.network import Network
from spectrace.spec.language.parsing.parse import Parsed, not_too_deep, read_once
from spectrace.spec.language.refinement import Load, Refinements
from spectrace.spec.language.resolve import Resolver, each
from spectrace.spec.language.rules.definitions import check_definition
from spectrace.spec.language.rules.lookup import check_global
from spectrace.spec.language.rules.quantifiers import check_binder_domain
from spectrace.spec.language.rules.temporal import FormulaChecker
from spectrace.spec.language.scenarios import IdentityNames, ScenarioReader
from spectrace.spec.language.scope import TRUE, LocalName, Scope, element
from spectrace.spec.language.typenames import TypeReader
from spectrace.spec.language.unused import warn_unused
from spectrace.spec.typed import ir
from spectrace.spec.typed import model as m
from spectrace.spec.typed.temporal import join_conditions
from spectrace.spec.typed.types import BOOL, INT, Set, Sort, Type, Unknown


@dataclass
class Reading:
    """The result of reading a text.

    If it has errors, `model` has only the readable parts and is for display only.
    """

    tree: s.File
    source: Source
    names: Names
    types: TypeReader
    model: m.Model
    errors: list[Diagnostic]
    shared: list[tuple[s.ImportDecl, list[str]]]  # see `Imports.shared`

    @property
    def warnings(self) -> list[Diagnostic]:
        return self.names.report.warnings


def load_model(source: Source, above: tuple[Path, ...] = (), refined: bool = True) -> m.Model:
    """The model a text declares. Raises SpecErrors with everything that is wrong with it.

    above: the chain of specs that refine this one. refined: whether to read its own abstract
    specs, which are in other files.
    """
    reading = read_text(source, above, load_file if refined else None)
    if reading.errors:
        raise SpecErrors(reading.errors)
    return reading.model


def load_file(path: Path, above: tuple[Path, ...]) -> m.Model:
    """The model of an abstract spec. Raises UsageError or SpecErrors."""
    return load_model(spec_files.read(str(path)), above)


def read_text(
    source: Source,
    above: tuple[Path, ...] = (),
    load: Load | None = load_file,
    parse: Callable[[Source], Parsed] = read_once,
    module: Read = read_file,
) -> Reading:
    """Reads a text and collects its errors. Raises SpecErrors only if it is nested too deeply.

    load: reads its abstract specs; None skips them.
    module: reads its imports.
    """
    report = Report(source)
    with not_too_deep(source, lambda: report.at):
        read = parse(source)
        here = replace(read.source, imported=source.imported)
        report = Report(here, read.unparsed_names)
        report.warnings += read.warnings
        loader = Loader(read.tree, here, report, module)
        refinements = Refinements(loader.names, loader.types, above, load) if load else None
        model = loader.model(refinements)
        loader.imports.mark_external(loader.names.uses)
    errors: list[Diagnostic] = [*read.problems, *report.errors]
    if report.placeholders and not errors:
        what = "this has no value: it is a part of `none`, `{}` or `[]`"
        errors = [
            Diagnostic("E307", what, span, read.source)
            for span in dict.fromkeys(report.placeholders)
        ]
    shared = loader.imports.shared
    return Reading(read.tree, read.source, loader.names, loader.types, model, errors, shared)


class Loader:
    """Makes the model of one syntax tree; errors go to the report."""

    def __init__(
        self, tree: s.File, source: Source, report: Report, read: Read = read_file
    ) -> None:
        self.imports = Imports(source, report, read_once, read)
        tree = self.imports.expand(tree)
        self.has_channel_ghosts = False
        if source.lemmas:
            from spectrace.spec.language.composition.lemma_file import add_lemmas

            tree, self.has_channel_ghosts = add_lemmas(tree, self.imports, report)
        tree = desugar_awaits(desugar_identity_params(tree))
        self.tree = desugar_steps(tree, report)
        self.source = report.source
        self.report = report
        self.resolver = Resolver(self.tree, self.source, report)
        self.names: Names = self.resolver.resolve()
        self.names.steps = steps_by_span(tree)
        self.names.global_actions = {d.name.name: d for d in each(self.tree, s.ActionDecl)}
        self.types = self.resolver.types
        self.actions: list[m.Action] = []
        self.procedures: list[tuple[Procedure, tuple[ir.Stmt, ...]]] = []
        self.restarts: dict[str, tuple[ir.Stmt, ...]] = {}

    def infer(self, where: str, process: Process | None = None, what: str = "") -> Infer:
        self_type = process.ident if process else None
        return Infer(self.names, self.types, Scope(where, process, self_type=self_type, what=what))

    def model(self, refinements: Refinements | None = None) -> m.Model:
        names = self.names
        params = self._params()
        quorums, quorum_defs = self._quorums()
        variables = {v.key: self._variable(v) for v in names.all_vars()}
        check_cycles(names)
        for d in names.all_defs():
            self.report.at = d.decl.span
            check_definition(self.infer("def"), d)
        for b in names.all_procedures():
            self._procedure(b)
        for decl in self.tree.decls:
            self._bodies(decl)
        self._flows()
        self._check_addresses()
        properties, terminal = self._properties()
        assumes = tuple(self._assumes())
        sorts = tuple(
            n
            for n, t in names.types.items()
            if isinstance(t, Sort) and names.symbols[n].kind == "sort"
        )
        temporal = self._temporal()
        kinds = {p.name: p.kind for p in properties}
        kinds |= {t.name: t.kind for t in temporal}
        kinds |= {d.name.name: "refines" for d in each(self.tree, s.RefinesDecl)}
        kinds |= {d.name.name: "scenario" for d in each(self.tree, s.ScenarioDecl)}
        refined = tuple(
            r for d in each(self.tree, s.RefinesDecl) if refinements and (r := refinements.read(d))
        )
        defaults = {n for n, p in params.items() if p.default is not None}
        reader = Instances(
            names,
            self.types,
            sorts,
            defaults,
            kinds,
            [a.name for a in self.actions if not a.receive],
        )
        instances = {d.name.name: reader.read(d) for d in each(self.tree, s.InstanceDecl)}
        messages, declared_scenarios = self._messages_and_scenarios(instances)
        network = self._network()
        warn_unused(names)
        protocol = next(iter(each(self.tree, s.Protocol)), None)
        return m.Model(
            name=protocol.name.name if protocol else PurePath(self.source.name).stem,
            doc="\n".join(d.text for d in protocol.doc) if protocol else "",
            source=self.source,
            sorts=sorts,
            params=params,
            types=dict(names.types),
            network=network,
            messages=messages,
            vars=variables,
            processes={
                p.name: m.ProcessDecl(
                    p.name, p.ident, self.restarts.get(p.name, ()), span=p.decl.span
                )
                for p in names.processes.values()
            },
            actions=tuple(self.actions),
            defs={
                **{
                    d.key: m.Def(
                        d.key,
                        d.locals,
                        d.body or TRUE,
                        d.process.name if d.process else None,
                        span=d.decl.span,
                    )
                    for d in names.all_defs()
                },
                **quorum_defs,
            },
            quorums=quorums,
            properties=tuple(properties),
            assumes=assumes,
            terminal=terminal,
            instances=instances,
            warnings=tuple(
                sorted(self.report.warnings, key=lambda d: (d.span.line, d.span.column))
            ),
            temporal=temporal,
            refinements=refined,
            scenarios=declared_scenarios,
            dependencies=tuple(self._dependencies(refined)),
            has_channel_ghosts=self.has_channel_ghosts,
        )

    def _dependencies(self, refinements: tuple[m.RefinementDecl, ...]) -> Iterator[m.Dependency]:
        yield from self.imports.dependencies
        for r in refinements:
            yield m.Dependency("refines", self.source.name, r.written, r.spec.source)
            yield from r.spec.dependencies

    # ── declarations with expressions ──

    def _params(self) -> dict[str, m.ParamDecl]:
        params = {}
        for d in each(self.tree, s.ParamDecl):
            name = d.name.name
            if name in self.names.params and name not in params:
                t = self.names.params[name]
                default = (
                    value_of(self.infer("constant", what="a default"), d.default, f"`{name}`", t)
                    if d.default
                    else None
                )
                params[name] = m.ParamDecl(name, t, default, span=d.span)
        return params

    def _network(self) -> m.NetworkDecl:
        decl = next(iter(each(self.tree, s.NetworkDecl)), None)
        if decl is None or decl.capacity is None:
            return m.NetworkDecl(self.names.network, span=decl.span if decl else None)
        cap = self.types.capacity(decl.capacity)
        return m.NetworkDecl(
            self.names.network,
            ir.Const(INT, cap, span=decl.capacity.span) if isinstance(cap, int) else cap,
            span=decl.span,
        )

    def _variable(self, v: Variable) -> m.VarDecl:
        d = v.decl
        p = v.process
        init = initial_value(self.infer("process" if p else "action", p), v)
        process = p.name if p else None
        durable = d.kind == "durable"
        declared = m.VarDecl(
            v.key,
            v.type,
            v.cell,
            init,
            d.choice,
            process,
            durable,
            v.ghost,
            v.after,
            d.kind == "param",
            span=d.name.span,
        )
        return replace(declared, counter=d.span in self.names.steps)

    def _quorums(self) -> tuple[dict[str, m.Quorum], dict[str, m.Def]]:
        quorums = {}
        defs = {}
        for name, d in self.names.quorums.items():
            sort = self.names.types.get(d.sort.name)
            self.names.use(d.sort.name, d.sort.span)
            if not isinstance(sort, Sort):
                sorts = [n for n, t in self.names.types.items() if isinstance(t, Sort)]
                if sort is None:
                    self.report.unknown("E214", "sort", d.sort, sorts, "a sort")
                else:
                    self.report.error(
                        "E214", f"`{d.sort.name}` is not a sort", d.sort.span, "a sort"
                    )
                sort = Sort(d.sort.name)
            for other in d.meets:
                self.names.use(other.name, other.span)
                if other.name not in self.names.quorums:
                    self.report.unknown("E214", "quorum", other, self.names.quorums, "a quorum")
                elif self.names.types.get(self.names.quorums[other.name].sort.name, sort) != sort:
                    self.report.error(
                        "E214",
                        f"`{other.name}` is a quorum of another sort",
                        other.span,
                        f"a quorum of `{d.sort.name}`",
                    )
            quorums[name], defs[name] = self._quorum(d, sort)
        return quorums, defs

    def _quorum(self, d: s.QuorumDecl, sort: Sort) -> tuple[m.Quorum, m.Def]:
        """The declaration of a family of quorums, and a definition of the set of all of them."""
        infer = self.infer("constant", self._owner(d), "a quorum")
        members = Set(sort)
        binder = d.binder or s.Ident(d.name.span, "q")
        if (d.binder is None) != (d.predicate is None):
            self.report.error(
                "E103",
                "a quorum has both a name for the set and a predicate, or neither",
                d.name.span,
                f"`quorum {d.name.name}(q) of {d.sort.name} where …`",
            )
        if d.binder:
            local = infer.declare(binder, members, "the set")
        else:
            local = ir.Local(members, self.names.fresh("q"))
        if d.predicate:
            where = infer.boolean(d.predicate, "the predicate of a quorum")
            if infer.scope.footprint.uses_self:
                text = "a quorum is the same for all processes, but this one depends on `self`"
                self.report.error("E311", text, d.predicate.span, "parameters, sizes, and numbers")
        else:
            doubled = ir.Apply(INT, "mul", (ir.Const(INT, 2), ir.Apply(INT, "len", (local,))))
            where = ir.Apply(BOOL, "gt", (doubled, ir.Size(INT, sort.name)))
        everyone = ir.Apply(Set(members), "subsets", (ir.Apply(Set(sort), "all", (), sort),))
        body = ir.SetOf(Set(members), local.name, everyone, where, local, span=d.span)
        quorum = m.Quorum(
            d.name.name,
            sort.name,
            d.predicate is None,
            local.name,
            where if d.predicate else None,
            tuple(other.name for other in d.meets),
            span=d.span,
        )
        return quorum, m.Def(d.name.name, (), body, span=d.span)

    def _assumes(self) -> Iterator[m.Assume]:
        """The assumptions, with those that modules make by declaring their parameters."""
        for d in self.tree.decls:
            if isinstance(d, s.AssumeDecl):
                infer = self.infer("constant", self._owner(d), "an assumption")
                conditions = [infer.boolean(d.expr, "an assumption")]
                text = self.source.snippet(d.expr.span)
            elif isinstance(d, s.ArgumentDecl):
                infer = self.infer("property", self._owner(d))
                conditions = check_declared(infer, d)
                text = self.source.snippet(d.span)
            else:
                continue
            for condition in conditions:
                yield m.Assume(for_each_identity(infer, condition), text, span=d.span)

    def _owner(self, d: s.Decl) -> Process | None:
        """The process that has imported a declaration."""
        return self.names.processes.get(self.imports.owners.get(d.span, ""))

    def _properties(self) -> tuple[list[m.Property], ir.Expr | None]:
        properties = []
        terminal = None
        for p in (p for p in each(self.tree, s.PropertyDecl) if p.kind != "recoverable"):
            self.report.at = p.name.span if p.name else p.expr.span
            infer = self.infer("step" if p.kind == "step" else "property")
            expr = infer.boolean(
                p.expr, f"the {p.kind} `{p.name.name}`" if p.name else "`terminal`"
            )
            if p.name is None:
                terminal = expr
            else:
                properties.append(m.Property(p.kind, p.name.name, expr, span=p.name.span))
        return properties, terminal

    def _temporal(self) -> tuple[m.Temporal, ...]:
        """The liveness and `recoverable` properties."""
        properties = []
        for d in self.tree.decls:
            if isinstance(d, s.PropertyDecl) and d.kind == "recoverable" and d.name:
                self.report.at = d.name.span
                expr = self.infer("property").boolean(d.expr, f"`{d.name.name}`")
                properties.append(
                    m.Temporal("recoverable", d.name.name, (), expr, span=d.name.span)
                )
            if isinstance(d, s.LivenessDecl):
                properties.append(self._liveness(d))
        return tuple(properties)

    def _liveness(self, d: s.LivenessDecl) -> m.Temporal:
        self.report.at = d.name.span
        infer = self.infer("property")
        binders = []
        for b in d.binders:
            constants = self.infer("constant", what="the set of an outer `forall`")
            domain = check_binder_domain(constants, b)
            for name in b.names:
                local = infer.declare(name, element(domain.type), "the bound name")
                binders.append((local.name, domain))
        if d.kind == "nested":
            what = "the set of a quantifier around a temporal formula"
            checker = FormulaChecker(infer, lambda: self.infer("constant", what=what))
            formula = checker.check(d.first)
            joined = join_conditions(formula, f"{d.name.name}#")
            return m.Temporal(
                d.kind, d.name.name, tuple(binders), joined, formula=formula, span=d.name.span
            )
        position = f"after `{d.kind}`" if d.then is None else "before `leads_to`"
        first = infer.boolean(d.first, f"the expression {position}")
        then = infer.boolean(d.then, f"the expression after `{d.kind}`") if d.then else None
        return m.Temporal(d.kind, d.name.name, tuple(binders), first, then, span=d.name.span)

    # ── actions ──

    def _bodies(self, decl: s.Decl) -> None:
        if isinstance(decl, s.ActionDecl):
            self._action(decl, None)
        if isinstance(decl, s.ProcessDecl) and self.names.processes[decl.name.name].decl is decl:
            process = self.names.processes[decl.name.name]
            for member in decl.members:
                match member:
                    case s.ActionDecl():
                        self._action(member, process)
                    case s.Handler():
                        self._handler(member, process)
                    case s.Restart():
                        self.restarts[process.name] = self._statements(
                            self.infer("process", process), member.body
                        )

    def _statements(self, infer: Infer, body: list[s.Stmt]) -> tuple[ir.Stmt, ...]:
        return Statements(infer).block(body)

    def _procedure(self, b: Procedure) -> None:
        """Checks the body of a procedure, even if it is never called."""
        self.report.at = b.decl.name.span
        infer = self.infer("process" if b.process else "action", b.process)
        for name, t in b.params:
            infer.declare(name, t, "the parameter")
        self.procedures.append((b, Statements(infer, (b,)).block(b.decl.body)))

    def _action(self, d: s.ActionDecl, process: Process | None) -> None:
        self.report.at = d.name.span
        self.names.actions.setdefault(d.name.name, []).append(d.name.span)
        infer = self.infer("process" if process else "action", process)
        params: list[tuple[str, Type]] = []
        choices: list[ir.Stmt] = []
        for f in d.params or []:
            # a choice among the quorums of the family
            if isinstance(f.type, s.Named) and f.type.name in self.names.quorums:
                domain = check_global(infer, s.Name(f.type.span, f.type.name))
                local = infer.declare(f.name, element(domain.type), "the parameter")
                choices.append(ir.Choose(local.name, local.type, domain, TRUE, span=f.span))
            else:
                local = infer.declare(f.name, self.types.enumerable(f.type), "the parameter")
                params.append((local.name, local.type))
        body = (*choices, *self._statements(infer, d.body))
        owner = process.name if process else None
        fair = _fair(d.fair)
        drawn = len(choices)
        action = m.Action(
            d.name.name, tuple(params), body, owner, None, fair, drawn, span=d.name.span
        )
        self.actions.append(replace(action, steps=self.names.steps.get(d.span)))

    def _handler(self, h: s.Handler, process: Process) -> None:
        self.report.at = h.message.span
        infer = self.infer("process", process)
        msg = self.names.messages.get(h.message.name)
        if msg is None:
            self.report.unknown("E207", "message", h.message, self.names.messages, "a message")
        else:
            msg.handlers.append((process, h))
            self.names.uses.refer(h.message.span, msg.decl.name.span)
        fields = self._fields(h, infer)
        sender = None
        if h.sender:
            sender = infer.declare(h.sender, self._sender_type(h), "the sender")
        discard, body = self._discard(infer, h)
        if msg:
            before = sum(p is process for p, _ in msg.handlers[:-1])
            name = f"on {msg.name}" + (f"#{before + 1}" if before else "")
            receive = m.Receive(msg.name, tuple(fields), sender.name if sender else None, discard)
            action = m.Action(
                name, (), body, process.name, receive, _fair(h.fair), span=h.message.span
            )
            self.actions.append(replace(action, steps=self.names.steps.get(h.span)))

    def _discard(self, infer: Infer, h: s.Handler) -> tuple[ir.Expr | None, tuple[ir.Stmt, ...]]:
        """The `discard` condition of a handler, if any, and its body.

        The negated condition becomes the first guard of the body.
        """
        first = h.body[0]
        if not isinstance(first, s.Discard):
            return None, self._statements(infer, h.body)
        if self.names.network != "set":
            self.report.error(
                "E420",
                f"`discard` in a {self.names.network} network, which forgets what is received",
                first.span,
            )
        useless = infer.boolean(first.cond, "the condition of `discard`")
        guard = ir.Require(ir.Apply(BOOL, "not", (useless,)), span=first.span)
        return useless, (guard, *self._statements(infer, h.body[1:]))

    def _fields(self, h: s.Handler, infer: Infer) -> list[str]:
        """The local names of the fields, bound by position."""
        msg = self.names.messages.get(h.message.name)
        names = h.fields or []
        types = [t for _, t in msg.fields] if msg else [Unknown()] * len(names)
        if msg and len(names) != len(types):
            wanted = (
                f"on {msg.name}({', '.join(n for n, _ in msg.fields)})"
                if msg.fields
                else f"on {msg.name}"
            )
            count = f"{len(types)} field{'s' * (len(types) != 1)}"
            self.report.error(
                "E411",
                f"`{msg.name}` has {count}, not {len(names)}",
                h.span,
                f"`{wanted}`",
                "`_` stands for a field that is not needed" if types else None,
            )
            types = [Unknown()] * len(names)
        local_names = []
        for n, t in zip(names, types, strict=True):
            local_names.append(
                infer.declare(n, t, "the field").name if n.name != "_" else self.names.fresh("_")
            )
        return local_names

    def _sender_type(self, h: s.Handler) -> Type:
        """The identity type of the only process that sends this message, else Unknown.

        network.py reports the errors.
        """
        senders = self.senders.get(h.message.name, [])
        return senders[0].ident if len(senders) == 1 and senders[0].ident is not None else Unknown()

    @cached_property
    def senders(self) -> dict[str, list[Process]]:
        """The processes that send each message."""
        by_message: dict[str, list[Process]] = {}
        for p in self.names.processes.values():
            for name in dict.fromkeys(
                name for member in p.decl.members for name in sent_messages(member)
            ):
                by_message.setdefault(name, []).append(p)
        return by_message

    def _flows(self) -> None:
        flow = Flow(self.names)
        loops = Commute(self.names)
        for procedure, block in self.procedures:
            flow.check(block, procedure)
            loops.check_loops(block)
        for body in [*(a.body for a in self.actions), *self.restarts.values()]:
            flow.check(body)
        self.actions = [replace(a, body=loops.check_loops(a.body)) for a in self.actions]
        self.actions = [protect_counter(self.names, a) for a in self.actions]
        self.restarts = {name: loops.check_loops(body) for name, body in self.restarts.items()}

    def _messages_and_scenarios(
        self, instances: dict[str, m.InstanceDecl]
    ) -> tuple[dict[str, m.MessageDecl], tuple[m.Scenario, ...]]:
        """Declares the messages, after all other expressions have been read.

        A message stores its sender if any expression asks for it. Scenarios need the messages and
        may ask too, so they are read again if that happens.
        """

        def read_scenarios(messages: dict[str, m.MessageDecl]) -> tuple[m.Scenario, ...]:
            reader = ScenarioReader(
                self.names, self.types, self.actions, self.restarts, messages, instances
            )
            return tuple(reader.read(d) for d in each(self.tree, s.ScenarioDecl))

        network = Network(self.names, self.types)
        messages = network.declare()
        scenarios = read_scenarios(messages)
        if scenarios:
            redeclared = network.declare()
            if any(redeclared[name].sender != messages[name].sender for name in messages):
                messages = redeclared
                scenarios = read_scenarios(messages)
        network.warn_unused()
        return messages, scenarios

    def _check_addresses(self) -> None:
        names = self.names
        if len(ranges_of(names.processes.values())) > 1:
            self.actions = [replace(a, body=check_gaps(names, a.body)) for a in self.actions]
            self.restarts = {p: check_gaps(names, body) for p, body in self.restarts.items()}


def _fair(f: s.Fairness | None) -> tuple[m.Fairness, ...]:
    return (m.Fairness(f.strong, f.joint),) if f else ()


def sent_messages(node: object) -> Iterator[str]:
    """The messages that a member of a process sends."""
    match node:
        case s.Send():
            yield node.message.name
        case s.If():
            for body in [*(body for _, body in node.arms), node.orelse or []]:
                for x in body:
                    yield from sent_messages(x)
        case s.For() | s.ProcedureDecl() | s.ActionDecl() | s.Handler() | s.Restart():
            for x in node.body:
                yield from sent_messages(x)


def parse_expr_in(
    model: m.Model, text: str, scope: str = "constant", name: str = "<argument>"
) -> ir.Expr:
    """Parses and type-checks a standalone expression, as after `-D`. Raises SpecErrors.

    scope: "constant", or "property" if the expression may read the state.
    """
    return Phrases(model).read(text, scope, name)


def parse_steps(
    model: m.Model, text: str, given: IdentityNames, name: str = "<steps>"
) -> tuple[m.Model, m.Scenario]:
    """Reads a standalone scenario. Raises SpecErrors with locations in `text`.

    `given` has the names of identities. The source of the returned model includes the scenario's
    lines, so that messages can quote them.
    """
    from spectrace.spec.language.parsing.recover import recover

    lines = text.split("\n")
    first = len(model.source.lines) + 1
    joined = "\n".join(
        [model.source.text, "scenario steps", *(f"    {line.strip()}" for line in lines)]
    )
    whole = replace(model.source, text=joined)
    shown = Source(name, "\n".join(f"    {line.strip()}" for line in lines))
    problems = list[Diagnostic]()
    with not_too_deep(shown):
        part = Source(whole.name, "\n" * (first - 1) + "\n".join(whole.lines[first - 1 :]))
        tree, problems, unparsed_names = recover(part)
        loader = Loader(read_once(model.source).tree, model.source, Report(model.source))
        report = loader.names.report = loader.types.report = Report(whole, unparsed_names)
        reader = ScenarioReader(
            loader.names,
            loader.types,
            model.actions,
            _restarts(model),
            model.messages,
            model.instances,
        )
        reader.given = given
        reader.networks = {model.network.kind}
        tree = loader.imports.qualify(tree)
        events = tuple(
            reader.event(e) for d in tree.decls if isinstance(d, s.ScenarioDecl) for e in d.events
        )
    if errors := [*problems, *report.errors]:
        moved = (
            replace(d.span, line=d.span.line - first, end_line=d.span.end_line - first)
            for d in errors
        )
        raise SpecErrors(
            [replace(d, span=at, source=shown) for d, at in zip(errors, moved, strict=True)]
        )
    return replace(model, source=whole), m.Scenario("", events, span=Span(first, 1, first, 1))


def _restarts(model: m.Model) -> dict[str, tuple[ir.Stmt, ...]]:
    return {p.name: p.on_restart for p in model.processes.values()}


class Phrases:
    """Reads expressions (and types) that stand outside the text of a spec, as in a binding."""

    def __init__(self, model: m.Model) -> None:
        self.loader = Loader(read_once(model.source).tree, model.source, Report(model.source))

    def read(
        self,
        text: str,
        scope: str = "constant",
        name: str = "<argument>",
        names: dict[str, Type] | None = None,
    ) -> ir.Expr:
        """Parses and type-checks an expression. Raises SpecErrors.

        `names` has the types of additional names in scope, possibly `self`. Each becomes a Local of
        the same name.
        """
        from spectrace.spec.language.parsing.parse import parse_expression

        source = Source(name, text)
        loader = self.loader
        given = dict(names or {})
        report = loader.names.report = Report(source)
        inner_scope = Scope(scope, self_type=given.pop("self", None), what="this")
        nowhere = Span(1, 1, 1, 1)
        inner_scope.locals = {
            n: LocalName(ir.Local(t, n), "a name of the binding", nowhere) for n, t in given.items()
        }
        infer = Infer(loader.names, loader.types, inner_scope)
        infer.report = loader.types.report = report
        with not_too_deep(source):
            typed = infer.expr(loader.imports.qualify(parse_expression(source)))
        if report.errors or report.placeholders:
            raise SpecErrors(
                report.errors
                or [
                    Diagnostic("E307", "this has no value", span, source)
                    for span in report.placeholders
                ]
            )
        return typed
