"""The child process in which random walks look for deep bugs beside a search of `check`.

background_walks.py starts it. It reads from stdin a pickled job, which is a function that loads the
model and the options of the walks. Then it reads *allowances*: the CPU seconds that it may have
used in all. Whenever it has used them up, it pauses until a larger one comes.

It writes pickled messages to stdout: "waiting", "found" for a counterexample, "minimised" for its
shortened form, and "ended". It ends when stdin is closed, so it never outlives the search.
"""

from __future__ import annotations

import math
import os
import pickle
import threading
from typing import Any

from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.base.threads import start_thread
from spectrace.core.checking.background_walks import ALLOWANCE, Message
from spectrace.core.checking.interface import CheckedModel
from spectrace.core.engines.native.swarm.crew import Pace
from spectrace.core.system.files import take_standard_streams
from spectrace.core.system.processes import kill_own_tree


class Connection:
    """The pipes to the search."""

    def __init__(self) -> None:
        self.input, self._output = take_standard_streams()
        self._allowance = 0.0
        self._changed = threading.Condition()

    def listen(self) -> None:
        """Reads allowances until the search closes the pipe, and then ends this process."""
        while len(data := self.input.read(ALLOWANCE.size)) == ALLOWANCE.size:
            self._allow(ALLOWANCE.unpack(data)[0])
        kill_own_tree()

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
    load, options = pickle.load(connection.input)
    start_thread(connection.listen)
    pace = Pace(options.threads, pause=connection.pause)
    try:
        model: CheckedModel[Any] = load()
        failure = model.run_swarm(
            options, pace, lambda draft: connection.send(Message("found", *draft))
        )
        if failure:
            connection.send(Message("minimised", *failure))
    finally:
        connection.send(Message("ended"))
    os._exit(0)  # a thread is reading stdin
