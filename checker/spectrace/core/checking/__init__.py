"""The library functions that explore a model, from their arguments to their results.

A `check` passes through the same modules in both languages:

1. api.py collects the options (options.py).
2. loading.py chooses the language, whose loader gives a `CheckedModel` (interface.py).
3. search.py has the model searched, with other methods beside it (scheduler.py). The search
   may be saved (saving.py), and its `holds` is audited (auditing/).

`simulate` (simulation.py), `test` (testing.py, test_results.py) and `scenario` (scenario_api.py)
load and use a model in the same way. spec/ and tla/ implement the interface.
"""
