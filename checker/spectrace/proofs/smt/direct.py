"""Builds and reads terms with Z3's public C interface, in the main context.

`z3.And` and the like convert and check every argument in Python, which takes much longer than Z3
needs to build a small term, and an encoding consists of very many small terms.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable

import z3

CONTEXT = z3.main_ctx()
C_CONTEXT = CONTEXT.ref()  # the first argument of every C function
_BOOL = z3.BoolSort()
_TRUE = z3.BoolVal(True)
TRUE_ADDRESS = _TRUE.ast.value  # Z3 shares equal terms, so comparing addresses suffices


def operator(application: z3.Ast) -> int:
    return int(z3.Z3_get_decl_kind(C_CONTEXT, z3.Z3_get_app_decl(C_CONTEXT, application)))


def arguments(application: z3.Ast) -> list[z3.Ast]:
    """The arguments of an application. They are valid as long as the application is."""
    count = z3.Z3_get_app_num_args(C_CONTEXT, application)
    return [z3.Z3_get_app_arg(C_CONTEXT, application, i) for i in range(count)]


def boolean(make: Callable[..., z3.Ast], *parts: object) -> z3.BoolRef:
    """The Boolean term that a C function returns, as in `boolean(z3.Z3_mk_not, a.ast)`."""
    return z3.BoolRef(make(C_CONTEXT, *parts), CONTEXT)


def variable(name: str) -> z3.BoolRef:
    """Like `z3.Bool`."""
    return boolean(z3.Z3_mk_const, z3.Z3_mk_string_symbol(C_CONTEXT, name), _BOOL.ast)


def formula(ast: z3.Ast) -> z3.BoolRef:
    """Wraps a Boolean term that may be a quantifier."""
    is_quantifier = z3.Z3_get_ast_kind(C_CONTEXT, ast) == z3.Z3_QUANTIFIER_AST
    return (z3.QuantifierRef if is_quantifier else z3.BoolRef)(ast, CONTEXT)


def connect(make: Callable[..., z3.Ast], terms: Collection[z3.BoolRef]) -> z3.BoolRef:
    """The conjunction or disjunction of terms: `make` is `Z3_mk_and` or `Z3_mk_or`."""
    return boolean(make, len(terms), _make_array(terms))


def substitute(f: z3.BoolRef, old: z3.ExprRef, new: z3.ExprRef) -> z3.BoolRef:
    """Like `z3.substitute`, for one term in a formula."""
    return formula(z3.Z3_substitute(C_CONTEXT, f.ast, 1, _make_array([old]), _make_array([new])))


def make_context() -> z3.Context:
    """Returns a context for the solvers of one proof. It costs about four milliseconds.

    Z3's heuristics follow the ids of terms, which in the main context depend on earlier proofs.
    """
    context = z3.Context()
    z3.Z3_enable_concurrent_dec_ref(context.ref())  # as in lock.py
    return context


def assume(solver: z3.Solver, terms: Iterable[z3.BoolRef]) -> None:
    """Like `solver.add`. A solver with a context of its own gets copies of the terms."""
    if solver.ctx is not CONTEXT:
        vector = z3.AstVector()
        for term in terms:
            vector.push(term)
        terms = vector.translate(solver.ctx)
    for term in terms:
        z3.Z3_solver_assert(solver.ctx.ref(), solver.solver, term.ast)


def _make_array(terms: Collection[z3.ExprRef]) -> object:
    array = (z3.Ast * len(terms))()
    array[:] = [term.ast for term in terms]
    return array
