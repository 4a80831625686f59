"""Expressions over the fields of a line, such as `ev == "recv" and msg.entries[0][1] > 2`.

Users write them in bindings, which map a log to a spec, and in the rules of `extract`.
`FieldCompiler` turns each into a `Getter`, a function of the JSON fields of a line.

They are a subset of Python's. Names are fields of the line (`_["in"]` for a field named like an
operator), `.` and `[…]` select parts, `null`, `true` and `false` are as in JSON. A missing field is
`missing`; so is anything computed from it, except that comparisons with it are false (`!=` and
`not in`: true). What fails on a present field, as `len(null)` does, is an error: a missing value is
not compared, so it would hide a bug. compiler.py accepts this subset only, and functions.py limits
its cost.

Two features serve the report of what an accepted log has left unchecked:

- `read_value` tells an absent field from a part that cannot exist, such as `null.term`. The fast
  code only notes that it met such a part. A slower copy of the expression then finds out which.
- The *survey* (../validation/survey.py) finds unread values by trying one line of each kind. Lines
  are of different kinds if they take different branches of an expression: `a if c else b` reads
  `a` only where `c` holds. `read_branches` extracts such conditions.
"""

from __future__ import annotations

import ast
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property, lru_cache, reduce
from types import CodeType
from typing import Any

from spectrace.core.interface.errors import UsageError
from spectrace.core.interface.files import TomlFile
from spectrace.core.interface.machine import ConversionError, name_of
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight, truncate
from spectrace.logs.events.compiler import (
    FIND,
    GET,
    MISSING_NAME,
    NAMED,
    WORDS,
    FieldDefinitions,
    Formula,
    Keys,
    free_names,
    is_word,
    keys_of,
    parse_expression,
    with_raw_field,
)
from spectrace.logs.events.expression_errors import ExpressionError, find_place
from spectrace.logs.events.functions import MISSING as MISSING
from spectrace.logs.events.functions import (
    ExpressionBudget,
    Missing,
    MissingOperand,
    other_notation,
)
from spectrace.logs.events.regex import TooCostly, shorten
from spectrace.logs.files.lines import WRONG_BYTE, Log, json_text

Fields = dict[str, Any]
Getter = Callable[[Fields], Any]
Code = tuple[CodeType, bool]  # a compiled expression, and whether it can be costly
EVALUATION_ERRORS = (
    TypeError,
    ValueError,
    LookupError,
    ArithmeticError,
    AttributeError,
    RecursionError,
)
FAILURE_HINT = (
    "convert a text with `int(x)`; say what null means, as in `len(x or [])`; "
    "or skip the comparison with `… if x != null else missing`"
)


class NoSuchPart(Missing):
    """The result of selecting a part that a present value cannot have, such as `null.term`."""

    def __init__(self, base: Any, key: Any) -> None:
        self.base = base
        self.key = key

    @property
    def is_out_of_range(self) -> bool:
        return isinstance(self.base, list | tuple) and type(self.key) is int

    def describe(self) -> str:
        return f"{_show(self.base)} has no part {_show(self.key)}"


class Round(dict[str, Any]):
    """The fields of a line in one round of a repeated step, as in `Append{len(new)}(v = new[i])`.

    The additional field `i` is the number of the round.
    """

    def __init__(self, line: Fields, i: int) -> None:
        super().__init__(line, i=i)
        self.line = line


def get(base: Any, key: Any) -> Any:
    """A part of a JSON value, MISSING if there is none.

    The common cases avoid exceptions, which are slow.
    """
    if type(base) is dict and type(key) is str:
        return base.get(key, MISSING)
    if base is MISSING:
        return MISSING
    if type(base) is list and type(key) is int:
        return base[key] if -len(base) <= key < len(base) else MISSING
    for notation in (key, other_notation(key)):  # the keys of a JSON object are texts
        try:
            return base[notation]
        except KeyError, IndexError, TypeError:
            continue
    return MISSING


def _get_or_explain(base: Any, key: Any) -> Any:
    """Like `get`, but returns a NoSuchPart unless the part is a field that an object just omits."""
    if type(base) is dict and type(key) is str:
        return base.get(key, MISSING)
    if type(base) in (list, tuple) and type(key) is int and -len(base) <= key < len(base):
        return base[key]
    if isinstance(base, Missing):
        return base
    if isinstance(key, Missing):
        return key
    part = get(base, key)
    if part is not MISSING or (isinstance(base, dict) and type(key) in (str, int, tuple)):
        return part
    return NoSuchPart(base, key)


