"""An implementation of any spec: the reference interpreter behind a driver, with a planted bug.

It shares neither the engine nor the conversion of values with the runner.
"""

import asyncio
import random
import threading
from collections import Counter, deque
from concurrent.futures import ThreadPoolExecutor

from spectrace.core.engines.replay import as_step, outcomes
from spectrace.core.report.display import Display
from spectrace.core.sizing.widening import with_unlimited_capacities
from spectrace.core.spec.semantics.bounds import is_within_bound
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.typed.connections import LOSS
from spectrace.core.spec.typed.ir import base_name
from spectrace.core.spec.typed.values import Bag, Id, Map, Rec, Sparse
from spectrace.drivers.models.spec import list_signatures
from spectrace.testing import Driver


def freeze(state):
    return frozenset(state.items())


class Reference:
    """The steps of an instance, by the reference interpreter."""

    def __init__(self, instance):
        self.instance = with_unlimited_capacities(instance)
        self.display = Display(self.instance)
        self.visible = [name for name, var in self.instance.vars.items() if not var.hidden]
        self.initial = [s for s in initial_states(self.instance) if self.is_inside(s)]
        self._steps = {}

    def is_inside(self, state):
        return is_within_bound(self.instance, state)

    def steps(self, state):
        """Each step with its true next state. Raises the evaluation error of any."""
        key = freeze(state)
        if key not in self._steps:
            found = list(outcomes(self.instance, state))
            for _, outcome in found:
                if outcome.fault:
                    raise outcome.fault
            self._steps[key] = [(as_step(a, outcome), outcome.state) for a, outcome in found]
        return self._steps[key]

    def transitions(self, limit):
        """(distance, state, step, next state) for all steps within the bound; None if too many."""
        seen = set(map(freeze, self.initial))
        queue = deque((0, state) for state in self.initial)
        found = []
        while queue and len(found) <= limit:
            distance, state = queue.popleft()
            for step, after in self.steps(state):
                if self.is_inside(after):
                    found.append((distance, state, step, after))
                    if freeze(after) not in seen:
                        seen.add(freeze(after))
                        queue.append((distance + 1, after))
        return None if queue else found

    def plain(self, value):
        if isinstance(value, Id):
            return self.display.identity(value)
        if isinstance(value, Rec):
            fields = self.instance.records[value.name].fields
            return Hashable(
                type=value.name, **{n: self.plain(x) for (n, _), x in zip(fields, value.values)}
            )
        if isinstance(value, Map):
            return Hashable((self.plain(k), self.plain(x)) for k, x in value.items())
        if isinstance(value, Bag):
            return Hashable((self.plain(x), value[x]) for x in value)
        if isinstance(value, frozenset | tuple):
            return type(value)(map(self.plain, value))
        return value

    def label(self, step, before):
        text = self.display.label(step, before)
        losses = [str(x) for name, x in step.binders if base_name(name) == LOSS]
        if set(losses) - {"0"}:
            return f"{text} (outcome {', '.join(losses)})"
        position = step.chosen.get("at") if step.kind in ("loss", "duplication") else None
        return f"{text} (at position {position})" if position else text

    def sent(self, step):
        if step.kind == "byzantine" and self.instance.network == "set":
            return Counter()
        return Counter(set(step.sent) if self.instance.network == "set" else step.sent)


class Hashable(dict):
    def __hash__(self):
        return hash(frozenset(self.items()))


def raise_planted():
    raise ArithmeticError("planted")


async def raise_later():
    await asyncio.sleep(0)
    raise_planted()


class Finalized:
    def __del__(self):
        raise_planted()


def submit(driver):
    with ThreadPoolExecutor(1) as pool:
        pool.submit(raise_planted)


BACKGROUND_FAULTS = {
    "thread": lambda driver: threading.Thread(target=raise_planted).start(),
    "timer": lambda driver: threading.Timer(0.002, raise_planted).start(),
    "job": submit,
    "task": lambda driver: driver.spawn(raise_later()),
    "callback": lambda driver: asyncio.get_running_loop().call_soon(raise_planted),
    "finalizer": lambda driver: Finalized(),
    "no await": lambda driver: raise_later(),
}


