"""A recovery judges the spec's liveness, in `run --simulate` and in `drive --code-leads`."""

from __future__ import annotations

import random
from pathlib import Path
from typing import Any

import pytest

import spectrace
from spectrace.testing import Driver, action, on

FEED = """protocol feed
param top: int = 2
param repeats: bool = true
param counts: bool = true
network set
message Post(n: 0..top)
single process Writer
    var written: 0..top = 0
    action Write
        require written < top
        written += 1
        send Post(written)
    fair action Repeat
        require repeats
        send Post(written)
single process Reader
    var read: 0..top = 0
    fair on Post(n)
        require n > read and counts
        read := n
invariant Behind: read <= written
terminal: true
"""
CLAIMS = [
    "forall n in 1..2. written == n leads_to read >= n",
    "always eventually read == written",
    "eventually always read == written",
]


def write_feed(folder: Path, claim: str, settings: str = "") -> Path:
    (folder / "feed.run.toml").write_text(settings)
    (folder / "feed.spec").write_text(f"{FEED}liveness Live: {claim}\n")
    return folder / "feed.spec"


def explain(result: Any) -> str | None:
    return next((x.reason for x in result.not_checked if x.subject == "Live"), None)


@pytest.mark.parametrize("claim", [*CLAIMS, "eventually read == 2"])
def test_a_forgotten_retry_is_a_stall(tmp_path: Path, claim: str) -> None:
    spec = write_feed(tmp_path, claim)
    options = {"duration": 1, "faults": "loss=0.99"}
    run = spectrace.run(spec, explore=0, **options)
    assert not run.progress.stalls and explain(run) is None
    run = spectrace.run(spec, sizes={"repeats": False}, explore=0, **options)
    assert not run.progress.stalls and "until lost messages arrive" in explain(run)
    spec.write_text(spec.read_text().replace("fair on", "on"))
    run = spectrace.run(spec, sizes={"repeats": False}, explore=0, **options)
    assert run.exit == 13 and "Live is violated" in str(run)


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=4)
@pytest.mark.parametrize("counts", [False, True])
@pytest.mark.parametrize(
    "claim", [*CLAIMS, "written == 1 leads_to read > 0", "eventually written == 0"]
)
def test_without_faults_a_run_agrees_with_check(tmp_path: Path, claim: str, counts: bool) -> None:
    spec = write_feed(tmp_path, claim)
    run = spectrace.run(spec, sizes={"counts": counts}, duration=1, explore=0)
    holds = spectrace.check(spec, engine="python", sizes={"counts": counts}).verdict == "holds"
    assert (not run.progress.stalls) == holds == (explain(run) is None)


@pytest.mark.parametrize(
    ("claim", "settings", "reason"),
    [
        ("eventually read == top", 'sizes.top = "unbounded"', "which the settings change"),
        ("read > written leads_to false", "", "no recovery has had to wait"),
        ("written == 2 leads_to always read == 2", "", "needs an exhaustive search"),
        (CLAIMS[1], 'timers.Repeat = "never"\nsizes.counts = false', "never takes `Repeat`"),
    ],
)
def test_what_is_not_judged_stays_listed(
    tmp_path: Path, claim: str, settings: str, reason: str
) -> None:
    run = spectrace.run(write_feed(tmp_path, claim, settings), duration=1, explore=0)
    assert not run.progress.stalls and reason in explain(run)


def test_an_aim_may_be_met_before_all_nodes_have_started(tmp_path: Path) -> None:
    spec = write_feed(tmp_path, "eventually written == 1", 'timers.Write = "eager"')
    assert explain(spectrace.run(spec, duration=1, explore=0)) is None


def test_a_premise_may_be_true_only_before_all_nodes_have_started(tmp_path: Path) -> None:
    spec = write_feed(tmp_path, "written == 0 leads_to read > written", 'timers.Write = "eager"')
    assert spectrace.run(spec, duration=1, explore=0).progress.stalls


JOBS = """protocol jobs
type Job = 0..9999
single process Shop
    var next: Job = 0
    var asked: set[Job] = {{}}
    var served: set[Job] = {{}}
    action Ask
        asked += {{next}}
        next += 1
    fair action Serve
        served := asked - {{{forgotten}}}
liveness Live: forall j: Job. j in asked leads_to j in served
"""