def _make_selector(keys: Keys, select: Callable[[Any, Any], Any]) -> Getter:
    """A fast function for `a.b.c`. Whatever is not the field of an object is left to `select`."""

    def follow_keys(part: Any) -> Any:
        for key in keys:
            if type(part) is not dict or type(key) is not str:
                part = select(part, key)
            elif (part := part.get(key, MISSING)) is MISSING:
                break
        return part

    return follow_keys


def _show(value: Any) -> str:
    try:
        return truncate(json_text(value), 40)
    except TypeError, ValueError, RecursionError:  # built by an expression, and not JSON
        return "a value"


def key_of(x: Any) -> Any:
    """Converts a value to a dict key: its name, so that 7 and "7" are one key.

    Returns MISSING for a value without a name, such as null.
    """
    if type(x) is str or x is MISSING:
        return x
    try:
        return str(x) if type(x) is int else name_of(x)
    except ConversionError:
        return MISSING


def _list_conditions(node: ast.AST) -> list[str]:
    """Returns the conditions that decide whether a node skips some of its operands."""
    match node:
        case ast.IfExp(test):
            return [ast.unparse(test)]
        case ast.BoolOp(values=operands):
            return [ast.unparse(x) for x in operands[:-1]]
        case ast.Call(ast.Name("get"), [value, default]) if set(free_names(default)) - {*WORDS}:
            return [f"has({ast.unparse(value)})"]
        case ast.Subscript(ast.Name() | ast.Attribute() as whole, key):
            if set(free_names(key)) - {"i"}:  # `stock[item]` reads one entry of several
                return [f"len({ast.unparse(whole)}) > 1"]
    return []


def _list_computed_filters(loop: ast.comprehension) -> Iterator[str]:
    """Yields, for each filter such as `x.to == node` or `x.age > 3`, the condition that it keeps
    all items.

    A filter by a constant text needs none, since the survey tells items apart by such texts.
    """
    for test in loop.ifs:
        reads_line = set(free_names(test)) - {*free_names(loop.target), *WORDS, "has"}
        text = ast.unparse(test)
        has_order = any(isinstance(x, ast.Lt | ast.LtE | ast.Gt | ast.GtE) for x in ast.walk(test))
        if reads_line or has_order:
            yield f"all(({text}) for {ast.unparse(loop.target)} in ({ast.unparse(loop.iter)}))"


def _list_cuts(node: ast.AST) -> Iterator[str]:
    """Yields, for each list in `zip(xs, ys)` or `xs[:n]`, the condition that it loses items."""
    match node:
        case ast.Call(ast.Name("zip"), [_, _, *_] as lists):
            lengths = [f"len({ast.unparse(x)})" for x in lists]
            yield from (f"{x} > min({', '.join(lengths)})" for x in lengths)
        case ast.Subscript(whole, ast.Slice() as part) if set(free_names(part)) - {"i"}:
            yield f"len({ast.unparse(whole)}) > len({ast.unparse(node)})"


@lru_cache(maxsize=1024)
def _list_branches(text: str) -> list[tuple[str, int]]:
    """Returns the conditions that decide which fields an expression reads, as expressions.

    For `a if c else b` that is `[("c", 0)]`. The number says how many loops the condition has by
    construction: 1 for the `all(... for ...)` of a filter, and else 0. `read_branches` drops a
    condition with more loops than that, as it needs the result of another comprehension.
    """
    nodes: list[ast.AST] = [_parse_cached(text)]
    branches = []
    for node in nodes:  # the list grows; comprehensions are not entered
        if isinstance(node, ast.ListComp | ast.SetComp | ast.DictComp | ast.GeneratorExp):
            loop = node.generators[0]
            branches += [(x, 1) for x in _list_computed_filters(loop)]
            branches += [(x, 0) for part in ast.walk(loop.iter) for x in _list_cuts(part)]
        else:
            branches += [(x, 0) for x in (*_list_conditions(node), *_list_cuts(node))]
            nodes += ast.iter_child_nodes(node)
    return branches


