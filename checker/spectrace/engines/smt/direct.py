"""Functions of Z3's C interface that take and return addresses as numbers.

z3py converts and checks every argument and result in Python, which takes much longer than Z3 needs
to build a small term, and an encoding consists of very many small terms. These functions check
nothing, and work only in the main context.

They rely on private parts of z3py: where `z3core` keeps its C functions, and the attributes of a
term. With a newer release than LATEST_KNOWN, they call its public functions instead.

Raise LATEST_KNOWN once the solver tests pass with the new release.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Callable, Collection, Iterable
from ctypes import c_char_p, c_uint, c_void_p
from functools import partial
from typing import Any

import z3
from z3 import Ast, FuncDecl, Sort, Symbol, z3core

CONTEXT = z3.main_ctx()
CONTEXT_ADDRESS = CONTEXT.ref().value
ADDRESS = "Q" if ctypes.sizeof(c_void_p) == 8 else "I"  # the type code of an array
ASTS = ctypes.POINTER(Ast)  # given as the bytes of an array of addresses
LATEST_KNOWN = (5, 5)


def _find_c_function(name: str) -> int | None:
    """The address of the C function that a z3py function wraps."""
    try:
        return ctypes.cast(getattr(z3core, name).__defaults__[0].f, c_void_p).value
    except (AttributeError, TypeError, IndexError, ctypes.ArgumentError):
        return None


IS_DIRECT = z3.get_version()[:2] <= LATEST_KNOWN and _find_c_function("Z3_mk_not") is not None


def _c_function(name: str, result: Any, *params: Any) -> Any:
    """A function of Z3 that takes and returns addresses. Its first parameter is the context."""
    if not IS_DIRECT:
        return partial(_call_public, getattr(z3, name), params)
    plain = [kind if kind in (c_uint, c_char_p) else c_void_p for kind in params]
    return ctypes.PYFUNCTYPE(result, c_void_p, *plain)(_find_c_function(name) or 0)


def _call_public(function: Any, params: Iterable[Any], context: int, *args: Any) -> Any:
    result = function(CONTEXT.ref(), *map(_convert_argument, params, args))
    return getattr(result, "value", result)


def _convert_argument(kind: Any, given: Any) -> Any:
    if kind is c_uint:
        return given
    if kind is c_char_p:
        return given.decode()
    if kind is ASTS:
        return (Ast * (len(given) // ctypes.sizeof(Ast))).from_buffer_copy(given)
    return given if isinstance(given, kind) else kind.from_buffer_copy(c_void_p(given))


make_and = _c_function("Z3_mk_and", c_void_p, c_uint, ASTS)
make_or = _c_function("Z3_mk_or", c_void_p, c_uint, ASTS)
make_not = _c_function("Z3_mk_not", c_void_p, Ast)
make_equal = _c_function("Z3_mk_eq", c_void_p, Ast, Ast)
make_if = _c_function("Z3_mk_ite", c_void_p, Ast, Ast, Ast)
node_kind = _c_function("Z3_get_ast_kind", c_uint, Ast)
arity = _c_function("Z3_get_app_num_args", c_uint, Ast)
argument = _c_function("Z3_get_app_arg", c_void_p, Ast, c_uint)
body = _c_function("Z3_get_quantifier_body", c_void_p, Ast)
_declaration = _c_function("Z3_get_app_decl", c_void_p, Ast)
_declaration_kind = _c_function("Z3_get_decl_kind", c_uint, FuncDecl)
_hold = _c_function("Z3_inc_ref", None, Ast)
_symbol = _c_function("Z3_mk_string_symbol", c_void_p, c_char_p)
_constant = _c_function("Z3_mk_const", c_void_p, Symbol, Sort)
_substitute = _c_function("Z3_substitute", c_void_p, Ast, c_uint, ASTS, ASTS)
_BOOL = z3.BoolSort()
_TRUE = z3.BoolVal(True)
TRUE_ADDRESS = _TRUE.ast.value  # Z3 shares equal terms, so comparing addresses suffices


class _DirectBoolean(z3.BoolRef):  # type: ignore[misc]
    """A Boolean term that is released without z3py's checks, which cost more than building it."""

    def __del__(
        self, release: Any = _c_function("Z3_dec_ref", None, Ast), here: int = CONTEXT_ADDRESS
    ) -> None:
        if self.ctx.ctx is not None:  # when Python exits, the context and the globals may go first
            release(here, self.ast)


Boolean = _DirectBoolean if IS_DIRECT else z3.BoolRef


def operator(address: int) -> int:
    """The operator of an application."""
    kind: int = _declaration_kind(CONTEXT_ADDRESS, _declaration(CONTEXT_ADDRESS, address))
    return kind


def declaration(address: int) -> int:
    """The address of the symbol of an application."""
    symbol: int = _declaration(CONTEXT_ADDRESS, address)
    return symbol


def wrap(kind: Any, address: int | None) -> Any:
    """Wraps the term at an address in the z3py class `kind`, and takes a reference to it."""
    if address is None:
        raise z3.Z3Exception(
            z3core.Z3_get_error_msg(CONTEXT.ref(), z3core.Z3_get_error_code(CONTEXT.ref()))
        )
    if not IS_DIRECT:
        return kind(_convert_argument(Ast, address), CONTEXT)
    _hold(CONTEXT_ADDRESS, address)
    ast = Ast.__new__(Ast)
    term = object.__new__(kind)
    ast.value = address
    term.ast = ast
    term.ctx = CONTEXT
    return term


boolean: Callable[[int | None], z3.BoolRef] = partial(wrap, Boolean)


def variable(name: str) -> z3.BoolRef:
    """Like `z3.Bool`."""
    return boolean(_constant(CONTEXT_ADDRESS, _symbol(CONTEXT_ADDRESS, name.encode()), _BOOL.ast))


def formula(address: int) -> z3.BoolRef:
    """Like `boolean`, for a term that may be a quantifier."""
    is_quantifier = node_kind(CONTEXT_ADDRESS, address) == z3.Z3_QUANTIFIER_AST
    return wrap(z3.QuantifierRef if is_quantifier else Boolean, address)


def connect(make: Any, addresses: Collection[int]) -> z3.BoolRef:
    """The conjunction or disjunction (`make_and`, `make_or`) of the terms at these addresses."""
    return boolean(make(CONTEXT_ADDRESS, len(addresses), array(ADDRESS, addresses).tobytes()))


def substitute(f: z3.BoolRef, old: z3.ExprRef, new: z3.ExprRef) -> z3.BoolRef:
    """Like `z3.substitute`, for one term in a formula."""
    olds, news = (array(ADDRESS, [x.ast.value]).tobytes() for x in (old, new))
    return formula(_substitute(CONTEXT_ADDRESS, f.ast.value, 1, olds, news))


def assume(solver: z3.Solver, terms: Iterable[z3.BoolRef]) -> None:
    """Like `solver.add`."""
    context = CONTEXT.ref()
    for term in terms:
        z3core.Z3_solver_assert(context, solver.solver, term.ast)
