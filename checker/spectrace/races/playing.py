"""Records the calls of one schedule of a race test, and has them judged against the spec.

A *scenario* says which calls each thread makes, and a schedule how the threads interleave. A
`Run` plays one such pair on a new instance of the driver. It is the part that does not depend on
how the calls are made; threads.py and async_calls.py add that.

The time of a call is a pair of positions among the events of the schedule. If one call ends before
another begins, the order that judge.py looks for must keep them so. A web request that is still
served after its response counts as ended with that response, unless the driver does more.

A call aborts if it raises one of the driver's `aborts`, such as a serialisation failure. It must
then have had no effect. Any other exception is a failure.

A subclass's `_play` calls `_set_up`, then `_begin` and `_end` around each call, and last `_judge`.
`graph` is the spec's state graph, whose states are `Node`s, and `player.observer` compares what the
driver's `observe` returns with such a state. __init__.py defines the other terms.
"""

from __future__ import annotations

import random
import traceback
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

from spectrace.core.interface.machine import show_plain
from spectrace.core.interface.reports import Cause, NotChecked, Unchecked, Weight
from spectrace.drivers.driver import Driver, Input, Session
from spectrace.drivers.errors import DriverError, describe_exception
from spectrace.drivers.graph import Node
from spectrace.drivers.network import Mailbox
from spectrace.drivers.player import Player, as_failure, check_observation, make_input
from spectrace.drivers.tracking import Link, SpecSideError
from spectrace.drivers.values import snapshot
from spectrace.races.events import CALL, CallContext, is_standard
from spectrace.races.findings import Limit
from spectrace.races.judge import Call, OrderJudge
from spectrace.races.memory.conflicts import Recording
from spectrace.races.patching import describe_unknown_version
from spectrace.races.responses import ends_with_response
from spectrace.races.scenarios import Scenario
from spectrace.races.schedules import Event, Kind, Schedule
from spectrace.races.transactions import TRANSACTIONS, OpenTransactions

# These adapters pass the code's arguments only to Python functions. So an error of these classes
# that arises in their own lines is theirs, unlike in one that calls a library in C.
ADAPTERS = tuple(f"{__package__}.clients.{name}" for name in ("redis", "postgresql", "psycopg3"))
PROGRAMMING_ERRORS = (AttributeError, LookupError, NameError, TypeError, ValueError)


