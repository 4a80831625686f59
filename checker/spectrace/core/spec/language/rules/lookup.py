"""Typing rules for names and fields: finds what `x` or `a.b` means, and returns it as typed IR.

A name is looked up in this order: bound names, the variables and definitions of the current
process, global declarations, and last the variables of any process, which properties may read. The
name of a type stands for the set of its values.

A variable x of a process with identities is `keyed`: the model stores it as one map from identities
to the declared type, its `cell`. Inside the process, `x` means `x[self]`. Elsewhere, `x` and `P.x`
mean the whole map.

Each lookup also records the use: in `names.uses` for editors, in `read` and `used` for the warnings
about unused names, and in the scope's footprint for the access rules (access.py).

In the `checker`, `names` has the declarations of the spec, and `scope` says where the expression
stands: in which process, and with which bound names (`locals`). The scope's footprint collects
the state that is read there, and where each part is first read. An error is reported and not
raised. The rule then returns a placeholder of the type Unknown, so that checking goes on. Syntax
nodes (`s.…`) have a `span`, and a `place`, which is the span without enclosing brackets.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.base.fast_dataclass import replace
from spectrace.core.base.source import Span
from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.building.expressions import reserved_word_hint
from spectrace.core.spec.language.names import Process, Variable, nearest
from spectrace.core.spec.language.resolve import BUILT_IN
from spectrace.core.spec.language.rules.access import may_read, report_not_local, sees_everything
from spectrace.core.spec.language.rules.checker import TypeChecker
from spectrace.core.spec.language.rules.definitions import call_definition
from spectrace.core.spec.language.syntax.trees import has_result
from spectrace.core.spec.language.wording import describe, value_of_type
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.model import CONNECTION, NetworkKind
from spectrace.core.spec.typed.operators import CALLS
from spectrace.core.spec.typed.subtyping import variants
from spectrace.core.spec.typed.types import (
    BOOL,
    INT,
    Int,
    Record,
    Set,
    Type,
    Union,
    Unknown,
    is_dict,
)

IN_FLIGHT = "in_flight"  # how many messages are in the network


def check_name(checker: TypeChecker, e: s.Name) -> ir.Expr:
    if (
        e.name == "connection"
        and checker.scope.is_handler
        and NetworkKind.TCP in checker.names.networks
    ):
        _warn_if_declared(checker, e)
    local = checker.scope.locals.get(e.name)
    if local:
        local.used = True
        checker.names.uses.refer(e.place, local.span)
        return replace(local.expr, span=e.span)
    if member := as_member(checker, e):
        return checker.expr(member)
    own = checker.scope.process
    if own and e.name in own.vars:
        return _read_variable(checker, own.vars[e.name], e)
    if own and e.name in own.defs:
        return call_definition(checker, own.defs[e.name], [], e)
    if e.name in checker.names.symbols:
        return check_global(checker, e)
    if e.name in ("bool", "int"):
        return all_values(checker, BOOL if e.name == "bool" else INT, e)
    return _check_out_of_scope(checker, e)


def as_member(checker: TypeChecker, e: s.Expr) -> s.Member | None:
    """Turns the name `q.f` back into a member access, if q has a member f. Otherwise None.

    If a module is imported as q, every `q.f` was rewritten to one name with a dot in it. But q may
    also be a bound name or a variable with the field f, or a process with the variable or
    definition f. If the module declares f as well, that is reported as ambiguous.
    """
    if not isinstance(e, s.Name) or "." not in e.name:
        return None
    head, _, field = e.name.rpartition(".")
    own = checker.scope.process
    t: Type | None = None
    if head in checker.scope.locals:
        t = checker.scope.locals[head].expr.type
    elif own and head in own.vars:
        t = own.vars[head].cell
    elif len(variables := checker.names.process_vars(head)) == 1:
        t = variables[0].type
    has_field = any(field in dict(record.fields) for record in variants(t or Unknown()))
    process = checker.names.processes.get(head)
    if not has_field and not (process and (field in process.vars or field in process.defs)):
        return None
    if checker.names.declares(e.name):
        text = f"`{checker.text(e)}` is ambiguous: a module has the same name as this value"
        checker.report.error("E205", text, e.span, None, "`import … as NAME` renames the module")
    return s.Member(e.span, s.Name(e.span, head), s.Ident(e.place, field))


def check_global(checker: TypeChecker, e: s.Name) -> ir.Expr:
    """A global name as a value."""
    names = checker.names
    symbol = checker.names.symbols[e.name]
    names.use(e.name, e.place)
    match symbol.kind:
        case "param":
            return ir.Param(names.params[e.name], e.name, span=e.span)
        case "member":  # of an enum
            return ir.Const(names.members[e.name], e.name, span=e.span)
        case "sort" | "enum" | "type" | "record":
            return all_values(checker, names.types.get(e.name, Unknown()), e)
        case "quorum":
            # A family of quorums is the set of its quorums, each a set of identities.
            t = names.types.get(names.quorums[e.name].sort.name, Unknown())
            return ir.Call(Set(Set(t)), e.name, span=e.span)
        case "var" if e.name in names.vars:
            return _read_variable(checker, names.vars[e.name], e)
        case "def" if e.name in names.defs:
            return call_definition(checker, names.defs[e.name], [], e)
        case "process":  # a single one; any other has the name of its type
            return names.processes[e.name].name_single(e.span)
        case "procedure":  # pragma: no branch (each other kind has its case above)
            report_procedure_as_value(checker, e.name, e.span)
    return checker.placeholder(e.span)


def report_procedure_as_value(checker: TypeChecker, name: str, at: Span) -> None:
    message = f"`{name}` is a definition with a block and has no value"
    hint = "a line of its own, `f(…)`, runs its statements; a value is `def f(…) = …`"
    if any(d.name == name and has_result(d.decl) for d in checker.names.all_procedures()):
        message = f"`{name}` has effects, so it cannot be called within an expression"
        hint = f"give it a statement of its own: `let x = {name}(…)`"
    checker.report.error("E210", message, at, "a value", hint)


def all_values(checker: TypeChecker, t: Type, e: s.Expr) -> ir.Expr:
    """A type name as the set of all its values."""
    if isinstance(t, Int) and t.lo is None:
        return checker.reject(
            "E308", "`int` has no bounds", e.span, "a type with finitely many values"
        )
    if isinstance(t, Unknown):
        return checker.placeholder(e.span)
    return ir.Apply(Set(t), "all", (), t, span=e.span)


def _check_out_of_scope(checker: TypeChecker, e: s.Name) -> ir.Expr:
    """A name that is not in scope: a variable of a process, `in_flight`, or an error."""
    variables = checker.names.process_vars(e.name)
    if len(variables) == 1:
        return _read_variable(checker, variables[0], e)
    if variables:
        owners = " and ".join(v.process.name for v in variables if v.process)
        hint = f"qualify it: `{variables[0].key}`"
        expected = " or ".join(f"`{v.key}`" for v in variables)
        message = f"`{e.name}` is a variable of {owners}"
        checker.report.error("E205", message, e.span, expected, hint)
        for v in variables:
            v.read = True  # so that no warning calls it unused
    elif e.name in checker.names.messages:
        report_message_as_value(checker, e.name, e.span)
    elif literal := s.get_word(e):
        return checker.expr(s.Literal(e.span, literal))
    elif e.name == IN_FLIGHT:
        return _check_in_flight(checker, e)
    elif e.name == "connection" and (
        checker.scope.is_handler or NetworkKind.TCP in checker.names.networks
    ):
        return _check_connection(checker, e)
    elif e.name in BUILT_IN:
        usage = CALLS[e.name][0].call if e.name in CALLS else f"{e.name}(…)"
        checker.report.error(
            "E210", f"`{e.name}` is built in and needs arguments", e.span, f"`{usage}`"
        )
    elif e.name not in s.RESERVED and (hint_for_type := reserved_word_hint(e.name)):
        text = f"`{e.name}` is not allowed here"
        checker.report.error("E103", text, e.span, "an expression", hint_for_type)
    elif e.name == "_":
        checker.report.error(
            "E203",
            "the wildcard `_` is only allowed in the fields of `sent` and `on`",
            e.span,
            "a value",
        )
    else:
        checker.report.unknown(
            "E203",
            "name",
            e,
            _visible_names(checker),
            "a variable, parameter, definition, or bound name",
        )
    return checker.placeholder(e.span)


def _warn_if_declared(checker: TypeChecker, e: s.Name) -> None:
    if e.name not in checker.scope.locals and checker.names.declares(e.name):
        text = "this is the spec's own `connection`, and not the number of the handler's"
        checker.names.report.warning("W609", text, e.span, "rename the declaration")


def _check_connection(checker: TypeChecker, e: s.Name) -> ir.Expr:
    """The number of a handler's connection."""
    if checker.scope.is_handler:
        checker.names.require_tcp("`connection`", e.span)
    else:
        hint = "`connection(p)` is the current one to p; a handler can pass its own to a definition"
        checker.report.error("E203", "only a handler has a `connection`", e.span, "a name", hint)
    checker.names.reads_numbers = True
    return ir.Local(INT, CONNECTION, span=e.span)


