"""Messages that leave the network: those that are received or lost, and those that a handler's
`discard` declares useless.

The network is modelled as a set: the number and order of copies matter only to `in_flight`. So a
receive from a bag or channel may or may not remove the last copy. After a step, a message remains
if it was there or was sent, and some possible receiver does not discard it. Invariant: a step
removes the same messages as in an instance (core/instantiate/discard.py).
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

from spectrace.core.typed.ir import Assign, Read, Send, Sent
from spectrace.core.typed.model import Action, Model
from spectrace.core.typed.traversal import statements
from spectrace.core.typed.uses import walk_with_definitions
from spectrace.engines.smt.unbounded.expr import Theory, UnboundedExpressions
from spectrace.engines.smt.unbounded.formula import (
    F,
    all_of,
    any_of,
    both,
    implies,
    negation,
    some,
    unknown,
)
from spectrace.engines.smt.unbounded.paths import SymbolicStep
from spectrace.engines.smt.unbounded.shapes import NotEncodable, Value
from spectrace.engines.smt.unbounded.state import Net, Pattern


class MessageKind:
    """The messages of one kind."""

    def __init__(self, w: Theory, message: str) -> None:
        self.w = w
        self.message = message
        self.fields = w.relations.fields(message)

    def without(self, old: Net, gone: Callable[[list[Value]], F]) -> Net:
        """The network without the messages whose fields satisfy `gone`."""

        def net(m: str, pattern: Pattern, xs: list[Any]) -> F:
            if m != self.message:
                return old(m, pattern, xs)
            stay = (
                (p, new, ys, negation(gone(self.values(p, ys))))
                for p, new, ys in self.whole(pattern, xs)
            )
            return any_of(some(new, both(old(m, p, ys), stays)) for p, new, ys, stays in stay)

        return net

    def exists(self, net: Net, condition: Callable[[list[Value]], F]) -> F:
        """Is there a message whose fields satisfy `condition`?"""
        every_kind = self.whole(tuple("_" for _ in self.fields), [])
        return any_of(
            some(new, both(net(self.message, p, ys), condition(self.values(p, ys))))
            for p, new, ys in every_kind
        )

    def whole(
        self, pattern: Pattern, xs: list[Any]
    ) -> Iterator[tuple[Pattern, list[Any], list[Any]]]:
        """The ways to fill in the "_" fields of a pattern whose terms are xs. Yields the pattern
        without "_", the fresh constants for the fields that were filled in, and the terms of all
        fields.
        """
        for p in self.w.relations.whole(self.message):
            if p != pattern and not self.w.relations.finer(self.message, p, pattern):
                continue
            given = iter(xs)
            new = []
            ys = []
            for (_, t), tag, coarse in zip(self.fields, p, pattern, strict=True):
                sorts = next(s for name, s, _ in self.w.alternatives(t) if name == tag)
                mine = [unknown(s) if coarse == "_" else next(given) for s in sorts]
                new += mine if coarse == "_" else []
                ys += mine
            yield p, new, ys

    def values(self, pattern: Pattern, ys: list[Any]) -> list[Value]:
        """The fields of a message."""
        values = []
        given = iter(ys)
        for (_, t), tag in zip(self.fields, pattern, strict=True):
            sorts, make = next((s, f) for name, s, f in self.w.alternatives(t) if name == tag)
            values.append(make([next(given) for _ in sorts]))
        return values

    def is_one(self, vs: list[Value]) -> Callable[[list[Value]], F]:
        """A predicate: do a message's fields equal `vs`?"""
        return lambda xs: all_of(self.w.equal(x, v) for x, v in zip(xs, vs, strict=True))


class Discarded:
    """The messages that handlers discard. Only for messages with one handler."""

    def __init__(self, model: Model) -> None:
        self.model = model
        handled = [a.receive.message for a in model.actions if a.receive]
        self.handlers = {
            a.receive.message: a
            for a in model.actions
            if a.receive
            and a.process
            and a.receive.discard is not None
            and handled.count(a.receive.message) == 1
        }
        for a in self.handlers.values():
            assert a.receive and a.receive.discard
            if any(
                isinstance(x, Sent) for x in walk_with_definitions(self.model, a.receive.discard)
            ):
                raise NotEncodable(
                    "`discard` that depends on what was sent",
                    "use a variable of the process instead",
                    a,
                )

    def useless(self, here: UnboundedExpressions, step: SymbolicStep) -> Iterator[Useless]:
        """For each kind of message that a step can make useless, the useless ones in the state
        after it.
        """
        return (Useless(here, self.handlers[message], message) for message in self._concerned(step))

    def _concerned(self, step: SymbolicStep) -> list[str]:
        """The messages that a step may send, or make useless."""
        if not self.handlers:
            return []
        restart = (
            self.model.processes[step.process].on_restart
            if step.kind == "crash" and step.process
            else ()
        )
        body = list(statements(step.action.body if step.action else restart))
        sent = {s.message for s in body if isinstance(s, Send)}
        written = {s.var for s in body if isinstance(s, Assign)}
        if step.kind == "crash":
            written |= {v.name for v in self.model.vars.values() if v.process == step.process}
        return [m for m, a in self.handlers.items() if m in sent or self._reads(a) & written]

    def _reads(self, a: Action) -> set[str]:
        assert a.receive and a.receive.discard
        return {
            x.var
            for x in walk_with_definitions(self.model, a.receive.discard)
            if isinstance(x, Read)
        }


class Useless(MessageKind):
    """The messages of one kind that all possible receivers discard in a state."""

    def __init__(self, here: UnboundedExpressions, handler: Action, message: str) -> None:
        super().__init__(here.w, message)
        assert handler.receive and handler.receive.discard and handler.process
        self.here = here
        self.what = handler.receive.discard
        self.names = handler.receive
        self.ident = self.w.model.processes[handler.process].ident
        self.addressed = self.w.model.messages[message].to is not None

    def is_discarded(self, vs: list[Value]) -> F:
        return self._receivers(vs, lambda env: self.here.formula(self.what, env))

    def is_undefined(self, vs: list[Value]) -> F:
        """The `discard` condition is undefined for some receiver."""
        return negation(self._receivers(vs, lambda env: self.here.defined(self.what, env)))

    def _receivers(self, vs: list[Value], condition: Callable[[dict[str, Value]], F]) -> F:
        """`condition` holds for every process that can receive the message."""
        env: dict[str, Value] = dict(zip(self.names.fields, vs, strict=False))
        if self.names.sender:
            env[self.names.sender] = vs[-1]
        if self.ident is None:
            return condition(env)
        if self.addressed:
            return condition({**env, "self": vs[len(self.names.fields)]})
        ident = self.ident
        return self.w.for_all(
            ident, lambda me: implies(self.w.fits(ident, me), condition({**env, "self": me}))
        )
