"""The operators of the TLA+ community modules Relation, Graphs and UndirectedGraphs.

A relation is a function from pairs to Booleans. A graph is a record with the sets `node` and
`edge`; an edge is a pair, or a set in an undirected graph. All three are turned into a `Related`, a
Python test of two nodes, so that they share one search for paths. `define` registers a function as
an operator of the evaluator (registry.py).
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterable

from spectrace.core.tla.semantics import sets
from spectrace.core.tla.semantics.context import Context
from spectrace.core.tla.semantics.library.registry import Operator, define
from spectrace.core.tla.semantics.operands import (
    as_finite_set,
    as_mapping,
    as_sequence,
    as_truth,
    wrong_operand,
)
from spectrace.core.tla.semantics.operators import apply
from spectrace.core.tla.semantics.values import Function, LazySet, Value, boolean, make_function

Related = Callable[[Value, Value], bool]
Nodes = frozenset[Value]

# Relation

_AXIOMS: dict[str, tuple[int, Callable[..., bool]]] = {
    "reflexive": (1, lambda r, x: r(x, x)),
    "irreflexive": (1, lambda r, x: not r(x, x)),
    "symmetric": (2, lambda r, x, y: r(x, y) == r(y, x)),
    "antisymmetric": (2, lambda r, x, y: not (r(x, y) and r(y, x)) or x == y),
    "asymmetric": (2, lambda r, x, y: not (r(x, y) and r(y, x))),
    "transitive": (3, lambda r, x, y, z: not (r(x, y) and r(y, z)) or r(x, z)),
    "connex": (2, lambda r, x, y: x == y or r(x, y) or r(y, x)),
}
"""The number of variables of each axiom, and what it says about them."""
_PROPERTIES = {
    "IsReflexive": "reflexive",
    "IsIrreflexive": "irreflexive",
    "IsSymmetric": "symmetric",
    "IsAntiSymmetric": "antisymmetric",
    "IsAsymmetric": "asymmetric",
    "IsTransitive": "transitive",
    "IsStrictlyPartiallyOrdered": "irreflexive antisymmetric transitive",
    "IsPartiallyOrdered": "reflexive antisymmetric transitive",
    "IsStrictlyTotallyOrdered": "irreflexive antisymmetric transitive connex",
    "IsTotallyOrdered": "reflexive antisymmetric transitive connex",
}


def _as_related(relation: Value) -> Related:
    return lambda x, y: as_truth(apply(relation, (x, y)))


def _define_property(name: str, axioms: list[str]) -> None:
    """Registers a test such as `IsTransitive`, and `IsTransitiveUnder`, which takes an operator."""

    def satisfies(context: Context, related: Related, collection: Value) -> Value:
        items = list(context.elements(collection))
        for axiom in axioms:
            count, holds = _AXIOMS[axiom]
            context.spend(len(items) ** count)
            if not all(holds(related, *each) for each in itertools.product(items, repeat=count)):
                return boolean(False)
        return boolean(True)

    @define(f"Relation!{name}")
    def of_function(context: Context, relation: Value, collection: Value) -> Value:
        return satisfies(context, _as_related(relation), collection)

    @define(f"Relation!{name}Under")
    def of_operator(context: Context, operator: Operator, collection: Value) -> Value:
        return satisfies(context, lambda x, y: as_truth(operator(x, y)), collection)


for _name, _axioms in _PROPERTIES.items():
    _define_property(_name, _axioms.split())


def _reach(start: Value, nodes: Nodes, related: Related) -> Nodes:
    """The nodes at the end of a path of one or more steps."""
    reached: set[Value] = set()
    pending = [start]
    while pending:
        source = pending.pop()
        new = [target for target in nodes - reached if related(source, target)]
        reached.update(new)
        pending += new
    return frozenset(reached)


def _reach_in(graph: Value, start: Value, related: Related) -> Nodes:
    nodes = _nodes(graph)
    if nodes and start not in nodes:
        raise wrong_operand("a node of the graph", start)
    return _reach(start, nodes, related)


def _closure(nodes: Nodes, related: Related, reflexive: bool) -> Value:
    pairs = {}
    for source in nodes:
        reached = _reach(source, nodes, related)
        for target in nodes:
            pairs[source, target] = boolean(target in reached or (reflexive and source == target))
    return make_function(pairs)


def _is_connected(nodes: Nodes, related: Related) -> Value:
    return boolean(all(_reach(node, nodes, related) | {node} == nodes for node in nodes))


@define("Relation!TransitiveClosure")
def transitive_closure(relation: Value, collection: Value) -> Value:
    return _closure(as_finite_set(collection), _as_related(relation), reflexive=False)


@define("Relation!ReflexiveTransitiveClosure")
def reflexive_transitive_closure(relation: Value, collection: Value) -> Value:
    return _closure(as_finite_set(collection), _as_related(relation), reflexive=True)


@define("Relation!IsConnected")
def is_connected(relation: Value, collection: Value) -> Value:
    return _is_connected(as_finite_set(collection), _as_related(relation))


# Both kinds of graphs


def _nodes(graph: Value) -> Nodes:
    return as_finite_set(apply(graph, "node"))


def _edges(graph: Value) -> frozenset[Value]:
    return as_finite_set(apply(graph, "edge"))


def _graph(nodes: Nodes, edges: Iterable[Value]) -> Value:
    return Function(node=nodes, edge=frozenset(edges))


def _has_only_graph_fields(graph: Value) -> bool:
    return as_mapping(graph).keys() == {"node", "edge"}


def _forwards(graph: Value) -> Related:
    edges = _edges(graph)
    return lambda source, target: (source, target) in edges


def _backwards(graph: Value) -> Related:
    edges = _edges(graph)
    return lambda source, target: (target, source) in edges


def _either_way(graph: Value) -> Related:
    edges = _edges(graph)
    return lambda source, target: frozenset((source, target)) in edges


def _subgraphs(graph: Value, ends: Callable[[Value], Iterable[Value]]) -> Value:
    def generate() -> Iterable[Value]:
        for nodes in sets.PowerSet(_nodes(graph)).members():
            inside = frozenset(edge for edge in _edges(graph) if nodes.issuperset(ends(edge)))
            for edges in sets.PowerSet(inside).members():
                yield _graph(nodes, edges)

    return LazySet.collect(generate())


def _define_paths(module: str, adjacency: Callable[[Value], Related]) -> None:
    @define(f"{module}!Path")
    def paths(graph: Value) -> Value:
        related = adjacency(graph)
        return sets.Filter(
            sets.SequenceSet(_nodes(graph)),
            lambda path: path != () and all(itertools.starmap(related, itertools.pairwise(path))),
        )

    @define(f"{module}!SimplePath")
    def simple_paths(graph: Value) -> Value:
        nodes = _nodes(graph)
        related = adjacency(graph)

        def generate() -> Iterable[Value]:
            pending: list[tuple[Value, ...]] = [(node,) for node in nodes]
            while pending:
                path = pending.pop()
                yield path
                pending += [(*path, n) for n in nodes.difference(path) if related(path[-1], n)]

        return LazySet.collect(generate())

    @define(f"{module}!AreConnectedIn")
    def are_connected(source: Value, target: Value, graph: Value) -> Value:
        nodes = _nodes(graph)
        reached = _reach(source, nodes, adjacency(graph)) | {source}
        return boolean(source in nodes and target in reached)


_define_paths("Graphs", _forwards)
_define_paths("UndirectedGraphs", _either_way)

# Graphs


@define("Graphs!AllSuccessors")
def successors(graph: Value, sources: Value) -> Nodes:
    targets = [apply(edge, 2) for edge in _edges(graph) if apply(edge, 1) in as_finite_set(sources)]
    return _nodes(graph).intersection(targets)


@define("Graphs!AllPredecessors")
def predecessors(graph: Value, targets: Value) -> Nodes:
    return successors(transpose(graph), targets)


@define("Graphs!Transpose")
def transpose(graph: Value) -> Value:
    return _graph(_nodes(graph), [(apply(edge, 2), apply(edge, 1)) for edge in _edges(graph)])


@define("Graphs!IsDirectedGraph")
def is_directed(graph: Value) -> Value:
    pairs = sets.Product([_nodes(graph)] * 2)
    return boolean(_has_only_graph_fields(graph) and sets.is_subset(_edges(graph), pairs))


@define("Graphs!IsUndirectedGraph")
def is_symmetric(graph: Value) -> Value:
    return boolean(is_directed(graph) and _edges(transpose(graph)) == _edges(graph))


@define("Graphs!UndirectedSubgraph")
def symmetric_subgraphs(graph: Value) -> Value:
    return frozenset(filter(is_symmetric, _subgraphs(graph, as_sequence)))


@define("Graphs!IsTreeWithRoot")
def is_tree(graph: Value, root: Value) -> Value:
    """Is the graph a tree whose edges lead towards this root?"""
    nodes = _nodes(graph)
    if not is_directed(graph) or root not in nodes:
        return boolean(False)
    others = nodes - {root}
    return boolean(
        len(_edges(graph)) == len(others) and _reach(root, nodes, _backwards(graph)) == others
    )


@define("Graphs!IsBipartiteWithPartitions")
def is_bipartite(graph: Value, left: Value, right: Value) -> Value:
    left = as_finite_set(left)
    right = as_finite_set(right)
    crossing = {*itertools.product(left, right), *itertools.product(right, left)}
    return boolean(not left & right and _nodes(graph) <= left | right and _edges(graph) <= crossing)


@define("Graphs!HasCycle")
def has_cycle(graph: Value) -> Value:
    nodes = _nodes(graph)
    return boolean(any(node in _reach(node, nodes, _forwards(graph)) for node in nodes))


def _all_graphs(context: Context, nodes: Value, edges: Value) -> Value:
    parts = {"node": frozenset([as_finite_set(nodes)]), "edge": sets.PowerSet(edges)}
    fields = sorted(parts, key=context.order.rank)
    return sets.RecordSet(fields, [parts[field] for field in fields])


@define("Graphs!Graphs")
def directed_graphs(context: Context, nodes: Value) -> Value:
    return _all_graphs(context, nodes, sets.Product([nodes, nodes]))


define("Graphs!EmptyGraph")(lambda: _graph(frozenset(), ()))
define("Graphs!DirectedSubgraph")(lambda graph: _subgraphs(graph, as_sequence))
define("Graphs!IsStronglyConnected")(lambda graph: _is_connected(_nodes(graph), _forwards(graph)))
define("Graphs!ConnectionsIn")(lambda graph: _closure(_nodes(graph), _forwards(graph), True))
define("Graphs!GraphUnion")(lambda g, h: _graph(_nodes(g) | _nodes(h), _edges(g) | _edges(h)))
define("Graphs!Ancestors")(lambda graph, node: _reach_in(graph, node, _backwards(graph)))
define("Graphs!Descendants")(lambda graph, node: _reach_in(graph, node, _forwards(graph)))
define("Graphs!Successors")(lambda graph, node: successors(graph, frozenset([node])))
define("Graphs!Predecessors")(lambda graph, node: predecessors(graph, frozenset([node])))
define("Graphs!OutDegree")(lambda graph, node: len(successors(graph, frozenset([node]))))
define("Graphs!InDegree")(lambda graph, node: len(predecessors(graph, frozenset([node]))))
define("Graphs!Roots")(lambda graph: _nodes(graph) - successors(graph, _nodes(graph)))
define("Graphs!Leaves")(lambda graph: _nodes(graph) - predecessors(graph, _nodes(graph)))
define("Graphs!IsDag")(lambda graph: boolean(is_directed(graph) and not has_cycle(graph)))


# UndirectedGraphs

define("UndirectedGraphs!UndirectedSubgraph")(lambda graph: _subgraphs(graph, as_finite_set))


def _links(nodes: Nodes) -> frozenset[Value]:
    return frozenset(map(frozenset, itertools.product(nodes, nodes)))


@define("UndirectedGraphs!IsUndirectedGraph")
def is_undirected(graph: Value) -> Value:
    return boolean(_has_only_graph_fields(graph) and _edges(graph) <= _links(_nodes(graph)))


@define("UndirectedGraphs!IsLoopFreeUndirectedGraph")
def is_loop_free(graph: Value) -> Value:
    return boolean(is_undirected(graph) and all(len(edge) == 2 for edge in _edges(graph)))


@define("UndirectedGraphs!ConnectedComponents")
def components(graph: Value) -> Value:
    nodes = _nodes(graph)
    return frozenset([_reach(node, nodes, _either_way(graph)) | {node} for node in nodes])


@define("UndirectedGraphs!IsStronglyConnected")
def is_one_component(graph: Value) -> Value:
    return boolean(len(components(graph)) == 1)


@define("UndirectedGraphs!UndirectedGraphs")
def undirected_graphs(context: Context, nodes: Value) -> Value:
    return _all_graphs(context, nodes, _links(as_finite_set(nodes)))
