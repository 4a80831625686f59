"""Compares the scheduler with free runs of random programs: see support/random_programs.py."""

import pytest
from random_programs import Access, Program, draw_program, judge_program
from tiers import for_seeds

from spectrace.races import loops, primitives
from spectrace.races.tasks import Task
from spectrace.testing.concurrent import wrapping

pytestmark = [pytest.mark.slow, pytest.mark.verdict]


@for_seeds(range(6), 400)
def test_schedules_reach_what_free_runs_do_and_nothing_impossible(seed, tmp_path):
    judge_program(draw_program(seed), tmp_path)


def make_program(store, *route, **options):
    callers = tuple((Access(0, None, route), Access(0, value, route)) for value in (1, 2))
    return Program((store, store), callers, **options)


# Each caller sleeps first, so that the calls overlap even if nothing else is a switch.
LOST_UPDATE = Program(
    ("sqlite", "lock"), tuple((Access(0, None, ("sleep",)), Access(0, n)) for n in (1, 2))
)


def take_a_held_lock(original, task, method, lock, *args, **kwargs):
    original(task, method, lock, False)
    return True


def time_out_at_once(original, task, ready, text, timeout, *rest):
    return timeout is None and original(task, ready, text, timeout, *rest)


def reverse_callbacks(original, task, run, handle):
    original(task, run, handle)
    handle._loop._ready.reverse()


@pytest.mark.parametrize(
    ("owner", "name", "bug", "program", "symptom"),
    [
        (Task, "switch", lambda *_, **__: None, LOST_UPDATE, "never reached"),
        (primitives, "_acquire", take_a_held_lock, make_program("sqlite", guard="Lock"), "not acc"),
        (Task, "wait_until", time_out_at_once, make_program("queue", "pool"), "not accepted"),
        (
            loops,
            "_run_callback",
            reverse_callbacks,
            make_program("lock", "callbacks", is_async=True),
            "not accepted",
        ),
    ],
    ids=["no switch", "no exclusion", "early timeout", "order of callbacks"],
)
def test_a_bug_in_the_scheduler_is_noticed(owner, name, bug, program, symptom, tmp_path):
    judge_program(program, tmp_path)
    with wrapping(owner, name, bug), pytest.raises(AssertionError, match=symptom):
        judge_program(program, tmp_path, batches=1)
