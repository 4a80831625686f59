"""Reads a `refines` declaration: loads the abstract spec, and type-checks the refinement mapping.

    refines atomic_commit
        prepared = {r for r in RM if rm_state[r] == prepared}

Each line maps a sort, parameter or variable of the abstract spec to a type or an expression of this
spec. A name that both specs declare needs no line. The result is a `RefinementDecl` of the model;
whether the refinement holds is decided by a search.

A mapping expression is typed in the scope of a property, and may also name the types of the
abstract spec. If both specs declare an enum member or record of the same name, the expected type
decides which is meant, and a value of this spec's type is converted (conversion.py).

Throughout, this spec is the refining one. `s.*` are nodes of the syntax tree, `ir.*` typed
expressions, and `m.*` declarations of a checked spec. `names` is this spec's symbol table, and
`names.uses` the index by which editors go from a name to its declaration; an `ExternalDecl` points
into the abstract spec. Errors are collected in `report`, not raised. What has an error gets the
type `Unknown`, and reading goes on.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

from spectrace.core.base import spec_files
from spectrace.core.base.errors import SpecErrors, UsageError
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.conversion import CannotConvert, Converter, find_clash
from spectrace.core.spec.language.infer import Infer
from spectrace.core.spec.language.instances import value_of
from spectrace.core.spec.language.names import Names, Symbol, nearest
from spectrace.core.spec.language.rules.calls import check_record
from spectrace.core.spec.language.rules.coercion import expected_types, retype
from spectrace.core.spec.language.scope import Scope
from spectrace.core.spec.language.syntax.trees import nodes
from spectrace.core.spec.language.typenames import TypeReader
from spectrace.core.spec.language.uses import NOWHERE, ExternalDecl
from spectrace.core.spec.language.wording import through
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed import model as m
from spectrace.core.spec.typed.capacities import OpenSize
from spectrace.core.spec.typed.subtyping import has_unknown
from spectrace.core.spec.typed.traversal import rewrite
from spectrace.core.spec.typed.types import INT, Enum, Type

# loads an abstract spec, given the chain of specs that refine it
Load = Callable[[Path, tuple[Path, ...]], m.Model]


class Refinements:
    """Reads the refinements of one file.

    `above`: the specs being loaded; each refines the next, and the last this one.
    """

    def __init__(
        self, names: Names, reader: TypeReader, above: tuple[Path, ...], load: Load
    ) -> None:
        self.names = names
        self.reader = reader
        self.report = names.report
        self.load = load
        self.here = Path(names.source.name)
        self.above = (*above, self.here.resolve())

    def read(self, d: s.RefinesDecl) -> m.RefinementDecl | None:
        """The refinement; None if the abstract spec cannot be loaded."""
        self.report.at = d.span
        spec = self._spec(d)
        return Mapping(self, d, spec).read() if spec else None

    def _spec(self, d: s.RefinesDecl) -> m.Model | None:
        """Loads the abstract spec. Reports an error and returns None if it cannot be used."""
        path = self._find(d)
        if path is None:
            return None
        at = d.spec.span
        if path.resolve() in self.above:
            cycle = [p.stem for p in self.above[self.above.index(path.resolve()) :]]
            text = f"`{path.stem}` refines itself{through(cycle)}"
            self.report.error("E702", text, at, "a more abstract spec")
            return None
        try:
            abstract = self.load(path, self.above)
        except UsageError as why:
            self.report.error(
                "E701",
                why.text,
                at,
                "the name of a shipped protocol, or the path of a spec",
                why.hint,
            )
            return None
        except SpecErrors as inner:
            self.report.errors += [x for x in inner.diagnostics if x not in self.report.errors]
            return None
        if abstract.messages:
            text = f"`{d.name.name}` has messages, so it is not abstract enough"
            self.report.error("E703", text, at, "a spec of global variables and actions")
            return None
        return abstract

    def _find(self, d: s.RefinesDecl) -> Path | None:
        """Returns the file of the abstract spec, or reports an error and returns None."""
        file = spec_files.find_abstract_spec(self.names.source.name, d.written)
        if file is None and spec_files.is_named_spec(Path(d.written)):
            path = self.here.parent / d.written
            expected = "a path that begins in the folder of this spec"
            candidates = [p.name for p in spec_files.specs_in(path.parent)]
            self.report.error(
                "E701",
                f"there is no file {path}",
                d.spec.span,
                expected,
                nearest(path.name, candidates),
            )
        elif file is None:
            expected = (
                "the name of a spec beside this one or of a shipped protocol, "
                'or a path: `"../lock/lock.spec"`'
            )
            candidates = [
                *spec_files.shipped_specs(),
                *(p.stem for p in spec_files.specs_in(self.here.parent)),
            ]
            self.report.unknown(
                "E701", "spec", s.Ident(d.spec.span, d.written), candidates, expected
            )
        return file


class Mapping:
    """Reads the lines of one refinement.

    spec: the abstract spec.
    lines: the lines of the mapping, by the abstract name.
    unmapped: the abstract names with no line and no namesake here, which are reported together.
    sorts: for each abstract sort, the type of this spec that stands for it.
    params: the values of the abstract parameters, except those that keep their defaults.
    extended: the symbol table for the expressions of variables, which `_extend` sets.
    """

    def __init__(self, of: Refinements, d: s.RefinesDecl, spec: m.Model) -> None:
        self.names = of.names
        self.reader = of.reader
        self.report = of.report
        self.d = d
        self.spec = spec
        self.lines: dict[str, s.Mapped] = {}
        self.unmapped: list[str] = []
        self.sorts: dict[str, Type] = {}
        self.params: dict[str, ir.Expr] = {}

    def read(self) -> m.RefinementDecl:
        """Checks the lines, and maps the sorts, the parameters and the variables.

        The sorts must come first, since `translate_type` needs them. Ghost variables of the
        abstract spec are not mapped.
        """
        spec = self.spec
        variables = {name: v for name, v in spec.vars.items() if not v.ghost}
        mappable = [*spec.sorts, *spec.params, *variables]
        uses = self.names.uses
        for x in self.d.items:
            if x.name.name in self.lines:
                self.report.duplicate(f"`{x.name.name}`", x.name.span)
            elif x.name.name not in mappable:
                expected = f"a sort, a parameter or a variable of {self.d.name.name}"
                self.report.unknown("E705", "name", x.name, mappable, expected, self.d.name.name)
            else:
                uses.refer(x.name.span, ExternalDecl(self.d.written, x.name.name))
            self.lines.setdefault(x.name.name, x)
        self.sorts = {name: self._sort(name) for name in spec.sorts}
        for name, p in spec.params.items():
            self._param(name, p)
        self._extend()
        mapping = {name: self._variable(name, v) for name, v in variables.items()}
        self.report.not_set("E704", self.unmapped, self.d.spec.span, self.d.name.name)
        # References to abstract types and members were recorded without the name of their spec, as
        # NOWHERE or `ExternalDecl("", name)`. This fills it in.
        uses.mark_external(self.d.written, self.report.source)
        uses.refer(self.d.spec.span, ExternalDecl(self.d.written, ""))
        return m.RefinementDecl(
            self.d.name.name,
            self.d.written,
            spec,
            self.sorts,
            self.params,
            mapping,
            span=self.d.span,
        )

    # ── sorts and parameters ──

    def _sort(self, name: str) -> Type:
        """The type to which a sort of the abstract spec is mapped."""
        line = self.lines.get(name)
        written = line.value if line else s.Name(self.d.spec.span, name)
        expected = "the name of a sort or type"
        if not isinstance(written, s.Name):
            self.report.error("E204", f"`{name}` is a sort", written.span, expected)
            return types.Unknown()
        self.names.use(written.name, written.span if line else None)
        target = self.names.types.get(written.name)
        if target is None and line:
            self.report.unknown("E204", "type", written, self.names.types, expected)
        elif target is None:
            self.unmapped.append(name)
        elif clash := find_clash(target, self.spec.types):
            text = (
                f"`{name}` holds the record `{clash}`, and {self.d.name.name} has another `{clash}`"
            )
            self.report.error("E201", text, written.span, "another name for one of the records")
        return target or types.Unknown()

    def _param(self, name: str, p: m.ParamDecl) -> None:
        """Sets the value of an abstract parameter in `params`.

        It comes from a line, or else from a global parameter or definition of the same name.
        Without either, the parameter keeps its default, or is unmapped if it has none. If it keeps
        its default although something else here has its name, such as a variable, that is a
        warning.
        """
        line = self.lines.get(name)
        if line or name in self.names.params or name in self.names.defs:
            e = line.value if line else s.Name(self.d.spec.span, name)
            infer = MappingTyping(
                self.names, self.reader, Scope("constant", what="the value of a parameter")
            )
            infer.expect(e, p.type)
            # This spec's enum may have members that the abstract one lacks. That is an error only
            # if an instance gives the parameter such a value.
            infer.partial = True
            self.params[name] = value_of(infer, e, f"`{name}`", p.type)
        elif p.default is None:
            self.unmapped.append(name)
        elif self._has_namesake(name, p.type):
            self.report.keeps_default(name, self.d.spec.span, self.d.name.name)

    def _has_namesake(self, name: str, t: Type) -> bool:
        """Is there a definition of this name, or a variable of this name and kind of type?"""
        # `cell` is a variable's declared type, without the map over the identities of its process.
        kinds = {type(v.cell) for v in self.names.all_vars() if v.name == name}
        return type(t) in kinds or any(d.name == name for d in self.names.all_defs())

    # ── variables ──

    def _variable(self, name: str, v: m.VarDecl) -> ir.Expr:
        """Returns the expression over this spec's state that gives an abstract variable's value.

        Without a line, it is the variable or definition of the same name.
        """
        line = self.lines.get(name)
        t = self.translate_type(v.type)
        if v.local:
            value: ir.Expr = replace(v.init, type=self.translate_type(v.cell))
            return value if v.type == v.cell else ir.Mapping(t, self.names.fresh("p"), value)
        e = line.value if line else s.Name(self.d.spec.span, name)
        if line is None and not (
            name in self.names.vars or name in self.names.defs or self.names.process_vars(name)
        ):
            self.unmapped.append(name)
            return ir.Const(types.Unknown(), None)
        infer = MappingTyping(
            self.extended, TypeReader(self.extended, self.reader.decls), Scope("property")
        )
        infer.expect(e, t)
        what = f"`{name}` of {self.d.name.name}"
        # A type with an earlier error, such as an unmapped sort, is not checked against.
        value = infer.expr(e) if has_unknown(t) else infer.expr_as(e, t, what)
        # `extended` is a copy, so take over its counter, or fresh names would be used twice.
        self.names.counter = self.extended.counter
        return value

    def translate_type(self, t: Type) -> Type:
        """Returns a type of the abstract spec in terms of this spec.

        Each sort becomes the type to which it is mapped. Bounds and capacities may mention
        parameters and the sizes of sorts, which `_constant` translates.
        """
        match t:
            case types.Sort(name):
                return self.sorts[name]
            case types.Int(low, high, name):
                return types.Int(self._translate_bound(low), self._translate_bound(high), name)
            case types.Set(e, cap) | types.Seq(e, cap) | types.BagOf(e, cap):
                return type(t)(self.translate_type(e), self._translate_bound(cap))
        return types.rebuild(t, self.translate_type)

    def _translate_bound(self, bound: Any) -> Any:
        """Translates the end of a range, or a capacity, if it is an expression and not a number."""
        return rewrite(bound, self._constant) if isinstance(bound, ir.Expr) else bound

    def _constant(self, e: ir.Expr) -> ir.Expr:
        """Translates one node of a bound, if it is a parameter or the size of a sort.

        The parameter `N` of the abstract spec `lock` is renamed to `N of lock`, so it is distinct
        from an `N` of this spec. A size becomes the number of values of the type to which the sort
        is mapped.
        """
        if isinstance(e, OpenSize):  # a size that the abstract spec leaves out stays open
            return e
        if isinstance(e, ir.Param):
            return ir.Param(INT, m.abstract_name(e.name, self.d.name.name))
        if isinstance(e, ir.Size):
            t = self.sorts[e.sort]
            return ir.Apply(INT, "len", (ir.Apply(types.Set(t), "all", (), t),))
        return e

    def _extend(self) -> None:
        """Sets `extended` to this spec's names plus the abstract spec's types and enum members.

        Where names clash, those of this spec win.
        """
        names = self.names
        # name → (the kind of its symbol, its type); the type of a "member" is its enum
        added = dict[str, tuple[str, Type]]()
        for name, t in self.spec.types.items():
            kind = {Enum: "enum", types.Record: "record", types.Sort: "sort"}.get(type(t), "type")
            added[name] = kind, self.translate_type(t)
            added |= dict.fromkeys(t.members if isinstance(t, Enum) else (), ("member", t))
        added = {name: entry for name, entry in added.items() if not names.declares(name)}
        self.extended = replace(
            names,
            symbols=names.symbols | {n: Symbol(kind, n, NOWHERE) for n, (kind, _) in added.items()},
            types=names.types | {n: t for n, (kind, t) in added.items() if kind != "member"},
            members=names.members
            | {n: t for n, (kind, t) in added.items() if kind == "member" and isinstance(t, Enum)},
        )


class MappingTyping(Infer):
    """Types an expression whose value has a type of the abstract spec. Call `expect` first.

    The ordinary type checker calls `orderless` for each subexpression, and `fit` where a value
    must have a declared type. Both are overridden to convert the values of this spec.

    Suppose that both specs declare an enum `Phase` with a member `done`. Where the abstract `Phase`
    is expected, the name `done` is the abstract member, and a variable of this spec's `Phase` is
    converted member by member. In the condition of an `if` no abstract type is expected, so there
    `done` is this spec's member.
    """

    expected: dict[int, Type]  # the abstract types of subexpressions, by id() of their nodes
    partial: bool  # a member that the abstract enum lacks is an error only when it is evaluated

    def expect(self, e: s.Expr, t: Type) -> None:
        """Prepares to type `e` as a value of t."""
        self.expected = dict(expected_types(e, t))
        # An `if` may ensure that members which the abstract enum lacks never reach the conversion,
        # so they are no type error if the expression has one.
        self.partial = any(isinstance(x, s.Ternary) for x in nodes(e))

    def orderless(self, e: s.Expr) -> ir.Expr:
        """Types a subexpression, as a value of the abstract type if one is expected there.

        A member of the expected enum, unless a local name hides it, and a constructor of the
        expected record are the abstract ones. Anything else is typed as usual, and then converted.
        """
        t = self.expected.get(id(e))
        if t is None:
            return super().orderless(e)
        if isinstance(e, s.Name) and isinstance(t, Enum) and e.name in t.members:
            if e.name not in self.scope.locals:
                self._check_unambiguous(e, t)
                self.names.uses.refer(e.place, ExternalDecl("", e.name))
                return ir.Const(t, e.name, span=e.span)
        elif isinstance(e, s.Call) and isinstance(t, types.Record) and e.name.name == t.name:
            return self._abstract_record(e, t)
        return self._convert(super().orderless(e), t, e.span)

    def _check_unambiguous(self, e: s.Name, t: Enum) -> None:
        """Reports a member of the abstract enum if a value of this spec could be meant as well."""
        names = self.names
        own = [v.type for v in names.all_vars() if v.name == e.name]
        own += [d.type for d in names.all_defs() if d.name == e.name]
        if any(isinstance(x, Enum) and x.name == t.name for x in (*own, names.params.get(e.name))):
            text = f"`{e.name}` is a value of this spec, and a member of the abstract `{t.name}`"
            self.report.error("E205", text, e.span, "another name for one of them")

    def fit(self, value: ir.Expr, t: Type, what: str, span: Span) -> ir.Expr:
        return super().fit(self._convert(retype(value, t), t, span), t, what, span)

    def _convert(self, value: ir.Expr, t: Type, span: Span) -> ir.Expr:
        try:
            return Converter(self.names.fresh, span, self.partial).convert(value, t)
        except CannotConvert as why:
            hint = "write out the abstract value, from the parts of this one"
            self.report.error("E301", f"the types of the two specs differ: {why}", span, None, hint)
            return self.placeholder(span)

    def _abstract_record(self, e: s.Call, t: types.Record) -> ir.Expr:
        """Types a constructor of the abstract record `t`, and records its names for editors."""
        record = check_record(self, e, t)
        self.names.uses.refer(e.name.span, ExternalDecl("", e.name.name))
        for a in e.args:
            if isinstance(a, s.Keyword):
                self.names.uses.refer(a.name.span, ExternalDecl("", f"{e.name.name}.{a.name.name}"))
        return record
