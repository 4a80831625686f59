"""Asks the queries of a proof for any size, without the searches that explain a failure."""

from time import perf_counter

import spectrace
from spectrace.proofs.any_size import prepare
from spectrace.proofs.proof import Settings
from spectrace.proofs.smt.plan import POSSIBLE
from spectrace.proofs.smt.timeouts import counting_work


def list_unproved(text):
    """The kinds of the queries that a short try leaves open."""
    proof, encoded = prepare(spectrace.bind(text), Settings())
    queries = (x for x in proof.list_requested() if x.kind != POSSIBLE)
    encodings = list(filter(None, (encoded, encoded.second)))
    with counting_work(perf_counter() + 300):  # so that a busy machine changes nothing
        return {
            x.kind for x in queries if all(y.ask_quickly(x).status != "proved" for y in encodings)
        }
