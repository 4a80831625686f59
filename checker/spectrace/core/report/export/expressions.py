"""Translates the expressions of a `.spec` instance into TLA+ text, for `spectrace export --to tla`.

The input is the typed intermediate representation (IR). Most operators have a template, which may
use the definitions of helpers.py; a *derived* operator without one is first expanded into simpler
ones. Sequences are indexed from 0 in a spec and from 1 in TLA+, so `log[i]` becomes `log[i + 1]`.
Compound results are parenthesised, so precedence never matters.

Nothing here checks for evaluation errors, such as an index out of range. steps.py and module.py put
those checks in front of the expression.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from spectrace.core.report.export.names import Naming, identifier
from spectrace.core.report.export.numbers import NumberChecker
from spectrace.core.report.export.values import (
    SHAPE,
    ValueTranslator,
    elements_of,
    size_of,
    tla_set,
    tla_tuple,
)
from spectrace.core.spec.lower.lowering import Lowering
from spectrace.core.spec.lower.repetition import lift_locals
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.instance import Instance
from spectrace.core.spec.typed.operators import TABLE
from spectrace.core.spec.typed.operators.table import TRUE, fresh_name, with_named_arguments
from spectrace.core.spec.typed.subtyping import join
from spectrace.core.spec.typed.traversal import subst

TEMPLATES = {  # for the operators whose translation does not depend on types
    "not": "(~ {0})",
    "eq": "({0} = {1})",
    "ne": "({0} # {1})",
    "add": "({0} + {1})",
    "sub": "({0} - {1})",
    "mul": "({0} * {1})",
    "div": "FloorDiv({0}, {1})",
    "mod": "FloorMod({0}, {1})",
    "neg": "(-{0})",
    "min2": "Smaller({0}, {1})",
    "max2": "Larger({0}, {1})",
    "union": "({0} \\cup {1})",
    "inter": "({0} \\cap {1})",
    "diff": "({0} \\ {1})",
    "subset": "({0} \\subseteq {1})",
    "subsets": "(SUBSET {0})",
    "union_of": "(UNION {0})",
    "range": "({0}..({1} - 1))",
    "span": "({0}..{1})",
    # Options and unions have no wrapper in TLA+, so converting to or from them does nothing.
    "the": "{0}",
    "inject": "{0}",
    "project": "{0}",
    "keys": "(DOMAIN {0})",
    "values": "Elems({0})",
    "elems": "Elems({0})",
    "indices": "(0..(Len({0}) - 1))",
    "last": "{0}[Len({0})]",
    "concat": "({0} \\o {1})",
    "slice": "SubSeq({0}, {1} + 1, Smaller({2}, Len({0})))",
    "count": "BagCount({0}, {1})",
    "bag_add": "BagAdd({0}, {1})",
    "bag_remove": "BagRemove({0}, {1})",
}
# The derived operators that are translated directly. All others are expanded first.
DIRECT = TEMPLATES.keys() | {"lt", "gt", "le", "ge", "member", "minset", "maxset", "shape_field"}


@dataclass
class VariableNames:
    """The TLA+ text for the value of each variable, at some point in an action.

    The statements of an action run in sequence, so after an assignment to `x` it is `x'` or the
    name of an intermediate value. `primed` is for step properties, which read the next state.
    """

    vars: dict[str, str]
    primed: dict[str, str] = field(default_factory=dict)

    def assign(self, variable: str, text: str) -> VariableNames:
        return VariableNames({**self.vars, variable: text})


class ExpressionTranslator:
    """Translates the expressions of one instance, and holds what its whole module shares.

    `names` gives the TLA+ identifiers, `values` writes values and the sets of the values of types,
    and `numbers` collects warnings about numbers that are too large for TLC.
    """

    def __init__(self, instance: Instance) -> None:
        self.instance = instance
        self.lowering = Lowering(instance, expand=False)
        self.names = Naming(instance)
        self.numbers = NumberChecker(instance.model.source)
        self.values = ValueTranslator(instance, self.names, self.numbers)
        # Maps the text of each constant set of sets, such as the quorums, to the name of a
        # definition for it. TLC evaluates a definition only once.
        self.constants: dict[str, str] = {}
        # For each open recursive function, its operator and the set of the arguments in progress.
        self.functions: dict[str, tuple[str, str]] = {}
        primed = {variable: f"{name}'" for variable, name in self.names.vars.items()}
        self.top_level = VariableNames(dict(self.names.vars), primed)

    def translate(self, e: ir.Expr, scope: VariableNames | None = None) -> str:
        """Translates an expression, by default outside any action. Adds parentheses if needed."""
        # Warnings about numbers that are too large for TLC name the innermost source position.
        outer_span = self.numbers.span
        self.numbers.span = e.span or outer_span
        self.numbers.warn_of_overflow(e)
        try:
            return self._translate(e, scope or self.top_level)
        finally:
            self.numbers.span = outer_span

    def domain(self, e: ir.Expr, scope: VariableNames) -> str:
        """Translates a set or bag that a bound variable ranges over."""
        text = self.translate(e, scope)
        return f"DOMAIN {text}" if isinstance(e.type, types.BagOf) else text

    def _translate(self, e: ir.Expr, scope: VariableNames) -> str:
        def sub(part: ir.Expr) -> str:
            return self.translate(part, scope)

        local = self.names.local
        match e:
            case ir.Const(types.Set(types.Set())) if e.value:
                return self._define_constant(self.values.value(e.value, e.type))
            case ir.Const():
                return self.values.value(e.value, e.type)
            case ir.Local():
                return local(e.name)
            case ir.Read():
                return scope.primed[e.var] if e.primed else scope.vars[e.var]
            case ir.If():
                return self._conditional(e, scope)
            case ir.Quant():
                quantifier = "\\A" if e.kind == "forall" else "\\E"
                binder = f"{local(e.name)} \\in {self.domain(e.domain, scope)}"
                return f"({quantifier} {binder} : {sub(e.body)})"
            case ir.SetOf():
                name = local(e.name)
                elements = self.domain(e.domain, scope)
                if e.where != TRUE:
                    elements = f"{{{name} \\in {elements} : {sub(e.where)}}}"
                if isinstance(e.body, ir.Local) and e.body.name == e.name:
                    return elements
                return f"{{{sub(e.body)} : {name} \\in {elements}}}"
            case ir.Fold():
                return self._fold(e, local(e.name), self.domain(e.domain, scope), scope)
            case ir.Reduce():
                return self._reduce(e, scope)
            case ir.Recursion():
                return self._function(lift_locals(e), scope)
            case ir.Recur():
                operator, in_progress = self.functions[e.function.name]
                return f"{operator}({sub(e.value)}, {in_progress})"
            case ir.Mapping():
                assert isinstance(e.type, types.MapOf)
                return f"[{local(e.name)} \\in {self.values.type(e.type.key)} |-> {sub(e.body)}]"
            case ir.Let() if isinstance(e.value, ir.Local | ir.Const):
                return sub(subst(e.body, {e.name: e.value}))
            case ir.Let():
                return f"(LET {local(e.name)} == {sub(e.value)} IN {sub(e.body)})"
            case ir.Fit():  # a conversion, such as from T to T? or to another range
                if isinstance(e.type, types.BagOf) and not isinstance(e.value.type, types.BagOf):
                    return "NoItems"  # `{}` as a bag
                return sub(e.value)
            case ir.Sent():  # `sent M(…)` is rewritten to a test of the network's variable
                return sub(self.lowering.sent(e))
            case ir.Apply():
                return self._apply(e, scope)
        raise AssertionError(e)

    def _define_constant(self, value: str) -> str:
        """Returns the name of a top-level definition with this value."""
        if value not in self.constants:
            self.constants[value] = self.names.fresh("Sets")
        return self.constants[value]

    def _conditional(self, e: ir.If, scope: VariableNames) -> str:
        """Restores `and`, `or` and `implies`, which the IR writes as conditionals."""
        cond = self.translate(e.cond, scope)
        if isinstance(e.type, types.Bool):
            match e.then, e.orelse:
                case _, ir.Const(value=False):
                    return f"({cond} /\\ {self.translate(e.then, scope)})"
                case ir.Const(value=True), _:
                    return f"({cond} \\/ {self.translate(e.orelse, scope)})"
                case _, ir.Const(value=True):
                    return f"({cond} => {self.translate(e.then, scope)})"
        then = self.translate(e.then, scope)
        return f"(IF {cond} THEN {then} ELSE {self.translate(e.orelse, scope)})"

    def _fold(self, e: ir.Fold, name: str, domain: str, scope: VariableNames) -> str:
        """Translates a fold, which combines `body` over the elements of a domain that satisfy
        `where`.

        Its kind is "sum", "concat", "union", "min", "max", "sort", or "only" for the value at the
        single element. `name` and `domain` are translated already.
        """
        selected = f"{{{name} \\in {domain} : {self.translate(e.where, scope)}}}"
        body = self.translate(e.body, scope)
        if e.kind in ("sum", "concat"):
            helper = "SumOver" if e.kind == "sum" else "Joined"
            return f"{helper}([{name} \\in {selected} |-> {body}], {selected})"
        results = f"{{{body} : {name} \\in {selected}}}"
        if e.kind == "union":
            return f"(UNION {results})"
        x = self.names.fresh("x")
        if e.kind == "only":
            return f"(CHOOSE {x} \\in {results} : TRUE)"
        y = self.names.fresh("y")
        if e.kind == "sort":
            pairs, i = map(self.names.fresh, ("pairs", "i"))
            is_before = self.values.less(types.children(e.body.type)[0], f"{y}[1]", f"{x}[1]")
            rank = f"Cardinality({{{y} \\in {pairs} : {is_before}}})"
            item = f"(CHOOSE {x} \\in {pairs} : {rank} = {i} - 1)[2]"
            return f"(LET {pairs} == {results} IN [{i} \\in 1..Cardinality({pairs}) |-> {item}])"
        smaller, larger = (y, x) if e.kind == "min" else (x, y)
        is_better = self.values.less(e.type, smaller, larger)
        return f"(CHOOSE {x} \\in {results} : \\A {y} \\in {results} : ~ {is_better})"

    def _reduce(self, e: ir.Reduce, scope: VariableNames) -> str:
        operator, result, rest = map(self.names.fresh, ("Reduce", "result", "rest"))
        pair = self.names.local(e.name)
        again = f"{operator}({self.translate(e.body, scope)}, {rest} \\ {{{pair}[2]}})"
        step = f"LET {pair} == <<{result}, Min({rest})>> IN {again}"
        definition = f"{operator}({result}, {rest}) == IF {rest} = {{}} THEN {result} ELSE {step}"
        call = f"{operator}({self.translate(e.value, scope)}, {self.domain(e.domain, scope)})"
        return f"(LET RECURSIVE {operator}(_, _) {definition} IN {call})"

    def _function(self, e: ir.Recursion, scope: VariableNames) -> str:
        """Translates a recursive function, to any depth.

        A condition, such as the check of a function, is false for a call that would never end.
        """
        operator, seen = map(self.names.fresh, (identifier(ir.base_name(e.name)), "seen"))
        outer = self.names.locals, self.functions
        self.names.locals = {}  # a check has a copy of the function inside, and must not shadow it
        parameter = self.names.local(e.name)
        is_condition = isinstance(e.type, types.Bool)
        in_progress = f"{seen} \\cup {{{parameter}}}" if is_condition else "{}"
        self.functions = {**self.functions, e.name: (operator, in_progress)}
        body = self.translate(e.body, scope)
        self.names.locals, self.functions = outer
        if is_condition:
            body = f"IF {parameter} \\in {seen} THEN FALSE ELSE {body}"
        definition = f"{operator}({parameter}, {seen}) == {body}"
        call = f"{operator}({self.translate(e.value, scope)}, {{}})"
        return f"(LET RECURSIVE {operator}(_, _) {definition} IN {call})"

    def _apply(self, e: ir.Apply, scope: VariableNames) -> str:
        """Translates an operator by its expansion, by its template, or by the types of its
        operands.

        `e.attr` is what an operator needs besides its operands: the name of a field or a variant, a
        position in a tuple, or a type.
        """
        expand = TABLE[e.op].expand
        if expand is not None and e.op not in DIRECT:
            # An expansion may use an operand twice, so compound operands are bound by a `let`
            # first.
            expanded = with_named_arguments(
                e.args, lambda *operands: expand(replace(e, args=operands))
            )
            return self.translate(expanded, scope)
        args = [self.translate(arg, scope) for arg in e.args]
        if e.op in TEMPLATES:
            return TEMPLATES[e.op].format(*args)
        t = e.args[0].type if e.args else e.type
        match e.op:
            case "lt" | "gt" | "le" | "ge":
                # All four are written with `less`: `a >= b` is `~(a < b)`.
                a, b = args if e.op in ("lt", "ge") else args[::-1]
                less = self.values.less(join(t, e.args[1].type), a, b)
                return less if e.op in ("lt", "gt") else f"(~ {less})"
            case "member" | "in_set":
                return f"({args[0]} \\in {elements_of(args[1], e.args[1].type)})"
            case "len":
                return size_of(args[0], t)
            case "set":
                return tla_set(args)
            case "seq" | "tuple":
                return tla_tuple(args)
            case "all":
                return self.values.type(e.attr)
            case "minset" | "maxset":
                x = ir.Local(e.type, fresh_name("x"))
                fold = ir.Fold(e.type, e.op.removesuffix("set"), x.name, e.args[0], TRUE, x)
                domain = f"DOMAIN {args[0]}" if isinstance(t, types.BagOf) else args[0]
                return self._fold(fold, self.names.local(x.name), domain, scope)
            case "record":
                return self.values.record(e.attr, args)
            case "field":
                return self.values.field(args[0], t.name, e.attr)  # type: ignore[attr-defined]
            case "with_field":
                return f"[{args[0]} EXCEPT !.{identifier(e.attr)} = {args[1]}]"
            case "item":
                return f"{args[0]}[{e.attr + 1}]"
            case "with_item":
                return f"[{args[0]} EXCEPT ![{e.attr + 1}] = {args[1]}]"
            case "index":
                return args[0] + subscript(args[1], t)
            case "with_index":
                return f"[{args[0]} EXCEPT !{subscript(args[1], t)} = {args[2]}]"
            case "shape_field":  # a field of a value whose type is a union of records
                return f"{args[0]}.{identifier(e.attr)}"
            # "is" tests the variant of a union: a record by its tag, a message by its first part.
            case "is" if e.attr in self.values.tagged_records:
                return f'({args[0]}.{SHAPE} = "{e.attr}")'
            case "is":
                return f'({args[0]}[1] = "{e.attr}")'
            case "fits":
                return self.values.fits(args[0], t, e.attr)
        raise AssertionError(e.op)


def subscript(key: str, container_type: types.Type) -> str:
    """`[key]` for a map, and `[key + 1]` for a sequence, which starts at 1 in TLA+."""
    return f"[{key} + 1]" if isinstance(container_type, types.Seq) else f"[{key}]"
