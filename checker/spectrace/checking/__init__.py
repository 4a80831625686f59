"""The library functions that explore an instance, from their arguments to their results.

A `check` passes through these modules, each of which calls the next:

1. api.py binds the instance, and collects the options (options.py).
2. hidden_ghosts.py repeats the search if hidden ghosts could affect a liveness verdict.
3. search.py chooses the engine and the folders (saving.py), and repeats the search while a capacity
   overflows (../sizing/). Then it has liveness and refinement checked, and `holds` audited.

The other functions build on that: `test` (test_results.py, testing.py, ci_reports.py), `scenario`
(scenario_api.py, scenarios.py), `simulate` (simulation.py), `unused` and `weaken` (mutants/).
distributed/ runs searches and tests on several machines.
"""
