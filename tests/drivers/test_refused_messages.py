"""Messages that no handler accepts are delivered, too. The code may ignore them or keep them."""

import asyncio

import pytest
from ballots import CHECKS, NODES, write_spec

import spectrace
from spectrace.testing import Driver, action, on

NETWORKS = ("set", "discard", "bag")
QUEUE = """protocol queue
network {network}
message Item(n: 0..2)
single process Source
    var made: 0..3 = 0
    action Make
        require made < 3
        send Item((made + 1) % 3)
        made += 1
single process Sink
    var next: 0..3 = 0
    on Item(n)
        require n == next
        next += 1
terminal: true
"""


def make_driver(spec, protocol, observes=True, **options):
    class Cluster(Driver, spec=spec):
        def setup(self):
            def send(to, message):
                self.network.broadcast(message) if to is None else self.network.send(to, message)

            self.nodes = {
                cls.__name__: [cls(me, send, **options) for me in range(count)]
                for cls, (count, _) in NODES[protocol].items()
            }

        def perform(self, step):
            node = self.nodes[step.process][step.actor]
            node.handle(step.message) if step.kind == "handler" else node.begin()

        def observe(self):
            return {
                name: {node.me: getattr(node, name) for node in nodes}
                for nodes in self.nodes.values()
                for name in (nodes[0].VARIABLES if observes else ())
            }

    return Cluster


def drive(driver, **options):
    return spectrace.drive(
        driver, **{"saved": False, "steps": 1500, "max_transitions": 0, **options}
    )


@pytest.mark.verdict
@pytest.mark.slow(drafts=True)
@pytest.mark.parametrize("network", NETWORKS)
@pytest.mark.parametrize("protocol", CHECKS)
def test_every_ballot_and_term_check_is_needed(protocol, network, tmp_path):
    spec = spectrace.bind(write_spec(tmp_path, protocol, network))
    for keeps, observes in [(False, True), (True, True), (True, False)]:
        right = drive(make_driver(spec, protocol, observes, keeps=keeps), steps=400)
        assert right.verdict == "accept" and right.refused_count > 50, right
    for check in CHECKS[protocol]:
        wrong = drive(make_driver(spec, protocol, without=check), shrink=False)
        assert (wrong.verdict, wrong.found_by) == ("reject", "refused"), (check, wrong)


@pytest.fixture
def make_sink(tmp_path):
    def make(network="bag", faults=""):
        path = tmp_path / "queue.spec"
        path.write_text(QUEUE.format(network=network))

        class Sink(Driver, spec=path, faults=faults):
            """It keeps early items."""

            def setup(self):
                self.made = self.next = 0
                self.early = []

            @action
            def Make(self):
                self.made += 1
                self.network.send("Sink", ("Item", self.made % 3))

            @on("Item")
            def deliver(self, n):
                self.early.append(n)
                while self.next in self.early:
                    self.early.remove(self.next)
                    self.next += 1

            def observe(self):
                return {"made": self.made, "next": self.next}

        return Sink

    return make


@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize(
    "network, faults",
    [("bag", ""), ("set", ""), ("fifo", "loss <= 2"), ("bag", "duplication <= 1, loss <= 1")],
)
def test_early_messages_may_be_kept_but_not_handled(make_sink, network, faults, tmp_path):
    class Hasty(make_sink(network, faults)):
        def deliver(self, n):
            self.next += 1

    right = spectrace.drive(make_sink(network, faults), saved=False, steps=100)
    assert right.verdict == "accept" and right.refused_count and not right.not_checked
    wrong = spectrace.drive(Hasty, saved=tmp_path, steps=100)
    inputs = [text.replace(" from Source", "") for text in wrong.inputs]
    assert inputs == ["Source: Make", "Sink receives Item(1), which the spec refuses"]
    assert "`n == next` is false" in wrong.failure.remark and "after 2 steps" in str(wrong)
    assert spectrace.drive(Hasty, saved=tmp_path, steps=100).found_by == "saved"


def test_a_handler_may_wait_for_its_moment(make_sink):
    class Waiting(make_sink()):
        def setup(self):
            super().setup()
            self.turn = asyncio.Condition()

        async def deliver(self, n):
            async with self.turn:
                await self.turn.wait_for(lambda: self.next == n)
                self.next += 1
                self.turn.notify_all()

    result = spectrace.drive(Waiting, saved=False, steps=50)
    assert result.verdict == "accept" and result.refused_count and not result.warnings


@pytest.mark.parametrize("name", ["refused", "refused Item"])
def test_they_can_be_skipped_on_purpose(make_sink, name):
    class Hasty(make_sink()):
        skip = (name,)

        def deliver(self, n):
            self.next += 1

    result = spectrace.drive(Hasty, saved=False, steps=50, strict=True)
    assert result.exit == 0 and not result.refused_count
    assert [(x.subject, x.is_excused) for x in result.not_checked] == [("refused Item", True)]


@pytest.mark.slow(drafts=True)
def test_a_stopped_process_gets_nothing(make_sink):
    class Stopping(make_sink(faults="stop(Sink) <= 1")):
        is_stopped = False

        def stop(self, process):
            self.is_stopped = True

        def deliver(self, n):
            assert not self.is_stopped
            super().deliver(n)

    result = spectrace.drive(Stopping, saved=False, steps=200)
    assert result.verdict == "accept" and result.refused_count
