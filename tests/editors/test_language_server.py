"""The language server as an editor sees it: `spectrace lsp` on stdin and stdout."""

from __future__ import annotations

from typing import Any

import pytest
from editing import MUTEX, Editor, File


def labels(items: list[dict[str, Any]]) -> set[str]:
    return {item["label"] for item in items}


@pytest.mark.slow
def test_diagnostics_while_typing(spec: File) -> None:
    """All errors are reported with their ranges, for the editor's text and not the file on disk."""
    assert spec.problems() == []
    spec.change(
        MUTEX.replace("not in waiting\n", "not in wating\n", 1)
        .replace("/* 🦀 */", "")
        .replace("+= {c}", "+= c")
    )
    problems = spec.problems()
    assert [(p["code"], spec.text_at(p["range"]), p["severity"]) for p in problems] == [
        ("E203", "wating", 1),
        ("E302", "c", 1),
    ]
    assert "did you mean `waiting`?" in problems[0]["message"]
    spec.change(MUTEX.replace("{c}", "{c", 1))
    assert [p["code"] for p in spec.problems()] == ["E106"]


def test_quick_fixes(spec: File) -> None:
    spec.change(
        MUTEX.replace(
            "    require c in waiting and free()", "    require c in wating and free()  # 🦀"
        )
    )
    line = spec.at("|wating and")["line"]
    actions = spec.ask(
        "codeAction",
        range={k: {"line": line, "character": 0} for k in ("start", "end")},
        context={"diagnostics": []},
    )
    assert [(a["title"], a["edit"]["changes"][spec.uri][0]["newText"]) for a in actions] == [
        ("Replace `wating` by `waiting`", "waiting")
    ]


def test_hover(spec: File) -> None:
    def hover_text(at: str) -> str:
        hover = spec.ask("hover", at)
        return str(hover["contents"]["value"]) if hover else ""

    assert "var owner: Owner?" in hover_text("ow|ner != none") and "🦀 at most one" in hover_text(
        "ow|ner != none"
    )
    assert "c: Client" in hover_text("Owner(|c, 1)")
    assert "the value of an option" in hover_text("implies t|he(")
    assert "union and difference" in hover_text("waiting |-= {c}")
    assert "the step is not enabled" in hover_text("requ|ire c in")
    assert hover_text("nobody|.") == hover_text("at most o|ne") == ""


def test_definition_and_references(spec: File) -> None:
    assert spec.text_at(spec.ask("definition", "owner).cl|ient")["range"]) == "client"
    references = spec.ask("references", "var wait|ing", context={"includeDeclaration": True})
    assert len(references) == 6 and {spec.text_at(x["range"]) for x in references} == {"waiting"}
    assert len(spec.ask("documentHighlight", "Ask(|c")) == 3


def test_rename(spec: File, editor: Editor) -> None:
    edits = spec.ask("rename", "|owner := ", newName="holder")["changes"][spec.uri]
    assert len(edits) == 5 and {spec.text_at(e["range"]) for e in edits} == {"owner"}
    place = {"textDocument": {"uri": spec.uri}, "position": spec.at("var |owner")}
    refused = editor.answer("textDocument/rename", **place, newName="waiting")
    assert "already" in refused["error"]["message"]


def test_completion(spec: File) -> None:
    spec.change(MUTEX.replace("    waiting += {c}", "    waiting += {c}\n    require the(owner)."))
    assert labels(spec.ask("completion", "the(owner).|")) == {"client", "times"}
    spec.change(MUTEX.replace("    waiting += {c}", "    waiting += {c}\n    "))
    here = labels(spec.ask("completion", "waiting += {c}\n    |"))
    assert {"require", "send", "waiting"} <= here and "invariant" not in here
    spec.change(MUTEX.replace("{c}", "{c + }", 1))
    values = labels(spec.ask("completion", "{c + |}"))
    spec.change(MUTEX + "\naction Give(heir: Client)\n    for x in waiting\n        ")
    assert {"heir", "x", "require"} <= labels(spec.ask("completion", "for x in waiting\n        |"))
    assert {"c", "owner", "free", "len", "Client"} <= values and "require" not in values
    assert labels(spec.ask("completion", "violates |")) == {"Served"}
    assert {"Client", "Owner", "bool"} <= labels(spec.ask("completion", "var owner: |"))
    help = spec.ask("signatureHelp", "Owner(c, |1")
    assert help["signatures"][0]["label"] == "Owner(client: Client, times: int)"
    assert help["signatures"][0]["activeParameter"] == 1


def test_format_and_outline(spec: File) -> None:
    spec.change(MUTEX.replace("owner := Owner(c, 1)", "owner:=Owner(c,1)"))
    edits = spec.ask("formatting", options={"tabSize": 4, "insertSpaces": True})
    assert [e["newText"] for e in edits] == ["    owner := Owner(c, 1)\n"]  # only what changes
    outline = {s["name"]: s for s in spec.ask("documentSymbol")}
    assert [x["name"] for x in outline["Owner"]["children"]] == ["client", "times"]
    assert outline["Take"]["range"]["end"]["line"] == outline["Take"]["range"]["start"]["line"] + 3


@pytest.mark.slow
def test_verdicts(spec: File, editor: Editor) -> None:
    """The code lens of a checked instance shows its verdict; an edit marks the verdict as
    outdated.
    """

    def titles() -> list[str]:
        return [x["command"]["title"] for x in spec.ask("codeLens")]

    def check() -> None:
        editor.ask(
            "workspace/executeCommand", command="spectrace.check", arguments=[spec.uri, "two"]
        )
        assert titles() == ["checking … (stop)", "check"]

    assert titles() == ["check", "check"]
    editor.told.clear()
    check()
    while "checking … (stop)" in titles():
        editor.wait("workspace/codeLens/refresh")
    lens_titles = titles()
    assert lens_titles[0].startswith(
        "violates Served, expected holds, 6 states up to symmetry, "
    ) and lens_titles[1:] == [
        "show the counterexample",
        "check",
    ]
    assert f"two: {lens_titles[0]}" in str(editor.told)
    spec.change(MUTEX + "\n# more\n")
    assert titles() == [f"before the last changes: {lens_titles[0]}", "check"]
    check()
    spec.change(MUTEX)
    assert titles() == lens_titles
