"""Binds the calls of recursive definitions when a spec is instantiated with concrete sizes.

The binder (binder.py) inlines every other definition, and types the result with finite ranges. A
recursion that is sure to end after a few calls is inlined too, or *unfolded*.

The state does not change during a call, so a nested call with the same arguments would never end.
The depth is therefore at most the number of different arguments; a deeper call becomes the operator
`endless`, which is an evaluation error. Usually unfolding ends sooner, because types narrow with
each level (`f(n - 1)` with n in 0..5 is a call with 0..4), and if a condition is constant, only one
branch is unfolded. A call in the other, *dead* branch is replaced by a constant of its type.

Any other becomes an `ir.Recursion`, which engines compile as a function. Its depth is a *capacity*:
a guessed limit, which is raised when a search exceeds it. Code that does not pack states binds with
UNLIMITED_CAPACITIES. Such a definition then becomes a `LazyFunction`
(../semantics/functions.py): a map whose lookups evaluate the body on demand. One that reads
messages stays a function, with the greatest depth.

To *bind* an expression (`binder.expr`) or a type (`binder.type`) is to give it the concrete sizes
of the instance. Binding a body comes back to `Unfolding.call` for each recursive call in it, and
that is how the unfolding proceeds. `fit` converts a value to a type, if necessary with an `ir.Fit`
node, which fails at run time for a value outside the type.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from functools import lru_cache, reduce
from typing import Any

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import Same, dataclass, replace
from spectrace.core.base.graphs import reachable_from
from spectrace.core.base.source import Span
from spectrace.core.spec.instantiate.accumulators import GrowingType, count_elements, least_type
from spectrace.core.spec.instantiate.sharing import share_calls
from spectrace.core.spec.semantics.functions import LazyFunction
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import fit
from spectrace.core.spec.typed.capacities import (
    DEFAULT_KEY,
    DEPTH,
    MAX_MAGNITUDE,
    UNLIMITED_CAPACITIES,
    Capacity,
    get_capacity,
)
from spectrace.core.spec.typed.model import Def
from spectrace.core.spec.typed.operators.table import apply, fresh_name
from spectrace.core.spec.typed.subtyping import join
from spectrace.core.spec.typed.traversal import (
    binds,
    free_names,
    is_local,
    parts,
    reads,
    rename_locals,
    subst,
)
from spectrace.core.spec.typed.uses import walk_with_definitions
from spectrace.core.spec.typed.values import Value

NETWORK_READS = ir.Sent, ir.Enabled, ir.InFlight, ir.CurrentConnection
FEW_CALLS = 4  # the most calls that are unfolded for one outermost call
MAX_CALLS = 1000  # likewise, if its value is a constant
MAX_DEPTH = 100  # the deepest nesting of unfolded calls, and the greatest first guess of a depth
MAX_FUNCTION_DEPTH = 2000  # a function that needs a larger capacity is taken to be endless


def find_calls(e: ir.Expr) -> Iterator[ir.Call]:
    """The calls in an expression, those in arguments too."""
    if isinstance(e, ir.Call):
        yield e
    for part in parts(e):
        yield from find_calls(part)


def find_recursive_definitions(defs: dict[str, Def]) -> frozenset[str]:
    """The definitions that call themselves, perhaps through others."""
    return _find_recursive(Same(defs))


@lru_cache(maxsize=16)
def _find_recursive(defs: Same[dict[str, Def]]) -> frozenset[str]:
    called = {name: {c.name for c in find_calls(d.body)} for name, d in defs.value.items()}
    return frozenset(
        name for name in called if name in reachable_from(called[name], lambda n: called.get(n, ()))
    )


def inline_call(
    params: Sequence[tuple[str, types.Type]],
    args: Sequence[ir.Expr],
    body: ir.Expr,
    span: Span | None = None,
) -> ir.Expr:
    """Returns the body of a definition, with its parameters bound to the arguments.

    The call becomes nested `let`s, so each argument lies in the scope of the earlier parameters.
    Such a parameter is renamed in two cases:

    - A later argument uses an outer local of its name. In `follows(k, self)`, the parameter `self`
      of a process's definition would make the second argument mean `k`.
    - A later argument binds its name again, as the inlined inner call does in `f(a, f(b, c))`.
      `self` stays then, since the code of a process knows its own variables by that name.
    """
    names = [name for name, _ in params]
    for i, (name, arg) in enumerate(zip(names, args, strict=True)):
        later = args[i + 1 :]
        captures = not is_local(arg, name) and any(name in free_names(x) for x in later)
        if captures or (name != "self" and any(binds(x, name) for x in later)):
            names[i] = fresh_name(ir.base_name(name))
            body = subst(body, {name: ir.Local(arg.type, names[i])})
    for a, n in reversed(list(zip(args, names, strict=True))):
        body = ir.Let(body.type, n, a, body, span=span)
    return body


class TooManyCalls(Exception):
    """Too many calls would be unfolded."""


@dataclass
class OpenFunction:
    """A recursive function whose body is being bound."""

    parameter: ir.Local  # the tuple of its arguments
    result: types.Type
    passed: list[types.Type]  # the types of the arguments in its recursive calls


class Unfolding:
    """Unfolds the calls of recursive definitions for a binder.

    names: the names of the recursive definitions.
    """

    def __init__(self, binder: Any, defs: dict[str, Def]) -> None:
        self.binder = binder
        self.names = find_recursive_definitions(defs)
        # For each definition that is being unfolded: how many of its calls are open, and the number
        # of its different arguments, which bounds that (None if infinite). It is empty between
        # outermost calls.
        self.active: dict[str, tuple[int, int | None]] = {}
        self.calls = 0  # how many were unfolded for the current outermost call
        self.max_calls = 0
        self.in_dead_branch = False
        self.depths: dict[str, Capacity] = {}  # see `Instance.depths`
        self.is_unlimited = DEFAULT_KEY in binder.model.capacities
        self.too_deep: set[str] = set()  # the definitions that could not be unfolded
        self.functions: dict[str, OpenFunction] = {}
        # `LazyFunction.bodies` while one is being made, else None
        self.bodies: dict[str, Any] | None = None

    @contextmanager
    def dead_branch(self) -> Iterator[None]:
        """Marks a branch that is never taken. In it, calls are typed but not unfolded."""
        before = self.in_dead_branch
        self.in_dead_branch = True
        yield
        self.in_dead_branch = before

    def call(self, e: ir.Call, d: Def, args: list[ir.Expr]) -> ir.Expr:
        """Returns the expression that replaces a call, whose `args` are already bound.

        A nested call continues what the outermost one has begun: a function, or an unfolding. An
        outermost call is unfolded if possible. Raises BindError.
        """
        if self.bodies is not None:
            return self._look_up(d, args)
        if self.active:
            return self._unfold(e, d, args)
        if self.functions or self.binder.is_wide:
            return self._call_function(e, d, args)
        # A call with constant arguments may end sooner than earlier ones, so it is always tried.
        if d.name not in self.too_deep or not any(map(free_names, args)):
            if unfolded := self._try_unfolding(e, d, args):
                return unfolded
            self.too_deep.add(d.name)
        lookup = self._make_lazy_function(d, args) if self.is_unlimited else None
        return lookup or self._call_function(e, d, args)

    def start_type(self, first: types.Type, name: str, rounds: int) -> GrowingType:
        return GrowingType(first, name, rounds, self.binder.model.capacities, self.depths)

    def _call_function(self, e: ir.Call, d: Def, args: list[ir.Expr]) -> ir.Expr:
        pairs = zip(args, d.params, strict=True)
        argument = apply("tuple", *(fit(a, self.binder.type(t), n) for a, (n, t) in pairs))
        function = self.functions.get(d.name)
        if function is None:
            return self._make_function(e, d, argument)
        function.passed.append(argument.type)
        argument = _fit_arguments(argument, function.parameter.type)
        return ir.Recur(function.result, function.parameter, argument, span=e.span)

    def _make_function(self, e: ir.Call, d: Def, argument: ir.Expr) -> ir.Expr:
        """Binds the body again and again, until the types of its parameters and result suffice."""
        depth = self._guess_depth(e, argument.type)
        declared = self.binder.type(types.Tuple(tuple(t for _, t in d.params)))
        first = join(least_type(declared), argument.type)
        params = self.start_type(first, f"arguments of {d.name}", depth)
        first = least_type(self.binder.type(d.body.type))
        result = self.start_type(first, f"result of {d.name}", depth)
        is_growing = True
        while is_growing:
            parameter = ir.Local(params.type, fresh_name(d.name))
            function = OpenFunction(parameter, result.type, [params.type])
            body = self._bind_function_body(d, function)
            is_growing = params.include(reduce(join, function.passed)) | result.include(body.type)
        argument = _fit_arguments(argument, params.type)
        body = fit(body, result.type, f"the result of `{d.name}`")
        return ir.Recursion(result.type, parameter.name, argument, body, depth, span=e.span)

    def _bind_function_body(self, d: Def, function: OpenFunction) -> ir.Expr:
        args = [apply("item", function.parameter, attr=i) for i in range(len(d.params))]
        env = {name: a.type for a, (name, _) in zip(args, d.params, strict=True)}
        self.functions[d.name] = function
        try:
            body = self.binder.expr(share_calls(d.body, self.names), env)
        finally:
            del self.functions[d.name]
        return inline_call(d.params, args, body)

    def _guess_depth(self, e: ir.Call, argument: types.Type) -> Capacity:
        least = get_capacity(self.binder.model.capacities, DEPTH + ir.base_name(e.name))
        if self.is_unlimited and least.name not in self.binder.model.capacities:
            least = Capacity(MAX_FUNCTION_DEPTH, least.name)
        if least > MAX_FUNCTION_DEPTH:
            raise _too_deep_error(e, f"calls can be nested {MAX_FUNCTION_DEPTH // 2:,} deep")
        self.depths[least.name] = least
        return Capacity(max(least, min(1 + count_elements(argument), MAX_DEPTH)), least.name)

    def _try_unfolding(self, e: ir.Call, d: Def, args: list[ir.Expr]) -> ir.Expr | None:
        """Returns an outermost call, unfolded completely; None if that is too large."""
        self.calls = 0
        # A constant is folded exactly, however large its parts are, and so needs no capacity.
        is_constant = not any(map(free_names, args)) and not self._reads_state(d)
        self.max_calls = MAX_CALLS if is_constant else FEW_CALLS
        was_in_dead_branch = self.in_dead_branch
        with suppress(TooManyCalls, RecursionError):
            unfolded = self._unfold(e, d, args)
            if self.calls <= FEW_CALLS or isinstance(unfolded, ir.Const):
                return unfolded
        # The exception has skipped the code that restores these two.
        self.active = {}
        self.in_dead_branch = was_in_dead_branch
        return None

    def _reads_state(self, d: Def) -> bool:
        nodes = walk_with_definitions(self.binder.model, d.body)
        return any(isinstance(x, (ir.Read, *NETWORK_READS)) for x in nodes)

    def _unfold(self, e: ir.Call, d: Def, args: list[ir.Expr]) -> ir.Expr:
        """Replaces one call by its body, or by a stand-in where the unfolding ends.

        It ends at a call that is never evaluated, and at one so deep that some arguments must have
        repeated. A stand-in still evaluates the arguments, which may fail. Raises TooManyCalls.
        """
        args = [
            _narrow(a, self.binder.type(t), n) for a, (n, t) in zip(args, d.params, strict=True)
        ]
        before = self.active.get(d.name)
        if before:
            nesting, most = before
        else:
            nesting = 0
            most = _argument_combinations([self.binder.type(t) for _, t in d.params])
        # `t` is the type of a stand-in. The declared type may be infinite, but a bound one may not.
        result = types.default_value(self.binder.type(d.body.type))
        t = _smallest_type(self.binder.type(d.body.type), result)
        if self.in_dead_branch or any(_never_fits(a) for a in args):
            # The body is never evaluated, so any constant of its type will do.
            body: ir.Expr = ir.Const(t, result)
        elif nesting == most:
            body = apply("endless", attr=t)
        else:
            self.calls += 1
            if self.calls > self.max_calls or nesting > MAX_DEPTH:
                raise TooManyCalls
            self.active[d.name] = nesting + 1, most
            body = self._bind_body(e, d, args)
            del self.active[d.name]
            if before is not None:
                self.active[d.name] = before
            return body
        names = [fresh_name(ir.base_name(name)) for name, _ in d.params]
        return _with_lets(body, names, args, e)

    def _bind_body(self, e: ir.Call, d: Def, args: list[ir.Expr]) -> ir.Expr:
        """Binds the body for one call. Known arguments are substituted, so that conditions fold."""
        # Parameters get fresh names, but an argument that is a local keeps its own. `self` needs
        # that, since the code of a process recognises its own variables by this name.
        names = [
            a.name if isinstance(a, ir.Local) else fresh_name(ir.base_name(n))
            for a, (n, _) in zip(args, d.params, strict=True)
        ]
        replacements: dict[str, str | ir.Const] = {}
        for new, a, (n, t) in zip(names, args, d.params, strict=True):
            value = _known_value(a)
            replacements[n] = new if value is None else ir.Const(t, value)
        # `share_calls` makes equal recursive calls one, or each level would double the size. The
        # locals of the body get fresh names, because one unfolded call may be nested in another.
        renamed = rename_locals(share_calls(d.body, self.names), replacements, fresh_name)
        env = {new: a.type for new, a in zip(names, args, strict=True)}
        body = self.binder.expr(renamed, env)
        return _with_lets(body, names, args, e)

    def _make_lazy_function(self, d: Def, args: list[ir.Expr]) -> ir.Expr | None:
        """Returns a call as a lookup in a LazyFunction; None if it reads the network or `enabled`.

        The key consists of the arguments and the values of the variables that the definition reads.
        Of the variables of its own process (`own`), only the entry for `self` is included.
        """
        model = self.binder.model
        variables = self.binder.vars
        if any(isinstance(x, NETWORK_READS) for x in walk_with_definitions(model, d.body)):
            return None
        bodies = self.bodies = {}
        # This binds the bodies of `d` and of the recursive definitions that it calls into `bodies`.
        # `inner` is the lookup `d[(args)]` in a local named after `d`. Below, that local is
        # replaced by the LazyFunction, and the key is extended by `cells`, the values of the
        # variables.
        inner = self._look_up(d, args)
        self.bodies = None
        me = dict(zip((n for n, _ in d.params), args, strict=True)).get("self")
        read = sorted({v for _, body in bodies.values() for v in reads(body)})
        own = frozenset(
            v for v in read if me and v in model.vars and model.vars[v].process == d.process
        )
        # A definition outside the process may read the entry of any identity.
        for call in walk_with_definitions(model, d.body):
            if isinstance(call, ir.Call) and model.defs[call.name].process != d.process:
                inside = walk_with_definitions(model, model.defs[call.name].body)
                own -= {x.var for x in inside if isinstance(x, ir.Read)}
        cells = []
        for name in read:
            whole = ir.Read(variables[name], name)
            cells.append(apply("index", whole, me) if me and name in own else whole)
        key = apply("tuple", *parts(inner.args[1]), *cells)
        function = ir.Const(
            types.MapOf(key.type, inner.type), LazyFunction(d.name, bodies, tuple(read), own)
        )
        return replace(inner, args=(function, key))

    def _look_up(self, d: Def, args: list[ir.Expr]) -> ir.Apply:
        """Returns a call within a LazyFunction as a lookup: `f(a, b)` becomes `f[(a, b)]`.

        There `f` is a local, which the LazyFunction binds to its table of results. The first call
        of a definition also stores its parameter names and its bound body in `self.bodies`.
        """
        assert self.bodies is not None
        params = {n: _with_unlimited_sizes(self.binder.type(t)) for n, t in d.params}
        result = _with_unlimited_sizes(self.binder.type(d.body.type))
        if d.name not in self.bodies:
            # A placeholder, so that the calls within the body do not bind it again.
            self.bodies[d.name] = None
            self.bodies[d.name] = tuple(params), fit(self.binder.expr(d.body, params), result)
        values = [
            fit(a, t, ir.base_name(n)) for a, (n, t) in zip(args, params.items(), strict=True)
        ]
        key = apply("tuple", *values)
        return ir.Apply(result, "index", (ir.Local(types.MapOf(key.type, result), d.name), key))


def _too_deep_error(e: ir.Call, limit: str) -> BindError:
    text = f"`{ir.base_name(e.name)}` calls itself too often here, perhaps without end"
    return BindError(text, e.span, f"{limit}; a variable (a ghost) can keep the result instead")


def _fit_arguments(arguments: ir.Expr, t: types.Type) -> ir.Expr:
    """Converts each component of a tuple by itself, so that most need no check."""
    return apply("tuple", *map(fit, parts(arguments), types.children(t)))


def _with_unlimited_sizes(t: types.Type) -> types.Type:
    """The type with practically unlimited sizes where it has none."""
    match t := types.rebuild(t, _with_unlimited_sizes):
        case types.Int(None, None):
            return types.Int(-MAX_MAGNITUDE, MAX_MAGNITUDE - 1)
        case types.Seq(_, None) | types.BagOf(_, None):
            return replace(t, cap=UNLIMITED_CAPACITIES[DEFAULT_KEY])
    return t


def _with_lets(body: ir.Expr, names: list[str], args: list[ir.Expr], at: ir.Node) -> ir.Expr:
    """Binds `names` to `args` around a body, except for arguments that were substituted into it."""
    for name, a in reversed(list(zip(names, args, strict=True))):
        is_substituted = isinstance(a, ir.Const) and _known_value(a) is not None
        if not is_substituted and not is_local(a, name):
            body = ir.Let(body.type, name, a, body, span=at.span)
    return body


def _narrow(a: ir.Expr, t: types.Type, name: str) -> ir.Expr:
    """Converts an argument to its parameter's type t, but keeps a tighter range or capacity.

    This lets the unfolding end early. For a parameter in 0..5, the argument `n - 1` has the range
    -1..4 and gets 0..4; the slice `s[1:]` gets a capacity that is one less than that of `s`.

    name: the parameter's name, for the error if the value does not fit.
    """
    if isinstance(a, ir.Fit) and a.type == t and isinstance(a.value.type, types.Int):
        a = a.value
    match a.type, t:
        case types.Int(int(low), int(high)), types.Int(int(lo), int(hi)):
            if max(low, lo) <= min(high, hi):
                return fit(a, types.Int(max(low, lo), min(high, hi)), name)
    part = a.value if isinstance(a, ir.Fit) else a
    if isinstance(t, types.Seq) and isinstance(part, ir.Apply) and part.op == "slice":
        most = _max_slice_length(part)
        if most is not None and (t.cap is None or (isinstance(t.cap, int) and most <= t.cap)):
            return fit(part, types.Seq(t.elem, most), name)
    return fit(a, t, name)


def _max_slice_length(part: ir.Apply) -> int | None:
    """How long `s[a:b]` can be, if that is known."""
    s = part.args[0].type
    first = part.args[1].type
    if not isinstance(s, types.Seq) or not isinstance(s.cap, int) or isinstance(s.cap, Capacity):
        return None  # the recursion depth must not depend on the current capacities
    if isinstance(first, types.Int) and isinstance(first.lo, int):
        return max(0, s.cap - max(0, first.lo))
    return None


def _never_fits(a: ir.Expr) -> bool:
    """Does an argument convert a number whose range lies entirely outside the target range?"""
    match a:
        case ir.Fit(
            type=types.Int(int(lo), int(hi)), value=ir.Expr(type=types.Int(int(low), int(high)))
        ):
            return high < lo or hi < low
    return False


def _known_value(a: ir.Expr) -> Value:
    """The value of a scalar or an empty sequence, if it is known statically; else None."""
    if isinstance(a.type, types.Seq) and a.type.cap == 0:
        return ()
    if isinstance(a, ir.Const) and types.is_scalar(a.type):
        return a.value
    if types.is_scalar(a.type) and types.card(a.type) == 1:
        return types.default_value(a.type)
    return None


def _argument_combinations(params: list[types.Type]) -> int | None:
    """The number of combinations of arguments; None if it is infinite."""
    try:
        return types.card(types.Tuple(tuple(params)))
    except types.Infinite:
        return None


def _smallest_type(t: types.Type, v: Value) -> types.Type:
    """A finite type for v, the default value of t: missing sizes are as small as possible."""
    if isinstance(t, types.Int):
        return types.Int(v, v)

    def make_finite(part: types.Type) -> types.Type:
        if _argument_combinations([part]) is not None:
            return part
        return _smallest_type(part, types.default_value(part))

    t = types.rebuild(t, make_finite)
    return replace(t, cap=0) if isinstance(t, types.Seq | types.BagOf) and t.cap is None else t
