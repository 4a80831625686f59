"""Functions of Z3's C interface that take and return addresses as numbers.

z3py converts and checks every argument and result in Python, which takes much longer than Z3 needs
to build a small term, and an encoding consists of very many small terms. These functions check
nothing, and work only in the main context.

They rely on private parts of z3py: where `z3core` keeps its C functions, and the attributes of a
term. That is why pyproject.toml has an upper bound on the version of z3-solver.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Callable, Collection, Iterable
from ctypes import c_char_p, c_uint, c_void_p
from functools import partial
from typing import Any

import z3
from z3 import z3core

CONTEXT = z3.main_ctx()
CONTEXT_ADDRESS = CONTEXT.ref().value
ADDRESS = "Q" if ctypes.sizeof(c_void_p) == 8 else "I"  # the type code of an array


def _c_function(name: str, result: Any, *params: Any) -> Any:
    """The C function that a z3py function wraps. Its first parameter is the context."""
    function = getattr(z3core, name).__defaults__[0].f
    return ctypes.PYFUNCTYPE(result, c_void_p, *params)(ctypes.cast(function, c_void_p).value or 0)


make_and = _c_function("Z3_mk_and", c_void_p, c_uint, c_void_p)
make_or = _c_function("Z3_mk_or", c_void_p, c_uint, c_void_p)
make_not = _c_function("Z3_mk_not", c_void_p, c_void_p)
make_equal = _c_function("Z3_mk_eq", c_void_p, c_void_p, c_void_p)
make_if = _c_function("Z3_mk_ite", c_void_p, c_void_p, c_void_p, c_void_p)
node_kind = _c_function("Z3_get_ast_kind", c_uint, c_void_p)
arity = _c_function("Z3_get_app_num_args", c_uint, c_void_p)
argument = _c_function("Z3_get_app_arg", c_void_p, c_void_p, c_uint)
body = _c_function("Z3_get_quantifier_body", c_void_p, c_void_p)
_declaration = _c_function("Z3_get_app_decl", c_void_p, c_void_p)
_declaration_kind = _c_function("Z3_get_decl_kind", c_uint, c_void_p)
_hold = _c_function("Z3_inc_ref", None, c_void_p)
_symbol = _c_function("Z3_mk_string_symbol", c_void_p, c_char_p)
_constant = _c_function("Z3_mk_const", c_void_p, c_void_p, c_void_p)
_substitute = _c_function("Z3_substitute", c_void_p, c_void_p, c_uint, c_void_p, c_void_p)
_BOOL = z3.BoolSort()


class Boolean(z3.BoolRef):  # type: ignore[misc]
    """A Boolean term that is released without z3py's checks, which cost more than building it."""

    def __del__(
        self, release: Any = _c_function("Z3_dec_ref", None, c_void_p), here: int = CONTEXT_ADDRESS
    ) -> None:
        if self.ctx.ctx is not None:  # when Python exits, the context and the globals may go first
            release(here, self.ast)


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
    _hold(CONTEXT_ADDRESS, address)
    ast = z3.Ast.__new__(z3.Ast)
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
