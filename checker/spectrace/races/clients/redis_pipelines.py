"""Lets other calls run between the commands of a redis-py pipeline without a transaction.

The server may serve other clients there, so each command gets a round trip of its own. In reality
all have been sent at once, so the rest still follows if the caller stops waiting for a reply.
"""

from __future__ import annotations

import asyncio
import inspect
import sys
from collections.abc import Callable
from contextlib import AbstractContextManager, suppress
from typing import Any

from spectrace.drivers.aio.patches import wrapping
from spectrace.races.round_trips import run_at_once
from spectrace.races.tasks import local, uncontrolled


def patch(module: Any) -> AbstractContextManager[None]:
    is_async = inspect.iscoroutinefunction(module.Pipeline._execute_pipeline)
    return wrapping(module.Pipeline, "_execute_pipeline", _execute_async if is_async else _execute)


def _can_split(commands: list[Any]) -> bool:
    """A transaction that the code has written out stays whole, and so does the work of `setup`."""
    task = local.task
    has_transaction = any(str(args[0]).upper() == "MULTI" for args, _ in commands)
    return bool(task and task.can_switch() and task.scheduler.has_calls and not has_transaction)


def _execute(
    original: Callable[..., Any], pipeline: Any, connection: Any, commands: Any, raises: bool
) -> Any:
    if not _can_split(commands):
        return original(pipeline, connection, commands, raises)
    replies: list[Any] = []
    for number, command in enumerate(commands, 1):
        try:
            replies += original(pipeline, connection, [command], False)
        except sys.modules["redis"].TimeoutError:
            with uncontrolled(), suppress(Exception):
                original(pipeline, connection, commands[number:], False)
            raise
    if raises:
        pipeline.raise_first_error(commands, replies)
    return replies


async def _execute_async(
    original: Callable[..., Any], pipeline: Any, connection: Any, commands: Any, raises: bool
) -> Any:
    if not _can_split(commands):
        return await original(pipeline, connection, commands, raises)
    replies: list[Any] = []
    for number, command in enumerate(commands, 1):
        try:
            replies += await original(pipeline, connection, [command], False)
        except asyncio.CancelledError, sys.modules["redis"].TimeoutError:
            with suppress(Exception):
                await run_at_once(original, pipeline, connection, commands[number:], False)
            raise
    if raises:
        pipeline.raise_first_error(commands, replies)
    return replies
