"""Uses Z3 for the values that a log omits, where the candidate states would multiply.

After forty requests that may or may not have had an effect, there are 2^40 candidates. Here they
are one symbolic state with forty variables, in the encoding of the prover, but with integers.
Whatever the lines give stays a constant.

The formula allows every explanation that the binding allows, and perhaps more. So if it has no
model, the log is wrong. A model is only a proposal, which the ordinary search has to replay.

    formula    the solver's variables and constraints, and what is known to be true
    numbers    open numbers as integers
    values     comparing and reading values that contain these
    actions    one action of the spec on a symbolic state
    messages   what the lines say about messages
    plans      the steps of one line
    events     comparisons, silent steps and open orders
    segments   the state between two stretches of lines
    windows    solving only the last of these
    replay     the ordinary search, held to the steps of a model
    search     the verdict
"""
