"""Specializes the types, expressions and statements of a spec for one choice of sizes.

The input is from a Model, in which parameters have no values yet, and sorts no sizes. The output
is for an Instance (bind.py), in which every type is finite, as the engines need.

Parameters become constants and calls are inlined. Every expression is typed again, bottom up, with
the exact interval of each number; constant parts are evaluated once. With `n = 3`, a variable
`x: 0..n` has the type `0..3`, and `x + 1` has `1..4`. Where an operator or an assignment needs
another type, `fit(value, type, what)` converts the value. The conversion fails at run time if the
value does not fit, and `what` names the target in that error.

Where the spec leaves a size out, as in `seq[T]` or `int`, the model has an `OpenSize`. Binding
makes it a `Capacity`: an int that is marked as a guess, and is raised when a search exceeds it
(../typed/capacities.py). `has_capacities(t)` asks only for these guesses. No result may depend on
one, so such a type is never enumerated.

Binding must not lose an evaluation error. So where an operand is dropped, as the domain of a
quantifier that is known to be empty, `keep_errors(result, operand)` still evaluates it.

An empty literal such as `[]` has elements of the type Unknown. Code that uses such an element can
never run with a value, so it is not typed, but replaced by a constant.

Two rewrites avoid listing huge sets. `count_quorums` turns a quantifier over the quorums of a large
sort into counting. `sized_subsets` narrows a domain of subsets to the sizes that a condition such
as `len(s) == 2` allows.
"""

from __future__ import annotations

from contextlib import suppress
from itertools import islice
from typing import Any

from spectrace.core.base.errors import BindError
from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.instantiate.accumulators import least_type
from spectrace.core.spec.instantiate.enabling import enabling_condition
from spectrace.core.spec.instantiate.ends import Ends
from spectrace.core.spec.instantiate.folding import fold_constant, is_all
from spectrace.core.spec.instantiate.hiding import hidden_ghost_error
from spectrace.core.spec.instantiate.matching import MatchingMessages
from spectrace.core.spec.instantiate.quorums import count_quorums
from spectrace.core.spec.instantiate.recursion import Unfolding, inline_call
from spectrace.core.spec.instantiate.subsets import premise, sized_subsets
from spectrace.core.spec.semantics.interpreter import EvaluationError, evaluate
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.build import build, elem, fit, keep_errors
from spectrace.core.spec.typed.capacities import (
    FIRST_ELEMENTS,
    CapacityExceeded,
    OpenSize,
    capacity_for_set,
    get_capacity,
    has_capacities,
    with_capacities_of,
)
from spectrace.core.spec.typed.instance import Instance, MessageType
from spectrace.core.spec.typed.model import Def, Model, VarDecl
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, apply, both, fresh_name, number
from spectrace.core.spec.typed.scans import may_fail_late, scan
from spectrace.core.spec.typed.subtyping import (
    TypeMismatch,
    card_of,
    has_unknown,
    join,
    max_elements,
    result_set_type,
    trim_capacity,
)
from spectrace.core.spec.typed.traversal import (
    LEAVES,
    expressions_of,
    is_local,
    map_parts,
    parts,
    prime,
    subst,
)
from spectrace.core.spec.typed.values import Bag, Value

# Calls share the bound body of a definition only up to this depth. A deeper body is bound anew at
# each call, so that the limit on nesting holds.
MAX_SHARED_HEIGHT = 30


