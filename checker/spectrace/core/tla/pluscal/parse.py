"""Parses a PlusCal algorithm in either syntax, with `begin` and `end` or with braces.

One recursive-descent parser reads both, and `has_braces` selects the delimiters. Expressions are
not parsed: in `x := y + 1;`, the tokens up to the semicolon are kept as text, since the TLA+ parser
reads them in the translation.

    if x > 0 then a: y := 1; end if;        without braces
    if (x > 0) { a: y := 1; };              with braces

The algorithm stands in a comment of a TLA+ module. The result is the tree of syntax.py, in which a
`Routine` is a process, a procedure, or the body of an algorithm without processes.
"""

from __future__ import annotations

from collections.abc import Callable

from spectrace.core.base.errors import SpecErrors
from spectrace.core.base.source import Source
from spectrace.core.tla.pluscal import syntax
from spectrace.core.tla.pluscal.layout import Line, Text, quote_tokens
from spectrace.core.tla.pluscal.options import Options
from spectrace.core.tla.pluscal.syntax import Algorithm, Block, Label, Routine, Statement, Variable
from spectrace.core.tla.pluscal.tokens import (
    CLOSING,
    LABELS,
    NAME,
    OPENING,
    SYNTAX,
    Token,
    read_tokens,
)

_ASSIGN = (":=", "≔")
_PARALLEL = ("||", "‖")
_IN = ("\\in", "∈")
_VARIABLES = ("variable", "variables")
_QUANTIFIERS = ("\\A", "\\E", "\\forall", "\\exists", "∀", "∃")
_BLOCK_ENDS = ("end", "else", "elsif", "or")
_SECTIONS = ("begin", "define", "procedure", "process", "fair")
_STATEMENTS = ("if", "either", "while", "with", "call", "return", "goto", "print", "assert", "skip")
_KEYWORDS = frozenset([*_VARIABLES, *_BLOCK_ENDS, *_SECTIONS, *_STATEMENTS, "do", "then"])
# These end an expression. The empty token is the end of the comment.
_SEPARATORS = frozenset([*_ASSIGN, *_PARALLEL, ";", ""])
# A semicolon may be left out before these.
_NEED_NO_SEMICOLON = frozenset([*_BLOCK_ENDS, *_SECTIONS, "macro", "do", "{", "}"])
_SIMPLE = {
    "await": syntax.Await,
    "when": syntax.Await,
    "print": syntax.Print,
    "assert": syntax.Assert,
}


def parse_algorithm(source: Source, start: int, options: Options) -> Algorithm:
    """Parses the algorithm whose `--` is at the offset `start`. Raises SpecErrors."""
    return _Parser(source, start + len("--"), options).parse_algorithm()


