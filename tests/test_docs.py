"""Checks that the docs are up to date, that their links work, and that their specs are valid."""

from __future__ import annotations

import ast
import re
import runpy
from pathlib import Path
from typing import Any

import pytest
import typer
from code_blocks import FENCE, read_blocks

import spectrace
from spectrace.cli import COMMANDS, app
from spectrace.core.base.exits import Exit
from spectrace.core.base.not_checked import Unchecked
from spectrace.core.base.source import Source
from spectrace.core.manual.pages import read, read_page
from spectrace.core.spec.instantiate.bind import bind
from spectrace.core.spec.language.load import load_model
from spectrace.core.spec.typed.operators import TABLE
from spectrace.tlc_cli.flags import find_flag

ROOT = Path(__file__).parent.parent
DOCS = ROOT / "docs"
INTERNALS = sorted((ROOT / "internals").glob("*.md"))
PAGES = [
    ROOT / "README.md",
    ROOT / "CONTRIBUTING.md",
    ROOT / "CHANGELOG.md",
    ROOT / "tests" / "README.md",
    *sorted((ROOT / "benchmarks").rglob("*.md")),
    ROOT / "experiments" / "README.md",
    *sorted(DOCS.rglob("*.md")),
    *INTERNALS,
]


GENERATED = ["protocols.md", "how-to/tlc.md", "reference/expressions.md", "reference/json.md"]


@pytest.mark.parametrize("page", GENERATED)
def test_generated_parts_are_up_to_date(page: str) -> None:
    generate = runpy.run_path(str(ROOT / "tests" / "generate_docs.py"))
    assert (DOCS / page).read_text(encoding="utf-8") == generate["generated"](page), (
        "run: python tests/generate_docs.py"
    )


def test_the_example_of_every_operator_is_true(tmp_path: Path) -> None:
    internal = {"in_set", "endless", "fits", "inject", "is", "project", "without_key"}
    assert {name for name, row in TABLE.items() if not row.example} == internal
    text = specs_in(DOCS / "reference" / "expressions.md")[-1]
    for name in sorted(TABLE.keys() - internal):
        text += f"invariant Example_{name}: {TABLE[name].example}\n"
    spec = tmp_path / "examples.spec"
    spec.write_text(text, encoding="utf-8")
    result = spectrace.check(spec, deadlock=False, engine="python")
    assert result.verdict == "holds", str(result)


def test_every_released_json_key_is_explained() -> None:
    generate = runpy.run_path(str(ROOT / "tests" / "generate_docs.py"))
    _, page = read("json")
    missing = []
    for command, keys in generate["list_released_keys"]().items():
        section = command if f"\n## {command}\n" in page else "other-commands"
        text = read("json#common-keys")[1] + read(f"json#{section}")[1]
        for link in re.findall(r"\(([\w-]+\.md#(?:json|results))\)", text):
            text += read(link)[1]
        missing += [f"{command}: {key}" for key in sorted(keys) if f"`{key}`" not in text]
    assert not missing


def test_the_site_colours_specs_without_changing_them() -> None:
    lexer = runpy.run_path(str(ROOT / "tests" / "docs_lexers.py"))["SpecLexer"]()
    text, _ = specs_in(ROOT / "README.md")
    tokens = [(str(token), word) for token, word in lexer.get_tokens(text)]
    assert "".join(word for _, word in tokens) == text
    assert {("Token.Keyword", "invariant"), ("Token.Name.Function", "Unanimous")} <= set(tokens)


def test_every_page_is_in_the_navigation() -> None:
    listed = re.findall(r"\S+\.md", (ROOT / "mkdocs.yml").read_text(encoding="utf-8"))
    assert set(DOCS.rglob("*.md")) <= {DOCS / name for name in listed}
    assert set(INTERNALS) <= {ROOT / name for name in listed}


def test_the_tutorial_shows_the_starter_spec() -> None:
    assert specs_in(DOCS / "tutorial.md") == [spectrace.new("lock").text]


def test_the_manual_has_at_most_70_pages() -> None:
    """To make room, drop a subject, or move it to internals/ if only a maintainer needs it."""
    assert len(list(DOCS.rglob("*.md"))) <= 70


def test_the_manual_has_at_most_82000_words() -> None:
    """The lists that are generated when a page is read do not count."""
    words = sum(len(page.read_text(encoding="utf-8").split()) for page in DOCS.rglob("*.md"))
    assert words <= 82_000


def test_a_reference_page_opens_with_an_example() -> None:
    tables = {"comparison.md", "glossary.md"}  # these describe no feature
    for page in (DOCS / "reference").glob("*.md"):
        opening = page.read_text(encoding="utf-8").partition("\n## ")[0]
        assert "```" in opening or page.name in tables, page.name


def test_no_guide_is_too_long() -> None:
    for page in (DOCS / "how-to").rglob("*.md"):
        assert len(page.read_text(encoding="utf-8").split()) <= 1500, page.name


def test_every_exit_code_is_explained() -> None:
    text = (DOCS / "reference" / "commands.md").read_text(encoding="utf-8")
    assert [int(n) for n in re.findall(r"^\| (\d+) \|", text, flags=re.M)] == [
        int(code) for code in Exit
    ]


