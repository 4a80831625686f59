"""Compiles expressions over fields to Python code that can only read the fields of a line.

A binding, the file that maps a log to a spec, has expressions in a subset of Python over the JSON
fields of a line. People share bindings, so these are untrusted, and cannot simply go to `eval`.
Python parses the text, and a new syntax tree is built from the result: each allowed kind of node
has a method that translates it, and all other kinds are refused.

    msg.term > 2            becomes   _get(_get(_line, 'msg'), 'term') > 2
    [x.v for x in items]    becomes   [_get(v1, 'v') for v1 in _each(_get(_line, 'items'))]

Operators become calls such as `_Eq` and `_plus` where Python's own could build a huge value, or
would mistake a number in quotes for a text. functions.py defines these, and expressions.py runs the
code.

Invariant: no name, attribute or target of the text gets into the code. Fields become constant keys,
variables of comprehensions are renamed, functions come from the module `functions`, and there is no
attribute access.

An absent field has the value MISSING. The *budget* limits the items that one expression may visit
or build for one line; `_each` charges it for the items of a collection, and returns that.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterable, Iterator
from keyword import kwlist
from typing import Any

from spectrace.core.interface.errors import UsageError, suggest_name
from spectrace.core.interface.machine import DECIMAL
from spectrace.core.interface.runtime import without_syntax_warnings
from spectrace.logs.events.regex import compile_pattern, shorten

MAX_LENGTH = 20_000  # characters of an expression
MAX_DEPTH = 100  # levels of nesting
WORDS = {"null": None, "none": None, "true": True, "false": False}
COMPARISONS: set[type] = {ast.Eq, ast.NotEq, ast.Lt, ast.LtE, ast.Gt, ast.GtE}
COMPARISONS |= {ast.In, ast.NotIn, ast.Is, ast.IsNot}
COMPUTATIONS = (ast.Call, ast.BinOp, ast.UnaryOp, ast.Slice, ast.comprehension)
# names in the generated code
LINE = "_line"
GET = "_get"
# Like GET, for `[x for x in items if ...][0]`. That list may well be empty, so a missing item is
# just missing, and does not count as a part that cannot exist.
FIND = "_find"
NAMED = "_named"  # evaluates a name that the binding's [fields] defines
MISSING_NAME = "_missing"

# A field may be named like a Python keyword, except for the keywords that expressions use.
OPERATORS = {"and", "or", "not", "in", "is", "if", "else", "for"}
MARK = "\N{MIDDLE DOT}"  # appended to such a name for parsing; Python accepts it in identifiers
# String literals are matched too, so that the words in them are skipped.
TOKENS = re.compile(
    r"""'''.*?'''|\"\"\".*?\"\"\"|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|(?P<dot>\.\s*)?\b(?P<word>[^\W\d]\w*)""",
    re.DOTALL,
)


def _escape(text: str) -> str:
    """The text with MARK appended to each field that is named like a Python keyword."""

    def mark(match: re.Match[str]) -> str:
        word = match["word"]
        reserved = word in kwlist and (
            match["dot"] or word not in {*OPERATORS, "True", "False", "None"}
        )
        return match[0] + MARK if reserved else match[0]

    return TOKENS.sub(mark, text)


def parse_expression(text: str) -> ast.expr:
    """The syntax tree of an expression. Raises UsageError."""
    if len(text) > MAX_LENGTH:
        raise UsageError(
            f"`{shorten(text)}` has {len(text):,} characters, which is too long for an expression "
            "over fields"
        )
    try:
        with without_syntax_warnings():
            code = text.strip()
            code = f"({code}\n)" if "\n" in code else code  # so that lines may break anywhere
            tree = ast.parse(_escape(code), mode="eval").body
    except (SyntaxError, ValueError, RecursionError, MemoryError) as why:
        reason = getattr(why, "msg", None) or str(why) or "it is nested too deeply"
        raise UsageError(
            f"`{shorten(text)}` is not an expression over fields: {reason.replace(MARK, '')}"
        ) from None
    # Go through the tree level by level, to remove the marks and to limit its depth.
    level: list[ast.AST] = [tree]
    for _ in range(MAX_DEPTH):
        for x in level:
            for part in ("id", "attr", "arg"):
                name = getattr(x, part, None)
                if isinstance(name, str) and name.endswith(MARK) and name[:-1] in kwlist:
                    setattr(x, part, name[:-1])
        level = [x for node in level for x in ast.iter_child_nodes(node)]
        if not level:
            return tree
    raise UsageError(f"`{shorten(text)}` is not an expression over fields: it is nested too deeply")


