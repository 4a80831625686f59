"""Checks that the iterations of a `for` statement in a `.spec` commute, and rejects it otherwise.

A `for` over a sequence or a range (`ir.Loop`) runs in order, and is always accepted. If it passes
these checks, it becomes a plain `ir.ForAll`, which a proof for any size can take.

A `for` over a set runs in no particular order, within one atomic step. So every order must give
the same state, messages and errors. In `for a in S`, an iteration may:

- write a location that no other iteration accesses, as in `x[a] := x[a] + 1`;
- add to a number or set that the loop does not otherwise read, as in `n += 1` or `s += {a}`, or
  only remove from a set;
- send messages that no other iteration tests for. `sent M(a)` is allowed beside `send M(a)`, since
  the loop variable is at the same position in both. In a fifo network it must send `to a`, so that
  no two iterations use one channel.

`last := a` is rejected, and so are `require` and `choose`.

A sum that goes both up and down could leave its range in one order but not in another. It is
hoisted: sums.py computes it before the loop, and its updates are removed from the body.

The checks run on the typed IR, where the target of an assignment is a variable with a path of
indices and fields, and a `Fit` is a conversion with a range check.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language.actions.entries import as_entry_change
from spectrace.core.spec.language.actions.sums import (
    CannotHoist,
    Sums,
    accumulation_kind,
    added_term,
    is_part_at,
    without_fit,
)
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.rules.comprehensions import refuse_values
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.capacities import OpenSize
from spectrace.core.spec.typed.operators.table import TRUE
from spectrace.core.spec.typed.traversal import (
    Block,
    expressions_of,
    parts,
    rewrite,
    statements,
    subst_in_block,
    without_assignments,
)
from spectrace.core.spec.typed.types import Int, MapOf, Set, is_dict

AccessPath = tuple[ir.Expr | str, ...]
HINT = (
    "a set has no order; take one element in each step, or loop over a sequence, a range, "
    "or `sorted(…)` of numbers"
)
ONE_CLOSE = "each iteration may close only the connection to its own element of a set"
CHOICE = "`choose` in the body of a `for`", "`choose` outside the `for`"


class Commute:
    """The checks of the loops of one protocol.

    `names` is its symbol table. `names.reads(e)` gives the variables that an expression reads, also
    through definitions. Errors go to `report`, and the checks continue after one.
    """

    def __init__(self, names: Names) -> None:
        self.names = names
        self.report = names.report
        self.fifo = any(kind.has_channels for kind in names.networks)
        self.defs = names.defs_by_key
        self.sums = Sums(names)

    def check_loops(self, body: Block) -> Block:
        """Checks each loop in `body`, and hoists the sums that could overflow midway."""
        out: list[ir.Stmt] = []
        for st in map(self._resolve_names, body):
            match st:
                case ir.IfStmt():
                    then = self.check_loops(st.then)
                    out.append(replace(st, then=then, orelse=self.check_loops(st.orelse)))
                case ir.Loop() if not self._commutes(st):
                    for choice in (x for x in statements(st.body) if isinstance(x, ir.Choose)):
                        self._error(choice, *CHOICE, "choose a map or a set, with all the choices")
                    self._check_closes(st, list(statements(st.body)))
                    out.append(replace(st, body=self.check_loops(st.body)))
                case ir.For():
                    out += self._rewrite_loop(ir.ForAll(st.name, st.domain, st.body, span=st.span))
                case _:
                    out.append(st)
        return tuple(out)

    def _resolve_names(self, st: ir.Stmt) -> ir.Stmt:
        """Substitutes the second names of a loop's variable, if the loop is refused otherwise.

        The parameter of a definition is such a name.
        """
        if isinstance(st, ir.ForAll):
            with self.report.try_out() as errors:
                self._check_loop(st)
            if errors:
                return replace(st, body=_substitute_names(st.body))
        return st

    def _commutes(self, loop: ir.Loop) -> bool:
        """Is the order of a loop certain not to matter? Then a proof for any size can take it."""
        flags = [x for x in statements(loop.body) if isinstance(x, ir.SetFlag)]
        if {x.name for x in flags} - {x.name for x in flags if not x.value}:
            return False  # a jump leaves it
        with self.report.try_out() as errors:
            sums = self._check_loop(loop)
        # A hoisted sum fails if any order leaves its range, so it must have none.
        sizes = [
            getattr(x.value.type, "hi", None)
            for x in statements(loop.body)
            if isinstance(x, ir.Assign) and x.var in sums
        ]
        return not errors and all(isinstance(size, OpenSize) for size in sizes)

    def _rewrite_loop(self, loop: ir.For) -> Iterator[ir.Stmt]:
        """Checks a loop. Yields its hoisted sums, and then the loop without them."""
        sums = self._check_loop(loop)
        if self.names.reads(loop.domain) & sums.keys():
            # The domain is evaluated once, before a sum changes what it reads.
            domain = ir.Local(loop.domain.type, self.names.fresh("domain"))
            yield ir.LetStmt(domain.name, loop.domain, span=loop.span)
            loop = replace(loop, domain=domain)
            sums = self._check_loop(loop)
        for hoisted in sums.values():
            yield from hoisted
        yield replace(loop, body=self.check_loops(without_assignments(loop.body, set(sums))))

    def _check_loop(self, loop: ir.For) -> dict[str, list[ir.Stmt]]:
        """Reports each way in which the result of a loop depends on the order of its iterations.

        Returns, for each variable whose sum is hoisted, the statements that replace its updates and
        go before the loop.
        """
        inside = list(map(as_entry_change, statements(loop.body)))
        for st in inside:
            match st:
                case ir.Require():
                    self._error(
                        st,
                        "`require` in the body of a `for`",
                        "`require` before the `for`, with a quantifier",
                    )
                case ir.Choose():
                    self._error(st, *CHOICE)
                case ir.Send() if self.fifo and not self._has_own_channel(loop, st):
                    what = (
                        "the order of these messages in the channel would depend on the order of "
                        "the iterations"
                    )
                    self._error(st, what, self._suggest_send(loop, st))
        self._check_messages(loop, inside)
        self._check_closes(loop, inside)
        writes = [st for st in inside if isinstance(st, ir.Assign)]
        sums = {}
        for var in dict.fromkeys(w.var for w in writes):
            if hoisted := self.check_variable(
                loop, var, [w for w in writes if w.var == var], inside
            ):
                sums[var] = hoisted
        return sums

    # messages

    def _has_own_channel(self, loop: ir.For, send: ir.Send) -> bool:
        is_single = self.names.find_single(element(loop.domain.type))  # at most one iteration
        return bool(is_single) or (isinstance(send.to, ir.Local) and send.to.name == loop.name)

    def _suggest_send(self, loop: ir.For, send: ir.Send) -> str:
        name = ir.base_name(loop.name)
        receivers = [process.ident for process, _ in self.names.messages[send.message].handlers]
        if send.to is None and receivers and getattr(loop.domain.type, "elem", None) in receivers:
            return f"`send … to {name}`"
        return "a `for` over a sequence"

    def _check_messages(self, loop: ir.For, inside: list[ir.Stmt]) -> None:
        """Reports iterations that test for messages which other iterations send."""
        sends = [st for st in inside if isinstance(st, ir.Send)]
        if not sends:
            return
        loop_names = frozenset((loop.name,))
        # For each message, these are the positions that hold the loop variable in every send, with
        # the receiver counted as the last. If a `sent` has it at one of them too, it cannot match a
        # message of another iteration. `send M(a, 1)` and `sent M(a, _)` share position 0.
        loop_positions: dict[str, set[int]] = {}
        for s in sends:
            at = _loop_variable_positions((*s.args, s.to), loop_names)
            loop_positions[s.message] = loop_positions.get(s.message, at) & at
        for st in inside:
            for e in expressions_of(st):
                for read, at in self._network_reads(e, loop_names):
                    if isinstance(read, ir.InFlight):
                        what = "`in_flight` is read here, and other iterations send"
                    elif read.message in loop_positions and not loop_positions[read.message] & at:
                        what = f"`sent {read.message}` is read here, and other iterations send it"
                    else:
                        continue
                    hint = "`let` before the `for`, for what was sent before"
                    self._error(e if e.span else st, what, hint)

    def _check_closes(self, loop: ir.For, inside: list[ir.Stmt]) -> None:
        """Reports iterations that use a connection which other iterations close."""
        closes = [st for st in inside if isinstance(st, ir.Close)]
        own = frozenset((loop.name,))
        name = ir.base_name(loop.name)
        for close in closes:
            if not _is_local(close.to, own):
                text = "several iterations may close this connection"
                self._error(close, text, "`close p` in `for p in S`", ONE_CLOSE)
        for st in inside if closes else ():
            for x in (x for e in expressions_of(st) for x in _list_parts(e)):
                is_foreign = isinstance(x, ir.CurrentConnection) and not _is_local(x.other, own)
                called = self.defs.get(x.name) if isinstance(x, ir.Call) else None
                if is_foreign or (called and called.footprint.sent):
                    what = "a connection is read here, and other iterations close one"
                    self._error(st, what, f"`connection({name})`", ONE_CLOSE)

    def _network_reads(
        self, e: ir.Expr, loop_names: frozenset[str], seen: frozenset[object] = frozenset()
    ) -> Iterator[tuple[ir.Sent | ir.InFlight, set[int]]]:
        """Yields each read of the network in `e`, with the positions of the loop variable in it.

        loop_names: the names that stand for the loop variable.
        seen: the definitions that were already visited, each with its names for the loop variable.
            A recursive call may pass that variable in another position, as in `f(b, a)`.
        """
        match e:
            case ir.InFlight():
                yield e, set()
            case ir.Sent():
                yield e, _loop_variable_positions((*e.args, e.to), loop_names)
            case ir.Call() if e.name in self.defs and self.defs[e.name].footprint.sent:
                d = self.defs[e.name]
                inner = frozenset(
                    n
                    for (n, _), a in zip(d.locals, e.args, strict=False)
                    if _is_local(a, loop_names)
                )
                if d.body is not None and (e.name, inner) not in seen:
                    yield from self._network_reads(d.body, inner, seen | {(e.name, inner)})
        for c in parts(e):
            yield from self._network_reads(c, loop_names, seen)

    # variables

    def check_variable(
        self, loop: ir.For, var: str, writes: list[ir.Assign], inside: list[ir.Stmt]
    ) -> list[ir.Stmt]:
        """Checks one variable that the loop writes. Returns the statements to hoist, if any.

        The variable must be indexed by the loop variable, or be a sum that the loop does not read.
        The result is empty if there is nothing to hoist, and also after an error.

        writes: the assignments to it.
        inside: all statements of the loop, also nested ones.
        """
        name = ir.base_name(loop.name)
        user = self.names.by_key[var].name  # as the user has written it
        depths = {_loop_index_position(w, loop.name) for w in writes}
        # If all writes have the same path up to the loop variable, as `x[k][a].f` and `x[k][a].g`
        # do, that prefix is the iteration's own location. No read may be outside of it.
        if len(depths) == 1 and None not in depths:
            (depth,) = depths
            assert depth is not None
            prefix = writes[0].path[: depth + 1]
            if all(_same(w.path[: depth + 1], prefix) for w in writes):
                for st in inside:
                    for e in expressions_of(st):
                        self._report_foreign_reads(e, var, prefix, user, name)
                return []
        # Otherwise all writes must accumulate in the same way, and nothing else may read the
        # variable. The kind is "add" for `+=` or `-=` on a number, "union" or "diff" on a set, and
        # None for any other assignment.
        first = accumulation_kind(writes[0])
        others = [
            w for w in writes if accumulation_kind(w) is None or accumulation_kind(w) != first
        ]
        if first is None or others:
            blamed = next(
                (w for w in others if _loop_index_position(w, loop.name) is None), writes[0]
            )
            what = f"the final value of `{user}` would depend on the order of the iterations"
            self._error(blamed, what, self._alternative(var, name))
            return []
        # If each iteration adds or removes only its own element, it may test for that.
        is_own = all(_is_set_of(added_term(w.value), loop.name) for w in writes)
        for st in inside:
            for e in expressions_of(st):
                # `n += e` is `n := n + e` here. That read of `n` is allowed, so only `e` counts.
                is_update = isinstance(st, ir.Assign) and st.var == var and e is st.value
                read = added_term(e) if is_update else e
                if is_own:
                    read = rewrite(read, partial(_drop_own_test, var, writes[0].path, loop.name))
                if var in self.names.reads(read):
                    what = f"`{user}` is read here, and other iterations change it"
                    self._error(st, what, f"an expression that does not depend on `{user}`")
                    return []
        if first == "add":
            refuse_values(self.report, loop.domain)
        # A set, or a number that moves in one direction, leaves its range in all orders or in none.
        # A local has no range.
        if (
            first != "add"
            or self.names.by_key[var].is_local
            or self.sums.is_monotonic(loop, writes)
        ):
            return []
        try:
            return self.sums.hoist(loop, writes)
        except CannotHoist:
            what = (
                f"`{user}` may increase in some iterations and decrease in others: "
                "whether it leaves its range would depend on their order"
            )
            self._error(writes[0], what, f"`{user} += sum(… for {name} in …)`, outside the `for`")
            return []

    def _alternative(self, var: str, loop: str) -> str:
        """What a loop may write instead, for the error message."""
        variable = self.names.by_key[var]
        match variable.cell:
            case t if isinstance(t, MapOf) or is_dict(t):
                return f"`{variable.name}[{loop}] := …`"
            case Set() | Int():
                return f"`{variable.name} += …` only"
        return "a variable with an entry for each iteration"

    def _report_foreign_reads(
        self, e: ir.Expr, var: str, prefix: AccessPath, user: str, name: str
    ) -> None:
        """Reports every read of `var` outside this iteration's own location, `prefix`.

        user, name: the variable and the loop variable as the user has written them, for the
        messages.
        """
        if is_part_at(e, var, prefix):
            return
        if isinstance(e, ir.Read) and e.var == var:
            self._error(
                e, f"`{user}` is read here, and other iterations change it", f"`{user}[{name}]`"
            )
            return
        # Without its arguments, a call reads only what the definition itself reads. The arguments
        # are checked below, where an own location is allowed.
        if isinstance(e, ir.Call) and var in self.names.reads(replace(e, args=())):
            what = f"`{ir.base_name(e.name)}` reads `{user}`, and other iterations change it"
            self._error(e, what, f"an expression that does not depend on `{user}`")
        for c in parts(e):
            self._report_foreign_reads(c, var, prefix, user, name)

    def _error(self, node: ir.Node, message: str, expected: str, hint: str = HINT) -> None:
        assert node.span is not None
        self.report.error("E410", message, node.span, expected, hint)


def _substitute_names(body: Block) -> Block:
    """Replaces each name that is bound to another name, perhaps with a conversion."""
    names: dict[str, ir.Expr] = {}
    for st in statements(body):
        if isinstance(st, ir.LetStmt) and isinstance(value := without_fit(st.value), ir.Local):
            are_numbers = isinstance(value.type, Int) and isinstance(st.value.type, Int)
            if are_numbers or value.type == st.value.type:  # the `let` still checks the range
                names[st.name] = names.get(value.name, value)
    return subst_in_block(body, names)


def _is_set_of(e: ir.Expr, name: str) -> bool:
    match e:
        case ir.Apply(op="set", args=[x]):
            return _is_local(x, frozenset((name,)))
    return False


def _drop_own_test(var: str, path: AccessPath, name: str, e: ir.Expr) -> ir.Expr:
    """Replaces `name in var[path]` by a constant."""
    match e:
        case ir.Apply(op="member", args=[x, items]) if is_part_at(items, var, path):
            return TRUE if _is_local(x, frozenset((name,))) else e
    return e


def _is_local(e: ir.Expr | str | None, names: frozenset[str]) -> bool:
    inner = without_fit(e) if e is not None else None
    return isinstance(inner, ir.Local) and inner.name in names


def _loop_variable_positions(
    fields: tuple[ir.Expr | None, ...], loop_names: frozenset[str]
) -> set[int]:
    return {i for i, a in enumerate(fields) if _is_local(a, loop_names)}


def _loop_index_position(w: ir.Assign, loop: str) -> int | None:
    """The position in the assignment's path at which the loop variable is the index."""
    return next((i for i, p in enumerate(w.path) if _is_local(p, frozenset((loop,)))), None)


def _same(a: AccessPath, b: AccessPath) -> bool:
    return list(map(without_fit, a)) == list(map(without_fit, b))


def _list_parts(e: ir.Expr) -> Iterator[ir.Expr]:
    yield e
    for part in parts(e):
        yield from _list_parts(part)
