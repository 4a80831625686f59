"""The operator symbols of TLA+: their ASCII spelling and their precedence."""

from __future__ import annotations

from typing import NamedTuple


class Operator(NamedTuple):
    """An operator symbol, whose precedence is the range from `low` to `high`.

    Two symbols need parentheses between them if their ranges overlap, unless they are the same
    associative one (precedence.py).
    """

    spelling: str
    low: int
    high: int
    is_associative: bool


# For each range of precedence: the parser's name and the spelling of each symbol.
_NOT_ASSOCIATIVE = {
    (1, 1): "implies =>",
    (2, 2): "equiv <=> iff <=> leads_to ~> plus_arrow -+->",
    (4, 4): "lnot ~",
    (4, 15): "always [] eventually <> enabled ENABLED unchanged UNCHANGED",
    (5, 5): r"""eq = neq # in \in notin \notin lt < gt > leq <= geq >= assign := bnf_rule ::=
        rs_ttile |- rd_ttile |= ls_ttile -| ld_ttile =| approx \approx asymp \asymp cong \cong
        doteq \doteq gg \gg ll \ll prec \prec succ \succ preceq \preceq succeq \succeq
        propto \propto sim \sim simeq \simeq sqsubset \sqsubset sqsupset \sqsupset
        sqsubseteq \sqsubseteq sqsupseteq \sqsupseteq subset \subset supset \supset
        subseteq \subseteq supseteq \supseteq""",
    (7, 7): "map_to :> map_from <:",
    (8, 8): "setminus \\",
    (9, 9): "dots_2 .. dots_3 ...",
    (9, 13): "excl !!",
    (9, 14): r"wr \wr",
    (10, 11): "mod %",
    (10, 13): "powerset SUBSET union UNION domain DOMAIN",
    (12, 12): "negative -.",
    (13, 13): r"slash / slashslash // div \div oslash (/)",
    (14, 14): "pow ^ powpow ^^",
    (15, 15): "prime ' sup_plus ^+ asterisk ^* sup_hash ^#",
}
_ASSOCIATIVE = {
    (3, 3): "land /\\ lor \\/",
    (5, 14): r"cdot \cdot",
    (6, 6): "compose @@",
    (8, 8): r"cup \cup cap \cap",
    (9, 13): r"dol $ doldol $$ qq ?? hashhash ## uplus \uplus sqcap \sqcap sqcup \sqcup",
    (10, 10): "plus + plusplus ++ oplus (+)",
    (10, 11): "vert | vertvert || modmod %%",
    (10, 13): r"times \X",
    (11, 11): "minus - minusminus -- ominus (-)",
    (13, 13): r"""mul * mulmul ** amp & ampamp && odot (.) otimes (\X) star \star circ \o
        bigcirc \bigcirc bullet \bullet""",
}


def _read_table(table: dict[tuple[int, int], str], is_associative: bool) -> dict[str, Operator]:
    operators = {}
    for (low, high), text in table.items():
        words = text.split()
        for name, spelling in zip(words[::2], words[1::2], strict=True):
            operators[name] = Operator(spelling, low, high, is_associative)
    return operators


OPERATORS = _read_table(_NOT_ASSOCIATIVE, False) | _read_table(_ASSOCIATIVE, True)
"""All symbols, by the type of their node in tree-sitter's grammar."""

SYNONYMS = {
    "=<": "<=",
    "\\leq": "<=",
    "\\geq": ">=",
    "\\circ": "\\o",
    "\\oplus": "(+)",
    "\\ominus": "(-)",
    "\\odot": "(.)",
    "\\oslash": "(/)",
    "\\otimes": "(\\X)",
}
"""Other ASCII spellings of the symbols that modules can define."""

PRIMITIVES = {
    **dict.fromkeys(["TRUE", "FALSE", "BOOLEAN", "STRING"], 0),
    **dict.fromkeys(["~", "'", "[]", "<>", "ENABLED", "UNCHANGED"], 1),
    **dict.fromkeys(["SUBSET", "UNION", "DOMAIN"], 1),
    **dict.fromkeys(["/\\", "\\/", "=>", "<=>", "~>", "-+->", "=", "#", "\\cdot"], 2),
    **dict.fromkeys(["\\in", "\\notin", "\\subseteq", "\\cup", "\\cap", "\\", "\\X"], 2),
}
"""The arities of the operators that need no module."""
