"""What the grammar, the operator table and the commands have, and which of it the generator draws.

When one of them gains something, test_complete.py fails until it is listed here, and the long
test in test_random_specs.py fails until it is really drawn.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable, Iterable
from functools import cache

from lark import Lark

from spectrace.core.spec.language.parsing.lalr import GRAMMAR, IndentationLayout
from spectrace.core.spec.language.syntax import MODALS
from spectrace.core.spec.language.syntax.tokens import Token
from spectrace.core.spec.typed import ir

# Rules of the grammar, its keywords and signs in quotes, and its other terminals.
SYNTAX = """
ALWAYS ENABLED EVENTUALLY FIELD GAP NAME NUMBER STEPS STRING action acts anything arguments asks
assign assume binder indented bound branch call choose choosing collection condition crashes define
either enabled enum fair fairness fault field fields flat forges generator group guard handler high
import_ index instance invoked keyword leads_to let list_of literal liveness loop low map_type
mapping member message modal name named network network_fault network_item number option_type param
paren pass_ prime process property_ protocol quantified quorum range_type receives record refines
reset restart run scenario send sent set_of setting slice_ sort source stages start step_await
step_either step_if step_jump step_while steps stops target ternary tuple_type typedef update
variable view who with_ COMMA_BEFORE_UPDATE
"!=" "%" "&" "'" "(" ")" "*" "+" "+=" "," "-" "-=" "->" "." ".." "//" ":" ":=" "<" "<=" "=" "==" ">"
">=" "?" "Byzantine" "[" "]" "action" "and" "as" "asks" "assume" "await" "bag" "bound"
BREAK CONTINUE pattern "capacity" "choose" "choosing" "crashes" "def" "discard" "duplicates" "durable"
"either" "elif" "else" "enum" "exists" "expect" "fair" "false" "fault" "for" "forall"
"from" "ghost" "good" "hide" "if" "implies" "import" "impossible" "in" "instance" "invariant"
"jointly" "leads_to" "lemma" "let" "liveness" "loses" "map" "meets" "message" "network" "none" "not"
"of" "on" "or" "param" "pass" "process" "protocol" "quorum" "reachable" "receives" "record"
"recoverable" "refines" "require" "restart" "restarts" "scenario" "self" "send" "sends" "sent" "seq"
"set" "single" "sort" "step" "stops" "strongly" "subset" "terminal" "the" "to" "true" "type"
"unfair" "var" "view" "volatile" "where" WHILE "with" "{" "|" "}"
"""
DRAWN_SYNTAX = set(SYNTAX.split())
ONLY_FOR_TEST = "only `spectrace test` reads it"
ONLY_FOR_STRICT = "it changes no verdict, only the exit code with --strict"
COMPOSED = "composed/rules.py draws it"
CONNECTIONS = """
breaks connection learns "between" "breaks" "broken" "connection" "is" "learns" "that"
CLOSE DIALS close dials listens refused "again" "down" "listens"
"""
BLOCKS = """
DEL after_colon delete return_ while_ "%=" "&=" "*=" "//=" "|="
"""
PYTHON_VALUES = """
constant CONST generic GENERIC generated or_none ASSERT assert_ DOCSTRING docstring REST
"""
DICTIONARIES = "support/random_dictionaries.py draws it"
UNDRAWN_SYNTAX = {
    **dict.fromkeys(["DICT", "dict_type"], DICTIONARIES),
    **dict.fromkeys(["local", "lambda_", "LAMBDA"], COMPOSED),
    **dict.fromkeys(["jump", "RETURN"], "composed/pythonic.py draws it"),
    **dict.fromkeys(CONNECTIONS.split(), "tcp_protocols.py and composed/connections.py draw it"),
    **dict.fromkeys(BLOCKS.split(), "support/random_blocks.py draws it"),
    **dict.fromkeys(PYTHON_VALUES.split(), "test_random_python.py draws it"),
    "expectation": ONLY_FOR_TEST,
    "count": ONLY_FOR_TEST,
    '"by"': ONLY_FOR_TEST,
    "slow": ONLY_FOR_TEST,
    '"slow"': ONLY_FOR_TEST,
    "not_checked": ONLY_FOR_STRICT,
    '"not_checked"': ONLY_FOR_STRICT,
}

OPERATORS = """
not eq ne lt gt le ge add sub mul div mod neg abs min2 max2 member union inter diff subset len set
all minset maxset subsets union_of intersection_of only range span record field shape_field
with_field tuple item with_item the index with_index keys values elems indices last reversed sorted
enumerate zip starts_with seq concat slice count bag_add bag_remove
"""
DRAWN_OPERATORS = set(OPERATORS.split())
NOT_WRITTEN = "binding or lowering makes it; no spec can write it"
UNDRAWN_OPERATORS = dict.fromkeys(
    ["in_set", "endless", "fits", "inject", "is", "project"], NOT_WRITTEN
) | {"reachable": COMPOSED}
UNDRAWN_OPERATORS |= dict.fromkeys(
    ["dict", "entry", "has_key", "dict_keys", "with_entry", "without_key"], DICTIONARIES
)

OUTPUT = "it changes the form of the report, and every trial makes its text and its data"
OTHER_FLAGS = {  # those of `check` and `prove` that no mode stands for
    "-D": "the rewrite `sizes by flag`",
    "--faults": "the rewrite `faults by flag`",
    "--method": "each method is a command of the trials",
    "--depth": "every trial of bmc sets it",
    "--k": "every trial of k-induction sets it",
    "--instance": "a generated spec has one instance, and the rewrites move items into it",
    "--time-limit": "every proof has one; for `check` the result would depend on the clock",
    "--timeout": "the result would depend on the clock",
    "--ray": "a cluster takes seconds to start; tests/distributed/test_spread.py compares the search",
    "--no-swarm": "the walks of `check` start by the clock; the mode `swarm` runs them alone",
    "--rivals": "they start by the clock; fuzz/rivals.py lets each of them win on drawn specs",
    "--seed": "as for --no-swarm",
    "--follow": "it repeats the check; test_edits.py draws the edits",
    "--verbose": "it only adds lines to the report",
    "--show": "it prints a graph and gives no verdict",
    "--no-reduce": "for a .spec it is --rivals off; tests/tla/test_tla_switching.py draws TLA+",
    "--config": "only for TLA+",
    "--invariant": "only for TLA+",
    "--library": "only for TLA+",
    "--allow-writes": "only for TLA+",
    "--pluscal": "only for TLA+",
    "--depth-first": "only for TLA+",
    "--no-early-liveness": "they start by the clock; tests/tla/test_early_liveness.py draws specs",
    "--write": "it stores the lemmas of --find-lemmas, and changes no verdict",
    "--strict": "it changes only the exit code",
    "--instance-only": "each trial of `prove` without --unbounded has it",
    "--only": "it proves a part, and so gives no verdict",
    "--cvc5": "it repeats the queries of a finished proof; proofs/test_second_solver.py draws some",
    "--html": OUTPUT,
    "--brief": OUTPUT,
    "--json": OUTPUT,
}


@cache
def _parser() -> Lark:
    text = "\n".join(path.read_text(encoding="utf-8") for path in sorted(GRAMMAR.glob("*.lark")))
    return Lark(
        text,
        parser="lalr",
        keep_all_tokens=True,
        maybe_placeholders=False,
        postlex=IndentationLayout(),
    )


@cache
def _terminal_names() -> dict[str, str]:
    names = {word.upper(): word.upper() for word in MODALS}  # the layout makes these
    for terminal in _parser().terminals:
        if terminal.name not in _parser().ignore_tokens and not terminal.name.startswith("_NL"):
            is_literal = terminal.pattern.type == "str"
            names[terminal.name] = f'"{terminal.pattern.value}"' if is_literal else terminal.name
    return names


def syntax_of_grammar() -> set[str]:
    """A rule that only chooses among others is no construct."""
    names = set(_terminal_names().values())
    for rule in _parser().rules:
        name = str(rule.alias or rule.origin.name)
        passes_on = rule.options.expand1 and not rule.alias and len(rule.expansion) == 1
        if not name.startswith("_") and not passes_on:
            names.add(name)
    return names


def syntax_in(text: str) -> set[str]:
    tree = _parser().parse(text)
    tokens = {token.type for token in tree.scan_values(lambda value: isinstance(value, Token))}
    terminals = {name for terminal, name in _terminal_names().items() if terminal in tokens}
    return terminals | {str(subtree.data) for subtree in tree.iter_subtrees()}


def operators_in(model: object) -> set[str]:
    """The rows of the operator table that a loaded spec uses."""
    operators = set()
    pending = [model]
    visited = set()
    while pending:
        node = pending.pop()
        if id(node) in visited:
            continue
        visited.add(id(node))
        if isinstance(node, ir.Apply):
            operators.add(node.op)
        pending += _children(node)
    return operators


def _children(node: object) -> Iterable[object]:
    if isinstance(node, dict):
        return node.values()
    if isinstance(node, tuple | list):
        return node
    if dataclasses.is_dataclass(node):
        return [getattr(node, field.name) for field in dataclasses.fields(node)]
    return ()


def flags_of(command: Callable) -> set[str]:
    """The flags of a function of the command line, each in its first spelling."""
    return {flag.spellings[0] for flag in command.flags.values() if flag.spellings}
