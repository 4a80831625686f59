"""Checks a `forall` over many ids only for the ids that a step changed.

Log validation checks the properties after each step, and this keeps the time for a log with
thousands of orders or sessions linear in its length. As in properties.py, a clause is evaluated for
each instantiation (`row`) of its quantified variables. It held before the step, so it still holds
wherever none of the entries that it reads, such as `held[a]`, has changed.

With several variables, as in `forall a, b: Order. held[a] and held[b] implies a == b`, a changed id
would still have to be paired with all others. So a `GuardFilter` tracks the ids that satisfy their
part of the premise, here those with `held[b]`, and a changed id is combined only with these.

A step property needs more care: see `_allows_stuttering`.

A guard is a conjunct of the premise. `Cells` maps each state variable that an expression reads to
the quantified variables (`binders`) that index it, or to None if it is read in other ways too. For
the example, it is `{"held": {"a", "b"}}`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from itertools import permutations, product

from spectrace.core.spec.semantics.interpreter import EvaluationError, State
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance, Transition
from spectrace.core.spec.typed.operators.table import both
from spectrace.core.spec.typed.subtyping import is_subtype
from spectrace.core.spec.typed.traversal import conjuncts, free_names, parts, statements
from spectrace.core.spec.typed.types import MapOf, Set, Sort, card, values
from spectrace.core.spec.typed.values import Id, Map, Sparse, Value
from spectrace.logs.compiled.clauses import MAX_CASES, Cells, PropertyClause, find_cells
from spectrace.logs.compiled.valuations import Valuations

Row = dict[str, Value]
FEW_IDS = 16  # of a parameter, which are all tried
MAX_FILTERED = 100_000  # a filter lists its ids, which it cannot do for the data of a run


class KeyedClause:
    """A clause with too many instantiations to list."""

    def __init__(self, clause: PropertyClause, valuations: Valuations) -> None:
        self.clause = clause
        self.is_step = clause.property.kind == "step"
        # This is the compiled body. It takes a state, the next state (for primes) and an
        # instantiation.
        self._holds = valuations.function(clause.body)
        self._domains = {name: dict.fromkeys(values(t)) for name, t in clause.binders}
        # In `held[p][o]`, a process has a cell for each order, and o tells far more than p.
        self._cells = dict(clause.cells)
        self._nested = set[str]()
        many = {name for name, t in clause.binders if card(t) > MAX_CASES}
        reads = list(_list_inner_keys(valuations.instance, clause.body, many))
        for var, outer in clause.cells.items():
            inner = frozenset(name for x, name in reads if x == var)
            if inner and inner <= many and not (outer and outer <= many):
                self._cells[var] = inner
                self._nested.add(var)
        # A step property also applies to the instantiations that a step leaves alone. These can be
        # skipped as long as every instantiation of every state so far would allow a step that does
        # not change it.
        self._allows_stuttering = True
        # binder → the filter for the first part of the premise that is only about it
        self._filters: dict[str, GuardFilter] = {}
        if len(clause.binders) > 1 and not self.is_step:
            for guard in _leading_guards(clause.body):
                names = free_names(guard) & self._domains.keys()
                if len(names) == 1 and (name := min(names)) not in self._filters:
                    self._filters[name] = GuardFilter(name, self._domains[name], guard, valuations)

    def suspects(self, before: State | None, after: State) -> Iterator[Row]:
        """Yields the instantiations that are false or have an evaluation error after a step.

        `before` is None for an initial state.
        """
        if before is None and self.is_step:
            self._check_stuttering(self._rows(None, after), after)
            return
        changed = None  # stands for all instantiations
        if before is not None and self._allows_stuttering:
            changed = changed_ids(self._cells, before, after, self._nested)
            if changed == {}:
                return
        yield from self.suspects_among(changed, before, after)

    def suspects_among(
        self, changed: dict[str, set[Value]] | None, before: State | None, after: State
    ) -> Iterator[Row]:
        """Yields the suspects among the instantiations with a changed id, or among all for None."""
        # A step property reads its unprimed variables before the step, and primed ones after it.
        state = before if self.is_step else after
        assert state is not None
        for row in self._rows(changed, after):
            if not self._is_true(state, after, row):
                yield row
            if self.is_step and self._allows_stuttering:
                self._allows_stuttering = self._is_true(after, after, row)

    def _is_true(self, state: State, after: State, row: Row) -> bool:
        try:
            return bool(self._holds(state, after, row))
        except EvaluationError:
            return False

    def _check_stuttering(self, rows: Iterator[Row], state: State) -> None:
        """Clears `_allows_stuttering` if a stuttering step would violate an instantiation."""
        if not all(self._is_true(state, state, row) for row in rows):
            self._allows_stuttering = False

    def _rows(self, changed: dict[str, set[Value]] | None, state: State) -> Iterator[Row]:
        """Yields the instantiations with a changed id; all instantiations if `changed` is None.

        Instantiations whose guard is false in `state` are left out. An instantiation with several
        changed ids may come more than once.
        """
        if changed is not None and len(self._domains) == 1:  # the usual case, which has no filter
            for name, ids in changed.items():
                yield from [{name: x} for x in ids if x in self._domains[name]]
            return
        domains: dict[str, Collection[Value]] = dict(self._domains)
        for name, guard_filter in self._filters.items():
            domains[name] = guard_filter.update(state)
        # Each part gives every binder its ids, and stands for the product of these. With changes,
        # there is a part for each binder, in which only that one is narrowed to its changed ids.
        parts = [domains]
        if changed is not None:
            parts = []
            for name, ids in changed.items():
                if relevant := [x for x in ids if x in domains[name]]:
                    parts.append({**domains, name: relevant})
        for part in parts:
            for row in product(*part.values()):
                yield dict(zip(part, row, strict=True))


class GuardFilter:
    """The ids for which a guard about one of them may be true."""

    def __init__(
        self, name: str, ids: Collection[Value], guard: ir.Expr, valuations: Valuations
    ) -> None:
        self.passing: dict[Value, None] = {}
        self._name = name
        self.ids = ids
        self._guard = valuations.function(guard)
        self._cells = find_cells(valuations.instance, [guard], frozenset([name]))
        self._state: State | None = None

    def update(self, state: State) -> Collection[Value]:
        """Brings `passing` up to date with a state, and returns it."""
        changed = None if self._state is None else changed_ids(self._cells, self._state, state)
        ids = self.ids
        if changed is not None:
            ids = [x for x in changed.get(self._name, ()) if x in self.ids]
        for x in ids:
            try:
                passes = self._guard(state, state, {self._name: x})
            except EvaluationError:
                # The instantiation must be checked, so that the error is reported.
                passes = True
            if passes:
                self.passing[x] = None
            else:
                self.passing.pop(x, None)
        self._state = state
        return self.passing


def changed_ids(
    cells: Cells, before: State, after: State, nested: Collection[str] = ()
) -> dict[str, set[Value]] | None:
    """Maps each binder to the ids whose cells differ between two states.

    The result is empty if no cell has changed, and None if all ids may be affected. In `nested`
    variables, the ids are the second keys, or fields of messages.
    """
    changed: dict[str, set[Value]] = {}
    for var, binders in cells.items():
        old = before[var]
        new = after[var]
        if new is old:
            continue
        # The variable is not only read by id, or is a map that leaves its default entries out.
        if binders is None or isinstance(new, Sparse):
            return None
        if var not in nested:
            groups = [_list_changed_keys(old, new)]
        elif isinstance(new, frozenset):
            groups = [message.values for message in new ^ old]
        else:
            groups = [_list_changed_keys(old[key], x) for key, x in new.new(old)]
        for ids in groups:
            if ids is None:
                return None
            for name in binders if ids else ():
                changed.setdefault(name, set()).update(ids)
    return changed


def _list_changed_keys(old: Value, new: Value) -> Collection[Value] | None:
    if isinstance(new, Map) and not isinstance(new, Sparse):
        # `Map.new` lists the entries that are not the same objects as in the older map.
        return [key for key, _ in new.new(old)]
    if isinstance(new, frozenset):
        return new.symmetric_difference(old)
    if isinstance(new, tuple) and isinstance((new or old or [None])[0], Id):
        # A queue of ids is read by item or by position.
        return [*set(new).symmetric_difference(old), *range(max(len(new), len(old)))]
    return None


def _list_inner_keys(instance: Instance, e: ir.Expr, ids: set[str]) -> Iterator[tuple[str, str]]:
    """Yields each variable read, with the o of `x[p][o]`, `o in x[p]` or `sent M(o)`, or ""."""
    if isinstance(e, ir.Apply) and e.op in ("index", "member", "in_set"):
        match e.args if e.op == "index" else e.args[::-1]:
            case (
                ir.Apply(op="index", args=(ir.Read(type=MapOf(_, MapOf() | Set())) as x, outer)),
                ir.Local(name=name),
            ):
                yield x.var, name
                yield from _list_inner_keys(instance, outer, ids)
                return
    if isinstance(e, ir.Read):
        yield e.var, ""
    elif isinstance(e, ir.Sent):
        names = ids & {x.name for x in e.args if isinstance(x, ir.Local)}
        yield (
            instance.messages[e.message].var,
            min(names) if names and instance.network == "set" else "",
        )
    for part in parts(e):
        yield from _list_inner_keys(instance, part, ids)


def find_id_guards(instance: Instance, action: Transition) -> dict[str, ir.Expr]:
    """For each parameter with many ids, what the action first requires of that id's cells.

    `Expire(j)` needs `holder[j] != none`, which few of all the jobs in a log satisfy at a time.
    """
    many = {
        name
        for name, t in action.params
        if isinstance(t, Sort) and FEW_IDS < card(t) <= MAX_FILTERED
    }
    guards: dict[str, ir.Expr] = {}
    for e in _list_first_guards(action):
        names = frozenset(free_names(e) - {""})
        is_by_id = None not in find_cells(instance, [e], names).values()
        if len(names) == 1 and (name := min(names)) in many and is_by_id:
            guards[name] = both(guards[name], e) if name in guards else e
    return guards


def find_entry_guard(action: Transition) -> tuple[str, str, str] | None:
    """The names in a guard such as `busy[w] == j`, by which one id determines another."""
    ids = {x for x, t in action.params if isinstance(t, Sort) and card(t) <= MAX_FILTERED}
    # An argument would also fix a choice of the same name.
    choices = {ir.base_name(s.name) for s in statements(action.body) if type(s) is ir.Choose}
    ids = {x for x in ids if ir.base_name(x) not in choices}
    for e in _list_first_guards(action):
        sides = e.args if isinstance(e, ir.Apply) and e.op == "eq" else ()
        for entry, other in permutations(sides, 2):
            match entry, other.value if isinstance(other, ir.Fit) else other:
                case (
                    ir.Apply(op="index", args=(ir.Read(var=var), ir.Local(name=key))),
                    ir.Local(name=value),
                ) if key != value and ids >= {key, value}:
                    return var, ir.base_name(key), ir.base_name(value)
    return None


def _list_first_guards(action: Transition) -> Iterator[ir.Expr]:
    """Yields the conditions that an action requires before anything in it can fail."""
    for s in () if action.receive else action.body:
        if not isinstance(s, ir.Require):
            return
        for e in conjuncts(s.cond):
            if not _is_total(e):
                return
            yield e


def _leading_guards(body: ir.Expr) -> Iterator[ir.Expr]:
    """Yields the conjuncts of `guard` in `guard implies …`, up to and including one that may fail.

    To fail is to raise an evaluation error. If one of these conjuncts is false, the implication is
    true and nothing before it has failed, so the instantiation can be skipped.
    """
    match body:
        # The typed tree has `a implies b` as `b if a else true`.
        case ir.If(cond=guard, orelse=ir.Const(value=True)):
            for conjunct in conjuncts(guard):
                yield conjunct
                if not _is_total(conjunct):
                    return


def _is_total(e: ir.Expr) -> bool:
    """Is an expression sure not to fail, as it only compares cells, ids and constants?"""
    match e:
        case ir.Local() | ir.Read() | ir.Const():
            return True
        case ir.Apply(op="index", args=(ir.Read(type=MapOf()), ir.Local(type=Sort()))):
            return True
        case ir.Apply(op="eq" | "ne" | "lt" | "le" | "gt" | "ge" | "not" | "in_set" | "set"):
            return all(map(_is_total, e.args))
        case ir.Apply(op="member"):
            return all(map(_is_total, e.args))
        case ir.Fit():
            return is_subtype(e.value.type, e.type) and _is_total(e.value)
    return False
