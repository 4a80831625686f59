"""Refuses a body in which it would matter that Python shares values, where a spec copies them.

    let row = rows[j]
    rows[j].tries += 1
    if row.tries >= 2       # Python would see the new number, and a spec the old one

A *place* is a variable or a local, with a path into it. A *link* says that a part of a local is, in
Python, the same object as that at a place. The analysis follows the links through the statements.
A change in place makes the linked parts *stale*, and it is an error to read one. So is a change
that would reach a variable through a local. An assignment from one variable to another copies,
unless a method then changes either in the same step.

Only records and collections have links. Two indices may be equal, unless they are different keys.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, field
from spectrace.core.base.source import LINES_PER_MODULE, Span
from spectrace.core.spec.language.actions.sums import without_fit
from spectrace.core.spec.language.actions.variables import is_local_variable
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.syntax import NOWHERE
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import Block, expressions_of, parts, reads, statements

Step = ir.Expr | str | int | None  # a key, a field, a component, or any of them
Path = tuple[Step, ...]
MUTABLE = (types.Record, types.Union, types.Seq, types.Set, types.BagOf, types.MapOf)
SHAPE = ir.Local(types.INT, "")  # ends the path of a read that needs only a length
# These build a new collection that has the same elements as their operands.
SHALLOW = frozenset(["concat", "slice", "sorted", "reversed", "without_key", "with_entry"])


class Link(NamedTuple):
    part: Path
    root: str
    path: Path


class Stale(NamedTuple):
    name: str
    part: Path
    change: Span
    root: str  # what was changed


@dataclass
class Facts:
    links: dict[str, frozenset[Link]] = field(default_factory=dict)
    stale: frozenset[Stale] = frozenset()

    def add(self, name: str, link: Link) -> None:
        self.links[name] = self.links.get(name, frozenset()) | {link}

    def merge(self, *others: Facts) -> Facts:
        """What may hold after any of these. Without others, a copy."""
        links = dict(self.links)
        for name, more in (item for other in others for item in other.links.items()):
            links[name] = links.get(name, more) | more
        return Facts(links, self.stale.union(*(other.stale for other in others)))


def check_sharing(names: Names, body: Block, params: Iterable[ir.Expr] = ()) -> None:
    """params: those of a definition of a value, whose caller would see a change."""
    changes = (x for x in statements(body) if isinstance(x, ir.Assign))
    # Releases have accepted such texts, so stored data may have them.
    if not names.report.is_stored and any(x.path or x.span in names.changes for x in changes):
        outer = {x.name for x in params if isinstance(x, ir.Local)}
        Sharing(names, outer).run(body, Facts())


def _is_mutable(t: types.Type) -> bool:
    return isinstance(t, MUTABLE) or any(map(_is_mutable, types.children(t)))


def _may_overlap(a: Path, b: Path) -> bool:
    """May one of these paths begin with the other?"""
    return not any(
        type(x) is type(y) and isinstance(x, str | int | ir.Const) and x != y
        for x, y in zip(a, b, strict=False)
    )


def _split_access(e: ir.Expr) -> tuple[ir.Expr, Path] | None:
    """For an expression that selects a part of another, that one and the path."""
    match e:
        case ir.Fit(value=whole) | ir.Apply(op="the", args=[whole]):
            return whole, ()
        case ir.Apply(op="index" | "entry" | "last", args=[whole, *keys]):
            # The elements of a sequence may have moved.
            return whole, (None if isinstance(whole.type, types.Seq) else without_fit(keys[0]),)
        case ir.Apply(op="field" | "shape_field" | "item", args=[whole]):
            return whole, (None if types.is_dict(whole.type) else e.attr,)
    return None


def _list_values(pairs: ir.Expr) -> list[ir.Expr]:
    """The expressions that give the values in a set of pairs."""
    match pairs:
        case ir.Let():
            return [ir.Let(x.type, pairs.name, pairs.value, x) for x in _list_values(pairs.body)]
        case ir.Apply(op="set" | "union"):
            return [x for part in pairs.args for x in _list_values(part)]
        case ir.SetOf(body=ir.Local()):
            return _list_values(pairs.domain)
        case ir.SetOf() | ir.Fold():
            return _list_values(pairs.body)
        case ir.Apply(op="tuple"):
            return [pairs.args[1]]
    return [pairs]


def _select(links: Iterable[Link], path: Path) -> Iterator[Link]:
    for x in links:
        if _may_overlap(x.part, path):
            yield Link(x.part[len(path) :], x.root, (*x.path, *path[len(x.part) :]))


def _enclose(links: Iterable[Link], path: Path) -> Iterator[Link]:
    return (x._replace(part=(*path, *x.part)) for x in links)


class Sharing:
    def __init__(self, names: Names, params: set[str]) -> None:
        self.names = names
        self.params = params
        self.left: dict[str, list[Facts]] = {}  # at the jumps that leave a loop, by their flags

    def run(self, body: Block, facts: Facts) -> Facts:
        facts = facts.merge()
        for st in body:
            for e in expressions_of(st):
                self._check_reads(e, (), facts)
            match st:
                case ir.LetStmt():
                    links = frozenset(self._find_links(st.value, facts.links))
                    self._rebind(st.name, (), facts)
                    facts.links[st.name] = frozenset() if st.name in self.names.removed else links
                case ir.Assign():
                    self._assign(st, facts)
                case ir.IfStmt():
                    facts = self.run(st.then, facts).merge(self.run(st.orelse, facts))
                case ir.For():
                    facts = self._loop(st, facts)
                case ir.SetFlag(value=True) if st.name in self.left:
                    self.left[st.name].append(facts)
                    return Facts()
        return facts

    def _loop(self, loop: ir.For, facts: Facts) -> Facts:
        exits = loop.exits if isinstance(loop, ir.Loop) else []
        own = [flag for flag in exits if flag not in self.left]
        self.left |= {flag: [] for flag in own}
        items = loop.domain
        if (
            isinstance(items, ir.Apply)
            and items.op == "indices"
            and isinstance(items.args[0], ir.Local)
        ):
            items = items.args[0]
        name = f"{loop.name} items"
        facts.links[name] = frozenset(self._find_links(items, facts.links))
        # Each round can pass a link on to one more local.
        rounds = 2 + sum(isinstance(x, ir.Assign) for x in statements(loop.body))
        before = None
        while facts != before and (rounds := rounds - 1) >= 0:
            before, facts = facts, facts.merge(self.run(loop.body, facts))
        for x in facts.stale:
            if x.name == name and not x.part and self._is_method(x.change):
                text = f"this changes `{self._describe(x.root)}` during a `for` over it"
                self.names.report.error("E425", text, x.change, "a `for` over its `.copy()`")
        return facts.merge(*(x for flag in own for x in self.left.pop(flag)))

    def _find_links(
        self, e: ir.Expr, known: dict[str, frozenset[Link]], calling: tuple[str, ...] = ()
    ) -> Iterator[Link]:
        """The links of a value. `calling` has the definitions that are being followed."""

        def find(part: ir.Expr, **more: frozenset[Link]) -> Iterator[Link]:
            return self._find_links(part, known | more if more else known, calling)

        def find_in_elements(links: Iterable[Link]) -> Iterator[Link]:
            inner = types.dict_parts(e.type) if types.is_dict(e.type) else types.children(e.type)
            has_objects = any(map(_is_mutable, inner))
            return _enclose(_select(links, (None,)), (None,)) if has_objects else iter(())

        if not _is_mutable(e.type):
            return
        found: Iterable[Link] = ()
        match e:
            case ir.Read(var=name) | ir.Local(name=name):
                found = (Link((), name, ()), *known.get(name, ()))
            case ir.Apply(op="dict_keys" | "field", args=[whole]) if e.span in self.names.views:
                found = find(whole)  # in Python, it follows the changes of its dictionary
            case ir.Apply(op="dict", args=[pairs]):
                found = _enclose((x for v in _list_values(pairs) for x in find(v)), (None,))
            case _ if access := _split_access(e):
                found = _select(find(access[0]), access[1])
            case ir.If():
                found = (*find(e.then), *find(e.orelse))
            case ir.Let():
                found = find(e.body, **{e.name: frozenset(find(e.value))})
            case ir.Mapping():
                found = _enclose(find(e.body), (None,))
            case ir.Fold(kind="concat"):
                found = find_in_elements(find(e.body))
            case ir.Apply(op="tuple" | "seq" | "record"):
                steps: Iterable[Step] = [None] * len(e.args)
                if e.op != "seq":
                    steps = dict(e.attr.fields) if e.op == "record" else range(len(e.args))
                found = [
                    x for a, k in zip(e.args, steps, strict=True) for x in _enclose(find(a), (k,))
                ]
            case ir.Apply(op=op) if op in SHALLOW:
                operands = e.args if op == "concat" else e.args[:1]
                found = find_in_elements(x for a in operands for x in find(a))
            case ir.Call() if (d := self.names.defs_by_key.get(e.name)) and d.body:
                if e.name not in calling:
                    given = {
                        x: frozenset(find(a)) for (x, _), a in zip(d.locals, e.args, strict=False)
                    }
                    found = self._find_links(d.body, known | given, (*calling, e.name))
        yield from find_in_elements(found) if e.span in self.names.copies else found

    def _assign(self, st: ir.Assign, facts: Facts) -> None:
        path: Path = tuple(map(without_fit, st.path))
        is_in_place = st.span in self.names.changes and _is_mutable(st.value.type)
        found = self._find_links(st.value, facts.links)
        # The new value shares parts with the old one, which is no second name.
        links = [x for x in found if x.root != st.var or (path and not x.part and x.path != path)]
        self._spread_change(st, path, is_in_place, facts)
        if not is_in_place:
            self._rebind(st.var, path, facts)
        for x in _enclose(links, path):
            facts.add(st.var, x)
            facts.add(x.root, Link(x.path, st.var, x.part))

    def _spread_change(self, st: ir.Assign, path: Path, is_in_place: bool, facts: Facts) -> None:
        """Follows an assignment to all the names under which Python would show it."""

        def is_within(changed: Path, part: Path) -> bool:
            return len(changed) + is_in_place > len(part) and _may_overlap(changed, part)

        at = st.span or NOWHERE
        own = facts.links.get(st.var, ())
        others = [(x.root, (*x.path, *path[len(x.part) :])) for x in own if is_within(path, x.part)]
        for root, changed in sorted(others, key=lambda x: x[0]):
            if not self._is_outer(root):
                facts.stale |= {Stale(root, changed, at, st.var)}
            elif self._is_method(at) or not self._is_outer(st.var):
                text = f"in Python, this would also change `{self._describe(root)}`"
                expected = "one name for a value that changes"
                hint = "change it where it is stored, or work on a `.copy()` or a new record"
                self.names.report.error("E425", text, at, expected, hint)
        facts.stale |= {
            Stale(name, (*x.part, *changed[len(x.path) :]), at, st.var)
            for root, changed in [(st.var, path), *others]
            for name, links in facts.links.items()
            for x in links
            if name != st.var and x.root == root and is_within(changed, x.path)
            if not self._is_outer(name)
        }

    def _is_method(self, change: Span) -> bool:
        return self.names.changes.get(change, "").isidentifier()

    def _rebind(self, root: str, path: Path, facts: Facts) -> None:
        """Ends the links to a place that gets another object."""
        if any(isinstance(x, ir.Expr) and reads(x) for x in path):
            return  # the same text may have meant another place
        for name, links in facts.links.items():
            facts.links[name] = frozenset(
                x
                for x in links
                if (root, path) not in ((x.root, x.path[: len(path)]), (name, x.part[: len(path)]))
            )
        if not path:
            facts.stale = frozenset(x for x in facts.stale if x.name != root)

    def _is_outer(self, root: str) -> bool:
        is_state = root in self.names.by_key and not is_local_variable(self.names, root)
        return is_state or root in self.params

    def _check_reads(self, e: ir.Expr, path: Path, facts: Facts) -> None:
        """path: the part of the value that is used."""
        if not facts.stale:
            return
        if access := _split_access(e):
            whole, steps = access
            self._check_reads(whole, (*steps, *path), facts)
            for key in parts(e)[1:]:
                self._check_reads(key, (), facts)
        elif isinstance(e, ir.Read | ir.Local):
            self._check_name(e.var if isinstance(e, ir.Read) else e.name, e.span, path, facts)
        else:
            # A change below the elements leaves their number as it is.
            is_shape = isinstance(e, ir.Apply) and e.op in ("len", "indices")
            is_shape = is_shape and not isinstance(parts(e)[0].type, types.Set)  # as `d.keys()` is
            for part in parts(e):
                self._check_reads(part, (SHAPE,) if is_shape else (), facts)

    def _check_name(self, name: str, at: Span | None, path: Path, facts: Facts) -> None:
        if name not in self.names.uses.binders and name not in self.names.by_key:
            return  # the spec has no such name
        for x in sorted(facts.stale, key=lambda x: x.change.line):
            is_below = path[-1:] == (SHAPE,) and len(x.part) >= len(path)
            if at and x.name == name and _may_overlap(x.part, path) and not is_below:
                line = x.change.line % LINES_PER_MODULE
                text = (
                    f"`{self._describe(name)}` is a second name for a value in "
                    f"`{self._describe(x.root)}`, which line {line} changes"
                )
                hint = "Python would see the change; read the value again, or keep a copy of it"
                self.names.report.error("E425", text, at, "one name for a value that changes", hint)

    def _describe(self, name: str) -> str:
        return self.names.by_key[name].name if name in self.names.by_key else ir.base_name(name)
