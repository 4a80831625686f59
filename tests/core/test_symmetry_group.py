"""Which renamings of identities keep the identity parameters in place."""

from itertools import product

import spectrace
from spectrace.core.spec.semantics.initial import initial_states
from spectrace.core.spec.typed import symmetry
from spectrace.core.spec.typed.renaming import rename_identities
from spectrace.core.spec.typed.values import Id

SPEC = """protocol chain
sort Server, Client
param head: Server
param tail: Server
var at: Server = head
action Move(s: Server, c: Client)
    at := s
instance i: Server = 4, Client = 2
"""
SERVERS = [Id("Server", i) for i in range(4)]


def chain(tmp_path):
    path = tmp_path / "chain.spec"
    path.write_text(SPEC)
    return spectrace.bind(path)


def test_parameters_have_the_first_identities(tmp_path):
    instance = chain(tmp_path)
    assert symmetry.fixed_identities(instance) == {"head": SERVERS[0], "tail": SERVERS[1]}


def test_one_pair_of_each_orbit_remains(tmp_path):
    pairs = symmetry.skip_symmetric(
        chain(tmp_path), product(SERVERS, SERVERS), key=lambda pair: pair
    )
    indices = [(a.index, b.index) for a, b in pairs]
    assert indices == [*product(range(3), range(3)), (2, 3)]


def test_free_parameters_start_as_any_distinct_identities(tmp_path):
    instance = chain(tmp_path)
    free = symmetry.with_free_parameters(instance)
    states = list(initial_states(free))
    assert {(s["head"], s["tail"]) for s in states} == {
        (a, b) for a, b in product(SERVERS, SERVERS) if a != b
    }
    assert symmetry.fixed_identities(free) == {}
    assert spectrace.explore(free, symmetry=False).distinct_states == 12 * 4
    for state in states:
        names = symmetry.display_names(instance, state)
        assert [{var: rename_identities(v, names) for var, v in state.items()}] == list(
            initial_states(instance)
        )
