"""The user's own figures, what a mean must not hide, and the options that sweeps derive."""

import random
import shlex
from importlib import import_module

import numpy
import pytest

import spectrace
from spectrace.core.base.parameters import Parameters
from spectrace.experiments.sweeps.means import compute_mean
from spectrace.experiments.sweeps.options import COMMON, REFUSED
from spectrace.experiments.sweeps.plan import read_plan
from spectrace.experiments.sweeps.registry import kind_of
from spectrace.experiments.sweeps.series import collect_series

ECHO = """protocol echo
param n: int
network bag
message Sound
single process Wall
    var echoes: 0..n = 0
    var has_begun: bool = false
    action Shout
        require not has_begun
        has_begun := true
        send Sound
    on Sound
        echoes += 1
        if echoes < n
            send Sound
reachable Silent: echoes == n
terminal: true
instance some: n = 6
"""
RUN = {"command": "run", "spec": ECHO, "duration": "100ms"}


@pytest.mark.verdict
@pytest.mark.slow
def test_runs_in_which_a_condition_never_holds_are_counted(tmp_path):
    run = RUN | {"seed": numpy.arange(12), "final": {"all": "echoes + in_flight"}}
    run["time_to"] = {"end": "Silent", "more": "echoes > n"}
    plot = {"x": "n", "y": ["time_to.end", "time_to.more"]}
    result = spectrace.sweep({"run": run, "plot": plot, "confidence": True}, jobs=1)
    never = sum(row["time_to.end"] is None for row in result)
    assert 0 < never < 12
    assert all(row["final.all"] == (6 if row["time_to.end"] else 0) for row in result)
    ((title, (_, cells)),) = result.tables()
    assert "95% confidence" in title
    assert cells[-2].endswith(f"(never in {never} of 12)") and cells[-1] == "never"
    result.save(tmp_path / "plot.svg")
    assert f"never in {never} of 12" in (tmp_path / "plot.svg").read_text()


@pytest.mark.parametrize("count", [2, 5, 7, 20])
@pytest.mark.slow
def test_the_interval_covers_the_true_mean_19_times_in_20(count):
    rng = random.Random(count)
    means = [compute_mean([rng.gauss() for _ in range(count)], True) for _ in range(2000)]
    assert 1870 < sum(abs(mean.value) < mean.deviation for mean in means) < 1930


@pytest.mark.slow
def test_unfinished_searches_and_cut_walks_are_marked():
    both = {"spec": ECHO, "sizes": {"n": [6, 60]}}
    runs = [both | {"max_states": 20, "swarm": False}, both | {"command": "simulate", "traces": 2}]
    plot = {"x": "n", "y": ["states", "delays"]}
    result = spectrace.sweep({"run": runs, "plot": plot}, jobs=1)
    series = collect_series(result.plan.plots[0], result._find_cells()).values()
    states, delays = ({point.x: point.mean for point in points} for points in series)
    assert (states[6].value, delays[6].value) == (8, 6)
    assert [x[n].caveat for x in (states, delays) for n in (6, 60)] == ["", "unfinished"] * 2


@pytest.mark.parametrize(
    "module",
    [
        "spectrace.core.commands.check",
        "spectrace.core.commands.simulate",
        "spectrace.proofs.commands.prove",
        "spectrace_impl.commands.run",
        "spectrace_impl.commands.compare",
    ],
)
def test_every_option_is_taken_or_refused_with_a_reason(module):
    command = import_module(module).command
    keys = kind_of(module.rpartition(".")[2]).keys
    options = command.flags.keys() & Parameters(command.function).defaults
    assert options <= {*keys, *COMMON, *REFUSED}
    # A new flag that names a path needs a look, since a sweep's file must not write elsewhere.
    paths = {
        x for x in options & keys.keys() if command.flags[x].metavar in ("FILE", "FOLDER", "TRACE")
    }
    assert paths <= {"library", "network", "record", "replay"}


@pytest.mark.slow
def test_each_engine_counts_the_states():
    run = {"spec": ECHO, "engine": ["symbolic", "compiled", "python"], "audit": "full"}
    result = spectrace.sweep({"run": run, "measure": ["states", "depth"]}, jobs=1)
    assert [(row["states"], row["depth"]) for row in result] == [(8, None), (8, 7), (8, 7)]


@pytest.mark.slow
def test_records_and_networks_are_beside_the_file(tmp_path, cli):
    file = tmp_path / "sweep.toml"
    file.write_text(
        '[[run]]\ncommand = "run"\nspec = "raft"\nseed = [1, 2]\nduration = 1\n'
        'network = "net.toml"\nrecord = "r.ndjson"\ntime_to.led = "SomeLeader"'
    )
    (tmp_path / "net.toml").write_text('links = [{ delay = "1ms" }]')
    result = spectrace.sweep(file, jobs=1)
    assert {row["record"] for row in result} == set(map(str, tmp_path.glob("r-*.ndjson")))
    assert len(result.tables()[0][1]) == 2  # the seeds share a line
    row = result.rows[0]
    assert f"held at {row['time_to.led']:.4g} s" in cli(*shlex.split(row["repeated_by"])[1:]).out
    assert spectrace.sweep(file, jobs=1).ran == 0
    (tmp_path / "net.toml").write_text("links = [{ cut = true }]")
    assert [row["time_to.led"] for row in spectrace.sweep(file, jobs=1)] == [None, None]


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ('record = "../r.ndjson"', "no file in the folder"),
        ('detector = "mine.py"', "does not take this"),
        ('final.x = "currentTrem"', "currentTrem"),
        ('time_to.x = "1 + 1"', "not a condition"),
        ('network = "absent.toml"', "absent.toml"),
    ],
)
def test_a_mistake_is_found_before_any_run(line, message, tmp_path):
    (tmp_path / "s.toml").write_text(f'[[run]]\ncommand = "run"\nspec = "raft"\n{line}')
    with pytest.raises(spectrace.UsageError, match=f"s.toml:4: .*{message}"):
        read_plan(tmp_path / "s.toml")


@pytest.mark.slow
def test_a_long_legend_fits_into_the_plot(tmp_path):
    from matplotlib.image import imread

    links = "links = [" + '{ delay = "1ms" }, ' * 6 + "]"
    plan = {"run": RUN | {"network": ["", links]}, "plot": {"x": "n", "y": "steps"}}
    spectrace.sweep(plan, jobs=1).save(tmp_path / "plot.png")
    assert (imread(tmp_path / "plot.png")[:, [0, -1]] == 1).all()  # both edges are white


def test_an_option_is_refused_under_both_of_its_names():
    with pytest.raises(spectrace.UsageError, match="`all` is the same option"):
        read_plan({"run": {"spec": ECHO, "all": True, "every": False}})
