"""The page of `spectrace explore` in a real browser."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from browser import Browser
from pictured import HOSTILE_TEXTS

import spectrace
from spectrace.core.explorer.reloading import Versions
from spectrace.core.explorer.server import ExplorerServer
from spectrace.core.explorer.session import Explorer
from spectrace.core.report.diagrams.text import escape_invisible, isolate_rtl

pytestmark = pytest.mark.slow

IDLE = "(async () => { while (isBusy) await new Promise(done => setTimeout(done, 10)); })()"


@pytest.fixture
def open_explorer(chromium: Browser) -> Iterator[Callable[..., Browser]]:
    """Opens the page of an exploration."""
    servers: list[ExplorerServer] = []

    def call(run: Explorer, width: int = 1280, reopen: Callable | None = None) -> Browser:
        server = ExplorerServer(Versions(run, reopen), "spectrace explore two_phase_commit")
        servers.append(server)
        threading.Thread(target=server.work, daemon=True).start()
        chromium.look(width, 800)
        chromium.visit(server.address)
        chromium.run(IDLE)
        return chromium

    yield call
    own = {f"http://127.0.0.1:{s.server_port}/" for s in servers}
    assert (
        not chromium.errors
        and {
            r.partition("?")[0].removesuffix("view").removesuffix("reach").removesuffix("version")
            for r in chromium.requests
        }
        <= own
    )
    chromium.ask("Page.navigate", url="about:blank")  # the page would go on polling
    for server in servers:
        server.shutdown()
        server.server_close()


def steps(b: Browser) -> list[str]:
    b.run(IDLE)
    return list(b.run("view.labels"))


def test_clicks_and_keys(open_explorer: Callable[..., Browser]) -> None:
    b = open_explorer(spectrace.explorer("two_phase_commit"))
    b.click("#next button:nth-of-type(2)")
    assert steps(b) == ["RM1: Prepare"]
    b.press("0")
    assert (
        steps(b) == ["RM1: Prepare", "TM receives Prepared(RM1)"]
        and b.run("location.hash") == "#0.1.0"
    )
    b.press("ArrowLeft")
    assert steps(b) == ["RM1: Prepare"]
    b.press("ArrowRight")
    assert len(steps(b)) == 2 and b.run("document.querySelector('tr.on').dataset.n") == "2"
    assert "line 24" in b.run("$('blocked').textContent") and "hold: Consistent" in b.run(
        "$('properties').textContent"
    )
    b.click("tr[data-n='0'] .told")
    assert steps(b) == []
    b.press("ArrowRight")
    b.run(IDLE)
    b.run("$('goal').value = 'tm == done_commit'")
    b.click("#reach")
    assert steps(b)[-1] == "TM: DecideCommit" and b.run("$('said').textContent") == "6 steps"
    b.click("#scenario")
    b.run(IDLE)
    assert "scenario as_explored in three\n    RM1: Prepare\n" in b.run("$('text').textContent")
    b.run("location.hash = '#0.1'")
    b.run("new Promise(done => setTimeout(done, 50))")
    assert steps(b) == ["RM1: Prepare"]


def travel(b: Browser, *distances: int) -> list[str]:
    """Presses the browser's Back or Forward, without waiting for the page between."""
    for distance in distances:
        moved = "addEventListener('popstate', () => done(), {once: true})"
        b.run(f"new Promise(done => {{ {moved}; history.go({distance}); }})")
    return steps(b)


def wait_for(b: Browser, element: str, text: str) -> None:
    while text not in b.run(f"$('{element}').innerText"):
        b.run("new Promise(done => setTimeout(done, 20))")
    b.run(IDLE)


def test_the_back_of_the_browser_undoes_a_step(open_explorer: Callable[..., Browser]) -> None:
    b = open_explorer(spectrace.explorer("two_phase_commit"))
    for key in "101":
        b.press(key)
        taken = steps(b)
    assert len(taken) == 3 and travel(b, -1) == taken[:2] and not b.run("$('forth').disabled")
    assert travel(b, -1, -1) == [] and travel(b, 1, 1) == taken[:2]
    b.run("$('goal').value = 'tm == done_commit'")
    b.click("#reach")
    assert len(steps(b)) == 7 and travel(b, -1) == taken[:2]


