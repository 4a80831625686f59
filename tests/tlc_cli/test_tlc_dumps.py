"""`-dump`, `-dumpTrace` and `-coverage` of `spectrace tlc`, and profiles of TLA+ models."""

import gzip
import json
import random
import re
from pathlib import Path

import pytest
from exports import tlc

import spectrace
from spectrace.core.checking.tla import search
from spectrace.core.report.trace.tlc import from_json, from_text
from spectrace.tlc_cli import dump

pytestmark = pytest.mark.verdict
MODULE = r"""---- MODULE Shop ----
EXTENDS FiniteSets, Naturals, Sequences, TLC
CONSTANTS Client, Top
VARIABLES queue, held, n
vars == <<queue, held, n>>
Init == queue = <<>> /\ held = [c \in Client |-> {}] /\ n \in 0..2 /\ n # 1
Order(c, item) == /\ Len(queue) < 1 /\ (item = "tea" \/ n > 0)
                  /\ queue' = Append(queue, <<c, item>>) /\ UNCHANGED <<held, n>>
Serve == \/ /\ queue # <<>> /\ queue' = Tail(queue) /\ n' = n
            /\ held' = [held EXCEPT ![queue[1][1]] = @ \cup {queue[1][2]}]
         \/ \E d \in 0..1 : n' = n + d /\ UNCHANGED <<queue, held>>
Drop(c, item) == held' = [held EXCEPT ![c] = @ \ {item}] /\ UNCHANGED <<queue, n>>
Next == \/ \E c \in Client, item \in {"tea", "jam"} : Order(c, item)
        \/ Serve
        \/ \E c \in Client : \E item \in held[c] : Drop(c, item)
Small == n <= Top
Calm == n' = n \/ queue = <<>>
Clients == Permutations(Client)
Seen == <<held, Len(queue), n>>
Few == \A c \in Client : Cardinality(held[c]) < 2
Keeps == [][\A c \in Client : held[c] \subseteq held'[c]]_vars
Ends == <>(n = 9)
====
"""
CONFIG = "INIT Init NEXT Next CONSTANTS Client = {{a, b}} Top = {top} CONSTRAINT Small {more}"
FEATURES = ["ACTION_CONSTRAINT Calm", "SYMMETRY Clients", "VIEW Seen"]
FAILURES = ["", "", "INVARIANT Few", "PROPERTY Keeps"]
COUNTS = re.compile(r"^<(\w+) line (\d+), .*>: (\d+):(\d+)$", re.M)


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("Shop.tla").write_text(MODULE)
    configure()


def configure(more="", top=2):
    Path("Shop.cfg").write_text(CONFIG.format(top=top, more=more))


def configure_at_random(seed):
    rng = random.Random(seed)
    features = [feature for feature in FEATURES if rng.random() < 0.5]
    configure(" ".join([*features, FAILURES[seed % len(FAILURES)]]), rng.randint(2, 3))


def run(flags, compiled=False):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(search.ModelSearch, "_may_try_reference", lambda _: not compiled)
        patch.setattr(search, "TRIAL_SECONDS", 100)
        return spectrace.tlc([*flags.split(), "Shop"])


