r"""Lets a spec that asks for one environment variable read only that one.

`IOEnv`, of the module IOUtils, is the record of all environment variables. A saved search records
the data that it has read, so through `IOEnv` it would depend on every variable of the shell. In
`IOEnv[name]` and `name \in DOMAIN IOEnv`, the record is therefore replaced by its restriction to
that name. primes.py applies this rewriting to every term while a model is loaded.
"""

from __future__ import annotations

from spectrace.core.tla.semantics.builtins import ENVIRONMENT_ENTRY
from spectrace.core.tla.semantics.terms import Kind, Term, make, with_operands


def restrict_environment(term: Term) -> Term:
    """Rewrites a term if it is itself one of the two forms, and else returns it unchanged."""
    if term.kind is Kind.IN and term.operands[1].kind is Kind.DOMAIN:
        key, domain = term.operands
        record = _restrict(domain.operands[0], key)
        return with_operands(term, [key, with_operands(domain, [record])])
    if term.kind is not Kind.APPLY:
        return term
    key = term.operands[1]
    record = _restrict(term.operands[0], key)
    if record is term.operands[0]:
        return term
    is_set = make(Kind.IN, key, make(Kind.DOMAIN, record))
    error = make(Kind.FAIL, key, data="the environment has no variable", location=term.location)
    return make(Kind.IF, is_set, with_operands(term, [record, key]), error, location=term.location)


def _restrict(record: Term, key: Term) -> Term:
    if record.kind is not Kind.BUILTIN or key.has_effects:
        return record
    if record.data == "TLC!@@":  # with default values
        return with_operands(record, [_restrict(part, key) for part in record.operands])
    if record.data == "IOUtils!IOEnv":
        return make(Kind.BUILTIN, key, data=ENVIRONMENT_ENTRY, location=record.location)
    return record
