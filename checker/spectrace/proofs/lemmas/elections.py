"""Lists the routine facts about votes that a candidate has counted.

Once a vote is received, its message may be gone. What facts.py says of the message must then be
said of `v in votes[c]`, for a candidate c that is not a follower:

    v is in the term of c or a later one, and in the same term it remembers c
    no other candidate of that term has counted v
    a vote of v in that term that is still in transit is for c
    c has voted for itself

These have up to six conditions, so the pool would try hundreds of shorter clauses first.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product

from spectrace.core.interface.spec import types
from spectrace.proofs.lemmas import terms as t
from spectrace.proofs.lemmas.building import is_like, is_number
from spectrace.proofs.lemmas.grammar import Grammar
from spectrace.proofs.lemmas.mining import FACT_COST, Miner, are_alike
from spectrace.proofs.lemmas.terms import Clause, Term, Variable


def list_election_facts(grammar: Grammar) -> Iterator[Clause]:
    voters = [x for x in grammar.third if x.is_key]
    for c, rival in zip(grammar.first, grammar.second, strict=True):
        if not (c.is_key and c.last.kind in grammar.identities):
            continue
        miner = Miner(grammar, (c,))
        own, others = ([x for x in miner.list_terms((v,)) if x.variables] for v in (c, rival))
        of_rival = dict(zip(own, others, strict=True))
        stored = [x for x in own if x.reads and not x.guards and [*t.walk([x])].count(c.last) == 1]
        for x in (x for x in stored if are_alike(x, c.last)):
            facts = miner.weaken(miner.list_phases(c), grammar.test(t.EQUAL, x, c.last))
            yield from (fact._replace(cost=FACT_COST) for fact in facts)
        for voter, votes, ballot in product(voters, stored, filter(is_number, stored)):
            if isinstance(votes.type, types.Set) and votes.type.elem == voter.last.type:
                election = _Election(grammar, c, voter, votes, ballot)
                if facts_on_rivals := list(election.list_rivals(rival, of_rival)):
                    yield from (*facts_on_rivals, *election.list_memories())
                    yield from election.list_transits()


class _Election(Miner):
    """The guess that a candidate collects `votes` for its `ballot`."""

    def __init__(
        self, grammar: Grammar, candidate: Variable, voter: Variable, votes: Term, ballot: Term
    ) -> None:
        super().__init__(grammar, (candidate, voter))
        self.candidate, self.voter = self.scope
        self.votes = votes
        self.ballot = ballot
        self.is_counted = grammar.test(t.MEMBER, voter.last, votes)
        self.phases = self.list_phases(candidate)

    def list_rivals(self, rival: Variable, of_rival: dict[Term, Term]) -> Iterator[Clause]:
        test = self.grammar.test
        is_shared = test(t.MEMBER, self.voter.last, of_rival[self.votes])
        common = self.is_counted, is_shared, test(t.EQUAL, self.ballot, of_rival[self.ballot])
        options = [
            a + b + common for a, b in zip(self.phases, self.list_phases(rival), strict=True)
        ]
        miner = Miner(self.grammar, (self.candidate, rival, self.voter))
        return miner.weaken(options, test(t.EQUAL, self.candidate.last, rival.last))

    def list_memories(self) -> Iterator[Clause]:
        g = self.grammar
        stored = [x for x in self.list_terms((self.voter,)) if x.reads and x.variables]
        options = [(*x, self.is_counted) for x in self.phases]
        for current in (x for x in stored if are_alike(x, self.ballot)):
            yield from self.weaken(options, g.test(t.NOT, g.test_less(current, self.ballot)))
            same = [(*x, g.test(t.EQUAL, self.ballot, current)) for x in options]
            for choice in (x for x in stored if are_alike(x, self.candidate.last)):
                yield from self.weaken(same, g.test(t.EQUAL, choice, self.candidate.last))

    def list_transits(self) -> Iterator[Clause]:
        g = self.grammar
        wanted = self.voter.last, self.ballot, self.candidate.last
        for message in (x for x in g.first if x.message or x.is_record):
            miner = Miner(g, (message, self.candidate))
            fields = g.list_fields(message)
            flags = [(), *((x,) for x in fields if isinstance(x.type, types.Bool))]
            alike = ([x for x in fields if x.kind is y.kind and is_like(x, y.type)] for y in wanted)
            for sender, ballot, choice in product(*alike):
                common = g.test(t.MEMBER, sender, self.votes), g.test(t.EQUAL, ballot, self.ballot)
                options = [flag + phase + common for flag, phase in product(flags, self.phases)]
                if sender is not choice:
                    yield from miner.weaken(options, g.test(t.EQUAL, choice, self.candidate.last))
