"""A headless Chromium, driven by the DevTools protocol over a pipe.

It resolves no host names, so nothing leaves the machine.
"""

from __future__ import annotations

import base64
import json
import os
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

CHROMIUM = next(
    (p for p in map(shutil.which, ("chromium", "chromium-browser", "google-chrome")) if p), None
)
FLAGS = [
    "--headless=new",
    "--no-sandbox",
    "--hide-scrollbars",
    "--no-first-run",
    "--no-pings",
    "--remote-debugging-pipe",
]
FLAGS += [
    f"--disable-{x}"
    for x in (
        "gpu",
        "sync",
        "extensions",
        "background-networking",
        "component-update",
        "default-apps",
    )
]
KEYS = {"ArrowRight": 39, "ArrowLeft": 37, "ArrowDown": 40, "ArrowUp": 38, "Home": 36, "End": 35}


class Browser:
    """One browser with one page.

    requests: the URLs that the page requested.  errors: script exceptions and logged errors.
    """

    def __init__(self, folder: Path) -> None:
        assert CHROMIUM
        (read_commands, self.commands) = os.pipe()
        (self.answers, write_answers) = os.pipe()
        ends = f'exec 3<&{read_commands} 4>&{write_answers}; exec "$@"'
        command = [
            CHROMIUM,
            *FLAGS,
            "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
            f"--user-data-dir={folder}",
            "about:blank",
        ]
        self.process = subprocess.Popen(
            ["bash", "-c", ends, "bash", *command],
            pass_fds=(read_commands, write_answers),
            stderr=subprocess.DEVNULL,
        )
        os.close(read_commands)
        os.close(write_answers)
        self.count = 0
        self.rest = b""
        self.requests: list[str] = []
        self.errors: list[str] = []
        self.session: str | None = None
        target = self.ask("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.ask("Target.attachToTarget", targetId=target, flatten=True)["sessionId"]
        for domain in ("Page", "Runtime", "Network", "Log"):
            self.ask(f"{domain}.enable")

    def _messages(self) -> Iterator[dict[str, Any]]:
        while True:
            while b"\0" in self.rest:
                one, _, self.rest = self.rest.partition(b"\0")
                yield json.loads(one)
            found = os.read(self.answers, 1 << 16)
            if not found:
                raise EOFError("the browser has ended")
            self.rest += found

    def _until(self, wanted: Any) -> dict[str, Any]:
        """Reads messages until one satisfies `wanted`, and returns it."""
        for m in self._messages():
            match m.get("method"):
                case "Network.requestWillBeSent":
                    self.requests.append(m["params"]["request"]["url"])
                case "Runtime.exceptionThrown":
                    self.errors.append(json.dumps(m["params"]["exceptionDetails"]))
                case "Log.entryAdded" if m["params"]["entry"]["level"] == "error":
                    self.errors.append(m["params"]["entry"]["text"])
            if wanted(m):
                return m
        raise AssertionError

    def ask(self, method: str, **params: Any) -> dict[str, Any]:
        """Calls a method of the protocol."""
        self.count += 1
        n = self.count
        about = {"sessionId": self.session} if self.session else {}
        os.write(
            self.commands,
            json.dumps({"id": n, "method": method, "params": params, **about}).encode() + b"\0",
        )
        found = self._until(lambda m: m.get("id") == n)
        assert "error" not in found, found
        return dict(found["result"])

    def open(self, file: Path, fragment: str = "") -> None:
        """Loads a page from a file."""
        self.visit(file.as_uri() + fragment)

    def visit(self, address: str) -> None:
        """Loads a page."""
        self.requests = []
        self.errors = []
        self.ask("Page.navigate", url="about:blank")
        self.ask("Page.navigate", url=address)
        self._until(lambda m: m.get("method") == "Page.loadEventFired")
        while (
            self.run("document.readyState") != "complete"
            or self.run("location.href") == "about:blank"
        ):
            pass

    def run(self, script: str) -> Any:
        """The value of an expression in the page, or of its promise."""
        found = self.ask(
            "Runtime.evaluate", expression=script, returnByValue=True, awaitPromise=True
        )
        assert "exceptionDetails" not in found, found
        return found["result"].get("value")

    def press(self, key: str) -> None:
        code = KEYS.get(key, ord(key[0].upper()))
        for kind in ("keyDown", "keyUp"):
            self.ask(
                "Input.dispatchKeyEvent", type=kind, key=key, code=key, windowsVirtualKeyCode=code
            )

    def click(self, selector: str) -> None:
        """Clicks into the middle of an element, or of its first 300 pixels if it is wider."""
        find = f"document.querySelector({json.dumps(selector)})"
        self.run(f"{find}.scrollIntoView({{block: 'center'}})")
        at = self.run(f"{find}.getBoundingClientRect().toJSON()")
        x = at["x"] + min(at["width"], 300) / 2
        y = at["y"] + at["height"] / 2
        for kind in ("mousePressed", "mouseReleased"):
            self.ask("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1)

    def look(
        self, width: int = 1280, height: int = 800, dark: bool = False, media: str = ""
    ) -> None:
        """Sets the size of the window, the colour scheme, and the media type (screen or print)."""
        self.ask(
            "Emulation.setDeviceMetricsOverride",
            width=width,
            height=height,
            deviceScaleFactor=1,
            mobile=False,
        )
        scheme = {"name": "prefers-color-scheme", "value": "dark" if dark else "light"}
        self.ask("Emulation.setEmulatedMedia", media=media, features=[scheme])

    def paper(self, file: Path) -> None:
        """Writes the printed page as PDF."""
        file.write_bytes(
            base64.b64decode(
                self.ask("Page.printToPDF", preferCSSPageSize=True, printBackground=True)["data"]
            )
        )

    def close(self) -> None:
        os.close(self.commands)
        os.close(self.answers)
        self.process.terminate()
        self.process.wait(20)


@contextmanager
def browser(folder: Path) -> Iterator[Browser]:
    found = Browser(folder)
    try:
        yield found
    finally:
        found.close()
