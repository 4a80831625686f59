"""Further ways in which the documentation of each framework sets up a test."""

import os
from contextlib import ExitStack, asynccontextmanager
from typing import Annotated

import fastapi_app
import flask
import flask_app
import pytest
import test_django
import test_fastapi
import test_flask
from fastapi import Depends, FastAPI, HTTPException
from fastapi.testclient import TestClient
from httpx import ASGITransport, AsyncClient
from sqlalchemy import NullPool, make_url
from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine
from sqlalchemy.orm import Session

PATH = "/shows/1/book"


@pytest.fixture
def drive(spectrace):
    fastapi_app.Base.metadata.create_all(fastapi_app.engine)
    with flask_app.app.app_context():
        flask_app.db.create_all()

    def drive(module, book, **members):
        driver = type("Seats", (module.Seats,), {"Book": book, **members})
        spectrace.drive(driver, threads=2, schedules=200)

    return drive


def make_app(library, **options):
    if library == "sync":
        return fastapi_app.app
    url = make_url(os.environ["DATABASE_URL"]).set(drivername=f"postgresql+{library}")
    engine = create_async_engine(url, **options)

    @asynccontextmanager
    async def lifespan(app):
        yield
        await engine.dispose()

    async def get_session():
        async with AsyncSession(engine) as session:
            yield session

    app = FastAPI(lifespan=lifespan)

    @app.post(PATH)
    async def book(session: Annotated[AsyncSession, Depends(get_session)]):
        show = await session.get(fastapi_app.Show, 1, with_for_update=bool(os.environ["FIXED"]))
        if show.free == 0:
            raise HTTPException(409)
        show.free -= 1
        await session.commit()

    return app


@pytest.mark.parametrize("library", ["asyncpg", "psycopg"])
def test_fastapi_async_through_httpx(drive, library):
    client = AsyncClient(transport=ASGITransport(make_app(library)), base_url="http://test")

    async def call(self):
        return (await client.post(PATH)).status_code

    drive(test_fastapi, call)


def test_fastapi_async_with_a_loop_for_each_request(drive):
    client = TestClient(make_app("asyncpg", poolclass=NullPool))  # as SQLAlchemy demands then
    drive(test_fastapi, lambda self: client.post(PATH).status_code)


@pytest.mark.parametrize("library", ["sync", "asyncpg"])
def test_fastapi_entered_before(drive, library):
    with TestClient(make_app(library)) as client:
        assert client.get("/openapi.json").is_success
        drive(test_fastapi, lambda self: client.post(PATH).status_code)


@pytest.mark.parametrize("library", ["sync", "psycopg"])
def test_fastapi_entered_in_setup(drive, library):
    app, stack = make_app(library), ExitStack()

    def setup(self):
        test_fastapi.Seats.setup(self)
        self.client = stack.enter_context(TestClient(app))

    members = {"setup": setup, "teardown": lambda self: stack.close()}
    drive(test_fastapi, lambda self: self.client.post(PATH).status_code, **members)


@pytest.mark.django_db(transaction=True)
def test_django_async_view(drive, client):
    drive(test_django, lambda self: client.post("/async/book").status_code)


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("path", [PATH, "/async/book"], ids=["sync", "async"])
def test_django_async_client(drive, async_client, path):
    async def call(self):
        return (await async_client.post(path)).status_code

    drive(test_django, call)


@pytest.mark.django_db(transaction=True)
def test_django_raises_only_in_the_request_that_fails(drive, client):
    def call(self):
        with pytest.raises(BlockingIOError):
            client.get("/fail")
        return client.post(PATH).status_code

    drive(test_django, call)


def test_flask_entered_before(drive):
    with flask_app.app.app_context(), flask_app.app.test_client() as client:
        client.get("/")
        drive(test_flask, lambda self: client.post(PATH).status_code)


def test_flask_entered_in_the_call(drive):
    client = flask_app.app.test_client()

    def call(self):
        with client:
            status = client.post(PATH).status_code
            assert flask.request.path == PATH
        return status

    drive(test_flask, call)


@pytest.mark.django_db
def test_refused_django(drive):
    drive(test_django, test_django.Seats.Book)


def test_refused_session(drive, monkeypatch):
    with Session(fastapi_app.engine) as session:
        overrides = fastapi_app.app.dependency_overrides
        monkeypatch.setitem(overrides, fastapi_app.get_session, lambda: session)
        drive(test_fastapi, test_fastapi.Seats.Book, teardown=lambda self: session.close())


def test_refused_sqlalchemy(drive, monkeypatch):
    with fastapi_app.engine.connect() as connection:
        connection.begin()
        session = Session(connection, join_transaction_mode="create_savepoint")
        overrides = fastapi_app.app.dependency_overrides
        monkeypatch.setitem(overrides, fastapi_app.get_session, lambda: session)

        def setup(self):
            session.query(fastapi_app.Show).delete()
            session.add(fastapi_app.Show(id=1, free=1))
            session.commit()

        drive(test_fastapi, test_fastapi.Seats.Book, setup=setup, observe=lambda self: {})
