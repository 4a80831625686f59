"""Lets the threads of a race test wait for the locks of PostgreSQL, with any client library.

The scheduler runs one thread at a time. If B's UPDATE waits for a row that A has locked, A must get
the turn. If B's statement is merely slow, no other thread may run, or the schedule would depend on
timing. So if a statement has no answer yet, a second connection (the *monitor*) asks the server
what its *backend*, the server's process for that connection, waits for. Other threads go on only if
that is a connection of the code under test; any other wait ends by itself, or makes the run
inconclusive. If one commit wakes several statements, their order is the server's.

The server looks for a deadlock only after `deadlock_timeout`, and its victim depends on timing. So
the schedule chooses the victim: its statement is cancelled, which aborts the transaction in the
same way, and the library raises `DeadlockDetected`.

In autocommit mode, another statement can begin between a write and its commit. To switch there, the
write is sent between BEGIN and COMMIT, which means the same to the server. Any statement but a
plain read counts as one (drivers/aio/catalogues.py).

The adapters for psycopg2, psycopg 3 and the async libraries subclass `Library` or `Server`. A
blocking library sends a statement and then calls `Library.wait_for_answer`, where all this begins.

A `Task` is a thread under the scheduler's control, and `local.task` the current one, or None. A
*call* is an action of the test that runs concurrently with others. `switch` lets the scheduler run
other threads, `wait_until` does so until a condition holds, and within `uncontrolled` none of that
happens. The decorators `..._WAITS.include` only register a function, so that the report of a stuck
thread can tell from its stack what it waits for.
"""

from __future__ import annotations

import select
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable
from contextlib import ExitStack, closing
from functools import partial
from typing import Any
from weakref import WeakKeyDictionary, WeakSet

from spectrace.core.interface.machine import graphs
from spectrace.drivers.aio.catalogues import ASK_CATALOGUE, Catalogue
from spectrace.drivers.aio.watchdog import deferring_interrupt
from spectrace.races.findings import Limit
from spectrace.races.statements import describe
from spectrace.races.tasks import (
    DATABASE_WAITS,
    FIRST_BACKGROUND,
    PROGRAM_WAITS,
    Scheduler,
    Task,
    local,
    switch,
    uncontrolled,
    wait_until,
)

POLL_MILLISECONDS = 1  # how often the server is asked; no result depends on it
IDLE, ACTIVE, IN_TRANSACTION, IN_ERROR = range(4)  # libpq's PGTransactionStatusType
DEADLOCK_CODE, DEADLOCK_TEXT = "40P01", "deadlock detected"

# For each backend, this gives its pid, the pids that block it, and whether it is still working. An
# error is sent before its transaction releases the locks, so an answer alone proves nothing.
ASK_ACTIVITY = """
    SELECT p, pg_blocking_pids(p) || pg_safe_snapshot_blocking_pids(p), EXISTS (
        SELECT FROM pg_stat_get_activity(p)
        WHERE state = 'active' AND wait_event_type IS DISTINCT FROM 'Client')
    FROM unnest('{%s}'::int[]) AS p"""
# For each backend that waits for a lock, this gives its pid and a text that identifies the lock.
ASK_WANTED_LOCKS = """
    SELECT pid, (locktype, database, relation, page, tuple, virtualxid, transactionid, classid,
                 objid, objsubid)::text
    FROM pg_locks WHERE NOT granted AND pid = ANY('{%s}'::int[])"""

ASK_TIMEOUTS = """
    SELECT name FROM pg_settings
    WHERE name IN ('lock_timeout', 'statement_timeout') AND setting <> '0'"""
IMPLICIT_COMMIT = "COMMIT (autocommit)"
MIXED_DEADLOCK = Limit(
    "deadlocks in PostgreSQL between different clients, where the victim is not scheduled",
    "take the locks in one order, or connect with one library to one address",
)

Waits = dict[int, set[int]]  # for each blocked backend, those that it waits for