class Run(ABC):
    """One schedule of a scenario, on fresh objects of the code."""

    driver: Driver

    def __init__(self, player: Player, scenario: Scenario, schedule: Schedule) -> None:
        self.player = player
        self.graph = player.graph
        self.scenario = scenario
        self.schedule = schedule
        self.starts: Sequence[Node] = [self.graph.node(self.graph.starts[scenario.start])]
        """The initial states of the spec that the code may be in. `_set_up` revises them."""
        self.calls: dict[int, Call] = {}
        """The calls that have begun, by their positions in the scenario."""
        self.error: BaseException | None = None
        self.has_raised = False
        """Is the error an exception in a call?"""
        self.order: Link | None = None
        """The last link of a path through the spec that explains the calls in some order."""
        self.has_overlap = False
        """Has a call begun before all earlier ones had ended?"""
        self.has_threads = False
        """Has work been done outside the event loop of async actions?"""
        self.has_parallel_jobs = False
        """Would threads of an event loop's executor have run at once?"""
        self.recording: Recording | None = None
        """The accesses to memory, if `race` has recorded them."""
        self.limit: Limit | None = None
        """Why the error may be due to the scheduler, and not to the code."""
        self.stopped: list[str] = []
        """The names of the code's threads and tasks that were stopped at the end."""
        self.was_observed = False
        """Has `observe` given any value to compare after the calls?"""
        self.is_hanging = False
        """Has a thread exceeded `step_timeout`, or could one not be stopped?"""
        self.has_drawn = False
        """Has the code used the module `random`?"""
        self.was_helped = False
        """Has a thread outside the scheduler ended a wait?"""
        self.warnings: list[str] = []
        self.not_checked: list[NotChecked] = []
        self.has_late_work = False
        """Has a call ended with its response, while its request was still being served?"""
        self.transactions = OpenTransactions()
        self._ended = 0  # how many calls have ended

    def play(self) -> None:
        """Plays the schedule. A failure of the code is left in `error`, and is not raised."""
        methods = self.graph.methods
        random.seed(self.scenario.seed)
        unused = random.getstate()
        # `_set_up` calls `__init__`, so that it runs under the scheduler.
        self.driver = driver = methods.driver.__new__(methods.driver)
        mailbox = Mailbox(self.graph.spec, driver.translate, methods.ignored_messages)
        driver._session = Session(self.graph.spec, self.starts[0].key, mailbox, methods.dispatch)
        token = TRANSACTIONS.set(self.transactions)
        try:
            self._play()
        except SpecSideError as carrier:  # it wraps an error of spectrace, and not of the code
            assert carrier.__cause__
            raise carrier.__cause__ from None
        finally:
            TRANSACTIONS.reset(token)
            del self.driver
        self.has_drawn = random.getstate() != unused
        if problem := self.transactions.describe():
            self.warnings.append("; ".join(problem))

    @abstractmethod
    def _play(self) -> None: ...

    @abstractmethod
    def _evaluate(self, function: Callable[[], Any]) -> Any:
        """Calls `setup`, `observe` or `teardown`."""

    @contextmanager
    def _catching_failure(self) -> Iterator[None]:
        try:
            yield
        except BaseException as error:  # also `SystemExit` and `pytest.fail`
            failure = as_failure(error)
            refuse_adapter_error(failure)
            if self.error is None:
                self.error = failure

    def _set_up(self) -> None:
        """Runs `setup`, and keeps in `starts` the initial states that fit `observe`."""
        driver = self.driver
        player = self.player
        self._evaluate(driver.__init__)  # type: ignore[misc]
        try:
            self._evaluate(partial(driver.setup, **player.fixtures))
        finally:
            self.transactions.end_setup()
        self._refuse_network()
        # The code may choose its initial state, except for hidden variables and the `dictated`
        # ones, whose initial values the driver has read. The scenario's own state comes first.
        starts = player.list_starts(self.starts[0].key, driver._session.dictated)
        observation = self._observe() if self.scenario.observes_start else {}
        # A difference is a `Mismatch` or None. `True` says that no step has been taken yet.
        differences = [player.observer.compare(observation, node.key, True) for node in starts]
        self.starts = [node for node, difference in zip(starts, differences) if not difference]
        if not self.starts and differences[0]:
            self.starts = starts
            raise differences[0]
        player.observer.begin(self.starts[0].key)

    def _refuse_network(self) -> None:
        if self.driver._session.uses_network or self.driver._session.reports:
            raise DriverError("`threads` cannot be combined with `self.network` or `self.did`")

    def _observe(self) -> Mapping[str, Any]:
        observation: Mapping[str, Any] = self._evaluate(self.driver.observe)
        check_observation(observation)
        return observation

    def _judge(self, observation: Mapping[str, Any]) -> None:
        """Sets `order` to an order of the calls that fits their results and the final observation.

        Raises Mismatch if the spec has none.
        """
        self._refuse_network()
        observer = self.player.observer
        judge = OrderJudge(self.graph, self.starts, list(self.calls.values()))
        self.order = judge.explain(observer, observation)
        # `learn` returns how many of the observed values are blank.
        self.was_observed = observer.learn() < len(observation)

    # calls

    @property
    def waiting(self) -> list[Call]:
        return [call for call in self.calls.values() if call.end is None]

    @property
    def has_requests(self) -> bool:
        return any(event.kind is Kind.REQUEST for event in self.schedule.events)

    def describe_waiting(self) -> str:
        # The dict removes duplicates, and keeps the order.
        return " and ".join({f"`{call.input.text}`": 0 for call in self.waiting}) or "the driver"

    def _list_positions(self) -> dict[int, list[int]]:
        """Returns for each thread the positions of its calls in the scenario."""
        positions: dict[int, list[int]] = {}
        for position, (thread, _) in enumerate(self.scenario.calls):
            positions.setdefault(thread, []).append(position)
        return positions

    def _begin(self, position: int) -> Input:
        """Records the start of a call, and returns the step that the driver has to perform."""
        thread, input = self.scenario.calls[position]
        CALL.set(CallContext(self.schedule.events, thread, input.name))
        TRANSACTIONS.set(self.transactions)
        self.has_overlap |= len(self.calls) > self._ended
        self.calls[position] = Call(thread, input, len(self.schedule.events))
        self.schedule.events.append(Event(thread, Kind.CALL, input.text))
        assert input.label
        return make_input(self.graph.methods, self.driver._session, input, input.label)

    def _end(self, position: int, result: Any = None, error: BaseException | None = None) -> bool:
        """Records the end of a call. Returns False if its error is a failure."""
        context = CALL.get()
        if context.opened:
            context.opened.close()
        call = self.calls[position]
        self._ended += 1
        call.end = len(self.schedule.events)
        if ends_with_response(context):
            call.end = context.responded_at
            self.has_late_work = True
        text = "returns"
        if error is not None:
            call.is_aborted = is_caused_by(error, self.driver.aborts)
            self.has_raised |= not call.is_aborted
            text = f"{'aborts with' if call.is_aborted else 'raises'} {describe_exception(error)}"
        elif call.input.signature in self.graph.methods.returning:  # the action has a `result`
            call.result = snapshot(result)
            text = f"returns {show_plain(call.result)}"
        elif result is not None and not self.driver.checks_itself:
            reason = f"what `{call.input.name}` returns is not compared"
            remedy = "give the action a parameter `result`, or return nothing"
            self.not_checked.append(
                NotChecked(
                    Unchecked.RESULT,
                    call.input.name,
                    reason,
                    remedy,
                    Weight.REMARK,
                    Cause.NOT_COMPARED,
                )
            )
        self.schedule.events.append(Event(call.thread, Kind.END, text))
        return error is None or call.is_aborted


