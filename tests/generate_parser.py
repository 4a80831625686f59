"""Writes Lark's LALR tables after a change of the grammar: `python tests/generate_parser.py`."""

from __future__ import annotations

import json
from hashlib import sha256
from typing import Any

from lark.grammar import Rule as LarkRule

from spectrace.core.spec.language.building import Builder
from spectrace.core.spec.language.parsing.lalr import START, build_parser, read_grammar
from spectrace.core.spec.language.parsing.tables import TABLES, Rule


def hash_grammar() -> str:
    return sha256(read_grammar().encode()).hexdigest()


def convert_rule(rule: LarkRule) -> Rule:
    method = rule.alias or rule.options.template_source or rule.origin.name
    symbols = enumerate(rule.expansion)
    spliced = [i for i, symbol in symbols if not symbol.is_term and symbol.name.startswith("_")]
    return Rule(
        rule.origin.name,
        len(rule.expansion),
        spliced[::-1],
        rule.options.expand1 and not rule.alias,
        method if hasattr(Builder, method) and not method.startswith("_") else "",
    )


def number_states(table: Any) -> dict[int, int]:
    """New numbers in breadth-first order, since Lark's differ from run to run."""
    order = [table.start_states[start] for start in START]
    for state in order:
        for _, (_, target) in sorted(table.states[state].items()):
            if isinstance(target, int) and target not in order:
                order.append(target)
    return {state: i for i, state in enumerate(order)}


def build_tables() -> dict[str, Any]:
    lark = build_parser(read_grammar(), None)
    table = lark.parse_interactive("", START[0]).parser_state.parse_conf.parse_table
    numbers = number_states(table)
    rules: dict[LarkRule, int] = {}
    lookaheads: dict[tuple[str, ...], int] = {}
    states = []
    for state in numbers:
        shifts = {}
        by_rule: dict[int, list[str]] = {}
        for symbol, (_, target) in sorted(table.states[state].items()):
            if isinstance(target, int):
                shifts[symbol] = numbers[target]
            else:
                by_rule.setdefault(rules.setdefault(target, len(rules)), []).append(symbol)
        reductions = [
            (rule, lookaheads.setdefault(tuple(symbols), len(lookaheads)))
            for rule, symbols in by_rule.items()
        ]
        states.append((shifts, reductions))
    terminals = sorted(lark.terminals, key=lambda t: (-t.priority, -t.pattern.max_width, t.name))
    return {
        "grammar": hash_grammar(),
        "patterns": [(t.name, t.pattern.to_regexp()) for t in terminals if t.pattern.type == "re"],
        "literals": {t.pattern.value: t.name for t in terminals if t.pattern.type == "str"},
        "ignored": sorted(lark.ignore_tokens),
        "starts": {
            s: (numbers[table.start_states[s]], numbers[table.end_states[s]]) for s in START
        },
        "rules": [convert_rule(rule) for rule in rules],
        "lookaheads": list(lookaheads),
        "states": states,
    }


if __name__ == "__main__":
    TABLES.write_text(json.dumps(build_tables(), separators=(",", ":")) + "\n")
