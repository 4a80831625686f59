"""The front end for TLA+: from modules and a configuration to a `Model`. It starts in load.py.

A model consists of *terms* (semantics/terms.py): expressions in which modules, instances and
definitions have been expanded away. The parser is tree-sitter, whose grammar accepts more than
SANY, the parser of TLC, does. The passes, with their files, are:

    prepare   text                                  removes comments, expands tabs as SANY does
    parse     grammar, parse, precedence            regroups operators by their precedence
    resolve   modules, resolve, selection, levels   finds symbols, and errors of arity and level
    expand    expand, overrides, constants          builds terms for what the configuration reaches
    split     formulas                              finds the parts of the spec and the properties
    finish    primes, functions                     removes primes, closes recursive functions

A definition is expanded once for each list of arguments; only recursive ones stay calls. So the
evaluators need no environments of operators, and equal subexpressions share one memo. Primes go
last because an `ENABLED` inside an instance asks for next values of the instantiated module's
variables, not of the expressions that replace them.
"""
