"""How `spectrace fmt` prints declarations, statements and the headers of blocks.

Each function turns a syntax node into a document (pretty.py): a list of `Text`, of `Break` where a
line may end, of `Nest` for what is indented after a break, and of `Group`, whose breaks are taken
together. `word(text, node)` is a Text that remembers the node's source line, so that comments can
be put back. A group is forced to break if the author had broken it.

A document here is one logical line. format.py walks the blocks and writes their lines.

`format_expr(e, level, open_ended)` brackets an expression where it would otherwise be misread.
`level` is the precedence of the context, from TERNARY, the lowest, to POSTFIX. `open_ended` says
what follows: NOTHING before an operator, which a quantifier or a conditional would swallow, and
NO_WITH before a comma, which would continue a `with`.
"""

from __future__ import annotations

from itertools import pairwise

from spectrace.core.spec.language import syntax as s
from spectrace.core.spec.language.printing.expressions import (
    NO_WITH,
    NOTHING,
    POSTFIX,
    TERNARY,
    bracket,
    flatten,
    format_arguments,
    format_binders,
    format_expr,
    format_leads_to,
    format_pattern,
    format_type,
    inner_span,
    is_split,
    word,
    word_after,
)
from spectrace.core.spec.language.printing.pretty import Break, Doc, Group, IfBroken, Nest, Text

# declarations


def format_declaration(d: s.Decl) -> list[Doc]:
    """A declaration without a block."""
    match d:
        case s.SortDecl():
            return _fill_names("sort", d.names)
        case s.Dials():
            return _fill_names("dials", d.names)
        case s.EnumDecl():
            return _fill_names(f"enum {d.name.name} =", d.members)
        case s.ParamDecl():
            return format_binding(f"param {d.name.name}: {format_type(d.type)}", "=", d.default, d)
        case s.TypeDecl():
            return [word(f"type {d.name.name} = {format_type(d.type)}", d)]
        case s.RecordDecl():
            return _format_signature(f"record {d.name.name}", d.fields, d)
        case s.QuorumDecl():
            return _format_quorum(d)
        case s.NetworkDecl():
            return [word(f"network {d.kind.name}", d), *_format_capacity(d.capacity)]
        case s.MessageDecl():
            signature = _format_signature(f"message {d.name.name}", d.fields, d)
            return [*signature, *_format_capacity(d.capacity)]
        case s.AssumeDecl():
            return [word("assume ", d), Nest(format_expr(d.expr))]
        case s.VarDecl():
            return _format_variable(d)
        case s.DefDecl():
            docs = _format_signature(
                f"{'const' if d.is_constant else 'def'} {d.name.name}", d.params, d
            )
            if d.result:
                docs.append(Text(f": {format_type(d.result)}", d.result.span.line))
            return [*docs, *_format_value(" =", d.body, d.span.end_line)]
        case s.PropertyDecl():
            head = f"{d.kind} {d.name.name}" if d.name else d.kind
            return [word(head, d), *_format_value(":", d.expr, d.span.end_line)]
        case s.LivenessDecl():
            return _format_liveness(d)
    raise AssertionError(d)


def format_header(d: s.Decl) -> list[Doc]:
    """The first line of a declaration with a block."""
    match d:
        case s.ProcessDecl():
            keyword = "single process" if d.single else "process"
            return [word(f"{keyword} {d.name.name}", d)]
        case s.StepsDecl():
            keyword = "durable steps" if d.durable else "steps"
            return _format_signature(
                f"{_fairness_prefix(d.fair)}{keyword} {d.name.name}", d.params, d
            )
        case s.ProcedureDecl():
            docs = _format_signature(f"def {d.name.name}", d.params, d)
            return [*docs, word(f" -> {format_type(d.result)}", d.result)] if d.result else docs
        case s.ActionDecl():
            return _format_signature(f"{_fairness_prefix(d.fair)}action {d.name.name}", d.params, d)
        case s.Handler():
            text = f"{_fairness_prefix(d.fair)}on {d.message.name}"
            if d.fields is not None:
                text += f"({', '.join(f.name for f in d.fields)})"
            if d.sender:
                text += f" from {d.sender.name}"
            return [word(text, d)]
        case s.Restart():
            return [word(f"{_fairness_prefix(d.fair)}on restart", d)]
        case s.ImportDecl():
            alias = f" as {d.alias.name}" if d.alias else ""
            return [word(f"import {_format_spec_name(d.spec)}{alias}", d)]
        case s.RefinesDecl():
            return [word(f"refines {_format_spec_name(d.spec)}", d)]
        case s.ScenarioDecl():
            keyword = "scenario" if d.possible else "impossible scenario"
            text = f"{keyword} {d.name.name}"
            if d.instances:
                text += f" in {', '.join(i.name for i in d.instances)}"
            return [word(text, d)]
    raise AssertionError(d)