def read_graph(path="graph.dot"):
    """The labels of the nodes in order, and the edges between their positions."""
    text = Path(path).read_text()
    nodes = dict(re.findall(r'^(-?\d+) \[label="((?:[^"\\]|\\.)*)"', text, re.M))
    positions = {name: position for position, name in enumerate(nodes)}
    edges = re.findall(r'^(-?\d+) -> (-?\d+) \[label="((?:[^"\\]|\\.)*)"', text, re.M)
    return list(nodes.values()), {(positions[a], positions[b], label) for a, b, label in edges}


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(1, 7))
def test_machine_code_and_the_reference_give_the_same_graph_and_counts(seed):
    configure_at_random(seed)
    results = []
    for compiled in (False, True):
        output = run("-coverage 1 -dump dot,actionlabels graph", compiled)
        assert (output.result.engine == "native") == compiled
        run("-dump states", compiled)
        results.append((read_graph(), COUNTS.findall(str(output)), Path("states.dump").read_text()))
    assert results[0] == results[1] and len(results[0][1]) == 5


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_graphs_and_states_are_those_of_tlc(seed):
    configure_at_random(seed)
    module = Path("Shop.tla").absolute()
    tlc.printed(module, "-dump", "dot", str(module.with_name("theirs")))
    tlc.printed(module, "-dump", str(module.with_name("theirs")))
    run("-dump dot graph")
    run("-dump states")

    def sort_lines(states, separator):  # the order of variables differs between versions of TLC
        return [sorted(state.strip().split(separator)) for state in states]

    (nodes, edges), (their_nodes, their_edges) = read_graph(), read_graph("theirs.dot")
    assert sort_lines(nodes, "\\n") == sort_lines(their_nodes, "\\n") and edges == their_edges
    ours, theirs = (Path(f"{name}.dump").read_text().split("\n\n") for name in ("states", "theirs"))
    assert sort_lines(ours, "\n") == sort_lines(theirs, "\n")


def test_coverage_has_the_actions_of_tlc_and_adds_up():
    output = run("-coverage 1")
    rows = COUNTS.findall(str(output))
    names = [(name, int(line)) for name, line, *_ in rows]
    assert names == [("Init", 6), ("Order", 7), ("Serve", 9), ("Serve", 9), ("Next", 13)]
    assert "<Order line 7, col 1 to line 7, col 14 of module Shop>: " in str(output)
    assert "of module Shop (11 29 11 67)>: " in str(output)
    assert rows[0][2:] == ("2", "3")
    assert sum(int(row[2]) for row in rows) == output.result.distinct_states
    assert 2 + sum(int(row[3]) for row in rows[1:]) == output.result.generated_states


def test_the_options_of_dot():
    configure("ACTION_CONSTRAINT Calm PROPERTY Ends")
    output = run("-dump dot,colorize,constrained,stuttering,strict,snapshot graph.dot")
    text = Path("graph.dot").read_text()
    assert text == Path("graph_snapshot.dot").read_text()
    assert 'Serve [label="Serve",fillcolor=3]' in text
    nodes = set(re.findall(r"^(\d+) \[", text, re.M))
    marked = set(re.findall(r"^(\d+) \[.*lightyellow\];$", text, re.M))
    outside = set(re.findall(r"^(\d+) \[.* n = 3\\n", text, re.M))
    assert outside < marked and len(nodes - outside) == output.result.distinct_states
    allowed = re.findall(r'^\d+ -> \d+ (?=\[label="",|\[style)', text, re.M)
    assert len(allowed) == len(set(allowed))


def test_a_depth_first_search_is_dumped_in_its_order():
    run("-Dtlc2.tool.queue.IStateQueue=StateDeque -dump dot graph")
    assert re.search(r"^\d+ -> ", Path("graph.dot").read_text(), re.M)[0] == "2 -> "


@pytest.mark.mostly_slow(every=2)
@pytest.mark.parametrize("failure", ["INVARIANT Few", "PROPERTY Ends"])
def test_trace_files_have_the_printed_trace(failure):
    configure(failure)
    forms = ("json", "tla", "tlcplain", "tlcaction", "dot", "tlc")
    output = run(" ".join(f"-dumptrace {form} out/{form}.txt" for form in forms))
    assert str(output).count('"CounterExample written: out/') == len(forms)

    def read(form):
        return Path(f"out/{form}.txt").read_text()

    def list_states(itf):
        return [{**state, "#meta": None} for state in itf["states"]]

    printed = from_text(str(output), "output")
    graph = from_text(read("tla"), "tla")
    assert list_states(graph) == list_states(printed) and graph.get("loop") == printed.get("loop")
    plain = from_text(read("tlcplain").partition("Trace ==")[2], "plain")
    assert list_states(plain) == list_states(printed)
    document = json.loads(read("json"))
    assert len(from_json(document, "json")["states"]) == len(printed["states"])
    steps = len(document["counterexample"]["action"])
    assert steps == len(printed["states"]) - ("loop" not in printed)
    assert read("tlcaction").count("= _idx") == len(re.findall(r"\d->\d", read("dot"))) == steps
    record_of_two = b"\x04\xff\xff\xff\xfe"
    assert gzip.decompress(Path("out/tlc.txt").read_bytes()).startswith(record_of_two)


