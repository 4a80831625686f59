"""The front end for TLA+: from modules and a configuration to a `Model`.

The grammar of tree-sitter accepts more than SANY does. The passes are:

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
