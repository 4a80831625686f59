"""All that the parts may import from the core.

errors     a user's mistakes, exit codes, and the validation of arguments
files      reading and writing the user's files
runtime    limits on time and memory, worker processes, signals
commands   flags, printing, and calls into another part
loading    from a file or a name to a model of either language
machine    the steps of a model, whatever its language
search     exploring a model, its results, and their replay and audit
reports    results as text and JSON, with what was not checked
diagrams   traces as files and as pictures
spec       the typed IR of `.spec`, and its reference interpreter
tla        the terms and values of TLA+, and its reference evaluator

A change to one of these names concerns the parts. Other names are the core's own.
"""
