"""The engines that need no machine code: the reference searches, and specs compiled to Python.

explore.py and graph_checks.py check a `.spec` file with the reference interpreter, and tla.py
searches a TLA+ model with the reference evaluator. They are slow and simple, and the native engine
must agree with them.

The other modules translate the actions and properties of a `.spec` file to Python source. That is
for work that takes one step at a time on ordinary values, such as checking a log. compiled.py is
the entry point.
"""