def format_binding(head: str, sign: str, value: s.Expr | None, node: s.Node) -> list[Doc]:
    """`head`, then `sign` and the value if there is one, as in `var x: T = e`."""
    if value is None:
        return [word(head, node)]
    return [word(head, node), *_format_value(f" {sign}", value, value.span.line)]


def _format_value(sign: str, value: s.Expr, line: int) -> list[Doc]:
    """`sign`, from this source line, then the value on the same line or indented on the next."""
    broken = value.span.line > line
    return [Text(sign, line), Group([Nest([Break(), *format_expr(value)])], broken)]


def _format_signature(head: str, fields: list[s.Field] | None, node: s.Node) -> list[Doc]:
    if fields is None:
        return [word(head, node)]
    items: list[list[Doc]] = [[word(f"{f.name.name}: {format_type(f.type)}", f)] for f in fields]
    for item, f in zip(items, fields, strict=True):
        if f.default:
            item += [word(" = ", f.default), *format_expr(f.default, TERNARY, NO_WITH)]
    return [word(head, node), *bracket("(", items, ")", node.span, fields)]


def _format_where(condition: s.Expr) -> list[Doc]:
    return [Break(), word("where ", condition), *format_expr(condition)]


def _format_quorum(d: s.QuorumDecl) -> list[Doc]:
    binder = f"({d.binder.name})" if d.binder else ""
    docs: list[Doc] = [word(f"quorum {d.name.name}{binder} of {d.sort.name}", d)]
    if d.predicate:
        docs.append(Nest(_format_where(d.predicate)))
    if d.meets:
        docs.append(word(f" meets {', '.join(other.name for other in d.meets)}", d.meets[-1]))
    return [Group(docs)]


def _format_variable(d: s.VarDecl) -> list[Doc]:
    head = f"{d.kind} {d.name.name}: {format_type(d.type)}"
    if d.init is None or d.where is None:
        return format_binding(head, "in" if d.choice else "=", d.init, d)
    docs = [*format_expr(d.init, TERNARY, NO_WITH), *_format_where(d.where)]
    return [word(f"{head} in ", d), Group([Nest(docs)], is_split([d.init, d.where]))]


def _format_liveness(d: s.LivenessDecl) -> list[Doc]:
    """Formats a liveness property, with its outer `forall` if it has one.

    `d.kind` is the keyword before `first`, as in `eventually p`, or between `first` and `then`, as
    in `p leads_to q`. Any other formula has the kind "nested", and is all in `first`.
    """
    docs: list[Doc] = [Break()]
    if d.binders:
        docs += [*format_binders("forall", d.binders[0], d.binders), Break()]
    if d.kind == "nested":
        docs += format_leads_to(d.first) if isinstance(d.first, s.LeadsTo) else format_expr(d.first)
    elif d.then is None:
        docs += [word(f"{d.kind} ", d.first), *format_expr(d.first)]
    else:
        docs += format_expr(d.first, TERNARY + 1, NOTHING)
        docs += [Break(), word(f"{d.kind} ", d.then), *format_expr(d.then)]
    line = d.name.span.line
    broken = (d.then or d.first).span.end_line > line
    return [word(f"liveness {d.name.name}", d), Text(":", line), Group([Nest(docs)], broken)]


def _fill_names(head: str, names: list[s.Ident]) -> list[Doc]:
    """A list of names, as many on each line as fit."""
    docs: list[Doc] = []
    for i, name in enumerate(names, 1):
        comma = "," if i < len(names) else ""
        docs.append(Group([Break(), word(name.name + comma, name)]))
    return [Text(head, names[0].span.line), Nest(docs)]


def _format_capacity(e: s.Expr | None) -> list[Doc]:
    return [word(" capacity ", e), Nest(format_expr(e))] if e else []


def _format_spec_name(spec: s.Ident | s.DocLine) -> str:
    return f'"{spec.text}"' if isinstance(spec, s.DocLine) else spec.name


