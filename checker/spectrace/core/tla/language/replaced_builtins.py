"""Makes a replacement in the configuration also reach the built-in operators that depend on it.

TLC evaluates most operators of the Community Modules from their TLA+ definitions. The one of `Path`
uses `Seq`, so the entry `Seq <- Short` changes `Path` too. Here those operators are Python code,
which would ignore the replacement and give another result than TLC.

So modules/uses.txt lists which operators each definition uses. An operator that depends on a
replaced one, directly or not, is expanded from its definition in modules/Definitions.tla instead.
If it has none there, the spec is refused.
"""

from __future__ import annotations

from functools import cache

from spectrace.core.tla.language import errors
from spectrace.core.tla.language.expand import Overrides
from spectrace.core.tla.language.modules import WRITTEN_FOLDER, ModuleLoader
from spectrace.core.tla.language.syntax import Native, Symbol, builtin_of
from spectrace.core.tla.semantics.builtins import Builtin, defined_in, exported_by
from spectrace.core.tla.semantics.terms import Location


@cache
def read_uses() -> dict[Builtin, list[Builtin]]:
    """Returns, for each built-in operator, those that its definition in TLC's module names."""
    uses = {}
    for line in (WRITTEN_FOLDER / "uses.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith("#"):
            keys = (key.split("!") for key in line.split())
            user, *used = (defined_in(module)[name] for module, name in keys)
            uses[user] = used
    return uses


def list_used_in(module: str) -> list[Builtin]:
    return [used for user, uses in read_uses().items() if user.module == module for used in uses]


class ReplacedBuiltins:
    """The built-in operators that one configuration replaces.

    `_by_name` has those of entries `Op <- Other`, and `_by_module` those of `Op <- [M] Other`.
    """

    def __init__(self, overrides: Overrides, loader: ModuleLoader) -> None:
        self._loader = loader
        self._by_name = set(filter(None, map(builtin_of, overrides.by_name)))
        self._by_module = set(filter(None, map(builtin_of, overrides.by_module)))

    def find_definition(self, native: Native, location: Location) -> Symbol | None:
        """Returns the definition to expand for a built-in operator that a replacement reaches.

        Returns None if none reaches it. Raises SpecErrors if it needs a definition and has none.
        """
        builtin = native.builtin
        replaced = self._find_replaced(builtin) if self._by_name or self._by_module else None
        if replaced is None:
            return None
        if definition := self._loader.find_definition(builtin):
            return definition
        message = (
            f"the configuration replaces `{replaced.name}`, which in TLC also changes "
            f"`{builtin.name}`; here that is built in"
        )
        hint = (
            f"replace `{builtin.name}` too, with `{builtin.name} <- [{builtin.module}] Other`, "
            f"or put {builtin.module}.tla of the Community Modules beside the spec"
        )
        raise errors.error(errors.UNSUPPORTED, message, location, hint)

    def _find_replaced(self, builtin: Builtin) -> Builtin | None:
        """Returns a replaced operator on which the definition of this one depends, if any."""
        for used in read_uses().get(builtin, ()):
            # What a module uses but does not export, it has by a LOCAL INSTANCE. An entry without a
            # module, `Op <- Other`, does not reach that.
            is_shared = exported_by(builtin.module).get(used.name) == used
            if used in self._by_module or (is_shared and used in self._by_name):
                return used
            if replaced := self._find_replaced(used):
                return replaced
        return None
