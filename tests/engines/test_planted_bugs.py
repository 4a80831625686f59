"""The default audit stops most wrong results of bugs in the engines (planted/bugs.py).

`python tests/engines/planted/campaign.py` shows each case.
"""

import json
import runpy
import subprocess
import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

pytestmark = pytest.mark.verdict
CAMPAIGN = Path(__file__).parent / "planted" / "campaign.py"


@pytest.mark.slow
def test_the_default_audit_stops_four_of_five_wrong_results():
    output = subprocess.run([sys.executable, CAMPAIGN], capture_output=True, text=True, check=True)
    outcomes = [json.loads(line) for line in output.stdout.splitlines()]

    def select(*results):
        return [each for each in outcomes if each["result"] in results]

    def list_missed(cases):
        return [each for each in cases if not each["stopped_by"]]

    holds = select("wrong holds", "wrong count")
    assert (
        len({each["bug"] for each in outcomes if each["result"] not in ("right", "no result")})
        >= 20
    )
    assert {each["area"] for each in holds} == {"symmetry", "reduction", "packing", "memos", "code"}
    for cases in (holds, holds + select("unreached goal")):
        assert len(list_missed(cases)) <= 0.2 * len(cases), list_missed(cases)
    assert select("false trace") and not list_missed(select("false trace"))


def test_each_bug_still_fits_the_line_that_it_changes():
    for bugs in runpy.run_path(str(CAMPAIGN.with_name("bugs.py")))["AREAS"].values():
        for name, bug in bugs.items():
            source = Path(find_spec(f"spectrace.{bug.module}").origin).read_text("utf-8")
            assert source.count(bug.right) == 1, name
