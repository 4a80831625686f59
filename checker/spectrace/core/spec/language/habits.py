"""Rewrites a line that is written as in Python to the spec language, with the same meaning.

corrections.py calls `rewrite_line` only for a line with an error, and again after each change. So a
rule may leave work to other rules and to the fixes of the type checker, and one that needs the type
of a variable just waits until its declaration has been corrected.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from itertools import count

from spectrace.core.base.errors import Diagnostic
from spectrace.core.base.fast_dataclass import dataclass
from spectrace.core.spec.language.hints import proposed_replacement
from spectrace.core.spec.language.names import Names
from spectrace.core.spec.language.wording import describe
from spectrace.core.spec.typed.types import MapOf, Option, Seq, Set, Type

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
DICT = rf"\b(?:[Dd]ict|[Mm]ap|defaultdict)\[({ITEM}), *({ITEM})\]"
KEY = r"\b(?:[Dd]ict\[|[Mm]ap\[|map )"  # what precedes the type of a key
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
    (rf"({KEY}int\b.* in range\()({ITEM})\)\}}$", r"\g<1>0, \2)}"),
    (rf"({KEY}int\b.* in )range\(({ITEM}), *({ITEM})\)\}}$", r"\1\2..\3 - 1}"),
    (rf"({KEY})int\b(.* for \w+ in (?!int\b)({SUM})\}})$", r"\1\3\2"),
    (rf"({KEY}|\b in )int\b", r"\g<1>0..7"),  # a larger key is an evaluation error
    (rf"{DICT}(?= *= *\{{.* for \w+ in \1\}})", r"map \1 -> \2"),
    (rf"{DICT} *= *defaultdict\((int|set|list)\)", r"map \1 -> \2 = {§: \3() for § in \1}"),
    (DICT, r"map \1 -> \2?"),
    (r"(: *map .*[^? ]) *= *\{\}$", r"\1? = {}"),
]
RULES = [
    (r"^const (?=\w+ *[:=])", "param "),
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
    (rf"^del (\w+(?:{STEP})*)\[({ITEM})\]$", r"\1.pop(\2)"),
    (
        rf"^let (\w+) = (?:(?:random\.)?choice|choose)\((?:list(?=\())?({ITEM})\)$",
        r"choose \1 in \2",
    ),
    (rf"^let (\w+) = (?:random\.)?randint\(({ITEM}), *({ITEM})\)$", r"choose \1 in \2..\3"),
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
    (rf"({PLACE}) or (0|\[\]|\{{\}})(?![\w.]| *[-+*<>=!.]| in\b)", r"(\2 if \1 == none else \1)"),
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
WHILE = (
    r"for § in reversed(range(21))\n>if not (\1)\n>    break\n"
    r">let _ = 1 // §  # an error after 20 rounds"
)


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
        yield re.sub(r"^(?=[A-Z_]+ *(?:=|: *int\b))", "param ", code)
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
    if "no `while`" in messages and line.below:
        margin = re.split(r"\S", line.below[0])[0]
        yield re.sub(r"^while\b *(.+?):?$", WHILE.replace(">", margin), code)
    for option in re.findall(r"`([^`]+)` is an option of type \S+ and has no fields", messages):
        yield re.sub(rf"(?<![\w.]){re.escape(option)}(?=\.)", r"the(\g<0>)", code)
    if any(d.message == "a set has no order" and not proposed_replacement(d) for d in line.errors):
        yield re.sub(rf"\b(sum|min|max|all|any)\(\[({INSIDE})\]\)", r"\1(\2)", code)
        yield re.sub(rf"\[((\w+) for \2 in {INSIDE})\]", r"{\1}", code)
    if (send := re.match(rf"send (\w+)\(({INSIDE})\)", code)) and send[1] in line.names.messages:
        named = dict(re.findall(rf"(?:^|,) *(\w+) *=(?!=) *({ITEM})", send[2]))
        fields = [name for name, _ in line.names.messages[send[1]].fields]
        if named and sorted(named) == sorted(fields):
            yield code.replace(send[2], ", ".join(named[name] for name in fields), 1)
    for call in re.finditer(rf"({PLACE})\.(\w+)\(({INSIDE})\)", code):
        yield _rewrite_method(call, _find_type(line, call[1]))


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
    )


def _find_type(line: Line, place: str) -> Type | None:
    """The type of a variable or a bound name, or of an item of one."""
    name, source = re.split(r"\W", place)[0], line.names.report.source
    own = line.names.processes.get(line.above[-1].split()[-1] if line.above else "")
    types = [v.type for v in line.names.all_vars() if v.name == name]
    for at, bound in line.names.uses.bound.items():
        if at.line <= line.errors[0].span.line and source.snippet(at) == name:
            types.append(bound.type)
    t = own.vars[name].cell if own and name in own.vars else types[-1] if types else None
    for _ in re.findall(STEP, place):
        t = t.val if isinstance(t, MapOf) else t.elem if isinstance(t, Seq) else None
        t = t.elem if isinstance(t, Option) else t
    return t


def _rewrite_method(call: re.Match[str], t: Type | None) -> str:
    """The line without this call of a method on a collection of the type t."""
    c, before, after = call[1], call.string[: call.start()], call.string[call.end() :]
    args = [x.strip() for x in re.findall(ITEM, call[3])]
    is_partial = isinstance(t, MapOf) and isinstance(t.val, Option)
    keys = f"for § in {describe(t.key)}" if isinstance(t, MapOf) else ""
    keys += f" if {c}[§] != none" * is_partial
    value, effect = "", ""
    match t, call[2], args:
        case MapOf(), "get", [k, default] if is_partial:
            value = f"({default} if {c}[{k}] == none else {c}[{k}])"
        case MapOf(), "get", [k, *_]:
            value = f"{c}[{k}]"
        case MapOf(), "keys", []:
            value = f"{{§ {keys}}}"
        case MapOf(), "items", []:
            value = f"{{(§, {c}[§]) {keys}}}"
        case MapOf(), "values", []:
            # Equal values must each count, so a loop gets their keys as well.
            if loop := re.search(r"\bfor \(?([\w, ]+?)\)? in $", before):
                count = loop[1].count(",")
                parts = ", ".join(f"{c}[§]" + f"[{i}]" * bool(count) for i in range(count + 1))
                before = f"{before[: loop.start()]}for _, {loop[1]} in "
                value = f"{{(§, {parts}) {keys}}}"
            elif re.search(r"\b(sum|all|any|set)\($", before):
                value = f"{c}[§] {keys}"
            elif re.search(r"\b(min\(|max\(|in )$", before):
                value = f"{{{c}[§] {keys}}}"
        case MapOf(), "pop", [k, *_] if is_partial:
            value = f"{c}.get({call[3]})" if args[1:] else f"the({c}[{k}])"
            effect = f"{c}[{k}] := none"
        case (Seq(), "popleft", []) | (Seq(), "pop", ["0"]):
            value, effect = f"{c}[0]", f"{c} := {c}[1:]"
        case Seq(), "pop", [] | ["-1"]:
            value, effect = f"{c}[-1]", f"{c} := {c}[:-1]"
        case Seq(), "pop", [i]:
            value, effect = f"{c}[{i}]", f"{c} := {c}[:{i}] + {c}[{i} + 1:]"
        case Seq(), "remove", [x]:
            effect = f"let § = min(§_ for §_ in indices({c}) if {c}[§_] == {x})\n{c}.pop(§)"
        case Set(), "remove", [x]:
            effect = f"{c} -= {{{x}}}"
        case Seq() | Set() | MapOf(), "clear", []:
            effect = f"{c} := {'[]' if isinstance(t, Seq) else '{}'}"
    if effect and not before + after:
        return effect
    # The effect can go first only if the call is sure to run, and before all else that reads `c`.
    is_conditional = re.search(r"\b(if|elif|for|and|or)\b", before + after)
    is_late = re.search(rf"{re.escape(c)}(?!\w| [:+]=)", before)
    if not value or (effect and (is_conditional or is_late)):
        return call.string
    return f"let § = {value}\n{effect}\n{before}§{after}" if effect else before + value + after