def free_names(e: ast.AST, bound: frozenset[str] = frozenset()) -> Iterator[str]:
    """The free names of an expression."""
    if isinstance(e, ast.Name) and e.id not in bound:
        yield e.id
    # In a comprehension, each `for` binds names for all that follows it, and for the element.
    for g in getattr(e, "generators", ()):
        yield from free_names(g.iter, bound)
        bound |= {n.id for n in ast.walk(g.target) if isinstance(n, ast.Name)}
        for condition in g.ifs:
            yield from free_names(condition, bound)
    for part in ast.iter_child_nodes(e):
        if not isinstance(part, ast.comprehension):
            yield from free_names(part, bound)


def with_raw_field(tree: ast.expr, name: str) -> ast.expr:
    """Makes `name` refer to the field of the line within its own definition, as in
    `queue = "tla(queue)"`. The name `_` is the whole line."""
    bound = (x.id for x in ast.walk(tree) if isinstance(x, ast.Name) and type(x.ctx) is ast.Store)

    class Replacer(ast.NodeTransformer):
        def visit_Name(self, node: ast.Name) -> ast.expr:
            return parse_expression(f"_[{name!r}]") if node.id == name else node

    # A comprehension that uses the name for its own variable must stay as it is.
    return tree if name in bound else Replacer().visit(tree)


class FieldDefinitions:
    """Names for other expressions (the binding's `[fields]`).

    Raises UsageError if a definition is circular.
    """

    def __init__(self, trees: dict[str, ast.expr]) -> None:
        self.trees = trees
        direct = {name: set(free_names(tree)) for name, tree in trees.items()}
        self.uses: dict[str, set[str]] = {}  # name → the names that it uses, transitively
        for name in self.trees:
            self._follow(name, direct, [])
        # This caches `keys_of` for each name.
        self.keys: dict[str, Keys | None] = {}

    def _follow(self, name: str, direct: dict[str, set[str]], path: list[str]) -> None:
        if name in path or len(path) > MAX_DEPTH:
            problem = "refers to itself" if name in path else "is nested too deeply"
            raise UsageError(f"the definition of the field `{name}` {problem}")
        if name in self.uses:
            return
        for other in direct[name] & direct.keys():
            self._follow(other, direct, [*path, name])
        self.uses[name] = direct[name].union(*(self.uses[n] for n in direct[name] & direct.keys()))


Keys = tuple[Any, ...]  # the keys that lead to a part of a line


