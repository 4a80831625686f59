"""Distributes the search of a TLA+ model, and keeps the order of a search on one machine.

A *share* is what one machine has of the search. The *key* of a state is the bytes by which it is
recognised: those of its VIEW, if the model has one. The first state with a key then stands for all
others, so the counts depend on the order in which states are found. Therefore only the keys are
divided by hash, and a state stays with the share that found it. With three shares, a level takes
these phases:

1. `expand`: each share expands a third of the level, and spools the successors and their keys.
2. `exchange`: each fetches the keys that it owns from the first share, then from the second and the
   third. That is the order of one machine, so the same ones are new.
3. `end_level`: each asks which of its keys were new, and stores and checks those successors.

Invariant: equal keys have equal bytes on all machines. All compress values with one dictionary,
which does not grow, and a level is expanded again if two machines have given different ids to a new
string or number.
"""
