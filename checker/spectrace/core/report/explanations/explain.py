"""Explains why a `.spec` condition is false: which part, for which elements, with which values.

This is the text below a counterexample, and the reason given for a disabled action. The condition
is taken apart along what decides its value: a false `forall` by its first counterexample, a false
`and` by its first false operand, a call by the body of its definition. For
`forall n: Node. term[n] <= 2` that gives the valuation `n = Node1`, and the leaf `term[n] <= 2`
with the value `term[n] = 3`.

The reference interpreter evaluates everything again, in the state that an engine found. `env` has
the values of the bound names, and `world` the state or states. The result is a tree of `Reason`s,
which quote the source and say nothing about layout. Bindings and values are `Pair`s of two texts,
such as `("term[n]", "3")`. In the IR a bound name is made unique, as in "n#3", and `base_name`
gives the user's name back.

The expressions are in the intermediate representation (IR), so the source's form has to be
recognised: a call is a chain of `Let`s, `and`, `or` and `implies` are `If`s, `Fit` is an implicit
range check, and a node without a span was generated.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterable, Iterator
from typing import Any

from spectrace.core.base.fast_dataclass import dataclass, replace
from spectrace.core.base.field_tables import read_fields
from spectrace.core.engines.results import Trace
from spectrace.core.report.display import Display
from spectrace.core.report.explanations.reasons import (
    Pair,
    Pairs,
    Reason,
    snippet,
)
from spectrace.core.spec.semantics.bounds import describes_cut
from spectrace.core.spec.semantics.interpreter import (
    Env,
    EvaluationError,
    EvaluationScope,
    State,
    evaluate,
    is_huge_type,
)
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.model import LoweredRefinement, is_loop_flag
from spectrace.core.spec.typed.operators.table import FALSE, TRUE
from spectrace.core.spec.typed.traversal import free_names, parts, reads
from spectrace.core.spec.typed.values import Value

ARITHMETIC = ("add", "sub", "mul", "div", "mod", "neg", "union", "diff", "inter", "concat")


@dataclass(frozen=True)
class EvaluationContext:
    """What is known at a part of the condition that is being explained."""

    env: Env
    world: EvaluationScope
    shown: frozenset[Pair] = frozenset()
    """The bindings that an enclosing reason already shows."""
    opaque: bool = False
    """Whether calls and quantifiers are quoted as a whole instead of being taken apart."""
    hide_bound_names: bool = False
    """Set inside such a call or quantifier, whose bound names the reader does not see."""

    def evaluate(self, e: ir.Expr) -> Value:
        return evaluate(e, self.env, self.world)

    def bind(self, name: str, value: Value) -> EvaluationContext:
        return replace(self, env={**self.env, name: value})


def find_read(instance: Instance, name: str | None = None) -> tuple[set[str], set[str]]:
    """The variables and the kinds of messages that a property reads; by default all but lemmas."""
    expressions = [
        p.expr for p in instance.properties if p.name == name or (not name and p.kind != "lemma")
    ]
    for temporal in instance.temporal:
        if name in (None, temporal.name):
            expressions += [e for e in (temporal.first, temporal.then) if e is not None]
            expressions += [domain for _, domain in temporal.binders if domain is not None]
    variables = {variable for e in expressions for variable in reads(e)}
    return variables, {message for e in expressions for message in _find_messages(e)}


def _find_messages(e: ir.Expr) -> Iterator[str]:
    """The kinds of messages that an expression looks for in the network."""
    if isinstance(e, ir.Sent):
        yield e.message
    for part in parts(e):
        yield from _find_messages(part)


class Explainer:
    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.source = instance.model.source
        self.display = Display(instance)

    def property(self, name: str, trace: Trace) -> Reason | None:
        """Why a property is false at the end of a trace.

        Returns None for a `reachable` property, which no single state refutes.
        """
        prop = next((p for p in self.instance.properties if p.name == name), None)
        if prop is None or prop.kind == "reachable":
            return None
        states = trace.states
        if isinstance(prop, LoweredRefinement):
            before = states[-2] if len(states) > 1 else None
            return replace(
                self._reason(name, False, prop), parts=[self.refinement(prop, before, states[-1])]
            )
        if prop.kind == "step":
            world = EvaluationScope(self.instance, states[-2], states[-1])
        else:
            world = EvaluationScope(self.instance, states[-1])
        reason = self._reason(name, False, prop)
        self._add_parts(reason, prop.expr, False, EvaluationContext({}, world))
        return reason

    def refinement(self, prop: LoweredRefinement, before: State | None, after: State) -> Reason:
        """Shows the abstract step or initial state that a refinement does not allow."""
        values = []
        for name, e in prop.mapping:
            new = evaluate(e, {}, EvaluationScope(self.instance, after))
            old = new if before is None else evaluate(e, {}, EvaluationScope(self.instance, before))
            if before is None or old == new:
                values.append((name, self.display.value(new, e.type)))
            for change in self.display.compare(name, old, new, e.type):
                values.append((change.path, f"{change.old} → {change.new}"))
        what = "an initial state" if before is None else "a step"
        return Reason(f"{prop.name} has such {what}", False, values=tuple(values))

    def condition(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Reason:
        """Why a condition is false, in a form whose leaves can be listed side by side.

        No text in the leaves stands for two things, as a parameter would in two calls of its
        definition: `ok(a) or ok(b)` might list both `x = 1` and `x = 2`. Where that would happen,
        calls and quantifiers are not taken apart.
        """
        reason = Reason(snippet(self.source, e.span), False)
        self._add_parts(reason, e, False, EvaluationContext(env, world))
        outer = [(ir.base_name(name), self.display.value(value)) for name, value in env.items()]
        if _is_ambiguous(reason, outer) or _mentions(reason, _shadowed_names(e, env)):
            reason = Reason(reason.text, False)
            self._add_parts(reason, e, False, EvaluationContext(env, world, opaque=True))
        return reason

    # ── taking a condition apart ──

    def _add_parts(
        self, reason: Reason, e: ir.Expr, truth: bool, context: EvaluationContext
    ) -> None:
        """Adds to `reason` the parts that give `e` the value `truth`."""
        match e:
            case ir.Let() | ir.Quant() if context.opaque and e.span:
                reason.parts.append(self._explain_opaque(e, truth, context))
            case ir.Let() if e.span and not e.name.endswith(ir.OF_SENT):
                reason.parts.append(self._explain_call(e, truth, context))
            case ir.Let():
                inner = context.bind(e.name, context.evaluate(e.value))
                self._add_parts(reason, e.body, truth, inner)
            case ir.Fit():
                self._add_parts(reason, e.value, truth, context)
            case ir.Apply(op="not") if e.args[0].span != e.span:  # otherwise it is `x not in S`
                self._add_parts(reason, e.args[0], not truth, context)
            case ir.If() if _has_generated_test(e):
                branch = e.then if context.evaluate(e.cond) else e.orelse
                self._add_parts(reason, branch, truth, context)
            case ir.If() if not _is_membership(e):
                for part, part_truth in _deciding_parts(e, bool(context.evaluate(e.cond)), truth):
                    self._add_parts(reason, part, part_truth, context)
            # One element decides a true `exists` or a false `forall`. Otherwise it is a leaf.
            case ir.Quant() if truth == (e.kind == "exists"):
                self._add_witness(reason, e, truth, context)
            case _:
                reason.parts.append(self._explain_leaf(e, truth, context))

    def _add_witness(
        self, reason: Reason, e: ir.Quant, truth: bool, context: EvaluationContext
    ) -> None:
        """Explains a quantifier by its first witness or counterexample."""
        elements = self.display.sort(context.evaluate(e.domain))
        witness = next(
            x for x in elements if bool(context.bind(e.name, x).evaluate(e.body)) == truth
        )
        context = context.bind(e.name, witness)
        name, t, body = e.name, getattr(e.domain.type, "elem", None), e.body
        if name.endswith(ir.OF_SENT):
            # Below the loops over the network and the test of the pattern, a `Let` has the message.
            body = body.then if isinstance(body, ir.If) else body
            if not isinstance(body, ir.Let):
                self._add_parts(reason, body, truth, context)
                return
            witness = context.evaluate(body.value)
            name, t, body = body.name, body.value.type, body.body
        binding = (ir.base_name(name), self.display.value(witness, t))
        reason.bindings.append(binding)
        inner = replace(context.bind(name, witness), shown=context.shown | {binding})
        self._add_parts(reason, body, truth, inner)

    def _explain_call(self, call: ir.Let, truth: bool, context: EvaluationContext) -> Reason:
        """Explains an inlined call: a `Let` for each argument, all with the span of the call."""
        body: ir.Expr = call
        while isinstance(body, ir.Let) and body.span == call.span:
            context = context.bind(body.name, context.evaluate(body.value))
            body = body.body
        reason = self._reason(snippet(self.source, call.span), truth, call)
        self._add_parts(reason, body, truth, context)
        return reason

    def _explain_opaque(self, e: ir.Expr, truth: bool, context: EvaluationContext) -> Reason:
        """Explains a call or a quantifier as one leaf: by its free names and the deciding state."""
        inner = Reason("", truth)
        self._add_parts(inner, e, truth, replace(context, opaque=False, hide_bound_names=True))
        values: list[Pair] = []
        for local in _free_locals(e):
            if local.name != "self":
                values += self.value(local, context.env, context.world)
        for leaf in inner.leaves():
            values += leaf.values
        return self._reason(self._quote(e), truth, e, tuple(dict.fromkeys(values)))

    def _explain_leaf(self, e: ir.Expr, truth: bool, context: EvaluationContext) -> Reason:
        pairs: Iterable[Pair]
        if context.hide_bound_names:
            pairs = self._values_without_bound_names(e, context)
        else:
            pairs = self.values(e, context.env, context.world)
        values = tuple(pair for pair in pairs if pair not in context.shown)
        return self._reason(self._quote(e), truth, e, values)

    def _reason(self, text: str, truth: bool, node: ir.Node, values: Pairs = ()) -> Reason:
        if node.span is None:
            return Reason(text, truth, values=values)
        line = node.span.line
        return Reason(text, truth, line, values, file=self.source.lemma_file_of(line))

    # ── values ──

    def values(self, node: Any, env: Env, world: EvaluationScope) -> Pairs:
        """The operands of a node with their values, except literals."""
        values = dict(pair for e in operands(node) for pair in self.value(e, env, world))
        return tuple(values.items())

    def value(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Iterator[Pair]:
        """Yields an expression with its value, unless it is a literal or has no value."""
        if is_huge_type(e) or (isinstance(e, ir.Local) and e.name.endswith(ir.OF_SENT)):
            return
        text = ir.base_name(e.name) if isinstance(e, ir.Local) else self._quote(e)
        try:
            value = evaluate(e, env, world)
        except EvaluationError, KeyError:
            return
        value_text = self.display.value(value, e.type)
        # A literal is recognised by having the text of its value, in any order if it is a set.
        is_same_set = isinstance(value, frozenset) and _tokens(text) == _tokens(value_text)
        is_python_literal = text in ("None", "True", "False")
        if text and text != value_text and not (is_same_set or is_python_literal):
            yield text, value_text

    def place(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Iterator[Pair]:
        """If `e` reads a variable or an entry of one, yields that location with its value."""
        root = e
        keys = ""
        while isinstance(root, ir.Apply) and root.op == "index":
            root, key = root.args
            keys = f"[{self.display.value(evaluate(key, env, world), key.type)}]{keys}"
        if isinstance(root, ir.Read):
            yield root.var + keys, self.display.value(evaluate(e, env, world), e.type)

    def _values_without_bound_names(self, e: ir.Expr, context: EvaluationContext) -> Iterator[Pair]:
        """The operands of `e`, with `log[N1]` in place of `log[n]`."""
        for operand in operands(e):
            for leaf in leaf_operands(operand) or [operand]:
                if free_names(leaf) - {""}:  # "" stands for a read of the state
                    yield from self.place(leaf, context.env, context.world)
                else:
                    yield from self.value(leaf, context.env, context.world)

    def _quote(self, e: ir.Expr) -> str:
        """The source text of an expression, with a prime if an enclosing expression has one."""
        text = snippet(self.source, e.span)
        if not text or "'" in text or text.endswith("…") or not _is_primed(e):
            return text
        return f"{text}'" if text.isidentifier() else f"({text})'"


# ── names that would be ambiguous ──


def _is_ambiguous(reason: Reason, outer: list[Pair]) -> bool:
    """Whether a text stands for two things within a reason and the `outer` names around it."""
    texts = [leaf.text for leaf in reason.leaves()]
    if len(set(texts)) < len(texts):
        return True
    value_of = dict(outer)
    stack = [reason]
    while stack:
        part = stack.pop()
        stack += part.parts
        for text, value in (*part.bindings, *part.values):
            if value_of.setdefault(text, value) != value:
                return True
    return False


def _shadowed_names(e: ir.Expr, env: Env) -> set[str]:
    """The names of `env` that a call in `e` uses as parameters for other values."""
    outer = {ir.base_name(name) for name in env}
    shadowed = set()
    stack = [e]
    while stack:
        node = stack.pop()
        stack += parts(node)
        if isinstance(node, ir.Let) and (name := ir.base_name(node.name)) in outer:
            argument = _strip_fit(node.value)
            if not isinstance(argument, ir.Local) or ir.base_name(argument.name) != name:
                shadowed.add(name)
    return shadowed


def _mentions(reason: Reason, names: set[str]) -> bool:
    return any(names.intersection(_tokens(leaf.text)) for leaf in reason.leaves())


def _tokens(text: str) -> list[str]:
    """The tokens of a text, sorted so that the order of a set's elements does not matter."""
    return sorted(re.findall(r"\w+|[^\w\s]", text))


