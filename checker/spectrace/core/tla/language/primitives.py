r"""Builds the terms for the operators of TLA+ itself, which need no module, such as `\cup` or `'`.

expand.py calls this while it turns syntax trees into terms (semantics/terms.py). Most operators
have a kind of term of their own. The others are rewritten: `a # b` to `~(a = b)`, `BOOLEAN` to
`{FALSE, TRUE}`, and `P ~> Q` to `[](P => <>Q)`. A `context` is the module instance in which the
operator is written; only ENABLED depends on it.
"""

from __future__ import annotations

from spectrace.core.tla.language import errors
from spectrace.core.tla.language.frames import Context
from spectrace.core.tla.semantics.terms import FALSE, TRUE, Function, Kind, Location, Term, make

_KINDS = {
    "STRING": Kind.STRING_SET,
    "~": Kind.NOT,
    "'": Kind.PRIME,
    "[]": Kind.ALWAYS,
    "<>": Kind.EVENTUALLY,
    "UNCHANGED": Kind.UNCHANGED,
    "SUBSET": Kind.POWERSET,
    "UNION": Kind.UNION,
    "DOMAIN": Kind.DOMAIN,
    "/\\": Kind.AND,
    "\\/": Kind.OR,
    "=>": Kind.IMPLIES,
    "<=>": Kind.EQUIVALENT,
    "=": Kind.EQUAL,
    "\\cdot": Kind.COMPOSE,
    "\\in": Kind.IN,
    "\\subseteq": Kind.SUBSETEQ,
    "\\cup": Kind.CUP,
    "\\cap": Kind.CAP,
    "\\": Kind.DIFFERENCE,
    "\\X": Kind.PRODUCT,
}
_NEGATIONS = {"#": Kind.EQUAL, "\\notin": Kind.IN}


def apply_primitive(name: str, operands: list[Term], context: Context, location: Location) -> Term:
    if name in _KINDS:
        return make(_KINDS[name], *operands, location=location)
    if name in _NEGATIONS:
        positive = make(_NEGATIONS[name], *operands, location=location)
        return make(Kind.NOT, positive, location=location)
    match name:
        case "TRUE":
            return TRUE
        case "FALSE":
            return FALSE
        case "BOOLEAN":
            return make(Kind.SET, FALSE, TRUE, location=location)
        case "ENABLED":
            return _make_enabled(operands[0], context, location)
        case "~>":
            goal = make(Kind.EVENTUALLY, operands[1], location=location)
            implication = make(Kind.IMPLIES, operands[0], goal, location=location)
            return make(Kind.ALWAYS, implication, location=location)
    message = f"`{name}` is not supported, as in TLC"
    raise errors.error(errors.UNSUPPORTED, message, location, "state the property with `=>`")


def make_fairness(kind: Kind, operands: list[Term], context: Context, location: Location) -> Term:
    """Returns `WF_v(A)` or `SF_v(A)` as a term with operands `ENABLED <<A>>_v` and `<<A>>_v`."""
    subscript, action = operands
    taken = make(Kind.CHANGING_STEP, action, subscript, location=location)
    return make(kind, _make_enabled(taken, context, location), taken, location=location)


def bind_values(values: dict[Term, Term], body: Term, location: Location) -> Term:
    """Returns a term that computes each value once, binds its name, and then evaluates the body.

    Terms have no LET, so each binding is a call of a function with one parameter.
    """
    for name, value in reversed(values.items()):
        function = Function(location.definition, (name,), level=body.level)
        function.has_effects = body.has_effects
        function.body = body
        body = make(Kind.CALL, value, data=function, location=location)
    return body


def _make_enabled(action: Term, context: Context, location: Location) -> Term:
    """Returns the term for `ENABLED action`.

    Until primes.py rewrites it, its data lists the variables of the instances around it.
    """
    return make(Kind.ENABLED, action, data=context.visible_variables, location=location)