class FieldCompiler:
    """Compiles expressions.

    `defined`: names for other expressions (the binding's `[fields]`).
    `file`: their source file.
    `logs`: those whose lines are read, to locate errors and to collect warnings.

    Compiling raises UsageError, and the compiled functions raise ExpressionError.
    """

    def __init__(
        self,
        defined: dict[str, str] | None = None,
        file: TomlFile | None = None,
        logs: Sequence[Log] = (),
    ) -> None:
        self.defined = defined or {}
        self.logs = logs
        self.texts = set(self.defined.values())  # all expressions that were compiled
        # `skipped` has the comparisons that were left out, by the text of the expression.
        self.skipped: dict[str, NotChecked] = {}
        self._skipped_lines: dict[str, set[int]] = {}
        # The fields that are null where they are absent: `extract` sets this to the groups of its
        # regular expressions, which are null if they take no part in a match.
        self.optional: set[str] = set()
        # Set when compiled code selects a part that cannot exist; see `read_value`.
        self.has_missed_part = False
        self.file = file
        self.budget = ExpressionBudget()
        shared = _find_compiled(repr(self.defined))
        # `names.trees` has the parsed definitions, and `names.uses` the names that each one uses,
        # directly or not.
        self.names = shared.names = shared.names or self._parse_definitions()
        # These are the only globals of the compiled code. It calls GET for `a.b` and `a[b]`, FIND
        # for an item of a comprehension, which may well be empty, and NAMED for a defined name.
        self.namespace = {
            "__builtins__": {},
            GET: self._get_and_note,
            FIND: lambda items, at: items if isinstance(items, Missing) else get(items, at),
            MISSING_NAME: MISSING,
            NAMED: self.evaluate_named,
            **self.budget.functions,
            **self.budget.operators,
        }
        self.codes = shared.codes  # the text of an expression → its code
        # The function that computes each defined name.
        self.getters = {
            name: self._guard(self._code(tree, self.defined[name], None)[0], self.defined[name])
            for name, tree in self.names.trees.items()
        }
        # the defined names that depend on `i`, and so differ between the rounds of a repeated step
        self.by_round = {name for name, uses in self.names.uses.items() if "i" in uses}
        # the line for which `cached_values` has the values of defined names
        self.line: Fields | None = None
        self.cached_values: dict[str, Any] = {}

    def _parse_definitions(self) -> FieldDefinitions:
        trees = {
            name: with_raw_field(self._parse(text, None), name)
            for name, text in self.defined.items()
        }
        try:
            return FieldDefinitions(trees)
        except UsageError as why:
            raise self._locate_error(why, "[fields]") from None

    def evaluate_named(self, fields: Fields, name: str) -> Any:
        """The value of a defined name on a line, computed once."""
        if isinstance(fields, Round):
            if name in self.by_round:
                self.budget.spend(1)
                return self.getters[name](fields)
            fields = fields.line
        if self.line is not fields:
            self.line = fields
            self.cached_values = {}
        if name not in self.cached_values:
            self.cached_values[name] = self.getters[name](fields)
        return self.cached_values[name]

    def field(self, name: str) -> Getter:
        """Returns a getter for the field of this name, even if that is a keyword of Python."""
        if name in self.names.trees:
            return self.read(name)
        for log in self.logs:
            log.used_fields.add(name)
            log.checked_fields.add(name)
        return lambda fields: fields.get(name, MISSING)

    def read(self, text: Any, near: Any = None) -> Getter:
        """Compiles an expression to a function of a line. Raises UsageError.

        Anything but a string is a constant. `near`: what to search for in the file to locate an
        error (default: `text`).
        """
        if not isinstance(text, str):
            return lambda _: text
        code, is_costly = self.codes.get(text) or self._code(self._parse(text, near), text, near)
        self.texts.add(text)
        for log in self.logs:
            log.used_fields |= self.list_fields(text)
        if shortcut := self._shortcut(text):
            return shortcut
        value = self._guard(code, text, near)
        if not is_costly:
            return value
        budget = self.budget

        def evaluate_within_budget(fields: Fields) -> Any:
            budget.reset()
            try:
                return value(fields)
            except TooCostly as why:
                what = f"`{shorten(text)}` is too costly on this line: {why}"
                raise self._line_error(what, None, near or text, fields) from None

        return evaluate_within_budget

    def read_value(self, text: Any, near: Any = None, only_warns: bool = False) -> Getter:
        """Like `read`, for a logged value whose comparison is left out if it is missing.

        `read` gives MISSING for every part that is not there, which suits conditions, as lines
        differ in shape. Here that could hide a mistake, so the getter tells three cases apart:

            `post.term`, and the object has no `term`   MISSING
            `queue[0]`, and the list is empty           MISSING, and a warning in `skipped`
            `post.term`, and `post` is null or 7        an error; with `only_warns`, as above
        """
        value = self.read(text, near)
        if not isinstance(text, str):
            return value
        for log in self.logs:
            log.checked_fields |= self.list_fields(text)
        # `keys` is ("post", "term") for `post.term`, and None if the expression does more than
        # select a part.
        keys = keys_of(_parse_cached(text), self.names, {})
        # A field of the line itself is either there or absent.
        if text == "missing" or (keys is not None and len(keys) < 2):
            return value
        # A plain selection gives a NoSuchPart itself. Any other expression is evaluated again by
        # `explain`, if it is missing and has met such a part.
        if keys:
            value = _make_selector(keys, _get_or_explain)
        explain = None if keys else self._explainer.read(text, near)

        def read_checked(fields: Fields) -> Any:
            if explain and self.line is not fields and type(fields) is not Round:
                # This is a new line. The flag is cleared only together with the cached names,
                # since a cached value may rest on a missed part and would not set it again.
                self.line = fields
                self.cached_values = {}
                self.has_missed_part = False
            result = value(fields)
            if result is MISSING and explain and self.has_missed_part:
                result = explain(fields)
            if type(result) is not NoSuchPart:
                return result
            if not (only_warns or result.is_out_of_range):
                what = f"`{shorten(text)}` fails on this line: {result.describe()}"
                raise self._line_error(what, FAILURE_HINT, near or text, fields)
            self.note_skipped(fields, text, result.describe())
            return MISSING

        return read_checked

    def read_leniently(self, text: Any) -> Getter:
        """Like `read`, but a failure is MISSING: for a survey of lines that decides no verdict."""
        value = self.read(text)

        def read_or_skip(fields: Fields) -> Any:
            try:
                return value(fields)
            except ExpressionError as error:
                if error.hint is None:  # it is too costly
                    raise
                return MISSING

        return read_or_skip

    def note_skipped(self, fields: Fields, subject: str, why: str) -> None:
        """Records the first line on which an expression is not compared."""
        if self.logs and subject not in self.skipped:
            place = find_place(fields, self.logs)
            remedy = "correct the line, or let the binding say what it means"
            warning = f"{place}: `{shorten(subject)}` is not compared: {why}"
            self.skipped[subject] = NotChecked(
                Unchecked.COMPARISON,
                subject,
                f"skipped, as {why}",
                remedy,
                Weight.GAP,
                Cause.NOT_COMPARED,
                place,
                warning=warning,
            )
        if self.logs:  # a search may read a line several times
            lines = self._skipped_lines.setdefault(subject, set())
            lines.add(hash(repr(fields)))
            entry = self.skipped[subject]
            self.skipped[subject] = replace(entry, seen=f"{len(lines)} (first: {entry.place})")

    def list_fields(self, text: str) -> set[str]:
        """The names of the fields and their parts that an expression reads."""
        direct = _list_names(text)
        named = direct & self.defined.keys()
        named = named.union(*(self.names.uses[name] for name in named)) & self.defined.keys()
        every = direct.union(*(_list_names(self.defined[name]) for name in named))
        # A name that occurs in its own definition is a field of the line, too.
        named -= {name for name in named if name in _list_names(self.defined[name])}
        return every - named - {"_", "missing", *WORDS}

    def list_paths(self, text: str, only_whole: bool = False) -> set[Keys]:
        """The parts of a line that an expression reads, such as `("fees", 0)`.

        `only_whole` leaves out those that it merely tests, counts or looks something up in.
        """
        paths = set[Keys]()
        named = set[str]()
        pending: list[tuple[ast.AST, dict[str, str]]] = [(_parse_cached(text), {})]
        for node, bound in pending:  # the list grows
            keys = keys_of(node, self.names, bound) if isinstance(node, ast.expr) else None
            if keys is not None:
                paths.add(keys)
                continue
            match node:
                case ast.Name(name) if name in self.defined.keys() - named - bound.keys():
                    named.add(name)
                    pending.append((self.names.trees[name], {}))
                case ast.Compare() | ast.Subscript() | ast.Call(ast.Name("len" | "has")) if (
                    only_whole
                ):
                    pass
                case ast.Call(args=arguments):
                    pending += [(x, bound) for x in arguments]
                case _:
                    loops = getattr(node, "generators", ())
                    inner = bound | {x: x for loop in loops for x in free_names(loop.target)}
                    pending += [(x, inner) for x in ast.iter_child_nodes(node)]
        return paths

    def holds_despite_wrong_bytes(self, conditions: list[str], fields: Fields) -> bool:
        """Is one of the conditions true, and reads no part of the line that has such bytes?"""

        def is_intact(keys: Keys) -> bool:
            part: Any = reduce(get, keys, fields)
            is_garbled_name = part is MISSING and not str(keys).isascii()
            return not (is_garbled_name or WRONG_BYTE in repr(part))

        return any(
            all(map(is_intact, self.list_paths(text))) and self.read(text)(fields)
            for text in conditions
        )

    def read_branches(self, texts: list[str]) -> list[Getter]:
        """The conditions that decide which fields expressions read, as `c` in `a if c else b`.

        They are evaluated for every line, so those over the results of comprehensions are left out.
        """
        branches = [x for text in self._add_definitions(texts) for x in _list_branches(text)]
        cheap = [text for text, loops in branches if self._count_loops(text) == loops]
        return list(map(self.read_quietly, dict.fromkeys(cheap)))

    def read_quietly(self, text: str) -> Getter:
        """Like `read_leniently`, but it records nothing about the line."""
        return self._without_logs.read_leniently(text)

    def is_cheap(self, text: str) -> bool:
        """Is this an expression that needs no comprehension?"""
        return text in self.codes and not self._count_loops(text)

    def _count_loops(self, text: str) -> int:
        return sum(isinstance(node, ast.comprehension) for node in self.walk([text]))

    def walk(self, texts: Iterable[str]) -> Iterator[ast.AST]:
        """The syntax nodes of some expressions, and of those of [fields] that they use."""
        for text in self._add_definitions(list(texts)):
            yield from ast.walk(_parse_cached(text))

    def _add_definitions(self, texts: list[str]) -> list[str]:
        """These expressions, and those of [fields] that they use."""
        names = {name for text in texts for name in _list_names(text) & self.defined.keys()}
        names = names.union(*(self.names.uses[name] for name in names)) & self.defined.keys()
        return [*texts, *(self.defined[name] for name in sorted(names))]

    @cached_property
    def _without_logs(self) -> FieldCompiler:
        """A compiler that does not search the logs for the line on which an expression fails."""
        return FieldCompiler(self.defined)

    def _get_and_note(self, base: Any, key: Any) -> Any:
        """Like `get`, but sets `has_missed_part` if the part cannot exist."""
        if type(base) is dict and type(key) is str:
            return base.get(key, MISSING)
        if type(base) is list and type(key) is int and 0 <= key < len(base):
            return base[key]
        if base is MISSING:
            return MISSING
        if type(part := _get_or_explain(base, key)) is not NoSuchPart:
            return part
        self.has_missed_part = True
        return MISSING

    @cached_property
    def _explainer(self) -> FieldCompiler:
        """A slower compiler, whose missing values may be a NoSuchPart."""
        explainer = FieldCompiler(self.defined, self.file, self.logs)
        explainer.namespace[GET] = _get_or_explain
        return explainer

    def _shortcut(self, text: str) -> Getter | None:
        """Returns a faster getter for the commonest forms, and None for all others.

        These are `a`, `a.b.c`, `a == 'text'`, `get(a, [])`, `true`, `false` and `has(a)`. `is_word`
        excludes constants that are numbers in some notation, such as '7'.
        """
        tree = _parse_cached(text)
        match keys_of(tree, self.names, {}):
            case (str(key),):
                return lambda fields: fields.get(key, MISSING)
            case (str(key), str(part)):
                return lambda fields: get(fields.get(key, MISSING), part)
            case (_, _, *_) as keys:
                return _make_selector(keys, get)
        match tree:
            case ast.Compare(left, [ast.Eq()], [ast.Constant(wanted) as right]) if is_word(right):
                match keys_of(left, self.names, {}):
                    case (str(key),):
                        # Existing bindings rely on a bare `x == None` for an absent field.
                        return lambda fields: fields.get(key) == wanted
            case ast.Call(ast.Name("get"), [argument, ast.List([])], []):
                match keys_of(argument, self.names, {}):
                    case (str(key),):
                        return lambda fields: fields.get(key, [])
            case ast.Name("true" | "false" as word):
                value = word == "true"
                return lambda _: value
            case ast.Call(ast.Name("has"), [argument], []):
                match keys_of(argument, self.names, {}):
                    case (str(key),):
                        return lambda fields: fields.get(key, MISSING) is not MISSING
        return None

    def _locate_error(self, why: UsageError, near: Any) -> UsageError:
        return self.file.error(why.text, near, why.hint) if self.file else why

    def _line_error(self, what: str, hint: str | None, near: Any, fields: Fields) -> UsageError:
        problem = self._locate_error(UsageError(what), near).text
        line = fields.line if isinstance(fields, Round) else fields
        return ExpressionError(problem, hint, line, self.logs)

    def _describe_inputs(self, e: ast.AST, fields: Fields) -> Iterator[str]:
        """Yields "`a.b` is null" or the like for each present field that an expression reads."""
        keys = keys_of(e, self.names, {}) if isinstance(e, ast.expr) else None
        if keys and (value := _make_selector(keys, get)(fields)) is not MISSING:
            yield f"`{ast.unparse(e)}` is {_show(value)}"
        else:
            for part in e.args if isinstance(e, ast.Call) else ast.iter_child_nodes(e):
                yield from self._describe_inputs(part, fields)

    def _parse(self, text: Any, near: Any) -> ast.expr:
        try:
            return parse_expression(text)
        except UsageError as why:
            raise self._locate_error(why, near or text) from None

    def _code(self, tree: ast.expr, text: str, near: Any) -> Code:
        if text not in self.codes:
            try:
                formula = Formula(text, tree, self.names, self.budget.functions)
                self.codes[text] = formula.code(), formula.is_costly
            except UsageError as why:
                raise self._locate_error(why, near or text) from None
        return self.codes[text]

    def _guard(self, code: CodeType, text: str, near: Any = None) -> Getter:
        """The compiled expression as a function that raises ExpressionError if it fails."""
        run = eval(code, self.namespace)  # `Formula` built this code from allowed nodes only

        def value(fields: Fields) -> Any:
            try:
                return run(fields)
            except MissingOperand as operand:  # what is computed from a missing value is missing
                return operand.value
            except EVALUATION_ERRORS as why:
                # A null in an optional field means that it is absent. Try again without such
                # fields, so that what is computed from them is missing and no error.
                if absent := {name for name in self.optional if fields.get(name, "") is None}:
                    return value({k: x for k, x in fields.items() if k not in absent})
                inputs = dict.fromkeys(self._describe_inputs(_parse_cached(text), fields))
                where = f"where {truncate(', '.join(inputs), 150)}" if inputs else "on this line"
                what = f"`{shorten(text)}` fails {where}: {truncate(str(why), 100)}"
                raise self._line_error(what, FAILURE_HINT, near or text, fields) from None

        return value


