"""Tables of common syntax errors, mostly habits from other languages, with their hints.

When a spec does not parse, explain.py looks here before it falls back to a list of the expected
tokens. So `a && b` gets the message that `&&` is not an operator, and a hint at `and`. The
tables are consulted only at the place of an error, so their patterns can be loose. For the same
reason, a hint never quotes or rewrites the user's text.
"""

from __future__ import annotations

from spectrace.core.spec.language.hints import did_you_mean

# Hints for keywords of other languages at the start of a line.
SYNONYMS = {
    **dict.fromkeys(["when", "guard", "await", "precondition"], did_you_mean("require")),
    **dict.fromkeys(
        ["constant", "constants", "parameter"],
        "`const` names a value; `param` declares one that instances set",
    ),
    **dict.fromkeys(["variable", "variables", "vars", "state"], did_you_mean("var")),
    **dict.fromkeys(["struct", "datatype"], did_you_mean("record")),
    **dict.fromkeys(["property", "safety", "always", "theorem"], did_you_mean("invariant")),
    **dict.fromkeys(["broadcast", "emit"], did_you_mean("send")),
    **dict.fromkeys(["dial", "connect", "connects"], "`dials Server` makes a process a client"),
    **dict.fromkeys(["disconnect", "hangup"], "`close p` closes the current connection to p"),
    **dict.fromkeys(["func", "function", "fn", "let", "pred", "predicate"], did_you_mean("def")),
    "loop": "`while` and `for` repeat statements; in `steps`, `while` repeats actions",
    **dict.fromkeys(
        ["VARIABLE", "VARIABLES"], "`var x: T = …` declares a variable with its initial value"
    ),
    **dict.fromkeys(
        ["CONSTANT", "CONSTANTS"],
        "`param n: int` is a number that instances set, `sort Node` a set of identities",
    ),
    **dict.fromkeys(
        ["Init", "init", "initially"],
        "a variable has its initial value where it is declared: `var x: T = …`",
    ),
    **dict.fromkeys(
        ["Next", "Spec"], "each `action` is a step of the protocol; no formula combines them"
    ),
    **dict.fromkeys(
        ["EXTENDS", "LOCAL"], "the built-ins need no import; `spectrace guide` lists it"
    ),
    **dict.fromkeys(["UNCHANGED", "unchanged", "frame"], "what is not assigned stays as it is"),
    **dict.fromkeys(
        ["temporal", "ltl", "eventually", "fairness"],
        "`liveness NAME: always eventually P`, and `fair action`",
    ),
    **dict.fromkeys(["val", "pure"], "`def f(a: T) = …` names a value"),
    **dict.fromkeys(
        ["macro", "inline", "procedure", "call"],
        "`def f(a: T)` with a block defines a procedure, and the statement `f(x)` calls it",
    ),
    **dict.fromkeys(
        ["nondet", "any", "pick", "oneof", "with"], "`choose x in S` chooses any element"
    ),
    **dict.fromkeys(
        ["proctype", "active", "machine", "actor", "role", "fair_process"],
        "`process NAME` has a process for each identity of the sort NAME",
    ),
    **dict.fromkeys(
        ["from", "use", "include", "INSTANCE"],
        "`import queue` defines the names `queue.put` and so on",
    ),
    **dict.fromkeys(["module", "MODULE", "spec"], "`protocol NAME` begins a spec"),
    "goto": "`break`, `continue` and `return` jump within a step",
    **dict.fromkeys(
        ["view", "VIEW"], "`view x, y` in an instance: only these values distinguish its states"
    ),
    **dict.fromkeys(
        ["bound", "constraint", "CONSTRAINT", "ACTION_CONSTRAINT"],
        "`bound EXPR` in an instance; with primes it constrains steps",
    ),
    **dict.fromkeys(["reply", "respond"], "`on Req from c` names the sender, for `send Ack to c`"),
}

