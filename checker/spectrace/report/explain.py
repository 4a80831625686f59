"""Explains why a property is false: the part of it, the elements and the values.

Everything is evaluated by `meaning`, in the state that an engine found.  Reasons quote the source,
and are independent of the layout.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from dataclasses import field
from typing import Any

from spectrace.base.fast_dataclass import dataclass, replace
from spectrace.base.source import Source, Span
from spectrace.core.semantics.bounds import describes_cut
from spectrace.core.semantics.interpreter import Env, EvaluationError, EvaluationScope, evaluate
from spectrace.core.typed import ir
from spectrace.core.typed.instance import Instance
from spectrace.core.typed.operators.table import FALSE, TRUE
from spectrace.core.typed.traversal import free_names, parts, reads
from spectrace.core.typed.values import Value
from spectrace.engines.results import Trace
from spectrace.report.display import Display, natural_sort_key

MAX_SNIPPET = 100  # characters of an expression that are quoted
Pairs = tuple[tuple[str, str], ...]


@dataclass
class Reason:
    """Why `text` is true or false: the values in it, or its `parts` with the quantified variables
    set to `bindings`.
    """

    text: str
    truth: bool
    line: int | None = None
    values: Pairs = ()
    bindings: list[tuple[str, str]] = field(default_factory=list)
    parts: list[Reason] = field(default_factory=list)

    def leaves(self) -> Iterator[Reason]:
        """The parts without parts of their own."""
        if not self.parts:
            yield self
        for part in self.parts:
            yield from part.leaves()


def snippet(source: Source, span: Span | None) -> str:
    """The source text of a span, on one line."""
    if span is None:
        return ""
    lines = [source.line(n) for n in range(span.line, span.end_line + 1)]
    lines[-1] = lines[-1][: span.end_column - 1]
    lines[0] = lines[0][span.column - 1 :]
    text = " ".join(" ".join(line.split("#", 1)[0] for line in lines).split())
    return text if len(text) <= MAX_SNIPPET else text[: MAX_SNIPPET - 2] + " …"


@dataclass(frozen=True)
class EvaluationContext:
    """The context of a condition: the values of names, the state, and the (name, value) pairs that
    were already shown.

    `whole`: calls and quantifiers are quoted as a whole.  `inside`: this is the inside of one that
    is, so its bound names mean nothing to the reader.
    """

    env: Env
    world: EvaluationScope
    shown: frozenset[tuple[str, str]] = frozenset()
    whole: bool = False
    inside: bool = False

    def value(self, e: ir.Expr) -> Value:
        return evaluate(e, self.env, self.world)

    def with_name(self, name: str, value: Value) -> EvaluationContext:
        return replace(self, env={**self.env, name: value})

    def with_shown(self, pair: tuple[str, str]) -> EvaluationContext:
        return replace(self, shown=self.shown | {pair})


class Explainer:
    """Explains conditions of one instance."""

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.source = instance.model.source
        self.display = Display(instance)

    def property(self, name: str, trace: Trace) -> Reason | None:
        """Why a property is false at the end of a behaviour; None for a `reachable` property, which
        no single state refutes.
        """
        prop = next((p for p in self.instance.properties if p.name == name), None)
        if prop is None or prop.kind == "reachable":
            return None
        states = [trace.initial, *(s.state for s in trace.steps)]
        before = (
            EvaluationScope(self.instance, states[-2], states[-1]) if prop.kind == "step" else None
        )
        reason = Reason(name, False, prop.span.line if prop.span else None)
        self.why(
            prop.expr,
            EvaluationContext({}, before or EvaluationScope(self.instance, states[-1])),
            False,
            reason,
        )
        return reason

    def condition(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Reason:
        """Why a condition is false.  Its leaves and their values can be listed side by side: no
        text
        stands for two things, as a parameter would in two calls of its definition.
        """
        reason = Reason(snippet(self.source, e.span), False)
        self.why(e, EvaluationContext(env, world), False, reason)
        outer = [(ir.base_name(name), self.display.value(value)) for name, value in env.items()]
        if _is_ambiguous(reason, outer) or _mentions(reason, _rebound(e, env)):
            reason = Reason(reason.text, False)
            self.why(e, EvaluationContext(env, world, whole=True), False, reason)
        return reason

    def why(self, e: ir.Expr, scene: EvaluationContext, truth: bool, out: Reason) -> None:
        """Adds the parts that give `e` the value `truth`."""
        match e:
            case ir.Let() | ir.Quant() if scene.whole and e.span:
                out.parts.append(self._whole(e, scene, truth))
            case ir.Let() if e.span:
                self._definition(e, scene, truth, out)
            case ir.Let():
                self.why(e.body, scene.with_name(e.name, scene.value(e.value)), truth, out)
            case ir.Fit():
                self.why(e.value, scene, truth, out)
            case ir.Apply(op="not") if e.args[0].span != e.span:  # otherwise `x not in S`
                self.why(e.args[0], scene, not truth, out)
            # see core/instantiate/cuts.py
            case ir.If() if e.span is None and any(map(describes_cut, reads(e.cond))):
                self.why(e.then if scene.value(e.cond) else e.orelse, scene, truth, out)
            case ir.If() if not _is_membership(e):
                for part, value in _deciding(e, bool(scene.value(e.cond)), truth):
                    self.why(part, scene, value, out)
            case ir.Quant() if truth == (e.kind == "exists"):
                self._element(e, scene, truth, out)
            case _:
                out.parts.append(self._leaf(e, scene, truth))

    def _definition(self, e: ir.Let, scene: EvaluationContext, truth: bool, out: Reason) -> None:
        """An inlined definition: nested Lets, one for each argument, with the span of the call."""
        inner = Reason(snippet(self.source, e.span), truth, e.span.line if e.span else None)
        body: ir.Expr = e
        env = dict(scene.env)
        while isinstance(body, ir.Let) and body.span == e.span:
            env[body.name] = evaluate(body.value, env, scene.world)
            body = body.body
        self.why(body, replace(scene, env=env), truth, inner)
        out.parts.append(inner)

    def _element(self, e: ir.Quant, scene: EvaluationContext, truth: bool, out: Reason) -> None:
        """Explains a quantifier by its first witness or counterexample."""
        elements = sorted(
            scene.value(e.domain), key=lambda x: natural_sort_key(self.display.value(x))
        )
        found = next(x for x in elements if bool(scene.with_name(e.name, x).value(e.body)) == truth)
        pair = ir.base_name(e.name), self.display.value(found, getattr(e.domain.type, "elem", None))
        out.bindings.append(pair)
        self.why(e.body, scene.with_name(e.name, found).with_shown(pair), truth, out)

    def _whole(self, e: ir.Expr, scene: EvaluationContext, truth: bool) -> Reason:
        """A call or a quantifier as one leaf, with its free names and the state that decides it."""
        inner = Reason("", truth)
        self.why(e, replace(scene, whole=False, inside=True), truth, inner)
        names = (x for x in _names(e, free_names(e)) if x.name != "self")
        values = [pair for x in names for pair in self.value(x, scene.env, scene.world)]
        values += [pair for leaf in inner.leaves() for pair in leaf.values]
        return Reason(
            self._quote(e), truth, e.span.line if e.span else None, tuple(dict.fromkeys(values))
        )

    def _leaf(self, e: ir.Expr, scene: EvaluationContext, truth: bool) -> Reason:
        pairs = (
            self._state_values(e, scene) if scene.inside else self.values(e, scene.env, scene.world)
        )
        values = tuple(pair for pair in pairs if pair not in scene.shown)
        return Reason(self._quote(e), truth, e.span.line if e.span else None, values)

    def _state_values(self, e: ir.Expr, scene: EvaluationContext) -> Iterable[tuple[str, str]]:
        """The values of those operands that can be written without bound names."""
        for operand in operands(e):
            for x in leaf_operands(operand) or [operand]:
                if free_names(x) - {""}:
                    yield from self.place(x, scene.env, scene.world)
                else:
                    yield from self.value(x, scene.env, scene.world)

    def _quote(self, e: ir.Expr) -> str:
        """The text of an expression, with a prime if it stands inside of something that has one."""
        text = snippet(self.source, e.span)
        if not text or "'" in text or text.endswith("…") or not _is_primed(e):
            return text
        return f"{text}'" if text.isidentifier() else f"({text})'"

    def place(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Iterator[tuple[str, str]]:
        """A variable, or a cell of one, and its value."""
        root = e
        keys = list[str]()
        while isinstance(root, ir.Apply) and root.op == "index":
            keys.insert(
                0, f"[{self.display.value(evaluate(root.args[1], env, world), root.args[1].type)}]"
            )
            root = root.args[0]
        if isinstance(root, ir.Read):
            yield root.var + "".join(keys), self.display.value(evaluate(e, env, world), e.type)

    def values(self, node: Any, env: Env, world: EvaluationScope) -> Pairs:
        """The operands of a node as (text, value), without those whose text is already the
        value.
        """
        return tuple(
            dict(pair for e in operands(node) for pair in self.value(e, env, world)).items()
        )

    def value(self, e: ir.Expr, env: Env, world: EvaluationScope) -> Iterator[tuple[str, str]]:
        """An expression and its value, unless the text is already the value."""
        text = ir.base_name(e.name) if isinstance(e, ir.Local) else self._quote(e)
        try:
            found = evaluate(e, env, world)
        except (EvaluationError, KeyError):
            return
        value = self.display.value(found, e.type)
        if (
            text
            and text != value
            and not (isinstance(found, frozenset) and _words(text) == _words(value))
        ):
            yield text, value


def _is_ambiguous(reason: Reason, outer: list[tuple[str, str]]) -> bool:
    """Does a text stand for two things among the parts of a reason, or for something else than
    among the names and values `outer` around it?"""
    texts = [leaf.text for leaf in reason.leaves()]
    if len(set(texts)) < len(texts):
        return True
    known = dict(outer)
    todo = [reason]
    while todo:
        part = todo.pop()
        todo += part.parts
        for text, value in (*part.bindings, *part.values):
            if known.setdefault(text, value) != value:
                return True
    return False


def _rebound(e: ir.Expr, env: Env) -> set[str]:
    """The names of `env` that a call in `e` has as parameters for other values."""
    outer = {ir.base_name(name) for name in env}
    names: set[str] = set()
    todo = [e]
    while todo:
        x = todo.pop()
        todo += parts(x)
        if isinstance(x, ir.Let) and (name := ir.base_name(x.name)) in outer:
            given = _without_fit(x.value)
            if not isinstance(given, ir.Local) or ir.base_name(given.name) != name:
                names.add(name)
    return names


def _mentions(reason: Reason, names: set[str]) -> bool:
    return any(names.intersection(_words(leaf.text)) for leaf in reason.leaves())


def _is_primed(e: ir.Expr) -> bool:
    return getattr(e, "primed", False) or any(map(_is_primed, parts(e)))


def _words(text: str) -> list[str]:
    """The tokens of a set's text, sorted so that the order of elements does not matter."""
    return sorted(re.findall(r"\w+|[^\w\s]", text))


