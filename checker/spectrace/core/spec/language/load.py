"""Turns the text of a `.spec` into a Model: parsing, name resolution, typing and whole-spec checks.

A Model is the typed form of a spec, whose sizes are still open; ../instantiate/ gives it sizes. In
the code, `s` is the syntax tree, `m` has the declarations of a Model, and `ir` its expressions.
`Names` is the symbol table, and a `Report` collects the errors.

Imports are expanded, and `await` and `steps` (sequential code) are desugared to actions, before
names are resolved. Messages are declared last, since one stores its sender only if some expression
asks for it.

Each pass reports its errors and goes on. So a user sees all of them at once, and an editor gets a
partial model.

`parse_steps` and `Phrases` read further text, such as a scenario or an expression that a user has
typed, in the scope of a model that is already loaded.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache
from pathlib import Path, PurePath

from spectrace.core.base import spec_files
from spectrace.core.base.errors import Diagnostic, SpecErrors
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.base.source import Source, Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.actions.bodies import ActionReader
from spectrace.core.spec.language.actions.frames import list_frames
from spectrace.core.spec.language.actions.results import desugar_results
from spectrace.core.spec.language.actions.steps import desugar_awaits, desugar_steps, steps_by_span
from spectrace.core.spec.language.composition.imports import Imports, Read, read_file
from spectrace.core.spec.language.infer import Infer, make_checker
from spectrace.core.spec.language.initial import (
    check_cycles,
    desugar_identity_params,
    initial_value,
)
from spectrace.core.spec.language.instances import Instances, value_of
from spectrace.core.spec.language.module_arguments import check_declared, for_each_identity
from spectrace.core.spec.language.names import Definition, Names, Process, Report, Variable
from spectrace.core.spec.language.network import Network
from spectrace.core.spec.language.parsing.parse import (
    Parsed,
    not_too_deep,
    parse_expression,
    read_once,
)
from spectrace.core.spec.language.refinement import Load, Refinements
from spectrace.core.spec.language.resolve import Resolver, each
from spectrace.core.spec.language.rules.arguments import check_defaults
from spectrace.core.spec.language.rules.definitions import check_definition
from spectrace.core.spec.language.rules.quantifiers import check_binder_domain, declare_element
from spectrace.core.spec.language.rules.temporal import FormulaChecker
from spectrace.core.spec.language.scenarios import IdentityNames, ScenarioReader
from spectrace.core.spec.language.scope import LocalName, Scope
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.unused import warn_unused
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.capacities import OpenSize
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.subtyping import has_unknown
from spectrace.core.spec.typed.temporal import join_conditions
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.types import BOOL, INT, Enum, Int, Set, Sort, Type
from spectrace.core.spec.typed.uses import walk_with_definitions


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
    # Each import, with the module's sorts and parameters that take the importer's of the same name.
    shared: list[tuple[s.ImportDecl, list[str]]]

    @property
    def warnings(self) -> list[Diagnostic]:
        return list(self.names.report.warnings.values())


def load_model(source: Source, above: tuple[Path, ...] = (), refined: bool = True) -> m.Model:
    """The model a text declares. Raises SpecErrors with everything that is wrong with it.

    above: the chain of specs that refine this one.
    refined: whether to read its abstract specs, the files that its `refines` declarations name.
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
        report.errors += () if source.is_stored else read.ambiguities
        loader = Loader(read.tree, here, report, module)
        refinements = Refinements(loader.names, loader.types, above, load) if load else None
        model = loader.model(refinements)
        # `uses` is the index in which editors look up the declaration of a name.
        loader.imports.mark_external(loader.names.uses)
        if here.lemmas and not report.errors and any(x.sender for x in model.messages.values()):
            from spectrace.core.spec.language.composition.lemma_file import check_messages

            alone = replace(source, imported=source.imported[:-1])
            plain = read_text(alone, above, load, parse, module)
            report.errors += plain.errors
            if lemmas := loader.imports.read_lemmas():
                check_messages(plain.model, model, lemmas, report)
    errors: list[Diagnostic] = [*read.problems, *report.errors]
    # A placeholder stands for an expression that could not be typed, and must not reach an engine.
    if report.placeholders and not errors:
        what = "this has no value: it is a part of `none`, `{}` or `[]`"
        errors = [
            Diagnostic("E307", what, span, read.source)
            for span in dict.fromkeys(report.placeholders)
        ]
    if not errors:
        what = "the type of this is not known: it is that of a part of `none`, `{}` or `[]`"
        errors = [Diagnostic("E307", what, at, read.source) for at in _find_untyped(model)]
    shared = loader.imports.shared
    return Reading(read.tree, read.source, loader.names, loader.types, model, errors, shared)


