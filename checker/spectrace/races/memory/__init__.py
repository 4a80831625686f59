"""Finds the instructions at which threads touch the same memory, so that only those are switches.

`spectrace.race` needs this to try all relevant schedules: to switch threads at every instruction
would give far too many. Two accesses *conflict* if different threads make them to the same thing,
and one is a write.

    sites.py       finds the instructions of a function that can touch shared memory
    operands.py    reads the objects that an instruction is about to use
    accesses.py    says what the instruction reads and writes of them
    conflicts.py   compares the accesses of different threads
    tracer.py      does all that while the calls run, and switches where it has seen a conflict

Steps that do not conflict give the same result in either order. So a switch anywhere else can be
moved forward to the next conflicting access, lock or I/O, and no outcome is lost. That relies on
accesses.py to name all that native code touches, which it can only estimate.
"""
