"""Writes the chart, the figures of the benchmarks' front page, and the README's figure.

    python benchmarks/overview_page.py

They all come from overview.json, which overview.py measures.
"""

from __future__ import annotations

import json
import re
import tomllib
from collections.abc import Iterable, Iterator
from pathlib import Path
from statistics import median
from typing import Any

Answer = dict[str, Any]
Row = dict[str, Answer]  # by tool
Rows = dict[str, Row]  # by model

HERE = Path(__file__).resolve().parent
LISTING = HERE / "tla" / "held_out.toml"
LONG_LISTING = HERE / "tla" / "long.toml"
LONG_SECONDS = 5  # a model counts towards the headline if TLC needs longer
RIVALS = {"tlc": "TLC", "c": "hand-written C", "spin": "SPIN", "rumur": "Rumur"}
BLOCK = re.compile(r"(<!-- generated: (\w+) -->\n).*?(<!-- end -->)", re.DOTALL)
README_LINE = re.compile(r".*\(benchmarks/README\.md#beside-tlc\).*")

# The chart, in pixels.
WIDTH, LEFT, TOP, LONGEST_BAR, ROW_HEIGHT = 640, 125, 62, 390, 38
STYLE = """<style>
text { font: 14px system-ui, sans-serif; fill: #1f2328 }
.time { font-size: 12px } .end { text-anchor: end } .bold { font-weight: 600 }
.paper { fill: #fff } .tlc { fill: #9aa4af } .spectrace { fill: #0969da }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 }
  .paper { fill: #0d1117 } .tlc { fill: #6e7681 } .spectrace { fill: #58a6ff }
}
</style>"""


def has_passed(answer: Answer) -> bool:
    return bool(answer["verdict"] == "success")


def compute_ratio(row: Row, cost: str = "wall") -> float:
    """TLC's cost over ours. Unless both pass with the same states, it is 0."""
    ours, tlc = row["spectrace"], row["tlc"]
    if has_passed(ours) and has_passed(tlc) and ours["distinct"] == tlc["distinct"]:
        return float(tlc[cost] / ours[cost])
    return 0


def select_long(models: Rows) -> Rows:
    """The models of the headline, the best ratio first. Only TLC's run decides which they are."""
    ordered = sorted(models.items(), key=lambda item: -compute_ratio(item[1]))
    passed = [(name, row) for name, row in ordered if has_passed(row["tlc"])]
    return {name: row for name, row in passed if row["tlc"]["wall"] > LONG_SECONDS}


def format_number(number: float) -> str:
    decimals = 0 if number >= 9.95 else 1 if number >= 0.995 else 2
    return f"{number:,.{decimals}f}"


def format_cost(answer: Answer, cost: str = "wall") -> str:
    if answer[cost] is None:
        return "stopped"
    if answer["verdict"] == "unknown":
        return f"over {format_number(answer[cost])}"
    return format_number(answer[cost]) if has_passed(answer) else "failed"


def format_states(answer: Answer) -> str:
    return f"{answer['distinct']:,}" if has_passed(answer) else "unfinished"


def format_build_and_run(answer: Answer) -> str:
    return f"{format_cost(answer, 'build')} + {format_cost(answer)}"


def format_names(names: Iterable[str]) -> str:
    return ", ".join(f"`{name}`" for name in names)


def format_table(rows: list[dict[str, str]]) -> str:
    header, *body = (f"| {' | '.join(cells)} |" for cells in [rows[0], *map(dict.values, rows)])
    return "\n".join([header, "|---|" + "--:|" * (len(rows[0]) - 1), *body])


def tabulate_model(label: str, row: Row) -> dict[str, str]:
    ours, tlc = row["spectrace"], row["tlc"]
    cells = {"model": label, "states": format_states(tlc if has_passed(tlc) else ours)}
    for title, cost in {"seconds": "wall", "CPU seconds": "cpu", "MiB": "peak_mib"}.items():
        cells[title] = f"{format_cost(ours, cost)} / {format_cost(tlc, cost)}"
    return cells | {"times as fast": format_number(compute_ratio(row)) if has_passed(tlc) else ""}


