"""Builds the conditions under which expressions are free of evaluation errors, for any size.

evaluate.py gives an undefined expression an arbitrary value, so a proof must also show that these
conditions hold. For `log[i]` the condition is `0 <= i < len(log)`, and for `a // b` it is `b != 0`.
It follows the order of evaluation: `a and b` is an `If`, so b need only be defined where a is true.
The body of a quantifier must be defined for every element, though.

A value *fits* a type if it is within its ranges and capacities. That is required of arguments, keys
of maps and fields of records. The test is left out where a declaration implies it, as for a
variable of the same type.

An expression that has no encoding for any size raises NotEncodable.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from spectrace.core.interface.spec import (
    TABLE,
    find_recursive_definitions,
    ir,
    types,
)
from spectrace.proofs.smt.unbounded.enabling import expand_enabled
from spectrace.proofs.smt.unbounded.evaluate import Evaluator
from spectrace.proofs.smt.unbounded.operators import element_type
from spectrace.proofs.smt.unbounded.recursion import encode_call
from spectrace.proofs.smt.unbounded.terms import sequences
from spectrace.proofs.smt.unbounded.terms.formula import (
    TRUE,
    Formula,
    all_of,
    both,
    choose,
    either,
    implies,
    is_true,
    negation,
)
from spectrace.proofs.smt.unbounded.terms.shapes import (
    Env,
    Numeral,
    Opt,
    SymbolicSequence,
    Value,
    as_option,
    case_of,
)

# Under this prefix and a name, an environment has the name's value and the type that it ranges
# over. So `forall i: T. m[i]` needs no test that i fits T.
TYPE_OF = "type of "


class UnboundedExpressions(Evaluator):
    """Adds definedness conditions to the values that `Evaluator` computes."""

    def defined(self, e: ir.Expr, env: Env) -> Formula:
        """The condition under which the expression is defined."""
        match e:
            case ir.Const() | ir.Local() | ir.Read() | ir.Param():
                return TRUE
            case ir.If():
                return both(self.defined(e.cond, env), self._defined_branch(e, env))
            case ir.Let():
                inner = {**env, e.name: self.value(e.value, env)}
                return both(self.defined(e.value, env), self.defined(e.body, inner))
            case ir.Call():
                return self.evaluator_for(e)._defined_call(e, env)
            case ir.Enabled():
                return self.evaluator_for(e).defined(expand_enabled(self.theory, e), env)
            case ir.Fit():
                return both(self.defined(e.value, env), self.expression_fits(e.type, e.value, env))
            case ir.Scan():
                return self._defined_for_all(e, env, partial(self._defined_if_reached, e))
            case ir.Quant():
                return self._defined_for_all(e, env, partial(self.defined, e.body))
            case ir.Reduce() if self.theory.model.is_symbolic:
                _, rounds, is_complete = self._unroll(e, env)
                operands = [self.defined(x, env) for x in (e.value, e.domain)]
                bodies = [implies(is_taken, self.defined(e.body, x)) for is_taken, x in rounds]
                return all_of([*operands, is_complete, *bodies])
            case ir.Reduce() | ir.Fold(kind="sort"):
                return self.formula(e, env)  # which refuses them
            case ir.SetOf() | ir.Fold():
                return self._defined_fold(e, env)
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                key = e.type.key
                return self.theory.for_all(
                    key,
                    lambda k: implies(
                        self.theory.fits(key, k), self.defined(e.body, {**env, e.name: k})
                    ),
                )
            case ir.Sent():
                return all_of(
                    self.defined(a, env) for a in (*e.args, e.to, e.sender) if a is not None
                )
            case ir.Apply():
                operator_defined = self._defined_op(e, env)
                return all_of([*(self._defined_operand(a, env) for a in e.args), operator_defined])
        return TRUE

    def holds(self, e: ir.Expr, env: Env) -> Formula:
        """The condition that the expression is defined and true.

        Unlike `defined` and `formula` together, it does not assume the first part of a conjunction
        to show that the second is defined. That would add its quantifiers to a goal.
        """
        match e:
            # This is `cond and then`.
            case ir.If(orelse=ir.Const(value=False)):
                return both(self.holds(e.cond, env), self.holds(e.then, env))
            case ir.If():
                branches = self.holds(e.then, env), self.holds(e.orelse, env)
                return both(self.defined(e.cond, env), choose(self.formula(e.cond, env), *branches))
            case ir.Quant(kind="forall"):
                return self._defined_for_all(e, env, partial(self.holds, e.body))
        return both(self.defined(e, env), self.formula(e, env))

    def _defined_for_all(
        self, e: ir.Quant | ir.SetOf | ir.Fold, env: Env, test: Callable[[Env], Formula]
    ) -> Formula:
        """The condition that the domain is defined, and that each element passes a test."""

        def test_element(inner: Env) -> Formula:
            if isinstance(e.domain, ir.Apply) and e.domain.op == "all":
                inner = {**inner, TYPE_OF + e.name: (inner[e.name], e.domain.attr)}
            return test(inner)

        domain_defined = self._defined_operand(e.domain, env)
        return both(domain_defined, self._quantify(e, env, test_element, "forall"))

    def _defined_if_reached(self, e: ir.Scan, env: Env) -> Formula:
        """The body has a value for this number, unless a smaller one has decided the result.

        If that one has no value either, the least of such numbers fails this condition.
        """
        defined = self.defined(e.body, env)
        if is_true(defined):
            return defined

        def decides(earlier: Env) -> Formula:
            value = self.formula(e.body, earlier)
            is_earlier = self.theory.less(element_type(e.domain), earlier[e.name], env[e.name])
            return both(is_earlier, negation(value) if e.kind == "forall" else value)

        return either(defined, self._quantify(e, env, decides, "exists"))

    def _defined_branch(self, e: ir.If, env: Env) -> Formula:
        then = self.defined(e.then, env)
        orelse = self.defined(e.orelse, env)
        # This avoids encoding the condition, which may be impossible.
        if is_true(then) and is_true(orelse):
            return TRUE
        return choose(self.formula(e.cond, env), then, orelse)

    def _defined_operand(self, e: ir.Expr, env: Env) -> Formula:
        """Like `defined`, but also for a family of quorums, which has no value of its own."""
        return TRUE if self.quorum_family(e) else self.defined(e, env)

    def _defined_call(self, e: ir.Call, env: Env) -> Formula:
        definition = self.theory.model.defs[e.name]
        args = self.arguments(e, env)
        args_defined = all_of(
            both(self.defined(arg, env), self.expression_fits(t, arg, env))
            for arg, (_, t) in zip(e.args, definition.params, strict=True)
        )
        if e.name in find_recursive_definitions(self.theory.model.defs):
            body_defined, _ = encode_call(self, definition, [*args.values()])
        else:
            evaluate = partial(self.defined, definition.body, args)
            body_defined = self.once(definition.body, args.values(), evaluate)
        return both(args_defined, body_defined)

    def expression_fits(self, t: types.Type, e: ir.Expr, env: Env) -> Formula:
        """Does the value of an expression fit type t, given that the expression is defined?"""
        if self.declared_type(e) == t:
            return TRUE
        # A bounded check could not list the elements that do not fit, so it tests the new ones.
        if self.theory.model.is_symbolic and isinstance(t, types.Set):
            match e:
                case ir.Apply(op="union" | "set"):
                    part = t if e.op == "union" else t.elem
                    return all_of(self.expression_fits(part, x, env) for x in e.args)
                case ir.Fold(kind="union") | ir.SetOf():
                    part = t if isinstance(e, ir.Fold) else t.elem
                    return self._for_selected(e, env, "forall", partial(self.value_fits, part))
        if isinstance(e, ir.Local):
            value, known = env.get(TYPE_OF + e.name, (None, None))
            if known == t and value is env[e.name]:  # the name may have been bound again
                return TRUE
        if isinstance(t, types.Record) and self.is_variant(t, e):
            return case_of(self.value(e, env), t.name).present
        return self.value_fits(t, self.value(e, env))

    def value_fits(self, t: types.Type, value: Value) -> Formula:
        """Does the value fit type t?

        The type of its expression does not answer this, as inference assigns the expected type.
        """
        present = TRUE
        if isinstance(value, Opt) and not isinstance(t, types.Option):
            present = value.present
        return both(present, self.theory.fits(t, value))

    def _defined_fold(self, e: ir.SetOf | ir.Fold, env: Env) -> Formula:
        def is_selected(inner: Env) -> Formula:
            return self.formula(e.where, inner)

        def element_defined(inner: Env) -> Formula:
            filter_defined = self.defined(e.where, inner)
            return both(filter_defined, implies(is_selected(inner), self.defined(e.body, inner)))

        defined = self._defined_for_all(e, env, element_defined)
        if isinstance(e, ir.Fold) and e.kind in ("min", "max"):
            return both(defined, self._quantify(e, env, is_selected, "exists"))
        return defined

    def _defined_op(self, e: ir.Apply, env: Env) -> Formula:
        """The condition that the operator itself imposes, given that its operands are defined."""
        if e.op == "the":
            return as_option(self.value(e.args[0], env)).present
        if e.op in ("index", "with_index") and isinstance(e.args[0].type, types.MapOf):
            key = e.args[0].type.key
            return self.expression_fits(key, e.args[1], env)
        if e.op in ("index", "with_index", "last", "slice"):
            return self._defined_part(e, env)
        if e.op == "record":
            return all_of(
                self.expression_fits(t, a, env)
                for a, (_, t) in zip(e.args, e.attr.fields, strict=True)
            )
        if e.op in ("mod", "div"):
            return negation(self.theory.equal(self.value(e.args[1], env), Numeral(0)))
        if e.op == "only":
            return self._is_singleton(e.type, self.value(e.args[0], env))
        if e.op in ("minset", "maxset"):
            expand = TABLE[e.op].expand
            assert expand
            return self.defined(expand(e), env)
        if e.op == "bag_remove":
            return self.theory.contains(self.value(e.args[0], env), self.value(e.args[1], env))
        defined = TABLE[e.op].defined
        return TRUE if defined is None else self.formula(defined(e), env)

    def _is_singleton(self, elem: types.Type, members: Value) -> Formula:
        theory = self.theory

        def equal_if_members(x: Value, y: Value) -> Formula:
            are_members = both(theory.contains(members, x), theory.contains(members, y))
            return implies(are_members, theory.equal(x, y))

        nonempty = theory.exists(elem, lambda x: theory.contains(members, x))
        unique = theory.for_all(
            elem, lambda x: theory.for_all(elem, lambda y: equal_if_members(x, y))
        )
        return both(nonempty, unique)

    def _defined_part(self, e: ir.Apply, env: Env) -> Formula:
        """Is the position inside the sequence? Assumes that the sequence itself is defined."""
        sequence, *positions = (self.value(a, env) for a in e.args)
        if e.op == "slice":
            return sequences.sliceable(self.theory, sequence, *positions)
        if e.op == "last":
            return self.theory.less(sequences.NUMBER, Numeral(0), sequence.length)
        return self.within_sequence(sequence, positions[0])

    def within_sequence(self, sequence: SymbolicSequence, index: Value) -> Formula:
        """Returns the condition `0 <= index < len(sequence)`."""
        return sequences.has_index(self.theory, sequence, index)
