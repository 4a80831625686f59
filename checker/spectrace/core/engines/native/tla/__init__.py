"""Compiles a TLA+ model to machine code through LLVM, and searches or simulates it with that code.

The reference evaluator (core/tla/semantics/) interprets TLA+ in Python and defines its meaning,
but is slow. This package must give the same verdicts and counts, which are those of TLC. It does
not infer types, since most TLA+ specs do not fit any: they mix kinds of values, or keep bags as
functions. These terms are used throughout:

    term     a node of the model's syntax graph (core/tla/semantics/terms.py)
    id       32 bits that stand for a value. Equal values have the same id
    heap     the memory in which each set and function is stored once (../kernels/heap/)
    row      a state vector: an array of ids, which is what the search in ../searching/ stores
    kernel   a precompiled function that generated code calls, such as the union of two sets
    context  the memory of one thread: its bound names, its stack of ids, and its caches
    unit     a term that is compiled to a function of its own
    memo     a cache of a unit's values, keyed by what the unit reads

The modules, from values to searches:

- heap.py: the heap, the context of a thread, and the conversion between values and ids.
- layout.py: where the variables are in a state vector. partition.py, splitting.py: split variables.
- rewriting.py, analysis.py: simpler terms; what a term costs and reads.
- selecting.py: filters and quantifiers over large sets that do not build what they reject.
- units.py: the terms that have code and a memo of their own.
- writer.py, emitter.py: LLVM IR for one unit, by the rules in expressions.py, membership.py,
  library.py, bags.py, effects.py, steps.py and composition.py.
- flat.py, flat_parts.py: the same for the shapes that shapes.py has seen, with speculation.py and
  shortcuts.py.
- definitions.py: the built-in operators that have a definition in TLA+ in place of a rule.
- linker.py: compiles units quickly at first, and the busy ones again with optimisation.
- fallback.py: the calls from machine code to the reference evaluator. slowness.py: their cost.
- registers.py, chance.py: `TLCSet` and random values. walker.py, simulator.py: random walks.
- machine.py: all of these for one model.
- search.py, saving.py, run.py: the search. graph.py: its graph, for temporal properties.
- safety.py: finds in that graph the finite paths that violate a temporal property.
- witnesses.py: finds the predicates that no stored state satisfies. profiling.py: `--profile`.
- pausing.py: lets a long search wait for one with a proved symmetry. lookahead.py tries its guards.
- sequential.py: the search that goes depth first, or gives the spec exact statistics.
- archive.py: the values of stored states, where collections grow in each step.
- collector.py: removes the values that a VIEW has kept from being stored.
- disk.py, levels.py, serialiser.py: the search from disk in which values leave memory too.

The main decisions:

- Sets are stored in TLC's order. Inserting needs a few deep comparisons, but loops, `CHOOSE` and
  folds then have TLC's order without sorting, whichever ids the threads happened to assign.
- Machine code has only the fast path. On an operand of an unexpected kind it bails out: it sets the
  flag DOUBT and gives a harmless value. At the end of the enclosing unit, the reference evaluator
  evaluates the unit's term again. If it fails too, it gets the enclosing units, and finally all
  steps of the state. Operators without machine code take the same way. So only the reference
  evaluator decides what is an error, but the machine code must evaluate everything in which TLC
  might find one.
- A costly term has a memo, keyed by the ids of the paths that it reads, such as `log[i]`. A
  quantifier that begins with `m.type = "vote"` reads only those elements of its set. That part of a
  set of messages has far fewer values than the set, which has about as many as there are states.
- Memos are sized by measurement. A sample of the misses is timed, and leaves fingerprints that show
  whether a larger table would have had them. A table grows only if that saves more than the slower
  lookups cost, and a memo with too few hits rests for a while. Reading main memory takes longer
  than most operators, so the caches of operators are small too. None of this affects a result. Many
  threads keep their memos small, and share one table behind them (../kernels/heap/memos.py).
- Shortcuts are taken where the code is written, and not by changing terms. Guards that do not
  depend on a quantified name are tested before its loop, and guards on `SUBSET S` become a filter
  with a memo. If such code fails where TLC would not, the reference evaluator still gets the
  original term. Only an `EXCEPT` with several clauses is rewritten, so that it interns once.
- At first a unit has *general* code, in which each operator is one call of a kernel. LLVM
  translates that quickly. A unit that has run often gets *flat* code for the shapes in a sample of
  the states: an entry of a record, or of a function with a constant domain, is a load from a fixed
  slot, and loops over constants are unrolled. Flat code tests each assumption. If one fails, the
  general code runs instead, and if that happens often, the unit is compiled again. So a value may
  take a new shape at any time. The code holds addresses and is not cached.
- A variable with about as many values as there are states, such as a set of messages, would fill
  the heap and miss every cache. After its first states, a search starts again with up to six ids
  for such a variable, each for the elements or keys in one range. These parts have few values.
  General code joins and splits them, and flat code works on the parts.
- With `SYMMETRY` or `VIEW`, a state vector has a key and the state as it was found, as in TLC. That
  doubles its size, but gives TLC's counts also for specs that are not quite symmetric, and every
  path is a behaviour. Without symmetry, a view that only lists variables needs no key: these come
  first in the vector.

Without an archive or a VIEW, the heap of a search in memory only grows, and `--save` appends it to
the file `values`. When memory is full, state vectors without keys go to sorted levels
(../searching/external.py) for as long as the heap is small. All others go to disk.py, which empties
the heap again and again, as an archive does. So whatever holds ids must be reset by
`Machine.forget_values`.

Fixed types for the stored states were rejected: new shapes of values appear late in a search, and
each would restart it. Bits for the messages of a set were rejected, since their number is unknown
and not bounded, and they have no order; parts need neither. A table of whole steps by the variables
that they read was rejected too: for specs with messages nearly every lookup misses. A memo of
whether an action has any step gained nothing beside the memos of its guards.
"""