def _check_in_flight(checker: TypeChecker, e: s.Name) -> ir.Expr:
    """The number of messages in the network."""
    checker.scope.footprint.sent = checker.scope.footprint.sent or e.span
    if not checker.scope.sees_network:
        report_not_local(checker, e.span, "how many messages are in flight")
    return ir.InFlight(INT, span=e.span)


def report_message_as_value(checker: TypeChecker, name: str, at: Span) -> None:
    sent = f"sent {name}(…)" if checker.names.messages[name].fields else f"sent {name}"
    hint = f"whether one was sent is `{sent}`"
    if checker.scope.process:
        hint = f"`on {name}` receives one"
    checker.report.error("E211", f"`{name}` is a message, not a value", at, "a value", hint)


def _visible_names(checker: TypeChecker) -> Iterable[str]:
    """The names in scope, as candidates for a "did you mean" hint."""
    own = checker.scope.process
    yield from checker.scope.locals
    if own:
        yield from own.vars
        yield from own.defs
    yield from checker.names.symbols
    yield from BUILT_IN
    yield from ("none", "true", "false", "self", IN_FLIGHT)
    if not own:
        yield from (v.name for v in checker.names.all_vars())


def _read_variable(checker: TypeChecker, v: Variable, e: s.Expr, is_whole: bool = False) -> ir.Expr:
    """Reads a variable. Inside its own process, that is the value of `self`, unless `is_whole`."""
    v.read = True
    checker.names.uses.refer(e.name.span if isinstance(e, s.Member) else e.place, v.decl.name.span)
    checker.scope.footprint.reads.setdefault(v.key, e.span)
    whole = ir.Read(v.type, v.key, span=e.span)
    if not may_read(checker, v, e.span):  # it has reported why
        return checker.placeholder(e.span)
    if is_whole or v.process is None or v.process is not checker.scope.process or not v.keyed:
        return whole
    checker.scope.footprint.uses_self = True
    assert v.process.ident is not None
    return ir.Apply(v.cell, "index", (whole, ir.Local(v.process.ident, "self")), span=e.span)


