"""Writes a clause as the text of a lemma, with its negative literals as premises.

So `not inside[a] or not inside[b] or a == b` becomes `inside[a] and inside[b] implies a == b`.
A message is written `m in sent M`, unless its position matters. Then it is an item of the log of
its channel, which only a lemma file can name.
"""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Iterator
from dataclasses import replace

from spectrace.core.interface.spec import Model, types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.conditions import NAME
from spectrace.proofs.lemmas.patterns import (
    ANY_INT,
    declared_names,
    fresh_name,
    slot_text,
    type_text,
)
from spectrace.proofs.lemmas.terms import Application, Clause, Count, Term, Variable, walk
from spectrace.proofs.lemmas.variables import (
    POSITION,
    RECEIVER,
    SENDER,
    find_channel,
    is_order,
    is_position,
)
from spectrace.proofs.smt.plan import LAST_CONNECTION
from spectrace.proofs.tcp import write_as_source

IN_QUORUM = re.compile(r"(\w+) in \{0\}")  # in the test of a declared quorum (families.py)


def _select_pairs(stored: types.Type) -> str:
    """What follows a collection whose elements a lemma ranges over."""
    return f".{types.PAIRS}" if types.is_dict(stored) else ""


def _list_numbered(clauses: Iterable[Clause]) -> Iterator[str]:
    """Yields the kinds of message with whose positions a clause computes."""
    for x in walk(atom for clause in clauses for atom, _ in clause.literals):
        if isinstance(x, Application) and x.operator is t.PLUS_POSITION:
            yield x.variables[0].message


def _is_relation(element: types.Type) -> bool:
    """Is it a tuple over whose parts a spec can quantify?"""
    is_listed = all(type_text(x) not in (None, ANY_INT) for x in types.children(element))
    return isinstance(element, types.Tuple) and is_listed


def _list_equal(atom: Term) -> list[tuple[Term, ...]]:
    """Returns the pairs of terms that are equal if the atom holds."""
    if is_order(atom):
        return list(zip(atom.args[2::2], atom.args[3::2], strict=True))
    match atom:
        case Application(operator=t.EQUAL, args=(a, b)) if a.type == b.type:
            return [(a, b)]
    return []


def _list_summands(term: Term) -> list[Count]:
    if isinstance(term, Application):
        return [x for argument in term.args for x in _list_summands(argument)]
    assert isinstance(term, Count)
    return [term]


def _hide_brackets(text: str) -> str:
    while (outer := re.sub(r"[({][^(){}]*[)}]", "_", text)) != text:
        text = outer
    return text


def _quantify(heads: list[str]) -> str:
    """Writes `forall a, b: Node. ` for the heads `a: Node` and `b: Node`."""
    heads = list(heads)
    for i, following in enumerate(heads[1:]):
        name, _, kind = heads[i].partition(": ")
        if kind and following.endswith(f": {kind}"):
            heads[i] = name
    return f"forall {', '.join(heads)}. " if heads else ""


def write_lemmas(model: Model, clauses: list[Clause]) -> list[Writer]:
    """Returns the simplest first."""
    numbered = set(_list_numbered(clauses))
    return [Writer(model, x, numbered) for x in sorted(clauses, key=lambda x: x.cost)]


