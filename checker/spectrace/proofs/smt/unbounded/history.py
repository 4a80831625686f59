"""Tells which queries of a proof for any size have changed since they were last proved.

A user edits one lemma and runs the proof again. If that round fails, it most likely does so at a
query that is new, edited, or was open before. So these are asked first. A query is recognised by a
*digest* of its claim and its step, with the definitions that they call.

Invariant: this only orders the queries. A proof needs today's answer to each of them.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from hashlib import sha256

from spectrace.core.interface.files import cache
from spectrace.core.interface.spec import Model, ir, walk_with_definitions
from spectrace.proofs.smt.plan import Answered, Query, name_actions
from spectrace.proofs.smt.unbounded.paths import SymbolicStep

WHOLE = ""  # the key for the digest of a spec whose last run refuted nothing
LOCAL_NUMBER = re.compile(r"#\d+")  # as in `x#7`; an edit shifts the numbers of later names


class History:
    """The queries that earlier runs have proved, for the spec with this description, if any."""

    def __init__(self, model: Model, steps: list[SymbolicStep], spec: str) -> None:
        self._name = f"proof history {spec!a}" if spec else ""
        stored = cache.read(self._name) if spec else None
        self._proved: dict[str, str] = json.loads(stored or "{}")
        self._actions = name_actions(steps)
        self._claims = {x.name: _digest(model, x.expr) for x in model.properties}
        self._steps = [_digest(model, x.action) if x.action else "" for x in steps]
        self._whole = sha256(repr([self._claims, self._steps]).encode()).hexdigest()
        # After an edit or a counterexample, the user waits for what fails next.
        self.is_in_progress = bool(stored) and self._proved.get(WHOLE) != self._whole

    def has_changed(self, query: Query) -> bool:
        key, digest = self._identify(query)
        return self._proved.get(key) != digest

    def save(
        self, proved: Iterable[Answered], failed: Iterable[Query], is_settled: bool | None
    ) -> None:
        """Stores the outcome of a run. A query that was not tried keeps its entry.

        is_settled: whether nothing was refuted; None if only a part of the proof was requested.
        """
        for query in failed:
            self._proved.pop(self._identify(query)[0], None)
        self._proved.update(self._identify(answer.query) for answer in proved)
        if is_settled is not None:
            self._proved[WHOLE] = self._whole if is_settled else ""
        if self._name:
            cache.write(self._name, json.dumps(self._proved).encode())

    def _identify(self, query: Query) -> tuple[str, str]:
        claim = self._claims.get(query.target or "", "")
        if query.action is None:
            return f"{query.kind}/{query.target}", claim
        key = f"{query.kind}/{query.target}/{self._actions[query.action]}"
        return key, claim + self._steps[query.action]


def _digest(model: Model, node: ir.Node) -> str:
    called = {x.name for x in walk_with_definitions(model, node) if isinstance(x, ir.Call)}
    text = repr([node, *(model.defs[name] for name in sorted(called & model.defs.keys()))])
    return sha256(LOCAL_NUMBER.sub("", text).encode(errors="replace")).hexdigest()[:16]
