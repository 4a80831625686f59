"""Refuses a body in which it would matter that Python shares values, where a spec copies them.

    let row = rows[j]
    rows[j].tries += 1
    if row.tries >= 2       # Python would see the new number, and a spec the old one

The analysis follows the links of links.py through the statements. A change in place makes the
linked parts *stale*, and it is an error to read one. So is a change that would reach a variable
through a local. An assignment from one variable to another copies, unless a method then changes
either in the same step. Two keys may be equal, unless they are different constants, or a condition
has compared them.

An object that loses its place gets a *former* name, which keeps its other names linked.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from spectrace.core.base.fast_dataclass import dataclass, field, replace
from spectrace.core.base.source import LINES_PER_MODULE, Span
from spectrace.core.spec.language.actions.links import (
    VIEW,
    Known,
    Link,
    Links,
    Path,
    Step,
    enclose,
    is_mutable,
    mark_repeated,
    may_overlap,
    select,
    split_access,
)
from spectrace.core.spec.language.actions.sums import without_fit
from spectrace.core.spec.language.actions.variables import is_local_variable
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.syntax import NOWHERE
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import (
    Block,
    conjuncts,
    expressions_of,
    parts,
    reads,
    statements,
)

SHAPE = ir.Local(types.INT, "")  # ends the path of a read that needs only a length
FORMER = " before "
# These changes put no object into their collection.
REMOVALS = {"pop", "remove", "discard", "del", "clear", "sort", "reverse", "-=", "&="}
REMOVALS |= {"difference_update", "intersection_update"}


class Stale(NamedTuple):
    name: str
    part: Path
    change: Span
    root: str  # what was changed


@dataclass
class Facts:
    links: Known = field(default_factory=dict)
    stale: frozenset[Stale] = frozenset()
    distinct: frozenset[tuple[Step, Step]] = frozenset()

    def add(self, name: str, links: Iterable[Link]) -> None:
        self.links[name] = self.links.get(name, frozenset()).union(links)

    def merge(self, *others: Facts) -> Facts:
        """What may hold after any of these. Without others, a copy."""
        links = dict(self.links)
        for name, more in (item for other in others for item in other.links.items()):
            links[name] = links.get(name, more) | more
        stale = self.stale.union(*(other.stale for other in others))
        return Facts(links, stale, self.distinct.intersection(*(x.distinct for x in others)))

    def assume(self, condition: ir.Expr) -> Facts:
        pairs = set()
        for e in conjuncts(condition):
            if isinstance(e, ir.Apply) and e.op in ("ne", "lt", "gt"):
                a, b = map(without_fit, e.args)
                if isinstance(a, ir.Local) and isinstance(b, ir.Local):
                    pairs |= {(a, b), (b, a)}
        return Facts(dict(self.links), self.stale, self.distinct.union(pairs))

    def forget_keys(self, is_lost: Callable[[str, int, Step], bool]) -> None:
        """Lets steps stand for any key. is_lost gets the name, the position and the step."""

        def forget(name: str, path: Path) -> Path:
            return tuple(None if is_lost(name, i, x) else x for i, x in enumerate(path))

        for name, links in self.links.items():
            self.links[name] = frozenset(
                x._replace(part=forget(name, x.part), path=forget(x.root, x.path)) for x in links
            )


def check_sharing(names: Names, body: Block, params: Iterable[ir.Expr] = ()) -> None:
    """params: those of a definition of a value, whose caller would see a change."""
    changes = (x for x in statements(body) if isinstance(x, ir.Assign))
    # Releases have accepted such texts, so stored data may have them.
    if not names.report.is_stored and any(x.path or x.span in names.changes for x in changes):
        outer = {x.name for x in params if isinstance(x, ir.Local)}
        Sharing(names, outer | names.defaults).run(body, Facts())


def _find_items(e: ir.Expr) -> Iterator[tuple[str, ir.Expr]]:
    """The sequences and indices from which loops.py computes the item of an iteration."""
    match e:
        case ir.Apply(op="index", args=[ir.Local(name=name), index], span=None):
            yield name, index
        case ir.Apply(op="tuple") | ir.Fit():
            yield from (x for part in parts(e) for x in _find_items(part))


def _without_old(e: ir.Expr) -> ir.Expr:
    """The new value of a collection that grows, as if it had been empty."""
    if isinstance(e, ir.Apply) and e.op in ("concat", "union"):
        return replace(e, args=(_without_old(e.args[0]), *e.args[1:]))
    return ir.Const(e.type, None) if isinstance(e, ir.Read) or split_access(e) else e


def _get_default(e: ir.Expr) -> ir.Expr:
    """The value of `d.get(key, default)` if d lacks the key."""
    e = without_fit(e)
    if isinstance(e, ir.Let):
        return replace(e, body=_get_default(e.body))
    return e.orelse if isinstance(e, ir.If) else e


class Sharing:
    def __init__(self, names: Names, params: set[str]) -> None:
        self.names = names
        self.params = params
        self.finder = Links(names)
        self.left: dict[str, list[Facts]] = {}  # at the jumps that leave a loop, by their flags
        self.values: dict[str, ir.Expr] = {}  # of the `let`s
        self.in_place: set[Span] = set()  # the changes that keep the object at their place

    def run(self, body: Block, facts: Facts) -> Facts:
        facts = facts.merge()
        for st in body:
            for e in expressions_of(st):
                self._check_reads(e, (), facts)
            match st:
                case ir.LetStmt():
                    self.values[st.name] = st.value
                    self._bind(st.name, self.finder.find(st.value, facts.links), facts)
                    if st.name in self.names.removed:
                        self._take_out(st, facts)
                case ir.Choose():
                    links = select(self.finder.find(st.domain, facts.links), (None,))
                    self._bind(st.name, links if is_mutable(st.type) else (), facts)
                    facts = facts.assume(st.where)
                case ir.Require():
                    facts = facts.assume(st.cond)
                case ir.Assign():
                    self._assign(st, facts)
                case ir.IfStmt():
                    then = self.run(st.then, facts.assume(st.cond))
                    facts = then.merge(self.run(st.orelse, facts))
                case ir.For():
                    facts = self._loop(st, facts)
                case ir.SetFlag(value=True) if st.name in self.left:
                    self.left[st.name].append(facts)
                    return Facts()
        return facts

    def _bind(self, name: str, links: Iterable[Link], facts: Facts) -> None:
        self._rebind(name, (), f"{name}{FORMER}", facts)
        facts.links[name] = frozenset(links)
        # The read of a generated name is no error, so its user has to inherit what is stale.
        facts.stale |= {
            x._replace(name=name, part=(*link.part, *x.part[len(link.path) :]))
            for x in facts.stale
            if not self._is_written(x.name) and FORMER not in x.name
            for link in facts.links[name]
            if link.root == x.name and may_overlap(link.path, x.part)
        }

    def _take_out(self, st: ir.LetStmt, facts: Facts) -> None:
        """The result of `pop` is no longer in its collection, but it keeps its other names."""
        root, former = self.names.removed[st.name], f"{st.name}{FORMER}"
        places = {x for x in self.finder.find(st.value, {}) if x.root == root}
        for name, links in facts.links.items():
            facts.add(name, [x._replace(root=former) for x in links if x.root == root])
        facts.links[st.name] -= places

    def _loop(self, loop: ir.For, facts: Facts) -> Facts:
        exits = loop.exits if isinstance(loop, ir.Loop) else []
        own = [flag for flag in exits if flag not in self.left]
        self.left |= {flag: [] for flag in own}
        name = f"{loop.name} items"
        self._bind(name, self.finder.find(loop.domain, facts.links), facts)
        lets = (x for x in statements(loop.body) if isinstance(x, ir.LetStmt))
        sequences = dict(item for x in lets if x.span == loop.span for item in _find_items(x.value))

        def is_past(x: Stale) -> bool:
            """Is it the item of this iteration, which no later one reads?"""
            return x.name in sequences and x.part[:1] == (sequences[x.name],)

        # Each round can pass a link on to one more local.
        rounds = 3 + sum(isinstance(x, ir.Assign) for x in statements(loop.body))
        has_objects = any(map(is_mutable, types.children(loop.domain.type)))
        before = None
        while facts != before and (rounds := rounds - 1) >= 0:
            start = facts.merge()
            links = select([Link((), name, ()), *start.links[name]], (None,))
            self._bind(loop.name, links if has_objects else (), start)
            end = self.run(loop.body, start)
            end.forget_keys(lambda _, i, k: isinstance(k, ir.Expr) and type(k) is not ir.Const)
            end.stale = frozenset(
                x for x in end.stale if self._is_written(x.name) or not is_past(x)
            )
            before, facts = facts, facts.merge(end)
        for x in sorted(facts.stale, key=lambda x: x.root):
            is_item = len(x.part) == 1 and x.change not in self.in_place
            if (x.name == name and x.part in ((), (VIEW,))) or (
                x.name in sequences and (not x.part or is_item) and not is_past(x)
            ):
                text = f"this changes `{self._describe(x.root)}` during a `for` over it"
                self.names.report.error("E425", text, x.change, "a `for` over its `.copy()`")
        facts.stale = frozenset(x for x in facts.stale if x.name != name)
        return facts.merge(*(x for flag in own for x in self.left.pop(flag)))

    def _resolve(self, index: ir.Expr) -> ir.Expr:
        """Follows the names of an index, as from `i` in `enumerate` to the loop's own."""
        e: ir.Expr = without_fit(index)
        if isinstance(e, ir.Local) and e.name in self.values:
            value = self._resolve(self.values[e.name])
            return value if isinstance(value, ir.Local) else e
        return e

    def _assign(self, st: ir.Assign, facts: Facts) -> None:
        path: Path = tuple(x if isinstance(x, str) else without_fit(x) for x in st.path)
        at = st.span or NOWHERE
        method = self.names.changes.get(at, "") if is_mutable(st.value.type) else ""
        value, path_of_value = without_fit(st.value), path
        if method == "insert" and isinstance(value, ir.Apply):
            value = parts(value.args[0])[1]  # what is between the two slices
        elif method == "setdefault":
            _, key, result = parts(value)
            path_of_value = (*path, without_fit(key))
            value = _get_default(self.values.get(getattr(result, "name", ""), result))
        elif method:
            value = _without_old(value)
        links = [] if method in REMOVALS else self.finder.find(value, facts.links)
        if method:
            self.in_place.add(at)
        reached = self._spread_change(st, path, facts)
        if not method:
            links = self._rebind(st.var, path, f"{st.var}{FORMER}{at}", facts, links)
        elif isinstance(without_fit(st.value).type, types.Seq) and method not in (
            "append",
            "extend",
            "+=",
        ):
            moved = {(root, len(changed)) for root, changed in reached}
            facts.forget_keys(lambda name, i, _: (name, i) in moved)
        # The new value shares parts with the old one, which is no second name.
        links = [x for x in enclose(links, path_of_value) if (x.root, x.path) != (st.var, x.part)]
        facts.add(st.var, mark_repeated(links, facts.links.get(st.var, ())))

    def _spread_change(self, st: ir.Assign, path: Path, facts: Facts) -> list[tuple[str, Path]]:
        """Follows an assignment to all the places at which Python would show it."""
        at = st.span or NOWHERE

        def is_within(changed: Path, part: Path) -> bool:
            is_deeper = len(changed) + (at in self.in_place) > len(part)
            return is_deeper and may_overlap(changed, part, facts.distinct)

        own = facts.links.get(st.var, ())
        others = [(x.root, (*x.path, *path[len(x.part) :])) for x in own if is_within(path, x.part)]
        is_strict = self._is_method(at) or not self._is_outer(st.var)
        repeated = {
            x.root
            for x in own
            if x.is_repeated and (is_strict or not self._is_outer(x.root.partition(FORMER)[0]))
        }
        others += [
            (name, (*x.part, *changed[len(x.path) :]))
            for i, (root, changed) in enumerate([(st.var, path), *others])
            for name, links in facts.links.items()
            for x in links
            if x.root == root and is_within(changed, x.path)
            if name != st.var or not i or root in repeated
        ]
        if is_strict and (outer := [root for root, _ in others if self._is_outer(root)]):
            text = f"in Python, this would also change `{self._describe(min(outer))}`"
            hint = "change it where it is stored, or work on a `.copy()` or a new record"
            self.names.report.error("E425", text, at, "one name for a value that changes", hint)
            return []
        for root, changed in others:
            if not self._is_outer(root) or (root == st.var and repeated):
                part = tuple(self._resolve(x) if isinstance(x, ir.Expr) else x for x in changed)
                facts.stale |= {Stale(root, part, at, st.var)}
        return [(st.var, path), *others]

    def _is_method(self, change: Span) -> bool:
        return self.names.changes.get(change, "").isidentifier()

    def _rebind(
        self, root: str, path: Path, former: str, facts: Facts, new: Iterable[Link] = ()
    ) -> list[Link]:
        """Gives the object at a place a former name. Returns the links of the `new` one."""
        if any(isinstance(x, ir.Expr) and reads(x) for x in path):
            return list(new)  # the same text may have meant another place

        def rename(x: Link) -> Link:
            return x._replace(root=former) if (x.root, x.path[: len(path)]) == (root, path) else x

        for name, links in facts.links.items():
            kept = (x for x in links if (name, x.part[: len(path)]) != (root, path))
            facts.links[name] = frozenset(map(rename, kept))
        if not path:
            facts.stale = frozenset(x for x in facts.stale if x.name != root)
        return list(map(rename, new))

    def _is_written(self, name: str) -> bool:
        """Does the text of the spec have this name?"""
        return name in self.names.uses.binders or name in self.names.by_key

    def _is_outer(self, root: str) -> bool:
        is_state = root in self.names.by_key and not is_local_variable(self.names, root)
        return is_state or root in self.params

    def _check_reads(self, e: ir.Expr, path: Path, facts: Facts) -> None:
        """path: the part of the value that is used."""
        if not facts.stale:
            return
        if access := split_access(e):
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
        if not self._is_written(name):
            return
        for x in sorted(facts.stale, key=lambda x: (x.change.line, x.root)):
            is_below = path[-1:] == (SHAPE,) and len(x.part) >= len(path)
            if at and x.name == name and may_overlap(x.part, path) and not is_below:
                line = x.change.line % LINES_PER_MODULE
                text = (
                    f"`{self._describe(name)}` is a second name for a value in "
                    f"`{self._describe(x.root)}`, which line {line} may change"
                )
                hint = "Python would see the change; read the value again, or keep a copy of it"
                self.names.report.error("E425", text, at, "one name for a value that changes", hint)

    def _describe(self, name: str) -> str:
        return self.names.by_key[name].name if name in self.names.by_key else ir.base_name(name)