def refuse_adapter_error(error: BaseException | None) -> None:
    """Raises DriverError if an exception, or one that has led to it, is a fault of an adapter."""
    seen = []
    while error is not None and error not in seen:
        frames = [frame for frame, _ in traceback.walk_tb(error.__traceback__)]
        own = [x.f_globals.get("__name__") for x in frames if not is_standard(x.f_code.co_filename)]
        if isinstance(error, PROGRAMMING_ERRORS) and own and str(own[-1]).startswith(ADAPTERS):
            raise describe_unknown_version(f"{own[-1]} raises {describe_exception(error)}")
        seen.append(error)
        error = error.__cause__ or error.__context__


def list_leaves(error: BaseException) -> list[BaseException]:
    """The exceptions in a group, as a task group raises it; or else the error itself."""
    if isinstance(error, BaseExceptionGroup):
        return [leaf for inner in error.exceptions for leaf in list_leaves(inner)]
    return [error]


def is_caused_by(
    error: BaseException | None,
    kinds: tuple[type[BaseException], ...],
    before: Sequence[BaseException] = (),
) -> bool:
    """Is the error, or one in its chain of `__cause__`, of one of these kinds?

    A group is if all of its exceptions are.
    """
    seen = list(before)
    while error is not None and error not in seen and not isinstance(error, DriverError):
        if isinstance(error, kinds):
            return True
        if isinstance(error, BaseExceptionGroup):
            return all(is_caused_by(leaf, kinds, [*seen, error]) for leaf in list_leaves(error))
        if isinstance(error, AssertionError):  # the driver objects to the abort
            return False
        seen.append(error)
        error = error.__cause__
    return False
