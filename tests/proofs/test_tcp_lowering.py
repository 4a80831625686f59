"""Each step of `network tcp` is one of the bag to which a proof for any size lowers it."""

from __future__ import annotations

import re
from collections import Counter
from itertools import product
from random import Random

import pytest
from tiers import split_seeds

import spectrace
from spectrace.core.interface.spec import (
    Bag,
    Binder,
    Map,
    Rec,
    bind,
    evaluate,
    initial_states,
    messages_in_network,
    successors,
    types,
)
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.interpreter import EvaluationScope
from spectrace.proofs.any_size import prepare
from spectrace.proofs.lemmas.parameters import fails_in_sample
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.plan import LAST_CONNECTION, is_added_step
from spectrace.proofs.tcp import lower_tcp

pytestmark = pytest.mark.verdict
STEPS = 12  # of a walk
WALKS = 4
MAX_MESSAGES = 6
LAST = 5  # walks end before they reach this connection
FAULTS = ("disconnect", "crash(Shop)", "crash(Buyer)", "stop(Shop)", "stop(Buyer)")


def draw_spec(random: Random, only_closes: bool = False) -> str:
    """Each end records the numbers that it sees, so a wrong one shows in its state."""
    pick = random.choice
    is_single = {"Buyer": random.random() < 0.5, "Shop": random.random() < 0.6}
    has_client, has_gossip = random.random() < 0.6, not is_single["Buyer"] and pick([0, 1])
    closers = {kind for kind in is_single if random.random() < 0.4}
    closers |= {pick(list(is_single))} if only_closes else set()

    def write_process(kind, peer, own, others):
        name = peer if is_single[peer] else "p"
        to, origin, param = (
            ("", "", "") if is_single[peer] else (" to p", " from p", f"(p: {peer})")
        )
        to = pick([to, to, ""])  # or a broadcast
        restart = [f"for p in {peer}", f"    send {own}(1){to}"] if to else [f"send {own}(1)"]
        acts = ["pass", f"send {own}(connection({name})){to}", f"send {own}(seen){to}"]
        acts[-1] += " on seen" * (has_client == is_single[peer])
        closes = [f"close {name}", f"close {name} on seen"] * (kind in closers)

        def step(head, *first, more=()):
            body = [*first, *random.choices([*acts, *closes, *more], k=pick([1, 2]))]
            if head.startswith(f"on {others}") and not re.search(r"\bp\b", " ".join(body)):
                head = head.removesuffix(origin)  # a bare `close` then has to find the sender
            return [f"    {head}", *(f"        {line}" for line in body)]

        lines = [f"{'single ' * is_single[kind]}process {kind}"]
        lines += ["    dials Shop"] * (has_client and kind == "Buyer")
        lines += [f"    {pick(['var', 'durable'])} seen: int = 0"]
        lines += step(f"action Call{kind}{param}", f"send {own}(0){to}")
        lines += step(
            f"on {others}(_){origin}", "seen := connection", more=["close"] * bool(closes)
        )
        if random.random() < 0.8:
            lines += step(f"on disconnect({peer}){origin}", "seen := connection")
        if has_gossip and kind == "Buyer":
            lines += ["    action Chat", "        send Tip", "    on Tip from q"]
            lines += [f"        {pick(['seen := connection', 'send Tip', 'close q'])}"]
        return lines + ["    on restart", *(f"        {x}" for x in restart)] * pick([0, 1])

    sorts = [kind for kind, single in is_single.items() if not single]
    lines = ["protocol drawn", *(f"sort {kind}" for kind in sorts), "network tcp"]
    lines += ["message Order(n: int)", "message Bill(n: int)", *["message Tip"] * has_gossip]
    lines += write_process("Buyer", "Shop", "Order", "Bill")
    lines += write_process("Shop", "Buyer", "Bill", "Order")
    head = "".join(f"forall {kind.lower()}: {kind}. " for kind in sorts)
    buyer, shop = (kind if single else kind.lower() for kind, single in is_single.items())
    for i, (a, b) in enumerate([(buyer, shop), (shop, buyer)]):
        claims = [
            f"connection({a}, {b}) < 2",
            f"1 in ended_connections({a}, {b})",
            f"len(ended_connections({a}, {b})) == 1",
            f"exists m in sent Order. m.connection == connection({a}, {b})",
            f"len(sent Bill(connection = connection({a}, {b}))) == 1",
            "len({m for m in sent Order}) < 2",
            *[f"have_talked({a}, {b})"] * (has_client and is_single["Shop"]),
        ]
        lines += [f"lemma Claim{i}{j}: {head}{claim}" for j, claim in enumerate(claims)]
    faults = random.sample(FAULTS, pick([0, 1, 2, 2, 3]))
    faults = faults[: pick([0, 0, 0, 1])] if only_closes else faults
    items = [
        *(f"{x} = 2" for x in sorts),
        *(f"fault {x} <= {1 if 'stop' in x else 2}" for x in faults),
    ]
    return "\n".join([*lines, f"instance drawn: {', '.join(items)}" if items else "", ""])


