"""Copies the declarations of an imported module for one importer, with their names resolved.

A module is a spec that another spec imports (imports.py). Its declarations are pasted into the
importer's syntax tree, so its names must keep their meaning there. The indented lines below
`import` give the arguments for its sorts and parameters. With `Item = Job` and `room = 3`:

    var items: seq[Item, room] = []     becomes     var queue.items: seq[Job, 3] = []

Each name in the module becomes one of three things: a built-in operator, marked as such; the
argument for a sort or parameter; or the name with a prefix, like `queue.items`. That includes
locals and names that are not declared. The importer cannot declare a name with a prefix, and the
module is left with none without, so neither can capture a name of the other.

Nothing is type checked here. A use of a parameter becomes an `Argument` node, which wraps its
value, and `ArgumentDecl` nodes make the type checker test later that the arguments fit. Errors go
to `report`, which collects them without raising, so the code goes on with stand-ins.
"""

from __future__ import annotations

from typing import Any

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Report
from spectrace.core.spec.language.resolve import BUILT_IN, RESERVED, each
from spectrace.core.spec.language.syntax.trees import Copy, declared_names, nodes

NOT_IMPORTED = (
    *(s.Protocol, s.InstanceDecl, s.PropertyDecl, s.LivenessDecl, s.RefinesDecl, s.ScenarioDecl),
    *(s.SortDecl, s.ParamDecl, s.ActionDecl, s.StepsDecl),
)
KEYWORDS = ("_", "bool", "int")  # parsed as names, but no declaration can take their meaning


def instantiate_module(
    d: s.ImportDecl, module: s.File, shared: list[str], report: Report
) -> list[s.Decl]:
    """Returns the declarations that the import `d` adds to the importer.

    The module's own imports must be expanded. `shared` is the result of `find_shared_names`.
    """
    resolver = _ModuleResolver(d, module, report)
    return [*resolver.bind(shared), *resolver.copy(_imported_declarations(module, report))]


def find_shared_names(d: s.ImportDecl, module: s.File, importer: s.File) -> list[str]:
    """Returns the module's sorts and parameters that take the importer's of the same name.

    They are those that the importer declares too, and that no line below the `import` sets.
    """
    available = set(declared_names(importer.decls))
    # An import inside a process can also take the definitions of that process.
    for process in each(importer, s.ProcessDecl):
        if any(member is d for member in process.members):
            available.update(x.name.name for x in process.members if isinstance(x, s.DefDecl))
    available -= {line.name.name for line in d.items}
    settable = declared_names([*each(module, s.SortDecl), *each(module, s.ParamDecl)])
    return [name for name in settable if name in available]


def _imported_declarations(module: s.File, report: Report) -> list[s.Decl]:
    """Returns the declarations that an import takes from a module.

    Its actions and `steps` are not imported. So the definitions that use `enabled` or the program
    counter of a `steps` block are left out too, and so are those that use such a definition.
    """
    decls = [d for d in module.decls if not isinstance(d, NOT_IMPORTED)]
    missing = {d.name.name for d in each(module, s.StepsDecl)}
    if "enabled" not in declared_names(module.decls):
        missing.add("enabled")
    while left_out := [d for d in decls if _is_definition_with(d, missing)]:
        missing.update(declared_names(left_out))
        decls = [d for d in decls if d not in left_out]
    # With these names, without their prefixes, an error about a use can say why the name is
    # missing.
    report.not_imported.update(name.rpartition(".")[2] for name in missing)
    return decls


def _is_definition_with(d: s.Decl, names: set[str]) -> bool:
    """Is `d` a definition whose body uses one of these names, or the keyword `enabled`?

    "enabled" in `names` stands for the built-in operator, so only a call matches it, and not a
    plain name.
    """
    if not isinstance(d, s.DefDecl | s.ProcedureDecl):
        return False
    return any(
        isinstance(x, s.Enabled)
        or (isinstance(x, s.Name) and x.name in names - {"enabled"})
        or (isinstance(x, s.Call) and x.name.name in names)
        for x in nodes(d.body)
    )