def hide(value, depth):
    """A value with `...` for all its parts at this depth, or above it if there are none."""
    if depth and isinstance(value, Map) and value and not isinstance(value, Sparse):
        return {key: hide(part, depth - 1) for key, part in value.items()}
    return ...


def make_blind_driver(reference, how, depth):
    """A driver of right code that compares nothing after a step, and has no assertion."""

    class Blind(Driver, spec=reference.instance):
        has_stepped = False

        def perform(self, step):
            self.has_stepped = True

        def observe(self):
            if how == "at the start" and not self.has_stepped:
                return {name: self.initial[name] for name in reference.visible}
            names = reference.visible if how == "unknown" else ()
            return {name: convert(hide(reference.initial[0][name], depth)) for name in names}

    def convert(hidden):
        return ... if hidden is ... else {reference.plain(k): convert(x) for k, x in hidden.items()}

    Blind.choices = [c for s in list_signatures(reference.instance) for c in s.choices]
    return Blind


def make_driver(reference, dictating, outputs=(), bug=None):
    """dictating: the test makes all choices. bug: a state, a step, and "forget", "silence" or one
    of BACKGROUND_FAULTS.
    """
    instance = reference.instance

    class Interpreted(Driver, spec=instance):
        def setup(self):
            self.net = self.network
            dict(self.initial)  # so the test decides on all of it
            self.state = next(s for s in reference.initial if self.is_wanted(s))
            self.take_outputs()

        def is_wanted(self, state):
            session = self._session  # hidden variables too, and in the spec's own values
            return all(state[n] == v.read(session.start) for n, v in self.spec.variables.items())

        def perform(self, given):
            if given.is_refused:
                assert not self.find(given.label, exactly=False)
                return
            self.add_forged_message(given.label)
            self.take(random.choice(self.find(given.label, exactly=dictating)))
            self.take_outputs()

        def add_forged_message(self, label):
            """A driver is not told of the step in which a Byzantine process sends."""
            for step, after in reference.steps(self.state):
                if step.kind == "byzantine" and not self.find(label, exactly=dictating):
                    before, self.state = self.state, after
                    if not self.find(label, exactly=dictating):
                        self.state = before

        def find(self, label, exactly):
            labelled = [(reference.label(s[0], self.state), s) for s in reference.steps(self.state)]
            if exactly:
                return [step for text, step in labelled if text == label]
            return [step for text, step in labelled if text.partition(", choosing")[0] == label]

        def take(self, found):
            step, after = found
            planted = bug[2] if bug and bug[0] == self.state and bug[1] == step else None
            if planted in BACKGROUND_FAULTS:
                BACKGROUND_FAULTS[planted](self)
            self.shown = self.state if planted == "forget" else after
            self.state = after
            if planted != "silence" and reference.sent(step):
                for message in step.sent:
                    self.send(message)

        def send(self, message):
            kind = instance.messages[message.name]
            count = len(kind.payload.fields)
            fields = map(reference.plain, message.values[:count])
            to = reference.plain(message.values[count]) if kind.to else None
            sender = reference.plain(message.values[-1]) if kind.sender else None
            self.net.send(to, (message.name, *fields), sender)

        def take_outputs(self):
            """Takes up to two outputs by chance."""
            for _ in range(random.randrange(3) if outputs else 0):
                if not reference.is_inside(self.state):
                    return
                own = [s for s in reference.steps(self.state) if s[0].action in outputs]
                if own:
                    step, after = random.choice(own)
                    named = {n: reference.plain(x) for n, x in step.choices if n != "self"}
                    actor = [reference.plain(step.chosen["self"])] if "self" in step.chosen else []
                    self.take((step, after))
                    self.did(base_name(step.action), *actor, **named)

        def observe(self):
            state = getattr(self, "shown", self.state)
            return {name: reference.plain(state[name]) for name in reference.visible}

    Interpreted.outputs = [base_name(name) for name in outputs]
    if dictating:
        Interpreted.choices = [c for s in list_signatures(instance) for c in s.choices]
    return Interpreted
