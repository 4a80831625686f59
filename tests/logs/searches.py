"""Chooses which search decides a log, so that tests can compare them on small ones."""

from contextlib import contextmanager, nullcontext
from unittest.mock import patch

from spectrace.logs.spec.validation import SpecValidation
from spectrace.logs.validation.request import Request
from spectrace.logs.validation.turns import Turns
from spectrace.logs.validation.validate import Validation


def search_thoroughly(validation):
    return validation._search(Request(Turns(validation), thorough=True))


def racing():
    """Nothing is switched off."""
    return nullcontext()


def solving_first():
    return patch.object(SpecValidation, "_has_many_initial_states", lambda _: True)


@contextmanager
def solving_in_pieces():
    """The solver treats a short log with small numbers like a long one with large ones."""
    with (
        solving_first(),
        patch("spectrace.logs.spec.solving.windows.FIRST_SEGMENT", 1),
        patch("spectrace.logs.spec.solving.numbers.FEW_NUMBERS", 1),
        patch("spectrace.logs.compiled.keyed.FEW_IDS", 1),
    ):
        yield


@contextmanager
def refuting_suspects():
    """Where the first search fails, the solver tries only its shortcut."""
    search_first = SpecValidation._search

    def search_and_solve(self, request):
        result = search_first(self, request)
        if not request.thorough:
            request.turns.resume_solver(10**9)
        return result

    with (
        patch("spectrace.logs.spec.solving.search._make_attempts", lambda _: iter(())),
        patch("spectrace.logs.spec.solving.search.SHORT_RUN", 0),
        patch.object(SpecValidation, "_search", search_and_solve),
    ):
        yield


def without_solver():
    return patch.object(SpecValidation, "_solve", lambda _: iter(()))


@contextmanager
def listing_all():
    """The explicit search, with every silent step before every event, and every lemma."""
    with (
        without_solver(),
        patch.object(Validation, "_make_postponing", lambda *_: None),
        patch.object(SpecValidation, "_run_trusting_lemmas", Validation.run),
    ):
        yield