class Formula:
    """Translates one expression. `body` is the new syntax tree, and `code` compiles it.

    `functions`: the names of the functions that it may call.
    """

    def __init__(
        self, text: str, tree: ast.expr, names: FieldDefinitions, functions: Iterable[str]
    ) -> None:
        self.text = text
        self.names = names
        self.functions = list(functions)
        # variables of the comprehensions around the current node → their new names
        self.bound: dict[str, str] = {}
        self.renamed_variables = 0
        self.body = self.expr(tree)
        calls = {
            n.func.id
            for n in ast.walk(self.body)
            if isinstance(n, ast.Call) and isinstance(n.func, ast.Name)
        }
        # Only an expression that does more than look up and compare fields needs a budget.
        self.is_costly = bool(calls - {GET, "has", "get", "len", "abs", "_Eq", "_NotEq"})

    def code(self) -> Any:
        """The code of a function of a line."""
        tree = ast.parse(f"lambda {LINE}: 0", mode="eval")
        tree.body.body = self.body  # type: ignore[attr-defined]
        try:
            with without_syntax_warnings():
                return compile(ast.fix_missing_locations(tree), "<binding>", "eval")
        except RecursionError, MemoryError, SyntaxError, ValueError:
            raise UsageError(
                f"`{shorten(self.text)}` is too complex for an expression over fields"
            ) from None

    def unsupported_error(self, node: ast.AST) -> UsageError:
        what = ast.unparse(node) if isinstance(node, ast.expr) else type(node).__name__.lower()
        return UsageError(
            f"`{shorten(self.text)}`: `{shorten(what)}` is not allowed in an expression over fields"
        )

    def expr(self, e: ast.expr) -> ast.expr:
        """Translates a node."""
        translate = KINDS.get(type(e))
        if translate is None:
            raise self.unsupported_error(e)
        return translate(self, e)

    def exprs(self, es: Iterable[ast.expr]) -> list[ast.expr]:
        return [self.expr(e) for e in es]

    # ── constants and names ──

    def constant(self, e: ast.Constant) -> ast.expr:
        if type(e.value) not in (str, int, float, bool, type(None)):
            raise self.unsupported_error(e)
        return ast.Constant(e.value)

    def name(self, e: ast.Name) -> ast.expr:
        if e.id in self.bound:
            return _name(self.bound[e.id])
        if e.id == "missing":
            return _name(MISSING_NAME)
        if e.id in WORDS:
            return ast.Constant(WORDS[e.id])
        keys = keys_of(e, self.names, self.bound)
        # A field, or a name of [fields] that only selects a part of the line, is looked up in
        # place. Any other definition is evaluated by NAMED.
        return _call(NAMED, _name(LINE), ast.Constant(e.id)) if keys is None else _lookup(keys)

    def attribute(self, e: ast.Attribute) -> ast.expr:
        return _call(GET, self.expr(e.value), ast.Constant(e.attr))

    def subscript(self, e: ast.Subscript) -> ast.expr:
        if isinstance(e.slice, ast.Slice):
            ends = (e.slice.lower, e.slice.upper, e.slice.step)
            bounds = [ast.Constant(None) if x is None else self.expr(x) for x in ends]
            return _call("_part", self.expr(e.value), *bounds)
        base = self.names.trees.get(e.value.id) if isinstance(e.value, ast.Name) else e.value
        select = FIND if isinstance(base, ast.ListComp) else GET
        return _call(select, self.expr(e.value), self.expr(e.slice))

    # ── operators ──

    def bool_op(self, e: ast.BoolOp) -> ast.expr:
        return ast.BoolOp(type(e.op)(), self.exprs(e.values))

    def unary(self, e: ast.UnaryOp) -> ast.expr:
        if not isinstance(e.op, ast.Not | ast.USub):
            raise self.unsupported_error(e)
        return ast.UnaryOp(type(e.op)(), self.expr(e.operand))

    def binary(self, e: ast.BinOp) -> ast.expr:
        """Translates arithmetic, with Python's operator where that cannot build a huge value.

        `_join` is `+` for an operand that is meant as a text, `_rest` is `%`, which may format a
        text, and `_plus` and `_times` are for operands of unknown kind.
        """
        a = self.expr(e.left)
        b = self.expr(e.right)
        plain = _is_number(a) or _is_number(b)  # the result is not much longer than an operand
        match e.op:
            case ast.Add() if _is_text(a) or _is_text(b):
                return _call("_join", a, b)
            case ast.Add():
                return ast.BinOp(a, ast.Add(), b) if plain else _call("_plus", a, b)
            case ast.Sub() | ast.Div() | ast.FloorDiv():
                return ast.BinOp(a, type(e.op)(), b)
            case ast.Mult():
                return _call("_times", a, b)
            case ast.Mod():
                return ast.BinOp(a, ast.Mod(), b) if _is_number(a) else _call("_rest", a, b)
        raise self.unsupported_error(e)

    def compare(self, e: ast.Compare) -> ast.expr:
        if not all(type(op) in COMPARISONS for op in e.ops):
            raise self.unsupported_error(e)
        sides = self.exprs((e.left, *e.comparators))
        names = [f"_{type(op).__name__}" for op in e.ops]
        if len(names) > 1:
            return _call("_chain", ast.Tuple([*map(ast.Constant, names)], ast.Load()), *sides)
        if _is_plain_comparison(e.ops[0], sides[1]):
            return ast.Compare(sides[0], [type(e.ops[0])()], sides[1:])
        return _call(names[0], *sides)

    def conditional(self, e: ast.IfExp) -> ast.expr:
        return ast.IfExp(self.expr(e.test), self.expr(e.body), self.expr(e.orelse))

    def call(self, e: ast.Call) -> ast.expr:
        if not isinstance(e.func, ast.Name) or e.func.id not in self.functions:
            name = shorten(ast.unparse(e.func))
            hint = suggest_name(name, self.functions) or f"there are {', '.join(self.functions)}"
            raise UsageError(f"`{shorten(self.text)}`: there is no function `{name}`", hint)
        # The name is taken from our own list, so that no string of the text becomes an identifier.
        name = next(f for f in self.functions if f == e.func.id)
        if e.keywords or any(isinstance(a, ast.Starred) for a in e.args):
            raise UsageError(f"`{shorten(self.text)}`: `{name}` takes only positional arguments")
        if name == "matches" and len(e.args) == 2 and isinstance(e.args[1], ast.Constant):
            # This reports a wrong pattern now, and not at the first line.
            compile_pattern(e.args[1].value)
        if name in ("any", "all") and len(e.args) == 1 and isinstance(e.args[0], ast.GeneratorExp):
            # a generator, so that it stops early
            return _call(name, self.comprehension(e.args[0], is_lazy=True))
        arguments = self.exprs(e.args)
        if name in ("has", "get") and e.args and not _only_selects(e.args[0]):
            arguments[0] = _attempt(arguments[0])
        return _call(name, *arguments)

    # ── lists, sets and dictionaries ──

    def collection(self, e: ast.List | ast.Tuple | ast.Set) -> ast.expr:
        items = self.exprs(e.elts)
        return ast.Set(items) if isinstance(e, ast.Set) else type(e)(items, ast.Load())

    def dict_(self, e: ast.Dict) -> ast.expr:
        keys = [None if k is None else self.expr(k) for k in e.keys]
        # A key of None stands for `**x`, whose items are charged to the budget.
        values = [x if k else _call("_each", x) for k, x in zip(keys, self.exprs(e.values))]
        node = ast.Dict(keys, values)
        return _call("_each", node) if None in e.keys else node

    def comprehension(self, e: Any, is_lazy: bool = False) -> ast.expr:
        """Translates a comprehension. A generator becomes a list, unless it `is_lazy`."""
        kind: Any = ast.ListComp if type(e) is ast.GeneratorExp and not is_lazy else type(e)
        outer_names = self.bound
        self.bound = dict(self.bound)
        parts = []
        for generator in e.generators:
            if generator.is_async:
                raise self.unsupported_error(e)
            iterable = _call("_each", self.expr(generator.iter))
            target = self.target(generator.target)
            parts.append(ast.comprehension(target, iterable, self.exprs(generator.ifs), 0))
        items = (e.key, e.value) if isinstance(e, ast.DictComp) else (e.elt,)
        node: ast.expr = kind(*self.exprs(items), parts)
        self.bound = outer_names
        return node

    def target(self, e: ast.expr) -> ast.expr:
        """The target of a comprehension: names only, each replaced by a new one."""
        match e:
            case ast.Name():
                self.renamed_variables += 1
                self.bound[e.id] = f"v{self.renamed_variables}"
                return ast.Name(self.bound[e.id], ast.Store())
            case ast.Tuple() | ast.List():
                return ast.Tuple([self.target(x) for x in e.elts], ast.Store())
            case ast.Starred(value=ast.Name()):
                return ast.Starred(self.target(e.value), ast.Store())
        raise self.unsupported_error(e)


