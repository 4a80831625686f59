"""Checks one instance of a spec for the language server, in a process that an edit can end.

verdicts.py starts it. It gets a JSON object on stdin, with the texts of all open files and a time
limit, and writes one with the result on stdout.
"""

from __future__ import annotations

import json
import os
import sys
from typing import Any

from spectrace.core.base.source import LEMMAS_ENDING
from spectrace.core.base.thread_stack import with_deep_stack
from spectrace.core.checking.api import check
from spectrace.core.checking.spec.loader import make_test
from spectrace.core.checking.testing import run_case
from spectrace.core.engines.results import Limits
from spectrace.editors.lsp.specs import Specs

MAX_MEMORY = 2 << 30


@with_deep_stack
def main() -> None:
    """Answers one request."""
    with os.fdopen(os.dup(1), "w") as output:
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)  # keeps stray prints out of the response
        json.dump(handle_request(json.load(sys.stdin)), output)


def handle_request(request: dict[str, Any]) -> dict[str, Any]:
    """The verdict of an instance, or with `page` its counterexample as a page."""
    specs = Specs()
    path = request["path"]
    specs.texts = request["texts"]
    model = specs.document(path).model
    if model is None and not path.endswith(LEMMAS_ENDING):
        return {"status": "FAIL", "found": "the spec has errors"}
    if model is None or request["instance"] not in model.instances:
        return {"status": "FAIL", "found": "this file has no such instance"}
    if request.get("page"):
        result = check(
            model, request["instance"], time_limit=request["seconds"], max_memory=MAX_MEMORY
        )
        return {"page": result.html()}
    limits = Limits(None, None, MAX_MEMORY, request["seconds"])
    test = make_test(model, model.instances[request["instance"]])
    return run_case(test, slow=True, limits=limits).data()
