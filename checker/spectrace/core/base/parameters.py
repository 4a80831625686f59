"""Reads the parameters of a function without `inspect`, whose import would slow down every command.

arguments.py needs them to validate each call of a library function. Several of these functions
share a group of keywords, which is written `**keywords: Unpack[T]` for a TypedDict `T`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

REQUIRED: Any = object()  # the default of a parameter that has none
HAS_VARARGS = 0x04  # a flag of code


class Parameters:
    """The names, defaults and annotations of a function's parameters, beneath any decorators.

    Each key of `T` in `**keywords: Unpack[T]` is a parameter too, and its default is None.
    """

    def __init__(self, function: Any) -> None:
        while hasattr(function, "__wrapped__"):
            function = function.__wrapped__
        code = function.__code__
        named = code.co_argcount + code.co_kwonlyargcount
        self.positional: tuple[str, ...] = code.co_varnames[: code.co_argcount]
        self.variadic = code.co_varnames[named : named + bool(code.co_flags & HAS_VARARGS)]
        """The name of `*args`, if there is one."""
        names = (*self.positional, *self.variadic, *code.co_varnames[code.co_argcount : named])
        self.defaults = dict.fromkeys(names, REQUIRED)
        self.defaults.update(zip(self.positional[::-1], (function.__defaults__ or ())[::-1]))
        self.defaults.update(function.__kwdefaults__ or {})
        self.annotations: dict[str, Any] = dict(function.__annotations__)
        self.globals: dict[str, Any] = function.__globals__
        self.group = _find_keyword_group(function)
        for name, kind in self.group.__annotations__.items() if self.group else ():
            self.defaults[name] = None
            self.annotations[name] = kind.__forward_arg__

    def takes(self, args: tuple[Any, ...], keywords: dict[str, Any]) -> bool:
        """Is a call with these arguments certainly valid?"""
        others = self.defaults.keys() - {*self.positional[: len(args)], *self.variadic}
        required = {name for name in others if self.defaults[name] is REQUIRED}
        has_room = bool(self.variadic) or len(args) <= len(self.positional)
        return has_room and required <= keywords.keys() <= others


def _find_keyword_group(function: Callable[..., Any]) -> Any:
    """The TypedDict `T` of a parameter `**keywords: Unpack[T]`, or None."""
    for annotation in map(str, function.__annotations__.values()):
        if annotation.startswith("Unpack["):
            # Unlike a look into the dict, `eval` resolves a lazy import.
            return eval(annotation.removeprefix("Unpack[").removesuffix("]"), function.__globals__)
    return None


class SpelledOut:
    """A stand-in for `__wrapped__`, by which `inspect.signature` shows each keyword of a group."""

    def __init__(self, function: Callable[..., Any]) -> None:
        self.__wrapped__ = function

    def __call__(self, *args: Any, **keywords: Any) -> Any:
        return self.__wrapped__(*args, **keywords)

    @property
    def __signature__(self) -> Any:
        import inspect

        signature = inspect.signature(self.__wrapped__)
        parameters = Parameters(self.__wrapped__)
        *named, last = signature.parameters.values()
        keyword = last.replace(kind=last.KEYWORD_ONLY, default=None)
        for name in parameters.group.__annotations__:
            named.append(keyword.replace(name=name, annotation=parameters.annotations[name]))
        return signature.replace(parameters=named)
