"""Serves a CASPaxos register over HTTP. Each web server hosts one node, and none is a leader.

python register.py FOLDER Server-0 8000 &
python register.py FOLDER Server-1 8001 &
python register.py FOLDER Server-2 8002 &
curl -X PUT localhost:8000/register --json '{"value": "blue"}'
curl localhost:8001/register --json '{"old": "blue", "new": "green"}'
curl localhost:8002/register
"""

import sys
from contextlib import asynccontextmanager
from pathlib import Path
from typing import Annotated, Any

from fastapi import Body, FastAPI
from fastapi.responses import JSONResponse

import spectrace

SPEC = Path(__file__).parents[1] / "service" / "caspaxos.spec"
Value = Annotated[Any, Body(embed=True)]


def make_app(folder, name):
    node = spectrace.Node(folder, name)

    @asynccontextmanager
    async def lifespan(app):
        async with node:
            yield

    app = FastAPI(lifespan=lifespan)

    @app.get("/register")
    async def read():
        return {"value": await node.call("read")}

    @app.put("/register")
    async def write(value: Value):
        await node.call("write", value)
        return {"value": value}

    @app.post("/register")
    async def compare_and_set(new: Value, old: Value = None):
        return {"changed": await node.call("cas", old, new)}

    @app.exception_handler(spectrace.Error)
    async def explain(request, error):
        may_have_happened = isinstance(error, spectrace.NoReplyError)
        return JSONResponse({"error": error.text}, 504 if may_have_happened else 503)

    return app


if __name__ == "__main__":
    import uvicorn

    folder, name, port = sys.argv[1:]
    spectrace.prepare_cluster(SPEC, data=folder, nodes=3)
    uvicorn.run(make_app(folder, name), port=int(port))
