"""A log of a step with ordered loops and jumps is accepted just if Python has such a result."""

import json

import pytest
from language.test_python_steps import BODIES, QUEUES, get_body, run_in_python, write_spec

import spectrace
from spectrace.logs.api.validate import validate
from spectrace.logs.events.binding import parse_binding

from .searches import solving_first, without_solver

pytestmark = pytest.mark.verdict

BINDING = """[[event]]
do = 'Step'
after = { n = 'n', out = 'out' }
"""


@pytest.mark.mostly_slow(every=7)
@pytest.mark.parametrize("search", [solving_first, without_solver])
@pytest.mark.parametrize("name", BODIES)
def test_only_the_results_of_python_are_accepted(name, search, tmp_path):
    text = write_spec(name)[0].replace("seq[0..19, 8]", "seq[0..19]")
    model = spectrace.load(text[: text.index("invariant")] + "instance one:\n")
    results = [x[1:] for q in QUEUES if (x := run_in_python(get_body(name), list(q)))]
    out, n = results[-4]
    log = tmp_path / "log.ndjson"
    for logged in (out, n), (out[::-1], n), (out, n + 1):
        log.write_text(json.dumps({"out": logged[0], "n": logged[1]}) + "\n")
        with search():
            answer = validate(model, [str(log)], parse_binding(BINDING))
        assert answer.exit == (0 if logged in results else 14), str(answer)
