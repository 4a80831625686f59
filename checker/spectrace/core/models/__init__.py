"""One interface to a model in either language, `.spec` or TLA+, for tools that step it in Python.

Such tools are the explorer, state graphs, scenarios, and the checks of logs and of running code.
Each is written once, against `StateMachine` (machine.py), which takes steps, and `Presenter`
(presenter.py), which turns them into text. spec/ and tla/ implement both, loading/ reads the files,
and plain/ converts the values of logs and programs into those of a spec.
"""
