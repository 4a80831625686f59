"""Liveness checking: finds fair cycles in the graph of the stored states.

The search stores no edges, so edges.py recomputes them. properties.py and abstract_fairness.py mark
the states for each property, lassos.py looks for a fair cycle through the marks, and walk.py turns
it into a trace. Before a lasso is shown, the formula and the fairness conditions are evaluated on
it by their definitions. Edges and predicates use all threads (chunks.py), and components one.

Any other temporal formula goes through its tableau (base/temporal/), and product.py finds the stems
of its lassos. For a spec, nested.py then finds the cycles with lassos.py. For any `StateGraph`
(graph.py), such as that of a TLA+ model, formula_search.py finds them with endings.py.

Under symmetry, a stored state stands for its orbit, so a step may rename identities. Each
transition therefore records its permutation, which is used to track action parameters and the
variables of the property's outer `forall` along a path (Emerson and Sistla, Utilizing symmetry
when model checking under fairness assumptions, 1995).

Terms:

- label: an action instance, that is, an action with values for its parameters.
- perm: the permutation of identities that makes the target of an edge canonical.
- case: a valuation of the outer `forall` of a property.
- node: a pair of a state and a case.
"""