def check_member(checker: TypeChecker, e: s.Member) -> ir.Expr:
    """Types `base.name`: a member of a process, or a field of a record or of a union of records."""
    if isinstance(e.base, s.Name) and is_process_member(checker, e):
        return _check_process_member(checker, checker.names.processes[e.base.name], e)
    enum = checker.names.members.get(e.name.name)
    if enum and s.chain(e.base) == [enum.name]:  # `Role.leader`
        checker.names.use(enum.name, e.base.place)
        return check_global(checker, s.Name(e.span, e.name.name, inside=e.name.span))
    if in_frame := _read_frame(checker, e):
        return in_frame
    base = checker.present(checker.expr(e.base))
    t = base.type
    if isinstance(t, Record) and e.name.name in dict(t.fields):
        checker.names.uses.refer_to_field(e.name.span, t, e.name.name)
        return ir.Apply(dict(t.fields)[e.name.name], "field", (base,), e.name.name, span=e.span)
    if variant := _variant_with_field(t, e.name.name):
        checker.names.uses.refer_to_field(e.name.span, variant, e.name.name)
        # The operator "shape_field" reads a field of a union of records.
        return checker.apply(
            "shape_field", [base], e, [e.base], e.name.name, label=f"`.{e.name.name}`"
        )
    report_missing_field(checker, t, e.name, checker.text(e.base))
    return checker.placeholder(e.span)


