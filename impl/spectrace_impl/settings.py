"""Reads a spec's settings file `NAME.run.toml`, so that a mistake is reported with its line.

That *run file* adds what `spectrace run` needs and the spec leaves open, such as timers and the
requests of clients. `Table` checks the types and names in it, and compiles its expressions. What
the keys mean is up to the callers.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any

from spectrace.core.interface.errors import (
    Error,
    SettingsError,
    SpecErrors,
    UsageError,
    suggest_name,
)
from spectrace.core.interface.files import TomlFile, read_toml, spec_files
from spectrace.core.interface.spec import Action, DomainTooLarge, Instance, Model, NotLocal, types
from spectrace_impl.expressions import (
    Expression,
    Fields,
    compile_text,
    list_bound_names,
    list_variables,
)

KINDS = {bool: "true or false", int: "a number", str: "a string", dict: "a table", list: "a list"}
EXPRESSION_KINDS = {bool: (types.Bool, "a condition"), int: (types.Int, "a number")}
KEYS_OF_REQUESTS = ("requests", "data", "object", "workload", "timeout")
KEYS_OF_NETWORK = ("sites", "places", "links", "costs", "crashes")
KEYS = (
    *("sizes", "timers", "other_timers", "reliable", "lossy_alone", "cumulative"),
    *("detector", "peers", "leads", "instead", "may_block"),
    *KEYS_OF_REQUESTS,
    *KEYS_OF_NETWORK,
    *("accepts", "store", "replaceable"),
    *("client_count", "operations", "begins", "replaces_leader", "one_machine", "fails"),
    "compared_as",
)


def read_run_file(model: Model) -> str | None:
    """The text of the run file beside a spec, if there is one. Raises UsageError."""
    file = spec_files.run_file(model.source.name)
    try:
        return read_toml(file) if file else None
    except UsageError as why:
        raise SettingsError(why.text, why.hint) from None


class _SettingsFile(TomlFile):
    def error(self, what: str, near: Any = None, hint: str | None = None) -> SettingsError:
        return SettingsError(super().error(what, near).text, hint)


def parse_run_file(model: Model, text: str | None, is_strict: bool = True) -> Table:
    """Returns the top-level table of a run file with this text. Raises UsageError."""
    file = _SettingsFile(str(Path(model.source.name).with_suffix(spec_files.RUN_FILE)), text or "")
    settings = Table(file, file.data(), is_strict=is_strict)
    settings.check_names(settings.data, KEYS, "key")
    return settings


class Table:
    """One table of a file. `path`: the keys that lead to it.

    Unless `is_strict`, names that the spec lacks are let through. That is for the settings in a
    cluster's folder, whose spec may be older.
    """

    def __init__(
        self, file: TomlFile, data: Mapping[str, Any], path: str = "", is_strict: bool = True
    ) -> None:
        self.file = file
        self.data = data
        self.path = path
        self.is_strict = is_strict

    def error(self, key: str, text: str, hint: str | None = None) -> UsageError:
        """Returns the error for the value of a key, with its line.

        The line is found by searching the file for the value, if that is a string. Otherwise it is
        the line of the table's header, or of the key if there is no header.
        """
        value = self.data.get(key)
        own = self.path.rstrip(".")
        near = value if isinstance(value, str) and value else key
        if key not in self.data or (own and near == key and f"[{own}]" in self.file.text):
            near = own if own in self.file.text else own.rpartition(".")[2]
        return self.file.error(f"{self.path}{key}: {text}", near, hint)

    def check_names(self, given: Iterable[str], allowed: Collection[str], what: str) -> None:
        """Raises UsageError for the first name that is not allowed."""
        for name in given if self.is_strict else ():
            if name not in allowed:
                hint = suggest_name(name, allowed) or f"there are {', '.join(allowed) or 'none'}"
                raise self.file.error(f"there is no {what} `{name}`", name, hint)

    def get(self, key: str, kind: type, default: Any = None) -> Any:
        """The value of a key, which must be of this kind. Raises UsageError."""
        if key in self.data and type(self.data[key]) is not kind:
            raise self.error(key, f"this is not {KINDS[kind]}")
        return self.data.get(key, default)

    def require(self, key: str, kind: type) -> Any:
        """Like `get`, for a key that must be there."""
        if key not in self.data:
            raise self.error(key, "this key is missing")
        return self.get(key, kind)

    def table(self, key: str, keys: Collection[str] | None, what: str = "key") -> Table:
        """The table under a key, or an empty one. `keys`: those that it may have (None: any)."""
        return self.wrap(key, self.get(key, dict, {}), keys, what)

    def tables(self, key: str, keys: Collection[str]) -> Iterator[Table]:
        """The tables `[[key]]`. Their errors are sought from their own first line on."""
        lines = self.file.text.split("\n")
        starts = self.file.find_tables(key)
        tables = self.data.get(key, [])
        if not isinstance(tables, list) or not all(isinstance(x, dict) for x in tables):
            raise self.error(key, "this is not a list of tables", f"write [[{key}]] above each")
        for number, data in enumerate(tables, 1):
            skipped = max(0, next(starts) - 1)
            file = type(self.file)(self.file.file, "\n".join([""] * skipped + lines[skipped:]))
            yield Table(file, {}).wrap(f"{key}[{number}]", data, keys)

    def wrap(
        self, key: str, data: Mapping[str, Any], keys: Collection[str] | None, what: str = "key"
    ) -> Table:
        """Returns `data` as the table under a key, after checking its keys as `table` does."""
        self.check_names(data, data if keys is None else keys, what)
        return Table(self.file, data, f"{self.path}{key}.", self.is_strict)

    def names(self, key: str, allowed: Collection[str], what: str) -> tuple[str, ...]:
        """Returns the name or list of names under a key. what: their kind, for a UsageError."""
        given = self.data.get(key, [])
        names = [given] if isinstance(given, str) else given
        if not isinstance(names, list) or not all(isinstance(n, str) for n in names):
            raise self.error(key, "this is neither a name nor a list of names")
        self.check_names(names, allowed, what)
        return tuple(names)

    def name(self, key: str, allowed: Collection[str], what: str) -> str | None:
        """A name, if the key is there. Raises UsageError."""
        names = self.names(key, allowed, what)
        if len(names) > 1:
            raise self.error(key, "this takes only one name")
        return next(iter(names), None)

    def expression(
        self,
        key: str,
        instance: Instance,
        process: str,
        names: Fields | None = None,
        **records: Fields,
    ) -> Expression:
        """The expression under a key, as for `compile_text`. Raises UsageError."""
        text = self.require(key, str)
        try:
            return compile_text(instance, process, text, names or {}, records)
        except SpecErrors as errors:
            first = errors.diagnostics[0]
            raise self.error(key, first.message, first.hint) from None
        except Error as why:
            raise self.error(key, why.text, why.hint) from None
        except (NotLocal, DomainTooLarge) as why:
            raise self.error(key, str(why)) from None

    def typed_expression(
        self,
        key: str,
        kind: type,
        instance: Instance,
        process: str,
        names: Fields | None = None,
        **records: Fields,
    ) -> Expression:
        """Like `expression`, for a condition (`kind` is bool) or a number (int)."""
        expression = self.expression(key, instance, process, names, **records)
        expected, words = EXPRESSION_KINDS[kind]
        if not isinstance(expression.type, expected):
            raise self.error(key, f"this is not {words}, but {types.show(expression.type)}")
        return expression

    def step_expression(self, key: str, kind: type, instance: Instance, step: Action) -> Expression:
        """A condition or a number that may also read `before.NAME` and what a step binds."""
        process = str(step.process)
        names = list_bound_names(instance, step)
        before = list_variables(instance, process)
        return self.typed_expression(key, kind, instance, process, names, before=before)
