"""What the follower of real nodes accepts, which sees no break, against the oracle with all breaks."""

import random
from collections import Counter

import pytest
from connected_runs import write_spec
from oracle import connections, network, transitions, verdicts
from oracle.expressions import list_actors
from oracle.values import Map, Record
from tiers import split_seeds

import spectrace
from spectrace.core.interface.spec import Rec
from spectrace_impl.records.connections import Connections, ForbiddenStep
from spectrace_impl.runtime.simulation.api import plan_cluster

pytestmark = pytest.mark.verdict
SPEC = """protocol three
type P = 1..3
network tcp
message Note(n: int)
process P
    action Tell(q: P)
        send Note(0) to q
    on Note(n)
        pass
instance all: fault crash(P) <= 99, fault disconnect <= 99
"""
NODES = {f"P{n}": ("P", n) for n in (1, 2, 3)}


class Story:
    """Each kind of step returns how the oracle takes it from a state, and how the follower does."""

    def __init__(self, spec, instance, seed):
        self.random = random.Random(seed)
        self.spec = spec
        self.actors = list_actors(spec.processes["P"])
        self.states = set(transitions.list_initial_states(spec))
        self.follower = Connections(instance, NODES, is_exact=False)
        self.actions = {x.name: x for x in instance.actions}
        self.sent = []

    def get_end(self, actor, peer):
        """The steps decide all that it has but `working`."""
        return connections.get_end(next(iter(self.states)), actor, peer)

    def send(self, actor, peer):
        n, number = len(self.sent), self.get_end(actor, peer).current
        self.sent.append((actor, peer, number))
        message = Rec("Note", (n, 0, peer.identity, actor.identity))

        def follow(follower):
            (sent,) = follower.follow(self.actions["Tell"], actor.identity, (), None, [message])
            follower.add(str(n), sent)

        note = Record("Note", Map(n=n), None)
        return lambda state: [network.send(self.spec, state, note, peer.identity, actor)], follow

    def receive(self, actor, peer):
        if not self.sent:
            return self.send(actor, peer)
        n = self.random.randrange(len(self.sent))
        peer, actor, number = self.sent[n]
        message = Rec("Note", (n, number, actor.identity, peer.identity))

        def take(state):
            for x in network.list_deliverable(self.spec, state):
                if x.message.fields["n"] == n:
                    yield connections.receive(
                        network.take(self.spec, state, x), actor, peer, number
                    )

        def follow(follower):
            follower.receive(str(n), message)
            follower.follow(self.actions["on Note"], actor.identity, (), message, [])

        return take, follow

    def notice(self, actor, peer):
        number = self.get_end(actor, peer).unnoticed + self.random.choice([0, 0, 0, 1])
        handler = self.actions["missing on disconnect(P)"]

        def take(state):
            notices = connections.list_notices(state, actor, peer.process)
            return [after for other, n, after in notices if (other, n) == (peer, number)]

        return take, lambda x: x.follow(handler, actor.identity, (peer.identity, number), None, [])

    def restart(self, actor, peer):
        numbers = {x: self.get_end(actor, x).current + 1 for x in self.actors}
        numbers[peer] += self.random.choice([-1, -1, 0, 0, 1, 2])
        named = {f"P{x.identity}": number for x, number in numbers.items()}

        def take(state):
            for after in connections.end_process(self.spec, state, actor, restarts=True):
                if all(connections.get_end(after, actor, x).current == numbers[x] for x in numbers):
                    yield after

        return take, lambda follower: follower.restart(f"P{actor.identity}", named)

    def try_step(self):
        """Takes a random step if it is possible. Returns its kind, and whether it is."""
        kind = self.random.choice([self.send, self.receive, self.notice, self.restart])
        take, follow = kind(*self.random.choices(self.actors, [3, 3, 1], k=2))
        todo = list(self.states)
        for state in todo:
            broken = {x for *_, x in connections.list_disconnects(self.spec, state)} - self.states
            todo += broken
            self.states |= broken
        following = {after for state in self.states for after in take(state)}
        follower = self.follower.copy()
        try:
            follow(follower)
        except ForbiddenStep:
            assert not following
        else:
            assert following
            self.states, self.follower = following, follower
        return kind.__name__, bool(following)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", split_seeds(10, 100, in_ci=20), ids=str)
def test_the_follower_accepts_exactly_the_steps_of_the_oracle(seeds, tmp_path):
    path = write_spec(tmp_path, SPEC)
    instance = plan_cluster(spectrace.load(path), "all", None, {}).nodes.instance
    spec, found = verdicts.load(path), Counter()
    for seed in seeds:
        print(f"seed {seed}")
        story = Story(spec, instance, seed)
        found.update(story.try_step() for _ in range(16))
    assert len(found) == 7  # a send is always possible
