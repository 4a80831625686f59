"""Typing rules for calls of definitions, record constructors and built-in operators.

Each rule takes the syntax of `f(…)` and returns a typed expression (IR). After an error it returns
a placeholder, whose unknown type causes no further errors.

`check_call` looks the name up in this order: bound names, the definitions of the current process,
global definitions, built-in operators (CALLS), records, and last the definitions of a process as
seen from outside it, as in a property. Most of the rest words the error for a name that is none of
these.

The `TypeChecker` holds the context. `scope` has the bound names (`locals`) and the process that the
expression is in, if any; `names` has the spec's declarations, and `names.use` records a use of one.
`checker.expr` types a subexpression, and `checker.apply` a built-in operator on typed arguments.
`report.error(code, message, span, expected, hint)` records an error and goes on; `checker.reject`
takes the same arguments and also returns the placeholder.

A call may have `generators`, as `sum(e for x in S)` has; its only argument is then `e`. A
procedure is a definition with a block of statements, which has no value.
"""

from __future__ import annotations

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.names import Variable
from spectrace.core.spec.language.resolve import BUILT_IN, RESERVED
from spectrace.core.spec.language.rules import functions
from spectrace.core.spec.language.rules.access import sees_everything
from spectrace.core.spec.language.rules.arguments import order_arguments
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.comprehensions import (
    as_sequence,
    as_set,
    check_sum,
    collect_set,
    fold_generators,
    quantify_generators,
    quantify_items,
    refuse_values,
)
from spectrace.core.spec.language.rules.connections import PAST, check_current_connection
from spectrace.core.spec.language.rules.conversions import check_conversion, rewrite_builtin
from spectrace.core.spec.language.rules.definitions import call_definition, check_arity
from spectrace.core.spec.language.rules.dictionaries import as_keys, make_dict
from spectrace.core.spec.language.rules.lookup import (
    report_message_as_value,
    report_missing_field,
    report_procedure_as_value,
)
from spectrace.core.spec.language.rules.mappings import check_dict_call
from spectrace.core.spec.language.rules.options import as_written
from spectrace.core.spec.language.rules.queries import check_byzantine, check_enabled
from spectrace.core.spec.language.rules.repetition import check_from_keys
from spectrace.core.spec.language.rules.unordered import get_entries, has_pairs, is_unordered
from spectrace.core.spec.language.rules.views import (
    check_collection,
    check_table,
    is_view,
    sort_values,
)
from spectrace.core.spec.language.wording import a_kind, describe_fields
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators import CALLS
from spectrace.core.spec.typed.subtyping import TypeMismatch, is_ordered, join
from spectrace.core.spec.typed.traversal import parts

FOLDS = ("sum", "min", "max")
QUANTIFIERS = ("all", "any")
SET_FUNCTIONS = ("only", "union", "intersection")  # `f(e for x in S)` is `f({e for x in S})`
PYTHON_HINTS = {
    "assert": "the statement `assert` needs a space after it",
    "tuple": "`(a, b)` is a tuple, and `list(c)` a sequence of any length",
    **dict.fromkeys(["map", "filter"], "`[f(x) for x in q if c]` maps and filters a sequence"),
}


def check_call(checker: TypeChecker, e: s.Call) -> ir.Expr:
    name = e.name.name
    if name in checker.scope.locals:
        return _report_not_callable(checker, e, checker.scope.locals[name].what)
    if converted := check_conversion(checker, e):
        return converted
    is_quantifier = name in QUANTIFIERS and (e.built_in or not checker.names.declares(name))
    if e.generators and not is_quantifier and name not in (*FOLDS, *SET_FUNCTIONS):
        if name in ("sorted", "dict"):
            items = s.Selection(e.span, e.args[0], e.generators)
            return check_call(checker, replace(e, args=[items], generators=None))
        hint = "`[… for …]` is a sequence, and `{… for …}` a set"
        expected = "`all`, `any`, `sum`, `min`, `max`, `only`, `union` or `intersection` before it"
        return checker.reject("E302", f"`{name}` does not take a generator", e.span, expected, hint)
    # A call that an imported module has resolved to a built-in stays one, whatever this spec
    # declares. Otherwise a declaration shadows any built-in that is not RESERVED.
    if e.built_in:
        return _check_builtin(checker, e)
    own = checker.scope.process
    if own and name in own.defs:
        return call_definition(checker, own.defs[name], e.args, e)
    if name in checker.names.defs:
        checker.names.use(name, e.name.span)
        return call_definition(checker, checker.names.defs[name], e.args, e)
    if name in RESERVED or (name in BUILT_IN and not checker.names.declares(name)):
        return _check_builtin(checker, e)
    if name == "enabled" and not checker.names.declares(name):
        if not check_arity(checker, e, name, ["A(x)"], e.args):
            return checker.placeholder(e.span)
        return check_enabled(checker, e, e.args[0])
    if name == "dict" and not checker.names.declares(name):
        return check_dict_call(checker, e)
    if name == "dict.fromkeys" and not checker.names.imports(name):
        return check_from_keys(checker, e)
    if name in ("connection", *PAST) and not checker.names.declares(name):
        return check_current_connection(checker, e)
    if name in checker.names.symbols and checker.names.symbols[name].kind == "record":
        return check_record(checker, e)
    return _call_out_of_scope(checker, e)