class _Reader:
    """Reads tokens and expressions."""

    def __init__(self, source: Source, start: int) -> None:
        self.tokens = read_tokens(source, start)
        self.ahead: list[Token] = []

    def peek(self, distance: int = 0) -> Token:
        while len(self.ahead) <= distance:
            self.ahead.append(next(self.tokens))
        return self.ahead[distance]

    def take(self) -> Token:
        self.peek()
        return self.ahead.pop(0)

    def sees(self, *texts: str) -> bool:
        return self.peek().text in texts

    def accept(self, *texts: str) -> Token | None:
        return self.take() if self.sees(*texts) else None

    def expect(self, *texts: str) -> None:
        """Reads these tokens, one after the other."""
        for text in texts:
            if not self.accept(text):
                raise self.unexpected(f"`{' '.join(texts)}`")

    def unexpected(self, expected: str, hint: str | None = None) -> SpecErrors:
        token = self.peek()
        found = f"`{token.text}`" if token.text else "the end of the algorithm's comment"
        return token.error(SYNTAX, f"expected {expected}, found {found}", hint)

    def read_name(self, what: str) -> Token:
        if not NAME.fullmatch(self.peek().text):
            raise self.unexpected(what)
        return self.take()

    def read_semicolon(self) -> None:
        if not self.sees(*_NEED_NO_SEMICOLON) and not self.accept(";"):
            raise self.unexpected("`;`", "statements are separated by `;`, also after `}`")

    def read_separator(self) -> None:
        if not self.accept(","):
            self.read_semicolon()

    def read_list[T](self, read_item: Callable[[], T]) -> list[T]:
        """Reads a list in parentheses, whose items are separated by commas."""
        self.expect("(")
        items: list[T] = []
        while not self.accept(")"):
            if items and not self.accept(","):
                raise self.unexpected("`,` or `)`")
            items.append(read_item())
        return items

    def read_expression(self) -> Text:
        expression = self.read_text()
        if not expression:
            raise self.unexpected("an expression")
        return expression

    def read_text(self, ends_at_comma: bool = True) -> Text:
        r"""Reads the tokens up to a separator, a keyword, or a bracket that they did not open.

        A keyword may be the name of a field, as in `r.end`. A comma does not end the text inside
        brackets or between a quantifier and its colon, as in `\A x, y \in S : P`.
        """
        tokens: list[Token] = []
        brackets: list[Token] = []
        in_quantifier = False
        while True:
            text = self.peek().text
            may_be_field = bool(tokens) and tokens[-1].text in (".", "[", ",")
            if text in _SEPARATORS or (text in _KEYWORDS and not may_be_field):
                break
            if not brackets:
                if text in CLOSING or (text == "," and ends_at_comma and not in_quantifier):
                    break
                in_quantifier = text in _QUANTIFIERS or (in_quantifier and text != ":")
            tokens.append(self.take())
            if text in OPENING:
                brackets.append(tokens[-1])
            elif text in CLOSING:
                brackets.pop()
        if brackets:
            raise self._unclosed(brackets[-1])
        if in_quantifier:
            raise self.unexpected("the `:` of a quantifier")
        return quote_tokens(tokens)

    def _unclosed(self, bracket: Token) -> SpecErrors:
        end = self.peek()
        hint = None
        if end.text in _KEYWORDS:
            hint = f"`{end.text}` is a keyword of PlusCal, which ends an expression"
        elif bracket.text == "{":
            hint = "if it begins a block, put `;` before it"
        message = (
            f"this `{bracket.text}` is still open where the expression ends, in line {end.line}"
        )
        return bracket.error(SYNTAX, message, hint)


