"""State space reduction (`--reduce`).

It drops messages that can never be used again, and merges local states that no step or property can
distinguish. In Paxos, for example, `Prepare(0)` is of no use once every acceptor has promised
ballot 1, and a proposer that has proposed does not read its set of promises again before it resets
it. Unless a property reads them, states that differ only in such leftovers need to be explored
only once.

Both are computed before the search, from each process's graph of local states. Merged states are
bisimilar, so verdicts and the lengths of shortest paths are preserved; only the number of states
shrinks. Liveness needs two more conditions (fairness.py), and its lassos may get longer.

Larger searches also postpone invisible steps and take sends at once. internals/reduction.md
explains these two reductions, and explore.py combines all three.

A process reads only its own variables, its parameters and the received message, so its local states
form a graph that is far smaller than the global one. The local graphs of all processes are explored
together, assuming that each process can receive anything that any process can send, in any order
and any number of times. The analysis computes two things:

- Classes of equivalent local states. Two local states are in the same class if the same steps lead
  from them to the same classes, with the same effects and the same evaluation errors. Properties
  must not distinguish them either: substituting each state into a property must give the same
  residual expression.
- Useful messages. A message is useful to a class if receiving it, now or later, leads to a
  different class or sends a new message. In a set network, a message that is useful to no receiver
  is removed, unless the spec uses `sent` on its type.

The effects of two steps are the same if they agree on:

- in a set network, the new and useful messages; in a bag, the copies of each message; in a fifo
  network, the sequence for each receiver
- how often each assignment to a ghost (an auxiliary variable for properties) runs, and with which
  local values
- for an `if` that reads something outside the process: the effects of both branches, the local
  values that the condition reads, and the messages sent before it

The order of the iterations of a `for` is not an effect: the language rejects loops in which it
matters.

A process is not reduced if its steps cannot be enumerated in isolation. This is the case if:

- it reads an identity parameter (a parameter of the spec whose value is a member of a symmetric
  sort) outside an `if`
- a global action writes its variables
- a guard follows a statement whose evaluation error the local analysis cannot see: an assignment to
  a ghost, or a `send` into a network with a capacity
- its local graph exceeds the limits in graph.py

Messages from an unreduced process, and messages that a Byzantine process can forge, are assumed to
arrive with any content.

Classes and useful messages depend on each other, so they are computed as a fixed point. Initially
all messages are useless and all states are in one class; classes are then split until nothing
changes.

A reduced state has a step exactly when the states that it represents have one, so traces keep their
length. The tests check this bisimulation in both directions, state by state, on random specs.

Interactions with other features:

- With a set network, stuttering steps are dropped. This could create a false deadlock, or hide a
  step that violates a `step` property. If the search finds a state where either is possible, it
  runs again with those steps.
- Symmetry. The representative of a class must be a state that no permutation of identities maps to
  a different state of the same class. Otherwise the reduction would separate states that symmetry
  merges. A class without such a state is not merged. Only one process of each sort is analysed, so
  it starts with every possible value of the identity parameters.
- Capacities. Removed messages use no capacity, so a capacity that overflows without `--reduce` may
  suffice with it.
- `discard` also removes messages. If those messages would still be useful, two states that discard
  different ones are in different classes.

It is off by default, because it changes the counts that people compare with other checkers. A
global bisimulation would merge more. In a fifo network, a useless message still blocks the others.
"""
