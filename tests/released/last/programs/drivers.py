"""Drives right and wrong code, with a spec and with a TLA+ module."""

import runpy

import spectrace
from spectrace.testing import Driver, action

drivers = runpy.run_path("orders_driver.py")
good = spectrace.drive(drivers["Orders"], steps=200, saved=False)
print(good.verdict, good.exit, good.never_taken, good.transitions_taken, sorted(good.compared))
bad = spectrace.drive(drivers["Forgetful"], steps=200, seed=1, saved="failures")
print(bad.verdict, int(bad.exit), bad.failure is not None)


class Turns(Driver, spec="Turns.tla", config="Turns.cfg"):
    def setup(self):
        self.phase = dict.fromkeys(self.sort("Client"), "idle")

    @action
    def Ask(self, client):
        self.phase[client] = "waiting"

    @action
    def Take(self, client):
        self.phase[client] = "holding"

    @action
    def Release(self, client):
        self.phase[client] = "idle"

    def observe(self):
        return {"phase": self.phase}


print(spectrace.drive(Turns, steps=200, saved=False).verdict)