def _call_out_of_scope(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types a call of a process's definition from outside all processes, or reports an error."""
    name = e.name.name
    in_processes = [p.defs[name] for p in checker.names.processes.values() if name in p.defs]
    if in_processes and (checker.scope.process is None or sees_everything(checker, e.span)):
        if len(in_processes) > 1:
            owners = " and ".join(d.process.name for d in in_processes if d.process)
            message = f"`{name}` is a definition of {owners}"
            checker.report.error("E205", message, e.name.span, "a name that is used once")
            return _recover_from_call(checker, e)
        return call_definition(checker, in_processes[0], e.args, e)
    if name in checker.names.messages:
        report_message_as_value(checker, name, e.name.span)
        return _recover_from_call(checker, e)
    if "." in name and not checker.names.imports(name):
        checker.report.method_call(e)
        return _recover_from_call(checker, e)
    if symbol := checker.names.symbols.get(name):
        if symbol.kind == "procedure":
            return _report_procedure_as_value(checker, e)
        return _report_not_callable(checker, e, a_kind(symbol.kind))
    if in_processes:
        return _report_not_callable(checker, e, "a definition of another process")
    own = checker.scope.process
    if checker.names.process_vars(name) or (own and name in own.vars):
        return _report_not_callable(checker, e, "a variable")
    if own and name in own.procedures:
        return _report_procedure_as_value(checker, e)
    return _report_unknown_callee(checker, e)


def _report_unknown_callee(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Reports a call of an unknown name, with a hint for habits from Python and TLA+."""
    name = e.name.name
    if name == "isinstance" and len(e.args) == 2:
        hint = f"`{checker.text(e.args[0])} in {checker.text(e.args[1])}` asks which record it is"
        checker.report.error(
            "E203",
            "unknown definition `isinstance`",
            e.name.span,
            "`x in T` for a type T",
            hint,
        )
        return _recover_from_call(checker, e)
    if name.startswith(("WF_", "SF_")):
        return checker.reject(
            "E203",
            "fairness is not written as a formula",
            e.name.span,
            None,
            "`fair action A`, or `strongly fair action A`",
        )
    if name in PYTHON_HINTS:
        checker.report.error(
            "E203", f"unknown definition `{name}`", e.name.span, None, PYTHON_HINTS[name]
        )
        return _recover_from_call(checker, e)
    candidates = [
        *checker.names.defs,
        *(checker.scope.process.defs if checker.scope.process else ()),
        *BUILT_IN,
        *(n for n, t in checker.names.types.items() if isinstance(t, types.Record)),
    ]
    checker.report.unknown(
        "E203", "definition", e.name, candidates, "a definition, a record, or a built-in"
    )
    return _recover_from_call(checker, e)


def _report_procedure_as_value(checker: TypeChecker, e: s.Call) -> ir.Expr:
    report_procedure_as_value(checker, e.name.name, e.name.span)
    return _recover_from_call(checker, e)


def _report_not_callable(checker: TypeChecker, e: s.Call, what: str) -> ir.Expr:
    name = e.name.name
    variable = _find_variable(checker, name)
    hint = None
    if variable:
        variable.read = True
        # Inside its process, a variable has its declared type (`cell`). From outside, that of a
        # process with several instances is a map from their identities.
        t = variable.cell if variable.process is checker.scope.process else variable.type
        if len(e.args) == 1 and isinstance(t, types.MapOf | types.Seq):
            hint = f"an index goes in `[…]`: `{name}[{checker.text(e.args[0])}]`"
    expected = "a definition, a record, or a built-in"
    checker.report.error(
        "E210", f"`{name}` is {what} and cannot be called", e.name.span, expected, hint
    )
    return _recover_from_call(checker, e)


def _find_variable(checker: TypeChecker, name: str) -> Variable | None:
    """The variable of this name, for the error when a variable is called like a function."""
    own = checker.scope.process.vars.get(name) if checker.scope.process else None
    return own or checker.names.vars.get(name) or next(iter(checker.names.process_vars(name)), None)


def _recover_from_call(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Checks the arguments of a call that already has an error, and returns a placeholder."""
    if not e.generators:
        for a in e.args:
            checker.expr(a)
    return checker.placeholder(e.span)


def check_record(checker: TypeChecker, e: s.Call, t: types.Type | None = None) -> ir.Expr:
    """Types a record constructor: `R(a, b)` or `R(f = a, g = b)`.

    `t` is given for a record that this spec does not declare: one of the abstract spec in a
    refinement.
    """
    checker.names.use(e.name.name, e.name.span)
    t = t or checker.names.types.get(e.name.name)
    if not isinstance(t, types.Record):
        return _recover_from_call(checker, e)
    for a in e.args:
        if isinstance(a, s.Keyword) and a.name.name not in dict(t.fields):
            report_missing_field(checker, t, a.name, t.name)
            return checker.placeholder(e.span)
        if isinstance(a, s.Keyword):
            checker.names.uses.refer_to_field(a.name.span, t, a.name.name)
    declared = getattr(checker.types.decls.get(t.name), "fields", None)
    args = order_arguments(checker, e, t.name, t.fields, declared, e.args)
    if args is None or not check_arity(checker, e, t.name, describe_fields(t.fields), args):
        return checker.placeholder(e.span)
    values = [
        checker.expr_as(a, f, f"the field `{n}` of `{t.name}`")
        for a, (n, f) in zip(args, t.fields, strict=True)
    ]
    return ir.Apply(t, "record", tuple(values), t, span=e.span)


def _check_builtin(checker: TypeChecker, e: s.Call) -> ir.Expr:
    name = e.name.name
    if e.generators:
        return _check_fold(checker, e)
    if name == "reduce":
        return functions.check_reduce(checker, e)
    if rewritten := rewrite_builtin(e):
        return checker.expr(rewritten)
    if name in ("sorted", "min", "max") and any(isinstance(a, s.Keyword) for a in e.args):
        return functions.check_with_key(checker, e)
    if name == "sum":
        if not check_arity(checker, e, name, ["numbers"], e.args):
            return checker.placeholder(e.span)
        return check_sum(checker, e.args[0], e.span)
    if name in QUANTIFIERS:
        if not check_arity(checker, e, name, ["conditions"], e.args):
            return checker.placeholder(e.span)
        return quantify_items(checker, e)
    if name == "range" and len(e.args) == 1:
        e = s.Call(e.span, e.name, [s.Number(e.name.span, 0), *e.args])
    if name in ("byzantine", "stopped"):
        return check_byzantine(checker, e)
    # A name may have an operator for each number of arguments, as in `max(S)` and `max(a, b)`. If
    # none fits, the first one gives the error.
    operator = next((r for r in CALLS[name] if len(r.params) == len(e.args)), CALLS[name][0])
    if not check_arity(checker, e, name, operator.params, e.args):
        return checker.placeholder(e.span)
    # `len(Node)` is the size of the sort, for which no set is built.
    if name == "len" and isinstance(e.args[0], s.Name) and _is_sort(checker, e.args[0].name):
        checker.names.use(e.args[0].name, e.args[0].place)
        return checker.types.size(e.args[0].name, e.span)
    if is_view(view := e.args[0], "values") and name in ("len", "sorted"):
        if name == "sorted":
            return sort_values(checker, check_table(checker, view), view)
        e = replace(e, args=[replace(view, name=replace(view.name, name="keys"))])
    if name in FOLDS and len(e.args) == 1:
        args = [check_collection(checker, e.args[0])]
    elif name in ("len", "sorted"):
        items = checker.iterable(e.args[0])
        if name == "sorted" and is_unordered(items.type) and has_pairs(items.type):
            return sort_values(checker, make_dict(get_entries(items)), e.args[0])
        args = [get_entries(items)]
    else:
        args = list(map(checker.expr, e.args))
    if name == "keys" and types.is_dict(args[0].type):
        return as_keys(args[0])
    if name in ("len", "sorted", "min", "max") and len(args) == 1:
        args = [as_keys(args[0])]
    if name == "len" and type(args[0]) is ir.Sent:
        return replace(args[0].convert(ir.SentCount, types.INT), span=e.span)
    if name == "the":
        args = [as_written(args[0])]
        # What is computed from a tested option is no option, and `the` then has nothing to do.
        is_value = not isinstance(args[0].type, types.Option | types.Unknown)
        if is_value and _may_be_unwrapped(checker, args[0]):
            return args[0]
    if name in ("enumerate", "reversed", "zip"):
        args = list(map(as_sequence, args))
    if name == "reachable":
        args = functions.as_start_and_pairs(checker, *args)
    if (
        name in ("sorted", "min", "max")
        and len(args) == 1
        and functions.needs_key(checker, e, args[0])
    ):
        return checker.placeholder(e.span)
    if name == "sorted":
        refuse_values(checker.report, args[0])
    if name in FOLDS and len(args) == 1:
        args = [as_set(args[0])]
    elif name in FOLDS and (extreme := _select_by_order(checker, e, *args)):
        return extreme
    return checker.apply(operator.name, args, e, e.args, label=f"`{name}`")


def _may_be_unwrapped(checker: TypeChecker, e: ir.Expr) -> bool:
    """Could the type of `e` have been inferred from a tested option?"""
    match e:
        case ir.Local():
            return checker.scope.has_unwrapped
        case ir.Fit():
            return False
        case ir.Call():
            d = checker.names.defs_by_key.get(e.name)
            return bool(d and d.has_unwrapped and not d.result)
    return as_written(e) is not e or any(_may_be_unwrapped(checker, x) for x in parts(e))


def _select_by_order(
    checker: TypeChecker, e: s.Call, left: ir.Expr, right: ir.Expr
) -> ir.Expr | None:
    """Translates `max(a, b)` to `if a > b then a else b`, and `min` alike.

    Returns None if the ordinary operator is to be applied instead. It reports arguments that have
    no common ordered type, and for numbers it computes the interval of the result.
    """
    try:
        t = join(left.type, right.type)
    except TypeMismatch:
        return None
    if isinstance(t, types.Int | types.Unknown) or not is_ordered(t):
        return None
    a = ir.Local(left.type, checker.names.fresh("a"))
    b = ir.Local(right.type, checker.names.fresh("b"))
    is_first = ir.Apply(types.BOOL, "gt" if e.name.name == "max" else "lt", (a, b), span=e.span)
    chosen = ir.If(t, is_first, a, b, span=e.span)
    return ir.Let(t, a.name, left, ir.Let(t, b.name, right, chosen), span=e.span)


def _is_sort(checker: TypeChecker, name: str) -> bool:
    return name not in checker.scope.locals and isinstance(
        checker.names.types.get(name), types.Sort
    )


def _check_fold(checker: TypeChecker, e: s.Call) -> ir.Expr:
    """Types a built-in with a generator, such as `sum(e for x in S)`."""
    kind = e.name.name
    assert e.generators is not None
    body = e.args[0]
    if kind in QUANTIFIERS:
        return quantify_generators(checker, e, e.generators)
    if kind in SET_FUNCTIONS:
        values = collect_set(checker, e.generators, body, e.span)
        return checker.apply(CALLS[kind][0].name, [values], e, [e], label=f"`{kind}`")
    return fold_generators(checker, kind, e.generators, body, e.span)


def check_keyword(checker: TypeChecker, e: s.Keyword) -> ir.Expr:
    """Rejects a `name = value` that is not an argument of a record constructor."""
    return checker.reject(
        "E209",
        "a named argument",
        e.span,
        f"`{checker.text(e.value)}`",
        "built-in functions, methods and `sent` take their arguments by position",
    )
