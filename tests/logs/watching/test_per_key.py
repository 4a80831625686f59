"""`validate --per` and `watch` give the verdicts of one instance with all keys."""

from __future__ import annotations

import json
import os
import random
from pathlib import Path
from typing import Any

import pytest
from judgements import judgement

import spectrace
from spectrace.cli import run
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.semantics.interpreter import ActionOutcome, successors
from spectrace.core.spec.typed.values import Id
from spectrace.logs.events.binding import parse_binding
from spectrace.logs.spec.keys.dependence import SharedStateError

from .keyed_specs import DRAWN_ACTIONS, NO_STATUS, ORDERS_BINDING, draw_spec, load

SEEDS = int(os.environ.get("SPECTRACE_KEYED_SPECS", "100")) // 5
Line = dict[str, Any]

DRAWN_BINDING = """\
[sizes]
Key = { from = "key" }
Worker = ["Worker1", "Worker2"]
[names]
k = "Key = key"
w = "Worker = worker"
[after]
"n[k]" = "n"
"k in marked" = "marked"
""" + "".join(f'[[event]]\nwhen = "ev == \'{a}\'"\ndo = "{a}"\n' for a in DRAWN_ACTIONS)

JOBS_BINDING = """\
[sizes]
Job = { from = "job" }
Worker = ["Worker1", "Worker2"]
[names]
j = "Job = job"
[after]
"finished[j]" = "finished"
[send]
each = "get(sent, [])"
id = "it.id"
[receive]
when = "has(got)"
message = "got"
id = "got.id"
[[event]]
when = "ev == 'Submit'"
do = "Submit(self = job)"
"""


def write_log(path: Path, lines: list[Line]) -> Path:
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return path


def walk(model: spectrace.Model, sort: str, r: random.Random) -> list[tuple[str, ActionOutcome]]:
    """Steps of three keys, which may violate properties."""
    instance = spectrace.bind(model, sizes={sort: 3})
    state = r.choice(list(initial_states(instance)))
    steps = []
    for _ in range(r.randrange(3, 14)):
        outcomes = [(a.name, o) for a in instance.actions for o in successors(instance, a, state)]
        if enabled := [(name, o) for name, o in outcomes if o.state is not None]:
            steps.append(r.choice(enabled))
            state = steps[-1][1].state
    return steps


def damage(lines: list[Line], r: random.Random) -> None:
    """Often deletes, repeats or moves a line."""
    if len(lines) > 1 and r.random() < 0.6:
        line = lines[r.randrange(len(lines))]
        if r.random() < 0.7:
            lines.remove(line)
        if r.random() < 0.6:
            lines.insert(r.randrange(len(lines) + 1), line)


def compare(model: spectrace.Model, log: Path, binding: str, sort: str) -> Any:
    whole = spectrace.validate(model, log, parse_binding(binding))
    per_key = spectrace.validate(model, log, parse_binding(binding), per=sort)
    assert (judgement(per_key), per_key.place) == (judgement(whole), whole.place), log.read_text()
    return per_key


def first_rejected(model: spectrace.Model, lines: list[Line], silent: list[str]) -> int | None:
    watcher = spectrace.watch(model, per="Key", silent=silent)
    for number, line in enumerate(lines, 1):
        observed = {name: line[name] for name in ("n", "marked") if name in line}
        try:
            watcher.did(line["ev"], line["key"], line.get("worker", ...), **observed)
        except spectrace.Rejection:
            return number
    return None


@pytest.mark.verdict
@pytest.mark.mostly_slow(every=10)
@pytest.mark.parametrize("seed", range(SEEDS))
def test_random_specs_and_logs(tmp_path: Path, seed: int) -> None:
    r = random.Random(seed)
    model = load(tmp_path, draw_spec(r, linking=0))
    for _ in range(5):
        silent = r.sample(DRAWN_ACTIONS, r.random() < 0.3)
        lines = []
        for name, outcome in walk(model, "Key", r):
            (_, key), (_, worker), *_ = outcome.choices
            known = {"worker": repr(worker), "n": outcome.state["n"][key]}
            known["marked"] = key in outcome.state["marked"]
            logged = {field: value for field, value in known.items() if r.random() < 0.6}
            lines += [{"ev": name, "key": repr(key), **logged}] * (name not in silent)
        damage(lines, r)
        if not lines:
            continue
        binding = DRAWN_BINDING + "".join(
            f'[[silent]]\ndo = "{name}"\nrun = 20\nargs = {{ w = "missing" }}\n' for name in silent
        )
        result = compare(model, write_log(tmp_path / "log.ndjson", lines), binding, "Key")
        rejected = result.place and int(result.place.rpartition(":")[2])
        assert first_rejected(model, lines, silent) == rejected


def job_lines(jobs: spectrace.Model, r: random.Random) -> list[Line]:
    ids: dict[Any, list[int]] = {}
    lines: list[Line] = []

    def encode(message: Any, number: int) -> Line:
        field = {"job": repr(message.values[0])} if message.name == "Run" else {}
        return {"type": message.name, "id": number, **(field or {"ok": message.values[0]})}

    for name, outcome in walk(jobs, "Job", r):
        values = [*(v for _, v in outcome.choices), *getattr(outcome.received, "values", ())]
        job = next(v for v in values if isinstance(v, Id) and v.sort == "Job")
        line = {"ev": name, "job": repr(job), "finished": outcome.state["finished"][job]}
        if outcome.received:
            line["got"] = encode(outcome.received, ids[outcome.received].pop())
        for message in outcome.sent:
            ids.setdefault(message, []).append(len(lines))
            line["sent"] = [encode(message, len(lines))]
        lines.append(line)
    return lines