def tabulate_search(name: str, row: Row) -> dict[str, str]:
    cells = {
        "instance": f"`{name}`",
        "states": format_states(row["spectrace"]),
        "spectrace, first run": format_cost(row["spectrace"]),
        "third run": format_cost(row["cached"]),
    }
    for tool in ("c", "spin", "rumur"):
        cells[RIVALS[tool]] = format_build_and_run(row[tool]) if tool in row else "not run"
    return cells


def tabulate_reduction(name: str, row: Row) -> dict[str, str]:
    return {
        "model": f"`{name}`",
        "spectrace, states": format_states(row["spectrace"]),
        "SPIN, states": format_states(row["spin"]),
        "spectrace, seconds": format_cost(row["spectrace"]),
        "SPIN, seconds": format_build_and_run(row["spin"]),
    }


def tabulate_edits(name: str, row: dict[str, float]) -> dict[str, str]:
    return {"spec": f"`{name}`"} | {stage: format_number(cpu) for stage, cpu in row.items()}


def link_models(file: Path) -> dict[str, str]:
    listing = tomllib.loads(file.read_text(encoding="utf-8"))
    return {
        name: f"[{name}](https://github.com/{entry['repository']})"
        for name, entry in listing.items()
    }


def summarise_ratios(models: Rows, cost: str) -> tuple[str, str]:
    """The median and the range."""
    ratios = sorted(compute_ratio(row, cost) for row in models.values())
    extent = f"{format_number(ratios[0])} to {format_number(ratios[-1])}"
    return format_number(median(ratios)), extent


def describe_speed(models: Rows) -> str:
    wall, wall_range = summarise_ratios(models, "wall")
    cpu, cpu_range = summarise_ratios(models, "cpu")
    return (
        f"On {len(models)} untuned public TLA+ models that take TLC over {LONG_SECONDS} s, "
        f"a first check with spectrace is **a median of {wall} times as fast**, "
        f"with a range of {wall_range}.\n"
        f"In CPU time, the median is {cpu}, and the range {cpu_range}."
    )


def describe_growth(large: Rows) -> Iterator[str]:
    listing = tomllib.loads(LONG_LISTING.read_text(encoding="utf-8"))
    for kind, is_untuned in ("tuned", False), ("untuned", True):
        rows = {x: row for x, row in large.items() if ("untuned" in listing[x]) == is_untuned}
        ratio, extent = summarise_ratios(rows, "wall")
        yield f"On the {kind} models, spectrace is a median of {ratio} times as fast ({extent})."


def describe_agreement(models: Rows) -> Iterator[str]:
    long = select_long(models)
    agreed = [row for row in models.values() if compute_ratio(row)]
    generated = sum(row["spectrace"]["generated"] == row["tlc"]["generated"] for row in agreed)
    finished = sum(has_passed(row["tlc"]) for row in models.values())
    yield f"TLC finished {finished} of {len(models)} models. The verdict and the distinct states"
    yield f"are equal in {len(agreed)} of these, and the generated states in {generated}."
    if failed := [name for name, row in long.items() if not compute_ratio(row)]:
        yield f"spectrace does not reach TLC's answer on {format_names(failed)}, which counts as 0."
    if others := [name for name in models if name not in long]:
        yield f"The chart and the medians leave out {format_names(others)},"
        yield f"where TLC did not finish or needed at most {LONG_SECONDS} s."
    for name in others:
        if stopped := re.fullmatch(r"over (\d+)", models[name]["tlc"]["remark"]):
            yield f"On `{name}`, TLC was stopped after {stopped[1]} CPU seconds."


def list_losses(rows: Rows, cost: str, words: str) -> Iterator[str]:
    """A line for each tool that beats our first run somewhere."""
    for tool, title in RIVALS.items():
        losses = []
        for name, row in rows.items():
            if tool not in row or not has_passed(row[tool]):
                continue
            building = row[tool].get("build", 0) if cost == "wall" else 0
            factor = row["spectrace"][cost] / (row[tool][cost] + building)
            if not has_passed(row["spectrace"]) and (cost == "wall" or factor > 1):
                losses.append(f"`{name}` (unfinished)")
            elif factor > 1:
                losses.append(f"`{name}` ({format_number(factor)}×)")
        if losses:
            yield f"- It {words} than {title} on {', '.join(losses)}."


def describe_setup(setup: dict[str, str]) -> str:
    others = ("release", "commit", "machine")
    tools = [f"{name} {setup[name]}" for name in setup if name not in others]
    return (
        f"The figures are of release {setup['release']} (commit {setup['commit']}), "
        "on one otherwise idle machine: "
        f"{setup['machine']}.\nThe tools are {', '.join(tools)}."
    )


