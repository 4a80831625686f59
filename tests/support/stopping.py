"""Lets a time limit or Ctrl-C fall at chosen points of a library call.

A *point* is the n-th call of a function of the searches. A first run counts those calls. A
second one forks at each point, and in the fork the clock jumps to the limit, or Ctrl-C comes. So
the same seed stops the same stages on a fast machine and on a slow one.

This is a program of its own, since it replaces the clock, and since a fork of a test's process
would inherit the locks of other tests' threads.
"""

from __future__ import annotations

import importlib
import inspect
import json
import os
import random
import re
import select
import signal
import subprocess
import sys
import traceback
from collections import defaultdict
from contextlib import suppress
from functools import partial
from pathlib import Path

LIMIT = 1000.0  # seconds, which only a jump of the clock reaches
HANG_SECONDS = 200
MOST_RUNS = 12  # of one call, since each point beside a thread ends a run
# Only the searches are of interest, and not the parser or the code generator.
SEARCHING = re.compile(
    r"spectrace\.(core\.(checking|engines|sizing)|logs|proofs)\b(?!.*(codegen|python\.lines|files))"
)
clock_offset = 0.0


def stop_calls(calls, stops, seed, folder):
    """For each call, given as a function's name and keywords: its outcome, and the stopped ones."""
    request = json.dumps([calls, stops, seed], default=str)
    command = [sys.executable, __file__, request]
    return json.loads(subprocess.check_output(command, cwd=folder))


def install_clock():
    from spectrace.core.system import clocks

    real = clocks.perf_counter

    def read_clock():
        return real() + clock_offset

    for module in list(sys.modules.values()):
        if module.__name__.startswith("spectrace") and vars(module).get("perf_counter") is real:
            module.perf_counter = read_clock


def fork():
    """Returns a pipe in the child. In the parent, it returns what the child has written to it."""
    reader, writer = os.pipe()
    if (child := os.fork()) == 0:
        os.setpgid(0, 0)
        return writer, None
    os.close(writer)
    try:
        with open(reader) as pipe:
            if not select.select([pipe], [], [], HANG_SECONDS)[0]:
                return None, {"exit": 70, "text": "it does not end"}
            return None, json.loads(pipe.readline() or '{"exit": 70, "text": "it has died"}')
    finally:
        with suppress(ProcessLookupError):
            os.killpg(child, signal.SIGKILL)
        os.waitpid(child, 0)


def leave_fork(pipe, answer):
    with open(pipe, "w") as file:
        print(json.dumps(answer), file=file)
    os._exit(0)


def run_in_fork(work):
    pipe, answer = fork()
    if pipe is not None:
        os.dup2(2, 1)
        leave_fork(pipe, work())
    return answer


def call_traced(name, keywords, on_call):
    """The outcome, as the command line would show it."""
    import spectrace

    function, names = getattr(spectrace, name), {}

    def trace(frame, *_):
        if (code := frame.f_code) not in names:
            names[code] = name_function(frame)
        if names[code]:
            on_call(names[code], frame)

    try:
        try:
            sys.settrace(trace if on_call else None)
            result = function(**keywords, time_limit=LIMIT, strict=True)
        finally:
            sys.settrace(None)
        outcome = {"exit": int(result.exit), "text": str(result), "data": result.data()}
        return outcome | {"listed": [entry.subject for entry in result.not_checked]}
    except KeyboardInterrupt:
        return {"exit": 130, "text": ""}
    except spectrace.Error as error:
        return {"exit": int(error.exit), "text": str(error)}
    except BaseException:
        return {"exit": 70, "text": traceback.format_exc()}


def name_function(frame):
    code, module = frame.f_code, frame.f_globals.get("__name__", "")
    # A generator is also entered when it is freed, and Python ignores exceptions there.
    kind = code.co_flags & (inspect.CO_OPTIMIZED | inspect.CO_GENERATOR)
    is_function = kind == inspect.CO_OPTIMIZED and code.co_name[0] != "<"
    return f"{module}:{code.co_qualname}" if is_function and SEARCHING.match(module) else None


def count_points(name, keywords):
    counts = defaultdict(int)

    def count(function, _):
        counts[function] += 1

    return call_traced(name, keywords, count) | {"counts": counts}


def stop_now(kind, frame):
    global clock_offset
    from spectrace.core.base import deadline

    sys.settrace(None)
    if kind == "interrupt":
        signal.raise_signal(signal.SIGINT)
        return
    clock_offset += LIMIT
    if signal.getsignal(signal.SIGALRM) is deadline._on_alarm:
        deadline._on_alarm(signal.SIGALRM, frame)


def can_fork():
    """A fork would lose other threads, and share the helper processes of its parent."""
    children = Path(f"/proc/self/task/{os.getpid()}/children")
    return (
        children.exists() and not children.read_text() and len(os.listdir("/proc/self/task")) == 1
    )


def stop_at_points(name, keywords, points):
    """Makes the call once, and stops a fork of it at each point.

    Where it cannot fork, it stops itself. Returns the outcomes, and the points that are left.
    """
    outcomes, counts, process = [], defaultdict(int), os.getpid()
    own_stop, own_pipe = None, None

    def on_call(function, frame):
        nonlocal own_stop, own_pipe
        if function not in points or os.getpid() != process:
            return
        counts[function] += 1
        if counts[function] < points[function][1]:
            return
        kind, count = points.pop(function)
        stop = f"{kind} at call {count} of {function}"
        if can_fork():
            own_pipe, outcome = fork()
            if own_pipe is None:
                outcomes.append(outcome | {"stop": stop})
                return
        own_stop = stop
        stop_now(kind, frame)

    outcome = call_traced(name, keywords, on_call)
    if own_pipe is not None:
        leave_fork(own_pipe, outcome)
    if own_stop is None:
        return {"stopped": outcomes, "left": {}}
    return {"stopped": [*outcomes, outcome | {"stop": own_stop}], "left": points}


def stop_one_call(name, keywords, stops, rng):
    def fill_cache():
        call_traced(name, keywords, None)
        return {"modules": [x for x in sys.modules if x.startswith("spectrace.")]}

    for module in run_in_fork(fill_cache)["modules"]:  # or each fork would import them
        importlib.import_module(module)
    whole = run_in_fork(lambda: count_points(name, keywords))
    counts, points = whole.pop("counts"), {}
    for function in rng.sample(sorted(counts), min(stops, len(counts))):
        last = counts[function]  # this call tends to be in the last stage of a search
        count = rng.choice([1, last, last, rng.randint(1, last)])
        points[function] = rng.choice(["time", "time", "interrupt"]), count
    stopped = []
    for _ in range(MOST_RUNS):
        if points:
            run = run_in_fork(partial(stop_at_points, name, keywords, points))
            stopped += run["stopped"]
            points = run["left"]
    return {"whole": whole, "stopped": stopped}


if __name__ == "__main__":
    calls, stops, seed = json.loads(sys.argv[1])
    signal.signal(signal.SIGINT, signal.default_int_handler)
    install_clock()
    rng = random.Random(seed)
    print(json.dumps([stop_one_call(name, keywords, stops, rng) for name, keywords in calls]))
