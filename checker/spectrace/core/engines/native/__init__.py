"""The native engine: compiles an instance to machine code and explores its states.

Start at `Exploration` in run.py. A check passes through these parts:

1. codegen/ translates the lowered program to LLVM IR: functions that list the initial states,
   expand a state, evaluate the properties and permute identities.
2. jit/ turns the IR into machine code, and caches it. compilation.py directs both steps.
3. searching/ runs a breadth-first search, in memory or from disk. It knows nothing of specs: a
   state is a *row* of 64-bit words. Its inner loops are the precompiled kernels/.
4. verdicts.py turns the search's *events* (a violation, an evaluation error, a deadlock) into a
   result, and traces.py replays the counterexample with the reference interpreter.
5. graph_checks.py checks refinement.py and liveness/ on the stored states, and vacuous.py warns
   about actions and invariants that had no effect.

Subclasses of `Exploration` vary the search: viewed.py (an instance with a view), random_walks.py
(simulation) and variants.py (many mutants of one instance).
"""