@pytest.mark.parametrize("forgotten", [7, 5000])
def test_an_obligation_among_many_keys(tmp_path: Path, forgotten: int) -> None:
    (tmp_path / "jobs.spec").write_text(JOBS.format(forgotten=forgotten))
    run = spectrace.run(tmp_path / "jobs.spec", duration=3, explore=0)
    expected = ["does not satisfy `Live` for j = 7"] * (forgotten == 7)
    assert [x.problem for x in run.progress.stalls] == expected
    assert bool(explain(run)) == bool(expected)


DIAL = """protocol dial
single process Dial
    var at: int = 0
    var rung: bool = false
    fair action Turn
        at := {turn}
        rung := at == 5000
{claim}
"""


@pytest.mark.mostly_slow(every=3)
@pytest.mark.parametrize(
    ("turn", "claim", "stalls"),
    [
        ("(at + 1) % 20", "eventually always at != 0", True),
        ("at + 1", "eventually rung", False),
        ("at + 1", "always eventually not rung", False),
        ("min(at + 1, 30)", "forall n in 0..30. at == n leads_to at > n", True),
    ],
)
def test_one_look_decides_nothing(tmp_path: Path, turn: str, claim: str, stalls: bool) -> None:
    claims = (
        f"liveness Live: {claim}\nliveness Far: eventually at >= 30 or at == 19 and {turn} == 0"
    )
    (tmp_path / "dial.spec").write_text(DIAL.format(turn=turn, claim=claims))
    run = spectrace.run(tmp_path / "dial.spec", duration=1, explore=0)
    assert explain(run) and bool(run.progress.stalls) == stalls


WHEEL = """protocol wheel
single process Wheel
    var at: 0..11 = 0
    var noise: int = 0
    fair action Turn
        at := at + 1 if at < 11 else {back}
        noise += {noise}
terminal: true
"""
FORMS = ["eventually", "always eventually", "eventually always", "at == {} leads_to"]


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=8)
@pytest.mark.parametrize("seed", range(16))
def test_both_recoveries_agree_with_check_on_a_single_behaviour(tmp_path: Path, seed: int) -> None:
    """The faults end before its cycle begins. A counter that affects nothing excuses nothing."""
    rng = random.Random(seed)
    back = rng.choice([0, 6, 9, 11])
    claims = {}
    for n, form in enumerate(FORMS):
        aim = f"at {rng.choice(['==', '!=', '<', '>'])} {rng.randint(3, 11)}"
        claims[f"Live{n}"] = f"liveness Live{n}: {form.format(rng.randint(3, 11))} {aim}\n"
    violated = set()
    for name, claim in claims.items():
        (tmp_path / f"{name}.spec").write_text(WHEEL.format(back=back, noise=0) + claim)
        if spectrace.check(tmp_path / f"{name}.spec", engine="python").verdict != "holds":
            violated.add(name)
    spec = tmp_path / "wheel.spec"
    endless = "liveness Far: eventually noise == 100000\n" * (seed % 2)
    spec.write_text(WHEEL.format(back=back, noise=1) + "".join(claims.values()) + endless)

    class Wheel(Driver, spec=spec):
        def setup(self) -> None:
            self.at = self.noise = 0

        @action
        def Turn(self) -> None:
            self.at = self.at + 1 if self.at < 11 else back
            self.noise += 1

        def observe(self) -> Any:
            return {"at": self.at, "noise": self.noise}

    driven = spectrace.drive(Wheel, code_leads=True, steps=1, depth=2, saved=False, shrink=False)
    for result in (driven, spectrace.run(spec, duration=0.2, explore=0)):
        assert {x["problem"].split("`")[1] for x in result.data()["stalls"]} == violated
        listed = {x.subject for x in result.not_checked}
        assert listed & {"Live0", "Live1", "Live2"} <= violated <= listed
        assert ("Far" in listed) == bool(endless)


def test_an_eager_action_rests_unless_it_is_fair(tmp_path: Path) -> None:
    spec = tmp_path / "crew.spec"
    timers = {"Ask": 2, "Replace": "eager"}
    for fair in ("fair ", ""):
        text = CREW.format(leads="true").replace("asked leads_to", "eventually")
        guarded = f"{fair}action Replace\n        require asked and not done"
        spec.write_text(text.replace("fair action Replace", guarded))
        assert bool(spectrace.run(spec, duration=1, timers=timers, explore=0).progress.stalls) == (
            not fair
        )


