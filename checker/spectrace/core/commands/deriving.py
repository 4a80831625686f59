"""Derives the command line of a command from the signature of its library function.

Most commands wrap a public function of the Python library: `spectrace check --max-states 1000`
calls `check(spec, max_states=1000)`. To keep the two alike, a command does not list its flags. A
`Flag` (flags.py) gives the spelling, help and parser for a parameter of some name, and the function
says which parameters there are and what their defaults are:

    @derive_flags(check, FLAGS)
    def command(printer: Printer, follow: bool, **keywords: Any) -> int: ...

Here `keywords` gets the values for `check`, `follow` is a flag of the command alone, and `printer`
bundles the flags that decide how the result is shown. The decorated function has the attribute
`flags`, from which plain_words.py and parser.py read the command line.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from spectrace.core.base.outputs import guard_outputs
from spectrace.core.base.parameters import REQUIRED, Parameters
from spectrace.core.commands.flags import INHERITED, SHARED, Flag, group_flags
from spectrace.core.commands.printing import Printer

Command = Callable[..., int]  # returns the exit code


def derive_flags(
    function: Callable[..., object] | None = None, flags: Sequence[Flag | str] = ()
) -> Callable[[Command], Command]:
    """Decorates the function of a command, whose docstring is its help.

    The command has a flag for each parameter of the library function that `flags` or the shared
    table declares. It gets their values, ready for the library, in `**keywords`. It may also name
    parameters, which then need a declaration, and are not in `keywords`. The parameter `printer`
    gets `--json`, and those flags of a `Printer` that are in `flags`. A string in `flags` is the
    heading in `--help` of the flags after it.
    """
    own = {flag.parameter: flag for flag in group_flags(*flags)}
    known = SHARED | own

    def decorate(command: Command) -> Command:
        # `named`: the parameters that the command itself lists, with their defaults.
        named = Parameters(command).defaults
        # The fields of `Printer` that this command has as flags.
        printing = [name for name in Printer._fields if name == "json" or name in own]
        has_printer = named.pop("printer", None) is not None
        inherited = Parameters(function).defaults if function else {}
        defaults = {name: default for name, default in inherited.items() if name in known}
        # A parameter of the command without a default keeps that of the library.
        defaults |= {k: x for k, x in named.items() if x is not REQUIRED or k not in defaults}
        defaults |= dict.fromkeys(printing if has_printer else ())
        assert own.keys() <= defaults.keys(), "a flag has no parameter"
        declared = {name: _resolve_default(known[name], x) for name, x in defaults.items()}

        def run(**given: Any) -> int:
            values = {name: _convert(declared[name], value) for name, value in given.items()}
            with guard_outputs(command.__module__.rpartition(".")[2], values):
                if has_printer:
                    values["printer"] = Printer(**{name: values.pop(name) for name in printing})
                    values["printer"].check_streams()
                # A flag that was not given is left out of `**keywords`, so that the library's
                # default applies.
                return command(**{k: x for k, x in values.items() if x is not None or k in named})

        run.__doc__ = command.__doc__
        vars(run).update(flags=declared, function=function)
        return run

    return decorate


def _resolve_default(flag: Flag, default: Any) -> Flag:
    """Returns the flag with its default on the command line. `default` is that of its parameter.

    Only a plain number or string is taken over. Otherwise the flag defaults to None, so that the
    library function applies its own default.
    """
    if flag.default is not INHERITED:
        return flag
    if not flag.metavar:
        return flag._replace(default=False)
    can_be_typed = type(default) in (int, str) and default != "" and not flag.parse
    return flag._replace(default=default if can_be_typed or default is REQUIRED else None)


def _convert(flag: Flag, given: Any) -> Any:
    """Converts what was given for a flag to its parameter's value; None if nothing was given."""
    if flag.is_negated:
        return not given
    # `--time-limit "$LIMIT"` with an empty variable sets no limit.
    if given in (None, (), []) or (given == "" and flag.parse and flag.default is None):
        return None
    return flag.parse(given) if flag.parse else given