# The statements of Python that a spec lacks, by their first word, with the reason.
PYTHON_STATEMENTS = {
    "match": "a bare name in a `case` would match anything; test each case with `if` and `elif`",
    **dict.fromkeys(
        ["try", "except", "finally", "raise"],
        "an evaluation error ends the check; test for it first, with `if` or `require`",
    ),
    "class": "`record` declares a value with fields, `enum` names values, and `process` has state",
    **dict.fromkeys(["global", "nonlocal"], "a step assigns declared variables without it"),
    **dict.fromkeys(["yield", "async"], "a step is atomic; `steps` has actions in order"),
    "with": "a step is atomic, so it needs no lock",
    "print": "a step has no output; a counterexample shows every change",
}

IN_STEPS = {  # hints for a wrong first word directly inside `steps`
    **dict.fromkeys(
        ["require", "when", "wait", "receive"],
        "`await EXPR` waits for a condition, `on M` for a message",
    ),
    **dict.fromkeys(["goto", "return"], "`if`, `while` and `break` say which step is next"),
    **dict.fromkeys(["loop", "repeat", "forever"], "here it is `while true`"),
    **dict.fromkeys(["step", "atomic", "label"], "here it is `action`"),
    "for": "`while` repeats steps",
}

FOREIGN_COMMENT = r"//|/\*|\\\*|\(\*|--\s+[a-zA-Z]"
NEGATION = "`not` negates, and binds less tightly than a comparison"
NO_COMMENT = "this does not begin a comment", "comments begin with `#`"

