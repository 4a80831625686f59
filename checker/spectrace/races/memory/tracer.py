"""Traces the calls of `spectrace.race`, and lets threads switch where they touch the same memory.

`race` runs some calls in threads (`Task`s), one thread at a time, again and again. One such run is
a *schedule*. A *point* is a moment at which the scheduler may let another thread run. Locks and I/O
are points anyway; this file adds those in plain Python code. Its base class (../tracing.py) calls
it through `sys.monitoring`.

A *site* is an instruction that may touch shared memory (sites.py). Its `rule` is the function that
lists its *accesses*, each (object, key, is a write), and also tells its kind: `sites.call`, or
`sites.leave` for a return. A *recording* (conflicts.py) collects the accesses of one schedule, and
finds the sites that conflict: two threads use the same thing, and one writes it. Those sites become
*switches*: in later schedules, there is a point before each.

The set of switches only grows. It starts with what the calls show when they run one after the
other, and each schedule may add to it: a branch that only an overlap reaches has new accesses.

To record every access is slow. So once a test has used up `RECORDED_ACCESSES`, only the functions
with a switch are traced, and a schedule is repeated with a recording if it takes a new path. The
*path* of a thread is the set of the switches that it has passed, each with a sketch of its value,
such as its class and truth.

The tracer also notices a thread that *spins*, as in `while not done: pass`, which would keep the
turn for ever. It spins if it comes back to an instruction inside a `while` loop with the same local
variables, and has written nothing in between. Only samples are compared.

*The code* is the code under test, with its libraries. The *machinery* is spectrace and the modules
that the scheduler is built on, such as `threading` and `asyncio`, and is not traced. *Native*
functions, those written in C, cannot be traced.
"""

from __future__ import annotations

import sys
import traceback
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from types import CodeType, FrameType, FunctionType, MethodType
from typing import Any

from spectrace.races.events import OWN_PACKAGE, is_standard
from spectrace.races.lines import find_exits
from spectrace.races.memory import sites
from spectrace.races.memory.accesses import (
    MACHINERY,
    SCALARS,
    TOO_LARGE,
    UNKNOWN,
    forget_classes,
    sketch_value,
)
from spectrace.races.memory.conflicts import Recording
from spectrace.races.memory.operands import measure_header, read_slots
from spectrace.races.memory.sites import Site, find_sites, find_while_loops
from spectrace.races.native_writes import run_known
from spectrace.races.schedules import MAX_STREAK, RETURN, Place, Point, find_site_number
from spectrace.races.tasks import FIRST_BACKGROUND, Task, local
from spectrace.races.tracing import Tracer, invoke

RECORDED_ACCESSES = 50_000  # the budget of a test, up to which every schedule is recorded
FEW_ACCESSES = 500  # a schedule with at most so many does not count towards that budget
MAX_ACCESSES = 2_000_000  # of one schedule, up to which tracing does not count as a hang
# The samples for finding spins: the local variables are compared at the last 12 of every 32 points
# that one thread passes in a row, and at the last 40 of every 2,000 visits of sites.
SPIN_PERIOD, SPIN_WINDOW = 32, 12
LONG_STRETCH, STRETCH_WINDOW = 2_000, 40
JOB_RUNNERS = ("run", "_run")  # the methods that call the target of a thread, a job or a handle
PYTHON_FUNCTIONS = (FunctionType, MethodType)
THREAD_MODULES = ("threading", "concurrent.futures.thread")
PROGRESS_ACCESSES = 10_000  # after so many, a long schedule may show that it is alive