KINDS: dict[type, Callable[[Formula, Any], ast.expr]] = {
    ast.Constant: Formula.constant,
    ast.Name: Formula.name,
    ast.Attribute: Formula.attribute,
    ast.Subscript: Formula.subscript,
    ast.BoolOp: Formula.bool_op,
    ast.UnaryOp: Formula.unary,
    ast.BinOp: Formula.binary,
    ast.Compare: Formula.compare,
    ast.IfExp: Formula.conditional,
    ast.Call: Formula.call,
    ast.List: Formula.collection,
    ast.Tuple: Formula.collection,
    ast.Set: Formula.collection,
    ast.Dict: Formula.dict_,
    ast.ListComp: Formula.comprehension,
    ast.GeneratorExp: Formula.comprehension,
    ast.SetComp: Formula.comprehension,
    ast.DictComp: Formula.comprehension,
}


def keys_of(e: ast.expr, names: FieldDefinitions, bound: dict[str, str]) -> Keys | None:
    """Returns the keys of an expression that only selects a part of a line, and else None.

    `msg.entries[0]` has the keys `("msg", "entries", 0)`.
    """
    match e:
        case ast.Name(id=name) if name not in bound and name != "missing" and name not in WORDS:
            if name in names.trees:
                if name not in names.keys:
                    names.keys[name] = keys_of(names.trees[name], names, {})
                return names.keys[name]
            return () if name == "_" else (name,)
        case (
            ast.Attribute(value=base, attr=key)
            | ast.Subscript(value=base, slice=ast.Constant(value=str() | int() as key))
        ):
            inner = keys_of(base, names, bound)
        case ast.Subscript(
            value=base, slice=ast.UnaryOp(op=ast.USub(), operand=ast.Constant(value=int(n)))
        ):
            inner = keys_of(base, names, bound)
            key = -n
        case _:
            return None
    return None if inner is None else (*inner, key)


