"""The process in which swarm walks accompany a search (background_walks.py).

It reads a job and then allowances from stdin, and writes messages to stdout. It ends when stdin is
closed, so it never outlives the search.
"""

from __future__ import annotations

import math
import os
import pickle
import signal
import sys
import threading
from dataclasses import replace
from typing import TYPE_CHECKING

from spectrace.base.thread_stack import with_deep_stack
from spectrace.checking.background_walks import ALLOWANCE, Message
from spectrace.checking.walk_options import WalkOptions
from spectrace.engines.native.swarm.crew import Pace
from spectrace.engines.results import Result
from spectrace.models.loading.tla_options import TlaOptions

if TYPE_CHECKING:
    from spectrace.tla.semantics.model import Formula


class Connection:
    """The pipes to the search."""

    def __init__(self) -> None:
        self._output = os.fdopen(os.dup(sys.stdout.fileno()), "wb")
        os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # nothing else may write there
        self._allowance = 0.0
        self._changed = threading.Condition()

    def listen(self) -> None:
        while len(data := sys.stdin.buffer.read(ALLOWANCE.size)) == ALLOWANCE.size:
            self._allow(ALLOWANCE.unpack(data)[0])
        os.killpg(0, signal.SIGKILL)  # this process leads its own group

    def _allow(self, seconds: float) -> None:
        with self._changed:
            self._allowance = max(self._allowance, seconds)
            self._changed.notify_all()

    def pause(self) -> None:
        """Blocks while this process and its compilers have used up the allowance."""
        with self._changed:
            while sum(os.times()[:4]) > self._allowance:
                self.send(Message("waiting", content=self._allowance))
                self._changed.wait()

    def send(self, message: Message) -> None:
        if message.kind == "found":  # the check will fail, so minimising is the most useful work
            self._allow(math.inf)
        with self._changed:
            self._output.write(pickle.dumps(message))
            self._output.flush()


@with_deep_stack
def main() -> None:
    connection = Connection()
    spec, options = pickle.load(sys.stdin.buffer)
    threading.Thread(target=connection.listen, daemon=True).start()
    pace = Pace(options.threads, pause=connection.pause)
    try:
        if isinstance(spec, bytes):
            _walk_instance(spec, options, pace, connection)
        else:
            _walk_module(spec, options, pace, connection)
    finally:
        connection.send(Message("ended"))
    os._exit(0)  # a thread is reading stdin


def _walk_instance(data: bytes, options: WalkOptions, pace: Pace, connection: Connection) -> None:
    from spectrace.checking.spec.swarm import InstanceSwarm
    from spectrace.spec.language.model_cache import pickle_spec, unpickle_spec

    # The limit on memory is for states, and compiling is not counted in the search either.
    options = replace(options, limits=replace(options.limits, max_memory=None))
    swarm = InstanceSwarm(unpickle_spec(data), options, pace)

    def send(kind: str, result: Result) -> None:
        if result.trace is not None:
            content = pickle_spec((replace(swarm.instance), result))
            connection.send(Message(kind, result.swarm, content))

    send("minimised", swarm.run(lambda result: send("found", result)))


def _walk_module(
    spec: tuple[TlaOptions, frozenset[str]],
    options: WalkOptions,
    pace: Pace,
    connection: Connection,
) -> None:
    from spectrace.checking.tla.native_walks import ModelWalks
    from spectrace.models.loading.tla import OpenModel
    from spectrace.tla.replay import silence

    tla, names = spec
    opened = OpenModel(tla, symmetry=False, deadlock=options.deadlock)

    def keep_checked(formulas: tuple[Formula, ...]) -> tuple[Formula, ...]:
        return tuple(formula for formula in formulas if formula.name in names)

    model = replace(  # with --all, the search has dropped the properties that are known to fail
        opened.model,
        invariants=keep_checked(opened.model.invariants),
        initial_properties=keep_checked(opened.model.initial_properties),
        action_properties=keep_checked(opened.model.action_properties),
    )
    walks = ModelWalks(model, silence(opened.evaluator), options, pace)

    def send(kind: str, states: object) -> None:
        if states:
            connection.send(Message(kind, walks.result.swarm, states))

    send("minimised", walks.run(lambda states: send("found", states)))
