"""Typing rules for unary, binary and conditional operators.

Each rule checks a syntax node and returns a typed expression (IR). After an error it returns a
placeholder of unknown type. Three things change on the way:

- `and`, `or` and `implies` become conditionals, so they short-circuit: `a and b` is
  `b if a else false`.
- An overloaded sign becomes one operator by the types of its operands: `+` is "add", "union" or
  "concat".
- A literal such as `{}` is adapted to the type of the other operand (`retype_empty`).
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.hints import write_instead
from spectrace.core.spec.language.rules.checker import (
    TypeChecker,
    is_placeholder,
    lists_optional_keys,
    suggest_dictionary,
)
from spectrace.core.spec.language.rules.coercion import retype_empty
from spectrace.core.spec.language.rules.dictionaries import has_key, make_pair, merge_dicts
from spectrace.core.spec.language.rules.options import as_written, unwrap
from spectrace.core.spec.language.rules.repetition import check_repetition, is_immutable
from spectrace.core.spec.language.rules.truth import as_number, build_truth, is_always_true
from spectrace.core.spec.language.rules.unordered import (
    get_element,
    get_entries,
    is_unordered,
    make_unordered,
)
from spectrace.core.spec.language.rules.views import check_collection
from spectrace.core.spec.language.scope import element
from spectrace.core.spec.language.wording import describe, fits, value_of_type
from spectrace.core.spec.typed import ir, types
from spectrace.core.spec.typed.operators.table import FALSE, TRUE, is_simple
from spectrace.core.spec.typed.subtyping import TypeMismatch, comparison_type, is_ordered, join
from spectrace.core.spec.typed.traversal import rename_locals

COMPARE = {"==": "eq", "!=": "ne", "<": "lt", "<=": "le", ">": "gt", ">=": "ge"}
ARITHMETIC = {
    "+": "add",
    "-": "sub",
    "*": "mul",
    "//": "div",
    "%": "mod",
    "|": "union",
    "&": "inter",
}
ASSOCIATIVE = ("and", "or", "+", "|", "&", "*")
MAX_CHAIN = 30  # a longer chain of one associative operator becomes a balanced tree


def check_unary(checker: TypeChecker, e: s.Unary) -> ir.Expr:
    if e.op == "not":
        inner = checker.boolean(e.operand, "the operand of `not`")
        return ir.Apply(types.BOOL, "not", (inner,), span=e.span)
    return checker.apply("neg", [checker.expr(e.operand)], e, [e.operand], label="`-`")


def _list_chain(e: s.Binary) -> list[s.Binary]:
    """The nodes of a chain of operators of one precedence, which may be too long to recurse.

    `a + b - c` is parsed as `(a + b) - c`. Its chain is the node of `+`, and then that of `-`.
    """
    chain = [e]
    while (
        e.op != "implies"
        and isinstance(e.left, s.Binary)
        and s.PRECEDENCE[e.left.op] == s.PRECEDENCE[e.op]
    ):
        e = e.left
        chain.append(e)
    return chain[::-1]


def check_binary(checker: TypeChecker, e: s.Binary) -> ir.Expr:
    if e.op in s.CONNECTIVES:
        return check_connectives(checker, e, is_condition=e.op == "implies")
    chain = _list_chain(e)
    is_emptiness_test = e.op in ("==", "!=") and e.right == s.ListOf(e.span, []) and len(chain) == 1
    if all(x.op == "+" for x in chain):
        terms = map(checker.orderless, [chain[0].left, *(x.right for x in chain)])
        return _combine(checker, chain, list(terms))
    operands = [(checker.orderless if is_emptiness_test else checker.expr)(chain[0].left)]
    if is_unordered(operands[0].type):
        empty = ir.Const(types.Set(types.Unknown()), frozenset())
        return _check_comparison(checker, e, get_entries(operands[0]), empty)
    for x in chain:
        is_test = x.op in ("in", "not in")
        operands.append(check_collection(checker, x.right) if is_test else checker.expr(x.right))
    return _combine(checker, chain, operands)


def check_connectives(checker: TypeChecker, e: s.Binary, is_condition: bool) -> ir.Expr:
    """Types `and`, `or` or `implies`. In a condition, only the truth of each operand matters."""
    chain = _list_chain(e)

    def check_operand(x: s.Expr, side: str) -> ir.Expr:
        what = f"the {side} operand of `{e.op}`"
        return checker.boolean(x, what) if is_condition else checker.expr(x)

    operands = [check_operand(chain[0].left, "left")]
    with checker.nested_scope():
        for x in chain:
            checker.assume(build_truth(checker.names, operands[-1]) or operands[-1], e.op != "or")
            operands.append(check_operand(x.right, "right"))
    return _combine(checker, chain, operands)


def _combine(checker: TypeChecker, chain: list[s.Binary], operands: list[ir.Expr]) -> ir.Expr:
    op = chain[0].op
    if len(chain) > MAX_CHAIN and op in ASSOCIATIVE and all(x.op == op for x in chain):
        return _build_balanced(checker, chain, operands, 0, len(operands))
    result = operands[0]
    for x, right in zip(chain, operands[1:], strict=True):
        result = _check_operation(checker, x, result, right)
    return result


def _build_balanced(
    checker: TypeChecker, chain: list[s.Binary], values: list[ir.Expr], start: int, end: int
) -> ir.Expr:
    """Builds a balanced tree of one associative operator over values[start:end].

    `chain[i]` is the syntax node of the operator between `values[i]` and `values[i + 1]`.
    """
    if end - start == 1:
        return values[start]
    middle = (start + end) // 2
    left = _build_balanced(checker, chain, values, start, middle)
    right = _build_balanced(checker, chain, values, middle, end)
    first = chain[start - 1].right if start else chain[0].left
    last = chain[end - 2].right
    # The operator in the middle stands for the whole range, so it gets that range's source span.
    root = replace(chain[middle - 1], span=first.span.to(last.span))
    return _check_operation(checker, root, left, right)


def _check_operation(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    if e.op in s.CONNECTIVES:
        if not all(isinstance(x.type, types.Bool | types.Unknown) for x in (left, right)):
            return _select_operand(checker, e, left, right)
        a = checker.truth(left, e.left, f"the left operand of `{e.op}`")
        b = checker.truth(right, e.right, f"the right operand of `{e.op}`")
        then, orelse = {"and": (b, FALSE), "or": (TRUE, b), "implies": (b, TRUE)}[e.op]
        return ir.If(types.BOOL, a, then, orelse, span=e.span)
    if e.op in COMPARE:
        return _check_comparison(checker, e, as_written(left), as_written(right))
    if e.op in ("in", "not in"):
        return _check_membership(checker, e, as_written(left), right)
    return _check_arithmetic(checker, e, left, right)


def _select_operand(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    """The value of `and` or `or`, which as in Python is one of the operands."""
    if is_placeholder(left) or is_placeholder(right):
        return checker.placeholder(e.span)
    left = retype_empty(as_written(left), right.type)
    is_kept = not is_simple(left)
    first = ir.Local(left.type, checker.names.fresh("first"), span=left.span) if is_kept else left
    test = checker.truth(first, e.left, f"the left operand of `{e.op}`")
    if e.op == "or":
        then, orelse = unwrap(first), retype_empty(right, unwrap(first).type)
    elif isinstance(left.type, types.Option) and is_always_true(left.type.elem):
        then, orelse = right, ir.Const(types.Option(types.Unknown()), None)
    else:
        then, orelse = retype_empty(right, left.type), first
    hint = "its value is one of its operands; `bool(…)` around it gives its truth"
    t = _find_common_type(checker, then, orelse, e.span, f"`{e.op}` between", hint=hint)
    if t is None:
        return checker.placeholder(e.span)
    result = ir.If(t, test, then, orelse, span=e.span)
    return (
        ir.Let(t, first.name, left, result, span=e.span)
        if isinstance(first, ir.Local) and is_kept
        else result
    )


def _compare_sets(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    """`<=` and `>=` test for a subset, and `<` and `>` for a proper one."""
    if e.op[0] == ">":
        left, right = right, left
    is_subset = checker.apply("subset", [left, right], e, [e.left, e.right], label=f"`{e.op}`")
    if e.op.endswith("="):
        return is_subset
    copies = tuple(rename_locals(x, {}, checker.names.fresh) for x in (left, right))
    differs = ir.Apply(types.BOOL, "ne", copies, span=e.span)
    return ir.If(types.BOOL, is_subset, differs, FALSE, span=e.span)


def _check_comparison(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    left, right = retype_empty(left, right.type), retype_empty(right, left.type)
    if e.op[0] in "<>" and isinstance(left.type, types.Set) and isinstance(right.type, types.Set):
        return _reject_trivial_subset(checker, e, left, right) or _compare_sets(
            checker, e, left, right
        )
    t = _find_common_type(checker, left, right, e.at, f"`{e.op}` between", e)
    inner = t.elem if isinstance(t, types.Option) else t
    if e.is_identity and not isinstance(inner, types.Enum | types.Unknown | None):
        expected = "`none`, `true`, `false` or a member of an enum after it"
        checker.report.error("E103", s.IDENTITY, e.at, expected, s.IDENTITY_HINT)
    if t is not None and e.op not in ("==", "!=") and not is_ordered(t):
        checker.report_unordered(t, e.at, _order_hint(t))
    return ir.Apply(types.BOOL, COMPARE[e.op], (left, right), span=e.span)


def _order_hint(t: types.Type) -> str | None:
    sort = next(iter(types.sorts_in(t)), None)
    if sort is None:
        return None
    if t in (sort, types.Option(sort)):
        return f"identities have no order; numbers have one: `type {sort.name} = 0..2`"
    return f"identities have no order, and `{describe(t)}` contains a `{sort.name}`"


def _find_common_type(
    checker: TypeChecker,
    left: ir.Expr,
    right: ir.Expr,
    at: Span,
    what: str,
    e: s.Binary | None = None,
    hint: str | None = None,
) -> types.Type | None:
    """The common type of two values. Reports an error and returns None if there is none.

    what: the start of the error message.
    e: the comparison, if the values are only compared.
    """
    try:
        return comparison_type(left.type, right.type) if e else join(left.type, right.type)
    except TypeMismatch:
        a = describe(left.type)
        b = describe(right.type)
        checker.report.error(
            "E303",
            f"{what} `{a}` and `{b}`",
            at,
            "two values of one type",
            hint or _kinds_hint(checker, left.type, right.type, e),
        )
        return None


def _kinds_hint(
    checker: TypeChecker, a: types.Type, b: types.Type, e: s.Binary | None
) -> str | None:
    """Returns a hint for the comparison of a map or a set with what could be one of its values."""
    if e is None:
        return None
    for own, other, x, y in ((a, b, e.left, e.right), (b, a, e.right, e.left)):
        if isinstance(own, types.MapOf) and fits(other, own.val):
            name, key = checker.text(x), describe(own.key)
            letter = next(c for c in (key[:1].lower(), "p", "q") if c != name)
            return f"`{name}` has a value for each {key}: `{name}[{letter}]`"
        if isinstance(own, types.Set) and fits(other, own.elem):
            return f"is it an element? `{checker.text(y)} in {checker.text(x)}`"
    return None


def _check_membership(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    t = right.type
    if types.is_dict(t):
        return _apply_negation(e, has_key(right, checker.as_key(right, left, e.left.span), e.span))
    if isinstance(t, types.Set | types.Seq | types.BagOf):
        left = retype_empty(left, t.elem)
        if isinstance(t, types.Set):
            right = retype_empty(right, types.Set(left.type))
            t = types.Set(element(right.type))
        try:
            comparison_type(left.type, t.elem)
        except TypeMismatch:
            return checker.reject(
                "E303",
                f"`{describe(left.type)}` cannot be in `{describe(t)}`",
                e.span,
                f"a `{describe(t.elem)}` before `{e.op}`",
            )
    elif not isinstance(t, types.Unknown):
        if isinstance(t, types.MapOf):
            text = f"`{checker.text(e.right)}` is a map, which has a value for every key"
            return _reject_key_test(checker, e, text, e.right, t)
        return checker.reject(
            "E306",
            f"`{checker.text(e.right)}` is {value_of_type(t)}",
            e.right.span,
            f"a set, sequence, bag or dictionary after `{e.op}`",
        )
    if rejected := _reject_trivial_test(checker, e, left.type, right):
        return rejected
    return _apply_negation(e, ir.Apply(types.BOOL, "member", (left, right), span=e.span))


def _apply_negation(e: s.Binary, inside: ir.Expr) -> ir.Expr:
    return inside if e.op == "in" else ir.Apply(types.BOOL, "not", (inside,), span=e.span)


def _reject_trivial_subset(
    checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr
) -> ir.Expr | None:
    if e.op[0] == ">":
        e, left, right = replace(e, left=e.right, right=e.left), right, left
    return _reject_trivial_test(checker, replace(e, op="subset"), element(left.type), right)


def _reject_trivial_test(
    checker: TypeChecker, e: s.Binary, t: types.Type, keys: ir.Expr | None
) -> ir.Expr | None:
    """Rejects a test whether values of the type t are in `keys(m)`, if all of them are.

    With optional values it is always rejected, since it reads like a test for an absent key.
    """
    match e.right, keys:
        case s.Call(args=[table]), ir.Apply(op="keys", args=(ir.Expr(type=types.MapOf() as m),)):
            if _is_always_key(t, m.key):
                truth = "false" if e.op == "not in" else "true"
                text = f"this is always {truth}: a map has a value for every key"
                return _reject_key_test(checker, e, text, table, m)
    if keys and lists_optional_keys(checker.names, keys):
        text = "`keys` also has the keys whose value is none"
        hint = "if `none` stands for a missing key, compare the map's value with it"
        checker.report.refuse("E306", text, e.span, hint)
    return None


def _is_always_key(t: types.Type, key: types.Type) -> bool:
    match t, key:
        case types.Int(int(low), int(high)), types.Int(int(least), int(most)):
            return least <= low and high <= most
        case types.Tuple(parts), types.Tuple(key_parts):
            return all(map(_is_always_key, parts, key_parts))
    return t == key


def _reject_key_test(
    checker: TypeChecker, e: s.Binary, text: str, table: s.Expr, t: types.MapOf
) -> ir.Expr:
    """Rejects a test that takes a map for a dictionary."""
    name, key = checker.text(table), checker.text(e.left)
    test = f"{name}[{key}] {'==' if e.op == 'not in' else '!='} none"
    if e.op == "subset":
        k = checker.find_unused("k")
        test = f"(forall {k} in {key}. {name}[{k}] != none)"
    hint = f"if `none` stands for a missing key, write `{test}`"
    if not isinstance(t.val, types.Option):
        hint = suggest_dictionary(t)
    return checker.reject("E306", text, e.span, "a test of the value", hint)


def _check_arithmetic(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    if e.op == "subset" and (trivial := _reject_trivial_subset(checker, e, left, right)):
        return trivial
    left, right = checker.present(left), checker.present(right)
    if is_unordered(left.type) or is_unordered(right.type):
        return _join_unordered(checker, e, left, right)
    if e.op == "*" and any(isinstance(x.type, types.Seq) for x in (left, right)):
        return check_repetition(checker, e, left, right)
    if e.op in ("+", "-", "*") and not any(
        isinstance(x.type, types.Set | types.Seq) for x in (left, right)
    ):
        left, right = count_truth(left, e.left), count_truth(right, e.right)
    if e.op == "|" and (types.is_dict(left.type) or types.is_dict(right.type)):
        return check_merge(checker, left, right, e.span)
    op = "span" if e.op == ".." else resolve_overload(e.op, left.type, right.type)
    placeholder = report_bare_element(checker, e, e.op, left, right) if op != "span" else None
    return placeholder or checker.apply(op, [left, right], e, [e.left, e.right], label=f"`{e.op}`")


def _join_unordered(checker: TypeChecker, e: s.Binary, left: ir.Expr, right: ir.Expr) -> ir.Expr:
    """Types `+` between lists of which one has no order. Each entry notes the side it is from."""
    if is_placeholder(left) or is_placeholder(right):
        return checker.placeholder(e.span)
    sides = []
    for i, (x, written) in enumerate([(left, e.left), (right, e.right)]):
        kept = ir.Local(x.type, checker.names.fresh("items"))
        if is_unordered(x.type):
            domain = get_entries(kept)
            entry = ir.Local(element(domain.type), checker.names.fresh("entry"))
            item = get_element(x.type, entry)
        elif isinstance(x.type, types.Seq):
            domain = ir.Apply(types.Set(types.INT), "indices", (kept,))
            entry = ir.Local(types.INT, checker.names.fresh("i"))
            item = ir.Apply(x.type.elem, "index", (kept, entry))
        else:
            return checker.reject("E302", "`+` joins a list only with a list", written.span, None)
        if not is_immutable(item.type):  # the check for second names does not follow sets
            text = "`+` joins a list that has no order only if no element can be changed in place"
            return checker.reject("E306", text, e.span, "numbers, identities or tuples of these")
        origins = [make_pair(entry, TRUE), ir.Const(types.Option(types.Unknown()), None)]
        pair = make_pair(make_pair(origins[i], origins[1 - i]), item)
        entries = ir.SetOf(types.Set(pair.type), entry.name, domain, TRUE, pair, span=e.span)
        sides.append((item, ir.Let(entries.type, kept.name, x, entries, span=e.span)))
    items, sets = zip(*sides, strict=True)
    if _find_common_type(checker, items[0], items[1], e.at, "`+` between lists of") is None:
        return checker.placeholder(e.span)
    return make_unordered(checker.apply("union", list(sets), e, [e], label="`+`"), True)


def count_truth(value: ir.Expr, e: s.Expr) -> ir.Expr:
    """1 or 0 for a bool. `sent M to p + 1` is left as an error, since it lacks brackets."""
    return value if isinstance(e, s.Sent) and not e.inside else as_number(value)


def check_merge(checker: TypeChecker, old: ir.Expr, new: ir.Expr, at: Span) -> ir.Expr:
    """Types `old | new` for dictionaries."""
    old, new = checker.present(old), checker.present(new)
    old, new = retype_empty(old, new.type), retype_empty(new, old.type)
    t = _find_common_type(checker, old, new, at, "a union of")
    if not (t and types.is_dict(old.type) and types.is_dict(new.type)):
        return checker.placeholder(at)
    return merge_dicts(checker.names, old, new, at)


def report_bare_element(
    checker: TypeChecker, e: s.Binary, op: str, left: ir.Expr, right: ir.Expr
) -> ir.Expr | None:
    """Reports `S + x` and `s + x` for a set S or a sequence s, where `{x}` and `[x]` are meant.

    Returns a placeholder after that error, and None if the operands are not of this form.
    """
    for a, b, node in ((left.type, right.type, e.right), (right.type, left.type, e.left)):
        if (
            op[0] != "*"
            and isinstance(a, types.Set | types.Seq)
            and not isinstance(b, types.Set | types.Seq | types.Unknown)
            and fits(b, a.elem)
        ):
            text = checker.text(node)
            singleton = f"{{{text}}}" if isinstance(a, types.Set) else f"[{text}]"
            kind = "set" if isinstance(a, types.Set) else "sequence"
            hint = write_instead(singleton)
            message = f"`{op}` between a {kind} and an element"
            return checker.reject("E302", message, node.span, f"a {kind}", hint)
    return None


def check_ternary(
    checker: TypeChecker, e: s.Ternary, check_branch: Callable[[s.Expr], ir.Expr] | None = None
) -> ir.Expr:
    check_branch = check_branch or checker.expr
    cond = checker.boolean(e.cond, "the condition")
    with checker.nested_scope():
        checker.assume(cond)
        then = check_branch(e.then)
    with checker.nested_scope():
        checker.assume(cond, False)
        orelse = check_branch(e.orelse)
    if isinstance(then.type, types.Option) or isinstance(orelse.type, types.Option):
        then, orelse = as_written(then), as_written(orelse)
    then, orelse = retype_empty(then, orelse.type), retype_empty(orelse, then.type)
    t = _find_common_type(
        checker, then, orelse, e.span, "the two branches are of types", hint=_with_hint(checker, e)
    )
    if t is None:
        return checker.placeholder(e.span)
    return ir.If(t, cond, then, orelse, span=e.span)


def _with_hint(checker: TypeChecker, e: s.Ternary) -> str | None:
    """A hint for `r with f = v if c else r`, which parses as `r with f = (v if c else r)`."""
    # `updates` gives the `with` expression of which `e` is a new value. `inside` is set if `e` is
    # in brackets, in which case the user has meant this reading.
    whole = checker.updates.get(id(e))
    if whole is None or e.inside:
        return None
    updated = checker.report.source.snippet(whole.span.to(e.then.span))
    cond = checker.text(e.cond)
    return (
        f"`with` takes all of this as the new value; `({updated}) if {cond} else "
        f"{checker.text(e.orelse)}` updates or not"
    )


def resolve_overload(op: str, a: types.Type, b: types.Type) -> str:
    """The table operator that `+`, `-`, `|`, `&`, … stands for with these operand types."""
    if op == "+" and (isinstance(a, types.Seq) or isinstance(b, types.Seq)):
        return "concat"
    if op in ("+", "-") and (isinstance(a, types.Set) or isinstance(b, types.Set)):
        return "union" if op == "+" else "diff"
    return "subset" if op == "subset" else ARITHMETIC[op]