_parse_cached = lru_cache(maxsize=1024)(parse_expression)


@lru_cache(maxsize=1024)
def _list_names(text: str) -> set[str]:
    """Returns the names of the fields and parts in an expression, without those of functions."""
    tree = _parse_cached(text)
    names = Counter(free_names(tree))
    for node in ast.walk(tree):
        match node:
            case ast.Attribute(attr=name) | ast.Subscript(slice=ast.Constant(str(name))):
                names[name] += 1
            case ast.Call(ast.Name(name)):
                names[name] -= 1
    return set(+names)  # `+` keeps the positive counts: names that are not only called


@lru_cache(maxsize=1024)
def list_free_names(text: str) -> frozenset[str]:
    """Returns the fields, functions and words such as `null` that an expression names."""
    return frozenset(free_names(_parse_cached(text)))


@lru_cache(maxsize=1024)
def has_null_branch(text: str) -> bool:
    """Does an expression give null on purpose, as `x if c else null` does?"""
    match _parse_cached(text):
        case ast.IfExp(_, one, other):
            return any(x == "null" or has_null_branch(x) for x in map(ast.unparse, (one, other)))
    return False


class _Compiled:
    """The code that compilers with equal definitions share.

    Each pass of a validation needs the same expressions again.
    """

    def __init__(self) -> None:
        self.names: FieldDefinitions | None = None
        self.codes: dict[str, Code] = {}  # by the text of the expression


@lru_cache(maxsize=16)
def _find_compiled(defined: str) -> _Compiled:
    return _Compiled()
