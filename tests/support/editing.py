"""A client for the language server, which runs as a subprocess."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path
from typing import Any

from called import command, environment

CAPABILITIES = {
    "workspace": {"codeLens": {"refreshSupport": True}},
    "window": {"showDocument": {"support": True}},
}


class Editor:
    """Sends messages, and collects the server's notifications and requests."""

    def __init__(self, folder: Path) -> None:
        call = command("lsp", "--stdio")
        self.process = subprocess.Popen(
            call,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env=environment(),
        )
        self.last_id = 0
        self.told: list[dict[str, Any]] = []
        self.ask("initialize", processId=None, rootUri=folder.as_uri(), capabilities=CAPABILITIES)
        self.tell("initialized")

    def _send(self, **message: Any) -> None:
        body = json.dumps({"jsonrpc": "2.0", **message}).encode()
        assert self.process.stdin
        self.process.stdin.write(b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        self.process.stdin.flush()

    def _read(self) -> dict[str, Any]:
        assert self.process.stdout
        length = 0
        while line := self.process.stdout.readline().strip():
            if line.lower().startswith(b"content-length:"):
                length = int(line.split(b":")[1])
        message = json.loads(self.process.stdout.read(length))
        assert isinstance(message, dict)
        if "id" in message and "method" in message:
            self._send(id=message["id"], result=None)
        return message

    def tell(self, method: str, **params: Any) -> None:
        self._send(method=method, params=params)

    def answer(self, method: str, **params: Any) -> dict[str, Any]:
        """The whole response to a request."""
        self.last_id += 1
        self._send(id=self.last_id, method=method, params=params)
        while True:
            message = self._read()
            if message.get("id") == self.last_id and "method" not in message:
                return message
            self.told.append(message)

    def ask(self, method: str, **params: Any) -> Any:
        message = self.answer(method, **params)
        assert "error" not in message, message
        return message["result"]

    def leave(self) -> tuple[int, str]:
        """Shuts the server down; returns its exit code and stderr."""
        self.ask("shutdown")
        self.tell("exit")
        assert self.process.stderr
        return self.process.wait(30), self.process.stderr.read().decode()

    def wait(self, method: str) -> dict[str, Any]:
        """The parameters of the server's next message with this method."""
        while True:
            for i, message in enumerate(self.told):
                if message.get("method") == method:
                    del self.told[i]
                    return message.get("params") or {}
            self.told.append(self._read())


class File:
    """A file that is open in the editor."""

    def __init__(self, editor: Editor, path: Path, text: str) -> None:
        self.editor = editor
        self.uri = path.as_uri()
        self.text = text
        document = {"uri": self.uri, "languageId": "spectrace", "version": 1, "text": text}
        editor.tell("textDocument/didOpen", textDocument=document)

    def problems(self) -> list[dict[str, Any]]:
        """The next diagnostics that are published for this file."""
        while True:
            params = self.editor.wait("textDocument/publishDiagnostics")
            if params["uri"] == self.uri:
                return list(params["diagnostics"])

    def change(self, text: str) -> None:
        self.text = text
        document = {"uri": self.uri, "version": 2}
        changes = [{"text": text}]
        self.editor.tell("textDocument/didChange", textDocument=document, contentChanges=changes)

    def at(self, text: str) -> dict[str, int]:
        """The LSP position of the cursor.  text: an excerpt of the file with `|` at the cursor."""
        before = self.text[: self.text.index(text.replace("|", "")) + text.index("|")]
        line = before.rsplit("\n", 1)[-1]
        return {"line": before.count("\n"), "character": len(line.encode("utf-16-le")) // 2}

    def ask(self, method: str, at: str | None = None, **params: Any) -> Any:
        position = {} if at is None else {"position": self.at(at)}
        return self.editor.ask(
            f"textDocument/{method}", textDocument={"uri": self.uri}, **position, **params
        )

    def text_at(self, span: dict[str, Any]) -> str:
        """The text of a range on one line."""
        line = self.text.split("\n")[span["start"]["line"]].encode("utf-16-le")
        start = 2 * span["start"]["character"]
        end = 2 * span["end"]["character"]
        return line[start:end].decode("utf-16-le")


MUTEX = """protocol mutex
    "Zwei 🦀🦀 und ein Schloß."

sort Client
param most: 1..3 = 1
record Owner(client: Client, times: 0..most)

# Who has it; "🦀" is nobody.
var owner: Owner? = none              # 🦀 at most one
var waiting: set[Client] = {}

def free() = owner == none

action Ask(c: Client)
    require c not in waiting
    waiting += {c}

action Take(c: Client)
    require c in waiting and free()
    owner := Owner(c, 1)
    waiting -= {c}

invariant Served: owner != none implies the(owner).client not in waiting

terminal: true

instance two: Client = 2
    expect holds
instance both: Client = {a, b}
    expect violates Served
"""