# ── the structure of expressions ──


def _deciding_parts(e: ir.If, cond: bool, truth: bool) -> list[tuple[ir.Expr, bool]]:
    """The parts that give `e` the value `truth`, with their values. `cond` is that of `e.cond`.

    The IR writes `a and b` as `if a then b else false`, `a or b` as `if a then true else b`, and
    `a implies b` as `if a then b else true`. One operand explains a false `and`, a true `or`, or an
    implication whose premise is false. All else needs the condition and the branch that it selects.
    """
    branch = e.then if cond else e.orelse
    if e.orelse == FALSE:  # and
        if not truth:
            return [(e.then if cond else e.cond, False)]
    elif e.then == TRUE:  # or
        if truth:
            return [(e.cond if cond else e.orelse, True)]
    elif e.orelse == TRUE and not cond:  # implies
        return [(e.cond, False)]
    return [(e.cond, cond), (branch, truth)]


def _is_membership(e: ir.Expr) -> bool:
    """Whether this is `x in S`, in the form it has if x may be outside the element type."""
    return isinstance(e, ir.If) and isinstance(e.cond, ir.Apply) and e.cond.op == "fits"


def _has_generated_test(e: ir.If) -> bool:
    """Does it test the instance's state constraint, or whether a proof is within a loop?"""
    if e.cond.span is None and any(map(is_loop_flag, reads(e.cond))):
        return True
    return e.span is None and any(map(describes_cut, reads(e.cond)))