class _ModuleResolver(Copy):
    """Copies parts of a module, with their names resolved. `bind` must be called first.

    The base class's `copy` calls `node` for each node of a tree. `copy_fields(x, "name")` copies
    the children of `x` in that way, but leaves its field `name` as it is.
    """

    def __init__(self, d: s.ImportDecl, module: s.File, report: Report) -> None:
        self.d = d
        self.report = report
        self.sorts = [name.name for x in each(module, s.SortDecl) for name in x.names]
        self.params = {x.name.name: x for x in each(module, s.ParamDecl)}
        # A declaration of the module hides the built-in operator of its name. Only a definition
        # hides a reserved one.
        shadowed = set(declared_names(module.decls)) - RESERVED
        self.built_in = BUILT_IN - shadowed - {x.name.name for x in each(module, s.DefDecl)}
        self.types: dict[str, str] = {}  # the importer's name for each sort
        self.values: dict[str, s.Expr] = {}  # of the parameters
        self.busy: set[str] = set()  # the parameters whose defaults are being resolved

    # ── arguments ──

    def bind(self, shared: list[str]) -> list[s.Decl]:
        """Gives every sort and parameter its value. Returns the declarations that check them."""
        at = self.d.spec.span
        given = {name: s.Name(at, name) for name in shared} | self._read_lines()
        decls: list[s.Decl] = []
        for name in self.sorts:
            # A missing sort is reported below. Until then, `bool` stands in for it.
            decls += self._bind_sort(name, given.get(name, s.Name(at, "bool")))
        self.values = {name: given[name] for name in self.params if name in given}
        needed = [*self.sorts, *(name for name, x in self.params.items() if x.default is None)]
        missing = [name for name in needed if name not in given]
        self.report.not_set("E704", missing, at, self.d.written)
        return decls + self._declare_params([name for name in self.params if name not in missing])

    def _read_lines(self) -> dict[str, s.Expr]:
        """Returns the values that the `name = value` lines below the `import` give."""
        known = [*self.sorts, *self.params]
        values: dict[str, s.Expr] = {}
        for line in self.d.items:
            name = line.name
            if name.name in values:
                self.report.duplicate(f"`{name.name}`", name.span)
            elif name.name not in known:
                expected = f"a sort or a parameter of {self.d.written}"
                self.report.unknown("E705", "name", name, known, expected, self.d.written)
            values.setdefault(name.name, line.value)
        return values

    def _bind_sort(self, name: str, value: s.Expr) -> list[s.Decl]:
        """Notes the importer's type for a sort. A range gets a type declaration of its own."""
        at = value.span
        if isinstance(value, s.Binary) and value.op == "..":
            self.types[name] = self._prefix(name)
            declared = s.Ident(at, self.types[name])
            return [s.TypeDecl(at, declared, s.Range(at, value.left, value.right))]
        written = s.chain(value)
        if not written:
            expected = "a range, or the name of a sort or type"
            self.report.error("E204", f"`{name}` is a sort", at, expected)
        self.types[name] = ".".join(written) or "bool"
        return [s.ArgumentDecl(at, s.Named(at, self.types[name]), None)]

    def _declare_params(self, names: list[str]) -> list[s.Decl]:
        """Returns a declaration for each parameter, by which its value is checked later.

        Parameters of one sort must be distinct identities, so each lists the earlier ones.
        """
        decls: list[s.Decl] = []
        identities: dict[str, list[s.Argument]] = {sort: [] for sort in self.sorts}
        for name in names:
            param = self.params[name]
            value = self._argument(name, param.name.span)
            # For a parameter whose type is no sort, this is a new list, which is thrown away.
            earlier = identities.get(param.type.name, []) if isinstance(param.type, s.Named) else []
            decls.append(s.ArgumentDecl(param.span, self.copy(param.type), value, list(earlier)))
            earlier.append(value)
        return decls

    def _argument(self, name: str, at: Span) -> s.Argument:
        """Returns the node that replaces a use of a parameter: its given value, or its default."""
        param = self.params[name]
        if name in self.busy:
            text = f"the default of `{name}` depends on itself"
            self.report.error("E704", text, at, f"`{name} = …` below the `import`")
        elif name not in self.values and param.default is not None:
            self.busy.add(name)
            self.values[name] = self.copy(param.default)
            self.busy.remove(name)
        t = s.Named(at, "int") if isinstance(param.type, s.Range) else self.copy(param.type)
        return s.Argument(at, name, t, self.values.get(name) or self._missing(at))

    def _missing(self, at: Span) -> s.Expr:
        """Returns a stand-in for a value that was reported as missing. It causes no more errors."""
        self.report.unparsed_names |= {""}  # these names are never reported as unknown
        return s.Name(at, "")

    # ── names ──

    def node(self, x: s.Node) -> Any:
        match x:
            case s.Name() if x.name in self.params:
                return self._argument(x.name, x.span)
            # `Name` is a use in an expression, `Named` a use as a type, and `Ident` a name that is
            # not an expression, as in a declaration.
            case s.Name() | s.Named():
                return replace(x, name=self.types.get(x.name) or self._prefix(x.name))
            case s.Ident():
                return self._declared_name(x)
            case s.Call():
                call = self.copy_fields(x, "name")
                if x.built_in or x.name.name in self.built_in:
                    return replace(call, built_in=True)
                return replace(call, name=replace(x.name, name=self._prefix(x.name.name)))
            case s.QuorumDecl() if x.sort.name in self.types:
                sort = replace(x.sort, name=self.types[x.sort.name])
                return replace(self.copy_fields(x, "sort"), sort=sort)
            case s.Literal(word="self"):
                self.report.error("E407", "a module has no `self`", x.span, "a parameter")
            # The names of fields belong to their record.
            case s.Member() | s.Method() | s.Keyword():
                return self.copy_fields(x, "name")
            case s.Update(key=s.Ident()):
                return self.copy_fields(x, "key")
            case s.RecordDecl():
                fields = [self.copy_fields(field, "name") for field in x.fields]
                return s.RecordDecl(x.span, self.copy(x.name), s.Listed(x.span, fields))
        return self.copy_fields(x)

    def _declared_name(self, x: s.Ident) -> s.Ident:
        # A declaration must not hide a sort or parameter. The type checker finds all other
        # shadowing, but not this, because sorts and parameters are replaced by their values before
        # it runs.
        if x.name in self.params or x.name in self.sorts:
            kind = "sort" if x.name in self.sorts else "parameter"
            text = f"`{x.name}` hides the {kind} `{x.name}`"
            self.report.error("E202", text, x.span, "another name")
        return replace(x, name=self._prefix(x.name))

    def _prefix(self, name: str) -> str:
        return name if name in KEYWORDS else f"{self.d.called}.{name}"