def _deciding(e: ir.If, cond: bool, truth: bool) -> list[tuple[ir.Expr, bool]]:
    """The parts of a conjunction, disjunction, implication or conditional that give it the value
    `truth`.
    """
    if e.orelse == FALSE:  # and
        both = [(e.cond, True), (e.then, True)]
        return both if truth else [(e.then, False)] if cond else [(e.cond, False)]
    if e.then == TRUE:  # or
        neither = [(e.cond, False), (e.orelse, False)]
        return neither if not truth else [(e.cond, True)] if cond else [(e.orelse, True)]
    if e.orelse == TRUE:  # implies
        return [(e.cond, True), (e.then, truth)] if cond else [(e.cond, False)]
    return [(e.cond, cond), (e.then if cond else e.orelse, truth)]


def _is_membership(e: ir.Expr) -> bool:
    """Is this `x in S`, in the form it has if x may be outside the type of the elements?"""
    return isinstance(e, ir.If) and isinstance(e.cond, ir.Apply) and e.cond.op == "fits"


def operands(node: Any) -> list[ir.Expr]:
    """The parts of a condition or of a faulting operation whose values explain it."""
    match node:
        case ir.If() if _is_membership(node):
            return operands(node.then)
        case ir.Apply(op="not"):
            return operands(node.args[0])
        case ir.Apply():
            return [_without_fit(a) for a in node.args]
        case ir.Fit():
            return [_without_fit(node.value)]
        case ir.Sent():
            return [_without_fit(a) for a in (*node.args, node.to, node.sender) if a is not None]
        case ir.Assign():
            return [x for x in node.path if isinstance(x, ir.Expr)]
        case ir.Quant() | ir.SetOf() | ir.Fold():
            return list(_names(node, free_names(node)))
    return []


def _names(e: Any, wanted: frozenset[str]) -> Iterator[ir.Local]:
    """The free names of an expression, each once."""
    found: dict[str, ir.Local] = {}
    stack = [e]
    while stack:
        x = stack.pop(0)
        if isinstance(x, ir.Local) and x.name in wanted:
            found.setdefault(x.name, x)
        elif isinstance(x, ir.Expr):
            stack += [getattr(x, f) for f in x.__dataclass_fields__ if f not in ("span", "type")]
        elif isinstance(x, tuple):
            stack += x
    yield from found.values()


def leaf_operands(e: ir.Expr) -> list[ir.Expr]:
    """The innermost operands of nested arithmetic, set or sequence operators; empty for any other
    expression.
    """
    if isinstance(e, ir.Apply) and e.op in (
        "add",
        "sub",
        "mul",
        "div",
        "mod",
        "neg",
        "union",
        "diff",
        "inter",
        "concat",
    ):
        return [x for a in e.args for x in (leaf_operands(_without_fit(a)) or [_without_fit(a)])]
    return []


def _without_fit(e: ir.Expr) -> ir.Expr:
    return _without_fit(e.value) if isinstance(e, ir.Fit) else e
