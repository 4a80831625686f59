"""`--ray` without a cluster: errors are reported before anything starts, and calls that crash or
hang are handled.
"""

from __future__ import annotations

import pickle
import socket
import sys
import tempfile
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import numpy as np
import pytest

import spectrace
from spectrace import UsageError
from spectrace.core.engines.native.run import Exploration
from spectrace.distributed import calls
from spectrace.distributed.__main__ import main
from spectrace.distributed.calls import CallPool, RemoteCall
from spectrace.distributed.cluster import RayCluster, _short_folder
from spectrace.distributed.serialization import deserialize
from spectrace.distributed.worker import SpecWorker


@pytest.mark.parametrize(
    "address", ["", "here", "10.0.0.1", "ray://127.0.0.1:10001", ":6379", "127.0.0.1:x"]
)
def test_no_address(address: str) -> None:
    with pytest.raises(UsageError, match="not the address"):
        spectrace.check("die_hard", ray=address)


def test_nothing_answers() -> None:
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))  # and nobody listens
        with pytest.raises(UsageError, match="nothing answers"):
            spectrace.check("die_hard", ray=f"127.0.0.1:{taken.getsockname()[1]}")


def test_ray_is_missing(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(sys.modules, "ray", None)
    with pytest.raises(UsageError, match="not installed"):
        spectrace.check("die_hard", ray="local")
    with pytest.raises(SystemExit, match="not installed"):
        main()


@pytest.mark.parametrize("other", [{"reduce": True}, {"engine": "python"}, {"disk": "x"}])
def test_incompatible_options(other: dict[str, Any]) -> None:
    with pytest.raises(UsageError, match="--ray cannot be combined"):
        spectrace.check("die_hard", ray="local", **other)


def test_an_instance_can_be_sent() -> None:
    instance = spectrace.bind("two_phase_commit")
    sent = SpecWorker.pack(Exploration(instance), np.zeros((1, 1), np.uint64))
    assert deserialize(pickle.loads(sent)[0]) == instance


class Ray:
    """A fake of the `ray` module.

    A call runs when its result is fetched; a call of `hang` is never ready.
    """

    class exceptions:
        class RayError(Exception):
            pass

        class RayTaskError(RayError):
            pass

    def __init__(self) -> None:
        self.ended: list[Any] = []

    def remote(self, **_: Any) -> Any:
        return lambda function: SimpleNamespace(remote=lambda *args: partial(function, *args))

    def wait(self, refs: list[Any], timeout: float) -> tuple[list[Any], list[Any]]:
        done = [ref for ref in refs if ref.args[0] is not hang][:1]
        return done, [ref for ref in refs if ref not in done]

    def get(self, ref: Any) -> Any:
        return ref()

    def cancel(self, ref: Any, force: bool) -> None:
        self.ended.append(ref)


def hang() -> None:
    pass


def crash() -> None:
    raise Ray.exceptions.RayError("killed")


def test_calls_that_crash_or_hang(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(calls, "GRACE_SECONDS", 0.0)
    ray = Ray()
    asked = [
        RemoteCall("a", abs, (-1,)),
        RemoteCall("b", crash, ()),
        RemoteCall("c", hang, (), 0.01),
        RemoteCall("d", abs, (-2,)),
    ]
    replies = dict(CallPool(RayCluster(ray, []), 2).results(asked))
    assert (replies["a"], replies["d"]) == (1, 2)
    assert not replies["b"].late and "killed" in replies["b"].why
    assert replies["c"].late and len(ray.ended) == 1


@pytest.mark.verdict
def test_socket_paths_of_ray_fit_with_a_long_tmpdir(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    long = tmp_path / "folders" / "zz" / "zyxvpxvq6csfxvn_n0000000000000"
    long.mkdir(parents=True)
    monkeypatch.setattr(tempfile, "tempdir", str(long))
    folder = Path(_short_folder())
    folder.rmdir()
    path = folder / "session_2030-12-31_23-59-59_999999_4194304" / "sockets" / "plasma_store"
    assert len(str(path)) <= 103 and not any(long.iterdir())
