"""Computes the reduction (a `Reduction`) of an instance."""

from __future__ import annotations

from collections.abc import Collection, Hashable, Iterator
from dataclasses import dataclass

from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.reduction import Local, ProcessReduction, Reduction
from spectrace.core.typed.traversal import assigned_variables, statements
from spectrace.core.typed.values import Rec
from spectrace.engines.reduction.classes import BisimulationClasses
from spectrace.engines.reduction.graph import TooManyLocalStates, explore_processes
from spectrace.engines.reduction.local import (
    OWN_KINDS,
    IsolatedProcess,
    NotIsolated,
    isolate_process,
    surroundings,
)
from spectrace.engines.reduction.renaming import exchange
from spectrace.engines.reduction.representatives import representatives


@dataclass(frozen=True)
class Analysis:
    """The bisimulation classes of each process's local states. `chosen`: for each process, the
    representative of each class. `kinds`: the kinds of messages that are dropped once no process
    can use them. `obstacles`: reasons that prevent further reduction.
    """

    classes: list[BisimulationClasses]
    chosen: list[dict[int, Local]]
    kinds: frozenset[str]
    obstacles: list[str]


def build_reduction(instance: Instance, strict: bool = False) -> tuple[Reduction, list[str]]:
    """The reduction, and the reasons that prevent more.

    `strict`: keep stuttering steps, so that deadlocks are preserved.
    """
    strict = strict or instance.network != "set"
    analysis = analyse(instance, strict)
    processes = tuple(
        p
        for c, chosen in zip(analysis.classes, analysis.chosen, strict=True)
        for p in _reductions(c, chosen)
    )
    networks = frozenset(instance.messages[n].var for n in analysis.kinds)
    return Reduction(processes, analysis.kinds, strict, networks), analysis.obstacles


def analyse(instance: Instance, strict: bool = False) -> Analysis:
    """Explores the processes, and finds their classes."""
    around = surroundings(instance, strict)
    why = []
    if not instance.model.processes:
        why.append("its actions belong to no process")
    isolated: dict[str, IsolatedProcess] = {}
    for name in instance.model.processes:
        try:
            isolated[name] = isolate_process(instance, name, around)
        except NotIsolated as o:
            why.append(str(o))
    graphs = None
    while graphs is None:
        try:
            graphs = explore_processes(
                instance, list(isolated.values()), _foreign_kinds(instance, isolated.keys())
            )
        except TooManyLocalStates as o:
            why.append(str(o))
            del isolated[o.process]
    removed = assigned_variables(s for a in instance.actions for s in a.body)
    lasting = frozenset(
        n
        for n, m in instance.messages.items()
        if instance.network == "set" and m.var not in removed
    )
    kinds = frozenset(
        n
        for n, m in instance.messages.items()
        if instance.network == "set"
        and n not in around.asked
        and m.var not in around.visible
        and all(
            a.process in isolated for a in instance.actions if a.receive and a.receive.message == n
        )
    )
    classes = [BisimulationClasses(g, strict, lasting) for g in graphs]
    return Analysis(classes, _refine_to_fixpoint(instance, classes, kinds), kinds, why)


def _foreign_kinds(instance: Instance, isolated: Collection[str]) -> set[str]:
    """The kinds of messages that can be forged, or sent by other steps than the own steps of the
    processes in `isolated`.
    """
    forgers = {p for p in instance.model.processes if f"byzantine {p}" in instance.vars}
    others = (
        a
        for a in instance.actions
        if a.process not in isolated or a.process in forgers or a.kind not in OWN_KINDS
    )
    bodies = [a.body for a in others]
    # Forging follows the text of the spec, including what this instance never executes.
    bodies += [a.body for a in instance.model.actions if a.process in forgers]
    bodies += [instance.model.processes[p].on_restart for p in forgers]
    return {s.message for body in bodies for s in statements(body) if isinstance(s, ir.Send)}


def _refine_to_fixpoint(
    instance: Instance, graphs: list[BisimulationClasses], kinds: frozenset[str]
) -> list[dict[int, Local]]:
    """Refines the classes of each graph to a fixpoint, and returns their representatives. `kinds`:
    the kinds of messages that are dropped once no process can use them.

    The classes and the set of dead messages depend on each other. The iteration starts with all
    messages dead and the coarsest classes.
    """
    dead = frozenset(m for g in graphs for m in g.graph.sent if m.name in kinds)
    while True:
        seen = _observable_discards(instance, graphs, kinds)
        more = [g.split(of_graph, dead) for g, of_graph in zip(graphs, seen, strict=True)]
        now = dead.difference(*(g.used for g in graphs))
        if now != dead or any(more):
            dead = now
            continue
        chosen = [representatives(g.graph.states, g.of, instance.sorts, g.graph.me) for g in graphs]
        if all(c in of_graph for g, of_graph in zip(graphs, chosen, strict=True) for c in g.of):
            return chosen
        for g, of_graph in zip(graphs, chosen, strict=True):
            g.split([n if c not in of_graph else None for n, c in enumerate(g.of)], dead)


def _observable_discards(
    instance: Instance, graphs: list[BisimulationClasses], kinds: frozenset[str]
) -> list[list[Hashable]]:
    """For each local state, the discards that other processes can observe.

    A message of `kinds` that the state cannot use is dropped anyway, so discarding it is
    unobservable. The exception is a kind of broadcast of which some state discards a message that
    it could still use.
    """
    lost = {
        x.name
        for g in graphs
        for c, found in zip(g.of, g.graph.discarded, strict=True)
        for x in found
        if x in g.useful[c] and instance.messages[x.name].to is None
    }

    def seen(found: dict[Rec, bool], useful: frozenset[Rec]) -> Hashable:
        return frozenset(
            (x, sure)
            for x, sure in found.items()
            if x in useful or x.name in lost or x.name not in kinds
        )

    return [
        [seen(found, g.useful[c]) for c, found in zip(g.of, g.graph.discarded, strict=True)]
        for g in graphs
    ]


def _reductions(c: BisimulationClasses, chosen: dict[int, Local]) -> Iterator[ProcessReduction]:
    """The reduction for the graph's process, and by renaming for its symmetric copies.

    `chosen`: class → representative.
    """
    g = c.graph
    (me, *others) = c.graph.identities
    states = {s: (chosen[n], c.useful[n]) for s, n in zip(g.states, c.of, strict=True)}
    yield ProcessReduction(g.process.variables, me, states)
    for other in others:
        r = exchange(me, other)
        useful = {x: frozenset(map(r, x)) for x in c.useful}
        yield ProcessReduction(
            g.process.variables, other, {r(s): (r(t), useful[x]) for s, (t, x) in states.items()}
        )
