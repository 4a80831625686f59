"""Builds the symbol tables of a `.spec`: types, variables, messages, processes and definitions.

The first pass enters every name into `Names` (names.py), so that the order of declarations does not
matter and duplicates are found. The second reads the types. Errors are reported without stopping.
The bodies of definitions and actions are checked later, by load.py.

There is one process of a kind for each value of the type with its name, unless it is `single`.
Types are read with `stored=False` where no state holds their values, as for parameters, so omitted
sizes need no capacity (typenames.py).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from spectrace.core.base.source import Source
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import (
    Definition,
    Message,
    Names,
    Procedure,
    Process,
    Report,
    Symbol,
    Variable,
    nearest,
)
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.wording import a_kind, describe
from spectrace.core.spec.typed.model import NetworkKind
from spectrace.core.spec.typed.operators import CALLS
from spectrace.core.spec.typed.types import INT, Bool, Enum, Int, MapOf, Sort, Type, Unknown

# No definition can have these names. Other built-in operators can be shadowed, so that a new
# operator breaks no existing spec.
RESERVED = frozenset(
    [
        "len",
        "min",
        "max",
        "sum",
        "the",
        "keys",
        "values",
        "elems",
        "indices",
        "last",
        "range",
        "subsets",
        "count",
        "add",
        "remove",
        "byzantine",
    ]
)
BUILT_IN = RESERVED | CALLS.keys() | {"all", "any", "reduce", "stopped"}
NETWORKS = tuple(kind.value for kind in NetworkKind)


def each[D: s.Decl](tree: s.File, kind: type[D]) -> list[D]:
    """The top-level declarations of one kind."""
    return [d for d in tree.decls if isinstance(d, kind)]


def check_network(report: Report, kind: s.Ident) -> bool:
    """Reports an error and returns False unless this is a kind of network."""
    if kind.name not in NETWORKS:
        report.unknown("E203", "network", kind, NETWORKS, "set, bag, fifo, or tcp")
    return kind.name in NETWORKS


class Resolver:
    """Fills `names` from the declarations of `tree`."""

    def __init__(self, tree: s.File, source: Source, report: Report) -> None:
        self.tree = tree
        self.report = report
        self.names = Names(source, report)
        decls: dict[str, s.TypeDecl | s.RecordDecl] = {}
        for d in tree.decls:
            if isinstance(d, s.TypeDecl | s.RecordDecl):
                decls.setdefault(d.name.name, d)
        self.types = TypeReader(self.names, decls)
        self.types.constants = {d.name.name: d.body for d in each(tree, s.DefDecl) if d.is_constant}

    def resolve(self) -> Names:
        self._enter_names()
        self._resolve_params()
        for name in self.types.decls:
            self.types.declared(name)  # reads the declaration into `names.types`
        self._check_duplicates()
        self._resolve_networks()
        self._declare_messages()
        self._declare_processes()
        for d in each(self.tree, s.VarDecl):
            self._declare_global(d)
        for definition in each(self.tree, s.DefDecl):
            self._declare_definition(definition, None)
        for procedure in each(self.tree, s.ProcedureDecl):
            self._declare_procedure(procedure, None)
        self._qualify_shared_names()
        return self.names

    # ── pass 1: names ──

    def _enter_names(self) -> None:
        for d in self.tree.decls:
            match d:
                case s.SortDecl():
                    for n in d.names:
                        if self._enter("sort", n):
                            self.names.types[n.name] = Sort(n.name)
                case s.EnumDecl():
                    self._enter_enum(d)
                case s.ParamDecl():
                    self._enter("param", d.name)
                case s.TypeDecl():
                    self._enter("type", d.name)
                case s.RecordDecl():
                    self._enter("record", d.name)
                    self._check_distinct([f.name for f in d.fields], "fields")
                    self.names.uses.fields |= {
                        (d.name.name, f.name.name): f.name.span for f in d.fields
                    }
                case s.QuorumDecl():
                    if self._enter("quorum", d.name):
                        self.names.quorums[d.name.name] = d
                case s.VarDecl():
                    self._enter("var", d.name)
                case s.DefDecl():
                    self._enter("def", d.name)
                case s.ProcedureDecl():
                    self._enter("procedure", d.name)
                case s.ProcessDecl(single=True):
                    self._enter("process", d.name)

    def _enter(self, kind: str, name: s.Ident) -> bool:
        """Enters a global name. If the name is taken, reports an error and returns False."""
        if name.name in RESERVED and kind == "def":
            self._report_name_taken(name, "is built in")
            return False
        if not self._check_not_global(name):
            return False
        self.names.symbols[name.name] = Symbol(kind, name.name, name.span)
        return True

    def _check_not_global(self, name: s.Ident) -> bool:
        """Reports an error and returns False if a global symbol has this name."""
        symbol = self.names.symbols.get(name.name)
        if symbol:
            problem = f"is already {a_kind(symbol.kind)}, declared in line {symbol.span.line}"
            self._report_name_taken(name, problem)
        return symbol is None

    def _report_name_taken(self, name: s.Ident, problem: str) -> None:
        self.report.error("E201", f"`{name.name}` {problem}", name.span, "another name")

    def _is_first_declaration(self, name: s.Ident) -> bool:
        """Is this the declaration that pass 1 has entered, and not a duplicate?"""
        return self.names.symbols[name.name].span == name.span

    def _check_distinct(self, names: Iterable[s.Ident], plural: str) -> None:
        seen: set[str] = set()
        for n in names:
            if n.name in seen and n.name != "_":
                self.report.error(
                    "E201", f"two {plural} are called `{n.name}`", n.span, "another name"
                )
            seen.add(n.name)

    def _enter_enum(self, d: s.EnumDecl) -> None:
        members = []
        for m in d.members:
            # The enum of a `steps` block is generated. Several such enums may have a member like
            # `Done`.
            is_shared_label = d.steps and m.name in self.names.members
            if is_shared_label or self._enter("member", m):
                members.append(m)
        t = Enum(d.name.name, tuple(m.name for m in members))
        if self._enter("enum", d.name):
            self.names.types[d.name.name] = t
        for m in members:
            self.names.members.setdefault(m.name, t)

    # ── pass 2: types ──

    def _resolve_params(self) -> None:
        for d in each(self.tree, s.ParamDecl):
            if self._is_first_declaration(d.name):
                # a placeholder while the types of parameters are read
                self.names.params[d.name.name] = INT
        for d in each(self.tree, s.ParamDecl):
            t = self.types.read(d.type, stored=False)
            if not isinstance(t, Int | Bool | Enum | Unknown):
                self.report.error(
                    "E311",
                    f"a parameter cannot be of type {describe(t)}",
                    d.type.span,
                    "int, a range, bool, or an enum",
                )
                t = Unknown()
            if self._is_first_declaration(d.name):
                self.names.params[d.name.name] = t

    def _check_duplicates(self) -> None:
        protocols = each(self.tree, s.Protocol)
        networks = each(self.tree, s.NetworkDecl)
        for what, duplicates in (("protocol", protocols[1:]), ("network", networks[1:])):
            for d in duplicates:
                self.report.error("E201", f"a second `{what}`", d.span, f"one `{what}` in a file")
        terminals = [p for p in each(self.tree, s.PropertyDecl) if p.kind == "terminal"]
        for p in terminals[1:]:
            self.report.error(
                "E201",
                "a second `terminal`",
                p.span,
                "one `terminal` in a file",
                "join the two by `or`",
            )
        properties = [
            p
            for p in self.tree.decls
            if isinstance(p, s.PropertyDecl | s.LivenessDecl | s.RefinesDecl | s.ScenarioDecl)
        ]
        self._check_distinct([p.name for p in properties if p.name], "properties")
        # The list is reversed so that the first of two equal names wins.
        self.names.properties = {p.name.name: p.name.span for p in reversed(properties) if p.name}
        self._check_distinct([i.name for i in each(self.tree, s.InstanceDecl)], "instances")
        self._check_distinct([a.name for a in each(self.tree, s.ActionDecl)], "actions")

    def _resolve_networks(self) -> None:
        """Finds the spec's kind of network, and those that its instances set."""
        for declared in each(self.tree, s.NetworkDecl):
            if check_network(self.report, declared.kind):
                self.names.network = NetworkKind(declared.kind.name)
        items = (x for d in each(self.tree, s.InstanceDecl) for x in d.items)
        kinds = [x.kind.name for x in items if isinstance(x, s.NetworkItem)]
        self.names.networks = [
            NetworkKind(k) for k in dict.fromkeys([self.names.network, *kinds]) if k in NETWORKS
        ]

    def _declare_messages(self) -> None:
        for d in each(self.tree, s.MessageDecl):
            name = d.name.name
            # For the ghosts that a lemma file adds for channels, a message is also a record,
            # declared at the same place. That is no clash.
            is_type = name in self.types.decls and self.types.decls[name].span != d.span
            if name in self.names.messages or is_type:
                what = "message" if name in self.names.messages else "type"
                self._report_name_taken(d.name, f"is already a {what}")
                continue
            self._check_distinct([f.name for f in d.fields or []], "fields")
            fields = [(f.name.name, self.types.read(f.type)) for f in d.fields or []]
            self.names.messages[name] = Message(name, d, fields)

    def _declare_processes(self) -> None:
        for d in each(self.tree, s.ProcessDecl):
            if d.name.name in self.names.processes:
                self.report.error(
                    "E201", f"a second process `{d.name.name}`", d.name.span, "another name"
                )
                continue
            process = Process(d.name.name, d, None if d.single else self._resolve_identity_type(d))
            self.names.processes[d.name.name] = process
            self._declare_members(process)

    def _resolve_identity_type(self, d: s.ProcessDecl) -> Type:
        """The identity type of a process: the type that has the name of the process."""
        name = d.name
        self.names.use(name.name, name.span)
        t = self.types.declared(name.name)
        if isinstance(t, Sort | Enum | Unknown) or (isinstance(t, Int) and t.lo is not None):
            return t
        expected = (
            "the name of a sort, an enum, or a range type: one process for each of its values"
        )
        candidates = [n for n, k in self.names.types.items() if isinstance(k, Sort | Enum | Int)]
        hint = (
            nearest(name.name, candidates)
            or f"declare `sort {name.name}`, or write `single process {name.name}`"
        )
        if t is None:
            if name.name not in self.report.unparsed_names:
                self.report.error(
                    "E208", f"unknown identity type `{name.name}`", name.span, expected, hint
                )
        else:
            self.report.error(
                "E208",
                f"`{name.name}` is {a_kind(self.names.symbols[name.name].kind)}, "
                "which cannot identify processes",
                name.span,
                expected,
            )
        return Unknown()

    def _declare_members(self, p: Process) -> None:
        """Declares the members of a process. Other processes may use the same names."""
        declared: dict[str, s.Ident] = {}
        for member in p.decl.members:
            if not isinstance(member, s.VarDecl | s.DefDecl | s.ProcedureDecl):
                continue
            name = member.name
            if earlier := declared.get(name.name):
                self._report_name_taken(name, f"is already declared in line {earlier.span.line}")
            elif self._check_not_global(name):
                declared[name.name] = name
                self._declare_member(p, member)
        self._check_distinct(
            [m.name for m in p.decl.members if isinstance(m, s.ActionDecl)], "actions"
        )
        restarts = [m for m in p.decl.members if isinstance(m, s.Restart)]
        for fair in filter(None, (restart.fair for restart in restarts)):
            text = "`on restart` is a part of a crash, which cannot be fair"
            self.report.error("E510", text, fair.span, "`on restart`")
        for restart in restarts[1:]:
            expected = "one `on restart` in a process"
            self.report.error("E201", "a second `on restart`", restart.span, expected)

    def _declare_member(self, p: Process, m: s.VarDecl | s.DefDecl | s.ProcedureDecl) -> None:
        if isinstance(m, s.ProcedureDecl):
            self._declare_procedure(m, p)
            return
        if isinstance(m, s.DefDecl):
            self._declare_definition(m, p)
            return
        # `cell` is the type of one process's copy. The state has a map from identities to copies.
        # The name is also the variable's `key` in the model, until `_qualify_shared_names`.
        cell = self.types.read_variable(m)
        whole = MapOf(p.ident, cell) if p.ident is not None else cell
        p.vars[m.name.name] = Variable(m.name.name, m.name.name, m, p, whole, cell)

    def _declare_global(self, d: s.VarDecl) -> None:
        if d.kind == "durable":
            self.report.error(
                "E417",
                "a global variable does not crash, so it is not durable",
                d.span,
                "`var`",
                "declare it inside a process",
            )
        t = self.types.read_variable(d)
        if self._is_first_declaration(d.name):
            self.names.vars[d.name.name] = Variable(d.name.name, d.name.name, d, None, t, t)

    def _read_params(self, params: list[s.Field]) -> list[tuple[s.Ident, Type]]:
        self._check_distinct([f.name for f in params], "parameters")
        return [(f.name, self.types.read(f.type, stored=False)) for f in params]

    def _declare_definition(self, d: s.DefDecl, p: Process | None) -> None:
        if d.name.name in RESERVED:
            if p:  # pass 1 has reported a global one
                self._report_name_taken(d.name, "is built in")
            return
        params = self._read_params(d.params or [])
        result = self.types.read(d.result, stored=False) if d.result else None
        definition = Definition(d.name.name, d.name.name, d, p, params, result)
        if p:
            p.defs[d.name.name] = definition
        elif self._is_first_declaration(d.name):
            self.names.defs[d.name.name] = definition

    def _declare_procedure(self, d: s.ProcedureDecl, p: Process | None) -> None:
        params = self._read_params(d.params or [])
        result = self.types.read(d.result, stored=False) if d.result else None
        procedure = Procedure(d.name.name, d, p, params, result)
        if p:
            p.procedures[d.name.name] = procedure
        elif self._is_first_declaration(d.name):
            self.names.procedures[d.name.name] = procedure

    def _qualify_shared_names(self) -> None:
        """Qualifies a variable or definition as `P.x` if two processes use its name."""
        for members in (self.names.all_vars(), self.names.all_defs()):
            counts = Counter(m.name for m in members)
            for m in members:
                if counts[m.name] > 1 and m.process:
                    m.key = f"{m.process.name}.{m.name}"
