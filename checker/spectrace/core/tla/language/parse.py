"""Turns tree-sitter's tree of a TLA+ module into the syntax tree of syntax.py. Proofs are skipped.

`_READERS` has a method for each type of node; the types are those of the grammar
tree-sitter-tlaplus. Names stay unresolved until resolve.py. The grammar's nesting of operators is
not used: `a + b * c` is flattened and grouped again by precedence (precedence.py). A real number
becomes `Unevaluable`, so that a module which only mentions one loads.
"""

from __future__ import annotations

import re
from collections.abc import Callable

from tree_sitter import Node

from spectrace.core.base.source import Source, Span
from spectrace.core.tla.language import errors, syntax
from spectrace.core.tla.language.grammar import ARROW_HINT, parse_tree
from spectrace.core.tla.language.operators import OPERATORS, SYNONYMS
from spectrace.core.tla.language.precedence import Occurrence, Operand, group
from spectrace.core.tla.language.syntax import Construct, Expression, Parameter, Reference
from spectrace.core.tla.language.text import Code, blank_comments, parse_number
from spectrace.core.tla.semantics.terms import Kind, Location, string

# Tokens that tree-sitter names, but which carry no information.
_PUNCTUATION = frozenset(
    """def_eq set_in gets all_map_to maps_to langle_bracket rangle_bracket rangle_bracket_sub
    case_box case_arrow label_as bullet_conj bullet_disj header_line single_line double_line
    comment block_comment""".split()  # noqa: SIM905
)
_NAMED_SETS = {"nat_number_set": "Nat", "int_number_set": "Int", "real_number_set": "Real"}
_WORDS = ("identifier_ref", "prev_func_val", *_NAMED_SETS)
_SYMBOLS = ("infix_op_symbol", "prefix_op_symbol", "postfix_op_symbol")
_FACTS = ("identifier_ref", "bound_op", "prefixed_op", "subexpression", "module_ref")
_BASES = {"binary_number": 2, "octal_number": 8, "hex_number": 16}
_POSITIONS = {"langle_bracket": "<<", "rangle_bracket": ">>"}
_ESCAPES = {'"': '"', "\\": "\\", "n": "\n", "t": "\t", "r": "\r", "f": "\f"}
_CONSTRUCTS = {
    "finite_set_literal": Kind.SET,
    "tuple_literal": Kind.TUPLE,
    "set_of_functions": Kind.FUNCTION_SET,
    "if_then_else": Kind.IF,
    "step_expr_or_stutter": Kind.STEP_OR_STUTTER,
    "step_expr_no_stutter": Kind.CHANGING_STEP,
}


def parse_module(code: Code, *, any_numbers: bool = False) -> syntax.Module:
    """Parses one module into a syntax tree.

    Raises SpecErrors; unless `any_numbers`, also for a number that TLC cannot represent.
    """
    node = parse_tree(code)
    try:
        return _Reader(code, any_numbers).read_module(node)
    except RecursionError:
        deepest = max(node.children, key=lambda unit: unit.descendant_count)
        location = Location(code.source, code.span(deepest.start_point, deepest.start_point))
        raise errors.too_deep(location) from None


def parse_expression(source: Source, part: str | None = None) -> Expression:
    """Parses a text that must be exactly one expression. Raises SpecErrors.

    part: for one in a configuration, the text with blanks for its comments and all before it.
    """
    text = blank_comments(source) if part is None else part
    name = "Value" if part is None else "Configuration"  # which reports show
    code = Code(source, text, f"---- MODULE Expression ----\n{name} ==\n", "\n====")
    tree = parse_tree(code)
    units = _Reader(code).read_module(tree).units
    has_rest = bool(code.data[tree.end_byte :].strip())
    if has_rest or len(units) != 1 or not isinstance(units[0], syntax.Definition):
        start = len(text) - len(text.lstrip())
        line, column = text.count("\n", 0, start) + 1, start - text.rfind("\n", 0, start)
        location = Location(source, Span(line, column, line, column + 1))
        raise errors.error(errors.SYNTAX, "this is not one expression", location)
    return units[0].body


def unescape(text: str) -> str:
    """The value of a string literal, given with its quotes."""
    return re.sub(r"\\(.)", lambda escape: _ESCAPES.get(escape[1], escape[0]), text[1:-1])