def _find_untyped(model: m.Model) -> Iterator[Span]:
    """Yields the places where a value is converted to a type that is not known.

    Later stages rely on Unknown having no values, and drop a quantifier over a set of them. So a
    typing rule that makes such a conversion must end in an error, and not in a verdict.
    """
    bodies = [a.body for a in model.actions] + [p.on_restart for p in model.processes.values()]
    roots: list[ir.Node] = [statement for body in bodies for statement in body]
    roots += [d.body for d in model.defs.values()]
    roots += [v.init for v in model.vars.values()]
    roots += [p.expr for p in model.properties]
    for node in walk_with_definitions(model, *roots):
        if isinstance(node, ir.Fit) and has_unknown(node.type):
            yield node.span or Span(1, 1, 1, 1)


class Loader:
    """Makes the model of one syntax tree; errors go to the report.

    The constructor desugars the tree and fills the symbol tables, which is all that `Phrases` and
    `parse_steps` need. `model` types the rest. `report.at` is kept at the current declaration, to
    locate the error if an expression is nested too deeply.

    `make_checker(types, where, process, what)` gives a type checker (`infer`) for a new scope.
    Errors call the expression `what`, and `where` says what it may read (scope.py):

        "constant"   parameters and sizes       "property"   anything
        "process"    the state of `process`     "step"       anything, also primed
        "action"     anything but ghosts        "def"        anything; checked at each call
    """

    def __init__(
        self, tree: s.File, source: Source, report: Report, read: Read = read_file
    ) -> None:
        self.imports = Imports(source, report, read_once, read)
        tree = self.imports.expand(tree)
        self.has_channel_ghosts = False
        if source.lemmas:
            from spectrace.core.spec.language.composition.lemma_file import add_lemmas

            tree, self.has_channel_ghosts = add_lemmas(tree, self.imports, report)
        tree = desugar_results(desugar_awaits(desugar_identity_params(tree)))
        self.tree = desugar_steps(tree, report)
        self.source = report.source
        self.report = report
        self.resolver = Resolver(self.tree, self.source, report)
        self.names: Names = self.resolver.resolve()
        self.names.steps = steps_by_span(tree)
        self.names.global_actions = {d.name.name: d for d in each(self.tree, s.ActionDecl)}
        self.types = self.resolver.types
        self.bodies = ActionReader(self.types)

    def model(self, refinements: Refinements | None = None) -> m.Model:
        names = self.names
        params = self._params()
        quorums, quorum_defs = self._quorums()
        variables = {v.key: self._variable(v) for v in names.all_vars()}
        check_cycles(names)
        check_defaults(make_checker(self.types, "constant"), self.tree)
        for d in names.all_defs():
            self.report.at = d.decl.span
            check_definition(make_checker(self.types, "def"), d)
        self.bodies.read(self.tree)
        variables |= self.bodies.locals.variables
        processes = {p.name: self._process(p) for p in names.processes.values()}
        defs = {d.key: _make_definition(d) for d in names.all_defs()} | quorum_defs
        frames = list_frames(self.bodies.actions, processes, variables, defs)
        list_named = cache(lambda: {v.name: v for x in frames for v in x.variables.values()})
        properties, terminal = self._properties(list_named)
        read = (name for p in properties if p.kind == "lemma" for name in sorted(reads(p.expr)))
        variables |= {name: list_named()[name] for name in read if name not in variables}
        assumes = tuple(self._assumes())
        sorts = tuple(symbol.name for symbol in names.symbols.values() if symbol.kind == "sort")
        temporal = self._temporal()
        # The kind of everything that can be checked, by its name, for the reader of instances.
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
            [a.name for a in self.bodies.actions if not (a.receive or a.peer)],
            any(a.peer for a in self.bodies.actions),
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
            processes=processes,
            actions=tuple(self.bodies.actions),
            defs=defs,
            quorums=quorums,
            properties=tuple(properties),
            assumes=assumes,
            terminal=terminal,
            instances=instances,
            warnings=tuple(
                sorted(self.report.warnings.values(), key=lambda d: (d.span.line, d.span.column))
            ),
            temporal=temporal,
            refinements=refined,
            scenarios=declared_scenarios,
            dependencies=tuple(self._dependencies(refined)),
            has_channel_ghosts=self.has_channel_ghosts,
            reads_connections=names.reads_connections,
            reads_talked=names.reads_talked,
            reads_numbers=names.reads_numbers or names.reads_connections,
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
                infer = make_checker(self.types, "constant", what="a default")
                default = value_of(infer, d.default, f"`{name}`", t) if d.default else None
                params[name] = m.ParamDecl(name, t, default, span=d.span)
        return params

    def _network(self) -> m.NetworkDecl:
        decl = next(iter(each(self.tree, s.NetworkDecl)), None)
        if decl is None:
            return m.NetworkDecl(self.names.network)
        return m.NetworkDecl(
            self.names.network, self.types.network_capacity(decl.capacity), span=decl.span
        )

    def _variable(self, v: Variable) -> m.VarDecl:
        d = v.decl
        p = v.process
        init = initial_value(make_checker(self.types, "process" if p else "action", p), v)
        process = p.name if p else None
        durable = d.kind == "durable"
        return m.VarDecl(
            v.key,
            v.type,
            v.cell,
            init,
            d.choice,
            process,
            durable,
            v.ghost,
            v.after,
            constant=d.kind == "param",  # `param root: Node` is desugared to a read-only variable
            counter=d.span in self.names.steps,  # the program counter of a `steps` block
            span=d.name.span,
        )

    def _process(self, p: Process) -> m.ProcessDecl:
        dials = tuple(self.bodies.dialled.get(p.name, ()))
        restart = self.bodies.restarts.get(p.name, ())
        return m.ProcessDecl(p.name, p.ident, restart, dials, span=p.decl.span)

    def _quorums(self) -> tuple[dict[str, m.Quorum], dict[str, m.Def]]:
        """Returns the families of quorums, and the definition of each as a set, both by name."""
        quorums = {}
        defs = {}
        for name, d in self.names.quorums.items():
            sort = self.names.types.get(d.sort.name)
            self.names.use(d.sort.name, d.sort.span)
            is_range = isinstance(sort, Int) and not isinstance(sort.lo, OpenSize | None)
            if sort is None or not (is_range or isinstance(sort, Sort | Enum)):
                sorts = [n for n, t in self.names.types.items() if isinstance(t, Sort)]
                if sort is None:
                    self.report.unknown("E214", "sort", d.sort, sorts, "a sort")
                else:
                    self.report.error(
                        "E214",
                        f"`{d.sort.name}` has no identities",
                        d.sort.span,
                        "a sort, a range or an enum",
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

    def _quorum(self, d: s.QuorumDecl, sort: Type) -> tuple[m.Quorum, m.Def]:
        """The declaration of a family of quorums, and a definition of the set of all of them."""
        infer = make_checker(self.types, "constant", self._owner(d), "a quorum")
        members = Set(sort)
        name = sort.name if isinstance(sort, Sort) else d.sort.name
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
            # Without a predicate, the quorums are the majorities.
            doubled = ir.Apply(INT, "mul", (ir.Const(INT, 2), ir.Apply(INT, "len", (local,))))
            total: ir.Expr = ir.Size(INT, name)
            if not isinstance(sort, Sort):
                total = self.types.size(name, d.sort.span)
            where = ir.Apply(BOOL, "gt", (doubled, total))
        everyone = ir.Apply(Set(members), "subsets", (ir.Apply(Set(sort), "all", (), sort),))
        body = ir.SetOf(Set(members), local.name, everyone, where, local, span=d.span)
        quorum = m.Quorum(
            d.name.name,
            name,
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
                infer = make_checker(self.types, "constant", self._owner(d), "an assumption")
                conditions = [infer.boolean(d.expr, "an assumption")]
                text = self.source.snippet(d.expr.span)
            elif isinstance(d, s.ArgumentDecl):
                infer = make_checker(self.types, "property", self._owner(d))
                conditions = check_declared(infer, d)
                text = self.source.snippet(d.span)
            else:
                continue
            for condition in conditions:
                yield m.Assume(for_each_identity(infer, condition), text, span=d.span)

    def _owner(self, d: s.Decl) -> Process | None:
        """The process that has imported a declaration."""
        return self.names.processes.get(self.imports.owners.get(d.span, ""))

    def _properties(
        self, frames: Callable[[], dict[str, m.VarDecl]]
    ) -> tuple[list[m.Property], ir.Expr | None]:
        """Returns the properties of states and steps, and the `terminal` condition if there is
        one."""
        properties = []
        terminal = None
        for p in (p for p in each(self.tree, s.PropertyDecl) if p.kind != "recoverable"):
            self.report.at = p.name.span if p.name else p.expr.span
            infer = make_checker(self.types, "step" if p.kind == "step" else "property")
            infer.scope.frames = frames if p.kind == "lemma" else dict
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
                expr = make_checker(self.types, "property").boolean(d.expr, f"`{d.name.name}`")
                properties.append(
                    m.Temporal("recoverable", d.name.name, (), expr, span=d.name.span)
                )
            if isinstance(d, s.LivenessDecl):
                properties.append(self._liveness(d))
        return tuple(properties)

    def _liveness(self, d: s.LivenessDecl) -> m.Temporal:
        self.report.at = d.name.span
        infer = make_checker(self.types, "property")
        binders = []
        for b in d.binders:
            constants = make_checker(self.types, "constant", what="the set of an outer `forall`")
            domain = check_binder_domain(constants, b)
            for names in b.patterns:
                binders.append((declare_element(infer, b, names, domain).name, domain))
        # A "nested" property is a whole temporal formula. The value of `joined` means nothing: it
        # only evaluates all conditions, to show what they read and where they fail.
        if d.kind == "nested":
            what = "the set of a quantifier around a temporal formula"
            checker = FormulaChecker(infer, lambda: make_checker(self.types, "constant", what=what))
            formula = checker.check(d.first)
            joined = join_conditions(formula, f"{d.name.name}#")
            return m.Temporal(
                d.kind, d.name.name, tuple(binders), joined, formula=formula, span=d.name.span
            )
        position = f"after `{d.kind}`" if d.then is None else "before `leads_to`"
        first = infer.boolean(d.first, f"the expression {position}")
        then = infer.boolean(d.then, f"the expression after `{d.kind}`") if d.then else None
        return m.Temporal(d.kind, d.name.name, tuple(binders), first, then, span=d.name.span)

    def _messages_and_scenarios(
        self, instances: dict[str, m.InstanceDecl]
    ) -> tuple[dict[str, m.MessageDecl], tuple[m.Scenario, ...]]:
        """Declares the messages, after all other expressions have been read.

        A message stores its sender if any expression asks for it. Scenarios need the messages and
        may ask too, so they are read again if that happens.
        """

        def read_scenarios(messages: dict[str, m.MessageDecl]) -> tuple[m.Scenario, ...]:
            reader = ScenarioReader(
                self.names,
                self.types,
                self.bodies.actions,
                self.bodies.restarts,
                messages,
                instances,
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


def _make_definition(d: Definition) -> m.Def:
    process = d.process.name if d.process else None
    return m.Def(d.key, d.locals, d.body or TRUE, process, span=d.decl.span)


def parse_steps(
    model: m.Model, text: str, given: IdentityNames, name: str = "<steps>"
) -> tuple[m.Model, m.Scenario]:
    """Reads a standalone scenario. Raises SpecErrors with locations in `text`.

    `given` has the names of identities. The source of the returned model includes the scenario's
    lines, so that messages can quote them.
    """
    from spectrace.core.spec.language.parsing.recover import recover

    # The steps are parsed as a `scenario` that follows the spec's last line, so that their spans
    # differ from those in the spec. Errors are moved back to the lines of `text`.
    lines = text.split("\n")
    first = len(model.source.lines) + 1
    joined = "\n".join(
        [model.source.text, "scenario steps", *(f"    {line.strip()}" for line in lines)]
    )
    whole = replace(model.source, text=joined)
    shown = Source(name, "\n".join(f"    {line.strip()}" for line in lines))
    with not_too_deep(shown):
        # Blank lines stand in for the spec, so that only the scenario is parsed.
        part = Source(whole.name, "\n" * (first - 1) + "\n".join(whole.lines[first - 1 :]))
        tree, problems, unparsed_names = recover(part)
        loader = Loader(read_once(model.source).tree, model.source, Report(model.source))
        report = loader.names.report = loader.types.report = Report(whole, unparsed_names)
        reader = ScenarioReader(
            loader.names,
            loader.types,
            model.actions,
            {p.name: p.on_restart for p in model.processes.values()},
            model.messages,
            model.instances,
        )
        reader.given = given
        reader.conditions = {
            p.name: p.expr
            for p in model.properties
            if p.kind != "step" and not loader.names.declares(p.name)
        }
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


class Phrases:
    """Reads expressions that stand outside the text of a spec, in the scope of its declarations."""

    def __init__(self, model: m.Model) -> None:
        self.loader = Loader(read_once(model.source).tree, model.source, Report(model.source))

    def read(
        self,
        text: str,
        scope: str = "constant",
        name: str = "<argument>",
        names: dict[str, Type] | None = None,
        process: str | None = None,
    ) -> ir.Expr:
        """Parses and type-checks an expression. Raises SpecErrors.

        scope: what it may read; see the table in `Loader`.
        name: what error messages call its text, in place of a file.
        names: the types of additional names in scope, possibly `self`. Each becomes a Local of the
            same name.
        process: the process in whose scope the expression stands.
        """
        source = Source(name, text)
        loader = self.loader
        given = dict(names or {})
        report = loader.names.report = Report(source)
        inner_scope = Scope(scope, self_type=given.pop("self", None), what="this")
        if process:
            inner_scope.process = loader.names.processes[process]
            inner_scope.self_type = inner_scope.process.ident
        nowhere = Span(1, 1, 1, 1)
        inner_scope.locals = {
            n: LocalName(ir.Local(t, n), "a name of the binding", nowhere) for n, t in given.items()
        }
        infer = Infer(loader.names, loader.types, inner_scope)
        infer.report = loader.types.report = report
        with not_too_deep(source):
            # `qualify` rewrites `queue.items`, a member of an imported module, to one name.
            typed = infer.expr(loader.imports.qualify(parse_expression(source)))
        no_value = [
            Diagnostic("E307", "this has no value", at, source) for at in report.placeholders
        ]
        if errors := report.errors or no_value:
            raise SpecErrors(errors)
        return typed
