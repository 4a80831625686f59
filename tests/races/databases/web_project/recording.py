"""A plugin that writes what `drive` returns or raises to `results/TEST.json`."""

import json
import os
from functools import wraps
from pathlib import Path

import pytest

from spectrace.drivers import api
from spectrace.testing import DriverError


@pytest.fixture(autouse=True)
def record(request, monkeypatch):
    original = api.drive
    file = Path("results", f"{request.node.name}.json")

    @wraps(original)
    def drive(driver, **options):
        options["saved"] = False
        options["shrink"] = request.node.name in ("test_fastapi", "test_django", "test_flask")
        if os.environ["FIXED"]:
            options["schedules"] = int(os.environ["FIXED"])
        try:
            result = original(driver, **options)
        except DriverError as error:
            file.write_text(json.dumps({"verdict": "error", "text": str(error)}))
            raise
        file.write_text(json.dumps({**result.data(), "text": str(result)}))
        return result

    monkeypatch.setattr(api, "drive", drive)
