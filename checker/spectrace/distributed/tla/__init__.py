"""The shares of a TLA+ search, which keeps the order of a search on one machine.

With a VIEW, the first state with a key stands for all others, so the counts depend on that order.
Therefore only the keys are divided by hash. With three shares, a level takes these phases:

1. `expand`: each share expands a third of the level, and spools the successors and their keys.
2. `exchange`: each fetches the keys that it owns from the first share, then from the second and the
   third. That is the order of one machine, so the same ones are new.
3. `end_level`: each asks which of its keys were new, and stores and checks those successors.

Invariant: equal keys have equal bytes on all machines. All use one dictionary, which does not grow,
and a level is expanded again if two machines have given different ids to a new string or number.
"""
