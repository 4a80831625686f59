"""`test --ray`: checks the instances of specs on several machines."""

from __future__ import annotations

from collections.abc import Iterator

from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.cases import Case
from spectrace.core.checking.interface import ModelTest
from spectrace.core.checking.testing import run_case
from spectrace.core.engines.results import Limits
from spectrace.distributed.calls import CallFailure, CallPool, RemoteCall
from spectrace.distributed.cluster import connect
from spectrace.distributed.serialization import deserialize, serialize


def run_tests_remotely(
    loaded: list[list[ModelTest] | Case], slow: bool, threads: int, limits: Limits, ray: str
) -> Iterator[Case]:
    """Runs each test as a call on the cluster, and yields the results in the order of the tests.

    loaded: for each spec its tests, or a finished `Case`, which is passed on as it is.
    ray: the address of the cluster.
    """
    with connect(ray, threads) as cluster:
        items: list[ModelTest | Case] = []  # each test becomes a case when it is finished
        calls = []
        for tests in loaded:
            if isinstance(tests, Case):
                items.append(tests)
                continue
            uploaded = cluster.ray.put(serialize(tests))
            for number, test in enumerate(tests):
                args = (uploaded, number, slow, threads, limits)
                calls.append(RemoteCall(len(items), _run_serialized, args, limits.time_limit))
                items.append(test)
        results = CallPool(cluster, max(1, cluster.threads // threads)).results(calls)
        for position in range(len(items)):
            while not isinstance(case := items[position], Case):
                index, reply = next(results)
                has_failed = isinstance(reply, CallFailure)
                items[index] = _describe_call_failure(items[index], reply) if has_failed else reply
            yield case


def _run_serialized(tests: bytes, number: int, slow: bool, threads: int, limits: Limits) -> Case:
    return run_case(with_deep_stack(deserialize)(tests)[number], slow, threads, None, limits)


def _describe_call_failure(test: ModelTest | Case, failure: CallFailure) -> Case:
    """The case for a remote check that timed out or failed."""
    return Case(
        test.spec,
        test.instance,
        "unknown" if failure.late else "FAIL",
        found="unknown" if failure.late else "",
        problems=[failure.why],
        seconds=failure.seconds,
        file=test.file,
    )
