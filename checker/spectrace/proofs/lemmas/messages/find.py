"""Alternates between the search for lemmas about whole messages and the proof for any size.

A query that the prover cannot answer at once is usually false, so the search looks at it again. If
that brings nothing and the prover fails with more time too, the clause is banned.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from itertools import product

from spectrace.core.interface.errors import SpecErrors, recording_bugs
from spectrace.core.interface.runtime import (
    MemoryLimitExceeded,
    TimeLimitExceeded,
    enforce_deadline,
    perf_counter,
)
from spectrace.core.interface.spec import DomainTooLarge, Instance, InstanceDecl, bind
from spectrace.proofs.any_size import UnboundedAttempt, prepare
from spectrace.proofs.induction import FIRST_TIMEOUT
from spectrace.proofs.lemmas.atoms import load_with_lemma_lines
from spectrace.proofs.lemmas.instances import UNBINDABLE
from spectrace.proofs.lemmas.messages.instances import start_search
from spectrace.proofs.lemmas.messages.search import EFFORTS, Strengthening
from spectrace.proofs.lemmas.messages.solver import Target
from spectrace.proofs.lemmas.messages.steps import ERRORS
from spectrace.proofs.lemmas.messages.terms import Clause
from spectrace.proofs.lemmas.messages.writing import write_lemmas
from spectrace.proofs.lemmas.proving import LemmaProver
from spectrace.proofs.lemmas.search import Violated
from spectrace.proofs.lemmas.sizes import SizeChooser
from spectrace.proofs.loading import load_without_lemmas
from spectrace.proofs.sizes import format_sizes, open_sizes
from spectrace.proofs.smt.always import keeps_order
from spectrace.proofs.smt.plan import Query
from spectrace.proofs.smt.terms import TooLarge
from spectrace.proofs.smt.unbounded.terms.shapes import NotEncodable

MAX_ROUNDS = 6  # of one run; each ends with a proof for any size
ROUND_TIMEOUT = 0.4  # seconds for an attempt at a query, times the number of the round
ROUND_SECONDS = 4.0  # likewise for all open queries, times the root of their number
MAX_RECHECKED = 12  # open queries at which the search looks again
LAYOUT = re.compile(r"#.*|[\s().]")  # what may differ once a lemma is stored and formatted
UNSUPPORTED = (TooLarge, DomainTooLarge, NotEncodable, SpecErrors, *UNBINDABLE)


class MessageFinder(LemmaProver):
    """One search for lemmas about whole messages, which the caller advances step by step."""

    def __post_init__(self) -> None:
        super().__post_init__()
        self.search: Strengthening | None = None
        self.violated: Instance | None = None  # at whose sizes a walk has violated a property
        self._steps = self._take_steps()

    def run_until(self, pause: float) -> bool:
        """Goes on until the first step after that time. Returns True if it finishes before."""
        # The other search may still succeed.
        with recording_bugs(self.result.internal_errors, "search for lemmas about messages"):
            for _ in self._steps:
                if perf_counter() > pause:
                    return False
        return True

    def _take_steps(self) -> Iterator[None]:
        """Ends with a proof in `result`, or if nothing is left to try."""
        given = self.instance
        if self.model.has_channel_ghosts:  # the search has positions in their place
            given = bind(load_without_lemmas(self.model), given.name, given.sizes)
        sizes = SizeChooser(given, True)
        has_order = self._can_use_order()
        start = cache(partial(start_search, sizes, statistics=self.result.statistics, end=self.end))
        # The order in channels makes lemmas long, so each effort is first made without it.
        orders = [False, True] if has_order else [False]
        for effort, is_ordered in product(EFFORTS, orders):
            try:
                if is_ordered in orders and (search := start(is_ordered)):
                    self.search = search
                    search.restart(effort)
                    yield from self._strengthen(search)
            except UNSUPPORTED:
                orders.remove(is_ordered)
            except Violated as violated:
                orders.remove(is_ordered)
                self.search = None
                if is_ordered == has_order:
                    sized = bind(given.model, given.name, violated.instance.sizes)
                    self.violated = replace(sized, bound=None)
            if self.result.proof or self.violated:
                return

    def _can_use_order(self) -> bool:
        model = self.model
        decl = model.instances.get(self.instance.name, InstanceDecl(self.instance.name))
        logs = [ghosts[0] for ghosts in map(model.name_ghosts, model.handlers) if ghosts]
        if logs and keeps_order(replace(model, has_channel_ghosts=True), decl):
            line = f"def uses_{logs[0]} = {logs[0]}"
            with suppress(SpecErrors):
                return load_with_lemma_lines(model, [line]).has_channel_ghosts
        return False

    def salvage(self, end: float) -> bool:
        """After a failure, selects the lemmas that seem inductive. False if there is none."""
        if self.search is None or self.result.internal_errors:
            return False
        self.search.solvers[0].end = end
        with suppress(TimeLimitExceeded, MemoryLimitExceeded, *UNSUPPORTED), enforce_deadline(end):
            clauses = self.search.list_inductive()
            self._write(clauses, set(clauses))
            prepare(self._instance_with_lemmas(), self.settings)  # raises if it cannot
            return bool(clauses)
        return False

    def _strengthen(self, search: Strengthening) -> Iterator[None]:
        self.result.sizes = format_sizes(open_sizes(search.solvers[0].step.instance))
        apart: set[Target] = set()  # clauses that get a lemma of their own
        for number in range(1, MAX_ROUNDS + 1):
            while search.advance():
                yield
            if search.has_failed:
                return
            self._write(search.minimise(), apart)
            yield
            timeout = min(self.settings.timeout or FIRST_TIMEOUT, ROUND_TIMEOUT * number)
            settings = replace(self.settings, timeout=timeout)
            attempt = UnboundedAttempt(self._instance_with_lemmas(), settings)
            attempt.encode_once()
            started = perf_counter()
            queries = attempt.ask_briefly()
            attempt.proof.seconds["solve"] += perf_counter() - started
            if queries:
                yield
                if search.recheck(self._list_steps(attempt, queries), is_thorough=False):
                    continue
            seconds = ROUND_SECONDS * number * (1 + len(queries)) ** 0.5
            attempt.settings = replace(settings, end=min(self.end, perf_counter() + seconds))
            proof = self._complete(attempt)
            failed = [x.query for x in (*proof.status("refuted"), *proof.status("unknown"))]
            steps = self._list_steps(attempt, [x for x in failed if x in queries])
            if self.result.proof or not steps:
                return
            yield
            targets = [target for target, _ in steps]
            if search.recheck(steps, is_thorough=True) or search.avoid_counting(targets):
                continue
            if targets[0] in apart:
                search.ban(search.blame(targets[0]))
            apart.update(targets)

    def _write(self, clauses: list[Clause], apart: set[Target]) -> None:
        lemmas = write_lemmas(self.model, clauses, {x for x in clauses if x in apart})
        # Beside channel ghosts the search does not see the lemma file, and may repeat it.
        stored = self.model.source.lemmas
        code = LAYOUT.sub("", stored.text if stored else "") + "lemma"
        lemmas = [x for x in lemmas if f":{LAYOUT.sub('', x.text)}lemma" not in code]
        self._set_lemmas((x.text for x in lemmas), any(x.needs_lemma_file for x in lemmas))
        self._clauses = dict(zip(self.result.names, (x.clauses for x in lemmas), strict=True))

    def _list_steps(
        self, attempt: UnboundedAttempt, queries: list[Query]
    ) -> list[tuple[Target, str]]:
        """Returns the targets and actions of the first queries."""
        steps: list[tuple[Target, str]] = []
        for query in queries:
            action = attempt.proof.actions[query.action or 0].rpartition(": ")[2]
            name = query.target or ERRORS
            if name in self._clauses:
                steps += [(clause, action) for clause in self._clauses[name]]
            elif self.search and name in self.search.solvers[0].step.goals:
                steps.append((name, action))
        return steps[:MAX_RECHECKED]
