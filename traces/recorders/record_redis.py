"""Records four increments of a counter by redis-py, during which two connections are reset.

    python traces/recorders/record_redis.py OUT.ndjson [--no-retry]

It starts its own `redis-server`, and a proxy in front of it. The proxy resets one connection before
the second INCRBY reaches Redis, and one after Redis has executed the third. The library is not
changed, and keeps its default of retrying; a subclass of its connection writes the lines.
traces/redis_retry/binding.toml says what they mean. Needs the package redis.
"""

from __future__ import annotations

import argparse
import json
import select
import socket
import struct
import subprocess
import tempfile
import threading
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

HOST = "127.0.0.1"
CALLS = 4
RESETS = {2: "request", 3: "reply"}  # what the first attempt of a call loses
LINES: list[dict[str, Any]] = []


class LoggedConnection(redis.Connection):
    def send_command(self, *args: Any, **options: Any) -> None:
        if args[0] == "INCRBY" and LINES[-1]["event"] == "error":
            LINES.append({"event": "resend"})
        super().send_command(*args, **options)

    def read_response(self, *args: Any, **options: Any) -> Any:
        try:
            return super().read_response(*args, **options)
        except redis.ConnectionError as error:
            LINES.append({"event": "error", "text": str(error)})
            raise


def forward(listener: socket.socket, path: str, losses: list[str]) -> None:
    """Serves one connection after another. `losses` has what the next INCRBY is to lose."""
    while True:
        client, _ = listener.accept()
        with client, socket.socket(socket.AF_UNIX) as server:
            server.connect(path)
            loss = None
            while True:
                source = select.select([client, server], [], [])[0][0]
                data = source.recv(65536)
                if b"INCRBY" in data and losses:
                    loss = losses.pop()
                if not data or loss == ("request" if source is client else "reply"):
                    break
                (server if source is client else client).sendall(data)
            # Closing without lingering sends a reset.
            client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))


def increment(path: str, retries: bool) -> None:
    listener = socket.create_server((HOST, 0))
    losses: list[str] = []
    threading.Thread(target=forward, args=(listener, path, losses), daemon=True).start()
    options = {} if retries else {"retry": Retry(NoBackoff(), 0)}
    client = redis.Redis(HOST, listener.getsockname()[1], **options)
    client.connection_pool.connection_class = LoggedConnection
    for call in range(1, CALLS + 1):
        losses += [RESETS[call]] if call in RESETS else []
        LINES.append({"event": "call"})
        try:
            LINES.append({"event": "reply", "value": client.incr("counter")})
        except redis.ConnectionError:
            LINES.append({"event": "raised"})


def wait_for(path: str) -> str:
    """Returns the version of the server, once it answers."""
    for _ in range(100):
        with suppress(redis.ConnectionError):
            return str(redis.Redis(unix_socket_path=path).info()["redis_version"])
        time.sleep(0.1)
    raise SystemExit("redis-server has not started")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("out", type=Path)
    parser.add_argument("--no-retry", action="store_true")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        path = f"{folder}/redis.sock"
        command = ["redis-server", "--port", "0", "--unixsocket", path, "--save", ""]
        with subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL) as server:
            try:
                version = wait_for(path)
                increment(path, retries=not arguments.no_retry)
            finally:
                server.terminate()
    retry = "without retries" if arguments.no_retry else "with its default retries"
    header = {"header": f"redis-py {redis.__version__} {retry}, Redis {version}"}
    arguments.out.write_text("".join(json.dumps(x) + "\n" for x in [header, *LINES]), "utf-8")


if __name__ == "__main__":
    main()