def _fairness_prefix(fair: s.Fairness | None) -> str:
    if fair is None:
        return ""
    joint = "jointly " if fair.joint else ""
    strong = "strongly " if fair.strong else ""
    return f"{joint}{strong}fair "


# statements


def format_statement(stmt: s.Stmt) -> list[Doc]:
    """A statement without a block."""
    match stmt:
        case s.Require():
            return [word("require ", stmt), Nest(format_expr(stmt.cond))]
        case s.Discard():
            return [word("discard ", stmt), Nest(format_expr(stmt.cond))]
        case s.Assert():
            text = [] if stmt.text is None else [word_after(f', "{stmt.text}"', stmt.cond)]
            cond = format_expr(stmt.cond, TERNARY, NO_WITH) if text else format_expr(stmt.cond)
            return [word("assert ", stmt), Nest(cond), *text]
        case s.Docstring():
            return [word(stmt.text, stmt)]
        case s.Assign(target=s.TupleOf(items=[*first, rest]), has_rest=True):
            head = f"{flatten(_format_bare(first, POSTFIX))}, *{_format_inline(rest)} := "
            return [word(head, stmt), Nest(format_expr(stmt.value))]
        case s.Assign(target=s.TupleOf(items=[_, _, *_] as targets), op=":="):
            sign = word_after(" := ", stmt.target)
            return [*_format_bare(targets, POSTFIX), sign, Nest(_format_unpacked(stmt.value))]
        case s.Assign():
            target = format_expr(stmt.target, POSTFIX)
            return [*target, word_after(f" {stmt.op} ", stmt.target), Nest(format_expr(stmt.value))]
        case s.Let():
            write = format_expr if isinstance(stmt.name, s.Ident) else _format_unpacked
            names = format_pattern(stmt.name)
            names = ", *".join(names.rsplit(", ", 1)) if stmt.has_rest else names
            names += f": {format_type(stmt.type)}" if stmt.type else ""
            return [word(f"let {names} = ", stmt), Nest(write(stmt.value))]
        case s.Jump(value=s.Expr() as value):
            return [word("return ", stmt), Nest(_format_unpacked(value))]
        case s.Jump():
            return [word(stmt.word, stmt)]
        case s.Choose():
            return _format_choose(stmt)
        case s.Send():
            docs: list[Doc] = [word(f"send {stmt.message.name}", stmt)]
            if stmt.args is not None:
                docs += format_arguments(stmt.args, stmt)
            for before, e in (" to ", stmt.to), (" on ", stmt.number):
                docs += [word(before, e), Nest(format_expr(e))] if e else []
            return docs
        case s.Close():
            docs = [word("close", stmt)]
            for before, e in (" ", stmt.peer), (" on ", stmt.number):
                docs += [word(before, e), Nest(format_expr(e))] if e else []
            return docs
        case s.Delete():
            return [word("del ", stmt), Nest(_format_bare(stmt.targets, POSTFIX))]
        case s.Pass():
            return [word("pass", stmt)]
        case s.Run():
            return format_expr(stmt.call)
    raise AssertionError(stmt)


def _format_unpacked(value: s.Expr) -> list[Doc]:
    """A tuple that is unpacked at once needs no brackets, if it has one line."""
    if isinstance(value, s.TupleOf) and value.span.line == value.span.end_line:
        return _format_bare(value.items, TERNARY)
    return format_expr(value)


def _format_bare(items: list[s.Expr], precedence: int) -> list[Doc]:
    docs = format_expr(items[0], precedence, NO_WITH)
    for before, item in pairwise(items):
        docs += [word_after(", ", before), *format_expr(item, precedence, NO_WITH)]
    return docs


def _format_choose(stmt: s.Choose) -> list[Doc]:
    docs: list[Doc] = []
    for i, choice in enumerate(stmt.choices, 1):
        docs.append(word(f"{choice.name.name} in ", choice))
        docs += format_expr(choice.domain, TERNARY, NO_WITH)
        if i < len(stmt.choices):
            docs += [word_after(",", choice), Break()]
    parts: list[s.Node] = [*stmt.choices]
    if stmt.where:
        docs += _format_where(stmt.where)
        parts.append(stmt.where)
    return [word("choose ", stmt), Group([Nest(docs)], is_split(parts))]


