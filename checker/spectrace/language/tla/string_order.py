"""TLC's order of strings, on which CHOOSE and the order of successors depend.

TLC orders strings by when it first saw their text: the values in the configuration, then the
tokens of the modules as they are parsed, then the string literals as the modules are analysed.
"""

from __future__ import annotations

import re

from spectrace.language.tla.config import Config
from spectrace.language.tla.modules import ModuleLoader
from spectrace.language.tla.parse import unescape
from spectrace.language.tla.text import STRING, Code

_TOKEN = re.compile(rf"{STRING}|[WS]F_|\]_|>>_|\\[a-zA-Z]+|(\w+)")
_STRING = re.compile(STRING)


def order_strings(config: Config, loader: ModuleLoader) -> tuple[str, ...]:
    texts = [atom.data for atom in config.atoms]
    for code in loader.parsed:
        if isinstance(code, Code):
            texts += filter(None, _TOKEN.findall(code.text))
    for code in loader.finished:
        if isinstance(code, Code):
            texts += map(unescape, _STRING.findall(code.text))
    return tuple(dict.fromkeys(texts))