def count_messages(state) -> Counter:
    return Counter({message: state["network"][message] for message in state["network"]})


class Simulation:
    """Maps real states to lowered ones by the hidden variables, and not by the lowering."""

    def __init__(self, text: str) -> None:
        given = spectrace.bind(text)
        self.real = with_unlimited_capacities(given)
        lowered = lower_tcp(given)
        sizes = lowered.sizes | {LAST_CONNECTION: LAST + 2}
        self.lowered = with_unlimited_capacities(bind(lowered.model, lowered.name, sizes))
        [self.start] = initial_states(self.lowered)

    def read_cells(self, state, kinds, read):
        """A map over the identities of those kinds that are not single."""
        real = self.real

        def nest(ids):
            if len(ids) == 2:
                missing = {ids[0]: {ids[1]: frozenset()}}
                return read(lambda x: state.get(f"{x} {' '.join(kinds)}", missing)[ids[0]][ids[1]])
            kind = kinds[len(ids)]
            if not (ident := real.model.processes[kind].ident):
                return nest([*ids, kind])
            keys = types.values(Binder(real.model, real.sizes).type(ident))
            return Map((key, nest([*ids, key])) for key in keys)

        return nest([])

    def lower(self, state):
        lowered = self.start | {name: state[name] for name in self.real.model.vars}
        forms = {
            "connection({}, {})": lambda get: get("used"),
            "len(ended_connections({}, {}))": lambda get: get("noticed"),
            "ended_connections({}, {})": lambda get: get("finished") | {*range(get("noticed"))},
            "have_talked({}, {})": lambda get: get("talked"),
        }
        for kinds in self.real.model.connected:
            for form, read in forms.items():
                if form.format(*kinds) in lowered:
                    lowered[form.format(*kinds)] = self.read_cells(state, kinds, read)
        scope = EvaluationScope(self.real, state)
        messages = Counter()
        for name, kind in self.lowered.messages.items():
            for message in messages_in_network(scope, name):
                messages[Rec(name, message.values[: len(kind.full.fields)])] += 1
        return lowered | {"network": Bag(messages)}

    def expand(self, state, is_wanted):
        for action in filter(is_wanted, self.lowered.actions):
            for outcome in successors(self.lowered, action, state):
                assert outcome.fault is None, (action.name, outcome.fault)
                if outcome.state:
                    yield outcome.state

    def allows(self, name, before, after) -> bool:
        first, last = self.lower(before), self.lower(after)
        can_lose = any(x.kind == "loss" for x in self.lowered.actions)
        kept, wanted = count_messages(first), count_messages(last)
        counts = product(*(range(n, -1 if can_lose else n - 1, -1) for n in kept.values()))
        for spared in (+Counter(dict(zip(kept, row, strict=True))) for row in counts):
            ends = [first | {"network": Bag(spared)}]
            if not name.startswith(("disconnect ", "listen ")):
                ends = list(self.expand(ends[0], lambda action: action.name == name))
            # A step can make a server miss several connections, or drop several messages.
            for _ in range(3 if can_lose else MAX_MESSAGES + 3):
                for end in ends:
                    sent = count_messages(end)
                    has_messages = sent >= wanted if can_lose else sent == wanted
                    if has_messages and all(end[x] == last[x] for x in self.lowered.model.vars):
                        return True
                ends = [y for x in ends for y in self.expand(x, lambda a: is_added_step(a.name))]
                ends = list({tuple(x.items()): x for x in ends}.values())
        return False

    def compare_claims(self, state) -> None:
        scopes = EvaluationScope(self.real, state), EvaluationScope(self.lowered, self.lower(state))
        for claims in zip(self.real.properties, self.lowered.properties, strict=True):
            real, lowered = (evaluate(x.expr, {}, y) for x, y in zip(claims, scopes, strict=True))
            assert real == lowered, claims[0].name


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 400, in_ci=20), ids=str)
def test_the_lowering_only_adds_behaviours(seeds):
    assert compare_walks(seeds) >= {"on", "disconnect", "crash", "stop", "missing"}


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(20, 400, in_ci=20), ids=str)
def test_it_does_so_too_if_only_a_close_ends_a_connection(seeds):
    assert compare_walks(seeds, only_closes=True) >= {"on", "missing"}