# Each entry has a regex for the text of the line before the error (its group is underlined too), a
# regex for the text at the error, the message and the hint. The first entry that matches is used.
COMMON_ERRORS: list[tuple[str, str, str, str]] = [
    (r"", FOREIGN_COMMENT, *NO_COMMENT),
    (r"^\s*(?:durable|ghost)\s+(var)\s+$", r"\w+", "`var` is not needed here", "leave out `var`"),
    (
        r"^\s*(?:def|action|on)\s+\w+\((self)$",
        r"[,)]",
        "`self` is no parameter",
        "leave it out: a process knows `self`, and an `action` is a step that it may take",
    ),
    (
        r"^(?:invariant|lemma|reachable|liveness)\b(?:\s+\w+)?\s*$",
        r"",
        "a property has a name, and then a `:`",
        "as in `invariant Safe: x < 3`",
    ),
    (
        r"\b([WS]F_)[^#]*$",
        r"",
        "fairness is not written as a formula",
        "`fair action A`, or `strongly fair action A`",
    ),
    (
        r"^\s*(?:(?:el)?if\b[^:]+|else):\s+$",
        r"\w",
        "a block begins below",
        "indent it on the next line",
    ),
    (r"^\s*send .+ $", r"if\b", "a message is not a value", "`send` one in each branch of an `if`"),
    (r"", r"\?\.\w", "`?.` is not an operator", "`x and x.f` is none if x is"),
    (
        r"",
        r'"""',
        "a docstring is one line among statements",
        "elsewhere, begin each line with `#`",
    ),
    (
        r"^\s*assert\b.*,\s*$",
        r"\S",
        "the message of `assert` is plain text",
        'as in `assert n > 0, "empty"`',
    ),
    (
        r"(?:[(\[{,]|^\s*let)\s*$",
        r"\*",
        "`*` does not unpack here",
        "`a, *rest = q` splits a sequence; `+` joins sequences, and `|` sets or dictionaries",
    ),
    (
        r"\(\s*\w+\s*$",
        r":=",
        "an expression cannot assign",
        "`let` names a value, on a line before",
    ),
    (r"\d$", r"\.\d", "there are no fractions", "count in a smaller unit"),
    (r"(&)$", r"&", "`&&` is not an operator", "here it is `and`"),
    (r"(\|)$", r"\|", "`||` is not an operator", "here it is `or`"),
    (r"", r"!(?!=)", "`!` is not an operator", NEGATION),
    (r"", r"~", "`~` is not an operator", NEGATION),
    (
        r"",
        r"<?->",
        "`->` is only allowed in a map type",
        "write `implies`, or `==` for equivalence",
    ),
    (r"", r"=>", "`=>` is not an operator", "here it is `implies`"),
    (r"(<=)$", r">", "`<=>` is not an operator", "here it is `==`"),
    (
        r"",
        r"<<",
        "`<<…>>` is TLA+ syntax for a tuple",
        "`(a, b)` is a tuple, and `[a, b]` a sequence",
    ),
    (r"(<)$", r">", "`<>` is not an operator", "here it is `!=`"),
    (r"", r"/\\", r"`/\` is not an operator", "here it is `and`"),
    (r"", r"\\/", r"`\/` is not an operator", "here it is `or`"),
    (
        r"",
        r"\\(in|notin|cup|cap|union|intersect|subseteq|setminus"
        r"|E|A|exists|forall|land|lor|lnot|neg|o|X|times)\b",
        "names with `\\` are TLA+ syntax",
        "here: `in`, `not in`, `|`, `&`, `subset`, `-`, `exists`, `forall`, `and`, `or`",
    ),
    (
        r"\b(CHOOSE)\s+$",
        r"\w",
        "`CHOOSE` is not an operator",
        "`choose x in S where P` is a statement; `min(S)` is a value",
    ),
    (
        r"\b(?:invariant|liveness|step|reachable)\b.*(?:^|[\s(])$",
        r"<>|\[\]\s*[(<\[]",
        "temporal operators are written as words",
        "`liveness NAME: always eventually P`",
    ),
    (
        r"\b(invariant|step|reachable)\b.*:\s*(?:eventually|always)\s*$",
        r".",
        "an invariant is about one state",
        "`liveness NAME: eventually P`",
    ),
    (r"\b(ENABLED)\s+$", r"\w", "`ENABLED` is not an operator", "here it is `enabled`"),
    (
        r"\b(lambda)\s*(?:\w+\s*,\s*)?(?:\([\w, ]*\))?$",
        r"[\w:]",
        "the parameters of a `lambda` are plain names",
        "`lambda p: p[0]`, `lambda total, x: total + x`",
    ),
    (
        r"\bfor\b[^()\[\]{}]*(?:(?:\([^()]*\)|\[[^\[\]]*\])[^()\[\]{}]*)*$",
        r",\s*(?:key|default)\s*=",
        "a generator needs brackets before another argument",
        "`max((x for x in S if c), default = 0)`",
    ),
    (
        r"\[[^\]]*:[^\]]*$",
        r":\s*-?\w+\]",
        "a slice has no step",
        "`reversed(q)`, or `[q[i] for i in indices(q) if c]`",
    ),
    (
        r"\bchoose\s+$",
        r"\(",
        "`choose` does not unpack tuples",
        "write `choose p in S`, and then `let a, b = p`",
    ),
    (
        r"^\s*record\s+\w+$",
        r"\s*(#.*)?$",
        "the fields are missing",
        "a record without fields is `Stop()`, and so is its value",
    ),
    (
        r"(?:^|[:,])\s*view\s+\w.*,\s*"
        r"(?:(?:fault|bound|hide|volatile|durable|network|(?:un)?fair|states|orbits)\s+|\w+\s*)$",
        r"=(?!=)|\w+",
        "a view takes the rest of its line",
        "write the next item on its own line",
    ),
    (r"\bsent\b.*\bfrom\s+\S+\s+$", r"to\b", "`to` comes before `from`", "`sent M to b from a`"),
    (r"", r"/", "`/` is not an operator", "there are only integers, and `//` rounds down"),
    (r"(\*)$", r"\*", "`**` is not an operator", "there are no powers"),
    (
        r"(?:^\s*choose|\bfor)\s+\w+\s*$",
        r":",
        "the elements come from a set",
        "`in` comes before it; a type name is the set of its values",
    ),
    (r"", r"(\+\+|--)", "`++` and `--` are not operators", "write `x += 1`"),
    (r"^\s*else\s+$", r"if\b", "`else if` is one word", "here it is `elif`"),
    (r"^\s*(?:elseif|elsif|elsewhen)\b.*$", r".*", "`else if` is one word", "write `elif`"),
    (r"^\s*let\s+\w+\s*(:)$", r"=", "`let` binds a name and does not assign", "here it is `=`"),
    (
        r"^\s*(?:param|type|enum|var|durable|ghost|def)\b.*$",
        r":=",
        "`:=` is for assignments in actions",
        "here it is `=`",
    ),
    (r"^\s*(?:var|durable|ghost|param)\s+\w+\s*$", r"=", "the type is missing", "`x: T = …`"),
    (r"^\s*(?:var|durable|ghost)\s+\w+\s*$", r"in\b", "the type is missing", "`x: T in S`"),
    (
        r"^\s*(?:var|durable|ghost)\s+\w+\s*:[^=]*$",
        r"where\b",
        "`where` chooses among values",
        "`x: T in S where …`",
    ),
    (
        r"^\s*import\s.*$",
        r"\(",
        "each argument of an import goes on its own line",
        "`Item = Job`, indented below `import queue`",
    ),
    (r"^\s*sort\s+\w+\s*$", r"=", "an instance gives a sort its size", "`instance small: X = 3`"),
    (r"^\s*(skip|noop|nothing)$", r"\s*(#.*)?$", "unknown statement", "`pass` does nothing"),
    (
        r"^\s*(?:require|if|elif|invariant|lemma|step|reachable|terminal|assume)\b.*$",
        r"=(?![=>])",
        "`=` does not compare",
        "here it is `==`",
    ),
    (r"^\s*def\b[^=]*=.*$", r"=(?![=>])", "`=` does not compare", "here it is `==`"),
    (
        r"^\s*[\w.\[\]']+\s*$",
        r"==",
        "the result of this comparison is unused",
        "write `:=` to assign, or `require` before it",
    ),
    (r":=.*$", r"=(?![=>])", "`=` does not compare", "here it is `==`"),
    (
        r"\b(?:forall|exists)\b[^.]*$",
        r":|\s*(#.*)?$",
        "the body of a quantifier follows a `.`",
        "`forall x: T. …`",
    ),
    (
        r"\b(?:forall|exists)\s+[\w, ]+$",
        r"\.",
        "the bound names need a type or a set",
        "`forall x: T. …` for a type, `forall x in S. …` for a set",
    ),
    (
        r"\b(?:forall|exists)\s+[^.]*:\s*\w+\s*(?:,\s*\w+\s*)?$",
        r"([(\[=<>!+\-*%&|]|and\b|or\b|implies\b)=?",
        "the body of a quantifier follows a `.`",
        "`forall x: T. …`",
    ),
    (
        r"\bif\b.*$",
        r"then\b",
        "there is no `then`",
        "`a if c else b` is a value; a statement is `if c` with an indented block",
    ),
    (r"^\s*instance\b.*(=)$", r"=", "`==` compares", "here it is `=`"),
    (
        r"^\s*(?:case|switch)\b.*$",
        r".*",
        "there is no `match`",
        "`if x in Req` … `elif x in Ack` … distinguishes records",
    ),
    (
        r"^\s*on\s+\w+\s*\([\w, ]*$",
        r":",
        "the field types come from the message's declaration",
        "only names here: `on M(a, b)`",
    ),
    (r"", r"'", "there are no strings here", "name the values in an `enum`"),
    (r"", r"\"[^\"]*$", "unterminated string", 'close it with `"` on the same line'),
    (r"", r"\"", "there are no strings here", "name the values in an `enum`"),
    (
        r"",
        r";",
        "`;` is not a separator",
        "write one statement per line, and separate the items of an instance by `,`",
    ),
    (
        r"\b(?:set|seq|bag)$",
        r"[(<]",
        "the element type goes in `[…]`",
        "`set[T]`, `seq[T, n]`, `bag[T, n]`",
    ),
    (
        r"\b(\w*(?:Set|Seq|[Ll]ist|Vec|Array|Map|[Dd]ict))$",
        r"[<\[]",
        "there is no such type",
        "`set[T]`, `list[T]`, `dict[K, V]`",
    ),
    (r"", r"\?(?=.*:)", "`c ? a : b` is not an operator", "write `a if c else b`"),
    (r"(//)[\w ]*\s$", r"\w+", *NO_COMMENT),  # its first word was read as a divisor
    (r"\bmap\s*$", r"[\[<]", "wrong syntax for a map type", "`map K -> V`"),
    (r"\bmap\s+\w+\s*$", r"(to\b|:|=>|,)", "wrong syntax for a map type", "`map K -> V`"),
]