def _children(node: Node) -> list[Node]:
    return [child for child in node.named_children if child.type not in _PUNCTUATION]


def _field(node: Node, name: str) -> Node:
    child = node.child_by_field_name(name)
    assert child is not None, (node.type, name)
    return child


def _fields(node: Node, name: str) -> list[Node]:
    return [child for child in node.children_by_field_name(name) if child.is_named]


class _Reader:
    """Reads the nodes of one module. `any_numbers`: skip numerals, so that none is too large.

    A unit is a declaration, definition or statement in a module or a LET. The `arities` of an
    operator have an entry for each parameter: 0 for a value, and otherwise the arity of the
    operator that it takes. So `F(x, G(_, _))` has `(0, 2)`.
    """

    def __init__(self, code: Code, any_numbers: bool = False) -> None:
        self.code = code
        self.any_numbers = any_numbers
        self.definition = ""
        """The name of the module's definition that is being read."""

    def locate(self, node: Node) -> Location:
        span = self.code.span(node.start_point, node.end_point)
        return Location(self.code.source, span, self.definition)

    def text_of(self, node: Node) -> str:
        """Returns the text of a node as it is written.

        The node's own text may differ, because grammar.py replaces some words before parsing.
        """
        return self.code.data[node.start_byte : node.end_byte].decode()

    def name_of(self, node: Node) -> str:
        """A name, or the ASCII spelling of a symbol."""
        if node.type in _SYMBOLS:
            return OPERATORS[node.named_children[0].type].spelling
        return _NAMED_SETS.get(node.type) or self.text_of(node)

    def read_module(self, node: Node) -> syntax.Module:
        name, *children = _children(node)
        module = syntax.Module(self.text_of(name), self.locate(name), [], [])
        for child in children:
            self.definition = ""
            if child.type == "extends":
                module.extends += map(self.read_word, _children(child))
            else:
                module.units += self.read_units(child)
        return module

    def read_units(self, node: Node) -> list[syntax.Unit]:
        match node.type:
            case "constant_declaration" | "variable_declaration":
                is_variable = node.type == "variable_declaration"
                return [
                    syntax.Declaration(name.name, name.location, name.arities, is_variable)
                    for name in map(self.read_parameter, _children(node))
                ]
            case "recursive_declaration":
                return [syntax.Recursive([self.read_parameter(name) for name in _children(node)])]
            case "local_definition":
                (unit,) = self.read_units(_children(node)[0])
                assert isinstance(unit, syntax.Definition | syntax.Instance)
                unit.is_local = True
                return [unit]
            case "operator_definition" | "function_definition":
                return [self.read_definition(node)]
            case "instance":
                return [self.read_instance(node, "", [])]
            case "module_definition":
                parameters = [self.read_parameter(name) for name in _fields(node, "parameter")]
                name = self.text_of(_field(node, "name"))
                return [self.read_instance(_field(node, "definition"), name, parameters)]
            case "assumption" | "theorem":
                return [self.read_statement(node)]
            case "module":
                return [self.read_module(node)]
            case "use_or_hide":
                self.check_hidden_facts(node)
                return []
        raise errors.error(errors.SYNTAX, "this cannot stand in a module", self.locate(node))

    def check_hidden_facts(self, node: Node) -> None:
        """Refuses a HIDE of anything but named facts. Apart from that, USE and HIDE are ignored."""
        # This is the first list after the keyword: the facts (`use_body_expr`), or else the DEF
        # part.
        body = _children(_children(node)[0])[0]
        if not self.text_of(node).startswith("HIDE") or body.type != "use_body_expr":
            return
        for fact in _children(body):
            if fact.type not in _FACTS or self.text_of(fact) in ("TRUE", "FALSE"):
                hint = "name a theorem or an assumption"
                raise errors.error(errors.SYNTAX, "this cannot be hidden", self.locate(fact), hint)

    def read_parameter(self, node: Node) -> Parameter:
        if node.type != "operator_declaration":
            return Parameter(self.name_of(node), self.locate(node), ())
        arity = sum(child.type == "placeholder" for child in node.named_children)
        return Parameter(self.name_of(_field(node, "name")), self.locate(node), (0,) * arity)

    def read_definition(self, node: Node) -> syntax.Definition:
        name_node = _field(node, "name")
        name = self.name_of(name_node)
        self.definition = self.definition or name
        location = self.locate(name_node)
        parameters = [self.read_parameter(child) for child in _fields(node, "parameter")]
        arities = tuple(len(parameter.arities) for parameter in parameters)
        is_function = node.type == "function_definition"
        body = self.read(_field(node, "definition"))
        if is_function:
            body = syntax.Binding(self.locate(node), Kind.FUNCTION, self.read_bounds(node), body)
        return syntax.Definition(name, location, arities, parameters, body, is_function)

    def read_instance(self, node: Node, name: str, parameters: list[Parameter]) -> syntax.Instance:
        target, *substitutions = _children(node)
        written = []
        for substitution in substitutions:
            declared, replacement = _children(substitution)
            written.append((self.read_word(declared), self.read(replacement)))
        arities = tuple(len(parameter.arities) for parameter in parameters)
        location = self.locate(node)
        return syntax.Instance(name, location, arities, parameters, self.read_word(target), written)

    def read_statement(self, node: Node) -> syntax.Statement:
        """Reads an assumption or a theorem. Only an ASSUME is checked; an AXIOM or a theorem is
        not."""
        name_node = node.child_by_field_name("name")
        self.definition = name = self.text_of(name_node) if name_node else ""
        body = self.read(_children(node)[1 if name_node else 0])
        location = self.locate(name_node) if name_node else body.location
        keyword = node.children[0].type
        is_checked = keyword in ("ASSUME", "ASSUMPTION")
        definition = syntax.Definition(name, location, (), [], body)
        return syntax.Statement(definition, is_checked, node.type == "theorem")

    def read(self, node: Node) -> Expression:
        reader = _READERS.get(node.type)
        if reader is None:
            raise errors.error(errors.SYNTAX, "this can only stand in a proof", self.locate(node))
        return reader(self, node)

    def read_all(self, nodes: list[Node]) -> list[Expression]:
        return [self.read(node) for node in nodes]

    def read_word(self, node: Node) -> Reference:
        return Reference(self.locate(node), self.name_of(node), [])

    def read_number(self, node: Node) -> Expression:
        text = self.text_of(node)
        location = self.locate(node)
        if self.any_numbers:
            return syntax.Unevaluable(location, "the module was only parsed")
        digits = text[2:] if node.type in _BASES else text
        return syntax.Literal(location, parse_number(digits, _BASES.get(node.type, 10), location))

    def read_real(self, node: Node) -> Expression:
        return syntax.Unevaluable(self.locate(node), "real numbers cannot be evaluated")

    def read_sequent(self, node: Node) -> Expression:
        return syntax.Unevaluable(self.locate(node), "ASSUME ... PROVE cannot be evaluated")

    def read_string(self, node: Node) -> Expression:
        for escape in re.findall(r"\\(.)", self.text_of(node)):
            if escape not in _ESCAPES:
                message = f"`\\{escape}` is no escape sequence"
                hint = "a backslash is written `\\\\`"
                raise errors.lexical_error(message, self.locate(node), hint)
        return syntax.Literal(self.locate(node), string(unescape(self.text_of(node))))

    def read_parentheses(self, node: Node) -> Expression:
        return self.read(_children(node)[0])

    def read_call(self, node: Node) -> Reference:
        name, *arguments = _children(node)
        spelling = self.name_of(name)
        # Negation is called `-.`, to tell it from subtraction.
        if spelling == "-" and len(arguments) == 1:
            spelling = "-."
        return Reference(self.locate(node), spelling, self.read_all(arguments))

    def read_operators(self, node: Node) -> Expression:
        """Flattens nested prefix and infix operators into the written order, and regroups them."""
        items: list[Occurrence | Operand] = []
        pending = [node]
        while pending:
            part = pending.pop()
            kind = part.type
            if kind in ("bound_infix_op", "bound_prefix_op"):
                pending += reversed(_children(part))
            elif kind in OPERATORS:
                is_prefix = not items or isinstance(items[-1], Occurrence)
                items.append(Occurrence(OPERATORS[kind], self.locate(part), is_prefix))
            else:
                operand = self.read(part)
                # The operand's own location leaves its parentheses out.
                location = self.locate(part) if kind == "parentheses" else operand.location
                items.append(Operand(operand, location))
        return group(items)

    def read_postfix(self, node: Node) -> Expression:
        operand, symbol = _children(node)
        return Reference(self.locate(node), OPERATORS[symbol.type].spelling, [self.read(operand)])

    def read_path(self, node: Node) -> Expression:
        """Reads a name with selectors, such as `I(a)!Op!2`."""
        prefix, last = _children(node)
        first, *rest = [self.read_selector(part) for part in [*prefix.named_children, last]]
        return Reference(self.locate(node), first.name, first.arguments, tuple(rest))

    def read_selector(self, node: Node) -> syntax.Selector:
        """Reads one part of a path such as `I(a)!Op!2`, between the exclamation marks.

        A part that has only arguments, as in `Op!(x)`, gets the name "".
        """
        if node.type in ("subexpr_component", "subexpr_tree_nav"):
            node = node.named_children[0]
        location = self.locate(node)
        if node.type in ("bound_op", "bound_nonfix_op"):
            call = self.read_call(node)
            return syntax.Selector(location, call.name, call.arguments)
        if node.type == "operator_args":
            return syntax.Selector(location, "", self.read_all(_children(node)))
        if node.type == "identifier_ref":
            written = self.text_of(node)
            return syntax.Selector(location, SYNONYMS.get(written, written), [])
        return syntax.Selector(location, _POSITIONS.get(node.type) or self.name_of(node), [])

    def read_construct(self, node: Node) -> Expression:
        if node.type == "set_of_functions":
            self.check_arrow(node)
        return Construct(self.locate(node), _CONSTRUCTS[node.type], self.read_all(_children(node)))

    def check_arrow(self, node: Node) -> None:
        r"""Refuses `[x \in S -> e]`, a slip for `|->` that the grammar takes for a set."""
        symbol = _children(node)[0].child_by_field_name("symbol")
        if symbol is not None and symbol.type == "in":
            arrow = next(child for child in node.children if child.type == "maps_to")
            message = "expected `|->`, but found `->`"
            raise errors.error(errors.SYNTAX, message, self.locate(arrow), ARROW_HINT)

    def read_fairness(self, node: Node) -> Expression:
        kind = Kind.WEAK_FAIRNESS if self.text_of(node).startswith("W") else Kind.STRONG_FAIRNESS
        return Construct(self.locate(node), kind, self.read_all(_children(node)))

    def read_list(self, node: Node) -> Expression:
        kind = Kind.AND if node.type == "conj_list" else Kind.OR
        items = self.read_all([_children(item)[0] for item in _children(node)])
        location = self.locate(node)
        location.span = location.span.to(items[-1].location.span)
        return Construct(location, kind, items)

    def read_record(self, node: Node) -> Expression:
        children = _children(node)
        fields: list[str] = []
        for child in children[::2]:
            if self.text_of(child) in fields:
                message = f"the field `{self.text_of(child)}` is given twice"
                raise errors.error(errors.DECLARED_TWICE, message, self.locate(child), "remove one")
            fields.append(self.text_of(child))
        kind = Kind.RECORD if node.type == "record_literal" else Kind.RECORD_SET
        return Construct(self.locate(node), kind, self.read_all(children[1::2]), tuple(fields))

    def read_key(self, node: Node, keys: list[Node]) -> Expression:
        """Reads the argument of a function. `f[a, b]` means `f[<<a, b>>]`."""
        if len(keys) == 1:
            return self.read(keys[0])
        return Construct(self.locate(node), Kind.TUPLE, self.read_all(keys))

    def read_field_name(self, node: Node) -> Expression:
        return syntax.Literal(self.locate(node), string(self.text_of(node)))

    def read_application(self, node: Node) -> Expression:
        function, *keys = _children(node)
        is_field = node.type == "record_value"
        key = self.read_field_name(keys[0]) if is_field else self.read_key(node, keys)
        return Construct(self.locate(node), Kind.APPLY, [self.read(function), key])

    def read_except(self, node: Node) -> Expression:
        function, *update_nodes = _children(node)
        updates = []
        for update in update_nodes:
            specifier, value = _children(update)
            path = [
                self.read_field_name(_children(step)[0])
                if step.type == "except_update_record_field"
                else self.read_key(step, _children(step))
                for step in _children(specifier)
            ]
            old = Parameter("@", self.locate(update), ())
            updates.append(syntax.Update(path, old, self.read(value)))
        return syntax.Except(self.locate(node), self.read(function), updates)

    def read_case(self, node: Node) -> Expression:
        arms: list[tuple[Expression | None, Expression]] = []
        for arm in _children(node):
            *condition, value = self.read_all(_children(arm))
            arms.append((condition[0] if condition else None, value))
        return syntax.Case(self.locate(node), arms)

    def read_let(self, node: Node) -> Expression:
        *definitions, body = _children(node)
        units = [unit for definition in definitions for unit in self.read_units(definition)]
        return syntax.Let(self.locate(node), units, self.read(body))

    def read_lambda(self, node: Node) -> Expression:
        *names, body = _children(node)
        parameters = [self.read_parameter(name) for name in names]
        return syntax.Lambda(self.locate(node), parameters, self.read(body))

    def read_label(self, node: Node) -> Expression:
        name, *names, body = _children(node)
        parameters = [self.read_word(name) for name in names]
        return syntax.Label(self.locate(node), self.text_of(name), parameters, self.read(body))

    def read_bound(self, node: Node) -> syntax.Bound:
        names = _fields(node, "intro")
        is_tuple = names[0].type == "tuple_of_identifiers"
        if is_tuple:
            names = _children(names[0])
        domain = node.child_by_field_name("set")
        parameters = [self.read_parameter(name) for name in names]
        return syntax.Bound(parameters, is_tuple, self.read(domain) if domain else None)

    def read_bounds(self, node: Node) -> list[syntax.Bound]:
        children = node.named_children
        return [self.read_bound(child) for child in children if child.type == "quantifier_bound"]

    def read_binding(self, node: Node) -> Expression:
        r"""Reads a quantifier, a CHOOSE, a set comprehension or a function `[x \in S |-> e]`."""
        children = _children(node)
        # Without a `quantifier_bound` child, as in `\A x : P`, the node itself has the names.
        bounds = self.read_bounds(node) or [self.read_bound(node)]
        # The kind of a quantifier is told by its first child, the symbol. Only in `{e : x \in S}`
        # does the body come first.
        kind = _BINDINGS.get(node.type) or _BINDINGS[children[0].type]
        body = self.read(children[0] if kind is Kind.MAP else children[-1])
        is_temporal = children[0].type.startswith("temporal_")
        return syntax.Binding(self.locate(node), kind, bounds, body, is_temporal)


