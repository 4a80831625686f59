"""A may-alias analysis: finds the parts of a value that Python would share with other names.

A place is a variable or a local, with a path into it. A *link* says that a part of a value may be
the same object as that at a place. Only records and collections have links, and the keys of a
dictionary have none, since Python cannot change them.

An expression without a rule of its own may have each object of its operands wherever its type
allows. So a missing rule adds links, and loses none.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import permutations
from typing import NamedTuple

from spectrace.core.spec.language.actions.sums import without_fit
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import parts

Step = ir.Expr | str | int | range | None  # a key, a field, a component, some indices, or any
Path = tuple[Step, ...]
Pairs = Collection[tuple[Step, Step]]
MUTABLE = (types.Record, types.Union, types.Seq, types.Set, types.BagOf, types.MapOf)
VIEW = "#view"  # the part of `d.keys()` that follows the changes of d
END = 1 << 62  # beyond every index
# The result of these is a new object, although its parts may be old ones.
BUILDERS = {"concat", "slice", "sorted", "reversed", "enumerate", "zip", "seq", "elems", "values"}
BUILDERS |= {"set", "union", "inter", "diff", "union_of", "intersection_of", "subsets"}
BUILDERS |= {"dict", "with_entry", "without_key", "with_field", "with_index", "with_item"}
BUILDERS |= {"bag_add", "bag_remove", "field", "keys", "dict_keys"}


class Link(NamedTuple):
    part: Path
    root: str
    path: Path
    is_repeated: bool = False  # the value may have the object in several places


Known = dict[str, frozenset[Link]]


def is_mutable(t: types.Type) -> bool:
    return isinstance(t, MUTABLE) or any(map(is_mutable, types.children(t)))


def may_overlap(a: Path, b: Path, distinct: Pairs = ()) -> bool:
    """May one of these paths begin with the other? `distinct` has keys that differ."""
    steps = zip(a, b, strict=False)
    return not any(_excludes(x, y) or _excludes(y, x) or (x, y) in distinct for x, y in steps)


def _excludes(x: Step, y: Step) -> bool:
    if isinstance(x, ir.Const) and isinstance(y, ir.Const):
        return bool(x.value != y.value)
    if isinstance(x, range) and isinstance(y, ir.Const):
        return y.value not in x
    return type(x) is type(y) and isinstance(x, str | int) and x != y


def split_access(e: ir.Expr) -> tuple[ir.Expr, Path] | None:
    """For an expression that selects a part of another, that one and the path."""
    match e:
        case ir.Fit(value=whole) | ir.Apply(op="the", args=[whole]):
            return whole, ()
        case ir.Apply(op="index" | "entry" | "last", args=[whole, *keys]):
            return whole, (without_fit(keys[0]) if keys else None,)
        case ir.Apply(op="field" | "shape_field" | "item", args=[whole]):
            return None if types.is_dict(whole.type) else (whole, (e.attr,))
    return None


def select(links: Iterable[Link], path: Path) -> Iterator[Link]:
    """The links of a part of a value."""
    for x in links:
        if may_overlap(x.part, path) and not (path and VIEW in x.part[: len(path)]):
            yield x._replace(part=x.part[len(path) :], path=(*x.path, *path[len(x.part) :]))


def enclose(links: Iterable[Link], path: Path) -> list[Link]:
    return [x._replace(part=(*path, *x.part)) for x in links]


def mark_repeated(links: Iterable[Link], others: Collection[Link]) -> list[Link]:
    """Marks the links to objects that the other parts of the same value may have too."""
    return [
        x._replace(is_repeated=True)
        if any(x.root == y.root and may_overlap(x.path, y.path) for y in others)
        else x
        for x in links
    ]


def _repeat(links: Iterable[Link]) -> list[Link]:
    """The links of a comprehension, each of whose iterations may give the same object."""
    return enclose((x._replace(is_repeated=True) for x in links), (None,))


def _join(groups: list[list[Link]]) -> list[Link]:
    """The links of a value that is built from several operands."""
    for i, j in permutations(range(len(groups)), 2):
        groups[i] = mark_repeated(groups[i], groups[j])
    return [x for group in groups for x in group]


def _list_objects(t: types.Type, path: Path = ()) -> Iterator[tuple[Path, types.Type]]:
    """The records and collections in a value of this type."""
    if isinstance(t, MUTABLE) and not isinstance(t, types.Union):
        yield path, t
    inner: Iterable[tuple[Step, types.Type]]
    match t:
        case types.Option() | types.Union():
            yield from (x for kind in types.children(t) for x in _list_objects(kind, path))
            return
        case types.Record():
            inner = [(None, types.dict_parts(t)[1])] if types.is_dict(t) else t.fields
        case types.Tuple():
            inner = enumerate(t.elems)
        case _:
            inner = [(None, x) for x in types.children(t)[-1:]]
    for step, part in inner:
        yield from _list_objects(part, (*path, step))


def _describe_object(t: types.Type) -> tuple[object, int]:
    """What no conversion changes: the kind of an object, and how deeply it nests."""
    depth = max(len(path) for path, _ in _list_objects(t))
    return t.name if isinstance(t, types.Record) else type(t), depth


class Links:
    def __init__(self, names: Names) -> None:
        self.names = names
        self.calling: list[str] = []  # the definitions that are being followed

    def find(self, e: ir.Expr, known: Known) -> list[Link]:
        """The links of a value, given those of the names."""
        if not is_mutable(e.type):
            return []
        found = list(dict.fromkeys(self._follow(e, known)))
        if e.span in self.names.copies:
            objects = dict.fromkeys(path[:1] for path, _ in _list_objects(e.type) if path)
            return [x for path in objects for x in enclose(select(found, path), path)]
        if e.span in self.names.views and getattr(e, "op", "") in ("dict_keys", "field"):
            found += enclose((x for x in self.find(parts(e)[0], known) if not x.part), (VIEW,))
        return found

    def _find_with(
        self, e: ir.Expr, known: Known, bound: Mapping[str, Iterable[Link]]
    ) -> list[Link]:
        """Names that end with the expression matter only if it has used one several times."""
        found = self.find(e, known | {name: frozenset(links) for name, links in bound.items()})
        return [x for x in found if x.is_repeated or x.root not in bound]

    def _follow(self, e: ir.Expr, known: Known) -> Iterable[Link]:
        match e:
            case ir.Read(var=name) | ir.Local(name=name):
                return Link((), name, ()), *known.get(name, ())
            case _ if access := split_access(e):
                return select(self.find(access[0], known), access[1])
            case ir.If():
                return self.find(e.then, known) + self.find(e.orelse, known)
            case ir.Let():
                return self._find_with(e.body, known, {e.name: self.find(e.value, known)})
            case ir.Mapping():
                return _repeat(self.find(e.body, known))
            case ir.SetOf() | ir.Fold():
                return self._follow_comprehension(e, known)
            case ir.Reduce():
                found, size = set(self.find(e.value, known)), -1
                while size < (size := len(found)):
                    found |= set(self._find_with(e.body, known, {e.name: enclose(found, (0,))}))
                return found
            case ir.Apply(op="tuple" | "record"):
                steps = dict(e.attr.fields) if e.op == "record" else range(len(e.args))
                pairs = zip(e.args, steps, strict=True)
                return _join([enclose(self.find(a, known), (k,)) for a, k in pairs])
            case ir.Apply(op="slice", args=[whole, ir.Const(value=start), _]) if start > 0:
                has_objects = any(map(is_mutable, types.children(e.type)))
                items = select(self.find(whole, known), (range(start, END),))
                return enclose(items, (None,)) if has_objects else ()
            case ir.Call() if (d := self.names.defs_by_key.get(e.name)) and d.body:
                if e.name in self.calling:  # it may return a part of any variable
                    state = (ir.Read(v.type, key) for key, v in self.names.by_key.items())
                    return self._mix(e, [*e.args, *state], known)
                arguments = zip(d.locals, e.args, strict=False)
                given = {x: self.find(a, known) for (x, _), a in arguments}
                self.calling.append(e.name)
                result = self._find_with(d.body, known, given)
                self.calling.pop()
                return result
        return self._mix(e, parts(e), known)

    def _follow_comprehension(self, e: ir.SetOf | ir.Fold, known: Known) -> list[Link]:
        elements = select(self.find(e.domain, known), (None,))
        found = self._find_with(e.body, known, {e.name: elements})
        if isinstance(e, ir.SetOf):
            return _repeat(found)
        if e.kind in ("min", "max", "only"):
            return found
        if not any(map(is_mutable, types.children(e.type))):
            return []
        items = select(found, (1 if e.kind == "sort" else None,))
        return _repeat(items)

    def _mix(self, e: ir.Expr, operands: Iterable[ir.Expr], known: Known) -> list[Link]:
        """Links each object of the result to each one of its kind in the operands."""
        is_new = isinstance(e, ir.Apply) and e.op in BUILDERS
        results = [(p, _describe_object(t)) for p, t in _list_objects(e.type) if p or not is_new]
        if not results or (isinstance(e, ir.Apply) and e.op in ("keys", "dict_keys")):
            return []
        groups = []
        for operand in operands:
            links, group = self.find(operand, known), list[Link]()
            for path, t in _list_objects(operand.type):
                kind = _describe_object(t)
                for part in (part for part, other in results if other == kind):
                    group += enclose((x for x in select(links, path) if not x.part), part)
            groups.append(group)
        return _join(groups)
