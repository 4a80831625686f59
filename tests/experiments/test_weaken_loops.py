"""`weaken` changes the user's lines in an ordered loop, and nothing that stands for a jump."""

from batches import BATCHES

from spectrace.core.base.source import Source
from spectrace.core.spec.instantiate.sizes import find_declaration
from spectrace.core.spec.language.load import load_model
from spectrace.experiments.mutants.changes import generate_mutants


def test_each_change_in_a_loop_quotes_the_spec():
    model = load_model(Source("batches.spec", BATCHES))
    texts = [x.edit.text for x in generate_mutants(model, find_declaration(model, None))]
    assert {"without `send Item(n) to Reader`", "without `require n > 0`"} <= set(texts)
    assert "without assigning `next`" in texts
    assert len(texts) == len(set(texts))