def _is_primed(e: ir.Expr) -> bool:
    return getattr(e, "primed", False) or any(map(_is_primed, parts(e)))


def operands(node: Any) -> list[ir.Expr]:
    """The subexpressions whose values explain a condition or an evaluation error."""
    match node:
        case ir.If() if _is_membership(node):
            return operands(node.then)
        case ir.Apply(op="not"):
            return operands(node.args[0])
        case ir.Apply(op="index", args=(ir.Read(), ir.Local(name="self", span=None))):
            return []  # a process's own variable, which its text does not index
        case ir.Apply():
            return [_strip_fit(e) for e in node.args]
        case ir.Fit():
            return [_strip_fit(node.value)]
        case ir.Sent():
            return [_strip_fit(e) for e in (*node.args, node.to, node.sender) if e is not None]
        case ir.Assign():
            return [key for key in node.path if isinstance(key, ir.Expr)]
        case ir.Quant() | ir.SetOf() | ir.Fold() | ir.Reduce() | ir.Recursion():
            return list(_free_locals(node))
    return []


def leaf_operands(e: ir.Expr) -> list[ir.Expr]:
    """The innermost operands of nested ARITHMETIC operators; empty for any other expression."""
    leaves: list[ir.Expr] = []
    if isinstance(e, ir.Apply) and e.op in ARITHMETIC:
        for operand in map(_strip_fit, e.args):
            leaves += leaf_operands(operand) or [operand]
    return leaves


def _free_locals(e: ir.Expr) -> list[ir.Local]:
    """One occurrence of each free name of an expression, the outermost first."""
    names = free_names(e)
    occurrences: dict[str, ir.Local] = {}
    queue: deque[Any] = deque([e])
    while queue:
        node = queue.popleft()
        if isinstance(node, ir.Local) and node.name in names:
            occurrences.setdefault(node.name, node)
        elif isinstance(node, ir.Expr):
            fields = (name for name in read_fields(type(node)) if name not in ("span", "type"))
            queue.extend(getattr(node, name) for name in fields)
        elif isinstance(node, tuple):
            queue.extend(node)
    return list(occurrences.values())


def _strip_fit(e: ir.Expr) -> ir.Expr:
    """An expression without the range checks around it."""
    return _strip_fit(e.value) if isinstance(e, ir.Fit) else e