class Binder:
    """Rewrites model-level types and expressions for one choice of sizes."""

    is_wide = False  # may values exceed their declared types (oversized.py)?

    def __init__(
        self, model: Model, sizes: dict[str, Value], sorts: dict[str, types.Type] | None = None
    ) -> None:
        """Starts without variables and messages: the caller fills in `vars` and `messages`.

        sizes: the size of each sort and the value of each parameter, by name.
        sorts: types to substitute for sorts, in the abstract spec of a refinement.
        """
        self.model = model
        self.sizes = sizes
        # The parameters of the specs that this one refines, under keys "PARAM of REFINEMENT".
        self.abstract_params: dict[str, Value] = {}
        self.sorts = sorts or {}
        self.vars: dict[str, types.Type] = {}
        self.messages: dict[str, MessageType] = {}
        # The total capacity of a set network. network.py sets it, and checks it after each `send`.
        self.message_limit: int | None = None
        self._types: dict[types.Type, types.Type] = {}
        self._bodies: dict[tuple[str, tuple[types.Type, ...]], ir.Expr] = {}
        # Holding the bound statement keeps the ids in its key from being used again.
        self._sources: dict[object, tuple[ir.Stmt, ir.Stmt, dict[str, types.Type]]] = {}
        # This inlines the recursive definitions, whose names are `unfolding.names`.
        self.unfolding = Unfolding(self, model.defs)

    # types

    def type(self, t: types.Type) -> types.Type:
        """The finite type that a model-level type has in this instance."""
        if has_capacities(t):  # it is bound already, and equals the type with declared sizes
            return t
        finite = self._types.get(t)
        if finite is None:
            finite = self._types[t] = self._type(t)
        return finite

    def _type(self, t: types.Type) -> types.Type:
        match t:
            case types.Int(lo, hi, name):
                low = self._number(lo)
                high = self._number(hi)
                if low is not None and high is not None and low > high:
                    named = f"{types.show(t)} " if name else ""
                    raise BindError(f"the range {named}{low}..{high} is empty")
                return types.Int(low, high, declared=name or t.declared)
            case types.Sort(name, _):
                return self.sorts.get(name) or types.Sort(name, self.sizes[name])
            case types.Set(e, cap):
                elem = self.type(e)
                if cap is None:
                    return trim_capacity(elem, capacity_for_set(elem, t, self.model.capacities))
                return trim_capacity(elem, self.capacity(cap))
            case types.BagOf(e, cap):
                return types.BagOf(self.type(e), self.capacity(cap))
            case types.Seq(e, cap):
                return types.Seq(self.type(e), self.capacity(cap))
            case types.MapOf(k, _):
                self.check_enumerable(self.type(k), ir.Node())
            case types.Record() if types.is_dict(t):
                return types.dict_with(self._bind_pairs(t))
        return types.rebuild(t, self.type)

    def _bind_pairs(self, dictionary: types.Type) -> types.Set:
        """The pairs of a dictionary with few keys need no guessed capacity."""
        pairs = self.type(types.pairs_of(dictionary))
        assert isinstance(pairs, types.Set)
        key = self.type(types.dict_parts(dictionary)[0])
        keys = None if has_capacities(key) else max_elements(types.Set(key))
        return trim_capacity(pairs.elem, keys) if keys and keys <= FIRST_ELEMENTS else pairs

    def _number(self, bound: Any) -> int | None:
        """Evaluates an end of a range, or a capacity.

        `bound` is a number, a constant expression, an `OpenSize`, or None for no limit, which stays
        None.
        """
        if isinstance(bound, OpenSize):
            return get_capacity(self.model.capacities, bound.name)
        if bound is None or isinstance(bound, int):
            return bound
        return int(self.evaluate_constant(bound))

    def capacity(self, bound: Any) -> int | None:
        n = self._number(bound)
        if n is not None and n < 0:
            text = f"a capacity cannot be negative, but this one is {n}"
            raise BindError(text, getattr(bound, "span", None))
        return n

    def check_enumerable(self, t: types.Type, at: ir.Node) -> None:
        """Raises BindError if the values of a type cannot be listed."""
        if types.has_dict(t):
            text = f"the values of {types.show(t)} cannot be listed, since it has a dictionary"
            raise BindError(text, at.span, "those of a `map K -> V?` can")
        self.check_sizes(t, at)

    def check_sizes(self, t: types.Type, at: ir.Node) -> None:
        """Raises BindError if a type cannot be enumerated because a size is left out."""
        if has_capacities(t) and not self.model.is_symbolic:
            hint = "say how large they can be: `seq[T, n]`, `set[T, n]`, `0..n`"
            raise BindError(
                f"the values of {types.show(t)} have no largest size, so they cannot be listed",
                at.span,
                hint,
            )

    # expressions

    def evaluate_constant(self, e: ir.Expr) -> Value:
        """The value of an expression that depends on parameters and sizes only."""
        try:
            return evaluate(self.expr(e, {}), {})
        except EvaluationError as error:
            if error.needs:
                raise CapacityExceeded(error.needs) from None
            raise BindError(f"this has no value here: {error.text}", e.span) from None

    def expr(self, e: ir.Expr, env: dict[str, types.Type]) -> ir.Expr:
        """Returns an expression typed for this instance. `env` has the types of the local names."""
        out = self._expr(count_quorums(self, e) if self.model.quorums else e, env)
        if type(out.type) is types.Unknown and not has_unknown(e.type):
            # It never has a value, as in `last([])`, but what uses it relies on its type.
            out = fit(out, number(0).type if isinstance(e.type, types.Int) else self.type(e.type))
        if getattr(e, "primed", False):  # prime the reads of the inlined expression, too
            out = prime(out)
        if out.span is None and e.span is not None:
            out = replace(out, span=e.span)
        return out if type(out) in LEAVES else fold_constant(out)

    def _expr(self, e: ir.Expr, env: dict[str, types.Type]) -> ir.Expr:
        match e:
            case ir.Apply():
                return self._apply(e, env)
            case ir.Local():
                return ir.Local(env[e.name], e.name, span=e.span)
            case ir.Const():
                return ir.Const(self._literal(e), e.value, span=e.span)
            case ir.Read():
                if e.var not in self.vars:
                    raise hidden_ghost_error(e.var, e)
                return ir.Read(self.vars[e.var], e.var, e.primed, span=e.span)
            case ir.If():  # not a method: that would be one more frame for each level of nesting
                cond = self.expr(e.cond, env)
                if isinstance(cond, ir.Const):
                    taken, dead = (e.then, e.orelse) if cond.value else (e.orelse, e.then)
                    result = self.expr(taken, env)
                    # The result keeps the type that both branches give it, so the dead branch is
                    # typed too, without unfolding its recursive calls. It may have no type, as when
                    # it indexes an empty sequence. Then the error is suppressed, and the second
                    # `return` is reached.
                    with self.unfolding.dead_branch(), suppress(TypeMismatch):
                        return fit(result, join(result.type, self.expr(dead, env).type))
                    return result
                then = self.expr(e.then, env)
                orelse = self.expr(e.orelse, env)
                if type(then) is ir.Const and (then, orelse) == (TRUE, FALSE):
                    return cond
                t = join(then.type, orelse.type)
                return ir.If(t, cond, fit(then, t), fit(orelse, t), span=e.span)
            case OpenSize():  # the iterations of a `while`
                self.unfolding.depths[e.name] = get_capacity(self.model.capacities, e.name)
                return number(int(self.unfolding.depths[e.name]))
            case ir.Param():
                values = self.abstract_params if e.name in self.abstract_params else self.sizes
                v = values[e.name]
                return number(v) if isinstance(e.type, types.Int) else ir.Const(e.type, v)
            case ir.Size():
                return number(self.sizes[e.sort])
            case ir.Let():
                value = self.expr(e.value, env)
                body = self.expr(e.body, {**env, e.name: value.type})
                return replace(e, type=body.type, value=value, body=body)
            case ir.Call():
                return self._call(e, env)
            case ir.Fit():
                assert not has_unknown(e.type), f"a value is fitted to an unknown type at {e.span}"
                return self.convert(self.expr(e.value, env), self.type(e.type), e.what, e.span)
            case ir.Quant(domain=ir.SentMessages() as sent):
                return self.expr(self._match(sent).quantify(e), env)
            case ir.Quant():
                domain = self.expr(e.domain, env)
                if _is_untyped_empty(domain):
                    return keep_errors(TRUE if e.kind == "forall" else FALSE, domain)
                body = self.expr(e.body, {**env, e.name: elem(domain)})
                condition = premise(body) if e.kind == "forall" else body
                domain = sized_subsets(domain, e.name, condition)
                if isinstance(e, ir.Scan) and may_fail_late(e.name, domain, body):
                    return scan(e.kind, e.name, domain, body, e.span)
                return ir.Quant(types.BOOL, e.kind, e.name, domain, body, span=e.span)
            case ir.SetOf():
                return self._set_of(e, env)
            case ir.Fold(domain=ir.SentCopies() as sent):
                return self.expr(self._match(sent).add_up(e), env)
            case ir.Fold():
                return self._fold_node(e, env)
            case ir.Reduce():
                return self._reduce(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                key = self.type(e.type.key)
                body = self.expr(e.body, {**env, e.name: key})
                return replace(e, type=types.MapOf(key, body.type), body=body)
            case ir.SentCount() | ir.SentMessages():
                return self.expr(self._match(e).collect(), env)
            case ir.Sent():
                return self._sent(e, env)
            case ir.InFlight():
                return self._in_flight()
            case ir.Byzantine():
                return self._byzantine(e)
            case ir.CurrentConnection():
                return Ends(self).read_current(e, env)
            case ir.Enabled():
                args = [None if arg is None else self.expr(arg, env) for arg in e.args]
                return enabling_condition(self, e, args)
        raise AssertionError(e)

    def convert(self, e: ir.Expr, t: types.Type, what: str, span: Span | None = None) -> ir.Expr:
        """Converts a value to the declared type of a variable, a parameter or a result."""
        return fit(e, t, what, span)

    def _apply(self, e: ir.Apply, env: dict[str, types.Type]) -> ir.Expr:
        """Binds an operator; `build` converts its operands and computes its type.

        The operator "all" is the set of all values of the type in its `attr`. A test `x in T` must
        not list them if T has a guessed size, and need not if it asks which record of a union x is.
        Both become "fits", which tests a value against a type.
        """
        if e.op == "member" and isinstance(e.args[1], ir.Apply) and e.args[1].op == "all":
            x = e.args[0]
            t = e.args[1].attr
            if _is_variant_test(x.type, t):
                return ir.Apply(types.BOOL, "fits", (self.expr(x, env),), self.type(t))
            if has_capacities(self.type(t)):
                # A size that the spec leaves out does not restrict membership. So each guess in the
                # type is replaced by the size that the type of x has there.
                x = self.expr(x, env)
                if isinstance(x.type, types.Option) and not isinstance(t, types.Option):
                    own = x.type.elem
                else:
                    own = x.type
                return ir.Apply(types.BOOL, "fits", (x,), with_capacities_of(self.type(t), own))
        args = []
        for a in e.args:  # a comprehension would be one more frame for each level of nesting
            args.append(self.expr(a, env))
        if type(e.type) in STAND_INS and any(type(a.type) is types.Unknown for a in args):
            return keep_errors(STAND_INS[type(e.type)], *args)  # such as `last([]) + 1`
        if e.op == "indices" and _is_untyped_empty(args[0]):  # so that no loop reads an element
            return keep_errors(EMPTY_SET, *args)
        attr = self.type(e.attr) if isinstance(e.attr, types.Type) else e.attr
        if e.op == "all":
            self.check_enumerable(attr, e)
        try:
            return build(e.op, tuple(args), attr, e.span)
        except TypeMismatch as error:
            error.span = error.span or e.span
            raise

    def _literal(self, e: ir.Const) -> types.Type:
        """The smallest type of a literal. An empty collection has Unknown elements."""
        if isinstance(e.type, types.Int):
            return types.Int(e.value, e.value)
        if e.value is None:
            return types.Option(types.Unknown())
        empty = EMPTY.get(type(e.value))
        return empty if empty is not None and not e.value else self.type(e.type)

    def identity(self, v: VarDecl) -> ir.Const:
        """The value of `param v: S` for a sort S: the first identity that no earlier parameter has.

        Raises BindError.
        """
        t = self.type(v.cell)
        if len(v.after) >= types.card(t):
            raise BindError(
                f"{types.show(t)} has no identity left for `{v.name}`",
                v.span,
                "each parameter of a sort needs an identity of its own",
            )
        return ir.Const(t, next(islice(types.values(t), len(v.after), None)))

    def _call(self, e: ir.Call, env: dict[str, types.Type]) -> ir.Expr:
        definition = self.model.defs[e.name]
        if e.name in self.unfolding.names:
            return self.unfolding.call(e, definition, [self.expr(a, env) for a in e.args])
        args = [
            self.convert(self.expr(a, env), self.type(t), n)
            for a, (n, t) in zip(e.args, definition.params, strict=True)
        ]
        body = self._body(definition, tuple(a.type for a in args))
        return inline_call(definition.params, args, body, e.span)

    def _body(self, definition: Def, arg_types: tuple[types.Type, ...]) -> ir.Expr:
        """Returns the bound body of a definition for arguments of these types.

        The result is cached by the types, unless it may depend on more. If the spec has any
        recursive definition, it may depend on the depth of the unfolding. If a type has a
        `Capacity`, it may depend on the name of that, which the equality of types ignores.
        """
        shared = not self.unfolding.names and not any(map(has_capacities, arg_types))
        body = self._bodies.get((definition.name, arg_types)) if shared else None
        if body is None:
            env = {n: t for t, (n, _) in zip(arg_types, definition.params, strict=True)}
            body = self.expr(definition.body, env)
            if shared and _height(body) <= MAX_SHARED_HEIGHT:
                self._bodies[definition.name, arg_types] = body
        return body

    def _set_of(self, e: ir.SetOf, env: dict[str, types.Type]) -> ir.Expr:
        domain = self.expr(e.domain, env)
        if _is_untyped_empty(domain):
            return keep_errors(EMPTY_SET, domain)
        inner = {**env, e.name: elem(domain)}
        where = self.expr(e.where, inner)
        body = self.expr(e.body, inner)
        domain = sized_subsets(domain, e.name, where)
        t = result_set_type(body.type, _max_size(domain))
        return replace(e, type=t, domain=domain, where=where, body=body)

    def _fold_node(self, e: ir.Fold, env: dict[str, types.Type]) -> ir.Expr:
        """Binds a fold: the `sum`, `min`, `max`, `union` or `concat` of a body over a set."""
        domain = self.expr(e.domain, env)
        if e.kind in ("union", "concat", "sort"):
            return self._collecting_fold(e, domain, env)
        if _is_untyped_empty(domain):
            if e.kind == "sum":
                return keep_errors(number(0), domain)
            # This is an evaluation error. The domain need not have the type of a set: `last([])`.
            return keep_errors(build(f"{e.kind}set", (EMPTY_SET,), span=e.span), domain)
        inner = {**env, e.name: elem(domain)}
        where = self.expr(e.where, inner)
        body = self.expr(e.body, inner)
        if isinstance(body.type, types.Unknown) and e.kind == "sum":
            body = keep_errors(number(0), body)
        domain = sized_subsets(domain, e.name, where)
        t = body.type
        match e.kind, t:
            case "sum", types.Int(int(lo), int(hi)):
                n = _max_size(domain)
                t = types.Int(min(0, n * lo), max(0, n * hi))
        return replace(e, type=t, domain=domain, where=where, body=body)

    def _collecting_fold(self, e: ir.Fold, domain: ir.Expr, env: dict[str, types.Type]) -> ir.Expr:
        """A fold that builds a set or a sequence."""
        empty = EMPTY_SET if e.kind == "union" else EMPTY_SEQUENCE
        if _is_untyped_empty(domain):
            return keep_errors(empty, domain)
        inner = {**env, e.name: elem(domain)}
        where = self.expr(e.where, inner)
        body = self.expr(e.body, inner)
        if e.kind == "sort":
            _, item = types.children(body.type)
            return replace(e, type=types.Seq(item, _max_size(domain)), domain=domain, body=body)
        if _is_untyped_empty(body):
            # The result is empty, but the condition and the body may still fail for an element.
            iteration = ir.If(types.BOOL, where, keep_errors(TRUE, body), TRUE)
            return keep_errors(empty, ir.Quant(types.BOOL, "forall", e.name, domain, iteration))
        t: types.Type
        if e.kind == "union":
            t = result_set_type(elem(body), max_elements(domain.type) * max_elements(body.type))
        else:
            assert isinstance(body.type, types.Seq)
            t = types.Seq(elem(body), max_elements(domain.type) * body.type.cap)
        return replace(e, type=t, domain=domain, where=where, body=body)

    def _reduce(self, e: ir.Reduce, env: dict[str, types.Type]) -> ir.Expr:
        """Binds the body again and again, until the type of the result so far suffices."""
        value = self.expr(e.value, env)
        domain = self.expr(e.domain, env)
        first = join(value.type, least_type(self.type(e.type)))
        if _is_untyped_empty(domain):
            return keep_errors(fit(value, first), domain)
        result = self.unfolding.start_type(first, "result of reduce", _max_size(domain))
        is_growing = True
        while is_growing:
            body = self.expr(e.body, {**env, e.name: types.Tuple((result.type, elem(domain)))})
            is_growing = result.include(body.type)
        t = result.type
        body = fit(body, t, "the result of `reduce`", e.span)
        return replace(e, type=t, value=fit(value, t), domain=domain, body=body)

    def _sent(self, e: ir.Sent, env: dict[str, types.Type]) -> ir.Expr:
        """Binds `sent M(…)`. Its `to` is dropped if the network stores no receiver for M."""
        message = self.messages[e.message]
        assert message.sender or not e.sender, f"`from` would be ignored for {e.message}"
        if len(e.args) < len(message.payload.fields):  # any connection
            e = replace(e, args=(*e.args, None))
        return map_parts(e if message.to else replace(e, to=None), lambda a: self.expr(a, env))

    def _match(self, e: ir.Sent) -> MatchingMessages:
        return MatchingMessages(e, self.messages[e.message], self.vars)

    def _byzantine(self, e: ir.Byzantine) -> ir.Expr:
        """Returns the set of faulty processes, which is empty if the instance has no such fault.

        For a `single process`, it returns the condition that this process is faulty.
        """
        process = self.model.processes[e.process]
        name = f"{e.fault} {e.process}"
        t = self.type(process.identities)
        faulty: ir.Expr = ir.Const(trim_capacity(t, None), frozenset())
        if name in self.vars:
            faulty = ir.Read(self.vars[name], name)
        if process.ident is not None:  # it is no `single process`
            return faulty
        return apply("in_set", ir.Const(t, e.process), faulty)

    def _in_flight(self) -> ir.Expr:
        """The number of messages in all network variables."""
        total: ir.Expr = number(0)
        for name in dict.fromkeys(m.var for m in self.messages.values()):
            total = apply("add", total, self._message_count(ir.Read(self.vars[name], name)))
        return total

    def _message_count(self, content: ir.Expr) -> ir.Expr:
        """The number of messages in a set, bag or queue, or in a map of them."""
        if not isinstance(content.type, types.MapOf):
            return apply("len", content)
        key = ir.Local(content.type.key, fresh_name("p"))
        inner = self._message_count(apply("index", content, key))
        assert isinstance(inner.type, types.Int) and isinstance(inner.type.hi, int)
        most = types.Int(0, types.card(key.type) * inner.type.hi)
        return ir.Fold(most, "sum", key.name, apply("all", attr=key.type), TRUE, inner)

    # statements

    def process_identity(self, process: str) -> tuple[tuple[tuple[str, types.Type], ...], ir.Expr]:
        """Returns the parameters that an action of a process gets, and who acts in it.

        For a process with identities of type t, that is `(("self", t),)` and the local name `self`.
        For a `single process`, it is `()` and a constant: its name, which is its only identity.
        """
        declared = self.model.processes[process]
        t = self.type(declared.identities)
        if declared.ident is None:
            return (), ir.Const(t, process)
        return (("self", t),), ir.Local(t, "self")

    def running_guards(self, process: str, me: ir.Expr) -> list[ir.Require]:
        """The conditions that the process is neither stopped nor Byzantine.

        faults.py declares the sets of such processes, if the instance has these faults.
        """
        names = [f"{fault} {process}" for fault in ("stopped", "byzantine")]
        faulty = [ir.Read(self.vars[name], name) for name in names if name in self.vars]
        return [ir.Require(apply("not", apply("in_set", me, members))) for members in faulty]

    def block(self, body: tuple[ir.Stmt, ...], env: dict[str, types.Type]) -> tuple[ir.Stmt, ...]:
        """Returns statements typed for this instance."""
        out: list[ir.Stmt] = []
        env = dict(env)
        for s in body:
            match s:
                case ir.Require():
                    out.append(replace(s, cond=self.expr(s.cond, env)))
                case ir.LetStmt():
                    v = self.expr(s.value, env)
                    env[s.name] = v.type
                    out.append(replace(s, value=v))
                case ir.SetFlag():
                    env[s.name] = types.BOOL
                    out.append(s)
                case ir.Choose():
                    s = self._without_huge_domain(s)
                    d = self.expr(s.domain, env)
                    if _is_untyped_empty(d):
                        # There is nothing to choose, so the step is disabled here, and the
                        # remaining statements are dropped.
                        return (*out, ir.Require(keep_errors(FALSE, d), span=s.span))
                    env[s.name] = elem(d)
                    where = self.expr(s.where, env)
                    domain = sized_subsets(d, s.name, where)
                    out.append(replace(s, type=elem(d), domain=domain, where=where))
                case ir.Assign():
                    out.append(self._assign(s, env))
                case ir.Send():
                    out.append(self._send(s, env))
                case ir.IfStmt():
                    cond = self.expr(s.cond, env)
                    then = self.block(s.then, env)
                    orelse = self.block(s.orelse, env)
                    out.append(replace(s, cond=cond, then=then, orelse=orelse))
                case ir.For():  # pragma: no branch (no other kind is left)
                    d = self.expr(s.domain, env)
                    if _is_untyped_empty(d):
                        # The loop never runs. An empty `if` keeps the errors of its domain.
                        out.append(ir.IfStmt(keep_errors(FALSE, d), (), (), span=s.span))
                        continue
                    inner = self.block(s.body, {**env, s.name: elem(d)})
                    out.append(replace(s, domain=d, body=inner))
                case _:
                    raise AssertionError(s)
            self._sources[_identify(out[-1])] = out[-1], s, dict(env)
        return tuple(out)

    def get_source(self, bound: ir.Stmt) -> tuple[ir.Stmt, dict[str, types.Type]] | None:
        """Returns the statement of the model behind a result of `block`, with its `env`."""
        source = self._sources.get(_identify(bound))
        return source and source[1:]

    def _without_huge_domain(self, s: ir.Choose) -> ir.Choose:
        """Rewrites `choose n in Name - used` to `choose n in Name where n not in used`.

        A running node can then try one name after another, although it could not list them all.
        """
        chosen = ir.Local(s.type, s.name)
        match s.domain:
            case ir.Apply(op="diff", args=(whole, excluded)):
                is_excluded = ir.Apply(types.BOOL, "member", (chosen, excluded))
                test: ir.Expr = ir.Apply(types.BOOL, "not", (is_excluded,))
            case ir.SetOf(name=name, domain=whole) if is_local(s.domain.body, name):
                test = subst(s.domain.where, {name: chosen})
            case _:
                return s
        tested = self._without_huge_domain(replace(s, domain=whole, where=both(test, s.where)))
        if is_all(tested.domain) and types.is_scalar(t := self.type(elem(tested.domain))):
            return tested if card_of(t) > types.MAX_DENSE_KEYS else s
        return s

    def _assign(self, s: ir.Assign, env: dict[str, types.Type]) -> ir.Assign:
        """Binds an assignment, and converts the value to the type at the end of its path.

        In the path, a string is the name of a field, and an expression is a key or an index.
        """
        t = self.vars[s.var]
        path: list[ir.Expr | str] = []
        for selector in s.path:
            if isinstance(selector, str):
                assert isinstance(t, types.Record)
                t = dict(t.fields)[selector]
                path.append(selector)
                continue
            key = self.expr(selector, env)
            assert isinstance(t, types.MapOf | types.Seq)
            path.append(fit(key, t.key, "the map's keys") if isinstance(t, types.MapOf) else key)
            t = t.val if isinstance(t, types.MapOf) else t.elem
        what = s.value.what if isinstance(s.value, ir.Fit) else s.var
        value = self.convert(self.expr(s.value, env), t, what, s.span)
        return replace(s, path=tuple(path), value=value)

    def _send(self, s: ir.Send, env: dict[str, types.Type]) -> ir.Send:
        m = self.messages[s.message]
        # In a tcp network, a `send` lacks its connection where `enabled` only inspects the action.
        args = tuple(fit(self.expr(a, env), t, n) for a, (n, t) in zip(s.args, m.payload.fields))
        to = fit(self.expr(s.to, env), m.to, "to") if s.to and m.to else None
        sender = fit(self.expr(s.sender, env), m.sender, "from") if s.sender and m.sender else None
        # a single process has no `self`, but its channels have a sender
        if m.sender and sender is None:
            sender = ir.Const(m.sender, next(types.values(m.sender)))
        return replace(s, args=args, to=to, sender=sender, number=None)


EMPTY_SET = ir.Const(types.Set(types.Unknown()), frozenset())
EMPTY_SEQUENCE = ir.Const(types.Seq(types.Unknown(), 0), ())
EMPTY: dict[type, types.Type] = {
    tuple: EMPTY_SEQUENCE.type,
    frozenset: EMPTY_SET.type,
    Bag: types.BagOf(types.Unknown(), 0),
}
# An operand of the type Unknown never has a value, so any constant can stand for the operator's
# result. These are the constants, by the class of the result's type.
STAND_INS: dict[type, ir.Expr] = {
    types.Bool: FALSE,
    types.Int: number(0),
    types.Set: EMPTY_SET,
    types.Seq: EMPTY_SEQUENCE,
}


def _identify(s: ir.Stmt) -> object:
    """Returns a key that stays the same when the blocks inside a statement are rewritten."""
    return type(s), s.span, getattr(s, "name", ""), *map(id, expressions_of(s))


def _is_untyped_empty(d: ir.Expr) -> bool:
    """Is an expression an empty collection whose elements have no type?"""
    return isinstance(elem(d), types.Unknown)


def _max_size(domain: ir.Expr) -> int:
    """The most elements of a set. Raises TypeMismatch if there is no limit."""
    if isinstance(domain.type, types.Set) and isinstance(domain.type.cap, int):
        return domain.type.cap
    return card_of(elem(domain))


def _is_variant_test(t: types.Type, shape: types.Type) -> bool:
    """Is t a union of records (or an optional one), and `shape` a record or a union?"""
    several = isinstance(t.elem if isinstance(t, types.Option) else t, types.Union)
    return several and isinstance(shape, types.Record | types.Union)


def _height(e: ir.Expr) -> int:
    """Returns the depth of an expression, but stops counting just above MAX_SHARED_HEIGHT."""
    level = [e]
    height = 0
    while level and height <= MAX_SHARED_HEIGHT:
        level = [p for x in level for p in parts(x)]
        height += 1
    return height


def bind_expression(instance: Instance, e: ir.Expr, env: dict[str, types.Type]) -> ir.Expr:
    """Binds a further expression of the model for an instance that is already built.

    env: the types of its free names.
    """
    binder = Binder(instance.model, instance.sizes)
    binder.vars = {v.name: v.type for v in instance.vars.values()}
    binder.messages = instance.messages
    return binder.expr(e, env)