def test_without_a_counterexample_no_trace_is_written():
    assert run("-dumpTrace json trace.json").exit == 0 and not Path("trace.json").exists()


@pytest.mark.parametrize(
    ("flags", "status", "message"),
    [
        ("-dump dot,colour graph", 1, "no option `colour`"),
        ("-dump class,Writer", 1, "loads no Java classes"),
        ("-dump Shop.tla/states", None, "-dump Shop.tla/states.dump: "),
        ("-dumpTrace tlcTESpec out", 1, "tlcTESpec is not supported"),
        ("-dumpTrace json Shop.tla/out", 12, "The counterexample was not written"),
    ],
)
def test_mistakes(flags, status, message):
    configure("INVARIANT Few")
    output = run(flags)
    assert message in str(output) and output.exit == (status or 255)


def test_a_profile_has_every_part_and_the_counts_of_the_dump():
    run("-dump states")
    states = [
        dict(re.findall(r"/\\ (\w+) = (.*)", state))
        for state in Path("states.dump").read_text().split("State")[1:]
    ]
    result = spectrace.check("Shop.tla", profile=True)
    for variable in result.profile.variables:
        others = {tuple(v for name, v in s.items() if name != variable.name) for s in states}
        assert variable.values == len({state[variable.name] for state in states})
        assert variable.states_without == len(others)
    assert len(result.data()["profile"]["variables"]) == 3 and "action Serve" in str(result)
    assert {part.name for part in result.profile.time} == {"Order", "Serve", "Drop", "Small"}


@pytest.mark.slow
def test_a_profile_after_a_violation_with_symmetry():
    configure("SYMMETRY Clients INVARIANT Few PROPERTY Keeps ACTION_CONSTRAINT Calm")
    result = spectrace.check("Shop.tla", profile=True)
    assert result.verdict == "violated"
    assert {part.name for part in result.profile.time} > {"Few", "Keeps", "Calm", "symmetry"}
    assert sum(part.share for part in result.profile.time) == pytest.approx(1)


@pytest.mark.parametrize("stop", ["interrupt", "time"])
@pytest.mark.parametrize("form", ["", "dot", "dot,constrained"])
def test_a_dump_ends_when_its_time_is_up(stop, form, monkeypatch):
    def write(target, report, settings, writer):
        report.result.stopped_by = stop
        settings.time_limit = 0 if stop == "time" else None
        write_dump(target, report, settings, writer)

    write_dump = dump.write_dump
    monkeypatch.setattr(dump, "INTERRUPTED_SECONDS", 0)
    monkeypatch.setattr(dump, "write_dump", write)
    assert "has only the first states" in str(run(f"-dump {form} graph"))
    if form:
        nodes, edges = read_graph()
        assert (len(nodes), edges) == (2, set())
        assert Path("graph.dot").read_text().endswith("}\n}")
    else:
        assert Path("graph.dump").read_text().count("State ") == 1


@pytest.mark.parametrize("count", ['TLCGet("distinct")', "TLCSet(1, TLCGet(1) + 1) /\\ TLCGet(1)"])
def test_a_dump_begins_with_the_first_statistics_and_registers(count):
    Path("Shop.tla").write_text(MODULE.replace("n <= Top", f"{count} < 20 ASSUME TLCSet(1, 0)"))
    for compiled in (False, True):
        result = run("-dump states", compiled).result
        assert Path("states.dump").read_text().count("State ") == result.distinct_states > 9