def test_every_command_has_its_second_check_and_status() -> None:
    _, text = read("verdicts")
    rows = [line.strip("| ").split("|") for line in text.splitlines() if line.startswith("| `")]
    names = [name for row in rows for name in re.findall(r"`(\w+)`(?! \(library)", row[0])]
    assert sorted(names) == sorted(COMMANDS)
    assert {row[-1].strip() for row in rows} == {"stable", "experimental"}


def test_every_kind_of_omission_is_explained() -> None:
    text = (DOCS / "reference" / "commands.md").read_text(encoding="utf-8")
    table = text.partition("| kind | what is left out |")[2].partition("\n\n")[0]
    cells = "".join(row.split("|")[1] for row in table.splitlines()[1:])
    assert sorted(re.findall(r"`(\w+)`", cells)) == sorted(Unchecked)


def test_flags_in_examples_exist() -> None:
    """Checks the flags of each `spectrace COMMAND …` in the docs."""
    commands: Any = typer.main.get_command(app)
    seen = 0
    for page in PAGES:
        for name, rest in re.findall(r"\bspectrace ([a-z]+)( [^`\n#|&]*)", read_page(page)):
            if name in COMMANDS:
                flags = {flag for p in commands.get_command(None, name).params for flag in p.opts}
                used = set(re.findall(r" (--?[a-zA-Z][\w-]*)", rest))
                if name == "tlc":  # its flags are in a table
                    flags |= set(filter(find_flag, used))
                assert used <= flags | {"--help"}, f"{page.name}: {name}{rest}"
                seen += len(used)
    assert seen > 50


def test_pages_that_messages_name_exist() -> None:
    """`spectrace docs PAGE` in the text of errors and of generated files."""
    source = "".join(
        p.read_text(encoding="utf-8")
        for top in ("checker", "impl")
        for p in (ROOT / top).rglob("*.py")
    )
    named = set(re.findall(r"`spectrace docs ([\w#/-]+)", source)) - {"PAGE"}
    assert named
    for page in named:
        read(page)


def specs_in(page: Path) -> list[str]:
    """The whole specs among the code blocks of a page."""
    return [block.text for block in read_blocks(page) if block.spec_name]


def test_specs_are_valid() -> None:
    specs = [(page, text) for page in PAGES for text in specs_in(page)]
    assert len(specs) >= 2
    for page, text in specs:
        model = load_model(Source(page.name, text))
        for name in model.instances:
            bind(model, name)


def anchors(page: Path) -> set[str]:
    """The anchors of a page's headings, as a link gives them after `#`."""
    heads = re.findall(r"^#+ (.+)$", FENCE.sub("", read_page(page)), flags=re.M)
    return {re.sub(r"[^\w\- ]", "", head.lower()).replace(" ", "-") for head in heads}


@pytest.mark.parametrize("page", PAGES, ids=lambda p: str(p.relative_to(ROOT)))
def test_links_lead_somewhere(page: Path) -> None:
    for target, anchor in re.findall(r"\]\(([^)#:]*)(?:#([^)]*))?\)", read_page(page)):
        path = page.parent / target if target else page
        assert path.exists(), target
        assert not anchor or anchor in anchors(path), f"{target}#{anchor}"


@pytest.mark.parametrize("page", PAGES, ids=lambda p: str(p.relative_to(ROOT)))
def test_named_files_and_folders_exist(page: Path) -> None:
    """Checks each repository path in backticks, such as `checker/spectrace/core/spec/`."""
    folders = "|".join(p.name for p in ROOT.iterdir() if p.is_dir() and not p.name.startswith("."))
    for name in re.findall(rf"`((?:{folders})/[\w./-]*)`", page.read_text(encoding="utf-8")):
        assert (ROOT / name).exists(), name


def test_every_page_is_in_the_index() -> None:
    index = DOCS / "index.md"
    targets = re.findall(r"\]\(([^)#:]+)\)", index.read_text(encoding="utf-8"))
    assert set(DOCS.rglob("*.md")) <= {index, *((DOCS / target).resolve() for target in targets)}


def test_code_blocks_name_their_language() -> None:
    for page in PAGES:
        assert all(block.language for block in read_blocks(page)), page


def test_the_diagram_in_the_readme_is_up_to_date() -> None:
    generate = runpy.run_path(str(ROOT / "tests" / "generate_docs.py"))
    committed = generate["DIAGRAM"].read_text(encoding="utf-8")
    assert committed == generate["draw_readme_example"](), "run: python tests/generate_docs.py"


def test_the_route_of_a_search_names_functions_that_exist(pytestconfig) -> None:
    text = (pytestconfig.rootpath / "internals/search.md").read_text(encoding="utf-8")
    stops = re.findall(r"`([\w.]+)`\s+in\s+`([\w/]+\.py)`", text)
    assert len(stops) == text.count(".py`")
    for name, file in stops:
        node = ast.parse((pytestconfig.rootpath / "checker/spectrace/core" / file).read_bytes())
        for part in name.split("."):
            defined = {getattr(child, "name", None): child for child in node.body}
            assert part in defined, f"{file} has no {name}"
            node = defined[part]
