"""Emits the loops by which a random walk draws a few of very many choices.

A walk takes one step, so it need not list the thousands of messages that a Byzantine process could
forge. Such a loop visits the values of its type in a random order, and ends once it has made a few
successors. If there are none it has tried all values, so no action looks disabled that is not.
Where that would take too long, it gives up, and reports a cut step, which prevents a deadlock.

The order is that of `start + i * stride`, modulo a power of two, with an odd stride. A walk passes
a new seed for each step (events.py). Other callers pass none, and get all successors.
"""

from __future__ import annotations

from math import prod
from typing import NamedTuple

from spectrace.core.engines.native.codegen.domains import is_set_filter
from spectrace.core.engines.native.codegen.events import SEED
from spectrace.core.engines.native.codegen.expressions import Env, ExpressionEmitter
from spectrace.core.engines.native.codegen.loops import MAX_ITERATIONS, LoopBody
from spectrace.core.engines.native.codegen.values.operands import element_type
from spectrace.core.engines.native.codegen.values.ranks import from_rank
from spectrace.core.engines.native.kernels.event_fields import CUT, ERROR_SITE, VIOLATED
from spectrace.core.spec.lower.layout import is_rankable
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.traversal import free_names, statements

MAX_LISTED = 1024  # an action with more combinations of choices draws them
MAX_REPLAYED = 1 << 16  # and with more than this, it reports its draws (../drawn_choices.py)
HOOK = 1  # the word after the halt flag has the address of the function that gets them, or 0
GIVEN_UP = 2  # and the next word counts the times that an action has given up
MAX_TRIED = 1 << 26  # an action with more combinations gives up after TRIES of them
TRIES = 1 << 16
ENOUGH_SUCCESSORS = 8
RARITY = 8  # a power of two


def find_drawn_choices(body: tuple[ir.Stmt, ...]) -> list[ir.Choose]:
    """Returns the choices of an action that are to be drawn."""
    choices = [s for s in statements(body) if isinstance(s, ir.Choose) and _can_draw(s.domain)]
    combinations = prod(types.card(element_type(s.domain.type)) for s in choices)
    return choices if combinations > MAX_LISTED else []


def find_huge_choices(body: tuple[ir.Stmt, ...]) -> list[ir.Choose]:
    """Returns the drawn choices of an action, if a replay could not try all their values."""
    drawn = find_drawn_choices(body)
    return drawn if prod(types.card(s.type) for s in drawn) > MAX_REPLAYED else []


class DrawReport(NamedTuple):
    """The words of one call of an action: the ranks of its huge choices, and then its tries."""

    ranks: str
    choices: list[ir.Choose]
    position: int  # of the present choice


def _can_draw(domain: ir.Expr) -> bool:
    """Is it a whole type, or is it found by testing all values of a type, as a range is?"""
    t = element_type(domain.type)
    if not is_rankable(t) or types.card(t) > MAX_ITERATIONS:
        return False
    if is_set_filter(domain) and types.is_scalar(t):
        domain = domain.domain
    if isinstance(domain, ir.Const):
        return len(domain.value) == types.card(t)
    return isinstance(domain, ir.Apply) and domain.op == "all"


def guards_first(body: tuple[ir.Stmt, ...], drawn: list[ir.Choose]) -> tuple[ir.Stmt, ...]:
    """Moves guards before the drawn choices that they ignore, which would all be tried in vain."""
    moved: list[ir.Stmt] = []
    for s in body:
        at = len(moved)
        if drawn and isinstance(s, ir.Require):
            ignored = [choice for choice in drawn if choice.name not in free_names(s.cond)]
            while at and moved[at - 1] in ignored:
                at -= 1
        moved.insert(at, s)
    return tuple(moved)


def draw_each(
    gen: ExpressionEmitter,
    domain: ir.Expr,
    env: Env,
    body: LoopBody,
    count: str,
    report: DrawReport | None,
    tries: str | None,
) -> None:
    """Emits the loop of a drawn choice. `count` points to the number of successors so far.

    tries: points to the number of values that a walk may still try, if that is limited.
    """
    fn = gen.fn
    t = element_type(domain.type)
    period = 1 << (types.card(t) - 1).bit_length()
    seed = fn.load("%event", SEED)
    start = fn.mix(seed)  # 0 stays 0, so without a seed the order is ascending
    fn.store(start, "%event", SEED)
    stride = fn.or_(fn.lshr(start, 32), 1)
    if period > 1 << 32:  # a shorter stride would hardly change the upper bits of a rank
        stride = fn.or_(fn.mix(start), 1)
    enough = fn.select(fn.is_zero(seed), -1, fn.add(fn.load(count), ENOUGH_SUCCESSORS))
    with fn.loop(period) as (i, more, done):
        fn.continue_if(fn.icmp("ult", fn.load(count), enough), done)
        gen.poll_halt()
        rank = fn.and_(fn.add(start, fn.mul(i, stride)), period - 1)
        if report and prod(types.card(s.type) for s in report.choices) > MAX_TRIED:
            fn.increment(report.ranks, len(report.choices))
            with fn.only_if(fn.icmp("ult", TRIES, fn.load(report.ranks, len(report.choices)))):
                fn.increment("%event", CUT)
                fn.increment("@halt", GIVEN_UP)
                fn.jump(done)
        fn.continue_if(fn.icmp("ult", rank, types.card(t)), more)
        if tries:
            with fn.only_if(fn.is_nonzero(seed)):
                with fn.only_if(fn.is_zero(fn.load(tries))):
                    fn.increment("%event", CUT)
                    fn.jump(done)
                fn.store(fn.sub(fn.load(tries), 1), tries)
        element = from_rank(gen, rank, t)
        if isinstance(domain, ir.SetOf):
            gen.continue_if(domain.where, more, {**env, domain.name: element})
        if report is None:
            body(element, more)
            return
        fn.store(rank, report.ranks, report.position)
        before = fn.load(count)
        after = fn.fresh("drawn")
        body(element, after)
        fn.label(after)
        failure = fn.or_(fn.load("%event", ERROR_SITE), fn.load("%event", VIOLATED))
        fn.continue_if(fn.is_nonzero(fn.or_(failure, fn.sub(fn.load(count), before))), more)
        address = fn.load("@halt", HOOK)
        with fn.only_if(fn.is_nonzero(address)):
            hook = fn.emit(f"inttoptr i64 {address} to ptr")
            fn.emit_void(
                f"call void {hook}(ptr %src, ptr {report.ranks}, i64 {len(report.choices)})"
            )
        fn.continue_if(fn.is_zero(failure), done)


def offer_rarely(gen: ExpressionEmitter, count: str) -> None:
    """Drops the successors of an action in all but one of RARITY steps, as if they were self-loops.

    Otherwise no walk would run out of forgeries, and they would crowd out the real messages.
    """
    fn = gen.fn
    is_offered = fn.is_zero(fn.and_(fn.load("%event", SEED), RARITY - 1))
    fn.store(fn.select(is_offered, fn.load(count), "%count"), count)
