"""A replacement for `dataclasses.dataclass` that makes spectrace start faster.

It is for the classes that every run imports, and for the nodes of syntax trees. The standard
decorator compiles up to six methods per class at every start, and `frozen` slows down construction.
That makes a short check take noticeably longer, and so does importing its module.

Here `__eq__`, `__hash__` and `__repr__` are shared by all classes, and read the class's table of
fields (field_tables.py). Only `__init__` is generated, and only once a class has had several
instances. `frozen` is enforced by the type checker alone, so public classes that must reject
assignments use `strict_dataclass`.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from functools import cache, partial
from operator import attrgetter
from types import CodeType, FunctionType
from typing import TYPE_CHECKING, Any

from spectrace.core.base.field_tables import MISSING, Field, add_fields, read_fields

MAX_INTERPRETED_USES = 8  # instances of a class, before its `__init__` is compiled
# The caches of `_init_fields` and `content`. Hot paths read them directly, which saves a call.
INIT_FIELDS: dict[type, tuple[str, ...]] = {}
FIELD_GETTERS: dict[type, Callable[[Any], Any]] = {}

if TYPE_CHECKING:
    from dataclasses import asdict, dataclass, field, replace
    from dataclasses import dataclass as strict_dataclass
else:
    field = Field

    def asdict(record: Any) -> dict[str, Any]:
        import dataclasses

        return dataclasses.asdict(record)

    def dataclass(
        cls: type | None = None, *, frozen: bool = False, eq: bool = True, **options: bool
    ) -> Any:
        """Like `dataclasses.dataclass`."""

        def decorate(cls: type) -> type:
            members = vars(cls)
            cls.__doc__ = cls.__doc__ or cls.__name__
            result = add_fields(cls, **options)
            result.__replace__ = replace
            if "__init__" not in members:
                result.__init__ = _LazyInit(result)
            if eq and "__eq__" not in members:
                result.__eq__ = _eq
                if "__hash__" not in members:
                    result.__hash__ = _hash if frozen else None
            if "__repr__" not in members:
                result.__repr__ = _repr
            return result

        return decorate if cls is None else decorate(cls)

    def strict_dataclass(*, frozen: bool) -> Any:
        """Like `dataclass`, but `frozen` is enforced."""

        def decorate(cls: type) -> type:
            result = dataclass(cls, frozen=frozen)
            result.__is_strict__ = frozen
            if frozen:
                result.__setattr__ = result.__delattr__ = _refuse_change
            return result

        return decorate

    def replace(record: Any, /, **changes: Any) -> Any:
        """Like `dataclasses.replace`, but caches the field names of each class."""
        cls = type(record)
        for name in INIT_FIELDS.get(cls) or _init_fields(cls):
            if name not in changes:
                changes[name] = getattr(record, name)
        return cls(**changes)


class _LazyInit:
    """An `__init__` that sets the fields in a loop, and is compiled only after a few uses.

    Most classes have no more instances than that, so they never pay for the compilation. This is a
    descriptor: Python calls `__get__` whenever it looks up `__init__`, until `__get__` replaces the
    descriptor in the class by the compiled function.
    """

    def __init__(self, cls: Any) -> None:
        self._class = cls
        self._uses = 0

    def __get__(self, instance: object, owner: type | None = None) -> Any:
        self._uses += 1
        # `inspect.signature` passes the class as the instance.
        if isinstance(instance, self._class) and self._uses <= MAX_INTERPRETED_USES:
            return partial(self._interpret, instance)
        init = self._class.__init__ = _make_init(self._class)
        return init.__get__(instance, owner)

    def _interpret(self, instance: Any, /, *args: Any, **keywords: Any) -> None:
        fields = fields_of(self._class)
        given = dict(zip((f.name for f in fields if f.init and not f.kw_only), args, strict=False))
        given |= {f.name: keywords[f.name] for f in fields if f.init and f.name in keywords}
        others = [f for f in fields if f.name not in given]
        lacks_one = any(f.default is MISSING and f.default_factory is MISSING for f in others)
        # An argument is missing, surplus, unknown or given twice. The compiled function raises
        # Python's own TypeError for that.
        if lacks_one or len(given) != len(args) + len(keywords):
            _make_init(self._class)(instance, *args, **keywords)
            return
        for f in fields:
            value = given.get(f.name, f.default)
            if value is MISSING and callable(f.default_factory):
                value = f.default_factory()
            object.__setattr__(instance, f.name, value)
        if hasattr(self._class, "__post_init__"):
            instance.__post_init__()


def _make_init(cls: Any) -> FunctionType:
    """Generates the `__init__` of a class.

    The source has numbered names, as in `def __init__(self, x0, x1): self.x0 = x0; self.x1 = x1`,
    so that classes of the same shape share one compilation. The names of the fields are then put
    into a copy of the code object.
    """
    fields = {f"x{i}": f for i, f in enumerate(fields_of(cls))}
    # `scope` has the globals of the new function. By numbered name, `defaults` has the default of
    # each parameter, and `values` the source of the expression that is assigned to each field.
    scope: dict[str, Any] = {"__name__": cls.__module__, "MISSING": MISSING}
    defaults: dict[str, object] = {}
    values: dict[str, str] = {}
    for x, f in fields.items():
        if f.default_factory is not MISSING:
            scope[f"make_{x}"] = f.default_factory
            defaults[x] = MISSING
            values[x] = f"make_{x}() if {x} is MISSING else {x}"
        elif f.default is not MISSING:
            defaults[x] = f.default
            values[x] = x
        elif f.init:
            values[x] = x
        # A field with `init=False` is no parameter, so the body finds its name among the globals.
        if not f.init and x in defaults:
            scope[f.name] = defaults[x]
    body = [f"self.{x} = {value}" for x, value in values.items()]
    if cls.__setattr__ is _refuse_change:
        scope["assign"] = object.__setattr__
        body = [f"assign(self, {fields[x].name!r}, {value})" for x, value in values.items()]
    body.append("self.__post_init__()" if hasattr(cls, "__post_init__") else "pass")
    positional = [x for x, f in fields.items() if f.init and not f.kw_only]
    keywords = [x for x, f in fields.items() if f.init and f.kw_only]
    parameters = ", ".join([*positional, "*", *keywords] if keywords else positional)
    code = _compile_function(f"def __init__(self, {parameters}): {'; '.join(body)}")

    def rename(names: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(fields[x].name if x in fields else x for x in names)

    code = code.replace(co_varnames=rename(code.co_varnames), co_names=rename(code.co_names))
    init = FunctionType(code, scope, None, tuple(defaults[x] for x in positional if x in defaults))
    init.__kwdefaults__ = {fields[x].name: defaults[x] for x in keywords if x in defaults}
    init.__annotations__ = {f.name: f.type for f in fields.values() if f.init} | {"return": None}
    init.__qualname__ = f"{cls.__qualname__}.__init__"
    return init


@cache
def _compile_function(source: str) -> CodeType:
    return next(x for x in compile(source, "<string>", "exec").co_consts if isinstance(x, CodeType))


def fields_of(cls: type) -> Collection[Field]:
    return read_fields(cls).values()


def _init_fields(cls: type) -> tuple[str, ...]:
    """The names of the fields that `__init__` takes."""
    names = INIT_FIELDS[cls] = tuple(f.name for f in fields_of(cls) if f.init)
    return names


def content(cls: type) -> Callable[[Any], Any]:
    """A getter for the fields that equality compares."""
    getter = FIELD_GETTERS.get(cls)
    if getter is None:
        names = [f.name for f in fields_of(cls) if f.compare]
        getter = FIELD_GETTERS[cls] = attrgetter(*names) if names else lambda _: ()
    return getter


def _refuse_change(self: Any, name: str, *value: object) -> None:
    """Serves as `__setattr__` and `__delattr__` of a `strict_dataclass`.

    `value` has one item for an assignment, and none for a deletion. An instance of the decorated
    class itself refuses every name; one of a subclass refuses only the fields.
    """
    if _refuse_change is vars(type(self)).get("__setattr__") or name in read_fields(type(self)):
        from dataclasses import FrozenInstanceError

        raise FrozenInstanceError(f"cannot change the field {name!r}")
    # A subclass may have further attributes.
    (object.__setattr__ if value else object.__delattr__)(self, name, *value)


def _eq(self: Any, other: Any) -> Any:
    cls = type(self)
    if type(other) is not cls:
        return NotImplemented
    if self is other:
        return True
    get = FIELD_GETTERS.get(cls) or content(cls)
    return get(self) == get(other)


def _hash(self: Any) -> int:
    cls = type(self)
    return hash((FIELD_GETTERS.get(cls) or content(cls))(self))


def _repr(self: Any) -> str:
    parts = (f"{f.name}={getattr(self, f.name)!r}" for f in fields_of(type(self)) if f.repr)
    return f"{type(self).__qualname__}({', '.join(parts)})"


class Same[T]:
    """Wraps an argument of a cached function, so that it is compared by identity."""

    def __init__(self, value: T) -> None:
        self.value = value

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Same) and other.value is self.value

    def __hash__(self) -> int:
        return id(self.value)


__all__ = ["Same", "asdict", "content", "dataclass", "field", "replace", "strict_dataclass"]