def test_a_dial_that_fails_after_a_restart_is_missed():
    assert compare_walks([327]) >= {"listen"}


def test_the_lowering_of_one_spec_only_adds_behaviours():
    assert compare_walks([2]) >= {"on"}


def compare_walks(seeds, only_closes=False):
    """Returns the kinds of the steps that were taken."""
    taken = set()
    for seed in seeds:
        random = Random(seed)
        text = draw_spec(random, only_closes)
        simulation = Simulation(text)
        real = simulation.real
        [start] = initial_states(real)
        assert simulation.lower(start) == simulation.start
        for _ in range(WALKS):
            state = start
            for _ in range(STEPS):
                outcomes = {
                    action.name: states
                    for action in real.actions
                    if (states := [x.state for x in successors(real, action, state) if x.state])
                }
                if not outcomes:
                    break
                name = random.choice(list(outcomes))
                before, state = state, random.choice(outcomes[name])
                is_crowded = count_messages(simulation.lower(state)).total() > MAX_MESSAGES
                if is_crowded or max(_list_numbers(state)) >= LAST:
                    break
                assert simulation.allows(name, before, state), (
                    f"{seed} {name}\n{text}\n{before}\n{state}"
                )
                simulation.compare_claims(state)
                taken.add(name.split()[0])
    return taken


def _list_numbers(state):
    for name, value in state.items():
        if name.startswith("broken "):
            yield from (number for row in value.values() for number in row.values())


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 20, in_ci=3), ids=str)
def test_the_encoding_allows_the_lowered_steps(seeds):
    """The audit compares the formulas with the lowered spec, and the claim with the real one."""
    for seed in seeds:
        text = re.sub("(?m)^lemma .*", "", draw_spec(Random(seed)))
        text += "invariant Numbered: forall m in sent Order. m.connection >= 0\n"
        result = spectrace.prove(text, unbounded=True, jobs=1, deadlock=False)
        assert (result.verdict, result.internal_errors) == ("holds", {}), f"{text}\n{result}"
        assert result.audit.encoding.steps


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 10, in_ci=2), ids=str)
def test_the_solver_refutes_a_claim_about_connections_that_real_walks_refute(seeds):
    for seed in seeds:
        text = draw_spec(Random(seed))
        lemmas = re.findall("(?m)^lemma .*", text)
        claim = Random(seed).choice(lemmas).partition(": ")[2]
        bare = re.sub("(?m)^lemma .*", "", text)
        for condition in (claim, f"not ({claim})"):
            instance = spectrace.bind(f"{bare}invariant Drawn: {condition}\n")
            if fails_in_sample(instance):
                proof, encoded = prepare(instance, Settings())
                queries = (x for x in proof.list_requested() if x.target == "Drawn")
                assert any(encoded.ask_quickly(x).status != "proved" for x in queries), text


ECHO = """protocol echo
network tcp
message Ask(n: int)
message Answer(n: int)
single process Client
    dials Server
    action Call
        send Ask(connection(Server))
    on Answer(_)
        pass
single process Server
    on Ask(n)
        send Answer(n)
invariant Asked: forall m in sent Ask. m.n == m.connection
invariant Answered: forall m in sent Answer. m.n == m.connection
instance lossy: fault disconnect <= 1
"""


def test_a_reply_uses_the_connection_of_its_request():
    assert spectrace.prove(ECHO, unbounded=True, jobs=1, audit=False).verdict == "holds"
