"""Runs one machine's part of a distributed TLA+ search, a `TlaShare`, as a Ray actor.

The model is sent as the texts of its files and the options that loaded them. The worker writes the
files into a temporary folder and loads them again, so the machines need no common file system.
"""

from __future__ import annotations

import pickle
import tempfile
from dataclasses import replace
from pathlib import Path
from typing import Any

from spectrace.core.base.errors import UsageError
from spectrace.core.engines.native.searching.checkpoint import SearchFolder
from spectrace.core.models.loading.tla import OpenModel
from spectrace.core.tla.semantics.model import Model
from spectrace.distributed.copies import RECORD_FILES
from spectrace.distributed.tla.share import TlaShare
from spectrace.distributed.worker import POST, ShareWorker

PROPERTIES = ("invariants", "initial_properties", "action_properties")


def pack_model(opened: OpenModel) -> bytes:
    model = opened.model
    files = {Path(x.name).name: x.text for x in model.sources if Path(x.name).is_file()}
    options = replace(opened.options, on_print=None)
    kept = {kind: {formula.name for formula in getattr(model, kind)} for kind in PROPERTIES}
    settings = {"symmetry": bool(model.symmetry), "deadlock": model.check_deadlock}
    return pickle.dumps((files, options, settings, kept, model.texts))


def unpack_model(data: bytes) -> Model:
    files, options, settings, kept, texts = pickle.loads(data)
    with tempfile.TemporaryDirectory() as folder:
        for name, text in files.items():
            Path(folder, name).write_bytes(text.encode())
        config = options.config and Path(folder, options.config.name)
        options = replace(
            options, module=Path(folder, options.module.name), config=config, library=()
        )
        model = OpenModel(options, **settings).model
    if model.texts != texts:
        raise UsageError("--ray: the modules cannot be sent", "put them into one folder")
    # `--all` searches again without the properties that have failed.
    remaining: dict[str, Any] = {
        kind: tuple(formula for formula in getattr(model, kind) if formula.name in names)
        for kind, names in kept.items()
    }
    return replace(model, **remaining)


class TlaWorker(ShareWorker):
    """The worker for a TLA+ model.

    Its share stays open when another worker is lost, since the coordinator tells it which levels to
    keep.
    """

    copied_files = RECORD_FILES

    def _open_share(self, folder: SearchFolder, levels: int, old_owners: int) -> Any:
        if self.share:
            return self.share
        if old_owners and self.copy:
            self.copy.fetch(folder.path)
        model = unpack_model(self.task.instance)
        return TlaShare(
            model, folder, self.threads, self.memory, self.me, self.task.owners, self._ask
        )

    def _ask(self, owner: int, *call: Any) -> Any:
        if owner == self.me:
            return self.answer(*call)
        return self.ray.get(self.peers[owner].answer.options(concurrency_group=POST).remote(*call))

    def answer(self, method: str, *args: Any) -> Any:
        """Calls a method of the share for another share, even while a phase is running here."""
        return getattr(self.share, method)(*args)