@pytest.mark.slow
def test_messages_with_ids(tmp_path: Path, jobs: spectrace.Model) -> None:
    verdicts = set()
    for seed in range(2 * SEEDS):
        r = random.Random(seed)
        lines = job_lines(jobs, r)
        damage(lines, r)
        log = write_log(tmp_path / "log.ndjson", lines)
        verdicts.add(compare(jobs, log, JOBS_BINDING, "Job").verdict)
    assert verdicts == {"accept", "reject"}


def order_lines(*steps: str) -> list[Line]:
    return [{"event": event, "order_id": key} for event, key in map(str.split, steps)]


def test_orders_that_nodes_allow_are_searched_for_all_keys(
    tmp_path: Path, orders: spectrace.Model
) -> None:
    binding = NO_STATUS + ORDERS_BINDING + '[order]\nby = "time"\nuncertainty = 10\n'

    def verdict(nodes: str) -> str:
        lines = order_lines("Pay a", "Pay b", "Hold b", "Hold a")
        timed = [{**line, "node": node, "ts": 1} for line, node in zip(lines, nodes, strict=True)]
        return compare(orders, write_log(tmp_path / "log", timed), binding, "Order").verdict

    assert verdict("xxyy") == "accept"
    assert verdict("xyxy") == "reject"  # each key has an order, but the two form a cycle


def test_the_command(tmp_path: Path, orders: spectrace.Model, capsys: Any) -> None:
    (tmp_path / "binding.toml").write_text(ORDERS_BINDING)
    log = write_log(tmp_path / "log", order_lines("Hold a", "Hold b", "Pay a", "Pay b", "Pay a"))
    page = tmp_path / "coverage.html"
    flags = ["--per", "Order", "--coverage-html", page, "--html", tmp_path / "trace.html"]
    code = run(["validate", orders.source.name, *map(str, [log, *flags]), "--json"])
    report = json.loads(capsys.readouterr().out)
    assert (code, report["per"], report["keys"], report["key"]) == (14, "Order", 2, "a")
    assert report["diagnosis"]["before"] == [f"{log}:1  Hold(o = a)", f"{log}:3  Pay(o = a)"]
    assert "status[o] = paid" in report["diagnosis"]["reasons"][0]
    assert report["coverage"]["actions"] == {"Hold": 2, "Pay": 2, "Expire": 0}
    assert "never taken" in page.read_text()


def test_coverage_is_that_of_the_whole_instance(tmp_path: Path, orders: spectrace.Model) -> None:
    lines = order_lines("Hold a", "Hold b", "Expire a", "Expire b", "Pay a", "Hold 7")
    lines[-1] |= {"order_id": 7, "status": "held"}
    log = write_log(tmp_path / "log", lines)
    whole = spectrace.validate(orders, log, parse_binding(ORDERS_BINDING))
    per_key = spectrace.validate(orders, log, parse_binding(f'per = "Order"\n{ORDERS_BINDING}'))
    assert per_key.data()["keys"] == 3
    assert per_key.never_taken == whole.never_taken == ["Pay, line 14: status[o] := paid"]
    assert per_key.data()["coverage"] == {**whole.data()["coverage"], "guards": {}}


@pytest.mark.parametrize(
    ("addition", "why"),
    [
        ('require = ["forall p: Order. status[p] != paid"]', "relates one Order to the others"),
        ('after = { status = "all" }', "`status` depends on more than one Order"),
        ('set = { "status[o]" = "status" }', "`set` comes before"),
        ('[[silent]]\ndo = "Expire"\nlimit = 3', "share the `limit`"),
        ('[unlogged]\ndo = "Pay"', "the last step of a process"),
    ],
)
def test_bindings_that_link_keys(
    tmp_path: Path, orders: spectrace.Model, addition: str, why: str
) -> None:
    log = write_log(tmp_path / "log", order_lines("Hold a"))
    with pytest.raises(SharedStateError, match=rf"<binding>:\d+: cannot check per Order: .*{why}"):
        spectrace.validate(orders, log, parse_binding(ORDERS_BINDING + addition), per="Order")


def test_a_line_needs_exactly_one_key(tmp_path: Path, orders: spectrace.Model) -> None:
    binding = parse_binding(ORDERS_BINDING + 'args = { o = "other" }\n')
    for line, why in [
        ({"event": "Pay"}, "log:2: this line does not say which Order"),
        ({"event": "Expire", "order_id": "a", "other": "b"}, "log:2: .* more than one Order: a, b"),
    ]:
        log = write_log(tmp_path / "log", [*order_lines("Hold a"), line])
        with pytest.raises(spectrace.UsageError, match=why):
            spectrace.validate(orders, log, binding, per="Order")


def test_a_limit_is_no_rejection(tmp_path: Path, jobs: spectrace.Model) -> None:
    text = 'states = 1\n[sizes]\nWorker = 2\n[names]\nj = "Job = job"\n[[event]]\n'
    text += 'when = "has(w)"\ndo = "on Run(self = w)"\n[[event]]\ndo = "Submit"\n'
    verdicts = set()
    for worker in ("Worker1", "Worker2"):
        log = write_log(tmp_path / "log", [{"job": "a"}, {"job": "a", "w": worker}])
        verdicts.add(judgement(spectrace.validate(jobs, log, parse_binding(text), per="Job")))
    assert verdicts == {("accept", 0), ("inconclusive", 20)}
