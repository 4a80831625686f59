"""The interface of the core lists what the parts use, and nothing else."""

import re
from importlib import import_module
from pathlib import Path

import pytest

import spectrace
from spectrace.core import interface
from spectrace.core.base import hooks
from spectrace.core.base.lazy import _read_imports

MAX_NAMES = 541  # lower it when the interface shrinks
PACKAGE = Path(spectrace.__file__).parent
ROOT = PACKAGE.parent.parent
PARTS = ["drivers", "editors", "experiments", "histories", "logs", "proofs", "races"]
FOLDERS = [*(PACKAGE / part for part in PARTS), ROOT / "impl" / "spectrace_impl"]
IMPORT = re.compile(r"from spectrace\.core\.interface\.(\w+) import (\([^)]*\)|.*)")

DECLARED = {
    (file.stem, name)
    for file in Path(interface.__file__).parent.glob("*.py")
    for name in _read_imports(str(file))
}


def list_used_names():
    texts = [file.read_text("utf-8") for folder in FOLDERS for file in folder.rglob("*.py")]
    return {
        (module, item.split()[0])
        for module, names in IMPORT.findall("\n".join(texts))
        for item in re.sub(r"#.*|[()]", "", names).split(",")
        if item.strip()
    }


def test_every_name_resolves():
    for module, name in sorted(DECLARED):
        assert hasattr(import_module(f"{interface.__name__}.{module}"), name), (module, name)


def test_a_name_of_the_cores_own_does_not_resolve():
    with pytest.raises(ImportError, match="NO_NAMES"):
        from spectrace.core.interface.spec import NO_NAMES  # noqa: F401


def test_the_parts_use_only_declared_names():
    assert list_used_names() - DECLARED == set()


@pytest.mark.skipif(not all(map(Path.is_dir, FOLDERS)), reason="a part has been deleted")
def test_every_name_is_used():
    assert DECLARED - list_used_names() == set()


def test_the_interface_does_not_grow():
    assert len(DECLARED) <= MAX_NAMES


def test_every_hook_exists_and_is_called():
    source = "".join(file.read_text("utf-8") for file in PACKAGE.rglob("*.py"))
    for name in _read_imports(f"{hooks.__file__}i"):
        assert f"hooks.{name}(" in source
        assert callable(getattr(hooks, name))