class Writer:
    """Writes one clause. `numbered`: the kinds of message to count by their logs."""

    def __init__(self, model: Model, clause: Clause, numbered: Container[str] = ()) -> None:
        self.model = model
        self.clause = clause
        self._numbered = numbered
        self._used = set(walk(atom for atom, _ in clause.literals))
        forms = (x.operator.form for x in self._used if isinstance(x, Application))
        self._taken = declared_names(model).union(*map(NAME.findall, forms))
        self._texts: dict[Term, str] = {}
        self._logs: dict[str, str] = {}  # short names for the logs of the clause's messages
        self._heads: dict[Term, str] = {}  # for each position, that of its channel's first message
        self._assumed: set[str] = set()  # premises that a claim need not repeat as guards
        head, premise, claim = self._write_clause()
        self.text = write_as_source(model, head + (premise and f"{premise} implies ") + claim)

    @property
    def needs_lemma_file(self) -> bool:
        """Does it name the log of a channel, or a sender that the spec does not ask for?"""
        senders = (
            x.variables[0] for x in self._used if isinstance(x, t.Part) and x.index == SENDER
        )
        is_new = any(not self.model.messages[x.message].sender for x in senders)
        return is_new or any(map(is_position, self._used))

    def _write_clause(self) -> tuple[str, str, str]:
        """Returns the quantifiers, the premise and the claim. The first two may be empty."""
        denied = [atom for atom, sign in self.clause.literals if not sign]
        claimed = [atom for atom, sign in self.clause.literals if sign]
        heads, premises = self._bind(self.clause.variables, denied)
        denied = [x for x in denied if not self._is_trivial(x)]
        denied.sort(key=lambda x: (getattr(x, "operator", None) is not t.SOME, bool(x.reads)))
        denied.sort(key=lambda x: getattr(x, "operator", None) is t.SEVERAL)
        guards = dict.fromkeys(guard for atom in denied for guard in atom.guards)
        self._assumed = {self._write(x) for x in denied if getattr(x, "operator", 0) is t.PRESENT}
        claims = [
            " and ".join(
                self._write(x)
                for x in (*atom.guards, atom)
                if x not in (*guards, *denied) or x is atom
            )
            for atom in claimed
        ]
        self._assumed = set()
        if denied and not claims:
            claims = [self._deny(denied.pop())]
        premises += map(self._write, dict.fromkeys([*guards, *denied]))
        if not claims:
            last = premises.pop() if premises else "true"
            claims = [f"not {last}" if last.startswith("sent ") else f"not ({last})"]
        body = " or ".join(
            f"({x})" if claims[1:] and " and " in _hide_brackets(x) else x for x in claims
        )
        if body.startswith("(") and _hide_brackets(body) == "_":
            body = body[1:-1]
        premise = " and ".join(premises)
        if body == f"len({premise}) <= 1":
            premise = ""
        return self._write_head(heads), premise, body

    def _write_head(self, heads: list[str]) -> str:
        if not self._logs:
            return _quantify(heads)
        keys = [x for x in heads if ": " in x]
        lets = "".join(f"let {name} = {log}. " for log, name in self._logs.items())
        return _quantify(keys) + lets + _quantify([x for x in heads if x not in keys])

    def _name(self, hint: str) -> str:
        name = fresh_name(hint, self._taken)
        self._taken.add(name)
        return name

    def _is_trivial(self, atom: Term) -> bool:
        """Is it an equation whose sides have got the same name?"""
        named = (x for x in _list_equal(atom) if set(x) <= self._texts.keys())
        return not is_order(atom) and any(self._texts[a] == self._texts[b] for a, b in named)

    def _declare(self, part: Term, heads: list[str]) -> str:
        others = (x for pair in self._equal if part in pair for x in pair if x in self._texts)
        if other := next((x for x in others if self._texts[x].isidentifier()), None):
            self._texts[part] = self._texts[other]
        else:
            kind = slot_text(part.type) or ""
            self._texts[part] = self._name(kind)
            heads.append(f"{self._texts[part]}: {kind}")
        return self._texts[part]

    def _bind(
        self, variables: Iterable[Variable], assumed: Iterable[Term]
    ) -> tuple[list[str], list[str]]:
        """Names the parts of variables, and returns their quantifiers and conditions.

        Keys and addresses that are assumed to be equal get one name.
        """
        heads: list[str] = []
        premises: list[str] = []
        self._equal = [pair for atom in assumed for pair in _list_equal(atom)]
        for variable in variables:
            for part in variable.parts.values():
                self._texts.pop(part, None)  # another atom may have bound it too
            self._bind_variable(variable, heads, premises)
        return heads, premises

    def _bind_count(self, count: Count) -> tuple[list[str], list[str]]:
        heads, conditions = self._bind([count.bound], count.conditions)
        tests = dict.fromkeys(x for test in count.conditions for x in (*test.guards, test))
        texts = [self._write(x) for x in tests if not self._is_trivial(x)]
        return heads, conditions + [x for x in texts if x not in self._assumed]

    def _write_literal(self, atom: Term, sign: bool = True) -> str:
        """Writes an atom or its negation, with the guards."""
        parts = *atom.guards, atom
        return (
            " and ".join(map(self._write, parts)) if sign else " or ".join(map(self._deny, parts))
        )

    def _bind_variable(self, variable: Variable, heads: list[str], premises: list[str]) -> None:
        *keys, last = variable.parts.values()
        if variable.message:
            self._bind_message(variable, heads, premises)
        elif variable.is_key:
            self._declare(last, heads)
        else:
            text, stored = variable.source, self.model.vars[variable.source].type
            for key in keys:
                text += f"[{self._declare(key, heads)}]"
                stored = types.children(stored)[-1]
            text += _select_pairs(stored)
            if variable in self.clause.variables and _is_relation(last.type):
                premises.append(f"{self._declare_tuple(last, heads)} in {text}")
                return
            is_sequence = isinstance(stored, types.Seq)
            name = self._texts[last] = self._name("i" if is_sequence else variable.source)
            heads.append(f"{name} in indices({text})" if is_sequence else f"{name} in {text}")
            if variable.variant:
                premises.append(f"{name} in {variable.variant}")

    def _declare_tuple(self, element: Term, heads: list[str]) -> str:
        """Returns `(n, r)`, which reads better than `e[0]` and `e[1]`."""
        applied = (x for x in self._used if isinstance(x, Application) and x.args == (element,))
        fields = {x.operator.field: x for x in applied}
        kinds = enumerate(types.children(element.type))
        parts = (fields.get(i) or replace(element, type=kind) for i, kind in kinds)
        self._texts[element] = f"({', '.join(self._declare(x, heads) for x in parts)})"
        return self._texts[element]

    def _bind_message(self, variable: Variable, heads: list[str], premises: list[str]) -> None:
        parts = variable.parts
        fields = self.model.messages[variable.message].payload.fields
        ends = {
            i: self._declare(parts[i], heads)
            for i in (SENDER, RECEIVER)
            if i in parts and self._used & {parts[i], parts[POSITION]}
        }
        if parts[POSITION] in self._used:
            keys = "".join(f"[{x}]" for x in ends.values())
            log, head = (x + keys for x in self.model.name_ghosts(variable.message))
            if variable in self.clause.variables and log not in self._logs:
                self._logs[log] = self._name("q")
            log = self._logs.get(log, log)
            index = self._texts[parts[POSITION]] = self._name("i")
            self._heads[parts[POSITION]] = head
            name = f"{log}[{index}]"
            heads.append(f"{index} in indices({log})")
            premises += [f"{head} <= {index}", f"{name} in {variable.message}"]
            if any(
                parts[i] in self._used and self._is_ambiguous(x) for i, (x, _) in enumerate(fields)
            ):
                item, name = name, self._name("m")
                heads.append(f"{name} in {self._write_sent(variable, ends)}")
                premises[-1] = f"{item} == {name}"
        elif any(parts[i] in self._used for i in range(len(fields))):
            name = self._name("m")
            heads.append(f"{name} in {self._write_sent(variable, ends)}")
        else:
            premises.append(self._write_sent(variable, ends))
            return
        self._texts |= {parts[i]: f"{name}.{field}" for i, (field, _) in enumerate(fields)}

    def _is_ambiguous(self, field: str) -> bool:
        """A log has all kinds of message, so it has no field whose type they disagree on."""
        kinds = {
            t for x in self.model.messages.values() for name, t in x.payload.fields if name == field
        }
        return len(kinds) > 1 and not all(isinstance(x, types.Int) for x in kinds)

    def _write_sent(self, variable: Variable, given: dict[int, str]) -> str:
        fields = [given.get(i, "_") for i in variable.parts if i >= 0]
        text = f"sent {variable.message}"
        connection = fields.pop() if LAST_CONNECTION in self.model.params else "_"
        fields = fields if set(fields) - {"_"} else []
        fields += [f"connection = {connection}"] * (connection != "_")
        text += f"({', '.join(fields)})" if fields else ""
        ends = (RECEIVER, "to"), (SENDER, "from")
        return text + "".join(f" {word} {given[i]}" for i, word in ends if i in given)

    def _write_exists(self, count: Count) -> str:
        bound = count.bound
        if (pattern := count.pattern) is not None:
            given = {i: self._write(pattern[x]) for i, x in bound.parts.items() if x in pattern}
            guards = (self._write(x) for term in pattern.values() for x in term.guards)
            return self._add_guards(guards, self._write_sent(bound, given))
        if text := self._write_membership(count):
            return text
        heads, conditions = self._bind_count(count)
        return f"(exists {', '.join(heads)}. {' and '.join(conditions) or 'true'})"

    def _write_membership(self, count: Count) -> str:
        """Writes `Vote(a, b) in votes` in place of an `exists`, if all fields are given."""
        record = count.bound.last.type
        if len(count.bound.parts) > 1 or not isinstance(record, types.Record | types.Tuple):
            return ""
        given = {}
        for condition in count.conditions:
            match condition:
                case Application(operator=t.EQUAL, args=(Application() as field, value)):
                    fits = value.type in (field.type, types.Option(field.type))
                    if field.args == (count.bound.last,) and fits:
                        given[field.operator.field] = value
        is_complete = len(given) == len(count.conditions) == len(types.children(record))
        if not is_complete or count.bound.is_key:
            return ""
        guards: list[str] = []
        fields: list[str] = []
        for i, of_type in enumerate(types.children(record)):
            guards += map(self._write, given[i].guards)
            fields.append(self._write(given[i]))
            if given[i].type != of_type:
                guards.append(t.PRESENT.form.format(fields[i]))
                fields[i] = t.THE.form.format(fields[i])
        element = t.make_constructor(record).form.format(*fields)
        source = count.bound.source
        stored = self.model.vars[source].type
        return self._add_guards(guards, f"{element} in {source}{_select_pairs(stored)}")

    def _add_guards(self, guards: Iterable[str], text: str) -> str:
        needed = [x for x in dict.fromkeys(guards) if x not in self._assumed]
        return f"({' and '.join([*needed, text])})" if needed else text

    def _write_backlog(self, count: Count) -> str:
        """Writes the length of a channel by its log, if other lemmas speak of positions in it."""
        message, pattern = count.bound.message, count.pattern
        if message not in self._numbered or pattern is None or not count.weight or count.kind:
            return ""
        channels = [find_channel(self.model, name) for name in self.model.messages]
        log, head = channel = find_channel(self.model, message)
        ends = [count.bound.parts[i] for i in (SENDER, RECEIVER) if i in count.bound.parts]
        if channels.count(channel) > 1 or set(ends) != set(pattern):
            return ""
        keys = "".join(f"[{self._write(pattern[x])}]" for x in ends)
        return f"len({log}{keys}) - {head}{keys}"

    def _write_sum(self, count: Count, weight: Term) -> str:
        self._used.update(x for i, x in count.bound.parts.items() if i >= 0)
        heads, conditions = self._bind_count(count)
        loops = " ".join(f"for {x.replace(': ', ' in ')}" for x in heads)
        loops = re.sub(r"\bsent .*", r"copies(\g<0>)", loops)
        tests = " and ".join(conditions)
        summand = self._write(weight)
        if summand == "1" and tests and count.bound.is_key:
            return f"len({{{self._texts[count.bound.last]} {loops} if {tests}}})"
        # The prover follows items when a queue moves up, but not their positions.
        if found := re.fullmatch(r"for (\w+) in indices\((.*)\)", loops):
            item = self._name("x")
            body = f"({summand} if {tests} else 0)" if tests else summand
            body = body.replace(f"{found[2]}[{found[1]}]", item)
            if found[1] not in NAME.findall(body):
                return f"sum({body} for {item} in {found[2]})"
        return f"sum({summand} {loops}{tests and ' if '}{tests})"

    def _write(self, term: Term) -> str:
        match term:
            case t.Entry():
                return f"len({term.name})" if term.name in self.model.sorts else term.name
            case t.Members(conditions=(Application(operator=t.MEMBER, args=(x, whole)),)) if (
                x is term.bound.last
                and isinstance(whole.type, types.Set)
                and not (term.bound in whole.variables or whole.guards)
            ):
                return self._write(whole)
            case t.Members(bound=bound, conditions=(test,)):
                keys = slot_text(bound.parts[0].type) or ""
                name = self._texts[bound.parts[0]] = self._name(keys)
                return f"{{{name} for {name} in {keys} if {self._write_literal(test)}}}"
            case t.Either():
                return " or ".join(map(self._write_literal, term.args, term.signs))
            case Count() if backlog := self._write_backlog(term):
                return backlog
            case Count(weight=Term() as weight) if weight.variables or term.pattern is None:
                return self._write_sum(term, weight)
            case Count():
                return f"len({self._write_exists(term)})"
            case Application(operator=t.SOME):
                cases = list(map(self._write_exists, _list_summands(term)))
                return f"({' or '.join(cases)})" if cases[1:] else cases[0]
            case Application(args=(t.Members() as voters, _)) if found := IN_QUORUM.search(
                term.operator.form
            ):
                self._texts[voters.bound.parts[0]] = found[1]
                return term.operator.form.replace(
                    found[0], self._write_literal(voters.conditions[0])
                )
            case Application(operator=t.NOT):
                return self._deny(term.args[0])
            case Application() if term not in self._texts:
                return self._fill(term, term.operator.form)
        return self._texts[term]

    def _fill(self, term: Application, form: str) -> str:
        if t.HEAD in form:
            form = form.replace(t.HEAD, self._heads[term.args[0]])
        if is_order(term) and all(self._texts[a] == self._texts[b] for a, b in _list_equal(term)):
            form = form.partition(" and ")[0]
        texts = list(map(self._write, term.args))
        if term.operator is t.EQUAL and term.args[0].type == types.BOOL:
            texts = [f"({x})" if " " in x else x for x in texts]
        return form.format(*texts)

    def _deny(self, atom: Term) -> str:
        if isinstance(atom, Application) and atom.operator is t.NOT:
            return self._write(atom.args[0])
        if isinstance(atom, Application) and atom.operator.opposite:
            return self._fill(atom, atom.operator.opposite)
        text = self._write(atom)
        if ahead := re.fullmatch(r"(\w+) < (\w+)", text):
            return f"{ahead[2]} <= {ahead[1]}"
        is_tight = " " not in _hide_brackets(text) or getattr(atom, "operator", None) is t.SOME
        return f"not {text}" if is_tight else f"not ({text})"
