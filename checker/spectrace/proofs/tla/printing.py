r"""Writes a lemma that `prove --find-lemmas` has found as TLA+, for the user to read and store.

The prover works on a translation of the module into spectrace's typed language (translation/), so
its lemmas are in that language, with generated names. `meanings` says what each name stands for.
For example, `forall n: Node_2. n in held_0` becomes `\A n \in Node : n \in held`. The proof does
not depend on this: a lemma that is used again is translated and proved again.

The printer walks the lemma's syntax tree (`s`), and keeps the TLA+ type (`t`) of each part,
because the way back depends on it. A type is a set of alternatives, its *cases*.

- Positions count from 1, so `log[i]` becomes `log[i + 1]`, but `f[n]` stays for a function.
- `none` is whatever the module uses for it, such as a model value or -1. For a partial function,
  `f[k] == none` says that k is not in `DOMAIN f`; its type has the case ABSENT.
- A function with infinitely many possible keys (a *table*) was translated as a set of pairs, and
  is printed as that set.
- A record (`Variant`) gets back its constant fields, such as the type of a message.
- TLC cannot quantify over an infinite type. So such a variable ranges over a finite set that the
  body implies (premises.py), where that is possible.

A *literal* is a case with one value, such as a string or `Nil`. A *sort* is a constant that stands
for any finite set, such as `Node`. The *configuration* is the module's `.cfg` file. Two helpers
recur: `layout_of(type).none` is the literal that `none` stands for in a type, if there is one, and
`t.name_kinds(type)` tells a "set" from a "function", which includes sequences.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain, count

from spectrace.core.interface.files import Source
from spectrace.core.interface.spec import parse_expression
from spectrace.core.interface.spec import syntax as s
from spectrace.core.interface.tla import ModelValue, Term, Value, show
from spectrace.proofs.tla.instances import Bridge
from spectrace.proofs.tla.premises import list_conditions, list_names
from spectrace.proofs.tla.translation import types as t
from spectrace.proofs.tla.translation.bounds import GREATEST, TOP
from spectrace.proofs.tla.translation.declarations import Member, Variant, layout_of, list_tags
from spectrace.proofs.tla.translation.forms import operator, symbol_name
from spectrace.proofs.tla.translation.sets import Family
from spectrace.proofs.tla.translation.types import BOOL, INT, NOTHING, Type

# Operators from the loosest to the tightest; those that are not listed come last. Different ones of
# a level need parentheses.
LEVELS = ("IF \\A \\E", "=>", "/\\ \\/", "= # < <= > >= \\in \\notin \\subseteq ~")
ASSOCIATIVE = ("/\\", "\\/", "+")
SIGNS = {"implies": "=>", "and": "/\\", "or": "\\/", "==": "=", "!=": "#", "//": "\\div"}
SIGNS |= {"in": "\\in", "not in": "\\notin", "subset": "\\subseteq", "|": "\\cup", "&": "\\cap"}
FUNCTIONS = {  # the typed language's functions in TLA+: a and b are arguments, x and y new names
    "indices": "0..(Len({a}) - 1)",
    "range": "{a}..({b} - 1)",
    "last": "{a}[Len({a})]",
    "elems": "{{{a}[{x}] : {x} \\in DOMAIN {a}}}",
    "values": "{{{a}[{x}] : {x} \\in DOMAIN {a}}}",
    "subsets": "SUBSET {a}",
    "union": "UNION {a}",
    "only": "CHOOSE {x} \\in {a} : TRUE",
    "max": "CHOOSE {x} \\in {a} : \\A {y} \\in {a} : {x} >= {y}",
    "min": "CHOOSE {x} \\in {a} : \\A {y} \\in {a} : {x} <= {y}",
    "starts_with": "Len({b}) <= Len({a}) /\\ \\A {x} \\in DOMAIN {b} : {a}[{x}] = {b}[{x}]",
}
# The sum of `body` for x in `domain`, as a recursive operator f on the set s.
SUM = (
    "LET RECURSIVE {f}(_) {f}({s}) == IF {s} = {{}} THEN 0 "
    "ELSE LET {x} == CHOOSE {y} \\in {s} : TRUE "
    "IN {body} + {f}({s} \\ {{{x}}}) IN {f}({domain})"
)


class Unprintable(Exception):
    """A lemma is about something that the module has no name for."""


@dataclass(frozen=True)
class Printed:
    """An expression in TLA+, with its type and what decides about parentheses around it."""

    text: str
    type: Type = BOOL
    sign: str = ""
    """Its outermost operator; empty if it never needs parentheses."""
    is_present: str = ""
    """For the value of a partial function: the condition that its key is in the domain."""
    opposite: Printed | None = None
    """For a negation, its operand."""

    def within(self, outer: str = "*") -> str:
        """Returns the text as an operand of `outer`, in parentheses if it needs them.

        The default is an operator of the tightest level, so any text with a `sign` gets them.
        """
        is_chain = self.sign == outer and outer in ASSOCIATIVE
        is_tight = not self.sign or is_chain or _level(self.sign) > _level(outer)
        return self.text if is_tight else f"({self.text})"


def _level(sign: str) -> int:
    return next((n for n, signs in enumerate(LEVELS) if sign in signs.split()), len(LEVELS))


def _infix(sign: str, *operands: Printed, type: Type = BOOL) -> Printed:
    text = f" {sign} ".join(operand.within(sign) for operand in operands)
    return Printed(text, type, sign) if operands[1:] else operands[0]


def _negate(formula: Printed) -> Printed:
    return formula.opposite or Printed(f"~{formula.within()}", BOOL, "~", opposite=formula)


def print_lemma(bridge: Bridge, declaration: str) -> str:
    """Returns the formula of `lemma Name: …` in TLA+. Raises Unprintable and SpecErrors."""
    formula = declaration.partition(":")[2].strip()
    return _Printer(bridge).print(parse_expression(Source("<lemma>", formula))).text


def print_type(bridge: Bridge, type: Type) -> str:
    """The set of the values of a type without partial functions. Raises Unprintable."""
    return _Printer(bridge)._print_type(type).text


class _Printer:
    """Writes one lemma or type. Its methods raise Unprintable.

    `constants` knows the module's constants and their configured values, and `types` the inferred
    TLA+ types. `meanings` maps each generated name to one of these:

        Member      a member of an enum, which stands for a literal
        Variant     a record type, or a record that only wraps one alternative of a union
        Field       a field, as its key and type; the key is None in such a wrapper
        frozenset   any other type, as the set of its cases
        Family      the subsets `q` of a sort that satisfy a condition on `len(q)`, such as quorums
        Term        a constant or a variable, as a TLA+ expression
    """

    def __init__(self, bridge: Bridge) -> None:
        self.constants = bridge.constants
        self.translation = bridge.translation
        self.types = bridge.translation.types
        self.meanings = bridge.translation.declared.meanings
        self.taken = set(bridge.constants.module.names)  # TLA+ does not allow shadowing
        self.bound: dict[str, Printed] = {}  # the TLA+ for each bound name that is in scope

    def _new_name(self, stem: str) -> str:
        """Returns and reserves an unused name: `n`, or else `n2`, `n3` and so on, for the stem
        `n_4`."""
        stem = stem.rstrip("_0123456789")
        name = next(
            x for x in chain([stem], (f"{stem}{n}" for n in count(2))) if x not in self.taken
        )
        self.taken.add(name)
        return name

    def _bind(self, name: str, domain: Printed) -> str:
        r"""Brings a bound name into scope, and returns the text `x \in domain` for it."""
        self.bound[name] = Printed(self._new_name(name), self.types.items_of(domain.type))
        return f"{self.bound[name].text} \\in {domain.within('=')}"

    def print(self, e: s.Expr, expected: Type = NOTHING) -> Printed:
        """Writes an expression. The type `expected` gives `none` its meaning.

        A table is turned into the set of its pairs, since that is how the lemma uses it.
        """
        printed = self._print(e, expected)
        case = t.only_case(printed.type)
        if not (isinstance(case, t.Function) and t.is_table(case)):
            return printed
        key = self._new_name("k")
        pairs = f"{{<<{key}, {printed.within()}[{key}]>> : {key} \\in DOMAIN {printed.within()}}}"
        return Printed(pairs, t.set_of(t.entry_of(case)))

    def _print(self, e: s.Expr, expected: Type) -> Printed:
        match e:
            case s.Number(value=value):
                return Printed(str(value), INT)
            case s.Literal(word="none") if none := layout_of(expected).none:
                return Printed(self._show(none.value), none.type)
            case s.Literal(word="true" | "false"):
                return Printed(e.word.upper())
            case s.Name(name=name):
                return self.bound.get(name) or self._print_name(name)
            case s.Unary(op="not"):
                return _negate(self.print(e.operand))
            case s.Unary():
                return Printed(f"-{self.print(e.operand).within()}", INT, "-")
            case s.Binary():
                return self._print_binary(e)
            case s.Ternary():
                then, otherwise = self._print_pair(e.then, e.orelse, expected)
                text = f"IF {self.print(e.cond).text} THEN {then.text} ELSE {otherwise.text}"
                return (
                    then if e.then == e.orelse else Printed(text, then.type | otherwise.type, "IF")
                )
            case s.Quantified():
                return self._print_quantifier(e)
            case s.Call():
                return self._print_call(e)
        return self._print_structure(e, expected)

    def _print_structure(self, e: s.Expr, expected: Type) -> Printed:
        """Writes a field, an index or a slice, or a tuple, set or sequence that is built."""
        match e:
            case s.Member():
                key, type = self.meanings[e.name.name]
                return Printed(self.print(e.base).within() + (f".{key}" if key else ""), type)
            case s.Index():
                return self._print_index(self.print(e.base), e.index)
            case s.Local(name=s.Ident(name="_")):  # it only checks the end of a slice
                return self.print(e.body, expected)
            case s.Slice():
                whole = self.print(e.base)
                first = self._print_position(e.low) if e.low else "1"
                last = self.print(e.high).text if e.high else f"Len({whole.text})"
                return Printed(f"SubSeq({whole.text}, {first}, {last})", whole.type)
            case s.TupleOf():
                known = [x.items for x in expected if isinstance(x, t.Product)]
                items = list(
                    map(self.print, e.items, known[0] if known else [NOTHING] * len(e.items))
                )
                type = t.product_of({n: item.type for n, item in enumerate(items, 1)})
                return Printed(f"<<{', '.join(item.text for item in items)}>>", type)
            case s.SetOf() | s.ListOf():
                items = [self.print(item, self.types.items_of(expected)) for item in e.items]
                text = ", ".join(item.text for item in items)
                type = self.types.join(*(item.type for item in items))
                if isinstance(e, s.SetOf):
                    return Printed(f"{{{text}}}", t.set_of(type))
                return Printed(f"<<{text}>>", t.seq_of(type))
            case s.Comprehension():
                return self._print_set(e.body, e.generators)
        raise Unprintable

    def _show(self, value: Value) -> str:
        """Writes a value, by the name of a constant if possible.

        That is done for a model value or a non-empty set that is the configured value of a
        constant. The constants in `constants.terms` do not count, since the proof leaves their
        values open.
        """
        if isinstance(value, ModelValue) and value.name in self.constants.module.names:
            return value.name
        fixed = [
            x
            for x, v in self.constants.values.items()
            if v == value and x not in self.constants.terms
        ]
        return (
            fixed[0]
            if fixed and value and isinstance(value, ModelValue | frozenset)
            else show(value)
        )

    def _print_size(self, name: str) -> str:
        """Writes the number that a constant stands for in a bound.

        That is the size of an arbitrary set, the greatest element of an interval, or the constant
        itself. TOP, the end of `Nat` in the translation, has no name in the module.
        """
        if name == TOP:
            raise Unprintable
        # `intervals` has the least element of each. For `Slot = 3..n`, n is its size plus 2.
        if (low := self.constants.intervals.get(name, 1)) != 1:
            return f"(Cardinality({name}) + {low - 1})".replace("+ -", "- ")
        is_set = name in self.constants.sorts or name in self.constants.intervals
        return f"Cardinality({name})" if is_set else name

    def _print_name(self, name: str) -> Printed:
        """Writes a generated name by its entry in `meanings`. A type becomes the set of its
        values."""
        match meaning := {"int": INT, "bool": BOOL}.get(name) or self.meanings.get(name):
            case Member(_, case):
                return Printed(self._show(case.value), case.type)
            case Variant(type) | (frozenset() as type):
                return self._print_type(type)
            case Family(sort, condition):
                subsets = Printed(f"SUBSET {sort}", t.set_of(t.set_of(t.Sort(sort).type)))
                outer = dict(self.bound)
                head = self._bind("q", subsets)
                test = self.print(parse_expression(Source("<lemma>", condition)))
                self.bound = outer
                return Printed(f"{{{head} : {test.text}}}", subsets.type)
            # The term is a number that bounds of ranges may use.
            case Term() if self.types.bounds.read(meaning):
                return Printed(self._print_size(symbol_name(meaning)), INT)
            # Only constants have a `symbol_name`, so this is a variable. A negative index marks one
            # that the translation has added for a *frozen* value, which is arbitrary but never
            # changes.
            case Term() if not symbol_name(meaning) and meaning.data.index < 0:
                return Printed(self._name_frozen(meaning), self.types.type_of(meaning))
            # The translation has kept only the elements of this bag.
            case Term() if meaning in self.translation.bags:
                return Printed(f"DOMAIN {meaning}", self.types.type_of(meaning), "DOMAIN")
            case Term() if (text := symbol_name(meaning) or str(meaning)) in self.taken:
                return Printed(text, self.types.type_of(meaning))
        raise Unprintable

    def _name_frozen(self, variable: Term) -> str:
        """Returns the module's name for a frozen value: a constant, or a definition by CHOOSE.

        The variable for a CHOOSE has its source location. If that is only a part of a definition,
        the value has no name.
        """
        location = variable.data.location
        if location is None:
            return str(variable)
        name = str(location.definition)
        if self.constants.module.expression(name).location is not location:
            raise Unprintable
        return name

    def _print_type(self, type: Type) -> Printed:
        """The set of the values of a type."""
        literals = frozenset(case.value for case in type if isinstance(case, t.Literal))
        parts = [self._print_case(x) for x in t.list_cases(type) if not isinstance(x, t.Literal)]
        if literals:
            listed = f"{{{', '.join(sorted(map(self._show, literals)))}}}"
            parts.append(Printed(name if (name := self._show(literals)) in self.taken else listed))
        return replace(_infix("\\cup", *parts), type=t.set_of(type))

    def _print_case(self, case: t.Case) -> Printed:
        """Writes the set of the values of one case that is no literal."""
        parts = [self._print_type(part) for part in t.list_parts(case)]
        match case:
            # The range is `Nat` or `Int`. The configuration may replace an alias of it by a finite
            # set, as `Ballot <- Few` does for `Ballot == Nat`. Such entries are `dropped` from the
            # proof, but the alias is written, so that TLC can list it.
            case t.Range(low, high) if high == GREATEST:
                names = [x.name.text for x in self.constants.dropped if x.name.text != "Seq"]
                module = self.constants.load({})
                whole = "Nat" if case == t.NAT else "Int"
                aliases = (
                    x for x in names if x in self.taken and operator(module.expression(x)) == whole
                )
                return Printed(next(aliases, whole))
            case t.Range(low, high) if low and high:
                # A bound is an `offset` plus multiples of constants (`factors`), in which the name
                # of an interval such as `Slot = 1..n` stands for n. So the range from 1 to that
                # bound is `Slot`.
                if self.constants.intervals.get(high.show()) == low.offset and not low.factors:
                    return Printed(high.show())
                return Printed(
                    f"{low.show(self._print_size)}..{high.show(self._print_size)}", sign=".."
                )
            case t.Set():
                return Printed(f"SUBSET {parts[0].within()}", sign="SUBSET")
            case t.Seq():
                return Printed(f"Seq({parts[0].text})")
            case t.Function():
                return Printed(f"[{parts[0].text} -> {parts[1].text}]")
            case t.Product(is_tuple=True):
                return _infix("\\X", *parts)
            case t.Product(keys):
                return Printed(f"[{', '.join(map('{} : {.text}'.format, keys, parts))}]")
        return Printed(t.describe(case))

    def _print_pair(self, left: s.Expr, right: s.Expr, expected: Type) -> tuple[Printed, Printed]:
        """Writes two operands, so that a `none` in one gets its meaning from the other's type."""
        if isinstance(left, s.Literal | s.TupleOf):
            second = self.print(right, expected)
            return self.print(left, expected or second.type), second
        first = self.print(left, expected)
        return first, self.print(right, expected or first.type)

    def _print_binary(self, e: s.Binary) -> Printed:
        sign = SIGNS.get(e.op, e.op)
        if e.op in ("in", "not in"):
            if isinstance(e.right, s.Call) and e.right.name.name == "indices":
                positions = f"DOMAIN {self.print(e.right.args[0]).within()}"
                return _infix(sign, Printed(self._print_position(e.left)), Printed(positions))
            right = self._print_elements(e.right)
            if isinstance(e.right, s.SetOf) and t.ABSENT in self.types.items_of(right.type):
                # No value stands for an absent key, but an equation can say that it is.
                cases = (self._print_binary(replace(e, op="==", right=x)) for x in e.right.items)
                either = _infix("\\/", *cases)
                return either if e.op == "in" else _negate(either)
            return _infix(sign, self.print(e.left, self.types.items_of(right.type)), right)
        left, right = self._print_pair(e.left, e.right, NOTHING)
        if sign in ("=", "#") and t.ABSENT in left.type | right.type:
            same = _compare_partial(left, right)
            return same if sign == "=" else _negate(same)
        if sign in ("<", "<=", ">", ">="):
            if all(x.sign == "-" and x.text.endswith(" - 1") for x in (left, right)):  # positions
                left, right = (replace(x, text=x.text.removesuffix(" - 1")) for x in (left, right))
            return self._compare_options(sign, left, right)
        if sign in ("+", "-") and t.name_kinds(left.type) == {"set"}:
            sign = "\\cup" if sign == "+" else "\\"
        elif sign == "+" and t.name_kinds(left.type) == {"function"}:
            sign = "\\o"
        # The operators in LEVELS give a Boolean, and the others a value of their operand's type.
        type = t.set_of(INT) if sign == ".." else left.type
        return _infix(sign, left, right, type=type if _level(sign) == len(LEVELS) else BOOL)

    def _compare_options(self, sign: str, left: Printed, right: Printed) -> Printed:
        """Writes `<` and its like. In the typed language, `none` is less than every number."""
        # `tests` gets the condition "is not none" for the smaller side and then for the larger one.
        # It is empty for a side that needs no test.
        tests = []
        for side in (left, right) if "<" in sign else (right, left):
            none = layout_of(side.type).none
            if none and none != t.MINUS_ONE:
                tests.append(
                    Printed(
                        side.is_present or f"{side.within()} # {self._show(none.value)}", sign="#"
                    )
                )
            else:
                tests.append(Printed(""))
        # With A and B for "a is not none" and "b is not none":
        #     a <= b   is   A => (B /\ a <= b)
        #     a < b    is   B /\ (A => a < b)
        # A `none` that stands for -1 needs no test. The loop wraps the comparison from the inside
        # out, so for `<=` it starts with B.
        steps = list(zip(("=>", "/\\"), tests, strict=True))
        result = _infix(sign, left, right)
        for connective, test in reversed(steps) if "=" in sign else steps:
            result = _infix(connective, test, result) if test.text else result
        return result

    def _print_position(self, index: s.Expr) -> str:
        """Writes an index that counts from 0 as one that counts from 1."""
        if isinstance(index, s.Number):
            return str(index.value + 1)
        offset = self.print(index)
        # `i - 1 + 1` is written as `i`.
        if offset.sign == "-" and offset.text.endswith(" - 1"):
            return offset.text.removesuffix(" - 1")
        return f"{offset.within('+')} + 1"

    def _print_index(self, whole: Printed, index: s.Expr) -> Printed:
        """Writes `whole[index]`. The keys of a function stay, and positions are shifted by 1."""
        case = t.only_case(whole.type)
        if isinstance(case, t.Function):
            key = self.print(index, case.key)
            is_present = f"{key.within()} \\in DOMAIN {whole.within()}" * (t.ABSENT in case.item)
            return Printed(f"{whole.within()}[{key.text}]", case.item, "", is_present)
        item = self.types.items_of(whole.type)
        if isinstance(case, t.Product) and isinstance(index, s.Number):
            item = case.items[index.value]
        return Printed(f"{whole.within()}[{self._print_position(index)}]", item)

    def _print_elements(self, collection: s.Expr) -> Printed:
        """Writes a collection as a set. A sequence becomes the set of its items."""
        printed = self.print(collection)
        is_sequence = t.name_kinds(printed.type) == {"function"}
        return self._apply("elems", [printed]) if is_sequence else printed

    def _print_quantifier(self, e: s.Quantified) -> Printed:
        """Writes `forall` or `exists`, with finite sets for its names where possible.

        For a name of an infinite type, `_find_sources` looks for a finite set in the body.
        Otherwise it ranges over the infinite set, which TLC cannot list.
        """
        sign = "\\A" if e.kind == "forall" else "\\E"
        outer = dict(self.bound)
        # A binder has a set (`domain`) or else a type. `types` has the set of each such type.
        pairs = [(name.name, binder) for binder in e.binders for name in binder.names]
        types = {name: self._print_domain(x.type) for name, x in pairs if not x.domain}
        infinite = [name for name, domain in types.items() if not t.is_finite(domain.type)]
        text = ""
        # Names of finite types come first, since the sets of the others may depend on them. A set
        # that does so needs a quantifier of its own.
        for name, binder in sorted(pairs, key=lambda x: (x[0] not in types, x[0] in infinite)):
            domain = self._print_elements(binder.domain) if binder.domain else types[name]
            is_dependent = bool(binder.domain) or name in infinite
            if name in infinite:
                domain = next(self._find_sources(name, e.body, e.kind == "exists"), domain)
            separator = f" : {sign} " if is_dependent else ", "
            text += separator if text else f"{sign} "
            match binder.domain:
                # The new name counts from 1, so the old one is 1 less. `log[i]` cancels that.
                case s.Call(name=s.Ident(name="indices"), args=[sequence]):
                    text += self._bind(name, Printed(f"DOMAIN {self.print(sequence).within()}"))
                    self.bound[name] = Printed(f"{self.bound[name].text} - 1", INT, "-")
                case _:
                    text += self._bind(name, domain)
        body = self.print(e.body)
        self.bound = outer
        return Printed(f"{text} : {body.text}", BOOL, sign)

    def _print_domain(self, type: s.TypeExpr | None) -> Printed:
        """Writes a type expression of the lemma as the set of its values."""

        def read(part: s.TypeExpr) -> Type:
            return self.types.items_of(self._print_domain(part).type)

        match type:
            case s.Named():
                return self._print_name(type.name)
            case s.Range():
                return _infix("..", self.print(type.low), self.print(type.high), type=t.set_of(INT))
            case s.Collection(kind="set"):
                return self._print_type(t.set_of(read(type.elem)))
            case s.Collection(kind="seq"):
                return self._print_type(t.seq_of(read(type.elem)))
            case s.Either():
                return self._print_type(self.types.join(*map(read, type.variants)))
            case s.TupleType():
                return self._print_type(t.product_of(dict(enumerate(map(read, type.elems), 1))))
            case s.OptionType():  # the module's types tell which value stands for `none`
                inner = read(type.elem)
                known = (x for x in self.meanings.values() if isinstance(x, frozenset))
                options = {x for x in known if x > inner and x - inner == {layout_of(x).none}}
                if len(options) == 1:
                    return self._print_type(options.pop())
            case s.MapType():
                return self._print_type(t.Function(read(type.key), read(type.val)).type)
        raise Unprintable

    def _find_sources(self, name: str, e: s.Expr, truth: bool) -> Iterator[Printed]:
        r"""Yields finite sets that have each value of `name` for which `e` has the value `truth`.

        TLC needs one to range over. In `\A n : n \in used => P`, only the n in `used` matter.
        """
        for test in list_conditions(e, truth):
            if not (isinstance(test, s.Binary) and test.op == "in"):
                continue
            # The set must not depend on a name that is bound only later.
            if all(x in self.bound or x in self.meanings for x in list_names(test.right)):
                yield from self._project(name, test.left, self._print_elements(test.right))

    def _project(self, name: str, pattern: s.Expr, items: Printed) -> Iterator[Printed]:
        r"""Yields the set of the values that `name` has when a pattern matches one of the items.

        For n in the pattern `(b, n)`, that is `{m[2] : m \in items}`. Patterns may be nested, as
        in `Vote(a, (b, n))`.
        """
        cases = self.types.items_of(items.type)
        # Each part of the pattern comes with its selector, such as `[2]` or `.bal`, and its type.
        parts: list[tuple[s.Expr, str, Type]] = []
        match pattern, t.only_case(cases):
            case s.Name(name=own), _ if own == name:
                yield items
            case s.TupleOf(items=given), t.Product(_, types):
                parts = [(x, f"[{n + 1}]", types[n]) for n, x in enumerate(given)]
            case s.Call() as call, _ if isinstance(
                kind := self.meanings.get(call.name.name), Variant
            ):
                pairs = zip(call.args, kind.fields, strict=True)
                parts = [(x, f".{key}" if key else "", type) for x, (key, type) in pairs]
                if len(cases) > 1:  # only the items of this variant have its fields
                    items = _infix("\\cap", items, self._print_type(kind.type))
        for part, selector, type in parts:
            if name in list_names(part):
                item = self._new_name("m")
                text = f"{{{item}{selector} : {item} \\in {items.text}}}"
                yield from self._project(name, part, Printed(text, t.set_of(type)))

    def _print_generator(self, generator: s.Generator) -> tuple[str, Printed]:
        """Binds the name of a generator, and returns it with the set of its values."""
        (name,) = (ident.name for ident in generator.names)
        domain = self._print_elements(generator.domain)
        if generator.where:
            head = self._bind(name, domain)
            domain = Printed(f"{{{head} : {self.print(generator.where).text}}}", domain.type)
        self._bind(name, domain)
        return self.bound[name].text, domain

    def _print_set(self, body: s.Expr, generators: Sequence[s.Generator]) -> Printed:
        """Writes a set comprehension. Each generator but the last gives a UNION of the inner
        sets."""
        name, domain = self._print_generator(generators[0])
        element = self._print_set(body, generators[1:]) if generators[1:] else self.print(body)
        text = f"{{{element.within()} : {name} \\in {domain.text}}}"
        if generators[1:]:
            return Printed(f"UNION {text}", element.type, "UNION")
        return domain if element.text == name else Printed(text, t.set_of(element.type))

    def _print_call(self, e: s.Call) -> Printed:
        """Writes a record that is built, a sum over a set, or a call of a built-in function."""
        name = e.name.name
        if isinstance(variant := self.meanings.get(name), Variant):
            pairs = zip(variant.fields, e.args, strict=True)
            given = {field.key: self.print(argument, field.type) for field, argument in pairs}
            if None in given:  # the record only wraps a value, which TLA+ has without it
                return given[None]
            texts = {key: self._show(value) for key, value in list_tags(variant.type).items()}
            texts |= {key: value.text for key, value in given.items()}
            return Printed(f"[{', '.join(map(' |-> '.join, texts.items()))}]", variant.type)
        if name == "sum" and e.generators and not e.generators[1:]:
            if t.name_kinds(self.print(e.generators[0].domain).type) != {"set"}:
                raise Unprintable
            x, domain = self._print_generator(e.generators[0])
            new = {
                key: self._new_name(stem) for key, stem in (("f", "Sum"), ("s", "S"), ("y", "y"))
            }
            text = SUM.format(x=x, body=self.print(e.args[0]).within(), domain=domain.text, **new)
            return Printed(text, INT, "IF")
        if e.generators:
            return self._apply(name, [self._print_set(e.args[0], e.generators)])
        return self._apply(name, [self.print(argument) for argument in e.args])

    def _apply(self, name: str, arguments: list[Printed]) -> Printed:
        """Writes a call of a built-in function of the typed language."""
        first = arguments[0]
        # `the(x)` is the value of an option, which in TLA+ is x itself.
        if name == "the":
            return Printed(first.text, first.type - {layout_of(first.type).none}, first.sign)
        if name == "len":
            function = "Len" if t.name_kinds(first.type) == {"function"} else "Cardinality"
            return Printed(f"{function}({first.text})", INT)
        if name not in FUNCTIONS or len(arguments) != 1 + ("{b}" in FUNCTIONS[name]):
            raise Unprintable
        names = {key: self._new_name(key) for key in "xy"}
        text = FUNCTIONS[name].format(a=first.within(), b=arguments[-1].within(), **names)
        item = self.types.items_of(first.type)
        sets = {"indices": INT, "range": INT, "elems": item, "values": item, "subsets": first.type}
        type = t.set_of(sets[name]) if name in sets else BOOL if name == "starts_with" else item
        # "IF" is the loosest operator, so such a text gets parentheses wherever it is an operand.
        return Printed(text, type, "" if text.startswith("{") else "IF")


def _compare_partial(left: Printed, right: Printed) -> Printed:
    """Writes `left = right` where a side reads a partial function, whose key may be absent."""
    tests = [Printed(side.is_present, sign="\\in") for side in (left, right) if side.is_present]
    if not tests:
        raise Unprintable
    # `f[k] == none` says that the key is absent. Otherwise both keys are absent, or both are
    # present with equal values.
    if t.ABSENT.type in (left.type, right.type):
        return _negate(tests[0])
    same = _infix("/\\", *tests, _infix("=", left, right))
    return _infix("=>", _infix("\\/", *tests), same) if tests[1:] else same
