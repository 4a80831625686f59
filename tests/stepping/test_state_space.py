"""Initial states, successors and the graph with edges."""

import pytest

import spectrace


def test_the_graph_has_the_states_and_transitions_of_check():
    graph = spectrace.state_space("two_phase_commit").graph()
    result = spectrace.check("two_phase_commit", symmetry=False)
    assert (len(graph.states), len(graph.edges)) == (result.distinct_states, result.transitions)
    assert graph.initial == [0] and graph.states[0]["tm"] == "init"


def test_successors_are_the_steps_of_the_explorer():
    space = spectrace.state_space("alternating_bit")
    run = spectrace.explorer("alternating_bit")
    for i in range(15):
        steps = space.successors(run.state)
        assert {step.label for step in steps} == {m.label for m in run.moves if not m.beyond}
        step = steps[i % len(steps)]
        before = run.state
        run.take(step.label)
        assert run.state in [other.state for other in space.successors(before)]


def test_a_drawn_graph_has_edges_too():
    graph = spectrace.graph("die_hard")
    assert len(graph.nodes) == graph.states and graph.initial == [graph.nodes[0]]
    labels = [edge.label for edge in graph.edges if edge.source == 0]
    assert labels == [step.label for step in graph.successors(graph.nodes[0])]


def test_wrong_states_and_limits():
    space = spectrace.state_space("two_phase_commit")
    (first,) = space.initial
    for state in ({}, first | {"tm": "bogus"}, first | {"ready": 3}, first | {"other": 1}, 7):
        with pytest.raises(spectrace.UsageError, match="state"):
            space.successors(state)
    with pytest.raises(spectrace.UsageError, match="more than 10 states"):
        space.graph(max_states=10)


def test_a_tla_module_has_the_states_that_a_check_counts(tmp_path):
    module = tmp_path / "Flags.tla"
    module.write_text(r"""---- MODULE Flags ----
EXTENDS Naturals
CONSTANT P
VARIABLES up, n
Init == up = [p \in P |-> FALSE] /\ (n = 0 \/ n = 0)
Raise(p) == ~up[p] /\ up' = [up EXCEPT ![p] = TRUE]
Lower(p) == up[p] /\ up' = [up EXCEPT ![p] = FALSE]
Next == (\E p \in P : Raise(p) \/ Lower(p)) /\ n' = n + 1
Small == n < 4
====""")
    module.with_suffix(".cfg").write_text(
        "CONSTANT P = {a, b} INIT Init NEXT Next CONSTRAINT Small"
    )
    space = spectrace.state_space(module)
    graph = space.graph()
    assert len(graph.states) == spectrace.check(module).distinct_states == 7
    assert spectrace.graph(module).edges == graph.edges and len(graph.edges) == 10
    assert space.initial == [{"up": {"a": False, "b": False}, "n": 0}]
    steps = space.successors({"up": {"a": True, "b": False}, "n": 1})
    assert [(s.action, s.chosen) for s in steps] == [("Lower", {"p": "a"}), ("Raise", {"p": "b"})]
    assert len(space.successors(steps[1].state)) == 2
    with pytest.raises(spectrace.UsageError, match="does not fit"):
        space.successors({"up": None, "n": 0})
