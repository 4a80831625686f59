"""One driver for any spec: it reads the names in `self.spec`, and overrides `perform`."""

import spectrace
from spectrace.testing import Driver, Input


def describe(spec):
    yield spec.name, spec.instance_name, sorted(spec.params)
    yield {name: list(identities) for name, identities in spec.sorts.items()}
    for step in spec.actions:
        yield step.kind, step.name, step.process, step.has_identity, step.parameters, step.choices
    for name, variable in spec.variables.items():
        yield name, variable.type, variable.is_hidden, variable.is_ghost, variable.is_chosen
    for name, message in spec.messages.items():
        yield name, message.name, list(message.fields)


def drive_and_print(file):
    names = []
    steps = set()

    class Generic(Driver, spec=file):
        checks_itself = True

        def setup(self):
            names[:] = describe(self.spec)

        def perform(self, step):
            assert isinstance(step, Input)
            arguments = tuple(step.arguments.items())
            steps.add((step.label, step.kind, step.action, step.process, step.actor, arguments))

    print(spectrace.drive(Generic, steps=500, seed=1, saved=False).verdict)
    print(*names, *sorted(steps), sep="\n")


drive_and_print("commit.spec")
drive_and_print("Turns.tla")
