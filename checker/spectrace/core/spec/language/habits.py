"""Rewrites a line that is written as in Python to the spec language, with the same meaning.

corrections.py calls `rewrite_line` only for a line with an error, and again after each change. So a
rule may leave work to other rules and to the fixes of the type checker.

Users paste the result. So there is no rule for what differs in any case, as a dictionary, `pop`,
`remove` and `while` do. Their errors only name the construct.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import count

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.language.names import Names

INSIDE = r"[^][(){}]*+"  # text with balanced brackets
for _ in range(5):
    INSIDE = rf"(?:[^][(){{}}]|[\[({{]{INSIDE}[\])}}])*+"
GROUP = rf"[\[({{]{INSIDE}[\])}}]"
ITEM = rf"(?:[^][(){{}},]|{GROUP})++"  # up to the next comma
GENERATOR = rf"(?:[^][(){{}}]|{GROUP})*? for {INSIDE}"
STEP = rf"\[{INSIDE}\]|\.\w++(?!\()"
PLACE = rf"(?<![\w.])\w++(?:{STEP})*+"  # such as `votes[u].sig`
ATOM = rf"(?:[\w.]|{GROUP})++"
SUM = rf"{ATOM}(?: *(?:[-+*%]|//) *{ATOM})*+"
BINDER = rf"\w+(?:, *\w+)*(?:: *| in ){SUM}"
DICT = rf"\b(?:[Dd]ict|[Mm]ap)\[({ITEM}), *({ITEM})\]"
HEAD = r"(?:(?:\w+ )*?(?:on|action)|def|for) "  # a line that binds names for its block
DECLARATION = r"(var|durable|ghost|param|type|record|message|def|(\w+ )*action) "

# Each rule has a pattern and its replacement, in which a line break keeps the indentation,
# and `§` is a name that the spec does not use.
TYPES = [
    (r"\b(?:[Ll]ist|[Dd]eque|Seq)\[", "seq["),
    (r"\b(?:Set|frozenset)\[", "set["),
    (rf"\b[Tt]uple\[({INSIDE})\]", r"(\1)"),
    (rf"\b[Oo]ption(?:al)?\[({INSIDE})\]", r"\1?"),
    (r" *\| *[Nn]one\b", "?"),
    (rf"{DICT}(?= *= *\{{.* for \w+ in \1\}})", r"map \1 -> \2"),
]
RULES = [
    (r"^const (\w+)(?: *: *\w+)? *=", r"def \1 ="),
    (r"^((?:param|var|durable|ghost) \w+) *= *(?=-?\d+$)", r"\1: int = "),
    (r"^((?:param|var|durable|ghost) \w+) *= *(?=(true|false)$)", r"\1: bool = "),
    (r"^enum (\w+) *[:({] *([\w, ]*\w) *[)}]?$", r"enum \1 = \2"),
    (r"^(instance \w++)(?! *:)", r"\1:"),
    (rf"^(def \w+{GROUP}) *(?::|->.*)$", r"\1"),
    (r"^((?:fair )?(?:on|action) .+?) (?:if|when|where) (.+)", r"\1\n    require \2"),
    (r"^broadcast ", "send "),
    (rf"\b((?:forall|exists) {BINDER}(?:, *{BINDER})*+):", r"\1."),
    (r"^((?:el)?if [^:]+|else): +(\w.*)", r"\1\n    \2"),
    (rf"^({PLACE}) *= *({PLACE}) *=(?![=>]) *(.+)", r"let § = \3\n\1 = §\n\2 = §"),
    (rf"^({PLACE}(?:, *{PLACE})*) *=(?![=>]) *", r"\1 := "),
    (rf"^({PLACE}) *\|= *(?=\{{)", r"\1 += "),
    (rf"^({PLACE}) *([*&%|]|//)= *(.+)", r"\1 := \1 \2 (\3)"),
    (
        rf"^send ({ATOM}) if (.+) else ({ATOM})( to .+|)$",
        r"if \2\n    send \1\4\nelse\n    send \3\4",
    ),
    (rf"({PLACE})\?(\.\w+)", r"(none if \1 == none else \1\2)"),
    (r"^(choose \w+) from ", r"\1 in "),
    (r"\bNone\b", "none"),
    (r"\bTrue\b", "true"),
    (r"\bFalse\b", "false"),
    (r"\bis not (?=none\b)", "!= "),
    (r"\bis (?=none\b)", "== "),
    (rf"\bnot ({SUM}(?: *[<>]=? *{SUM}){{2,}})", r"not (\1)"),
    (rf"(?<![\w.])({SUM} *[<>]=? *({SUM})) *(?=[<>])", r"\1 and \2 "),
    (r"(?<![\w.])(?:set|dict)\(\)", "{}"),
    (r"(?<![\w.])(?:list|deque)\(\)", "[]"),
    (r"(?<![\w.])int\(\)", "0"),
    (rf"(?<![\w.])set\(({GENERATOR})\)", r"{\1}"),
    (rf"(?<![\w.])set\(({PLACE}|{GROUP})\)", r"{§ for § in \1}"),
    (rf"(?<![\w.])list\(({ATOM})\)", r"[§ for § in \1]"),
    (rf"\b(min|max)\(\(({GENERATOR})\), *(?=default)", r"\1({\2}, "),
    (rf"\b(min|max)\(({ITEM}), *default *= *({ITEM})\)", r"(\3 if len(\2) == 0 else \1(\2))"),
    (rf"({PLACE})\.count\(({ITEM})\)", r"sum(1 for § in \1 if § == \2)"),
    (rf"({PLACE})\.copy\(\)", r"\1"),
    (rf"({PLACE})\.union(\({ITEM}\))", r"(\1 | \2)"),
    (rf"({PLACE})\.issubset(\({ITEM}\))", r"(\1 subset \2)"),
    (rf"^({PLACE})\.append\(({ITEM})\)$", r"\1 += [\2]"),
    (rf"^({PLACE})\.add\(({ITEM})\)$", r"\1 += {\2}"),
    (rf"^({PLACE})\.discard\(({ITEM})\)$", r"\1 -= {\2}"),
    (rf"^({PLACE})\.(?:extend|update)\(({ITEM})\)$", r"\1 += \2"),
]


@dataclass
class Line:
    """A line with errors. `code` lacks the indentation and the comment."""

    code: str
    errors: list[Diagnostic]
    above: list[str]  # the lines of its own and the enclosing blocks, from the nearest
    below: list[str]  # the rest of its block, with less indentation by that of this line
    text: str  # the whole spec
    names: Names


def rewrite_line(line: Line) -> str:
    """The code after the first rule that changes it. The result may have several lines."""
    changed = (x for x in _list_rewrites(line) if x != line.code)
    fresh = next(f"x{n}" for n in count(1) if not re.search(rf"\bx{n}", line.text))
    return next(changed, line.code).replace("§", fresh)


def _list_rewrites(line: Line) -> Iterator[str]:
    code = line.code
    if not line.above:
        yield re.sub(r"^([A-Z_]+)(?: *: *int)? *=", r"def \1 =", code)
    elif re.fullmatch(rf"def \w+{GROUP}", line.above[0]):
        yield re.sub(r"^return ", "= ", code)
    if (targets := re.match(r"(\w+(?:, *\w+)*) *:?=(?!=)", code)) and _is_new(line, targets[1]):
        yield f"let {targets[1]} ={code[targets.end() :]}"
    for pattern, replacement in (TYPES if re.match(DECLARATION, code) else []) + RULES:
        yield re.sub(pattern, replacement, code)
    # `self.x` waits until a parameter x has been renamed.
    bound = " ".join(x for x in line.above if re.match(HEAD, x))
    yield re.sub(r"\bself\.(\w+)", lambda x: x[0 if re.search(rf"\b{x[1]}\b", bound) else 1], code)
    yield re.sub(r"\b(\w+)\.(\w+)\b(?!\()", lambda x: _rewrite_field(x, line), code)
    messages = " ".join(d.message for d in line.errors)
    if "`,` is not allowed" in messages and not re.match(DECLARATION, code):
        yield re.sub(rf"(?<=[\w\]])\[({ITEM}(?:,{ITEM})+)\]", r"[(\1)]", code)
    if "is a tuple" in messages:
        yield re.sub(rf"\bin \(({ITEM},{INSIDE})\)", r"in [\1]", code)
    if "`sum` does not take a bool" in messages:
        yield re.sub(rf"\bsum\(((?:[^][(){{}}]|{GROUP})+?) for ", r"sum(1 if \1 else 0 for ", code)
    for option in re.findall(r"`([^`]+)` is an option of type \S+ and has no fields", messages):
        yield re.sub(rf"(?<![\w.]){re.escape(option)}(?=\.)", r"the(\g<0>)", code)
    if "a set has no order" in messages:
        yield re.sub(rf"\b(sum|min|max|all|any)\(\[({INSIDE})\]\)", r"\1(\2)", code)
    if (send := re.match(rf"send (\w+)\(({INSIDE})\)", code)) and send[1] in line.names.messages:
        named = dict(re.findall(rf"(?:^|,) *(\w+) *=(?!=) *({ITEM})", send[2]))
        fields = [name for name, _ in line.names.messages[send[1]].fields]
        if named and sorted(named) == sorted(fields):
            yield code.replace(send[2], ", ".join(named[name] for name in fields), 1)


def _rewrite_field(access: re.Match[str], line: Line) -> str:
    """Rewrites `Role.leader` for a member of an enum, and `p.x` for a variable of a process."""
    base, name = access.groups()
    if name in line.names.members and line.names.members[name].name == base:
        return name
    is_identity = any(d.message.startswith(f"`{base}` is an identity") for d in line.errors)
    if is_identity and not line.above and line.names.process_vars(name):
        return f"{name}[{base}]"
    return access[0]


def _is_new(line: Line, targets: str) -> bool:
    """Does an assignment introduce these names? One that nothing reads may be a misspelt one."""
    name = rf"\b(?!_\b|self\b)({re.sub(', *', '|', targets)})\b"
    return bool(
        any(re.match(HEAD, x) for x in line.above)
        and not re.search(rf"\b(var|durable|ghost|param) +{name}", line.text)
        and not any(
            re.match(rf"((let|for|choose) [\w, ]*|(?!for ){HEAD}.*){name}", x) for x in line.above
        )
        and re.search(name, "\n".join(line.below))
        and not _may_be_second_name(line)
    )


def _may_be_second_name(line: Line) -> bool:
    """May the value change in place later? Python's new name would see that, but `let` copies."""
    words = "|".join(re.findall(r"(?<![\w\[])[^\W\d]\w*", line.code))
    change = rf"\b({words})((?:{STEP})+ *[-+*|&:]?=(?!=)|(?:{STEP})*\.\w+\(| *[-+|&]=(?! *\d))"
    return any(re.search(rf"{change}|^ *(del |\w+\()", x) for x in line.below)