_BINDINGS = {
    "choose": Kind.CHOOSE,
    "set_filter": Kind.FILTER,
    "set_map": Kind.MAP,
    "function_literal": Kind.FUNCTION,
    "forall": Kind.FORALL,
    "exists": Kind.EXISTS,
    "temporal_forall": Kind.FORALL,
    "temporal_exists": Kind.EXISTS,
}
_READERS: dict[str, Callable[[_Reader, Node], Expression]] = {
    **dict.fromkeys([*_WORDS, *_SYMBOLS], _Reader.read_word),
    **dict.fromkeys(["nat_number", *_BASES], _Reader.read_number),
    **dict.fromkeys(_CONSTRUCTS, _Reader.read_construct),
    **dict.fromkeys(_BINDINGS, _Reader.read_binding),
    "bounded_quantification": _Reader.read_binding,
    "unbounded_quantification": _Reader.read_binding,
    "real_number": _Reader.read_real,
    "assume_prove": _Reader.read_sequent,
    "string": _Reader.read_string,
    "parentheses": _Reader.read_parentheses,
    "bound_op": _Reader.read_call,
    "bound_nonfix_op": _Reader.read_call,
    "bound_infix_op": _Reader.read_operators,
    "bound_prefix_op": _Reader.read_operators,
    "bound_postfix_op": _Reader.read_postfix,
    "prefixed_op": _Reader.read_path,
    "subexpression": _Reader.read_path,
    "fairness": _Reader.read_fairness,
    "conj_list": _Reader.read_list,
    "disj_list": _Reader.read_list,
    "record_literal": _Reader.read_record,
    "set_of_records": _Reader.read_record,
    "function_evaluation": _Reader.read_application,
    "record_value": _Reader.read_application,
    "except": _Reader.read_except,
    "case": _Reader.read_case,
    "let_in": _Reader.read_let,
    "lambda": _Reader.read_lambda,
    "label": _Reader.read_label,
}