class Library(ABC):
    """The connections of one library, and which of them wait for each other."""

    def __init__(self, module: Any) -> None:
        self.module = module
        self.victims: WeakSet[Any] = WeakSet()
        """The connections whose statement was cancelled to end a deadlock."""
        # For each connection, the number of the thread that has to roll it back, if any.
        self._users: WeakKeyDictionary[Any, int | None] = WeakKeyDictionary()
        self._servers: dict[tuple[str, int], _SyncServer] = {}

    @abstractmethod
    def connect_beside(self, connection: Any) -> Any:
        """Opens a further connection to the same server, in autocommit mode."""

    @abstractmethod
    def roll_back(self, connection: Any) -> None: ...

    def open_monitor(self, model: Any, opened: ExitStack) -> Callable[[str], Any]:
        """Opens the monitor, and returns a function from a query to its rows.

        `model` is a connection of the code to the same server. Closing `opened` closes the monitor.
        """
        cursor = opened.enter_context(closing(self.connect_beside(model))).cursor()

        def query(text: str) -> Any:
            cursor.execute(text)
            return cursor.fetchall()

        return query

    def find_server(self, connection: Any) -> Server:
        info = connection.info
        server = self._servers.setdefault((info.host, info.port), _SyncServer(self))
        server.model = connection
        return server

    def close(self) -> None:
        for server in self._servers.values():
            server.close()

    def note_user(self, connection: Any, task: Task) -> None:
        """Notes which thread uses a connection, to roll back later what that leaves open."""
        self.victims.discard(connection)
        if not connection.closed:
            task.scheduler.findings.backends.add(connection.info.backend_pid)
        # The scheduler is *settling* while it lets the threads run. At other times, such as in
        # `setup`, a connection gets no thread to roll it back.
        if not task.scheduler.is_settling:
            self._users.setdefault(connection, None)
            return
        # A background thread, one that the code has started, may end at any time, and its locks
        # must outlive it. So the main thread rolls its connections back.
        owner = task if task.number < FIRST_BACKGROUND else task.scheduler.main
        self._users[connection] = owner.number
        owner.cleanups.setdefault(self, partial(self._end_transactions, owner.number))

    def _end_transactions(self, owner: int) -> None:
        for connection, user in list(self._users.items()):
            if user == owner and not connection.closed:
                self._users[connection] = None
                if connection.info.transaction_status in (IN_TRANSACTION, IN_ERROR):
                    self.roll_back(connection)

    @DATABASE_WAITS.include
    def wait_for_answer(self, connection: Any) -> None:
        """Lets other threads run while the server makes the statement wait for one of them.

        It returns when the answer can be read, or when it has cancelled the statement to end a
        deadlock. The connection is then among the `victims`.
        """
        if connection in self.victims or _has_answer([connection], POLL_MILLISECONDS):
            return
        server = self.find_server(connection)
        pid = connection.info.backend_pid
        server.add_pending(pid, connection)
        try:
            while True:
                wait_until(partial(server.can_go_on, pid), "a lock in PostgreSQL")
                if _has_answer([connection]):
                    return
                # Without an answer, the backend is in a deadlock. The scheduler may now run another
                # thread of the cycle, which becomes the victim instead. Then this one waits again.
                switch("deadlock")
                if server.is_deadlocked(pid):
                    self.victims.add(connection)
                    connection.cancel()
                    return
        finally:
            del server.pending[pid]


def _has_answer(connections: Iterable[Any], milliseconds: int = 0) -> bool:
    """Can one of the connections be read, or is one closed? It waits up to `milliseconds`."""
    sockets = select.poll()
    for connection in connections:
        if connection.closed:
            return True
        sockets.register(connection.fileno(), select.POLLIN)
    return bool(sockets.poll(milliseconds))