def make_blocks(results: dict[str, Any]) -> dict[str, str]:
    models = results["models"]
    large = results["large"]
    links, long_links = link_models(LISTING), link_models(LONG_LISTING)
    compared = models | results["small"] | results["searches"] | results["reductions"]
    compared |= large
    losses = [
        *list_losses(compared, "wall", "takes longer"),
        *list_losses(compared, "peak_mib", "needs more memory"),
    ]
    tables = {
        "models": [tabulate_model(link, models[name]) for name, link in links.items()],
        "large": [tabulate_model(link, large[name]) for name, link in long_links.items()],
        "small": [tabulate_model(f"`{name}`", row) for name, row in results["small"].items()],
        "searches": [tabulate_search(*item) for item in results["searches"].items()],
        "reductions": [tabulate_reduction(*item) for item in results["reductions"].items()],
        "edits": [tabulate_edits(*item) for item in results["edits"].items()],
    }
    return {name: format_table(rows) for name, rows in tables.items()} | {
        "speed": describe_speed(select_long(models)),
        "growth": "\n".join(describe_growth(large)),
        "agreement": "\n".join(describe_agreement(models)),
        "losses": "\n".join(losses),
        "setup": describe_setup(results["setup"]),
    }


def draw_text(x: float, y: int, style: str, text: str) -> str:
    return f'<text x="{x:.0f}" y="{y}" class="{style}">{text}</text>'


def draw_bar(x: int, y: int, length: float, tool: str, label: str) -> str:
    bar = f'<rect x="{x}" y="{y}" width="{length:.1f}" height="13" class="{tool}"/>'
    return bar + draw_text(x + length + 6, y + 11, "time", label)


def draw_chart(models: Rows) -> Iterator[str]:
    height = TOP + ROW_HEIGHT * len(models) + 6
    scale = LONGEST_BAR / max(answer["wall"] for row in models.values() for answer in row.values())
    size = f'width="{WIDTH}" height="{height}"'
    yield f'<svg xmlns="http://www.w3.org/2000/svg" {size} viewBox="0 0 {WIDTH} {height}">'
    yield STYLE
    yield f'<rect {size} class="paper"/>'
    yield draw_text(LEFT, 24, "bold", "Seconds to the verdict, with one worker")
    yield draw_bar(LEFT, 35, 13, "tlc", "TLC")
    yield draw_bar(LEFT + 65, 35, 13, "spectrace", "spectrace, with an empty cache")
    yield draw_text(WIDTH - 14, 46, "time end", "times as fast")
    for i, (name, row) in enumerate(models.items()):
        y = TOP + ROW_HEIGHT * i
        yield draw_text(LEFT - 10, y + 18, "end", name)
        for tool, offset in (("tlc", 0), ("spectrace", 14)):
            length = row[tool]["wall"] * scale
            yield draw_bar(LEFT, y + offset, length, tool, format_cost(row[tool]))
        yield draw_text(WIDTH - 14, y + 18, "bold end", format_number(compute_ratio(row)))
    yield "</svg>\n"


def generate_files(results: dict[str, Any]) -> dict[Path, str]:
    long = select_long(results["models"])
    blocks = make_blocks(results)
    ratio, _ = summarise_ratios(long, "wall")
    headline = (
        f"- **Speed.** With one worker, release {results['setup']['release']} checks {len(long)} "
        "public TLA+ models that it was never tuned on "
        f"[a median of {ratio} times as fast as TLC](benchmarks/README.md#beside-tlc)."
    )

    def fill(block: re.Match[str]) -> str:
        return f"{block[1]}\n{blocks[block[2]]}\n\n{block[3]}"

    page, readme = HERE / "README.md", HERE.parent / "README.md"
    return {
        HERE / "overview.svg": "\n".join(draw_chart(long)),
        page: BLOCK.sub(fill, page.read_text(encoding="utf-8")),
        readme: README_LINE.sub(headline, readme.read_text(encoding="utf-8")),
    }


def main() -> None:
    results = json.loads((HERE / "overview.json").read_text(encoding="utf-8"))
    for file, text in generate_files(results).items():
        file.write_text(text, encoding="utf-8")


if __name__ == "__main__":
    main()
