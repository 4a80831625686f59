"""Puts the specs of other themes on `network tcp`."""

from __future__ import annotations

import re
from random import Random

from fuzz.composed import themes
from fuzz.composed.expressions import Name, Scope
from fuzz.composed.shapes import INT
from fuzz.composed.specs import Composer
from fuzz.composed.statements import Message
from fuzz.tree import Line

EVERY = 13  # one seed in so many has connections
THEMES = [themes.Networks] * 4 + [Composer] * 2
THEMES += [themes.Loops, themes.Overflows, themes.Enabled, themes.Lemmas, themes.Options]


def has_connections(seed: int) -> bool:
    return seed % EVERY == EVERY - 1


def draw_tcp_theme(rng: Random) -> type[Composer]:
    theme = rng.choice(THEMES)
    percents = theme.percents | {"processes": 100, "messages": 100, "faults": 40}
    return type("Connected", (Connections, theme), {"percents": percents})


class Connections:
    networks = ("tcp",)

    def _add_item(self, text: str) -> None:
        """A break stands for each fault that this network refuses."""
        text = re.sub(r"fault (loss|duplication|byzantine).*", "fault disconnect <= 1", text)
        if all(line.text != text for line in self.spec.instance.body):
            super()._add_item(text)

    def _add_step(self, head: str, scope: Scope, *first: Line, turns: int = 1) -> None:
        if head.startswith("on "):
            scope = scope.plus(Name("connection", INT))
        super()._add_step(head, scope, *first, turns=turns)

    def _add_network(self) -> None:
        super()._add_network()
        if self.chance(50):
            self._add_item("fault disconnect <= 1")
        for message in self.statements.messages[:1]:
            self._add_disconnect_handler(message)

    def _add_disconnect_handler(self, message: Message) -> None:
        owner, peer = self.rng.sample([message.sender, message.receiver], 2)
        head, scope = f"on disconnect({peer.name})", self._get_scope(owner)
        if peer.identity and self.chance(60):
            head, scope = f"{head} from peer", scope.plus(Name("peer", peer.identity))
        if (peer.identity or peer is not owner) and self.chance(70):
            self._add_step(head, scope, turns=2)
