"""The reader of ordinary command lines, against typer."""

import random
from contextlib import suppress

import pytest

from spectrace.cli import COMMANDS, import_command, load_parser
from spectrace.core.commands.plain_words import UnusualWords, read_words

VALUES = ["3", "1", "0", "65", "N=2", "x.spec", ".", "", "-", "--", "-4", "=1", "٣", "algorithm"]


def draw_words(rng, flags):
    words = []
    for _ in range(rng.randrange(4)):
        flag = rng.choice(list(flags.values()))
        spelling = rng.choice(flag.spellings or [rng.choice(VALUES)])
        value = rng.choice(VALUES[:2] if rng.random() < 0.5 else VALUES)
        usual = [spelling, value] if flag.metavar else [spelling]
        words += rng.choice([usual, usual, [spelling], [f"{spelling}={value}"], [spelling + value]])
    words.insert(rng.choice([0, len(words)]), "x.spec")
    return words


def normalise(values):
    return {
        name: (list(x) or None) if type(x) in (list, tuple) else x for name, x in values.items()
    }


@pytest.mark.mostly_slow(every=7)
@pytest.mark.parametrize("name", sorted(COMMANDS, key=lambda name: name != "check"))
def test_typer_reads_the_same_values(name):
    module = import_command(name)
    flags = module.command.flags
    arrange = getattr(module, "arrange_words", list)
    rng = random.Random(name)
    compared = 0
    for words in [[], ["a", "b"], *(draw_words(rng, flags) for _ in range(80 if flags else 0))]:
        with suppress(UnusualWords):
            values = read_words(flags, arrange(words))
            context = load_parser().load_command(name).make_context(name, list(words))
            assert normalise(values) == normalise(context.params), words
            compared += 1
    assert compared