def test_the_page_follows_edits(open_explorer: Callable[..., Browser], tmp_path: Path) -> None:
    text = "protocol dial\nvar n: 0..3 = 0\naction Up\n    require n < 2\n    n += 1\n"
    (spec := tmp_path / "dial.spec").write_text(text)

    def save(text: str) -> None:  # at once, so that the page sees no empty file
        (tmp_path / "new").write_text(text)
        (tmp_path / "new").replace(spec)

    b = open_explorer(spectrace.explorer(spec), reopen=lambda: spectrace.explorer(spec))
    for _ in range(2):
        b.press("0")
        taken = steps(b)
    save(text + "invariant\n")
    wait_for(b, "remarks", "dial.spec:6: ")
    assert steps(b) == taken == ["Up", "Up"]
    text = text.replace("action Up", "action Reset\n    n := 0\naction Up")
    save(text + "invariant Low: n < 2\n")
    wait_for(b, "failures", "invariant Low is false")
    assert steps(b) == taken and b.run("location.hash") == "#0.1.1"
    assert travel(b, -1) == ["Up"]  # its address was #0.0, which now means `Reset`
    save(text.replace("n < 2", "n < 3"))
    b.run("$('goal').value = 'n == 3'; reach()")
    assert steps(b) == ["Up"] * 3


def test_violations_and_unreachable_goals_are_shown(open_explorer: Callable[..., Browser]) -> None:
    trace = spectrace.check("two_phase_commit", "hasty").trace
    b = open_explorer(spectrace.explorer("two_phase_commit", "hasty", start=trace), 390)
    assert "Consistent is false" in b.run("$('properties').textContent") and len(steps(b)) == 3
    b.run("$('goal').value = 'rm_state[RM2] == working'")
    b.click("#reach")
    assert (
        len(steps(b)) == 3
        and b.run("$('said').textContent") == "no such state is reachable from here"
    )


def test_a_violation_stays_in_view(open_explorer: Callable[..., Browser]) -> None:
    run = spectrace.explorer("two_phase_commit", "hasty")
    run.take("TM: DecideCommit").take("RM1: ChooseToAbort")
    b = open_explorer(run)
    assert b.run("$('failures').hidden")
    b.click(f"[data-m='{run.next.index('RM2 receives Commit')}']")
    assert len(steps(b)) == 3 and "Consistent is false" in b.run("$('failures').innerText")
    assert b.run("$('failures').getBoundingClientRect().bottom < main.getBoundingClientRect().top")
    b.run("$('next').firstChild.dispatchEvent(new MouseEvent('click', {detail: 2}))")
    assert len(steps(b)) == 3


@pytest.mark.parametrize(("address", "error"), [("0.1.1.99", "not possible"), ("0.x", "numbers")])
def test_an_address_that_does_not_apply(
    open_explorer: Callable[..., Browser], address: str, error: str
) -> None:
    b = open_explorer(spectrace.explorer("two_phase_commit"))
    b.visit(b.run("location.href").partition("#")[0] + f"#{address}")
    assert steps(b) == [] and error in b.run("$('said').textContent")
    b.errors = [x for x in b.errors if "status of 422" not in x]


def test_text_is_escaped(open_explorer: Callable[..., Browser]) -> None:
    """The name of a log, which labels the first state, is escaped too."""
    run = spectrace.explorer("two_phase_commit")
    for text in HOSTILE_TEXTS[:6]:
        b = open_explorer(Explorer(run.presenter, run.starts, f"after line 1 of {text}"))
        assert isolate_rtl(escape_invisible(text)).strip()[:20] in b.run(
            "document.querySelector('tr .b').parentElement.textContent"
        )
        assert b.run("document.querySelectorAll('main script, main img, main a').length") == 0