def format_header_expr(e: s.Expr) -> list[Doc]:
    """Formats the expression after `if`, `while` or `for … in`.

    It is bracketed if it spans lines, as indented lines would start the block. An `IfBroken` is
    printed only if its group breaks.
    """
    line = e.span.line
    inner = format_expr(e)
    broken = any(isinstance(d, Group) and d.broken for d in inner) or inner_span(e).line > line
    opening = IfBroken("(", line)
    closing = IfBroken(")", e.span.end_line)
    return [Group([opening, Nest([Break(""), *inner]), Break(""), closing], broken)]


# scenarios and instances


def format_event(e: s.Event) -> list[Doc]:
    """A line of a scenario."""
    if e.cond is not None:
        return [word("expect ", e), Nest(format_expr(e.cond))]
    actor = _format_process(e.who) if e.who else ""
    other = _format_process(e.to) if e.to else ""
    connection = f"connection {_format_connection(e.connection)}"
    start = {
        "anything": "...",
        "action": f"{actor}: " if actor else "",
        "handler": f"{actor} receives ",
        "crash": f"{actor} crashes and restarts",
        "stop": f"{actor} stops for good",
        "byzantine": f"Byzantine {actor} sends ",
        "loss": "the network loses ",
        "duplication": "the network duplicates ",
        "disconnect": f"the network breaks {connection} between {actor} and {other}",
        "notice": f"{actor} learns that {connection} to {other} is broken",
        "refusal": f"{actor} learns that {other} is down",
        "listen": f"{actor} listens for {other} again",
    }[e.kind]
    docs: list[Doc] = [word(start + (e.name.name if e.name else ""), e)]
    if e.args is not None:
        docs += format_arguments(e.args, e)
    if e.to and e.name:
        docs.append(word_after(f" to {other}", e))
    if e.sender:
        forged = "Byzantine " if e.forged and e.kind == "handler" else ""
        docs.append(word_after(f" from {forged}{_format_process(e.sender)}", e))
    if e.connection and e.name:
        docs.append(word_after(f" on {connection}", e))
    for i, choice in enumerate(e.chosen):
        docs.append(word(", " if i else ", choosing ", choice))
        docs.append(Nest(format_expr(choice, TERNARY, NO_WITH)))
    return docs


def _format_connection(number: s.Expr | None) -> str:
    return str(number.value) if isinstance(number, s.Number) else getattr(number, "name", "")


def _format_process(who: s.Who) -> str:
    return who.name.name if who.number is None else f"{who.name.name} {who.number}"


def format_items(items: list[s.Item]) -> str:
    """Items of an instance, on one line. Spaces set `expect` apart from the settings."""
    text = ""
    for i, item in enumerate(items):
        if i > 0:
            apart = isinstance(item, s.ExpectItem) and not isinstance(items[i - 1], s.ExpectItem)
            text += "   " if apart else ", "
        text += _format_item(item)
    return text


def _format_item(item: s.Item) -> str:
    match item:
        case s.Setting():
            return f"{item.name.name} = {_format_inline(item.value)}"
        case s.FaultItem():
            target = f"({item.target.name})" if item.target else ""
            return f"fault {item.kind.name}{target} <= {_format_inline(item.budget)}"
        case s.ResetItem():
            process = f"{item.process.name}." if item.process else ""
            return f"{item.kind} {process}{item.name.name}"
        case s.BoundItem():
            return f"bound {_format_inline(item.expr)}"
        case s.ViewItem():
            return "view " + ", ".join(map(_format_inline, item.exprs))
        case s.CountItem():
            witness = f' by "{item.witness}"' if item.witness is not None else ""
            return f"{item.what.name} {item.number}{witness}"
        case s.NetworkItem():
            return f"network {item.kind.name}"
        case s.SlowItem():
            return "slow"
        case s.AsksItem():
            return f"asks {item.name.name}"
        case s.NotCheckedItem():
            return f'not_checked "{item.pattern}"'
        case s.FairItem():
            fairness = _fairness_prefix(item.fair) or "unfair "
            target = f"on {item.name.name}" if item.handler else item.name.name
            return fairness + target
        case s.ExpectItem():
            name = f" {item.name.name}" if item.name else ""
            return f"expect {item.verdict.name}{name}"
    raise AssertionError(item)


def _format_inline(e: s.Expr) -> str:
    return flatten(format_expr(e, TERNARY, NO_WITH))