class Server(ABC):
    """Finds out which statements wait for each other."""

    _scheduler: Scheduler

    def __init__(self) -> None:
        self.pending: dict[int, Any] = {}
        """The statements without an answer, by the pid of their backend.

        A value is whatever the subclass's `_has_answer` takes; by default, a connection.
        """
        # For a pid that `can_go_on` has found blocked, how many events the schedule had then.
        self._blocked_at: dict[int, int] = {}
        self._opened = ExitStack()
        self._monitor: Callable[[str], Any] | None = None
        self._catalogues: dict[str, Catalogue] = {}  # by database

    @abstractmethod
    def _open_monitor(self, opened: ExitStack) -> Callable[[str], Any]:
        """Opens a further connection, and returns a function from a query to its rows."""

    def examine(self, text: str, database: str, commits: bool, can_delay: bool = True) -> bool:
        """Returns whether other calls have to run between a statement and its commit.

        It lists what stays one step, and notes what may depend on the server's clock.

        commits: is it sent in autocommit mode, outside a transaction?
        can_delay: is the adapter able to send it between BEGIN and COMMIT?
        """
        task = local.task
        if not (task and task.can_switch() and task.scheduler.has_calls):
            return False
        findings = task.scheduler.findings
        if database not in self._catalogues:
            with uncontrolled(), ExitStack() as opened:  # briefly, as `setup` may drop the database
                self._catalogues[database] = Catalogue(self._open_monitor(opened)(ASK_CATALOGUE))
        effects = self._catalogues[database].find_effects(text)
        if effects.definitions:
            findings.note_statement(describe(text), effects.definitions)
        for name in effects.routines:
            remedy = "send its statements one by one, or declare it if it holds a lock throughout"
            remedy += "; if it depends only on its arguments, make it IMMUTABLE"
            findings.omit_parts(f"routine:{name}", name, remedy)
        must_delay = effects.may_write and (commits or effects.commits)
        is_delayed = must_delay and can_delay and effects.fits_transaction
        if effects.has_parts or (must_delay and not (is_delayed or effects.routine_commits)):
            remedy = "send each statement by itself, within a transaction"
            findings.omit_parts("statements", describe(text), remedy)
        return is_delayed

    def add_pending(self, pid: int, statement: Any) -> None:
        self.pending[pid] = statement
        self._blocked_at.clear()
        if local.task:
            self._scheduler = local.task.scheduler

    def _has_answer(self, pending: Iterable[Any], milliseconds: int = 0) -> bool:
        return _has_answer(pending, milliseconds)

    def close(self) -> None:
        self._opened.close()

    @PROGRAM_WAITS.include
    def can_go_on(self, pid: int) -> bool:
        """Has this backend's statement its answer, or could it be the victim of a deadlock?

        The scheduler asks this before each choice of a thread. Event loops make many choices
        between two statements, at which nothing has changed. So while there are async tasks
        (`loops.futures`), a "no" is remembered until the schedule has a new event, or the scheduler
        idles in real time.
        """
        scheduler = self._scheduler
        events = len(scheduler.schedule.events)
        if self._blocked_at.get(pid) == events and not scheduler.is_idle:
            return False
        self._blocked_at.pop(pid, None)
        waits = scheduler.database_waits[self] = self._settle()
        # No one `Server` sees such a cycle, so PostgreSQL picks its victim. The report lists that
        # as a limit of the test, and with an `excuse`, a failure of this schedule is inconclusive.
        if _has_mixed_deadlock(scheduler.database_waits):
            scheduler.excuse = MIXED_DEADLOCK
            scheduler.findings.add_limit(MIXED_DEADLOCK.reason, MIXED_DEADLOCK.remedy)
        is_blocked = pid in waits and pid not in self._find_victims(waits)
        if is_blocked and scheduler.loops.futures:
            self._blocked_at[pid] = events
        return not is_blocked

    def is_deadlocked(self, pid: int) -> bool:
        return pid in self._find_victims(self._settle())

    def _settle(self) -> Waits:
        """Polls until each pending statement is answered or blocked, and returns the waits."""
        previous = None
        while True:
            with deferring_interrupt():  # asyncpg can crash if it is interrupted while it reads
                waits = self._read_waits()
            # The backends are not read at one instant, so a reading of several has to repeat.
            is_stable = len(self.pending) == 1 or waits == previous
            previous = waits
            # Wait a moment if a backend is still working, or if there is a cycle that the server
            # will end without a victim, by reordering a queue.
            if waits is None or (_find_cycles(waits) and not self._find_victims(waits)):
                with deferring_interrupt():
                    silent = [x for x in self.pending.values() if not self._has_answer([x])]
                    self._has_answer(silent, POLL_MILLISECONDS)
            elif is_stable:
                return waits

    def _read_waits(self) -> Waits | None:
        """Asks the server once which pending backends wait for which others of the code under test.

        Returns None if one is neither finished nor blocked by such a backend, so that the caller
        has to ask again.
        """
        answered = {pid for pid, each in self.pending.items() if self._has_answer([each])}
        if len(answered) == len(self.pending):
            return {}
        ours = self._scheduler.findings.backends
        waits = {}
        for pid, (blockers, is_working) in self._ask(ASK_ACTIVITY).items():
            holders = ours.intersection(blockers)
            if holders and pid not in answered:
                waits[pid] = holders
            elif pid not in answered or (is_working and not blockers):
                return None
        return waits

    def _find_victims(self, waits: Waits) -> set[int]:
        """Returns the backends in cycles that no other order of the queue for a lock can end.

        A backend also counts as blocked by those that are ahead of it in the queue for the same
        lock. The server can reorder them, so those edges are left out.
        """
        if not _find_cycles(waits):
            return set()
        wanted = self._ask(ASK_WANTED_LOCKS)
        return _find_cycles(
            {
                pid: {other for other in holders if wanted.get(other) != wanted.get(pid)}
                for pid, holders in waits.items()
            }
        )

    def _ask(self, query: str) -> dict[int, list[Any]]:
        """Runs a query about the pending backends, and returns its rows by their pids."""
        return {pid: rest for pid, *rest in self.query(query % ",".join(map(str, self.pending)))}

    def query(self, text: str) -> Any:
        with uncontrolled():
            monitor = self._monitor or self._open_monitor(self._opened)
            # A new monitor first asks which timeouts the server has set, since a wait can then end
            # by itself. They are noted as if a statement of the code had set them.
            for (name,) in () if self._monitor else monitor(ASK_TIMEOUTS):
                self._scheduler.findings.note_statement(str(name))  # it may be bytes
            self._monitor = None  # it is of no further use if the watchdog interrupts the query
            rows = monitor(text)
            self._monitor = monitor
            return rows


class _SyncServer(Server):
    """The `Server` for blocking libraries. The values of `pending` are connections."""

    model: Any  # the connection that was last used; the monitor has the same credentials

    def __init__(self, library: Library) -> None:
        super().__init__()
        self._library = library

    def _open_monitor(self, opened: ExitStack) -> Callable[[str], Any]:
        model = next(each for each in (self.model, *self.pending.values()) if not each.closed)
        return self._library.open_monitor(model, opened)


def _has_mixed_deadlock(readings: dict[Server, Waits]) -> bool:
    """Is there a cycle of which each `Server` sees only a part?

    There is a `Server` for each library and address. `readings` has the waits that each has last
    seen.
    """
    joined: Waits = {}
    for server, waits in readings.items():
        joined |= {pid: waits[pid] for pid in server.pending.keys() & waits}
    return bool(_find_cycles(joined).difference(*map(_find_cycles, readings.values())))


def _find_cycles(waits: Waits) -> set[int]:
    """Returns the backends that wait for themselves, through others."""
    return {
        pid
        for pid, holders in waits.items()
        if pid in graphs.reachable_from(holders, lambda other: waits.get(other, ()))
    }
