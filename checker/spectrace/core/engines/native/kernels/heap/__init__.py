"""Kernels for TLA+: the heap of values, their operators, and the steps over them.

The states of a model are many, but they are built from few values. So the heap *interns* values:
it stores each one once, and names it by an id of 32 bits. A state is then a short row of ids, and
comparing, hashing or copying a value takes one instruction, however large the value is.

Invariant: two values are equal exactly if their ids are. It holds because an object has only one
form (a set is sorted, and tuples and records are functions), because that form consists of the ids
of its parts, and because nothing is stored before a hash table has failed to find it. Objects never
change, so threads read them without locks.

For example, `<<{2, 1}, {}>>` takes three objects. A small number is its own id.

    A = set       1, 2
    B = set
    C = function  with the domain A, and the values A, B

`[C EXCEPT ![2] = @ \\cup 1..2]` finds that the union is A again, and adds only a function with the
values A, A. An operator builds such a list of ids on its thread's stack, and then interns it.

- heap_fields.py, values.py: the bits of ids and objects, and the *context* that each thread has.
- store.py, atoms.py: interning sets and functions; interning strings and big numbers.
- access.py, operators.py, builders.py, scalars.py, alphabetical.py: the operators.
- steps.py, memos.py, symmetry.py: the steps of a model. serial.py: values as bytes, for the disk.
- comparability.py: whether an absent value can be compared with the elements of a set.
- parts.py: sets and functions that a state holds in parts.
- archive.py: long collections as trees of chunks, which similar ones share.
"""
