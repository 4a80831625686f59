from __future__ import annotations

import pytest

import spectrace

from .keyed_specs import JOBS, ORDERS, load


@pytest.fixture(scope="session")
def orders(tmp_path_factory: pytest.TempPathFactory) -> spectrace.Model:
    return load(tmp_path_factory.mktemp("orders"), ORDERS, "orders.spec")


@pytest.fixture(scope="session")
def jobs(tmp_path_factory: pytest.TempPathFactory) -> spectrace.Model:
    return load(tmp_path_factory.mktemp("jobs"), JOBS, "jobs.spec")