class AccessTracer(Tracer):
    """Finds the conflicting sites, and switches before them.

    modules: if given, only these are traced. What the others do is unknown then, so every access
    and every call is a switch.
    """

    def __init__(self, modules: Sequence[str] | None) -> None:
        super().__init__(modules or ())
        measure_header()
        self.sees_all = modules is None
        self.switching: set[int] = set()
        """The numbers of the sites before which threads switch."""
        self.executed: dict[Site, None] = {}
        """The sites that were traced, in the order of their first use."""
        self.must_record = False
        """Are schedules recorded whatever the budget? `recording_all` sets it."""
        self.is_needed = True
        """False while all calls are tasks of one event loop, which switch only where they wait."""
        self.has_new_path = False
        """Has the last schedule, which was not recorded, done what no earlier one has?"""
        self.large_value: Place | None = None
        """A place whose operand had too many parts to list its accesses. The result says so."""
        self.report_progress: Callable[[], object] = lambda: None
        self._sites: dict[int, dict[int, Site]] = {}  # by the id of a code object, then by offset
        self._has_switch: dict[int, bool] = {}  # a cache for `_contains_switch`, by the same id
        self._unattributed: set[int] = set()  # sites with unknown accesses, which always switch
        self._native_calls: set[Site] = set()  # the sites that have called a native function
        self._paths: set[object] = set()  # of all schedules so far
        self._path: dict[int, set[object]] = {}  # of each thread in this schedule
        # The accesses that count towards RECORDED_ACCESSES, those of this schedule, and the points
        # that the thread `_last` has passed in a row.
        self._recorded = self._accesses = self._streak = 0
        self._overhead = 0  # the accesses of this schedule that only serve the scheduler
        self._last: Task | None = None
        # The samples of that thread's local variables. Any progress, such as a write, clears them.
        self._states: set[object] = set()
        self._is_spinning = False
        self._mock_steps: dict[Task, FrameType | None] = {}  # the one at each thread's last switch

    @contextmanager
    def watching(self, forced: Iterable[Point]) -> Iterator[Recording | None]:
        """Surrounds one schedule, and yields its recording; None if it is not recorded.

        The conflicts that it shows become switches only afterwards, so that its points stay the
        same while it runs. Only `_look_for_spin` adds a switch at once.

        forced: the points at which the schedule is to change threads. Their sites become switches,
        since those of a saved failure may not have been found in this process.
        """
        known = len(self.switching)
        self.switching.update(filter(None, map(find_site_number, forced)))
        records = self.must_record or (self.is_needed and self._recorded < RECORDED_ACCESSES)
        # Sites whose events were switched off are needed again if there are new switches, or if
        # this schedule is recorded and the last one was not.
        if len(self.switching) > known or (records and not self.recording):
            self._has_switch.clear()
            sys.monitoring.restart_events()
        recording = self.recording = Recording() if records else None
        self.has_new_path, self._accesses, self._overhead, self._path = False, 0, 0, {}
        try:
            yield recording
        finally:
            self._mock_steps.clear()
            # The threads that the code has started are interchangeable, so they share one number.
            paths = {(min(x, FIRST_BACKGROUND), frozenset(path)) for x, path in self._path.items()}
            if recording:
                recording.release_all()
                accesses = self._accesses - self._overhead
                self._recorded += accesses if accesses > FEW_ACCESSES else 0
                self.switching.update(self._unattributed, (x.number for x in recording.conflicting))
                self._has_switch.clear()
            else:
                self.has_new_path |= not paths <= self._paths
            self._paths |= paths

    @contextmanager
    def monitoring(self) -> Iterator[None]:
        try:
            with super().monitoring():
                yield
        finally:
            forget_classes()

    @contextmanager
    def recording_all(self, is_wanted: bool = True) -> Iterator[None]:
        before = self.must_record
        self.must_record |= is_wanted
        try:
            yield
        finally:
            self.must_record = before

    def measure_knowledge(self) -> object:
        """Returns a value that changes whenever there are new switches."""
        return self.is_needed and (not self.sees_all or len(self.switching))

    def forget(self) -> None:
        """Drops the switches and executed sites, as is done after the very first run of the
        calls."""
        for learnt in (self.switching, self.executed, self._unattributed):
            learnt.clear()

    def is_traced(self, module: str) -> bool:
        return self.sees_all or super().is_traced(module)

    def enter_thread(self) -> None:  # pragma: no cover (such workers are of aiosqlite and anyio)
        # A worker that outlives a schedule is inside its loop already, so no call event would
        # start the tracing of that function.
        if (self.is_needed or self.recording) and local.task and local.task.is_lasting:
            self.enter_running_frames()

    def _enter_frame(self, frame: FrameType) -> bool | None:  # pragma: no cover (in a callback)
        """Returns whether to trace a function that is being entered, and finds its sites once.

        None means not this time, but that the question is to be asked again at its next call.
        """
        code = frame.f_code
        found = self._sites.get(id(code))
        if found is None:
            module = str(frame.f_globals.get("__name__"))
            is_code = self.is_traced(module) and not f"{module}.".startswith(MACHINERY)
            if is_code and not (local.task and local.task.can_switch()):
                return None  # most of what `setup` runs never needs to be disassembled
            found = self._sites[id(code)] = self._find_sites(code, module, is_code)
            self._codes.append(code)
            self.has_new_path |= bool(found) and self.is_needed and not self.recording
        return bool(found)  # the answer lasts, and `_visit` later switches off single instructions

    def _contains_switch(self, code: CodeType) -> bool:
        if id(code) not in self._has_switch:
            found = self._sites[id(code)]
            self._has_switch[id(code)] = any(x.number in self.switching for x in found.values())
        return self._has_switch[id(code)]

    def _find_sites(self, code: CodeType, module: str, is_code: bool) -> dict[int, Site]:
        """Returns the sites to trace in a function, by offset.

        is_code: is the function in a traced module, and no part of the machinery? Of the others,
        only `invoke` and the job runners have sites, since what they call may be native.
        """
        if module == "importlib._bootstrap" and code.co_qualname.startswith("_get_module_lock"):
            return {}  # it holds the native import lock, also in a callback after a failed import
        if self.sees_all and module in THREAD_MODULES and code.co_name in JOB_RUNNERS:
            # The target may be native, as in `Timer(1, cache.clear)`, so its call is traced.
            found = find_sites(code, code.co_filename, module)
            return {offset: x for offset, x in found.items() if x.rule is sites.call_unpacked}
        if not (is_code or (code is invoke.__code__ and self.sees_all)):
            return {}
        found = find_sites(code, code.co_filename, module)
        if self.sees_all:
            return found
        # With `modules`, every site is a switch. The exits of `with` blocks are left out: if a
        # thread were stopped there, it would skip `__exit__`.
        self.unused.difference_update(self.list_matches(module))
        exits = find_exits(code)
        return {offset: site for offset, site in found.items() if offset not in exits}

    def _list_callbacks(self) -> dict[int, Callable[..., Any]]:
        def step(code: CodeType, offset: int) -> Any:  # pragma: no cover (a callback)
            site = self._sites[id(code)].get(offset)
            return None if site and self._visit(site, sys._getframe(1)) else sys.monitoring.DISABLE

        return {sys.monitoring.events.INSTRUCTION: step}

    def _visit(self, site: Site, frame: FrameType) -> bool:
        """Handles a site that is about to run: finds its accesses, may switch, and records them.

        Returns False if only a recording needs this site, so that its events can be switched off.
        These cases return early, in this order:

        1. Nothing is recorded, and the site is no switch and not new.
        2. The thread is not one of this test, or the scheduler is not running the threads (it is
           not `is_settling`), as during `setup`.
        3. The instruction touches nothing this time.
        4. It runs on behalf of the machinery.

        Otherwise, if the site is a switch, other threads may run inside `switch_at_site`. The
        accesses are recorded after that, when the instruction is really next.
        """
        recording, task = self.recording, local.task
        is_switch = self.is_needed and (site.number in self.switching or not self.sees_all)
        if not (recording or is_switch) and (site in self.executed or not self.is_needed):
            # Only the search for spins needs it: a write or a turn of a `for` loop is progress.
            is_progress = (site.writes or site.is_loop) and self._contains_switch(frame.f_code)
            if is_progress:
                self._states.clear()
            return is_progress
        if task is None or task.scheduler.tracer is not self or not task.scheduler.is_settling:
            return True
        self._accesses += 1
        if self._accesses < MAX_ACCESSES:
            task.scheduler.note_work()
        if self._accesses % PROGRESS_ACCESSES == 0:
            run_known(task, self.report_progress)  # its output is not that of the code
        operands = read_slots(frame, site.slots) if site.slots else []
        accesses = site.list_accesses(frame, operands)
        writes = is_unknown = False
        for access in accesses:
            writes |= access[2]
            is_unknown |= access is UNKNOWN
        if recording:
            self._overhead += is_standard(site.place.file) and _serves_machinery(frame)
            recording.release_garbage_if_due()
        elif site not in self.executed:
            self.has_new_path = True
        self.executed[site] = None
        if site.rule is sites.call and not issubclass(type(operands[0]), PYTHON_FUNCTIONS):
            self._native_calls.add(site)
        elif site.is_loop:
            self._states.clear()
        # From here on, `is_unknown` says that the site needs a switch although no conflict shows.
        if site.rule is sites.leave:
            is_unknown = self._returns_to_conflict(frame)
        elif not self.sees_all:
            is_unknown |= site.rule in (sites.call, sites.call_unpacked)
        if not (accesses or is_unknown):
            return True
        # What the standard library does for the scheduler is no part of the code. Finding that out
        # takes a walk up the stack, so it is skipped for a read that is no switch.
        if (writes or is_switch or is_unknown) and _serves_machinery(frame):
            return True
        if is_unknown and self.sees_all:
            self._unattributed.add(site.number)
            if any(access is TOO_LARGE for access in accesses):
                self.large_value = site.place
        # The scheduler asks `is_spinning` only at points. A loop without a switch has none, so it
        # is sampled here.
        if self._accesses % LONG_STRETCH >= LONG_STRETCH - STRETCH_WINDOW and not is_switch:
            self._look_for_spin(site, frame)
        if is_switch and not self._continues_mock_step(task, frame):
            text = RETURN if site.rule is sites.leave else "store" if site.writes else ""
            task.switch_at_site(site.number, text, site.place)
            accesses = site.list_accesses(frame, operands)  # a key may have come or gone meanwhile
            self._path.setdefault(task.number, set()).add((site, *map(sketch_value, accesses[:1])))
        if writes:
            self._states.clear()
        if recording:
            # For an attribute, the recording is also given the class of its object.
            subject = type(operands[0]) if site.rule is sites.use_attribute else None
            recording.add(task, site, accesses, subject)
        return True

    def _continues_mock_step(self, task: Task, frame: FrameType) -> bool:
        """Has this use of a mock had its switch? All its bookkeeping is one step."""
        previous = self._mock_steps.get(task)
        step = self._mock_steps[task] = _find_mock_step(frame)
        return step is not None and step is previous

    def _look_for_spin(self, site: Site, frame: FrameType) -> None:
        """Makes a switch of a site at once, if the schedule might otherwise never end.

        That is so if the recording has found a conflict at the site, or the thread seems to spin.
        """
        is_conflicting = self.recording and site in self.recording.conflicting
        if is_conflicting or (self.recording and self._repeats_state(frame)):
            self.switching.add(site.number)

    def _returns_to_conflict(self, frame: FrameType) -> bool:
        """Has native code called this function in the middle of a conflicting access?

        `lru_cache` looks a key up, calls the function, and stores its result. Another thread can
        get in between, even if the function shares nothing. The same holds for a shared generator,
        and for `min(cache, key=...)`, whose dict may change between two keys.
        """
        site = self._get_site(frame.f_back or frame)
        return site is not None and site.number in self.switching

    def is_spinning(self, task: Task) -> bool:
        """Has the running thread been at this point with the same variables, and written nothing?

        Then it waits for another thread, as in `while not done: pass`, and has to let that run.
        """
        if task is not self._last:
            self._last, self._streak = task, 0
            self._states.clear()
        self._streak += 1
        # `task.visit` is 0 at a point that is no site, such as I/O or a queue. That may be progress
        # which no variable shows, so it counts as such until the streak reaches MAX_STREAK.
        if not task.visit and self._streak < MAX_STREAK:
            self._states.clear()
            return False
        self._is_spinning &= bool(self._states)  # any progress has emptied them
        if not self._is_spinning and self._streak % SPIN_PERIOD >= SPIN_PERIOD - SPIN_WINDOW:
            self._is_spinning = self._repeats_state(sys._getframe(1))
        return self._is_spinning

    def _repeats_state(self, frame: FrameType) -> bool:
        """Notes the thread's local variables. Has it had them before, in a `while` loop?"""
        known = len(self._states)
        self._states.add((local.task, *self._list_variables(frame)))
        return len(self._states) == known and self._is_in_while_loop(frame)

    def _is_in_while_loop(self, frame: FrameType) -> bool:
        """Is the thread in a `while` loop, with no native call between that and the current frame?

        Native loops make progress that no variable shows: `sum(map(price, ["tea"] * 60))`.
        """
        stack = (x for x, _ in traceback.walk_stack(frame) if not _is_machinery(x))
        for depth, each in enumerate(stack):
            if depth and self._get_site(each) in self._native_calls:
                break
            if any(each.f_lasti in loop for loop in find_while_loops(each.f_code)):
                return True
        return False

    def _get_site(self, frame: FrameType) -> Site | None:
        return self._sites.get(id(frame.f_code), {}).get(frame.f_lasti)

    def _list_variables(self, frame: FrameType | None) -> Iterator[object]:
        """Yields a sample of a thread's state: the position and local variables of each frame.

        Objects other than scalars count by their identity. The variables of spectrace are left out.
        """
        while frame:
            yield frame.f_lasti
            if not frame.f_code.co_filename.startswith(OWN_PACKAGE):
                for value in read_slots(frame, range(frame.f_code.co_nlocals)):
                    yield value if type(value) in SCALARS else id(value)
            frame = frame.f_back


def _find_mock_step(frame: FrameType | None) -> FrameType | None:
    """Returns the outermost frame of the mock that is at work; None in its `side_effect`."""
    step = None
    is_called = False  # is there a frame further in that may be a `side_effect`?
    while frame and is_standard(frame.f_code.co_filename):
        name = frame.f_code.co_qualname
        is_mock = frame.f_globals.get("__name__") == "unittest.mock"
        if is_mock and (name.startswith("_patch") or (is_called and "_execute_mock_call" in name)):
            break
        step = frame if is_mock else step
        is_called = not is_mock
        frame = frame.f_back
    return step


def _is_machinery(frame: FrameType) -> bool:
    return f"{frame.f_globals.get('__name__')}.".startswith(MACHINERY)


def _serves_machinery(frame: FrameType | None) -> bool:
    """Is this the standard library at work for the scheduler, as `WeakSet` is for `threading`?"""
    while frame and frame.f_code is not invoke.__code__:
        if _is_machinery(frame):
            return frame.f_code.co_name not in JOB_RUNNERS
        if not is_standard(frame.f_code.co_filename):
            break
        frame = frame.f_back
    return False