class _Parser(_Reader):
    def __init__(self, source: Source, start: int, options: Options) -> None:
        super().__init__(source, start)
        self.options = options
        self.algorithm = Algorithm(self.peek())
        self.has_braces = False
        self.calls: list[str] = []  # `Routine.calls` of the routine that is being parsed

    def parse_algorithm(self) -> Algorithm:
        algorithm = self.algorithm
        algorithm.is_fair = bool(self.accept("fair"))
        self.expect("algorithm")
        # The name may have letters, digits and underscores.
        if not self.take().text.replace("_", "a").isalnum():
            raise algorithm.token.error(SYNTAX, "this algorithm has no name")
        self.has_braces = bool(self.accept("{"))
        algorithm.variables = self.parse_variables()
        if self.accept("define"):
            if self.has_braces:
                self.expect("{")
            algorithm.definitions = self.read_text(ends_at_comma=False)
            self.read_end("define")
            self.read_semicolon()
        while self.accept("macro"):
            algorithm.macros.append(self.parse_macro())
        while self.sees("procedure"):
            algorithm.procedures.append(self.parse_procedure())
        if self.options.version == 1.5 and self.sees("fair"):
            self.read_old_fairness()
        while self.sees("fair", "process"):
            algorithm.processes.append(self.parse_process())
        if not algorithm.processes:
            algorithm.processes.append(self.parse_main())
        self.read_end("algorithm")
        return algorithm

    def read_old_fairness(self) -> None:
        """Reads a `fair` before the body of an algorithm without processes, as in version 1.5."""
        # The `fair` of `fair process` or `fair + process` is left to `parse_process`.
        if "process" not in (self.peek(1).text, self.peek(2).text):
            self.take()
            self.accept("+")
            self.algorithm.is_fair = True

    def read_begin(self) -> None:
        begin = "{" if self.has_braces else "begin"
        if not self.accept(begin):
            hint = "the order is: variables, define, macros, procedures, then processes or a body"
            is_misplaced = self.sees(*_VARIABLES, *_SECTIONS[1:], "macro")
            raise self.unexpected(f"`{begin}`", hint if is_misplaced else None)

    def read_end(self, keyword: str) -> None:
        self.expect(*(["}"] if self.has_braces else ["end", keyword]))

    def read_in_parentheses[T](self, read: Callable[[], T]) -> T:
        """Calls `read`, between parentheses if the algorithm is in the syntax with braces."""
        if not self.has_braces:
            return read()
        self.expect("(")
        result = read()
        self.expect(")")
        return result

    def parse_variables(self, allows_sets: bool = True) -> list[Variable]:
        r"""Parses a `variables` section, if one follows. `allows_sets` permits `x \in S`."""
        variables = []
        if self.accept(*_VARIABLES):
            while not self.sees(*_SECTIONS, "macro", "{"):
                variables.append(self.parse_variable(allows_sets))
                self.read_separator()
        return variables

    def parse_variable(self, allows_sets: bool = False) -> Variable:
        if self.sees(*_VARIABLES):
            raise self.unexpected("a variable", "one `variables` declares them all")
        name = self.read_name("a variable")
        if self.sees(*_IN) and not allows_sets:
            raise self.unexpected("`=`", "a variable of a procedure has only one initial value")
        if self.sees(*_ASSIGN):
            raise self.unexpected("`=`")
        if self.sees("=", *_IN):
            return self.parse_value(name)
        self.algorithm.has_default_value = True
        return Variable(name, name.text, (Line(syntax.DEFAULT_VALUE, name.line),))

    def parse_binding(self) -> Variable:
        r"""Parses `x = e` or `x \in S`, in a `with` or in the head of a process."""
        return self.parse_value(self.read_name("a name"))

    def parse_value(self, name: Token) -> Variable:
        relation = self.accept("=", *_IN)
        if not relation:
            raise self.unexpected("`=` or `\\in`")
        return Variable(name, name.text, self.read_expression(), relation.text in _IN)

    def parse_macro(self) -> syntax.Macro:
        name = self.read_name("the name of a macro")
        parameters = self.read_list(lambda: self.read_name("a parameter").text)
        self.read_begin()
        body = self.parse_statements()
        self.read_end("macro")
        self.accept(";")
        return syntax.Macro(name, parameters, body)

    def parse_procedure(self) -> Routine:
        procedure = Routine("procedure", self.take(), self.read_name("a name").text)
        procedure.parameters = self.read_list(self.parse_variable)
        procedure.variables = self.parse_variables(allows_sets=False)
        self.parse_body(procedure)
        self.read_end("procedure")
        self.accept(";")
        return procedure

    def parse_process(self) -> Routine:
        fairness = ""
        if self.accept("fair"):
            fairness = "SF" if self.accept("+") else "WF"
        keyword = self.peek()
        self.expect("process")
        head = self.read_in_parentheses(self.parse_binding)
        process = Routine("process", keyword, head.name, identity=head.value, is_set=head.is_set)
        process.fairness = fairness
        process.variables = self.parse_variables()
        self.parse_body(process)
        self.read_end("process")
        self.accept(";")
        return process

    def parse_main(self) -> Routine:
        main = Routine("algorithm", self.peek(), "")
        self.parse_body(main)
        if self.has_braces:
            self.expect("}")
        return main

    def parse_body(self, routine: Routine) -> None:
        """Parses the start and the statements of a routine's body. The caller reads its end."""
        self.calls = routine.calls
        self.read_begin()
        routine.body = self.parse_statements()

    def parse_statements(self) -> Block:
        """Parses statements up to the end of their block. A block in braces cannot be empty."""
        block: Block = []
        while not (self.sees("}") and block if self.has_braces else self.sees(*_BLOCK_ENDS)):
            block += self.parse_labelled()
        return block

    def parse_branch(self) -> Block:
        """Parses a body or a branch. With braces, that is one statement or one block."""
        return self.parse_labelled() if self.has_braces else self.parse_statements()

    def parse_filled_branch(self) -> Block:
        block = self.parse_branch()
        if not block:
            raise self.unexpected("a statement", "`skip` does nothing")
        return block

    def parse_labelled(self) -> Block:
        """One statement or a block in braces, with its label if it has one."""
        label = self.parse_label()
        if self.has_braces and self.accept("{"):
            block = self.parse_statements()
            self.expect("}")
            self.read_semicolon()
        else:
            block = [self.parse_statement()]
        if label and block[0].label:
            raise block[0].label.token.error(LABELS, "this statement has two labels")
        block[0].label = block[0].label or label
        return block

    def parse_label(self) -> Label | None:
        """Parses `a:`, if a label follows. `a:+` and `a:-` change the fairness of its step."""
        if not NAME.fullmatch(self.peek().text) or self.peek(1).text != ":":
            return None
        name = self.take()
        if name.text in (syntax.DONE, syntax.ERROR, *_STATEMENTS, *_BLOCK_ENDS, *_SIMPLE):
            hint = "the word has its own meaning in PlusCal"
            raise name.error(LABELS, f"`{name.text}` cannot be a label", hint)
        self.take()
        fairness = self.accept("+", "-")
        return Label(name.text, name, fairness.text if fairness else "")

    def parse_statement(self) -> Statement:
        if self.sees(*_KEYWORDS) and not self.sees(*_STATEMENTS):
            raise self.unexpected("a statement")
        token = self.read_name("a statement")
        statement: Statement
        match token.text:
            case "if":
                statement = self.parse_if(token)
            case "either":
                statement = self.parse_either(token)
            case "while":
                statement = self.parse_while(token)
            case "with":
                if self.has_braces:
                    self.expect("(")
                statement = self.parse_with(token)
            case "call":
                return self.parse_call(token)
            case _:
                statement = self.parse_simple(token)
                self.read_semicolon()
                return statement
        # Only compound statements get here. With braces, their last branch has read their end.
        if not self.has_braces:
            self.read_end(token.text)
            self.read_semicolon()
        return statement

    def parse_simple(self, token: Token) -> Statement:
        if token.text in _SIMPLE:
            return _SIMPLE[token.text](token, self.read_expression())
        if token.text == "skip":
            return syntax.Skip(token)
        if token.text == "return":
            return syntax.Return(token)
        if token.text == "goto":
            goto = self.parse_goto(token)
            self.algorithm.goto_targets.add(goto.target)
            return goto
        if self.sees("("):
            return syntax.MacroCall(token, token.text, self.read_list(self.read_expression))
        assignments = [self.parse_assignment(token)]
        while self.accept(*_PARALLEL):
            assignments.append(self.parse_assignment(self.read_name("a variable")))
        return syntax.Assign(token, assignments)

    def parse_assignment(self, variable: Token) -> syntax.Assignment:
        selector = self.read_text() if self.sees("[", ".") else ()
        if not self.accept(*_ASSIGN):
            raise self.unexpected(f"`:=` in an assignment to `{variable.text}`")
        return syntax.Assignment(variable.text, selector, self.read_expression())

    def parse_goto(self, token: Token) -> syntax.Goto:
        is_quoted = self.peek().text.startswith('"')
        target = self.take() if is_quoted else self.read_name("a label")
        return syntax.Goto(token, target.text.strip('"'))

    def parse_call(self, token: Token) -> syntax.Call:
        """Parses a `call`, together with a `return` or `goto` that directly follows it."""
        name = self.read_name("the name of a procedure").text
        call = syntax.Call(token, name, self.read_list(self.read_expression))
        self.calls.append(name)
        self.read_semicolon()
        if keyword := self.accept("return", "goto"):
            is_goto = keyword.text == "goto"
            call.then = self.parse_goto(keyword) if is_goto else syntax.Return(keyword)
            self.read_semicolon()
        return call

    def parse_if(self, token: Token) -> syntax.If:
        test = self.read_in_parentheses(self.read_expression)
        if not self.has_braces:
            self.expect("then")
        then = self.parse_branch()
        otherwise: Block = []
        if self.accept("else"):
            otherwise = self.parse_branch()
        elif not self.has_braces and self.sees("elsif"):
            otherwise = [self.parse_if(self.take())]
        return syntax.If(token, test, blocks=[then, otherwise])

    def parse_either(self, token: Token) -> syntax.Either:
        blocks = [self.parse_filled_branch()]
        while self.accept("or"):
            blocks.append(self.parse_filled_branch())
        if len(blocks) == 1:
            raise token.error(SYNTAX, "this `either` has no `or`")
        return syntax.Either(token, blocks=blocks)

    def parse_while(self, token: Token) -> syntax.While:
        test = self.read_in_parentheses(self.read_expression)
        if not self.has_braces:
            self.expect("do")
        return syntax.While(token, test, blocks=[self.parse_filled_branch()])

    def parse_with(self, token: Token) -> syntax.With:
        """Parses a `with`. Each further name becomes a `with` inside the one before."""
        bound = self.parse_binding()
        end = ")" if self.has_braces else "do"
        if not self.accept(",", ";") and not self.sees(end):
            raise self.unexpected(f"`{end}`")
        if self.accept(end):
            body = self.parse_filled_branch()
        else:
            body = [self.parse_with(self.peek())]
        return syntax.With(token, bound.value, bound.name, bound.is_set, blocks=[body])
