"""One PostgreSQL and one Redis for each process that runs these tests."""

import pytest
from servers import run_postgresql, run_redis


@pytest.fixture(scope="package")
def postgresql():
    with run_postgresql() as url:
        yield url


@pytest.fixture(scope="package")
def redis_url():
    with run_redis() as url:
        yield url
