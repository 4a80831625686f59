"""Finds races: `drive --threads` overlaps the calls of a driver, and the spec is the judge.

    spec ─ scenarios.py ─▶ calls ─ scheduler.py ─▶ one schedule ─ judge.py ─▶ result.py

runner.py repeats this with other seeds. Real threads run one at a time. They may switch wherever a
patch says so: at locks (primitives.py), lines (lines.py), sockets, files and databases (clients/).
specless/ has `spectrace.race`, for which the code itself is the judge. Its calls are fixed, so it
tries their schedules in order (systematic.py), and switches where they share memory (memory/).
Users import the public names from `spectrace.testing.concurrent`.

Terms:

    call         one use of the code under test, such as `shop.buy()` or a web request
    caller       a thread of ours that makes calls; the code may start *background* threads
    scenario     the calls of each caller. Those of its *prefix* come first, one at a time
    task         what the scheduler can choose: a thread, or an event for a loop, such as a timer
    point        a moment at which the running thread lets the scheduler choose
    site         an instruction that may touch shared memory, and can become a point
    conflict     two accesses of different threads to the same thing, of which one is a write
    switch       another thread runs while one is in the middle of its work
    preemption   a switch although the running thread could have gone on, or a cancellation
    schedule     the choices at all points, kept as the exceptions to a usual order
    run          one schedule of a scenario, played from `setup` to `teardown`
    settle       to let the threads run until all have ended or wait
    patience     the virtual seconds after which a wait counts as lasting for good
    lasting      a thread that outlives a run, such as a pool's worker. Between runs it is *parked*
    relay        a lock or queue with which a framework only passes a call to another thread
    lane         the column of a thread in a report
    limit        something that cannot be scheduled, and so makes the verdict inconclusive

Tests: python -m pytest tests/races
"""