def _read_frame(checker: TypeChecker, e: s.Member) -> ir.Expr | None:
    """In a lemma, `A.x` for a step A with a loop (actions/frames.py). None for any other text."""
    if not isinstance(e.base, s.Name) or e.base.name in checker.scope.locals:
        return None
    step, variables = e.base.name, checker.scope.frames()
    own = [x.partition(".")[2] for x in variables if x.startswith(f"{step}.") and "#" not in x]
    if not own:
        return None
    if v := variables.get(f"{step}.{e.name.name}"):
        return ir.Read(v.type, v.name, span=e.span)
    checker.report.unknown("E203", "local", e.name, own, f"one of {', '.join(own)}", step)
    return checker.placeholder(e.span)


def _variant_with_field(t: Type, field: str) -> Record | None:
    """The first record of a union type that has this field."""
    if not isinstance(t, Union):
        return None
    return next((variant for variant in t.variants if field in dict(variant.fields)), None)


def report_missing_field(checker: TypeChecker, t: Type, name: s.Ident, text: str) -> None:
    """Reports that a value of this type has no such field."""
    if isinstance(t, Record) and not is_dict(t):
        fields = ", ".join(f"`{f}`" for f, _ in t.fields)
        checker.report.error(
            "E206",
            f"`{t.name}` has no field `{name.name}`",
            name.span,
            f"one of {fields}",
            nearest(name.name, [f for f, _ in t.fields]),
        )
    elif variant := _variant_with_field(t, name.name):
        message = f"`{text}` is one of several records, so a field cannot be updated on its own"
        fields = ", ".join(f"{f} = …" for f, _ in variant.fields)
        checker.report.error("E307", message, name.span, f"`{variant.name}({fields})`")
    elif isinstance(t, Union):
        all_fields = dict.fromkeys(f for r in t.variants for f, _ in r.fields)
        expected = f"one of {', '.join(f'`{f}`' for f in all_fields)}"
        checker.report.error(
            "E206", f"none of `{describe(t)}` has a field `{name.name}`", name.span, expected
        )
    elif not isinstance(t, Unknown):
        hint = None
        if text == "self":
            hint = f"a process names its own variable without `self.`: `{name.name}`"
        checker.report.error(
            "E307",
            f"`{text}` is {value_of_type(t)} and has no fields",
            name.span,
            "a record before the `.`",
            hint,
        )


def is_process_member(checker: TypeChecker, e: s.Expr) -> bool:
    """Is `e` of the form `P.x`, where P is a process and not a bound name?"""
    return (
        isinstance(e, s.Member)
        and isinstance(e.base, s.Name)
        and e.base.name in checker.names.processes
        and e.base.name not in checker.scope.locals
    )


def _check_process_member(checker: TypeChecker, p: Process, e: s.Member) -> ir.Expr:
    """`P.x`: a variable or definition of the process P."""
    checker.names.use(p.name, e.base.place)
    if e.name.name in p.vars:
        v = p.vars[e.name.name]
        if checker.scope.process is p and v.keyed and not sees_everything(checker, e.span):
            checker.report.error(
                "E401",
                f"`{p.name}.{v.name}` covers all identities, and each {p.name} sees only its own",
                e.span,
                f"`{v.name}`, which is that of `self`",
            )
            v.read = True
            return checker.placeholder(e.span)
        return _read_variable(checker, v, e, is_whole=True)
    if e.name.name in p.defs:
        return call_definition(checker, p.defs[e.name.name], [], e)
    checker.report.unknown(
        "E203", "variable", e.name, [*p.vars, *p.defs], f"a variable of {p.name}", p.name
    )
    return checker.placeholder(e.span)


def is_variable(checker: TypeChecker, e: s.Expr) -> bool:
    if is_process_member(checker, e):
        return True
    return (
        isinstance(e, s.Name)
        and e.name not in checker.scope.locals
        and (e.name in checker.names.vars or bool(checker.names.process_vars(e.name)))
    )
