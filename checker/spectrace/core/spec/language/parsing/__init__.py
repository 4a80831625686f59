"""From the text of a spec to a syntax tree, with messages for syntax errors.

parse.py is the entry point. Two LALR parsers share the grammar in grammar/: tables.py, which starts
quickly, reads valid texts, and Lark (lalr.py) reads the others. For those, explain.py words each
error, and recover.py goes on after it.
"""
