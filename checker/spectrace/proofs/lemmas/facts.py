"""Lists the *routine facts* of a spec, which a person writes down before thinking about a proof.

    a bound        forall n: Node, m in sent Vote from n. m.term <= term[n]
    a memory       … m.term == term[n] implies m.candidate == voted[n]
    a key          two votes of one sender in one term have one candidate
    an origin      n in votes[c] implies sent Vote(term[c], c) from n
    its cases      (n, r) in joined implies that n has answered r, with a vote or without
    a certificate  leads[c] implies that a quorum has sent Vote(term[c], c)
    a report       a promise names a ballot that is at least that of each earlier vote of its sender
    a succession   a proposal has the value of any earlier one that is still choosable

They are usually inductive together, unlike the cheapest clause against a counterexample, which
often restates the claim for three processes. So the search begins with those that the samples
allow. It proves only those that it needs. elections.py adds the facts about counted votes.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain, combinations, islice, permutations, product, starmap

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import can_equal, has_all, is_like, is_number
from spectrace.proofs.lemmas.elections import list_election_facts
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.mining import FACT_COST, Miner, Premises, are_alike
from spectrace.proofs.lemmas.quorums import is_choosable
from spectrace.proofs.lemmas.terms import Clause, Scope, Term, Variable

NESTED_COST = 8  # of a quorum under an `exists`; a plain implication is easier to prove
MAX_KEY = 2  # fields that determine another, such as a sender and a term
MAX_ORIGINS = 2  # patterns of one kind of message, if several are equally specific


def list_facts(grammar: Grammar) -> list[Clause]:
    """Where messages are consumed, few of these facts are inductive, other than about votes."""
    if grammar.model.network.kind != "set" and not grammar.quorums.families:
        return []
    keys = [x for x in grammar.first if x.is_key and not (x.is_record_key or x.is_wide)]
    scopes: list[Scope] = [(), *combinations(keys, 1), *combinations(keys, 2)]
    found: list[Clause] = []
    for a, b in zip(grammar.first, grammar.second, strict=True):
        if a.message or a.is_record:
            found += _Facts(grammar, (a,)).list_bounds()
            found += _Facts(grammar, (a, b)).list_keys()
            scopes.append((a,))
        elif a in keys:
            scopes.append((a, b))
    if grammar.quorums.families:
        found += list_election_facts(grammar)
        items = [x for x in grammar.first if x.message or x.is_record]
        for scope in (*permutations(items, 2), *product(items, keys)):
            found += _Facts(grammar, scope).list_reports()
    miners = [_Facts(grammar, scope) for scope in scopes]
    for miner in miners:
        found += miner.list_certificates()
    # That a message exists helps only if it is looked for, counted, or excludes another vote.
    counted = (x for fact in found for x in t.walk(atom for atom, _ in fact.literals))
    used = {x.bound for x in counted if isinstance(x, t.Count)}
    if grammar.quorums.families:
        used.update(x for fact in found for x in fact.variables[1:])
    sources = {(x.source, x.variant) for x in used if not x.is_key}
    origins = [
        x for x in grammar.first if (x.source, x.variant) in sources or x.message in grammar.awaited
    ]
    for miner in miners:
        found += miner.list_origins(origins)
        found += miner.list_cases()
    return list(dict.fromkeys(found))


class _Facts(Miner):
    """The facts with the variables of one scope."""

    _certified = 0  # the rows that have a certificate

    @property
    def _is_item(self) -> bool:
        return any(not x.is_key for x in self.scope)

    def _list_flags(self) -> list[Premises]:
        """Returns no premise, and then that each flag such as `granted` is set in all variables."""
        fields = zip(*map(self.grammar.list_fields, self.scope), strict=True)
        return [(), *(x for x in fields if isinstance(x[0].type, types.Bool))]

    def list_reports(self) -> Iterator[Clause]:
        """The report is a message, or what a process has kept of several."""
        g = self.grammar
        vote, report = self.scope
        own = (x for x in self.list_terms((report,)) if x.variables)
        told = [x for x in own if bool(x.reads) == report.is_key]
        pairs = [x for x in product(g.list_fields(vote), told) if are_alike(*x)]
        voters = [voter.last.type for _, voter in g.quorums.families]
        senders = [g.test(t.EQUAL, *x) for x in pairs if x[0].type in voters]
        for name, whole in product(g.list_fields(vote), told):
            if name.type in voters and is_like(whole, types.Set(name.type)):
                senders.append(g.test(t.MEMBER, name, whole))
        ballots = [x for x in pairs if is_number(x[0]) and x[0].kind and x[0].kind.is_ordered]
        for sender, (old, current), (other, latest) in product(senders, ballots, ballots):
            if old is other and current is not latest and not current.guards:
                claim = g.test(t.NOT, g.test_less(latest, old))
                premises = sender, g.test_less(old, current)
                yield from self.weaken([premises], claim)

    def list_bounds(self) -> Iterator[Clause]:
        g = self.grammar
        pairs = product(g.list_fields(self.scope[0]), self.list_terms(self.scope))
        alike = [(a, b) for a, b in pairs if b.reads and are_alike(a, b)]
        equations = [g.test(t.EQUAL, *x) for x in alike]
        yield from (self.imply((), x) for x in equations if self.holds((), x))
        equations = [x for x in equations if not self.holds((), x)]
        for current in (x for x in equations if isinstance(x.args[0].type, types.Int)):
            if self.holds((), bound := g.test(t.NOT, g.test_less(*current.args[::-1]))):
                yield self.imply((), bound)
                for claim in (x for x in equations if x.args[0] is not current.args[0]):
                    yield from self.weaken([(*x, current) for x in self._list_flags()], claim)

    def list_keys(self) -> Iterator[Clause]:
        g = self.grammar
        pairs = zip(*map(g.list_fields, self.scope), strict=True)
        equations = [g.test(t.EQUAL, *x) for x in pairs]
        ballots = [x for x in equations if isinstance(x.args[0].type, types.Int)]
        choosable = list(filter(is_choosable, g.quorums.get_atoms(self.scope[:1])))
        for claim in equations:
            others: list[Term] = [x for x in equations if x is not claim]
            for fact in self._find_keys(others, claim):
                yield fact
                key = [atom for atom, _ in fact.literals[:-1]]
                for ballot, quorum in product((x for x in ballots if x in key), choosable):
                    rest = (x for x in key if x is not ballot)
                    yield from self.weaken([(*rest, g.test_less(*ballot.args), quorum)], claim)

    def _find_keys(self, equations: list[Term], claim: t.Application) -> Iterator[Clause]:
        flags = [x for x in self._list_flags() if claim.args[0] not in x]
        found: list[set[Term]] = []
        for key in (x for size in range(MAX_KEY + 1) for x in combinations(equations, size)):
            if not any(x <= set(key) for x in found):
                for fact in self.weaken([x + key for x in flags], claim):
                    found.append(set(key))
                    yield fact

    def _list_premises(self) -> list[Premises]:
        """Returns the plain tests under which a scope stands for something that has happened."""
        tests = self.grammar.get_tests(self.scope)
        tests = [x for x in tests if has_all(self.scope, x) and bool(x.reads) != self._is_item]
        premises: list[Premises] = [()] * self._is_item
        premises += [(x,) for x in tests if not x.guards and _is_positive(x)]
        if len(self.scope) == 2:
            # Stored votes may be stale in some phase, and a process sends itself none.
            g = self.grammar
            phases = dict.fromkeys(x for key in self.scope for x in self.list_phases(key))
            a, b = (x.last for x in self.scope)
            others = [(g.test(t.NOT, g.test(t.EQUAL, a, b)),)] if a.type == b.type else []
            if others:  # of `a in votes[b]` and `b in votes[a]`, one is enough
                premises = [x for x in premises if x[0].variables == self.scope]
            premises = [sum(x, ()) for x in product(premises, [(), *others], phases)]
        return premises

    def list_certificates(self) -> Iterator[Clause]:
        """One that leaves a field open is a last resort, since the prover has to guess that."""
        atoms = self.grammar.quorums.get_atoms(self.scope)
        atoms = [x for x in atoms if not is_choosable(x) and (self._is_item or _has_vote(x))]
        for quorum in sorted(atoms, key=self._is_specific, reverse=True):
            for fact in self.weaken(self._list_premises(), quorum):
                rows = self.select(tuple(x for x, _ in fact.literals[:-1]))
                if self._is_specific(quorum):
                    self._certified |= rows
                if self._is_specific(quorum) or rows & ~self._certified:
                    yield fact

    def _is_specific(self, quorum: Term) -> bool:
        """Does it give all fields of the votes?"""
        votes = (x for x in t.walk([quorum]) if type(x) is t.Count)
        return all(len(x.conditions) == len(self.grammar.list_fields(x.bound)) for x in votes)

    def list_origins(self, origins: list[Variable]) -> Iterator[Clause]:
        for origin in origins:
            if any((x.source, x.variant) == (origin.source, origin.variant) for x in self.scope):
                continue
            premises = self._list_premises()
            claims = chain.from_iterable(self._match(x, origin) for x in premises)
            for claim in dict.fromkeys(x for x in claims if has_all(self.scope, x)):
                has_quorum = any(isinstance(x, t.Members) for x in t.walk([claim]))
                for fact in self.weaken(premises, claim):
                    yield fact._replace(cost=NESTED_COST) if has_quorum else fact

    def list_cases(self) -> Iterator[Clause]:
        """Yields that a record begins one of two other kinds of record, but never both."""
        g = self.grammar
        own = g.list_fields(self.scope[0]) if self._is_item else []
        claims = []
        for other in (x for x in g.bound if own and x.is_record):
            pairs = list(zip(g.list_fields(other), own, strict=False))
            if len(pairs) == len(own) and all(starmap(are_alike, pairs)):
                claims.append(g.test(t.SOME, g.count(other, *(g.test(t.EQUAL, *x) for x in pairs))))
        for a, b in combinations(filter(self.rows, claims), 2):
            if self.rows(a) ^ self.rows(b) == self.select(()):
                yield Clause(self.scope, ((a, True), (b, True)), FACT_COST + 1)

    def _match(self, premises: Premises, origin: Variable) -> list[Term]:
        """Returns the most specific claims that a message exists if the premises hold."""
        g = self.grammar
        rows = self.select(premises)

        def claim(conditions: Premises) -> Term:
            return g.test(t.SOME, g.count(origin, *conditions))

        def is_sent(conditions: Premises) -> bool:
            return not rows & ~self.rows(claim(conditions))

        if not rows or not is_sent(()):
            return []
        terms = [x for x in self.list_terms(self.scope) if {*x.guards} <= {*premises}]
        terms.append(g.make_constant(types.BOOL, True))
        found: list[Premises] = [()]
        for field in g.list_fields(origin):
            alike = (x for x in terms if x.kind in (field.kind, None))
            equations = (g.test(t.EQUAL, field, x) for x in alike if can_equal(x.type, field.type))
            options = [x for x in equations if is_sent((x,))]
            options = [x for x in options if not x.reads] or options
            found += filter(is_sent, [(*old, x) for old in found for x in options])
        longest = max(map(len, found))
        found = [x for x in found if len(x) == longest][:MAX_ORIGINS]
        # A decision may have forgotten its ballot, so that it has no certificate of its own.
        if len(self.scope) <= 1 and not self._is_item and rows & ~self._certified:
            quorums = (
                x for x in g.quorums.get_atoms((origin,)) if _has_vote(x) and self._is_specific(x)
            )
            rare = [x for x in quorums if g.few_samples.refute(Clause((origin,), ((x, True),), 0))]
            found += islice(filter(is_sent, [(*found[0], x) for x in rare]), 1)
        return list(map(claim, found))


def _is_positive(test: Term) -> bool:
    return getattr(test, "operator", None) is not t.NOT


def _has_vote(quorum: Term) -> bool:
    """That a quorum is idle, say, certifies nothing."""
    parts = list(t.walk([quorum]))
    has_vote = any(getattr(x, "operator", None) in (t.SOME, t.MEMBER) for x in parts)
    return has_vote and not any(isinstance(x, t.Either) for x in parts)
