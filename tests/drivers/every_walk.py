"""Plays every behaviour of a driver whose code leads, in place of random walks."""

from spectrace.drivers.aio.runtime import Runtime
from spectrace.drivers.graph import TURN, InputGraph, Plan
from spectrace.drivers.leading.events import OVERLAP, PORTION
from spectrace.drivers.leading.player import SimulationPlayer
from spectrace.drivers.methods import DriverMethods
from spectrace.drivers.models.opening import open_driven


def play_all(driver, spec, goes_on, seed=0, overlaps=False):
    """goes_on: gets the texts of the steps so far after each one, and says whether to continue."""
    model = open_driven(spec, native=False)
    runtime = Runtime()
    player = SimulationPlayer(InputGraph(DriverMethods(driver, model, False, True)), runtime, {})
    prefixes = [()]
    left_out = [PORTION] if overlaps else [PORTION, OVERLAP.signature]

    def choose(offer, is_busy):
        inputs = {x.text: x for x in offer.inputs if x.signature not in left_out}
        inputs |= {TURN.text: TURN} if is_busy else {}
        if len(taken) < len(prefix):
            taken.append(prefix[len(taken)])
        elif goes_on(taken) and inputs:
            first, *others = inputs
            prefixes.extend((*taken, text) for text in others)
            taken.append(first)
        elif offer.is_overlapping:  # the player would take this turn anyway
            taken.append(TURN.text)
        else:
            return None
        return TURN if taken[-1] == TURN.text else inputs[taken[-1]]

    with runtime:
        while prefixes:
            prefix, taken = prefixes.pop(), []
            if error := player.play(Plan(0, seed), choose).error:
                raise error
    return player.behaviours
