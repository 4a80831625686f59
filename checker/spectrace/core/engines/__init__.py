"""The engines that search the states of an instance (a spec with fixed sizes), and what they share.

python/ is a plain search with the reference interpreter, and native/ compiles the instance to
machine code. Both return the `Result` of results.py. reduction/ is the analysis for `--reduce`.
"""
