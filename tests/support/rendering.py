"""Renders the results of random tests, which would otherwise read only verdicts and JSON.

Whatever a library function returns during such a test is printed as text, with `-v`, and as a page.
The test fails if that raises an exception, or shows the name of an internal variable.
"""

from __future__ import annotations

import re
import traceback
from collections.abc import Generator

import pytest

from spectrace.core.base import RESULT_OBSERVERS
from spectrace.core.base.command_result import CommandResult

RANDOM_TEST = re.compile(r"fuzz/|random|metamorphic|drawn|brute_force|seed")
INTERNAL_NAME = re.compile(
    r"""\b(network|broken|used|noticed|finished)\ [A-Z]\w*\ [A-Z]\w*  # of connections
    | \b(crashes|stopped|byzantine|sent)\ [A-Z]\w*(:\ [{\d]|\[)  # of faults and messages
    | \b[a-z_]+\#(_\d|tcp\b)  # generated binders
    | \b(owed\ \d|last\ connection|lines\ followed:)""",
    re.VERBOSE,
)
# A line of the user's file, as it is, in the terminal or on a page.
QUOTED_RECORD = re.compile(r'(?m)^ *\{("|&quot;)n\1:\d+,.*')


def is_random(item: pytest.Item) -> bool:
    """Does its name say so, or does it take seeds or examples from Hypothesis?"""
    words = " ".join([item.nodeid, *getattr(item, "fixturenames", ())])
    return bool(RANDOM_TEST.search(words) or item.get_closest_marker("hypothesis"))


def find_problem(result: CommandResult) -> str | None:
    try:
        texts = [str(result), "\n".join(result.verbose())]
        texts += [result.html()] if result.pictured() else []
    except Exception:
        return f"a result cannot be rendered:\n{traceback.format_exc()}"
    for text in (QUOTED_RECORD.sub("", text) for text in texts):
        if name := INTERNAL_NAME.search(text):
            context = text[max(0, name.start() - 200) : name.end() + 200]
            return f"a report shows the internal name `{name[0]}`, in:\n{context}"
    return None


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None]:
    if not is_random(item):
        return (yield)
    earlier = RESULT_OBSERVERS[-1:]  # only the latest observer is called
    problems = []

    def observe(result: object, strict: bool | None, caller: str) -> None:
        # The result is rendered at once, since the next seed may overwrite its files.
        if isinstance(result, CommandResult) and not caller.startswith("spectrace"):
            problems.append(find_problem(result))
        for other in earlier:
            other(result, strict, caller)

    RESULT_OBSERVERS.append(observe)
    try:
        yield
    finally:
        RESULT_OBSERVERS.remove(observe)
    for problem in filter(None, problems):
        pytest.fail(problem, pytrace=False)
