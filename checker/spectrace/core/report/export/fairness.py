r"""Translates fairness conditions and temporal properties, for `spectrace export --to tla`.

In a spec, fairness applies separately to each *way* of an action: each combination of its process,
its parameters and its message. TLA+ says that by a quantifier around the condition, as in
`\A n \in Node : WF_vars(Send(n))`. A *joint* condition is one for all ways together.

That quantifier needs a constant set, but a handler takes its message from the network, which
changes. So such a choice becomes a parameter that ranges over its whole type, with a guard that it
is in the set. If `Next` does not use the action in that form, it is defined again, as `NAME_way`.
"""

from __future__ import annotations

from collections.abc import Iterable

from spectrace.core.report.export.expressions import ExpressionTranslator
from spectrace.core.report.export.numbers import ExportError
from spectrace.core.report.export.steps import (
    ActionTranslator,
    TranslatedAction,
    format_call,
    is_whole_type,
    qualified_action_name,
)
from spectrace.core.spec.semantics.formulas import written_formula
from spectrace.core.spec.typed import ir
from spectrace.core.spec.typed.instance import Transition
from spectrace.core.spec.typed.model import Temporal
from spectrace.core.spec.typed.operators.table import apply
from spectrace.core.spec.typed.temporal import TemporalExpr, TemporalOp, TemporalQuant
from spectrace.core.spec.typed.traversal import reads
from spectrace.core.spec.typed.types import card

MAX_COMBINATIONS = 256  # of the arguments of a fair action: TLC makes a formula for each
PREFIX_OPERATORS = {"always": "[]", "eventually": "<>", "not": "~"}
INFIX_OPERATORS = {"and": "/\\", "or": "\\/", "implies": "=>", "leads_to": "~>"}
QUANTIFIERS = {"forall": "\\A", "exists": "\\E"}


def translate_fairness(
    translator: ActionTranslator, action: Transition, translated: TranslatedAction
) -> tuple[list[str], list[str]]:
    """Returns the extra definitions and the fairness formulas of an action.

    The action is defined a second time if its fairness needs other parameters than `Next` does.
    """
    second_name = translator.names.name(f"{qualified_action_name(action)}_way")
    name = translated.name
    definitions = []
    formulas = []
    for fairness in action.fair:
        operator = "SF_vars" if fairness.strong else "WF_vars"
        if fairness.joint:
            formulas.append(f"{operator}({translated.call})")
            continue
        definition, domains = _define_with_fair_params(translator, action, name)
        if definition != translated.definition:
            name = second_name
            definition, domains = _define_with_fair_params(translator, action, name)
            definitions = [definition]
        formulas.append(f"{_for_all(domains.items())}{operator}({format_call(name, [*domains])})")
    return definitions, formulas


def _define_with_fair_params(
    translator: ActionTranslator, action: Transition, name: str
) -> tuple[str, dict[str, str]]:
    """Returns a definition with the parameters that fairness ranges over, and their domains."""
    expressions = translator.expressions
    lowered = expressions.lowering.action(action)
    # In the lowered body, the process, the parameters and the message are `Choose` statements.
    # Those that identify a way become parameters.
    fair_names = {local.name for local in lowered.way}
    if action.receive and not translator.instance.has_channels:
        received = next(s for s in lowered.body if isinstance(s, ir.Choose))
        fair_names.add(received.name)

    domains = {}
    body: list[ir.Stmt] = []
    combinations = 1
    for statement in lowered.body:
        if not isinstance(statement, ir.Choose) or statement.name not in fair_names:
            body.append(statement)
            continue
        combinations *= card(statement.type)
        param = translator.names.local(statement.name)
        domains[param] = expressions.translate(apply("all", attr=statement.type))
        if not is_whole_type(statement.domain):
            chosen = ir.Local(statement.type, statement.name)
            body.append(ir.Require(apply("member", chosen, statement.domain)))
    if combinations > MAX_COMBINATIONS:
        raise ExportError(
            f"{translator.numbers.place}{action.name} has {combinations:,} fairness conditions, "
            f"too many for TLC (at most {MAX_COMBINATIONS})"
        )
    return translator.define(format_call(name, list(domains)), tuple(body)), domains


def translate_temporal(expressions: ExpressionTranslator, temporal: Temporal) -> str:
    """Translates a temporal property."""
    binders = [
        (expressions.names.local(name), expressions.translate(domain))
        for name, domain in temporal.binders
    ]
    return _for_all(binders) + _translate_formula(expressions, written_formula(temporal))


def _translate_formula(expressions: ExpressionTranslator, formula: TemporalExpr) -> str:
    if isinstance(formula, TemporalQuant):
        name = expressions.names.local(formula.name)
        binder = f"{name} \\in {expressions.translate(formula.domain)}"
        body = _translate_formula(expressions, formula.body)
        return f"{QUANTIFIERS[formula.kind]} {binder} : {body}"
    if isinstance(formula, TemporalOp):
        operands = [_translate_operand(expressions, operand) for operand in formula.operands]
        if formula.op in PREFIX_OPERATORS:
            return PREFIX_OPERATORS[formula.op] + operands[0]
        return f" {INFIX_OPERATORS[formula.op]} ".join(operands)
    condition = expressions.translate(formula)
    # TLC evaluates `<>TRUE` as false, so a constant condition must read a variable.
    return condition if reads(formula) else f"({condition}) /\\ vars = vars"


def _translate_operand(expressions: ExpressionTranslator, formula: TemporalExpr) -> str:
    text = _translate_formula(expressions, formula)
    is_modal = isinstance(formula, TemporalOp) and formula.op in ("always", "eventually")
    return text if is_modal else f"({text})"


def _for_all(binders: Iterable[tuple[str, str]]) -> str:
    return "".join(f"\\A {name} \\in {domain} : " for name, domain in binders)