def _attempt(e: ast.expr) -> ast.expr:
    """Wraps `e` so that a missing field makes only `e` missing, as `get(len(queue), 0)` needs.

    Computing with a missing field raises an exception that ends the whole expression. A generator
    of one item delays the evaluation until `_attempt` in functions.py can catch that.
    """
    # This is `for v0 in "."`. Renamed variables begin at v1, so the name is free.
    once = ast.comprehension(ast.Name("v0", ast.Store()), ast.Constant("."), [], 0)
    return _call("_attempt", ast.GeneratorExp(e, [once]))


def _only_selects(e: ast.expr) -> bool:
    return not any(isinstance(x, COMPUTATIONS) for x in ast.walk(e))


def _lookup(keys: Keys) -> ast.expr:
    node: ast.expr = _name(LINE)
    for key in keys:
        node = _call(GET, node, ast.Constant(key))
    return node


def _name(name: str) -> ast.Name:
    return ast.Name(name, ast.Load())


def _call(name: str, *args: ast.expr) -> ast.Call:
    return ast.Call(_name(name), list(args), [])


def _is_number(e: ast.expr) -> bool:
    return isinstance(e, ast.Constant) and isinstance(e.value, int | float)


def _is_text(e: ast.expr) -> bool:
    """Is this translated expression meant to be a text, even if it has only digits?"""
    match e:
        case ast.Constant(str()) | ast.Call(ast.Name("str" | "_join" | "_part" | "_rest")):
            return True
    return False


def _is_plain_comparison(op: ast.cmpop, right: ast.expr) -> bool:
    """Can Python's faster operator be used, because it cannot mistake a number in quotes?"""
    if isinstance(op, ast.In | ast.NotIn):
        return isinstance(right, ast.List | ast.Tuple | ast.Set) and all(map(is_word, right.elts))
    return is_word(right) or (_is_number(right) and not isinstance(op, ast.Eq | ast.NotEq))


def is_word(e: ast.expr) -> bool:
    """Is this a constant that is no number in any notation?"""
    return isinstance(e, ast.Constant) and not DECIMAL.fullmatch(str(e.value))
