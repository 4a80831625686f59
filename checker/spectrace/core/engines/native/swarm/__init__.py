"""Swarm walks: random walks that vary their weights and restart from states with new coverage.

space.py says what they need of a spec, and bits.py and tla.py provide it for the two languages.
walker.py runs the kernels in one thread, crew.py in several, and shortening.py minimises what they
find. hunt.py puts these together.

Coverage is measured in random projections. Whole states are nearly all new, and single actions are
soon all covered, so neither can steer a walk. A deep bug is a sequence of rare events: a vote is
won, a value is locked, an entry is committed. So a projection takes the variables that change
rarely, and a few others, up to a random budget of changes. The processes in it are unordered. No
one projection suits all specs; each run of walks draws its own.

Runs share no coverage. A common table would depend on the timing of the threads. A run depends only
on the seed and its number, and the first run that fails decides. So a seed reproduces a
counterexample on any machine. For the same reason, budgets are counted in steps, TLA+ values are
hashed by their contents, and the walks ignore the capacities that earlier checks have cached.

Minimisation recognises a step by its effect. Compiled code does not say which parameters a step
had, and in TLA+ a step need not have any. A trial therefore takes, for each step that it keeps, the
successor of the same action whose changes are most similar. That also substitutes steps, such as a
vote from another server, which mere deletion cannot.

The walks of `check` have their own process. They reach larger values than the search, so they need
other capacities and their own machine code anyway. In the process of the search they would share
its heap of TLA+ values, its memory limit and its signals. The price is half a second of start-up,
and about 100 MB.
"""