def test_validate_takes_not_checked(tmp_path: Path) -> None:
    spec = write_feed(tmp_path, CLAIMS[0])
    record = tmp_path / "run.ndjson"
    spectrace.run(spec, duration=1, record=record, explore=0)
    assert spectrace.validate(spec, record, strict=True).exit == 0
    record.write_text("".join(record.read_text().splitlines(keepends=True)[:2]))
    spec.write_text(spec.read_text() + "invariant Ahead: read <= written\n")
    result = spectrace.validate(spec, record, strict=True)  # the Reader never starts
    titles = [entry.title for entry in result.not_checked if not entry.is_excused]
    assert result.exit == 20 and "property Ahead" in titles
    assert spectrace.validate(spec, record, strict=True, not_checked=titles).exit == 0


def drive_feed(spec: Path, repeats: bool, shown: str = "written read") -> Any:
    class Feed(Driver, spec=spec):
        skip = ("duplicate",)

        def setup(self) -> None:
            self.written = self.read = 0

        @action
        def Write(self) -> None:
            self.written += 1
            self.network.send("Reader", ("Post", self.written))

        @action
        def Repeat(self) -> None:
            if repeats:
                self.network.send("Reader", ("Post", self.written))

        @on("*")
        def deliver(self, message: Any) -> None:
            self.read = max(self.read, message[1])

        def observe(self) -> Any:
            return {name: getattr(self, name) for name in shown.split()}

    options = {"saved": False, "shrink": False, "strict": True}
    return spectrace.drive(Feed, code_leads=True, steps=40, depth=4, **options)


@pytest.mark.slow
@pytest.mark.parametrize("claim", CLAIMS)
def test_the_code_has_the_same_goals(tmp_path: Path, claim: str) -> None:
    spec = write_feed(tmp_path, claim)
    spec.write_text(spec.read_text().replace("written < top", "written < 2"))  # no bound to blame
    correct = drive_feed(spec, repeats=True)
    assert not correct.stalls and "Live" in correct.properties and explain(correct) is None
    assert "redelivery" not in correct.events
    assert "does not satisfy `Live`" in drive_feed(spec, repeats=False).stalls[0]["problem"]
    assert "does not show" in explain(drive_feed(spec, repeats=False, shown="written"))


CREW = """protocol crew
network bag
single process Boss
    var done: bool = false
    var asked: bool = false
    var in_office: bool = {leads}
    fair action Ask
        asked := true
    fair action Replace
        done := asked
liveness Live: asked leads_to done
"""


@pytest.mark.slow
@pytest.mark.parametrize("leads", [False, True])
def test_a_recovery_takes_a_failover_only_without_a_leader(tmp_path: Path, leads: bool) -> None:
    spec = tmp_path / "crew.spec"
    spec.write_text(CREW.format(leads=str(leads).lower()))
    settings = 'replaces_leader = "Replace"\nleads.Boss = "in_office"\ntimers.Replace = "2s"'
    (tmp_path / "crew.run.toml").write_text(settings)

    class Crew(Driver, spec=spec):
        def setup(self) -> None:
            self.shown = {"done": False, "asked": False, "in_office": leads}

        @action
        def Ask(self) -> None:
            self.shown["asked"] = True

        @action
        def Replace(self) -> None:
            self.shown["done"] = self.shown["asked"]

        def observe(self) -> Any:
            return self.shown

    driven = spectrace.drive(Crew, code_leads=True, steps=40, depth=2, saved=False, shrink=False)
    assert (
        bool(driven.stalls)
        == bool(spectrace.run(spec, duration=1, explore=0).progress.stalls)
        == leads
    )


@pytest.mark.verdict
def test_a_missed_goal_that_names_a_lifted_size_is_no_pass(tmp_path: Path) -> None:
    spec = write_feed(tmp_path, "eventually read == top", 'sizes.top = "unbounded"')
    run = spectrace.run(spec, duration=1, explore=0)
    assert run.exit == 20
    name, value = str(run).split("-D ")[-1].split()[0].split("=")
    assert spectrace.run(spec, sizes={name: int(value)}, duration=1, explore=0).exit == 0
